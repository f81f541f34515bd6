//! Lists of numbers as rows of tiles, in which a lost number leaves a gap.

use faultline_picture::{Brush, Paint, Rect, Sheet, Tone, bold, fill, palette, stroke};
use faultline_sim::tr;

use super::Ballot;
use crate::protocol::programs::Numbers;

/// A number or a gap, and whether it is a mistake.
pub type Tile = (Option<i16>, bool);

impl Ballot {
    /// Compares an answer with the right one. Without an answer, all tiles are empty.
    pub(super) fn tiles(&self, answer: Option<&Numbers>) -> Vec<Tile> {
        let sorted = self.input.sorted();
        let right = sorted.as_slice();
        let Some(answer) = answer.filter(|_| !right.is_empty()) else {
            let length = if right.is_empty() { 4 } else { right.len() };
            return vec![(None, false); if self.wants_median { 1 } else { length }];
        };
        if self.wants_median {
            return answer
                .as_slice()
                .iter()
                .map(|it| (Some(*it), !answer.is_median_of(&self.input)))
                .collect();
        }

        let mut rest = answer.as_slice().iter().copied().peekable();
        let with_gaps =
            right.iter().map(|it| rest.next_if_eq(it)).map(|it| (it, it.is_none())).collect();
        match rest.next() {
            None => with_gaps,
            Some(_) => answer
                .as_slice()
                .iter()
                .zip(right)
                .map(|(it, right)| (Some(*it), it != right))
                .collect(),
        }
    }
}

pub fn draw(sheet: &mut Sheet, area: Rect, tiles: &[Tile], tone: Tone) {
    let pitch = (area.width() / tiles.len().max(1) as f64).min(area.height() * 1.12);
    let row = Rect::from_centre_size(area.centre(), pitch * tiles.len() as f64, area.height());
    let texts: Vec<String> = tiles
        .iter()
        .map(|(it, _)| it.map_or(String::new(), |it| it.to_string().replace('-', "−")))
        .collect();

    let smallest = bold(12.0, Paint::Ink);
    if texts.iter().any(|text| sheet.text_width(text, smallest) > pitch * 0.9) {
        return sheet.text_in(area, &texts.join(" "), sheet.title_style(tone));
    }

    for (index, ((number, is_mistake), text)) in tiles.iter().zip(texts).enumerate() {
        let cell = row.cell(index, (tiles.len(), 1), pitch * 0.1);
        let colours = palette(if *is_mistake { Tone::Bad } else { tone });
        let brush = match (number, is_mistake) {
            (None, false) => Brush::RESERVED,
            (None, true) => stroke(Paint::Bad, 2.0).dashed(),
            (_, false) if tone == Tone::Plain => fill(Paint::Surface).edge(Paint::Line, 1.5),
            _ => fill(colours.tint).edge(colours.line, 1.5),
        };

        sheet.rect(cell, pitch * 0.2, brush);
        if number.is_some() {
            sheet.text_in(cell, &text, bold(cell.height() * 0.52, colours.text));
        } else if *is_mistake && cell.width() > 44.0 {
            sheet.text_in(cell, tr!("lost"), sheet.note_style(Tone::Bad));
        }
    }
}
