//! Draws the links, the envelopes that travel along them, and the visibility timeouts.

use faultline_picture::{
    ClickAction, Key, Paint, Point, Rect, Sheet, Tone, bold, fill, point_along, s_curve, stroke, xy,
};
use faultline_sim::view::DeliveryOutcome;
use faultline_sim::{Condition, NodeId, tr};

use super::machines::blank_envelope;
use super::{Areas, Pipeline, WorkerFacts};
use crate::protocol::config::LATENCY;
use crate::protocol::message::{QUEUE, SHOP, WAREHOUSE, WORKERS};

const ENVELOPES_PER_LINK_MAX: usize = 8;

/// Returns the paths from the queue to a worker, and from there to the warehouse.
fn worker_paths(areas: &Areas, index: usize, is_upright: bool) -> [Vec<Point>; 2] {
    let worker = areas.workers[index];
    let side = [-1.0, 1.0][index];
    let (ends, gap) = if is_upright {
        (
            [
                (areas.queue.at(0.84 + 0.06 * side, 1.0), worker.at([0.72, 0.854][index], 0.0)),
                (worker.at(0.5, 1.0), areas.warehouse.at(0.5 + 0.1 * side, 0.0)),
            ],
            xy(0.0, 5.0),
        )
    } else {
        (
            [
                (areas.queue.at(1.0, 0.5 + 0.13 * side), worker.at(0.0, 0.5)),
                (worker.at(1.0, 0.5), areas.warehouse.at(0.0, 0.5 + 0.04 * side)),
            ],
            xy(5.0, 0.0),
        )
    };

    ends.map(|(from, to)| {
        // A straight end keeps the curve out of the arrowhead.
        let [tip, neck] = [-1.0, -2.8].map(|gaps| to.moved(gaps * gap.x, gaps * gap.y));
        [s_curve(from.moved(gap.x, gap.y), neck, is_upright, 24), vec![tip]].concat()
    })
}

fn draw_link(sheet: &mut Sheet, ends: (NodeId, NodeId), path: &[Point], paint: Paint) {
    let brush = stroke(paint, sheet.pick(3.4, 2.2, 2.2));
    sheet.link(ends, path, brush);
    if sheet.condition(ends.0) != Condition::Down && sheet.condition(ends.1) != Condition::Down {
        let direction =
            if sheet.is_upright() && ends.0 != SHOP { xy(0.0, 1.0) } else { xy(1.0, 0.0) };
        sheet.chevron(point_along(path, 1.0).0, direction, brush);
    }
}

impl Pipeline {
    pub(super) fn draw_routes(&self, sheet: &mut Sheet, areas: &Areas) {
        self.label_shared_order(sheet, areas);
        let entrance = areas.queue.at(0.0, 0.5).moved(-4.0, 0.0);
        let mut paths =
            vec![((SHOP, QUEUE), vec![xy(areas.shop.right + 4.0, entrance.y), entrance])];
        draw_link(sheet, (SHOP, QUEUE), &paths[0].1, Paint::Line);

        for (index, worker) in self.workers.iter().enumerate() {
            let [inbound, outbound] = worker_paths(areas, index, sheet.is_upright());
            let has_duplicated = self.duplicate_by(worker.id).is_some();
            let paint = match worker.job {
                _ if has_duplicated => Paint::Bad,
                Some(job) if self.is_troubled(job.letter) => Paint::Bad,
                Some(_) => Paint::Blue,
                None => Paint::Wire,
            };

            draw_link(sheet, (QUEUE, worker.id), &inbound, paint);
            draw_link(
                sheet,
                (worker.id, WAREHOUSE),
                &outbound,
                if has_duplicated { Paint::Bad } else { Paint::Wire },
            );

            let at = sheet.pick(
                [xy(786.0, 54.0), xy(786.0, 466.0)],
                [xy(330.0, 50.0), xy(336.0, 287.0)],
                [xy(110.0, 158.0), xy(312.0, 158.0)],
            );
            self.label_delivery(sheet, worker, at[index]);
            Self::draw_timeout(sheet, worker, &inbound);
            paths.extend([((QUEUE, worker.id), inbound), ((worker.id, WAREHOUSE), outbound)]);
        }

        paths.iter().for_each(|(ends, path)| self.draw_envelopes(sheet, *ends, path));
    }

    fn label_shared_order(&self, sheet: &mut Sheet, areas: &Areas) {
        let packed_twice = self
            .victim
            .filter(|it| WORKERS.iter().all(|worker| it.packers.contains(&Some(*worker))));
        let title = match (packed_twice, self.shared_order) {
            _ if sheet.is_upright() => return,
            (Some(order), _) => tr!("Both packed order {order}", order = order.number),
            (None, Some(order)) => tr!("Both hold order {order}"),
            (None, None) => return,
        };

        let at = areas.workers[0].union(&areas.workers[1]).centre();
        let style = sheet.title_style(Tone::Plain).centred().fit(areas.workers[0].width());
        sheet.caption(
            at,
            &title,
            style,
            (sheet.pick(tr!("Neither knows of the other"), "", ""), Tone::Quiet),
        );
    }

