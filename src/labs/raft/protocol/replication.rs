//! Log replication (Raft §5.3, §5.4.2; Figure 2, "AppendEntries RPC" and "Rules for Servers").

use faultline_kit::detection::watch::Watch;
use faultline_kit::fire;
use faultline_sim::{Cx, NodeId, exactly};

use super::log::{Entry, Index, Payload, Position, Term};
use super::message::{
    AppendEntries, AppendEntriesReply, AppendOutcome, Conflict, ConflictHint, Msg,
};
use super::node::{Durable, LeaderExtensions, Node, Progress, Role, Server, ServerSet, Timer};
use super::rules::reasons;
use super::text::{EntryRange, describe_entries};
use super::variants::Flaw;

// ---- the leader ----

impl Server {
    /// "Repeat during idle periods to prevent election timeouts" (Figure 2, leaders). A heartbeat carries the entries
    /// that the follower has not acknowledged, so heartbeats also retransmit lost entries: "servers retry RPCs if they
    /// do not receive a response in a timely manner" (§5.1).
    pub(crate) fn on_heartbeat_due(&mut self, cx: &mut Cx<'_, Node>) {
        if !self.step_down_if_quorum_lost(cx) {
            self.abort_overdue_transfer(cx);
            self.abort_overdue_change(cx);
            self.send_heartbeats(cx);
        }
    }

    pub(crate) fn send_heartbeats(&mut self, cx: &mut Cx<'_, Node>) {
        fire!(cx, SendHeartbeats, term = self.disk.term);
        self.send_to_all(cx);
        cx.set_timer(Timer::Heartbeat, exactly(cx.config().heartbeat));
    }

    /// Appends an entry to the leader's log and sends it to the followers (Figure 2, leaders: "append entry to local
    /// log").
    pub(crate) fn replicate(&mut self, entry: Entry, cx: &mut Cx<'_, Node>) {
        if cx.config().has(Flaw::OverwritesOwnLog) {
            self.overwrite_last_command(&entry);
        }
        self.disk.log.push(entry);
        self.save(cx);
        fire!(cx, SendEntries, last = self.disk.log.last_index());
        self.begin_round(cx);
        let Role::Leader { followers, extensions } = &mut self.role else { return };
        for follower in followers {
            if needs_snapshot(follower, &self.disk) {
                // A snapshot chunk is in flight, or will be sent with the next heartbeat.
            } else if has_window_space(follower, cx) {
                send_append(follower, extensions, &self.disk, self.commit_index, cx);
            } else {
                fire!(
                    cx,
                    WindowFull,
                    to = follower.id,
                    first = follower.match_index.next(),
                    window = cx.config().window
                );
            }
        }
        self.commit_if_sole_voter(cx);
    }

    /// Sends a round of messages to all followers.
    pub(crate) fn send_to_all(&mut self, cx: &mut Cx<'_, Node>) {
        self.begin_round(cx);
        let mut behind = ServerSet::default();
        let Role::Leader { followers, extensions } = &mut self.role else { return };
        for follower in followers {
            if needs_snapshot(follower, &self.disk) {
                behind.insert(follower.id);
            } else {
                send_append(follower, extensions, &self.disk, self.commit_index, cx);
            }
        }
        for follower in behind.iter() {
            self.send_snapshot_chunk(follower, cx);
        }
    }

