//! The load balancer: checks the servers, decides which are in rotation, and forwards requests to them.

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Span, Time, exactly};

use super::message::{Command, Fault, Msg, PageOutcome, Probe, Timer, expected_check_answer};
use super::node::{CLIENT, Node, OPERATOR};
use super::restarts::RestartBackoff;
use super::rules::reasons;
use super::variants::Flaw;

/// A load balancer with its health checks.
#[derive(Clone, Debug)]
pub struct Balancer {
    pub servers: Vec<ServerStatus>,
    pub pending_requests: Vec<ForwardedRequest>,
    /// Check results produced in the current step, for the spec.
    pub step_check_results: Vec<(NodeId, Probe, bool)>,
    next_server_index: usize,
    last_check_round: u64,
    /// Sequence number of the last restart order.
    restart_sequence: u64,
    /// The check interval for which the timers were set.
    check_interval: Span,
    /// The panic threshold that was last applied, in percent.
    panic_threshold: u64,
}

/// The balancer's view of one server.
#[derive(Clone, Debug)]
pub struct ServerStatus {
    pub node: NodeId,
    pub liveness: CheckStatus,
    pub readiness: CheckStatus,
    /// Whether the server is out of rotation.
    pub out_of_rotation: bool,
    /// End of the server's ejection for failed requests, if it is ejected.
    pub ejected_until: Option<Time>,
    /// Number of consecutive failed requests.
    consecutive_failures: u64,
    /// Backoff state of the recent restart orders for this server, or `None` if it was never restarted.
    restart_backoff: Option<RestartBackoff>,
    /// Number of consecutive failed liveness checks since the last restart should have completed.
    failed_checks_since_restart: u64,
    /// Time at which the server announced a start, if it has not answered since.
    pub starting_since: Option<Time>,
    /// Time of the server's first answer after its last start. Checks sent before this time may have reached the server
    /// before its process was running.
    up_since: Time,
    /// Whether the server has ever answered. A server that has never answered is not taken out of rotation when it
    /// announces a start.
    has_answered: bool,
    /// Number of the server's current check round.
    round: u64,
    round_started_at: Time,
    unanswered_probes: [bool; 2],
}

/// Whether a server passes one kind of check (liveness or readiness). The status changes only after several
/// contradicting results in a row.
#[derive(Clone, Copy, Debug)]
pub struct CheckStatus {
    pub is_passing: bool,
    /// Time of the last result, from which the verdict's age is measured.
    pub updated_at: Time,
    /// Number of consecutive results that contradict the verdict.
    contrary_results: u64,
}

/// A request that was forwarded to a server and awaits its reply.
#[derive(Clone, Copy, Debug)]
pub struct ForwardedRequest {
    pub request_number: u64,
    pub server: NodeId,
    sent_at: Time,
}

impl CheckStatus {
    fn new(now: Time) -> CheckStatus {
        CheckStatus { is_passing: true, updated_at: now, contrary_results: 0 }
    }

    /// Records a result. Returns true if the verdict flips, which takes `needed` contradicting results in a row.
    fn record_result(&mut self, good: bool, now: Time, needed: u64) -> bool {
        self.updated_at = now;
        if good == self.is_passing {
            self.contrary_results = 0;
            return false;
        }

        self.contrary_results += 1;
        if self.contrary_results < needed {
            return false;
        }

        self.is_passing = good;
        self.contrary_results = 0;
        true
    }
}

impl NodeRole<Node> for Balancer {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Checked { round, probe, ok, answer } => {
                self.on_check_reply(from, round, probe, (ok, answer), cx)
            }
            Msg::Request { number, fresh } => self.on_request(number, fresh, cx),
            Msg::Reply { number, page } => self.on_reply(from, number, page, cx),
            Msg::Starting => self.on_starting(from, cx),
            _ => panic!("this node never receives this message"),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Check(node) => self.send_checks(node, cx),
            Timer::Overdue(node) => self.on_check_timeout(node, cx),
            Timer::Back(node) => self.end_ejection(node, cx),
            Timer::Sweep => self.expire_requests_and_refresh_settings(cx),
            _ => panic!("this node never sets this timer"),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        match command {
            Command::Check => {
                let nodes: Vec<NodeId> = self.servers.iter().map(|status| status.node).collect();
                for node in nodes {
                    self.send_checks(node, cx);
                }
            }
            Command::Load(_) | Command::Mend => fire!(cx, NotItsBusiness::NotServer),
        }
    }

    fn on_fault(&mut self, _: Fault, cx: &mut Cx<'_, Node>) {
        fire!(cx, NotItsBusiness::Unsupported);
    }
}

