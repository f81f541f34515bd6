//! A server, which serves pages and answers health checks.

use faultline_kit::{NodeRole, Serial, fire};
use faultline_sim::{Cx, NodeId, Span, Time, exactly};

use super::message::{Command, Fault, Msg, PageOutcome, Probe, Timer, expected_check_answer};
use super::node::{BALANCER, DATABASE, Node, OPTIONAL_SERVICE};
use super::rules::reasons;
use super::variants::Flaw;

/// A server and the machine that it runs on.
#[derive(Clone, Debug)]
pub struct Server {
    pub me: NodeId,
    pub state: ProcessState,
    /// Maximum CPU usage of background work, in percent. Serving pages takes priority over background work.
    background_cpu_percent: u64,
    /// CPU usage of pages at the last measurement, in percent.
    page_cpu_percent: u64,
    /// Start of the current measurement period, and the number of pages requested in that period.
    cpu_sample: (Time, u64),
    /// Whether `get_cpu_usage()` raises an exception. Only the course's checker calls that function.
    pub cpu_usage_raises: bool,
    started_at: Time,
    /// Sequence number of the latest restart order.
    last_restart_order: u64,
    pending_work: Vec<PendingWork>,
    last_token: Serial,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProcessState {
    Starting,
    Healthy,
    /// The process answers, but its answers are wrong.
    Zombie,
    Hung,
}

/// A request or check that is waiting for the server's dependencies.
#[derive(Clone, Copy, Debug)]
struct PendingWork {
    token: Serial,
    kind: WorkKind,
    started_at: Time,
    /// Number of dependencies that have not answered yet.
    missing_answers: u64,
    dependency_failed: bool,
    /// Whether the database has answered successfully, or is not needed.
    database_ok: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum WorkKind {
    Page { number: u64 },
    Check { round: u64, probe: Probe },
    Health { from: NodeId, token: Serial, depth: u64 },
}

/// Maximum depth of cascading checks, so that a cycle of checks ends.
const MAX_CHECK_CASCADE_DEPTH: u64 = 8;

/// CPU usage, in percent, at or above which a server counts as overloaded.
pub const BUSY_CPU_PERCENT: u64 = 90;

/// CPU time per page.
const CPU_PER_PAGE: Span = Span::from_ms(40);

/// Minimum period over which CPU usage is measured.
const MIN_CPU_SAMPLE_PERIOD: Span = Span::from_secs(2);

impl NodeRole<Node> for Server {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        if let Msg::Restart { number } = msg {
            return self.restart(number, cx);
        }

        self.sample_cpu(cx.now());
        if matches!(self.state, ProcessState::Starting | ProcessState::Hung) {
            return fire!(cx, SayNothing);
        }

        match msg {
            Msg::Request { number, fresh } => self.on_request(number, fresh, cx),
            Msg::Check { round, probe } => self.on_check(round, probe, cx),
            Msg::Rows { token, ok } => self.on_database_reply(token, ok, cx),
            Msg::Health { token, depth } => self.on_health_request(from, token, depth, cx),
            Msg::Status { token, code } => self.on_dependency_status(token, code, cx),
            Msg::Usage { token } => {
                let cpu = (!self.cpu_usage_raises).then_some(self.cpu_percent());
                match cpu {
                    Some(percent) => fire!(cx, PrintedUsage, percent),
                    None => fire!(cx, PrintedUsage::Raises),
                }
                cx.send(from, Msg::Used { token, cpu });
            }
            Msg::Reply { .. }
            | Msg::Checked { .. }
            | Msg::Query { .. }
            | Msg::Used { .. }
            | Msg::Restart { .. }
            | Msg::Starting
            | Msg::Alert { .. } => panic!("this is never sent to a server"),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Work(token) => self.on_work_timeout(token, cx),
            Timer::Up => self.finish_startup(cx),
            _ => panic!("this node never sets this timer"),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        match command {
            Command::Load(percent) => {
                self.background_cpu_percent = percent;
                fire!(cx, TakeLoad, percent);
            }
            Command::Check | Command::Mend => fire!(cx, NotItsBusiness::Unsupported),
        }
    }

    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        match fault {
            Fault::Zombie => {
                self.state = ProcessState::Zombie;
                cx.cancel_timer(Timer::Up);
                fire!(cx, TurnZombie);
            }
            Fault::Hang => {
                self.state = ProcessState::Hung;
                cx.cancel_timer(Timer::Up);
                fire!(cx, Hang);
            }
            Fault::Raise => {
                self.cpu_usage_raises = true;
                fire!(cx, Raise);
            }
            Fault::Refuse => fire!(cx, NotItsBusiness::NotDatabase),
        }
    }

