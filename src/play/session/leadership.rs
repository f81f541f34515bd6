//! The number of leaders and of violations throughout a run, by which runs are compared.

use faultline_kit::Run;
use faultline_sim::{Cause, Condition, Look, SharedVec, Span, Step, StepIndex, Time};

/// The leadership of a run up to a point in time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Tally {
    /// Maximum number of simultaneous leaders.
    pub most_leaders: u32,
    /// Total time with two or more leaders.
    pub rivals: Span,
}

/// The changes of a run's leaders and violations, in order.
#[derive(Clone, Default)]
pub(crate) struct Leadership(SharedVec<Sample>);

/// A run's leaders and violations from `time` until the next sample.
#[derive(Clone, Copy, Default)]
pub(crate) struct Sample {
    /// The step that made the change.
    step: StepIndex,
    time: Time,
    /// Number of running nodes that consider themselves the leader.
    pub leaders: u32,
    /// Number of invariant violations so far.
    pub broken: u32,
    /// The tally before `time`. It leaves out what held only within one instant.
    before: Tally,
}

impl Sample {
    /// Extends the tally to `time`, assuming that the leaders have not changed.
    fn tally_at(&self, time: Time) -> Tally {
        let mut tally = self.before;
        tally.most_leaders = tally.most_leaders.max(self.leaders);
        if self.leaders > 1 {
            tally.rivals += time.since(self.time);
        }
        tally
    }
}

impl Leadership {
    /// Records what has changed in the step that `run` has just taken.
    pub fn observe(&mut self, step: &Step, run: &dyn Run) {
        let may_have_changed = matches!(step.cause, Cause::Start | Cause::Input { .. })
            || step.violation.is_some()
            || step.changes.iter().any(|change| matches!(change.field, "role" | "condition"));
        if !may_have_changed {
            return;
        }

        let nodes = run.outline().nodes;
        let running = nodes.iter().filter(|it| it.condition == Condition::Up);
        let leaders = running.filter(|it| it.view.look == Look::Leader).count() as u32;
        let broken = run.violations().len() as u32;

        let last = self.0.last().copied().unwrap_or_default();
        if (leaders, broken) != (last.leaders, last.broken) {
            let time = step.time;
            let before = if time > last.time { last.tally_at(time) } else { last.before };
            self.0.push(Sample { step: step.index, time, leaders, broken, before });
        }
    }

    /// Forgets the steps from `position` on.
    pub fn truncate(&mut self, position: StepIndex) {
        self.0.truncate(self.0.partition_point(|it| it.step < position));
    }

    /// Returns the state after all steps up to `time`.
    pub fn at(&self, time: Time) -> Sample {
        let last = self.0.partition_point(|sample| sample.time <= time).checked_sub(1);
        last.and_then(|last| self.0.get(last)).copied().unwrap_or_default()
    }

    /// Returns whether a step has made or removed a leader beside another.
    pub fn changes_rivals(&self, step: StepIndex) -> bool {
        let index = self.0.partition_point(|it| it.step < step);
        let before = index.checked_sub(1).and_then(|it| self.0.get(it)).map_or(0, |it| it.leaders);
        let after = self.0.get(index).filter(|it| it.step == step).map_or(before, |it| it.leaders);
        before != after && before.max(after) > 1
    }

    pub fn tally_at(&self, time: Time) -> Tally {
        self.at(time).tally_at(time)
    }

    pub fn change_times(&self) -> impl Iterator<Item = Time> {
        self.0.iter().map(|it| it.time)
    }
}
