//! Simplifies a failing run. The result has fewer actions, rounded times and milder values, and its faults may be
//! repaired early.

use std::cell::Cell;

use serde::{Deserialize, Serialize};

use faultline_sim::{Input, Span, Time};

use super::monitored_run::{Breach, MonitoredRun, StopReason};
use super::objective::SearchObjective;
use super::repairs::repair_for;
use super::trace::Trace;
use super::weaken::{milder_inputs, round_numbers};
use super::{Failure, Plan, Target, TimedInput};
use crate::jobs::RunningTask;

/// Extra time for a replay, because other actions or another variant may break the target slightly later.
const REPLAY_EXTRA_TIME: Span = Span::from_secs(1);
/// Granularities for rounding an action's time, in µs, coarsest first.
const TIME_GRANULARITIES_US: [u64; 4] = [1_000_000, 100_000, 10_000, 1_000];
/// The preferred gaps between consecutive actions, in ms. Only the 1 s gap is tried before the first action, so that
/// the lab can warm up.
const PREFERRED_GAPS_MS: [u64; 2] = [100, 1_000];

/// A run that breaks the target.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct FailingTrace {
    pub trace: Trace,
    pub broken: Breach,
}

/// Removes every action that the violation does not need, and rounds the times and values of the others.
pub fn shrink(failure: &Failure) -> Failure {
    let Failure { setup, acts, violation } = failure.clone();
    let target = Target::Invariant(violation.invariant);
    let objective = SearchObjective::new(&Plan { target, ..Plan::new(setup.clone()) });
    let broken = Breach { step: violation.step, since: violation.time, time: violation.time };
    let finding = FailingTrace { trace: Trace { setup, acts }, broken };
    let simplify = async move {
        let events = Cell::default();
        let FailingTrace { trace: Trace { setup, acts }, broken } =
            finding.shrunk(&objective, &events).await;
        let mut monitored =
            MonitoredRun::start(&setup, &objective, &events).expect("the setup has started before");
        _ = monitored.replay(&acts, broken.time).await;
        let violation = target.violation(monitored.run.as_ref()).cloned().unwrap_or(violation);
        Failure { setup, acts, violation }
    };

    RunningTask::new(simplify).finish()
}

impl FailingTrace {
    /// Replays a trace up to `end`, and returns the failing trace if the replay breaks the target.
    pub async fn from_replay(
        trace: &Trace,
        end: Time,
        objective: &SearchObjective,
        events: &Cell<u64>,
    ) -> Option<FailingTrace> {
        let mut monitored = MonitoredRun::start(&trace.setup, objective, events)?;
        match monitored.replay(&trace.acts, end).await {
            Err(StopReason::Breach(broken)) => {
                Some(FailingTrace { trace: monitored.trace, broken })
            }
            Err(StopReason::TooManyEvents) | Ok(()) => None,
        }
    }

    /// Returns whether the corrected variant fails under the same actions. Always false if no comparison is needed.
    pub async fn also_breaks_corrected(
        &self,
        objective: &SearchObjective,
        events: &Cell<u64>,
    ) -> bool {
        let corrected =
            Trace { setup: self.trace.setup.corrected(), acts: self.trace.acts.clone() };
        objective.needs_comparison
            && FailingTrace::from_replay(
                &corrected,
                self.broken.time + REPLAY_EXTRA_TIME,
                objective,
                events,
            )
            .await
            .is_some()
    }

    pub async fn shrunk(self, objective: &SearchObjective, events: &Cell<u64>) -> FailingTrace {
        let mut shrinker = Shrinker { best: self, objective, event_counter: events };
        shrinker.remove_actions().await;
        shrinker.shorten_waits().await;
        shrinker.round_times().await;
        shrinker.weaken_actions().await;
        shrinker.remove_actions().await;

        // Repair faults early in only two cases: when attacking a promise, and when looking for a lasting failure
        // without comparing with the corrected variant. A counterexample for a known flaw is easier to follow without
        // repairs.
        if objective.promise.is_some()
            || objective.target(shrinker.best.trace.setup.lab()).lasts()
                && !objective.needs_comparison
        {
            shrinker.repair_faults_early().await;
        }
        shrinker.best
    }
}

struct Shrinker<'a> {
    best: FailingTrace,
    objective: &'a SearchObjective,
    event_counter: &'a Cell<u64>,
}

