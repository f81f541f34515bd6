//! Decides which node of a new run takes the part of each node of an earlier run, since another node may lead.

use std::mem::discriminant;

use faultline_kit::{Definition, Lab, Placeholder, run_until};
use faultline_sim::view::Envelope;
use faultline_sim::{Input, Look, NodeId};

use super::Session;

/// The selector of the node whose role an action follows.
pub(super) const LEADER: &str = "leader";

/// The nodes of a run.
#[derive(Clone, PartialEq)]
pub(super) struct Cast {
    nodes: Vec<NodeId>,
    clients: Vec<NodeId>,
    lab: &'static Lab,
}

impl Cast {
    pub fn of(session: &Session) -> Cast {
        // A scene lists only the nodes that have started.
        let mut run = session.run().snapshot();
        run_until(&mut *run, session.clock());

        let nodes = run.outline().nodes;
        let clients = nodes.iter().filter(|it| it.view.look == Look::Client);
        Cast {
            nodes: nodes.iter().map(|it| it.id).collect(),
            clients: clients.map(|it| it.id).collect(),
            lab: session.lab(),
        }
    }
}

/// A one-to-one mapping from the nodes of an earlier run to those of a new one.
pub(crate) struct Recast {
    /// Each node of either run, and the node that takes its part.
    parts: Vec<(NodeId, NodeId)>,
    earlier_nodes: Vec<NodeId>,
    new_nodes: Vec<NodeId>,
    /// Earlier nodes with a fault of their own, whose repair must reach the same node.
    fixed: Vec<NodeId>,
    /// The commands of the earlier run's lab.
    commands: &'static [Definition],
}

impl Recast {
    /// Begins with every node in its own part. New clients take the parts of those that are gone.
    pub(super) fn new(earlier: &Cast, new: &Cast) -> Recast {
        let added = new.nodes.iter().filter(|node| !earlier.nodes.contains(node));
        let mut recast = Recast {
            parts: earlier.nodes.iter().chain(added).map(|node| (*node, *node)).collect(),
            earlier_nodes: earlier.nodes.clone(),
            new_nodes: new.nodes.clone(),
            fixed: Vec::new(),
            commands: earlier.lab.commands,
        };

        let gone = earlier.clients.iter().filter(|it| !new.nodes.contains(it));
        let added = new.clients.iter().filter(|it| !earlier.nodes.contains(it));
        for (gone, added) in gone.zip(added) {
            recast.pair(Some(*gone), Some(*added));
        }
        recast
    }

    /// Returns the mapping between two runs that have had the same actions, as it is at their playheads.
    pub fn between(earlier: &Session, new: &Session) -> Recast {
        let mut recast = Recast::new(&Cast::of(earlier), &Cast::of(new));
        let mut others = new.inputs().take_while(|it| it.step < new.position()).peekable();

        for own in earlier.inputs().take_while(|it| it.step < earlier.position()) {
            while others.next_if(|it| it.time < own.time).is_some() {}
            let is_alike = |input: &Input| discriminant(input) == discriminant(&own.input);
            let Some(other) = others.next_if(|it| it.time == own.time && is_alike(&it.input))
            else {
                continue;
            };

            let groups = [&own.input, &other.input].map(|it| node_groups(it.clone()));
            for (own, other) in groups[0].iter().zip(&groups[1]) {
                recast.pair_groups(own, other);
            }
            recast.input(own.input.clone());
        }

        recast.pair(earlier.find(LEADER), new.find(LEADER));
        recast
    }

    /// Gives each node of the earlier group a part in the new one, as far as that has nodes of the same kind.
    fn pair_groups(&mut self, earlier: &[NodeId], new: &[NodeId]) {
        for own in earlier {
            let part = self.node(*own);
            let is_free = |node: &&NodeId| earlier.iter().all(|it| self.node(*it) != **node);
            let free = new.iter().filter(is_free).find(|it| is_same_kind(**it, part));
            if !new.contains(&part) && self.new_nodes.contains(&part) || earlier.len() == 1 {
                self.pair(Some(*own), free.copied());
            }
        }
    }

    /// Returns the node that takes an earlier node's part.
    fn node(&self, earlier: NodeId) -> NodeId {
        self.parts.iter().find(|(own, _)| *own == earlier).map_or(earlier, |(_, new)| *new)
    }

    /// Returns a message as it would be sent in the new run.
    pub fn message(&self, message: &Envelope) -> Envelope {
        Envelope { from: self.node(message.from), to: self.node(message.to), ..message.clone() }
    }

    /// Gives a new node the part of an earlier one, by exchanging two parts.
    pub(super) fn pair(&mut self, earlier: Option<NodeId>, new: Option<NodeId>) {
        let is_free = |index: &usize| !self.fixed.contains(&self.parts[*index].0);
        let one = self.parts.iter().position(|it| Some(it.0) == earlier).filter(is_free);
        let other = self.parts.iter().position(|it| Some(it.1) == new).filter(is_free);
        if let Some((one, other)) = one.zip(other) {
            (self.parts[one].1, self.parts[other].1) = (self.parts[other].1, self.parts[one].1);
        }
    }

