//! Records what a run has reached: the rules that fired, in which order, how often, and in which state.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};

use serde::{Deserialize, Serialize};

use faultline_kit::{Lab, Run};
use faultline_sim::{Digest, NodeId, StepIndex, Time};

/// A step is routine if its node has fired the same rules within this many steps.
const ROUTINE_WINDOW_STEPS: StepIndex = 60;

/// A coverage feature. It is a hash of the rules that fired in a step, combined with one of three values: the rules of
/// the node's previous notable step, the set of goals that hold, or roughly how often these rules have fired.
pub(super) type Feature = u32;

/// The point of a run at which it reached a feature.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct TracePoint {
    /// The number of actions applied before this point.
    pub action_count: usize,
    pub time: Time,
    pub node: NodeId,
}

#[derive(Clone, Default)]
pub(super) struct Coverage {
    /// The point at which each feature was first reached.
    pub reached_features: BTreeMap<Feature, TracePoint>,
    /// The latest step in which each node fired each combination of rules.
    last_fired: BTreeMap<(NodeId, u64), StepIndex>,
    /// Hash of the rules that fired in each node's latest notable step.
    previous_rules: BTreeMap<NodeId, u64>,
    /// The number of notable steps with each combination of rules.
    notable_step_counts: BTreeMap<u64, u32>,
}

impl Coverage {
    /// Records the run's last step. If the step was notable, that is, not routine, returns the node that took the step.
    pub fn observe(&mut self, run: &dyn Run, lab: &Lab, action_count: usize) -> Option<NodeId> {
        let (node, rules) = run.last_rules()?;
        let step = run.next_step();
        if self
            .last_fired
            .insert((node, rules), step)
            .is_some_and(|last| step - last < ROUTINE_WINDOW_STEPS)
        {
            return None;
        }

        let count = self.notable_step_counts.entry(rules).or_default();
        *count += 1;
        let previous = self.previous_rules.insert(node, rules);
        let goals = lab.goals().fold(0u64, |bits, goal| bits << 1 | u64::from(run.is_met(goal)));

        let point = TracePoint { action_count, time: run.now(), node };
        for feature in [
            hash_feature((0, rules, previous)),
            hash_feature((1, rules, goals)),
            hash_feature((2, rules, count.ilog2().min(3))),
        ] {
            self.reached_features.entry(feature).or_insert(point);
        }
        Some(node)
    }
}

fn hash_feature(value: impl Hash) -> Feature {
    let mut digest = Digest::default();
    value.hash(&mut digest);
    digest.finish() as Feature
}
