//! A machine and the process that it runs.

use faultline_kit::{NodeRole, Serial, fire};
use faultline_sim::{Cx, NodeId, Time, exactly, phrase};

use super::message::{Command, Fault, Incarnation, Msg, Timer};
use super::node::{Durable, Node, SUPERVISOR};
use super::rules::reasons;

/// The memory that a process uses when it starts.
pub const BASE_MEMORY_PERCENT: u64 = 5;

/// A machine, which starts and stops its process on the supervisor's commands and reports the process's state.
#[derive(Clone, Debug)]
pub struct Host {
    pub me: NodeId,
    /// The newest incarnation that the supervisor has ordered this machine to start or stop. The value survives a
    /// crash, so that stale commands are still rejected.
    pub newest_incarnation: Incarnation,
    /// Whether a process should be running, because the supervisor's newest command was a start. The flag survives a
    /// crash.
    pub should_run: bool,
    pub process: Option<Process>,
    /// Whether the program leaks memory. The leak affects every incarnation, so a restart does not fix it.
    pub leaks_memory: bool,
    pub has_bad_config: bool,
    /// Whether the process ended without a stop command, possibly because the machine crashed.
    pub has_failed: bool,
    /// Whether the configuration was repaired after that, which ends the fault even before a restart.
    is_mended: bool,
}

/// One incarnation of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Process {
    pub incarnation: Incarnation,
    /// The incarnation of this process's session partner, or 0 if it has none.
    pub partner_incarnation: Incarnation,
    pub state: ProcessState,
    /// Memory in use, in percent.
    pub memory_percent: u64,
    pub started_at: Time,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProcessState {
    Starting,
    Ready,
    /// The process exists but makes no progress.
    Hung,
}

impl NodeRole<Node> for Host {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Start { incarnation, tie } => self.start_process(incarnation, tie, cx),
            Msg::Stop { before } => self.stop_process(before, cx),
            Msg::Request { number } => self.on_request(from, number, cx),
            Msg::Call { client, number, incarnation } => {
                let known = self.ready_incarnation() == Some(incarnation);
                if !known {
                    fire!(cx, RefuseOldSession, incarnation);
                }
                cx.send(from, Msg::Answer { client, number, known });
            }
            Msg::Answer { client, number, known } => {
                if known && self.ready_incarnation().is_some() {
                    self.serve_request(client, number, cx);
                } else {
                    fire!(cx, FailRequest::StaleSession);
                    cx.send(client, Msg::Reply { number, served: false });
                }
            }
            Msg::Spawned { .. }
            | Msg::Ready { .. }
            | Msg::Exited { .. }
            | Msg::Alive { .. }
            | Msg::Escalate { .. }
            | Msg::Noted { .. }
            | Msg::Reply { .. } => panic!("this is never sent to a machine"),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Up => self.on_start_timer(cx),
            Timer::Beat => self.send_heartbeat(cx),
            _ => panic!("this node never sets this timer"),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        match command {
            Command::Kill => match self.process {
                Some(Process { incarnation, .. }) => {
                    fire!(cx, ProcessExits::Killed, incarnation);
                    self.fail_process(incarnation, cx);
                }
                None => fire!(cx, NothingToStop::NoProcess),
            },
            Command::Mend => {
                self.is_mended |= self.has_bad_config;
                self.leaks_memory = false;
                self.has_bad_config = false;
                fire!(cx, Mend);
            }
            Command::Reset => fire!(cx, NotItsBusiness::NotSupervisor),
        }
    }

    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        match fault {
            Fault::Exit => match self.process {
                Some(Process { incarnation, .. }) => {
                    fire!(cx, ProcessExits::TransientError, incarnation);
                    self.fail_process(incarnation, cx);
                }
                None => fire!(cx, NothingToStop::NoProcess),
            },
            Fault::Hang => match &mut self.process {
                Some(process) => {
                    process.state = ProcessState::Hung;
                    cx.cancel_timer(Timer::Up);
                    cx.cancel_timer(Timer::Beat);
                    fire!(cx, ProcessHangs);
                }
                None => fire!(cx, NothingToStop::NoProcess),
            },
            Fault::Leak => {
                self.leaks_memory = true;
                fire!(cx, BeginLeak);
            }
            Fault::BadConfig => {
                self.has_bad_config = true;
                fire!(cx, BadConfig);
            }
            Fault::ClockBack(_) | Fault::Race => fire!(cx, NotItsBusiness::NotSupervisor),
        }
    }

    /// Returns whether any of the lab's faults still affects this machine.
    fn has_active_fault(&self) -> bool {
        let hangs = self.process.is_some_and(|process| process.state == ProcessState::Hung);
        self.leaks_memory || self.has_bad_config || self.has_failed && !self.is_mended || hangs
    }
}

impl Host {
    pub fn start(newest: Incarnation, wanted: bool, cx: &mut Cx<'_, Node>) -> Host {
        let me = cx.me();
        if newest > 0 {
            fire!(cx, MachineIsBack);
            cx.send(SUPERVISOR, Msg::Exited { incarnation: newest });
        }

        Host {
            me,
            newest_incarnation: newest,
            should_run: wanted,
            process: None,
            leaks_memory: false,
            has_bad_config: false,
            has_failed: wanted,
            is_mended: false,
        }
    }

    fn save(&self, cx: &mut Cx<'_, Node>) {
        cx.save(Durable::Host {
            newest_incarnation: self.newest_incarnation,
            should_run: self.should_run,
        });
    }

