//! A port of the course's health checker, flaws included.
//!
//! The original leaves several things undefined. This port supplies them as follows:
//!
//! * The checker runs at the balancer. Requests go to the servers whose `health_status` is True.
//! * `service.database.execute("SELECT 1")` sends a QUERY to the database, and waits forever (HC-9).
//! * `service.dependencies` is the optional service, plus the next server if servers check each other. A `/health`
//!   endpoint checks its own dependencies in turn (HC-5).
//! * `get_cpu_usage()` queries the server. The memory check always passes.
//! * `import requests` and `check_business_logic` exist unless a parameter removes them.
//! * `trigger_alert` notifies the operator. An exception ends the loop.

use faultline_sim::{Cx, NodeId, Time, exactly};

use super::message::{Msg, PageOutcome, Timer};
use super::node::{CLIENT, DATABASE, Node, OPERATOR, OPTIONAL_SERVICE};
use super::rules::Rule;
use super::server::BUSY_CPU_PERCENT;

/// The course's `HealthChecker`, plus a balancer that routes by its `health_status` dictionary.
#[derive(Clone, Debug)]
pub struct PrintedChecker {
    pub services: Vec<ServiceStatus>,
    /// Source of the exception that ended the loop, if any.
    pub fatal_exception: Option<&'static str>,
    /// Index in `services` of the service being checked.
    service_index: usize,
    phase: CheckPhase,
    /// Whether a check of the current service has failed. The remaining checks still run.
    pub has_failed_check: bool,
    request_token: u64,
    next_server_index: usize,
}

/// One service's entry in `health_status`.
#[derive(Clone, Debug)]
pub struct ServiceStatus {
    pub node: NodeId,
    /// `None` until the service has been checked once.
    pub healthy: Option<bool>,
    pub checked_at: Time,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum CheckPhase {
    Database,
    Dependency(usize),
    CpuUsage,
    Sleep,
}

impl PrintedChecker {
    pub fn start(cx: &mut Cx<'_, Node>) -> PrintedChecker {
        let now = cx.now();
        let service = |&node: &NodeId| ServiceStatus { node, healthy: None, checked_at: now };
        let services = cx.all('s').iter().map(service).collect();
        cx.fire(Rule::BeginChecking, || "health_status is {}".into());
        cx.set_timer(Timer::Sleep, exactly(cx.config().start + cx.config().start));
        let (ended, index, at, failed) = (None, 0, CheckPhase::Sleep, false);
        PrintedChecker {
            services,
            fatal_exception: ended,
            service_index: index,
            phase: at,
            has_failed_check: failed,
            request_token: now.0,
            next_server_index: 0,
        }
    }

    // ---- continuous_health_monitoring ----

    pub fn start_round(&mut self, cx: &mut Cx<'_, Node>) {
        cx.fire(Rule::PrintedRound, || "the sleep between rounds is over".into());
        self.check_service(0, cx);
    }

    /// Models the course's `check_service_health`, which runs all four checks even if an earlier one has failed (flaw
    /// HC-4).
    fn check_service(&mut self, index: usize, cx: &mut Cx<'_, Node>) {
        (self.service_index, self.phase, self.has_failed_check) =
            (index, CheckPhase::Database, false);
        self.request_token += 1;
        let node = self.services[index].node;
        cx.fire(Rule::PrintedDatabase, || format!("{node} needs the database"));
        cx.send(DATABASE, Msg::Query { token: self.request_token });
    }

