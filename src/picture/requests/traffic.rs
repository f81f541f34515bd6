//! Measures the messages of exactly the last second on each link.

use std::collections::{BTreeMap, VecDeque};

use faultline_kit::path::flow::active_node;
use faultline_kit::path::{CallId, Mechanism, Msg, Outcome, PathNode, carries_calls};
use faultline_sim::requests::WINDOW;
use faultline_sim::view::DeliveryOutcome;
use faultline_sim::{Condition, NodeId, Span, Time, World};

use crate::Look;

/// A stream has ended after a silence of this length, or of three average gaps if that is longer.
const SILENCE_MIN: Span = Span::from_ms(250);

/// Number of the latest replies that decide which kind is [returning](Passage::returning).
const LATEST_REPLIES: usize = 8;

/// The times of recent requests and messages, oldest first. A lab's spec updates it after each step.
#[derive(Clone, Debug, Default)]
pub struct Traffic {
    events: Vec<(Event, VecDeque<Time>)>,
    /// The replies from one node to another, in the order in which they were sent.
    replies: BTreeMap<(NodeId, NodeId), VecDeque<(Time, Look)>>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Event {
    Request,
    FirstTry(NodeId, NodeId),
    Retry(NodeId, NodeId),
    Reply(NodeId, NodeId, Look),
    LateAnswer(NodeId, NodeId),
    LostCall(NodeId, NodeId),
    LostReply(NodeId, NodeId),
    Expiry(NodeId, NodeId),
}

/// The traffic of the last second between a caller and a callee.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Passage {
    /// Number of calls that no retry has caused.
    pub first_tries: u64,
    /// Number of calls that a retry has caused, here or upstream.
    pub retries: u64,
    /// Number of the calls of either kind that the network has lost.
    pub lost_calls: u64,
    /// Number of good answers that the callee has sent.
    pub answers: u64,
    /// Number of those answers whose caller had already stopped waiting.
    pub late_answers: u64,
    /// Number of calls that the callee has rejected.
    pub rejections: u64,
    /// Number of other replies.
    pub errors: u64,
    /// Number of those that report a call whose deadline had passed.
    pub expired: u64,
    /// Number of replies that the network has lost, or that were sent to a crashed caller.
    pub lost_replies: u64,
    /// Whether the caller is still sending calls.
    pub is_calling: bool,
    /// Whether calls are lost, because the link is cut or the callee has crashed.
    pub loses_calls: bool,
    /// Whether replies have been lost, and the way back is cut.
    pub loses_replies: bool,
    /// The most common kind among the latest replies that reach the caller, and its rate. Failures take precedence.
    pub returning: Option<(Look, u64)>,
}

impl Passage {
    /// Returns the rate of the calls that are arriving now.
    pub fn flow(&self) -> u64 {
        if self.is_calling && !self.loses_calls {
            (self.first_tries + self.retries).saturating_sub(self.lost_calls)
        } else {
            0
        }
    }
}

impl Traffic {
    /// Records the requests and messages of the last step.
    pub fn observe<M: Mechanism>(&mut self, world: &World<PathNode<M>>) {
        let Some((from, node)) = active_node(world) else { return };
        for _ in node.waits.just_changed.iter().filter(|(_, outcome)| outcome.is_none()) {
            self.record(Event::Request, world.now(), world.now());
        }

        for (flight, message) in world.last_sent() {
            let reply = |look| Event::Reply(from, flight.to, look);
            let event = match message {
                Msg::Request(it) if is_retry(world, it.attempt, Some((from, it.call))) => {
                    Event::Retry(from, flight.to)
                }
                Msg::Request(_) => Event::FirstTry(from, flight.to),
                Msg::Reply(it) if it.outcome.is_good() => {
                    if world.node(flight.to).is_some_and(|to| to.calls.get(it.call).is_none()) {
                        self.record(
                            Event::LateAnswer(from, flight.to),
                            flight.sent_at,
                            world.now(),
                        );
                    }
                    reply(Look::Served)
                }
                Msg::Reply(it) if it.outcome == Outcome::Refused => reply(Look::Rejected),
                Msg::Reply(_) => reply(Look::Failed),
            };

            self.record(event, flight.sent_at, world.now());
            if matches!(message, Msg::Reply(it) if it.outcome == Outcome::Expired) {
                self.record(Event::Expiry(from, flight.to), flight.sent_at, world.now());
            }
            if let Event::Reply(from, to, look) = event {
                self.record_reply((from, to), look, flight.sent_at, world.now());
            }
            if matches!(message, Msg::Request(_)) && is_lost(flight.fate) {
                self.record(Event::LostCall(from, flight.to), flight.sent_at, world.now());
            }
            if matches!(message, Msg::Reply(_))
                && (is_lost(flight.fate) || world.node(flight.to).is_none())
            {
                self.record(Event::LostReply(from, flight.to), flight.sent_at, world.now());
            }
        }
    }

