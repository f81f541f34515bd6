//! The leader's optional job (see [`jobs`](faultline_kit::jobs)).
//!
//! A Bully leader stores its decisions in memory, replies immediately, and sends copies to the other nodes without
//! waiting for acknowledgements. A decision is lost if the leader fails before a copy arrives, and two leaders decide
//! independently of each other.

use faultline_kit::fire;
use faultline_kit::jobs::{
    JobAnswer, JobMsg, JobRequest, JobView, LeaderDecision, Record, reasons,
};
use faultline_sim::{Cx, NodeId};

use super::member::{Member, Role};
use super::message::Kind;
use super::node::Node;

/// Number of fencing tokens per epoch. A leader's tokens start at its epoch multiplied by this number, so a later
/// leader's tokens are greater than those of all earlier leaders.
const TOKENS_PER_EPOCH: u64 = 1_000;

impl Member {
    pub(crate) fn on_job(&mut self, from: NodeId, msg: JobMsg, cx: &mut Cx<'_, Node>) {
        match msg {
            JobMsg::Ask(request) => self.on_request(from, request, cx),
            JobMsg::Copy(record) => self.on_copy(from, record, cx),
            JobMsg::Answer(_) | JobMsg::Store(_) | JobMsg::Stored | JobMsg::Fenced(_) => {
                panic!("{from} sent the member {} an unexpected job message", self.me)
            }
        }
    }

    fn on_request(&mut self, from: NodeId, request: JobRequest, cx: &mut Cx<'_, Node>) {
        let me = self.me;
        let now = cx.now();
        let leads = matches!(self.role, Role::Leader { may_lead: true, .. });
        if !leads && request != JobRequest::Read {
            let leader = self.known_leader().filter(|leader| *leader != me);
            match leader {
                Some(leader) => fire!(cx, Refuse, leader),
                None => fire!(cx, Refuse::NoLeader),
            }
            return self.send_answer(from, JobAnswer::NotLeader(leader), cx);
        }

        let jobs = Node::jobs(cx.config());
        let token = self.epoch.0 * TOKENS_PER_EPOCH;
        match self.job_state.decide((me, from), request, (now, token), jobs) {
            LeaderDecision::Answer(answer) => {
                fire!(cx, AnswerAtOnce, from, answer);
                self.send_answer(from, answer, cx);
            }
            LeaderDecision::Record { record, again } => self.record_decision(record, again, cx),
        }
    }

    /// Stores a decision in memory, replies to the client, and sends a copy to each peer.
    fn record_decision(&mut self, record: Record, is_reassignment: bool, cx: &mut Cx<'_, Node>) {
        if is_reassignment {
            fire!(cx, HandOutAgain, record);
        }

        let now = cx.now();
        fire!(cx, PutOnRecord::InMemory, record);
        self.job_state.record(record, now);

        let left = self.job_state.left(now, cx.config().jobs.lease);
        let (from, answer) = record.answer(left);
        self.send_answer(from, answer, cx);

        let peers = cx.peers().to_vec();
        for peer in peers {
            self.send(peer, Kind::Job(JobMsg::Copy(record)), cx);
        }
    }

    fn send_answer(&mut self, to: NodeId, answer: JobAnswer, cx: &mut Cx<'_, Node>) {
        self.send(to, Kind::Job(JobMsg::Answer(answer)), cx);
    }

    fn on_copy(&mut self, from: NodeId, record: Record, cx: &mut Cx<'_, Node>) {
        use super::rules::reasons;

        let now = cx.now();
        if self.known_leader() != Some(from) {
            return fire!(cx, RefuseCopy, from);
        }
        fire!(cx, AdoptCopy, from, record);
        self.job_state.record(record, now);
    }
}
