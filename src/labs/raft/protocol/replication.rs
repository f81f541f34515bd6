//! The leader's side of log replication (Raft §5.3, §5.4.2; Figure 2, "Rules for Servers"). The receiver of its
//! messages is in `append_entries.rs`.

use faultline_kit::{fire, seeded_bug};
use faultline_sim::{Cx, NodeId, Time, exactly};

use super::following::report_committed;
use super::log::{Entry, Index, Position};
use super::message::{AppendEntries, AppendEntriesReply, AppendOutcome, Conflict, Msg};
use super::mutations;
use super::node::{Durable, LeaderExtensions, Node, Progress, Role, Server, ServerSet, Timer};
use super::rules::reasons;
use super::text::EntryRange;
use super::variants::Flaw;

impl Server {
    /// "Repeat during idle periods to prevent election timeouts" (Figure 2, leaders). Without pipelining, a heartbeat
    /// carries the entries that the follower has not acknowledged, and so retransmits lost ones (§5.1). With it, they
    /// are sent again once the follower rejects a later message.
    pub(crate) fn on_heartbeat_due(&mut self, cx: &mut Cx<'_, Node>) {
        // Extensions, which are not in Figure 2.
        if self.step_down_if_quorum_lost(cx) {
            return;
        }
        self.abort_overdue_transfer(cx);
        self.abort_overdue_change(cx);

        self.send_heartbeats(cx);
    }

    pub(crate) fn send_heartbeats(&mut self, cx: &mut Cx<'_, Node>) {
        fire!(cx, SendHeartbeats, term = self.disk.term);
        self.send_to_all(cx);
        cx.set_timer(Timer::Heartbeat, exactly(cx.config().heartbeat));
    }

