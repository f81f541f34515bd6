//! The clients of a leader: writers, lock holders, workers and configuration readers.
//!
//! A client sends one request at a time to the node that it believes to be the leader, and retries until it gets an
//! answer.

use faultline_sim::{Cx, Field, Look, NodeId, NodeView, Span, Time, Value, exactly, msg};

use super::message::{JobAnswer, JobMsg, JobRequest, JobTimer, StorageWrite, TaskId};
use super::rules::reasons;
use super::{Job, JobProtocol, Jobs, node_index};
use crate::fire;

/// A node that uses the leader for a job.
#[derive(Clone, Debug, PartialEq)]
pub struct JobClient {
    job: Job,
    /// The node that the client believes to be the leader.
    leader: NodeId,
    /// The client's current activity.
    pub doing: Activity,
    /// Number of requests started so far. A writer uses this count as the sequence number of its current write.
    requests_started: u32,
    /// For a writer, the number of its last accepted write. For a reader or a publisher, the newest version that the
    /// client has seen.
    pub newest: u32,
    /// Number of completed requests and pieces of work.
    pub done: u32,
    /// The last task that this client completed. It is kept so that the client can ignore a delayed answer that offers
    /// the same task again.
    last_completed_task: Option<TaskId>,
    /// The fencing token of the last lock that this client held. It is kept so that the client can recognize a delayed
    /// answer that grants the same lock again.
    last_lock_token: Option<u64>,
}

/// The state of a job client.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Activity {
    /// Idle until the next request is due.
    Idle,
    /// Waiting for the answer to `request`, which was first sent at `since`. `hints` counts the redirects to another
    /// leader that the client has followed.
    AwaitingAnswer { request: JobRequest, since: Time, hints: u8 },
    /// Holding the lock until `until`, with `writes` writes left to do.
    HoldingLock { token: u64, until: Time, writes: u8 },
    /// The client has checked that its lease is still valid, and is about to send the write.
    LeaseChecked { token: u64, until: Time, writes: u8 },
    /// A write is in flight to the storage.
    Writing { token: u64, until: Time, writes: u8 },
    /// Working on a task.
    Working { task: TaskId },
    /// The task's result is in flight to the storage.
    Delivering { task: TaskId },
}

/// Number of writes that a holder makes before it releases the lock.
const WRITES_PER_LOCK: u8 = 3;

/// Time between two writes of a lock holder. Also the delay before a retry when no leader is known.
const WRITE_INTERVAL: Span = Span::from_ms(60);

/// Delay between checking the lease and sending the write.
const WRITE_DELAY: Span = Span::from_ms(30);

/// Time that a worker spends on a task.
const TASK_DURATION: Span = Span::from_ms(120);

impl JobClient {
    /// Creates a client and schedules its first request. Panics if the run has no job.
    pub fn start<P: JobProtocol>(cx: &mut Cx<'_, P>) -> JobClient {
        let job = job_settings(cx).job.expect("job clients exist only if there is a job");
        let members = cx.all('n');
        let leader = members[node_index(cx.me()) % members.len()];
        cx.set_timer(JobTimer::Pause.into(), pause_range(cx));
        JobClient {
            job,
            leader,
            doing: Activity::Idle,
            requests_started: 0,
            newest: 0,
            done: 0,
            last_completed_task: None,
            last_lock_token: None,
        }
    }

    /// Returns the node that the client believes to be the leader.
    pub fn leader(&self) -> NodeId {
        self.leader
    }

    /// Returns whether the client is working on this task or delivering its result.
    pub(crate) fn works_on(&self, task: TaskId) -> bool {
        let (Activity::Working { task: own } | Activity::Delivering { task: own }) = self.doing
        else {
            return false;
        };
        own == task
    }

