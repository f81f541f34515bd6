//! Stage parts for the request-path labs of release 0.2: users, threads, queues and outcomes.

mod crowd;
mod lanes;
mod outcomes;
mod pools;
mod servers;

pub use crowd::*;
pub use lanes::*;
pub use outcomes::*;
pub use pools::*;
pub use servers::*;

use faultline_sim::{Condition, NodeId, World};

use super::format_with_separators;
use crate::path::mechanism::Mechanism;
use crate::path::node::PathNode;

/// Formats a count with the singular or plural noun: `1 call`, `2 calls`.
pub fn counted(number: u64, one: &str, many: &str) -> String {
    format!("{} {}", format_with_separators(number), if number == 1 { one } else { many })
}

fn is_paused<M: Mechanism>(world: &World<PathNode<M>>, id: NodeId) -> bool {
    world.condition(id) == Some(Condition::Paused)
}
