//! The action that injected a fault, as far as headlines and the fault chain need to know it.

use faultline_sim::NodeId;
use faultline_sim::faults::FaultRecord;

/// An action in script syntax.
#[derive(Clone, Copy)]
pub(crate) struct FaultAction<'a> {
    /// Such as `crash`, `cut` or `fault`.
    pub keyword: &'a str,
    arguments: &'a str,
}

impl FaultAction<'_> {
    pub fn of(fault: &FaultRecord) -> FaultAction<'_> {
        let (keyword, arguments) = fault.what.split_once(' ').unwrap_or((&fault.what, ""));
        FaultAction { keyword, arguments }
    }

    /// Returns whether the action crashes or pauses a node.
    pub fn is_stop(self) -> bool {
        matches!(self.keyword, "crash" | "pause")
    }

    /// Returns whether the action names this node first.
    pub fn targets(self, node: NodeId) -> bool {
        self.arguments.split(' ').take(1).any(|word| refers_to(word, node))
    }

    /// Returns whether the action names this node anywhere.
    pub fn mentions(self, node: NodeId) -> bool {
        self.arguments.split(' ').any(|word| refers_to(word, node))
    }
}

fn refers_to(word: &str, node: NodeId) -> bool {
    [node, node.group()].iter().any(|id| id.to_string() == word)
        || node.number() == 0 && node.replica(1).to_string() == word
}
