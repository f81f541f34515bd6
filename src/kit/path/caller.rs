//! The calling side of a node: the downstream calls that it makes for a request, and their outcomes.

use faultline_sim::{Cx, NodeId, RequestTrace, Span, Time};

use super::forwarded_outcome;
use super::mechanism::{AfterCall, CallResult, Job, JobState, Mechanism, Step};
use super::message::{CallId, Msg, Outcome, Reply, Request};
use super::node::{PathNode, RETRY_DEADLINES, TIMEOUT_DEADLINES};
use super::rule::reasons;
use crate::fire;

/// A call that is in progress.
#[derive(Clone, Copy, Debug)]
pub struct Attempt<T> {
    pub job_id: u64,
    pub to: NodeId,
    pub sent_at: Time,
    pub ticket: T,
    expires_at: Option<Time>,
    trace: RequestTrace,
}

impl<M: Mechanism> PathNode<M> {
    /// Asks the mechanism for the next step of a request, and carries it out.
    pub(super) fn advance_request(&mut self, id: u64, cx: &mut Cx<'_, Self>) {
        let Some(job) = self.jobs.get_mut(id) else { return };
        if let JobState::Sleeping(due) = job.state {
            self.deadline_queues[RETRY_DEADLINES].remove(due, id);
            job.state = JobState::Calling;
        }

        let step = self.mech.before(job, cx);
        match step {
            Step::Call { to, timeout, left, ticket, again } => {
                let call = CallId(self.next_call_id);
                self.next_call_id += 1;
                job.calls = job.calls.saturating_add(1);
                job.open += 1;
                job.state = JobState::Calling;

                let Job { key, class, nature, calls: attempt, .. } = *job;
                let request = Request { call, key, attempt, left, class, nature };
                cx.send(to, Msg::Request(request));
                self.tally.called += 1;
                self.tally.again += u64::from(attempt > 1);

                let expires = timeout.map(|timeout| self.clock + timeout);
                if let Some(expires) = expires {
                    self.deadline_queues[TIMEOUT_DEADLINES].add(expires, call.0);
                }

                let attempt = Attempt {
                    job_id: id,
                    to,
                    sent_at: self.clock,
                    ticket,
                    expires_at: expires,
                    trace: cx.trace(),
                };

                self.calls.push(call, attempt);
                if let Some(again) = again {
                    self.schedule_recheck(id, again);
                }
            }
            Step::Wait(span) => self.schedule_recheck(id, span),
            Step::Stay => job.state = JobState::Calling,
            Step::Answer(outcome) => self.finish_request(id, outcome, cx),
        }
    }

    fn schedule_recheck(&mut self, id: u64, after: Span) {
        let Some(job) = self.jobs.get_mut(id) else { return };
        if let JobState::Sleeping(due) = job.state {
            self.deadline_queues[RETRY_DEADLINES].remove(due, id);
        }
        let due = self.clock + after;
        job.state = JobState::Sleeping(due);
        self.deadline_queues[RETRY_DEADLINES].add(due, id);
    }

    pub(super) fn on_reply(&mut self, from: NodeId, reply: Reply, cx: &mut Cx<'_, Self>) {
        let Reply { call, outcome, pushback } = reply;
        self.timeout_history.record_reply(from, self.clock);
        cx.trust(from);

        let Some(&Attempt { job_id, .. }) = self.calls.get(call) else {
            if outcome.is_good() {
                self.tally.late += 1;
                fire!(cx, LateAnswer, call);
            } else {
                fire!(cx, LateAnswer::Error, call);
            }
            return;
        };

        self.end_call(call, outcome, pushback, cx);
        // A caller that tries again has detected the fault, whereas one that passes the error on has not acted on it.
        if outcome == Outcome::Failed && self.jobs.get(job_id).is_some() {
            cx.doubt(from);
        }
    }

    pub(super) fn on_call_timeout(&mut self, call: CallId, cx: &mut Cx<'_, Self>) {
        let Some(&Attempt { to, sent_at: sent, job_id: id, trace, .. }) = self.calls.get(call)
        else {
            return;
        };

        cx.resume(trace);
        let Some(job) = self.jobs.get(id) else { return };
        if job.given_up {
            return self.end_call(call, Outcome::TimedOut, None, cx);
        }

        let waited = self.clock.since(sent);
        self.tally.timed_out += 1;
        if self.timeout_history.record_timeout(to, sent) {
            cx.suspect(to);
        }

        fire!(cx, TimeOut, to, call, waited);
        match self.mech.keeps_thread(job, cx) {
            Some(longest) => self.report_timeout_upstream(id, call, longest, cx),
            None => self.end_call(call, Outcome::TimedOut, None, cx),
        }

        // Report the timeout as the detection of a fault, unless this node is a client whose user has given up. Such a
        // user has only experienced a failure, whereas a client that retries has detected the fault.
        if !self.is_client() || self.jobs.get(id).is_some() {
            cx.time_out(to, waited);
        }
    }

    /// Reports the timeout upstream, while the thread keeps waiting for the answer for up to `longest`.
    fn report_timeout_upstream(
        &mut self,
        id: u64,
        call: CallId,
        longest: Span,
        cx: &mut Cx<'_, Self>,
    ) {
        let expires = self.clock + longest;
        if let (Some(job), Some(attempt)) = (self.jobs.get_mut(id), self.calls.get_mut(call)) {
            job.given_up = true;
            if let Some(before) = attempt.expires_at.replace(expires) {
                self.deadline_queues[TIMEOUT_DEADLINES].remove(before, call.0);
            }
            self.deadline_queues[TIMEOUT_DEADLINES].add(expires, call.0);
            Self::send_reply(job.caller, forwarded_outcome(self.me, Outcome::TimedOut), None, cx);
        }
    }

    pub(super) fn end_call(
        &mut self,
        call: CallId,
        outcome: Outcome,
        pushback: Option<Span>,
        cx: &mut Cx<'_, Self>,
    ) {
        let Some(attempt) = self.remove_call(call) else { return };
        let Attempt { job_id, to, sent_at, ticket, .. } = attempt;
        let Some(job) = self.jobs.get_mut(job_id) else { return };

        job.open -= 1;
        job.trace = cx.trace();
        let took = self.clock.since(sent_at);
        let result = CallResult { call, to, ticket, outcome, pushback, took };
        let verdict = self.mech.after(job, result, cx);
        if let AfterCall::Again(wait) = verdict
            && wait > Span::ZERO
        {
            self.schedule_recheck(job_id, wait);
        }

        match verdict {
            AfterCall::Answer(outcome) => self.finish_request(job_id, outcome, cx),
            AfterCall::Again(Span::ZERO) => self.advance_request(job_id, cx),
            AfterCall::Again(_) | AfterCall::Stay => {}
        }
    }

    pub(super) fn remove_call(&mut self, call: CallId) -> Option<Attempt<M::Ticket>> {
        let attempt = self.calls.remove(call)?;
        if let Some(expires) = attempt.expires_at {
            self.deadline_queues[TIMEOUT_DEADLINES].remove(expires, call.0);
        }
        Some(attempt)
    }
}
