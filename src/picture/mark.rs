//! The positioned shapes that make up a finished picture.

use crate::{Fitting, Point, Rect};
use faultline_sim::NodeId;
use faultline_sim::stage::{ClickAction, Key, Look, Sign};

use crate::glyphs::Glyph;
use crate::palette::Paint;

/// A stage that has been laid out for a given size. Lengths are in CSS pixels.
#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    /// The picture's width, which is at least the requested width.
    pub width: f64,
    /// The picture's height. It exceeds the requested height if the content does not fit.
    pub height: f64,
    /// The shapes, in drawing order.
    pub marks: Vec<Mark>,
    /// The clickable areas, in reading order.
    pub touches: Vec<Target>,
    /// The width and the height that the picture was laid out for.
    pub room: (f64, f64),
    /// The scale that the layout chose.
    pub grain: PictureScale,
    /// The minimum height that the picture needs at its current width.
    pub needed_height: f64,
    /// The factor by which to scale the picture when it is displayed.
    pub zoom: f64,
    /// The area of each part that has a key.
    pub areas: Vec<(Key, Rect)>,
    /// The connections that a click selects. A link can have several paths.
    pub links: Vec<DrawnLink>,
    /// The line of each mark across a cut link. A click on it selects that link too.
    pub cut_marks: Vec<DrawnLink>,
    pub(crate) is_upright: bool,
}

/// The nodes at the ends of a link, and a path along which it is drawn.
pub type DrawnLink = ((NodeId, NodeId), Vec<Point>);

impl Picture {
    /// Returns the lines near which a click selects a link; see [`nearest_link`](crate::nearest_link).
    pub fn link_lines(&self) -> Vec<DrawnLink> {
        [&self.links[..], &self.cut_marks].concat()
    }

    /// Returns an empty picture that fills an area of this size.
    pub fn blank(room @ (width, height): (f64, f64)) -> Picture {
        Picture {
            width,
            height,
            marks: Vec::new(),
            touches: Vec::new(),
            room,
            grain: PictureScale { dot: SLOT_SIZE, flat: width / height },
            needed_height: height,
            zoom: 1.0,
            areas: Vec::new(),
            links: Vec::new(),
            cut_marks: Vec::new(),
            is_upright: false,
        }
    }
}

/// One positioned shape.
#[derive(Clone, Debug, PartialEq)]
pub struct Mark {
    /// The key of the mark's part, and the mark's index within that part. The pair stays the same from one animation
    /// frame to the next.
    pub key: (Key, u16),
    /// The position, which is the top left corner unless the shape specifies otherwise.
    pub at: Point,
    /// The shape and its style.
    pub ink: MarkShape,
}

/// A clickable area.
#[derive(Clone, Debug, PartialEq)]
pub struct Target {
    /// The key of the part that the area belongs to.
    pub key: Key,
    /// The area's bounds.
    pub area: Rect,
    /// The action for keyboard activation. A click triggers the same action if `within` is empty.
    pub action: ClickAction,
    /// The accessible name.
    pub words: String,
    /// Requests inside the area that are too small and numerous to be separate controls. Their positions are relative
    /// to the area's top left corner.
    pub within: Vec<(Rect, ClickAction)>,
}

impl Target {
    /// Returns a target without smaller areas inside it.
    pub fn new(key: Key, area: Rect, action: &ClickAction, words: String) -> Target {
        Target { key, area, action: action.clone(), words, within: Vec::new() }
    }

    /// Returns whether this is a node so large that the links that cross it lie above it. A smaller one needs all of
    /// its area.
    pub fn is_card(&self) -> bool {
        const CARD_SIDE_MIN: f64 = 160.0;
        matches!(self.action, ClickAction::Node(_))
            && self.area.width().min(self.area.height()) >= CARD_SIDE_MIN
    }

