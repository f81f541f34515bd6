//! The users, simulated as one node that sends requests in groups.

use std::collections::VecDeque;

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Span, Time, exactly};

use super::message::{Msg, RequestGroup, Timer};
use super::node::{BALANCER, Node, SERVERS_MAX, server_index};
use super::rules::reasons;

/// Interval between groups of requests.
pub const REQUEST_GROUP_INTERVAL: Span = Span::from_ms(100);

/// How long a user waits for an answer.
pub const REQUEST_TIMEOUT: Span = Span::from_secs(1);

/// Number of groups sent per second.
pub const REQUEST_GROUPS_PER_SECOND: usize = 10;

#[derive(Clone, Debug, Default)]
pub struct Users {
    /// Fraction of a request carried over to the next group, in millionths.
    request_remainder_millionths: u64,
    /// The request groups sent in the last two seconds, oldest first. Groups older than one second have timed out, so
    /// their results are final.
    groups: VecDeque<SentRequestGroup>,
    /// Total number of requests that were not answered in time.
    pub failed_requests: u64,
    /// The requests in the latest answer that had not been answered before.
    pub newly_answered: Option<RequestGroup>,
}

#[derive(Clone, Copy, Debug)]
struct SentRequestGroup {
    group: RequestGroup,
    sent_at: Time,
    /// Number of the group's requests that each server has answered in time.
    answered_by_server: [u64; SERVERS_MAX],
}

impl SentRequestGroup {
    /// Returns the number of the group's requests that have no answer.
    fn unanswered_count(&self) -> u64 {
        self.group.count.saturating_sub(self.answered_by_server.iter().sum())
    }
}

/// Number of requests sent during one second, and how many of them were not answered in time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RequestCounts {
    pub total: u64,
    pub failed: u64,
}

impl NodeRole<Node> for Users {
    fn on_message(&mut self, _: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Answers { server, group } => self.on_answers(server, group, cx),
            _ => panic!("unexpected message {msg} at {}", cx.me()),
        }
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Cx<'_, Node>) {
        self.send_request_group(cx);
    }
}

impl Users {
    pub fn start(cx: &mut Cx<'_, Node>) -> Users {
        cx.set_timer(Timer::Send, exactly(REQUEST_GROUP_INTERVAL));
        Users::default()
    }

    fn send_request_group(&mut self, cx: &mut Cx<'_, Node>) {
        cx.set_timer(Timer::Send, exactly(REQUEST_GROUP_INTERVAL));
        self.request_remainder_millionths += cx.config().rate * REQUEST_GROUP_INTERVAL.us();
        let group = RequestGroup {
            number: cx.unique(),
            count: self.request_remainder_millionths / 1_000_000,
        };

        self.request_remainder_millionths %= 1_000_000;
        if self.groups.len() == 2 * REQUEST_GROUPS_PER_SECOND {
            self.groups.pop_front();
        }

        self.groups.push_back(SentRequestGroup {
            group,
            sent_at: cx.now(),
            answered_by_server: [0; SERVERS_MAX],
        });

        if let Some(expired) = self.groups.iter().rev().nth(REQUEST_GROUPS_PER_SECOND) {
            self.failed_requests += expired.unanswered_count();
        }
        fire!(cx, SendRequests, requests = group.count);
        cx.send(BALANCER, Msg::Requests(group));
    }

    /// Records the answers that `server` has given to `group`.
    fn on_answers(&mut self, server: NodeId, group: RequestGroup, cx: &mut Cx<'_, Node>) {
        let now = cx.now();
        let waits = |sent: &&mut SentRequestGroup| {
            sent.group.number == group.number && now.since(sent.sent_at) < REQUEST_TIMEOUT
        };
        match self.groups.iter_mut().find(waits) {
            Some(sent) => {
                let before = std::mem::replace(
                    &mut sent.answered_by_server[server_index(server)],
                    group.count,
                );
                self.newly_answered =
                    Some(RequestGroup { count: group.count.saturating_sub(before), ..group });
                fire!(cx, GetAnswers, requests = group.count);
            }
            None => fire!(cx, LateAnswers, timeout = REQUEST_TIMEOUT),
        }
    }

    /// Returns the results of the requests that were sent between one and two seconds ago.
    pub fn recent_counts(&self) -> RequestCounts {
        let expired = self.groups.len().saturating_sub(REQUEST_GROUPS_PER_SECOND);
        let mut sum = RequestCounts::default();
        for sent in self.groups.iter().take(expired) {
            sum.total += sent.group.count;
            sum.failed += sent.unanswered_count();
        }
        sum
    }
}
