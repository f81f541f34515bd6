//! The follower's side of log replication (Raft §5.3; Figure 2, "AppendEntries RPC", receiver).

use faultline_kit::detection::watch::Watch;
use faultline_kit::{fire, seeded_bug};
use faultline_sim::{Cx, NodeId};

use super::following::report_appended;
use super::log::{Index, Payload, Position};
use super::message::{
    AppendEntries, AppendEntriesReply, AppendOutcome, AskedIn, Conflict, ConflictHint, Msg,
};
use super::mutations;
use super::node::{Node, Role, Server};
use super::rules::reasons;
use super::text::{EntryRange, describe_entries};
use super::variants::Flaw;

impl Server {
    /// Handles AppendEntries. A higher term has already been adopted, by `on_message` in `node.rs`.
    ///
    /// `from` is the paper's leaderId. The reply has an outcome instead of `success`: a message, unlike a call, must say
    /// which entries it answers.
    pub(crate) fn on_append_entries(
        &mut self,
        from: NodeId,
        request: &AppendEntries,
        cx: &mut Cx<'_, Node>,
    ) {
        // 1. "Reply false if term < currentTerm."
        if request.term < self.disk.term {
            fire!(cx, RefuseAppendStaleTerm, from, term = request.term, own = self.disk.term);
            return self.send_append_reply(from, request, AppendOutcome::StaleTerm, cx);
        }

        if !self.follow_leader(from, cx) {
            return;
        }

        // 2. "Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm."
        if let Some(conflict) = self.conflict_with(request.prev, cx) {
            seeded_bug!(
                cx.config(),
                Flaw::CommitBeyondMatch,
                mutations::commit_own_log(self, request.commit, cx)
            );
            return self.send_append_reply(from, request, AppendOutcome::Conflict(conflict), cx);
        }

        let last_new = Index(request.prev.index.0 + request.entries.len());
        if request.entries.is_empty() {
            fire!(cx, HeartbeatHeard, from, term = request.term, last_new);
        } else {
            seeded_bug!(
                cx.config(),
                Flaw::TruncateAlways,
                mutations::truncate_without_conflict(self, request.prev.index, cx)
            );
            // 3. "If an existing entry conflicts with a new one (same index but different terms), delete the existing
            // entry and all that follow it."
            let has_deleted = self.delete_conflicting_entries(request, cx);

            // 4. "Append any new entries not already in the log."
            self.append_new_entries(request, has_deleted, cx);
        }

        // 5. "If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)."
        self.adopt_leader_commit(request.commit, last_new, cx);

        self.send_append_reply(from, request, AppendOutcome::Matches(last_new), cx);
    }

    /// Accepts the sender as the leader of the current term, and restarts the election timer. Returns false if this
    /// server is itself the leader.
    pub(crate) fn follow_leader(&mut self, from: NodeId, cx: &mut Cx<'_, Node>) -> bool {
        let current_term = self.disk.term;
        match self.role {
            Role::Follower => {}
            // "If AppendEntries RPC received from new leader: convert to follower" (Figure 2, candidates).
            Role::Candidate { .. } | Role::PreCandidate { .. } => {
                fire!(cx, YieldToLeader, from, own = current_term);
                self.step_down(cx);
            }
            // This should be impossible, because a term has at most one leader (§5.2, Election Safety).
            Role::Leader { .. } => {
                fire!(cx, SecondLeader, from, own = current_term);
                return false;
            }
        }

        if self.leader != Some(from) {
            if self.disk.voted_for == Some(from) {
                fire!(cx, FollowLeader::Elected, from, own = current_term);
            } else {
                fire!(cx, FollowLeader, from, own = current_term);
            }
            self.leader = Some(from);
            self.heartbeat_watch = Watch::default();
        }

        self.last_leader_contact = Some(cx.now());
        self.record_heartbeat(cx);
        self.reset_election_timer(cx);
        true
    }