    /// Returns the action for a click at `point`, which is relative to the area's top left corner. If the area contains
    /// requests, this is the action of the nearest request.
    pub fn at(&self, point: Point) -> &ClickAction {
        let far = |area: &Rect| {
            let middle = ((area.left + area.right) / 2.0, (area.top + area.bottom) / 2.0);
            libm::hypot(point.x - middle.0, point.y - middle.1)
        };
        let nearest = self.within.iter().min_by(|a, b| far(&a.0).total_cmp(&far(&b.0)));
        nearest.map_or(&self.action, |(_, action)| action)
    }
}

/// The shape of a [`Mark`]. The mark's position is the shape's top left corner, unless stated otherwise.
#[derive(Clone, Debug, PartialEq)]
pub enum MarkShape {
    /// A rectangle with rounded corners.
    Box(Box),
    /// Copies of one box, at these offsets from the mark's position.
    Boxes(Box, Vec<Point>),
    /// A dot that represents a request.
    Dot {
        /// The diameter.
        size: f64,
        /// The request's state, which determines its colour and shape.
        look: Look,
        /// A letter for the request's class, drawn if there is space.
        letter: Option<char>,
    },
    /// One line of text. The mark's position is on the baseline.
    Text {
        /// The visible text. It is empty if a translation has no room at all.
        text: String,
        /// How the text was made to fit.
        fitting: Fitting,
        /// The font size.
        size: f64,
        /// Whether the font is bold.
        bold: bool,
        /// The colour of the text.
        paint: Paint,
        /// The horizontal alignment relative to the mark's position.
        anchor: Anchor,
        /// Whether an outline in the background's colour keeps the text legible over lines.
        has_halo: bool,
    },
    /// A round badge.
    Sign {
        /// The diameter.
        size: f64,
        /// The badge's meaning, which determines its icon and colour.
        sign: Sign,
    },
    /// A group of three people.
    Users {
        /// The width of the group.
        size: f64,
    },
    /// A polyline, optionally with an arrowhead.
    Line {
        /// The points in picture coordinates. The first is the mark's position.
        through: Vec<Point>,
        /// The colour of the line.
        paint: Paint,
        /// The stroke width.
        thick: f64,
        /// Whether the line is dashed.
        dashed: bool,
        /// Whether the line ends in an arrowhead.
        arrow: bool,
    },
    /// A polyline or polygon.
    Outline(Outline),
    /// An icon.
    Glyph {
        /// The icon to draw.
        glyph: Glyph,
        /// The side of the icon's square.
        size: f64,
        /// The colour of the icon.
        paint: Paint,
    },
    /// The arm of a lever. The mark's position is its pivot.
    Arm {
        /// The distance from the pivot to the knob.
        length: f64,
        /// The angle, clockwise from the positive x axis.
        degrees: f64,
        /// The stroke width of the arm.
        thick: f64,
        /// The colour of the knob.
        knob: Paint,
    },
}

/// A polyline, or a polygon if it has a fill.
#[derive(Clone, Debug, PartialEq)]
pub struct Outline {
    /// The vertices, relative to the mark's position.
    pub points: Vec<Point>,
    /// The fill colour. [`Paint::None`] leaves the path open.
    pub fill: Paint,
    /// The stroke colour.
    pub edge: Paint,
    /// The stroke width.
    pub thick: f64,
    /// Whether the stroke is dashed.
    pub dashed: bool,
    /// The opacity, from 0 to 1.
    pub opacity: f64,
}

/// A rectangle with rounded corners.
#[derive(Clone, Debug, PartialEq)]
pub struct Box {
    /// The horizontal extent.
    pub width: f64,
    /// The vertical extent.
    pub height: f64,
    /// The corner radius. It is limited to half the shorter side when drawn.
    pub round: f64,
    /// The fill colour.
    pub fill: Paint,
    /// The stroke colour.
    pub edge: Paint,
    /// The stroke width.
    pub thick: f64,
    /// Whether the stroke is dashed.
    pub dashed: bool,
    /// Whether the box is overlaid with diagonal lines.
    pub hatched: bool,
}

