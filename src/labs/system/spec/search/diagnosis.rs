//! Reads the state of a failing run, and lists the changes that may help.

use std::cmp::Reverse;

use faultline_sim::{Span, World};

use super::cures::{Cure, CureKind};
use crate::protocol::language::{Call, DesignPartKind, Policy};
use crate::protocol::{Mechanism, Node, Role};

/// Maximum number of changes that are tried.
const CURES_MAX: usize = 8;

/// The state of a call, over all running replicas of its two parts.
#[derive(Default)]
struct CallState {
    /// Whether a replica is down, and a balancer could send its calls to another one.
    lacks_balancer: bool,
    is_breaker_open: bool,
    is_timing_out: bool,
    is_retrying: bool,
    has_ejected_most: bool,
    is_cache_cold: bool,
    has_dropped_jobs: bool,
    has_waiting_jobs: bool,
    in_flight: usize,
    caller_threads: usize,
    callee_threads: usize,
    callee_busy_threads: usize,
    /// The number of the callee's threads that work for a caller that has given up.
    callee_wasted_threads: usize,
    callee_waiting: usize,
}

impl CallState {
    fn of(world: &World<Node>, call: &Call) -> CallState {
        let parts = &world.config().design.parts;
        let running =
            |part: usize| parts[part].nodes().filter_map(|id| world.node(id).zip(world.clock(id)));
        let is_plain = |it: &Call| {
            !it.clauses.calls_each_replica
                && !matches!(parts[it.from].kind, DesignPartKind::Balancer | DesignPartKind::Queue)
        };
        let lacks_balancer = (1..parts[call.to].replicas()).contains(&running(call.to).count())
            && world.config().design.calls_to(call.to).all(is_plain);

        let mut state = CallState { lacks_balancer, ..CallState::default() };
        for (node, now) in running(call.from) {
            let caller = &node.base.caller;
            for route in caller.routes.iter().filter(|it| it.callee == parts[call.to].id) {
                state.is_breaker_open |= caller.is_breaker_open(route);
                state.is_timing_out |= route.has_fired(Mechanism::Timeout, now);
                state.is_retrying |= route.has_fired(Mechanism::Retry, now);
                state.has_ejected_most |=
                    2 * route.rotation.healthy_count() < route.rotation.in_use().count();
                state.in_flight +=
                    route.rotation.targets.iter().map(|it| it.in_flight as usize).sum::<usize>()
                        / route.fan_out();
            }

            match &node.role {
                Role::Server(server) => state.caller_threads += server.usable_threads(),
                Role::Cache(cache) => {
                    let (fresh, keys) = cache.occupancy(now);
                    state.is_cache_cold = 2 * fresh < keys;
                }
                Role::Queue(queue) => {
                    state.has_dropped_jobs = queue.store.dead_letter_count > 0;
                    state.has_waiting_jobs = queue.waiting_count() > state.in_flight;
                }
                Role::Users(_) | Role::Balancer(_) => {}
            }
        }

        for (node, now) in running(call.to) {
            if let Role::Server(server) = &node.role {
                state.callee_threads += server.usable_threads();
                state.callee_busy_threads += server.busy_threads();
                state.callee_wasted_threads += server.wasted_threads(now);
                state.callee_waiting += server.waiting.len();
            }
        }
        state
    }

    /// Returns whether the state is the one that a cure describes. `limit` is the shortest time limit of a goal.
    fn calls_for(&self, kind: CureKind, call: &Call, has_other_callers: bool, limit: Span) -> bool {
        let is_overloaded =
            self.callee_waiting > 0 && 2 * self.callee_busy_threads > self.callee_threads;
        let is_wasteful = is_overloaded && 2 * self.callee_wasted_threads > self.callee_threads;
        let holds_threads = self.caller_threads > 0 && 2 * self.in_flight > self.caller_threads;

        match kind {
            CureKind::AddBalancer => self.lacks_balancer,
            CureKind::ShortenOpenTime => self.is_breaker_open,
            CureKind::LimitMisses => self.is_cache_cold && is_wasteful,
            CureKind::ShortenQueue | CureKind::ShedLoad => is_wasteful,
            CureKind::LimitRetries => self.is_retrying && is_overloaded,
            CureKind::DistrustChecks => self.has_ejected_most,
            CureKind::LengthenTimeout => {
                let is_short = |it: &Policy| matches!(it, Policy::Timeout(time) if *time < limit);
                self.is_timing_out
                    && self.callee_busy_threads < self.callee_threads
                    && call.clauses.policies.iter().any(is_short)
            }
            CureKind::ShortenTimeout | CureKind::CutTimeout | CureKind::LimitWaiting => {
                holds_threads
            }
            CureKind::LimitNeighbour => {
                is_overloaded
                    && has_other_callers
                    && 2 * self.in_flight > self.callee_busy_threads + self.callee_waiting
            }
            CureKind::AddThreads => {
                is_overloaded || self.has_waiting_jobs && self.callee_busy_threads > 0
            }
            CureKind::DelayRedelivery => self.has_dropped_jobs,
        }
    }
}

/// Returns the changes that fit the present state, the most promising first. While the fault lasts, those are the ones
/// that contain it. Otherwise they are the ones for the parts that are furthest from the users, because overload
/// spreads towards the users.
pub fn diagnose(world: &World<Node>, is_during_fault: bool) -> Vec<Cure> {
    let design = &world.config().design;
    let mut cures = Vec::new();
    for (index, call) in design.calls.iter().enumerate() {
        let state = CallState::of(world, call);
        let has_other_callers = design.calls_to(call.to).count() > 1
            && design.parts[call.from].kind != DesignPartKind::Queue;
        let fitting = CureKind::ALL.into_iter().filter(|it| {
            state.calls_for(*it, call, has_other_callers, design.shortest_time_limit())
        });
        cures.extend(fitting.map(|kind| Cure { kind, call: index as u8 }));
    }

    cures.sort_by_key(|it| {
        let depth = design.depth(design.calls[usize::from(it.call)].to);
        (is_during_fault && !it.kind.contains_fault(), Reverse(depth), it.kind)
    });
    cures.truncate(CURES_MAX);
    cures
}
