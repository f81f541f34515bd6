//! Draws the widened card of a failing process: the failure, then each wait and restart.

use faultline_kit::detection::stage::brief;
use faultline_picture::{
    Brush, Paint, Point, Rect, Sheet, Sign, Tone, bezier_points, bold, palette, regular, stroke,
    xy, xywh,
};
use faultline_sim::{Span, tr};

use super::process::{draw_disc, draw_file, label};
use super::{Facts, Process};
use crate::LAB;
use crate::spec::obstacle::Obstacle;
use crate::spec::outage::{Outage, Status};

/// The place of a restart. It has no result if the restart has not been made.
pub struct Slot {
    pub centre: Point,
    pub number: u64,
    pub result: Option<Status>,
    /// The wait before the restart, and the share of it that has passed.
    wait: Option<(Span, f64)>,
    /// The length of the wait's bar. All bars have the same scale.
    bar_length: f64,
}

pub struct Sequence<'a> {
    pub card: Rect,
    pub first_disc: Point,
    pub slots: Vec<Slot>,
    /// The least distance between two discs.
    least_pitch: f64,
    radius: f64,
    /// Whether earlier restarts of the outage are left out.
    is_shortened: bool,
    obstacle: Option<Obstacle>,
    process: &'a Process,
    outage: &'a Outage,
}

