//! Checks a heartbeat monitor, using the recoveries that it starts. A recovery is a `RECOVER` message to a worker.

use std::collections::{BTreeMap, BTreeSet};

use crate::protocol::config::CheckStrictness;
use crate::protocol::message::RECOVER_MESSAGE_KIND;
use crate::protocol::node::{COMPUTER_PREFIX, Node};
use crate::protocol::rules::Rule;
use faultline_kit::words::format_list;
use faultline_sim::stage::{Stage, SuggestedAction};
use faultline_sim::world::StepKind;
use faultline_sim::{
    Broken, Condition, Input, Message, NodeId, Phrase, Service, Time, World, msg, phrase, tr, trn,
};

use super::{ClassChecker, whole_ms};

const MONITOR: NodeId = NodeId::new(COMPUTER_PREFIX, 1);

#[derive(Clone, Default)]
pub struct HeartbeatMonitorChecker {
    /// The workers that the monitor has started a recovery for, and has not heard from since.
    pub considered_dead: BTreeSet<NodeId>,
    /// The time at which each worker that is down has crashed.
    down_since: BTreeMap<NodeId, Time>,
    /// The workers that have been down ever since their recovery began, and the time at which it began.
    recovered_at: BTreeMap<NodeId, Time>,
    monitor_started_at: Time,
    pub recoveries: u64,
    /// Whether any worker has ever needed a recovery.
    has_lost_worker: bool,
}

impl HeartbeatMonitorChecker {
    /// Returns the workers that are not up and for which no recovery has begun.
    fn undetected_workers(&self, world: &World<Node>) -> impl Iterator<Item = NodeId> {
        workers(world)
            .filter(|worker| !is_up(*worker, world) && !self.considered_dead.contains(worker))
    }

    /// Returns the workers that are up but considered dead.
    fn falsely_suspected(&self, world: &World<Node>) -> impl Iterator<Item = NodeId> {
        self.considered_dead.iter().copied().filter(|worker| is_up(*worker, world))
    }

    fn explain_second_recovery(&self, worker: NodeId) -> Phrase {
        match self.recovered_at.get(&worker) {
            Some(first) if *first < self.monitor_started_at => phrase!(
                "{MONITOR} starts a second recovery for {worker}: its restart at {restart_time} made it forget the first one, at {recovery_time}",
                restart_time = whole_ms(self.monitor_started_at),
                recovery_time = whole_ms(*first)
            ),
            _ => phrase!(
                "{MONITOR} starts a second recovery for {worker}, although it has not heard from {worker} since the first"
            ),
        }
    }
}

impl ClassChecker for HeartbeatMonitorChecker {
    fn observe(&mut self, world: &World<Node>) -> Vec<Broken> {
        for worker in workers(world) {
            if world.condition(worker) == Some(Condition::Down) {
                self.has_lost_worker = true;
                self.down_since.entry(worker).or_insert(world.now());
            } else {
                self.down_since.remove(&worker);
                self.recovered_at.remove(&worker);
            }
        }

        if world.last().node != Some(MONITOR) {
            return Vec::new();
        }

        if world.fired().any(|rule| rule == Rule::Begin) {
            // A worker that has been up since its recovery may have crashed again, and so may get another recovery.
            let must_remember = world.config().checks == CheckStrictness::Thorough;
            self.considered_dead.retain(|it| must_remember && self.recovered_at.contains_key(it));
            self.monitor_started_at = world.now();
        }

        if let StepKind::Deliver { from, .. } = world.last().happening {
            self.considered_dead.remove(&from);
        }

        let mut violations = Vec::new();
        for (flight, _) in world.last_sent().filter(|(_, msg)| msg.kind() == RECOVER_MESSAGE_KIND) {
            self.recoveries += 1;
            if !self.considered_dead.insert(flight.to) {
                let why = self.explain_second_recovery(flight.to);
                violations.push(Broken { invariant: "one-recovery", why });
            } else if self.down_since.contains_key(&flight.to) {
                self.recovered_at.insert(flight.to, world.now());
            }
        }
        violations
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        if let Some(worker) = self.undetected_workers(world).next() {
            return Some(phrase!("no recovery for {worker}"));
        }

        let workers: Vec<NodeId> = self.falsely_suspected(world).collect();
        let error = || {
            phrase!([workers.len()] "{nodes} is wrongly presumed dead",
                "{nodes} are wrongly presumed dead",
                nodes = workers
            )
        };
        (!workers.is_empty()).then(error)
    }

    fn service(&self, world: &World<Node>) -> Service {
        let failing = self.undetected_workers(world).count() as u32;
        let total = workers(world).count() as u32;
        Service {
            users: msg!("users of the nodes"),
            failing,
            total,
            failed: failing > 0,
            unmet_need: Some(msg!("a worker has stopped, and no recovery has begun")),
        }
    }

    fn is_working(&self, world: &World<Node>) -> bool {
        self.undetected_workers(world).chain(self.falsely_suspected(world)).next().is_none()
    }

    fn has_served(&self, _: &World<Node>) -> bool {
        self.recoveries > 0 || !self.has_lost_worker
    }

    fn explain(&self, condition: &str, world: &World<Node>) -> Option<String> {
        if condition != "covered" {
            return None;
        }
        if let Some(worker) = self.undetected_workers(world).next() {
            return Some(match self.down_since.get(&worker) {
                Some(time) => tr!(
                    "{worker} crashed at {time}, but {MONITOR} has not started its recovery",
                    time = whole_ms(*time)
                ),
                None => tr!("{worker} is paused, but {MONITOR} has not started its recovery"),
            });
        }

        let workers: Vec<NodeId> = self.falsely_suspected(world).collect();
        Some(trn!(
            workers.len(),
            "{nodes} is up, but {MONITOR} has started its recovery",
            "{nodes} are up, but {MONITOR} has started their recovery",
            nodes = format_list(&workers)
        ))
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        let mut acts = Vec::new();
        if let Some(down) = world.longest_down() {
            acts.push(SuggestedAction::new(tr!("Restart {down}"), vec![Input::Restart(down)]));
        }

        if let Some(worker) = workers(world).find(|worker| is_up(*worker, world)) {
            acts.push(SuggestedAction::new(
                tr!("Kill the worker {worker}"),
                vec![Input::Crash(worker)],
            ));
            acts.push(if world.is_cut(worker, MONITOR) {
                SuggestedAction::new(tr!("Heal the network"), vec![Input::HealAll])
            } else {
                SuggestedAction::new(
                    tr!("Lose the heartbeats of {worker}"),
                    vec![Input::Cut(worker, MONITOR)],
                )
            });
        }

        Stage { acts }
    }
}

fn workers(world: &World<Node>) -> impl Iterator<Item = NodeId> {
    world.roster().all(COMPUTER_PREFIX).iter().copied().filter(|node| *node != MONITOR)
}

fn is_up(node: NodeId, world: &World<Node>) -> bool {
    world.condition(node) == Some(Condition::Up)
}
