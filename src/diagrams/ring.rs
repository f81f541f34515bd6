//! The layout of nodes and links on the stage. Peers are placed on a ring, services are placed in columns, and the
//! sides of a partition are moved apart.
//!
//! Of several arrangements, the layout chooses the one that shows the most detail without overlaps. The choice depends
//! only on the nodes, the partition and the available space, so no other event makes a node jump.

mod arrangement;
mod boxes;
mod regions;
mod structure;
#[cfg(test)]
mod tests;

use faultline_sim::view::SceneNode;
use faultline_sim::{NodeId, Scene};

pub use boxes::{Card, Side};
pub use faultline_picture::{Point, Rect, offset_sideways, zigzag};
pub use regions::Region;
use structure::LayoutStructure;

/// The positions of all nodes and links on a stage of a given size.
#[derive(Clone, Debug, PartialEq)]
pub struct Ring {
    /// The width of the stage.
    pub width: f64,
    /// The height of the stage.
    pub height: f64,
    /// The text scale: the font size divided by the default of 16 pixels.
    pub unit: f64,
    /// The radius of a node. Clients may be smaller; see [`Ring::radius_of`].
    pub radius: f64,
    /// How much text fits next to each node.
    pub detail: Detail,
    /// The position of each node.
    pub seats: Vec<Seat>,
    /// The links that are drawn even when they are healthy. See also [`Ring::reaching`].
    pub ties: Vec<RingLink>,
    /// The sides of a partition. Empty if the network is not partitioned.
    pub regions: Vec<Region>,
    /// The border lines between the sides of a partition.
    pub borders: Vec<(Point, Point)>,
    /// The area for the table of logs, if the nodes have logs and the stage is wide enough.
    pub logs: Option<Rect>,
    /// Whether messages are labelled with their protocol names instead of plain language.
    pub protocol_names: bool,
    structure: LayoutStructure,
}

/// The amount of text next to each node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Detail {
    /// Two lines: the role, and a belief or problem.
    Full,
    /// Two lines as in `Full`, but smaller and shortened.
    Belief,
    /// One line.
    Words,
    /// One small line.
    Bare,
    /// No caption, only the name inside the node.
    Dots,
}

/// The position of a node and its caption.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Seat {
    /// The node at this position.
    pub id: NodeId,
    /// The centre of the node.
    pub at: Point,
    /// Whether the node is a client rather than a participant in the protocol.
    pub outside: bool,
    /// The area of the node's caption.
    pub card: Card,
}

/// A drawn link between two nodes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct RingLink {
    /// One end of the link. For a client's link, this is the client.
    pub a: NodeId,
    /// The other end of the link.
    pub b: NodeId,
    /// The position of the link's clickable handle.
    pub handle: Point,
}

impl Ring {
    /// Lays out nodes on a stage of this size. `unit` is the text scale, which is 1 by default.
    pub fn new(nodes: &[SceneNode], width: f64, height: f64, unit: f64) -> Ring {
        arrangement::best_layout(&LayoutStructure::new(nodes), (width, height), unit)
    }

    /// Like [`Ring::new`], but separates the sides of a partition.
    pub fn from_scene(scene: &Scene, width: f64, height: f64, unit: f64) -> Ring {
        arrangement::best_layout(&LayoutStructure::from_scene(scene), (width, height), unit)
    }

    /// Like [`Ring::from_scene`] at the default text size. Even a narrow stage has room for the logs.
    pub fn with_logs(scene: &Scene, size: (f64, f64)) -> Ring {
        let structure = LayoutStructure { keeps_logs: true, ..LayoutStructure::from_scene(scene) };
        arrangement::best_layout(&structure, size, 1.0)
    }

    /// Returns a new layout if the nodes, their partition, the size or the text scale have changed. With `keeps_logs`,
    /// a narrow stage also has room for the logs.
    pub fn relayout(
        &self,
        scene: &Scene,
        size: (f64, f64),
        unit: f64,
        keeps_logs: bool,
    ) -> Option<Ring> {
        let structure = &LayoutStructure { keeps_logs, ..LayoutStructure::from_scene(scene) };
        let is_same =
            ((self.width, self.height), self.unit, &self.structure) == (size, unit, structure);

        // The links of the selected client, if any, are at the end of the list. Find that client, so that the new
        // layout keeps its links.
        let last = self.ties.last().map(|tie| tie.a);
        let protocol_names = self.protocol_names;
        (!is_same).then(|| Ring {
            protocol_names,
            ..arrangement::best_layout(structure, size, unit).reaching(last)
        })
    }

    /// Returns the radius of a node.
    pub fn radius_of(&self, id: NodeId) -> f64 {
        let is_client = self.structure.clients.contains(&id) && self.structure.columns.is_empty();
        if is_client { self.client_radius() } else { self.radius }
    }

    fn client_radius(&self) -> f64 {
        (self.radius * 0.66).max(20.0 * self.unit).min(self.radius)
    }

    /// Returns a layout without captions, for a thumbnail.
    pub fn small(nodes: &[SceneNode], width: f64, height: f64) -> Ring {
        arrangement::thumbnail_layout(nodes, (width, height))
    }

    /// Returns a node's seat, or `None` if the node is not in the layout.
    pub fn seat_of(&self, id: NodeId) -> Option<&Seat> {
        self.seats.iter().find(|seat| seat.id == id)
    }

    /// Returns a node's centre, or the middle of the stage if the node is not in the layout.
    pub fn at(&self, id: NodeId) -> Point {
        let middle = Point { x: self.width / 2.0, y: self.height / 2.0 };
        self.seat_of(id).map_or(middle, |seat| seat.at)
    }

    /// Returns the bounding boxes of a seat: a box around the node and its timer arc, and a box around the caption if
    /// there is a caption.
    pub fn boxes(&self, seat: &Seat) -> Vec<Rect> {
        let outside = if seat.outside { boxes::RIM_SPACE } else { boxes::TIMER_ARC_SPACE };
        let mut boxes = vec![Rect::around(seat.at, self.radius_of(seat.id) + outside * self.unit)];
        if seat.card.height > 0.0 {
            boxes.push(seat.card.rect());
        }
        boxes
    }

    /// Returns whether a box is inside the stage and does not overlap a node, a caption or the table of logs.
    pub fn is_free(&self, rect: &Rect) -> bool {
        rect.is_within(self.width, self.height)
            && self.logs.is_none_or(|logs| !logs.overlaps(rect))
            && self.seats.iter().all(|seat| self.boxes(seat).iter().all(|own| !own.overlaps(rect)))
    }
}

/// The gap between a node's rim and the end of a link, at the default text size.
const LINK_GAP: f64 = 15.0;

/// The offset of a message to the right of its link, so that opposing messages pass each other.
const MESSAGE_OFFSET: f64 = 3.0;

/// Returns the straight path of a message between two nodes.
pub fn message_path(ring: &Ring, from: NodeId, to: NodeId) -> (Point, Point) {
    let (a, b) = line(ring, from, to);
    let lane = MESSAGE_OFFSET * ring.unit;
    (offset_sideways(a, (a, b), lane), offset_sideways(b, (a, b), lane))
}

/// Returns the straight line between two nodes. The line stops just short of each node.
pub fn line(ring: &Ring, from: NodeId, to: NodeId) -> (Point, Point) {
    let a = ring.at(from);
    let b = ring.at(to);
    let gap = (LINK_GAP * ring.unit).min(ring.radius * 0.4);
    let inset = |id| ((ring.radius_of(id) + gap) / a.distance(b).max(1.0)).min(0.45);
    (a.towards(b, inset(from)), b.towards(a, inset(to)))
}
