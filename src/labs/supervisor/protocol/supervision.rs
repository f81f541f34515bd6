//! The supervisor, which starts processes in order, restarts those that fail, and gives up at the restart limit.

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Span, Time, exactly};

use super::message::{Command, Fault, Incarnation, Msg, Timer};
use super::node::{Durable, Node, OPERATOR};
use super::restart_log::{RestartLog, backoff_delay};
use super::rules::reasons;
use super::variants::Flaw;

/// A supervisor with its children. Like an OTP supervisor, it works sequentially: while it waits for one process, it
/// does not restart another process.
#[derive(Clone, Debug)]
pub struct Supervisor {
    pub children: Vec<Child>,
    pub restart_log: RestartLog,
    pub activity: SupervisorActivity,
    /// The newest incarnation that the supervisor has issued.
    pub newest_incarnation: Incarnation,
    pub escalation_count: u64,
    /// Whether the current start is a restart attempt rather than the initial start.
    is_restart_attempt: bool,
}

/// The supervisor's view of one process.
#[derive(Clone, Debug)]
pub struct Child {
    pub node: NodeId,
    /// The incarnation that the supervisor last started, or 0 if it has not started this process yet.
    pub incarnation: Incarnation,
    /// Whether the supervisor considers the child's current incarnation up.
    pub is_up: bool,
    last_heartbeat: Time,
}

/// The supervisor's current activity. Children are identified by index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SupervisorActivity {
    Monitoring,
    /// Waiting for the backoff to end at `until`, before restarting the child with index `failed_child`.
    BackingOff {
        failed_child: usize,
        until: Time,
    },
    /// Waiting for `child` to become ready. The children after it, up to but excluding `end`, start next.
    Starting {
        child: usize,
        end: usize,
        since: Time,
    },
    /// The supervisor has given up. `acknowledged` is set once the operator has acknowledged the page.
    GivenUp {
        acknowledged: bool,
    },
}

impl NodeRole<Node> for Supervisor {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Spawned { incarnation } => {
                fire!(cx, SpawnedIsNotReady, incarnation, from);
                if cx.config().has(Flaw::SpawnedIsReady) {
                    self.on_ready(from, incarnation, cx);
                }
            }
            Msg::Ready { incarnation } => self.on_ready(from, incarnation, cx),
            Msg::Alive { incarnation } => self.on_heartbeat(from, incarnation, cx),
            Msg::Exited { incarnation } => self.on_exited(from, incarnation, cx),
            Msg::Noted { number } => self.on_page_acknowledged(number, cx),
            Msg::Start { .. }
            | Msg::Stop { .. }
            | Msg::Escalate { .. }
            | Msg::Request { .. }
            | Msg::Reply { .. }
            | Msg::Call { .. }
            | Msg::Answer { .. } => panic!("this is never sent to a supervisor"),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Silent(node) => self.on_heartbeat_timeout(node, cx),
            Timer::Backoff => self.on_backoff_elapsed(cx),
            Timer::Ready(node) => self.on_readiness_timeout(node, cx),
            Timer::Page => self.page_operator(cx),
            _ => panic!("this node never sets this timer"),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        match command {
            Command::Reset => self.reset(cx),
            _ => fire!(cx, NotItsBusiness::Unsupported),
        }
    }

    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        match fault {
            Fault::ClockBack(_) | Fault::Race => fire!(cx, MonotonicClock),
            _ => fire!(cx, NotItsBusiness::Unsupported),
        }
    }
}

impl Supervisor {
    pub fn start(durable: Durable, cx: &mut Cx<'_, Node>) -> Supervisor {
        let last_heartbeat = cx.now();
        let child = |&node: &NodeId| Child { node, incarnation: 0, is_up: false, last_heartbeat };
        let children = cx.all('w').iter().map(child).collect();
        let (incarnation, record, escalations, given_up) = match durable {
            Durable::Supervisor {
                incarnation,
                restart_log: record,
                escalations,
                page_acknowledged_after_giving_up: given_up,
            } => (incarnation, record, escalations, given_up),
            Durable::Nothing | Durable::Host { .. } | Durable::Operator { .. } => {
                (0, RestartLog::default(), 0, None)
            }
        };

        let activity = SupervisorActivity::Monitoring;
        let is_restart_attempt = false;
        let mut supervisor = Supervisor {
            children,
            restart_log: record,
            activity,
            newest_incarnation: incarnation,
            escalation_count: escalations,
            is_restart_attempt,
        };

        match given_up {
            Some(noted) => {
                supervisor.activity = SupervisorActivity::GivenUp { acknowledged: noted };
                fire!(cx, StayGivenUp, escalations);
                if !noted {
                    supervisor.page_operator(cx);
                }
            }
            None => supervisor.start_all(cx),
        }
        supervisor
    }