/// The horizontal alignment of a text, like SVG's `text-anchor`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anchor {
    /// The text starts at its position.
    Start,
    /// The text is centred on its position.
    Middle,
    /// The text ends at its position.
    End,
}

impl Box {
    /// Returns a box with slightly rounded corners and a thin, solid edge.
    pub fn new(width: f64, height: f64, fill: Paint, edge: Paint) -> Box {
        let thick = if edge == Paint::None { 0.0 } else { 1.5 };
        Box { width, height, round: 4.0, fill, edge, thick, dashed: false, hatched: false }
    }
}

impl Mark {
    /// Returns the visible text of a text mark.
    pub fn text(&self) -> Option<&str> {
        let MarkShape::Text { text, .. } = &self.ink else { return None };
        Some(text)
    }

    /// Returns the whole label of a text mark at which a translation was cut.
    pub fn uncut_text(&self) -> Option<&str> {
        let MarkShape::Text { fitting, .. } = &self.ink else { return None };
        Some(fitting.uncut.as_str()).filter(|it| !it.is_empty())
    }

    /// Returns the area that a filled box or a sign hides, without its round corners.
    pub fn solid_area(&self) -> Option<Rect> {
        let radius = match &self.ink {
            MarkShape::Box(it) if it.fill != Paint::None && it.width.min(it.height) > 0.0 => {
                it.round.min(it.width / 2.0).min(it.height / 2.0)
            }
            MarkShape::Sign { size, .. } => size / 2.0,
            _ => return None,
        };
        Some(self.area().inset(radius * 0.3))
    }

    /// Returns the mark's bounding box.
    pub fn area(&self) -> Rect {
        let Point { x, y } = self.at;
        let area = |width: f64, height: f64| Rect {
            left: x,
            top: y,
            right: x + width,
            bottom: y + height,
        };

        match &self.ink {
            MarkShape::Box(it) => area(it.width, it.height),
            MarkShape::Boxes(it, at) => {
                at.iter().fold(area(it.width, it.height), |all, point| Rect {
                    right: all.right.max(x + point.x + it.width),
                    bottom: all.bottom.max(y + point.y + it.height),
                    ..all
                })
            }
            MarkShape::Dot { size, .. }
            | MarkShape::Sign { size, .. }
            | MarkShape::Glyph { size, .. } => area(*size, *size),
            MarkShape::Outline(outline) => {
                let far = |of: fn(&Point) -> f64| outline.points.iter().map(of).fold(0.0, f64::max);
                area(far(|point| point.x), far(|point| point.y))
            }
            MarkShape::Arm { thick, .. } => Rect::around(self.at, *thick),
            MarkShape::Users { size } => area(*size, *size * 0.6),
            MarkShape::Text { text, fitting, size, bold, anchor, .. } => {
                let wide = fitting.width(text, *size, *bold);
                let left = match anchor {
                    Anchor::Start => x,
                    Anchor::Middle => x - wide / 2.0,
                    Anchor::End => x - wide,
                };
                Rect { left, top: y - size * 0.8, right: left + wide, bottom: y + size * 0.22 }
            }
            MarkShape::Line { through, .. } => {
                let start = Rect { left: x, top: y, right: x, bottom: y };
                through.iter().fold(start, |area, point| Rect {
                    left: area.left.min(point.x),
                    top: area.top.min(point.y),
                    right: area.right.max(point.x),
                    bottom: area.bottom.max(point.y),
                })
            }
        }
    }
}

/// The side of one request slot at scale 1.
pub(crate) const SLOT_SIZE: f64 = 24.0;

/// The minimum zoom, used when the picture does not fit even at the smallest scale. Anything that still does not fit is
/// scrolled.
pub const ZOOM_MIN: f64 = 0.7;

/// The scale of a picture.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PictureScale {
    /// The side of one request slot, in CSS pixels.
    pub dot: f64,
    /// The ratio of the available width to the available height.
    pub flat: f64,
}
