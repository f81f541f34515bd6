//! Services and databases: a pool of threads behind a bounded queue.

use std::collections::{BTreeMap, VecDeque};

use faultline_kit::fire;
use faultline_kit::path::health::Health;
use faultline_kit::path::load::DeadlineQueue;
use faultline_kit::path::{TimeNeeded, Work};
use faultline_sim::tracing::{SpanKind, SpanOutcome};
use faultline_sim::{NodeId, Ppm, Span, Time};

use super::caller::FinishedCall;
use super::change::Defects;
use super::language::settings::{SettingValues, Value};
use super::message::{Outcome, Purpose};
use super::rules::reasons;
use super::variants::Flaw;
use super::{BaseState, Context, Request, draw_bool, draw_uniform};

/// Maximum factor by which a long queue slows work down, in parts per million.
const SLOWDOWN_MAX: u64 = 10_000_000;

/// Factor by which a replica's work is slower just after its start, if it has a `warmup`.
const COLD_SLOWDOWN: u64 = 5;

/// Policy for dropping requests that are waiting for a thread.
#[derive(Clone, Copy, Debug, Default)]
enum ShedPolicy {
    #[default]
    Never,
    After(Span),
    IfTooLate,
}

#[derive(Clone, Copy, Debug)]
struct Settings {
    threads: u32,
    queue_capacity: usize,
    work_time: Span,
    work_distribution: Work,
    slowdown_per_waiting_request: Ppm,
    shed_policy: ShedPolicy,
    warmup: Span,
    is_newest_first: bool,
    calls_in_parallel: bool,
}

impl Settings {
    fn new(values: &SettingValues) -> Settings {
        Settings {
            threads: values.count("threads") as u32,
            queue_capacity: values.count("queue") as usize,
            work_time: values.span("work"),
            work_distribution: match values.get("spread") {
                Some(Value::Keyword("constant")) => Work::Constant,
                Some(Value::Keyword("lognormal")) => Work::LogNormal,
                _ => Work::Exponential,
            },
            slowdown_per_waiting_request: values.share("slowdown"),
            shed_policy: match values.get("shed") {
                Some(Value::Number(us)) => ShedPolicy::After(Span(us)),
                Some(Value::Keyword("late")) => ShedPolicy::IfTooLate,
                _ => ShedPolicy::Never,
            },
            warmup: values.span("warmup"),
            is_newest_first: values.has_keyword("order", "newest"),
            calls_in_parallel: values.has_keyword("calls", "together"),
        }
    }
}

/// A request that holds a thread.
#[derive(Clone, Debug)]
struct Job {
    request: Request,
    began_at: Time,
    next_route: usize,
    open_calls: Vec<u64>,
    outcome: Outcome,
}

/// One replica of a service or a database.
#[derive(Clone, Debug)]
pub struct Server {
    settings: Settings,
    /// The injected faults.
    pub health: Health,
    /// The defects that survive a restart.
    pub(super) defects: Defects,
    /// Whether the server refuses all requests except pings.
    pub is_refusing: bool,
    /// The requests that wait for a thread, oldest first.
    pub waiting: VecDeque<Request>,
    /// The time at which each busy thread finishes its local work, before any outgoing calls.
    pub work_deadlines: DeadlineQueue,
    /// The last time that an optional call failed.
    pub last_fallback_at: Option<Time>,
    /// When the replica restarted or was added, or `None` if it has run since the beginning.
    started_at: Option<Time>,
    time_needed: TimeNeeded,
    jobs: BTreeMap<u64, Job>,
}

impl Server {
    /// Returns an idle server.
    pub fn new(values: &SettingValues, started_at: Option<Time>) -> Server {
        Server {
            settings: Settings::new(values),
            health: Health::default(),
            defects: Defects::NONE,
            is_refusing: false,
            waiting: VecDeque::new(),
            work_deadlines: DeadlineQueue::default(),
            last_fallback_at: None,
            started_at,
            time_needed: TimeNeeded::default(),
            jobs: BTreeMap::new(),
        }
    }

    /// Begins the warm-up of a replica that an autoscaler has added.
    pub fn start_cold(&mut self, from: NodeId, cx: &mut Context<'_>) {
        self.started_at = Some(cx.now());
        fire!(cx, StartCold, from);
    }

    /// Applies changed settings.
    pub fn configure(&mut self, values: &SettingValues) {
        self.settings = Settings::new(values);
    }

    /// Returns the number of usable threads.
    pub fn usable_threads(&self) -> usize {
        self.health.threads(self.settings.threads) as usize
    }

    /// Returns the number of busy threads.
    pub fn busy_threads(&self) -> usize {
        self.jobs.len()
    }

