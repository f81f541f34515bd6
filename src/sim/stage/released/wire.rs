//! Connections between parts.

use super::{Part, PartKind};
use crate::id::NodeId;
use crate::stage::{Key, Look, Sign, Tone};

/// A connection between two parts. It takes no space in the layout, and is omitted if either part is not in the
/// picture.
#[derive(Clone, Debug, PartialEq)]
pub struct Wire {
    /// The key of the part at which the wire starts.
    pub from: Key,
    /// The key of the part at which the wire ends.
    pub to: Key,
    /// The line style.
    pub stroke: Stroke,
    /// The shape of the path.
    pub route: Route,
    /// The colour of the line and its label.
    pub tone: Tone,
    /// A label of up to three words. It is omitted if it would cover other text.
    pub label: String,
    /// Whether the label is outlined, like a reply, instead of solid.
    pub is_reply: bool,
    /// A badge on the wire.
    pub sign: Option<Sign>,
    /// The state of the requests that flow along the wire, and their rate per second.
    pub stream: Option<(Look, u64)>,
    /// The nodes whose link the wire shows. Their messages travel along the wire, which is drawn broken if the link is
    /// cut.
    pub link: Option<(NodeId, NodeId)>,
}

/// The line style of a [`Wire`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stroke {
    /// A plain line.
    Line,
    /// A line with an arrowhead.
    Arrow,
    /// A dashed line, for something absent, lost or still to come.
    Dashed,
    /// A wide lane, for a stream of requests.
    Track,
    /// A wide arrow, for a decision.
    Bold,
}

/// The shape of a [`Wire`]'s path.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Route {
    /// An S-curve between the facing sides.
    Curve,
    /// An S-curve that leaves and arrives vertically, even in a wide picture.
    VerticalCurve,
    /// A straight line from centre to centre.
    Straight,
    /// A horizontal or vertical line from the middle of the smaller part.
    AxisAligned,
    /// An arc above a row, or to the left of a column.
    ArcAbove,
    /// An arc below a row, or to the right of a column.
    ArcBelow,
}

impl Wire {
    /// Returns a curved wire without a label.
    pub fn new(from: impl Into<Key>, to: impl Into<Key>, stroke: Stroke, tone: Tone) -> Wire {
        Wire {
            from: from.into(),
            to: to.into(),
            stroke,
            route: Route::Curve,
            tone,
            label: String::new(),
            is_reply: false,
            sign: None,
            stream: None,
            link: None,
        }
    }

    /// Returns a wire, drawn as a plain line, that shows the link between two nodes.
    pub fn between(from: NodeId, to: NodeId) -> Wire {
        Wire::new(from, to, Stroke::Line, Tone::Quiet).link(from, to)
    }

    /// Returns a wire, drawn as a wide lane, that carries `per_second` requests per second.
    pub fn track(from: impl Into<Key>, to: impl Into<Key>, per_second: u64) -> Wire {
        Wire::new(from, to, Stroke::Track, Tone::Quiet).stream(Look::Waits, per_second)
    }

    /// Sets the shape of the path.
    pub fn route(self, route: Route) -> Wire {
        Wire { route, ..self }
    }

    /// Sets a solid label.
    pub fn label(self, label: impl Into<String>) -> Wire {
        Wire { label: label.into(), ..self }
    }

    /// Sets an outlined label.
    pub fn reply_label(self, label: impl Into<String>) -> Wire {
        Wire { is_reply: true, ..self.label(label) }
    }

    /// Sets the badge.
    pub fn sign(self, sign: impl Into<Option<Sign>>) -> Wire {
        Wire { sign: sign.into(), ..self }
    }

    /// Adds a stream of requests with this state and rate.
    pub fn stream(self, look: Look, per_second: u64) -> Wire {
        Wire { stream: Some((look, per_second)), ..self }
    }

    /// Makes the wire show the link between two nodes. Their messages travel along the wire, which is drawn broken if
    /// the link is cut.
    pub fn link(self, from: NodeId, to: NodeId) -> Wire {
        Wire { link: Some((from, to)), ..self }
    }

    /// Converts the wire to a part, which can be placed anywhere in the stage.
    pub fn into_part(self) -> Part {
        Part::unkeyed(PartKind::Wire(self))
    }
}

impl From<NodeId> for Key {
    fn from(node: NodeId) -> Key {
        Key::node(node)
    }
}
