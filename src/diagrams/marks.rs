//! Collects marks whose positions are already known, unlike those of a lab's `Sheet`.

use std::collections::BTreeMap;

use faultline_picture::{
    Anchor, Box, Fitting, Glyph, Key, Mark, MarkShape, Outline, Paint, Point, Rect,
};

/// Marks in drawing order. Each belongs to the part that was [begun](Marks::part) last.
pub struct Marks {
    /// The marks so far.
    pub all: Vec<Mark>,
    key: Key,
    counts: BTreeMap<Key, u16>,
}

/// The colour, width and pattern of a line or an edge.
#[derive(Clone, Copy)]
pub struct Pen {
    paint: Paint,
    thick: f64,
    dashed: bool,
    opacity: f64,
}

impl Pen {
    /// Draws nothing.
    pub const NONE: Pen = Pen::new(Paint::None, 0.0);

    /// Returns a solid pen.
    pub const fn new(paint: Paint, thick: f64) -> Pen {
        Pen { paint, thick, dashed: false, opacity: 1.0 }
    }

    /// Sets whether the pen draws dashes.
    pub fn dashed(self, dashed: bool) -> Pen {
        Pen { dashed, ..self }
    }

    /// Makes lines translucent.
    pub fn faded(self, opacity: f64) -> Pen {
        Pen { opacity, ..self }
    }
}

/// The style of a text.
#[derive(Clone, Copy)]
#[expect(missing_docs, reason = "the fields are those of `MarkShape::Text`")]
pub struct Font {
    pub size: f64,
    pub bold: bool,
    pub paint: Paint,
    pub anchor: Anchor,
    pub has_halo: bool,
}

impl Font {
    /// Returns the style of a centred text inside a shape.
    pub fn bold(size: f64, paint: Paint) -> Font {
        Font { size, bold: true, paint, anchor: Anchor::Middle, has_halo: false }
    }

    /// Returns the style of a centred text on the background.
    pub fn note(size: f64, paint: Paint) -> Font {
        Font { bold: false, has_halo: true, ..Font::bold(size, paint) }
    }
}

impl Default for Marks {
    fn default() -> Marks {
        Marks { all: Vec::new(), key: Key::NONE, counts: BTreeMap::new() }
    }
}

impl Marks {
    /// Begins or continues a part.
    pub fn part(&mut self, key: Key) -> &mut Marks {
        self.key = key;
        self
    }

    /// Adds a rectangle with this corner radius.
    pub fn rect(&mut self, area: Rect, round: f64, fill: Paint, edge: Pen) {
        let plain = Box::new(area.width(), area.height(), fill, edge.paint);
        let shape = Box { round, thick: edge.thick, dashed: edge.dashed, ..plain };
        self.add(area.at(0.0, 0.0), MarkShape::Box(shape));
    }

    /// Adds a circle.
    pub fn circle(&mut self, centre: Point, radius: f64, fill: Paint, edge: Pen) {
        self.rect(Rect::around(centre, radius), radius, fill, edge);
    }

    /// Adds a line through at least one point.
    pub fn line(&mut self, through: &[Point], pen: Pen) {
        self.polygon(through, Paint::None, pen);
    }

    /// Adds a closed shape with at least one corner.
    pub fn polygon(&mut self, corners: &[Point], fill: Paint, pen: Pen) {
        let Pen { paint: edge, thick, dashed, opacity } = pen;
        let (at, points) = relative_points(corners);
        self.add(at, MarkShape::Outline(Outline { points, fill, edge, thick, dashed, opacity }));
    }

    /// Adds an open arrowhead of this length, with its tip at the end of a line.
    pub fn arrowhead(&mut self, way @ (from, tip): (Point, Point), length: f64, pen: Pen) {
        let base = tip.towards(from, length / from.distance(tip).max(1.0));
        let [left, right] =
            [-0.8, 0.8].map(|side| faultline_picture::offset_sideways(base, way, side * length));
        self.line(&[left, tip, right], pen.dashed(false));
    }

    /// Adds an icon.
    pub fn glyph(&mut self, centre: Point, size: f64, glyph: Glyph, paint: Paint) {
        self.add(centre.moved(-size / 2.0, -size / 2.0), MarkShape::Glyph { glyph, size, paint });
    }

    /// Adds an icon on a disc.
    pub fn badge(&mut self, centre: Point, radius: f64, glyph: Glyph, fill: Paint) {
        self.circle(centre, radius, fill, Pen::NONE);
        self.glyph(centre, radius * 1.3, glyph, Paint::OnBlue);
    }

    /// Adds a text on a baseline.
    pub fn text(&mut self, at: Point, text: impl Into<String>, font: Font) {
        let Font { size, bold, paint, anchor, has_halo } = font;
        let text = text.into();
        self.add(
            at,
            MarkShape::Text { text, fitting: Fitting::NONE, size, bold, paint, anchor, has_halo },
        );
    }

    /// Adds a text around its middle.
    pub fn centred_text(&mut self, centre: Point, text: impl Into<String>, font: Font) {
        self.text(centre.moved(0.0, font.size * 0.36), text, font);
    }

    fn add(&mut self, at: Point, ink: MarkShape) {
        let count = self.counts.entry(self.key).or_default();
        self.all.push(Mark { key: (self.key, *count), at, ink });
        *count += 1;
    }
}

/// Returns the top left corner of some points, and their offsets from it.
fn relative_points(points: &[Point]) -> (Point, Vec<Point>) {
    let at = points.iter().fold(points[0], |a, b| Point { x: a.x.min(b.x), y: a.y.min(b.y) });
    (at, points.iter().map(|point| point.moved(-at.x, -at.y)).collect())
}
