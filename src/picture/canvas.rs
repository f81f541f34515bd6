//! The drawing surface, which collects the positioned shapes (marks) and click targets of a picture.

use std::collections::BTreeMap;

use faultline_sim::stage::{ClickAction, Key, Look, Sign};
use faultline_sim::{NodeId, language};

use crate::fitting::Paragraph;
use crate::glyphs::Glyph;
use crate::mark::{Anchor, Box, DrawnLink, Mark, MarkShape, Outline, Target};
use crate::palette::Paint;
use crate::style::{Font, Style};
use crate::{Fitting, Point, Rect};

/// A picture that is being painted.
pub(crate) struct Canvas<'a> {
    pub style: Style<'a>,
    /// The area inside the margins.
    pub bounds: Rect,
    /// The key of the part that is being painted.
    pub current_key: Key,
    pub marks: Vec<Mark>,
    pub click_targets: Vec<Target>,
    pub links: Vec<DrawnLink>,
    pub part_bounds: Vec<PartBounds>,
    /// The cut links that the picture already shows.
    pub shown_cuts: Vec<(NodeId, NodeId)>,
    /// The marks on cut links, which streams must not cover.
    pub cut_marks: Vec<DrawnLink>,
    /// The nodes on either side of a line that the lab has drawn through a partition.
    pub rift: [Vec<NodeId>; 2],
    /// The areas of the texts, which labels must not cover.
    pub text_areas: Vec<Rect>,
    /// The translated texts of a sheet.
    pub paragraphs: Vec<Paragraph>,
    mark_counts: BTreeMap<Key, u16>,
}

/// The area that a part occupies in the picture.
#[derive(Clone, Copy)]
pub(crate) struct PartBounds {
    pub key: Key,
    /// The area of the part's symbol, without the caption.
    pub symbol_area: Rect,
    pub area_with_caption: Rect,
    pub is_round: bool,
    /// Whether `symbol_area` has been set explicitly. Only the first symbol counts, so that symbols nested in a part do
    /// not overwrite the area.
    has_symbol_area: bool,
}

/// A line style.
#[derive(Clone, Copy)]
pub(crate) struct Pen {
    pub paint: Paint,
    pub width: f64,
    pub dashed: bool,
}

impl Pen {
    pub const NONE: Pen = Pen::new(Paint::None, 0.0);

    pub const fn new(paint: Paint, thick: f64) -> Pen {
        Pen { paint, width: thick, dashed: false }
    }

    /// Returns the pen for ordinary outlines.
    pub const fn thin(paint: Paint) -> Pen {
        Pen::new(paint, 1.5)
    }

    pub const fn dashed(self, dashed: bool) -> Pen {
        Pen { dashed, ..self }
    }
}

