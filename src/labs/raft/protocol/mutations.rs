//! The seeded bugs that need more than a short expression.

use faultline_kit::fire;
use faultline_sim::{Cx, NodeId, Span, Time};

use super::kv::{Answer, Key, RequestId};
use super::log::{Entry, Index, Payload, Term};
use super::message::Outcome;
use super::node::{Node, Progress, Role, Server};
use super::rules::reasons;
use super::service::Admission;

/// The state that only seeded bugs use.
#[derive(Clone, Debug, Default)]
pub struct MutationState {
    /// The election timeout of a server that draws it only once.
    pub fixed_timeout: Span,
    /// The time of the last message from each peer.
    last_contact: Vec<(NodeId, Time)>,
}

// ---- elections ----

/// Draws the election timeout that the server uses until it crashes.
pub(crate) fn draw_timeout_once(server: &mut Server, cx: &mut Cx<'_, Node>) {
    let range = cx.config().election_timeout_range();
    let drawn = cx.pick(range.end.us() - range.start.us());
    server.mutation_state.fixed_timeout = range.start + Span(drawn);
}

/// Enters a new term without clearing the vote.
pub(crate) fn enter_term_with_old_vote(server: &mut Server, term: Term, cx: &mut Cx<'_, Node>) {
    server.disk.term = term;
    server.leader = None;
    server.save(cx);
    server.step_down(cx);
}

/// Returns the vote that a server remembers if followers forget theirs.
pub(crate) fn vote_unless_follower(server: &Server) -> Option<NodeId> {
    if server.role == Role::Follower { None } else { server.disk.voted_for }
}

// ---- the leader's log ----

/// Removes the leader's last command, if it is uncommitted, so that `entry` replaces it.
pub(crate) fn overwrite_last_command(server: &mut Server, entry: &Entry) {
    let is_command = |entry: &Entry| matches!(entry.payload, Payload::Command { .. });
    let log = &mut server.disk.log;
    let last = log.last_index();

    if last > server.commit_index
        && is_command(entry)
        && log.get(last).is_some_and(|old| is_command(&old))
    {
        log.truncate(last.prev());
    }
}

/// Assumes that the logs match before the index that a conflict hint names, and lets no rejection disprove it.
pub(crate) fn take_hint_for_match(progress: &mut Progress, hinted_index: Option<Index>) {
    if let Some(index) = hinted_index.filter(|index| index.prev() > progress.match_index) {
        progress.match_index = index.prev();
        progress.match_stamp = Time(u64::MAX);
    }
}

/// Records that a server is alive, for [`majority_of_the_living`].
pub(crate) fn record_contact(server: &mut Server, from: NodeId, cx: &Cx<'_, Node>) {
    if from.is_member() {
        let last_contact = &mut server.mutation_state.last_contact;
        last_contact.retain(|(id, _)| *id != from);
        last_contact.push((from, cx.now()));
    }
}

/// Returns the size of a majority of those servers that have been heard from lately.
pub(crate) fn majority_of_the_living(server: &Server, cx: &Cx<'_, Node>) -> u32 {
    let is_recent = |at: Time| cx.now().since(at) <= cx.config().election_max;
    let peers = server.mutation_state.last_contact.iter().filter(|(_, at)| is_recent(*at));
    let living = peers.count() as u32 + 1;
    living / 2 + 1
}

/// Returns the highest index stored on `quorum` servers, even if they are not a majority of the voters.
pub(crate) fn highest_index_on_any(server: &Server, quorum: u32) -> Index {
    let Role::Leader { followers, .. } = &server.role else { return Index(0) };

    let mut held: Vec<Index> = followers.iter().map(|follower| follower.match_index).collect();
    held.push(server.disk.log.last_index());
    held.sort();
    held[held.len().saturating_sub(quorum as usize)]
}

// ---- a follower's log ----

/// Removes all entries after `kept`, even those that match the leader's.
pub(crate) fn truncate_without_conflict(server: &mut Server, kept: Index, cx: &mut Cx<'_, Node>) {
    if kept < server.disk.log.last_index() {
        fire!(cx, TruncateConflict::Always, kept);
        server.disk.log.truncate(kept);
    }
}

/// Commits the follower's own entries, although they differ from the leader's.
pub(crate) fn commit_own_log(server: &mut Server, leader_commit: Index, cx: &mut Cx<'_, Node>) {
    server.adopt_leader_commit(leader_commit, server.disk.log.last_index(), cx);
}

// ---- clients ----

/// Answers a read without checking that this server still leads.
pub(crate) fn answer_from_own_store(
    server: &Server,
    request: RequestId,
    key: Key,
    cx: &mut Cx<'_, Node>,
) -> Admission {
    fire!(cx, AnswerFromOwnStore, request);
    Admission::ReplyNow(Outcome::Done(Answer::Value(server.store.get(key))))
}

/// Returns when a majority last answered, which is later than when the answered messages were sent.
pub(crate) fn time_of_answers(server: &Server, cx: &Cx<'_, Node>) -> Time {
    server.quorum_value(cx, cx.now(), |follower| follower.last_reply_at)
}
