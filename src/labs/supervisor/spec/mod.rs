//! Invariants, goals, selectors and metrics, including the share of the client's requests that are served.

mod checks;
pub mod obstacle;
pub mod outage;
mod readings;

use std::ops::Range;
use std::rc::Rc;

use faultline_kit::{Definition, Serial};
use faultline_picture::{Drawing, drawing};
use faultline_sim::panel::{Mark, Scale};
use faultline_sim::stage::Stage;
use faultline_sim::world::StepKind;
use faultline_sim::{
    Audience, Belief, Broken, Claim, Condition, FieldType, FieldTypes, NodeId, Outcome, Panel,
    Phrase, Request, RequestLog, Span, Spec, Time, World, phrase,
};

use crate::protocol::host::BASE_MEMORY_PERCENT;
use crate::protocol::host::{Host, ProcessState};
use crate::protocol::message::Incarnation;
use crate::protocol::node::{CLIENT, Node, ProcessReply, SUPERVISOR};
use crate::protocol::rules::Rule;
use crate::protocol::supervision::{Supervisor, SupervisorActivity};
use crate::view::headlines::{self, Restart};
use crate::view::{Facts, actions};
use obstacle::Obstacles;
use outage::Outage;
pub use readings::READINGS;

pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: "at-most-i-in-p",
        means: "No window has more restart attempts than the limit, whether they succeed or not.",
    },
    Definition {
        name: "waits-before-restart",
        means: "Between two attempts the supervisor waits for the backoff, which doubles with \
                each attempt in the window.",
    },
    Definition {
        name: "ready-before-up",
        means: "The supervisor marks a process as up only after it was ready.",
    },
    Definition {
        name: "strategy-kept",
        means: "An attempt restarts exactly the processes that the strategy names, in their start order.",
    },
    Definition {
        name: "stays-given-up",
        means: "After giving up, the supervisor starts nothing until it is reset.",
    },
    Definition {
        name: "one-escalation",
        means: "The operator is paged at most once each time the supervisor gives up.",
    },
];

/// Maximum number of ended incarnations shown.
const MAX_DISPLAYED_INCARNATIONS: usize = 12;

/// Maximum number of restart attempts shown.
const MAX_DISPLAYED_RESTART_ATTEMPTS: usize = 100;

/// Maximum number of readiness changes shown per process. The number must be even, because changes are dropped in pairs
/// (ready, then not ready).
const MAX_DISPLAYED_READINESS_CHANGES: usize = 100;

/// Observer that checks the supervisor's restarts and records each process's history.
#[derive(Clone)]
pub struct SupervisorSpec {
    pub workers: Vec<WorkerHistory>,
    /// Times of the attempts since the last reset, on the supervisor's clock.
    attempts_since_reset: Vec<Time>,
    pub total_attempts: u64,
    /// Times of the latest attempts on the world's clock, for display. A reset does not clear them.
    pub displayed_attempt_times: Rc<Vec<Time>>,
    /// Whether the supervisor has given up and has not been reset since.
    pub has_given_up: bool,
    /// Whether a page has reached the operator since the supervisor gave up.
    pub is_page_open: bool,
    /// The latest outage of each process.
    pub outages: Vec<Option<Outage>>,
    pub obstacles: Obstacles,
    /// Number of times that the supervisor has given up.
    escalations: u64,
    operator_pages: u64,
    /// Indices of the processes that the current attempt should start.
    restart_group: Option<Range<usize>>,
    restart: Option<Restart>,
    /// Whether a timer, rather than a message, made the supervisor schedule its latest restart.
    is_restart_after_timeout: bool,
    served_requests: u64,
    failed_requests: u64,
    pub ended_incarnations: Rc<Vec<EndedIncarnation>>,
}

/// The history of one process.
#[derive(Clone, Debug)]
pub struct WorkerHistory {
    pub node: NodeId,
    /// The newest incarnation that became ready.
    last_ready_incarnation: Incarnation,
    /// The running incarnation, the time at which it started, and whether it has ever been ready.
    pub running_incarnation: Option<(Incarnation, Time, bool)>,
    last_served_at: Option<Time>,
    /// Number of the unanswered request to this process, or 0 if there is none.
    pending_request: u64,
    /// The times at which the process's readiness changed. Each time is paired with the incarnation that became ready,
    /// or with 0 if the process stopped being ready.
    pub readiness_changes: Rc<Vec<(Time, Incarnation)>>,
}

/// An incarnation that has ended.
#[derive(Clone, Debug)]
pub struct EndedIncarnation {
    pub node: NodeId,
    pub incarnation: Incarnation,
    pub started_at: Time,
    pub ended_at: Time,
    pub was_ready: bool,
}

