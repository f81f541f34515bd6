//! The faults among the generals who take part.

use faultline_sim::{Condition, NodeId, World};

use crate::protocol::node::General;
use crate::view::liars;

#[derive(Clone, Default)]
pub struct Faults {
    liars: Vec<NodeId>,
    pub stopped: Vec<NodeId>,
    crashed: Vec<NodeId>,
    /// The cut links that would carry orders or reports.
    pub cuts: Vec<(NodeId, NodeId)>,
}

impl Faults {
    pub fn of(world: &World<General>) -> Faults {
        let all = || world.config().battle_settings(0).participants();
        let links = all().flat_map(|from| all().skip(1).map(move |to| (from, to)));
        Faults {
            liars: liars(world),
            stopped: all().filter(|it| world.condition(*it) != Some(Condition::Up)).collect(),
            crashed: all().filter(|it| world.node(*it).is_none()).collect(),
            cuts: links.filter(|(from, to)| world.is_cut(*from, *to)).collect(),
        }
    }

    pub fn is_within(&self, other: &Faults) -> bool {
        self.liars.iter().all(|it| other.liars.contains(it))
            && self.stopped.iter().all(|it| other.stopped.contains(it))
            && self.crashed.iter().all(|it| other.crashed.contains(it))
            && self.cuts.iter().all(|it| other.cuts.contains(it))
    }

    /// Returns whether a general is stopped or a link is cut.
    pub fn block_messages(&self) -> bool {
        !self.stopped.is_empty() || !self.cuts.is_empty()
    }
}
