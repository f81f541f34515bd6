//! The facts of a thread pool and its queue.

use faultline_kit::path::stage::format_with_separators;
use faultline_kit::path::{CallId, Config as _, Job, Mechanism, Msg, PathNode, stage};
use faultline_sim::{Condition, NodeId, Span, World, tr, trn};

use super::traffic::{is_lost, is_retry};
use crate::{Look, StagedRequest, Tone};

/// Maximum number of slots. Beyond that, each represents several threads.
const SLOTS_MAX: u64 = 50;
/// A call that has held its thread for this long is drawn as stuck.
const STUCK_AFTER: Span = Span::from_ms(400);

/// A call that waits at a server or holds a thread.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Call {
    /// Its identity, or `None` while it waits in front of a paused server.
    pub request: Option<StagedRequest>,
    /// The lab's class of the request.
    pub class: u8,
    /// Whether a retry has caused it.
    pub is_retry: bool,
    /// Whether its caller has stopped waiting.
    pub is_abandoned: bool,
    /// Whether it has held a thread for a long time.
    pub is_stuck: bool,
}

impl Call {
    /// Returns the look of the call's dot.
    pub fn look(&self) -> Look {
        if self.is_abandoned { Look::Abandoned } else { Look::Waits }
    }
}

/// A server's threads and the calls that wait for them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Pool {
    /// Number of available threads.
    pub threads: u64,
    /// Number of threads lost to a fault or a crash.
    pub lost: u64,
    /// The calls that hold a thread, oldest first.
    pub running: Vec<Call>,
    /// The calls that wait, oldest first, including those in front of a paused server.
    pub queued: Vec<Call>,
    /// Maximum length of the queue.
    pub bound: Option<u64>,
    /// Whether the server is paused.
    pub is_paused: bool,
    /// Maximum number of marks in the queue. Beyond that, each represents several calls.
    pub(super) marks_max: u64,
}

impl Pool {
    /// Collects the facts of one of a server's pools, whose queue is drawn with at most `marks_max` marks. If there are
    /// several pools, each serves the class with its index.
    pub fn of<M: Mechanism>(
        world: &World<PathNode<M>>,
        id: NodeId,
        index: usize,
        marks_max: u64,
    ) -> Pool {
        let config = world.config();
        let node = world.node(id);
        let all = config.pool(id, index).threads;
        let now = world.clock(id).unwrap_or_default();
        let threads = node.map_or(0, |node| node.health.threads(all));

        let call = |(number, job): (u64, &Job<M::Note>)| Call {
            request: Some(StagedRequest { node: id, number, came: job.came }),
            class: job.class.0,
            is_retry: is_retry(world, job.attempt, job.caller),
            is_abandoned: !stage::is_awaited(world, job),
            is_stuck: job.began.is_some_and(|began| now.since(began) >= STUCK_AFTER),
        };

        let calls = |has_begun: bool| -> Vec<Call> {
            let jobs = node.into_iter().flat_map(|node| node.jobs.iter());
            jobs.filter(|(_, job)| job.pool == index && job.began.is_some() == has_begun)
                .map(call)
                .collect()
        };

        let mut queued = calls(false);
        if !world.is_prompt(id) {
            let is_own = |call: &Call| config.pools(id) == 1 || usize::from(call.class) == index;
            queued.extend(held_calls(world, id).into_iter().map(|(_, call)| call).filter(is_own));
        }

        Pool {
            threads: threads.into(),
            lost: all.saturating_sub(threads).into(),
            running: calls(true),
            queued,
            bound: config.most_waiting(id, index).map(u64::from),
            is_paused: world.condition(id) == Some(Condition::Paused),
            marks_max,
        }
    }

    /// Returns the number of busy threads.
    pub fn busy(&self) -> u64 {
        self.running.len() as u64
    }

    /// Returns the number of threads that work on abandoned calls.
    pub fn wasted(&self) -> u64 {
        self.running.iter().filter(|call| call.is_abandoned && !self.is_paused).count() as u64
    }

    /// Returns the number of calls that wait.
    pub fn waiting(&self) -> u64 {
        self.queued.len() as u64
    }

    /// Returns the number of abandoned calls among those that wait.
    pub fn abandoned(&self) -> u64 {
        self.queued.iter().filter(|call| call.is_abandoned).count() as u64
    }

    /// Returns whether all threads are busy, and one has been for a long time.
    pub fn is_stuck(&self) -> bool {
        self.busy() >= self.threads && self.running.iter().any(|call| call.is_stuck)
    }