    pub fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Rows { token, ok }
                if token == self.request_token && self.phase == CheckPhase::Database =>
            {
                if !ok {
                    cx.fire(Rule::PrintedDatabaseFalse, || "execute() raised an exception".into());
                    self.has_failed_check = true;
                }
                self.check_dependency(0, cx);
            }
            Msg::Status { token, code } if token == self.request_token => {
                if let CheckPhase::Dependency(index) = self.phase {
                    cx.cancel_timer(Timer::Get);
                    self.on_dependency_status(index, Some(code), cx);
                }
            }
            Msg::Used { token, cpu }
                if token == self.request_token && self.phase == CheckPhase::CpuUsage =>
            {
                self.on_cpu_usage(cpu, cx);
            }
            Msg::Request { number, fresh } => self.on_request(number, fresh, cx),
            Msg::Reply { number, page } => {
                cx.fire(Rule::PassBack, || format!("page {number} came from {from}"));
                cx.send(CLIENT, Msg::Reply { number, page });
            }
            Msg::Rows { .. } | Msg::Status { .. } | Msg::Used { .. } => {
                cx.fire(Rule::IgnoreLate, || "it arrived too late".into());
            }
            Msg::Check { .. }
            | Msg::Checked { .. }
            | Msg::Query { .. }
            | Msg::Health { .. }
            | Msg::Usage { .. }
            | Msg::Restart { .. }
            | Msg::Starting
            | Msg::Alert { .. } => panic!("this is never sent to a checker"),
        }
    }

    fn dependencies(&self, cx: &Cx<'_, Node>) -> Vec<NodeId> {
        let mut dependencies = vec![OPTIONAL_SERVICE];
        if cx.config().mutual {
            let next = (self.service_index + 1) % self.services.len();
            dependencies.push(self.services[next].node);
        }
        dependencies
    }

    fn check_dependency(&mut self, index: usize, cx: &mut Cx<'_, Node>) {
        let Some(dependency) = self.dependencies(cx).get(index).copied() else {
            return self.request_cpu_usage(cx);
        };
        if !cx.config().requests {
            cx.fire(Rule::PrintedNoRequests, || {
                "requests raises a NameError, which the code turns into False".into()
            });
            self.has_failed_check = true;
            return self.request_cpu_usage(cx);
        }
        self.phase = CheckPhase::Dependency(index);
        self.request_token += 1;
        cx.fire(Rule::PrintedGet, || format!("{dependency} is a dependency"));
        cx.send(dependency, Msg::Health { token: self.request_token, depth: 1 });
        cx.set_timer(Timer::Get, exactly(cx.config().check_timeout()));
    }

    /// Handles a dependency's HTTP status, or `None` if `requests.get` raised an exception.
    fn on_dependency_status(&mut self, index: usize, status: Option<u64>, cx: &mut Cx<'_, Node>) {
        match status {
            Some(200) => return self.check_dependency(index + 1, cx),
            Some(code @ 201..300) => {
                cx.fire(Rule::PrintedNotExactly200, || format!("{code} is not 200"))
            }
            Some(_) | None => cx.fire(Rule::PrintedDependencyFalse, || {
                "it answered with an error, or not at all".into()
            }),
        }
        self.has_failed_check = true;
        self.request_cpu_usage(cx);
    }

    /// Handles the timeout of the HTTP request to a dependency (`timeout=5` in the course's code).
    pub fn on_http_timeout(&mut self, cx: &mut Cx<'_, Node>) {
        if let CheckPhase::Dependency(index) = self.phase {
            self.on_dependency_status(index, None, cx);
        }
    }

    fn request_cpu_usage(&mut self, cx: &mut Cx<'_, Node>) {
        self.phase = CheckPhase::CpuUsage;
        self.request_token += 1;
        let node = self.services[self.service_index].node;
        cx.fire(Rule::PrintedAskUsage, || format!("{node} has to report its CPU usage"));
        cx.send(node, Msg::Usage { token: self.request_token });
    }

    fn on_cpu_usage(&mut self, cpu: Option<u64>, cx: &mut Cx<'_, Node>) {
        let Some(cpu) = cpu else { return self.abort_loop("get_cpu_usage", Rule::PrintedEnd, cx) };
        if !cx.config().business {
            return self.abort_loop("AttributeError", Rule::PrintedNoBusinessLogic, cx);
        }
        self.has_failed_check |= cpu >= BUSY_CPU_PERCENT;
        let (index, healthy) = (self.service_index, !self.has_failed_check);
        let now = cx.now();
        let service = &mut self.services[index];
        let node = service.node;
        (service.healthy, service.checked_at) = (Some(healthy), now);
        cx.fire(Rule::PrintedVerdict, || format!("health_status[{node}] = {healthy}"));
        if healthy {
            cx.trust(node);
        } else {
            cx.suspect(node);
            cx.fire(Rule::PrintedAlert, || format!("{node} is unhealthy in this round"));
            cx.send(OPERATOR, Msg::Alert { server: node, healthy: false });
        }
        if index + 1 < self.services.len() {
            return self.check_service(index + 1, cx);
        }
        self.phase = CheckPhase::Sleep;
        cx.set_timer(Timer::Sleep, exactly(cx.config().check));
    }

    fn abort_loop(&mut self, by: &'static str, rule: Rule, cx: &mut Cx<'_, Node>) {
        self.fatal_exception = Some(by);
        self.phase = CheckPhase::Sleep;
        cx.fire(rule, || format!("{by} raised an exception, and nothing catches it"));
    }

    // ---- requests ----

    fn on_request(&mut self, number: u64, fresh: bool, cx: &mut Cx<'_, Node>) {
        let count = self.services.len();
        let order =
            (self.next_server_index..self.next_server_index + count).map(|index| index % count);
        // Servers that have not been checked yet also get requests.
        let index = order.into_iter().find(|it| self.services[*it].healthy != Some(false));
        let Some(index) = index else {
            cx.fire(Rule::NobodyThere, || "no server is in rotation".into());
            return cx.send(CLIENT, Msg::Reply { number, page: PageOutcome::Failed });
        };
        self.next_server_index = index + 1;
        let server = self.services[index].node;
        cx.fire(Rule::PassOn, || format!("{server} is next in rotation for request {number}"));
        cx.send(server, Msg::Request { number, fresh });
    }
}
