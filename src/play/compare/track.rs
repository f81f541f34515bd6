//! What is kept of a run besides its steps: how it fared from moment to moment.

use std::rc::Rc;

use faultline_sim::{Cause, Condition, Look, NodeId, Span, Step, Time};

use crate::Session;

/// How a run fares at a moment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Outcome {
    /// How many nodes that are up take themselves for the one in charge.
    pub leaders: u32,
    /// Whether the service deviates from what it should be.
    pub failed: bool,
    /// How many invariants were broken so far.
    pub broken: u32,
}

/// What a run came to up to a moment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// Messages that nodes sent each other.
    pub messages: u64,
    /// Messages to and from clients.
    pub client_messages: u64,
    /// The most that took themselves for the one in charge at one time.
    pub most_leaders: u32,
    /// How long nobody did.
    pub leaderless: Span,
    /// How long two or more did.
    pub rivals: Span,
    /// How long the service failed.
    pub failing: Span,
    pub broken: u32,
}

/// One run's outcomes, in order.
#[derive(Default)]
pub(super) struct Track {
    samples: Vec<Sample>,
    until: Time,
}

/// What was known of a run beyond a moment, to be put back when the run comes back to it.
pub(super) struct Rest {
    /// So many samples came before.
    kept: usize,
    samples: Vec<Sample>,
    until: Time,
}

impl Rest {
    /// Nothing is known any more beyond this moment.
    pub fn forget(&mut self, time: Time) {
        self.samples.clear();
        self.until = time;
    }
}

/// From this moment on the outcome is so; the tally is up to this moment.
#[derive(Clone, Copy, Default)]
struct Sample {
    time: Time,
    outcome: Outcome,
    tally: Tally,
}

impl Sample {
    /// The tally when the outcome has stayed the same up to `time`.
    fn tally_at(&self, time: Time) -> Tally {
        let mut tally = self.tally;
        let passed = time.since(self.time);
        let Outcome { leaders, failed, .. } = self.outcome;
        if leaders == 0 {
            tally.leaderless += passed;
        }
        if leaders > 1 {
            tally.rivals += passed;
        }
        if failed {
            tally.failing += passed;
        }
        tally
    }
}

impl Track {
    /// Up to where the run is known.
    pub fn until(&self) -> Time {
        self.until
    }

    /// Takes in steps that were done for the first time. `session` stands just after the last one.
    pub fn observe(&mut self, session: &Session, steps: &[Rc<Step>]) {
        let time = session.clock();
        self.until = self.until.max(time);
        self.note_deadlines(session);
        let last = self.samples.last().copied().unwrap_or_default();
        let mut tally = last.tally_at(time);
        let mut outcome = last.outcome;
        let mut turned = false;
        for step in steps {
            count_messages(step, &mut tally);
            outcome.broken += u32::from(step.violation.is_some());
            turned |= may_change_leaders(step);
        }
        if turned {
            outcome.leaders = leaders(session);
        }
        outcome.failed = session.service().failed;
        tally.broken = outcome.broken;
        tally.most_leaders = tally.most_leaders.max(outcome.leaders);
        if !steps.is_empty() {
            self.samples.push(Sample { time, outcome, tally });
        }
    }

    /// Takes in the failures that began or ended since the last step, because a deadline passed.
    fn note_deadlines(&mut self, session: &Session) {
        let (failures, lasts) = (session.failures(), session.service().failed);
        let since = self.samples.last().map_or(Time::ZERO, |sample| sample.time);
        let first = failures.partition_point(|(_, until)| *until <= since).saturating_sub(1);
        let changes =
            failures[first..].iter().flat_map(|&(from, until)| [(from, true), (until, false)]);
        let count = 2 * (failures.len() - first) - usize::from(lasts && !failures.is_empty());
        for (time, failed) in changes.take(count).filter(|(time, _)| *time > since) {
            let last = self.samples.last().copied().unwrap_or_default();
            let outcome = Outcome { failed, ..last.outcome };
            self.samples.push(Sample { time, outcome, tally: last.tally_at(time) });
        }
    }

    /// Another future begins: gives what was known of the old one.
    pub fn leave(&mut self, time: Time) -> Rest {
        let kept = self.samples.partition_point(|sample| sample.time <= time);
        let samples = self.samples.split_off(kept);
        Rest { kept, samples, until: std::mem::replace(&mut self.until, time) }
    }

    /// The old future is back.
    pub fn come_back(&mut self, rest: Rest) {
        self.samples.truncate(rest.kept);
        self.samples.extend(rest.samples);
        self.until = rest.until;
    }

    pub fn outcome_at(&self, time: Time) -> Outcome {
        self.sample_at(time).outcome
    }

    pub fn tally_at(&self, time: Time) -> Tally {
        self.sample_at(time).tally_at(time)
    }

    /// Each moment from which on the outcome is another, with that outcome.
    pub fn outcomes(&self) -> Vec<(Time, Outcome)> {
        let mut outcomes: Vec<(Time, Outcome)> = vec![(Time::ZERO, Outcome::default())];
        for sample in &self.samples {
            let (time, outcome) = outcomes[outcomes.len() - 1];
            if outcome == sample.outcome {
                continue;
            }
            if time == sample.time {
                outcomes.pop();
            }
            outcomes.push((sample.time, sample.outcome));
        }
        outcomes
    }

    fn sample_at(&self, time: Time) -> Sample {
        let after = self.samples.partition_point(|sample| sample.time <= time);
        after.checked_sub(1).map_or(Sample::default(), |last| self.samples[last])
    }
}

fn count_messages(step: &Step, tally: &mut Tally) {
    let outside = |id: NodeId| id.letter() == 'c';
    for sent in &step.sent {
        if outside(sent.message.from) || outside(sent.message.to) {
            tally.client_messages += 1;
        } else {
            tally.messages += 1;
        }
    }
}

/// Whether somebody may have begun or ceased to lead.
fn may_change_leaders(step: &Step) -> bool {
    let roles = |field: &str| matches!(field, "role" | "condition");
    matches!(step.cause, Cause::Start | Cause::Input { .. })
        || step.changes.iter().any(|change| roles(change.field))
}

fn leaders(session: &Session) -> u32 {
    let scene = session.scene();
    let leads = scene
        .nodes
        .iter()
        .filter(|node| node.condition == Condition::Up && node.view.look == Look::Leader);
    leads.count() as u32
}
