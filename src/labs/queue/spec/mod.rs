//! The observer of a run, which checks that each confirmed order gets exactly one parcel.
//!
//! A request lasts from the confirmation to the parcel. A dead letter is refused, and a lost order or an extra parcel
//! is wrong.

pub mod orders;
mod readings;
pub mod state;

use faultline_kit::Definition;
use faultline_sim::stage::{Drawing, Stage};
use faultline_sim::{
    Audience, Belief, Broken, Claim, Condition, NodeId, Outcome, Phrase, Request, RequestLog, Span,
    Spec, Time, World, phrase,
};

use crate::protocol::config::{Ack, WriteMode};
use crate::protocol::message::{Msg, QUEUE, SHOP, WAREHOUSE, WORKERS};
use crate::protocol::node::Node;
use crate::view::{self, headlines};
use orders::{Change, DEADLINE, Orders, Status};
pub use readings::READINGS;
use state::{disk, job, unpublished};

pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: "at-least-once",
        means: "No confirmed order is lost, unless the shop saves first or workers acknowledge early.",
    },
    Definition {
        name: "at-most-once",
        means: "With deduplication, no order gets a second parcel, even if its message is delivered twice.",
    },
];

#[derive(Clone, Default)]
pub struct QueueSpec {
    pub orders: Orders,
    /// The start and the end of each worker's latest pause.
    pub pauses: [Option<(Time, Option<Time>)>; 2],
    /// The shipped orders that are not counted yet, because a second parcel would count their customers again.
    uncounted: Vec<u64>,
    lost: u64,
    duplicated: u64,
    unordered: u64,
    pub has_missed_good_order: bool,
    /// Whether the settings have allowed a loss at any time.
    has_allowed_loss: bool,
}

pub fn is_up(world: &World<Node>, node: NodeId) -> bool {
    world.condition(node) == Some(Condition::Up)
}

/// Returns an order that is hidden and unacknowledged because its worker has stopped, and that worker.
pub fn stranded_order(orders: &Orders, world: &World<Node>) -> Option<(u64, NodeId)> {
    (disk(world, QUEUE).queue.entries.iter())
        .filter(|it| orders.get(it.letter.order).is_some_and(|it| !it.is_released))
        .filter_map(|it| Some((it.letter.order, it.lease?.worker)))
        .find(|(order, worker)| !is_up(world, *worker) && !is_ack_in_flight(world, *order))
}

pub fn is_ack_in_flight(world: &World<Node>, order: u64) -> bool {
    world.flights().any(|(_, msg)| matches!(msg, Msg::Ack(it) if it.order == order))
}

/// Returns whether stopped nodes or cut links block every path from the shop to the warehouse.
pub fn is_path_blocked(world: &World<Node>) -> bool {
    let is_blocked = |from, to| {
        world.is_cut(from, to) || world.nodes().any(|(id, it, _)| id == to && it != Condition::Up)
    };
    is_blocked(SHOP, QUEUE)
        || WORKERS.iter().all(|it| is_blocked(QUEUE, *it) || is_blocked(*it, WAREHOUSE))
}

/// Returns the order that both workers hold.
pub fn shared_order(world: &World<Node>) -> Option<u64> {
    let [first, second] = WORKERS.map(|worker| job(world, worker).map(|it| it.letter.order));
    if first == second { first } else { None }
}

fn allows_loss(world: &World<Node>) -> bool {
    world.config().publish == WriteMode::SaveFirst || world.config().ack == Ack::Before
}

impl QueueSpec {
    fn observe_pauses(&mut self, world: &World<Node>) {
        for (pause, worker) in self.pauses.iter_mut().zip(WORKERS) {
            *pause = match (*pause, world.condition(worker) == Some(Condition::Paused)) {
                _ if world.node(worker).is_none() => None,
                (Some((start, None)), false) => Some((start, Some(world.now()))),
                (None | Some((_, Some(_))), true) => Some((world.now(), None)),
                (unchanged, _) => unchanged,
            };
        }
    }

    fn count_settled_orders(&mut self, log: &mut RequestLog) {
        self.uncounted.retain(|&order| match self.orders.get(order) {
            Some(it) if it.status.is_damage() => false,
            Some(it) if it.may_repeat => true,
            _ => {
                log.send(Request::new(order, DEADLINE));
                log.answer(order, Outcome::Correct);
                false
            }
        });
    }

    /// Describes all damage so far, of which `order` is the latest.
    fn describe_damage(&self, order: u64) -> Phrase {
        match (self.lost, self.duplicated, self.unordered) {
            (1, 0, 0) => phrase!("order {order} is lost"),
            (count, 0, 0) => phrase!([count] "{count} order is lost", "{count} orders are lost"),
            (0, 1, 0) => phrase!("order {order} was shipped more than once"),
            (0, count, 0) => phrase!(
                [count]
                "{count} order was shipped more than once",
                "{count} orders were shipped more than once"
            ),
            (0, 0, 1) => phrase!("parcel {order} has no order"),
            (0, 0, count) => {
                phrase!([count] "{count} parcel has no order", "{count} parcels have no order")
            }
            _ => phrase!("the parcels do not match the orders"),
        }
    }
}