    /// Appends an entry to the leader's log and sends it to the followers (Figure 2, leaders: "append entry to local
    /// log"). Snapshots and the window of pipelining are extensions: in Figure 2, every follower is sent the entry.
    pub(crate) fn replicate(&mut self, entry: Entry, cx: &mut Cx<'_, Node>) {
        seeded_bug!(
            cx.config(),
            Flaw::OverwritesOwnLog,
            mutations::overwrite_last_command(self, &entry)
        );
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

    /// Handles a follower's reply to AppendEntries (Figure 2, leaders). A reply of an earlier term is ignored.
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
        let round_stamp = self.round_stamp();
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
            // "If successful: update nextIndex and matchIndex for follower."
            (Some(progress), AppendOutcome::Matches(index)) if index > progress.match_index => {
                progress.record_match(index, round_stamp);
                if progress.next_index > self.disk.log.compacted_index() {
                    progress.outgoing_snapshot = None;
                }

                fire!(cx, AdvanceMatch, from, index);
                self.send_unsent_entries(from, cx);
                self.advance_commit(index, cx);

                // Extensions, which are not in Figure 2.
                self.advance_transfer(cx);
                self.advance_membership_change(cx);
            }
            (Some(progress), AppendOutcome::Matches(_)) => {
                progress.is_probing = false;
                fire!(cx, ConfirmMatch, from, matched = progress.match_index);
            }
            // Not in Figure 2, which assumes that disks are never lost.
            (Some(progress), AppendOutcome::Conflict(conflict))
                if has_lost_entries(progress, conflict, reply.stamp) =>
            {
                fire!(cx, ForgetMatch, from, prev = conflict.prev_index);
                progress.match_index = Index(0);
                self.decrement_next_index(from, conflict, cx);
            }
            // "If AppendEntries fails because of log inconsistency: decrement nextIndex and retry."
            (Some(progress), AppendOutcome::Conflict(conflict))
                if is_current_rejection(progress, conflict, cx) =>
            {
                self.decrement_next_index(from, conflict, cx);
            }
            (Some(progress), AppendOutcome::Conflict(conflict)) => {
                let next = progress.next_index;
                fire!(cx, IgnoreReply::OldIndex, prev = conflict.prev_index, from, next);
            }
            (None, _) | (Some(_), AppendOutcome::StaleTerm) => {
                fire!(cx, IgnoreReply::Stale, role, term, their_term = reply.term)
            }
        }
    }

    /// Moves nextIndex back by one entry, and retries. A conflict hint lets the leader skip a whole term (§5.3): if it
    /// has entries of the conflicting term, it continues after the last of them, and otherwise at the follower's first
    /// index of that term.
    fn decrement_next_index(&mut self, from: NodeId, conflict: Conflict, cx: &mut Cx<'_, Node>) {
        let Role::Leader { followers, extensions } = &mut self.role else { return };
        let Some(progress) = followers.iter_mut().find(|follower| follower.id == from) else {
            return;
        };

        let prev = conflict.prev_index;
        let hinted_index = conflict.hint.map(|hint| {
            let last_shared =
                hint.term.and_then(|term| self.disk.log.last_index_of_term(term, prev));
            last_shared.map_or(hint.first_index, Index::next)
        });
        seeded_bug!(
            cx.config(),
            Flaw::HintForMatch,
            mutations::take_hint_for_match(progress, hinted_index)
        );

        // The rejected request began at nextIndex, so `prev` is nextIndex − 1. Entries up to matchIndex are known to match.
        let old = progress.next_index;
        let next = hinted_index.unwrap_or(prev).min(prev).max(progress.match_index.next());
        progress.next_index = next;
        progress.is_probing = true;
        match conflict.hint {
            None => fire!(cx, BackUp, from, prev, old, next),
            Some(hint) => match hint.term {
                None => fire!(cx, FollowHint::ShortLog, from, first = hint.first_index, old, next),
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

    /// Advances commitIndex if it can (Figure 2, leaders). `acked` is the match index that has just advanced.
    pub(crate) fn advance_commit(&mut self, acked: Index, cx: &mut Cx<'_, Node>) {
        if acked <= self.commit_index {
            return;
        }

        // "If there exists an N such that N > commitIndex, a majority of matchIndex[i] ≥ N, …" The highest such N is
        // enough: terms never decrease along a log, so if its entry is of an earlier term, so are all before it.
        // `replicated` is the highest index that a majority has stored, counting the leader's own log.
        let last_index = self.disk.log.last_index();
        let replicated = self.quorum_value(cx, last_index, |follower| follower.match_index);

        // The size of a majority is needed only to report why the leader waits.
        let quorum = self.members.majority_size();
        seeded_bug!(
            cx.config(),
            Flaw::MajorityOfTheLiving,
            quorum = mutations::majority_of_the_living(self, cx)
        );
        seeded_bug!(
            cx.config(),
            Flaw::MajorityOfTheLiving,
            replicated = mutations::highest_index_on_any(self, quorum)
        );
        seeded_bug!(
            cx.config(),
            Flaw::LearnersCount,
            replicated = mutations::highest_index_on_any(self, quorum)
        );
        if replicated <= self.commit_index {
            return self.report_missing_majority(acked, quorum, cx);
        }

        // "… and log[N].term == currentTerm: …"
        let entry_term = self.disk.log.term(replicated).unwrap_or_default();
        let is_of_current_term = entry_term == self.disk.term;
        seeded_bug!(cx.config(), Flaw::CountOldTerms, is_of_current_term = true);
        if !is_of_current_term {
            return fire!(cx, HoldOldTerm, replicated, entry_term, term = self.disk.term);
        }

        // "… set commitIndex = N."
        let all = self.members.all_voters().len();
        fire!(cx, Commit, replicated, entry_term, holders = self.count_replicas(replicated), all);
        report_committed(&self.disk.log, self.commit_index, replicated, cx);
        self.commit_to(replicated, cx);

        self.begin_deferred_reads(cx);
        self.after_members_committed(cx);
    }

    fn report_missing_majority(&self, acked: Index, quorum: u32, cx: &mut Cx<'_, Node>) {
        let all = self.members.all_voters().len();
        if self.members.is_joint() {
            let holders = self.count_replicas(acked);
            let quorums = self.members.describe_quorum();
            fire!(cx, WaitForMajority::Joint, acked, holders, all, quorums);
        } else {
            fire!(cx, WaitForMajority, acked, holders = self.count_replicas(acked), all, quorum);
        }
    }

    /// Commits immediately if this server is a majority by itself.
    pub(crate) fn commit_if_sole_voter(&mut self, cx: &mut Cx<'_, Node>) {
        let quorum = self.members.majority_size();
        seeded_bug!(
            cx.config(),
            Flaw::MajorityOfTheLiving,
            quorum = mutations::majority_of_the_living(self, cx)
        );
        if quorum == 1 {
            self.advance_commit(self.disk.log.last_index(), cx);
        }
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
    let prev_index = to.next_index.prev();
    let prev_term =
        disk.log.term(prev_index).expect("nextIndex is at most one beyond the leader's log");

    let pipelines = is_pipelining(to, cx);
    let room = if pipelines { window_space(to, cx) } else { u64::MAX };
    let entries = disk.log.entries(to.next_index, room.min(cx.config().batch_max));
    to.last_sent = Index(prev_index.0 + entries.len());
    if pipelines {
        to.next_index = to.last_sent.next();
    }

    let request = AppendEntries {
        term: disk.term,
        prev: Position { index: prev_index, term: prev_term },
        entries,
        commit,
        stamp: extensions.round_stamp,
    };
    cx.send(to.id, Msg::AppendEntries(request));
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

/// Returns whether a rejection proves that the follower has lost entries that it had confirmed. `stamp` is the round of
/// the rejected request. A request that was sent before the confirmation arrived proves nothing, because its rejection
/// may just be late or repeated.
fn has_lost_entries(to: &Progress, conflict: Conflict, stamp: Time) -> bool {
    to.outgoing_snapshot.is_none()
        && conflict.prev_index <= to.match_index
        && stamp > to.match_stamp
}

/// Returns whether a rejection is current. A current rejection refers to the last message sent or, with pipelining, to
/// any message in flight.
fn is_current_rejection(to: &Progress, conflict: Conflict, cx: &Cx<'_, Node>) -> bool {
    if to.outgoing_snapshot.is_some() {
        return false;
    }
    if is_pipelining(to, cx) {
        seeded_bug!(cx.config(), Flaw::PipelineNeverBacksUp, return false);
        return conflict.prev_index > to.match_index;
    }
    conflict.prev_index.next() == to.next_index
}
