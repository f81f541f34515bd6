//! A bank branch, which sends and receives money and records its part of a snapshot without pausing.

use std::rc::Rc;

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Time, exactly};

use super::channel::{Channel, MAX_UNACKNOWLEDGED_MESSAGES};
use super::{ChannelMsg, INITIAL_BALANCE, SnapshotId};
use crate::protocol::message::{Command, Msg, Timer};
use crate::protocol::node::{Durable, Node};
use crate::protocol::rules::reasons;
use crate::protocol::variants::Flaw;

/// The branch that initiates snapshots and rollbacks.
pub const INITIATOR: NodeId = NodeId::new('b', 1);

/// Maximum amount of one transfer.
const MAX_TRANSFER_AMOUNT: u64 = 30;

/// One branch's part of a snapshot.
#[derive(Clone, Debug, PartialEq)]
pub struct LocalSnapshot {
    pub id: SnapshotId,
    pub balance: u64,
    /// The transfers that were in transit to this branch, as pairs of sender and amount.
    pub in_transit: Vec<(NodeId, u64)>,
}

impl LocalSnapshot {
    /// Returns the balance after a rollback to this snapshot, including the money in transit.
    pub fn total(&self) -> u64 {
        self.balance + self.in_transit.iter().map(|(_, money)| money).sum::<u64>()
    }
}

/// Branch state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct BranchDurable {
    pub epoch: u64,
    /// This branch's parts of the snapshots that may still be needed, oldest first.
    pub snapshots: Vec<LocalSnapshot>,
    /// Id of the latest snapshot that all branches have saved. Only the initiator, b1, tracks this.
    pub last_complete_snapshot: SnapshotId,
    last_started_snapshot: SnapshotId,
}

/// Branch state that is lost in a crash.
#[derive(Clone, Debug, PartialEq)]
pub struct VolatileState {
    pub balance: u64,
    /// One channel per branch. The entry for this branch itself is unused.
    channels: Vec<Channel>,
    pub recording: Option<SnapshotInProgress>,
    /// The branches that have yet to save the current snapshot. Only the initiator, b1, tracks this.
    pending_branches: Vec<NodeId>,
}

/// A snapshot in progress: the balance is saved, and the money in transit is still being recorded.
#[derive(Clone, Debug, PartialEq)]
pub struct SnapshotInProgress {
    pub snapshot: LocalSnapshot,
    /// The branches whose snapshot marker has not arrived yet. Money that arrives from these branches is recorded as in
    /// transit.
    awaited_markers: Vec<NodeId>,
}

/// The event of a branch's latest step, reported to the observer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BranchEvent {
    Other,
    /// All branches have saved this snapshot.
    SnapshotComplete(SnapshotId),
    /// The branch has started a rollback of all branches to this snapshot.
    RolledBack(SnapshotId),
}

#[derive(Clone, Debug)]
pub struct Branch {
    pub durable: Rc<BranchDurable>,
    /// `None` from a crash until the branch has rolled back to a snapshot.
    pub volatile: Option<VolatileState>,
    pub last_event: BranchEvent,
}

fn branch_index(branch: NodeId) -> usize {
    usize::from(branch.number()) - 1
}

impl NodeRole<Node> for Branch {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        self.last_event = BranchEvent::Other;
        match msg {
            Msg::Sequenced { epoch, number: 1, payload: ChannelMsg::RollBack(snapshot_id) }
                if epoch > self.durable.epoch =>
            {
                self.roll_back(from, epoch, snapshot_id, cx);
            }
            Msg::Sequenced { epoch, number, payload } if epoch == self.durable.epoch => {
                self.on_sequenced_message(from, number, payload, cx);
            }
            Msg::Ack { epoch, number } if epoch == self.durable.epoch => {
                if let Some(state) = &mut self.volatile {
                    state.channels[branch_index(from)].acknowledge(number);
                }
                fire!(cx, LetterIsHeard, from, number);
            }
            Msg::Help { epoch } if epoch == self.durable.epoch && self.volatile.is_some() => {
                self.roll_back_all(cx);
            }
            Msg::Sequenced { epoch, .. } | Msg::Ack { epoch, .. } | Msg::Help { epoch } => {
                fire!(cx, IgnoreEpoch::OtherEpoch, epoch, own = self.durable.epoch);
            }
            Msg::Result(_) => panic!("results are never sent to a branch"),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Save => self.begin_snapshot(cx),
            Timer::Transfer => self.transfer_random_amount(cx),
            Timer::Resend => self.resend_unacknowledged(cx),
            _ => panic!("unexpected timer {timer} at {}", cx.me()),
        }
    }

    fn on_command(&mut self, _: Command, cx: &mut Cx<'_, Node>) {
        self.begin_snapshot(cx);
    }

    fn has_active_fault(&self) -> bool {
        self.volatile.is_none()
    }
}

