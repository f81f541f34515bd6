//! Checks of the supervisor's invariants.

use std::rc::Rc;

use faultline_sim::{Broken, NodeId, Time, World, phrase};

use super::{MAX_DISPLAYED_RESTART_ATTEMPTS, SupervisorSpec, supervisor};
use crate::protocol::message::{Incarnation, Msg};
use crate::protocol::node::{Node, SUPERVISOR};
use crate::protocol::restart_log::backoff_delay;
use crate::protocol::rules::Rule;
use crate::protocol::supervision::SupervisorActivity;

impl SupervisorSpec {
    pub(super) fn check_restart_limit_and_backoff(
        &mut self,
        world: &World<Node>,
    ) -> Result<(), Broken> {
        if world.last().node != Some(SUPERVISOR) {
            return Ok(());
        }

        if world.fired().any(|rule| rule == Rule::Reset) {
            self.attempts_since_reset.clear();
        }

        let made = |rule: &Rule| matches!(rule, Rule::CountAttempt | Rule::PrintedStart);
        let Some(now) = world.clock(SUPERVISOR) else { return Ok(()) };

        let mut broken = Ok(());
        for _ in world.fired().filter(made) {
            self.total_attempts += 1;
            self.record_attempt_time(world);
            let config = world.config();
            let window = |since: &&Time| now.since(**since) <= config.window;
            let recent = self.attempts_since_reset.iter().filter(window).count() as u64;
            let last = self.attempts_since_reset.last().copied();

            self.attempts_since_reset.push(now);
            if recent >= config.restarts_max {
                let why = phrase!(
                    [recent + 1]
                    "the supervisor made {count} attempts within {window}",
                    "the supervisor made {count} attempts within {window}",
                    count = recent + 1,
                    window = config.window
                );
                broken = Err(Broken { invariant: "at-most-i-in-p", why });
                continue;
            }

            let needed = backoff_delay(config.backoff, config.backoff_max, recent);
            if let Some(waited) = last.map(|last| now.since(last)).filter(|it| *it < needed) {
                let why = phrase!(
                    "the next attempt came {waited} after the last one, and the backoff is {needed}"
                );
                broken = Err(Broken { invariant: "waits-before-restart", why });
            }
        }
        broken
    }

    /// Records the time of an attempt for the chart.
    fn record_attempt_time(&mut self, world: &World<Node>) {
        let times = Rc::make_mut(&mut self.displayed_attempt_times);
        times.push(world.now());
        times.drain(..times.len().saturating_sub(MAX_DISPLAYED_RESTART_ATTEMPTS));
    }

    pub(super) fn check_giving_up(&mut self, world: &World<Node>) -> Result<(), Broken> {
        for rule in world.fired() {
            match rule {
                Rule::GiveUp => {
                    self.has_given_up = true;
                    self.escalations += 1;
                }
                Rule::Reset => {
                    self.has_given_up = false;
                    self.is_page_open = false;
                }
                Rule::CallOperator => {
                    self.operator_pages += 1;
                    self.is_page_open = self.has_given_up;
                }
                _ => {}
            }
        }

        let starts = world.last_sent().any(|(_, msg)| matches!(msg, Msg::Start { .. }));
        if starts && self.has_given_up {
            let why = phrase!("the supervisor started a process after giving up");
            return Err(Broken { invariant: "stays-given-up", why });
        }
        if self.operator_pages > self.escalations {
            let why = phrase!(
                [self.operator_pages]
                "the operator was paged {pages} times, and the supervisor gave up {escalations} times",
                "the operator was paged {pages} times, and the supervisor gave up {escalations} times",
                pages = self.operator_pages,
                escalations = self.escalations
            );
            return Err(Broken { invariant: "one-escalation", why });
        }
        Ok(())
    }

    /// Checks that every process marked as up has been ready in its current incarnation.
    pub(super) fn check_ready_before_up(&self, world: &World<Node>) -> Result<(), Broken> {
        if world.last().node != Some(SUPERVISOR) {
            return Ok(());
        }

        let wrong = |node: NodeId, up: bool, incarnation: Incarnation| {
            let ready = self
                .workers
                .iter()
                .any(|it| it.node == node && it.last_ready_incarnation >= incarnation);
            (up && !ready).then(|| {
                phrase!("{node} is marked as up in incarnation {incarnation}, but was never ready")
            })
        };

        let why = match world.node(SUPERVISOR) {
            Some(Node::Supervisor(it)) => it
                .children
                .iter()
                .find_map(|child| wrong(child.node, child.is_up, child.incarnation)),
            Some(Node::Printed(it)) => it
                .managers
                .iter()
                .find_map(|manager| wrong(manager.node, manager.is_up, manager.incarnation)),
            Some(Node::Host(_) | Node::Operator(_) | Node::Client(_)) | None => None,
        };

        why.map_or(Ok(()), |why| Err(Broken { invariant: "ready-before-up", why }))
    }

    /// Checks that an attempt restarts exactly the processes that the strategy selects, in order.
    pub(super) fn check_restart_strategy(&mut self, world: &World<Node>) -> Result<(), Broken> {
        let Some(supervisor) = supervisor(world) else {
            return Ok(());
        };
        if world.last().node != Some(SUPERVISOR) {
            return Ok(());
        }

        let children = &supervisor.children;
        let started = |index: usize| children[index].incarnation == supervisor.newest_incarnation;
        let wrong = match supervisor.activity {
            SupervisorActivity::BackingOff { failed_child: failed, .. } => {
                self.restart_group =
                    Some(world.config().strategy.restart_group(failed, children.len()));
                None
            }
            SupervisorActivity::GivenUp { .. } => {
                self.restart_group = None;
                None
            }
            SupervisorActivity::Starting { child, .. } => {
                let first = |rule| matches!(rule, Rule::StartChildren | Rule::GoOnStarting);
                if world.fired().any(first) {
                    self.restart_group = Some(child..children.len());
                }
                let group = self.restart_group.as_ref().map_or(0, |group| group.start);
                (group..child).find(|index| !started(*index))
            }
            SupervisorActivity::Monitoring => self.restart_group.take().and_then(|group| {
                (0..children.len()).find(|index| started(*index) != group.contains(index))
            }),
        };

        let Some(index) = wrong else { return Ok(()) };
        let node = children[index].node;
        let why = if started(index) {
            phrase!("{node} was started with the others")
        } else {
            phrase!("{node} was not started with the others")
        };
        Err(Broken { invariant: "strategy-kept", why })
    }
}
