//! Log compaction: a server replaces its applied entries with a snapshot. A follower that needs those entries receives
//! the snapshot in chunks (Raft §7, Figure 13; dissertation §5).

use std::fmt;
use std::rc::Rc;

use faultline_kit::{fire, seeded_bug};
use faultline_sim::{Cx, NodeId, Time};

use super::kv::{SnapshotItem, Store};
use super::log::{Log, Position, Term};
use super::membership::Membership;
use super::message::{InstallSnapshot, InstallSnapshotReply, Msg, SnapshotProgress};
use super::node::{Node, Role, Server};
use super::rules::reasons;
use super::variants::Flaw;

/// The state machine at a log index. It replaces all entries up to that index.
#[derive(Clone, Debug, PartialEq)]
pub struct Snapshot {
    /// The last entry that the snapshot replaces (`lastIncludedIndex`, `lastIncludedTerm`).
    pub last_included: Position,
    /// Hash of the log up to the snapshot's last entry.
    pub fingerprint: u64,
    /// The cluster configuration in effect at the snapshot's last entry.
    pub members: Membership,
    /// The contents of the store.
    pub items: Vec<SnapshotItem>,
}

/// A snapshot being sent to a follower.
#[derive(Clone, Debug, PartialEq)]
pub struct OutgoingSnapshot {
    pub snapshot: Rc<Snapshot>,
    /// Number of items that the follower has acknowledged.
    pub acked_items: u32,
    /// The leader's latest round of messages when `acked_items` was set.
    pub acked_stamp: Time,
}

/// A partially received snapshot.
#[derive(Clone, Debug, PartialEq)]
pub struct IncomingSnapshot {
    /// The term of the sending leader.
    pub term: Term,
    /// The last entry that the snapshot replaces. This position identifies the snapshot.
    pub last_included: Position,
    /// The items received so far, in order.
    pub items: Vec<SnapshotItem>,
    /// Total number of items.
    pub total_items: u32,
}

// ---- taking a snapshot ----

impl Server {
    /// "Once a server completes writing a snapshot, it may delete all log entries up through the last
    /// included index" (§7).
    pub(crate) fn compact_if_due(&mut self, cx: &mut Cx<'_, Node>) {
        let config = cx.config();
        let due = self.disk.log.compacted_index().0 + config.snapshot_every;
        if !config.snapshots || self.last_applied.0 < due {
            return;
        }

        let index = self.last_applied;
        let log = &self.disk.log;
        let (Some(term), Some(fingerprint)) = (log.term(index), log.fingerprint(index)) else {
            return;
        };

        let last_included = Position { index, term };
        let items = self.store.snapshot_items();
        seeded_bug!(
            config,
            Flaw::SnapshotWithoutSessions,
            items = items.into_iter().filter(|item| !item.is_session()).collect()
        );

        let from = log.compacted_index().next();
        let count = items.len();
        let members = self.members_at(index);
        self.disk.snapshot = Some(Rc::new(Snapshot { last_included, fingerprint, members, items }));
        self.disk.log.compact(index);
        self.save(cx);
        fire!(cx, TakeSnapshot, count, from, index);
    }

    /// Restores the state machine from the snapshot on disk, if there is one.
    pub(crate) fn restore_from_snapshot(&mut self, now: Time) {
        let Some(snapshot) = self.disk.snapshot.clone() else { return };
        self.store = Store::from_snapshot_items(&snapshot.items);
        self.restore_job_state(now);
        self.commit_index = snapshot.last_included.index;
        self.last_applied = snapshot.last_included.index;
    }
}

// ---- sending a snapshot ----

