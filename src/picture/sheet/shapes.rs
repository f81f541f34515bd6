//! Rectangles, circles, lines and icons.

use super::Sheet;
use crate::canvas::Pen;
use crate::outlines::subpaths;
use crate::{Glyph, Mark, MarkShape, Paint, Point, Rect, point_along};

/// The fill and the edge of a shape.
#[derive(Clone, Copy)]
pub struct Brush {
    fill: Paint,
    pub(super) pen: Pen,
    opacity: f64,
}

/// Returns a brush that fills a shape, and gives it no edge.
pub const fn fill(paint: Paint) -> Brush {
    Brush { fill: paint, pen: Pen::NONE, opacity: 1.0 }
}

/// Returns a brush for a line with round ends, or for a hollow shape.
pub const fn stroke(paint: Paint, width: f64) -> Brush {
    fill(Paint::None).edge(paint, width)
}

impl Brush {
    /// The dashed outline of something unused, or of something that may still happen.
    pub const RESERVED: Brush = stroke(Paint::Line, 1.5).dashed();

    /// Adds an edge.
    pub const fn edge(self, paint: Paint, width: f64) -> Brush {
        Brush { pen: Pen::new(paint, width), ..self }
    }

    /// Makes the edge dashed.
    pub const fn dashed(self) -> Brush {
        Brush { pen: self.pen.dashed(true), ..self }
    }

    /// Makes a path or an icon translucent. Rectangles and circles are always opaque.
    pub const fn opacity(self, opacity: f64) -> Brush {
        Brush { opacity, ..self }
    }
}

/// Path data, and its subpaths at a scale.
pub(super) struct Icon {
    data: String,
    scale: f64,
    outlines: Vec<(Vec<Point>, bool)>,
}

impl Sheet<'_> {
    /// Draws a rectangle whose corners have this radius.
    pub fn rect(&mut self, area: Rect, radius: f64, brush: Brush) {
        self.canvas.draw_rect(area, radius, brush.fill, brush.pen);
    }

    /// Draws many rectangles or circles of one size, at the cost of one.
    pub fn rects(&mut self, areas: &[Rect], radius: f64, brush: Brush) {
        self.canvas.draw_rects(areas, radius, brush.fill, brush.pen);
    }

    /// Draws a circle.
    pub fn circle(&mut self, centre: Point, radius: f64, brush: Brush) {
        self.canvas.draw_disc(centre, radius, brush.fill, brush.pen);
    }

    /// Draws a line through points, or a polygon if the brush has a fill.
    pub fn path(&mut self, points: &[Point], brush: Brush) {
        self.canvas.draw_polygon(points, brush.fill, brush.pen, brush.opacity);
    }

    /// Draws a line that ends in an arrowhead.
    pub fn arrow(&mut self, points: &[Point], brush: Brush) {
        self.path(points, brush);
        let (tip, direction) = point_along(points, 1.0);
        self.chevron(tip, direction, brush);
    }

    /// Draws an arrowhead that points along a unit vector.
    pub fn chevron(&mut self, tip: Point, direction: Point, brush: Brush) {
        let size = 4.0 + 1.8 * brush.pen.width;
        self.canvas.draw_chevron(tip, direction, size, brush.pen.dashed(false));
    }

    /// Draws SVG path data with its origin at `at`. Each closed subpath is filled by itself, so there are no holes.
    pub fn icon(&mut self, data: &str, at: Point, scale: f64, brush: Brush) {
        self.icons(data, &[at], scale, brush);
    }

    /// Draws an [`icon`](Sheet::icon) at several places.
    pub fn icons(&mut self, data: &str, places: &[Point], scale: f64, brush: Brush) {
        let known = self.last_icon.take().filter(|it| it.data == data && it.scale == scale);
        let icon = known.unwrap_or_else(|| Icon {
            data: data.into(),
            scale,
            outlines: subpaths(data, scale),
        });

        for at in places {
            for (points, is_closed) in icon.outlines.iter().filter(|(points, _)| points.len() > 1) {
                self.path(
                    points,
                    if *is_closed { brush } else { Brush { fill: Paint::None, ..brush } },
                );
                // Moving the mark instead of its points keeps the shape equal, so the page reuses it.
                if let Some(Mark { at: corner, .. }) = self.canvas.marks.last_mut() {
                    *corner = corner.moved(at.x, at.y);
                }
            }
        }

        self.last_icon = Some(icon);
    }

    /// Draws one of the shared icons in a square with this side.
    pub fn glyph(&mut self, centre: Point, side: f64, glyph: Glyph, paint: Paint) {
        self.canvas.draw_glyph(centre, side, glyph, paint);
    }

    /// Draws a lever, turned clockwise from pointing right. It swings when its angle changes.
    pub fn lever(&mut self, pivot: Point, length: f64, degrees: f64, knob: Paint) {
        self.canvas.add_mark(pivot, MarkShape::Arm { length, degrees, thick: length * 0.07, knob });
    }
}
