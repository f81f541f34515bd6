//! The facts of the lab's picture: orders travel from the shop through the queue and a worker to the warehouse.

mod actions;
pub mod headlines;
mod machines;
mod parcels;
mod routes;

use faultline_picture::{Rect, Sheet, Subject, xywh};
use faultline_sim::{MsgId, NodeId, RequestLog, Span, Time, World, tr};

pub use actions::suggested_actions;

use crate::LAB;
use crate::protocol::config::{Ordering, WriteMode};
use crate::protocol::message::{Letter, QUEUE, SHOP, WAREHOUSE, WORKERS};
use crate::protocol::node::Node;
use crate::protocol::queue::Lease;
use crate::protocol::worker::Job;
use crate::spec::orders::{DEADLINE, ORDERS_SHOWN, Order, Orders, Status};
use crate::spec::state::{disk, job, unpublished};
use crate::spec::{QueueSpec, is_ack_in_flight, shared_order};

struct Areas {
    shop: Rect,
    queue: Rect,
    workers: [Rect; 2],
    warehouse: Rect,
}

const WIDE: Areas = Areas {
    shop: xywh(6.0, 98.0, 208.0, 304.0),
    queue: xywh(270.0, 204.0, 416.0, 124.0),
    workers: [xywh(808.0, 10.0, 208.0, 184.0), xywh(808.0, 342.0, 208.0, 184.0)],
    warehouse: xywh(1_106.0, 10.0, 264.0, 516.0),
};
const COMPACT: Areas = Areas {
    shop: xywh(6.0, 106.0, 80.0, 106.0),
    queue: xywh(106.0, 106.0, 196.0, 106.0),
    workers: [xywh(340.0, 10.0, 134.0, 116.0), xywh(340.0, 194.0, 134.0, 116.0)],
    warehouse: xywh(504.0, 10.0, 130.0, 300.0),
};
const UPRIGHT: Areas = Areas {
    shop: xywh(6.0, 8.0, 80.0, 102.0),
    queue: xywh(106.0, 8.0, 246.0, 102.0),
    workers: [xywh(6.0, 166.0, 168.0, 108.0), xywh(184.0, 166.0, 168.0, 108.0)],
    warehouse: xywh(6.0, 308.0, 346.0, 130.0),
};

/// How long a worker's card mentions a pause that has ended.
const PAUSE_SHOWN: Span = Span::from_secs(4);

#[derive(PartialEq)]
pub struct Pipeline {
    now: Time,
    publish: WriteMode,
    ordering: Ordering,
    delivery_limit: u64,
    deduplicates: bool,
    saved_order: u64,
    unpublished: Vec<u64>,
    /// Whether the oldest unpublished order, or else the next one, is in the outbox.
    uses_outbox: bool,
    waiting: Vec<Letter>,
    hidden: Vec<Letter>,
    dead: Vec<Letter>,
    workers: [WorkerFacts; 2],
    shared_order: Option<u64>,
    /// The messages in flight that carry an order.
    in_transit: Vec<(MsgId, u64)>,
    rows: Vec<Order>,
    /// The harmed order that the warehouse shows enlarged.
    victim: Option<Order>,
}

#[derive(PartialEq)]
struct WorkerFacts {
    id: NodeId,
    /// The current job, or the one that a crash ended, until that order is taken over or long settled.
    job: Option<Job>,
    froze_for: Option<Span>,
    /// The order in hand, or else the latest, that awaits this worker's acknowledgement, and its lease in world time.
    timeout: Option<(u64, Lease)>,
    /// Whether that acknowledgement is in flight.
    has_sent_ack: bool,
    /// The acknowledgement of that order, or else of the job.
    ack: Option<Ack>,
    reaches_warehouse: bool,
    /// The time between the previous delivery of the job's message and this one, if the timeout explains it.
    redelivered_after: Option<Span>,
}

#[derive(Clone, Copy, PartialEq)]
enum Ack {
    NotSent,
    Sent,
    Lost,
}

