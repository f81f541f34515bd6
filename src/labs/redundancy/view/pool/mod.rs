//! Active-active: the lines from the balancer fill each server's slots, and the line beyond the limit fills its memory.

mod lines;

use faultline_picture::{Paint, Point, Rect, Sheet, Tone, bold, fill, palette, stroke, xy, xywh};
use faultline_sim::{tr, trn};

use super::{Cluster, Health, Server};
use crate::LAB;

/// Number of slots into which a server's limit is divided. One more slot takes the excess.
pub const SLOTS: usize = 5;
/// Number of dots in a full memory, unless it holds fewer requests.
const MEMORY_DOTS: u64 = 100;

/// A server and its place.
struct Card<'a> {
    server: &'a Server,
    cluster: &'a Cluster,
    area: Rect,
    /// The area below the title.
    body: Rect,
    /// Whether there is room for secondary labels.
    is_large: bool,
}

/// Returns where one of `count` lines meets a card, as a share of the card's side.
pub fn port(line: usize, count: usize) -> f64 {
    0.5 + (line as f64 + 0.5 - count as f64 / 2.0) * 0.78 / count.max(12) as f64
}

pub fn draw(sheet: &mut Sheet, balancer: Rect, cluster: &Cluster) {
    let column = sheet.pick(
        xywh(650.0, 4.0, 725.0, 528.0),
        xywh(296.0, 4.0, 340.0, 310.0),
        xywh(60.0, 116.0, 294.0, 324.0),
    );

    let cards = arrange(sheet, column, cluster);
    sheet.part(&["servers"], column, |sheet| {
        for card in &cards {
            sheet.node(card.server.id, card.area, |sheet| {
                if card.is_broken() { card.draw_broken(sheet) } else { card.draw_running(sheet) }
            });
        }
    });

    lines::draw(sheet, balancer, &cards);
}

/// Stacks the cards. A crashed server that the balancer has dropped leaves half of its room to the others.
fn arrange<'a>(sheet: &Sheet, column: Rect, cluster: &'a Cluster) -> Vec<Card<'a>> {
    let count = cluster.servers.len();
    let gap = sheet.pick(14.0, 7.0, 7.0);
    let weight = |it: &Server| {
        if count <= 4 && !it.is_used && matches!(it.health, Health::Crashed { .. }) {
            0.533
        } else {
            1.0
        }
    };

    let unit = (column.height() + gap) / cluster.servers.iter().map(weight).sum::<f64>();
    let mut top = column.top;
    let card = |server| {
        let area = xywh(column.left, top, column.width(), unit * weight(server) - gap);
        top = area.bottom + gap;
        let is_large = sheet.is_wide() && area.height() > 140.0;
        let (header, footer) =
            if is_large { (52.0, 10.0) } else { (sheet.pick(35.0, 24.0, 24.0), 5.0) };
        let body = Rect {
            top: area.top + header,
            bottom: area.bottom - footer,
            ..area.inset(sheet.pick(22.0, 14.0, 14.0))
        };
        Card { server, cluster, area, body, is_large }
    };

    cluster.servers.iter().map(card).collect()
}