impl Spec<Node> for QueueSpec {
    fn new(_: &World<Node>) -> QueueSpec {
        QueueSpec::default()
    }

    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        self.orders.observe(world);
        self.observe_pauses(world);
        self.has_allowed_loss |= allows_loss(world);
        self.has_missed_good_order |= self.orders.all.iter().filter(|it| !it.is_poison).any(|it| {
            matches!(it.status, Status::Late | Status::Lost | Status::DeadLetter)
                || it.has_waited(DEADLINE, world.now())
        });

        self.orders.changes.iter().try_for_each(|(order, change)| match change {
            Change::Became(Status::Lost) if !self.has_allowed_loss => {
                Err(Broken { invariant: "at-least-once", why: phrase!("order {order} is lost") })
            }
            Change::Became(Status::Duplicated) if world.config().dedupe => Err(Broken {
                invariant: "at-most-once",
                why: phrase!("order {order} has two parcels"),
            }),
            _ => Ok(()),
        })
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        let patience = Span(2 * world.config().round_trip().0);
        let errors = [
            (is_path_blocked(world), phrase!("no new order can be shipped")),
            (shared_order(world).is_some(), phrase!("two workers hold one order")),
            (stranded_order(&self.orders, world).is_some(), phrase!("a message is stuck")),
            (
                disk(world, QUEUE).queue.entries.iter().any(|it| it.letter.is_poison),
                phrase!("an order cannot be packed"),
            ),
            (!is_up(world, SHOP), phrase!("the shop takes no orders")),
            (unpublished(world).len() > 1, phrase!("publishing is not acknowledged")),
            (
                self.orders.all.iter().any(|it| it.has_waited(patience, world.now())),
                phrase!("shipping is delayed"),
            ),
        ];

        errors.into_iter().find(|(applies, _)| *applies).map(|(_, text)| text)
    }

    fn latent_error(&self, world: &World<Node>) -> Option<Phrase> {
        let mut hidden = disk(world, QUEUE).queue.entries.iter().filter(|it| it.lease.is_some());
        let is_kept = hidden.any(|entry| {
            let order = self.orders.get(entry.letter.order);
            order.is_some_and(|it| {
                it.parcels > 0 && it.is_released && !is_ack_in_flight(world, it.number)
            })
        });
        is_kept.then(|| phrase!("the queue keeps an order that has shipped"))
    }

    fn audience(&self, _: &World<Node>) -> Audience {
        Audience::Crowd("requests of the last second")
    }

    fn record(&mut self, _: &World<Node>, log: &mut RequestLog) {
        for &(order, change) in &self.orders.changes {
            let Change::Became(status) = change else {
                if self
                    .orders
                    .get(order)
                    .is_some_and(|it| !it.status.is_damage() || it.parcels == 0)
                {
                    log.send(Request::new(order, DEADLINE));
                }
                continue;
            };

            match status {
                Status::Open => {}
                Status::Shipped if self.orders.get(order).is_some_and(|it| it.may_repeat) => {
                    log.withdraw(order);
                    self.uncounted.push(order);
                }
                Status::Shipped | Status::Late => log.answer(order, Outcome::Correct),
                Status::DeadLetter => log.answer(order, Outcome::Refused),
                Status::Lost => self.lost += 1,
                Status::Duplicated => self.duplicated += 1,
                Status::Unordered => self.unordered += 1,
            }

            if status.is_damage() {
                let before = log.history().totals();
                log.answer(order, Outcome::Wrong);
                // The order's request may have ended already, or never have begun.
                if log.history().totals() == before {
                    log.send(Request::new(order, DEADLINE));
                    log.answer(order, Outcome::Wrong);
                }
                log.report_damage(self.describe_damage(order));
            }
        }

        self.count_settled_orders(log);
    }

    fn settle(&self, _: &World<Node>) -> Span {
        DEADLINE
    }

    fn applies(&self, claim: &str, world: &World<Node>) -> bool {
        match claim {
            "at-least-once" => !allows_loss(world),
            "at-most-once" => world.config().dedupe,
            _ => true,
        }
    }

    fn beliefs(&self, _: &World<Node>, _: NodeId) -> Vec<Belief> {
        Vec::new()
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        Stage { acts: view::suggested_actions(self.orders.holder, world) }
    }

    fn drawing(&self, world: &World<Node>, requests: &RequestLog) -> Option<Drawing> {
        Some(faultline_picture::drawing(view::Pipeline::new(self, world, requests)))
    }

    fn claims(&self, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
        headlines::claims(self, world, requests)
    }
}