    /// Returns whether the server has one of this lab's faults, or is still starting.
    fn has_active_fault(&self) -> bool {
        self.state != ProcessState::Healthy || self.cpu_usage_raises
    }

    fn overloaded(&self) -> bool {
        self.is_busy()
    }
}

impl Server {
    pub fn start(cx: &mut Cx<'_, Node>) -> Server {
        let me = cx.me();
        let since = cx.now();
        fire!(cx, ComeUp);
        start_process(cx);
        Server {
            me,
            state: ProcessState::Starting,
            background_cpu_percent: 40,
            page_cpu_percent: 0,
            cpu_sample: (since, 0),
            cpu_usage_raises: false,
            started_at: since,
            last_restart_order: 0,
            pending_work: Vec::new(),
            last_token: Serial::start(cx),
        }
    }

    /// Returns the CPU usage in percent.
    pub fn cpu_percent(&self) -> u64 {
        self.background_cpu_percent.max(self.page_cpu_percent)
    }

    /// Returns whether the course's checker would consider the CPU overloaded.
    pub fn is_busy(&self) -> bool {
        self.cpu_percent() >= BUSY_CPU_PERCENT
    }

    fn sample_cpu(&mut self, now: Time) {
        let (since, pages) = self.cpu_sample;
        let passed = now.since(since);
        if passed >= MIN_CPU_SAMPLE_PERIOD {
            self.page_cpu_percent = (pages * CPU_PER_PAGE.0 * 100 / passed.0).min(100);
            self.cpu_sample = (now, 0);
        }
    }

    fn finish_startup(&mut self, cx: &mut Cx<'_, Node>) {
        let passed = cx.now().since(self.started_at);
        let takes = cx.config().start;
        if passed < takes {
            fire!(cx, NotYet::Startup, passed, takes);
            return cx.set_timer(Timer::Up, exactly(Span(takes.0 - passed.0)));
        }
        self.state = ProcessState::Healthy;
        fire!(cx, BeUp);
    }

    fn restart(&mut self, number: u64, cx: &mut Cx<'_, Node>) {
        if number <= self.last_restart_order {
            return fire!(cx, RefuseOldRestart, newest = self.last_restart_order);
        }

        for work in std::mem::take(&mut self.pending_work) {
            cx.cancel_timer(Timer::Work(work.token.count()));
        }
        self.last_restart_order = number;
        self.state = ProcessState::Starting;
        self.started_at = cx.now();
        self.cpu_usage_raises = false;
        fire!(cx, Restart);
        start_process(cx);
    }

    // ---- pages ----

    fn on_request(&mut self, number: u64, fresh: bool, cx: &mut Cx<'_, Node>) {
        self.cpu_sample.1 += 1;
        if fresh {
            fire!(cx, AskDatabase, number);
            let token = self.add_pending_work(WorkKind::Page { number }, true, cx);
            return cx.send(DATABASE, Msg::Query { token });
        }
        fire!(cx, ServePage::Cached, number);
        self.send_page(number, cx);
    }

