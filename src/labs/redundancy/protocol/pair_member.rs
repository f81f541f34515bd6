//! A server in the active-passive arrangement. The primary writes to the storage, and the standby takes over when
//! heartbeats stop.

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, exactly};

use super::message::{Command, Msg, RecordWrite, RequestGroup, Timer};
use super::node::{BALANCER, Node, STORAGE, server_id};
use super::rules::reasons;
use super::variants::Flaw;

#[derive(Clone, Debug, Default)]
pub struct PairMember {
    /// Whether this server believes that it is the primary.
    pub is_primary: bool,
    /// For a primary, its own epoch. For a standby, the newest epoch that it has seen.
    pub epoch: u64,
    /// Position of the last record that this server wrote as primary.
    last_record_position: u64,
    /// Id of this server's pending request for an epoch, if any.
    pending_claim_id: Option<u64>,
    /// Whether this server was the primary until the storage reported a newer epoch.
    was_replaced: bool,
}

impl NodeRole<Node> for PairMember {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Check => cx.send(from, Msg::Ready(self.is_primary)),
            Msg::Requests(group) => self.on_requests(group, cx),
            Msg::Heartbeat { epoch } => self.on_heartbeat(from, epoch, cx),
            Msg::Epoch { claim, epoch, last } => self.on_epoch_granted(claim, epoch, last, cx),
            Msg::Busy => self.on_claim_denied(cx),
            Msg::Stored(write) => self.on_write_stored(write, cx),
            Msg::Refused { seen } => self.on_write_refused(seen, cx),
            _ => panic!("unexpected message {msg} at {}", cx.me()),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Heartbeat => self.send_heartbeat(cx),
            Timer::Silence => self.on_heartbeat_timeout(cx),
            _ => panic!("unexpected timer {timer} at {}", cx.me()),
        }
    }

    fn on_command(&mut self, _: Command, cx: &mut Cx<'_, Node>) {
        fire!(cx, NothingToMend);
    }
}

impl PairMember {
    pub fn start(cx: &mut Cx<'_, Node>) -> PairMember {
        let mut member = PairMember::default();
        // At the start of a run there is no primary to wait for, so s1 immediately tries to become the primary.
        if cx.now().0 == 0 && cx.me() == server_id(1) {
            member.claim_epoch(cx);
        } else {
            cx.set_timer(Timer::Silence, exactly(cx.config().failover_timeout()));
        }
        member
    }

    /// Returns the other server of the pair.
    fn peer(cx: &Cx<'_, Node>) -> NodeId {
        cx.peers()[0]
    }

    fn claim_epoch(&mut self, cx: &mut Cx<'_, Node>) {
        let number = cx.unique();
        self.pending_claim_id = Some(number);
        match self.epoch {
            0 => fire!(cx, ClaimLead::NoPrimary),
            epoch => fire!(cx, ClaimLead::KnownEpoch, epoch),
        }
        cx.send(STORAGE, Msg::Claim { number, replaced: self.was_replaced });
        // Retry if the storage does not answer.
        cx.set_timer(Timer::Silence, exactly(cx.config().failover_timeout()));
    }

    fn on_heartbeat_timeout(&mut self, cx: &mut Cx<'_, Node>) {
        fire!(cx, SuspectPrimary, silence = cx.config().failover_timeout());
        cx.suspect(PairMember::peer(cx));
        self.claim_epoch(cx);
    }

    fn on_epoch_granted(&mut self, claim: u64, epoch: u64, last: u64, cx: &mut Cx<'_, Node>) {
        if self.pending_claim_id != Some(claim) {
            return fire!(cx, OldGrant, epoch);
        }

        *self = PairMember {
            is_primary: true,
            epoch,
            last_record_position: last,
            pending_claim_id: None,
            was_replaced: false,
        };

        fire!(cx, Lead, epoch, last);
        cx.cancel_timer(Timer::Silence);
        cx.send(BALANCER, Msg::Ready(true));
        self.send_heartbeat(cx);
    }

    fn on_claim_denied(&mut self, cx: &mut Cx<'_, Node>) {
        self.pending_claim_id = None;
        fire!(cx, GoOnWaiting);
    }

    /// Sends a heartbeat to the other server and schedules the next heartbeat.
    fn send_heartbeat(&self, cx: &mut Cx<'_, Node>) {
        cx.set_timer(Timer::Heartbeat, exactly(cx.config().heartbeat));
        cx.send(PairMember::peer(cx), Msg::Heartbeat { epoch: self.epoch });
    }

    fn on_heartbeat(&mut self, from: NodeId, epoch: u64, cx: &mut Cx<'_, Node>) {
        cx.trust(from);
        if self.is_primary {
            // The course's diagram says when a standby takes over, but not when a primary steps down. So in the
            // variant that follows the diagram, a primary never steps down.
            if epoch < self.epoch || cx.config().is_printed() {
                return fire!(cx, IgnoreHeartbeat, epoch = self.epoch);
            }
            return self.step_down(epoch, false, cx);
        }

        self.epoch = self.epoch.max(epoch);
        self.was_replaced = false;
        cx.set_timer(Timer::Silence, exactly(cx.config().failover_timeout()));
    }

    fn step_down(&mut self, newer: u64, replaced: bool, cx: &mut Cx<'_, Node>) {
        fire!(cx, StepDown, newer, own = self.epoch);
        *self = PairMember { epoch: newer, was_replaced: replaced, ..PairMember::default() };
        cx.cancel_timer(Timer::Heartbeat);
        cx.set_timer(Timer::Silence, exactly(cx.config().failover_timeout()));
        cx.send(BALANCER, Msg::Ready(false));
    }

    fn on_requests(&mut self, group: RequestGroup, cx: &mut Cx<'_, Node>) {
        if !self.is_primary {
            return fire!(cx, NotThePrimary);
        }

        self.last_record_position += 1;
        let write = RecordWrite { epoch: self.epoch, position: self.last_record_position, group };
        fire!(cx, WriteRecord, position = write.position, epoch = write.epoch);
        cx.send(STORAGE, Msg::Write(write));
        if cx.config().has(Flaw::ConfirmsFirst) {
            self.confirm_requests(group, cx);
        }
    }

    fn on_write_stored(&mut self, write: RecordWrite, cx: &mut Cx<'_, Node>) {
        self.confirm_requests(write.group, cx);
    }

    fn confirm_requests(&self, group: RequestGroup, cx: &mut Cx<'_, Node>) {
        fire!(cx, Confirm, requests = group.count);
        cx.send(BALANCER, Msg::Answers { server: cx.me(), group });
    }

    fn on_write_refused(&mut self, seen: u64, cx: &mut Cx<'_, Node>) {
        if self.is_primary && seen > self.epoch {
            self.step_down(seen, true, cx);
        } else {
            fire!(cx, OldRefusal, seen);
        }
    }
}
