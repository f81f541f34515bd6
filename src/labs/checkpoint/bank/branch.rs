//! A bank branch, which sends and receives money and records its part of a snapshot without pausing.

use std::rc::Rc;

use faultline_sim::{Cx, NodeId, Time, exactly};

use super::super::message::{Msg, Timer};
use super::super::node::{Durable, Node};
use super::super::rules::Rule;
use super::super::variants::Flaw;
use super::channel::{Channel, UNACKNOWLEDGED_MAX};
use super::{ChannelMsg, INITIAL_BALANCE, SnapshotId};

/// The branch that initiates snapshots and rollbacks.
pub const INITIATOR: NodeId = NodeId::new('b', 1);

/// Maximum amount of one transfer.
const TRANSFER_MAX: u64 = 30;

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
    /// The latest snapshot that all branches have saved. Only b1 tracks this and `last_started`, the latest snapshot
    /// that it started.
    pub last_complete: SnapshotId,
    last_started: SnapshotId,
}

/// Branch state that is lost in a crash.
#[derive(Clone, Debug, PartialEq)]
pub struct VolatileState {
    pub balance: u64,
    /// One channel per branch. The entry for this branch itself is unused.
    channels: Vec<Channel>,
    pub recording: Option<Recording>,
    /// The branches that have yet to save the current snapshot. Only b1 tracks this.
    pending_branches: Vec<NodeId>,
}

/// A snapshot in progress: the balance is saved, and the money in transit is still being recorded.
#[derive(Clone, Debug, PartialEq)]
pub struct Recording {
    pub snapshot: LocalSnapshot,
    /// The branches whose marker has not arrived yet.
    awaited_markers: Vec<NodeId>,
}

