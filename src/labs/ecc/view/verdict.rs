//! Draws the real damage beside the code's limit, and what the code concludes from the bits.

use faultline_picture::{Paint, Rect, Sheet, Tone, bold, palette};
use faultline_sim::{tr, trn};

use super::Facts;
use crate::protocol::code::DecodeResult;
use crate::protocol::hamming;
use crate::protocol::server::WriteFault;
use crate::spec::Damage;

pub struct Verdict {
    /// What the checks show, such as `1 + 4 = 5`.
    evidence: String,
    pub title: String,
    note: String,
    pub tone: Tone,
}

impl Verdict {
    pub fn of(facts: &Facts) -> Verdict {
        let verdict = |evidence: &str, title: &str, note: &str, tone| Verdict {
            evidence: evidence.into(),
            title: title.into(),
            note: note.into(),
            tone,
        };

        let is_damaged = facts.found != facts.written;
        let passed = if facts.can_correct {
            tr!("All even")
        } else {
            tr!("the checksums are equal" => "Match")
        };

        let syndrome = if facts.can_correct { hamming::syndrome(&facts.found) } else { 0 };
        match facts.decoded {
            _ if facts.found.len() == facts.data_width => {
                verdict(tr!("No check"), tr!("Errors go undetected"), "", Tone::Pending)
            }
            None if is_damaged => verdict(
                "?",
                tr!("Not read yet"),
                tr!("Only a read or a scrub runs the checks"),
                Tone::Pending,
            ),
            Some(DecodeResult::Clean(_)) if is_damaged => verdict(
                passed,
                tr!("No error detected"),
                tr!("The wrong data passes the check"),
                Tone::Bad,
            ),
            None | Some(DecodeResult::Clean(_)) => {
                let note =
                    facts.was_overwritten.then(|| tr!("A new write replaced the wrong bits"));
                verdict(passed, tr!("The record is intact"), note.unwrap_or(""), Tone::Good)
            }
            Some(DecodeResult::Corrected(value, bit)) if value != facts.value => {
                let note = tr!("The damage looked like a single flip of bit {bit}");
                verdict(&sum_of_checks(bit), &tr!("False repair of bit {bit}"), &note, Tone::Bad)
            }
            Some(DecodeResult::Corrected(_, bit)) if facts.current == facts.found => verdict(
                &sum_of_checks(bit),
                &tr!("Located bit {bit}"),
                tr!("Only the answer was repaired"),
                Tone::Seen,
            ),
            Some(DecodeResult::Corrected(_, bit)) => verdict(
                &sum_of_checks(bit),
                &tr!("Repaired bit {bit}"),
                tr!("The odd checks point at the flipped bit"),
                Tone::Seen,
            ),
            Some(DecodeResult::Damaged) => {
                let (evidence, note) = if !facts.can_correct {
                    (tr!("Mismatch").into(), tr!("A checksum does not locate the error"))
                } else if facts.found.has_odd_parity() {
                    (sum_of_checks(syndrome), tr!("There is no such bit"))
                } else {
                    (tr!("Several flips").into(), tr!("Not every check is even, but “All bits” is"))
                };
                verdict(&evidence, tr!("Detected, not repaired"), note, Tone::Seen)
            }
        }
    }

    pub(super) fn draw(&self, sheet: &mut Sheet, card: Rect) {
        sheet.card(card, self.tone);
        let size = sheet.pick(38.0, 22.0, 22.0);
        let width = card.width() - sheet.pick(24.0, 14.0, 14.0);
        let note = sheet.pick(self.note.as_str(), "", "");
        let middle = if note.is_empty() { 0.38 } else { 0.26 };
        let area = Rect::from_centre_size(card.at(0.5, middle), width, size);

        sheet.text_in(area, &self.evidence, bold(size, palette(self.tone).text));
        let style = bold(sheet.pick(18.0, 14.0, 14.0), Paint::Ink).centred().wrap(width);
        sheet.caption(
            area.centre().moved(0.0, size * 1.45),
            &self.title,
            style,
            (note, Tone::Quiet),
        );
    }
}

/// Writes a bit's position as the sum of the odd checks.
fn sum_of_checks(position: usize) -> String {
    let checks = (0..8).map(|power| 1 << power).filter(|check| position & check != 0);
    let terms: Vec<String> = checks.map(|check: usize| check.to_string()).collect();
    match terms.len() {
        0 => tr!("Only “All bits”").into(),
        // Translators: a noun: the parity check with this number.
        1 => tr!("Check {position}"),
        _ => tr!("{sum} = bit {position}", sum = terms.join("+")),
    }
}

pub fn draw_damage(sheet: &mut Sheet, facts: &Facts, area: Rect) {
    let count = facts.found.differences(&facts.written).len();
    let title = match facts.damage {
        Damage::Tampered => trn!(count, "forged bit", "forged bits"),
        Damage::Flips(_) if count == 1 && facts.current == facts.written => {
            tr!("below the number 1" => "bit was flipped").into()
        }
        Damage::Flips(_) => trn!(count, "flipped bit", "flipped bits"),
        Damage::Replaced => trn!(count, "wrong bit", "wrong bits"),
    };

    let note = match (facts.next_write_fault, facts.damage) {
        (Some(WriteFault::Lost), _) => (tr!("Will lose a write"), Tone::Bad),
        (Some(WriteFault::Misplaced), _) => (tr!("Will misplace a write"), Tone::Bad),
        (_, Damage::Tampered) => (tr!("An attacker wrote it"), Tone::Bad),
        (_, Damage::Replaced) if count > 0 => (tr!("Not the last write"), Tone::Bad),
        _ if !sheet.is_revealed() => ("", Tone::Quiet),
        _ if facts.can_correct => (tr!("Repair limit: 1 bit"), Tone::Quiet),
        _ => (tr!("Repair limit: 0 bits"), Tone::Quiet),
    };

    let tone = if count > 0 { Tone::Bad } else { Tone::Plain };
    let number = bold(sheet.pick(56.0, 30.0, 30.0), palette(tone).text).centred();
    sheet.text(area.at(0.5, 0.38), &count.to_string(), number);
    sheet.caption(area.at(0.5, 0.65), &title, sheet.title_style(tone).centred(), note);
}
