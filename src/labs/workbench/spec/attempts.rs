//! Checks a retry program's attempts as they leave its node, which also covers a service that never answers.

use std::collections::BTreeMap;
use std::rc::Rc;

use faultline_sim::{NodeId, Span, Time, World, tr};
use monty_types::MontyObject;

use super::last_step_computer;
use super::retries::{ORDERS_MAX, ORDERS_MIN, rounded_ms};
use crate::protocol::message::Msg;
use crate::protocol::node::{Node, PAYMENT_SERVICE};
use crate::protocol::rules::Rule;

/// Maximum number of calls for one order. Backoff with full jitter and a cap of one second stays below it.
const CALLS_MAX: u32 = 30;
/// Number of pauses that an order needs before their growth can be told from their jitter.
const PAUSES_TO_GROW: usize = 3;

/// The attempts at each recent order.
#[derive(Clone, Default)]
pub struct Attempts {
    orders: Rc<BTreeMap<u64, Order>>,
    /// The first order that was sent too often, and its node.
    excess: Option<(u64, NodeId)>,
}

#[derive(Clone, Default)]
struct Order {
    calls: u32,
    /// The node and the number of the latest call.
    latest_call: Option<(NodeId, u64)>,
    /// When the latest call timed out, if it did.
    timed_out_at: Option<Time>,
    /// The pauses between a timeout and the next call, as long as every call has timed out.
    pauses: Vec<Span>,
}

impl Attempts {
    pub fn observe(&mut self, world: &World<Node>) {
        let Some((me, computer)) = last_step_computer(world) else { return };
        if world.fired().any(|rule| rule == Rule::GiveUp) {
            let call = computer.timed_out_call.map(|call| (me, call));
            let mut orders = Rc::make_mut(&mut self.orders).values_mut().rev();
            if let Some(order) = orders.find(|order| order.latest_call == call) {
                order.timed_out_at = Some(world.now());
            }
        }

        for (flight, msg) in world.last_sent() {
            if let Msg::Word { value, call, .. } = msg
                && flight.to == PAYMENT_SERVICE
                && let Some(MontyObject::Int(id @ 0..)) = value.get("id")
            {
                self.record_call(*id as u64, me, *call, world.now());
            }
        }
    }

    fn record_call(&mut self, id: u64, node: NodeId, call: Option<u64>, now: Time) {
        let orders = Rc::make_mut(&mut self.orders);
        let order = orders.entry(id).or_default();
        order.calls += 1;
        order.latest_call = call.map(|call| (node, call));
        if order.calls > CALLS_MAX {
            self.excess.get_or_insert((id, node));
        }

        if let Some(timed_out_at) = order.timed_out_at.take()
            && order.pauses.len() + 2 == order.calls as usize
        {
            order.pauses.push(now.since(timed_out_at));
        }
        if orders.len() > ORDERS_MAX {
            orders.pop_first();
        }
    }

    /// Describes the first order that was sent too often.
    pub fn describe_excess(&self) -> Option<String> {
        let (order, node) = self.excess?;
        Some(tr!("{node} sent order {order} to {PAYMENT_SERVICE} more than {CALLS_MAX} times"))
    }

    /// Describes what is wrong with the pauses after timeouts. Returns `None` if there are too few to judge.
    pub fn describe_backoff_flaw(&self) -> Option<String> {
        let schedules = self.orders.values().map(|order| &order.pauses[..]);
        let schedules: Vec<&[Span]> = schedules.filter(|pauses| !pauses.is_empty()).collect();
        if schedules.len() < ORDERS_MIN {
            return None;
        }

        if schedules.iter().copied().flatten().all(|pause| rounded_ms(*pause) == 0) {
            return Some(tr!("after a timeout, {PAYMENT_SERVICE} is called again without a pause"));
        }
        let longest = schedules.iter().max_by_key(|pauses| pauses.len())?;
        let follows_longest = |pauses: &&[Span]| {
            pauses.iter().zip(*longest).all(|(own, other)| rounded_ms(*own) == rounded_ms(*other))
        };
        if schedules.iter().all(follows_longest) {
            return Some(tr!("the pauses after a timeout have no jitter").into());
        }

        let long: Vec<_> = schedules.iter().filter(|it| it.len() >= PAUSES_TO_GROW).collect();
        let first: u64 = long.iter().map(|pauses| pauses[0].us()).sum();
        let last: u64 = long.iter().map(|pauses| pauses[pauses.len() - 1].us()).sum();
        let has_grown = long.len() < ORDERS_MIN || last > first + first / 10;
        (!has_grown).then(|| tr!("the pauses after a timeout do not grow").into())
    }
}
