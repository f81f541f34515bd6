//! The course's recovery manager, including its flaws. There is one manager per service.
//!
//! The course's code leaves several things undefined, which this module fills in:
//!
//! * `attempt_recovery` is called by a monitor that notices the service's exit or its missing heartbeats. The monitor
//!   repeats the call if `attempt_recovery` raises an exception.
//! * `service.stop()` sends STOP and does not wait. With `stop_raises`, it raises if the process is already gone.
//! * `service.start()` sends START and returns once the process is running. It raises if the process cannot start, or
//!   if there is no answer within the readiness timeout.
//! * `time.time()` is the node's clock, minus the offset from the `clock-back` fault.
//! * The constructor starts nothing, so its caller starts the services.

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Span, Time, exactly};

use super::message::{Command, Fault, Incarnation, Msg, Timer};
use super::node::Node;
use super::rules::reasons;

/// The supervisor node that runs the course's code: one recovery manager per service, and the monitors that call them.
#[derive(Clone, Debug)]
pub struct PrintedSupervisor {
    pub managers: Vec<RecoveryManager>,
    incarnation: Incarnation,
    /// Total offset by which the wall clock has been set back.
    clock_offset: Span,
    /// Whether two threads will notice the next failure at once (the `race` fault).
    race_pending: bool,
}

/// Models the course's `ServiceRecoveryManager`. Its `restart_count` field is omitted, because the course's code never
/// updates it (flaw SV-7).
#[derive(Clone, Debug)]
pub struct RecoveryManager {
    pub node: NodeId,
    /// Wall-clock times of the successful restarts, in microseconds (`self.restart_times` in the course's code).
    pub restart_times: Vec<i64>,
    pub incarnation: Incarnation,
    pub is_up: bool,
    last_heartbeat: Time,
    /// Whether the process is known to have exited.
    has_exited: bool,
    /// Wall-clock time at which the current `attempt_recovery` call began, in microseconds. `None` if no call is in
    /// progress.
    attempt_started_at: Option<i64>,
    /// Whether two threads are running `attempt_recovery` at once.
    is_racing: bool,
}

impl NodeRole<Node> for PrintedSupervisor {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        let index = self.index_of(from);
        match msg {
            Msg::Spawned { incarnation } => self.on_start_returned(index, incarnation, cx),
            Msg::Exited { incarnation } => self.on_exit(index, incarnation, cx),
            Msg::Alive { incarnation } | Msg::Ready { incarnation } => {
                let manager = &mut self.managers[index];
                if manager.is_up && manager.incarnation == incarnation {
                    manager.last_heartbeat = cx.now();
                    cx.set_timer(Timer::Silent(from), exactly(cx.config().heartbeat_timeout()));
                    fire!(cx, HearChild, from, incarnation);
                }
            }
            Msg::Start { .. }
            | Msg::Stop { .. }
            | Msg::Escalate { .. }
            | Msg::Noted { .. }
            | Msg::Request { .. }
            | Msg::Reply { .. }
            | Msg::Call { .. }
            | Msg::Answer { .. } => panic!("this is never sent to a supervisor"),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Silent(node) => {
                let index = self.index_of(node);
                fire!(cx, SuspectChild::Printed, node);
                self.on_failure(index, cx);
            }
            Timer::Grace(node) => {
                let index = self.index_of(node);
                fire!(cx, PrintedStart, node);
                self.send_start(index, cx);
                if std::mem::take(&mut self.managers[index].is_racing) {
                    fire!(cx, PrintedStart::SecondThread, node);
                    self.send_start(index, cx);
                }
            }
            Timer::Ready(node) => {
                fire!(cx, PrintedRaise::NoAnswer);
                self.on_start_exception(self.index_of(node), cx);
            }
            Timer::Again(node) => self.attempt_recovery(self.index_of(node), cx),
            Timer::Backoff | Timer::Page | Timer::Up | Timer::Beat | Timer::Ask => {
                panic!("the as-printed variant sets no such timer")
            }
        }
    }

    fn on_command(&mut self, _: Command, cx: &mut Cx<'_, Node>) {
        fire!(cx, NotItsBusiness::Unsupported);
    }

    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        match fault {
            Fault::ClockBack(span) => self.set_clock_back(span, cx),
            Fault::Race => self.inject_race(cx),
            _ => fire!(cx, NotItsBusiness::Unsupported),
        }
    }
}

impl PrintedSupervisor {
    pub fn start(cx: &mut Cx<'_, Node>) -> PrintedSupervisor {
        let now = cx.now();
        let manager = |&node: &NodeId| RecoveryManager {
            node,
            restart_times: Vec::new(),
            incarnation: 0,
            is_up: false,
            last_heartbeat: now,
            has_exited: false,
            attempt_started_at: None,
            is_racing: false,
        };

        let managers = cx.all('w').iter().map(manager).collect();
        // The course's code saves nothing to disk. Incarnations must still increase after a crash, so their numbering
        // starts at the current clock time.
        let incarnation = now.0;
        let mut printed = PrintedSupervisor {
            managers,
            incarnation,
            clock_offset: Span::ZERO,
            race_pending: false,
        };

        fire!(cx, StartChildren::Printed);
        for index in 0..printed.managers.len() {
            printed.send_start(index, cx);
        }
        printed
    }

