//! Fits translated text into a picture that was laid out for English.
//!
//! Each label in turn gets a place that is clear of shapes and of the labels before it. Fixed labels ignore whatever
//! travels, so they stay still while messages pass.

mod label;
mod line;
mod room;

use label::Label;
pub use line::Fitting;
pub(crate) use line::Setting;
use room::{Attempt, ENGLISH_SHARE, Room, Shape, intersection};

use crate::canvas::Canvas;
use crate::{Key, Mark, MarkShape, Rect};

/// The distance between baselines, in font sizes.
pub(crate) const LINE_HEIGHT: f64 = 1.28;

const IN_PLACE: Attempt =
    Attempt { gap: 2.9, reserved_share: 0.9, avoids_figures: true, may_move: false };
const NEARBY: Attempt =
    Attempt { gap: 2.0, reserved_share: 0.8, avoids_figures: true, may_move: true };
const TIGHT: Attempt =
    Attempt { gap: 1.0, reserved_share: 0.7, avoids_figures: false, may_move: true };
/// A number or an id may fill its cell as tightly as it does in English.
const SYMBOL: Attempt = Attempt { gap: -2.3, reserved_share: 0.3, ..TIGHT };

/// A text as it was before it was wrapped into marks.
pub(crate) struct Paragraph {
    pub first_key: (Key, u16),
    pub line_count: usize,
    pub text: String,
    /// Whether the lines are centred vertically. Otherwise the first baseline is fixed.
    pub is_centred: bool,
}

fn travels(mark: &Mark) -> bool {
    matches!(mark.key.0.0, "message" | "stream" | "side")
}

impl Canvas<'_> {
    /// Fits every text into `sheet`, and keeps it clear of the `badges` that will be drawn later.
    pub(crate) fn fit_texts(&mut self, sheet: Rect, badges: &[Mark]) {
        let mut labels: Vec<Label> = Vec::new();
        for index in 0..self.marks.len() {
            if labels.last().is_none_or(|last| last.marks.end <= index) {
                labels.extend(Label::at(&self.marks, index, &self.paragraphs));
            }
        }

        for index in 0..labels.len() {
            self.fit_pill(&mut labels, index, sheet);
        }
        self.marks.iter_mut().for_each(|mark| keep_within(mark, sheet));

        let shapes: Vec<Shape> =
            self.marks.iter().chain(badges).enumerate().filter_map(Shape::of).collect();
        fit_labels(&mut labels, &shapes, sheet, self.style.least_font);
        for label in labels.into_iter().rev() {
            self.add_to_tooltips(&label);
            self.text_areas.extend(label.areas);
            self.marks.splice(label.marks, label.lines);
        }
    }

    /// Moves or narrows a pill that has grown with its text, so that it leaves room for other texts.
    fn fit_pill(&mut self, labels: &mut [Label], index: usize, sheet: Rect) {
        let label = &labels[index];
        let Some(mark) = self.marks[..label.marks.start].last_mut() else { return };

        let area = mark.area();
        let text = label.area();
        let size = label.setting.size;
        let MarkShape::Box(pill) = &mut mark.ink else { return };

        let hugs_text = area.union(&text) == area && area.width() < text.width() + 2.0 * size;
        if !label.has_words
            || !hugs_text
            || pill.round < pill.height / 2.0
            || pill.width < 1.5 * pill.height
        {
            return;
        }

        let mut room = Room::new(label, sheet, NEARBY);
        for other in labels.iter().filter(|it| it.marks != label.marks && !it.travels) {
            room.avoid_text(other.core(IN_PLACE.reserved_share));
        }

        let free = room.free_width(area.inset(size * 0.2), size);
        if free.width() >= area.width() * ENGLISH_SHARE {
            pill.width = pill.width.min(free.width());
            mark.at.x = area.left.min(free.right - pill.width).max(free.left);
            labels[index].move_right(mark.area().centre().x - area.centre().x);
            self.text_areas.push(mark.area());
        }
    }

    /// A control hides the tooltip of a cut text beneath it, so it gets the whole text too.
    fn add_to_tooltips(&mut self, label: &Label) {
        if label.lines.iter().all(|line| line.uncut_text().is_none()) {
            return;
        }
        for target in &mut self.click_targets {
            if target.area.overlaps(&label.area()) && !target.words.contains(&label.text) {
                target.words.extend(["\n", &label.text]);
            }
        }
    }
}

fn fit_labels(labels: &mut [Label], shapes: &[Shape], sheet: Rect, least_font: f64) {
    let frame = |label: &Label| Shape::beneath(shapes, label).map_or(sheet, |(_, area)| area);
    let frames: Vec<Rect> = labels.iter().map(frame).collect();
    let (mut order, travelling): (Vec<usize>, Vec<usize>) =
        (0..labels.len()).partition(|&index| !labels[index].travels);
    order.extend(travelling);

    let mut taken: Vec<Rect> = Vec::new();
    for (turn, &index) in order.iter().enumerate() {
        let attempts: &[Attempt] =
            if labels[index].has_words { &[IN_PLACE, NEARBY, TIGHT] } else { &[SYMBOL] };
        for (number, attempt) in attempts.iter().enumerate() {
            let mut room = Room::new(&labels[index], sheet, *attempt);
            room.avoid_shapes(&labels[index], shapes, attempt.avoids_figures);
            taken.iter().for_each(|area| room.avoid_text(*area));
            for &later in order[turn + 1..].iter().filter(|&&it| !labels[it].travels) {
                room.avoid_text(intersection(
                    labels[later].core(attempt.reserved_share),
                    frames[later],
                ));
            }

            if labels[index].fit(&room, least_font) {
                break;
            }

            if number + 1 == attempts.len() {
                labels[index].cut(&room, least_font);
            }
        }

        taken.extend(&labels[index].areas);
    }
}

/// Brings back a shape that a longer text has stretched or pushed beyond the sheet.
fn keep_within(mark: &mut Mark, sheet: Rect) {
    let area = mark.area();
    let inside = intersection(area, sheet);
    match &mut mark.ink {
        _ if inside == area => {}
        MarkShape::Box(it)
            if inside.width() > it.width / 2.0 && inside.height() > it.height / 2.0 =>
        {
            mark.at = inside.at(0.0, 0.0);
            it.width = inside.width();
            it.height = inside.height();
        }
        _ => {
            mark.at.x += inside.left - area.left + inside.right - area.right;
            mark.at.y += inside.top - area.top + inside.bottom - area.bottom;
        }
    }
}