    fn send_page(&self, number: u64, cx: &mut Cx<'_, Node>) {
        let page = if self.state == ProcessState::Zombie {
            PageOutcome::Wrong
        } else {
            PageOutcome::Correct
        };
        cx.send(BALANCER, Msg::Reply { number, page });
    }

    // ---- checks ----

    fn on_check(&mut self, round: u64, probe: Probe, cx: &mut Cx<'_, Node>) {
        let deep = match probe {
            Probe::Liveness => cx.config().deep_live || cx.config().has(Flaw::LivenessIsDeep),
            Probe::Readiness => cx.config().deep,
        };
        if !deep {
            fire!(cx, AnswerShallow, round);
            return self.answer_check(round, probe, true, cx);
        }

        fire!(cx, CheckDatabase, round);
        let token = self.add_pending_work(WorkKind::Check { round, probe }, true, cx);
        cx.send(DATABASE, Msg::Query { token });
    }

    fn answer_check(&self, round: u64, probe: Probe, ok: bool, cx: &mut Cx<'_, Node>) {
        let zombie = u64::from(self.state == ProcessState::Zombie);
        let answer = expected_check_answer(round) + zombie;
        cx.send(BALANCER, Msg::Checked { round, probe, ok, answer });
    }

    fn on_database_reply(&mut self, token: Serial, ok: bool, cx: &mut Cx<'_, Node>) {
        let Some(index) = self.pending_work.iter().position(|work| work.token == token) else {
            return fire!(cx, IgnoreLate::Dependency);
        };

        self.pending_work[index].database_ok = ok;
        if !ok {
            return self.answer_pending_work(index, cx);
        }

        cx.trust(DATABASE);
        match self.pending_work[index].kind {
            WorkKind::Page { number } => {
                self.remove_pending_work(index, cx);
                fire!(cx, ServePage::FromDatabase, number);
                self.send_page(number, cx);
            }
            WorkKind::Check { round, probe: Probe::Liveness } => {
                self.remove_pending_work(index, cx);
                self.answer_check(round, Probe::Liveness, true, cx);
            }
            WorkKind::Check { probe: Probe::Readiness, .. } => {
                self.check_dependencies(index, 1, cx)
            }
            WorkKind::Health { .. } => fire!(cx, IgnoreLate::Dependency),
        }
    }

    /// Checks the optional dependencies. They are handled separately from the database, because they do not affect
    /// readiness.
    fn check_dependencies(&mut self, index: usize, depth: u64, cx: &mut Cx<'_, Node>) {
        let token = self.pending_work[index].token;
        let others = self.dependencies(cx);
        self.pending_work[index].missing_answers = others.len() as u64;
        fire!(cx, AskOthers);
        for other in others {
            cx.send(other, Msg::Health { token, depth });
        }
    }

    fn dependencies(&self, cx: &Cx<'_, Node>) -> Vec<NodeId> {
        let mut others = vec![OPTIONAL_SERVICE];
        if cx.config().mutual {
            let servers = cx.all('s');
            others.push(servers[usize::from(self.me.number()) % servers.len()]);
        }
        others
    }

    fn on_health_request(
        &mut self,
        from: NodeId,
        token: Serial,
        depth: u64,
        cx: &mut Cx<'_, Node>,
    ) {
        let passes_on = cx.config().is_printed() || cx.config().has(Flaw::PassesChecksOn);
        if !passes_on || depth >= MAX_CHECK_CASCADE_DEPTH {
            fire!(cx, AnswerForItself::Server, from);
            return cx.send(from, Msg::Status { token, code: 200 });
        }

        fire!(cx, PassCheckOn, from, depth);
        let own = self.add_pending_work(WorkKind::Health { from, token, depth }, false, cx);
        let others = self.dependencies(cx);
        if let Some(work) = self.pending_work.iter_mut().find(|work| work.token == own) {
            work.missing_answers = others.len() as u64;
        }

        for other in others {
            cx.send(other, Msg::Health { token: own, depth: depth + 1 });
        }
    }

