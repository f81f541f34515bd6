//! The specification. The invariants check the simulator, and only the goals judge the design.
//!
//! A failure is a missed goal. A dropped job is damage, and a job that waits over 2 s is an error.

pub mod audit;
pub mod goals;
pub mod metrics;
mod readings;
pub mod search;
pub mod survey;

use std::rc::Rc;

use faultline_kit::Definition;
use faultline_kit::path::Latencies;
use faultline_sim::stage::{Drawing, Stage};
use faultline_sim::tracing::SpanEvent;
use faultline_sim::world::StepKind;
use faultline_sim::{
    Belief, Broken, Claim, Condition, FieldType, FieldTypes, NodeId, Outcome as Verdict, Panel,
    Phrase, Request, RequestLog, Service, Span, Spec, Time, World, msg, phrase,
};

use crate::protocol::language::{Design, DesignPartKind};
use crate::protocol::rules::Rule;
use crate::protocol::{Msg, Node, Outcome, RequestEvent, Role};
use crate::view::{self, headlines};
use goals::{GOAL_WINDOW, GoalTracker};
pub use readings::READINGS;

/// The invariants of the simulator.
pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: "within-bounds",
        means: "Threads, queues, permits, attempts and retry budgets stay within their limits.",
    },
    Definition { name: "answered-once", means: "No request is answered twice." },
    Definition {
        name: "fresh-hits",
        means: "A cache serves no entry that is older than its time to live.",
    },
    Definition {
        name: "jobs-accounted-for",
        means: "Every stored job is waiting, delivered, done or dead.",
    },
];

/// How long a fallback, a redelivery or a dropped job counts as a current error, and how long a job may wait.
const RECENT_WINDOW: Span = Span::from_secs(2);

/// An error state inside a node. The variants are ordered from most to least informative.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Symptom {
    /// A balancer has taken a replica out of rotation.
    EjectedReplica,
    /// A breaker is open or half open.
    OpenBreaker,
    /// A request is still queued although its caller has timed out.
    AbandonedRequest,
    /// A failed job has been requeued.
    Redelivery,
    /// An optional call has failed.
    Fallback,
}

impl Symptom {
    /// Returns the symptom of a node, if it has one. `now` is the time on the node's own clock.
    pub fn detect(node: &Node, now: Time) -> Option<Symptom> {
        let caller = &node.base.caller;
        let is_recent = |at: Option<Time>| at.is_some_and(|at| now.since(at) < RECENT_WINDOW);
        match &node.role {
            Role::Balancer(_) if caller.routes[0].rotation.ejected().next().is_some() => {
                Some(Symptom::EjectedReplica)
            }
            _ if caller.routes.iter().any(|route| caller.is_breaker_open(route)) => {
                Some(Symptom::OpenBreaker)
            }
            Role::Server(server) if server.has_abandoned_request(now) => {
                Some(Symptom::AbandonedRequest)
            }
            Role::Server(server) if is_recent(server.last_fallback_at) => Some(Symptom::Fallback),
            Role::Queue(queue) if is_recent(queue.redelivered_at) => Some(Symptom::Redelivery),
            _ => None,
        }
    }

    fn description(self) -> &'static str {
        match self {
            Symptom::EjectedReplica => msg!("a replica failed health checks"),
            Symptom::OpenBreaker => msg!("a breaker has opened"),
            Symptom::AbandonedRequest => msg!("abandoned requests are queued"),
            Symptom::Redelivery => msg!("jobs are delivered again"),
            Symptom::Fallback => msg!("optional calls are skipped"),
        }
    }
}

/// The observed state of one node.
#[derive(Clone, Copy, Debug, Default)]
struct NodeObservation {
    /// The number of answers that the node has sent since it started.
    answers_sent: u64,
    symptom: Option<Symptom>,
    /// The number of requests or jobs that wait for a thread or a worker.
    backlog: usize,
    /// Whether a job has waited for a worker for longer than [`RECENT_WINDOW`].
    has_stale_job: bool,
    /// The number of unfinished jobs when the node last ran. It is kept while the node is down.
    stored_jobs: usize,
}

impl NodeObservation {
    /// Looks at a node that is up or paused. `now` is the time on the node's own clock.
    fn update(&mut self, node: &Node, now: Time) {
        self.symptom = Symptom::detect(node, now);
        (self.backlog, self.has_stale_job) = match &node.role {
            Role::Server(server) => (server.waiting.len(), false),
            Role::Queue(queue) => (
                queue.waiting_count(),
                queue.waiting_since().is_some_and(|since| now.since(since) > RECENT_WINDOW),
            ),
            Role::Users(_) | Role::Balancer(_) | Role::Cache(_) => (0, false),
        };
    }
}

