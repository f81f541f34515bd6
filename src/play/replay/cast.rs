//! The nodes of a run at one moment, with their roles and their present faults.

use std::borrow::Cow;

use faultline_kit::{Run, run_until};
use faultline_sim::{Condition, Input, Look, NodeId, Time};
use serde::{Deserialize, Serialize};

/// The selectors by which a lab names the node in charge.
const LEADER_SELECTORS: [&str; 2] = ["leader", "primary"];

/// The nodes of a run at one moment.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Cast {
    pub parts: Vec<Part>,
    /// The places of the faults that the ledger lists as present.
    pub faults: Vec<Site>,
}

/// A node and its role.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Part {
    pub node: NodeId,
    pub look: Look,
    pub condition: Condition,
    /// Whether the node runs and is in charge. Another node may still consider itself the leader.
    pub leads: bool,
    role: Cow<'static, str>,
}

/// The place that a fault breaks and its repair restores.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct Site {
    pub kind: SiteKind,
    pub nodes: Vec<NodeId>,
}

/// The kinds of fault that last until they are repaired.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) enum SiteKind {
    Crash,
    Pause,
    Slow,
    SlowDisk,
    Skew,
    OfLab,
    Cut,
    Link,
}

impl Site {
    /// Returns the place that an input breaks or repairs, if it names one.
    pub fn of(input: &Input) -> Option<Site> {
        let kind = match input {
            Input::Crash(_) | Input::Restart(_) | Input::Wipe(_) => SiteKind::Crash,
            Input::Pause(_) | Input::Resume(_) => SiteKind::Pause,
            Input::Slow(..) => SiteKind::Slow,
            Input::SlowDisk(..) => SiteKind::SlowDisk,
            Input::Skew(..) => SiteKind::Skew,
            Input::Fault(..) | Input::Command(..) => SiteKind::OfLab,
            Input::Cut(..) | Input::Heal(..) | Input::Partition(_) => SiteKind::Cut,
            Input::Link(..) => SiteKind::Link,
            Input::HealAll
            | Input::Drop(_)
            | Input::Duplicate(_)
            | Input::Delay(..)
            | Input::Hurry(_)
            | Input::Corrupt(_)
            | Input::FireTimer(..)
            | Input::Set(..) => return None,
        };
        Some(Site { kind, nodes: input.nodes() })
    }
}

impl Cast {
    pub fn of(run: &dyn Run) -> Cast {
        // A scene lists only the nodes that have started.
        let started = (run.now() == Time::ZERO).then(|| {
            let mut started = run.snapshot();
            run_until(&mut *started, Time::ZERO);
            started
        });
        let run = started.as_deref().unwrap_or(run);

        let scene = run.outline();
        let leader = leader(run);
        let parts = scene.nodes.iter().map(|it| Part {
            node: it.id,
            look: it.view.look,
            condition: it.condition,
            leads: leader == Some(it.id) && it.condition == Condition::Up,
            role: it.view.role.into(),
        });

        let present = scene.faults.iter().filter(|it| it.present);
        let faults = present.filter_map(|it| Site::of(scene.fault_input(it.id)?));
        Cast { parts: parts.collect(), faults: faults.collect() }
    }

    pub fn part(&self, node: NodeId) -> Option<&Part> {
        self.parts.iter().find(|it| it.node == node)
    }

    pub fn of_kind(&self, kind: NodeId) -> impl Iterator<Item = &Part> {
        self.parts.iter().filter(move |it| kind_of(it.node) == kind)
    }

    pub fn is_broken(&self, node: NodeId) -> bool {
        self.faults.iter().any(|it| it.nodes.contains(&node))
    }

    /// Returns the [kind](kind_of) of node that does in `new` what this node's kind does here. A kind that is gone
    /// counts as renamed if exactly one kind with its role is new.
    pub fn kind_in(&self, node: NodeId, new: &Cast) -> Option<NodeId> {
        let kind = kind_of(node);
        if new.of_kind(kind).next().is_some() {
            return Some(kind);
        }

        let own = self.of_kind(kind).next()?;
        let is_alike = |it: &&Part| it.role == own.role || [it.look, own.look] == [Look::Client; 2];
        let kinds = new.parts.iter().filter(is_alike).map(|it| kind_of(it.node));
        let mut added = kinds.filter(|it| self.of_kind(*it).next().is_none());
        let first = added.next()?;
        added.all(|it| it == first).then_some(first)
    }
}

impl Part {
    /// Returns whether the node runs and does not consider itself the leader.
    pub fn follows(&self) -> bool {
        self.condition == Condition::Up && !self.leads && self.look != Look::Leader
    }
}

/// Returns the node in charge, if the lab has such a role and a node fills it.
pub(super) fn leader(run: &dyn Run) -> Option<NodeId> {
    let mut readings = run.readings().iter();
    run.selected(readings.find(|it| LEADER_SELECTORS.contains(&it.name))?)
}

/// Returns the id that stands for all nodes with the same letter, or for all replicas of a named node.
pub(super) fn kind_of(node: NodeId) -> NodeId {
    if node.is_named() { node.group() } else { NodeId::new(node.letter(), 1) }
}

#[cfg(test)]
impl Cast {
    /// Returns a healthy cluster in which the server with the number `leader` leads.
    pub fn cluster(servers: u8, leader: u8) -> Cast {
        let part = |number| Part {
            node: NodeId::server(number),
            look: if number == leader { Look::Leader } else { Look::Follower },
            condition: Condition::Up,
            leads: number == leader,
            role: "server".into(),
        };
        Cast { parts: (1..=servers).map(part).collect(), faults: Vec::new() }
    }
}
