//! Directs playback after a user's action. The run is deterministic, so a copy of it shows which headlines will appear.
//! Playback hurries through the waits between them, slows down for those that would pass too quickly to read, and holds
//! the last one.

use faultline_kit::{Lab, Run};
use faultline_sim::stage::Priority;
use faultline_sim::{Audience, Span, Time};

use super::Session;
use super::pacing::{Rhythm, SLOWDOWN_MAX, Segment, scale_playback_into_range};
use crate::headline::CheckedHeadline;
use crate::story::Story;

/// The longest wait that is searched for a new headline, in real seconds at the lab's speed.
const LOOK_AHEAD_SECONDS: u64 = 150;
/// Maximum number of steps that are computed in advance. The page does not respond meanwhile.
const LOOK_AHEAD_STEPS: u64 = 3_000;
/// The same limit while the point of a story's step is searched for, which is known to come.
const LOOK_AHEAD_STEPS_TO_POINT: u64 = 30_000;
/// Number of headlines that are followed after an action that is not part of a story.
const MOMENTS_MAX: usize = 4;
/// Maximum number of steps between two evaluations of the headline, which cost far more than a step.
const SAMPLE_INTERVAL_MAX: u64 = 40;

/// Real microseconds for which each headline before the last one is shown, if it lasts at all.
const GLANCE_US: u64 = 1_200_000;
/// Maximum real microseconds that a wait for the next headline takes.
const WAIT_US: u64 = 600_000;
/// Maximum real microseconds before the last headline.
const APPROACH_US: u64 = 5_000_000;
/// Real microseconds for which the last headline is held. Its predecessor may stay on screen for the first 1.5 s.
const HOLD_US: u64 = 4_000_000;
/// Minimum simulated time that passes while a point about many users is held. Their served count covers the last
/// second, so in slow motion it would keep showing the time before the point.
const CROWD_HOLD_MIN: Span = Span::from_secs(3);
/// Maximum simulated time by which a jump goes beyond a point about a failure, so that users have noticed it.
const HARM_WAIT_MAX: Span = Span::from_secs(3);

/// A period in which one headline is the most important.
struct Moment {
    id: &'static str,
    from: Time,
    until: Time,
}

impl Session {
    /// Computes the pacing for what follows from the latest action. `tempo` is the simulated time per real second that
    /// applies where no other pace is needed.
    ///
    /// Returns `None` if further actions are recorded or scripted. Without a story, it also returns `None` for a design,
    /// which plays in real time, and for a program, whose steps are too slow to compute in advance.
    pub fn direct(&self, tempo: Span) -> Option<Rhythm> {
        let (lab, story) = (self.lab(), Story::of(self));
        let point = story.current_step(self).map_or(&[][..], |step| &step.point);
        let is_open_ended =
            self.inputs().last()?.step < self.position() && self.waits_for().is_none();
        if !is_open_ended || point.is_empty() && (lab.designer.is_some() || lab.program.is_some()) {
            return None;
        }
        let audience = self.run().requests().map(|log| log.audience());
        let hold = Span(tempo.us() * HOLD_US / 1_000_000).max(match audience {
            Some(Audience::Crowd(_)) if !point.is_empty() => CROWD_HOLD_MIN,
            _ => Span::ZERO,
        });
        Rhythm::from_segments(pace(&look_ahead(lab, self.run(), tempo, hold, point), tempo, hold))
    }

    /// Jumps to the last moment that [`direct`](Session::direct) would hold. Returns `false` if there is none.
    pub fn skip_to_result(&mut self, tempo: Span) -> bool {
        let Some(rhythm) = self.direct(tempo) else { return false };
        let story = Story::of(self);
        let point = story.current_step(self).map_or(&[][..], |step| &step.point);
        self.seek_time(rhythm.end());
        let scene = self.run().outline();
        let headline = CheckedHeadline::of(self.lab(), self.run(), &scene);
        let better = if !point.contains(&headline.id) {
            // Headlines were examined at events, and one about the last second can expire between two of them.
            let last = self.marks().get(self.position().saturating_sub(1));
            last.map(|mark| mark.time).filter(|_| !point.is_empty())
        } else if matches!(headline.priority, Priority::Failing) && !scene.service.failed {
            time_of_harm(self.lab(), self.run(), point)
        } else {
            None
        };
        if let Some(time) = better {
            self.seek_time(time);
        }
        true
    }
}

