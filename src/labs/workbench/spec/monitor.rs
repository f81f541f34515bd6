//! Checks a heartbeat monitor, using the recoveries that it starts. A recovery is a `RECOVER` message to a worker.

use std::borrow::Cow;
use std::collections::BTreeSet;

use crate::message::RECOVER_MESSAGE_KIND;
use crate::node::{COMPUTER_PREFIX, Node};
use crate::rules::Rule;
use faultline_sim::stage::{Stage, SuggestedAction};
use faultline_sim::world::StepKind;
use faultline_sim::{Broken, Condition, Input, Message, Metric, NodeId, Service, World};

use super::ClassChecker;

const MONITOR: NodeId = NodeId::new(COMPUTER_PREFIX, 1);

#[derive(Clone, Default)]
pub struct HeartbeatMonitorChecker {
    /// The workers that the monitor has started a recovery for, and has not heard from since.
    pub considered_dead: BTreeSet<NodeId>,
    recoveries: u64,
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
}

impl ClassChecker for HeartbeatMonitorChecker {
    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        self.has_lost_worker |=
            workers(world).any(|it| world.condition(it) == Some(Condition::Down));
        if world.last().node != Some(MONITOR) {
            return Ok(());
        }
        if world.fired().any(|rule| rule == Rule::Begin) {
            self.considered_dead.clear();
        }
        if let StepKind::Deliver { from, .. } = world.last().happening {
            self.considered_dead.remove(&from);
        }
        let mut result = Ok(());
        for (flight, _) in world.last_sent().filter(|(_, msg)| msg.kind() == RECOVER_MESSAGE_KIND) {
            self.recoveries += 1;
            if !self.considered_dead.insert(flight.to) {
                let why = format!(
                    "{MONITOR} starts another recovery while {} is still silent",
                    flight.to
                );
                result = Err(Broken { invariant: "one-recovery", why });
            }
        }
        result
    }

    fn error(&self, world: &World<Node>) -> Option<Cow<'static, str>> {
        if let Some(worker) = self.undetected_workers(world).next() {
            return Some(format!("{worker} has stopped, and no recovery has begun").into());
        }
        let worker = self.falsely_suspected(world).next()?;
        Some(format!("{worker} is up, and the monitor considers it dead").into())
    }

    fn service(&self, world: &World<Node>) -> Service {
        let (failing, total) =
            (self.undetected_workers(world).count() as u32, workers(world).count() as u32);
        Service { users: "users of the nodes", failing, total, failed: failing > 0 }
    }

    fn holds(&self, goal: &str, world: &World<Node>) -> bool {
        goal == "covered"
            && self.undetected_workers(world).chain(self.falsely_suspected(world)).next().is_none()
    }

    fn has_served(&self, _: &World<Node>) -> bool {
        self.recoveries > 0 || !self.has_lost_worker
    }

    fn metrics(&self, _: &World<Node>) -> Vec<Metric> {
        vec![Metric { name: "recoveries started", unit: "", value: self.recoveries }]
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        let mut acts = Vec::new();
        if let Some(down) = world.longest_down() {
            acts.push(SuggestedAction::new(format!("Restart {down}"), vec![Input::Restart(down)]));
        }
        if let Some(worker) = workers(world).find(|worker| is_up(*worker, world)) {
            acts.push(SuggestedAction::new(
                format!("Crash the worker {worker}"),
                vec![Input::Crash(worker)],
            ));
            acts.push(match world.is_cut(worker, MONITOR) {
                true => SuggestedAction::new("Heal the network", vec![Input::HealAll]),
                false => SuggestedAction::new(
                    format!("Lose the heartbeats of {worker}"),
                    vec![Input::Cut(worker, MONITOR)],
                ),
            });
        }
        Stage { acts, ..Stage::default() }
    }
}

fn workers(world: &World<Node>) -> impl Iterator<Item = NodeId> {
    world.roster().all(COMPUTER_PREFIX).iter().copied().filter(|node| *node != MONITOR)
}

fn is_up(node: NodeId, world: &World<Node>) -> bool {
    world.condition(node) == Some(Condition::Up)
}