    pub(crate) fn on_append_entries_reply(
        &mut self,
        from: NodeId,
        reply: AppendEntriesReply,
        cx: &mut Cx<'_, Node>,
    ) {
        let term = self.disk.term;
        if reply.term == term {
            self.record_reply(from, reply.stamp, cx);
        }
        let role = self.role.name();
        let progress = match &mut self.role {
            Role::Leader { followers, .. } if reply.term == term => {
                followers.iter_mut().find(|follower| follower.id == from)
            }
            Role::Leader { .. }
            | Role::Candidate { .. }
            | Role::PreCandidate { .. }
            | Role::Follower => None,
        };
        match (progress, reply.outcome) {
            (Some(progress), AppendOutcome::Matches(index)) if index > progress.match_index => {
                progress.match_index = index;
                progress.is_probing = false;
                progress.next_index = progress.next_index.max(index.next());
                if progress.next_index > self.disk.log.compacted_index() {
                    progress.outgoing_snapshot = None;
                }
                fire!(cx, AdvanceMatch, from, index);
                self.send_unsent_entries(from, cx);
                self.advance_commit(index, cx);
                self.advance_transfer(cx);
                self.advance_membership_change(cx);
            }
            (Some(progress), AppendOutcome::Matches(_)) => {
                progress.is_probing = false;
                fire!(cx, ConfirmMatch, from, matched = progress.match_index);
            }
            (Some(progress), AppendOutcome::Conflict(conflict))
                if is_current_rejection(progress, conflict, cx) =>
            {
                self.decrement_next_index(from, conflict, cx);
            }
            (Some(progress), AppendOutcome::Conflict(Conflict { prev_index: prev, .. })) => {
                fire!(cx, IgnoreReply::OldIndex, prev, from, next = progress.next_index);
            }
            (None, _) | (Some(_), AppendOutcome::StaleTerm) => {
                fire!(cx, IgnoreReply::Stale, role, term, their_term = reply.term)
            }
        }
    }

    /// "If AppendEntries fails because of log inconsistency: decrement nextIndex and retry" (Figure 2). A conflict hint
    /// lets the leader skip a whole term (§5.3). If the leader has entries of the conflicting term, it continues after
    /// the last of those entries. Otherwise it continues at the follower's first index of that term.
    fn decrement_next_index(&mut self, from: NodeId, conflict: Conflict, cx: &mut Cx<'_, Node>) {
        let Role::Leader { followers, extensions } = &mut self.role else { return };
        let Some(progress) = followers.iter_mut().find(|follower| follower.id == from) else {
            return;
        };
        let (log, prev, old) = (&self.disk.log, conflict.prev_index, progress.next_index);
        let hinted = conflict.hint.map(|ConflictHint { term, first_index: first }| {
            let shared = term.and_then(|term| log.last_index_of_term(term, prev));
            shared.map_or(first, Index::next)
        });
        if let (Some(first), true) = (hinted, cx.config().has(Flaw::HintForMatch)) {
            progress.match_index = progress.match_index.max(first.prev());
        }
        progress.next_index = hinted.unwrap_or(prev).min(prev).max(progress.match_index.next());
        progress.is_probing = true;
        let next = progress.next_index;
        match conflict.hint {
            None => fire!(cx, BackUp, from, prev, old, next),
            Some(ConflictHint { term, first_index: first }) => match term {
                None => fire!(cx, FollowHint::ShortLog, from, first, old, next),
                Some(term) => fire!(cx, FollowHint::OtherTerm, from, prev, term, old, next),
            },
        }
        if needs_snapshot(progress, &self.disk) {
            return self.send_snapshot_chunk(from, cx);
        }
        send_append(progress, extensions, &self.disk, self.commit_index, cx);
    }

    /// Sends a follower the entries that have not been sent to it yet.
    pub(crate) fn send_unsent_entries(&mut self, to: NodeId, cx: &mut Cx<'_, Node>) {
        let last = self.disk.log.last_index();
        let Role::Leader { followers, extensions } = &mut self.role else { return };
        let Some(progress) = followers.iter_mut().find(|follower| follower.id == to) else {
            return;
        };
        if needs_snapshot(progress, &self.disk) {
            return self.send_snapshot_chunk(to, cx);
        }
        if progress.last_sent.max(progress.match_index) >= last {
            return;
        }
        let next = progress.next_index;
        fire!(cx, SendEntries::Missing, to, entries = EntryRange(next, last));
        send_append(progress, extensions, &self.disk, self.commit_index, cx);
        // With pipelining, send as many messages as the window allows.
        while is_pipelining(progress, cx)
            && progress.next_index <= last
            && has_window_space(progress, cx)
        {
            send_append(progress, extensions, &self.disk, self.commit_index, cx);
        }
    }