impl Balancer {
    pub fn start(cx: &mut Cx<'_, Node>) -> Balancer {
        let now = cx.now();
        fire!(cx, BeginChecking);
        let check_interval = cx.config().check;
        let panic_threshold = cx.config().floor;
        let status = |&node: &NodeId| ServerStatus {
            node,
            liveness: CheckStatus::new(now),
            readiness: CheckStatus::new(now),
            out_of_rotation: false,
            ejected_until: None,
            consecutive_failures: 0,
            restart_backoff: None,
            failed_checks_since_restart: 0,
            starting_since: None,
            up_since: now,
            has_answered: false,
            round: 0,
            round_started_at: now,
            unanswered_probes: [false; 2],
        };

        let servers: Vec<ServerStatus> = cx.all('s').iter().map(status).collect();
        cx.set_timer(Timer::Sweep, exactly(cx.config().check_timeout()));

        // Initialize the counters from the clock, so that they keep increasing across a crash of the balancer.
        let last_check_round = now.0;
        let restart_sequence = now.0;
        let balancer = Balancer {
            servers,
            pending_requests: Vec::new(),
            step_check_results: Vec::new(),
            next_server_index: 0,
            last_check_round,
            restart_sequence,
            check_interval,
            panic_threshold,
        };
        balancer.schedule_staggered_checks(cx);
        balancer
    }

    /// Schedules each server's next check at a random offset, so that checks do not arrive in a burst.
    fn schedule_staggered_checks(&self, cx: &mut Cx<'_, Node>) {
        for status in &self.servers {
            cx.set_timer(Timer::Check(status.node), Span::ZERO..self.check_interval);
        }
    }

    fn index_of(&self, node: NodeId) -> usize {
        let index = self.servers.iter().position(|status| status.node == node);
        index.expect("only servers are checked")
    }

    // ---- checks ----

    /// Handles a server's announcement that its process is starting and cannot answer yet.
    fn on_starting(&mut self, node: NodeId, cx: &mut Cx<'_, Node>) {
        self.step_check_results.clear();
        if cx.config().has(Flaw::NoStartupProbe) {
            return fire!(cx, IgnoreStartup, node);
        }
        let index = self.index_of(node);
        self.servers[index].starting_since = Some(cx.now());
        fire!(cx, BeginStartup, node, timeout = cx.config().startup_timeout());
        self.update_rotation(cx);
    }

    fn send_checks(&mut self, node: NodeId, cx: &mut Cx<'_, Node>) {
        self.step_check_results.clear();
        let index = self.index_of(node);
        cx.set_timer(Timer::Check(node), exactly(cx.config().check));

        let status = &mut self.servers[index];
        if status.unanswered_probes != [false; 2] {
            return fire!(cx, StillWaiting, node);
        }

        self.last_check_round += 1;
        let round = self.last_check_round;
        let now = cx.now();
        status.round = round;
        status.round_started_at = now;
        status.unanswered_probes = [true; 2];
        fire!(cx, Check, round, node);

        for probe in [Probe::Liveness, Probe::Readiness] {
            cx.send(node, Msg::Check { round, probe });
        }
        cx.set_timer(Timer::Overdue(node), exactly(cx.config().check_timeout()));
    }

    /// Records any response from a server. The first response after a start ends the server's startup phase.
    fn record_response(&mut self, index: usize, cx: &mut Cx<'_, Node>) {
        let status = &mut self.servers[index];
        status.has_answered = true;
        if status.starting_since.take().is_some() {
            status.up_since = cx.now();
            fire!(cx, EndStartup, node = status.node);
            self.update_rotation(cx);
        }
    }

