//! The faults that can hold up a request on its way. A headline names one to say why users fail.

use faultline_sim::{Condition, Fact, LinkSettings, NodeId, Ppm, Protocol, Scene, Span, World, tr};

/// A fault of a node or of one direction of a link. The variants are ordered from the most to the least severe.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Obstacle {
    /// The node is down.
    Crashed(NodeId),
    /// The node is paused.
    Paused(NodeId),
    /// The link delivers nothing.
    Cut(NodeId, NodeId),
    /// The node takes longer to handle each event.
    Slow(NodeId),
    /// The node's disk takes longer to write.
    SlowDisk(NodeId),
    /// The server fails some or all requests.
    Failing(NodeId),
    /// The server takes longer to work on each request.
    SlowWork(NodeId),
    /// The server has lost some of its threads.
    FewerThreads(NodeId),
    /// The link loses some messages.
    LossyLink(NodeId, NodeId),
    /// The link delays its messages.
    SlowLink(NodeId, NodeId),
}

impl Obstacle {
    /// Returns the faults of a path's nodes, and of the links between its neighbours in both directions.
    pub fn on_path<P: Protocol>(world: &World<P>, path: &[NodeId]) -> Vec<Obstacle> {
        let of_node = |&id: &NodeId| {
            let condition = world.condition(id).unwrap_or(Condition::Down);
            Obstacle::of_node(id, condition, world.processing_delay(id), world.disk_delay(id))
        };
        let of_link = |(from, to)| {
            let settings = world.link_settings(from, to);
            Obstacle::of_link(from, to, world.is_cut(from, to), settings, world.default_link())
        };

        let links = path.windows(2).flat_map(|it| [(it[0], it[1]), (it[1], it[0])]);
        path.iter().filter_map(of_node).chain(links.filter_map(of_link)).collect()
    }

    /// Returns whether no message gets past this obstacle.
    pub fn is_total(self) -> bool {
        matches!(self, Obstacle::Crashed(_) | Obstacle::Paused(_) | Obstacle::Cut(..))
    }

    /// Returns whether a sentence describes an obstacle that the scene has. A scene does not distinguish a server's own
    /// faults from each other.
    pub(crate) fn is_in_scene(sentence: &str, scene: &Scene) -> bool {
        let nodes = scene.nodes.iter();
        let of_nodes = nodes
            .clone()
            .filter_map(|it| Obstacle::of_node(it.id, it.condition, it.slow, it.slow_disk));
        let of_servers = nodes.filter(|it| it.ails).flat_map(|it| {
            [Obstacle::Failing(it.id), Obstacle::SlowWork(it.id), Obstacle::FewerThreads(it.id)]
        });

        let default = scene.default_link;
        let ids = || scene.nodes.iter().map(|it| it.id);
        let pairs = ids().flat_map(|from| ids().map(move |to| (from, to)));
        let of_links = pairs.filter_map(|(from, to)| {
            let link = scene.links.iter().find(|it| (it.from, it.to) == (from, to));
            let settings = link.and_then(|it| it.settings).unwrap_or(default);
            Obstacle::of_link(from, to, link.is_some_and(|it| it.cut), settings, default)
        });

        of_nodes.chain(of_servers).chain(of_links).any(|it| it.sentence() == sentence)
    }

    fn of_node(
        id: NodeId,
        condition: Condition,
        delay: Span,
        disk_delay: Span,
    ) -> Option<Obstacle> {
        match condition {
            Condition::Down => Some(Obstacle::Crashed(id)),
            Condition::Paused => Some(Obstacle::Paused(id)),
            Condition::Up if delay > Span::ZERO => Some(Obstacle::Slow(id)),
            Condition::Up => (disk_delay > Span::ZERO).then_some(Obstacle::SlowDisk(id)),
        }
    }

    fn of_link(
        from: NodeId,
        to: NodeId,
        is_cut: bool,
        settings: LinkSettings,
        default: LinkSettings,
    ) -> Option<Obstacle> {
        if is_cut {
            Some(Obstacle::Cut(from, to))
        } else if settings.loss != Ppm::NEVER || settings.corruption != Ppm::NEVER {
            Some(Obstacle::LossyLink(from, to))
        } else {
            let is_slow = settings.latency.median() > default.latency.median();
            is_slow.then_some(Obstacle::SlowLink(from, to))
        }
    }

    fn sentence(self) -> String {
        match self {
            Obstacle::Crashed(node) => tr!("{node} has crashed."),
            Obstacle::Paused(node) => tr!("{node} is paused."),
            Obstacle::Cut(from, to) => tr!("The link from {from} to {to} is cut."),
            Obstacle::Slow(node) | Obstacle::SlowWork(node) => tr!("{node} is slowed down."),
            Obstacle::SlowDisk(node) => tr!("The disk of {node} is slowed down."),
            Obstacle::Failing(node) => tr!("Calls fail at {node}."),
            Obstacle::FewerThreads(node) => tr!("{node} has lost threads."),
            Obstacle::LossyLink(from, to) => tr!("The link from {from} to {to} loses messages."),
            Obstacle::SlowLink(from, to) => tr!("The link from {from} to {to} is slow."),
        }
    }
}

/// As a claim's argument, an obstacle is a whole sentence. The condition `obstacle({name})` checks it.
impl From<Obstacle> for Fact {
    fn from(obstacle: Obstacle) -> Fact {
        obstacle.sentence().into()
    }
}
