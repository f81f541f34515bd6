//! Runs a simulation while monitoring a search target.

use std::cell::Cell;

use serde::{Deserialize, Serialize};

use faultline_kit::{Run, Setup};
use faultline_sim::{Input, NodeId, Span, StepIndex, Time, Violation};

use super::coverage::Coverage;
use super::objective::SearchObjective;
use super::repairs::{performs_repair, repair_for};
use super::trace::Trace;
use super::{Target, TimedInput};
use crate::jobs::pause;

/// Number of events in a slice of work.
pub(super) const EVENTS_PER_SLICE: u64 = 100;
/// Maximum number of events in one run.
const EVENTS_PER_RUN_MAX: u64 = 200_000;

/// The point at which a target was broken.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Breach {
    /// The step at which the target became broken. `since` is the time of that step.
    pub step: StepIndex,
    pub since: Time,
    /// The time at which the target had been broken for long enough to count as a failure. Equal to `since` for an
    /// invariant.
    pub time: Time,
}

/// The reason why a run cannot continue.
pub(super) enum StopReason {
    Breach(Breach),
    TooManyEvents,
}

pub(super) struct MonitoredRun<'a> {
    pub run: Box<dyn Run>,
    /// The setup, and the actions that the run has accepted.
    pub trace: Trace,
    /// The actions that would end the faults that are currently active.
    pub pending_repairs: Vec<Input>,
    pub coverage: Option<Coverage>,
    /// The node that took the latest notable step. A step is notable if its node fired rules that the node had not
    /// fired recently. Updated only if `coverage` is set.
    pub last_notable_node: Option<NodeId>,
    pub notable_steps: u64,
    /// The number of steps since the last notable one.
    pub steps_since_notable: u64,
    target: Target,
    failure_duration: Span,
    must_outlast_faults: bool,
    /// The step and time since which the target has been broken without interruption.
    missed_since: Option<(StepIndex, Time)>,
    /// Counts the events of all runs of a task.
    event_counter: &'a Cell<u64>,
}

impl<'a> MonitoredRun<'a> {
    /// Starts a run. Returns `None` if the setup is invalid.
    pub fn start(
        setup: &Setup,
        objective: &SearchObjective,
        events: &'a Cell<u64>,
    ) -> Option<MonitoredRun<'a>> {
        let mut monitored = MonitoredRun {
            run: setup.start().ok()?,
            trace: Trace::new(setup.clone()),
            pending_repairs: Vec::new(),
            coverage: None,
            last_notable_node: None,
            notable_steps: 0,
            steps_since_notable: 0,
            target: objective.target(setup.lab()),
            failure_duration: objective.failure_duration,
            must_outlast_faults: objective
                .promise(setup.lab())
                .is_some_and(|promise| promise.outlasts_faults),
            missed_since: None,
            event_counter: events,
        };
        monitored.check_target();
        Some(monitored)
    }

    pub fn snapshot(&self) -> MonitoredRun<'a> {
        let trace = self.trace.clone();
        let pending_repairs = self.pending_repairs.clone();
        let coverage = self.coverage.clone();
        MonitoredRun { run: self.run.snapshot(), trace, pending_repairs, coverage, ..*self }
    }

    /// Processes all events due by `time`.
    pub async fn advance_to(&mut self, time: Time) -> Result<(), StopReason> {
        self.advance_until(time, |_| false).await
    }

    /// Like [`advance_to`](MonitoredRun::advance_to), but stops early once `should_stop` returns true. The remaining
    /// events of that instant are still processed. The next action's time is therefore enough to determine that
    /// action's position in the run.
    pub async fn advance_until(
        &mut self,
        mut time: Time,
        should_stop: impl Fn(&MonitoredRun) -> bool,
    ) -> Result<(), StopReason> {
        loop {
            if let Some(&Violation { step, time, .. }) = self.target.violation(self.run.as_ref()) {
                return Err(StopReason::Breach(Breach { step, since: time, time }));
            }

            if should_stop(self) {
                time = self.run.now();
            }

            let next = self.run.next_at().filter(|next| *next <= time);
            if let Some((step, since)) = self.missed_since
                && next.unwrap_or(time).since(since) >= self.failure_duration
            {
                let time = (since + self.failure_duration).max(self.run.now());
                return Err(StopReason::Breach(Breach { step, since, time }));
            }
            if next.is_none() {
                self.run.wait_until(time);
                return Ok(());
            }

            if self.run.next_step() >= EVENTS_PER_RUN_MAX {
                return Err(StopReason::TooManyEvents);
            }

            self.run.skip();
            self.observe();
            self.event_counter.update(|events| events + 1);
            if self.event_counter.get().is_multiple_of(EVENTS_PER_SLICE) {
                pause().await;
            }
        }
    }

    /// Applies an input after the events that are due now. Returns whether the run accepted it.
    pub async fn apply(&mut self, input: &Input) -> Result<bool, StopReason> {
        let at = self.run.now();
        self.advance_to(at).await?;
        if self.run.apply(input).is_err() {
            return Ok(false);
        }

        self.trace.acts.push(TimedInput { at, input: input.clone() });
        self.pending_repairs.retain(|repair| !performs_repair(input, repair));
        self.pending_repairs.extend(
            repair_for(input, &self.trace.setup).filter(|new| !self.pending_repairs.contains(new)),
        );
        self.observe();
        self.steps_since_notable = 0;
        Ok(true)
    }

    /// Applies the actions up to `end`, and plays until then. An action that is no longer valid is skipped.
    pub async fn replay(&mut self, acts: &[TimedInput], end: Time) -> Result<(), StopReason> {
        pause().await;
        for act in acts.iter().take_while(|act| act.at <= end) {
            self.advance_to(act.at).await?;
            self.apply(&act.input).await?;
        }
        self.advance_to(end).await
    }

    fn observe(&mut self) {
        self.steps_since_notable += 1;
        self.check_target();
        let run = self.run.as_ref();
        let Trace { setup, acts } = &self.trace;
        if let Some(node) =
            self.coverage.as_mut().and_then(|it| it.observe(run, setup.lab(), acts.len()))
        {
            self.last_notable_node = Some(node);
            self.notable_steps += 1;
            self.steps_since_notable = 0;
        }
    }

    fn check_target(&mut self) {
        let run = &self.run;
        let missed = match self.target {
            Target::Invariants | Target::Invariant(_) => return,
            _ if self.must_outlast_faults && !self.pending_repairs.is_empty() => false,
            Target::Users => run.service().failed,
            Target::Goal(goal) => !run.is_met(goal),
            Target::Not(goal) => run.is_met(goal),
        };

        let here = (run.next_step().saturating_sub(1), run.now());
        self.missed_since = missed.then(|| self.missed_since.unwrap_or(here));
    }
}
