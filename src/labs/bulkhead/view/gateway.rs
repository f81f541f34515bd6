//! The gateway: its entrances, its pools and the walls between them.

use faultline_picture::requests::{CLIENT, Call, Pool, draw_call_lane};
use faultline_picture::{Brush, Look, Paint, Rect, Sheet, Tone, bold, fill, palette, stroke, xy};
use faultline_sim::language::grouped;
use faultline_sim::{tr, trn};

use super::{Areas, Facts, third};
use crate::protocol::config::{DEPENDENCIES, Isolation};
use crate::protocol::gate::{DEPENDENCY_NAMES, GATEWAY};

impl Facts {
    /// Draws the calls of one group of users, and those that a full pool turns away.
    pub(super) fn draw_entrance(&self, sheet: &mut Sheet, areas: &Areas, index: usize) {
        let users = third(sheet, areas.users, index);
        let size = sheet.pick(22.0, 11.0, 9.0);
        let [calls, mut back] = [0.68, 0.38].map(|share| match users.at(share, share) {
            at if sheet.is_upright() => [xy(at.x, users.bottom), xy(at.x, areas.gateway.top)],
            at => [xy(users.right, at.y), xy(areas.gateway.left, at.y)],
        });

        draw_call_lane(sheet, (CLIENT, GATEWAY), &calls, stroke(Paint::Sunken, size * 1.4));
        let dependency = &self.dependencies[index];

        // The few calls of a slow client do not come from all groups.
        let share = (self.door.flow() / DEPENDENCIES as u64).max(1);
        let rate =
            if dependency.users.is_client_slow { dependency.calls.first_tries } else { share };
        sheet.stream(&calls, rate.min(self.door.flow()), size, Look::Waits);

        let pool = &self.pools[index.min(self.pools.len() - 1)];
        let failed = dependency.users.failed;
        if dependency.was_rejected
            && self.door.returning.is_some()
            && failed > 0
            && pool.busy() >= pool.threads
        {
            back.reverse();
            sheet.path(&back, stroke(Paint::PaleBad, size * 1.4));
            sheet.stream(&back, failed, size, Look::Rejected);
            if sheet.is_wide() {
                sheet.text(
                    back[0].towards(back[1], 0.5).moved(0.0, -24.0),
                    // Translators: Labels calls that were rejected, at once or after a wait.
                    tr!("Got no thread"),
                    sheet.note_style(Tone::Bad).centred(),
                );
            }
        }
    }

    pub(super) fn draw_gateway(&self, sheet: &mut Sheet, areas: &Areas) {
        let (note, wall) = match self.walls {
            Isolation::Shared => (tr!("No walls: all services share its threads"), Brush::RESERVED),
            Isolation::Pools => (
                tr!("Walls give each service its own threads"),
                stroke(Paint::Ink, sheet.pick(14.0, 7.0, 5.0)),
            ),
            Isolation::Semaphores => {
                (tr!("Permits limit the calls to each service"), stroke(Paint::Ink, 2.5).dashed())
            }
        };

        self.gateway.draw_card(sheet, areas.gateway, &|sheet| {
            let note = if self.was_unreachable {
                (tr!("Reachable again; messages were lost"), Tone::Bad)
            } else {
                (note, Tone::Quiet)
            };
            self.gateway.draw_heading(sheet, areas.gateway, note);

            for (index, pool) in self.pools.iter().enumerate() {
                let room = if self.pools.len() == 1 {
                    areas.pools
                } else {
                    third(sheet, areas.pools, index)
                };
                sheet.part(&["pool"], room, |sheet| self.draw_pool(sheet, room, pool));

                if index > 0 {
                    let middle =
                        room.centre().towards(third(sheet, areas.pools, index - 1).centre(), 0.5);
                    let reach = if sheet.is_upright() {
                        xy(0.0, room.height() * 0.5)
                    } else {
                        xy(room.width() * 0.54, 0.0)
                    };

                    let area = Rect::from_centre_size(middle, 2.0 * reach.x, 2.0 * reach.y);
                    sheet.part(&["wall"], area.inset(-7.0), |sheet| {
                        sheet.path(&[area.at(0.0, 0.0), area.at(1.0, 1.0)], wall)
                    });
                }
            }
        });
    }

