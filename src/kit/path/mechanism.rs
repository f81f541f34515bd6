//! The extension points of the request path: a lab's decisions about outgoing calls and incoming requests.

use std::collections::VecDeque;
use std::fmt::Debug;
use std::hash::Hash;
use std::str::FromStr;

use faultline_sim::{Cx, Field, NodeId, Panel, RequestTrace, Span, Time};

use super::load::{Plan, Work};
use super::message::{CallId, Class, Key, Outcome, Request, Validity};
use super::node::PathNode;
use super::sequence_map::SequenceMap;

/// The context through which a mechanism reads the clock and the configuration, sets timers and fires rules.
pub type PathCx<'a, 'b, M> = &'a mut Cx<'b, PathNode<M>>;

/// A lab's fault-tolerance mechanism. Each node has its own instance, and consults it for each incoming request and
/// before and after each call. The node handles everything else itself.
pub trait Mechanism: Clone + Debug + 'static {
    /// The lab's configuration.
    type Config: Config;
    /// The lab's rules, in addition to those of the path.
    type Rule: Copy + Debug + PartialEq + Hash + Into<&'static str>;
    /// The lab's commands, in addition to those of the path.
    type Command: FromStr<Err = String> + Debug;
    /// The lab's faults, in addition to those of the path.
    type Fault: FromStr<Err = String> + Debug;
    /// Data that the mechanism attaches to a call, and gets back when the call ends.
    type Ticket: Copy + Debug + 'static;
    /// Data that the mechanism keeps for each request in progress.
    type Note: Clone + Debug + Default;

    /// Creates the mechanism of the node `me`, when that node starts or restarts.
    fn new(me: NodeId, config: &Self::Config, now: Time) -> Self;

    /// Called before every event, so that the mechanism can pick up changed parameters.
    fn apply_config(&mut self, _config: &Self::Config) {}

    /// Decides the next step for a request, once the node's own work on it is done. Called again after each wait that
    /// the mechanism requests.
    fn before(&mut self, job: &mut Job<Self::Note>, cx: PathCx<Self>) -> Step<Self::Ticket>;

    /// Decides how to continue after a call has ended.
    fn after(
        &mut self,
        job: &mut Job<Self::Note>,
        over: CallResult<Self::Ticket>,
        cx: PathCx<Self>,
    ) -> AfterCall;

    /// Decides whether to admit an incoming request. Returning an error rejects the request.
    fn arrive(
        &mut self,
        _request: &Request,
        _load: Load,
        _cx: PathCx<Self>,
    ) -> Result<(), Rejection> {
        Ok(())
    }

    /// Returns the index of the pool that serves a request.
    fn pool(&self, _request: &Request) -> usize {
        0
    }

    /// Chooses the next request from the queue when a thread is free. The default is first in, first out.
    fn next(
        &mut self,
        queue: &mut VecDeque<u64>,
        _jobs: &SequenceMap<u64, Job<Self::Note>>,
        _cx: PathCx<Self>,
    ) -> Dequeue {
        queue.pop_front().map_or(Dequeue::Nobody, Dequeue::Take)
    }

    /// Returns the answer for a request that has been queued for longer than [`Config::longest_wait`].
    fn on_queue_timeout(&mut self, _job: &Job<Self::Note>, _cx: PathCx<Self>) -> Outcome {
        Outcome::Refused
    }

    /// Decides whether a thread stays blocked after its call has timed out. `None` frees the thread. Otherwise the node
    /// answers its caller now, and the thread keeps waiting for the reply for up to the returned time.
    fn keeps_thread(&mut self, _job: &Job<Self::Note>, _cx: PathCx<Self>) -> Option<Span> {
        None
    }

    /// Called when a request leaves the node, with its outcome.
    fn on_finish(&mut self, _job: &Job<Self::Note>, _outcome: Outcome, _cx: PathCx<Self>) {}

    /// Handles the mechanism's timer, which is named `own` in scripts. `open` lists the calls in progress, oldest
    /// first. Returns the calls that time out now.
    fn wake(&mut self, _open: Vec<CallId>, _cx: PathCx<Self>) -> Vec<CallId> {
        Vec::new()
    }

    /// Called if [`Mechanism::wake`] did not time out any call. Returns the id of a request that should time out
    /// instead, if any. That request must be sleeping between two attempts.
    fn sleeper_to_time_out(
        &mut self,
        _jobs: &SequenceMap<u64, Job<Self::Note>>,
        _cx: PathCx<Self>,
    ) -> Option<u64> {
        None
    }

    /// Executes a lab-specific command. `open` lists the calls in progress. Returns the calls to cancel.
    fn command(
        &mut self,
        command: Self::Command,
        open: Vec<CallId>,
        cx: PathCx<Self>,
    ) -> Vec<CallId>;

    /// Applies a lab-specific fault.
    fn fault(&mut self, fault: Self::Fault, cx: PathCx<Self>);

    /// Checks whether a command applies to this node. The error gives the reason if it does not.
    fn accepts_command(_me: NodeId, _command: &Self::Command) -> Result<(), String> {
        Ok(())
    }

    /// Checks whether a fault applies to this node. The error gives the reason if it does not.
    fn accepts_fault(_me: NodeId, _fault: &Self::Fault) -> Result<(), String> {
        Ok(())
    }

    /// Returns additional fields for the node's view. Every call must return the same fields in the same order.
    fn fields(&self) -> Vec<Field> {
        Vec::new()
    }

    /// Returns the mechanism's tables and charts.
    fn panels(&self) -> Vec<Panel> {
        Vec::new()
    }

    /// Returns a more specific role for the node than `service` or `database`, if there is such a role.
    fn role(&self) -> Option<&'static str> {
        None
    }

    /// Returns the downstream nodes that this node calls, if it calls only some of them.
    fn calls(&self) -> Option<Vec<NodeId>> {
        None
    }

    /// Returns the labels of a pool and of its queue. Override this for nodes with several pools.
    fn pool_words(&self, _pool: usize) -> (&'static str, &'static str) {
        ("Threads", "Queue")
    }

    /// Returns the label of a class of requests.
    fn class_word(_class: Class) -> &'static str {
        "request"
    }
}