impl Card<'_> {
    fn is_broken(&self) -> bool {
        matches!(self.server.health, Health::Crashed { .. } | Health::OutOfMemory)
    }

    /// Returns the number of slots that a rate fills.
    fn slots_for(&self, rate: u64) -> f64 {
        (rate * SLOTS as u64) as f64 / self.server.limit as f64
    }

    fn line_count(&self) -> usize {
        let is_alone = self.cluster.used_count() == 1 && self.cluster.servers.len() <= 3;
        (self.server.arriving as usize * SLOTS)
            .div_ceil(self.cluster.capacity as usize)
            .min((SLOTS + 1) * if is_alone { 2 } else { 1 })
    }

    /// Returns the slot at which a line ends. At half speed, the same lines fill more slots.
    fn slot_of(&self, line: usize) -> usize {
        let line = line.min(SLOTS);
        let count = self.line_count().min(SLOTS + 1);
        let filled = (self.slots_for(self.server.arriving).ceil() as usize).min(SLOTS + 1);
        ((line + 1) * filled).checked_div(count).map_or(line, |end| end - 1)
    }

    /// Returns whether a line carries only requests that a dropped server would otherwise get.
    fn is_inherited(&self, line: usize) -> bool {
        (line * self.cluster.servers.len()) as f64
            >= self.slots_for(self.server.arriving) * self.cluster.used_count() as f64
    }

    fn line_tone(&self, line: usize) -> Tone {
        if line == SLOTS || self.is_inherited(line) { Tone::Doubt } else { Tone::Special }
    }

    fn slot(&self, index: usize) -> Rect {
        let pitch = self.body.height() / 6.45;
        let row = index as f64 + if index == SLOTS { 0.62 } else { 0.0 };
        xywh(self.body.left, self.body.top + row * pitch, self.body.width() * 0.19, pitch * 0.82)
    }

    fn draw_broken(&self, sheet: &mut Sheet) {
        let area = self.area;
        let name = LAB.node_name(self.server.id);
        sheet.rect(area, sheet.pick(20.0, 14.0, 14.0), fill(Paint::PaleBad).edge(Paint::Bad, 1.6));

        let radius = (area.height() * 0.36).min(sheet.pick(40.0, 20.0, 18.0));
        let centre = area.at(0.1, 0.5);
        sheet.cracked_disc(centre, radius);

        let title = match self.server.health {
            Health::Crashed { seconds_ago: 0 } => tr!("{name} has crashed"),
            Health::Crashed { seconds_ago } => tr!("{name} crashed {seconds_ago} s ago"),
            _ => tr!("{name} ran out of memory"),
        };

        let share = self.cluster.servers.iter().map(|it| it.load).sum::<u64>()
            / self.cluster.servers.len() as u64;
        // A server had the equal share only if it left a full pool.
        let had_share = self.cluster.used_count() + 1 == self.cluster.servers.len()
            && self.cluster.entrance_trouble.is_none()
            && self
                .cluster
                .handover
                .is_some_and(|it| it.loads[it.from].abs_diff(share) * 10 <= share);

        let note = match self.server.load {
            _ if self.server.health == Health::OutOfMemory => {
                tr!("Its queue overflowed; it restarts").into()
            }
            0 if self.server.seconds_since_overflow.is_some() => self.memory_note(),
            0 if !had_share
                || share == 0
                || self.cluster.servers.iter().any(|it| it.is_used && it.load == 0) =>
            {
                tr!("It gets no requests").into()
            }
            0 if sheet.is_wide()
                && (self.cluster.used_count(), self.cluster.servers.len()) == (2, 3) =>
            {
                trn!(
                    share,
                    "Its {share} requests per second now go to the other two",
                    "Its {share} requests per second now go to the other two"
                )
            }
            0 if sheet.is_wide() => {
                trn!(
                    share,
                    "Its {share} requests per second now go to the rest of the pool",
                    "Its {share} requests per second now go to the rest of the pool"
                )
            }
            0 => tr!("Its {share} requests/s go to the rest"),
            _ if self.cluster.entrance_trouble.is_some() => String::new(),
            load => tr!("It is still sent {load} requests/s"),
        };

        sheet.caption(
            area.at(0.185, 0.5).moved(0.0, -5.0),
            &title,
            sheet.title_style(Tone::Bad),
            (&note, Tone::Quiet),
        );
    }

    fn draw_running(&self, sheet: &mut Sheet) {
        let server = self.server;
        let body = self.body;
        let rate = self.server.arriving;
        let is_healthy = server.health == Health::Working;
        sheet.card(self.area, if is_healthy { Tone::Plain } else { Tone::Bad });

        let y = body.top - if self.is_large { 15.0 } else { 6.0 };
        let name =
            sheet.text(xy(body.left, y), &LAB.node_name(server.id), sheet.title_style(Tone::Plain));

        // Beside the answers of the last second, a newer rate would suggest that requests vanish.
        let is_new_rate = self.is_large
            && rate > 0
            && (rate.abs_diff(server.received) > 1 || self.cluster.entrance_trouble.is_some());
        let contradicts_lines = (rate > server.limit) != (server.received > server.limit)
            || rate > server.limit.max(server.received * 5 / 4);
        let note = match (is_healthy, sheet.is_wide()) {
            (true, _) if is_new_rate && contradicts_lines => String::new(),
            // Translators: The number of requests that a server received in the last second.
            (true, _) if is_new_rate => tr!("got {count} in 1 s", count = server.received),
            (true, true) => tr!("gets {rate} per second"),
            (true, false) => tr!("gets {rate}/s"),
            (false, true) if !is_new_rate && server.health == Health::HalfSpeed => {
                tr!("{health}, gets {rate}/s", health = server.health.label())
            }
            (false, _) => server.health.label().into(),
        };

        let tone = if is_healthy && rate <= server.limit { Tone::Quiet } else { Tone::Bad };
        let note = sheet.text(
            xy(name.right + sheet.pick(12.0, 8.0, 8.0), y),
            &note,
            sheet.note_style(tone),
        );

        let memory = Rect {
            left: body.at(sheet.pick(0.425, 0.5, 0.53), 0.0).x,
            right: body.at(0.98, 0.0).x,
            ..body
        };

        self.draw_slots(sheet);
        // A delayed server falls behind far below its limit.
        if !server.is_slow {
            self.draw_limit(sheet, memory.left, is_new_rate);
        }
        self.draw_memory(sheet, memory, xy((memory.left + 4.0).max(note.right + 12.0), y));
    }

    fn draw_slots(&self, sheet: &mut Sheet) {
        let dropped: Vec<&Server> = self.cluster.servers.iter().filter(|it| !it.is_used).collect();
        let filled = self.slots_for(self.server.accepted());

        for index in 0..=SLOTS {
            let slot = self.slot(index);
            let share = (filled - index as f64).min(1.0);
            let radius = slot.height() * 0.35;
            sheet.rect(
                slot,
                radius,
                if index < SLOTS || share > 0.0 {
                    fill(Paint::Sunken)
                } else {
                    stroke(Paint::Wire, 1.0).dashed()
                },
            );

            if share > 0.0 {
                sheet.rect(
                    Rect { right: slot.at(share, 0.0).x, ..slot },
                    radius,
                    fill(palette(self.line_tone(index)).solid),
                );
            }

            if let [source] = dropped[..]
                && sheet.is_wide()
                && slot.height() > 16.0
                && share == 1.0
                && self.is_inherited(index)
            {
                sheet.text_in(
                    slot,
                    &tr!("from {server}", server = LAB.node_in_sentence(source.id)),
                    bold(13.0, Paint::OnBright),
                );
            }
        }
    }

    /// Draws the limit, what is answered within it, and the excess that flows into the memory.
    fn draw_limit(&self, sheet: &mut Sheet, memory_left: f64, is_new_rate: bool) {
        let server = self.server;
        let within = self.slot(0).union(&self.slot(SLOTS - 1));
        let beyond = self.slot(SLOTS);
        let y = (within.bottom + beyond.top) / 2.0;
        let x = within.right + sheet.pick(8.0, 5.0, 5.0);
        let width = if self.is_large { 3.0 } else { 1.6 };

        sheet.path(&[xy(within.left - (x - within.right), y), xy(x, y)], stroke(Paint::Ink, width));
        let limit = server.limit;
        let excess = server.excess();
        let omits_number = self.is_large && server.answered == limit;
        let label = if omits_number { tr!("Limit").into() } else { tr!("Limit {limit}") };
        let baseline = (y + 5.0).min(beyond.centre().y - 5.0);

        sheet.text(xy(x + 5.0, baseline), &label, bold(sheet.pick(14.0, 12.0, 12.0), Paint::Ink));
        // A number that is capped by the length of the queue is not a rate.
        let is_capped =
            server.is_answered_a_rate && (server.load + 1..limit).contains(&server.answered);

        // The first answers after an outage are no rate either, and may come too late.
        let is_resuming = is_new_rate && self.cluster.service.failed && 2 * server.answered < limit;
        if self.is_large && !is_capped && !is_resuming {
            let bracket = [
                xy(x, within.top),
                xy(x + 8.0, within.top),
                xy(x + 8.0, within.bottom - 5.0),
                xy(x, within.bottom - 5.0),
            ];

            sheet.path(&bracket, stroke(Paint::GoodInk, 2.0));
            sheet.caption(
                xy(x + 20.0, within.centre().y - 8.0),
                &format!(
                    "{}{}",
                    server.answered,
                    if server.is_answered_a_rate { "/s" } else { "" }
                ),
                bold(26.0, Paint::GoodInk),
                (tr!("answered"), Tone::Quiet),
            );
        }

        if excess > 0 {
            sheet.arrow(
                &[x, memory_left - sheet.pick(8.0, 5.0, 5.0)].map(|x| xy(x, beyond.centre().y)),
                stroke(Paint::DoubtLine, width),
            );

            let at = xy(
                memory_left - sheet.pick(22.0, 16.0, 16.0),
                baseline - sheet.pick(0.0, 18.0, 18.0),
            );
            if !is_new_rate && at.y > self.body.top + 12.0 {
                sheet.text_if_free(
                    at,
                    &format!("+{excess}/s"),
                    bold(sheet.pick(16.0, 14.0, 14.0), Paint::DoubtInk).right(),
                );
            }
        }
    }

    fn memory_note(&self) -> String {
        match self.server.seconds_since_overflow {
            Some(seconds) => tr!("Out of memory {seconds} s ago"),
            // Translators: The server crashes if more requests than this wait.
            None => tr!("Crashes if over {capacity} wait", capacity = self.cluster.capacity),
        }
    }

    fn draw_memory(&self, sheet: &mut Sheet, area: Rect, title: Point) {
        let queued = self.server.queued;
        let capacity = self.cluster.capacity;
        let tone = if queued * 4 > capacity { Tone::Doubt } else { Tone::Quiet };
        let corner = xy(self.body.right, title.y);

        let style = bold(sheet.pick(18.0, 13.0, 13.0), palette(tone).text);
        if sheet.is_wide() {
            // A slow server may not have read the requests that wait for it.
            if queued > 0 || self.server.health != Health::Slow {
                sheet.text(
                    title,
                    &trn!(queued, "1 waits in memory", "{queued} wait in memory"),
                    style,
                );
            }

            sheet.text(
                corner,
                &self.memory_note(),
                sheet.note_style(if tone == Tone::Doubt { Tone::Bad } else { tone }).right(),
            );
        } else if !sheet.text_if_free(corner, &tr!("Memory: {queued}/{capacity}"), style.right()) {
            sheet.text(corner, &format!("{queued}/{capacity}"), style.right());
        }

        sheet.rect(area, sheet.pick(14.0, 6.0, 6.0), fill(Paint::Sunken));
        sheet.rect(Rect { left: self.body.at(0.987, 0.0).x, ..self.body }, 4.0, fill(Paint::Bad));
        let count = capacity.min(MEMORY_DOTS);
        let tray = area.inset(sheet.pick(7.0, 2.0, 2.0));
        let rows = if self.is_large { 5 } else { tray.grid_for(count as usize).1 };
        let columns = (count as usize).div_ceil(rows);

        let radius = (tray.width() / columns as f64).min(tray.height() / rows as f64) * 0.43;
        let dot = |index: usize| {
            Rect::around(
                tray.cell((rows - 1 - index % rows) * columns + index / rows, (columns, rows), 0.0)
                    .centre(),
                radius,
            )
        };

        let dots: Vec<Rect> = (0..count as usize).map(dot).collect();
        let (full, free) = dots.split_at((queued * count / capacity).min(count) as usize);
        let is_filling = self.is_large && tone == Tone::Doubt;
        sheet.rects(
            free,
            radius,
            if is_filling { stroke(Paint::Line, 1.0).dashed() } else { stroke(Paint::Wire, 1.0) },
        );
        sheet.rects(full, radius, fill(Paint::Doubt).edge(Paint::DoubtLine, radius * 0.14));
    }
}
