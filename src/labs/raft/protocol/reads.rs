//! Reads that bypass the log (dissertation §6.4).
//!
//! A leader has all committed entries, provided that it is still the leader. With *ReadIndex*, the leader asks a
//! majority to confirm its leadership for each read; a *lease* relies on clocks for a limited time. In both cases a new
//! leader must first commit an entry of its own term, because until then it does not know the true commit index.

use faultline_kit::{fire, seeded_bug};
use faultline_sim::{Cx, Time};

use super::config::Reads;
use super::kv::{Answer, Key, RequestId};
use super::log::Index;
use super::message::{ClientReply, Msg, Outcome};
use super::node::{Node, Role, Server};
use super::rules::reasons;
use super::variants::Flaw;

/// A read that is waiting for its reply.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PendingRead {
    /// The client's request. Each client has at most one waiting read.
    pub request: RequestId,
    pub key: Key,
    /// The read index and a timestamp. The leader replies once it has applied the entries up to the read index and a
    /// majority has acknowledged messages sent after the timestamp. `None` until the leader has committed an entry of
    /// its term.
    pub barrier: Option<(Index, Time)>,
}

impl Server {
    /// Handles a client's read.
    pub(crate) fn on_read(&mut self, request: RequestId, key: Key, cx: &mut Cx<'_, Node>) {
        let Role::Leader { extensions, .. } = &mut self.role else { return };
        extensions.pending_reads.retain(|read| read.request.client != request.client);
        if !self.knows_commit_index(cx) {
            fire!(cx, ReadWaits, term = self.disk.term, request);
            return self.defer_read(PendingRead { request, key, barrier: None });
        }
        self.begin_read(PendingRead { request, key, barrier: None }, cx);
    }

    /// Replies immediately under a valid lease. Otherwise starts a round to confirm leadership.
    fn begin_read(&mut self, read: PendingRead, cx: &mut Cx<'_, Node>) {
        if cx.config().reads == Reads::Lease {
            let now = cx.now();
            match self.lease_until() {
                Some(until) if now < until => {
                    self.lease_read_count += 1;
                    fire!(cx, AnswerByLease, remaining = until.since(now), request = read.request);
                    return self.answer_read(read, cx);
                }
                Some(until) => fire!(cx, LeaseOver, elapsed = now.since(until)),
                None => fire!(cx, LeaseOver::NoLease),
            }
        }

        let Role::Leader { extensions, .. } = &self.role else { return };
        let index = self.commit_index;
        let stamp = extensions.round_stamp;
        fire!(cx, ReadIndex, index, request = read.request);
        self.defer_read(PendingRead { barrier: Some((index, stamp)), ..read });
        self.send_to_all(cx);
        self.answer_reads(cx);
    }

    fn defer_read(&mut self, read: PendingRead) {
        if let Role::Leader { extensions, .. } = &mut self.role {
            extensions.pending_reads.push(read);
        }
    }

    /// Returns whether the leader knows the true commit index, because it has committed an entry of its own term.
    fn knows_commit_index(&self, cx: &Cx<'_, Node>) -> bool {
        seeded_bug!(cx.config(), Flaw::ReadTooEarly, return true);
        self.disk.log.term(self.commit_index) == Some(self.disk.term)
    }

    /// Starts the reads that were waiting for the leader's first commit.
    pub(crate) fn begin_deferred_reads(&mut self, cx: &mut Cx<'_, Node>) {
        let Role::Leader { extensions, .. } = &mut self.role else { return };
        if extensions.pending_reads.iter().all(|read| read.barrier.is_some()) {
            return;
        }

        let waiting: Vec<PendingRead> = extensions
            .pending_reads
            .iter()
            .filter(|read| read.barrier.is_none())
            .copied()
            .collect();

        if !self.knows_commit_index(cx) {
            return;
        }

        for read in waiting {
            let Role::Leader { extensions, .. } = &mut self.role else { return };
            extensions.pending_reads.retain(|other| *other != read);
            self.begin_read(read, cx);
        }
    }

    /// Replies to each pending read that is ready. A read is ready once a majority has confirmed the leadership and the
    /// entries up to the read index are applied.
    pub(crate) fn answer_reads(&mut self, cx: &mut Cx<'_, Node>) {
        let Role::Leader { extensions, .. } = &self.role else { return };
        if extensions.pending_reads.is_empty() {
            return;
        }

        let confirmed = self.quorum_acked_stamp(cx);
        let applied = self.last_applied;
        let ready = |read: &PendingRead| {
            read.barrier.is_some_and(|(index, stamp)| confirmed > stamp && applied >= index)
        };

        let answered: Vec<PendingRead> =
            extensions.pending_reads.iter().filter(|it| ready(it)).copied().collect();
        if answered.is_empty() {
            return;
        }
        let Role::Leader { extensions, .. } = &mut self.role else { return };

        extensions.pending_reads.retain(|read| !ready(read));
        for read in answered {
            fire!(cx, AnswerRead, request = read.request);
            self.answer_read(read, cx);
        }
    }

    fn answer_read(&self, PendingRead { request, key, .. }: PendingRead, cx: &mut Cx<'_, Node>) {
        let outcome = Outcome::Done(Answer::Value(self.store.get(key)));
        let reply = ClientReply { number: request.number, outcome };
        cx.send(request.client, Msg::ClientReply(reply));
    }
}
