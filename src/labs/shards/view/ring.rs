//! The hash ring: a dot per customer, a tick per point, and the arcs that lead customers to their point.

use std::f64::consts::{PI, TAU};

use faultline_picture::{Paint, Point, Rect, Sheet, Tone, arc_points, fill, stroke};
use faultline_sim::{tr, trn};

use super::{Cluster, selected_server};
use crate::protocol::customers::CUSTOMERS;
use crate::protocol::placement::{SERVERS, includes, members, ring_points};

/// Number of customers that stand side by side on the ring.
const ROWS: usize = 5;
/// With more points per server, the arcs would be too short to see.
const POINTS_WITH_ARCS_MAX: u64 = 4;

/// Maximum number of points that are drawn individually, apart from those of a dead or selected server.
const TICKS_MAX: usize = 400;

/// Returns the angle of a hash value. The ring starts on the left, and runs clockwise.
fn angle(hash: f64) -> f64 {
    TAU * (hash + 0.5) / CUSTOMERS as f64 - PI
}

/// Returns the place of a hash value, at a share of the ring's radius.
fn place(area: Rect, hash: f64, share: f64) -> Point {
    let radius = share * area.height() / 2.0;
    area.centre().moved(radius * libm::cos(angle(hash)), radius * libm::sin(angle(hash)))
}

/// Returns the hash of a server's first point, at which the server is drawn.
fn first_point(server: usize) -> f64 {
    ((server + 1) * (CUSTOMERS / SERVERS)) as f64 - 0.5
}

/// Returns all customers, each followed by its mirror images on the ring. They share coordinates, so the picture's SVG
/// compresses better in this order.
pub fn drawing_order() -> impl Iterator<Item = usize> {
    const HALF: usize = CUSTOMERS / ROWS / 2;
    let columns = || (0..HALF / 2).flat_map(|it| [it, 2 * HALF - 1 - it, HALF + it, HALF - 1 - it]);
    (0..ROWS).flat_map(move |row| columns().map(move |column| column * ROWS + row))
}

impl Cluster {
    pub(super) fn draw_ring(&self, sheet: &mut Sheet, area: Rect, points: u64) {
        let radius = area.height() / 2.0;
        sheet.path(
            &arc_points(area.centre(), (radius * 0.845, radius * 0.845), 0.0, TAU),
            stroke(Paint::Surface, radius * 0.18),
        );
        self.draw_points(sheet, area, points);

        let dot = |it: usize| {
            place(area, (it - it % ROWS + ROWS / 2) as f64, 0.78 + 0.033 * (it % ROWS) as f64)
        };
        // Lines show the customers of the selected server, or those that the router still sends to a dead one.
        if let Some(owner) = selected_server(sheet).or(members(self.down & self.routes.live).next())
        {
            let paint = if includes(self.down, owner) { Paint::Doubt } else { Paint::Special };
            let hub = place(area, first_point(owner), 0.61);
            let rays = (0..CUSTOMERS)
                .filter(|it| includes(self.routes.current[*it], owner))
                .flat_map(|it| [hub, dot(it)]);
            sheet.path(&rays.into_iter().collect::<Vec<_>>(), stroke(paint, 0.7).opacity(0.5));
        }

        self.draw_customers(sheet, &(0..CUSTOMERS).map(dot).collect::<Vec<_>>(), radius * 0.0085);
        let has_both_counts = !self.harmed.is_empty() && !self.waiting.is_empty();
        self.draw_count(sheet, area.centre().moved(0.0, if has_both_counts { -6.0 } else { 0.0 }));
        if has_both_counts {
            let note = tr!("{count} waiting", count = self.waiting.len());
            let at = area.centre().moved(0.0, sheet.pick(48.0, 30.0, 29.0));
            sheet.text_if_free(at, &note, sheet.note_style(Tone::Doubt).centred());
        }
        for server in 0..SERVERS {
            let hash = first_point(server);
            self.draw_server(
                sheet,
                server,
                place(area, hash, 0.61),
                place(area, hash, sheet.pick(0.38, 0.33, 0.3)),
            );
        }
        if sheet.is_wide() {
            let rule = trn!(points, "1 point per server", "{points} points per server");
            sheet.text(area.offset(0.0, 18.0), tr!("Customers"), sheet.note_style(Tone::Quiet));
            sheet.text(area.offset(0.0, 45.0), &rule, sheet.title_style(Tone::Plain).wrap(150.0));
        }
        if sheet.is_wide() || !has_both_counts {
            self.draw_moved_count(sheet, area.centre().moved(0.0, sheet.pick(68.0, 39.0, 39.0)));
        }
    }

