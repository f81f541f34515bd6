//! Resolves a node, a selector or `*` in a run.

use faultline_kit::Run;
use faultline_sim::NodeId;

use super::{Party, suggest};

impl Party {
    pub(super) fn includes(self, node: NodeId, run: &dyn Run) -> bool {
        match self {
            Party::Anybody => true,
            Party::Node(name) => name.covers(node),
            Party::Selector(selector) => run.selected(selector) == Some(node),
        }
    }

    /// Fails if this is a node that the run does not have.
    pub fn check(self, run: &dyn Run) -> Result<(), String> {
        let Party::Node(name) = self else { return Ok(()) };
        let nodes: Vec<_> = run.outline().nodes.iter().map(|node| node.id).collect();
        if nodes.iter().any(|node| name.covers(*node)) {
            return Ok(());
        }

        let known: Vec<String> = nodes.iter().map(NodeId::to_string).collect();
        let twin = nodes.iter().find(|node| node.number() == name.number());
        let message = match twin
            .filter(|_| !nodes.iter().any(|node| node.letter() == name.letter()))
        {
            Some(twin) => format!("there is no {name} here; did you mean {twin}?"),
            None if name.is_named()
                && let Some(suggestion) =
                    suggest::nearest_match(&name.to_string(), known.iter().map(String::as_str)) =>
            {
                format!("there is no {name} here; did you mean {suggestion}?")
            }
            None => format!("there is no {name} here; there are {}", known.join(", ")),
        };
        Err(message)
    }
}
