//! The users, and the bands on which their first tries and retries travel.

use faultline_picture::boxes::{self, Place};
use faultline_picture::requests::{CLIENT, draw_call_lane, squares};
use faultline_picture::{
    Brush, Look, Paint, Point, Rect, Sheet, Sign, Tone, fill, s_curve, stroke, xy,
};
use faultline_sim::language::grouped;
use faultline_sim::{tr, trn};

use super::areas::Areas;
use super::{Facts, Hop};

/// Maximum number of figures for users who wait before a retry.
const BACKING_OFF_MAX: u64 = 40;

pub fn draw_try(sheet: &mut Sheet, at: Point, size: f64, is_retry: bool) {
    if is_retry { sheet.sign(at, size, Sign::Retry) } else { sheet.request(at, size, Look::Waits) }
}

impl Facts {
    /// Says how many users are served, or how many had their answer only after the deadline.
    pub(super) fn users_label(&self) -> (String, Tone) {
        let late = self.users.failed;
        if late > 0 && self.were_all_answered {
            (tr!("{late} of {total} late", total = late + self.users.served), Tone::Bad)
        } else {
            self.users.label()
        }
    }

    pub(super) fn draw_users(&self, sheet: &mut Sheet, card: Rect) {
        sheet.node(CLIENT, card, |sheet| {
            let (note, tone) = self.users_label();
            let heading = [boxes::title(tr!("Users"), Tone::Plain), boxes::note(note, tone)];
            let body = sheet.titled_card(card, Tone::Plain, &heading);
            let inside = card.inset(sheet.gap() * 0.7);
            let [_, beside] = inside.columns([5, 6], 0.0);
            let room = sheet.pick(body, body, beside);

            sheet.part(&["backoff"], room, |sheet| {
                let Some(count) = self.backing_off else {
                    return self.users.draw_people(sheet, room, sheet.pick(6, 6, 4));
                };

                let [people, bench, foot] =
                    room.rows(sheet.pick([3, 6, 1], [3, 6, 1], [6, 5, 0]), 3.0);
                self.users.draw_people(sheet, people, sheet.pick(3, 3, 4));

                let (brush, tone) = if count > 0 {
                    (fill(Paint::Lit), Tone::Doubt)
                } else {
                    (Brush::RESERVED, Tone::Quiet)
                };
                sheet.rect(bench, 10.0, brush);

                let places = squares(bench.inset(2.0), BACKING_OFF_MAX as usize, 30.0, 1.3);
                for place in places.iter().take(count as usize) {
                    sheet.person(place.centre(), place.height(), Paint::DoubtLine, None);
                }

                let text = trn!(
                    count,
                    "1 waits to retry",
                    "{count} wait to retry",
                    count = grouped(count)
                );

                let (area, place) = if sheet.is_upright() {
                    (sheet.padded(card), Place::BottomLeft)
                } else {
                    (foot, Place::Centre)
                };
                sheet.write(area, place, &[boxes::note(text, tone)]);
            });
        });
    }

    pub(super) fn draw_bands(&self, sheet: &mut Sheet, area: Rect) {
        let Hop { calls, server, .. } = &self.hops[0];
        let full = sheet.pick(66.0, 32.0, 54.0);
        let most = calls.first_tries.max(calls.retries).max(1);

        for (is_retry, count, side) in
            [(true, calls.retries, -1.0), (false, calls.first_tries, 1.0)]
        {
            // Second attempts have their own lane, to the replica.
            if is_retry && count == 0 && self.replica.as_ref().is_some_and(|it| it.caller == CLIENT)
            {
                continue;
            }
            let width = full * (count as f64 / most as f64).max(0.3);
            let edge = |offset: f64| band_line(sheet, area, side, (full, width), offset);
            let path = edge(0.0);
            let mut outline = edge(-width / 2.0);
            outline.extend(edge(width / 2.0).into_iter().rev());
            match count {
                0 => sheet.path(&path, Brush::RESERVED),
                _ => {
                    sheet.path(&outline, fill(if is_retry { Paint::Lit } else { Paint::PaleBlue }))
                }
            }
            let size = (width * 0.85).min(sheet.pick(32.0, 18.0, 18.0));

            if is_retry == (calls.retries > calls.first_tries) {
                draw_call_lane(sheet, (CLIENT, server.id), &path, stroke(Paint::None, full));
            } else {
                sheet.link_target((CLIENT, server.id), &path);
            }
            let length = size * sheet.pick(1.11, 1.0, 1.0);
            sheet.stream_of(&path, count.min(calls.flow()), length, &|sheet, at| {
                draw_try(sheet, at, size, is_retry)
            });
            self.draw_rate(sheet, area, count, is_retry);
        }
    }

