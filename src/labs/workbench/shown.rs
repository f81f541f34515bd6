//! What a program says of itself.

use monty_types::MontyObject;

use faultline_sim::{Cx, NodeId};

use super::message::entry;
use super::node::{COMPUTERS, Node};

/// The state that a program shows is cut after this many characters.
const STATE_MAX: usize = 40;

/// What a program's `show` returned, as far as it is of use to others.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Shown {
    pub leader: Option<NodeId>,
    pub term: Option<u64>,
    pub state: Option<String>,
}

#[derive(Clone, Copy, Default, PartialEq)]
pub enum Breaker {
    #[default]
    Closed,
    Open,
    HalfOpen,
}

impl Shown {
    /// What `show` returned, without what makes no sense.
    pub fn read(shown: &MontyObject, cx: &Cx<'_, Node>) -> Shown {
        let value = |name: &str| entry(shown, name);
        let node = |shown: &MontyObject| {
            cx.all(COMPUTERS)
                .iter()
                .copied()
                .find(|node| MontyObject::Int(node.number().into()) == *shown)
        };
        Shown {
            leader: value("leader").and_then(node),
            term: match value("term") {
                Some(MontyObject::Int(term)) => u64::try_from(*term).ok(),
                _ => None,
            },
            state: match value("state") {
                Some(MontyObject::String(state)) => Some(state.chars().take(STATE_MAX).collect()),
                _ => None,
            },
        }
    }

    /// The state as that of a circuit breaker; closed unless it says otherwise.
    pub fn breaker(&self) -> Breaker {
        match self.state.as_deref().unwrap_or_default().to_ascii_lowercase().as_str() {
            "open" => Breaker::Open,
            "half_open" | "half-open" | "half open" => Breaker::HalfOpen,
            _ => Breaker::Closed,
        }
    }
}

impl Breaker {
    pub fn word(self) -> &'static str {
        match self {
            Breaker::Closed => "closed",
            Breaker::Open => "open",
            Breaker::HalfOpen => "half-open",
        }
    }
}
