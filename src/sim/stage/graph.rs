//! A directed graph of named parts.

use super::{Sign, Tone};
use crate::id::NodeId;
use crate::language::translate;
use crate::{tr, trn};

/// Groups of nodes in columns, with edges from earlier columns to later ones.
#[derive(Clone, Debug, PartialEq)]
pub struct Graph {
    /// The columns, in the direction of the flow. They are drawn as rows if the stage is too narrow.
    pub columns: Vec<Vec<GraphSlot>>,
    /// The edges.
    pub edges: Vec<Edge>,
}

/// A slot in a column of a [`Graph`].
#[derive(Clone, Debug, PartialEq)]
pub enum GraphSlot {
    /// A component with its replicas.
    Group(NodeGroup),
    /// Space reserved for the edge with this index, which passes through the column.
    Lane(usize),
}

/// The replicas of one component. If there are several, they are drawn in a common frame.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeGroup {
    /// The id by which edges refer to this group.
    pub id: NodeId,
    /// The kind of component, such as `cache`.
    pub kind: &'static str,
    /// Whether the group is drawn as a crowd of people instead of cards.
    pub is_crowd: bool,
    /// Whether the group's cards reserve space for a gauge.
    pub has_gauge: bool,
    /// One card for each replica.
    pub cards: Vec<NodeCard>,
}

/// The state of one node. Changes to this state do not affect the graph's layout.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeCard {
    /// The node that this card shows.
    pub node: NodeId,
    /// Alternative texts of different lengths for the line under the node's name. The first that fits is shown.
    pub notes: Vec<String>,
    /// Alternative texts for an extra line, shown only for a node without replicas.
    pub details: Vec<String>,
    /// The current and the maximum value of the card's gauge, if it has one.
    pub gauge: Option<(u64, u64)>,
    /// The requests in the node's queue, which are drawn in place of its full gauge.
    pub queue: WaitingRequests,
    /// The colour of the gauge and the note.
    pub tone: Tone,
    /// A badge in the card's corner.
    pub sign: Option<Sign>,
    /// Number of requests that the node receives per second.
    pub requests_per_second: u64,
}

/// The requests that wait at a node.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct WaitingRequests {
    /// Their number.
    pub all: usize,
    /// The number of those, at the front, whose callers have given up.
    pub abandoned: usize,
}

/// A stream of calls from one group to another.
#[derive(Clone, Debug, PartialEq)]
pub struct Edge {
    /// The calling group.
    pub from: NodeId,
    /// The called group.
    pub to: NodeId,
    /// Short labels, most important first.
    pub labels: Vec<String>,
    /// The calls per second.
    pub calls_per_second: u64,
    /// The colour of the lane.
    pub tone: Tone,
}

impl Graph {
    /// Iterates over the groups, column by column.
    pub fn groups(&self) -> impl Iterator<Item = &NodeGroup> {
        self.columns.iter().flatten().filter_map(|slot| match slot {
            GraphSlot::Group(group) => Some(group),
            GraphSlot::Lane(_) => None,
        })
    }

    /// Returns a name and a description for each node and each edge.
    pub fn table_rows(&self) -> impl Iterator<Item = (String, String)> {
        let nodes = self.groups().flat_map(|group| {
            group
                .cards
                .iter()
                .map(|card| (card.node.to_string(), card.describe(translate(group.kind))))
        });

        let edge = |edge: &Edge| {
            let count = edge.calls_per_second;
            let rate = trn!(count, "{count} calls a second", "{count} calls a second");
            let description = edge.labels.iter().fold(rate, |text, label| text + ", " + label);
            (tr!("{from} to {to}", from = edge.from, to = edge.to), description)
        };
        nodes.chain(self.edges.iter().map(edge))
    }
}

impl NodeCard {
    /// Describes the node, without its name.
    pub fn describe(&self, kind: &str) -> String {
        let lines =
            [self.notes.first(), self.details.first()].into_iter().flatten().map(String::as_str);
        [kind]
            .into_iter()
            .chain(lines)
            .chain(self.sign.map(Sign::word))
            .collect::<Vec<_>>()
            .join(", ")
    }
}