    /// "If there exists an N such that N > commitIndex, a majority of `matchIndex[i]` ≥ N, and `log[N].term` ==
    /// currentTerm: set commitIndex = N" (Figure 2, leaders). `acked` is the match index that has just advanced.
    pub(crate) fn advance_commit(&mut self, acked: Index, cx: &mut Cx<'_, Node>) {
        if acked <= self.commit_index {
            return;
        }
        let quorum = self.commit_quorum(cx);
        let replicated = self.majority_match_index(quorum, cx);
        let term = self.disk.term;
        if replicated <= self.commit_index {
            match self.members.is_joint() {
                false => fire!(
                    cx,
                    WaitForMajority,
                    acked,
                    holders = self.count_replicas(acked),
                    all = self.members.all_voters().len(),
                    quorum
                ),
                true => fire!(
                    cx,
                    WaitForMajority::Joint,
                    acked,
                    holders = self.count_replicas(acked),
                    all = self.members.all_voters().len(),
                    quorums = self.members.describe_quorum()
                ),
            }
            return;
        }
        let entry_term = self.disk.log.term(replicated);
        if entry_term != Some(term) && !cx.config().has(Flaw::CountOldTerms) {
            fire!(cx, HoldOldTerm, replicated, entry_term = entry_term.unwrap_or_default(), term);
            return;
        }
        fire!(
            cx,
            Commit,
            replicated,
            entry_term = entry_term.unwrap_or_default(),
            holders = self.count_replicas(replicated),
            all = self.members.all_voters().len()
        );
        self.commit_to(replicated, cx);
        self.begin_deferred_reads(cx);
        self.after_members_committed(cx);
    }

    /// Commits immediately if this server is a majority by itself. In the corrected variant, this happens only in a
    /// single-server cluster.
    pub(crate) fn commit_if_sole_voter(&mut self, cx: &mut Cx<'_, Node>) {
        if self.commit_quorum(cx) == 1 {
            self.advance_commit(self.disk.log.last_index(), cx);
        }
    }

    /// Returns the highest index stored on a majority.
    fn majority_match_index(&self, quorum: u32, cx: &Cx<'_, Node>) -> Index {
        if matches!(cx.config().flaw, Some(Flaw::MajorityOfTheLiving | Flaw::LearnersCount)) {
            return self.highest_index_on_any(quorum);
        }
        self.quorum_value(cx, self.disk.log.last_index(), |follower| follower.match_index)
    }

    /// Returns a follower's match index.
    pub(crate) fn match_index(&self, id: NodeId) -> Index {
        let Role::Leader { followers, .. } = &self.role else { return Index(0) };
        let follower = followers.iter().find(|follower| follower.id == id);
        follower.map_or(Index(0), |follower| follower.match_index)
    }

    /// Returns the number of voters that store the entry at `index`, including the leader.
    pub(crate) fn count_replicas(&self, index: Index) -> usize {
        let Role::Leader { followers, .. } = &self.role else { return 0 };
        let holding = followers.iter().filter(|follower| follower.match_index >= index);
        let holders: ServerSet = holding.map(|follower| follower.id).chain(self.leader).collect();
        holders.intersection(self.members.all_voters()).len() as usize
    }
}

/// Returns whether a follower needs entries that the leader has compacted.
fn needs_snapshot(to: &Progress, disk: &Durable) -> bool {
    to.outgoing_snapshot.is_some() || to.next_index <= disk.log.compacted_index()
}

/// "If last log index ≥ nextIndex for a follower: send AppendEntries RPC with log entries starting at nextIndex"
/// (Figure 2, leaders). If there are no such entries, the message is a heartbeat.
fn send_append(
    to: &mut Progress,
    extensions: &LeaderExtensions,
    disk: &Durable,
    commit: Index,
    cx: &mut Cx<'_, Node>,
) {
    let index = to.next_index.prev();
    let term = disk.log.term(index).expect("nextIndex is at most one beyond the leader's log");
    let pipelines = is_pipelining(to, cx);
    let count = if pipelines { window_space(to, cx) } else { u64::MAX };
    let entries = disk.log.entries(to.next_index, count.min(cx.config().batch_max));
    to.last_sent = Index(index.0 + entries.len());
    if pipelines {
        to.next_index = to.last_sent.next();
    }
    let prev = Position { index, term };
    let (term, stamp) = (disk.term, extensions.round_stamp);
    cx.send(to.id, Msg::AppendEntries(AppendEntries { term, prev, entries, commit, stamp }));
}

// ---- pipelining (dissertation §10.2.2) ----

/// Returns whether entries are sent to a follower without waiting for its earlier replies.
fn is_pipelining(to: &Progress, cx: &Cx<'_, Node>) -> bool {
    cx.config().pipeline && !to.is_probing
}