    /// Handles one of the client's timers.
    pub fn on_timer<P: JobProtocol>(&mut self, timer: JobTimer, cx: &mut Cx<'_, P>) {
        match (timer, self.doing) {
            (JobTimer::Pause, Activity::Idle) => self.start_request(cx),
            (JobTimer::Answer, Activity::AwaitingAnswer { request, .. }) => {
                self.try_next_server(request, cx)
            }
            (JobTimer::Answer, Activity::Writing { token, until, writes }) => {
                // The storage has not answered. Continue with the next write.
                self.continue_writing(token, until, writes, cx);
            }
            (JobTimer::Answer, Activity::Delivering { task }) => self.deliver_result(task, cx),
            (JobTimer::Work, Activity::HoldingLock { token, until, writes }) => {
                self.check_lease(token, until, writes, cx);
            }
            (JobTimer::Work, Activity::Working { task }) => self.deliver_result(task, cx),
            (JobTimer::Write, Activity::LeaseChecked { token, until, writes }) => {
                let storage = cx.all('s')[0];
                fire!(cx, WriteUnderLease, write_delay = WRITE_DELAY, token);
                self.doing = Activity::Writing { token, until, writes: writes - 1 };
                cx.send(storage, JobMsg::Store(StorageWrite::WithToken(token)).into());
                cx.set_timer(JobTimer::Answer.into(), exactly(job_settings(cx).patience));
            }
            // The timer belongs to an activity that has already ended.
            (JobTimer::Pause | JobTimer::Answer | JobTimer::Work | JobTimer::Write, _) => {}
        }
    }

    /// Handles an answer from a cluster member or from the storage.
    pub fn on_message<P: JobProtocol>(&mut self, from: NodeId, msg: JobMsg, cx: &mut Cx<'_, P>) {
        match (msg, self.doing) {
            (JobMsg::Answer(answer), Activity::AwaitingAnswer { request, hints, .. }) => {
                self.on_answer(from, answer, (request, hints), cx);
            }
            (JobMsg::Stored, Activity::Writing { token, until, writes }) => {
                self.continue_writing(token, until, writes, cx);
            }
            (JobMsg::Stored, Activity::Delivering { task }) => {
                cx.cancel_timer(JobTimer::Answer.into());
                self.send_new_request(JobRequest::Finish(task), cx);
            }
            (JobMsg::Fenced(seen), Activity::Writing { token, .. }) => {
                fire!(cx, FencedOff, token, from, seen);
                self.become_idle(cx);
            }
            // Ignore delayed and duplicate messages.
            (
                JobMsg::Ask(_)
                | JobMsg::Answer(_)
                | JobMsg::Copy(_)
                | JobMsg::Store(_)
                | JobMsg::Stored
                | JobMsg::Fenced(_),
                _,
            ) => {}
        }
    }

    /// Starts the client's next request.
    fn start_request<P: JobProtocol>(&mut self, cx: &mut Cx<'_, P>) {
        let publishes = cx.me().number() == 1;
        self.requests_started += 1;
        let request = match self.job {
            Job::Primary => JobRequest::Write(self.requests_started),
            Job::Lock => JobRequest::Acquire(cx.now()),
            Job::Tasks => JobRequest::Take,
            Job::Config if publishes => JobRequest::Publish,
            Job::Config => JobRequest::Read,
        };

        self.send_new_request(request, cx);
    }

    fn send_new_request<P: JobProtocol>(&mut self, request: JobRequest, cx: &mut Cx<'_, P>) {
        fire!(cx, Ask, leader = self.leader, request);
        self.send(request, 0, cx);
    }

    fn send<P: JobProtocol>(&mut self, request: JobRequest, hints: u8, cx: &mut Cx<'_, P>) {
        let since = match self.doing {
            Activity::AwaitingAnswer { request: before, since, .. } if before == request => since,
            Activity::AwaitingAnswer { .. }
            | Activity::Idle
            | Activity::HoldingLock { .. }
            | Activity::LeaseChecked { .. }
            | Activity::Writing { .. }
            | Activity::Working { .. }
            | Activity::Delivering { .. } => cx.now(),
        };

        self.doing = Activity::AwaitingAnswer { request, since, hints };
        cx.send(self.leader, JobMsg::Ask(request).into());
        cx.set_timer(JobTimer::Answer.into(), exactly(job_settings(cx).patience));
    }