    fn index_of(&self, node: NodeId) -> usize {
        let index = self.managers.iter().position(|manager| manager.node == node);
        index.expect("the node is one of the supervised machines")
    }

    fn wall_clock(&self, cx: &Cx<'_, Node>) -> i64 {
        cx.now().0 as i64 - self.clock_offset.0 as i64
    }

    fn set_clock_back(&mut self, span: Span, cx: &mut Cx<'_, Node>) {
        self.clock_offset += span;
        fire!(cx, PrintedClockBack, span);
    }

    fn inject_race(&mut self, cx: &mut Cx<'_, Node>) {
        self.race_pending = true;
        fire!(cx, PrintedRace);
    }

    fn send_start(&mut self, index: usize, cx: &mut Cx<'_, Node>) {
        self.incarnation += 1;
        let count = self.managers.len();
        let tie = cx
            .config()
            .ties
            .session_partner_of(index, count)
            .map_or(0, |tied| self.managers[tied].incarnation);

        let manager = &mut self.managers[index];
        manager.incarnation = self.incarnation;
        manager.has_exited = false;
        cx.send(manager.node, Msg::Start { incarnation: self.incarnation, tie });
        cx.set_timer(Timer::Ready(manager.node), exactly(cx.config().readiness_timeout()));
    }

    /// Handles the return of `service.start()`, which the course's code treats as a successful recovery.
    fn on_start_returned(&mut self, index: usize, incarnation: Incarnation, cx: &mut Cx<'_, Node>) {
        let now = cx.now();
        let manager = &mut self.managers[index];
        if manager.incarnation != incarnation {
            return;
        }

        let node = manager.node;
        manager.is_up = true;
        manager.last_heartbeat = now;
        cx.cancel_timer(Timer::Ready(node));

        // The process sends no heartbeats until it is ready, so extend the first timeout by the time that the process
        // needs to start.
        let timeout = cx.config().heartbeat_timeout() + cx.config().start;
        cx.set_timer(Timer::Silent(node), exactly(timeout));
        cx.trust(node);
        if let Some(current_time) = manager.attempt_started_at.take() {
            manager.restart_times.push(current_time);
            fire!(cx, PrintedReturnTrue, node);
        }
    }

    fn on_exit(&mut self, index: usize, incarnation: Incarnation, cx: &mut Cx<'_, Node>) {
        let manager = &mut self.managers[index];
        if manager.incarnation != incarnation {
            return;
        }

        manager.has_exited = true;
        if manager.is_up {
            fire!(cx, ChildExited, incarnation, node = manager.node);
            return self.on_failure(index, cx);
        }

        fire!(cx, PrintedRaise::CannotStart);
        self.on_start_exception(index, cx);
    }

    fn on_failure(&mut self, index: usize, cx: &mut Cx<'_, Node>) {
        let manager = &mut self.managers[index];
        manager.is_up = false;
        cx.cancel_timer(Timer::Silent(manager.node));
        cx.suspect(manager.node);
        self.attempt_recovery(index, cx);
    }

    /// Models `except Exception as e: raise RecoveryFailedError`, which does not record the attempt.
    fn on_start_exception(&mut self, index: usize, cx: &mut Cx<'_, Node>) {
        let manager = &mut self.managers[index];
        manager.attempt_started_at = None;
        let node = manager.node;
        cx.cancel_timer(Timer::Ready(node));
        cx.suspect(node);
        self.attempt_recovery(index, cx);
    }

    fn attempt_recovery(&mut self, index: usize, cx: &mut Cx<'_, Node>) {
        let current_time = self.wall_clock(cx);
        let window = cx.config().window.0 as i64;
        let max = cx.config().restarts_max as usize;
        let beat = exactly(cx.config().beat);
        let manager = &mut self.managers[index];
        let node = manager.node;
        if manager.restart_times.iter().any(|t| current_time - t == window) {
            fire!(cx, PrintedForget, node);
        }

        manager.restart_times.retain(|t| current_time - t < window);
        if manager.restart_times.len() >= max {
            fire!(cx, PrintedTooMany, max, node);
            return cx.set_timer(Timer::Again(node), beat);
        }
        if manager.has_exited && cx.config().stop_raises {
            fire!(cx, PrintedStopRaises, node);
            return cx.set_timer(Timer::Again(node), beat);
        }

        manager.attempt_started_at = Some(current_time);
        manager.is_racing = std::mem::take(&mut self.race_pending);
        fire!(cx, PrintedStop, node);
        cx.send(node, Msg::Stop { before: manager.incarnation + 1 });
        cx.set_timer(Timer::Grace(node), exactly(cx.config().grace));
    }
}
