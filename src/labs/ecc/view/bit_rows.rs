//! Draws clickable bits, and the rows of a record that has a checksum or is too long for one row.

use std::ops::Range;

use faultline_picture::{
    ClickAction, Key, Paint, Rect, Sheet, Sign, Tone, bold, fill, palette, s_curve, stroke, xy,
};
use faultline_sim::tr;

use super::actions::flip;
use super::{Areas, Facts};
use crate::protocol::bits::Bits;
use crate::protocol::code::DecodeResult;
use crate::protocol::hamming;
use crate::spec::Damage;

/// Draws a bit or a byte in the middle of a cell, and returns its area. Check bits are round.
pub fn draw_tile(sheet: &mut Sheet, cell: Rect, text: &str, tone: Tone, is_check: bool) -> Rect {
    let side = cell.width().min(cell.height());
    let width = if text.len() > 1 { cell.width().min(side * 1.4) } else { side };
    let area = Rect::from_centre_size(cell.centre(), width, side.max(17.0));
    let colours = palette(tone);
    let (brush, ink) = match tone {
        Tone::Plain if is_check => (fill(Paint::PaleBlue).edge(Paint::Blue, 1.4), Paint::Blue),
        Tone::Plain => (fill(Paint::Surface).edge(Paint::Line, 1.4), Paint::Ink),
        Tone::Pending => (fill(Paint::Surface).edge(Paint::Wire, 1.2), Paint::Soft),
        Tone::Quiet => (fill(Paint::Soft), Paint::Surface),
        _ => (fill(colours.solid), colours.on_solid),
    };

    sheet.rect(area, side * if is_check { 0.5 } else { 0.22 }, brush);
    sheet.text_in(area.inset(-4.0), text, bold(side * 0.5, ink));
    area
}

/// Names a row, to its left. Only the wide layout has room for the note.
pub fn draw_label(sheet: &mut Sheet, row: Rect, title: &str, note: &str) {
    let note = sheet.pick(note, "", "");
    let at =
        xy(sheet.pick(28.0, 18.0, 17.0), row.centre().y + if note.is_empty() { 5.0 } else { -4.0 });
    sheet.caption(at, title, bold(sheet.pick(18.0, 13.0, 12.5), Paint::Ink), (note, Tone::Quiet));
}

fn digits(bits: &Bits, range: &Range<usize>) -> String {
    let value = bits.to_number(range.start, range.end);
    if range.len() > 1 { format!("{value:02x}") } else { value.to_string() }
}

impl Facts {
    pub(super) fn corrected_bit(&self) -> Option<usize> {
        match self.decoded? {
            DecodeResult::Corrected(_, bit) => Some(bit),
            DecodeResult::Clean(_) | DecodeResult::Damaged => None,
        }
    }

    /// Returns the tone of a failing check, which is only a warning until the record is read.
    pub(super) fn alarm_tone(&self) -> Tone {
        if self.decoded.is_some() { Tone::Seen } else { Tone::Doubt }
    }

    /// Draws bits of the record as the server found it. A click flips the first of them.
    pub(super) fn draw_stored(&self, sheet: &mut Sheet, cell: Rect, range: &Range<usize>) -> Rect {
        let bit = range.start;
        let text = digits(&self.found, range);
        let tone = if text == digits(&self.written, range) { Tone::Plain } else { Tone::Bad };
        let is_check =
            if self.can_correct { hamming::is_check_bit(bit) } else { bit >= self.data_width };
        let area = draw_tile(sheet, cell, &text, tone, is_check);

        // Where the bits are too small for a finger, a press selects the server, whose actions include the flip.
        if cell.width() >= sheet.pick(31.0, 25.0, 25.0)
            && cell.height() >= sheet.pick(31.0, 26.0, 26.0)
        {
            let action = ClickAction::Do(flip(self.number, bit));
            sheet.control(Key("bit", bit as u64), area, action, &tr!("Flip bit {bit}"));
        }

        if tone == Tone::Bad && area.height() > 60.0 && matches!(self.damage, Damage::Flips(_)) {
            sheet.circle(area.at(0.86, 0.12), 14.0, fill(Paint::Surface));
            sheet.sign(area.at(0.86, 0.12), 24.0, Sign::Fault);
        }
        area
    }
}

#[derive(Clone, Copy)]
enum Row {
    Written,
    Record,
    StoredChecksum,
    ComputedChecksum,
    ParityChecks,
}