impl Spec<Node> for SupervisorSpec {
    const FIELD_TYPES: FieldTypes = &[
        ("does", FieldType::Words(&["watches", "waits", "starts", "gave up"])),
        ("process", FieldType::Words(&["stopped", "starting", "ready", "hangs"])),
        ("incarnation", FieldType::Number),
        ("memory %", FieldType::Number),
    ];

    fn new(world: &World<Node>) -> SupervisorSpec {
        let worker = |&node: &NodeId| WorkerHistory {
            node,
            last_ready_incarnation: 0,
            running_incarnation: None,
            last_served_at: None,
            pending_request: 0,
            readiness_changes: Rc::default(),
        };

        SupervisorSpec {
            workers: world.roster().all('w').iter().map(worker).collect(),
            attempts_since_reset: Vec::new(),
            total_attempts: 0,
            displayed_attempt_times: Rc::default(),
            has_given_up: false,
            is_page_open: false,
            outages: vec![None; world.roster().all('w').len()],
            obstacles: Obstacles::default(),
            escalations: 0,
            operator_pages: 0,
            restart_group: None,
            restart: None,
            is_restart_after_timeout: false,
            served_requests: 0,
            failed_requests: 0,
            ended_incarnations: Rc::default(),
        }
    }

    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        self.track_incarnations(world);
        self.track_requests(world);
        self.restart = Restart::after_step(self.restart, world);
        if world.fired().any(|rule| rule == Rule::WaitBeforeRestart) {
            self.is_restart_after_timeout = world.last().happening == StepKind::Timer;
        }

        // The checks also update counters, so all of them must run even if an earlier check fails.
        let result = self
            .check_restart_limit_and_backoff(world)
            .and(self.check_giving_up(world))
            .and(self.check_ready_before_up(world))
            .and(self.check_restart_strategy(world));

        self.track_outages(world);
        self.obstacles.observe(world);
        result
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        let mut down = self
            .workers
            .iter()
            .filter(|worker| active_host(world, worker.node).is_none_or(is_not_ready));

        // A process that has never been ready is still starting, which is not an error.
        let Some(first) = down.next().filter(|worker| worker.last_ready_incarnation > 0) else {
            if self.has_given_up {
                return Some(phrase!("the supervisor has given up"));
            }
            let is_mistaken = self.workers.iter().any(|it| is_wrongly_suspected(world, it.node));
            return is_mistaken.then(|| phrase!("a running process is considered down"));
        };

        Some(match down.next() {
            None => phrase!("{node} is not ready", node = first.node),
            Some(_) => phrase!("several processes are not ready"),
        })
    }

    fn latent_error(&self, world: &World<Node>) -> Option<Phrase> {
        let has_leaked = |node: &NodeId| {
            let process = host_unless_crashed(world, *node).and_then(|it| it.process.as_ref());
            process.is_some_and(|it| it.memory_percent > BASE_MEMORY_PERCENT)
        };
        let node = self.workers.iter().map(|it| it.node).find(has_leaked)?;
        Some(phrase!("{node} holds leaked memory"))
    }

    fn is_repairing(&self, world: &World<Node>) -> bool {
        let restarts = |it: &Supervisor| {
            matches!(
                it.activity,
                SupervisorActivity::BackingOff { .. } | SupervisorActivity::Starting { .. }
            )
        };
        supervisor(world).is_some_and(restarts) || self.current_error(world).is_some()
    }

    fn audience(&self, _: &World<Node>) -> Audience {
        Audience::Clients("processes that serve", self.workers.len())
    }

    /// Records the client's requests and their outcomes. Each request goes to every process, so each process is
    /// recorded as a separate service.
    fn record(&mut self, world: &World<Node>, log: &mut RequestLog) {
        if world.last().node != Some(CLIENT) {
            return;
        }
        let Some(Node::Client(client)) = world.node(CLIENT) else {
            return (0..self.workers.len()).for_each(|index| log.withdraw_all(index));
        };

        let asks = world.fired().any(|rule| rule == Rule::AskService);
        let count = self.workers.len() as u64;
        for (index, worker) in self.workers.iter().enumerate() {
            let id = |number: Serial| number.0 * count + index as u64;
            let is_starting =
                worker.last_served_at.is_none() && self.served_recently(worker, world);
            if asks && !is_starting {
                log.send(
                    Request::new(id(client.last_round), request_timeout(world))
                        .client(index)
                        .gives_up(),
                );
            }

            if matches!(world.last().happening, StepKind::Deliver { from, .. } if from == worker.node)
                && let Some(answer) = client.last_replies.iter().find(|it| it.from == worker.node)
            {
                let outcome = if answer.was_served { Outcome::Correct } else { Outcome::Refused };
                log.answer(id(answer.request_number), outcome);
            }
        }
    }

    fn settle(&self, world: &World<Node>) -> Span {
        let config = world.config();
        config.heartbeat_timeout() + config.backoff_max + config.readiness_timeout()
    }

    fn beliefs(&self, world: &World<Node>, node: NodeId) -> Vec<Belief> {
        let Some(state) = world.node(node) else { return Vec::new() };
        let of = |node: NodeId, up: bool, incarnation: Incarnation| {
            let host = active_host(world, node);
            let truth =
                host.and_then(|host| host.process).map_or("no process", |it| match it.state {
                    ProcessState::Starting => "starting",
                    ProcessState::Ready => "ready",
                    ProcessState::Hung => "hangs",
                });

            let right =
                up == host.is_some_and(|host| host.ready_incarnation() == Some(incarnation));
            let condition = world.condition(node);
            Belief {
                about: process_name(node),
                believes: if up { "up".into() } else { "down".into() },
                truth: if condition == Some(Condition::Up) { truth.into() } else { "down".into() },
                right,
                note: format!("ordered incarnation {incarnation}"),
            }
        };

        match state {
            Node::Supervisor(supervisor) => {
                supervisor.children.iter().map(|it| of(it.node, it.is_up, it.incarnation)).collect()
            }
            Node::Printed(printed) => {
                printed.managers.iter().map(|it| of(it.node, it.is_up, it.incarnation)).collect()
            }
            Node::Host(_) | Node::Operator(_) | Node::Client(_) => Vec::new(),
        }
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        Stage { acts: actions::suggested(world) }
    }

    fn drawing(&self, world: &World<Node>, requests: &RequestLog) -> Option<Drawing> {
        Some(drawing(Facts::new(self, world, requests)))
    }

    fn claims(&self, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
        headlines::claims(world, requests, self.restart, self)
    }

    fn panels(&self, world: &World<Node>) -> Vec<Panel> {
        let config = world.config();
        let recent = self.attempts_in_window(world);
        let max = config.restarts_max;
        let window = Panel::Gauge {
            title: "Attempts in the window",
            scale: Scale::whole(""),
            value: recent.min(max + 1),
            max: max + 1,
            marks: vec![Mark { name: "limit", at: max }],
        };

        let mut panels =
            vec![window, self.uptime_chart(world.now()), self.incarnation_table(world)];
        panels.extend(self.attempts_chart(world.now()));
        panels
    }
}