    fn draw_points(&self, sheet: &mut Sheet, area: Rect, points: u64) {
        let mut live: Vec<_> = ring_points(points, self.routes.live, self.flaw).collect();
        if points > POINTS_WITH_ARCS_MAX {
            let selected = selected_server(sheet);
            let size = sheet.pick(1.3, 0.8, 0.8);
            let ticks = |size: f64, test: &dyn Fn(usize) -> bool| {
                let chosen = live.iter().filter(|(_, server)| test(*server));
                chosen
                    .map(|(hash, _)| Rect::around(place(area, *hash, 0.97), size))
                    .collect::<Vec<_>>()
            };

            // This many ticks would merge into a line.
            if live.len() > TICKS_MAX {
                sheet.circle(
                    area.centre(),
                    0.485 * area.height(),
                    stroke(Paint::Line, size).dashed(),
                )
            } else {
                sheet.rects(&ticks(size, &|_| true), size, fill(Paint::Line))
            }

            sheet.rects(&ticks(2.0 * size, &|it| includes(self.down, it)), size, fill(Paint::Bad));
            return sheet.rects(
                &ticks(2.0 * size, &|it| Some(it) == selected),
                size,
                fill(Paint::Blue),
            );
        }

        live.sort_by(|a, b| a.0.total_cmp(&b.0));
        let mut from = live.last().map_or(0.0, |(hash, _)| hash - CUSTOMERS as f64);
        // Without wraparound, the customers after the last point have no server.
        if self.routes.current[CUSTOMERS - 1] == 0 {
            from = 0.0;
        }

        let radius = 0.485 * area.height();
        for (to, server) in live {
            let mut customers =
                (from.ceil() as i32..=to as i32).map(|it| it.rem_euclid(CUSTOMERS as i32) as usize);
            let brush = if includes(self.down, server) {
                stroke(Paint::Bad, 1.6).dashed()
            } else if customers.any(|it| self.routes.moved.contains(it)) {
                stroke(Paint::DoubtLine, sheet.pick(3.5, 2.0, 2.0))
            } else {
                stroke(Paint::Line, 1.2)
            };

            sheet.path(&[place(area, to, 0.7), place(area, to, 0.99)], stroke(Paint::Ink, 2.0));
            if to - from > 8.0 {
                sheet.arrow(
                    &arc_points(
                        area.centre(),
                        (radius, radius),
                        angle(from + 2.0),
                        angle(to - 2.0),
                    ),
                    brush,
                );
            }
            from = to;
        }
    }

    pub(super) fn draw_moved_count(&self, sheet: &mut Sheet, at: Point) {
        // The bars lack the customers whose batches reach no running server.
        let loads = members(!self.down).map(|it| self.loads[it]);
        let inherited: u32 = loads.map(|it| it.total - it.own - it.hot).sum();
        if inherited > 0 && inherited == self.routes.moved.len() {
            let moved = trn!(
                self.routes.moved.len(),
                "{count} moved",
                "{count} moved",
                count = self.routes.moved.len()
            );

            sheet.text_if_free(at, &moved, sheet.title_style(Tone::Doubt).centred());
        }
    }
}
