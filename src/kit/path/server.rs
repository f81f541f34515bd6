//! The serving side of a node: it admits requests, queues them, works on them and answers them.

use faultline_sim::{Cx, NodeId, Span};

use super::mechanism::{Capacity, Config, Dequeue, Job, JobState, Load, Mechanism, Rejection};
use super::message::{CallId, Msg, Outcome, Reply, Request};
use super::node::{JOBS_MAX, PathNode, Pool, RETRY_DEADLINES, WORK_DEADLINES, unit};
use super::rule::reasons;
use super::traffic::RequestLocation;
use crate::fire;

impl<M: Mechanism> PathNode<M> {
    pub(super) fn on_request(&mut self, from: NodeId, request: &Request, cx: &mut Cx<'_, Self>) {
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
    pub(super) fn on_wait_elapsed(&mut self, id: u64, cx: &mut Cx<'_, Self>) {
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
        let key = job.key;
        let pool = &mut self.pools[job.pool];
        pool.traffic.record_departure(RequestLocation::Queue, job.came, self.clock);
        pool.traffic.record_entry(RequestLocation::Threads, self.clock);
        pool.busy += 1;

        let busy = pool.busy;
        let threads = pool.room.threads;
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
    pub(super) fn finish_work(&mut self, id: u64, cx: &mut Cx<'_, Self>) {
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
    pub(super) fn delay_request(&mut self, id: u64, span: Span) {
        let Some(job) = self.jobs.get_mut(id) else { return };
        job.extra_work += span;
        if let JobState::Working(due) = &mut job.state {
            self.deadline_queues[WORK_DEADLINES].remove(*due, id);
            *due = *due + span;
            self.deadline_queues[WORK_DEADLINES].add(*due, id);
        }
    }

    /// Discards a request without answering it, and frees its thread.
    pub(super) fn drop_request(&mut self, id: u64, cx: &mut Cx<'_, Self>) {
        let Some(job) = self.jobs.get_mut(id) else { return };
        // Suppress the reply, as if the caller had already been answered.
        job.given_up = true;
        self.pools[job.pool].queue.retain(|waiting| *waiting != id);
        self.finish_request(id, Outcome::Failed, cx);
    }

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
            Outcome::Refused => {
                tally.refused += 1;
                tally.bad += 1;
            }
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

    pub(super) fn start_queued_requests_in_all_pools(&mut self, cx: &mut Cx<'_, Self>) {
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
}

/// Reports an overload if a request was rejected or expired before any work on it had started.
fn report_if_overloaded<M: Mechanism>(outcome: Outcome, cx: &mut Cx<'_, PathNode<M>>) {
    if matches!(outcome, Outcome::Refused | Outcome::Expired) {
        cx.report_overload();
    }
}
