//! The true history of each recent order, which no node knows.

use std::collections::BTreeMap;

use faultline_sim::world::{FlightKey, StepKind};
use faultline_sim::{Condition, NodeId, Span, Time, World};

use super::state::{disk, job, unpublished};
use crate::protocol::config::WriteMode;
use crate::protocol::message::{Letter, Msg, QUEUE, SHOP, WORKERS};
use crate::protocol::node::Node;
use crate::protocol::rules::Rule;

/// The time from a confirmation within which the parcel is due.
pub const DEADLINE: Span = Span::from_secs(5);
/// How long the headline and the picture report what happened to an order.
const RECENT: Span = Span::from_secs(6);
/// Number of latest orders that are remembered in any case.
pub const ORDERS_SHOWN: usize = 6;

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Status {
    #[default]
    Open,
    Shipped,
    Late,
    DeadLetter,
    Lost,
    Duplicated,
    /// It has a parcel, but the shop will never save it.
    Unordered,
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Order {
    pub number: u64,
    pub status: Status,
    pub changed_at: Time,
    pub confirmed_at: Option<Time>,
    pub parcels: u64,
    /// The workers of the first two parcels.
    pub packers: [Option<NodeId>; 2],
    pub is_poison: bool,
    pub is_deduplicated: bool,
    /// Whether a copy remains that is likely to become another parcel.
    pub may_repeat: bool,
    /// A node that crashed while only its memory held the order.
    pub forgotten_by: Option<NodeId>,
    pub redelivery: Option<Redelivery>,
    pub delivery: Option<(Letter, NodeId, Time)>,
    /// Whether the worker of the latest delivery has sent its ACK.
    pub is_acknowledged: bool,
    pub is_stored: bool,
    /// Whether the latest delivery was lost, given up or finished while its worker was running.
    pub is_released: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Redelivery {
    pub from: NodeId,
    pub to: NodeId,
    pub after: Span,
    /// Whether `from` was paused or slowed down at the time.
    pub was_slow: bool,
}

#[derive(Clone, Copy, PartialEq)]
pub enum Change {
    Confirmed,
    Became(Status),
}

#[derive(Clone, Default)]
pub struct Orders {
    /// Sorted by number.
    pub all: Vec<Order>,
    /// The changes of the last step, with their orders.
    pub changes: Vec<(u64, Change)>,
    /// The worker with the newest delivery.
    pub holder: Option<NodeId>,
    /// The messages that have carried each order. The last of each list is still in flight.
    carriers: BTreeMap<u64, Vec<FlightKey>>,
    /// Number of messages that had been sent after the last step.
    messages_sent: u64,
}

impl Status {
    pub fn is_damage(self) -> bool {
        matches!(self, Status::Lost | Status::Duplicated | Status::Unordered)
    }
}

impl Order {
    pub fn has_waited(&self, span: Span, now: Time) -> bool {
        self.status == Status::Open && self.confirmed_at.is_some_and(|at| now.since(at) > span)
    }

    pub fn is_recent(&self, now: Time) -> bool {
        now.since(self.changed_at) < RECENT
    }

    fn deliver(&mut self, letter: Letter, to: NodeId, world: &World<Node>) {
        self.is_released = false;
        let previous = self.delivery.replace((letter, to, world.now()));
        self.is_acknowledged = false;
        self.redelivery = previous
            .filter(|(it, ..)| it.number == letter.number && letter.deliveries > 1)
            .map(|(_, from, at)| {
                let was_slow = world.node(from).is_some() && !world.is_prompt(from);
                Redelivery { from, to, after: world.now().since(at), was_slow }
            });
    }
}

impl Orders {
    pub fn get(&self, number: u64) -> Option<&Order> {
        self.all.iter().rfind(|it| it.number == number)
    }

    /// Returns the matching order that changed last.
    pub fn latest(&self, matches: &dyn Fn(&Order) -> bool) -> Option<&Order> {
        self.all.iter().filter(|it| matches(it)).max_by_key(|it| it.changed_at)
    }

    pub fn observe(&mut self, world: &World<Node>) {
        self.changes.clear();
        if world.fired().any(|rule| rule == Rule::Confirm) {
            let number = disk(world, SHOP).saved_order;
            self.entry(number).confirmed_at = Some(world.now());
            self.changes.push((number, Change::Confirmed));
        }

        for (flight, msg) in world.last_sent() {
            self.observe_message(*msg, flight.to, world);
        }
        if matches!(world.last().happening, StepKind::Disturbed | StepKind::Timer) {
            self.observe_crash(world);
        }

        self.update_carriers(world);
        self.update_statuses(world);
    }

    /// Follows the messages that carry orders. A paused or slow queue holds ever more of them, so all messages are
    /// searched only after an input or a duplication, whose effects the step does not list.
    fn update_carriers(&mut self, world: &World<Node>) {
        let sent_before = std::mem::replace(&mut self.messages_sent, world.messages_sent());
        let mut new: Vec<_> = world.last_sent().collect();
        let has_duplicates = sent_before + new.len() as u64 != self.messages_sent;
        if has_duplicates || world.last().happening == StepKind::Disturbed {
            self.carriers.clear();
            new = world.flights().collect();
        }

        for (flight, msg) in new {
            if let Some(order) = msg.carried_order() {
                self.carriers.entry(order).or_default().push(flight.key());
            }
        }
        self.carriers.retain(|_, keys| {
            while keys.pop_if(|key| world.flight(*key).is_none()).is_some() {}
            !keys.is_empty()
        });
    }

    fn entry(&mut self, number: u64) -> &mut Order {
        let index = self.all.partition_point(|it| it.number < number);
        if self.all.get(index).is_none_or(|it| it.number != number) {
            self.all.insert(index, Order { number, ..Order::default() });
        }
        &mut self.all[index]
    }

    fn observe_message(&mut self, msg: Msg, to: NodeId, world: &World<Node>) {
        match msg {
            Msg::Stored(number) => {
                let order = self.entry(number);
                order.is_stored = true;
                order.forgotten_by = None;
                order.is_poison = disk(world, QUEUE).queue.poison_fault(number).is_some();
            }
            Msg::Deliver(letter) => {
                self.holder = Some(to);
                self.entry(letter.order).deliver(letter, to, world);
            }
            Msg::Ack(letter) => {
                let is_latest = |it: &&mut Order| it.delivery.is_some_and(|it| it.0 == letter);
                self.all.iter_mut().filter(is_latest).for_each(|it| it.is_acknowledged = true);
            }
            Msg::Shipped(letter) => {
                let Some(order) = self.all.iter_mut().rfind(|it| it.number == letter.order) else {
                    return;
                };

                order.changed_at = world.now();
                if world.fired().any(|rule| rule == Rule::Deduplicate) {
                    order.is_deduplicated = true;
                    return;
                }

                if let Some(packer) = order.packers.get_mut(order.parcels as usize) {
                    *packer = Some(to);
                }
                order.parcels += 1;
            }
            _ => {}
        }
    }

    fn observe_crash(&mut self, world: &World<Node>) {
        let crashed = world.nodes().find(|(id, condition, _)| {
            world.last().node == Some(*id) && *condition == Condition::Down
        });
        let Some((id, _, node)) = crashed else { return };

        for order in &mut self.all {
            let is_unsaved = node
                .rows()
                .iter()
                .any(|it| it.order == order.number && it.mode == WriteMode::SaveFirst);
            let is_acknowledged =
                node.job().is_some_and(|it| it.letter.order == order.number && it.is_acknowledged);
            if is_unsaved && !order.is_stored || is_acknowledged {
                order.forgotten_by = Some(id);
            }
        }
    }

    /// Derives each order's status from the copies that remain, and forgets old orders that cannot change any more.
    fn update_statuses(&mut self, world: &World<Node>) {
        let now = world.now();
        let queue = &disk(world, QUEUE).queue;
        let unpublished = unpublished(world);
        let mut carried: Vec<u64> = self.carriers.keys().copied().collect();
        carried.extend(WORKERS.iter().filter_map(|it| Some(job(world, *it)?.letter.order)));

        let mut moving = [&unpublished[..], &carried].concat();
        moving.extend(queue.entries.iter().map(|it| it.letter.order));
        let first_shown = self.all.iter().rev().nth(ORDERS_SHOWN - 1).map_or(0, |it| it.number);
        let last_change = self.latest(&|_| true).map_or(now, |it| it.changed_at);

        let config = world.config();
        self.all.retain_mut(|order| {
            let is_moving = moving.contains(&order.number);
            order.is_released |= !carried.contains(&order.number)
                && order.delivery.is_some_and(|it| world.condition(it.1) == Some(Condition::Up));
            order.may_repeat = is_moving
                && !config.dedupe
                && (order.redelivery.is_some() || config.timeout_warning().is_some());

            let is_dead = queue.dead.iter().any(|it| it.order == order.number);
            let status = match (order.parcels, order.confirmed_at) {
                (2.., _) => Status::Duplicated,
                (1, None) if unpublished.contains(&order.number) => Status::Open,
                (1, None) => Status::Unordered,
                (1, Some(_)) if order.status == Status::Shipped => Status::Shipped,
                (1, Some(at)) if now.since(at) > DEADLINE => Status::Late,
                (1, Some(_)) => Status::Shipped,
                (0, _) if is_moving => Status::Open,
                (0, _) if is_dead => Status::DeadLetter,
                (0, Some(_)) => Status::Lost,
                (0, None) => return false,
            };

            if status != order.status {
                order.status = status;
                order.changed_at = now;
                self.changes.push((order.number, Change::Became(status)));
            }
            is_moving || is_dead || order.number >= first_shown || order.is_recent(last_change)
        });
    }
}