/// Returns the number of additional entries that may be in flight to a follower.
fn window_space(to: &Progress, cx: &Cx<'_, Node>) -> u64 {
    (to.match_index.0 + cx.config().window).saturating_sub(to.next_index.prev().0)
}

/// Returns whether new entries may be sent now. Always true without pipelining.
fn has_window_space(to: &Progress, cx: &Cx<'_, Node>) -> bool {
    !is_pipelining(to, cx) || window_space(to, cx) > 0
}

/// Returns whether a rejection is current. A current rejection refers to the last message sent or, with pipelining, to
/// any message in flight.
fn is_current_rejection(to: &Progress, conflict: Conflict, cx: &Cx<'_, Node>) -> bool {
    if to.outgoing_snapshot.is_some() {
        return false;
    }
    if is_pipelining(to, cx) {
        return conflict.prev_index > to.match_index
            && !cx.config().has(Flaw::PipelineNeverBacksUp);
    }
    conflict.prev_index.next() == to.next_index
}

// ---- the follower ----

/// A server's reaction to a message from a leader.
pub(crate) enum LeaderMessageReaction {
    Follow,
    /// The sender's term is outdated.
    StaleTerm,
    /// The receiver is itself the leader of the message's term.
    RivalLeader,
}

impl Server {
    /// Handles AppendEntries (Figure 2, AppendEntries RPC, receiver).
    pub(crate) fn on_append_entries(
        &mut self,
        from: NodeId,
        request: &AppendEntries,
        cx: &mut Cx<'_, Node>,
    ) {
        match self.follow_leader(from, request.term, cx) {
            LeaderMessageReaction::Follow => {}
            LeaderMessageReaction::StaleTerm => {
                return self.send_append_reply(from, request, AppendOutcome::StaleTerm, cx);
            }
            LeaderMessageReaction::RivalLeader => return,
        }
        let outcome = match self.conflict_with(request.prev, cx) {
            Some(conflict) => {
                if cx.config().has(Flaw::CommitBeyondMatch) {
                    self.adopt_leader_commit(request.commit, self.disk.log.last_index(), cx);
                }
                AppendOutcome::Conflict(conflict)
            }
            None => AppendOutcome::Matches(self.accept_entries(from, request, cx)),
        };
        self.send_append_reply(from, request, outcome, cx);
    }

    /// Follows the sender if it is the leader of the current term (Figure 2, AppendEntries 1, and candidates; Figure
    /// 13, InstallSnapshot 1).
    pub(crate) fn follow_leader(
        &mut self,
        from: NodeId,
        term: Term,
        cx: &mut Cx<'_, Node>,
    ) -> LeaderMessageReaction {
        let own = self.disk.term;
        if term < own {
            fire!(cx, RefuseAppendStaleTerm, from, term, own);
            return LeaderMessageReaction::StaleTerm;
        }
        match self.role {
            Role::Follower => {}
            Role::Candidate { .. } | Role::PreCandidate { .. } => {
                fire!(cx, YieldToLeader, from, own);
                self.step_down(cx);
            }
            Role::Leader { .. } => {
                // A message from a second leader of this term should be impossible, because a term has at most one
                // leader (§5.2, Election Safety). Report the message and ignore it.
                fire!(cx, SecondLeader, from, own);
                return LeaderMessageReaction::RivalLeader;
            }
        }
        if self.leader != Some(from) {
            if self.disk.voted_for == Some(from) {
                fire!(cx, FollowLeader::Elected, from, own);
            } else {
                fire!(cx, FollowLeader, from, own);
            }
            self.leader = Some(from);
            self.heartbeat_watch = Watch::default();
        }
        self.last_leader_contact = Some(cx.now());
        self.record_heartbeat(cx);
        self.reset_election_timer(cx);
        LeaderMessageReaction::Follow
    }

    fn send_append_reply(
        &self,
        to: NodeId,
        request: &AppendEntries,
        outcome: AppendOutcome,
        cx: &mut Cx<'_, Node>,
    ) {
        let (term, stamp) = (self.disk.term, request.stamp);
        let reply = AppendEntriesReply { term, outcome, stamp };
        cx.send(to, Msg::AppendEntriesReply(reply));
    }

