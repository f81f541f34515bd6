//! A replica, which stores writes and answers reads. In primary mode, one replica accepts all writes and ships its log
//! to the others.

use std::collections::VecDeque;

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Time, exactly};

use super::log::{Log, Version};
use super::message::{MANAGER, Msg, RequestId, Timer};
use super::node::{Durable, Node};
use super::rules::reasons;
use super::variants::Flaw;

/// Replica state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ReplicaDurable {
    /// The newest epoch that the replica has seen. It rejects messages from primaries of older epochs.
    pub epoch: u64,
    pub log: Log,
}

#[derive(Clone, Debug)]
pub struct Replica {
    pub durable: ReplicaDurable,
    /// Present while this replica is the primary.
    pub primary_state: Option<PrimaryState>,
    /// Whether the replica started after time zero. All disks are empty at time zero, but an empty disk after a restart
    /// means that data was lost.
    has_restarted: bool,
}

/// Volatile state of a primary.
#[derive(Clone, Debug)]
pub struct PrimaryState {
    /// For each replica, the number of writes that the replica has acknowledged (`None` before its first
    /// acknowledgement), and the number of times that the log has been resent since the replica's last acknowledgement.
    pub replica_progress: Vec<(Option<u64>, u64)>,
    /// Writes held back by the replication lag, as pairs of shipping time and last write number.
    delayed_writes: VecDeque<(Time, u64)>,
    /// Sequence number of the last write sent to the other replicas.
    last_shipped: u64,
    /// Number of the last write that the replicas should have acknowledged by now.
    expected_acked: u64,
    /// Number of writes confirmed to clients.
    pub confirmed_writes: u64,
    /// The latest request of each client, kept to detect retries.
    latest_client_writes: Vec<PendingWrite>,
}

#[derive(Clone, Copy, Debug)]
struct PendingWrite {
    client: NodeId,
    request: RequestId,
    version: Version,
    is_answered: bool,
}

/// Number of unanswered resends after which a replica is suspected.
const MAX_UNANSWERED_RESENDS: u64 = 4;

impl NodeRole<Node> for Replica {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Read(request) => self.on_read(from, request, cx),
            Msg::Put(version) => self.on_put(from, version, cx),
            Msg::Write { request, count } => self.on_write(from, request, count, cx),
            Msg::Log { epoch, log } => self.on_log(from, epoch, log, cx),
            Msg::Ack { epoch, number } => self.on_ack(from, epoch, number, cx),
            Msg::Fence { epoch } => self.on_fence(epoch, cx),
            Msg::Lead { epoch } => self.on_manager_heartbeat(epoch, cx),
            Msg::Written { .. }
            | Msg::Has(_)
            | Msg::Value { .. }
            | Msg::State { .. }
            | Msg::Alive { .. }
            | Msg::Resign { .. } => panic!("this is never sent to a replica"),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Ship => self.ship_due_writes(cx),
            Timer::ShipAgain => self.resend_log(cx),
            _ => panic!("unexpected timer {timer} at {}", cx.me()),
        }
    }
}

impl Replica {
    pub fn start(durable: ReplicaDurable, cx: &Cx<'_, Node>) -> Replica {
        Replica { durable, primary_state: None, has_restarted: cx.now() > Time::ZERO }
    }

    fn save(&self, cx: &mut Cx<'_, Node>) {
        cx.save(Durable::Replica(self.durable.clone()));
    }

    // ---- All replicas ----

    fn on_read(&mut self, client: NodeId, request: RequestId, cx: &mut Cx<'_, Node>) {
        let version = self.durable.log.newest_version();
        fire!(cx, AnswerRead, version);
        cx.handle_request(request);
        cx.send(client, Msg::Value { request, version });
    }

    /// Stores a client's version if it is newer than the replica's own version. Used when there is no primary.
    fn on_put(&mut self, client: NodeId, version: Version, cx: &mut Cx<'_, Node>) {
        let own = self.durable.log.newest_version();
        let takes_ties = cx.config().has(Flaw::TakesTies) && version.number == own.number;
        if version.number > own.number || takes_ties {
            self.durable.log = Log::from_version(version);
            self.save(cx);
            fire!(cx, StoreWrite, version, own);
        } else {
            fire!(cx, KeepOwn, own, version);
        }

        cx.send(client, Msg::Has(self.durable.log.newest_version()));
    }

    // ---- Primary ----

