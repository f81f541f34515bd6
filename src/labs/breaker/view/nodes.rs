//! The users, the gateway with its lanes, and the services.

use std::f64::consts::FRAC_PI_2;

use faultline_picture::boxes::{self, Place};
use faultline_picture::requests::{CLIENT, draw_call_lane, draw_dot};
use faultline_picture::{Brush, Look, Paint, Rect, Sheet, Tone, arc_points, palette, stroke, xy};
use faultline_sim::tr;

use super::{Areas, Facts};
use crate::protocol::guard::GATEWAY;

impl Facts {
    pub(super) fn draw_users(&self, sheet: &mut Sheet, area: Rect) {
        sheet.node(CLIENT, area, |sheet| {
            let body = self.users.draw_card(sheet, area);
            self.users.draw_people(sheet, body, sheet.pick(10, 6, 3));
        });
    }

    pub(super) fn draw_gateway(&self, sheet: &mut Sheet, areas: &Areas) {
        let card = areas.gateway;
        let pool = &self.gateway_pool;
        self.gateway.draw_card(sheet, card, &|sheet| {
            let (note, tone) = pool.threads_label();
            let body = self.gateway.heading(sheet, card, (&note, tone));
            if pool.waiting() > 0 {
                sheet.write_if_free(
                    sheet.padded(card),
                    Place::TopRight,
                    &[boxes::note(pool.queue_label().0, Tone::Doubt)],
                );
            }

            let slots = body
                .over(areas.lanes, areas.lanes.height() / 2.0)
                .inset(sheet.pick(10.0, 0.0, 0.0));
            pool.draw_threads(sheet, slots, 1.2, &draw_dot);
        });
    }

    /// Draws the calls and the replies. Rejected calls turn round inside the gateway.
    pub(super) fn draw_lanes(&self, sheet: &mut Sheet, area: Rect) {
        let calls = [area.at(0.0, 0.0), area.at(1.0, 0.0)];
        let replies = [area.at(1.0, 1.0), area.at(0.02, 1.0)];
        let radius = area.height() / 2.0;
        let size = sheet.pick(24.0, 15.0, 15.0);
        let track = stroke(Paint::Sunken, size * 1.45);

        let (label, tone) = match self.door.returning {
            Some((Look::Rejected, _)) => (tr!("Calls rejected"), Tone::Bad),
            Some((Look::Served, _)) if self.users.served == 0 && self.door.late_answers > 0 => {
                (tr!("Answers are late"), Tone::Bad)
            }
            Some((Look::Served, _)) => (tr!("Answers return"), Tone::Good),
            Some(_) if self.users.served > 0 => (tr!("Some calls fail"), Tone::Bad),
            Some(_) => (tr!("Calls fail"), Tone::Bad),
            None if self.door.flow() > 0 && self.door.loses_replies => {
                (tr!("Answers lost"), Tone::Bad)
            }
            None if self.users.served > 0 || self.users.is_client_slow => ("", Tone::Quiet),
            None => (tr!("No answers"), Tone::Quiet),
        };

        if let Some((Look::Rejected, _)) = self.door.returning {
            sheet.path(
                &arc_points(area.at(1.0, 0.5), (radius, radius), -FRAC_PI_2, FRAC_PI_2),
                track,
            );
            sheet.chevron(
                area.at(1.0, 0.6).moved(radius, 0.0),
                xy(0.0, 1.0),
                stroke(Paint::Soft, 2.0),
            );
        }

        let back = if self.is_way_back_cut { Brush::RESERVED } else { track };
        sheet.path(&[replies[0], area.at(0.0, 1.0)], back);
        sheet.chevron(area.at(-0.01, 1.0), xy(-1.0, 0.0), stroke(palette(tone).line, 2.0));
        draw_call_lane(sheet, (CLIENT, GATEWAY), &calls, track);
        sheet.link_target((CLIENT, GATEWAY), &replies);
        sheet.stream(&calls, self.door.flow(), size, Look::Waits);

        if self.door.returning.is_some() {
            sheet.stream_sequence(&replies, &self.replies, size);
        }
        sheet.write(area.below(1.9 * size), Place::BottomLeft, &[boxes::note(label, tone)]);

        let (label, tone) = match () {
            () if !self.door.is_calling => (tr!("No calls"), Tone::Quiet),
            () if self.door.loses_calls => (tr!("Calls are lost"), Tone::Bad),
            () if self.gateway_pool.is_paused => (tr!("Calls pile up"), Tone::Doubt),
            () => (tr!("Calls arrive"), Tone::Special),
        };

        if sheet.is_wide() {
            sheet.write(area.above(1.7 * size), Place::TopLeft, &[boxes::note(label, tone)]);
        }
    }

    /// Draws the chain from the bottom up. The last service gets the remaining room.
    pub(super) fn draw_services(&self, sheet: &mut Sheet, mut card: Rect) {
        let (height, gap) = sheet.pick((44.0, 20.0), (24.0, 10.0), (24.0, 8.0));
        if self.services.len() > 1 {
            // Leave room for the badges of the lowest service.
            card.bottom -= sheet.pick(0.0, 8.0, 0.0);
        }

        for pair in self.services.windows(2) {
            let chip = Rect { top: card.bottom - height, ..card };
            card.bottom = chip.top - gap;
            sheet.lane(
                (pair[0].id, pair[1].id),
                &[chip.at(0.85, 0.0), card.at(0.85, 1.0)],
                stroke(Paint::Line, 4.0),
            );
            pair[0].draw_chip(sheet, chip);
        }

        let (Some(service), pool) = (self.services.last(), &self.service_pool) else { return };
        service.draw_card(sheet, card, &|sheet| {
            let body = service.heading(sheet, card, (tr!("Healthy"), Tone::Good));
            let mut room = body.column_at(body.centre().x, sheet.padded(card).width());
            let label = |sheet: &mut Sheet, room: Rect, (text, tone): (String, Tone)| {
                room.under(
                    sheet.write(room, Place::TopLeft, &[boxes::note(text, tone)]),
                    sheet.gap() / 2.0,
                )
            };

            if room.height() > 90.0 {
                let [upper, lower] = room.rows([sheet.pick(7, 4, 4), 6], sheet.gap() / 2.0);
                let slots = if sheet.is_wide() {
                    label(sheet, upper, pool.threads_caption())
                } else {
                    upper
                };
                pool.draw_threads(sheet, slots, 1.2, &draw_dot);
                room = lower;
            }

            let queue = match pool.abandoned() {
                abandoned @ 1.. if sheet.is_wide() => (
                    tr!("Queue: {abandoned} of {count} abandoned", count = pool.waiting()),
                    Tone::Bad,
                ),
                _ => pool.queue_caption(),
            };

            let tray = label(sheet, room, queue);
            pool.draw_queue(sheet, tray, &draw_dot);
        });
    }
}
