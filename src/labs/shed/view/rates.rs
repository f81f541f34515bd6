//! The three rates around the service: load, throughput and goodput.

use faultline_picture::boxes::{self, Place};
use faultline_picture::requests::CLIENT;
use faultline_picture::{Brush, ENVELOPE, Paint, Rect, Sheet, Sign, Tone, fill, palette, stroke};
use faultline_sim::language::grouped;
use faultline_sim::{Condition, tr, trn};

use super::Facts;

impl Facts {
    pub(super) fn draw_load(&self, sheet: &mut Sheet, area: Rect) {
        // The badge of a crashed client must not touch the service's card.
        let gap =
            if self.users.condition == Condition::Down { sheet.pick(16.0, 0.0, 0.0) } else { 0.0 };
        sheet.node(CLIENT, Rect { right: area.right - gap, ..area }, |sheet| {
            if self.users.condition != Condition::Up {
                let [_, words, _] = area.columns([3, 8, 2], 0.0);
                sheet.write(words, Place::Left, &[boxes::title(self.users.label().0, Tone::Bad)]);
                return;
            }

            let unit = if self.is_steady {
                // Translators: Stands under a large number.
                trn!(self.load, "call per second", "calls per second")
            } else {
                trn!(self.load, "call in 1 s", "calls in 1 s")
            };

            // A client that is slow or cut off has badges in its corner.
            let indent = if self.is_steady { 0.0 } else { sheet.pick(28.0, 20.0, 20.0) };
            let area = Rect { left: area.left + indent, ..area.inset(2.0) };
            write_rate(
                sheet,
                area,
                "",
                (self.load, Tone::Special),
                &[boxes::note(unit, Tone::Plain)],
            );
        });
    }

    /// Returns the number of answers in the last second, whether or not they were of use.
    pub fn throughput(&self) -> u64 {
        if self.reads_old_answers {
            self.door.answers
        } else {
            // An answer that arrived in the last second may have been sent just before it.
            self.door.answers.max(self.users.served + self.door.late_answers)
        }
    }

    pub(super) fn draw_results(&self, sheet: &mut Sheet, area: Rect) {
        let answers = self.throughput();
        let served = self.users.served;
        let period = if self.is_steady { tr!("per second") } else { tr!("in the last 1 s") };
        let tone = match self.users.label().1 {
            Tone::Bad if served > 0 && self.users.get_answers && 10 * served >= 9 * answers => {
                Tone::Good
            }
            tone => tone,
        };

        let (verdict, verdict_tone) = match (self.users.failed, self.users.waiting) {
            _ if served > answers && self.users.is_client_slow => {
                (tr!("after a delay").into(), Tone::Doubt)
            }
            // Beside a stopped client, earlier failures would seem to be its doing.
            (failed @ 1.., _) if served > 0 && self.users.condition == Condition::Up => {
                // Translators: This and the next four messages stand under "80 users served".
                (trn!(failed, "1 was not", "{count} were not", count = grouped(failed)), Tone::Bad)
            }
            (0, _) if self.users.is_client_slow && served > 0 => {
                (tr!("after a delay").into(), Tone::Doubt)
            }
            (0, 1..) if self.users.condition == Condition::Up => {
                (tr!("some wait").into(), Tone::Doubt)
            }
            _ if served > 0 && self.reads_old_answers => (String::new(), Tone::Quiet),
            _ => (tr!("in time").into(), Tone::Quiet),
        };

        let [first, between, second] = if sheet.is_upright() {
            area.columns([9, 2, 9], sheet.gap() / 2.0)
        } else {
            area.rows(sheet.pick([13, 16, 17], [1; 3], [1; 3]), 0.0)
        };

        let unit = [
            boxes::note(trn!(answers, "answer", "answers"), Tone::Plain),
            boxes::note(period, Tone::Quiet),
        ];
        sheet.part(&["throughput"], first, |sheet| {
            write_rate(sheet, first, tr!("Throughput"), (answers, Tone::Plain), &unit)
        });

        // A slow or resumed client reads answers that were sent before the last second.
        let name = if served > answers { tr!("Answers read") } else { tr!("Goodput") };
        let unit = [
            boxes::note(trn!(served, "user served", "users served"), Tone::Plain),
            boxes::note(verdict, verdict_tone),
        ];
        sheet.part(&["goodput"], second, |sheet| {
            write_rate(sheet, second, name, (served, tone), &unit)
        });

        if sheet.is_upright() {
            sheet.arrow(&[between.at(0.0, 0.5), between.at(0.9, 0.5)], stroke(Paint::Line, 2.0));
        } else if self.services.len() == 1 {
            self.draw_answers(sheet, between);
        }
    }

