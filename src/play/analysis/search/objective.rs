//! The failure that a search looks for, and the actions that it may use.

use serde::{Deserialize, Serialize};

use faultline_kit::{Lab, Promise};
use faultline_sim::{Input, NodeId, Span};

use super::{Plan, Target};
use crate::script::Verb;

/// The actions that the search may use if the attacked promise lists none. Lab-specific faults and commands are allowed
/// too.
const DEFAULT_ALLOWED_VERBS: [Verb; 8] = [
    Verb::Crash,
    Verb::Pause,
    Verb::Slow,
    Verb::Cut,
    Verb::Partition,
    Verb::Link,
    Verb::Drop,
    Verb::Delay,
];

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct SearchObjective {
    /// The [`Target`] as text, which can be sent to a worker.
    target: String,
    pub failure_duration: Span,
    /// Whether a failure counts only if the lab's corrected variant survives the same actions.
    pub needs_comparison: bool,
    /// The index in the lab's `promises` of the promise that the search attacks, if any.
    pub promise: Option<usize>,
    pub allows_wipes: bool,
    /// The number of nodes that may have a lab-specific fault.
    pub faulty_nodes_max: u64,
    /// Nodes that are single points of failure. Generic faults such as crashes must not target them, but lab-specific
    /// commands and faults may.
    pub spared_nodes: Vec<NodeId>,
}

impl SearchObjective {
    pub fn new(plan: &Plan) -> SearchObjective {
        let liars = (plan.setup.lab().liars_max)(&plan.setup);
        SearchObjective {
            target: plan.target.to_string(),
            failure_duration: plan.lasts,
            needs_comparison: plan.target.needs_comparison(&plan.setup),
            promise: None,
            allows_wipes: plan.wipe,
            faulty_nodes_max: liars.min(u16::MAX.into()) as u64,
            spared_nodes: Vec::new(),
        }
    }

    pub fn target(&self, lab: &'static Lab) -> Target {
        Target::read(&self.target, lab).expect("a search checks its target at the start")
    }

    pub fn promise(&self, lab: &'static Lab) -> Option<&'static Promise> {
        lab.promises.get(self.promise?)
    }

    /// Returns whether the search may use `input`. This check is not meant for repairs, which are always allowed.
    pub(crate) fn allows_input(&self, input: &Input, lab: &'static Lab) -> bool {
        if let Input::Wipe(node) = input {
            // Unless the search attacks a promise, a client may be wiped even if disk loss is not allowed, because no
            // protocol relies on a client's disk.
            return self.allows_wipes || node.is_client() && self.promise.is_none();
        }

        let is_lab_specific = matches!(input, Input::Command(..) | Input::Fault(..));
        if !is_lab_specific && self.spared_nodes.iter().any(|node| affects_node(input, *node)) {
            return false;
        }

        match self.promise(lab).map(|promise| promise.actions) {
            None => true,
            Some([]) => is_lab_specific || DEFAULT_ALLOWED_VERBS.contains(&Verb::of(input)),
            Some(actions) => {
                let at_node = input.node().map(|node| format!("{} {node}", action_keyword(input)));
                [action_keyword(input)]
                    .into_iter()
                    .chain(at_node)
                    .any(|name| actions.contains(&name.as_str()))
            }
        }
    }
}

fn affects_node(input: &Input, node: NodeId) -> bool {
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
fn action_keyword(input: &Input) -> String {
    let first = |words: &str| words.split(' ').next().unwrap_or_default().to_string();
    match input {
        Input::Command(_, words) | Input::Fault(_, words) => first(words),
        Input::Set(name, _) => format!("set {name}"),
        _ => Verb::of(input).word().into(),
    }
}