impl Server {
    /// Sends the next chunk to a follower that needs compacted entries.
    pub(crate) fn send_snapshot_chunk(&mut self, to: NodeId, cx: &mut Cx<'_, Node>) {
        let term = self.disk.term;
        let Role::Leader { followers, extensions } = &mut self.role else { return };

        let follower = followers.iter_mut().find(|follower| follower.id == to);
        let (Some(follower), Some(newest)) = (follower, &self.disk.snapshot) else { return };

        // Finish sending the current snapshot even if a newer one exists. Otherwise the follower might never receive a
        // complete snapshot.
        let stamp = extensions.round_stamp;
        let begun =
            || OutgoingSnapshot { snapshot: Rc::clone(newest), acked_items: 0, acked_stamp: stamp };
        let OutgoingSnapshot { snapshot, acked_items, .. } =
            follower.outgoing_snapshot.get_or_insert_with(begun);
        let offset = *acked_items;
        let items = snapshot.items.iter().skip(offset as usize);
        let data: Vec<SnapshotItem> =
            items.take(cx.config().chunk_items as usize).copied().collect();
        let last = snapshot.last_included;
        let total = snapshot.items.len() as u32;

        fire!(cx, SendChunk, to, last, sent = offset + data.len() as u32, total);
        let Snapshot { fingerprint, members, .. } = **snapshot;
        let chunk = InstallSnapshot {
            term,
            last_included: last,
            fingerprint,
            members,
            offset,
            total_items: total,
            data,
            stamp,
        };

        cx.send(to, Msg::InstallSnapshot(chunk));
    }

    pub(crate) fn on_install_snapshot_reply(
        &mut self,
        from: NodeId,
        reply: InstallSnapshotReply,
        cx: &mut Cx<'_, Node>,
    ) {
        let term = self.disk.term;
        if reply.term == term {
            self.record_reply(from, reply.stamp, cx);
        }

        let role = self.role.name();
        let Role::Leader { followers, extensions } = &mut self.role else {
            return fire!(cx, IgnoreReply::NotLeader, role, term);
        };

        let follower = followers.iter_mut().find(|follower| follower.id == from);
        let follower = if reply.term == term { follower } else { None };
        let Some(follower) = follower else {
            return fire!(cx, IgnoreReply::OldTerm, term = reply.term);
        };

        let known = follower
            .outgoing_snapshot
            .as_ref()
            .filter(|it| it.snapshot.last_included.index == reply.last_included_index);

        // A lower count shows a loss only if the chunk was sent after the higher count arrived. Otherwise the reply is
        // late, and answering it would multiply the chunks in flight.
        let may_go_back = known.is_some_and(|it| reply.stamp > it.acked_stamp);
        match (reply.received, known.map(|it| it.acked_items)) {
            (SnapshotProgress::All, known) => {
                follower.record_match(reply.last_included_index, extensions.round_stamp);
                if known.is_some() {
                    // The follower rejected the entries that were sent before the snapshot, so treat them as unsent.
                    follower.last_sent = follower.match_index;
                    follower.outgoing_snapshot = None;
                }

                follower.last_sent = follower.last_sent.max(follower.match_index);
                fire!(cx, SnapshotArrived, from, matched = follower.match_index);
                self.send_unsent_entries(from, cx);
                self.advance_commit(self.match_index(from), cx);
                self.advance_transfer(cx);
                self.advance_membership_change(cx);
            }
            (SnapshotProgress::Items(count), Some(known))
                if count > known || (count < known && may_go_back) =>
            {
                if count == 0 {
                    // The follower has no items yet, so switch to the newest snapshot.
                    follower.outgoing_snapshot = None;
                } else if let Some(outgoing) = &mut follower.outgoing_snapshot {
                    outgoing.acked_items = count;
                    outgoing.acked_stamp = extensions.round_stamp;
                }
                self.send_snapshot_chunk(from, cx);
            }
            (SnapshotProgress::Items(count), known) => match known {
                Some(_) => fire!(cx, IgnoreReply::KnownChunk, from, count),
                None => fire!(cx, IgnoreReply::OldSnapshot, from),
            },
        }
    }
}

// ---- receiving a snapshot ----

impl Server {
    /// Handles InstallSnapshot (Figure 13, receiver).
    pub(crate) fn on_install_snapshot(
        &mut self,
        from: NodeId,
        chunk: &InstallSnapshot,
        cx: &mut Cx<'_, Node>,
    ) {
        // "Reply immediately if term < currentTerm."
        if chunk.term < self.disk.term {
            fire!(cx, RefuseAppendStaleTerm, from, term = chunk.term, own = self.disk.term);
            return self.send_chunk_reply(from, chunk, SnapshotProgress::Items(0), cx);
        }

        if !self.follow_leader(from, cx) {
            return;
        }

        let received = self.accept_chunk(chunk, cx);
        self.send_chunk_reply(from, chunk, received, cx);
    }

