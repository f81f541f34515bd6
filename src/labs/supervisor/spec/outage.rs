//! Records each process's latest outage: its cause, and the wait and result of each restart.

use faultline_sim::world::StepKind;
use faultline_sim::{Condition, NodeId, Span, Time, World};

use crate::protocol::host::ProcessState;
use crate::protocol::message::{Incarnation, Msg};
use crate::protocol::node::{Node, SUPERVISOR};
use crate::protocol::rules::Rule;
use crate::protocol::supervision::SupervisorActivity;
use crate::spec::{active_host, supervisor};

/// Maximum number of attempts that an outage remembers.
const ATTEMPTS_MAX: usize = 3;

/// The state of a process, or the result of an attempt to start it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Status {
    Waiting,
    Starting,
    Running,
    Hung,
    Paused,
    Stopped,
    Crashed,
    MachineDown,
    CannotStart,
    /// The supervisor has not heard from a process that has not failed.
    Unheard,
    /// The order to start has not reached the machine.
    Ordered,
    TimedOut,
    /// The attempt ended because the supervisor or another process of the group failed.
    Cancelled,
}

impl Status {
    pub fn of(world: &World<Node>, node: NodeId) -> Status {
        let host = match (world.condition(node), world.node(node)) {
            (Some(Condition::Down), _) => return Status::MachineDown,
            (Some(Condition::Paused), _) => return Status::Paused,
            (_, Some(Node::Host(host))) => host,
            _ => return Status::Waiting,
        };

        match host.process.map(|it| it.state) {
            Some(ProcessState::Starting) => Status::Starting,
            Some(ProcessState::Ready) => Status::Running,
            Some(ProcessState::Hung) => Status::Hung,
            None if host.has_failed => Status::Crashed,
            None if host.should_run => Status::CannotStart,
            None if host.newest_incarnation == 0 => Status::Waiting,
            None => Status::Stopped,
        }
    }