    /// Returns the number of calls that a mark in the queue represents.
    pub fn calls_per_mark(&self) -> u64 {
        self.waiting().div_ceil(self.marks_max.max(1)).max(1)
    }

    pub(super) fn threads_per_slot(&self) -> u64 {
        (self.threads + self.lost).max(self.busy()).div_ceil(SLOTS_MAX).max(1)
    }

    /// Returns the waiting calls that get a mark.
    pub fn queue_marks(&self) -> impl Iterator<Item = Call> {
        self.queued.iter().copied().step_by(self.calls_per_mark() as usize)
    }

    pub(super) fn thread_marks(&self) -> impl Iterator<Item = Call> {
        self.running.iter().copied().step_by(self.threads_per_slot() as usize)
    }

    /// Returns the selectable requests: first those that wait, then those that hold a thread.
    pub fn requests(&self) -> Vec<(StagedRequest, Look)> {
        let calls = self.queue_marks().chain(self.thread_marks());
        calls.filter_map(|call| Some((call.request?, call.look()))).collect()
    }

    /// Says what the threads are doing.
    pub fn threads_label(&self) -> (String, Tone) {
        let threads = self.threads;
        let busy = self.busy();
        let wasted = self.wasted();
        let full = if self.is_stuck() { Tone::Bad } else { Tone::Special };

        match () {
            () if threads == 0 => (tr!("No threads").into(), Tone::Bad),
            () if self.is_paused => (
                trn!(
                    threads,
                    "1 thread paused",
                    "{count} threads paused",
                    count = format_with_separators(threads)
                ),
                Tone::Quiet,
            ),
            () if 2 * wasted > threads => (
                trn!(
                    wasted,
                    "1 thread works for nobody",
                    "{count} threads work for nobody",
                    count = format_with_separators(wasted)
                ),
                Tone::Bad,
            ),
            () if busy == 0 => (
                trn!(
                    threads,
                    "1 thread free",
                    "All {count} threads free",
                    count = format_with_separators(threads)
                ),
                Tone::Good,
            ),
            () if busy >= threads => (
                trn!(
                    busy,
                    "1 thread busy",
                    "All {count} threads busy",
                    count = format_with_separators(busy)
                ),
                full,
            ),
            () => (tr!("{busy} of {threads} threads busy"), Tone::Quiet),
        }
    }

    /// Returns the [label](Self::threads_label) for a picture. It is empty if it would call all threads free beside
    /// calls that a slow server has not read yet.
    pub fn threads_caption(&self) -> (String, Tone) {
        match self.threads_label() {
            (_, Tone::Good) if self.waiting() > 0 => (String::new(), Tone::Quiet),
            label => label,
        }
    }

    /// Returns the [label](Self::queue_label) for a picture in which calls also wait outside the queue.
    pub fn queue_caption(&self) -> (String, Tone) {
        match self.waiting() {
            0 => (tr!("Empty queue").into(), Tone::Quiet),
            count if self.abandoned() > 0 => (tr!("Queue: {count}"), Tone::Doubt),
            _ => self.queue_label(),
        }
    }

    /// Says how many calls wait.
    pub fn queue_label(&self) -> (String, Tone) {
        match self.waiting() {
            0 => (tr!("No call waits").into(), Tone::Quiet),
            count => (
                trn!(
                    count,
                    "1 call waits",
                    "{count} calls wait",
                    count = format_with_separators(count)
                ),
                Tone::Doubt,
            ),
        }
    }
}

/// Returns the calls that have reached a server, but that it has not looked at yet, oldest first.
fn held_calls<M: Mechanism>(world: &World<PathNode<M>>, id: NodeId) -> Vec<(CallId, Call)> {
    let mut held = Vec::new();
    for (flight, message) in world
        .flights()
        .filter(|(it, _)| it.to == id && it.arrives_at < world.now() && !is_lost(it.fate))
    {
        let Msg::Request(it) = message else { continue };
        let is_retry = is_retry(world, it.attempt, Some((flight.from, it.call)));
        let is_abandoned =
            world.node(flight.from).is_none_or(|caller| caller.calls.get(it.call).is_none());
        let call =
            Call { request: None, class: it.class.0, is_retry, is_abandoned, is_stuck: false };
        held.push((it.call, call));
    }

    held.sort_unstable_by_key(|(id, _)| id.0);
    held
}