    fn try_next_server<P: JobProtocol>(&mut self, request: JobRequest, cx: &mut Cx<'_, P>) {
        let silent = self.leader;
        let members = cx.all('n');
        self.leader = members[usize::from(silent.number()) % members.len()];
        fire!(cx, AskAnother, silent, next = self.leader);
        self.send(request, 0, cx);
    }

    fn on_answer<P: JobProtocol>(
        &mut self,
        from: NodeId,
        answer: JobAnswer,
        (request, hints): (JobRequest, u8),
        cx: &mut Cx<'_, P>,
    ) {
        match (answer, request) {
            (JobAnswer::NotLeader(Some(leader)), _) if leader != from && hints < 3 => {
                fire!(cx, FollowHint, from, leader);
                self.leader = leader;
                self.send(request, hints + 1, cx);
            }
            (JobAnswer::NotLeader(_), _) => {
                // A leader will be elected soon, so retry after a short delay.
                cx.set_timer(JobTimer::Answer.into(), exactly(WRITE_INTERVAL));
            }
            // The client has already used this token: either the grant was delayed, or the leader missed the release.
            // Release the lock again.
            (JobAnswer::Granted { token, .. }, JobRequest::Acquire(_))
                if self.last_lock_token >= Some(token) =>
            {
                self.send_new_request(JobRequest::Release(token), cx);
            }
            (JobAnswer::Granted { token, left, asked }, JobRequest::Acquire(_)) => {
                self.complete_request(from, answer, cx);
                let until = asked + left;
                self.last_lock_token = Some(token);
                self.doing = Activity::HoldingLock { token, until, writes: WRITES_PER_LOCK };
                cx.set_timer(JobTimer::Work.into(), exactly(WRITE_INTERVAL));
            }
            (JobAnswer::Task(task), JobRequest::Take) if self.last_completed_task != Some(task) => {
                self.complete_request(from, answer, cx);
                self.doing = Activity::Working { task };
                cx.set_timer(JobTimer::Work.into(), exactly(TASK_DURATION));
            }
            (JobAnswer::Version(version), JobRequest::Read) => self.on_version(from, version, cx),
            (JobAnswer::Version(version), JobRequest::Publish) => {
                self.complete_request(from, answer, cx);
                self.newest = self.newest.max(version);
                self.become_idle(cx);
            }
            (JobAnswer::Accepted(done), _) if done == request => {
                self.complete_request(from, answer, cx);
                self.record_accepted(done);
                self.become_idle(cx);
            }
            (JobAnswer::Busy, _) => {
                self.complete_request(from, answer, cx);
                self.become_idle(cx);
            }
            // Ignore the answer to an earlier request.
            (
                JobAnswer::Accepted(_)
                | JobAnswer::Granted { .. }
                | JobAnswer::Task(_)
                | JobAnswer::Version(_),
                _,
            ) => {}
        }
    }

    /// Notes that the leader has recorded a request.
    fn record_accepted(&mut self, done: JobRequest) {
        match done {
            JobRequest::Write(number) => self.newest = number,
            JobRequest::Finish(task) => self.last_completed_task = Some(task),
            JobRequest::Acquire(_)
            | JobRequest::Release(_)
            | JobRequest::Take
            | JobRequest::Publish
            | JobRequest::Read => {}
        }
    }

    fn complete_request<P: JobProtocol>(
        &mut self,
        from: NodeId,
        answer: JobAnswer,
        cx: &mut Cx<'_, P>,
    ) {
        fire!(cx, Answered, from, answer);
        cx.cancel_timer(JobTimer::Answer.into());
        if answer != JobAnswer::Busy {
            self.done += 1;
        }
    }

    /// Handles the version that a reader has received.
    fn on_version<P: JobProtocol>(&mut self, from: NodeId, version: u32, cx: &mut Cx<'_, P>) {
        let newest = self.newest;
        if job_settings(cx).monotonic && version < newest {
            fire!(cx, RefuseOlder, from, version, newest);
            // Another member may have a newer version.
            return cx.set_timer(JobTimer::Answer.into(), exactly(WRITE_INTERVAL));
        }

        fire!(cx, UseVersion, from, version);
        cx.cancel_timer(JobTimer::Answer.into());
        self.newest = version;
        self.done += 1;
        self.become_idle(cx);
    }