impl Branch {
    pub fn start(saved: Option<Rc<BranchDurable>>, cx: &mut Cx<'_, Node>) -> Branch {
        let durable = saved.unwrap_or_default();
        let mut branch = Branch { durable, volatile: None, last_event: BranchEvent::Other };
        cx.set_timer(Timer::Transfer, exactly(cx.config().transfer));
        cx.set_timer(Timer::Resend, exactly(cx.config().resend_interval()));
        if cx.me() == INITIATOR {
            cx.set_timer(Timer::Save, exactly(cx.config().interval));
        }

        if cx.now() == Time::ZERO {
            let snapshot =
                LocalSnapshot { id: 0, balance: INITIAL_BALANCE, in_transit: Vec::new() };
            *branch.durable_mut() = BranchDurable {
                epoch: 1,
                snapshots: vec![snapshot],
                last_complete_snapshot: 0,
                last_started_snapshot: 0,
            };

            branch.persist(cx);
            branch.restore_snapshot(0, cx);
        } else if branch.durable.snapshots.is_empty() {
            cx.suspect(cx.me());
            fire!(cx, NothingLeft::EmptyDisk);
        } else if cx.me() == INITIATOR {
            branch.roll_back_all(cx);
        } else {
            cx.suspect(cx.me());
            branch.request_rollback(cx);
        }
        branch
    }

    fn durable_mut(&mut self) -> &mut BranchDurable {
        Rc::make_mut(&mut self.durable)
    }

    fn persist(&self, cx: &mut Cx<'_, Node>) {
        cx.save(Durable::Branch(self.durable.clone()));
    }

    /// Restores the balance from the given snapshot, counting money in transit as delivered. Returns `false` if that
    /// snapshot is not on disk.
    fn restore_snapshot(&mut self, snapshot_id: SnapshotId, cx: &mut Cx<'_, Node>) -> bool {
        let snapshot = self.durable.snapshots.iter().find(|snapshot| snapshot.id == snapshot_id);
        let Some(money) = snapshot.map(LocalSnapshot::total) else { return false };

        let channels = vec![Channel::default(); cx.config().branches.into()];
        self.volatile = Some(VolatileState {
            balance: money,
            channels,
            recording: None,
            pending_branches: Vec::new(),
        });
        true
    }

    // ---- Channels ----

    fn send_reliably(&mut self, to: NodeId, payload: ChannelMsg, cx: &mut Cx<'_, Node>) {
        let epoch = self.durable.epoch;
        let state = self.volatile.as_mut().expect("only a branch with a balance sends messages");
        let number = state.channels[branch_index(to)].enqueue(payload);
        cx.send(to, Msg::Sequenced { epoch, number, payload });
    }

    /// Resends unacknowledged messages. A branch that has lost its balance repeats its request for a rollback instead.
    fn resend_unacknowledged(&mut self, cx: &mut Cx<'_, Node>) {
        self.last_event = BranchEvent::Other;
        cx.set_timer(Timer::Resend, exactly(cx.config().resend_interval()));
        let epoch = self.durable.epoch;
        let Some(state) = &self.volatile else {
            if cx.me() != INITIATOR && !self.durable.snapshots.is_empty() {
                self.request_rollback(cx);
            }
            return;
        };

        let open: Vec<(NodeId, u64, ChannelMsg)> = cx
            .peers()
            .to_vec()
            .into_iter()
            .flat_map(|to| {
                state.channels[branch_index(to)]
                    .unacknowledged
                    .iter()
                    .map(move |it| (to, it.0, it.1))
            })
            .collect();

        if !open.is_empty() {
            fire!(cx, SendAgain, unacknowledged = open.len());
        }
        for (to, number, payload) in open {
            cx.send(to, Msg::Sequenced { epoch, number, payload });
        }
    }