impl<'a> Sequence<'a> {
    pub fn new(
        sheet: &Sheet,
        facts: &Facts,
        outage: &'a Outage,
        (process, card): (&'a Process, Rect),
    ) -> Self {
        let capacity = if card.width() < 270.0 { 2 } else { 3 };
        let margin = sheet.pick(70.0, 48.0, 37.0);
        let first_disc = card.offset(margin, sheet.pick(100.0, 60.0, 66.0));
        let slot = |number, result, wait| Slot {
            centre: first_disc,
            number,
            result,
            wait,
            bar_length: 0.0,
        };

        let made =
            outage.attempts.iter().map(|it| slot(it.number, Some(it.result), Some((it.wait, 1.0))));
        let mut slots: Vec<Slot> = made.collect();
        let next = slots.last().map_or(0, |it| it.number).max(facts.attempts_in_window) + 1;
        let backoff = if outage.is_backing_off {
            facts.backoff_end.map(|end| {
                let [whole, passed] =
                    [end, sheet.scene().time].map(|it| it.since(outage.waiting_since));
                (whole, passed.us() as f64 / whole.us().max(1) as f64)
            })
        } else {
            None
        };

        slots.extend(backoff.map(|_| slot(next, None, backoff)));
        slots.drain(..slots.len().saturating_sub(capacity));
        if !facts.has_given_up {
            let unused = next + u64::from(backoff.is_some())..=facts.restarts_max;
            slots
                .extend(unused.take(capacity - slots.len()).map(|number| slot(number, None, None)));
        }

        let radius = sheet.pick(40.0, 22.0, 18.0);
        let pitches = (2.0 * radius + sheet.pick(12.0, 6.0, 6.0), sheet.pick(124.0, 92.0, 90.0));
        let least_pitch =
            spread(&mut slots, card.width() - 2.0 * margin, pitches).min(2.0 * margin);
        let is_shortened =
            (slots.iter().filter(|it| it.result.is_some()).count() as u64) < outage.attempt_count;

        let obstacle = facts.obstacle;
        Sequence {
            card,
            first_disc,
            slots,
            least_pitch,
            radius,
            is_shortened,
            obstacle,
            process,
            outage,
        }
    }

    pub fn draw(&self, sheet: &mut Sheet) {
        let card = self.card;
        let is_fine = self.outage.ended_at.is_some() || self.process.service == Some(Sign::Right);
        sheet.card(card, if is_fine { Tone::Plain } else { Tone::Bad });

        let at = card.offset(sheet.pick(24.0, 20.0, 20.0), sheet.pick(37.0, 22.0, 22.0));
        sheet.text(at, &LAB.node_name(self.process.node), sheet.title_style(Tone::Plain));
        self.draw_incarnation(sheet, self.first_disc, self.outage.cause);
        for (index, slot) in self.slots.iter().enumerate() {
            self.draw_wait(sheet, index);
            let Some(result) = slot.result else {
                sheet.circle(slot.centre, self.radius, Brush::RESERVED);
                continue;
            };

            let path =
                [xy(slot.centre.x, card.top - 1.0), slot.centre.moved(0.0, -self.radius - 7.0)];
            if self.outage.attempts.iter().any(|it| it.number == slot.number && it.is_lost) {
                sheet.sign(path[0], sheet.pick(24.0, 14.0, 14.0), Sign::Wrong);
            } else {
                sheet.arrow(&path, stroke(Paint::Blue, sheet.pick(3.0, 2.0, 2.0)));
            }
            self.draw_incarnation(sheet, slot.centre, result);
        }

        if self.process.status == Status::MachineDown {
            // Nothing can be said about the files of a machine that is down.
            let (note, tone) = self.explanation(false, true);
            let style = sheet.title_style(tone).centred().fit(card.width() - 12.0);
            let is_later = self.obstacle.is_some_and(|it| it != Obstacle::MachineDown);
            let when = if is_later { tr!("This happened later") } else { "" };
            sheet.caption(card.at(0.5, 0.8), &note, style, (when, Tone::Quiet));
        } else {
            self.draw_configuration(sheet);
        }
    }

    fn draw_incarnation(&self, sheet: &mut Sheet, centre: Point, status: Status) {
        draw_disc(sheet, centre, self.radius, status, self.process.leak);
        let (text, tone) = match status {
            Status::CannotStart if !self.process.has_bad_config => (tr!("Bad file"), Tone::Bad),
            _ if status == self.process.status => self.process.label(),
            Status::MachineDown => (tr!("Was down"), Tone::Bad),
            Status::Paused => (tr!("Was paused"), Tone::Bad),
            _ => label(status),
        };

        let size = sheet.pick(16.0, 12.5, 12.5);
        // Once there are restarts, their results matter more than the first failure.
        let is_past = centre.x == self.first_disc.x && !self.outage.attempts.is_empty();
        let style =
            if is_past { regular(size, Paint::Ink) } else { bold(size, palette(tone).text) };
        let at = centre.moved(0.0, self.radius + sheet.pick(22.0, 16.0, 16.0));
        sheet.text(at, text, style.centred().wrap(self.least_pitch - 4.0));
    }

    fn draw_wait(&self, sheet: &mut Sheet, index: usize) {
        let slot = &self.slots[index];
        let before = self.slots[..index].last();
        let clearance = self.radius + sheet.pick(6.0, 3.0, 3.0);
        let height = sheet.pick(9.0, 6.0, 6.0);

        let left = before.map_or(self.first_disc, |it| it.centre).x + clearance;
        let bar = xywh(
            left,
            slot.centre.y + sheet.pick(10.0, 0.0, -3.0),
            slot.centre.x - clearance - left,
            height,
        );

        let is_timed = index > 0 || !self.is_shortened && !self.outage.was_scheduled;
        let Some((wait, share)) = slot.wait.filter(|_| is_timed) else {
            if slot.result.is_some() && !self.is_shortened && sheet.is_wide() {
                let at = xy(slot.centre.x + 12.0, self.card.top + 30.0);
                sheet.text_if_free(at, tr!("Planned before the crash"), regular(15.0, Paint::Soft));
            }
            return sheet.path(&[bar.at(0.0, 0.5), bar.at(1.0, 0.5)], Brush::RESERVED);
        };

        let length = slot.bar_length.max(height);
        sheet.meter(
            Rect::from_centre_size(bar.centre(), length, height),
            share,
            Paint::Doubt,
            None,
        );

        let text = match wait.us() {
            us @ 95_000..995_000 => {
                format!("{seconds} s", seconds = ((us + 5_000) / 10_000) as f64 / 100.0)
            }
            _ => brief(wait),
        };

        let style = bold(sheet.pick(16.0, 12.0, 12.0), Paint::DoubtInk).centred();
        let fits_between =
            sheet.text_width(&text, style) < bar.width() + 6.0 && !sheet.is_upright();
        let y = if fits_between {
            bar.top - height
        } else {
            slot.centre.y - self.radius - sheet.pick(0.0, 0.0, 2.0)
        };

        sheet.text(xy(bar.centre().x, y), &text, style);
        let has_doubled =
            before.and_then(|it| it.wait).is_some_and(|(earlier, _)| earlier + earlier == wait);
        if has_doubled && sheet.is_wide() && bar.width() > 145.0 {
            sheet.text_if_free(
                bar.at(0.5, 1.0).moved(0.0, 20.0),
                tr!("The wait doubles"),
                regular(15.0, Paint::Soft).centred(),
            );
        }
    }

    fn draw_configuration(&self, sheet: &mut Sheet) {
        let card = self.card;
        let is_bad = self.process.has_bad_config;
        let scale = sheet.pick(if is_bad { 1.38 } else { 1.0 }, 0.7, 0.62);
        let near_middle = self.slots.iter().map(|it| it.centre.x).rfind(|x| {
            is_bad && (x - card.centre().x).abs() < sheet.pick(60.0, 68.0, 60.0) * scale
        });
        let x = near_middle.unwrap_or(card.centre().x);
        let file =
            Rect::from_centre_size(xy(x, card.bottom - 43.0 * scale), 68.0 * scale, 76.0 * scale);
        let tip = card.top + sheet.pick(176.0, 107.0, 126.0);

        let y = file.top + sheet.pick(42.0, 10.0, 6.0);
        let readers =
            self.slots.iter().filter(|it| is_bad && it.result == Some(Status::CannotStart));
        for to in readers.clone().map(|it| xy(it.centre.x, tip)) {
            let side = (to.x - x).signum();
            let from = xy(x + side * file.width() / 2.0, y);
            let corner = xy(to.x, y);
            let bend = ((y - tip) * 0.66).min((to.x - from.x).abs());
            let start = corner.moved(-side * bend, 0.0);
            let end = corner.moved(0.0, -bend);
            let curve = bezier_points(
                [start, start.towards(corner, 0.67), end.towards(corner, 0.67), end],
                14,
            );

            let path = if to.x == x {
                vec![file.at(0.5, 0.0), to]
            } else {
                [vec![from], curve, vec![to]].concat()
            };
            sheet.arrow(&path, stroke(Paint::Bad, sheet.pick(3.0, 2.0, 2.0)));
        }

        draw_file(sheet, file.centre(), scale, is_bad);
        let baseline = card.bottom - sheet.pick(27.0, 26.0, 24.0);
        let gap = sheet.pick(11.0, 7.0, 4.0);
        let (title, tone) = self.process.config_label();
        let style = if is_bad { sheet.title_style(tone) } else { sheet.note_style(tone) };
        let room = file.left - card.left - 2.0 * gap;

        let was_bad = self.slots.iter().any(|it| it.result == Some(Status::CannotStart));
        let title = if was_bad && !is_bad {
            tr!("Repaired file")
        } else if room > 90.0 {
            title
        } else if is_bad {
            tr!("Bad file")
        } else {
            tr!("Good file")
        };

        sheet.text(xy(file.left - gap, baseline), title, style.right().fit(room));
        let room = card.right - file.right - 2.0 * gap;
        let is_read = readers.count() > 0;
        let (note, tone) =
            self.explanation(is_read && sheet.is_revealed(), room > 100.0 || !is_read);
        if is_read {
            let style = regular(sheet.pick(17.0, 13.0, 13.0), palette(tone).text);
            sheet.text(xy(file.right + gap, baseline), &note, style.wrap(room));
        } else {
            let style = sheet.title_style(tone).centred().fit(card.width() - 12.0);
            sheet.text(xy(card.centre().x, file.top - sheet.pick(16.0, 5.0, 8.0)), &note, style);
        }
    }

    /// Describes the present state of the process, where the sequence does not show it.
    fn explanation(&self, blames_file: bool, is_roomy: bool) -> (String, Tone) {
        let pick = |long, short| if is_roomy { long } else { short };
        let last = self.outage.attempts.last().map_or(self.outage.cause, |it| it.result);

        let (text, tone) = match (self.process.status, self.process.leak) {
            (Status::Running, _)
                if self.process.is_cut_off && self.obstacle != Some(Obstacle::Slowness) =>
            {
                (pick(tr!("Still runs, but its link is cut"), tr!("Runs, but cut off")), Tone::Bad)
            }
            (Status::MachineDown, _) => self.process.label(),
            (Status::Paused, _) if matches!(self.obstacle, None | Some(Obstacle::Pause)) => {
                self.process.label()
            }
            (Status::Crashed, _) if self.obstacle == Some(Obstacle::Cut) => {
                (tr!("Not running"), Tone::Bad)
            }
            _ if matches!(self.obstacle, Some(Obstacle::Cut | Obstacle::LostOrders)) => {
                (tr!("Its link was cut"), Tone::Bad)
            }
            _ if self.obstacle == Some(Obstacle::Slowness) => (tr!("It was too slow"), Tone::Bad),
            (Status::Running, Some(percent)) => {
                return (tr!("Memory: {percent} % full"), Tone::Doubt);
            }
            _ if blames_file => {
                (pick(tr!("Every restart reads it again"), tr!("Read every time")), Tone::Plain)
            }
            (_, Some(_)) => (tr!("Leaks memory"), Tone::Doubt),
            (Status::Crashed, _) if last != Status::Crashed => (tr!("Not running"), Tone::Bad),
            (Status::CannotStart, _) if !self.process.has_bad_config => {
                (tr!("Not running"), Tone::Bad)
            }
            (status, _) if status != last => self.process.label(),
            _ => ("", Tone::Quiet),
        };
        (text.into(), tone)
    }
}

/// Moves the slots apart over `length`, and returns the least distance between two discs. Each gap fits its bar exactly,
/// unless the labels need more room.
fn spread(slots: &mut [Slot], length: f64, (disc_width, label_width): (f64, f64)) -> f64 {
    // Future waits are assumed to double.
    let mut waits: Vec<f64> = Vec::new();
    for slot in &*slots {
        let doubled = waits.last().map_or(1.0, |it| it * 2.0);
        waits.push(slot.wait.map_or(doubled, |it| it.0.us().max(1) as f64));
    }

    let count = slots.len().max(1) as f64;
    let sum = waits.iter().sum::<f64>();
    let pitch = |base: f64, wait: f64| base + (length - base * count) * wait / sum;
    let has_room = waits.iter().all(|it| pitch(disc_width, *it) >= label_width);
    let base = if has_room { disc_width } else { label_width.min(length / count) };
    let longest = waits.iter().copied().fold(1.0, f64::max);
    let mut offset = 0.0;

    let mut least = f64::INFINITY;
    for (slot, wait) in slots.iter_mut().zip(waits) {
        offset += pitch(base, wait);
        least = least.min(pitch(base, wait));
        slot.centre.x += offset;
        slot.bar_length = (pitch(base, longest) - disc_width) * wait / longest;
    }
    least
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bars_are_proportional_to_their_waits_at_any_width() {
        for length in [400.0, 587.0] {
            let mut slots = [100, 200, 400].map(|ms| {
                let wait = Some((Span::from_ms(ms), 1.0));
                Slot { centre: xy(0.0, 0.0), number: 1, result: None, wait, bar_length: 0.0 }
            });
            assert!(spread(&mut slots, length, (92.0, 124.0)) >= 124.0);
            assert!(
                slots.windows(2).all(|it| (it[1].bar_length / it[0].bar_length - 2.0).abs() < 1e-9)
            );
        }
    }
}
