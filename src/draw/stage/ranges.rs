//! What figures may truly be: a dot for what was measured, and a bar that gets shorter the more is known.

use faultline_sim::stage::{Key, Range, Ranges, Size, Tone};

use super::layout::{Sheet, stack};
use super::mark::{Block, Box, Ink, Paint};
use super::parts::path;

/// The diameter of the dot, and the height of the strokes at the ends of a bar.
const DOT: f64 = 12.0;
const END: f64 = 14.0;

impl Sheet<'_> {
    pub fn ranges(&self, key: Key, ranges: &Ranges, room: f64) -> Block {
        let mut blocks: Vec<Block> =
            ranges.ranges.iter().map(|range| self.range(key, range, ranges.max, room)).collect();
        let mut axis = Block::sized(room, 20.0);
        axis.mark(key, 0.0, 1.0, path(&[(0.0, 1.0), (room, 1.0)], Paint::Line, 1.5, false));
        let (from, to) = &ranges.ends;
        let ends =
            [from, to].map(|text| self.words(key, text, Size::Small, Tone::Quiet, false, room));
        let [from, to] = ends;
        let right = room - to.width;
        axis.put(from, 0.0, 3.0);
        axis.put(to, right, 3.0);
        blocks.push(axis);
        stack(blocks, 8.0)
    }

    fn range(&self, key: Key, range: &Range, max: u64, room: f64) -> Block {
        let at =
            |value: u64| (value as f64 / max.max(1) as f64).min(1.0) * (room - DOT) + DOT / 2.0;
        let (least, value, greatest) = (at(range.least), at(range.value), at(range.greatest));
        let paint = if range.tone == Tone::Bad { Paint::Bad } else { Paint::Ink };
        let mut bar = Block::sized(room, END);
        let middle = END / 2.0;
        for points in [
            [(least, middle), (greatest, middle)],
            [(least, 0.0), (least, END)],
            [(greatest, 0.0), (greatest, END)],
        ] {
            bar.mark(key, points[0].0, points[0].1, path(&points, paint, 2.5, false));
        }
        let fill = if range.tone == Tone::Special { Paint::Blue } else { Paint::Surface };
        let dot = Box { round: DOT / 2.0, ..Box::new(DOT, DOT, fill, paint) };
        bar.mark(key, value - DOT / 2.0, (END - DOT) / 2.0, Ink::Box(dot));
        let text = self.words(key, &range.text, Size::Small, range.tone, true, room);
        stack(vec![text, bar], 3.0)
    }
}
