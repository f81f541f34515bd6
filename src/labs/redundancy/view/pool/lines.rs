//! The lines from the balancer to the servers' slots.

use faultline_picture::{
    Key, Paint, Point, Rect, Sheet, Tone, bezier_points, fill, palette, point_along, s_curve,
    stroke, xy,
};
use faultline_sim::Time;

use super::{Card, Cluster, SLOTS, Server, port};
use crate::protocol::node::{BALANCER, server_index};

/// How long the lines of a dropped server take to swing to the others.
const SWING_SECONDS: f64 = 0.08;

pub(super) fn draw(sheet: &mut Sheet, balancer: Rect, cards: &[Card]) {
    // The unused lines of the first and the last server leave the balancer at its top and bottom.
    let has_room = sheet.is_wide() && cards.iter().any(|it| it.line_count() > 0);
    let is_aside = |index: usize| {
        has_room && cards[index].line_count() == 0 && (index == 0 || index + 1 == cards.len())
    };
    let count =
        (0..cards.len()).filter(|it| !is_aside(*it)).map(|it| cards[it].drawn_lines()).sum();

    let mut next = 0;
    for (index, card) in cards.iter().enumerate() {
        for line in 0..card.drawn_lines() {
            let mut to = card.line_end(sheet, line);
            if let Some((from, share)) = card.cluster.swing(card.server, line, sheet.scene().time) {
                // Starting beside the dropped server would show requests that it no longer gets.
                let before = card.area.at(0.0, if from < index { 0.1 } else { 0.95 });
                to = before.moved(-balancer.width() * 0.2, 0.0).towards(to, share);
            }

            let path = if is_aside(index) {
                let shift = card.line_offset(line) * 0.103;
                let from = if index == 0 {
                    balancer.at(0.5 + shift, 0.0)
                } else {
                    balancer.at(0.5 - shift, 1.0)
                };
                let corner = xy(from.x, to.y);
                bezier_points([from, corner, corner.towards(to, 0.42), to], 24)
            } else if sheet.is_upright() {
                let from = balancer.at(0.56 - 0.44 * port(next, count), 1.0);
                let corner = xy(from.x, to.y);
                [vec![from], bezier_points([corner.moved(0.0, -30.0), corner, corner, to], 8)]
                    .concat()
            } else {
                let level = xy(to.x.min(card.area.left - 10.0), to.y);
                [s_curve(balancer.at(1.0, port(next, count)), level, false, 24), vec![to]].concat()
            };
            card.draw_line(sheet, &path, line);
            next += usize::from(!is_aside(index));
        }
    }
}

impl Cluster {
    /// For a line that is swinging to `server`, returns the index of the server that it left, and its progress from 0 to 1.
    pub fn swing(&self, server: &Server, line: usize, now: Time) -> Option<(usize, f64)> {
        let handover = self.handover?;
        let before = handover.loads[server_index(server.id)];
        let is_new =
            server.arriving > before && line as u64 * self.capacity >= before * SLOTS as u64;
        let share = now.since(handover.at).us() as f64 / 1e6 / SWING_SECONDS;
        // A line that swung past another server would seem to lead there.
        let is_adjacent = handover.from.abs_diff(server_index(server.id)) == 1;
        (is_new && is_adjacent && before > 0 && share < 1.0)
            .then_some((handover.from, share * share * (3.0 - 2.0 * share)))
    }
}

impl Card<'_> {
    /// Returns the number of lines that carry requests, or else of those that would carry the server's equal share.
    fn drawn_lines(&self) -> usize {
        let Cluster { sent, capacity, servers, .. } = self.cluster;
        match self.line_count() {
            0 => ((sent * SLOTS as u64).div_ceil(capacity * servers.len() as u64) as usize)
                .clamp(1, SLOTS),
            count => count,
        }
    }

    /// Returns a line's distance from the middle of its bundle, in lines.
    fn line_offset(&self, line: usize) -> f64 {
        line as f64 + 0.5 - self.drawn_lines() as f64 / 2.0
    }

    fn line_end(&self, sheet: &Sheet, line: usize) -> Point {
        if self.is_broken() {
            self.area.at(0.0, 0.5).moved(-3.0, self.line_offset(line) * sheet.pick(12.0, 7.0, 7.0))
        } else {
            self.slot(self.slot_of(line)).at(0.0, 0.5)
        }
    }

    fn draw_line(&self, sheet: &mut Sheet, path: &[Point], line: usize) {
        let colours =
            palette(if self.is_broken() { Tone::Bad } else { self.line_tone(self.slot_of(line)) });
        let id = self.server.id;
        let width = sheet.pick(3.0, 1.7, 1.3);
        sheet.keyed(
            Key(
                if self.line_count() > 0 { "stream" } else { "unused" },
                u64::from(id.number()) << 8 | line as u64,
            ),
            |sheet| {
                if self.line_count() == 0 {
                    return sheet
                        .path(path, stroke(Paint::Line, sheet.pick(1.8, 1.2, 1.0)).dashed());
                }

                sheet.path(path, stroke(colours.line, width));
                let dots = sheet.pick(3, 2, 1);
                for dot in 0..dots {
                    let share = (sheet.seconds() * 0.8
                        + f64::from(dot) / f64::from(dots)
                        + line as f64 * sheet.pick(0.1, 0.17, 0.17))
                    .fract();
                    let at = point_along(path, 0.12 + 0.68 * share).0;
                    sheet.circle(at, width * 1.7, fill(colours.solid).edge(colours.line, 1.0));
                }
            },
        );

        if line == (self.drawn_lines() - 1) / 2 {
            // The dots stand for the requests, so single messages appear only while a node is selected.
            match sheet.selected_node() {
                Some(_) => sheet.lane((BALANCER, id), path, fill(Paint::None)),
                None => sheet.cut_mark((BALANCER, id), path),
            }
        }
    }
}