    fn on_check_reply(
        &mut self,
        from: NodeId,
        round: u64,
        probe: Probe,
        reply: (bool, u64),
        cx: &mut Cx<'_, Node>,
    ) {
        self.step_check_results.clear();
        let index = self.index_of(from);
        let status = &mut self.servers[index];
        if status.round != round || !status.unanswered_probes[probe as usize] {
            return fire!(cx, IgnoreLate::Check, round, from);
        }

        status.unanswered_probes[probe as usize] = false;
        if status.unanswered_probes == [false; 2] {
            cx.cancel_timer(Timer::Overdue(from));
        }
        self.record_response(index, cx);

        let (ok, reply) = reply;
        let right = reply == expected_check_answer(round) || cx.config().has(Flaw::TakesAnyAnswer);
        if !right {
            fire!(cx, WrongAnswer, from, reply, expected = expected_check_answer(round));
        }
        self.apply_check_result(index, probe, ok && right, cx);
    }

    fn on_check_timeout(&mut self, node: NodeId, cx: &mut Cx<'_, Node>) {
        self.step_check_results.clear();
        let index = self.index_of(node);
        let passed = cx.now().since(self.servers[index].round_started_at);
        let timeout = cx.config().check_timeout();
        if passed < timeout {
            fire!(cx, NotYet::Timeout, passed, timeout);
            return cx.set_timer(Timer::Overdue(node), exactly(Span(timeout.0 - passed.0)));
        }
        self.record_missing_answers(index, cx);
    }

    /// Counts missing answers as bad results, unless the server was starting when it was checked.
    fn record_missing_answers(&mut self, index: usize, cx: &mut Cx<'_, Node>) {
        let node = self.servers[index].node;
        let good = cx.config().has(Flaw::SilenceIsGood);
        let now = cx.now();
        let timeout = cx.config().startup_timeout();
        let status = &mut self.servers[index];
        let starting = status.starting_since.map(|since| now.since(since));

        let was_starting = starting.is_none() && status.round_started_at < status.up_since;
        if was_starting || starting.is_some_and(|passed| passed < timeout) {
            status.unanswered_probes = [false; 2];
            status.liveness.updated_at = now;
            status.readiness.updated_at = now;
            return match starting {
                Some(passed) => fire!(cx, StillStarting, node, passed),
                None => fire!(cx, StillStarting::UpByNow, node),
            };
        }

        if let Some(passed) = starting {
            self.servers[index].starting_since = None;
            // From now on, the check results decide whether the server gets requests.
            fire!(cx, StartupTooLong, node, passed);
        }

        for probe in [Probe::Liveness, Probe::Readiness] {
            if std::mem::take(&mut self.servers[index].unanswered_probes[probe as usize]) {
                fire!(cx, NoAnswer, node, probe = probe.adjective());
                self.apply_check_result(index, probe, good, cx);
            }
        }
    }

    fn apply_check_result(
        &mut self,
        index: usize,
        probe: Probe,
        good: bool,
        cx: &mut Cx<'_, Node>,
    ) {
        let node = self.servers[index].node;
        self.step_check_results.push((node, probe, good));
        let now = cx.now();
        let thresholds = !cx.config().has(Flaw::NoThresholds);
        let needed = match (thresholds, good) {
            (false, _) => 1,
            (true, true) => cx.config().up_after,
            (true, false) => cx.config().down_after,
        };

        let status = &mut self.servers[index];
        let verdict = match probe {
            Probe::Liveness => &mut status.liveness,
            Probe::Readiness => &mut status.readiness,
        };

        let flipped = verdict.record_result(good, now, needed);
        if !flipped {
            if good {
                fire!(cx, KeepVerdict::Good, node, probe = probe.adjective())
            } else {
                fire!(cx, KeepVerdict::Bad, node, probe = probe.adjective())
            }

            if probe == Probe::Liveness {
                self.restart_again_if_needed(index, good, cx);
            }
            if cx.config().has(Flaw::AlertsEachTime) && !good {
                cx.send(OPERATOR, Msg::Alert { server: node, healthy: good });
            }
            return;
        }

        if good {
            fire!(cx, TurnGood, needed, node, probe = probe.adjective())
        } else {
            fire!(cx, TurnBad, needed, node, probe = probe.adjective())
        }

        cx.send(OPERATOR, Msg::Alert { server: node, healthy: good });
        match (probe, good) {
            (Probe::Liveness, true) => cx.trust(node),
            (Probe::Liveness, false) => {
                cx.suspect(node);
                self.order_restart(index, cx);
            }
            (Probe::Readiness, _) => {}
        }

        self.update_rotation(cx);
    }

