//! A durable job queue with at-least-once delivery.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use faultline_kit::fire;
use faultline_kit::path::load::DeadlineQueue;
use faultline_sim::tracing::{SpanId, SpanKind, SpanOutcome};
use faultline_sim::{RequestTrace, Span, Time};

use super::language::settings::SettingValues;
use super::message::{Attempt, Msg, Outcome, Purpose};
use super::route::Route;
use super::rules::reasons;
use super::tracing::Origin;
use super::variants::Flaw;
use super::{BaseState, Context, Request, RequestEvent};

/// The number of jobs in one chunk of a [`JobStore`].
const JOBS_PER_CHUNK: usize = 64;

#[derive(Clone, Copy, Debug, PartialEq)]
struct Job {
    id: u64,
    item: u32,
    stored_at: Time,
    failed_deliveries: u64,
}

/// The jobs on disk, ordered by id. A copy of the store is saved after every change. To make copying cheap, the jobs
/// are split into chunks that the copies can share.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct JobStore {
    chunks: Vec<Rc<Vec<Job>>>,
    /// The number of jobs that were ever stored.
    pub stored_count: u64,
    /// The number of jobs that were completed.
    pub completed_count: u64,
    /// The number of jobs that were dropped because all their delivery attempts failed.
    pub dead_letter_count: u64,
}

impl JobStore {
    /// Returns whether no job was ever stored, as on a new or erased disk.
    pub fn is_blank(&self) -> bool {
        self.stored_count == 0
    }

    fn push(&mut self, job: Job) {
        self.stored_count += 1;
        match self.chunks.last_mut().filter(|chunk| chunk.len() < JOBS_PER_CHUNK) {
            Some(chunk) => Rc::make_mut(chunk).push(job),
            None => self.chunks.push(Rc::new(vec![job])),
        }
    }

    fn position(&self, id: u64) -> (usize, usize) {
        let chunk = self.chunks.partition_point(|chunk| chunk[0].id <= id) - 1;
        (chunk, self.chunks[chunk].partition_point(|job| job.id < id))
    }

    fn get(&self, id: u64) -> Job {
        let (chunk, index) = self.position(id);
        self.chunks[chunk][index]
    }

    fn count_failure(&mut self, id: u64) -> u64 {
        let (chunk, index) = self.position(id);
        let job = &mut Rc::make_mut(&mut self.chunks[chunk])[index];
        job.failed_deliveries += 1;
        job.failed_deliveries
    }

    fn remove(&mut self, id: u64) -> Job {
        let (chunk, index) = self.position(id);
        let job = Rc::make_mut(&mut self.chunks[chunk]).remove(index);
        if self.chunks[chunk].is_empty() {
            self.chunks.remove(chunk);
        }
        job
    }
}

/// A job that has been delivered to a worker and not yet answered.
#[derive(Clone, Copy, Debug)]
struct Delivery {
    job_id: u64,
    attempt: Attempt,
    worker_index: usize,
    sent_at: Time,
    deadline: Time,
    trace: RequestTrace,
}

/// A queue.
#[derive(Clone, Debug, Default)]
pub struct Queue {
    /// Maximum number of jobs, waiting or delivered.
    pub max_jobs: usize,
    redelivery_timeout: Span,
    deliveries_max: u64,
    redelivery_delay: Span,
    is_newest_first: bool,
    /// The jobs that have been neither completed nor dropped.
    pub store: JobStore,
    /// Whether `store` has changed since it was last saved.
    pub is_dirty: bool,
    /// The time at which each delivery times out.
    pub deadlines: DeadlineQueue,
    /// The last time that a failed job was requeued.
    pub redelivered_at: Option<Time>,
    /// The ids of the waiting jobs, oldest first.
    waiting: VecDeque<u64>,
    deliveries: BTreeMap<u64, Delivery>,
    /// The ids of the failed jobs that wait out their delay, with its end.
    delayed: DeadlineQueue,
    delayed_count: usize,
    /// The number of threads of each worker, as far as the queue knows.
    worker_threads: Vec<u64>,
}

