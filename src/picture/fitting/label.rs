//! A text of one or more lines, and the search for a setting in which it fits.

use std::ops::Range;

use faultline_sim::language::is_ideographic;

use super::room::Room;
use super::{Fitting, LINE_HEIGHT, Paragraph, Setting, travels};
use crate::{Anchor, Mark, MarkShape, Point, Rect, xy};

/// The vertical moves that a label may make, in lines.
const SHIFTS: [f64; 5] = [0.0, -0.25, -0.5, -1.0, 0.5];

pub(super) struct Label {
    /// The indices of the marks that the lab drew.
    pub marks: Range<usize>,
    /// The marks that replace them.
    pub lines: Vec<Mark>,
    /// The area of each line.
    pub areas: Vec<Rect>,
    pub text: String,
    pub setting: Setting,
    pub anchor: Anchor,
    /// A point that the label covers in any language.
    pub origin: Point,
    /// False for a number or an id, which is the same in any language.
    pub has_words: bool,
    pub travels: bool,
    is_centred: bool,
}

/// A place for some lines.
#[derive(Clone, Copy)]
struct Slot {
    /// Extends over the whole free width.
    area: Rect,
    line_count: usize,
}

impl Label {
    /// Returns the label that starts at a mark, if that is a text.
    pub fn at(marks: &[Mark], first: usize, paragraphs: &[Paragraph]) -> Option<Label> {
        let mark = &marks[first];
        let MarkShape::Text { ref text, size, bold, anchor, .. } = mark.ink else { return None };

        let paragraph = paragraphs.iter().find(|it| it.first_key == mark.key);
        let own = marks[first..].iter().take(paragraph.map_or(1, |it| it.line_count));
        let lines: Vec<Mark> =
            own.take_while(|it| matches!(it.ink, MarkShape::Text { .. })).cloned().collect();
        let areas: Vec<Rect> = lines.iter().map(Mark::area).collect();
        let text = paragraph.map_or(text, |it| &it.text);
        let is_centred = paragraph.is_none_or(|it| it.is_centred);

        let middle = if is_centred { areas[0].union(areas.last()?) } else { areas[0] }.centre();
        Some(Label {
            marks: first..first + lines.len(),
            lines,
            areas,
            text: text.into(),
            setting: Setting { size, is_bold: bold, percent: 100 },
            anchor,
            origin: xy(
                mark.at.x + (middle.x - mark.at.x).min(size / 2.0).max(-size / 2.0),
                middle.y,
            ),
            has_words: text.contains(is_ideographic)
                || text.matches(char::is_alphabetic).count() > 2,
            travels: travels(mark),
            is_centred,
        })
    }

    pub fn area(&self) -> Rect {
        self.areas.iter().fold(self.areas[0], |all, line| all.union(line))
    }

    /// Returns the area that one line would have if its words were narrowed to this share.
    pub fn core(&self, share: f64) -> Rect {
        let area = self.areas[0];
        let x = self.lines[0].at.x;
        let area = area.moved(0.0, self.origin.y - area.centre().y);
        let share = if self.has_words { share } else { 1.0 };
        Rect { left: x + (area.left - x) * share, right: x + (area.right - x) * share, ..area }
    }

    /// Sets the whole text in the room, as loosely as possible. Returns false if it does not fit.
    pub fn fit(&mut self, room: &Room, least_font: f64) -> bool {
        let is_free = |line: &Rect| {
            let free = room.free_width(*line, self.setting.size);
            free.left <= line.left && line.right <= free.right
        };
        if self.areas.iter().all(is_free) {
            return true;
        }

        // Moving is better than condensing.
        let is_allowed = |it: &Setting| room.may_move || it.percent == 100;
        for setting in self.setting.steps(least_font).into_iter().filter(is_allowed) {
            // The spaces at the ends of lines take no room.
            let length = setting.width(&self.text) * 0.85;
            for slot in self.slots(room, setting).into_iter().filter(|it| it.length() >= length) {
                let lines = setting.wrap(&self.text, slot.area.width());
                let fits = |line: &String| setting.width(line) <= slot.area.width();
                if lines.len() == slot.line_count && lines.iter().all(fits) {
                    let lines = lines.into_iter().map(|line| (line, setting.fitting("")));
                    self.place(lines.collect(), setting, slot.area);
                    return true;
                }
            }
        }
        false
    }

    /// Sets as much of the text as the room holds.
    pub fn cut(&mut self, room: &Room, least_font: f64) {
        let [.., setting] = self.setting.steps(least_font);
        let mut best = Slot { area: Rect::around(self.origin, 0.0), line_count: 1 };
        for slot in self.slots(room, setting) {
            if slot.length() > best.length() {
                best = slot;
            }
        }
        self.place(setting.cut(&self.text, best.area.width(), best.line_count), setting, best.area);
    }

    /// Returns the places to try, the nearest first.
    fn slots(&self, room: &Room, Setting { size, .. }: Setting) -> Vec<Slot> {
        let mut slots = Vec::new();
        for shift in if room.may_move { &SHIFTS[..] } else { &SHIFTS[..1] } {
            for line_count in 1..=self.lines.len() + usize::from(room.may_move) {
                let height = size * (1.02 + (line_count - 1) as f64 * LINE_HEIGHT);
                let top = if self.is_centred {
                    self.origin.y - height / 2.0
                } else {
                    self.lines[0].at.y - size * 0.8
                } + shift * size * LINE_HEIGHT;
                let band = Rect { top, bottom: top + height, ..self.areas[0] };
                slots.push(Slot { area: room.free_width(band, size), line_count });
            }
        }
        slots
    }

    fn place(&mut self, lines: Vec<(String, Fitting)>, setting: Setting, free: Rect) {
        if lines.is_empty() {
            return;
        }

        let drawn = std::mem::take(&mut self.lines);
        let mut shift = 0.0_f64;
        for (index, line) in lines.into_iter().enumerate() {
            let mut mark = drawn[0].clone();
            // A label gains at most one line, so this key is unique.
            mark.key.1 = drawn.get(index).map_or(u16::MAX - mark.key.1, |it| it.key.1);
            mark.at.y = free.top + setting.size * (0.8 + index as f64 * LINE_HEIGHT);
            if let MarkShape::Text { text, fitting, size, .. } = &mut mark.ink {
                (*text, *fitting) = line;
                *size = setting.size;
            }

            let area = mark.area();
            shift = shift.min(free.right - area.right).max(free.left - area.left);
            self.lines.push(mark);
        }
        self.move_right(shift);
    }

    pub(crate) fn move_right(&mut self, distance: f64) {
        self.origin.x += distance;
        self.lines.iter_mut().for_each(|line| line.at.x += distance);
        self.areas = self.lines.iter().map(Mark::area).collect();
    }
}

impl Slot {
    fn length(&self) -> f64 {
        self.area.width() * self.line_count as f64
    }
}
