//! The bounding boxes of captions.

pub use faultline_picture::Rect;

use super::{Detail, Point};

/// The space that a timer's arc needs outside the node.
pub(crate) const TIMER_ARC_SPACE: f64 = 9.0;
/// The space that a node without a timer arc needs outside its radius.
pub(crate) const RIM_SPACE: f64 = 2.0;
/// The gap between a node and its caption.
const CAPTION_GAP: f64 = 5.0;

/// The side of a node on which its caption is placed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    /// To the left, aligned towards the node.
    Left,
    /// To the right, aligned towards the node.
    Right,
    /// Centred above the node.
    Above,
    /// Centred below the node.
    Below,
}

/// The area reserved for a node's caption.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Card {
    /// The side of the node on which the area lies.
    pub side: Side,
    /// The x coordinate of the left edge.
    pub left: f64,
    /// The y coordinate of the top edge.
    pub top: f64,
    /// The maximum width of the text.
    pub width: f64,
    /// The height of all lines together. It is zero if the layout has no captions.
    pub height: f64,
}

impl Card {
    /// Returns the area as a rectangle.
    pub fn rect(&self) -> Rect {
        Rect {
            left: self.left,
            top: self.top,
            right: self.left + self.width,
            bottom: self.top + self.height,
        }
    }
}

/// Returns the width and the height of a caption at the default text size.
fn caption_size(detail: Detail, is_client: bool) -> (f64, f64) {
    match detail {
        Detail::Full if is_client => (96.0, 42.0),
        Detail::Full => (172.0, 42.0),
        Detail::Belief if is_client => (76.0, 35.0),
        Detail::Belief => (100.0, 35.0),
        Detail::Words => (88.0, 18.0),
        Detail::Bare => (68.0, 15.0),
        Detail::Dots => (0.0, 0.0),
    }
}

/// Returns the caption area of a node with this centre and radius.
pub(crate) fn caption_area(
    detail: Detail,
    side: Side,
    at: Point,
    radius: f64,
    unit: f64,
    is_client: bool,
) -> Card {
    let gap = if matches!(side, Side::Left | Side::Right) {
        2.0 * CAPTION_GAP
    } else {
        CAPTION_GAP / 2.0
    };

    let rim = radius + (if is_client { RIM_SPACE } else { TIMER_ARC_SPACE } + gap) * unit;
    let (width, height) = caption_size(detail, is_client);
    let (width, height) = (width * unit, height * unit);
    let (left, top) = match side {
        Side::Left => (at.x - rim - width, at.y - height / 2.0),
        Side::Right => (at.x + rim, at.y - height / 2.0),
        Side::Above => (at.x - width / 2.0, at.y - rim - height),
        Side::Below => (at.x - width / 2.0, at.y + rim),
    };

    Card { side, left, top, width, height }
}