impl SupervisorSpec {
    pub fn attempts_in_window(&self, world: &World<Node>) -> u64 {
        let now = world.clock(SUPERVISOR).unwrap_or(world.now());
        let is_recent = |at: &&Time| now.since(**at) <= world.config().window;
        self.attempts_since_reset.iter().filter(is_recent).count() as u64
    }

    fn track_outages(&mut self, world: &World<Node>) {
        let mut outages = std::mem::take(&mut self.outages);
        for (slot, worker) in outages.iter_mut().zip(&self.workers) {
            if world.last().node.is_some_and(|it| it == SUPERVISOR || it == worker.node) {
                outage::track(slot, world, worker.node, &|| self.attempts_in_window(world));
            }
        }
        self.outages = outages;
    }

    fn all_ready(&self, world: &World<Node>) -> bool {
        self.workers.iter().all(|worker| !active_host(world, worker.node).is_none_or(is_not_ready))
    }

    fn served_recently(&self, worker: &WorkerHistory, world: &World<Node>) -> bool {
        let recent = request_timeout(world);
        if world.condition(CLIENT) != Some(Condition::Up) {
            // Without a client there are no requests that could fail.
            return true;
        }

        // Allow time for the initial start, in which the processes come up one after another.
        let config = world.config();
        let start = (config.start + config.network.latency.1 + config.network.latency.1).0;
        let all_started = Span(start.saturating_mul(self.workers.len() as u64)) + recent;
        worker.last_served_at.map_or(world.now().since(Time::ZERO) <= all_started, |at| {
            world.now().since(at) <= recent
        })
    }