impl Shrinker<'_> {
    fn best_actions(&self) -> Vec<TimedInput> {
        self.best.trace.acts.clone()
    }

    /// Replays `acts` in place of the best trace's actions. Returns the failing trace if `acts` also break the target.
    async fn test_candidate(&self, acts: Vec<TimedInput>) -> Option<FailingTrace> {
        let Shrinker { best, objective, event_counter: events } = self;
        let finding = FailingTrace::from_replay(
            &best.trace.with_actions(acts),
            best.broken.time + REPLAY_EXTRA_TIME,
            objective,
            events,
        )
        .await?;
        (!finding.also_breaks_corrected(objective, events).await).then_some(finding)
    }

    /// Replaces the best finding with the result of `acts` if those actions still break the target. Returns whether
    /// they do.
    async fn adopt_if_failing(&mut self, acts: Vec<TimedInput>) -> bool {
        self.test_candidate(acts).await.map(|finding| self.best = finding).is_some()
    }

    /// Removes blocks of actions, and halves the block size until each block is a single action (delta debugging,
    /// Zeller and Hildebrandt 2002).
    async fn remove_actions(&mut self) {
        let mut size = self.best.trace.acts.len().div_ceil(2).max(1);
        loop {
            let before = self.best.trace.acts.len();
            let mut start = 0;
            while start < self.best.trace.acts.len() {
                let mut acts = self.best_actions();
                acts.drain(start..(start + size).min(acts.len()));
                if !self.adopt_if_failing(acts).await {
                    start += size;
                }
            }

            if size == 1 && self.best.trace.acts.len() == before {
                return;
            }
            size = (size / 2).max(1);
        }
    }

    /// Shortens long waits by moving all later actions earlier.
    async fn shorten_waits(&mut self) {
        for index in 0..self.best.trace.acts.len() {
            for gap in
                PREFERRED_GAPS_MS.into_iter().skip(usize::from(index == 0)).map(Span::from_ms)
            {
                let mut acts = self.best_actions();
                let Some(act) = acts.get(index) else { return };

                let due = acts[..index].last().map_or(Time::ZERO, |before| before.at) + gap;
                if act.at <= due {
                    break;
                }

                let excess = act.at.since(due);
                acts[index..].iter_mut().for_each(|act| act.at = Time(act.at.0 - excess.us()));
                if self.adopt_if_failing(acts).await {
                    break;
                }
            }
        }
    }

    async fn round_times(&mut self) {
        for index in 0..self.best.trace.acts.len() {
            for grain in TIME_GRANULARITIES_US {
                let mut acts = self.best_actions();
                let Some(Time(old)) = acts.get(index).map(|act| act.at) else { return };

                let new = Time((old + grain / 2) / grain * grain);
                // Simultaneous actions stay together.
                acts.iter_mut().filter(|act| act.at == Time(old)).for_each(|act| act.at = new);
                if new == Time(old)
                    || acts.is_sorted_by_key(|act| act.at) && self.adopt_if_failing(acts).await
                {
                    break;
                }
            }
        }
    }

    async fn weaken_actions(&mut self) {
        for index in 0..self.best.trace.acts.len() {
            let Some(act) = self.best.trace.acts.get(index) else { return };
            for input in milder_inputs(&act.input, &self.best.trace.setup) {
                let mut acts = self.best_actions();
                acts[index].input = input;
                if self.adopt_if_failing(acts).await {
                    break;
                }
            }
        }
    }

    /// Repairs each fault at the earliest time at which the target still breaks.
    async fn repair_faults_early(&mut self) {
        let mut index = 0;
        while let Some(fault) = self.best.trace.acts.get(index).cloned() {
            if let Some(repair) = repair_for(&fault.input, &self.best.trace.setup) {
                self.repair_fault_early(index, fault.at, repair).await;
            }
            index += 1;
        }
    }

    async fn repair_fault_early(&mut self, index: usize, begin: Time, repair: Input) {
        let mut others = self.best_actions();
        let mut latest = self.best.broken.time;
        if let Some(end) = self.best.trace.repair_index(index) {
            latest = others.remove(end).at;
        }

        let ends = round_numbers().skip_while(|ms| *ms < 100).map(|ms| begin + Span::from_ms(ms));
        for at in ends.take_while(|at| *at < latest) {
            let mut acts = others.clone();
            acts.insert(
                acts.partition_point(|act| act.at <= at),
                TimedInput { at, input: repair.clone() },
            );

            // Accept the candidate only if all its actions were applied: the run may have rejected the repair, or
            // failed before reaching it.
            let count = acts.len();
            if let Some(finding) =
                self.test_candidate(acts).await.filter(|finding| finding.trace.acts.len() == count)
            {
                self.best = finding;
                return;
            }
        }
    }
}
