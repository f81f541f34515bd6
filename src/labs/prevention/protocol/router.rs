//! The router, which sends each user to one of the two versions and counts the failures of each.

use std::collections::VecDeque;

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Span, Time};

use super::gate::RequestCounts;
use super::message::Msg;
use super::node::{Durable, Node, RELEASE_SERVICE, SERVERS, USERS, server_index};
use super::rules::reasons;
use super::variants::Flaw;

/// Time after which an unanswered request to the new version counts as failed.
const REQUEST_TIMEOUT: Span = Span::from_secs(1);

#[derive(Clone, Debug, Default)]
pub struct Router {
    pub traffic_split: TrafficSplit,
    /// Request counts of each server since the traffic split last changed.
    pub server_counts: [RequestCounts; 2],
    /// Groups of requests that are not fully answered, oldest first.
    pending_groups: VecDeque<PendingRequestGroup>,
    /// Number of requests in the latest group that the users sent.
    pub last_group_size: u64,
}

/// A traffic split between the two versions. A split with a higher sequence number replaces an earlier one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct TrafficSplit {
    pub sequence: u64,
    /// Percentage of users who get the new version.
    pub new_version_percent: u64,
    /// Index of the server with the old version. The other server has the new one.
    pub old_server_index: usize,
}

#[derive(Clone, Copy, Debug)]
struct PendingRequestGroup {
    group_id: u64,
    sent_at: Time,
    /// Number of requests that each server has yet to answer.
    unanswered_per_server: [u64; 2],
}

/// Returns the position of `user` (0 to 99) in the rollout. Rank 0 gets a new version first.
pub fn rollout_rank(user: u64) -> u64 {
    // 37 and 100 are coprime, so ranks are unique, and consecutive users get ranks that are far apart.
    user * 37 % 100
}

impl TrafficSplit {
    /// Returns the percentage of users that each server gets.
    pub fn percent_per_server(self) -> [u64; 2] {
        match self.old_server_index {
            0 => [100 - self.new_version_percent, self.new_version_percent],
            _ => [self.new_version_percent, 100 - self.new_version_percent],
        }
    }
}

impl NodeRole<Node> for Router {
    fn on_message(&mut self, _: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Requests { group, first, count } => self.on_requests(group, first, count, cx),
            Msg::Answers { group, server, count } => self.on_answers(group, server, count, cx),
            Msg::Share(share) => self.on_traffic_split(share, cx),
            _ => panic!("unexpected message {msg} at {}", cx.me()),
        }
    }
}

impl Router {
    /// Returns a router that applies the traffic split `share` and has counted no requests yet.
    pub fn new(share: TrafficSplit) -> Router {
        Router { traffic_split: share, ..Router::default() }
    }

    fn on_requests(&mut self, group: u64, first: u64, count: u64, cx: &mut Cx<'_, Node>) {
        self.expire_pending_groups(cx);
        let TrafficSplit { new_version_percent: percent, old_server_index: old, .. } =
            self.traffic_split;
        let new =
            (first..first + count).filter(|request| rollout_rank(request % 100) < percent).count();
        let mut pending = [new as u64; 2];

        pending[old] = count - new as u64;
        if cx.config().has(Flaw::RoundsDown) {
            pending = self.traffic_split.percent_per_server().map(|share| count * share / 100);
        }
        self.last_group_size = count;
        fire!(cx, Split, new, total = count);

        for (server, count) in SERVERS.into_iter().zip(pending) {
            if count > 0 {
                cx.send(server, Msg::Requests { group, first, count });
            }
        }

        // Count a group only once, even if the network has duplicated it.
        if self.pending_groups.iter().all(|waiting| waiting.group_id != group) {
            self.pending_groups.push_back(PendingRequestGroup {
                group_id: group,
                sent_at: cx.now(),
                unanswered_per_server: pending,
            });
        }
    }

    /// Expires the groups that have waited longer than [`REQUEST_TIMEOUT`].
    fn expire_pending_groups(&mut self, cx: &mut Cx<'_, Node>) {
        let is_late =
            |waiting: &PendingRequestGroup| cx.now().since(waiting.sent_at) >= REQUEST_TIMEOUT;
        let late = self.pending_groups.iter().take_while(|waiting| is_late(waiting)).count();
        let mut silent = [0; 2];
        for waiting in self.pending_groups.drain(..late) {
            for (index, pending) in waiting.unanswered_per_server.into_iter().enumerate() {
                // Timeouts of the old version are not counted: they would inflate the baseline, so a buggy new version
                // would look like an improvement.
                if index != self.traffic_split.old_server_index {
                    self.server_counts[index]
                        .add(RequestCounts { total: pending, failed: pending });
                }
                silent[index] += pending;
            }
        }

        for (server, silent) in SERVERS.into_iter().zip(silent) {
            if silent > 0 {
                fire!(cx, WriteOff, server, unanswered = silent);
            }
        }
    }

    fn on_answers(
        &mut self,
        group: u64,
        server: NodeId,
        count: RequestCounts,
        cx: &mut Cx<'_, Node>,
    ) {
        let index = server_index(server);
        let pending = |waiting: &&mut PendingRequestGroup| {
            waiting.group_id == group && waiting.unanswered_per_server[index] > 0
        };
        match self.pending_groups.iter_mut().find(pending) {
            Some(waiting) => {
                waiting.unanswered_per_server[index] = 0;
                self.server_counts[index].add(count);
                fire!(cx, CountAnswers, server, failed = count.failed, total = count.total);
            }
            None => fire!(cx, PassOn, server),
        }

        cx.send(USERS, Msg::Answers { group, server, count });
    }

    fn on_traffic_split(&mut self, share: TrafficSplit, cx: &mut Cx<'_, Node>) {
        if share.sequence > self.traffic_split.sequence {
            *self = Router::new(share);
            cx.save(Durable::TrafficSplit(share));
            fire!(cx, ChangeShare, percent = share.new_version_percent);
        } else {
            fire!(cx, TellCounts, sequence = self.traffic_split.sequence);
        }

        let TrafficSplit { sequence: order, old_server_index: old, .. } = self.traffic_split;
        let new = self.server_counts[1 - old];
        let old = self.server_counts[old];
        cx.send(RELEASE_SERVICE, Msg::Counts { order, old, new });
    }
}