    /// Restarts a server again if it still fails its liveness checks. The earlier restart order may have been lost, or
    /// the process may have failed again.
    fn restart_again_if_needed(&mut self, index: usize, good: bool, cx: &mut Cx<'_, Node>) {
        let now = cx.now();
        let needed = cx.config().down_after;
        let up_after = cx.config().start + cx.config().check_timeout();
        let status = &mut self.servers[index];
        let Some(restarts) = status.restart_backoff else {
            return;
        };
        if status.liveness.is_passing {
            return;
        }

        if good || restarts.since_last_restart(now) <= up_after {
            return status.failed_checks_since_restart = 0;
        }

        status.failed_checks_since_restart += 1;
        if status.failed_checks_since_restart >= needed {
            self.order_restart(index, cx);
        }
    }

    /// Orders a server to restart. Repeated restarts use exponential backoff, because restarting does not help if a
    /// dependency is down.
    fn order_restart(&mut self, index: usize, cx: &mut Cx<'_, Node>) {
        let now = cx.now();
        let backoff = cx.config().backoff;
        let status = &mut self.servers[index];
        let node = status.node;
        if let Some(restarts) = status.restart_backoff
            && !cx.config().has(Flaw::NoBackoff)
        {
            let passed = restarts.since_last_restart(now);
            let wait = restarts.required_wait(now, backoff);
            if passed < wait {
                // Try again after the next bad result.
                status.failed_checks_since_restart = cx.config().down_after;
                return fire!(cx, WaitToRestart, node, passed, wait);
            }
        }

        status.restart_backoff =
            Some(RestartBackoff::after_restart(status.restart_backoff, now, backoff));
        status.failed_checks_since_restart = 0;
        self.restart_sequence += 1;

        let number = self.restart_sequence;
        fire!(cx, OrderRestart, node);
        cx.send(node, Msg::Restart { number });
    }

    // ---- rotation ----

    /// Puts healthy servers into rotation and takes unhealthy ones out, as far as the panic threshold allows.
    fn update_rotation(&mut self, cx: &mut Cx<'_, Node>) {
        for status in
            self.servers.iter_mut().filter(|status| status.out_of_rotation && status.is_healthy())
        {
            status.out_of_rotation = false;
            fire!(cx, TakeIn::Healthy, node = status.node);
        }

        let all = self.servers.len() as u64;
        let floor = if cx.config().has(Flaw::NoFloor) { 0 } else { cx.config().floor };
        let in_rotation = |servers: &[ServerStatus]| {
            servers.iter().filter(|status| !status.out_of_rotation).count() as u64
        };

        // If the panic threshold was raised, too few servers may be in rotation. Put unhealthy servers back into
        // rotation until the threshold is met.
        while in_rotation(&self.servers) * 100 < floor * all
            && let Some(status) = self.servers.iter_mut().find(|status| status.out_of_rotation)
        {
            status.out_of_rotation = false;
            fire!(cx, TakeIn::PanicThreshold, node = status.node, floor);
        }

        for index in 0..self.servers.len() {
            let status = &self.servers[index];
            if status.out_of_rotation || status.is_healthy() {
                continue;
            }

            let node = status.node;
            let in_rotation = in_rotation(&self.servers);
            if (in_rotation - 1) * 100 < floor * all {
                fire!(cx, KeepFloor, node, in_rotation, all, floor);
                continue;
            }

            self.servers[index].out_of_rotation = true;
            fire!(cx, TakeOut, node);
        }
    }

    fn end_ejection(&mut self, node: NodeId, cx: &mut Cx<'_, Node>) {
        let index = self.index_of(node);
        let Some(until) = self.servers[index].ejected_until else { return };
        if cx.now() < until {
            let left = until.since(cx.now());
            fire!(cx, NotYet::Ejection, left);
            return cx.set_timer(Timer::Back(node), exactly(left));
        }

        self.servers[index].ejected_until = None;
        fire!(cx, EndEjection, node);
        if self.servers[index].liveness.is_passing {
            cx.trust(node);
        }
        self.update_rotation(cx);
    }