    /// Returns whether all the users' tries of the last second were lost.
    pub fn are_tries_lost(&self) -> bool {
        let calls = self.hops[0].calls;
        calls.loses_calls
            && calls.is_calling
            && !self.has_new_fault
            && calls.answers + calls.errors + calls.rejections <= calls.lost_replies
    }

    fn draw_rate(&self, sheet: &mut Sheet, area: Rect, count: u64, is_retry: bool) {
        let (title, tone) = if !is_retry {
            (
                trn!(count, "1 first try", "{count} first tries", count = grouped(count)),
                Tone::Special,
            )
        } else if self.is_hedging {
            (
                trn!(count, "1 extra call", "{count} extra calls", count = grouped(count)),
                Tone::Doubt,
            )
        } else {
            (trn!(count, "1 retry", "{count} retries", count = grouped(count)), Tone::Doubt)
        };

        let note = if self.are_tries_lost() && count > 0 {
            (tr!("lost in 1 s"), Tone::Bad)
        } else {
            (if self.is_steady { tr!("per second") } else { tr!("in 1 s") }, Tone::Quiet)
        };

        let bands = area.inset(sheet.gap() / 2.0).moved(sheet.pick(8.0, 0.0, 0.0), 0.0);
        let side = |x| Rect::from_centre_size(area.at(x, 0.5), 72.0, area.height());
        let (room, place) = match (sheet.is_upright(), is_retry) {
            (true, true) => (side(1.28), Place::Left),
            (true, false) => (side(-0.28), Place::Right),
            (false, true) => (bands.above(4.6 * sheet.gap()), Place::TopLeft),
            (false, false) => (bands.below(4.6 * sheet.gap()), Place::BottomLeft),
        };

        let tone = if count == 0 { Tone::Quiet } else { tone };
        sheet.write(room, place, &[boxes::heading(title, tone), boxes::note(note.0, note.1)]);
    }

    /// Draws the lanes that leave the services, and the lane to the replica.
    pub(super) fn draw_onward_lanes(&self, sheet: &mut Sheet, areas: &Areas) {
        for (index, (from, hop)) in areas.services.iter().zip(&self.hops[1..]).enumerate() {
            let path = match areas.services.get(index + 1) {
                next if sheet.is_upright() => {
                    [from.at(0.8, 1.0), next.unwrap_or(&areas.database).at(0.8, 0.0)]
                }
                Some(next) => [from.at(0.5, 0.0), next.at(0.5, 1.0)],
                None => [from.at(1.0, 0.6), xy(areas.database.left, from.at(1.0, 0.6).y)],
            };
            draw_lane(sheet, hop, &path);
        }

        let Some(replica) = &self.replica else { return };
        let end = areas.replica.at(0.0, 0.7);
        let (start, x) = match areas.services.last() {
            last if sheet.is_upright() => (last.unwrap_or(&areas.users).at(0.0, 0.8), end.x - 9.0),
            Some(last) => (last.at(1.0, 0.8), (last.right + end.x) / 2.0),
            None => (xy(areas.users.right, end.y), end.x - 9.0),
        };
        draw_lane(sheet, replica, &[start, xy(x, start.y), xy(x, end.y), end]);
    }
}

fn draw_lane(sheet: &mut Sheet, hop: &Hop, path: &[Point]) {
    let size = sheet.pick(20.0, 10.0, 8.0);
    let is_retry = hop.calls.retries > hop.calls.first_tries;
    draw_call_lane(
        sheet,
        (hop.caller, hop.server.id),
        path,
        stroke(if is_retry { Paint::Lit } else { Paint::PaleBlue }, size * 1.4),
    );
    sheet.stream_of(path, hop.calls.flow(), size, &|sheet, at| draw_try(sheet, at, size, is_retry));
}

/// Returns a line along a band, `offset` from its middle. The bands on both sides (-1 and 1) meet at the server.
fn band_line(
    sheet: &Sheet,
    area: Rect,
    side: f64,
    (full, width): (f64, f64),
    offset: f64,
) -> Vec<Point> {
    if sheet.is_upright() {
        let x = area.centre().x - side * (area.width() - full) / 2.0 + offset;
        return vec![xy(x, area.top), xy(x, area.bottom)];
    }

    let end = area.at(1.0, 0.5).moved(0.0, side * width / 2.0 + offset);
    let apart = side * (area.height() - full) / 2.0 + offset;
    let bend = s_curve(
        area.at(0.45, 0.5).moved(0.0, apart),
        area.at(0.92, 0.5).moved(0.0, side * width / 2.0 + offset),
        false,
        14,
    );

    [vec![area.at(0.0, 0.5).moved(0.0, apart)], bend, vec![end]].concat()
}
