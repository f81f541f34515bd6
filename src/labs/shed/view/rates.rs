//! The three rates around the service: load, throughput and goodput.

use faultline_picture::requests::CLIENT;
use faultline_picture::{
    Brush, ENVELOPE, Paint, Point, Rect, Sheet, Sign, Tone, bold, fill, palette, regular, stroke,
    xy,
};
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
                let style = sheet.title_style(Tone::Bad).wrap(area.width() - 44.0);
                sheet.text(area.offset(28.0, 22.0 + 1.5 * gap), &self.users.label().0, style);
                return;
            }
            let unit = match self.is_steady {
                // Translators: Stands under a large number.
                true => trn!(self.load, "call per second", "calls per second"),
                false => trn!(self.load, "call in 1 s", "calls in 1 s"),
            };
            // A client that is slow or cut off has badges in its corner.
            let indent = if self.is_steady { 0.0 } else { sheet.pick(28.0, 20.0, 20.0) };
            let style =
                bold(sheet.pick(52.0, 30.0, 24.0), Paint::Blue).fit(area.width() - indent - 12.0);
            let number = sheet.text(
                area.offset(indent, sheet.pick(48.0, 27.0, 22.0)),
                &self.load.to_string(),
                style,
            );
            let at = sheet.pick(
                area.offset(indent, 77.0),
                area.offset(indent, 47.0),
                xy(number.right + 9.0, area.top + 22.0),
            );
            sheet.text(at, &unit, regular(sheet.pick(18.0, 13.0, 14.0), Paint::Ink));
        });
    }

    /// Returns the number of answers in the last second, whether or not they were of use.
    pub fn throughput(&self) -> u64 {
        match self.reads_old_answers {
            true => self.door.answers,
            // An answer that arrived in the last second may have been sent just before it.
            false => self.door.answers.max(self.users.served + self.door.late_answers),
        }
    }

    pub(super) fn draw_results(&self, sheet: &mut Sheet, area: Rect) {
        let (answers, served) = (self.throughput(), self.users.served);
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
        let second = sheet.pick(
            area.offset(0.0, 300.0),
            area.offset(0.0, 210.0),
            area.offset(if served < 10 { 216.0 } else { 199.0 }, 0.0),
        );
        let figures = [
            (
                area.at(0.0, 0.0),
                tr!("Throughput"),
                (answers, Tone::Plain),
                trn!(answers, "answer", "answers"),
                (period, Tone::Quiet),
            ),
            (
                second,
                // A slow or resumed client reads answers that were sent before the last second.
                if served > answers { tr!("Answers read") } else { tr!("Goodput") },
                (served, tone),
                trn!(served, "user served", "users served"),
                (verdict.as_str(), verdict_tone),
            ),
        ];
        for ((at, name, (count, tone), unit, note), size) in
            figures.into_iter().zip(sheet.pick([52.0, 88.0], [34.0; 2], [34.0; 2]))
        {
            let style = bold(size, palette(tone).text).fit(sheet.pick(150.0, 94.0, 58.0));
            let unit_at = if sheet.is_upright() {
                xy(
                    sheet.text(at.moved(0.0, 33.0), &count.to_string(), style).right + 8.0,
                    at.y + 17.0,
                )
            } else {
                let top =
                    sheet.text(at.moved(0.0, 14.0), name, sheet.note_style(Tone::Quiet)).bottom;
                xy(
                    at.x,
                    sheet.text(xy(at.x, top + size * 0.95), &count.to_string(), style).bottom
                        + sheet.pick(16.0, 13.0, 0.0),
                )
            };
            let ink = if sheet.is_upright() { palette(tone).text } else { Paint::Ink };
            sheet.caption(unit_at, &unit, regular(sheet.pick(18.0, 13.0, 14.0), ink), note);
        }
        if sheet.is_upright() {
            sheet.arrow(
                &[area.offset(158.0, 21.0), second.moved(-14.0, 21.0)],
                stroke(Paint::Line, 2.0),
            );
        } else if self.services.len() == 1 {
            self.draw_answers(sheet, area.at(0.0, sheet.pick(0.39, 0.45, 0.0)), area.width());
        }
    }

    /// Says whether the answers are of use, and how many of three are late.
    pub fn answers_label(&self) -> (&'static str, Tone, u8) {
        let (late, lost) = (self.door.late_answers, self.door.lost_replies);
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
    fn draw_answers(&self, sheet: &mut Sheet, at: Point, width: f64) {
        let (label, tone, late) = self.answers_label();
        let scale = width / 154.0;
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
            sheet.text(at.moved(0.0, 52.0 * scale), label, sheet.note_style(tone).wrap(width));
        }
    }
}