    // ---- requests ----

    fn on_request(&mut self, number: u64, fresh: bool, cx: &mut Cx<'_, Node>) {
        let count = self.servers.len();
        let order =
            (self.next_server_index..self.next_server_index + count).map(|index| index % count);
        let Some(index) = order.into_iter().find(|index| !self.servers[*index].out_of_rotation)
        else {
            fire!(cx, NobodyThere);
            return cx.send(CLIENT, Msg::Reply { number, page: PageOutcome::Failed });
        };

        self.next_server_index = index + 1;
        let server = self.servers[index].node;
        fire!(cx, PassOn, server, number);
        self.pending_requests.push(ForwardedRequest {
            request_number: number,
            server,
            sent_at: cx.now(),
        });
        cx.send(server, Msg::Request { number, fresh });
    }

    fn on_reply(&mut self, from: NodeId, number: u64, page: PageOutcome, cx: &mut Cx<'_, Node>) {
        let index = self.pending_requests.iter().position(|asked| asked.request_number == number);
        let Some(index) = index else {
            return fire!(cx, IgnoreLate::Page, number);
        };
        self.pending_requests.remove(index);
        self.record_response(self.index_of(from), cx);
        fire!(cx, PassBack, number, from);
        cx.send(CLIENT, Msg::Reply { number, page });
        self.record_request_outcome(from, Some(page), cx);
    }

    /// Applies changed settings, and fails the requests that have timed out.
    fn expire_requests_and_refresh_settings(&mut self, cx: &mut Cx<'_, Node>) {
        let now = cx.now();
        let timeout = cx.config().check_timeout();
        let every = cx.config().check;
        if std::mem::replace(&mut self.check_interval, every) != every {
            fire!(cx, NewRhythm, every);
            self.schedule_staggered_checks(cx);
        }

        let floor = cx.config().floor;
        if std::mem::replace(&mut self.panic_threshold, floor) != floor {
            fire!(cx, NewFloor, floor);
            self.update_rotation(cx);
        }

        let late =
            self.pending_requests.iter().position(|asked| now.since(asked.sent_at) < timeout);
        let late: Vec<ForwardedRequest> =
            self.pending_requests.drain(..late.unwrap_or(self.pending_requests.len())).collect();
        fire!(cx, Sweep, expired = late.len());

        for ForwardedRequest { request_number: number, server, .. } in late {
            cx.send(CLIENT, Msg::Reply { number, page: PageOutcome::Failed });
            self.record_request_outcome(server, None, cx);
        }
        cx.set_timer(Timer::Sweep, exactly(Span(timeout.0 / 2 + 1)));
    }

    /// Counts consecutive failed requests, and ejects the server at the threshold (Envoy, "Outlier detection"). `page`
    /// is the reply, or `None` after a timeout.
    fn record_request_outcome(
        &mut self,
        server: NodeId,
        page: Option<PageOutcome>,
        cx: &mut Cx<'_, Node>,
    ) {
        let good = page.is_some_and(|page| page != PageOutcome::Failed);
        let index = self.index_of(server);
        let status = &mut self.servers[index];
        status.consecutive_failures = if good { 0 } else { status.consecutive_failures + 1 };

        let failures = status.consecutive_failures;
        if failures < cx.config().eject_after || status.ejected_until.is_some() {
            return;
        }

        let lasts = cx.config().eject;
        status.consecutive_failures = 0;
        status.ejected_until = Some(cx.now() + lasts);
        fire!(cx, Eject, failures, server);
        if page.is_none() {
            // Only a timeout is grounds for suspicion: a server that returns an error is up.
            cx.suspect(server);
        }

        cx.set_timer(Timer::Back(server), exactly(lasts));
        self.update_rotation(cx);
    }
}

impl ServerStatus {
    pub fn is_healthy(&self) -> bool {
        let serves = !self.has_answered || self.starting_since.is_none();
        self.liveness.is_passing
            && self.readiness.is_passing
            && self.ejected_until.is_none()
            && serves
    }
}
