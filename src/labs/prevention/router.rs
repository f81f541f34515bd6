//! The router, which sends each user to one of the two versions and counts the failures of each.

use std::collections::VecDeque;

use faultline_sim::{Cx, NodeId, Span, Time};

use super::gate::RequestCounts;
use super::message::Msg;
use super::node::{Durable, Node, RELEASE, SERVERS, USERS, server_index};
use super::rules::Rule;
use super::variants::Flaw;

/// Time after which an unanswered request to the new version counts as failed.
const REQUEST_TIMEOUT: Span = Span::from_secs(1);

#[derive(Clone, Debug, Default)]
pub struct Router {
    pub share: TrafficSplit,
    /// Results of each server since the share last changed.
    counts: [RequestCounts; 2],
    /// Groups with unanswered requests, oldest first.
    pending_groups: VecDeque<PendingGroup>,
    /// Size of the latest group.
    pub last_group_size: u64,
}

/// A traffic split between the two versions. A split with a higher sequence number replaces an earlier one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct TrafficSplit {
    pub sequence: u64,
    /// Percentage of users who get the new version.
    pub percent: u64,
    /// Index of the server with the old version. The other server has the new one.
    pub old_server_index: usize,
}

#[derive(Clone, Copy, Debug)]
struct PendingGroup {
    group: u64,
    sent_at: Time,
    /// Number of requests that each server has yet to answer.
    pending: [u64; 2],
}

/// Returns the position of `user` (0 to 99) in the rollout. Rank 0 gets a new version first.
fn rollout_rank(user: u64) -> u64 {
    // 37 and 100 are coprime, so ranks are unique, and consecutive users get ranks that are far apart.
    user * 37 % 100
}

impl TrafficSplit {
    /// Returns the percentage of users that each server gets.
    pub fn percent_per_server(self) -> [u64; 2] {
        match self.old_server_index {
            0 => [100 - self.percent, self.percent],
            _ => [self.percent, 100 - self.percent],
        }
    }
}

impl Router {
    /// Returns a router that starts with `share` and no counts.
    pub fn new(share: TrafficSplit) -> Router {
        Router { share, ..Router::default() }
    }

    pub fn on_requests(&mut self, group: u64, first: u64, count: u64, cx: &mut Cx<'_, Node>) {
        self.expire(cx);
        let TrafficSplit { percent, old_server_index: old, .. } = self.share;
        let new =
            (first..first + count).filter(|request| rollout_rank(request % 100) < percent).count();
        let mut pending = [new as u64; 2];
        pending[old] = count - new as u64;
        if cx.config().has(Flaw::RoundsDown) {
            pending = self.share.percent_per_server().map(|share| count * share / 100);
        }
        self.last_group_size = count;
        cx.fire(Rule::Split, || format!("{new} of {count} requests go to the new version"));
        for (server, count) in SERVERS.into_iter().zip(pending) {
            if count > 0 {
                cx.send(server, Msg::Requests { group, first, count });
            }
        }
        // Count a group only once, even if the network has duplicated it.
        if self.pending_groups.iter().all(|waiting| waiting.group != group) {
            self.pending_groups.push_back(PendingGroup { group, sent_at: cx.now(), pending });
        }
    }

    /// Expires the groups that have waited longer than [`REQUEST_TIMEOUT`].
    fn expire(&mut self, cx: &mut Cx<'_, Node>) {
        let is_late = |waiting: &PendingGroup| cx.now().since(waiting.sent_at) >= REQUEST_TIMEOUT;
        let late = self.pending_groups.iter().take_while(|waiting| is_late(waiting)).count();
        let mut silent = [0; 2];
        for waiting in self.pending_groups.drain(..late) {
            for (index, pending) in waiting.pending.into_iter().enumerate() {
                // Timeouts of the old version are not counted: they would inflate the baseline, so a buggy new version
                // would look like an improvement.
                if index != self.share.old_server_index {
                    self.counts[index].add(RequestCounts { total: pending, failed: pending });
                }
                silent[index] += pending;
            }
        }
        for (server, silent) in SERVERS.into_iter().zip(silent) {
            if silent > 0 {
                cx.fire(Rule::WriteOff, || format!("{server} has not answered {silent} requests"));
            }
        }
    }

    pub fn on_answers(
        &mut self,
        group: u64,
        server: NodeId,
        count: RequestCounts,
        cx: &mut Cx<'_, Node>,
    ) {
        let index = server_index(server);
        let pending =
            |waiting: &&mut PendingGroup| waiting.group == group && waiting.pending[index] > 0;
        match self.pending_groups.iter_mut().find(pending) {
            Some(waiting) => {
                waiting.pending[index] = 0;
                self.counts[index].add(count);
                let why =
                    || format!("{} of {} requests to {server} failed", count.failed, count.total);
                cx.fire(Rule::CountAnswers, why);
            }
            None => cx.fire(Rule::PassOn, || {
                format!("the answers of {server} are late, duplicated, or from an earlier share")
            }),
        }
        cx.send(USERS, Msg::Answers { group, server, count });
    }

    pub fn on_share(&mut self, share: TrafficSplit, cx: &mut Cx<'_, Node>) {
        if share.sequence > self.share.sequence {
            *self = Router::new(share);
            cx.save(Durable::Share(share));
            cx.fire(Rule::ChangeShare, || {
                format!("{} % of the users get the new version", share.percent)
            });
        } else {
            cx.fire(Rule::TellCounts, || {
                format!("order {} is already applied", self.share.sequence)
            });
        }
        let TrafficSplit { sequence: order, old_server_index: old, .. } = self.share;
        let (old, new) = (self.counts[old], self.counts[1 - old]);
        cx.send(RELEASE, Msg::Counts { order, old, new });
    }
}