/// Returns the rows, each with the bits of its cells. A long checksum has one byte in each cell.
fn rows(facts: &Facts) -> Vec<(Row, Vec<Range<usize>>)> {
    let data = facts.data_width;
    let length = facts.found.len();
    let cells = |bits: Range<usize>, size: usize| {
        bits.step_by(size).map(|it| it..it + size).collect::<Vec<_>>()
    };

    if facts.can_correct {
        let checks = cells(1..length, 1).into_iter().filter(|it| hamming::is_check_bit(it.start));
        return vec![(Row::Record, cells(0..length, 1)), (Row::ParityChecks, checks.collect())];
    }

    let checksum = cells(data..length, (length - data).clamp(1, 8));
    let mut rows = vec![
        (Row::Written, if data <= 8 { cells(0..data, 1) } else { Vec::new() }),
        (Row::Record, cells(0..data, 1)),
        (Row::StoredChecksum, checksum.clone()),
        (Row::ComputedChecksum, checksum),
    ];
    rows.retain(|(_, cells)| !cells.is_empty());
    rows
}

pub fn draw(sheet: &mut Sheet, facts: &Facts, areas: &Areas) {
    let rows = rows(facts);
    let columns =
        |count: usize| if count > 16 { 13 - usize::from(facts.can_correct) } else { count.min(8) };
    let lines = |count: usize| count.div_ceil(columns(count));
    let weight = |count: usize| (lines(count) as f64).max(1.6);
    let (gap, padding) = sheet.pick((10.0, 6.0), (4.0, 2.0), (3.0, 2.0));
    let unit = (areas.bits.height() + gap) / rows.iter().map(|it| weight(it.1.len())).sum::<f64>();
    let mut top = areas.bits.top;

    let is_mismatch = facts.found != facts.recomputed;
    for (row, cells) in &rows {
        let band = Rect { top, bottom: top + unit * weight(cells.len()) - gap, ..areas.bits };
        top = band.bottom + gap;
        let (title, note) = match row {
            Row::Written => (tr!("Written").into(), tr!("lowest bit first")),
            Row::Record => (
                facts.record_name(),
                if facts.found == facts.current { tr!("in memory") } else { tr!("before repair") },
            ),
            Row::StoredChecksum => (tr!("Checksum").into(), tr!("in memory")),
            Row::ComputedChecksum => (tr!("Computed").into(), tr!("from the data")),
            Row::ParityChecks => (tr!("parity checks" => "Checks").into(), tr!("must be even")),
        };

        draw_label(sheet, band, &title, note);
        if !matches!(row, Row::Written | Row::Record) {
            let colours = palette(if is_mismatch { facts.alarm_tone() } else { Tone::Quiet });
            sheet.rect(band, 3.0 * padding, fill(colours.tint));
            if !sheet.is_upright() {
                sheet.path(
                    &s_curve(band.at(1.0, 0.5), areas.verdict.at(0.0, 0.5), false, 16),
                    stroke(colours.line, 2.4),
                );
            }
        }

        let grid = (columns(cells.len()), lines(cells.len()));
        for (index, range) in cells.iter().enumerate() {
            let cell = band.inset(padding).cell(index, grid, padding);
            draw_cell(
                sheet,
                facts,
                *row,
                if cells.len() < 8 { cell.inset(2.0 * padding) } else { cell },
                range,
            );
        }
    }
}

fn draw_cell(sheet: &mut Sheet, facts: &Facts, row: Row, cell: Rect, range: &Range<usize>) {
    let (text, fails) = match row {
        Row::Record | Row::StoredChecksum => {
            let area = facts.draw_stored(sheet, cell, range);
            if facts.corrected_bit() == Some(range.start) {
                sheet.rect(area.inset(-2.5), 8.0, stroke(Paint::Seen, 3.0));
            }
            return;
        }
        Row::Written => (digits(&facts.written, range), false),
        Row::ComputedChecksum => {
            let text = digits(&facts.recomputed, range);
            (text.clone(), text != digits(&facts.found, range))
        }
        Row::ParityChecks => {
            (range.start.to_string(), hamming::syndrome(&facts.found) & range.start != 0)
        }
    };

    let tone = if fails { facts.alarm_tone() } else { Tone::Pending };
    draw_tile(sheet, cell, &text, tone, !matches!(row, Row::Written));
}
