//! The failover manager, which monitors the primary with heartbeats and promotes another replica if the primary stops
//! answering.

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, exactly};

use super::log::Version;
use super::message::{Msg, Timer};
use super::node::{Durable, Node};
use super::rules::reasons;
use super::variants::Flaw;

/// The manager's current decision, which survives a crash.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PrimaryAssignment {
    pub epoch: u64,
    /// The primary of this epoch, or `None` while the manager is still collecting the replicas' states.
    pub primary: Option<NodeId>,
}

#[derive(Clone, Debug)]
pub struct Manager {
    pub assignment: PrimaryAssignment,
    /// The newest version of each replica that has answered in this epoch.
    pub replica_versions: Vec<(NodeId, Version)>,
}

impl NodeRole<Node> for Manager {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::State { epoch, newest } => self.on_replica_state(from, epoch, newest, cx),
            Msg::Alive { epoch } => self.on_heartbeat_reply(from, epoch, cx),
            Msg::Resign { epoch } => self.on_resign(from, epoch, cx),
            _ => panic!("unexpected message {msg} at {}", cx.me()),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Beat => self.send_heartbeat(cx),
            Timer::Silence => {
                let Some(primary) = self.assignment.primary else { return };
                fire!(cx, SuspectPrimary, primary, waited = cx.config().detect);
                cx.suspect(primary);
                self.fail_over(cx);
            }
            Timer::Collect if self.replica_versions.is_empty() => self.request_replica_states(cx),
            Timer::Collect => self.choose_primary(cx),
            Timer::Write
            | Timer::Read
            | Timer::WriteAgain
            | Timer::ReadAgain
            | Timer::Spread
            | Timer::Ship
            | Timer::ShipAgain => panic!("the manager sets no such timer"),
        }
    }
}

impl Manager {
    pub fn start(saved: Option<PrimaryAssignment>, cx: &mut Cx<'_, Node>) -> Manager {
        let first = PrimaryAssignment { epoch: 1, primary: Some(NodeId::server(1)) };
        let mut manager =
            Manager { assignment: saved.unwrap_or(first), replica_versions: Vec::new() };
        cx.save(Durable::Manager(manager.assignment));
        match manager.assignment.primary {
            Some(_) => manager.monitor_primary(cx),
            None => manager.request_replica_states(cx),
        }
        manager
    }

    /// Handles a primary's report that it has lost its log.
    fn on_resign(&mut self, from: NodeId, epoch: u64, cx: &mut Cx<'_, Node>) {
        if self.assignment == (PrimaryAssignment { epoch, primary: Some(from) }) {
            cx.cancel_timer(Timer::Silence);
            cx.doubt(from);
            self.fail_over(cx);
        }
    }

    fn fail_over(&mut self, cx: &mut Cx<'_, Node>) {
        self.assignment.primary = None;
        if !cx.config().has(Flaw::SameEpoch) {
            self.assignment.epoch += 1;
        }
        cx.save(Durable::Manager(self.assignment));
        cx.cancel_timer(Timer::Beat);
        self.request_replica_states(cx);
    }

    /// Asks all replicas for their newest version. A replica that answers rejects older primaries from then on.
    fn request_replica_states(&mut self, cx: &mut Cx<'_, Node>) {
        self.replica_versions.clear();
        let epoch = self.assignment.epoch;
        fire!(cx, BeginEpoch, epoch);
        for replica in cx.all('n').to_vec() {
            cx.send(replica, Msg::Fence { epoch });
        }
        cx.set_timer(Timer::Collect, exactly(cx.config().heartbeat_interval()));
    }

    fn on_replica_state(
        &mut self,
        from: NodeId,
        epoch: u64,
        newest: Version,
        cx: &mut Cx<'_, Node>,
    ) {
        cx.trust(from);
        let is_new = !self.replica_versions.iter().any(|(replica, _)| *replica == from);
        if epoch != self.assignment.epoch || self.assignment.primary.is_some() || !is_new {
            return match self.assignment.primary {
                Some(primary) => fire!(cx, IgnoreLateState::AlreadyChosen, primary),
                None => fire!(cx, IgnoreLateState::Stale),
            };
        }

        self.replica_versions.push((from, newest));
        let has = self.replica_versions.len();
        let all = cx.all('n').len();
        fire!(cx, CompareStates, from, newest, has, all);
        if has == all || cx.config().has(Flaw::TakesTheFirst) {
            self.choose_primary(cx);
        }
    }

    /// Promotes the replica with the newest version.
    fn choose_primary(&mut self, cx: &mut Cx<'_, Node>) {
        // Ties go to the replica that answered first.
        let newest =
            self.replica_versions.iter().rev().max_by_key(|(_, version)| version.order_key());
        let Some(&(primary, version)) = newest else { return };
        self.assignment.primary = Some(primary);
        cx.save(Durable::Manager(self.assignment));
        cx.cancel_timer(Timer::Collect);
        fire!(cx, ChoosePrimary, primary, version, reports = self.replica_versions.len());
        self.monitor_primary(cx);
    }

    /// Starts monitoring the chosen primary.
    fn monitor_primary(&mut self, cx: &mut Cx<'_, Node>) {
        cx.set_timer(Timer::Silence, exactly(cx.config().detect));
        self.send_heartbeat(cx);
    }

    fn send_heartbeat(&mut self, cx: &mut Cx<'_, Node>) {
        let PrimaryAssignment { epoch, primary: Some(primary) } = self.assignment else { return };
        cx.send(primary, Msg::Lead { epoch });
        cx.set_timer(Timer::Beat, exactly(cx.config().heartbeat_interval()));
    }

    fn on_heartbeat_reply(&mut self, from: NodeId, epoch: u64, cx: &mut Cx<'_, Node>) {
        if self.assignment == (PrimaryAssignment { epoch, primary: Some(from) }) {
            cx.trust(from);
            cx.set_timer(Timer::Silence, exactly(cx.config().detect));
        }
    }
}