/// Observer of a run, which checks the invariants and tracks the design's goals.
#[derive(Clone)]
pub struct SystemSpec {
    design: Rc<Design>,
    /// One tracker for each goal, in the order of the text.
    pub trackers: Vec<GoalTracker>,
    /// The latencies of the first goal's served requests.
    pub latencies: Latencies,
    /// The number of jobs that queues have acknowledged and then dropped.
    pub dropped_jobs: u64,
    /// When a job was last dropped.
    dropped_at: Option<Time>,
    /// The observed state of each node, indexed by roster slot.
    nodes: Vec<NodeObservation>,
}

/// Returns the node whose handler ran in the last step, if one did.
pub fn active_node(world: &World<Node>) -> Option<(NodeId, &Node)> {
    let has_run = !matches!(
        world.last().happening,
        StepKind::Disturbed | StepKind::Undelivered | StepKind::Held
    );
    let id = world.last().node?;
    if !has_run {
        return None;
    }
    Some((id, world.node(id)?))
}

/// Reports the span events of the last step, each with its node.
pub fn report_spans(world: &World<Node>, report: &mut dyn FnMut(NodeId, SpanEvent)) {
    let happening = world.last().happening;
    if happening == StepKind::Disturbed {
        let down = world.roster().ids().iter().filter(|id| world.node(**id).is_none());
        down.for_each(|id| report(*id, SpanEvent::Reset(*id)));
    }

    let Some((id, node)) = active_node(world) else { return };
    if happening == StepKind::Start {
        report(id, SpanEvent::Reset(id));
        if matches!(&node.role, Role::Queue(queue) if queue.store.is_blank()) {
            report(id, SpanEvent::JobsLost);
        }
    }
    node.base.caller.tracer.spans.iter().for_each(|event| report(id, *event));
}

impl SystemSpec {
    /// Returns whether all goals are met.
    pub fn all_goals_met(&self) -> bool {
        self.trackers.iter().all(GoalTracker::is_met)
    }

    /// Returns the tracker of the first missed goal. If all goals are met, returns the tracker of the design's first
    /// goal.
    pub fn displayed_tracker(&self) -> &GoalTracker {
        self.trackers.iter().find(|tracker| !tracker.is_met()).unwrap_or(&self.trackers[0])
    }

    fn displayed_service(&self) -> Service {
        let tracker = self.displayed_tracker();
        Service {
            users: match self.design.parts[tracker.goal.part].kind {
                DesignPartKind::Queue => "jobs of the last 5 s",
                _ => "requests of the last 5 s",
            },
            failing: tracker.window_tally.lost() as u32,
            total: tracker.window_tally.total as u32,
            unmet_need: None,
            failed: !tracker.is_met(),
        }
    }

    /// Returns the most informative symptom, and the node that has it.
    pub fn most_informative_symptom(&self, world: &World<Node>) -> Option<(Symptom, NodeId)> {
        self.nodes
            .iter()
            .zip(world.roster().ids())
            .filter_map(|(node, id)| Some((node.symptom?, *id)))
            .min_by_key(|(symptom, _)| *symptom)
    }

    /// Refreshes the observed state of all nodes, because an action may have affected several replicas at once.
    fn refresh_all_nodes(&mut self, world: &World<Node>) {
        for tracker in &mut self.trackers {
            let part = &self.design.parts[tracker.goal.part];
            let sends = part.kind != DesignPartKind::Users
                || world.condition(part.id) == Some(Condition::Up);
            tracker.sending_since = sends.then(|| tracker.sending_since.unwrap_or(world.now()));
        }

        for (observed, &id) in self.nodes.iter_mut().zip(world.roster().ids()) {
            let node = world.node(id).zip(world.clock(id));
            *observed = NodeObservation { stored_jobs: observed.stored_jobs, ..Default::default() };
            if let Some((node, now)) = node {
                observed.update(node, now);
            }
            observed.answers_sent = node.map_or(0, |(node, _)| {
                node.base.received_count - node.unanswered_requests() as u64
            });
        }
    }

