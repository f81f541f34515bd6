//! A round, which is the unit of work of a search. It plays a few runs, and shrinks a run that fails.

use std::cell::Cell;
use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use faultline_kit::Setup;
use faultline_sim::{Input, Look, NodeId, Span, Time};

use super::TimedInput;
use super::archive::CoverageDiscovery;
use super::attempt::Attacker;
use super::coverage::{Coverage, Feature, TracePoint};
use super::monitored_run::{MonitoredRun, StopReason};
use super::objective::SearchObjective;
use super::shrink::FailingTrace;
use super::trace::Trace;
use crate::jobs::{Task, pause};

/// The time at which a node is crashed to see whether it is a single point of failure.
const PROBE_CRASH_TIME: Time = Time(1_000_000);
/// Time allowed for the crash of a suspected single point of failure to break the target.
const PROBE_CRASH_TIMEOUT: Span = Span::from_secs(6);

/// A unit of work of a [`Search`](super::Search).
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct SearchRound {
    pub(super) kind: RoundKind,
    pub(super) trace: Trace,
    pub(super) objective: SearchObjective,
}

#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
pub(super) enum RoundKind {
    /// Finds the single points of failure.
    Survey,
    /// Attacks `runs` runs, with consecutive seeds starting at `seed`. If `from` is set, every run continues the trace
    /// from that point.
    Attack { seed: u64, runs: u64, from: Option<TracePoint> },
    /// Shrinks the trace, which breaks the target by this time.
    Shrink(Time),
}

/// The output of a [`SearchRound`].
#[derive(Default, Serialize, Deserialize)]
pub struct RoundReport {
    pub(super) runs: u64,
    pub(super) events: u64,
    pub(super) discoveries: Vec<CoverageDiscovery>,
    /// A failure, already shrunk.
    pub(super) finding: Option<FailingTrace>,
    /// A failure to report only if no other failure is found. Either this failure is trivial, or the corrected variant
    /// fails in the same run too.
    pub(super) fallback: Option<FailingTrace>,
    pub(super) single_points: Vec<NodeId>,
}

impl Task for SearchRound {
    type Output = RoundReport;

    fn labs(&self) -> Vec<&'static str> {
        vec![self.trace.setup.lab().id]
    }

    async fn run(self) -> RoundReport {
        let events = Cell::default();
        let report = match self.kind {
            RoundKind::Survey => self.find_single_points_of_failure(&events).await,
            RoundKind::Attack { seed, runs, from } => {
                self.run_attacks(seed, runs, from, &events).await
            }
            RoundKind::Shrink(end) => self.shrink_trace(end, &events).await,
        };
        RoundReport { events: events.get(), ..report }
    }
}

impl SearchRound {
    /// Finds the single points of failure: nodes that are the only one of their kind, and whose crash alone breaks the
    /// target.
    async fn find_single_points_of_failure(&self, events: &Cell<u64>) -> RoundReport {
        let mut report = RoundReport::default();
        let end = PROBE_CRASH_TIME + PROBE_CRASH_TIMEOUT + self.objective.failure_duration;
        let mut undisturbed = self.start_monitored_run(&self.trace.setup, events);
        if let Err(StopReason::Breach(broken)) = undisturbed.advance_to(end).await {
            return RoundReport {
                finding: Some(FailingTrace { trace: undisturbed.trace, broken }),
                ..report
            };
        }

        let nodes = undisturbed.run.outline().nodes;
        let is_only_node_of_its_kind =
            |id: NodeId| nodes.iter().filter(|other| other.id.letter() == id.letter()).count() == 1;
        for node in nodes
            .iter()
            .filter(|node| node.view.look != Look::Client && is_only_node_of_its_kind(node.id))
        {
            if !self.objective.allows_input(&Input::Crash(node.id), self.trace.setup.lab()) {
                continue;
            }

            let crash = self.trace.with_actions(vec![TimedInput {
                at: PROBE_CRASH_TIME,
                input: Input::Crash(node.id),
            }]);
            if let Some(finding) =
                FailingTrace::from_replay(&crash, end, &self.objective, events).await
            {
                report.single_points.push(node.id);
                report.fallback.get_or_insert(finding);
            }
        }
        report
    }

    async fn run_attacks(
        &self,
        seed: u64,
        runs: u64,
        from: Option<TracePoint>,
        events: &Cell<u64>,
    ) -> RoundReport {
        let mut base = self.start_monitored_run(&self.trace.setup, events);
        let has_replayed = match from {
            Some(point) => base.replay(&self.trace.acts, point.time).await.is_ok(),
            None => false,
        };
        base.last_notable_node = from.map(|point| point.node);

        let mut report = RoundReport::default();
        let mut finished = Vec::new();
        for seed in (0..runs).map(|run| seed.wrapping_add(run)) {
            pause().await;
            let attempt = Attacker::new(&self.trace.setup, &self.objective, seed);
            let mut setup = self.trace.setup.clone();
            setup.seed = seed;

            let mut monitored = if has_replayed {
                base.snapshot()
            } else {
                self.start_monitored_run(&setup, events)
            };

            let end = if has_replayed {
                attempt.attack_from_current_state(&mut monitored).await
            } else {
                attempt.attack_from_start(&mut monitored).await
            };

            report.runs += 1;
            if let Err(StopReason::Breach(broken)) = end {
                let finding = FailingTrace { trace: monitored.trace, broken };
                if !finding.also_breaks_corrected(&self.objective, events).await {
                    report.finding = Some(finding.shrunk(&self.objective, events).await);
                    break;
                }
                report.fallback.get_or_insert(finding);
            } else {
                finished.push((monitored.trace, monitored.coverage.unwrap_or_default()));
            }
        }
        RoundReport { discoveries: credit_features_to_runs(finished), ..report }
    }

    async fn shrink_trace(&self, end: Time, events: &Cell<u64>) -> RoundReport {
        let finding =
            match FailingTrace::from_replay(&self.trace, end, &self.objective, events).await {
                Some(finding) => Some(finding.shrunk(&self.objective, events).await),
                None => None,
            };
        RoundReport { finding, ..RoundReport::default() }
    }

    fn start_monitored_run<'a>(&self, setup: &Setup, events: &'a Cell<u64>) -> MonitoredRun<'a> {
        let mut monitored = MonitoredRun::start(setup, &self.objective, events)
            .expect("a valid setup is valid with any seed");
        monitored.coverage = Some(Coverage::default());
        monitored
    }
}

/// Credits each feature to the run that reached it with the fewest actions.
fn credit_features_to_runs(runs: Vec<(Trace, Coverage)>) -> Vec<CoverageDiscovery> {
    let mut best: BTreeMap<Feature, (usize, TracePoint)> = BTreeMap::new();
    let mut discoveries = Vec::new();
    for (index, (trace, coverage)) in runs.into_iter().enumerate() {
        for (feature, point) in coverage.reached_features {
            if best.get(&feature).is_none_or(|(_, known)| point.action_count < known.action_count) {
                best.insert(feature, (index, point));
            }
        }
        discoveries.push(CoverageDiscovery { trace, features: Vec::new() });
    }

    for (feature, (index, point)) in best {
        discoveries[index].features.push((feature, point));
    }
    discoveries.retain(|discovery| !discovery.features.is_empty());
    discoveries
}
