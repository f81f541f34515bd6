//! Records what stood in the way of each restart, so that a later fault is not blamed for giving up.

use std::collections::BTreeSet;

use faultline_sim::{NodeId, World};

use super::outage::Status;
use crate::protocol::node::{Node, SUPERVISOR};
use crate::protocol::rules::Rule;
use crate::protocol::supervision::SupervisorActivity;
use crate::spec::{active_host, host_unless_crashed, supervisor};

/// A fault that a restart cannot repair.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Obstacle {
    MachineDown,
    Pause,
    Cut,
    /// Only the link towards the process is cut, which matters once something else calls for a restart.
    LostOrders,
    BadConfig,
    Slowness,
}

impl Obstacle {
    /// Returns its name in the headlines' conditions.
    pub fn keyword(self) -> &'static str {
        match self {
            Obstacle::MachineDown => "crash",
            Obstacle::Pause => "pause",
            Obstacle::Cut => "cut",
            Obstacle::LostOrders => "lost-orders",
            Obstacle::BadConfig => "bad-config",
            Obstacle::Slowness => "slow",
        }
    }
}

#[derive(Clone, Default)]
pub struct Obstacles {
    /// The process whose restart was scheduled last, and whether it reported its exit.
    scheduled: Option<(NodeId, bool)>,
    /// Whether the supervisor was slow when it suspected a process that it has yet to restart.
    was_supervisor_slow: bool,
    /// The obstacles of the latest restarts, up to the restart limit.
    attempts: Vec<Option<(NodeId, Obstacle)>>,
    /// The processes for which those restarts were made.
    restarted: Vec<NodeId>,
    /// The process that a restart would have repaired, if the supervisor had used them all to bring others back.
    pub refused: Option<NodeId>,
    /// The obstacle that made the supervisor give up, with the node that had it.
    pub decisive: Option<(NodeId, Obstacle)>,
    /// Whether the supervisor could reach no process when it gave up, and thus stopped none.
    pub was_isolated: bool,
}

impl Obstacles {
    pub fn observe(&mut self, world: &World<Node>) {
        self.was_supervisor_slow &=
            supervisor(world).is_some_and(|it| it.activity != SupervisorActivity::Monitoring);
        for rule in world.fired() {
            match rule {
                Rule::SuspectChild | Rule::NotReadyInTime => {
                    self.was_supervisor_slow |= !world.is_prompt(SUPERVISOR)
                }
                Rule::WaitBeforeRestart => self.scheduled = scheduled_restart(world),
                Rule::CountAttempt => {
                    self.attempts.push(
                        self.scheduled.and_then(|it| obstacle(world, it, self.was_supervisor_slow)),
                    );
                    let limit = world.config().restarts_max as usize;
                    self.attempts.drain(..self.attempts.len().saturating_sub(limit));
                    self.restarted.extend(self.scheduled.map(|it| it.0));
                    self.restarted.drain(..self.restarted.len().saturating_sub(limit));
                }
                Rule::GiveUp => {
                    // If the obstacle is gone, the last restart might have helped but for another fault.
                    let remains = |&(node, kind): &(NodeId, Obstacle)| match kind {
                        // A later fault of the same node does not end these.
                        Obstacle::Slowness => node == SUPERVISOR || !world.is_prompt(node),
                        Obstacle::Cut => world.is_cut(node, SUPERVISOR),
                        Obstacle::BadConfig => {
                            host_unless_crashed(world, node).is_some_and(|it| it.has_bad_config)
                        }
                        _ => obstacle(world, (node, false), false) == Some((node, kind)),
                    };

                    self.decisive = self.prevailing().filter(remains);
                    let is_back = |it: &NodeId| Status::of(world, *it) == Status::Running;
                    let have_helped =
                        !self.restarted.is_empty() && self.restarted.iter().all(is_back);
                    let mut workers = world.roster().all('w').iter().copied();
                    self.was_isolated = workers.clone().all(|it| world.is_cut(SUPERVISOR, it));
                    self.refused = workers
                        .find(|it| have_helped && Status::of(world, *it).is_fault())
                        .filter(|it| obstacle(world, (*it, true), false).is_none());
                }
                Rule::Reset => *self = Obstacles::default(),
                _ => {}
            }
        }
    }

    /// Returns the processes for which the latest restarts were made, each once.
    pub fn restarted(&self) -> Vec<NodeId> {
        self.restarted.iter().copied().collect::<BTreeSet<_>>().into_iter().collect()
    }

    /// Returns the obstacle of most restarts, or else that of the last one.
    fn prevailing(&self) -> Option<(NodeId, Obstacle)> {
        let known = || self.attempts.iter().flatten();
        let majority =
            known().find(|one| 2 * known().filter(|it| it == one).count() > self.attempts.len());
        majority.copied().or(*self.attempts.last()?)
    }
}

fn scheduled_restart(world: &World<Node>) -> Option<(NodeId, bool)> {
    let supervisor = supervisor(world)?;
    let SupervisorActivity::BackingOff { failed_child, .. } = supervisor.activity else {
        return None;
    };
    Some((supervisor.children[failed_child].node, world.fired().any(|it| it == Rule::ChildExited)))
}

fn obstacle(
    world: &World<Node>,
    (node, has_exited): (NodeId, bool),
    was_supervisor_slow: bool,
) -> Option<(NodeId, Obstacle)> {
    let obstacle = match Status::of(world, node) {
        Status::MachineDown => Obstacle::MachineDown,
        Status::Paused => Obstacle::Pause,
        _ if world.is_cut(node, SUPERVISOR) => Obstacle::Cut,
        // A slow process would have used up the restarts without the cut.
        status
            if world.is_cut(SUPERVISOR, node)
                && (status != Status::Running || world.is_prompt(node)) =>
        {
            Obstacle::LostOrders
        }
        // Slowness explains only a timeout.
        status if !has_exited && status != Status::Hung && !world.is_prompt(node) => {
            Obstacle::Slowness
        }
        _ if active_host(world, node).is_some_and(|it| it.has_bad_config) => Obstacle::BadConfig,
        status if has_exited || status == Status::Hung => return None,
        _ => return was_supervisor_slow.then_some((SUPERVISOR, Obstacle::Slowness)),
    };
    Some((node, obstacle))
}