impl Queue {
    /// Returns a queue in which all stored jobs are waiting for delivery. `threads` holds the thread count of each
    /// worker.
    pub fn new(values: &SettingValues, store: JobStore, threads: Vec<u64>) -> Queue {
        let waiting =
            store.chunks.iter().flat_map(|chunk| chunk.iter().map(|job| job.id)).collect();
        let mut queue = Queue { store, waiting, worker_threads: threads, ..Queue::default() };
        queue.configure(values);
        queue
    }

    /// Applies changed settings.
    pub fn configure(&mut self, values: &SettingValues) {
        self.max_jobs = values.count("limit") as usize;
        self.redelivery_timeout = values.span("redeliver");
        self.redelivery_delay = values.span("delay");
        self.deliveries_max = values.count("deliveries");
        self.is_newest_first = values.has_keyword("order", "newest");
    }

    /// Returns the number of jobs that are waiting, delayed or delivered.
    pub fn backlog(&self) -> usize {
        self.waiting.len() + self.delayed_count + self.deliveries.len()
    }

    /// Returns when the next delayed job may be delivered again.
    pub fn next_delay_end(&self) -> Option<Time> {
        self.delayed.earliest()
    }

    /// Lets the job whose delay ends first wait for a worker again.
    pub fn on_delay_end(&mut self, base: &mut BaseState, cx: &Context<'_>) {
        if let Some(id) = self.delayed.take(cx.now(), true) {
            self.delayed_count -= 1;
            base.caller.tracer.end(self.delay_span(id, cx), SpanOutcome::Done);
            self.requeue(id);
        }
    }

    fn delay_span(&self, id: u64, cx: &Context<'_>) -> SpanId {
        SpanId::new(SpanKind::Backoff, cx.me(), id, self.store.get(id).failed_deliveries as u8)
    }

    /// Puts a job back in its old place.
    fn requeue(&mut self, id: u64) {
        self.waiting.insert(self.waiting.partition_point(|other| *other < id), id);
    }

    /// Returns the number of jobs that wait for a worker.
    pub fn waiting_count(&self) -> usize {
        self.waiting.len()
    }

    /// Returns when the oldest job that waits for a worker was stored.
    pub fn waiting_since(&self) -> Option<Time> {
        self.waiting.front().map(|id| self.store.get(*id).stored_at)
    }

    /// Stores a job, or refuses it.
    pub fn on_request(&mut self, request: Request, base: &mut BaseState, cx: &mut Context<'_>) {
        if self.backlog() >= self.max_jobs {
            fire!(cx, Refuse::Backlog, backlog = self.backlog());
            cx.report_overload();
            return base.answer(request, Outcome::Refused, cx);
        }

        let id = base.caller.next_id();
        self.store.push(Job { id, item: request.item, stored_at: cx.now(), failed_deliveries: 0 });
        self.is_dirty = true;
        self.waiting.push_back(id);
        fire!(cx, StoreJob, backlog = self.backlog());
        base.events.push(RequestEvent::Began(id));
        base.caller.tracer.begin(job_span(id, cx), Origin::root(cx.me(), id), None);
        base.answer(request, Outcome::Good, cx);
    }

    /// Handles a worker's answer.
    pub fn on_reply(
        &mut self,
        call: u64,
        outcome: Outcome,
        threads: u16,
        base: &mut BaseState,
        cx: &mut Context<'_>,
    ) {
        match self.deliveries.get(&call) {
            Some(delivery) => {
                self.worker_threads[delivery.worker_index] = u64::from(threads).max(1);
                self.end_delivery(call, outcome, base, cx);
            }
            None => fire!(cx, IgnoreLateAnswer::Delivery, call),
        }
    }

    /// Times out the oldest delivery.
    pub fn on_redeliver(&mut self, base: &mut BaseState, cx: &mut Context<'_>) {
        if let Some(call) = self.deadlines.take(cx.now(), true) {
            if let Some(delivery) = self.deliveries.get(&call) {
                cx.resume(delivery.trace);
            }
            self.end_delivery(call, Outcome::TimedOut, base, cx);
        }
    }