    fn on_sequenced_message(
        &mut self,
        from: NodeId,
        number: u64,
        payload: ChannelMsg,
        cx: &mut Cx<'_, Node>,
    ) {
        let epoch = self.durable.epoch;
        let Some(state) = &mut self.volatile else {
            return fire!(cx, IgnoreEpoch::NoBalance);
        };

        let channel = &mut state.channels[branch_index(from)];
        let ready = channel.receive(number, payload);
        let received = channel.delivered_count;
        cx.send(from, Msg::Ack { epoch, number: received });
        if ready.is_empty() {
            if number > received {
                fire!(cx, NotInOrder::Gap, number)
            } else {
                fire!(cx, NotInOrder::Duplicate, number)
            }
        }

        for payload in ready {
            match payload {
                ChannelMsg::Money(money) => self.on_money(from, money, cx),
                ChannelMsg::Marker { snapshot_id, last_complete: last } => {
                    self.on_marker(from, snapshot_id, last, cx)
                }
                ChannelMsg::Saved(snapshot_id) => self.on_snapshot_saved(from, snapshot_id, cx),
                ChannelMsg::RollBack(_) => panic!(
                    "a rollback is always the first message of an \
                                                 epoch"
                ),
            }
        }
    }

    // ---- Transfers ----

    /// Transfers a random amount to a random other branch.
    fn transfer_random_amount(&mut self, cx: &mut Cx<'_, Node>) {
        self.last_event = BranchEvent::Other;
        cx.set_timer(Timer::Transfer, exactly(cx.config().transfer));
        let Some(money) = self.volatile.as_ref().map(|state| state.balance) else { return };

        let others = cx.peers().to_vec();
        let to = others[cx.pick(others.len() as u64) as usize];
        let state = self.volatile.as_mut().expect("the balance was checked above");
        let open = state.channels[branch_index(to)].unacknowledged.len();
        if money == 0 || open >= MAX_UNACKNOWLEDGED_MESSAGES {
            return match money {
                0 => fire!(cx, KeepMoney::Empty),
                _ => fire!(cx, KeepMoney::ChannelFull, to, unacknowledged = open),
            };
        }

        let amount = 1 + cx.pick(money.min(MAX_TRANSFER_AMOUNT));
        state.balance -= amount;
        fire!(cx, GiveMoney, to, amount, money);
        self.send_reliably(to, ChannelMsg::Money(amount), cx);
    }

    fn on_money(&mut self, from: NodeId, money: u64, cx: &mut Cx<'_, Node>) {
        let state =
            self.volatile.as_mut().expect("only a branch with a balance processes messages");
        state.balance += money;

        let active_recording =
            state.recording.as_mut().filter(|recording| recording.awaited_markers.contains(&from));
        match active_recording {
            Some(recording) if !cx.config().has(Flaw::ForgetsMessages) => {
                recording.snapshot.in_transit.push((from, money));
                fire!(cx, NoteUnderWay, money, from, snapshot_id = recording.snapshot.id);
            }
            Some(_) | None => {
                fire!(cx, GetMoney, from, money, balance = state.balance);
            }
        }
    }

    // ---- Snapshots ----

    /// Starts a snapshot, unless the previous snapshot is still incomplete. Both the timer and the `save` command call
    /// this method.
    fn begin_snapshot(&mut self, cx: &mut Cx<'_, Node>) {
        self.last_event = BranchEvent::Other;
        cx.set_timer(Timer::Save, exactly(cx.config().interval));
        let others = cx.peers().to_vec();
        let Some(state) = self.volatile.as_mut().filter(|state| state.pending_branches.is_empty())
        else {
            return fire!(cx, NotRunning::SnapshotPending);
        };

        state.pending_branches = [vec![INITIATOR], others].concat();
        let snapshot_id = self.durable.last_started_snapshot + 1;
        let last = self.durable.last_complete_snapshot;
        self.durable_mut().last_started_snapshot = snapshot_id;
        fire!(cx, BeginCut, snapshot_id);
        self.record_local_snapshot(snapshot_id, last, None, cx);
    }

    /// Records this branch's balance and sends a snapshot marker to every other branch. Money that arrives on a channel
    /// before the sender's marker is recorded as in transit.
    fn record_local_snapshot(
        &mut self,
        snapshot_id: SnapshotId,
        last: SnapshotId,
        first: Option<NodeId>,
        cx: &mut Cx<'_, Node>,
    ) {
        let state =
            self.volatile.as_mut().expect("only a branch with a balance records a snapshot");
        let money = state.balance;
        let others = cx.peers().to_vec();
        let alone = cx.config().has(Flaw::SavesAlone);
        let awaited_markers =
            others.iter().copied().filter(|it| Some(*it) != first && !alone).collect();
        let snapshot = LocalSnapshot { id: snapshot_id, balance: money, in_transit: Vec::new() };

        state.recording = Some(SnapshotInProgress { snapshot, awaited_markers });
        self.durable_mut().snapshots.retain(|snapshot| snapshot.id >= last);
        self.persist(cx);
        fire!(cx, SaveBalance, money);
        if !alone || cx.me() == INITIATOR {
            for to in others {
                self.send_reliably(to, ChannelMsg::Marker { snapshot_id, last_complete: last }, cx);
            }
        }

        self.finish_local_snapshot(cx);
    }