    /// Says whether the answers are of use, and how many of three are late.
    pub fn answers_label(&self) -> (&'static str, Tone, u8) {
        let late = self.door.late_answers;
        let lost = self.door.lost_replies;

        match self.pool.wasted() {
            _ if self.door.answers == 0 && self.users.served == 0 => {
                (tr!("No answers"), Tone::Pending, 0)
            }
            _ if self.users.is_client_slow && self.users.served > self.door.answers => {
                (tr!("Client is slow"), Tone::Pending, 0)
            }
            _ if self.door.loses_replies && lost > self.users.served => {
                (tr!("Lost on the way"), Tone::Pending, 0)
            }
            _ if self.users.is_client_slow && self.users.served == 0 => {
                (tr!("Client is slow"), Tone::Pending, 0)
            }
            1.. if self.users.is_stale && self.users.get_answers && late > 0 => {
                (tr!("All come too late"), Tone::Bad, 3)
            }
            _ if !self.users.get_answers || self.users.is_stale => {
                (tr!("None arrive now"), Tone::Pending, 0)
            }
            0 if self.users.is_client_slow && late + lost == 0 => {
                (tr!("Client is slow"), Tone::Pending, 0)
            }
            1.. if self.users.served == 0 && self.users.failed > 0 => {
                (tr!("All come too late"), Tone::Bad, 3)
            }
            _ if self.users.served == 0 && self.users.failed + late > 0 => {
                (tr!("None in time"), Tone::Bad, 3)
            }
            _ if self.users.served + late + lost == 0 => (tr!("On their way"), Tone::Pending, 0),
            _ if late > 0 => {
                (tr!("Some came too late"), Tone::Bad, 1 + u8::from(late > self.users.served))
            }
            // An answer can also become late on its way. The newest ones may still arrive.
            _ if lost > 0
                || self.users.failed > self.door.rejections
                    && 10 * (self.users.served + self.pool.threads) < 9 * self.door.answers =>
            {
                (tr!("Some late or lost"), Tone::Bad, 1)
            }
            _ if self.backlog.is_none() && self.pool.waiting() > self.users.served => {
                (tr!("Work is slowed down"), Tone::Pending, 0)
            }
            _ => (tr!("In time"), Tone::Good, 0),
        }
    }

    /// Draws the answers that leave the service.
    fn draw_answers(&self, sheet: &mut Sheet, area: Rect) {
        let (label, tone, late) = self.answers_label();
        let [envelopes, words] = area.rows([3, 2], 0.0);
        let at = envelopes.at(0.0, 0.6);
        let scale = area.width() / 154.0;
        if sheet.is_wide() {
            sheet.arrow(&[at.moved(-34.0, 0.0), at.moved(-12.0, 0.0)], stroke(Paint::Line, 2.5));
        }

        for index in 0..3 {
            let centre = at.moved((22.0 + 52.0 * f64::from(index)) * scale, 0.0);
            let (colours, sign) = if index < late {
                (palette(Tone::Bad), Sign::Wrong)
            } else {
                (palette(Tone::Good), Sign::Right)
            };

            if tone == Tone::Pending {
                sheet.icon(ENVELOPE, centre, scale, Brush::RESERVED);
            } else {
                sheet.icon(ENVELOPE, centre, scale, fill(colours.tint).edge(colours.line, 1.5));
                sheet.sign(centre.moved(16.0 * scale, 15.0 * scale), 19.0 * scale, sign);
            }
        }

        if sheet.is_revealed() {
            sheet.write(words, Place::TopLeft, &[boxes::note(label, tone)]);
        }
    }
}

/// Writes a number between its name and its unit. On a phone, the unit is beside it, and the name is left out.
fn write_rate(
    sheet: &mut Sheet,
    area: Rect,
    name: &str,
    (count, tone): (u64, Tone),
    unit: &[boxes::Text],
) {
    if sheet.is_upright() {
        let [number, _] = area.columns([3, 5], 0.0);
        let number = sheet.write(number, Place::Left, &[boxes::figure(count, tone)]);
        sheet.write(area.after(number, sheet.gap()), Place::Left, unit);
    } else {
        sheet.write(
            area,
            Place::Left,
            &[&[boxes::note(name, Tone::Quiet), boxes::figure(count, tone)], unit].concat(),
        );
    }
}