    /// Returns the incarnation of the process, if it is ready.
    pub fn ready_incarnation(&self) -> Option<Incarnation> {
        self.process
            .filter(|process| process.state == ProcessState::Ready)
            .map(|process| process.incarnation)
    }

    fn start_process(
        &mut self,
        incarnation: Incarnation,
        partner_incarnation: Incarnation,
        cx: &mut Cx<'_, Node>,
    ) {
        if incarnation <= self.newest_incarnation {
            return fire!(cx, RefuseOldOrder, incarnation, newest = self.newest_incarnation);
        }

        self.newest_incarnation = incarnation;
        self.should_run = true;
        self.save(cx);
        cx.cancel_timer(Timer::Beat);
        self.has_failed = false;

        if self.has_bad_config {
            cx.activate_fault("bad-config");
            cx.detect_fault(None, phrase!("{node} reports that it cannot start", node = cx.me()));
            self.process = None;
            cx.cancel_timer(Timer::Up);
            fire!(cx, CannotStart, incarnation);
            return cx.send(SUPERVISOR, Msg::Exited { incarnation });
        }

        let started_at = cx.now();
        self.process = Some(Process {
            incarnation,
            partner_incarnation,
            state: ProcessState::Starting,
            memory_percent: BASE_MEMORY_PERCENT,
            started_at,
        });

        fire!(cx, RunProcess, incarnation);
        cx.send(SUPERVISOR, Msg::Spawned { incarnation });
        cx.set_timer(Timer::Up, exactly(cx.config().start));
    }

    fn stop_process(&mut self, before: Incarnation, cx: &mut Cx<'_, Node>) {
        if self.newest_incarnation < before {
            self.newest_incarnation = before - 1;
            self.should_run = false;
            self.save(cx);
        }

        match self.process {
            Some(process) if process.incarnation < before => {
                self.end_process(cx);
                fire!(cx, StopProcess, incarnation = process.incarnation);
            }
            Some(_) | None => fire!(cx, NothingToStop::NoOlderIncarnation, before),
        }
    }

    fn end_process(&mut self, cx: &mut Cx<'_, Node>) {
        self.process = None;
        cx.cancel_timer(Timer::Up);
        cx.cancel_timer(Timer::Beat);
    }

    /// Marks the process as ready once its start time has elapsed.
    fn on_start_timer(&mut self, cx: &mut Cx<'_, Node>) {
        let now = cx.now();
        let process = self.process.as_mut().expect("the timer is set only while a process exists");
        let incarnation = process.incarnation;
        let waited = now.since(process.started_at);

        let needed = cx.config().start;
        if waited < needed {
            fire!(cx, NotYet, waited, needed);
            return cx.set_timer(Timer::Up, exactly(faultline_sim::Span(needed.0 - waited.0)));
        }

        process.state = ProcessState::Ready;
        fire!(cx, BecomeReady, incarnation);
        cx.send(SUPERVISOR, Msg::Ready { incarnation });
        cx.set_timer(Timer::Beat, exactly(cx.config().beat));
    }

    fn send_heartbeat(&mut self, cx: &mut Cx<'_, Node>) {
        let leak = cx.config().leak;
        let process = self.process.as_mut().expect("the timer is set only while a process exists");
        let incarnation = process.incarnation;
        if self.leaks_memory {
            cx.activate_fault("leak");
            process.memory_percent = (process.memory_percent + leak).min(100);
            let memory = process.memory_percent;
            fire!(cx, LeakMemory, memory);
            if memory == 100 {
                fire!(cx, OutOfMemory, incarnation);
                return self.fail_process(incarnation, cx);
            }
        }

        fire!(cx, SayAlive, incarnation);
        cx.send(SUPERVISOR, Msg::Alive { incarnation });
        cx.set_timer(Timer::Beat, exactly(cx.config().beat));
    }

    /// Ends the process as a failure, and reports the exit to the supervisor.
    fn fail_process(&mut self, incarnation: Incarnation, cx: &mut Cx<'_, Node>) {
        self.end_process(cx);
        self.has_failed = true;
        self.is_mended = false;
        cx.send(SUPERVISOR, Msg::Exited { incarnation });
    }

    // ---- Requests ----

    fn on_request(&mut self, client: NodeId, number: Serial, cx: &mut Cx<'_, Node>) {
        match self.process {
            Some(Process { state: ProcessState::Ready, partner_incarnation: tie, .. }) => {
                let index = usize::from(self.me.number()) - 1;
                let workers = cx.all('w').to_vec();
                match cx.config().ties.session_partner_of(index, workers.len()) {
                    None => self.serve_request(client, number, cx),
                    Some(tied) => {
                        let to = workers[tied];
                        fire!(cx, AskTied, to, number);
                        cx.send(to, Msg::Call { client, number, incarnation: tie });
                    }
                }
            }
            Some(Process { state: ProcessState::Hung, .. }) => fire!(cx, LeaveUnanswered),
            Some(Process { state: ProcessState::Starting, .. }) => {
                fire!(cx, FailRequest::NotReady);
                cx.send(client, Msg::Reply { number, served: false });
            }
            None => {
                fire!(cx, FailRequest::NoProcess);
                cx.send(client, Msg::Reply { number, served: false });
            }
        }
    }

    fn serve_request(&self, client: NodeId, number: Serial, cx: &mut Cx<'_, Node>) {
        fire!(cx, ServeRequest, number, client);
        cx.send(client, Msg::Reply { number, served: true });
    }
}