    /// Updates the history of running and ended incarnations.
    fn track_incarnations(&mut self, world: &World<Node>) {
        let now = world.now();
        for worker in &mut self.workers {
            let ready =
                active_host(world, worker.node).and_then(Host::ready_incarnation).unwrap_or(0);
            if worker.readiness_changes.last().map_or(0, |(_, incarnation)| *incarnation) != ready {
                let readiness = Rc::make_mut(&mut worker.readiness_changes);
                readiness.push((now, ready));
                if readiness.len() > MAX_DISPLAYED_READINESS_CHANGES {
                    readiness.drain(..2);
                }
            }

            let process = host_unless_crashed(world, worker.node).and_then(|host| host.process);
            if let Some(process) = process.filter(|process| process.state == ProcessState::Ready) {
                worker.last_ready_incarnation =
                    worker.last_ready_incarnation.max(process.incarnation);
            }

            let running = process.map(|process| process.incarnation);
            match worker.running_incarnation {
                Some((incarnation, _, ref mut ready)) if running == Some(incarnation) => {
                    *ready |= worker.last_ready_incarnation == incarnation;
                }
                ended => {
                    if let Some((incarnation, from, ready)) = ended {
                        let ended_incarnations = Rc::make_mut(&mut self.ended_incarnations);
                        ended_incarnations.push(EndedIncarnation {
                            node: worker.node,
                            incarnation,
                            started_at: from,
                            ended_at: now,
                            was_ready: ready,
                        });

                        let surplus =
                            ended_incarnations.len().saturating_sub(MAX_DISPLAYED_INCARNATIONS);
                        ended_incarnations.drain(..surplus);
                    }

                    worker.running_incarnation = running.map(|incarnation| {
                        (incarnation, now, worker.last_ready_incarnation == incarnation)
                    });
                }
            }
        }
    }

    /// Counts served and failed requests. An answer counts only if it arrives before the client sends its next round of
    /// requests.
    fn track_requests(&mut self, world: &World<Node>) {
        let now = world.now();
        let Some(Node::Client(client)) = world.last().node.and_then(|id| world.node(id)) else {
            return;
        };

        if world.fired().any(|rule| rule == Rule::AskService) {
            for worker in &mut self.workers {
                let unanswered =
                    std::mem::replace(&mut worker.pending_request, client.last_round.0) > 0;
                self.failed_requests += u64::from(unanswered);
            }
        }

        let StepKind::Deliver { from, .. } = world.last().happening else { return };
        let answer = client.last_replies.iter().find(|answer| answer.from == from);
        let Some(&ProcessReply { request_number: number, was_served: served, .. }) = answer else {
            return;
        };

        let worker = self.workers.iter_mut().find(|worker| worker.node == from);
        if let Some(worker) = worker.filter(|worker| worker.pending_request == number.0) {
            worker.pending_request = 0;
            if served {
                worker.last_served_at = Some(now);
            }
            self.served_requests += u64::from(served);
            self.failed_requests += u64::from(!served);
        }
    }
}

/// Returns the machine `node` if it is up and not paused.
pub fn active_host(world: &World<Node>, node: NodeId) -> Option<&Host> {
    if world.condition(node) == Some(Condition::Up) {
        host_unless_crashed(world, node)
    } else {
        None
    }
}

/// Returns the machine `node` unless it has crashed. It may be paused.
pub fn host_unless_crashed(world: &World<Node>, node: NodeId) -> Option<&Host> {
    match world.node(node)? {
        Node::Host(host) => Some(host),
        Node::Supervisor(_) | Node::Printed(_) | Node::Operator(_) | Node::Client(_) => None,
    }
}

/// Returns whether the supervisor considers a ready process down, and is not about to hear that it has started.
pub fn is_wrongly_suspected(world: &World<Node>, node: NodeId) -> bool {
    let ready = active_host(world, node).and_then(Host::ready_incarnation);
    let Some((supervisor, ready)) = supervisor(world).zip(ready) else { return false };

    let is_awaited = match supervisor.activity {
        SupervisorActivity::Starting { child, .. } => {
            let child = &supervisor.children[child];
            (child.node, child.incarnation) == (node, ready) && !world.is_cut(node, SUPERVISOR)
        }
        SupervisorActivity::GivenUp { .. } => return false,
        SupervisorActivity::Monitoring | SupervisorActivity::BackingOff { .. } => false,
    };
    !is_awaited
        && supervisor.children.iter().any(|it| it.node == node && it.incarnation > 0 && !it.is_up)
}

fn is_not_ready(host: &Host) -> bool {
    host.ready_incarnation().is_none()
}

/// Returns the supervisor, unless it has crashed or the course's code runs instead.
pub fn supervisor(world: &World<Node>) -> Option<&Supervisor> {
    match world.node(SUPERVISOR)? {
        Node::Supervisor(supervisor) => Some(supervisor),
        Node::Printed(_) | Node::Host(_) | Node::Operator(_) | Node::Client(_) => None,
    }
}

/// Returns a process's name as the `&'static str` that a [`Belief`] requires.
pub fn process_name(node: NodeId) -> &'static str {
    const PROCESS_NAMES: [&str; 6] = ["w1", "w2", "w3", "w4", "w5", "w6"];
    PROCESS_NAMES.get(usize::from(node.number()) - 1).copied().unwrap_or("another")
}

/// Returns how long the client waits for a process: four request intervals, plus a round trip through another process.
fn request_timeout(world: &World<Node>) -> Span {
    let config = world.config();
    Span(config.request.0.saturating_mul(4) + config.network.latency.1.0 * 4)
}
