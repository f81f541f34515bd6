//! A node of the request path: a client, a gateway, a service or a database.
//!
//! All of them run the same state machine. A request is admitted, may wait for a thread, is worked on, may cause
//! further calls, and is answered. A client's requests come from its users and need no thread.
//!
//! This file holds the state and dispatches the events to `users.rs`, `server.rs` and `caller.rs`.

use std::collections::VecDeque;

use faultline_sim::{Cx, NodeId, NodeView, Panel, Protocol, Span, Time, exactly, tr};

use super::caller::Attempt;
use super::health::Health;
use super::load::DeadlineQueue;
use super::mechanism::{Capacity, Config, Job, JobState, Mechanism};
use super::message::{CallId, Class, Command, Fault, Msg, Outcome, Timer};
use super::meter::{ClientLatencies, Tally};
use super::rule::Rule;
use super::sequence_map::SequenceMap;
use super::timeout_history::TimeoutHistory;
use super::traffic::PoolTraffic;
use super::users::Users;
use super::view;

/// Maximum number of requests in progress at one node. Further requests are rejected.
pub(crate) const JOBS_MAX: usize = 20_000;

/// The letter in the ids of clients.
pub const CLIENT: char = 'c';

/// A node of the request path, with the lab's mechanism `M`.
#[derive(Clone, Debug)]
pub struct PathNode<M: Mechanism> {
    /// This node's id.
    pub me: NodeId,
    /// The time of the node's latest event, on its own clock.
    pub clock: Time,
    /// The node's instance of the lab's mechanism.
    pub mech: M,
    /// The thread pools. A client has none.
    pub pools: Vec<Pool>,
    /// The requests in progress, whether queued or on a thread.
    pub jobs: SequenceMap<u64, Job<M::Note>>,
    /// The outgoing calls in progress.
    pub calls: SequenceMap<CallId, Attempt<M::Ticket>>,
    /// The faults that currently affect the node.
    pub health: Health,
    /// The node's counters since it started.
    pub tally: Tally,
    /// The latencies of this node's users, if it is a client.
    pub waits: ClientLatencies,
    /// Whether the last timer was fired manually, before it was due.
    pub by_hand: bool,
    /// The class of the latest incoming request. The node keeps this class so that a spec can find out the class of a
    /// rejected request.
    pub turned: Class,
    pub(super) users: Users,
    /// Answers that take longer than this are too late for the callers.
    pub(super) late_answer_threshold: Span,
    /// One bit for each of the last 16 answers, set if the answer was late or a rejection.
    pub(super) late_answer_bits: u16,
    /// The timeout history of each node that this node calls.
    pub(super) timeout_history: TimeoutHistory,
    /// When the node started.
    pub(super) started_at: Time,
    pub(super) next_job_id: u64,
    pub(super) next_call_id: u64,
    pub(super) deadline_queues: [DeadlineQueue; 4],
}

/// A thread pool with its queue.
#[derive(Clone, Debug)]
pub struct Pool {
    /// The configured number of threads and the queue limit.
    pub room: Capacity,
    /// Number of busy threads.
    pub busy: u32,
    /// The ids of the requests that are waiting for a thread, oldest first.
    pub queue: VecDeque<u64>,
    pub(super) traffic: PoolTraffic,
}

impl Pool {
    fn new(room: Capacity) -> Pool {
        Pool { room, busy: 0, queue: VecDeque::new(), traffic: PoolTraffic::default() }
    }

    /// Returns the pool's traffic statistics, with the occupancy counted up to `now`.
    pub(super) fn traffic_until(&self, now: Time) -> PoolTraffic {
        let mut traffic = self.traffic;
        traffic.accumulate_occupancy(now, self.queue.len() as u32, self.busy);
        traffic
    }
}

/// The timer of each entry in `deadline_queues`.
const DEADLINE_QUEUE_TIMERS: [Timer; 4] =
    [Timer::Arrival, Timer::Work, Timer::Timeout, Timer::Again];
pub(super) const ARRIVAL_DEADLINES: usize = 0;
pub(super) const WORK_DEADLINES: usize = 1;
pub(super) const TIMEOUT_DEADLINES: usize = 2;
pub(super) const RETRY_DEADLINES: usize = 3;

/// Returns a uniform random number in the open interval (0, 1).
pub fn unit<M: Mechanism>(cx: &mut Cx<'_, PathNode<M>>) -> f64 {
    to_unit_interval(cx.pick(UNIT_INTERVAL_RESOLUTION))
}

/// The exclusive upper bound of the integers that [`to_unit_interval`] maps to (0, 1).
pub(super) const UNIT_INTERVAL_RESOLUTION: u64 = 1 << 53;

pub(super) fn to_unit_interval(drawn: u64) -> f64 {
    (drawn as f64 + 0.5) / UNIT_INTERVAL_RESOLUTION as f64
}

