//! The history of a run's outcome and counters over time.

use std::rc::Rc;

use faultline_sim::{Cause, Condition, Look, NodeId, Span, Step, StepIndex, Time};

use crate::Session;

/// A summary of a run's state at one point in time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Outcome {
    /// Number of running nodes that consider themselves the leader.
    pub leaders: u32,
    /// Whether the service is failing.
    pub failed: bool,
    /// Number of invariant violations so far.
    pub broken: u32,
}

/// Cumulative counters of a run up to a point in time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// Number of messages between nodes.
    pub messages: u64,
    /// Number of messages to and from clients.
    pub client_messages: u64,
    /// Maximum number of simultaneous leaders.
    pub most_leaders: u32,
    /// Total time without a leader.
    pub leaderless: Span,
    /// Total time with two or more leaders.
    pub rivals: Span,
    /// Total time during which the service was failing.
    pub failing: Span,
    /// Number of invariant violations.
    pub broken: u32,
}

/// The samples of one run, in time order.
#[derive(Default)]
pub(super) struct OutcomeHistory {
    samples: Vec<Sample>,
    computed_until: Time,
    /// Number of steps recorded.
    position: StepIndex,
}

/// A run's outcome from `time` until the next sample, and its cumulative counters up to `time`.
#[derive(Clone, Copy, Default)]
struct Sample {
    /// Number of steps that the sample covers.
    position: StepIndex,
    time: Time,
    outcome: Outcome,
    tally: Tally,
}

impl Sample {
    /// Extends the tally to `time`, assuming that the outcome has not changed.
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

impl OutcomeHistory {
    /// Returns the time up to which the run has been computed.
    pub(crate) fn computed_until(&self) -> Time {
        self.computed_until
    }

    /// Returns the number of steps recorded.
    pub fn position(&self) -> StepIndex {
        self.position
    }

    /// Records newly computed steps. `session` must be positioned just after the last of them.
    pub fn observe(&mut self, session: &Session, steps: &[Rc<Step>]) {
        let time = session.clock();
        self.computed_until = self.computed_until.max(time);
        self.record_deadline_failures(session);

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
            outcome.leaders = count_leaders(session);
        }
        outcome.failed = session.service().failed;
        tally.broken = outcome.broken;
        tally.most_leaders = tally.most_leaders.max(outcome.leaders);

        if !steps.is_empty() {
            self.position = session.position();
            self.samples.push(Sample { position: self.position, time, outcome, tally });
        }
    }

    /// Records each start or end of a service failure that has occurred since the last step. Such a change is caused by
    /// a deadline passing, not by a step.
    fn record_deadline_failures(&mut self, session: &Session) {
        let failures = session.failures();
        let lasts = session.service().failed;
        let since = self.samples.last().map_or(Time::ZERO, |sample| sample.time);
        let first = failures.partition_point(|(_, until)| *until <= since).saturating_sub(1);
        let changes =
            failures[first..].iter().flat_map(|&(from, until)| [(from, true), (until, false)]);

        let count = 2 * (failures.len() - first) - usize::from(lasts && !failures.is_empty());
        for (time, failed) in changes.take(count).filter(|(time, _)| *time > since) {
            let last = self.samples.last().copied().unwrap_or_default();
            let outcome = Outcome { failed, ..last.outcome };
            // Record the sample at the current position. The latest steps may have caused the change, so a run that
            // forks before those steps must not inherit the sample.
            let position = session.position();
            self.samples.push(Sample { position, time, outcome, tally: last.tally_at(time) });
        }
    }

    /// Returns a copy of the track up to a position and time, for a run that forks there.
    pub(crate) fn fork_at(&self, (position, time): (StepIndex, Time)) -> OutcomeHistory {
        let kept = self.samples.partition_point(|it| it.time <= time && it.position <= position);
        OutcomeHistory {
            samples: self.samples[..kept].to_vec(),
            computed_until: self.computed_until.min(time),
            position: self.position.min(position),
        }
    }

    pub(crate) fn outcome_at(&self, time: Time) -> Outcome {
        self.sample_at(time).outcome
    }

    pub(crate) fn tally_at(&self, time: Time) -> Tally {
        self.sample_at(time).tally_at(time)
    }

    /// Returns the time and new value of each change of the outcome.
    pub(crate) fn outcome_changes(&self) -> Vec<(Time, Outcome)> {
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
    let outside = |id: NodeId| id.is_client();
    for sent in &step.sent {
        if outside(sent.message.from) || outside(sent.message.to) {
            tally.client_messages += 1;
        } else {
            tally.messages += 1;
        }
    }
}

/// Returns whether a node may have gained or lost leadership in this step.
fn may_change_leaders(step: &Step) -> bool {
    let roles = |field: &str| matches!(field, "role" | "condition");
    matches!(step.cause, Cause::Start | Cause::Input { .. })
        || step.changes.iter().any(|change| roles(change.field))
}

fn count_leaders(session: &Session) -> u32 {
    let scene = session.scene();
    let leads = scene
        .nodes
        .iter()
        .filter(|node| node.condition == Condition::Up && node.view.look == Look::Leader);
    leads.count() as u32
}