    /// "Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm". This consistency
    /// check maintains the Log Matching Property (§5.3).
    fn conflict_with(&self, prev: Position, cx: &mut Cx<'_, Node>) -> Option<Conflict> {
        let log = &self.disk.log;
        if prev.index < log.compacted_index() {
            // Only committed entries are compacted, and every later leader has all committed entries (§5.4), so
            // compacted entries cannot conflict with the leader's log.
            return None;
        }
        let term = log.term(prev.index);
        if term == Some(prev.term) || term.is_some() && cx.config().has(Flaw::NoConsistencyCheck) {
            return None;
        }
        match term {
            None => fire!(cx, RefuseGap::Missing, prev, log_end = log.last().describe_end()),
            Some(term) => {
                fire!(cx, RefuseGap::OtherTerm, term, index = prev.index, their_term = prev.term)
            }
        }
        let hint = cx.config().conflict_hint.then(|| ConflictHint {
            term,
            first_index: term
                .map_or(log.last_index().next(), |_| log.first_index_of_term(prev.index)),
        });
        Some(Conflict { prev_index: prev.index, hint })
    }

    /// Appends the new entries, and returns the index up to which the log now matches the leader's.
    fn accept_entries(
        &mut self,
        from: NodeId,
        request: &AppendEntries,
        cx: &mut Cx<'_, Node>,
    ) -> Index {
        let last_new = Index(request.prev.index.0 + request.entries.len());
        if request.entries.is_empty() {
            fire!(cx, HeartbeatHeard, from, term = request.term, last_new);
        } else {
            self.append_new_entries(request, cx);
        }
        self.adopt_leader_commit(request.commit, last_new, cx);
        last_new
    }

    /// "If an existing entry conflicts with a new one (same index but different terms), delete the
    /// existing entry and all that follow it. Append any new entries not already in the log."
    fn append_new_entries(&mut self, request: &AppendEntries, cx: &mut Cx<'_, Node>) {
        if cx.config().has(Flaw::TruncateAlways) {
            self.truncate_without_conflict(request.prev.index, cx);
        }
        let log = &mut self.disk.log;
        let mut first_new = None;
        let mut pushed_members = false;
        let base = log.compacted_index();
        let old_last = log.last_index();
        for (index, entry) in request.entries.iter().filter(|(index, _)| *index > base) {
            match log.term(index) {
                Some(term) if term == entry.term => continue,
                Some(term) => {
                    let their_term = entry.term;
                    if index <= self.commit_index {
                        fire!(
                            cx,
                            TruncateConflict::Committed,
                            lost = describe_entries(log, index),
                            index,
                            their_term,
                            term
                        );
                    } else {
                        fire!(
                            cx,
                            TruncateConflict,
                            lost = describe_entries(log, index),
                            index,
                            their_term,
                            term
                        );
                    }
                    log.truncate(index.prev());
                }
                None => {}
            }
            log.push(entry);
            pushed_members |= matches!(entry.payload, Payload::Members(_));
            first_new = first_new.or(Some(index));
        }
        let last = log.last_index();
        if pushed_members
            || last < self.members_index
            || first_new.is_some_and(|it| it <= self.members_index)
        {
            self.reload_members();
        }
        match first_new {
            Some(first) => {
                if old_last < first && first <= request.commit {
                    let entries = EntryRange(first, last.min(request.commit));
                    fire!(cx, AppendEntries::Missed, entries);
                } else if first == last {
                    fire!(cx, AppendEntries::One, first);
                } else {
                    fire!(cx, AppendEntries::Several, first, last);
                }
                self.save(cx);
            }
            None => fire!(
                cx,
                AlreadyThere,
                entries = EntryRange(
                    request.prev.index.next(),
                    Index(request.prev.index.0 + request.entries.len())
                )
            ),
        }
    }

    /// "If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)." Entries after the
    /// last new entry may come from an earlier leader and never have been committed.
    fn adopt_leader_commit(
        &mut self,
        leader_commit: Index,
        last_new: Index,
        cx: &mut Cx<'_, Node>,
    ) {
        let commit = leader_commit.min(last_new);
        if commit > self.commit_index {
            fire!(cx, FollowCommit, leader_commit, last_new);
            self.commit_to(commit, cx);
        }
    }
}