    pub fn is_fault(self) -> bool {
        matches!(
            self,
            Status::Hung
                | Status::Paused
                | Status::Crashed
                | Status::MachineDown
                | Status::CannotStart
        )
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Attempt {
    /// The numbering includes the earlier attempts in the window, because they count towards the limit.
    pub number: u64,
    pub wait: Span,
    pub result: Status,
    /// Whether the order was sent over a cut link, or to a machine that was down.
    pub is_lost: bool,
    incarnation: Incarnation,
}

/// The period from a real or suspected failure until the process runs again, and the supervisor knows it.
#[derive(Clone, Debug, PartialEq)]
pub struct Outage {
    pub cause: Status,
    pub attempts: Vec<Attempt>,
    pub attempt_count: u64,
    /// Time of the latest failure, or the start of the latest backoff.
    pub waiting_since: Time,
    pub is_backing_off: bool,
    /// Whether the first restart was scheduled before the crash.
    pub was_scheduled: bool,
    pub ended_at: Option<Time>,
}

/// Updates the outage of a process after a step. `attempts_in_window` includes an attempt made in this step.
pub fn track(
    slot: &mut Option<Outage>,
    world: &World<Node>,
    node: NodeId,
    attempts_in_window: &dyn Fn() -> u64,
) {
    let status = Status::of(world, node);
    let fired = |rule| world.fired().any(|it| it == rule);
    let is_backing_off = supervisor(world).is_some_and(|it| {
        matches!(
            it.activity, SupervisorActivity::BackingOff { failed_child, .. } if it.children[failed_child].node == node
        )
    });
    let order = world.last_sent().find_map(|(flight, msg)| match msg {
        Msg::Start { incarnation, .. } => Some((flight.to, *incarnation)),
        _ => None,
    });
    let is_printed_attempt = order.is_some_and(|(to, _)| to == node) && fired(Rule::PrintedStart);
    let is_failing = status.is_fault() || is_backing_off || is_printed_attempt;

    slot.take_if(|it| {
        fired(Rule::Reset) || it.ended_at.is_some() && (is_failing || status != Status::Running)
    });
    if is_failing && slot.is_none() {
        let is_alive = matches!(status, Status::Running | Status::Starting);
        *slot = Some(Outage {
            cause: if is_alive { Status::Unheard } else { status },
            attempts: Vec::new(),
            attempt_count: 0,
            waiting_since: world.now(),
            is_backing_off,
            was_scheduled: false,
            ended_at: None,
        });
    }

    let Some(outage) = slot.as_mut().filter(|it| it.ended_at.is_none()) else { return };
    // The first restart repairs a real failure, even if a false alarm has scheduled it.
    let has_crashed = matches!(status, Status::Crashed | Status::MachineDown);
    if outage.cause == Status::Unheard && outage.attempts.is_empty() && has_crashed {
        outage.cause = status;
        outage.waiting_since = world.now();
        outage.was_scheduled = is_backing_off;
    }

    // Giving up marks every process as down, even one that was confirmed in the same step.
    let is_confirmed = fired(Rule::ChildIsReady)
        && matches!(world.last().happening, StepKind::Deliver { from, .. } if from == node);
    let is_recovered =
        status == Status::Running && !is_failing && (is_confirmed || !is_suspected(world, node));
    outage.update_result(world, node, is_recovered);

    if let Some((_, incarnation)) = order
        && (is_printed_attempt || outage.is_backing_off && fired(Rule::CountAttempt))
    {
        let number = outage.attempts.last().map_or(0, |it| it.number + 1).max(attempts_in_window());
        let wait = world.now().since(std::mem::replace(&mut outage.waiting_since, world.now()));
        let is_lost = world.is_cut(SUPERVISOR, node) || status == Status::MachineDown;
        let result = Status::Ordered;
        outage.attempts.push(Attempt { number, wait, result, is_lost, incarnation });
        outage.attempts.drain(..outage.attempts.len().saturating_sub(ATTEMPTS_MAX));
        outage.attempt_count += 1;
    } else if is_backing_off && fired(Rule::WaitBeforeRestart) {
        outage.waiting_since = world.now();
    }

    outage.is_backing_off = is_backing_off;
    if is_recovered {
        outage.ended_at = Some(world.now());
        // Keep the outage only if one of its restarts ended it.
        slot.take_if(|it| it.attempts.last().is_none_or(|it| it.result != Status::Running));
    }
}

impl Outage {
    /// Stops counting the attempts of other outages that have left the window.
    pub fn renumber(&mut self, attempts_in_window: u64) {
        let last = self.attempts.last().map_or(0, |it| it.number);
        let expired = last.saturating_sub(attempts_in_window);
        for (attempt, own) in self.attempts.iter_mut().rev().zip((1..=self.attempt_count).rev()) {
            attempt.number = attempt.number.saturating_sub(expired).max(own);
        }
    }

    fn update_result(&mut self, world: &World<Node>, node: NodeId, is_recovered: bool) {
        let is_open = |it: &&mut Attempt| {
            matches!(it.result, Status::Ordered | Status::Starting | Status::Running)
        };
        let Some(attempt) = self.attempts.last_mut().filter(is_open) else { return };

        let has_arrived =
            active_host(world, node).is_some_and(|it| it.newest_incarnation == attempt.incarnation);
        attempt.is_lost &= !has_arrived;

        let ending = world.fired().find_map(|rule| match rule {
            Rule::NotReadyInTime => Some(Status::TimedOut),
            Rule::WaitBeforeRestart | Rule::GiveUp | Rule::StartChildren => Some(Status::Cancelled),
            _ => None,
        });

        let result = match ending {
            Some(result) if !is_recovered => result,
            _ if has_arrived || attempt.result != Status::Ordered => Status::of(world, node),
            _ => return,
        };

        if std::mem::replace(&mut attempt.result, result) != result {
            self.waiting_since = world.now();
        }
    }
}

fn is_suspected(world: &World<Node>, node: NodeId) -> bool {
    match world.node(SUPERVISOR) {
        Some(Node::Supervisor(it)) => it.children.iter().any(|it| it.node == node && !it.is_up),
        Some(Node::Printed(it)) => it.managers.iter().any(|it| it.node == node && !it.is_up),
        _ => false,
    }
}