/// The exclusive upper bound of the random number that determines a request's class.
pub const CLASS_DRAWS: u64 = 1_000;

/// The parameters that the path needs from a lab's configuration.
pub trait Config: Clone + 'static {
    /// Returns the load that each client generates.
    fn plan(&self) -> Plan;

    /// Returns whether this node is at the end of the path, and so calls no other node.
    fn is_last(&self, id: NodeId) -> bool {
        id.letter() == 's'
    }

    /// Returns the number of threads and the queue size of one of a server's pools.
    fn pool(&self, server: NodeId, pool: usize) -> Capacity;

    /// Returns the number of pools that a server has.
    fn pools(&self, _server: NodeId) -> usize {
        1
    }

    /// Returns how many requests a server admits beyond its capacity. This is zero, except in variants with a counting
    /// bug.
    fn beyond(&self) -> u32 {
        0
    }

    /// Returns the queue limit that the lab imposes, or `None` if only memory limits the queue.
    fn most_waiting(&self, server: NodeId, pool: usize) -> Option<u32> {
        Some(self.pool(server, pool).queue)
    }

    /// Returns the maximum time that a request may be queued at a server, or `None` if there is no limit.
    fn longest_wait(&self, _server: NodeId) -> Option<Span> {
        None
    }

    /// Returns the distribution and the mean of a server's own work per request.
    fn work(&self, server: NodeId) -> (Work, Span);

    /// Returns the response time above which a server counts as too slow: the shortest timeout of any caller, minus the
    /// round-trip time. If a server takes longer than this, suspecting the server counts as correct, whatever the cause
    /// of the delay.
    fn late_after(&self) -> Span;

    /// Returns the class of a client's next request, given a uniform draw below [`CLASS_DRAWS`].
    fn class(&self, _drawn: u64) -> Class {
        Class(0)
    }

    /// Changes a live parameter. The error explains why the change is not allowed.
    fn set(&mut self, name: &str, value: u64) -> Result<(), String>;
}

/// The size of a thread pool and of its queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Capacity {
    /// Maximum number of requests that are worked on at once.
    pub threads: u32,
    /// Maximum number of requests that wait for a thread.
    pub queue: u32,
}

impl Capacity {
    /// Limits the capacity to a total of `requests`, which is what fits in memory. Threads take precedence over the
    /// queue.
    pub fn within(self, requests: u32) -> Capacity {
        let threads = self.threads.min(requests);
        Capacity { threads, queue: self.queue.min(requests - threads) }
    }
}

/// A request that is in progress at a node.
#[derive(Clone, Debug)]
pub struct Job<N> {
    /// The user request that this job belongs to.
    pub key: Key,
    /// The request's lab-specific class.
    pub class: Class,
    /// Whether the request is valid.
    pub nature: Validity,
    /// The node that sent the request and the id of its call, for addressing the answer. `None` at the client where the
    /// request originated.
    pub caller: Option<(NodeId, CallId)>,
    /// The id of the user who sent the request. It is set only for closed-loop arrivals.
    pub(super) user: Option<u64>,
    /// The caller's attempt number, starting at 1.
    pub attempt: u8,
    /// When the request arrived, on this node's clock.
    pub came: Time,
    /// When the request got a thread. This is `None` while the request is queued. At a client, it is always `None`.
    pub began: Option<Time>,
    /// When the caller stops waiting, on this node's clock.
    pub deadline: Option<Time>,
    /// Number of calls that this node has made for the request.
    pub calls: u8,
    /// Number of this node's calls for the request that are still in progress.
    pub open: u8,
    /// The index of the pool that serves the request.
    pub pool: usize,
    /// Extra work time, added by a `delay` fault.
    pub(super) extra_work: Span,
    /// Whether the caller has already been sent a timeout error, so that only the thread is still waiting.
    pub given_up: bool,
    /// The mechanism's data for this request.
    pub note: N,
    pub(super) state: JobState,
    /// The request's arrival, or the end of its latest call.
    pub(super) trace: RequestTrace,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum JobState {
    /// The request is in the queue. The value is the time at which its wait expires, if any.
    Queued(Option<Time>),
    /// The request has a thread, which is working on it until the given time.
    Working(Time),
    /// The request has a thread, which is waiting for a downstream call.
    Calling,
    /// The request has a thread, which sleeps until the given time and then consults the mechanism again. A call may be
    /// in progress meanwhile.
    Sleeping(Time),
}

impl<N> Job<N> {
    /// Returns the time until the caller's deadline, or zero once the deadline has passed. Returns `None` if there is
    /// no deadline.
    pub fn left(&self, now: Time) -> Option<Span> {
        self.deadline.map(|deadline| deadline.since(now))
    }

