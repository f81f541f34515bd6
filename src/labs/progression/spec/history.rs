//! What the observer remembers about the order service, and the rate of orders that it measures.

use std::collections::VecDeque;

use faultline_kit::detection::stage::has_backlog;
use faultline_sim::{Condition, Span, Time, World};

use super::{blocked_thread_count, service};
use crate::protocol::node::{Node, ORDER_SERVICE, PEOPLE, WEBSITE};
use crate::protocol::rules::Rule;
use crate::protocol::website::THREAD_COUNT;

/// The period over which the rate is averaged. Orders arrive at random, so a shorter average would flicker.
const RATE_WINDOW: Span = Span::from_secs(10);
/// The longest gap between two orders at the lowest load.
const GAP_MAX: Span = Span::from_secs(4);
const SECOND: Span = Span::from_secs(1);

#[derive(Clone, Default)]
pub struct ServiceHistory {
    /// Whether the service has refused, ignored or oversold an order since it started.
    pub has_failed_order: bool,
    /// Orders per second, as measured when the service last took one.
    pub order_rate: f64,
    /// Number of faults added to the slow service since it last kept up. Each takes it as long as a message.
    slow_injections: u32,
    /// The times of recent orders, since the load last changed or the path was broken.
    orders: VecDeque<Time>,
    measured_since: Time,
    /// The configured load, and whether the orders' path is prompt, and is broken. A change restarts the measurement.
    conditions: (u64, bool, bool),
    last_order_at: Option<Time>,
    total_damage: u64,
    damaged_at: Option<Time>,
    /// When a fault that loses orders was last present, by the website's clock.
    last_loss: Option<Time>,
}

impl ServiceHistory {
    pub fn observe(&mut self, world: &World<Node>) {
        let now = world.now();
        let service = service(world, ORDER_SERVICE);
        self.observe_loss(world);

        let is_interrupted = !world.reaches(PEOPLE, WEBSITE)
            || !world.reaches(WEBSITE, ORDER_SERVICE)
            || service.is_some_and(|it| it.hang_cause.is_some());
        let is_prompt = [PEOPLE, WEBSITE, ORDER_SERVICE].into_iter().all(|it| world.is_prompt(it));
        let conditions = (world.config().rate, is_prompt, is_interrupted);
        if is_interrupted
            || self.conditions != conditions
            || !self.orders.is_empty() && !self.takes_orders(world)
        {
            self.orders.clear();
            self.measured_since = now;
            self.conditions = conditions;
            self.last_order_at.take_if(|_| is_interrupted);
        }

        let blocked = blocked_thread_count(world);
        if is_interrupted || world.is_prompt(ORDER_SERVICE) {
            self.slow_injections = 0;
        }

        let Some(service) = service else {
            return;
        };
        if world.last().node != Some(ORDER_SERVICE) {
            return;
        }

        for rule in world.fired() {
            match rule {
                Rule::StartService => self.has_failed_order = false,
                Rule::RefuseOrder | Rule::StandStill | Rule::SellTwice => {
                    self.has_failed_order = true
                }
                Rule::AddFault if blocked < THREAD_COUNT / 2 => self.slow_injections += 1,
                Rule::TakeOrder => {
                    if blocked <= 1 {
                        self.slow_injections = 0;
                    }
                    self.count_order(now)
                }
                _ => {}
            }
        }

        let damage = service.defects.iter().map(|it| it.damage).sum();
        if damage > std::mem::replace(&mut self.total_damage, damage) {
            self.damaged_at = Some(now);
        }
    }

    /// Returns whether the service is still taking orders.
    pub fn takes_orders(&self, world: &World<Node>) -> bool {
        let is_held_up = blocked_thread_count(world) == THREAD_COUNT
            || has_backlog(world, ORDER_SERVICE, Span::from_ms(250));
        let patience = if is_held_up { SECOND } else { GAP_MAX };
        self.last_order_at.is_some_and(|at| world.now().since(at) < patience)
    }

    /// Returns whether the service has yet to catch up after a series of injections.
    pub fn is_stalled(&self, world: &World<Node>) -> bool {
        self.slow_injections > 3 && blocked_thread_count(world) > 1
    }

    /// Returns whether the damage has grown within the last second.
    pub fn is_damage_growing(&self, now: Time) -> bool {
        self.damaged_at.is_some_and(|at| now.since(at) < SECOND)
    }

    /// Returns whether a thread still waits for an order or an answer that a crash or a cut has lost.
    pub fn has_lasting_loss(&self, world: &World<Node>) -> bool {
        let Some(Node::Website(website)) = world.node(WEBSITE) else { return false };
        let oldest = website.blocked_threads.first();
        oldest.zip(self.last_loss).is_some_and(|(thread, until)| thread.blocked_since <= until)
    }

    fn observe_loss(&mut self, world: &World<Node>) {
        if world.condition(ORDER_SERVICE) == Some(Condition::Down)
            || world.is_cut(WEBSITE, ORDER_SERVICE)
            || world.is_cut(ORDER_SERVICE, WEBSITE)
        {
            self.last_loss = world.clock(WEBSITE);
        }
    }

    fn count_order(&mut self, now: Time) {
        self.orders.drain(..self.orders.partition_point(|at| now.since(*at) >= RATE_WINDOW));
        self.orders.push_back(now);
        let period = now.since(self.measured_since).clamp(SECOND, RATE_WINDOW);
        // The first second is counted, not extrapolated. A longer period ends with an order, which is only half within it.
        let outside = if period > SECOND { 0.5 } else { 0.0 };
        let rate = (self.orders.len() as f64 - outside) * 1e6 / period.us() as f64;
        self.order_rate = if rate < 1.0 { (rate * 10.0).round() / 10.0 } else { rate.round() };
        self.last_order_at = Some(now);
    }
}
