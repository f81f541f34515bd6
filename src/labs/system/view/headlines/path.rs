//! Finds the chain of calls on which most requests fail or are late.

use faultline_sim::{Condition, NodeId, Time, World};

use crate::protocol::language::{DesignPartKind, Goal, Part};
use crate::protocol::{Node, Role, Route};

/// The state of a call between two parts, summed over the caller's running replicas.
pub struct Hop<'a> {
    pub caller: &'a Part,
    pub callee: &'a Part,
    /// Number of recent attempts that failed or were late, or are stuck.
    pub harmed: u64,
    /// Whether most of the caller's threads wait for the callee.
    pub holds_threads: bool,
    pub is_breaker_open: bool,
    /// Whether the caller has taken all of the callee's replicas out of rotation.
    pub has_no_replica: bool,
    /// The callee's crashed replicas that the caller has not taken out of rotation, or all of them if none is left.
    pub crashed: Vec<NodeId>,
    is_optional: bool,
}

/// Iterates over the replicas of a part that are up, with the time on their clocks.
pub fn running<'a>(
    world: &'a World<Node>,
    part: &Part,
) -> impl Iterator<Item = (&'a Node, Time)> + use<'a> {
    let up = part.nodes().filter(move |id| world.condition(*id) == Some(Condition::Up));
    up.filter_map(move |id| world.node(id).zip(world.clock(id)))
}

/// Returns whether a call or its answer would be lost.
pub fn is_cut_either_way(world: &World<Node>, from: NodeId, to: NodeId) -> bool {
    world.is_cut(from, to) || world.is_cut(to, from)
}

/// Returns the calls from the goal's users to the part at which their requests fail. The path ends at a queue, because
/// users do not wait for its jobs.
pub fn failing_path<'a>(world: &'a World<Node>, goal: &Goal) -> Vec<Hop<'a>> {
    let design = &world.config().design;
    let mut path: Vec<Hop> = Vec::new();
    let mut part = goal.part;

    // The calls form no cycle, so this ends.
    while design.parts[part].kind != DesignPartKind::Queue {
        let upstream = path.last().map_or(0, |hop| hop.harmed);
        let hops = design.calls_from(part).map(|call| {
            (call.to, Hop::measure(world, &design.parts[part], &design.parts[call.to], goal))
        });
        let worst = hops
            .filter(|(_, hop)| hop.explains(upstream))
            .max_by_key(|(_, hop)| (hop.holds_threads, hop.rejects(), hop.harmed));
        let Some((callee, hop)) = worst else { break };

        // What happens beyond a cut does not affect the users.
        let is_cut = |from| hop.callee.nodes().all(|to| is_cut_either_way(world, from, to));
        let is_last = hop.rejects() || hop.caller.nodes().all(is_cut);
        path.push(hop);
        if is_last {
            break;
        }
        part = callee;
    }
    path
}

impl<'a> Hop<'a> {
    fn measure(world: &World<Node>, caller: &'a Part, callee: &'a Part, goal: &Goal) -> Hop<'a> {
        let mut harmed = 0;
        let mut in_flight = 0;
        let mut threads = 0;
        let mut is_breaker_open = false;
        let mut has_no_replica = false;
        let mut is_optional = false;

        let mut ejected: Vec<NodeId> = Vec::new();
        for (node, now) in running(world, caller) {
            let Some(route) = node.base.caller.routes.iter().find(|it| it.callee == callee.id)
            else {
                continue;
            };

            harmed += harmed_attempts(route, now, goal);
            in_flight += route.rotation.targets.iter().map(|target| target.in_flight).sum::<u64>()
                / route.fan_out() as u64;
            if let Role::Server(server) = &node.role {
                threads += server.usable_threads() as u64;
            }

            is_breaker_open |= node.base.caller.is_breaker_open(route);
            has_no_replica |= route.rotation.members().next().is_none();
            is_optional |= route.clauses.is_optional;
            ejected.extend(route.rotation.ejected());
        }

        let mut crashed: Vec<NodeId> =
            callee.nodes().filter(|id| world.condition(*id) == Some(Condition::Down)).collect();
        if crashed.len() < callee.replicas() {
            crashed.retain(|id| !ejected.contains(id));
        }

        // Calls across a cut would fail without the crash too.
        crashed.retain(|to| !caller.nodes().all(|from| is_cut_either_way(world, from, *to)));
        let holds_threads = threads > 0 && 2 * in_flight > threads;
        Hop {
            caller,
            callee,
            harmed,
            holds_threads,
            is_breaker_open,
            has_no_replica,
            crashed,
            is_optional,
        }
    }

    /// Returns whether the caller rejects calls without sending them.
    pub fn rejects(&self) -> bool {
        self.is_breaker_open || self.has_no_replica
    }

    /// Returns whether this call accounts for the `upstream` harmed attempts of the call before it. An optional call
    /// does harm only by holding threads.
    fn explains(&self, upstream: u64) -> bool {
        self.holds_threads
            || !self.is_optional
                && (self.rejects() || self.harmed > 0 && 2 * self.harmed >= upstream)
    }
}

/// Counts a route's recent attempts that failed or took longer than the goal allows. If none succeeded, the attempts
/// that are still open count too.
fn harmed_attempts(route: &Route, now: Time, goal: &Goal) -> u64 {
    let seconds = route.meter.recent(now);
    let late = seconds.iter().filter(|it| it.mean_latency() > Some(goal.time_limit));
    let is_stuck = seconds.iter().all(|it| it.served == 0);
    let stuck = route.rotation.targets.iter().filter(|_| is_stuck).map(|target| target.in_flight);
    seconds.iter().map(|it| it.errors).chain(late.map(|it| it.served)).chain(stuck).sum()
}