    fn send_chunk_reply(
        &self,
        to: NodeId,
        chunk: &InstallSnapshot,
        received: SnapshotProgress,
        cx: &mut Cx<'_, Node>,
    ) {
        let term = self.disk.term;
        let last_included_index = chunk.last_included.index;
        let stamp = chunk.stamp;
        let reply = InstallSnapshotReply { term, last_included_index, received, stamp };
        cx.send(to, Msg::InstallSnapshotReply(reply));
    }

    /// Stores a chunk if it is the next chunk in order, and returns how much of the snapshot has arrived.
    fn accept_chunk(&mut self, chunk: &InstallSnapshot, cx: &mut Cx<'_, Node>) -> SnapshotProgress {
        let InstallSnapshot { term, last_included, offset, total_items, .. } = *chunk;
        if last_included.index <= self.commit_index {
            fire!(cx, SnapshotKnown, last = last_included, commit = self.commit_index);
            return SnapshotProgress::All;
        }

        // "Create new snapshot file if first chunk (offset is 0)", unless this snapshot or a newer one is already
        // being received. Compare terms before indexes, because a later leader's snapshot may end at a lower index
        // than an earlier leader's.
        let is_newer = |old: &IncomingSnapshot| {
            (term, last_included.index) > (old.term, old.last_included.index)
        };
        let old = self.incoming_snapshot.as_ref();
        if offset == 0 && old.is_none_or(|old| old.last_included != last_included && is_newer(old))
        {
            self.incoming_snapshot =
                Some(IncomingSnapshot { term, last_included, items: Vec::new(), total_items });
        }

        let Some(incoming) = self
            .incoming_snapshot
            .as_mut()
            .filter(|incoming| incoming.last_included == last_included)
        else {
            fire!(cx, RefuseChunk::NoBeginning, last = last_included);
            return SnapshotProgress::Items(0);
        };

        let count = incoming.items.len() as u32;
        let is_next = offset == count;
        seeded_bug!(cx.config(), Flaw::ChunksInAnyOrder, is_next = true);
        if !is_next {
            fire!(cx, RefuseChunk::OutOfOrder, count, offset = offset + 1);
            return SnapshotProgress::Items(count);
        }

        incoming.items.extend_from_slice(&chunk.data);
        let count = incoming.items.len() as u32;
        fire!(cx, TakeChunk, count, total = total_items, last = last_included);
        if count < total_items {
            return SnapshotProgress::Items(count);
        }

        self.install_snapshot(chunk, cx);
        SnapshotProgress::All
    }

    /// "If existing log entry has same index and term as snapshot's last included entry, retain log
    /// entries following it", else "discard the entire log"; "reset state machine using snapshot contents
    /// (and load snapshot's cluster configuration)".
    fn install_snapshot(&mut self, chunk: &InstallSnapshot, cx: &mut Cx<'_, Node>) {
        let InstallSnapshot { last_included, fingerprint, members, .. } = *chunk;
        let Some(IncomingSnapshot { items, .. }) = self.incoming_snapshot.take() else { return };

        let keeps = self.disk.log.term(last_included.index) == Some(last_included.term);
        let end = self.disk.log.last_index();
        if keeps {
            fire!(cx, InstallSnapshot::Prefix, last = last_included);
            self.disk.log.compact(last_included.index);
        } else {
            fire!(cx, InstallSnapshot::WholeLog, last = last_included, end);
            self.disk.log = Log::after_snapshot(last_included, fingerprint);
        }

        self.disk.snapshot = Some(Rc::new(Snapshot { last_included, fingerprint, members, items }));
        self.restore_from_snapshot(cx.now());
        self.reload_members();
        self.save(cx);
    }
}

impl fmt::Display for InstallSnapshot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let InstallSnapshot { term, last_included: last, offset, total_items: total, data, .. } =
            self;
        let end = offset + data.len() as u32;
        write!(f, "term {term}, snapshot up to {last}, items {} to {end} of {total}:", offset + 1)?;
        data.iter().try_for_each(|item| write!(f, " {item}"))
    }
}