    /// Handles the failover manager's heartbeat, which appoints this replica as the primary of `epoch`.
    fn on_manager_heartbeat(&mut self, epoch: u64, cx: &mut Cx<'_, Node>) {
        if epoch < self.durable.epoch {
            return self.refuse_old_epoch(epoch, cx);
        }

        // A replica always saves an epoch before it can be chosen as that epoch's primary. If this replica does not
        // know the epoch, it must therefore have lost its disk.
        if self.has_restarted && epoch > self.durable.epoch && !cx.config().has(Flaw::SameEpoch) {
            fire!(cx, Resign, epoch);
            return cx.send(MANAGER, Msg::Resign { epoch });
        }

        if self.primary_state.is_none() || epoch > self.durable.epoch {
            self.durable.epoch = epoch;
            if self.durable.log.newest_version().epoch < epoch {
                self.durable.log.begin_epoch(epoch);
            }
            self.save(cx);

            let has = self.durable.log.write_count();
            let replicas = usize::from(cx.config().replicas);
            self.primary_state = Some(PrimaryState {
                replica_progress: vec![(None, 0); replicas],
                delayed_writes: VecDeque::new(),
                last_shipped: has,
                expected_acked: has,
                confirmed_writes: 0,
                latest_client_writes: Vec::new(),
            });

            fire!(cx, TakeOver, epoch, length = has);
            self.ship_log(cx);
            cx.set_timer(Timer::ShipAgain, exactly(cx.config().heartbeat_interval()));
        }

        cx.send(MANAGER, Msg::Alive { epoch });
    }

    fn on_write(&mut self, client: NodeId, request: RequestId, count: u64, cx: &mut Cx<'_, Node>) {
        let Some(primary) = &mut self.primary_state else {
            return fire!(cx, NotPrimary);
        };
        if let Some(pending) =
            primary.latest_client_writes.iter().find(|pending| pending.request == request)
        {
            fire!(cx, WrittenAlready, version = pending.version);
            if pending.is_answered {
                cx.send(client, Msg::Written { request, version: pending.version });
            }
            return;
        }

        self.durable.log.append(count);
        let version = self.durable.log.newest_version();
        primary.latest_client_writes.retain(|pending| pending.client != client);
        primary.latest_client_writes.push(PendingWrite {
            client,
            request,
            version,
            is_answered: false,
        });

        let lag = cx.config().lag;
        if primary.delayed_writes.is_empty() {
            cx.set_timer(Timer::Ship, exactly(lag));
        }
        primary.delayed_writes.push_back((cx.now() + lag, version.number));
        fire!(cx, AppendWrites, writes = count, version);
        self.save(cx);
        self.confirm_replicated_writes(cx);
    }

    /// Ships the writes whose replication lag has elapsed.
    fn ship_due_writes(&mut self, cx: &mut Cx<'_, Node>) {
        let Some(primary) = &mut self.primary_state else { return };
        while let Some((due, number)) = primary.delayed_writes.front().copied()
            && due <= cx.now()
        {
            primary.delayed_writes.pop_front();
            primary.last_shipped = number;
        }

        if let Some((due, _)) = primary.delayed_writes.front() {
            cx.set_timer(Timer::Ship, exactly(due.since(cx.now())));
        }
        self.ship_log(cx);
    }

    /// Sends the log, up to the last shipped write, to all other replicas.
    fn ship_log(&mut self, cx: &mut Cx<'_, Node>) {
        let Some(primary) = &self.primary_state else { return };
        let epoch = self.durable.epoch;
        let sent = primary.last_shipped;
        fire!(cx, ShipLog, sent);
        cx.broadcast(Msg::Log { epoch, log: self.durable.log.truncated_to(sent) });
    }

    /// Resends the log to the replicas that have not acknowledged it.
    fn resend_log(&mut self, cx: &mut Cx<'_, Node>) {
        let Some(primary) = &mut self.primary_state else { return };
        let epoch = self.durable.epoch;
        let due = primary.expected_acked;
        let log = self.durable.log.truncated_to(primary.last_shipped);
        primary.expected_acked = primary.last_shipped;

        let mut behind = Vec::new();
        for &peer in cx.peers() {
            let (has, unanswered) = &mut primary.replica_progress[usize::from(peer.number()) - 1];
            if *has < Some(due) {
                *unanswered += 1;
                behind.push((peer, *unanswered));
            }
        }

        for &(peer, unanswered) in &behind {
            fire!(cx, ShipAgain, peer, due);
            if unanswered == MAX_UNANSWERED_RESENDS {
                fire!(cx, SuspectReplica, peer, resends = MAX_UNANSWERED_RESENDS);
                cx.suspect(peer);
            }
            cx.send(peer, Msg::Log { epoch, log: log.clone() });
        }

        cx.set_timer(Timer::ShipAgain, exactly(cx.config().heartbeat_interval()));
    }