    fn check_invariants(
        &self,
        world: &World<Node>,
        id: NodeId,
        node: &Node,
        answers: u64,
    ) -> Result<(), Broken> {
        let broken = |invariant, why| Err(Broken { invariant, why });
        let has_fired = |rule| world.fired().any(|fired| fired == rule);
        let received = node.base.received_count;
        let unanswered = node.unanswered_requests() as u64;

        match &node.role {
            _ if answers + unanswered > received => broken(
                "answered-once",
                phrase!(
                    [received]
                    "{id} got {received} requests, still holds {unanswered} and has sent {answers} answers",
                    "{id} got {received} requests, still holds {unanswered} and has sent {answers} answers"
                ),
            ),
            _ if !node.base.caller.is_within_bounds() => {
                broken("within-bounds", phrase!("a policy of {id} has exceeded its limit"))
            }
            // An operator or a fault may lower a limit below the current usage. So a limit is only checked in a step
            // that takes a thread, a queue slot or a job slot.
            Role::Server(server)
                if server.busy_threads() > server.usable_threads()
                    && has_fired(Rule::StartWork) =>
            {
                broken(
                    "within-bounds",
                    phrase!(
                        [server.busy_threads()]
                        "{id} works on {busy} requests with {threads} threads",
                        "{id} works on {busy} requests with {threads} threads",
                        busy = server.busy_threads(),
                        threads = server.usable_threads()
                    ),
                )
            }
            Role::Server(server)
                if server.waiting.len() > server.queue_limit() && has_fired(Rule::Enqueue) =>
            {
                broken(
                    "within-bounds",
                    phrase!(
                        [server.waiting.len()]
                        "{count} requests wait at {id} in a queue of {limit}",
                        "{count} requests wait at {id} in a queue of {limit}",
                        count = server.waiting.len(),
                        limit = server.queue_limit()
                    ),
                )
            }
            Role::Queue(queue) if queue.backlog() > queue.max_jobs && has_fired(Rule::StoreJob) => {
                broken(
                    "within-bounds",
                    phrase!(
                        [queue.backlog()]
                        "{id} holds {count} jobs with a limit of {limit}",
                        "{id} holds {count} jobs with a limit of {limit}",
                        count = queue.backlog(),
                        limit = queue.max_jobs
                    ),
                )
            }
            Role::Queue(queue)
                if queue.store.stored_count
                    != queue.backlog() as u64
                        + queue.store.completed_count
                        + queue.store.dead_letter_count =>
            {
                let store = &queue.store;
                let backlog = queue.backlog();
                broken(
                    "jobs-accounted-for",
                    phrase!(
                        [store.stored_count]
                        "{id} stored {count} jobs: {backlog} are left, {done} done and {dead} dead",
                        "{id} stored {count} jobs: {backlog} are left, {done} done and {dead} dead",
                        count = store.stored_count,
                        done = store.completed_count,
                        dead = store.dead_letter_count
                    ),
                )
            }
            Role::Cache(cache) if cache.last_hit_age > cache.ttl && has_fired(Rule::Hit) => broken(
                "fresh-hits",
                phrase!(
                    "{id} served an entry that is {age} old, with a TTL of {ttl}",
                    age = cache.last_hit_age,
                    ttl = cache.ttl
                ),
            ),
            _ => Ok(()),
        }
    }
}

impl Spec<Node> for SystemSpec {
    const FIELD_TYPES: FieldTypes = &[(
        "health",
        FieldType::Words(&[
            "well",
            "slow",
            "failing",
            "slow and failing",
            "short of threads",
            "refusing",
        ]),
    )];

    fn new(world: &World<Node>) -> SystemSpec {
        SystemSpec {
            design: world.config().design.clone(),
            trackers: world.config().design.goals.iter().copied().map(GoalTracker::new).collect(),
            latencies: Latencies::default(),
            dropped_jobs: 0,
            dropped_at: None,
            nodes: vec![NodeObservation::default(); world.roster().ids().len()],
        }
    }

    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        let now = world.now();
        let design = &world.config().design;
        self.trackers.iter_mut().for_each(|tracker| tracker.advance(now));

        let is_event = matches!(world.last().happening, StepKind::Deliver { .. } | StepKind::Timer);
        if matches!(world.last().happening, StepKind::Start | StepKind::Asked | StepKind::Disturbed)
        {
            self.refresh_all_nodes(world);
        }

        let Some((id, node)) = active_node(world) else { return Ok(()) };
        for &event in &node.base.events {
            for (index, tracker) in self
                .trackers
                .iter_mut()
                .enumerate()
                .filter(|(_, it)| design.parts[it.goal.part].id == id)
            {
                tracker.record(event, now);
                if let (0, RequestEvent::Ended(_, Outcome::Good | Outcome::Degraded, took)) =
                    (index, event)
                {
                    self.latencies.add(now, took);
                }
            }
        }

        let Some((slot, clock)) = world.roster().slot(id).zip(world.clock(id)) else {
            return Ok(());
        };

