//! The history of a run's outcome over time.

use faultline_sim::{Cause, Condition, Look, Span, Step, StepIndex, Time};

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

/// The leadership of a run up to a point in time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Tally {
    /// Maximum number of simultaneous leaders.
    pub most_leaders: u32,
    /// Total time without a leader.
    pub leaderless: Span,
    /// Total time with two or more leaders.
    pub rivals: Span,
}

/// The outcomes of one run, as far as it has been computed.
#[derive(Clone, Default)]
pub(super) struct OutcomeHistory {
    /// The changes of the leaders and the violations, in time order.
    samples: Vec<Sample>,
    /// The start and the end of each failure.
    failures: Vec<(Time, Time)>,
    computed_until: Time,
    /// Number of steps recorded.
    position: StepIndex,
}

/// A run's leaders and violations from `time` until the next sample, and its tally up to `time`.
#[derive(Clone, Copy, Default)]
struct Sample {
    /// Number of steps that the sample covers.
    position: StepIndex,
    time: Time,
    leaders: u32,
    broken: u32,
    tally: Tally,
}

impl Sample {
    /// Extends the tally to `time`, assuming that the leaders have not changed.
    fn tally_at(&self, time: Time) -> Tally {
        let mut tally = self.tally;
        match self.leaders {
            0 => tally.leaderless += time.since(self.time),
            1 => {}
            _ => tally.rivals += time.since(self.time),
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

    /// Records the leaders and the violations. Call it after each instant with a step that [may change](may_change) them.
    pub fn sample(&mut self, session: &Session) {
        let time = session.clock();
        let nodes = session.run().outline().nodes;
        let leads = nodes.iter().filter(|it| it.condition == Condition::Up);
        let leaders = leads.filter(|it| it.view.look == Look::Leader).count() as u32;
        let broken = session.run().violations().len() as u32;

        let last = self.samples.last().copied().unwrap_or_default();
        if (leaders, broken) != (last.leaders, last.broken) {
            let mut tally = last.tally_at(time);
            tally.most_leaders = tally.most_leaders.max(leaders);
            self.samples.push(Sample {
                position: session.position(),
                time,
                leaders,
                broken,
                tally,
            });
        }
    }

    /// Records that the run has been computed up to its playhead.
    pub fn extend(&mut self, session: &Session) {
        self.computed_until = self.computed_until.max(session.clock());
        self.position = session.position();

        session.failures().clone_into(&mut self.failures);
        if let Some((_, end)) = self.failures.last_mut().filter(|_| session.service().failed) {
            *end = Time(u64::MAX);
        }
    }

    /// Returns a copy of the track up to a position and time, for a run that forks there.
    pub(crate) fn fork_at(&self, (position, time): (StepIndex, Time)) -> OutcomeHistory {
        let kept = self.samples.partition_point(|it| it.time <= time && it.position <= position);
        OutcomeHistory {
            samples: self.samples[..kept].to_vec(),
            failures: self.failures.clone(),
            computed_until: self.computed_until.min(time),
            position: self.position.min(position),
        }
    }

    pub(crate) fn outcome_at(&self, time: Time) -> Outcome {
        let Sample { leaders, broken, .. } = self.sample_at(time);
        let begun = &self.failures[..self.failures.partition_point(|(start, _)| *start <= time)];
        Outcome { leaders, broken, failed: begun.last().is_some_and(|(_, end)| time < *end) }
    }

    pub(crate) fn tally_at(&self, time: Time) -> Tally {
        self.sample_at(time).tally_at(time)
    }

    /// Returns the times at which the outcome may have changed, in no order.
    pub(crate) fn change_times(&self) -> impl Iterator<Item = Time> {
        let failures = self.failures.iter().flat_map(|(start, end)| [*start, *end]);
        self.samples.iter().map(|it| it.time).chain(failures)
    }

    fn sample_at(&self, time: Time) -> Sample {
        let after = self.samples.partition_point(|sample| sample.time <= time);
        after.checked_sub(1).map_or(Sample::default(), |last| self.samples[last])
    }
}

/// Returns whether a step may have changed the leaders or the violations.
pub(super) fn may_change(step: &Step) -> bool {
    matches!(step.cause, Cause::Start | Cause::Input { .. })
        || step.violation.is_some()
        || step.changes.iter().any(|change| matches!(change.field, "role" | "condition"))
}