    /// Starts every child, in order.
    fn start_all(&mut self, cx: &mut Cx<'_, Node>) {
        self.children.iter_mut().for_each(|child| child.incarnation = 0);
        fire!(cx, StartChildren);
        self.start_children_from(0, cx);
    }

    /// Starts child `first` and the children after it. This does not count as a restart attempt.
    fn start_children_from(&mut self, first: usize, cx: &mut Cx<'_, Node>) {
        self.newest_incarnation += 1;
        self.is_restart_attempt = false;
        self.start_child(first, self.children.len(), cx);
        self.save(cx);
    }

    fn save(&self, cx: &mut Cx<'_, Node>) {
        let incarnation = self.newest_incarnation;
        let escalations = self.escalation_count;
        let forgets = cx.config().has(Flaw::ForgetsRecord);
        let restart_log = if forgets { RestartLog::default() } else { self.restart_log.clone() };
        let page_acknowledged_after_giving_up = match self.activity {
            SupervisorActivity::GivenUp { acknowledged: noted } => Some(noted),
            SupervisorActivity::Monitoring
            | SupervisorActivity::BackingOff { .. }
            | SupervisorActivity::Starting { .. } => None,
        };

        cx.save(Durable::Supervisor {
            incarnation,
            restart_log,
            escalations,
            page_acknowledged_after_giving_up,
        });
    }

    fn index_of(&self, node: NodeId) -> usize {
        let index = self.children.iter().position(|child| child.node == node);
        index.expect("the node is one of the supervised machines")
    }

    // ---- Starting ----

    fn start_child(&mut self, index: usize, end: usize, cx: &mut Cx<'_, Node>) {
        let count = self.children.len();
        let incarnation = self.newest_incarnation;
        // Determine the incarnation of the child's session partner. A partner that is about to start in the same group
        // will get the current incarnation number, and a partner that has never been started will get the next number.
        let tie = cx.config().ties.session_partner_of(index, count).map_or(0, |tied| {
            match &self.children[tied] {
                _ if (index..end).contains(&tied) => incarnation,
                Child { incarnation: 0, .. } => incarnation + 1,
                child => child.incarnation,
            }
        });

        let since = cx.now();
        let child = &mut self.children[index];
        child.incarnation = incarnation;
        child.is_up = false;

        let node = child.node;
        cx.cancel_timer(Timer::Silent(node));
        fire!(cx, StartChild, node, incarnation);
        cx.send(node, Msg::Start { incarnation, tie });
        cx.set_timer(Timer::Ready(node), exactly(cx.config().readiness_timeout()));
        self.activity = SupervisorActivity::Starting { child: index, end, since };
    }

    fn on_ready(&mut self, from: NodeId, incarnation: Incarnation, cx: &mut Cx<'_, Node>) {
        let index = self.index_of(from);
        let SupervisorActivity::Starting { child, end, .. } = self.activity else {
            return fire!(cx, IgnoreOldLife, incarnation, from);
        };
        if child != index || incarnation != self.children[index].incarnation {
            return fire!(cx, IgnoreOldLife, incarnation, from);
        }

        let child = &mut self.children[index];
        child.is_up = true;
        child.last_heartbeat = cx.now();
        cx.cancel_timer(Timer::Ready(from));
        cx.set_timer(Timer::Silent(from), exactly(cx.config().heartbeat_timeout()));
        cx.trust(from);
        fire!(cx, ChildIsReady, from, incarnation);

        if index + 1 < end {
            return self.start_child(index + 1, end, cx);
        }

        self.activity = SupervisorActivity::Monitoring;
        if cx.config().has(Flaw::CountsSuccesses) && self.is_restart_attempt {
            self.restart_log.record_attempt(cx.now(), cx.config().window);
            self.save(cx);
        }
        self.start_remaining_children(cx);
    }

    /// Continues after a group has started: restarts a child that failed meanwhile, or resumes an interrupted initial
    /// start.
    fn start_remaining_children(&mut self, cx: &mut Cx<'_, Node>) {
        let begun = |child: &Child| child.incarnation > 0;
        if let Some(failed) = self.children.iter().position(|child| begun(child) && !child.is_up) {
            return self.schedule_restart(failed, cx);
        }
        if let Some(next) = self.children.iter().position(|child| !begun(child)) {
            fire!(cx, GoOnStarting, node = self.children[next].node);
            self.start_children_from(next, cx);
        }
    }