        if is_event {
            self.nodes[slot].answers_sent +=
                world.last_sent().filter(|(_, msg)| matches!(msg, Msg::Reply { .. })).count()
                    as u64;
            self.nodes[slot].update(node, clock);
        }

        if let Role::Queue(queue) = &node.role {
            let stored = std::mem::replace(&mut self.nodes[slot].stored_jobs, queue.backlog());
            let erased = if queue.store.is_blank() { stored } else { 0 };
            let dropped = erased + world.fired().filter(|rule| *rule == Rule::DropJob).count();
            if dropped > 0 {
                self.dropped_jobs += dropped as u64;
                self.dropped_at = Some(now);
            }
        }

        self.check_invariants(world, id, node, self.nodes[slot].answers_sent)
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        if let Some((symptom, _)) = self.most_informative_symptom(world) {
            return Some(Phrase::key(symptom.description()));
        }
        if self.dropped_at.is_some_and(|at| world.now().since(at) < RECENT_WINDOW) {
            return Some(phrase!("jobs are dropped"));
        }
        self.nodes.iter().any(|node| node.has_stale_job).then(|| phrase!("jobs are piling up"))
    }

    fn latent_error(&self, world: &World<Node>) -> Option<Phrase> {
        let is_cold = |node: &Node| matches!(&node.role, Role::Cache(cache) if cache.is_cold());
        world
            .living()
            .any(|(_, node)| is_cold(node))
            .then(|| phrase!("a cache has lost most of its entries"))
    }

    fn record(&mut self, world: &World<Node>, log: &mut RequestLog) {
        log.set_goal_window(GOAL_WINDOW);
        log.report(self.service(world));
        log.set_backlog(self.nodes.iter().map(|node| node.backlog as u64).sum());
        if self.dropped_at == Some(world.now()) {
            let count = self.dropped_jobs;
            log.report_damage(phrase!([count] "1 job was dropped", "{count} jobs were dropped"));
        }

        let Some((id, node)) = active_node(world).filter(|(_, node)| !node.base.events.is_empty())
        else {
            return;
        };

        let design = &world.config().design;
        let Some(goal) = design.goals.iter().find(|goal| design.parts[goal.part].id == id) else {
            return;
        };

        let key = |number: u64| (goal.part as u64) << 56 | number;
        let is_queue = |part: usize| design.parts[part].kind == DesignPartKind::Queue;
        let is_background = is_queue(goal.part) && design.goals.iter().any(|it| !is_queue(it.part));
        for &event in &node.base.events {
            match event {
                RequestEvent::Began(number) => {
                    let request = Request::new(key(number), goal.time_limit).gives_up();
                    log.send(if is_background { request.in_background() } else { request })
                }
                RequestEvent::Ended(number, Outcome::Good, _) => {
                    log.answer(key(number), Verdict::Correct)
                }
                RequestEvent::Ended(number, Outcome::Degraded, _) => {
                    log.answer(key(number), Verdict::Degraded)
                }
                RequestEvent::Ended(number, Outcome::TimedOut, _) => {
                    log.answer(key(number), Verdict::Unanswered)
                }
                RequestEvent::Ended(number, Outcome::Failed | Outcome::Refused, _) => {
                    log.answer(key(number), Verdict::Refused)
                }
            }
        }
    }

    /// Steps move the goals' windows, so deadlines are needed only while the users are stopped or no step is left.
    fn next_client_deadline(&self, world: &World<Node>) -> Option<Time> {
        let idle = self
            .trackers
            .iter()
            .filter(|it| it.sending_since.is_none() || world.next_at().is_none());
        idle.filter_map(GoalTracker::next_change).min()
    }

    fn record_deadline(&mut self, now: Time, log: &mut RequestLog) {
        self.trackers.iter_mut().for_each(|tracker| tracker.advance(now));
        log.report(self.displayed_service());
    }

    fn service(&self, _: &World<Node>) -> Service {
        self.displayed_service()
    }

    fn settle(&self, _: &World<Node>) -> Span {
        GOAL_WINDOW + self.trackers[0].goal.time_limit
    }

    fn beliefs(&self, _: &World<Node>, _: NodeId) -> Vec<Belief> {
        Vec::new()
    }

    fn panels(&self, world: &World<Node>) -> Vec<Panel> {
        metrics::panels(world, self)
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        Stage { acts: view::suggested_actions(world) }
    }

    fn drawing(&self, world: &World<Node>, _: &RequestLog) -> Option<Drawing> {
        Some(view::drawing(world, self))
    }

    fn claims(&self, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
        headlines::claim(world, self, requests).into_iter().collect()
    }
}
