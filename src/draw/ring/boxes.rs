//! Rectangles, and the bounding boxes of captions.

use super::{Detail, Point};

/// The space that a timer's arc needs outside the node.
pub const TIMER_ARC_SPACE: f64 = 9.0;
/// The space that a node without a timer arc needs outside its radius.
pub const RIM_SPACE: f64 = 2.0;
/// The gap between a node and its caption.
const CAPTION_GAP: f64 = 5.0;

/// An axis-aligned rectangle.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Rect {
    /// The x coordinate of the left edge.
    pub left: f64,
    /// The y coordinate of the top edge.
    pub top: f64,
    /// The x coordinate of the right edge.
    pub right: f64,
    /// The y coordinate of the bottom edge.
    pub bottom: f64,
}

impl Rect {
    /// Returns the square that extends `half` from a point in each direction.
    pub fn around(at: Point, half: f64) -> Rect {
        Rect { left: at.x - half, top: at.y - half, right: at.x + half, bottom: at.y + half }
    }

    /// Shrinks the rectangle by this much on each side. A negative value enlarges it.
    pub fn inset(&self, by: f64) -> Rect {
        Rect {
            left: self.left + by,
            top: self.top + by,
            right: self.right - by,
            bottom: self.bottom - by,
        }
    }

    /// Returns the rectangle with this top left corner and size.
    pub fn from_origin_size(left: f64, top: f64, width: f64, height: f64) -> Rect {
        Rect { left, top, right: left + width, bottom: top + height }
    }

    /// Returns the rectangle with this centre and size.
    pub fn from_centre_size(at: Point, width: f64, height: f64) -> Rect {
        Rect::from_origin_size(at.x - width / 2.0, at.y - height / 2.0, width, height)
    }

    /// Returns the midpoint.
    pub fn centre(&self) -> Point {
        self.at(0.5, 0.5)
    }

    /// Returns the point at these fractions of the width and the height.
    pub fn at(&self, x: f64, y: f64) -> Point {
        Point { x: self.left + self.width() * x, y: self.top + self.height() * y }
    }

    /// Returns the horizontal extent.
    pub fn width(&self) -> f64 {
        self.right - self.left
    }

    /// Returns the vertical extent.
    pub fn height(&self) -> f64 {
        self.bottom - self.top
    }

    /// Returns whether the two rectangles overlap. Touching edges do not count.
    pub fn overlaps(&self, other: &Rect) -> bool {
        self.left < other.right
            && other.left < self.right
            && self.top < other.bottom
            && other.top < self.bottom
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `overlaps`")]
    pub fn meets(&self, other: &Rect) -> bool {
        self.overlaps(other)
    }

    /// Returns whether the line segment from `a` to `b` passes through the rectangle.
    pub fn is_crossed(&self, a: Point, b: Point) -> bool {
        let mut part = (0.0_f64, 1.0_f64);
        for (from, way, low, high) in
            [(a.x, b.x - a.x, self.left, self.right), (a.y, b.y - a.y, self.top, self.bottom)]
        {
            if way.abs() < 1e-9 {
                if from <= low || from >= high {
                    return false;
                }
                continue;
            }
            let (one, other) = ((low - from) / way, (high - from) / way);
            part = (part.0.max(one.min(other)), part.1.min(one.max(other)));
        }
        part.0 < part.1
    }

    /// Returns whether the rectangle is entirely inside a stage of this size.
    pub fn is_within(&self, width: f64, height: f64) -> bool {
        self.left >= 0.0 && self.top >= 0.0 && self.right <= width && self.bottom <= height
    }
}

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
pub fn caption_area(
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
