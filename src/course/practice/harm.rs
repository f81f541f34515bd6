//! Finds the moment at which the pictures of both runs show a mistake's harm.

use faultline_play::{REPLAY_MAX, Script, Session};
use faultline_sim::{Span, Time};

use super::{BugEffect, PracticeQuestion, derive};

/// The time between two moments at which the runs are compared.
const SAMPLE_INTERVAL: Span = Span::from_ms(20);

/// How far the same event may lie apart in two runs whose messages have drawn other delays.
const HARM_TOLERANCE: Span = Span::from_ms(20);

/// The moment at which the runs with and without a mistake stop.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct VisibleHarm {
    /// The time of the moment.
    pub time: Time,
    /// The harm so far.
    pub harm: BugEffect,
}

impl PracticeQuestion {
    /// Moves the question to the like decision at which its harm occurs, if its own is harmless. The answer stays the
    /// same. Stored work names the original step, so only the question that is asked moves.
    pub(super) fn moved_to_harm(self) -> PracticeQuestion {
        let Some(BugEffect::At(harm)) = self.trap.map(|it| it.harm) else { return self };
        let is_at_harm = |time: Time| time.0.abs_diff(harm.0) <= HARM_TOLERANCE.us();
        let rules = &self.decision.choices[self.answer].0;

        let mut player = derive::start(&self.script, false);
        loop {
            let (facts, step) = (player.run().next_facts(), player.run().next_step());
            if player.advance().is_none() {
                return self;
            }

            let run = player.run();
            if let Some(facts) = facts.filter(|it| it.decision == self.facts.decision)
                && step >= self.step
                && run.next_step() > step
                && is_at_harm(run.now())
                && rules.iter().any(|it| run.has_fired(it))
            {
                return PracticeQuestion { step, time: run.now(), facts, ..self };
            }
        }
    }

    /// Returns when the mistake's harm is in the picture, or `None` for a look-alike.
    ///
    /// A total stays worse after the users have recovered. So its moment is the last one at which the most users fail
    /// only because of the mistake.
    pub fn visible_harm(&self) -> Option<VisibleHarm> {
        let harm = self.trap?.harm;
        if let BugEffect::At(time) = harm {
            return Some(VisibleHarm { time, harm });
        }

        let mut good = played(&self.script)?;
        let mut bad = played(&self.mistake.seeded_into(&self.script))?;
        let end = good.clock();
        let times = std::iter::successors(Some(self.time), |time| Some(*time + SAMPLE_INTERVAL));

        let moments = times.take_while(|time| *time < end).chain([end]).filter_map(|time| {
            good.seek_time_fully(time).ok()?;
            bad.seek_time_fully(time).ok()?;
            let harm = derive::harm(self.mistake.measure, good.run(), bad.run())?;
            Some((contrast(&good, &bad), VisibleHarm { time, harm }))
        });

        let clearest = moments.max_by_key(|(contrast, _)| *contrast).map(|(_, moment)| moment);
        clearest.or(Some(VisibleHarm { time: end, harm }))
    }
}

fn played(script: &Script) -> Option<Session> {
    let mut session = Session::play_script(script).ok()?;
    session.follow_script(REPLAY_MAX);
    Some(session)
}

/// Returns whether the run with the mistake has failed, and how many more of its users are failing.
fn contrast(good: &Session, bad: &Session) -> (bool, i64) {
    let failing = |session: &Session| {
        i64::from(session.service().failing) + i64::from(session.run().user_count().failed)
    };

    let excess = failing(bad) - failing(good);
    (bad.service().failed && excess > 0, excess)
}