impl<M: Mechanism> Protocol for PathNode<M> {
    type Config = M::Config;
    type Msg = Msg;
    type Timer = Timer;
    type Command = Command<M::Command>;
    type Fault = Fault<M::Fault>;
    type Durable = ();
    type Rule = Rule<M::Rule>;

    fn start((): (), cx: &mut Cx<'_, Self>) -> Self {
        let me = cx.me();
        let now = cx.now();
        let pools = if me.is_client() { 0 } else { cx.config().pools(me) };
        let pool = |pool_index| Pool::new(cx.config().pool(me, pool_index));
        let mut node = PathNode {
            me,
            clock: now,
            pools: (0..pools).map(pool).collect(),
            mech: M::new(me, cx.config(), now),
            jobs: SequenceMap::default(),
            calls: SequenceMap::default(),
            health: Health::default(),
            tally: Tally::default(),
            waits: ClientLatencies::default(),
            by_hand: false,
            turned: Class::default(),
            users: Users::new(now),
            timeout_history: TimeoutHistory::default(),
            late_answer_threshold: cx.config().late_after(),
            late_answer_bits: 0,
            started_at: now,
            next_job_id: 1,
            // Derive the first call id from the clock, so that ids stay unique across restarts. This works because no
            // node makes 1,000 calls per microsecond.
            next_call_id: now.0 * 1_000 + 1,
            deadline_queues: Default::default(),
        };

        if me.is_client() {
            node.begin_arrivals(cx);
        }
        node.set_timers(cx);
        node
    }

    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        self.prepare_for_event(cx);
        match msg {
            Msg::Request(request) => self.on_request(from, &request, cx),
            Msg::Reply(reply) => self.on_reply(from, reply, cx),
        }
        self.set_timers(cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Self>) {
        self.prepare_for_event(cx);
        let queue_index = match timer {
            Timer::Arrival => ARRIVAL_DEADLINES,
            Timer::Work => WORK_DEADLINES,
            Timer::Timeout => TIMEOUT_DEADLINES,
            Timer::Again => RETRY_DEADLINES,
            Timer::Own => {
                let open = self.calls.numbers().collect();
                let late = self.mech.wake(open, cx);
                if late.is_empty()
                    && let Some(id) = self.mech.sleeper_to_time_out(&self.jobs, cx)
                {
                    self.finish_request(
                        id,
                        super::forwarded_outcome(self.me, Outcome::TimedOut),
                        cx,
                    );
                }

                for call in late {
                    self.on_call_timeout(call, cx);
                }
                return self.set_timers(cx);
            }
        };

        self.deadline_queues[queue_index].armed = None;
        // A manually fired timer triggers the earliest deadline in its queue, even if that deadline is not due yet.
        let mut force = true;
        self.by_hand =
            self.deadline_queues[queue_index].earliest().is_some_and(|due| due > self.clock);
        while let Some(entry_id) = self.deadline_queues[queue_index].take(self.clock, force) {
            force = false;
            match timer {
                Timer::Arrival => self.on_arrival(entry_id, cx),
                Timer::Work => self.finish_work(entry_id, cx),
                Timer::Timeout => self.on_call_timeout(CallId(entry_id), cx),
                Timer::Again => self.on_wait_elapsed(entry_id, cx),
                Timer::Own => {}
            }
        }
        self.set_timers(cx);
    }

    fn on_command(&mut self, command: Command<M::Command>, cx: &mut Cx<'_, Self>) {
        self.prepare_for_event(cx);
        match command {
            Command::Request(nature, class) => {
                let class = class.unwrap_or_else(|| self.draw_class(cx));
                self.issue_request(nature, class, None, cx);
            }
            Command::Batch(count) => self.issue_batch(count, cx),
            Command::Mend => {
                self.health = Health::default();
                self.start_queued_requests_in_all_pools(cx);
            }
            Command::Own(own) => {
                let open = self.calls.numbers().collect();
                for call in self.mech.command(own, open, cx) {
                    self.end_call(call, Outcome::Cancelled, None, cx);
                }
            }
        }
        self.set_timers(cx);
    }

    fn on_fault(&mut self, fault: Fault<M::Fault>, cx: &mut Cx<'_, Self>) {
        self.prepare_for_event(cx);
        match fault {
            Fault::Slow(span) => self.health.slow = span,
            Fault::Failing(share) => self.health.failing = share,
            Fault::Pattern(pattern) => self.health.set_pattern(pattern),
            Fault::Capacity(left) => {
                self.health.set_capacity(left);
                self.start_queued_requests_in_all_pools(cx);
            }
            Fault::Drop(id) => self.drop_request(id, cx),
            Fault::Delay(id, span) => self.delay_request(id, span),
            Fault::Own(own) => self.mech.fault(own, cx),
        }
        self.set_timers(cx);
    }

    fn replaces_same_kind(fault: &Fault<M::Fault>) -> bool {
        matches!(fault, Fault::Slow(_) | Fault::Failing(_) | Fault::Pattern(_) | Fault::Capacity(_))
    }