    /// Returns the input that does the same in the new run.
    pub fn input(&mut self, mut input: Input) -> Input {
        let is_fault = input.is_fault();
        let nodes = match &mut input {
            Input::Partition(groups) => return Input::Partition(self.groups(groups)),
            Input::Command(node, text) => {
                return Input::Command(self.node(*node), self.command(text));
            }
            Input::Wipe(node) | Input::FireTimer(node, _) => {
                *node = self.node(*node);
                return input;
            }
            other => faulted_nodes(other),
        };

        for node in nodes {
            if is_fault {
                self.fixed.push(*node);
            } else if let Some(index) = self.fixed.iter().position(|it| it == node) {
                self.fixed.swap_remove(index);
            }
            *node = self.node(*node);
        }
        input
    }

    /// Maps the arguments of a command that its syntax declares as nodes.
    fn command(&self, text: &str) -> String {
        let keyword = text.split(' ').next().unwrap_or_default();
        let syntax = self.commands.iter().find(|it| it.keyword() == keyword);
        let expected: Vec<_> =
            syntax.iter().flat_map(|it| it.name.split(' ')).map(Placeholder::named).collect();

        let word = |(index, word): (usize, &str)| {
            // The last placeholder may stand for several words.
            let placeholder = expected.get(index).or(expected.last()).copied().flatten();
            match (placeholder, word.parse()) {
                (Some(Placeholder::Server | Placeholder::Servers), Ok(node)) => {
                    self.node(node).to_string()
                }
                _ => word.to_string(),
            }
        };
        text.split(' ').enumerate().map(word).collect::<Vec<_>>().join(" ")
    }

    /// Maps a partition. An added node joins the group with the most nodes of its kind, because a node in no group
    /// would keep its links to both sides.
    fn groups(&self, earlier: &[Vec<NodeId>]) -> Vec<Vec<NodeId>> {
        let map = |group: &Vec<NodeId>| {
            group.iter().map(|it| self.node(*it)).filter(|it| self.new_nodes.contains(it)).collect()
        };
        let mut groups: Vec<Vec<NodeId>> = earlier.iter().map(map).collect();

        for (_, added) in self
            .parts
            .iter()
            .filter(|(own, new)| !self.earlier_nodes.contains(own) && self.new_nodes.contains(new))
        {
            let peers =
                |group: &[NodeId]| group.iter().filter(|it| is_same_kind(**it, *added)).count();
            let largest = groups.iter_mut().max_by_key(|group| peers(group));
            largest
                .filter(|group| peers(group) > 0)
                .into_iter()
                .for_each(|group| group.push(*added));
        }

        groups.retain(|group| !group.is_empty());
        // Without two sides, the earlier partition is kept, so that the reason for its rejection names a missing node.
        if groups.len() < 2 { earlier.to_vec() } else { groups }
    }
}

/// Returns the nodes of a fault or of its repair.
fn faulted_nodes(input: &mut Input) -> Vec<&mut NodeId> {
    match input {
        Input::Crash(node)
        | Input::Restart(node)
        | Input::Pause(node)
        | Input::Resume(node)
        | Input::Slow(node, _)
        | Input::SlowDisk(node, _)
        | Input::Skew(node, _)
        | Input::Fault(node, _) => vec![node],
        Input::Cut(from, to) | Input::Heal(from, to) | Input::Link(from, to, _) => vec![from, to],
        Input::Partition(_)
        | Input::Command(..)
        | Input::Wipe(_)
        | Input::FireTimer(..)
        | Input::HealAll
        | Input::Drop(_)
        | Input::Duplicate(_)
        | Input::Delay(..)
        | Input::Hurry(_)
        | Input::Corrupt(_)
        | Input::Set(..) => Vec::new(),
    }
}

/// Returns the groups of a partition, or else each node of a fault as a group of its own.
fn node_groups(mut input: Input) -> Vec<Vec<NodeId>> {
    match input {
        Input::Partition(groups) => groups,
        _ => faulted_nodes(&mut input).into_iter().map(|node| vec![*node]).collect(),
    }
}

/// Returns whether two nodes are both servers, both clients, or replicas of one named node.
fn is_same_kind(one: NodeId, other: NodeId) -> bool {
    if one.is_named() || other.is_named() {
        one.group() == other.group()
    } else {
        one.letter() == other.letter()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_nodes_of_a_command_take_new_parts() {
        static LAB: Lab = Lab {
            commands: &[
                Definition { name: "put KEY VALUE", means: "" },
                Definition { name: "voters SERVERS", means: "" },
            ],
            ..Lab::EMPTY
        };
        let [n1, n2] = [1, 2].map(NodeId::server);
        let cast = Cast { nodes: vec![n1, n2], clients: Vec::new(), lab: &LAB };
        let mut recast = Recast::new(&cast, &cast);
        recast.pair(Some(n1), Some(n2));

        for (earlier, new) in [("put n1 5", "put n1 5"), ("voters n1 n2", "voters n2 n1")] {
            assert_eq!(
                recast.input(Input::Command(n1, earlier.into())),
                Input::Command(n2, new.into())
            );
        }
    }
}
