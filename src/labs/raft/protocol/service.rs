//! Client requests on a server: accepting commands, applying committed entries, and replying (Raft §5.3, §8).

use faultline_kit::{fire, seeded_bug};
use faultline_sim::{Cx, NodeId};

use super::config::Reads;
use super::following::CommandId;
use super::kv::{Command, RequestId, RequestStatus};
use super::log::{Entry, Index, Payload, Position};
use super::message::{ClientReply, ClientRequest, Msg, Outcome};
use super::mutations;
use super::node::{Node, Server};
use super::rules::reasons;
use super::variants::Flaw;

/// The result of the initial checks on a client's request.
pub(crate) enum Admission {
    ReplyNow(Outcome),
    /// Drop the request, because the client no longer waits for it.
    Drop,
    Process,
}

impl Server {
    /// Handles a client's request. "If command received from client: append entry to local log, respond after entry
    /// applied to state machine" (Figure 2, leaders).
    pub(crate) fn on_client_request(
        &mut self,
        from: NodeId,
        request: ClientRequest,
        cx: &mut Cx<'_, Node>,
    ) {
        let ClientRequest { number, command } = request;
        let request = RequestId { client: from, number };
        match (self.admit_request(request, command, cx), command) {
            (Admission::ReplyNow(outcome), _) => {
                cx.send(from, Msg::ClientReply(ClientReply { number, outcome }));
            }
            (Admission::Drop, _) => {}
            (Admission::Process, Command::Get { key }) if cx.config().reads != Reads::Log => {
                self.on_read(request, key, cx);
            }
            (Admission::Process, _) => self.accept_command(command, Some(request), cx),
        }
    }

    /// Handles a read or write given directly to this server, outside any client session.
    pub(crate) fn on_store_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        if !self.is_leader() {
            self.refuse_not_leader(cx);
        } else if !self.rejects_during_transfer(cx) {
            self.accept_command(command, None, cx);
        }
    }

    /// Decides whether a request is answered immediately, dropped, or processed.
    pub(crate) fn admit_request(
        &self,
        request: RequestId,
        command: Command,
        cx: &mut Cx<'_, Node>,
    ) -> Admission {
        if !self.is_leader() {
            self.refuse_not_leader(cx);
            cx.handle_request(CommandId::Request(request, command));
            return Admission::ReplyNow(Outcome::NotLeader(self.leader));
        }
        if self.rejects_during_transfer(cx) {
            return Admission::ReplyNow(Outcome::NotLeader(None));
        }
        seeded_bug!(
            cx.config(),
            Flaw::StaleReads,
            if let Command::Get { key } = command {
                return mutations::answer_from_own_store(self, request, key, cx);
            }
        );
        seeded_bug!(cx.config(), Flaw::NoDeduplication, return Admission::Process);

        // Sessions contain only committed requests, so the sessions are valid even on a deposed leader.
        match self.store.request_status(request) {
            RequestStatus::New => Admission::Process,
            RequestStatus::Done(answer) => {
                fire!(cx, AnswerRepeat, request);
                Admission::ReplyNow(Outcome::Done(answer))
            }
            RequestStatus::Outdated { newest } => {
                fire!(cx, RefuseOutdated, request, newest);
                Admission::Drop
            }
        }
    }

    /// Returns true, and fires the rule that explains the rejection, if a leadership transfer is in progress. No entry
    /// may be appended during a transfer (dissertation §3.10).
    pub(crate) fn rejects_during_transfer(&self, cx: &mut Cx<'_, Node>) -> bool {
        let target = self.transfer_target();
        if let Some(target) = target {
            fire!(cx, HoldDuringTransfer, target);
        }
        target.is_some()
    }

    pub(crate) fn refuse_not_leader(&self, cx: &mut Cx<'_, Node>) {
        let role = self.role.name();
        let term = self.disk.term;
        match self.leader {
            Some(leader) => fire!(cx, RefuseNotLeader, role, term, leader),
            None => fire!(cx, RefuseNotLeader::NoLeader, role, term),
        }
    }

    pub(crate) fn accept_command(
        &mut self,
        command: Command,
        request: Option<RequestId>,
        cx: &mut Cx<'_, Node>,
    ) {
        let term = self.disk.term;
        let index = self.disk.log.last_index().next();
        if self.majority_silence(cx) > cx.config().election_max {
            fire!(cx, AcceptCommand::Unheard, command, index, term);
        } else {
            fire!(cx, AcceptCommand, command, index, term);
        }
        cx.handle_request(CommandId::of(command, request, Position { index, term }));

        self.replicate(Entry { term, payload: Payload::Command { command, request } }, cx);
    }

    /// "If commitIndex > lastApplied: increment lastApplied, apply `log[lastApplied]` to state machine" (Figure 2, all
    /// servers).
    pub(crate) fn commit_to(&mut self, index: Index, cx: &mut Cx<'_, Node>) {
        self.commit_index = index;
        while self.last_applied < self.commit_index {
            let Some(entry) = self.disk.log.get(self.last_applied.next()) else { return };
            self.last_applied = self.last_applied.next();
            self.apply_entry(entry, cx);
        }
        self.compact_if_due(cx);
    }

    fn apply_entry(&mut self, entry: Entry, cx: &mut Cx<'_, Node>) {
        let index = self.last_applied;
        let (command, request) = match entry.payload {
            Payload::Command { command, request } => (command, request),
            Payload::Members(members) => {
                return fire!(cx, Apply::Members, index, members);
            }
            Payload::Record(record) => {
                fire!(cx, Apply::Record, index, record);
                self.store.insert_record(record);
                return self.apply_job_record(record, cx);
            }
            Payload::NoOp => {
                return fire!(cx, Apply::NoOp, index);
            }
        };

        let status =
            request.map_or(RequestStatus::New, |request| self.store.request_status(request));
        seeded_bug!(cx.config(), Flaw::NoDeduplication, status = RequestStatus::New);
        let outcome = match status {
            RequestStatus::New => {
                let answer = self.store.execute(command, request);
                fire!(cx, Apply, index, command, answer);
                Outcome::Done(answer)
            }
            RequestStatus::Done(answer) => {
                fire!(cx, SkipRepeat, index, command);
                Outcome::Done(answer)
            }
            RequestStatus::Outdated { newest } => {
                return fire!(cx, SkipRepeat::Outdated, index, command, newest);
            }
        };
        if let Some(RequestId { client, number }) = request
            && self.is_leader()
        {
            fire!(cx, AnswerClient, client, number);
            cx.send(client, Msg::ClientReply(ClientReply { number, outcome }));
        }
    }
}