impl WorkerFacts {
    fn new(index: usize, rows: &[Order], spec: &QueueSpec, world: &World<Node>) -> WorkerFacts {
        let id = WORKERS[index];
        let job = world.nodes().find(|(node, ..)| *node == id).and_then(|(.., node)| node.job());
        let is_relevant = |it: &Order| {
            it.delivery.is_some_and(|(_, to, _)| to == id)
                && (it.parcels == 0 || it.is_recent(world.now()) && rows.contains(it))
        };
        let job = job.filter(|it| {
            world.node(id).is_some() || spec.orders.get(it.letter.order).is_some_and(is_relevant)
        });

        let delivery = job.and_then(|it| spec.orders.get(it.letter.order)?.delivery);
        let froze_for = spec.pauses[index].and_then(|(start, end)| {
            let end = end.filter(|end| world.now().since(*end) < PAUSE_SHOWN)?;
            let has_moved_on = delivery.is_some_and(|(_, to, at)| to == id && at > end);
            (!has_moved_on || rows.iter().any(|it| it.parcels > 1)).then(|| end.since(start))
        });

        let redelivery = job
            .filter(|it| it.letter.deliveries > 1)
            .and_then(|it| spec.orders.get(it.letter.order)?.redelivery);
        let clock = world.clock(QUEUE).unwrap_or(world.now());
        let timeout = (disk(world, QUEUE).queue.entries.iter())
            .filter_map(|it| Some((it.letter.order, it.lease.filter(|lease| lease.worker == id)?)))
            .max_by_key(|(order, lease)| {
                (job.is_some_and(|it| it.letter.order == *order), lease.until)
            })
            .map(|(order, it)| (order, Lease { until: world.now() + it.until.since(clock), ..it }));

        let has_sent_ack = timeout.is_some_and(|(order, _)| is_ack_in_flight(world, order));
        let awaited = timeout.and_then(|(order, _)| spec.orders.get(order));
        let ack = match job {
            _ if has_sent_ack => Some(Ack::Sent),
            _ if awaited.is_some_and(|it| it.is_acknowledged) => Some(Ack::Lost),
            Some(job) if job.is_acknowledged => Some(Ack::Sent),
            _ => job.map(|_| Ack::NotSent),
        };

        WorkerFacts {
            id,
            job,
            froze_for,
            timeout,
            has_sent_ack,
            ack,
            reaches_warehouse: world.reaches(id, WAREHOUSE),
            redelivered_after: redelivery
                .filter(|it| it.to == id && it.after <= world.config().visibility)
                .map(|it| it.after),
        }
    }
}

fn victim(orders: &Orders, now: Time, has_failed: bool) -> Option<&Order> {
    let is_harmed = |it: &Order| it.status.is_damage() || it.status == Status::DeadLetter;
    orders
        .latest(&|it| it.is_recent(now) && it.status.is_damage())
        .or_else(|| orders.latest(&|it| it.is_recent(now) && is_harmed(it)))
        .or_else(|| orders.all.iter().find(|it| it.has_waited(DEADLINE, now)))
        .or_else(|| orders.latest(&|it| has_failed && (is_harmed(it) || it.status == Status::Late)))
}

/// Returns the victim, and the orders around the newest parcel.
fn rows(all: &[Order], victim: Option<Order>) -> Vec<Order> {
    let shipped = all.iter().rposition(|it| it.parcels > 0).map_or(0, |index| index + 1);
    let (end, count) = match all.iter().position(|it| Some(*it) == victim) {
        Some(index) => (shipped.max(index + 3).max(ORDERS_SHOWN - 1), ORDERS_SHOWN - 2),
        None => ((shipped + 3).max(ORDERS_SHOWN), ORDERS_SHOWN),
    };
    let mut rows: Vec<Order> =
        all.iter().take(end).copied().filter(|it| Some(*it) != victim).collect();

    rows.drain(..rows.len().saturating_sub(count));
    if let Some(victim) = victim {
        rows.insert(rows.partition_point(|it| it.number < victim.number), victim);
    }
    rows
}