    /// Returns the conflict if the log has no entry at `prev.index` whose term is `prev.term`. This consistency check
    /// maintains the Log Matching Property (§5.3).
    fn conflict_with(&self, prev: Position, cx: &mut Cx<'_, Node>) -> Option<Conflict> {
        let log = &self.disk.log;
        if prev.index < log.compacted_index() {
            // Only committed entries are compacted, and every later leader has all committed entries (§5.4), so
            // compacted entries cannot conflict with the leader's log.
            return None;
        }

        let term = log.term(prev.index);
        let matches = term == Some(prev.term);
        seeded_bug!(cx.config(), Flaw::NoConsistencyCheck, matches = term.is_some());
        if matches {
            return None;
        }

        match term {
            None => fire!(cx, RefuseGap::Missing, prev, log_end = log.last().describe_end()),
            Some(term) => {
                fire!(cx, RefuseGap::OtherTerm, term, index = prev.index, their_term = prev.term)
            }
        }

        // An optional hint lets the leader skip the whole conflicting term (§5.3).
        let hint = cx.config().conflict_hint.then(|| match term {
            None => ConflictHint { term, first_index: log.last_index().next() },
            Some(_) => ConflictHint { term, first_index: log.first_index_of_term(prev.index) },
        });
        Some(Conflict { prev_index: prev.index, hint })
    }

    /// Deletes the first entry whose term differs from the leader's, and all after it. Returns whether there was one.
    fn delete_conflicting_entries(
        &mut self,
        request: &AppendEntries,
        cx: &mut Cx<'_, Node>,
    ) -> bool {
        let log = &mut self.disk.log;
        let compacted_index = log.compacted_index();

        for (index, entry) in request.entries.iter().filter(|(index, _)| *index > compacted_index) {
            let their_term = entry.term;
            let Some(term) = log.term(index) else { break };
            if term == their_term {
                continue;
            }

            let lost = describe_entries(log, index);
            if index <= self.commit_index {
                // Correct Raft never deletes a committed entry (§5.4). Only a bug or a wiped disk leads here.
                fire!(cx, TruncateConflict::Committed, lost, index, their_term, term);
            } else {
                fire!(cx, TruncateConflict, lost, index, their_term, term);
            }
            log.truncate(index.prev());
            return true;
        }
        false
    }

    /// Appends the entries beyond the end of the log, and saves them before the reply is sent.
    fn append_new_entries(
        &mut self,
        request: &AppendEntries,
        has_deleted: bool,
        cx: &mut Cx<'_, Node>,
    ) {
        let first = self.disk.log.last_index().next();
        let mut has_new_members = false;
        for (_, entry) in request.entries.iter().filter(|(index, _)| *index >= first) {
            self.disk.log.push(entry);
            has_new_members |= matches!(entry.payload, Payload::Members(_));
        }
        let last = self.disk.log.last_index();

        // A server uses the latest configuration in its log, even before that is committed (§6).
        let has_lost_members = first <= self.members_index;
        if has_new_members || has_lost_members {
            self.reload_members();
        }

        if last < first {
            let last_sent = Index(request.prev.index.0 + request.entries.len());
            return fire!(
                cx,
                AlreadyThere,
                entries = EntryRange(request.prev.index.next(), last_sent)
            );
        }

        if !has_deleted && first <= request.commit {
            fire!(cx, AppendEntries::Missed, entries = EntryRange(first, last.min(request.commit)));
        } else if first == last {
            fire!(cx, AppendEntries::One, first);
        } else {
            fire!(cx, AppendEntries::Several, first, last);
        }
        report_appended(&self.disk.log, first, cx);
        self.save(cx);
    }

    /// Commits no further than the last new entry, because later ones may come from an earlier leader. A delayed
    /// message may end before commitIndex, which must never decrease.
    pub(crate) fn adopt_leader_commit(
        &mut self,
        leader_commit: Index,
        last_new: Index,
        cx: &mut Cx<'_, Node>,
    ) {
        let commit_index = leader_commit.min(last_new);
        if commit_index > self.commit_index {
            fire!(cx, FollowCommit, leader_commit, last_new);
            self.commit_to(commit_index, cx);
        }
    }

    fn send_append_reply(
        &self,
        to: NodeId,
        request: &AppendEntries,
        outcome: AppendOutcome,
        cx: &mut Cx<'_, Node>,
    ) {
        let asked_in = AskedIn(request.term);
        let reply =
            AppendEntriesReply { term: self.disk.term, outcome, stamp: request.stamp, asked_in };
        cx.send(to, Msg::AppendEntriesReply(reply));
    }
}