    fn on_readiness_timeout(&mut self, node: NodeId, cx: &mut Cx<'_, Node>) {
        let SupervisorActivity::Starting { since, .. } = self.activity else { return };
        let waited = cx.now().since(since);
        let max = cx.config().readiness_timeout();
        if waited < max {
            return rearm_early_timer(waited, max, Timer::Ready(node), cx);
        }
        cx.suspect(node);
        fire!(cx, NotReadyInTime, node, waited);
        self.schedule_restart(self.index_of(node), cx);
    }

    // ---- Monitoring ----

    fn on_heartbeat(&mut self, from: NodeId, incarnation: Incarnation, cx: &mut Cx<'_, Node>) {
        let index = self.index_of(from);
        let now = cx.now();
        let child = &mut self.children[index];
        if let SupervisorActivity::GivenUp { .. } = self.activity {
            fire!(cx, StopAgain, from, incarnation);
            return cx.send(from, Msg::Stop { before: self.newest_incarnation + 1 });
        }
        if !child.is_up || child.incarnation != incarnation {
            return fire!(cx, IgnoreOldLife, incarnation, from);
        }

        child.last_heartbeat = now;
        cx.set_timer(Timer::Silent(from), exactly(cx.config().heartbeat_timeout()));
        fire!(cx, HearChild, from, incarnation);
    }

    fn on_heartbeat_timeout(&mut self, node: NodeId, cx: &mut Cx<'_, Node>) {
        let index = self.index_of(node);
        let silence = cx.now().since(self.children[index].last_heartbeat);
        let timeout = cx.config().heartbeat_timeout();
        if silence < timeout {
            return rearm_early_timer(silence, timeout, Timer::Silent(node), cx);
        }
        fire!(cx, SuspectChild, node, silence);
        self.on_child_failed(index, cx);
    }

    fn on_exited(&mut self, from: NodeId, incarnation: Incarnation, cx: &mut Cx<'_, Node>) {
        let index = self.index_of(from);
        let child = &self.children[index];
        let awaited =
            matches!(self.activity, SupervisorActivity::Starting { child, .. } if child == index);
        if child.incarnation != incarnation || !(child.is_up || awaited) {
            return fire!(cx, IgnoreOldLife, incarnation, from);
        }
        fire!(cx, ChildExited, incarnation, node = from);
        self.on_child_failed(index, cx);
    }

    /// Marks a child as failed and schedules its restart, unless another restart is in progress.
    fn on_child_failed(&mut self, index: usize, cx: &mut Cx<'_, Node>) {
        let child = &mut self.children[index];
        child.is_up = false;
        let node = child.node;
        cx.cancel_timer(Timer::Silent(node));
        cx.suspect(node);

        match self.activity {
            SupervisorActivity::Monitoring => self.schedule_restart(index, cx),
            SupervisorActivity::Starting { child, .. } if child == index => {
                cx.cancel_timer(Timer::Ready(node));
                self.schedule_restart(index, cx);
            }
            SupervisorActivity::Starting { .. } | SupervisorActivity::BackingOff { .. } => {
                fire!(cx, OneAfterTheOther, node)
            }
            SupervisorActivity::GivenUp { .. } => {}
        }
    }

    // ---- Restarting ----

    /// Schedules a restart of child `failed` after the backoff, or gives up if the restart limit is reached.
    fn schedule_restart(&mut self, failed: usize, cx: &mut Cx<'_, Node>) {
        let now = cx.now();
        let max = cx.config().restarts_max;
        let window = cx.config().window;
        let recent = if cx.config().has(Flaw::HalfOpenWindow) {
            self.restart_log.count_in_half_open_window(now, window)
        } else {
            self.restart_log.count_in_window(now, window)
        };

        if recent >= max {
            return self.give_up(recent, cx);
        }

        let base = cx.config().backoff;
        let longest = cx.config().backoff_max;
        let wait = if cx.config().has(Flaw::NoBackoff) {
            Span::from_us(1)
        } else {
            backoff_delay(base, longest, recent)
        };

        fire!(cx, WaitBeforeRestart, recent, max, window, node = self.children[failed].node, wait);
        self.activity = SupervisorActivity::BackingOff { failed_child: failed, until: now + wait };
        cx.set_timer(Timer::Backoff, exactly(wait));
    }

