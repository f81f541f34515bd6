//! The leader's optional job (see [`jobs`](faultline_kit::jobs)).
//!
//! Each decision becomes a log entry, and the client gets its reply when the entry is applied. A new leader therefore
//! knows every acknowledged decision. A fencing token is the index of the log entry that records the decision, so every
//! token is unique. A leader that was deposed without noticing acknowledges nothing, because its entries are never
//! committed.

use faultline_kit::jobs::{
    JobAnswer, JobClient, JobMsg, JobRequest, JobView, Jobs, LeaderDecision, LeaderState, Record,
    Storage, reasons,
};
use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Time};

use super::config::Config;
use super::log::{Entry, Payload};
use super::message::Msg;
use super::node::{Node, Server, Timer};

impl Server {
    pub(crate) fn on_job_message(&mut self, from: NodeId, msg: JobMsg, cx: &mut Cx<'_, Node>) {
        match msg {
            JobMsg::Ask(request) => self.on_job_request(from, request, cx),
            JobMsg::Copy(_)
            | JobMsg::Answer(_)
            | JobMsg::Store(_)
            | JobMsg::Stored
            | JobMsg::Fenced(_) => {
                panic!("{from} sent the server {} a job message that is not a request", cx.me())
            }
        }
    }

    fn on_job_request(&mut self, from: NodeId, request: JobRequest, cx: &mut Cx<'_, Node>) {
        if !self.is_leader() && request != JobRequest::Read {
            let leader = self.leader;
            let term = self.disk.term;
            match leader {
                Some(leader) => fire!(cx, Refuse::LeaderOfTerm, leader, term),
                None => fire!(cx, Refuse::NoLeaderInTerm, term),
            }
            return send_answer(from, JobAnswer::NotLeader(leader), cx);
        }

        let me = cx.me();
        let now = cx.now();
        let next = self.disk.log.last_index().next();
        let decision = self.job_state.decide((me, from), request, (now, next.0), &cx.config().jobs);
        match decision {
            LeaderDecision::Answer(reply) => {
                fire!(cx, AnswerAtOnce, from, answer = reply);
                send_answer(from, reply, cx);
            }
            LeaderDecision::Record { .. } if self.rejects_during_transfer(cx) => {
                // Reply as if there were no leader, so that the client retries until a leader can record the decision.
                fire!(cx, AnswerAtOnce::Transferring);
                send_answer(from, JobAnswer::NotLeader(None), cx);
            }
            // The decision could depend on log entries that are not applied yet, so reply that the leader is busy.
            LeaderDecision::Record { .. }
                if !is_independent_of_earlier_decisions(request)
                    && self.last_applied.next() != next =>
            {
                fire!(cx, AnswerAtOnce::NotApplied, last_applied = self.last_applied);
                send_answer(from, JobAnswer::Busy, cx);
            }
            LeaderDecision::Record { record, again } => {
                if again {
                    fire!(cx, HandOutAgain, record);
                }
                fire!(cx, PutOnRecord::InLog, record);
                let term = self.disk.term;
                self.replicate(Entry { term, payload: Payload::Record(record) }, cx);
            }
        }
    }

    /// Rebuilds the job state after the store was restored from a snapshot. A snapshot has no timestamps, so leases are
    /// counted from `now`, which is later than the time at which the leases were granted.
    pub(crate) fn restore_job_state(&mut self, now: Time) {
        self.job_state = LeaderState::default();
        for record in self.store.job_records() {
            self.job_state.record(record, now);
            self.job_state.fill_rows(record);
        }
    }

    /// Records an applied job decision. The leader also replies to the client.
    pub(crate) fn apply_job_record(&mut self, record: Record, cx: &mut Cx<'_, Node>) {
        let now = cx.now();
        self.job_state.record(record, now);
        if self.is_leader() {
            let left = self.job_state.left(now, cx.config().jobs.lease);
            let (from, done) = record.answer(left);
            send_answer(from, done, cx);
        }
    }
}

/// Returns whether a request can be decided independently of earlier decisions.
fn is_independent_of_earlier_decisions(request: JobRequest) -> bool {
    match request {
        JobRequest::Write(_)
        | JobRequest::Finish(_)
        | JobRequest::Release(_)
        | JobRequest::Read => true,
        JobRequest::Acquire(_) | JobRequest::Take | JobRequest::Publish => false,
    }
}

fn send_answer(to: NodeId, answer: JobAnswer, cx: &mut Cx<'_, Node>) {
    cx.send(to, JobMsg::Answer(answer).into());
}

impl JobView for Node {
    fn jobs(config: &Config) -> &Jobs {
        &config.jobs
    }

    /// A leader counts as in charge of the job once it has committed an entry of its own term, because it has then
    /// applied all earlier committed entries.
    fn in_charge(&self) -> Option<(u64, &LeaderState)> {
        match self {
            Node::Server(server)
                if server.is_leader()
                    && server.log().term(server.commit_index) == Some(server.term()) =>
            {
                Some((server.term().0, &server.job_state))
            }
            Node::Server(_)
            | Node::Printed(_)
            | Node::Client(_)
            | Node::JobClient(_)
            | Node::Storage(_) => None,
        }
    }

    fn outsider(&self) -> Option<&JobClient> {
        match self {
            Node::JobClient(job_client) => Some(job_client),
            Node::Server(_) | Node::Printed(_) | Node::Client(_) | Node::Storage(_) => None,
        }
    }

    fn storage(&self) -> Option<&Storage> {
        match self {
            Node::Storage(storage) => Some(storage),
            Node::Server(_) | Node::Printed(_) | Node::Client(_) | Node::JobClient(_) => None,
        }
    }
}

impl NodeRole<Node> for JobClient {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        JobClient::on_message(self, from, msg.into_job_msg(), cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        let Timer::Job(timer) = timer else { panic!("{} has the timer {timer}", cx.me()) };
        JobClient::on_timer(self, timer, cx);
    }
}

impl NodeRole<Node> for Storage {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        Storage::on_message(self, from, msg.into_job_msg(), cx);
    }
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use super::*;
    use crate::protocol::kv::SnapshotItem;
    use crate::protocol::log::{Index, Position, Term};
    use crate::protocol::membership::Membership;
    use crate::protocol::node::{Durable, ServerSet};
    use crate::protocol::snapshot::Snapshot;

    /// A follower was down while the lock changed hands and was released. The snapshot records only that the lock is
    /// free.
    #[test]
    fn a_snapshot_replaces_the_whole_job_state() {
        let w1 = NodeId::new('w', 1);
        let voters = ServerSet::first_n(3);
        let free = Record::Free { holder: w1, token: 9 };
        let last_included = Position { index: Index(9), term: Term(1) };
        let members = Membership::from_voters(voters);
        let items = vec![SnapshotItem::Record(free)];
        let mut server = Server::new(Durable::default(), voters);

        server
            .job_state
            .record(Record::Grant { holder: w1, token: 5, asked: Time::ZERO }, Time::ZERO);
        server.disk.snapshot =
            Some(Rc::new(Snapshot { last_included, fingerprint: 0, members, items }));
        server.restore_from_snapshot(Time::ZERO);
        assert_eq!(server.job_state, LeaderState::default());
    }
}