    /// Returns the number of requests that users have made in the last second.
    pub fn requests(&self, now: Time) -> u64 {
        self.measure(Event::Request, now).0
    }

    /// Returns the traffic between the last two nodes of a path that begins with the client.
    pub fn passage<M: Mechanism>(&self, world: &World<PathNode<M>>, path: &[NodeId]) -> Passage {
        let [.., caller, callee] = *path else { return Passage::default() };
        let measure = |event| self.measure(event, world.now());
        let first_tries = measure(Event::FirstTry(caller, callee));
        let retries = measure(Event::Retry(caller, callee));
        let replies = [Look::Served, Look::Rejected, Look::Failed]
            .map(|look| (look, measure(Event::Reply(callee, caller, look))));
        let [answers, rejections, errors] = replies.map(|(_, (count, _))| count);

        let latest: Vec<Look> =
            self.replies(callee, caller, world.now()).take(LATEST_REPLIES).collect();
        let returning = replies
            .into_iter()
            .filter(|(_, (_, continues))| *continues && world.reaches(callee, caller))
            .filter(|(look, _)| latest.contains(look))
            .map(|(look, (count, _))| (look, count))
            .max_by_key(|(look, _)| {
                (*look != Look::Served, latest.iter().filter(|it| *it == look).count())
            });

        let lost_replies = measure(Event::LostReply(callee, caller)).0;
        Passage {
            first_tries: first_tries.0,
            retries: retries.0,
            lost_calls: measure(Event::LostCall(caller, callee)).0,
            answers,
            late_answers: measure(Event::LateAnswer(callee, caller)).0,
            rejections,
            errors,
            expired: measure(Event::Expiry(callee, caller)).0,
            lost_replies,
            is_calling: (first_tries.1 || retries.1)
                && world.condition(caller) == Some(Condition::Up)
                // A slow caller still works through its backlog.
                && (!world.is_prompt(caller) || carries_calls(world, &path[..path.len() - 1])),
            loses_calls: world.is_cut(caller, callee)
                || world.condition(callee) == Some(Condition::Down),
            loses_replies: world.is_cut(callee, caller) && lost_replies > 0,
            returning,
        }
    }

    /// Returns the replies that `from` has sent to `to` in the last second, newest first.
    pub fn replies(&self, from: NodeId, to: NodeId, now: Time) -> impl Iterator<Item = Look> {
        let replies = self.replies.get(&(from, to)).into_iter().flatten().rev();
        replies.filter(move |(time, _)| *time <= now && now < *time + WINDOW).map(|(_, look)| *look)
    }

    fn record_reply(&mut self, ends: (NodeId, NodeId), look: Look, at: Time, now: Time) {
        let replies = self.replies.entry(ends).or_default();
        while replies.pop_front_if(|(time, _)| *time + WINDOW <= now).is_some() {}
        replies.push_back((at, look));
    }

    /// Records an event at a time that may lie ahead, because the messages of a slow node leave late.
    fn record(&mut self, event: Event, at: Time, now: Time) {
        let Some((_, times)) = self.events.iter_mut().find(|(other, _)| *other == event) else {
            return self.events.push((event, [at].into()));
        };
        while times.pop_front_if(|time| *time + WINDOW <= now).is_some() {}
        times.push_back(times.back().map_or(at, |last| at.max(*last)));
    }

    /// Returns how often an event has occurred in the last second, and whether it continues to.
    fn measure(&self, event: Event, now: Time) -> (u64, bool) {
        let Some((_, times)) = self.events.iter().find(|(other, _)| *other == event) else {
            return (0, false);
        };
        let past = times.partition_point(|time| *time <= now);
        let count = (past - times.partition_point(|time| *time + WINDOW <= now)) as u64;
        let silence = Span(3 * WINDOW.us() / past.max(3) as u64).max(SILENCE_MIN);
        (count, past > 0 && now.since(times[past - 1]) < silence)
    }
}

/// Returns whether the network discards a message. It stays in flight for as long as its receiver is busy.
pub(super) fn is_lost(fate: DeliveryOutcome) -> bool {
    matches!(fate, DeliveryOutcome::Cut | DeliveryOutcome::Lost | DeliveryOutcome::Dropped)
}

/// Returns whether a call is a retry, or is made because some node upstream has retried.
pub(super) fn is_retry<M: Mechanism>(
    world: &World<PathNode<M>>,
    attempt: u8,
    caller: Option<(NodeId, CallId)>,
) -> bool {
    let cause = |(id, call): (NodeId, CallId)| {
        let node = world.node(id).filter(|node| !node.is_client())?;
        node.jobs.get(node.calls.get(call)?.job_id)
    };
    attempt > 1 || caller.and_then(cause).is_some_and(|it| is_retry(world, it.attempt, it.caller))
}
