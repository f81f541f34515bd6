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

use faultline_kit::{NodeRole, Serial, fire};
use faultline_sim::{Cx, NodeId, Time, exactly};

use super::message::{Command, Fault, Msg, PageOutcome, Timer};
use super::node::{CLIENT, DATABASE, Node, OPERATOR, OPTIONAL_SERVICE};
use super::rules::reasons;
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
    request_token: Serial,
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

impl NodeRole<Node> for PrintedChecker {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Rows { token, ok }
                if token == self.request_token && self.phase == CheckPhase::Database =>
            {
                if !ok {
                    fire!(cx, PrintedDatabaseFalse);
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
                fire!(cx, PassBack, number, from);
                cx.send(CLIENT, Msg::Reply { number, page });
            }
            Msg::Rows { .. } | Msg::Status { .. } | Msg::Used { .. } => {
                fire!(cx, IgnoreLate::Printed)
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

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Sleep => self.start_round(cx),
            Timer::Get => self.on_http_timeout(cx),
            _ => panic!("this node never sets this timer"),
        }
    }

    fn on_command(&mut self, _: Command, cx: &mut Cx<'_, Node>) {
        fire!(cx, NotItsBusiness::Unsupported);
    }

    fn on_fault(&mut self, _: Fault, cx: &mut Cx<'_, Node>) {
        fire!(cx, NotItsBusiness::Unsupported);
    }
}

impl PrintedChecker {
    pub fn start(cx: &mut Cx<'_, Node>) -> PrintedChecker {
        let now = cx.now();
        let service = |&node: &NodeId| ServiceStatus { node, healthy: None, checked_at: now };
        let services = cx.all('s').iter().map(service).collect();
        fire!(cx, BeginChecking::Printed);
        cx.set_timer(Timer::Sleep, exactly(cx.config().start + cx.config().start));

        PrintedChecker {
            services,
            fatal_exception: None,
            service_index: 0,
            phase: CheckPhase::Sleep,
            has_failed_check: false,
            request_token: Serial(now.0),
            next_server_index: 0,
        }
    }

    // ---- continuous_health_monitoring ----

    fn start_round(&mut self, cx: &mut Cx<'_, Node>) {
        fire!(cx, PrintedRound);
        self.check_service(0, cx);
    }

    /// Models the course's `check_service_health`, which runs all four checks even if an earlier one has failed (flaw
    /// HC-4).
    fn check_service(&mut self, index: usize, cx: &mut Cx<'_, Node>) {
        self.service_index = index;
        self.phase = CheckPhase::Database;
        self.has_failed_check = false;
        self.request_token.advance();
        fire!(cx, PrintedDatabase, node = self.services[index].node);
        cx.send(DATABASE, Msg::Query { token: self.request_token });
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
            fire!(cx, PrintedNoRequests);
            self.has_failed_check = true;
            return self.request_cpu_usage(cx);
        }

        self.phase = CheckPhase::Dependency(index);
        self.request_token.advance();
        fire!(cx, PrintedGet, dependency);
        cx.send(dependency, Msg::Health { token: self.request_token, depth: 1 });
        cx.set_timer(Timer::Get, exactly(cx.config().check_timeout()));
    }

    /// Handles a dependency's HTTP status, or `None` if `requests.get` raised an exception.
    fn on_dependency_status(&mut self, index: usize, status: Option<u64>, cx: &mut Cx<'_, Node>) {
        match status {
            Some(200) => return self.check_dependency(index + 1, cx),
            Some(code @ 201..300) => fire!(cx, PrintedNotExactly200, code),
            Some(_) | None => fire!(cx, PrintedDependencyFalse),
        }
        self.has_failed_check = true;
        self.request_cpu_usage(cx);
    }

    /// Handles the timeout of the HTTP request to a dependency (`timeout=5` in the course's code).
    fn on_http_timeout(&mut self, cx: &mut Cx<'_, Node>) {
        if let CheckPhase::Dependency(index) = self.phase {
            self.on_dependency_status(index, None, cx);
        }
    }

    fn request_cpu_usage(&mut self, cx: &mut Cx<'_, Node>) {
        self.phase = CheckPhase::CpuUsage;
        self.request_token.advance();
        let node = self.services[self.service_index].node;
        fire!(cx, PrintedAskUsage, node);
        cx.send(node, Msg::Usage { token: self.request_token });
    }

    fn on_cpu_usage(&mut self, cpu: Option<u64>, cx: &mut Cx<'_, Node>) {
        let Some(cpu) = cpu else {
            fire!(cx, PrintedEnd);
            return self.abort_loop("get_cpu_usage");
        };
        if !cx.config().business {
            fire!(cx, PrintedNoBusinessLogic);
            return self.abort_loop("AttributeError");
        }

        self.has_failed_check |= cpu >= BUSY_CPU_PERCENT;
        let index = self.service_index;
        let healthy = !self.has_failed_check;
        let now = cx.now();
        let service = &mut self.services[index];
        let node = service.node;

        service.healthy = Some(healthy);
        service.checked_at = now;
        fire!(cx, PrintedVerdict, node, healthy);
        if healthy {
            cx.trust(node);
        } else {
            cx.suspect(node);
            fire!(cx, PrintedAlert, node);
            cx.send(OPERATOR, Msg::Alert { server: node, healthy: false });
        }

        if index + 1 < self.services.len() {
            return self.check_service(index + 1, cx);
        }

        self.phase = CheckPhase::Sleep;
        cx.set_timer(Timer::Sleep, exactly(cx.config().check));
    }

    fn abort_loop(&mut self, by: &'static str) {
        self.fatal_exception = Some(by);
        self.phase = CheckPhase::Sleep;
    }

    // ---- requests ----

    fn on_request(&mut self, number: u64, fresh: bool, cx: &mut Cx<'_, Node>) {
        let count = self.services.len();
        let order =
            (self.next_server_index..self.next_server_index + count).map(|index| index % count);

        // Servers that have not been checked yet also get requests.
        let index = order.into_iter().find(|it| self.services[*it].healthy != Some(false));
        let Some(index) = index else {
            fire!(cx, NobodyThere);
            return cx.send(CLIENT, Msg::Reply { number, page: PageOutcome::Failed });
        };

        self.next_server_index = index + 1;
        let server = self.services[index].node;
        fire!(cx, PassOn, server, number);
        cx.send(server, Msg::Request { number, fresh });
    }
}