    fn label_delivery(&self, sheet: &mut Sheet, worker: &WorkerFacts, at: Point) {
        let duplicate =
            self.duplicate_by(worker.id).and_then(|it| Some((it.number, it.redelivery?)));
        let (title, delay, paint) = match (duplicate, worker.job.map(|job| job.letter)) {
            (Some((order, again)), _) if again.to == worker.id => {
                (tr!("Order {order} again"), Some(again.after), Paint::BadInk)
            }
            (Some((order, _)), _) => (tr!("Order {order}"), None, Paint::BadInk),
            _ if sheet.condition(worker.id) == Condition::Down => return,
            (None, Some(it)) if it.deliveries > 1 || self.is_troubled(it) => {
                let paint = if self.is_troubled(it) { Paint::BadInk } else { Paint::Blue };
                (tr!("Delivery {number}", number = it.deliveries), worker.redelivered_after, paint)
            }
            (None, _) => return,
        };

        let note =
            if sheet.is_wide() { delay.map(|span| tr!("after {span} without ACK")) } else { None };
        let style = bold(sheet.pick(16.0, 13.0, 13.0), paint).right();
        sheet.caption(at, &title, style, (&note.unwrap_or_default(), Tone::Quiet));
    }

    fn draw_timeout(sheet: &mut Sheet, worker: &WorkerFacts, path: &[Point]) {
        let Some((order, lease)) = worker.timeout else { return };
        let left = lease.until.since(sheet.scene().time).0 as f64;
        // The ring appears once the envelope has passed its place.
        if left + LATENCY.0 as f64 > lease.duration.0 as f64
            || sheet.condition(QUEUE) != Condition::Up
        {
            return;
        }

        let centre = point_along(path, sheet.pick(0.3, 0.25, 0.2)).0;
        let radius = sheet.pick(26.0, 9.0, 9.0);
        sheet.keyed(Key("timeout", worker.id.number().into()), |sheet| {
            sheet.circle(centre, radius, fill(Paint::Surface).edge(Paint::PaleSeen, 3.5));
            sheet.timer_arc(
                centre,
                radius,
                left / lease.duration.0 as f64,
                stroke(Paint::Seen, 3.5),
            );

            if sheet.is_wide() {
                let tenths = (left / 1e5).ceil() as u64;
                sheet.text(
                    centre.moved(0.0, 5.5),
                    &format!("{}.{} s", tenths / 10, tenths % 10),
                    bold(15.0, Paint::Seen).centred(),
                );

                let beside =
                    centre.moved(radius + 6.0, if worker.id == WORKERS[0] { 16.0 } else { 2.0 });
                let meaning = if worker.has_sent_ack
                    || worker.job.is_some_and(|it| it.letter.order == order)
                {
                    tr!("after a remaining time" => "until the visibility timeout").into()
                } else {
                    // Translators: follows a remaining time.
                    tr!("until order {order} times out")
                };

                sheet.text_if_free(beside, &meaning, bold(15.0, Paint::Seen));
            } else {
                let at = match path.last().filter(|_| !sheet.is_upright()) {
                    Some(end) => {
                        end.moved(-12.0, if worker.id == WORKERS[0] { -8.0 } else { 16.0 })
                    }
                    None => centre.moved(-radius - 5.0, 7.0),
                };
                sheet.text_if_free(at, tr!("visibility timeout"), bold(13.0, Paint::Seen).right());
            }
        });
    }

    /// Draws the orders that travel along a link. The sheet draws all other messages as dots.
    fn draw_envelopes(&self, sheet: &mut Sheet, ends: (NodeId, NodeId), path: &[Point]) {
        let scene = sheet.scene();
        let travelling = scene
            .messages
            .iter()
            .filter(|it| it.fate == DeliveryOutcome::Travelling)
            .map(|it| &it.message);

        for message in travelling.filter(|it| (it.from, it.to) == ends).take(ENVELOPES_PER_LINK_MAX)
        {
            let Some((_, order)) = self.in_transit.iter().find(|(id, _)| *id == message.id) else {
                continue;
            };

            let progress = scene.time.since(message.sent_at).0 as f64
                / message.arrives_at.since(message.sent_at).0.max(1) as f64;
            let key = Key("message", message.id.0);
            let width = sheet.pick(48.0, 32.0, 32.0);
            let area = Rect::from_centre_size(
                point_along(path, 0.1 + 0.8 * progress.min(1.0)).0,
                width,
                width * 0.78,
            );

            sheet.keyed(key, |sheet| {
                blank_envelope(
                    sheet,
                    area,
                    fill(Paint::PaleBlue).edge(Paint::Blue, 1.8),
                    Paint::Blue,
                );

                sheet.text_if_free(
                    area.at(0.5, 0.86),
                    &order.to_string(),
                    bold(width * 0.36, Paint::Blue).centred(),
                );
            });

            let label = tr!(
                "{kind} from {from} to {to}: order {order}",
                kind = faultline_kit::words::kind_name(message.kind),
                from = ends.0,
                to = ends.1
            );
            sheet.control(key, area, ClickAction::Message(message.id), &label);
        }
    }
}