/// Returns the next time at which a headline in `point` is shown while users are not served, if that comes soon.
fn time_of_harm(lab: &Lab, run: &dyn Run, point: &[&str]) -> Option<Time> {
    let (mut run, horizon) = (run.snapshot(), run.now() + HARM_WAIT_MAX);
    for _ in 0..LOOK_AHEAD_STEPS {
        let next = run.next_at().filter(|next| *next <= horizon)?;
        if next > run.now()
            && run.requests()?.service().failed
            && point.contains(&CheckedHeadline::of(lab, &*run, &run.outline()).id)
        {
            return Some(run.now());
        }
        run.skip();
    }
    None
}

/// Returns the first period of each headline to come. The last one is the first period of a headline in `point` that is
/// long enough to be held, if there is one. It is followed for at most `hold`.
fn look_ahead(lab: &Lab, run: &dyn Run, tempo: Span, hold: Span, point: &[&str]) -> Vec<Moment> {
    let (mut run, start) = (run.snapshot(), run.now());
    let (steps, horizon) = match point.is_empty() {
        true => (LOOK_AHEAD_STEPS, start + Span(tempo.us() * LOOK_AHEAD_SECONDS)),
        false => (LOOK_AHEAD_STEPS_TO_POINT, Time(u64::MAX)),
    };
    let can_hold = |it: &Moment| it.until.since(it.from).us() * SLOWDOWN_MAX >= HOLD_US;
    let mut moments: Vec<Moment> = Vec::new();
    // The step in which the newest moment began, whether that moment still lasts, and the next step to examine.
    let (mut began, mut lasts, mut next_sample) = (0, false, 0);
    for step in 0..steps {
        let (now, next) = (run.now(), run.next_at().filter(|next| *next <= horizon));
        // The state lasts until just before the next event. A state between two events of one instant is never seen.
        let gap = next.map_or(hold, |next| next.since(now));
        if gap > Span::ZERO && (step >= next_sample || gap.us() * 2 > tempo.us()) {
            let id = CheckedHeadline::of(lab, &*run, &run.outline()).id;
            let (is_point, until) = (point.contains(&id), now + Span(gap.us() - 1));
            lasts &= moments.last().is_some_and(|last| last.id == id);
            let is_complete = moments.last().is_some_and(|last| match point.is_empty() {
                true => moments.len() == MOMENTS_MAX,
                false => point.contains(&last.id) && can_hold(last),
            });
            let is_new = is_point || moments.iter().all(|moment| moment.id != id);
            match moments.last_mut() {
                Some(last) if lasts => last.until = until,
                _ if is_complete => break,
                _ if is_new => {
                    moments.push(Moment { id, from: now, until });
                    (began, lasts) = (step, true);
                }
                _ => {}
            }
            let held = moments.last().map_or(Span::ZERO, |last| last.until.since(last.from));
            if is_complete && held >= hold {
                break;
            }
            // The point is examined at every step, because it must not be interrupted.
            let interval = if is_point { 1 } else { (step - began) / 10 + 2 };
            next_sample = step + interval.min(SAMPLE_INTERVAL_MAX);
        }
        if next.is_none() {
            break;
        }
        run.skip();
    }
    moments.first_mut().into_iter().for_each(|first| first.from = start);
    moments
}

/// Gives each moment its time on screen, and shortens what lies between the moments.
fn pace(moments: &[Moment], tempo: Span, hold: Span) -> Vec<Segment> {
    let show = |&Moment { from, until, .. }: &Moment, most: Span, shown_us: u64| {
        Segment::shown_for(from, until.min(from + most), shown_us)
    };
    let mut segments = Vec::new();
    for pair in moments.windows(2) {
        let glance = show(&pair[0], Span(tempo.us() * GLANCE_US / 1_000_000), GLANCE_US);
        let (from, until) = (glance.until, pair[1].from);
        let natural_us = until.since(from).us() * 1_000_000 / tempo.us().max(1);
        segments.extend([glance, Segment { from, until, playback_us: natural_us.min(WAIT_US) }]);
    }
    scale_playback_into_range(&mut segments, 0, APPROACH_US);
    segments.extend(moments.last().map(|last| show(last, hold, HOLD_US)));
    segments
}
