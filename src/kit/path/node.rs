//! A node of the request path: a client, a gateway, a service or a database.
//!
//! All of them run the same state machine. A request is admitted, may wait for a thread, is worked on, may cause
//! further calls, and is answered. A client's requests come from its users and need no thread.

use std::collections::VecDeque;

use faultline_sim::{Cx, NodeId, NodeView, Panel, Protocol, Span, Time, exactly};

use super::caller::Attempt;
use super::health::Health;
use super::load::DeadlineQueue;
use super::mechanism::{Capacity, Config, Dequeue, Job, JobState, Load, Mechanism, Rejection};
use super::message::{CallId, Class, Command, Fault, Msg, Outcome, Reply, Request, Timer};
use super::meter::{ClientLatencies, Tally};
use super::rule::reasons;
use super::rule::{PathRule, Rule};
use super::sequence_map::SequenceMap;
use super::timeout_history::TimeoutHistory;
use super::traffic::{PoolTraffic, RequestLocation};
use super::users::Users;
use super::view;
use crate::fire;

/// Maximum number of requests in progress at one node. Further requests are rejected.
pub const JOBS_MAX: usize = 20_000;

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
    late_answer_threshold: Span,
    /// One bit for each of the last 16 answers, set if the answer was late or a rejection.
    late_answer_bits: u16,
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
const WORK_DEADLINES: usize = 1;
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
        let (me, now) = (cx.me(), cx.now());
        let pools = if me.letter() == CLIENT { 0 } else { cx.config().pools(me) };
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
        if me.letter() == CLIENT {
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
            Command::Request(..) | Command::Batch(_) if me.letter() != CLIENT => {
                Err(format!("{me} has no users; send the command to {}", NodeId::client(1)))
            }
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
            (None, _) => Err(format!("request {id} is not at {me}")),
            (Some(JobState::Calling | JobState::Sleeping(_)), Fault::Delay(..)) => {
                Err(format!("{me} has done its work on request {id} and waits for another server"))
            }
            (Some(_), _) => Ok(()),
        }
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

    // This type is public, so the deprecated method names from version 0.1 must give the same results as their
    // replacements.

    fn understands(me: NodeId, command: &Command<M::Command>) -> Result<(), String> {
        Self::accepts_command(me, command)
    }

    fn suffers(me: NodeId, fault: &Fault<M::Fault>) -> Result<(), String> {
        Self::accepts_fault(me, fault)
    }

    fn bears(&self, fault: &Fault<M::Fault>) -> Result<(), String> {
        self.accepts_fault_now(fault)
    }

    fn ails(&self) -> bool {
        self.has_active_fault()
    }
}

/// Reports an overload if a request was rejected or expired before any work on it had started.
fn report_if_overloaded<M: Mechanism>(outcome: Outcome, cx: &mut Cx<'_, PathNode<M>>) {
    if matches!(outcome, Outcome::Refused | Outcome::Expired) {
        cx.report_overload();
    }
}

/// Returns an error if `me` is a client. A client does no work, so server faults and repairs do not apply to it.
fn require_server(me: NodeId) -> Result<(), String> {
    if me.letter() == CLIENT {
        return Err(format!("{me} does no work of its own; servers do"));
    }
    Ok(())
}