    /// Returns the worker with the fewest outstanding jobs, or `None` if no worker has a free thread. In a tie, the
    /// first worker is chosen.
    fn least_busy_worker(&self, route: &Route) -> Option<usize> {
        let open = |index: &usize| route.rotation.targets[*index].in_flight;
        (0..route.rotation.targets.len())
            .filter(|index| !route.rotation.targets[*index].is_drained)
            .filter(|index| open(index) < self.worker_threads[*index])
            .min_by_key(open)
    }

    /// Hands waiting jobs to workers that have a free thread.
    pub fn deliver(&mut self, base: &mut BaseState, cx: &mut Context<'_>) {
        while !self.waiting.is_empty()
            && let Some(target) = self.least_busy_worker(&base.caller.routes[0])
            && let Some(id) = if self.is_newest_first {
                self.waiting.pop_back()
            } else {
                self.waiting.pop_front()
            }
        {
            let job = self.store.get(id);
            let call = base.caller.next_id();
            let now = cx.now();
            let attempt = Attempt { call, number: job.failed_deliveries as u8 + 1 };
            let route = &mut base.caller.routes[0];
            route.rotation.targets[target].in_flight += 1;
            route.meter.record(now, |counts| counts.calls += 1);

            self.deliveries.insert(
                call,
                Delivery {
                    job_id: id,
                    attempt,
                    worker_index: target,
                    sent_at: now,
                    deadline: now + self.redelivery_timeout,
                    trace: cx.trace(),
                },
            );

            self.deadlines.add(now + self.redelivery_timeout, call);
            let node = route.rotation.targets[target].node;
            let origin = Origin::root(cx.me(), id);
            base.caller.tracer.begin_attempt(attempt.span(cx.me()), origin, job_span(id, cx), node);
            fire!(cx, DeliverJob, callee = node);

            cx.send(
                node,
                Msg::Request {
                    attempt,
                    purpose: Purpose::Request,
                    item: job.item,
                    left: self.redelivery_timeout,
                    origin,
                },
            );
        }
    }

    fn end_delivery(
        &mut self,
        call: u64,
        outcome: Outcome,
        base: &mut BaseState,
        cx: &mut Context<'_>,
    ) {
        let Some(Delivery {
            job_id: id,
            attempt,
            worker_index: target,
            sent_at: sent,
            deadline: due,
            ..
        }) = self.deliveries.remove(&call)
        else {
            return;
        };

        let now = cx.now();
        let route = &mut base.caller.routes[0];
        self.deadlines.remove(due, call);
        route.rotation.targets[target].in_flight -= 1;
        route.meter.count_completion(now, sent, outcome.is_served());
        base.caller.tracer.end(attempt.span(cx.me()), outcome);
        self.is_dirty = true;

        if outcome.is_served() {
            self.store.completed_count += 1;
            fire!(cx, FinishJob, id);
        } else if let failures = self.store.count_failure(id)
            && failures < self.deliveries_max
        {
            fire!(cx, ReturnJob, failures, id, outcome = outcome.label());
            self.redelivered_at = Some(now);
            if self.redelivery_delay > Span::ZERO {
                self.delayed.add(now + self.redelivery_delay, id);
                self.delayed_count += 1;
                base.caller.tracer.begin(
                    self.delay_span(id, cx),
                    Origin::root(cx.me(), id),
                    Some(job_span(id, cx)),
                );
            } else if cx.config().flaw != Some(Flaw::LosesFailedJobs) {
                self.requeue(id);
            }
            return;
        } else {
            self.store.dead_letter_count += 1;
            fire!(cx, DropJob, id, deliveries_max = self.deliveries_max);
        }

        base.caller.tracer.end(job_span(id, cx), outcome);
        base.events.push(RequestEvent::Ended(
            id,
            outcome,
            now.since(self.store.remove(id).stored_at),
        ));
    }
}

fn job_span(id: u64, cx: &Context<'_>) -> SpanId {
    SpanId::new(SpanKind::Job, cx.me(), id, 0)
}