    /// Names the service for which most of a stuck pool waits, counts permits, or else returns the `usual` label.
    pub(super) fn pool_label(&self, pool: &Pool, usual: (String, Tone)) -> (String, Tone) {
        let held =
            |class: u8| pool.running.iter().filter(|call| call.class == class).count() as u64;
        let (count, name) = (0..).map(held).zip(DEPENDENCY_NAMES).max().unwrap_or_default();
        match count {
            _ if pool.is_stuck() && self.gateway.trouble.is_none() => (
                trn!(count, "1 thread waits for {name}", "{count} threads wait for {name}"),
                Tone::Bad,
            ),
            _ if self.walls == Isolation::Semaphores && self.gateway.is_running() => (
                trn!(
                    pool.threads.saturating_sub(pool.busy()),
                    "1 permit free",
                    "{count} permits free",
                    count = grouped(pool.threads.saturating_sub(pool.busy()))
                ),
                Tone::Quiet,
            ),
            _ => usual,
        }
    }

    fn draw_pool(&self, sheet: &mut Sheet, room: Rect, pool: &Pool) {
        if pool.is_stuck() {
            sheet.panel(room, Tone::Bad);
        }

        let inside = room.inset(sheet.pick(12.0, 5.0, 4.0));
        let split = inside.at(sheet.pick(0.27, 0.35, 0.0), 0.38);
        let (label, tone) = self.pool_label(pool, pool.threads_caption());
        let (mut queue, mut threads) = if sheet.is_upright() {
            (Rect { bottom: split.y, ..inside }, Rect { top: split.y + 4.0, ..inside })
        } else {
            (
                Rect { right: split.x, ..inside },
                Rect { left: split.x + sheet.pick(20.0, 8.0, 0.0), ..inside },
            )
        };

        let size = sheet.pick(17.0, 13.0, 13.0);
        let (waiting, waiting_tone) = if pool.bound == Some(0) && pool.queued.is_empty() {
            (tr!("No queue").into(), Tone::Quiet)
        } else {
            pool.queue_caption()
        };

        queue.top =
            sheet.text(queue.offset(4.0, size), &waiting, sheet.note_style(waiting_tone)).bottom
                + size * 0.3;
        sheet.text(
            threads.offset(2.0, size),
            &label,
            bold(size, palette(tone).text).wrap(threads.width()),
        );

        threads.top += size * if sheet.is_upright() && self.pools.len() > 1 { 2.8 } else { 1.5 };
        if sheet.is_wide() {
            threads.right -= 110.0;
            let style = bold(48.0, if tone == Tone::Bad { Paint::BadInk } else { Paint::Ink })
                .centred()
                .fit(116.0);

            // Translators: Stands under the number of busy threads.
            let limit = tr!("of {threads} busy", threads = pool.threads);
            sheet.caption(
                threads.at(1.0, 0.5).moved(58.0, 2.0),
                &pool.busy().to_string(),
                style,
                (&limit, Tone::Quiet),
            );
        }

        pool.draw_queue(sheet, queue, &|sheet, place, call| draw_call(sheet, place, call, true));
        pool.draw_threads(sheet, threads, 1.35, &|sheet, place, call| {
            draw_call(sheet, place, call, call.is_stuck)
        });
    }
}

/// Draws a call, with the letter of its service if that fits.
fn draw_call(sheet: &mut Sheet, place: Rect, call: Call, is_held_up: bool) {
    let (brush, ink) = match () {
        () if call.is_abandoned => (fill(Paint::Surface).edge(Paint::Bad, 1.2), Paint::BadInk),
        () if is_held_up => (fill(Paint::Doubt), Paint::OnBright),
        () => (fill(Paint::Blue), Paint::OnBlue),
    };
    sheet.circle(place.centre(), place.width() / 2.0, brush);

    if let Some(name) = DEPENDENCY_NAMES.get(usize::from(call.class))
        && place.width() >= sheet.pick(21.0, 15.0, 15.0)
    {
        sheet.text_in(place, name, bold(place.width() * 0.6, ink));
    }
}