    /// Makes the restart attempt once the backoff has elapsed.
    fn on_backoff_elapsed(&mut self, cx: &mut Cx<'_, Node>) {
        let SupervisorActivity::BackingOff { failed_child: failed, until } = self.activity else {
            return;
        };
        if cx.now() < until {
            let left = until.since(cx.now());
            fire!(cx, NotYet::Backoff, left);
            return cx.set_timer(Timer::Backoff, exactly(left));
        }
        self.attempt_restart(failed, cx);
    }

    fn attempt_restart(&mut self, failed: usize, cx: &mut Cx<'_, Node>) {
        let count = self.children.len();
        let group = if cx.config().has(Flaw::OnlyTheFailed) {
            failed..failed + 1
        } else {
            cx.config().strategy.restart_group(failed, count)
        };

        self.newest_incarnation += 1;
        self.is_restart_attempt = true;
        let incarnation = self.newest_incarnation;
        let node = self.children[failed].node;
        if !cx.config().has(Flaw::CountsSuccesses) {
            self.restart_log.record_attempt(cx.now(), cx.config().window);
        }

        fire!(cx, CountAttempt, node);
        for index in group.clone().rev().filter(|index| *index != group.start) {
            self.stop_child(index, incarnation, cx);
        }
        self.start_child(group.start, group.end, cx);
        self.save(cx);
    }

    fn stop_child(&mut self, index: usize, before: Incarnation, cx: &mut Cx<'_, Node>) {
        let child = &mut self.children[index];
        child.is_up = false;
        let node = child.node;
        cx.cancel_timer(Timer::Silent(node));
        fire!(cx, StopChild, node, before);
        cx.send(node, Msg::Stop { before });
    }

    // ---- Giving up ----

    fn give_up(&mut self, recent: u64, cx: &mut Cx<'_, Node>) {
        self.escalation_count += 1;
        let window = cx.config().window;
        fire!(cx, GiveUp, recent, window);
        for index in (0..self.children.len()).rev() {
            self.stop_child(index, self.newest_incarnation + 1, cx);
        }

        self.activity = SupervisorActivity::GivenUp { acknowledged: false };
        self.save(cx);
        self.page_operator(cx);
        if cx.config().has(Flaw::GoesOn) {
            self.activity =
                SupervisorActivity::BackingOff { failed_child: 0, until: cx.now() + window };
            cx.set_timer(Timer::Backoff, exactly(window));
        }
    }

    /// Pages the operator, and sets a timer to repeat the page until it is acknowledged.
    fn page_operator(&mut self, cx: &mut Cx<'_, Node>) {
        if cx.config().has(Flaw::NewNumbers) {
            self.escalation_count += 1;
        }
        let number = self.escalation_count;
        fire!(cx, Escalate, number);
        cx.send(OPERATOR, Msg::Escalate { number });
        cx.set_timer(Timer::Page, exactly(cx.config().readiness_timeout()));
    }

    fn on_page_acknowledged(&mut self, number: u64, cx: &mut Cx<'_, Node>) {
        match self.activity {
            SupervisorActivity::GivenUp { acknowledged: false }
                if number == self.escalation_count =>
            {
                self.activity = SupervisorActivity::GivenUp { acknowledged: true };
                cx.cancel_timer(Timer::Page);
                fire!(cx, OperatorKnows, number);
                self.save(cx);
            }
            SupervisorActivity::GivenUp { .. }
            | SupervisorActivity::Monitoring
            | SupervisorActivity::BackingOff { .. }
            | SupervisorActivity::Starting { .. } => fire!(cx, IgnoreRepeated::Closed, number),
        }
    }

    /// Clears the record of attempts and starts all processes, if the supervisor has given up.
    fn reset(&mut self, cx: &mut Cx<'_, Node>) {
        let SupervisorActivity::GivenUp { .. } = self.activity else {
            return fire!(cx, NothingToReset);
        };
        cx.cancel_timer(Timer::Page);
        self.restart_log = RestartLog::default();
        self.activity = SupervisorActivity::Monitoring;
        fire!(cx, Reset);
        self.start_all(cx);
    }
}

/// Re-arms a timer that fired too early. A timer fires early if the user fires it manually or if the clock is changed.
fn rearm_early_timer(waited: Span, needed: Span, timer: Timer, cx: &mut Cx<'_, Node>) {
    fire!(cx, NotYet, waited, needed);
    cx.set_timer(timer, exactly(Span(needed.0 - waited.0)));
}
