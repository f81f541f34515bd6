//! Draws a short Hamming code: the record, a row for each parity check, and the record after a correction.

use faultline_picture::{
    Brush, Key, Paint, Rect, Sheet, Sign, Tone, bold, fill, palette, s_curve, stroke, xy,
};
use faultline_sim::tr;

use super::bit_rows::{draw_label, draw_tile};
use super::{Areas, Facts};
use crate::protocol::bits::Bits;
use crate::protocol::hamming::{is_check_bit, place_value};

fn digit(bits: &Bits, position: usize) -> &'static str {
    if bits.get(position) { "1" } else { "0" }
}

/// Returns the part of a row that belongs to a bit.
fn column(facts: &Facts, row: Rect, bit: usize) -> Rect {
    let cell = row.cell(bit, (facts.found.len(), 1), 0.0);
    Rect::from_centre_size(cell.centre(), cell.width() * 0.86, cell.height())
}

pub fn draw(sheet: &mut Sheet, facts: &Facts, areas: &Areas) {
    let all = areas.bits;
    let band = |from, to| Rect { top: all.at(0.0, from).y, bottom: all.at(0.0, to).y, ..all };
    let record = band(0.085, 0.235);
    let result = band(0.865, 0.985);

    let is_changed = facts.found != facts.current;
    draw_label(
        sheet,
        record,
        &facts.record_name(),
        if is_changed { tr!("before repair") } else { tr!("press to flip") },
    );

    for bit in 0..facts.found.len() {
        sheet.keyed(Key("bit", bit as u64), |sheet| {
            draw_bit(sheet, facts, column(facts, record, bit), bit)
        });
    }

    let checks: Vec<usize> =
        (1..facts.found.len()).filter(|it| is_check_bit(*it)).chain([0]).collect();
    let rows = band(if has_place_values(column(facts, record, 0)) { 0.33 } else { 0.27 }, 0.83);
    for (index, check) in checks.iter().enumerate() {
        let row = rows.cell(index, (1, checks.len()), sheet.pick(10.0, 5.0, 3.0));
        sheet.keyed(Key("parity", *check as u64), |sheet| {
            draw_check(sheet, facts, *check, row, areas.verdict)
        });
    }

    draw_label(
        sheet,
        result,
        if is_changed { tr!("Now") } else { tr!("noun" => "Repair") },
        if is_changed {
            tr!("in memory")
        } else if facts.current == facts.written {
            tr!("not needed")
        } else {
            tr!("none made")
        },
    );

    for bit in 0..facts.found.len() {
        let cell = column(facts, result, bit);
        let tone = match facts.current.get(bit) {
            _ if !is_changed => {
                let half = cell.width().min(cell.height()) / 2.0;
                let radius = if is_check_bit(bit) { half } else { half * 0.44 };
                sheet.rect(Rect::around(cell.centre(), half), radius, Brush::RESERVED);
                continue;
            }
            now if now != facts.written.get(bit) => Tone::Bad,
            now if now != facts.found.get(bit) => Tone::Good,
            _ => Tone::Plain,
        };

        draw_tile(sheet, cell, digit(&facts.current, bit), tone, is_check_bit(bit));
    }

    if let Some(bit) = facts.corrected_bit() {
        let frame = all.cell(bit, (facts.found.len(), 1), 0.0);
        sheet.rect(frame, frame.width() / 4.0, stroke(Paint::Seen, 2.4));
        if is_changed && !sheet.is_upright() {
            let from = areas.verdict.at(0.5, 1.0);
            let to = result.at(1.0, 0.5).moved(10.0, 0.0);
            sheet.arrow(&[from, xy(from.x, to.y), to], stroke(Paint::Seen, 2.4));
            if sheet.is_wide() {
                sheet.text(
                    to.moved(20.0, -12.0),
                    &tr!("The code flipped bit {bit}"),
                    bold(16.0, Paint::Seen),
                );
            }
        }
    }
}

fn draw_bit(sheet: &mut Sheet, facts: &Facts, cell: Rect, bit: usize) {
    facts.draw_stored(sheet, cell, &(bit..bit + 1));
    let is_wrong = facts.found.get(bit) != facts.written.get(bit);
    let style = sheet.note_style(if is_wrong { Tone::Bad } else { Tone::Quiet }).centred();
    let is_roomy = cell.width() > 60.0;
    let name = if is_roomy { tr!("bit {bit}") } else { bit.to_string() };
    sheet.text(cell.at(0.5, 0.0).moved(0.0, sheet.pick(-13.0, -4.0, -3.0)), &name, style);

    let note = match place_value(bit) {
        Some(value) if is_roomy => tr!("worth {value}"),
        Some(value) if has_place_values(cell) => format!("×{value}"),
        None if is_roomy => tr!("kind of bit" => "check").into(),
        _ => return,
    };
    sheet.text(cell.at(0.5, 1.0).moved(0.0, sheet.pick(24.0, 11.0, 12.0)), &note, style);
}

/// Returns whether a column is wide enough to show its bit's place value.
fn has_place_values(cell: Rect) -> bool {
    cell.width() > 24.0
}

/// Draws the bits that a parity check covers, and its result. Check 0, the overall parity, covers all bits.
fn draw_check(sheet: &mut Sheet, facts: &Facts, check: usize, row: Rect, verdict: Rect) {
    let covered = (0..facts.found.len()).filter(|bit| check == 0 || bit & check != 0);
    let is_odd = covered.clone().filter(|bit| facts.found.get(*bit)).count() % 2 == 1;
    let tone = if is_odd { facts.alarm_tone() } else { Tone::Quiet };

    // Translators: "Check" is a noun: the parity check with this number.
    let title = if check == 0 { tr!("All bits").into() } else { tr!("Check {check}") };
    draw_label(sheet, row, &title, if check == 1 { tr!("must be even") } else { "" });
    sheet.rect(row, row.height() / 2.0, fill(palette(tone).tint));
    for bit in covered {
        let cell = column(facts, row, bit);
        let cell = Rect::from_centre_size(cell.centre(), cell.width(), cell.height() * 0.74);
        let tone = if facts.found.get(bit) { tone } else { Tone::Pending };
        draw_tile(sheet, cell, digit(&facts.found, bit), tone, is_check_bit(bit));
    }

    let (sign, word, tone) = match tone {
        Tone::Seen => (Sign::Seen, tr!("odd"), tone),
        Tone::Doubt => (Sign::Alert, tr!("odd"), tone),
        _ => (Sign::Right, tr!("even"), Tone::Good),
    };

    let at = row.at(1.0, 0.5).moved(sheet.pick(22.0, 14.0, 14.0), 0.0);
    sheet.sign(at, sheet.pick(26.0, 18.0, 18.0), sign);
    if sheet.is_wide() {
        sheet.text(at.moved(19.0, 6.0), word, bold(16.0, palette(tone).text));
    }

    if sign == Sign::Seen && !sheet.is_upright() {
        let from = at.moved(sheet.pick(58.0, 10.0, 0.0), 0.0);
        let end = verdict.at(0.0, 0.5);
        sheet.path(
            &s_curve(from, xy(end.x, end.towards(from, 0.4).y), false, 16),
            stroke(Paint::Seen, 2.4),
        );
    }
}