/// The event of a branch's latest step, reported to the observer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BranchEvent {
    Other,
    /// All branches have saved this snapshot.
    Complete(SnapshotId),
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
            let share = LocalSnapshot { id: 0, balance: INITIAL_BALANCE, in_transit: Vec::new() };
            *branch.durable_mut() = BranchDurable {
                epoch: 1,
                snapshots: vec![share],
                last_complete: 0,
                last_started: 0,
            };
            branch.save(cx);
            branch.resume_from(0, cx);
        } else if branch.durable.snapshots.is_empty() {
            cx.suspect(cx.me());
            cx.fire(Rule::NothingLeft, || "its disk is empty".into());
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

    fn save(&self, cx: &mut Cx<'_, Node>) {
        cx.save(Durable::Branch(self.durable.clone()));
    }

    /// Restores the balance from snapshot `cut`, counting money in transit as delivered. Returns `false` if that
    /// snapshot is not on disk.
    fn resume_from(&mut self, cut: SnapshotId, cx: &mut Cx<'_, Node>) -> bool {
        let share = self.durable.snapshots.iter().find(|share| share.id == cut);
        let Some(money) = share.map(LocalSnapshot::total) else { return false };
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
        let live = self.volatile.as_mut().expect("only a branch with a balance sends messages");
        let number = live.channels[branch_index(to)].enqueue(payload);
        cx.send(to, Msg::Sequenced { epoch, number, payload });
    }

    /// Resends unacknowledged messages. A branch that has lost its balance repeats its request for a rollback instead.
    pub fn resend(&mut self, cx: &mut Cx<'_, Node>) {
        self.last_event = BranchEvent::Other;
        cx.set_timer(Timer::Resend, exactly(cx.config().resend_interval()));
        let epoch = self.durable.epoch;
        let Some(live) = &self.volatile else {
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
                live.channels[branch_index(to)]
                    .unacknowledged
                    .iter()
                    .map(move |it| (to, it.0, it.1))
            })
            .collect();
        if !open.is_empty() {
            cx.fire(Rule::SendAgain, || format!("unacknowledged messages: {}", open.len()));
        }
        for (to, number, payload) in open {
            cx.send(to, Msg::Sequenced { epoch, number, payload });
        }
    }

    pub fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        self.last_event = BranchEvent::Other;
        match msg {
            Msg::Sequenced { epoch, number: 1, payload: ChannelMsg::GoBack(cut) }
                if epoch > self.durable.epoch =>
            {
                self.roll_back(from, epoch, cut, cx);
            }
            Msg::Sequenced { epoch, number, payload } if epoch == self.durable.epoch => {
                self.on_sequenced(from, number, payload, cx);
            }
            Msg::Ack { epoch, number } if epoch == self.durable.epoch => {
                if let Some(live) = &mut self.volatile {
                    live.channels[branch_index(from)].acknowledge(number);
                }
                cx.fire(Rule::LetterIsHeard, || format!("{from} has received message {number}"));
            }
            Msg::Help { epoch } if epoch == self.durable.epoch && self.volatile.is_some() => {
                self.roll_back_all(cx);
            }
            Msg::Sequenced { epoch, .. } | Msg::Ack { epoch, .. } | Msg::Help { epoch } => {
                let own = self.durable.epoch;
                cx.fire(Rule::IgnoreEpoch, || {
                    format!("it is from epoch {epoch}, and this is epoch {own}")
                });
            }
            Msg::Result(_) => panic!("results are never sent to a branch"),
        }
    }

    fn on_sequenced(
        &mut self,
        from: NodeId,
        number: u64,
        payload: ChannelMsg,
        cx: &mut Cx<'_, Node>,
    ) {
        let epoch = self.durable.epoch;
        let Some(live) = &mut self.volatile else {
            return cx.fire(Rule::IgnoreEpoch, || "this branch does not know its balance".into());
        };
        let channel = &mut live.channels[branch_index(from)];
        let ready = channel.receive(number, payload);
        let received = channel.received;
        cx.send(from, Msg::Ack { epoch, number: received });
        if ready.is_empty() {
            cx.fire(Rule::NotInOrder, || match number > received {
                true => format!("a message before no. {number} is missing"),
                false => format!("message {number} is a duplicate"),
            });
        }
        for payload in ready {
            match payload {
                ChannelMsg::Money(money) => self.on_money(from, money, cx),
                ChannelMsg::Marker { cut, last } => self.on_marker(from, cut, last, cx),
                ChannelMsg::Saved(cut) => self.on_saved(from, cut, cx),
                ChannelMsg::GoBack(_) => panic!(
                    "a rollback is always the first message of an \
                                                 epoch"
                ),
            }
        }
    }

    // ---- Transfers ----

    /// Transfers a random amount to a random other branch.
    pub fn transfer(&mut self, cx: &mut Cx<'_, Node>) {
        self.last_event = BranchEvent::Other;
        cx.set_timer(Timer::Transfer, exactly(cx.config().transfer));
        let Some(money) = self.volatile.as_ref().map(|live| live.balance) else { return };
        let others = cx.peers().to_vec();
        let to = others[cx.pick(others.len() as u64) as usize];
        let live = self.volatile.as_mut().expect("the balance was checked above");
        let open = live.channels[branch_index(to)].unacknowledged.len();
        if money == 0 || open >= UNACKNOWLEDGED_MAX {
            return cx.fire(Rule::KeepMoney, || match money {
                0 => "its balance is 0".into(),
                _ => format!("{to} has not acknowledged {open} messages"),
            });
        }
        let amount = 1 + cx.pick(money.min(TRANSFER_MAX));
        live.balance -= amount;
        cx.fire(Rule::GiveMoney, || format!("{to} gets {amount} of its {money}"));
        self.send_reliably(to, ChannelMsg::Money(amount), cx);
    }

    fn on_money(&mut self, from: NodeId, money: u64, cx: &mut Cx<'_, Node>) {
        let live = self.volatile.as_mut().expect("only a branch with a balance processes messages");
        live.balance += money;
        let now = live.balance;
        let cut =
            live.recording.as_mut().filter(|recording| recording.awaited_markers.contains(&from));
        match cut {
            Some(recording) if !cx.config().has(Flaw::ForgetsMessages) => {
                recording.snapshot.in_transit.push((from, money));
                let cut = recording.snapshot.id;
                cx.fire(Rule::NoteUnderWay, || {
                    format!("{money} from {from} were in transit during snapshot {cut}")
                });
            }
            Some(_) | None => {
                cx.fire(Rule::GetMoney, || {
                    format!("{from} sent {money}; the balance is now {now}")
                });
            }
        }
    }

    // ---- Snapshots ----

    /// Starts a snapshot, on the timer or on command, unless the previous one is incomplete.
    pub fn begin_snapshot(&mut self, cx: &mut Cx<'_, Node>) {
        self.last_event = BranchEvent::Other;
        cx.set_timer(Timer::Save, exactly(cx.config().interval));
        let others = cx.peers().to_vec();
        let Some(live) = self.volatile.as_mut().filter(|live| live.pending_branches.is_empty())
        else {
            return cx.fire(Rule::NotRunning, || "the last snapshot is not complete yet".into());
        };
        live.pending_branches = [vec![INITIATOR], others].concat();
        let (cut, last) = (self.durable.last_started + 1, self.durable.last_complete);
        self.durable_mut().last_started = cut;
        cx.fire(Rule::BeginCut, || format!("a new snapshot is due, no. {cut}"));
        self.record_local_snapshot(cut, last, None, cx);
    }

    /// Records the balance and sends markers. Money that arrives on a channel before its marker counts as in transit.
    fn record_local_snapshot(
        &mut self,
        cut: SnapshotId,
        last: SnapshotId,
        first: Option<NodeId>,
        cx: &mut Cx<'_, Node>,
    ) {
        let live = self.volatile.as_mut().expect("only a branch with a balance records a snapshot");
        let money = live.balance;
        let others = cx.peers().to_vec();
        let alone = cx.config().has(Flaw::SavesAlone);
        let open = others.iter().copied().filter(|it| Some(*it) != first && !alone).collect();
        let share = LocalSnapshot { id: cut, balance: money, in_transit: Vec::new() };
        live.recording = Some(Recording { snapshot: share, awaited_markers: open });
        self.durable_mut().snapshots.retain(|share| share.id >= last);
        self.save(cx);
        cx.fire(Rule::SaveBalance, || format!("its balance is {money} at this moment"));
        if !alone || cx.me() == INITIATOR {
            for to in others {
                self.send_reliably(to, ChannelMsg::Marker { cut, last }, cx);
            }
        }
        self.finish_local_snapshot(cx);
    }

    fn on_marker(
        &mut self,
        from: NodeId,
        cut: SnapshotId,
        last: SnapshotId,
        cx: &mut Cx<'_, Node>,
    ) {
        let live = self.volatile.as_mut().expect("only a branch with a balance processes messages");
        match live.recording.as_mut().filter(|recording| recording.snapshot.id == cut) {
            Some(recording) => {
                recording.awaited_markers.retain(|open| *open != from);
                cx.fire(Rule::CloseChannel, || {
                    format!("messages that {from} sends from now on are not part of snapshot {cut}")
                });
                self.finish_local_snapshot(cx);
            }
            None => self.record_local_snapshot(cut, last, Some(from), cx),
        }
    }

    /// Saves this branch's part of the snapshot once a marker has arrived on every channel.
    fn finish_local_snapshot(&mut self, cx: &mut Cx<'_, Node>) {
        let live = self.volatile.as_mut().expect("only a branch with a balance records a snapshot");
        let Some(Recording { snapshot: share, .. }) =
            live.recording.take_if(|it| it.awaited_markers.is_empty())
        else {
            return;
        };
        let (cut, all) = (share.id, share.total());
        self.durable_mut().snapshots.push(share);
        self.save(cx);
        cx.fire(Rule::EndShare, || {
            format!("all markers have arrived; its part of snapshot {cut} is {all}")
        });
        match cx.me() == INITIATOR {
            true => self.on_saved(INITIATOR, cut, cx),
            false => self.send_reliably(INITIATOR, ChannelMsg::Saved(cut), cx),
        }
    }

    fn on_saved(&mut self, from: NodeId, cut: SnapshotId, cx: &mut Cx<'_, Node>) {
        let live = self.volatile.as_mut().expect("only a branch with a balance processes messages");
        live.pending_branches.retain(|missing| *missing != from);
        let left = live.pending_branches.len();
        if left > 0 {
            return cx.fire(Rule::ShareIsSaved, || format!("{left} of them have not saved it yet"));
        }
        self.durable_mut().last_complete = cut;
        self.save(cx);
        self.last_event = BranchEvent::Complete(cut);
        cx.fire(Rule::CutIsComplete, || format!("all branches have saved snapshot {cut}"));
    }

    // ---- Rollback ----

    fn request_rollback(&mut self, cx: &mut Cx<'_, Node>) {
        let epoch = self.durable.epoch;
        cx.fire(Rule::AskToGoBack, || "its balance was only in memory".into());
        cx.send(INITIATOR, Msg::Help { epoch });
    }

    /// Starts a new epoch and rolls all branches back to the latest complete snapshot.
    fn roll_back_all(&mut self, cx: &mut Cx<'_, Node>) {
        let cut = self.durable.last_complete;
        let durable = self.durable_mut();
        durable.epoch += 1;
        durable.snapshots.retain(|share| share.id <= cut);
        let epoch = durable.epoch;
        self.save(cx);
        self.resume_from(cut, cx);
        self.last_event = BranchEvent::RolledBack(cut);
        cx.trust(cx.me());
        cx.fire(Rule::TakeAllBack, || {
            format!("a branch has lost its balance; epoch {epoch} starts from snapshot {cut}")
        });
        for to in cx.peers().to_vec() {
            self.send_reliably(to, ChannelMsg::GoBack(cut), cx);
        }
    }

    fn roll_back(&mut self, from: NodeId, epoch: u64, cut: SnapshotId, cx: &mut Cx<'_, Node>) {
        if !self.resume_from(cut, cx) {
            return cx.fire(Rule::NothingLeft, || {
                format!("there is no part of snapshot {cut} on its disk")
            });
        }
        let durable = self.durable_mut();
        durable.epoch = epoch;
        durable.snapshots.retain(|share| share.id <= cut);
        self.save(cx);
        let live = self.volatile.as_mut().expect("the rollback has restored the balance");
        live.channels[branch_index(from)].receive(1, ChannelMsg::GoBack(cut));
        let money = live.balance;
        cx.trust(cx.me());
        cx.send(from, Msg::Ack { epoch, number: 1 });
        cx.fire(Rule::GoBack, || {
            format!("its balance in snapshot {cut} was {money}, with the money in transit")
        });
    }
}