    fn on_marker(
        &mut self,
        from: NodeId,
        snapshot_id: SnapshotId,
        last: SnapshotId,
        cx: &mut Cx<'_, Node>,
    ) {
        let state =
            self.volatile.as_mut().expect("only a branch with a balance processes messages");
        match state.recording.as_mut().filter(|recording| recording.snapshot.id == snapshot_id) {
            Some(recording) => {
                recording.awaited_markers.retain(|open| *open != from);
                fire!(cx, CloseChannel, from, snapshot_id);
                self.finish_local_snapshot(cx);
            }
            None => self.record_local_snapshot(snapshot_id, last, Some(from), cx),
        }
    }

    /// Saves this branch's part of the snapshot, once the snapshot markers of all other branches have arrived.
    fn finish_local_snapshot(&mut self, cx: &mut Cx<'_, Node>) {
        let state =
            self.volatile.as_mut().expect("only a branch with a balance records a snapshot");
        let Some(SnapshotInProgress { snapshot, .. }) =
            state.recording.take_if(|it| it.awaited_markers.is_empty())
        else {
            return;
        };

        let snapshot_id = snapshot.id;
        let all = snapshot.total();
        self.durable_mut().snapshots.push(snapshot);
        self.persist(cx);
        fire!(cx, EndShare, snapshot_id, total = all);

        if cx.me() == INITIATOR {
            self.on_snapshot_saved(INITIATOR, snapshot_id, cx)
        } else {
            self.send_reliably(INITIATOR, ChannelMsg::Saved(snapshot_id), cx)
        }
    }

    fn on_snapshot_saved(&mut self, from: NodeId, snapshot_id: SnapshotId, cx: &mut Cx<'_, Node>) {
        let state =
            self.volatile.as_mut().expect("only a branch with a balance processes messages");
        state.pending_branches.retain(|missing| *missing != from);

        let left = state.pending_branches.len();
        if left > 0 {
            return fire!(cx, ShareIsSaved, left);
        }

        self.durable_mut().last_complete_snapshot = snapshot_id;
        self.persist(cx);
        self.last_event = BranchEvent::SnapshotComplete(snapshot_id);
        fire!(cx, CutIsComplete, snapshot_id);
    }

    // ---- Rollback ----

    fn request_rollback(&mut self, cx: &mut Cx<'_, Node>) {
        let epoch = self.durable.epoch;
        fire!(cx, AskToGoBack);
        cx.send(INITIATOR, Msg::Help { epoch });
    }

    /// Starts a new epoch and rolls all branches back to the latest complete snapshot.
    fn roll_back_all(&mut self, cx: &mut Cx<'_, Node>) {
        let snapshot_id = self.durable.last_complete_snapshot;
        let durable = self.durable_mut();
        durable.epoch += 1;
        durable.snapshots.retain(|snapshot| snapshot.id <= snapshot_id);

        let epoch = durable.epoch;
        self.persist(cx);
        self.restore_snapshot(snapshot_id, cx);
        self.last_event = BranchEvent::RolledBack(snapshot_id);
        cx.trust(cx.me());
        fire!(cx, TakeAllBack, epoch, snapshot_id);

        for to in cx.peers().to_vec() {
            self.send_reliably(to, ChannelMsg::RollBack(snapshot_id), cx);
        }
    }

    fn roll_back(
        &mut self,
        from: NodeId,
        epoch: u64,
        snapshot_id: SnapshotId,
        cx: &mut Cx<'_, Node>,
    ) {
        if !self.restore_snapshot(snapshot_id, cx) {
            return fire!(cx, NothingLeft::MissingSnapshot, snapshot_id);
        }

        let durable = self.durable_mut();
        durable.epoch = epoch;
        durable.snapshots.retain(|snapshot| snapshot.id <= snapshot_id);
        self.persist(cx);

        let state = self.volatile.as_mut().expect("the rollback has restored the balance");
        state.channels[branch_index(from)].receive(1, ChannelMsg::RollBack(snapshot_id));
        let money = state.balance;
        cx.trust(cx.me());
        cx.send(from, Msg::Ack { epoch, number: 1 });
        fire!(cx, GoBack, snapshot_id, money);
    }
}