    /// Returns the mean time that a request's own work takes, including an injected slowdown.
    pub fn mean_work_time(&self) -> Span {
        self.settings.work_time + self.health.slow + self.defects.stall
    }

    /// Returns the maximum length of the queue.
    pub fn queue_limit(&self) -> usize {
        self.settings.queue_capacity
    }

    /// Returns the mean time of the work on a request.
    pub fn work_time(&self) -> Span {
        self.settings.work_time
    }

    /// Returns whether the caller of the oldest waiting request has stopped waiting.
    pub fn has_abandoned_request(&self, now: Time) -> bool {
        self.waiting.front().is_some_and(|request| request.deadline < now)
    }

    /// Returns the number of requests at the front of the queue whose callers have stopped waiting.
    pub fn abandoned_requests(&self, now: Time) -> usize {
        self.waiting.partition_point(|request| request.deadline < now)
    }

    /// Returns the number of threads that work on a request whose caller has stopped waiting.
    pub fn wasted_threads(&self, now: Time) -> usize {
        self.jobs.values().filter(|job| job.request.deadline < now).count()
    }

    /// Returns when the oldest waiting request is to be dropped.
    pub fn next_shed_time(&self) -> Option<Time> {
        match self.settings.shed_policy {
            ShedPolicy::After(limit) => {
                self.waiting.front().map(|request| request.arrived_at + limit)
            }
            ShedPolicy::Never | ShedPolicy::IfTooLate => None,
        }
    }

    /// Gives a request a thread or a place in the queue, or refuses it.
    pub fn on_request(&mut self, request: Request, base: &mut BaseState, cx: &mut Context<'_>) {
        let extra = usize::from(cx.config().flaw == Some(Flaw::OneThreadTooMany));
        let lost_threads = self.usable_threads()..self.settings.threads as usize;
        if request.purpose != Purpose::Ping && lost_threads.contains(&self.busy_threads()) {
            cx.activate_fault("capacity");
        }

        if request.purpose == Purpose::Ping {
            base.answer(request, Outcome::Good, cx);
        } else if self.is_refusing {
            cx.activate_fault("refusing");
            fire!(cx, Refuse::Faulty);
            base.answer(request, Outcome::Refused, cx);
        } else if self.busy_threads() < self.usable_threads() + extra {
            self.start_job(request, base, cx);
        } else if self.waiting.len() < self.settings.queue_capacity {
            self.waiting.push_back(request);
            base.caller.tracer.begin_phase(SpanKind::Waiting, &request);
            base.meter.record(cx.now(), |counts| counts.queued += 1);
            fire!(cx, Enqueue, length = self.waiting.len());
        } else {
            fire!(cx, Refuse::QueueFull, queue_capacity = self.settings.queue_capacity);
            cx.report_overload();
            base.answer(request, Outcome::Refused, cx);
        }
    }

    /// Drops the oldest waiting request.
    pub fn on_shed(&mut self, base: &mut BaseState, cx: &mut Context<'_>) {
        if let Some(request) = self.waiting.pop_front() {
            cx.resume(request.trace);
            shed_request(request, base, cx);
        }
    }

    /// Finishes the local work that is due first, and starts the outgoing calls of its request.
    pub fn on_work_done(&mut self, base: &mut BaseState, cx: &mut Context<'_>) {
        let Some(id) = self.work_deadlines.take(cx.now(), true) else { return };
        let is_faulty = self.health.fails(&mut || cx.pick(1_000_000));
        let error_share = self.defects.error_share;
        let has_failed = is_faulty || error_share != Ppm::NEVER && draw_bool(error_share, cx);
        if let Some(job) = self.jobs.get(&id) {
            cx.resume(job.request.trace);
            let outcome = if has_failed { Outcome::Failed } else { Outcome::Good };
            base.caller.tracer.end(job.request.phase(SpanKind::Work), outcome);
        }

        if is_faulty {
            cx.activate_fault("failing");
        }

        if has_failed {
            self.finish_job(id, Outcome::Failed, base, cx);
        } else {
            self.advance_job(id, base, cx);
        }
    }

    /// Reacts to the end of one of a request's calls.
    pub fn on_call_finished(
        &mut self,
        finished: FinishedCall,
        base: &mut BaseState,
        cx: &mut Context<'_>,
    ) {
        let id = finished.request.id;
        let Some(job) = self.jobs.get_mut(&id) else { return };

        job.open_calls.retain(|call| *call != finished.call_id);
        match finished.outcome {
            Outcome::Good => {}
            Outcome::Degraded => job.outcome = Outcome::Degraded,
            outcome if finished.is_optional => {
                job.outcome = Outcome::Degraded;
                self.last_fallback_at = Some(cx.now());
                fire!(cx, FallBack, call_id = finished.call_id, outcome = outcome.label());
            }
            _ => return self.finish_job(id, Outcome::Failed, base, cx),
        }

        if job.open_calls.is_empty() {
            self.advance_job(id, base, cx);
        }
    }