impl<M: Mechanism> PathNode<M> {
    /// Returns whether this node is a client rather than a server.
    pub fn is_client(&self) -> bool {
        self.me.letter() == CLIENT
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

    /// Returns whether the node is too slow for its callers' timeouts. That is the case if:
    ///
    /// * all threads of a pool are busy and more requests are queued,
    /// * the work on a request will finish too late,
    /// * a thread is sleeping or waiting for another node, or
    /// * one of the last 16 answers was late or a rejection.
    pub fn is_behind(&self) -> bool {
        let full = |pool: &Pool| {
            pool.busy >= self.health.threads(pool.room.threads) && !pool.queue.is_empty()
        };
        let slow = |job: &Job<M::Note>| match job.state {
            JobState::Working(until) => until.since(job.came) > self.late_answer_threshold,
            JobState::Calling | JobState::Sleeping(_) => true,
            JobState::Queued(_) => false,
        };
        self.late_answer_bits != 0 || self.pools.iter().any(full) || self.jobs.values().any(slow)
    }

    /// Records whether an answer was late or a rejection.
    fn record_answer_lateness(&mut self, late: bool) {
        self.late_answer_bits = self.late_answer_bits << 1 | u16::from(late);
    }

    pub(super) fn insert_job(&mut self, job: Job<M::Note>) -> u64 {
        let id = self.next_job_id;
        self.next_job_id += 1;
        self.jobs.push(id, job);
        id
    }

    // ---- serving requests ----

    fn on_request(&mut self, from: NodeId, request: &Request, cx: &mut Cx<'_, Self>) {
        self.tally.arrived += 1;
        let pool_index = self.mech.pool(request);
        let now = self.clock;
        let Pool { room, busy, ref queue, ref mut traffic } = self.pools[pool_index];
        traffic.record_arrival(now);
        let room = Capacity { threads: self.health.threads(room.threads), ..room };
        let waiting = queue.len() as u32;
        let load = Load { busy, room, waiting };
        let caller = Some((from, request.call));
        self.turned = request.class;
        if let Err(Rejection { outcome, pushback }) = self.mech.arrive(request, load, cx) {
            self.record_rejection(outcome, cx);
            return Self::send_reply(caller, outcome, pushback, cx);
        }
        let beyond = cx.config().beyond();
        let free = busy < room.threads + beyond;
        if !free && (waiting >= room.queue + beyond || self.jobs.len() >= JOBS_MAX) {
            self.record_rejection(Outcome::Refused, cx);
            fire!(cx, RefuseFull, busy, waiting, threads = room.threads, queue = room.queue);
            return Self::send_reply(caller, Outcome::Refused, None, cx);
        }
        let job = Job {
            key: request.key,
            class: request.class,
            nature: request.nature,
            caller,
            user: None,
            attempt: request.attempt,
            came: self.clock,
            began: None,
            deadline: request.left.map(|left| self.clock + left),
            calls: 0,
            open: 0,
            pool: pool_index,
            extra_work: Span::ZERO,
            given_up: false,
            note: M::Note::default(),
            state: JobState::Queued(None),
            trace: cx.trace(),
        };
        let id = self.insert_job(job);
        self.pools[pool_index].traffic.record_entry(RequestLocation::Queue, now);
        if free {
            self.begin_on_arrival(id, cx);
        } else {
            self.pools[pool_index].queue.push_back(id);
            self.schedule_queue_timeout(id, cx);
            fire!(cx, WaitInQueue, busy, threads = room.threads);
        }
    }

    /// Counts a request that is rejected on arrival.
    fn record_rejection(&mut self, outcome: Outcome, cx: &mut Cx<'_, Self>) {
        self.tally.turned += 1;
        self.record_answer_lateness(true);
        report_if_overloaded(outcome, cx);
    }

    /// Schedules the expiry of a queued request, if the lab limits the queueing time.
    fn schedule_queue_timeout(&mut self, id: u64, cx: &mut Cx<'_, Self>) {
        let longest = cx.config().longest_wait(self.me);
        if let (Some(longest), Some(job)) = (longest, self.jobs.get_mut(id)) {
            let due = self.clock + longest + Span(1);
            job.state = JobState::Queued(Some(due));
            self.deadline_queues[RETRY_DEADLINES].add(due, id);
        }
    }

    /// Handles a request whose sleep has ended, or that has been queued for too long.
    fn on_wait_elapsed(&mut self, id: u64, cx: &mut Cx<'_, Self>) {
        match self.jobs.get(id).inspect(|job| cx.resume(job.trace)) {
            Some(job) if matches!(job.state, JobState::Queued(_)) => {
                let outcome = self.mech.on_queue_timeout(job, cx);
                self.pools[job.pool].queue.retain(|waiting| *waiting != id);
                self.finish_request(id, outcome, cx);
            }
            Some(_) => self.advance_request(id, cx),
            None => {}
        }
    }

    fn begin_work(&mut self, id: u64, cx: &mut Cx<'_, Self>) {
        let (work, mean) = cx.config().work(self.me);
        let drawn = if mean == Span::ZERO { mean } else { work.draw(mean, &mut || unit(cx)) };
        let job = self.jobs.get_mut(id).expect("the request is in progress");
        let until = self.clock + drawn + self.health.slow + job.extra_work;
        if let JobState::Queued(Some(due)) = job.state {
            self.deadline_queues[RETRY_DEADLINES].remove(due, id);
        }
        job.state = JobState::Working(until);
        job.began = Some(self.clock);
        let (key, pool) = (job.key, &mut self.pools[job.pool]);
        pool.traffic.record_departure(RequestLocation::Queue, job.came, self.clock);
        pool.traffic.record_entry(RequestLocation::Threads, self.clock);
        pool.busy += 1;
        let (busy, threads) = (pool.busy, pool.room.threads);
        if self.health.slow > Span::ZERO {
            cx.activate_fault("slow");
        }
        if (self.health.threads(threads)..threads).contains(&busy) {
            cx.activate_fault("capacity");
        }
        self.deadline_queues[WORK_DEADLINES].add(until, id);
        fire!(cx, StartWork, key, busy, threads);
    }

    /// Starts work on a request that has just arrived, and finishes that work immediately if it takes no time. Requests
    /// taken from the queue do not use this shortcut, because finishing one queued request would recursively start the
    /// next.
    fn begin_on_arrival(&mut self, id: u64, cx: &mut Cx<'_, Self>) {
        self.begin_work(id, cx);
        let now = self.clock;
        if let Some(Job { state: JobState::Working(due), .. }) = self.jobs.get(id)
            && *due == now
        {
            self.deadline_queues[WORK_DEADLINES].remove(now, id);
            self.finish_work(id, cx);
        }
    }

    /// Handles the end of the node's own work on a request.
    fn finish_work(&mut self, id: u64, cx: &mut Cx<'_, Self>) {
        let Some(job) = self.jobs.get_mut(id) else { return };
        cx.resume(job.trace);
        job.state = JobState::Calling;
        let key = job.key;
        if self.health.fails(&mut || cx.pick(1_000_000)) {
            cx.activate_fault("failing");
            cx.activate_fault("pattern");
            fire!(cx, FailWork, key);
            return self.finish_request(id, Outcome::Failed, cx);
        }
        self.advance_request(id, cx);
    }

    /// Extends the work on a request, whether or not it has started.
    fn delay_request(&mut self, id: u64, span: Span) {
        let Some(job) = self.jobs.get_mut(id) else { return };
        job.extra_work += span;
        if let JobState::Working(due) = &mut job.state {
            self.deadline_queues[WORK_DEADLINES].remove(*due, id);
            *due = *due + span;
            self.deadline_queues[WORK_DEADLINES].add(*due, id);
        }
    }

    /// Discards a request without answering it, and frees its thread.
    fn drop_request(&mut self, id: u64, cx: &mut Cx<'_, Self>) {
        let Some(job) = self.jobs.get_mut(id) else { return };
        // Suppress the reply, as if the caller had already been answered.
        job.given_up = true;
        self.pools[job.pool].queue.retain(|waiting| *waiting != id);
        self.finish_request(id, Outcome::Failed, cx);
    }

    // ---- finishing requests ----

    /// Answers a request, frees its thread, and starts the next queued request.
    pub(super) fn finish_request(&mut self, id: u64, outcome: Outcome, cx: &mut Cx<'_, Self>) {
        let Some(job) = self.jobs.remove(id) else { return };
        match job.state {
            JobState::Working(due) => self.deadline_queues[WORK_DEADLINES].remove(due, id),
            JobState::Sleeping(due) | JobState::Queued(Some(due)) => {
                self.deadline_queues[RETRY_DEADLINES].remove(due, id);
            }
            JobState::Queued(None) | JobState::Calling => {}
        }
        if job.open > 0 {
            let of_job = self.calls.iter().filter(|(_, attempt)| attempt.job_id == id);
            let open: Vec<CallId> = of_job.map(|(call, _)| call).collect();
            for call in open {
                self.remove_call(call);
            }
        }
        // A caller that was already sent a timeout error gets no second reply.
        self.tally.late += u64::from(job.given_up && outcome.is_good());
        let outcome = if job.given_up { Outcome::Failed } else { outcome };
        self.record_answer_lateness(self.clock.since(job.came) > self.late_answer_threshold);
        self.mech.on_finish(&job, outcome, cx);
        self.record_outcome(&job, outcome);
        if let Some(user) = job.user {
            self.schedule_next_request(user, cx);
        }
        if job.caller.is_none() {
            return;
        }
        let key = job.key;
        if outcome.is_good() {
            fire!(cx, Answer, key);
        }
        if !job.given_up {
            Self::send_reply(job.caller, outcome, None, cx);
        }
        let pool = &mut self.pools[job.pool];
        let Some(began) = job.began else {
            report_if_overloaded(outcome, cx);
            return pool.traffic.record_departure(RequestLocation::Queue, job.came, self.clock);
        };
        pool.traffic.record_departure(RequestLocation::Threads, began, self.clock);
        pool.busy -= 1;
        self.start_queued_requests(job.pool, cx);
    }

    fn record_outcome(&mut self, job: &Job<M::Note>, outcome: Outcome) {
        let tally = &mut self.tally;
        match outcome {
            Outcome::Ok => tally.ok += 1,
            Outcome::Degraded => tally.degraded += 1,
            Outcome::Refused => (tally.refused, tally.bad) = (tally.refused + 1, tally.bad + 1),
            _ => tally.bad += 1,
        }
        if let Some(began) = job.began {
            if job.is_expired(self.clock) {
                tally.wasted += 1;
            } else if outcome.is_good() {
                tally.spent_well += self.clock.since(began);
            }
        }
        if job.caller.is_none() {
            self.waits.add(job.class, self.clock.since(job.came), outcome.is_good());
            self.waits.just_changed.push((job.key, Some(outcome)));
        }
    }

    pub(super) fn send_reply(
        caller: Option<(NodeId, CallId)>,
        outcome: Outcome,
        pushback: Option<Span>,
        cx: &mut Cx<'_, Self>,
    ) {
        if let Some((to, call)) = caller {
            cx.send(to, Msg::Reply(Reply { call, outcome, pushback }));
        }
    }

    fn start_queued_requests_in_all_pools(&mut self, cx: &mut Cx<'_, Self>) {
        for pool_index in 0..self.pools.len() {
            self.start_queued_requests(pool_index, cx);
        }
    }

    /// Starts queued requests while the pool has free threads.
    fn start_queued_requests(&mut self, pool_index: usize, cx: &mut Cx<'_, Self>) {
        let beyond = cx.config().beyond();
        while self.pools[pool_index].busy
            < self.health.threads(self.pools[pool_index].room.threads) + beyond
        {
            match self.mech.next(&mut self.pools[pool_index].queue, &self.jobs, cx) {
                Dequeue::Nobody => return,
                Dequeue::Take(id) => self.begin_work(id, cx),
                Dequeue::Drop(id, outcome) => self.finish_request(id, outcome, cx),
            }
        }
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