impl Pipeline {
    pub fn new(spec: &QueueSpec, world: &World<Node>, log: &RequestLog) -> Pipeline {
        let now = world.now();
        let config = world.config();
        let shop = disk(world, SHOP);
        let queue = &disk(world, QUEUE).queue;
        let victim = victim(&spec.orders, now, log.present_service().failed).copied();
        let unpublished = unpublished(world);
        let mut rows = rows(&spec.orders.all, victim);

        // Without its row, an old order would seem not to have been shipped while a worker holds it, or just after the
        // warehouse has ignored its repeat.
        let held = WORKERS.iter().filter_map(|it| Some(job(world, *it)?.letter.order));
        let repeated = spec.orders.latest(&|it| it.is_deduplicated && it.is_recent(now));
        let oldest = held.chain(repeated.map(|it| it.number)).min();
        if let Some(first) = rows.first_mut().filter(|it| it.status == Status::Shipped) {
            *first = *oldest.and_then(|it| spec.orders.get(it.min(first.number))).unwrap_or(first);
        }

        Pipeline {
            now,
            publish: config.publish,
            ordering: config.ordering,
            delivery_limit: config.deliveries,
            deduplicates: config.dedupe,
            saved_order: shop.saved_order,
            uses_outbox: unpublished
                .first()
                .map_or(config.publish == WriteMode::Outbox, |it| shop.outbox.contains(it)),
            unpublished,
            waiting: queue
                .entries
                .iter()
                .filter(|it| it.lease.is_none())
                .map(|it| it.letter)
                .collect(),
            hidden: queue
                .entries
                .iter()
                .filter(|it| it.lease.is_some())
                .map(|it| it.letter)
                .collect(),
            dead: queue.dead.clone(),
            workers: [0, 1].map(|index| WorkerFacts::new(index, &rows, spec, world)),
            shared_order: shared_order(world),
            in_transit: world
                .flights()
                .filter_map(|(flight, msg)| Some((flight.id, msg.carried_order()?)))
                .collect(),
            rows,
            victim,
        }
    }

    /// Returns the victim, if it has several parcels and this worker packed one.
    fn duplicate_by(&self, worker: NodeId) -> Option<Order> {
        self.victim.filter(|it| it.parcels > 1 && it.packers.contains(&Some(worker)))
    }

    fn is_troubled(&self, letter: Letter) -> bool {
        letter.is_poison
            || self.shared_order == Some(letter.order)
            || self.victim.is_some_and(|it| it.number == letter.order)
                && !self.waiting.iter().chain(&self.hidden).any(|it| it.is_poison)
    }
}

impl Subject for Pipeline {
    fn draw(&self, sheet: &mut Sheet) {
        let areas = sheet.pick(&WIDE, &COMPACT, &UPRIGHT);
        self.draw_shop(sheet, areas.shop);
        self.draw_queue(sheet, areas.queue);
        if sheet.shows("dead-letters") {
            self.draw_dead_letters(sheet, areas.queue);
        }
        for (worker, area) in self.workers.iter().zip(areas.workers) {
            self.draw_worker(sheet, worker, area);
        }
        self.draw_warehouse(sheet, areas.warehouse);
        self.draw_routes(sheet, areas);
    }

    fn table(&self) -> Vec<(String, String)> {
        let counts = [
            (tr!("Orders pending at the shop"), self.unpublished.len()),
            (tr!("Waiting messages"), self.waiting.len()),
            (tr!("Hidden messages"), self.hidden.len()),
            (tr!("Dead letters"), self.dead.len()),
        ];

        let mut table: Vec<_> = counts.map(|(name, count)| (name.into(), count.to_string())).into();
        for worker in &self.workers {
            let state = worker.job.map_or(tr!("No order").into(), |it| {
                tr!("Took order {order}", order = it.letter.order)
            });
            table.push((LAB.node_name(worker.id), state));
        }

        table.extend(
            self.rows
                .iter()
                .map(|it| (tr!("Order {order}", order = it.number), self.describe(it).0)),
        );
        table
    }
}

#[cfg(test)]
mod tests {
    use faultline_testkit::drawn::Drawn;

    use super::*;

    #[test]
    fn a_crashed_worker_does_not_keep_an_order_that_shipped_long_ago() {
        let shows_job = |end| {
            let drawn = Drawn::after(&format!("lab queue; 3500ms crash w1; {end}s stop"));
            drawn.subject::<Pipeline>().workers[0].job.is_some()
        };
        assert_eq!([5, 15].map(shows_job), [true, false]);
    }

    #[test]
    fn envelopes_that_do_not_fit_are_counted() {
        let drawn = Drawn::after(
            "lab queue seed=6384; 1637ms crash d1; 3523ms partition w1 | s1 q1 w2 d1; 4724ms heal all; 5788ms stop",
        );
        assert!(drawn.texts().any(|it| it == "+2"));
    }
}
