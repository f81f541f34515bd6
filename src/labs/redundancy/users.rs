//! The users, simulated as one node that sends requests in groups.

use std::collections::VecDeque;

use faultline_sim::{Cx, NodeId, Span, Time, exactly};

use super::message::{Msg, RequestGroup, Timer};
use super::node::{BALANCER, Node, SERVERS_MAX, server_index};
use super::rules::Rule;

/// Interval between groups of requests.
pub const GROUP_INTERVAL: Span = Span::from_ms(100);

/// How long a user waits for an answer.
pub const REQUEST_TIMEOUT: Span = Span::from_secs(1);

/// Number of groups sent per second.
const GROUPS_PER_SECOND: usize = 10;

#[derive(Clone, Debug, Default)]
pub struct Users {
    /// Fraction of a request carried over to the next group, in millionths.
    remainder: u64,
    /// The groups of the last two seconds, oldest first. The older half is past its timeout, so its results are final.
    groups: VecDeque<SentGroup>,
    /// Total number of requests that were not answered in time.
    pub failed: u64,
    /// The requests in the latest answer that had not been answered before.
    pub newly_answered: Option<RequestGroup>,
}

#[derive(Clone, Copy, Debug)]
struct SentGroup {
    group: RequestGroup,
    sent_at: Time,
    /// Number of the group's requests that each server has answered in time.
    answered: [u64; SERVERS_MAX],
}

impl SentGroup {
    /// Returns the number of the group's requests that have no answer.
    fn unanswered(&self) -> u64 {
        self.group.count.saturating_sub(self.answered.iter().sum())
    }
}

/// Results of one second's requests.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RequestCounts {
    pub total: u64,
    pub failed: u64,
}

impl Users {
    pub fn start(cx: &mut Cx<'_, Node>) -> Users {
        cx.set_timer(Timer::Send, exactly(GROUP_INTERVAL));
        Users::default()
    }

    pub fn send(&mut self, cx: &mut Cx<'_, Node>) {
        cx.set_timer(Timer::Send, exactly(GROUP_INTERVAL));
        self.remainder += cx.config().rate * GROUP_INTERVAL.us();
        let group = RequestGroup { number: cx.unique(), count: self.remainder / 1_000_000 };
        self.remainder %= 1_000_000;
        if self.groups.len() == 2 * GROUPS_PER_SECOND {
            self.groups.pop_front();
        }
        self.groups.push_back(SentGroup { group, sent_at: cx.now(), answered: [0; SERVERS_MAX] });
        if let Some(expired) = self.groups.iter().rev().nth(GROUPS_PER_SECOND) {
            self.failed += expired.unanswered();
        }
        cx.fire(Rule::SendRequests, || format!("{} in a tenth of a second", group.count));
        cx.send(BALANCER, Msg::Requests(group));
    }

    /// Records the answers that `server` has given to `group`.
    pub fn on_answers(&mut self, server: NodeId, group: RequestGroup, cx: &mut Cx<'_, Node>) {
        let now = cx.now();
        let waits = |sent: &&mut SentGroup| {
            sent.group.number == group.number && now.since(sent.sent_at) < REQUEST_TIMEOUT
        };
        match self.groups.iter_mut().find(waits) {
            Some(sent) => {
                let before =
                    std::mem::replace(&mut sent.answered[server_index(server)], group.count);
                self.newly_answered =
                    Some(RequestGroup { count: group.count.saturating_sub(before), ..group });
                cx.fire(Rule::GetAnswers, || format!("{} requests were answered", group.count));
            }
            None => cx.fire(Rule::LateAnswers, || format!("users wait at most {REQUEST_TIMEOUT}")),
        }
    }

    /// Returns the results of the requests that were sent between one and two seconds ago.
    pub fn recent_counts(&self) -> RequestCounts {
        let expired = self.groups.len().saturating_sub(GROUPS_PER_SECOND);
        let mut sum = RequestCounts::default();
        for sent in self.groups.iter().take(expired) {
            sum.total += sent.group.count;
            sum.failed += sent.unanswered();
        }
        sum
    }
}
