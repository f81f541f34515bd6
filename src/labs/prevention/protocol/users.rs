//! The users, simulated as one node that sends requests in groups.

use std::collections::VecDeque;

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Span, exactly};

use super::gate::RequestCounts;
use super::message::{Msg, Timer};
use super::node::{Node, ROUTER, server_index};
use super::rules::reasons;

/// Interval between groups of requests.
const GROUP_INTERVAL: Span = Span::from_ms(250);

/// Number of recent request groups that are stored. Together they cover six seconds. The newest [`GROUPS_IN_FLIGHT`]
/// groups may still be unanswered.
const MAX_RECENT_GROUPS: usize = 24;
const GROUPS_IN_FLIGHT: usize = 4;

#[derive(Clone, Debug, Default)]
pub struct Users {
    /// Total number of requests sent.
    requests_sent: u64,
    /// Fraction of a request carried over to the next group, in millionths.
    fractional_request: u64,
    /// The latest groups, oldest first.
    recent_groups: VecDeque<RequestGroup>,
    /// Group, server and results of the latest answer. `None` if that answer was a duplicate or too old.
    pub last_answer: Option<(u64, NodeId, RequestCounts)>,
}

#[derive(Clone, Copy, Debug)]
struct RequestGroup {
    number: u64,
    size: u64,
    /// Number of requests that each server has answered successfully.
    served_per_server: [Option<u64>; 2],
}

impl NodeRole<Node> for Users {
    fn on_message(&mut self, _: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Answers { group, server, count } => self.on_answers(group, server, count, cx),
            _ => panic!("unexpected message {msg} at {}", cx.me()),
        }
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Cx<'_, Node>) {
        self.send_request_group(cx);
    }
}

impl Users {
    pub fn start(cx: &mut Cx<'_, Node>) -> Users {
        cx.set_timer(Timer::Send, exactly(GROUP_INTERVAL));
        Users::default()
    }

    fn send_request_group(&mut self, cx: &mut Cx<'_, Node>) {
        cx.set_timer(Timer::Send, exactly(GROUP_INTERVAL));
        self.fractional_request += cx.config().rate * GROUP_INTERVAL.us();
        let size = self.fractional_request / 1_000_000;
        self.fractional_request %= 1_000_000;

        let number = cx.unique();
        let first = self.requests_sent;
        self.requests_sent += size;
        if self.recent_groups.len() == MAX_RECENT_GROUPS {
            self.recent_groups.pop_front();
        }

        self.recent_groups.push_back(RequestGroup { number, size, served_per_server: [None; 2] });
        fire!(cx, SendRequests, size);
        cx.send(ROUTER, Msg::Requests { group: number, first, count: size });
    }

    fn on_answers(
        &mut self,
        group: u64,
        server: NodeId,
        count: RequestCounts,
        cx: &mut Cx<'_, Node>,
    ) {
        self.last_answer = None;
        if let Some(known) = self.recent_groups.iter_mut().find(|known| known.number == group) {
            let before =
                known.served_per_server[server_index(server)].replace(count.total - count.failed);
            self.last_answer = before.is_none().then_some((group, server, count));
        }
        fire!(cx, GetAnswers, failed = count.failed, total = count.total);
    }

    /// Returns the request counts of the last five seconds, excluding groups that may still be in flight. An unanswered
    /// request counts as failed.
    pub fn recent_counts(&self) -> RequestCounts {
        let completed = self.recent_groups.len().saturating_sub(GROUPS_IN_FLIGHT);
        let mut sum = RequestCounts::default();
        for group in self.recent_groups.iter().take(completed) {
            let served: u64 = group.served_per_server.iter().flatten().sum();
            sum.add(RequestCounts { total: group.size, failed: group.size.saturating_sub(served) });
        }
        sum
    }
}