impl<'a> Canvas<'a> {
    pub fn new(style: Style<'a>, bounds: Rect) -> Canvas<'a> {
        Canvas {
            style,
            bounds,
            current_key: Key::NONE,
            marks: Vec::new(),
            click_targets: Vec::new(),
            links: Vec::new(),
            part_bounds: Vec::new(),
            shown_cuts: Vec::new(),
            cut_marks: Vec::new(),
            rift: Default::default(),
            text_areas: Vec::new(),
            paragraphs: Vec::new(),
            mark_counts: BTreeMap::new(),
        }
    }

    /// Converts a length to the picture's scale.
    pub fn scaled(&self, length: f64) -> f64 {
        self.style.scaled(length)
    }

    /// Runs `paint`, and assigns `key` to the marks that `paint` adds.
    pub fn with_key(&mut self, key: Key, paint: impl FnOnce(&mut Canvas<'a>)) {
        let outer = std::mem::replace(&mut self.current_key, key);
        paint(self);
        self.current_key = outer;
    }

    /// Records the area of the current part.
    pub(crate) fn add_part_bounds(&mut self, area: Rect) {
        self.part_bounds.push(PartBounds {
            key: self.current_key,
            symbol_area: area,
            area_with_caption: area,
            is_round: false,
            has_symbol_area: false,
        });
    }

    /// Records the area of the current part's symbol.
    pub(crate) fn set_symbol_area(&mut self, body: Rect, is_round: bool) {
        if let Some(spot) = self
            .part_bounds
            .iter_mut()
            .rfind(|spot| spot.key == self.current_key)
            .filter(|spot| !spot.has_symbol_area)
        {
            spot.symbol_area = body;
            spot.is_round = is_round;
            spot.has_symbol_area = true;
        }
    }

    pub(crate) fn bounds_of(&self, key: Key) -> Option<PartBounds> {
        self.part_bounds.iter().find(|spot| spot.key == key).copied()
    }

    /// Makes an area of the current part clickable.
    pub(crate) fn add_click_target(&mut self, area: Rect, action: &ClickAction, label: String) {
        self.click_targets.push(Target::new(self.current_key, area, action, label));
    }

    pub(crate) fn add_mark(&mut self, at: Point, shape: MarkShape) {
        let count = self.mark_counts.entry(self.current_key).or_default();
        self.marks.push(Mark { key: (self.current_key, *count), at, ink: shape });
        *count += 1;
    }

    /// Writes one line of text, vertically centred on `at`.
    pub fn draw_text(
        &mut self,
        at: Point,
        text: &str,
        Font { size, bold, paint }: Font,
        anchor: Anchor,
    ) {
        if !text.is_empty() {
            self.add_mark(
                at.moved(0.0, size * 0.35),
                MarkShape::Text {
                    text: language::number(text),
                    fitting: Fitting::NONE,
                    size,
                    bold,
                    paint,
                    anchor,
                    has_halo: false,
                },
            );
            self.text_areas.extend(self.marks.last().map(Mark::area));
        }
    }

    /// Returns whether an area is inside the picture and covers no text.
    pub(crate) fn is_area_free(&self, area: Rect) -> bool {
        let Rect { left, top, right, bottom } = self.bounds.inset(-4.0);
        let is_inside =
            area.left >= left && area.top >= top && area.right <= right && area.bottom <= bottom;
        is_inside && !self.text_areas.iter().any(|taken| taken.overlaps(&area))
    }

    pub fn draw_rect(&mut self, area: Rect, radius: f64, fill: Paint, pen: Pen) {
        self.add_mark(area.at(0.0, 0.0), MarkShape::Box(box_shape(area, radius, fill, pen)));
    }

    /// Draws rectangles of equal size as one mark.
    pub(crate) fn draw_rects(&mut self, areas: &[Rect], radius: f64, fill: Paint, pen: Pen) {
        let Some(first) = areas.first() else { return };
        let least = |of: fn(&Rect) -> f64| areas.iter().map(of).fold(f64::MAX, f64::min);
        let origin = Point { x: least(|area| area.left), y: least(|area| area.top) };
        let places =
            areas.iter().map(|area| Point { x: area.left - origin.x, y: area.top - origin.y });
        self.add_mark(
            origin,
            MarkShape::Boxes(box_shape(*first, radius, fill, pen), places.collect()),
        );
    }

    pub fn draw_disc(&mut self, at: Point, radius: f64, fill: Paint, pen: Pen) {
        self.draw_rect(Rect::around(at, radius), radius, fill, pen);
    }

    pub(crate) fn draw_polyline(&mut self, points: &[Point], pen: Pen) {
        self.draw_polygon(points, Paint::None, pen, 1.0);
    }

    pub(crate) fn draw_polygon(&mut self, points: &[Point], fill: Paint, pen: Pen, opacity: f64) {
        if points.len() < 2 {
            return;
        }

        let least = |of: fn(&Point) -> f64| points.iter().map(of).fold(f64::MAX, f64::min);
        let origin = Point { x: least(|point| point.x), y: least(|point| point.y) };
        let points = points.iter().map(|point| point.moved(-origin.x, -origin.y)).collect();
        let Pen { paint: edge, width: thick, dashed } = pen;
        self.add_mark(
            origin,
            MarkShape::Outline(Outline { points, fill, edge, thick, dashed, opacity }),
        );
    }

    pub(crate) fn draw_sign(&mut self, at: Point, size: f64, sign: Sign) {
        self.add_mark(at.moved(-size / 2.0, -size / 2.0), MarkShape::Sign { size, sign });
    }

    pub(crate) fn draw_request_dot(
        &mut self,
        at: Point,
        size: f64,
        look: Look,
        letter: Option<char>,
    ) {
        self.add_mark(at.moved(-size / 2.0, -size / 2.0), MarkShape::Dot { size, look, letter });
    }

    pub(crate) fn draw_glyph(&mut self, at: Point, size: f64, glyph: Glyph, paint: Paint) {
        self.add_mark(at.moved(-size / 2.0, -size / 2.0), MarkShape::Glyph { glyph, size, paint });
    }
}

fn box_shape(
    area: Rect,
    round: f64,
    fill: Paint,
    Pen { paint: edge, width: thick, dashed }: Pen,
) -> Box {
    let width = area.width().max(0.0);
    let height = area.height().max(0.0);
    Box { width, height, round, fill, edge, thick, dashed, hatched: false }
}