    /// Checks that the lease is still valid before a write.
    fn check_lease<P: JobProtocol>(
        &mut self,
        token: u64,
        until: Time,
        writes: u8,
        cx: &mut Cx<'_, P>,
    ) {
        let now = cx.now();
        if now + WRITE_DELAY >= until {
            fire!(cx, LeaseOver, token, remaining = until.since(now));
            return self.become_idle(cx);
        }
        fire!(cx, LookAtClock, write_delay = WRITE_DELAY, remaining = until.since(now));
        self.doing = Activity::LeaseChecked { token, until, writes };
        cx.set_timer(JobTimer::Write.into(), exactly(WRITE_DELAY));
    }

    /// Schedules the next write, or releases the lock after the last write.
    fn continue_writing<P: JobProtocol>(
        &mut self,
        token: u64,
        until: Time,
        writes: u8,
        cx: &mut Cx<'_, P>,
    ) {
        cx.cancel_timer(JobTimer::Answer.into());
        if writes == 0 {
            return self.send_new_request(JobRequest::Release(token), cx);
        }
        self.doing = Activity::HoldingLock { token, until, writes };
        cx.set_timer(JobTimer::Work.into(), exactly(WRITE_INTERVAL));
    }

    fn deliver_result<P: JobProtocol>(&mut self, task: TaskId, cx: &mut Cx<'_, P>) {
        let storage = cx.all('s')[0];
        fire!(cx, DoWork, task, storage);
        self.doing = Activity::Delivering { task };
        cx.send(storage, JobMsg::Store(StorageWrite::TaskResult(task)).into());
        cx.set_timer(JobTimer::Answer.into(), exactly(job_settings(cx).patience));
    }

    fn become_idle<P: JobProtocol>(&mut self, cx: &mut Cx<'_, P>) {
        self.doing = Activity::Idle;
        cx.cancel_timer(JobTimer::Answer.into());
        cx.set_timer(JobTimer::Pause.into(), pause_range(cx));
    }

    /// Returns the client's state for display.
    pub fn view(&self) -> NodeView {
        let (role, token) = match self.doing {
            Activity::Idle => (msg!("waits"), Value::None),
            Activity::AwaitingAnswer { .. } => (msg!("asks"), Value::None),
            Activity::HoldingLock { token, .. } => (msg!("holds lock"), token.into()),
            Activity::LeaseChecked { token, .. } => (msg!("will write"), token.into()),
            // Translators: also the unit of a count of writes, so a noun fits best.
            Activity::Writing { token, .. } => (msg!("writes"), token.into()),
            Activity::Working { task } => (msg!("works"), u64::from(task.number).into()),
            Activity::Delivering { task } => (msg!("delivers"), u64::from(task.number).into()),
        };

        let (newest, holds, look) = match self.job {
            Job::Primary => ("newest accepted", "token", Look::Client),
            Job::Lock => ("newest accepted", "token", Look::Client),
            Job::Tasks => ("newest accepted", "task", Look::Server),
            Job::Config => ("version", "token", Look::Client),
        };

        let mut fields =
            vec![Field::new("done", u64::from(self.done)), Field::new("asks", self.leader)];
        match self.job {
            Job::Primary | Job::Config => fields.push(Field::new(newest, u64::from(self.newest))),
            Job::Lock | Job::Tasks => fields.push(Field::new(holds, token)),
        }
        NodeView { role, look, badge: msg!("field" => "done"), fields }
    }
}

fn job_settings<'a, P: JobProtocol>(cx: &'a Cx<'_, P>) -> &'a Jobs {
    P::jobs(cx.config())
}

/// Returns the range of the pause between requests: 0.5 to 1.5 times the average.
fn pause_range<P: JobProtocol>(cx: &Cx<'_, P>) -> std::ops::Range<Span> {
    let us = job_settings(cx).pause.us();
    Span(us / 2)..Span(us + us / 2 + 1)
}