    fn on_dependency_status(&mut self, token: Serial, code: u64, cx: &mut Cx<'_, Node>) {
        let Some(index) = self.pending_work.iter().position(|work| work.token == token) else {
            return fire!(cx, IgnoreLate::Dependency);
        };

        let work = &mut self.pending_work[index];
        // Every code from 200 to 299 is a success (RFC 9110, §15.3).
        work.dependency_failed |= !(200..300).contains(&code);
        work.missing_answers = work.missing_answers.saturating_sub(1);
        if work.missing_answers > 0 {
            return fire!(cx, WaitForOthers);
        }
        self.answer_pending_work(index, cx);
    }

    /// Handles the timeout of pending work.
    fn on_work_timeout(&mut self, token: u64, cx: &mut Cx<'_, Node>) {
        let Some(index) = self.pending_work.iter().position(|work| work.token.count() == token)
        else {
            return;
        };

        let passed = cx.now().since(self.pending_work[index].started_at);
        let timeout = cx.config().query_timeout();
        if passed < timeout {
            fire!(cx, NotYet::Timeout, passed, timeout);
            return cx.set_timer(Timer::Work(token), exactly(Span(timeout.0 - passed.0)));
        }

        self.pending_work[index].dependency_failed = true;
        self.answer_pending_work(index, cx);
    }

    /// Answers a pending request or check once its dependencies have answered or timed out.
    fn answer_pending_work(&mut self, index: usize, cx: &mut Cx<'_, Node>) {
        let work = self.remove_pending_work(index, cx);
        match work.kind {
            WorkKind::Page { number } => {
                fire!(cx, FailPage, number);
                cx.send(BALANCER, Msg::Reply { number, page: PageOutcome::Failed });
            }
            WorkKind::Check { round, probe: Probe::Liveness } => {
                fire!(cx, NotLive);
                self.answer_check(round, Probe::Liveness, false, cx);
            }
            WorkKind::Check { round, probe: Probe::Readiness } => {
                let ok = match (work.database_ok, work.dependency_failed) {
                    (false, _) => {
                        cx.suspect(DATABASE);
                        fire!(cx, NotReady);
                        false
                    }
                    (true, true) => {
                        cx.doubt(OPTIONAL_SERVICE);
                        fire!(cx, Degraded);
                        !cx.config().has(Flaw::OptionalIsNeeded)
                    }
                    (true, false) => {
                        fire!(cx, Ready);
                        true
                    }
                };

                self.answer_check(round, Probe::Readiness, ok, cx);
            }
            WorkKind::Health { from, token, .. } => {
                let code = if work.dependency_failed { 503 } else { 200 };
                fire!(cx, PassAnswerOn, from, code);
                cx.send(from, Msg::Status { token, code });
            }
        }
    }

    fn add_pending_work(
        &mut self,
        kind: WorkKind,
        needs_database: bool,
        cx: &mut Cx<'_, Node>,
    ) -> Serial {
        let token = self.last_token.advance();
        let started_at = cx.now();
        let database_ok = !needs_database;
        self.pending_work.push(PendingWork {
            token,
            kind,
            started_at,
            missing_answers: 0,
            dependency_failed: false,
            database_ok,
        });

        cx.set_timer(Timer::Work(token.count()), exactly(cx.config().query_timeout()));
        token
    }

    fn remove_pending_work(&mut self, index: usize, cx: &mut Cx<'_, Node>) -> PendingWork {
        let work = self.pending_work.remove(index);
        cx.cancel_timer(Timer::Work(work.token.count()));
        work
    }
}

/// Starts the process and announces the start to the balancer. The `as-printed` variant sends no announcement, because
/// the course's checker has no such message.
fn start_process(cx: &mut Cx<'_, Node>) {
    cx.set_timer(Timer::Up, exactly(cx.config().start));
    if !cx.config().is_printed() {
        cx.send(BALANCER, Msg::Starting);
    }
}
