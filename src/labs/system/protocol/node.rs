//! Connects a [`Node`] to the simulator: its start, and the dispatch of events to its role.

use std::rc::Rc;

use faultline_kit::path::health::Health;
use faultline_sim::tracing::{SpanId, SpanKind};
use faultline_sim::{Cx, NodeId, NodeView, Ppm, Protocol, Span, Time, tr};

use super::balancer::Balancer;
use super::cache::Cache;
use super::caller::Caller;
use super::change::Deployment;
use super::language::DesignPartKind;
use super::message::{Command, Fault, Msg, TIMER_NAMES, Timer};
use super::meter::Meter;
use super::queue::Queue;
use super::route::Route;
use super::rules::Rule;
use super::server::Server;
use super::users::Users;
use super::{BaseState, Config, Disk, Node, Request, Role, fields};

impl Protocol for Node {
    type Config = Config;
    type Msg = Msg;
    type Timer = Timer;
    type Command = Command;
    type Fault = Fault;
    type Durable = Disk;
    type Rule = Rule;

    const TIMEOUTS: &'static [&'static str] = &["timeout", "redeliver"];

    fn start(disk: Disk, cx: &mut Cx<'_, Node>) -> Node {
        let design = cx.config().design.clone();
        let index = design.index_of(cx.me()).expect("the roster is made from the design");
        let deployment =
            disk.deployment.unwrap_or_else(|| Rc::new(Deployment::new(&design, index)));
        let routes = deployment
            .calls
            .iter()
            .map(|(to, clauses)| Route::new(&design.parts[*to], clauses.clone()));

        // A restarted node starts its call ids at 100,000 times the number of the current simulation step. Each step
        // uses far fewer than 100,000 ids, so the node never reuses an id from before the restart.
        let is_first_start = cx.now() == Time::ZERO && cx.unique() < design.node_count() as u64;
        let mut caller =
            Caller::new(routes.collect(), if is_first_start { 0 } else { cx.unique() * 100_000 });
        let values = &deployment.part.values;
        let role = match deployment.part.kind {
            DesignPartKind::Users => Role::Users(Users::start(values, cx)),
            DesignPartKind::Service | DesignPartKind::Database => {
                Role::Server(Server::new(values, (!is_first_start).then(|| cx.now())))
            }
            DesignPartKind::Cache => Role::Cache(Cache::new(values, is_first_start)),
            DesignPartKind::Balancer => {
                let mut balancer = Balancer::default();
                balancer.configure(values, &mut caller.routes[0].rotation, cx);
                Role::Balancer(balancer)
            }
            DesignPartKind::Queue => {
                let worker = &design.parts[deployment.calls[0].0];
                Role::Queue(Queue::new(
                    values,
                    disk.jobs,
                    vec![worker.values.count("threads"); worker.replicas()],
                ))
            }
        };

        let base = BaseState {
            caller,
            meter: Meter::default(),
            events: Vec::new(),
            received_count: 0,
            threads: values.count("threads") as u16,
        };

        let mut node =
            Node { base, role, design, deployment, armed_timers: [None; TIMER_NAMES.len()] };
        node.run_handler(cx, |node, _| node.apply_runtime_settings());
        node
    }

    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        self.run_handler(cx, |node, cx| match msg {
            Msg::Request { attempt, purpose, item, left, origin } => {
                node.on_request(
                    Request {
                        id: 0,
                        from,
                        attempt,
                        purpose,
                        item,
                        arrived_at: cx.now(),
                        deadline: cx.now()
                            + Span(left.0.saturating_sub(cx.round_trip(from, cx.me()).0)),
                        trace: cx.trace(),
                        origin,
                        span: SpanId::new(SpanKind::Handling, from, attempt.call, attempt.number),
                    },
                    cx,
                );
            }
            Msg::Start => {
                if let Role::Server(server) = &mut node.role {
                    server.start_cold(from, cx);
                }
            }
            Msg::Reply { attempt, outcome, threads } => {
                let base = &mut node.base;
                let is_check = match &mut node.role {
                    Role::Queue(queue) => {
                        return queue.on_reply(attempt.call, outcome, threads, base, cx);
                    }
                    Role::Balancer(balancer) => balancer.on_reply(
                        from,
                        attempt.call,
                        outcome.is_served(),
                        threads,
                        &mut base.caller.routes[0].rotation,
                        cx,
                    ),
                    _ => false,
                };

                if !is_check {
                    base.caller.on_reply(attempt, outcome, cx);
                }
            }
        });
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        self.armed_timers[timer as usize] = None;
        self.run_handler(cx, |Node { base, role, .. }, cx| match (timer, role) {
            (Timer::Timeout, _) => base.caller.on_timeout(cx),
            (Timer::Retry, _) => base.caller.on_retry(cx),
            (Timer::Hedge, _) => base.caller.on_hedge(cx),
            (Timer::Delay, Role::Queue(queue)) => queue.on_delay_end(base, cx),
            (Timer::Scale, Role::Balancer(balancer)) => {
                if let Some(scaler) = &mut balancer.scaler {
                    scaler.on_timer(&mut base.caller.routes[0].rotation, cx)
                }
            }
            (Timer::Work, Role::Server(server)) => server.on_work_done(base, cx),
            (Timer::Shed, Role::Server(server)) => server.on_shed(base, cx),
            (Timer::Redeliver, Role::Queue(queue)) => queue.on_redeliver(base, cx),
            (Timer::Arrival, Role::Users(users)) => users.on_arrival(base, cx),
            (Timer::Check, Role::Balancer(balancer)) => balancer.on_check_timer(base, cx),
            _ => {}
        });
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        self.run_handler(cx, |node, cx| match (command, &mut node.role) {
            (Command::Mend, Role::Server(server)) => {
                server.health = Health::default();
                server.is_refusing = false;
                server.start_waiting_requests(&mut node.base, cx);
            }
            (Command::Mend, Role::Users(users)) => {
                users.surge_percent = 100;
                users.admitted_share = Ppm::ALWAYS;
            }
            (Command::Admit(share), Role::Users(users)) => users.admitted_share = share,
            (Command::Change(change), _) => {
                if let Ok(deployment) = node.deployment.with_change(&node.design, &change) {
                    node.redeploy(deployment, cx);
                }
            }
            _ => {}
        });
    }

    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        self.run_handler(cx, |node, cx| match (fault, &mut node.role) {
            (Fault::Slow(time), Role::Server(server)) => server.health.slow = time,
            (Fault::Failing(share), Role::Server(server)) => server.health.failing = share,
            (Fault::Capacity(share), Role::Server(server)) => {
                server.health.set_capacity(share);
                server.start_waiting_requests(&mut node.base, cx);
            }
            (Fault::Refusing, Role::Server(server)) => server.is_refusing = true,
            (Fault::Flush, Role::Cache(cache)) => cache.flush(cx.unique()),
            (Fault::Surge(percent), Role::Users(users)) => {
                users.surge_percent = percent;
                cx.activate_fault("surge");
            }
            _ => {}
        });
    }

    fn accepts_command_now(&self, command: &Command) -> Result<(), String> {
        match command {
            Command::Admit(_) if self.kind() != DesignPartKind::Users => Err(tr!(
                "`admit` applies only to users, not to {part}",
                part = self.deployment.part.name
            )),
            Command::Change(change) => self.deployment.with_change(&self.design, change).map(drop),
            Command::Admit(_) | Command::Mend => Ok(()),
        }
    }

    fn accepts_fault_now(&self, fault: &Fault) -> Result<(), String> {
        let name = &self.deployment.part.name;
        let kind = self.kind();
        let keyword = kind.keyword();
        Err(match fault {
            Fault::Flush if kind == DesignPartKind::Cache => return Ok(()),
            Fault::Flush => {
                tr!("this fault applies to a cache, but {name} is declared as `{keyword}`")
            }
            Fault::Surge(_) if kind == DesignPartKind::Users => return Ok(()),
            Fault::Surge(_) => {
                tr!("this fault applies to users, but {name} is declared as `{keyword}`")
            }
            _ if kind.is_server() => return Ok(()),
            _ => tr!(
                "this fault applies to a service or a database, but {name} is declared as `{keyword}`"
            ),
        })
    }

    fn speed_change(
        &self,
        me: faultline_sim::NodeId,
        _: &Config,
    ) -> Option<faultline_sim::SpeedChange> {
        let Role::Server(server) = &self.role else { return None };
        Some(server.health.speed_change(me, server.work_time()))
    }

    fn has_active_fault(&self) -> bool {
        match &self.role {
            Role::Server(server) => server.is_refusing || !server.health.is_healthy(),
            Role::Users(users) => users.surge_percent != 100,
            Role::Balancer(_) | Role::Cache(_) | Role::Queue(_) => false,
        }
    }

    fn is_latent(fault: &Fault) -> bool {
        *fault != Fault::Flush
    }

    fn added_delay(fault: &Fault) -> Option<Span> {
        if let Fault::Slow(delay) = fault { Some(*delay) } else { None }
    }

    fn replaces_same_kind(fault: &Fault) -> bool {
        matches!(fault, Fault::Slow(_) | Fault::Failing(_) | Fault::Capacity(_) | Fault::Surge(_))
    }

    fn can_harm(command: &Command) -> bool {
        *command != Command::Mend
    }

    fn view(&self) -> NodeView {
        fields::view(self)
    }

    fn calls(&self) -> Option<Vec<NodeId>> {
        Some(
            self.base
                .caller
                .routes
                .iter()
                .flat_map(|route| &route.rotation.targets)
                .map(|target| target.node)
                .collect(),
        )
    }

    fn set_param(_: &mut Config, name: &str, _: u64) -> Result<(), String> {
        Err(format!("this lab has no parameter `{name}`; use `command PART change {name}=VALUE`"))
    }
}
