//! The action that injected a fault, as far as headlines and the fault chain need to know it.

use faultline_kit::scene::SceneExt;
use faultline_sim::faults::FaultRecord;
use faultline_sim::{NodeId, Scene};

use crate::headline::has_goal_window;

/// An action in script syntax.
#[derive(Clone, Copy)]
pub(crate) struct FaultAction<'a> {
    /// Such as `crash`, `cut` or `fault`.
    pub keyword: &'a str,
    arguments: &'a str,
}

/// Returns whether no other node is of the same kind. In a design, a kind is the replicas of one part.
pub(crate) fn is_only_one_of_its_kind(node: NodeId, scene: &Scene) -> bool {
    let is_peer = |other: NodeId| match has_goal_window(&scene.service) {
        true => other.group() == node.group(),
        false => other.letter() == node.letter(),
    };
    scene.nodes.iter().all(|it| it.id == node || !is_peer(it.id))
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

    /// Returns whether the action cuts links.
    pub fn is_cut(self) -> bool {
        matches!(self.keyword, "cut" | "partition")
    }

    /// Returns the sender and the receiver of each link that the action cuts.
    pub fn links(self, scene: &Scene) -> Vec<(NodeId, NodeId)> {
        let is_one_way = self.keyword == "cut";
        let mut sides = Vec::new();
        for node in scene.nodes.iter().filter(|_| self.is_cut()) {
            let mut groups = self.arguments.split(if is_one_way { ' ' } else { '|' });
            let side =
                groups.position(|arguments| FaultAction { arguments, ..self }.mentions(node.id));
            sides.extend(side.map(|side| (node.id, side)));
        }
        let mut links = Vec::new();
        for (from, own) in &sides {
            for (to, other) in &sides {
                if own < other || own > other && !is_one_way {
                    links.push((*from, *to));
                }
            }
        }
        links
    }

    /// Returns whether some of the links that the action has cut work again.
    pub fn is_partly_healed(self, scene: &Scene) -> bool {
        self.links(scene).iter().any(|it| !scene.is_cut(it.0, it.1))
    }

    /// Returns the node that the action separates from all others, if there are several others.
    pub fn isolated_node(self, scene: &Scene) -> Option<NodeId> {
        let (one, others) = self.arguments.split_once(" | ").filter(|_| self.is_cut())?;
        let count = others.split(' ').count();
        let node = scene.nodes.iter().find(|it| it.id.to_string() == one)?;
        (count > 1 && count + 1 == scene.nodes.len() && !others.contains('|')).then_some(node.id)
    }

    /// Returns whether the action names this node first.
    pub fn targets(self, node: NodeId) -> bool {
        self.arguments.split(' ').take(1).any(|word| refers_to(word, node))
    }

    /// Returns whether the action targets this node, or cuts a single link to it.
    pub fn touches(self, node: NodeId) -> bool {
        self.targets(node) || self.keyword == "cut" && self.mentions(node)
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
