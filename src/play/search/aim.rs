//! The failure that a search looks for, and the actions that it may use.

use serde::{Deserialize, Serialize};

use faultline_kit::{Lab, Promise};
use faultline_sim::{Input, NodeId, Span};

use super::{Plan, Target};

/// The actions allowed if a promise lists none, in addition to the lab's own faults and commands.
const DEFAULT_ACTIONS: [&str; 8] =
    ["crash", "pause", "slow", "cut", "partition", "link", "drop", "delay"];

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Aim {
    /// The [`Target`] as text, which can be sent to a worker.
    target: String,
    pub lasts: Span,
    /// Whether the corrected variant must survive the same actions.
    pub is_compared: bool,
    /// The index of the lab's promise that is attacked.
    pub promise: Option<usize>,
    pub wipes: bool,
    /// The number of nodes that may have a lab-specific fault.
    pub liars: u64,
    /// The single points of failure, which only lab-specific actions may touch.
    pub spared: Vec<NodeId>,
}

impl Aim {
    pub fn new(plan: &Plan) -> Aim {
        let liars = (plan.setup.lab().liars_max)(&plan.setup);
        Aim {
            target: plan.target.to_string(),
            lasts: plan.lasts,
            is_compared: plan.target.needs_comparison(&plan.setup),
            promise: None,
            wipes: plan.wipe,
            liars: liars.min(u16::MAX.into()) as u64,
            spared: Vec::new(),
        }
    }

    pub fn target(&self, lab: &'static Lab) -> Target {
        Target::read(&self.target, lab).expect("a search checks its target at the start")
    }

    pub fn promise(&self, lab: &'static Lab) -> Option<&'static Promise> {
        lab.promises.get(self.promise?)
    }

    /// Returns whether the search may use an action that is not a repair.
    pub fn allows(&self, input: &Input, lab: &'static Lab) -> bool {
        if let Input::Wipe(node) = input {
            // No protocol relies on a client's disk.
            return self.wipes || node.letter() == 'c' && self.promise.is_none();
        }
        let is_own = matches!(input, Input::Command(..) | Input::Fault(..));
        if !is_own && self.spared.iter().any(|node| touches(input, *node)) {
            return false;
        }
        match self.promise(lab).map(|promise| promise.actions) {
            None => true,
            Some([]) => is_own || DEFAULT_ACTIONS.contains(&keyword(input).as_str()),
            Some(actions) => {
                let at_node = input.node().map(|node| format!("{} {node}", keyword(input)));
                [keyword(input)]
                    .into_iter()
                    .chain(at_node)
                    .any(|name| actions.contains(&name.as_str()))
            }
        }
    }
}

fn touches(input: &Input, node: NodeId) -> bool {
    match input {
        Input::Cut(from, to) | Input::Link(from, to, _) => [*from, *to].contains(&node),
        // A partition does not affect a node that is on the strictly largest side.
        Input::Partition(groups) => {
            let others = || groups.iter().filter(|group| !group.contains(&node));
            groups
                .iter()
                .any(|own| own.contains(&node) && others().any(|other| other.len() >= own.len()))
        }
        _ => input.node() == Some(node),
    }
}

/// Returns the keyword by which [`Promise::actions`] names an action.
fn keyword(input: &Input) -> String {
    let first = |words: &str| words.split(' ').next().unwrap_or_default().to_string();
    match input {
        Input::Command(_, words) | Input::Fault(_, words) => first(words),
        Input::Set(name, _) => format!("set {name}"),
        _ => first(&input.to_string()),
    }
}
