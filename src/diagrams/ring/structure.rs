//! The properties of the nodes that determine their layout.

use faultline_sim::view::SceneNode;
use faultline_sim::{Look, NodeId, Panel, Scene};

/// The structure of a layout: how the nodes are grouped, before they get coordinates.
#[derive(Clone, Debug, PartialEq)]
pub struct LayoutStructure {
    /// All nodes except the clients, in order.
    pub members: Vec<NodeId>,
    pub clients: Vec<NodeId>,
    /// The tiers from the clients to the stores. Empty if the nodes are peers.
    pub columns: Vec<Vec<NodeId>>,
    /// The nodes that declare which other nodes they call, each paired with the nodes that it calls.
    pub declared_callees: Vec<(NodeId, Vec<NodeId>)>,
    /// The members and clients on each side of a partition. Empty if the network is not partitioned.
    pub partition_sides: Vec<Vec<NodeId>>,
    /// Whether the members have logs.
    pub has_logs: bool,
    /// Whether a narrow stage shows the logs too, in a smaller table.
    pub keeps_logs: bool,
}

impl LayoutStructure {
    pub fn new(nodes: &[SceneNode]) -> LayoutStructure {
        let mut columns: [Vec<NodeId>; 4] = Default::default();
        for node in nodes {
            columns[tier(node.view.look)].push(node.id);
        }

        let [clients, relays, servers, stores] = &columns;
        let members: Vec<NodeId> = nodes
            .iter()
            .filter(|node| node.view.look != Look::Client)
            .map(|node| node.id)
            .collect();

        let ranks = [relays, servers, stores].iter().filter(|rank| !rank.is_empty()).count();
        let peers = |node: &SceneNode| {
            matches!(node.view.look, Look::Leader | Look::Candidate | Look::Follower)
        };
        let chain = ranks > 1 || !clients.is_empty() && members.len() <= 3;
        let chain = chain && !nodes.iter().any(peers);
        let clients = clients.clone();
        let columns = columns.into_iter().filter(|column| chain && !column.is_empty()).collect();
        let declared_callees =
            nodes.iter().filter_map(|node| Some((node.id, node.calls.clone()?))).collect();

        let mut panels = nodes.iter().flat_map(|node| &node.panels);
        let has_logs = panels.any(|panel| matches!(panel, Panel::Log { .. }));
        LayoutStructure {
            members,
            clients,
            columns,
            declared_callees,
            partition_sides: Vec::new(),
            has_logs,
            keeps_logs: false,
        }
    }

    /// Like [`LayoutStructure::new`], but also records the sides of a partition among peers.
    pub fn from_scene(scene: &Scene) -> LayoutStructure {
        let mut structure = LayoutStructure::new(&scene.nodes);
        if structure.columns.is_empty() && scene.links.iter().any(|link| link.cut) {
            structure.partition_sides =
                super::regions::partition_sides(scene, &structure.members, &structure.clients);
        }
        structure
    }
}

/// Returns a role's tier, counted from the clients.
fn tier(look: Look) -> usize {
    match look {
        Look::Client => 0,
        Look::Relay => 1,
        Look::Leader | Look::Candidate | Look::Follower | Look::Server => 2,
        Look::Store => 3,
    }
}