    /// Returns the total time allowed, from the request's arrival to its deadline.
    pub fn limit(&self) -> Option<Span> {
        self.deadline.map(|deadline| deadline.since(self.came))
    }

    /// Returns whether too little time remains to start work that takes `needed`. A request with more than half of its
    /// time left is never too late.
    pub fn is_too_late(&self, now: Time, needed: Span) -> bool {
        self.left(now)
            .is_some_and(|left| is_too_late(left, self.limit().unwrap_or(Span::ZERO), needed))
    }

    /// Returns whether the request is sleeping without any call in progress.
    pub fn sleeps(&self) -> bool {
        self.open == 0 && matches!(self.state, JobState::Sleeping(_))
    }

    /// Returns whether the caller's deadline has passed.
    pub fn is_expired(&self, now: Time) -> bool {
        self.deadline.is_some_and(|deadline| deadline <= now)
    }
}

/// The next step for a request, as decided by [`Mechanism::before`].
#[derive(Clone, Copy, Debug)]
pub enum Step<T> {
    /// Call another node.
    Call {
        /// The node to call.
        to: NodeId,
        /// How long to wait for the answer. `None` waits forever.
        timeout: Option<Span>,
        /// The remaining time to report to the callee, for deadline propagation.
        left: Option<Span>,
        /// Data that [`Mechanism::after`] gets back when the call ends.
        ticket: T,
        /// If there is no answer within this time, call [`Mechanism::before`] again, for example to hedge.
        again: Option<Span>,
    },
    /// Finish the request with this outcome.
    Answer(Outcome),
    /// Sleep for this long, then call [`Mechanism::before`] again.
    Wait(Span),
    /// Keep waiting for the call that is in progress.
    Stay,
}

/// The result of a call.
#[derive(Clone, Copy, Debug)]
pub struct CallResult<T> {
    /// The call that has ended.
    pub call: CallId,
    /// The node that was called.
    pub to: NodeId,
    /// The data that [`Mechanism::before`] attached to the call.
    pub ticket: T,
    /// How the call ended.
    pub outcome: Outcome,
    /// The server's requested delay before a retry, if any.
    pub pushback: Option<Span>,
    /// The time from sending the call to its end.
    pub took: Span,
}

/// The next step after a call, as decided by [`Mechanism::after`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AfterCall {
    /// Finish the request with this outcome.
    Answer(Outcome),
    /// Call [`Mechanism::before`] again after this delay.
    Again(Span),
    /// Keep waiting, because another call for the same request is in progress.
    Stay,
}

/// The state of a pool when a request arrives.
#[derive(Clone, Copy, Debug)]
pub struct Load {
    /// Number of busy threads.
    pub busy: u32,
    /// The pool's current capacity. Threads that were lost to a fault are not counted.
    pub room: Capacity,
    /// Number of queued requests.
    pub waiting: u32,
}

/// The answer to a request that is not admitted.
#[derive(Clone, Copy, Debug)]
pub struct Rejection {
    /// The outcome to report to the caller.
    pub outcome: Outcome,
    /// How long the caller should wait before a retry, or `None` if the server requests no delay.
    pub pushback: Option<Span>,
}

/// A mechanism's choice from the queue. The mechanism must already have removed the chosen request from the queue.
#[derive(Clone, Copy, Debug)]
pub enum Dequeue {
    /// Start work on the request with this id.
    Take(u64),
    /// Drop the request that has this id: answer with the given outcome, and do no work on the request.
    Drop(u64, Outcome),
    /// Start no request now.
    Nobody,
}

/// Returns whether the remaining time `left` is too short to start work that takes `needed`. `limit` is the total time
/// that the request was allowed. A request with more than half of that time left is never too late.
pub fn is_too_late(left: Span, limit: Span, needed: Span) -> bool {
    left <= needed.min(Span(limit.us() / 2))
}
