//! The free space around a label.

use super::label::Label;
use super::travels;
use crate::{Anchor, Mark, MarkShape, Paint, Rect};

/// The share of the font size at the top and the bottom of a line that a shape may touch.
const BLANK_SHARE: f64 = 0.19;
/// The share of a translation's width that the English text is assumed to cover.
pub(super) const ENGLISH_SHARE: f64 = 0.6;

/// How much consideration a label shows for its surroundings.
#[derive(Clone, Copy)]
pub(super) struct Attempt {
    /// The horizontal distance from shapes.
    pub gap: f64,
    /// The share of their width that is kept free for the labels that are fitted later.
    pub reserved_share: f64,
    pub avoids_figures: bool,
    /// Whether the label may give up its alignment, and gain a line.
    pub may_move: bool,
}

/// The bounds of a mark that is not a text.
pub(super) struct Shape {
    index: usize,
    area: Rect,
    /// The area that a filled box or a sign hides. Other shapes are figures, which a text may cross if it must.
    solid: Option<Rect>,
    travels: bool,
}

impl Shape {
    pub fn of((index, mark): (usize, &Mark)) -> Option<Shape> {
        let area = mark.area();
        let solid = mark.solid_area();
        let is_figure = match &mark.ink {
            _ if matches!(mark.key.0.0, "request" | "place" | "coin" | "runner") => false,
            MarkShape::Text { .. } | MarkShape::Dot { .. } => false,
            // The bounds of a long slanted line say little about where it is.
            MarkShape::Outline(it) => {
                it.fill != Paint::None || area.width().min(area.height()) < 24.0
            }
            _ => true,
        };

        (is_figure || solid.is_some()).then(|| Shape { index, area, solid, travels: travels(mark) })
    }

    /// Returns the index and the area of the box on which a label is written.
    pub fn beneath(shapes: &[Shape], label: &Label) -> Option<(usize, Rect)> {
        let is_beneath = |it: &&Shape| {
            it.index < label.marks.start
                && it.travels == label.travels
                && it.area.height() >= label.setting.size * 0.6
                && it.solid.is_some_and(|it| it.overlaps(&Rect::around(label.origin, 0.0)))
        };
        shapes.iter().rfind(is_beneath).map(|it| (it.index, it.area))
    }
}

pub(super) struct Room {
    pub may_move: bool,
    /// Obstacles are passed on the side of this x coordinate.
    x: f64,
    /// The part of the sheet that is near enough to the label's place.
    reach: Rect,
    /// The inside of the shapes around the label.
    frame: Rect,
    shapes: Vec<Rect>,
    texts: Vec<Rect>,
    gap: f64,
}

impl Room {
    /// Returns the room around a label on an empty sheet.
    pub fn new(label: &Label, sheet: Rect, Attempt { gap, may_move, .. }: Attempt) -> Room {
        let area = label.area();
        let size = label.setting.size;
        let mut reach = widened(area.inset(-2.0 * size), area.width() * 0.15);
        match label.anchor {
            Anchor::Start if !may_move => reach.left = area.left,
            Anchor::End if !may_move => reach.right = area.right,
            _ => {}
        }

        let reach = intersection(reach, sheet.inset(-0.5));
        Room {
            may_move,
            x: label.origin.x,
            reach,
            frame: reach,
            shapes: Vec::new(),
            texts: Vec::new(),
            gap,
        }
    }

    pub(crate) fn avoid_text(&mut self, area: Rect) {
        // The least distances allow for the rounding of font sizes.
        let padded = widened(area.inset(-0.02), (2.0 * self.gap).max(0.3));
        if area.width() > 0.0 && padded.overlaps(&self.reach) {
            self.texts.push(padded);
        }
    }

    /// Keeps the label on the box beneath it, and clear of the shapes on that box.
    pub(crate) fn avoid_shapes(&mut self, label: &Label, shapes: &[Shape], avoids_figures: bool) {
        let beneath = Shape::beneath(shapes, label);
        let core = label.core(ENGLISH_SHARE);
        if let Some((_, area)) = beneath {
            self.frame = widened(area, -self.gap);
        }

        let first = beneath.map_or(0, |(index, _)| index + 1);
        for shape in shapes.iter().filter(|it| it.index >= first && !it.travels && !label.travels) {
            match shape.solid {
                _ if !shape.area.overlaps(&self.reach) => {}
                Some(solid) => self.shapes.push(widened(solid, self.gap)),
                None if !avoids_figures => {}
                None if !shape.area.overlaps(&core) => self.shapes.push(shape.area),
                None if shape.area.union(&core) == shape.area => {
                    self.frame = intersection(self.frame, widened(shape.area, -self.gap));
                }
                None => {}
            }
        }
    }

    /// Returns the free area at the height of `band`, for text of this size. If there is none, its width is not positive.
    pub(crate) fn free_width(&self, band: Rect, size: f64) -> Rect {
        let ink = band.inset(size * BLANK_SHARE);
        let mut free =
            Rect { top: band.top, bottom: band.bottom, ..intersection(self.reach, self.frame) };
        for (band, limits, obstacles) in
            [(band, self.reach, &self.texts), (ink, self.frame, &self.shapes)]
        {
            if band.top < limits.top || band.bottom > limits.bottom {
                free.right = free.left;
            }

            for it in obstacles.iter().filter(|it| it.top < band.bottom && band.top < it.bottom) {
                if it.centre().x < self.x {
                    free.left = free.left.max(it.right)
                } else {
                    free.right = free.right.min(it.left)
                }
            }
        }
        free
    }
}

fn widened(area: Rect, by: f64) -> Rect {
    Rect { left: area.left - by, right: area.right + by, ..area }
}

pub(super) fn intersection(a: Rect, b: Rect) -> Rect {
    Rect {
        left: a.left.max(b.left),
        top: a.top.max(b.top),
        right: a.right.min(b.right),
        bottom: a.bottom.min(b.bottom),
    }
}