    fn on_ack(&mut self, from: NodeId, epoch: u64, number: u64, cx: &mut Cx<'_, Node>) {
        if epoch > self.durable.epoch {
            self.adopt_epoch(epoch, cx);
            return self.save(cx);
        }
        let Some(primary) = self.primary_state.as_mut() else {
            return;
        };
        if epoch != self.durable.epoch {
            return;
        }

        cx.trust(from);
        let (has, unanswered) = &mut primary.replica_progress[usize::from(from.number()) - 1];
        *has = (*has).max(Some(number));
        *unanswered = 0;
        self.confirm_replicated_writes(cx);
    }

    /// Confirms every write that enough replicas have.
    fn confirm_replicated_writes(&mut self, cx: &mut Cx<'_, Node>) {
        let Some(primary) = &self.primary_state else { return };
        let needs = if cx.config().has(Flaw::ConfirmsEarly) {
            1
        } else {
            cx.config().effective_write_quorum()
        };

        let mut has: Vec<u64> =
            primary.replica_progress.iter().map(|(has, _)| has.unwrap_or_default()).collect();
        // The primary's own entry in `replica_progress` is never set, so add the length of its own log to the list.
        has.push(self.durable.log.write_count());
        has.sort_unstable_by(|a, b| b.cmp(a));

        let confirmed = has[needs - 1];
        let Some(primary) = &mut self.primary_state else { return };
        if confirmed <= primary.confirmed_writes {
            return;
        }

        primary.confirmed_writes = confirmed;
        let waiting = primary.latest_client_writes.iter_mut();
        for pending in waiting.filter(|it| !it.is_answered && it.version.number <= confirmed) {
            pending.is_answered = true;
            let PendingWrite { client, request, version, .. } = *pending;
            match needs {
                1 => fire!(cx, ConfirmWrites::Alone, version),
                _ => fire!(cx, ConfirmWrites::Replicated, version, needs),
            }
            cx.send(client, Msg::Written { request, version });
        }
    }

    // ---- Follower ----

    /// Adopts a newer epoch, and steps down if this replica is the primary.
    fn adopt_epoch(&mut self, epoch: u64, cx: &mut Cx<'_, Node>) {
        self.durable.epoch = epoch;
        if self.primary_state.take().is_some() {
            cx.cancel_timer(Timer::Ship);
            cx.cancel_timer(Timer::ShipAgain);
            fire!(cx, StepDown, epoch);
        }
    }

    fn refuse_old_epoch(&self, epoch: u64, cx: &mut Cx<'_, Node>) {
        fire!(cx, RefuseOldEpoch, epoch, newest = self.durable.epoch);
    }

    fn on_log(&mut self, from: NodeId, epoch: u64, log: Log, cx: &mut Cx<'_, Node>) {
        if epoch < self.durable.epoch {
            self.refuse_old_epoch(epoch, cx);
        } else {
            if epoch > self.durable.epoch {
                self.adopt_epoch(epoch, cx);
            }

            let own = self.durable.log.newest_version();
            let new = log.newest_version();
            let keeps_more = cx.config().has(Flaw::KeepsItsOwn) && own.number > new.number;
            if new.order_key() > own.order_key() && !keeps_more {
                let dropped = own.number - self.durable.log.common_prefix_len(&log);
                self.durable.log = log;
                match dropped {
                    0 => fire!(cx, TakeLog::Appended, own, new),
                    _ => fire!(cx, TakeLog::Diverged, new, dropped, from),
                }
            } else {
                fire!(cx, HasLog, own);
            }
            self.save(cx);
        }

        cx.send(
            from,
            Msg::Ack { epoch: self.durable.epoch, number: self.durable.log.write_count() },
        );
    }

    /// Adopts the failover manager's new epoch and reports this replica's newest version.
    fn on_fence(&mut self, epoch: u64, cx: &mut Cx<'_, Node>) {
        if epoch < self.durable.epoch {
            return self.refuse_old_epoch(epoch, cx);
        }

        if epoch > self.durable.epoch {
            self.adopt_epoch(epoch, cx);
            self.save(cx);
        }

        let newest = self.durable.log.newest_version();
        fire!(cx, TellState, newest, epoch);
        cx.send(MANAGER, Msg::State { epoch, newest });
    }
}