    fn accepts_command(me: NodeId, command: &Command<M::Command>) -> Result<(), String> {
        match command {
            Command::Request(..) | Command::Batch(_) if !me.is_client() => Err(tr!(
                "{me} has no users; send the command to {client}",
                client = NodeId::client(1)
            )),
            Command::Request(..) | Command::Batch(_) => Ok(()),
            Command::Mend => require_server(me),
            Command::Own(own) => M::accepts_command(me, own),
        }
    }

    fn accepts_fault(me: NodeId, fault: &Fault<M::Fault>) -> Result<(), String> {
        match fault {
            Fault::Slow(_)
            | Fault::Failing(_)
            | Fault::Pattern(_)
            | Fault::Capacity(_)
            | Fault::Drop(_)
            | Fault::Delay(..) => require_server(me),
            Fault::Own(own) => M::accepts_fault(me, own),
        }
    }

    fn accepts_fault_now(&self, fault: &Fault<M::Fault>) -> Result<(), String> {
        let (Fault::Drop(id) | Fault::Delay(id, _)) = fault else { return Ok(()) };
        let me = self.me;
        match (self.jobs.get(*id).map(|job| job.state), fault) {
            (None, _) => Err(tr!("request {id} is not at {me}")),
            (Some(JobState::Calling | JobState::Sleeping(_)), Fault::Delay(..)) => {
                Err(tr!("{me} has done its work on request {id} and waits for another server"))
            }
            (Some(_), _) => Ok(()),
        }
    }

    fn speed_change(&self, me: NodeId, config: &M::Config) -> Option<faultline_sim::SpeedChange> {
        (!me.is_client()).then(|| self.health.speed_change(me, config.work(me).1))
    }

    fn has_active_fault(&self) -> bool {
        !self.health.is_healthy()
    }

    fn is_latent(fault: &Fault<M::Fault>) -> bool {
        matches!(fault, Fault::Slow(_) | Fault::Failing(_) | Fault::Pattern(_) | Fault::Capacity(_))
    }

    fn added_delay(fault: &Fault<M::Fault>) -> Option<Span> {
        if let Fault::Slow(delay) = fault { Some(*delay) } else { None }
    }

    fn can_harm(command: &Command<M::Command>) -> bool {
        matches!(command, Command::Batch(_) | Command::Own(_))
    }

    fn overloaded(&self) -> bool {
        self.is_behind()
    }

    fn view(&self) -> NodeView {
        view::node_view(self)
    }

    fn calls(&self) -> Option<Vec<NodeId>> {
        self.mech.calls()
    }

    /// Returns only the mechanism's panels. The node's other panels change with the clock, so they come from
    /// [`panels`](super::panels).
    fn panels(&self) -> Vec<Panel> {
        self.mech.panels()
    }

    fn set_param(config: &mut M::Config, name: &str, value: u64) -> Result<(), String> {
        config.set(name, value)
    }
}

/// Returns an error if `me` is a client. A client does no work, so server faults and repairs do not apply to it.
fn require_server(me: NodeId) -> Result<(), String> {
    if me.is_client() {
        return Err(tr!("{me} does no work of its own; servers do"));
    }
    Ok(())
}

impl<M: Mechanism> PathNode<M> {
    /// Returns whether this node is a client rather than a server.
    pub fn is_client(&self) -> bool {
        self.me.is_client()
    }

    /// Runs before every event: updates the clock and applies changed parameters.
    fn prepare_for_event(&mut self, cx: &mut Cx<'_, Self>) {
        self.clock = cx.now();
        self.late_answer_threshold = cx.config().late_after();
        self.mech.apply_config(cx.config());
        self.waits.just_served.clear();
        self.waits.just_changed.clear();

        if self.is_client() {
            self.add_users(cx);
        }

        let mut more = false;
        for (pool_index, pool) in self.pools.iter_mut().enumerate() {
            pool.traffic.accumulate_occupancy(self.clock, pool.queue.len() as u32, pool.busy);
            let room = cx.config().pool(self.me, pool_index);
            more |= room.threads > pool.room.threads;
            pool.room = room;
        }

        if more {
            self.start_queued_requests_in_all_pools(cx);
        }
    }

    pub(super) fn insert_job(&mut self, job: Job<M::Note>) -> u64 {
        let id = self.next_job_id;
        self.next_job_id += 1;
        self.jobs.push(id, job);
        id
    }

    /// Sets each timer to the earliest deadline in its queue.
    fn set_timers(&mut self, cx: &mut Cx<'_, Self>) {
        for (agenda, timer) in self.deadline_queues.iter_mut().zip(DEADLINE_QUEUE_TIMERS) {
            let earliest = agenda.earliest();
            if earliest == agenda.armed {
                continue;
            }
            match earliest {
                Some(due) => cx.set_timer(timer, exactly(due.since(self.clock))),
                None => cx.cancel_timer(timer),
            }
            agenda.armed = earliest;
        }
    }
}