    /// Gives free threads to waiting requests.
    pub fn start_waiting_requests(&mut self, base: &mut BaseState, cx: &mut Context<'_>) {
        while self.busy_threads() < self.usable_threads() {
            let next = if self.settings.is_newest_first {
                self.waiting.pop_back()
            } else {
                self.waiting.pop_front()
            };
            let Some(request) = next else { return };

            match self.settings.shed_policy {
                ShedPolicy::IfTooLate
                    if self.time_needed.exceeds(request.deadline.since(cx.now())) =>
                {
                    shed_request(request, base, cx)
                }
                _ => {
                    base.caller.tracer.end(request.phase(SpanKind::Waiting), SpanOutcome::Done);
                    self.start_job(request, base, cx);
                }
            }
        }
    }

    fn start_job(&mut self, request: Request, base: &mut BaseState, cx: &mut Context<'_>) {
        let now = cx.now();
        let id = base.caller.next_id();
        let drawn =
            self.settings.work_distribution.draw(self.settings.work_time, &mut || draw_uniform(cx));
        let factor = (1_000_000
            + u64::from(self.settings.slowdown_per_waiting_request.0) * self.waiting.len() as u64)
            .min(SLOWDOWN_MAX);
        let work = Span(drawn.us().saturating_mul(factor) / 1_000_000);
        let work = work + self.warmup_delay(work, now) + self.health.slow + self.defects.stall;

        base.caller.tracer.begin_phase(SpanKind::Work, &request);
        if self.health.slow > Span::ZERO {
            cx.activate_fault("slow");
        }
        self.work_deadlines.add(now + work, id);

        let request = Request { id, ..request };
        self.jobs.insert(
            id,
            Job {
                request,
                began_at: now,
                next_route: 0,
                open_calls: Vec::new(),
                outcome: Outcome::Good,
            },
        );

        base.meter.record(now, |counts| counts.queued_us += now.since(request.arrived_at).us());
        fire!(cx, StartWork, work, busy = self.busy_threads(), threads = self.usable_threads());
    }

    /// Returns the time that a cold replica needs in addition to `work`. It falls linearly during the warm-up.
    fn warmup_delay(&self, work: Span, now: Time) -> Span {
        let warmup = self.settings.warmup.us();
        let left = self.started_at.map_or(0, |at| warmup.saturating_sub(now.since(at).us()));
        Span(work.us() * (COLD_SLOWDOWN - 1) * (left * 1_000 / warmup.max(1)) / 1_000)
    }

    /// Starts a job's next outgoing calls, or answers its request if no calls remain.
    fn advance_job(&mut self, id: u64, base: &mut BaseState, cx: &mut Context<'_>) {
        let Some(job) = self.jobs.get_mut(&id) else { return };
        let purpose = job.request.purpose;
        while let Some(route) = base.caller.routes.get(job.next_route)
            && purpose != Purpose::Work
            && (job.open_calls.is_empty() || self.settings.calls_in_parallel)
        {
            let copies = if purpose == Purpose::Deep || draw_bool(route.clauses.share, cx) {
                route.fan_out()
            } else {
                0
            };
            job.open_calls.extend(
                (0..copies).map(|copy| base.caller.start(job.next_route, copy, job.request, cx)),
            );
            job.next_route += 1;
        }

        if job.open_calls.is_empty() {
            let outcome = job.outcome;
            self.finish_job(id, outcome, base, cx);
        }
    }

    fn finish_job(
        &mut self,
        id: u64,
        outcome: Outcome,
        base: &mut BaseState,
        cx: &mut Context<'_>,
    ) {
        let Some(job) = self.jobs.remove(&id) else { return };
        job.open_calls.into_iter().for_each(|call| base.caller.cancel(call, cx));
        self.time_needed.record(cx.now().since(job.began_at));
        let took = cx.now().since(job.request.arrived_at);
        fire!(cx, Answer, took, outcome = outcome.label());
        base.answer(job.request, outcome, cx);
        self.start_waiting_requests(base, cx);
    }
}

fn shed_request(request: Request, base: &mut BaseState, cx: &mut Context<'_>) {
    let waited = cx.now().since(request.arrived_at);
    base.caller.tracer.end(request.phase(SpanKind::Waiting), SpanOutcome::Refused);
    fire!(cx, Shed, waited);
    cx.report_overload();
    base.answer(request, Outcome::Refused, cx);
}
