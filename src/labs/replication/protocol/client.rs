//! A client, which sends its users' writes in batches, one batch at a time, and performs quorum reads.

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Span, exactly};

use super::config::{Config, RETRIES_MAX};
use super::log::Version;
use super::message::{Command, Msg, ReplicaList, RequestId, Timer};
use super::node::{Durable, Node};
use super::rules::reasons;
use super::variants::Flaw;

/// Client state that survives a crash.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct ClientDurable {
    /// The newest version that the client has written or read. If session guarantees are on, the client rejects older
    /// read results.
    pub newest_seen: Version,
    /// The client's newest confirmed write.
    pub last_written: Version,
}

#[derive(Clone, Debug)]
pub struct Client {
    pub durable: ClientDurable,
    /// Number of user writes that have not been sent yet.
    queued_writes: u64,
    pub latest_write: Option<WriteAttempt>,
    pub latest_read: Option<ReadAttempt>,
    /// The replica that last confirmed a write, which is presumably the primary.
    presumed_primary: NodeId,
    /// The highest write number that the client has seen.
    highest_write_number: u64,
    /// Whether the latest write has yet to be sent to the replicas outside its quorum.
    is_propagation_pending: bool,
    /// Number of random values drawn so far from the stream that selects replicas for the users' requests.
    rng_position: u64,
}

/// A batch of writes that the client has sent, with the acknowledgements received so far.
#[derive(Clone, Debug)]
pub struct WriteAttempt {
    request: RequestId,
    pub write_count: u64,
    /// The version that the batch creates. If there is a primary, the primary assigns the version.
    pub version: Version,
    /// The replicas that were asked first, if there is no primary.
    asked: Vec<NodeId>,
    /// The replicas that have acknowledged this batch.
    pub acked_by: Vec<NodeId>,
    pub is_confirmed: bool,
    /// Number of retries so far.
    retries: u64,
}

/// A quorum read that the client has started, with the answers received so far.
#[derive(Clone, Debug)]
pub struct ReadAttempt {
    request: RequestId,
    /// Number of answers required.
    required_answers: usize,
    asked: Vec<NodeId>,
    pub answers: Vec<(NodeId, Version)>,
    /// The newest version among the answers, once the read is complete.
    pub result: Option<Version>,
    /// During a read repair, the version being written back and the replicas known to have it.
    read_repair: Option<(Version, Vec<NodeId>)>,
    retries: u64,
}

impl NodeRole<Node> for Box<Client> {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Has(version) => self.on_put_ack(from, version, cx),
            Msg::Written { request, version } => {
                self.on_primary_confirmation(from, request, version, cx)
            }
            Msg::Value { request, version } => self.on_read_reply(from, request, version, cx),
            _ => panic!("unexpected message {msg} at {}", cx.me()),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Write => {
                cx.set_timer(Timer::Write, exactly(cx.config().write));
                self.queued_writes += cx.config().batch;
                self.send_queued_writes(cx);
            }
            Timer::Read => {
                cx.set_timer(Timer::Read, exactly(cx.config().read));
                self.start_read(Vec::new(), cx);
            }
            Timer::WriteAgain => self.retry_write(cx),
            Timer::ReadAgain => self.retry_read(cx),
            Timer::Spread => self.propagate_write(cx),
            Timer::Ship | Timer::ShipAgain | Timer::Beat | Timer::Silence | Timer::Collect => {
                panic!("a client sets no such timer")
            }
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        match command {
            Command::Write => {
                self.queued_writes += cx.config().batch;
                self.send_queued_writes(cx);
            }
            Command::Read => {
                self.latest_read = None;
                self.start_read(Vec::new(), cx);
            }
            Command::ReadFrom(ReplicaList(named)) => {
                let existing: Vec<NodeId> =
                    cx.all('n').iter().copied().filter(|it| named.contains(it)).collect();
                if existing.len() < named.len() {
                    return fire!(cx, NoSuchReplica, last = cx.config().replicas);
                }
                self.latest_read = None;
                self.start_read(existing, cx);
            }
        }
    }
}

impl Client {
    pub fn start(durable: ClientDurable, cx: &mut Cx<'_, Node>) -> Client {
        let Config { write, read, .. } = *cx.config();
        let me = u64::from(cx.me().number());
        // Only c1 writes periodically. The other clients write on command.
        if me == 1 {
            cx.set_timer(Timer::Write, exactly(write));
        }

        // Stagger the reads, so that they coincide neither with each other nor with the writes.
        cx.set_timer(Timer::Read, exactly(Span(read.0 * me / (cx.all('c').len() as u64 + 1))));
        Client {
            durable,
            queued_writes: 0,
            latest_write: None,
            latest_read: None,
            presumed_primary: NodeId::server(1),
            highest_write_number: durable.newest_seen.number,
            is_propagation_pending: false,
            rng_position: 0,
        }
    }

    /// Returns whether a pending write or read has exceeded the retry limit, at which the client's users give up.
    pub fn has_exceeded_retry_limit(&self) -> bool {
        let write = self
            .latest_write
            .as_ref()
            .is_some_and(|it| !it.is_confirmed && it.retries >= RETRIES_MAX);
        let read = self
            .latest_read
            .as_ref()
            .is_some_and(|it| it.result.is_none() && it.retries >= RETRIES_MAX);
        write || read
    }

    /// Returns whether a write has been sent only to its quorum so far.
    pub fn has_yet_to_propagate(&self, version: Version) -> bool {
        self.is_propagation_pending
            && self.latest_write.as_ref().is_some_and(|it| it.version == version && it.retries == 0)
    }

    // ---- Writing ----

    /// Sends the queued writes, unless the previous batch is still unconfirmed.
    fn send_queued_writes(&mut self, cx: &mut Cx<'_, Node>) {
        let queued = self.queued_writes;
        if self.latest_write.as_ref().is_some_and(|write| !write.is_confirmed) {
            return fire!(cx, OneAtATime::Write, queued);
        }

        self.queued_writes = 0;
        let request = cx.unique();
        let version = Version::default();
        let write = WriteAttempt {
            request,
            write_count: queued,
            version,
            asked: Vec::new(),
            acked_by: Vec::new(),
            is_confirmed: false,
            retries: 0,
        };

        self.latest_write = Some(write);
        if cx.config().primary {
            fire!(cx, AskPrimary, queued);
            cx.send(self.presumed_primary, Msg::Write { request, count: queued });
        } else {
            self.send_quorum_write(cx);
        }
        cx.set_timer(Timer::WriteAgain, exactly(cx.config().write_retry_timeout()));
    }

    /// Assigns the next number to the write and sends it to W replicas. Used when there is no primary.
    fn send_quorum_write(&mut self, cx: &mut Cx<'_, Node>) {
        let Some(write) = &mut self.latest_write else { return };
        let version = Version::written_by(cx.me(), self.highest_write_number + write.write_count);
        write.version = version;
        self.highest_write_number = version.number;
        write.acked_by.clear();

        let some =
            random_replicas(cx.config().effective_write_quorum(), &mut self.rng_position, cx);
        write.asked.clone_from(&some);
        fire!(cx, PutToSome, version, quorum = some.len());
        some.into_iter().for_each(|replica| cx.send(replica, Msg::Put(version)));

        if !self.is_propagation_pending {
            self.is_propagation_pending = true;
            cx.set_timer(Timer::Spread, exactly(cx.config().lag));
        }
    }

    /// Sends the latest write to the replicas that have not acknowledged it.
    fn propagate_write(&mut self, cx: &mut Cx<'_, Node>) {
        self.is_propagation_pending = false;
        let Some(WriteAttempt { version, acked_by: has, .. }) = &self.latest_write else { return };
        let version = *version;
        let has = has.clone();
        fire!(cx, PutToRest, version, acks = has.len());
        let others: Vec<NodeId> =
            cx.all('n').iter().copied().filter(|it| !has.contains(it)).collect();
        others.into_iter().for_each(|replica| cx.send(replica, Msg::Put(version)));
    }

    fn retry_write(&mut self, cx: &mut Cx<'_, Node>) {
        let Some(write) = self.latest_write.as_mut().filter(|write| !write.is_confirmed) else {
            return;
        };

        write.retries += 1;
        let request = write.request;
        let count = write.write_count;
        let version = write.version;
        let message =
            if cx.config().primary { Msg::Write { request, count } } else { Msg::Put(version) };
        let waited = cx.config().write_retry_timeout();

        fire!(cx, AskAll::Write, waited);
        let silent = write.asked.iter().filter(|id| !write.acked_by.contains(id));
        silent.for_each(|id| cx.time_out(*id, waited));
        send_to_all(&message, cx);
        cx.set_timer(Timer::WriteAgain, exactly(waited));
    }

    /// Handles a replica's report of its newest version. The report serves as the acknowledgement of a write or a read
    /// repair.
    fn on_put_ack(&mut self, from: NodeId, version: Version, cx: &mut Cx<'_, Node>) {
        self.highest_write_number = self.highest_write_number.max(version.number);
        self.record_repair_ack(from, version, cx);
        let Some(write) = &mut self.latest_write else { return };

        let needs = cx.config().effective_write_quorum();
        if version == write.version {
            if !write.acked_by.contains(&from) || cx.config().has(Flaw::CountsTwice) {
                write.acked_by.push(from);
            }

            let has = write.acked_by.len();
            if write.is_confirmed {
            } else if has < needs {
                fire!(cx, WaitForMore::Write, has, needs, version);
            } else {
                self.on_write_confirmed(version, cx)
            }
        } else if !write.is_confirmed && version.number >= write.version.number {
            fire!(cx, NumberAnew, from, version, own = write.version);
            self.send_quorum_write(cx);
        }
    }

    /// Handles a primary's confirmation of a write.
    fn on_primary_confirmation(
        &mut self,
        from: NodeId,
        request: RequestId,
        version: Version,
        cx: &mut Cx<'_, Node>,
    ) {
        let waits = |write: &WriteAttempt| write.request == request && !write.is_confirmed;
        let epoch = self.durable.newest_seen.epoch;
        if !self.latest_write.as_ref().is_some_and(waits) || version.epoch < epoch {
            return if version.epoch < epoch {
                fire!(cx, IgnoreOldAnswer::OldEpoch, answer_epoch = version.epoch, epoch)
            } else {
                fire!(cx, IgnoreOldAnswer::WriteConfirmed)
            };
        }

        self.presumed_primary = from;
        self.on_write_confirmed(version, cx);
    }

    fn on_write_confirmed(&mut self, version: Version, cx: &mut Cx<'_, Node>) {
        if let Some(write) = &mut self.latest_write {
            write.is_confirmed = true;
            write.version = version;
        }
        self.durable.last_written = version;

        if !cx.config().has(Flaw::ForgetsOwnWrites) {
            self.durable.newest_seen = self.durable.newest_seen.max(version);
        }
        cx.save(Durable::Client(self.durable));
        cx.cancel_timer(Timer::WriteAgain);
        fire!(cx, HearWritten, version);

        if self.queued_writes > 0 {
            self.send_queued_writes(cx);
        }
    }

    // ---- Reading ----

    /// Starts a read from the `named` replicas, or from R random replicas if `named` is empty.
    fn start_read(&mut self, named: Vec<NodeId>, cx: &mut Cx<'_, Node>) {
        if self.latest_read.as_ref().is_some_and(|read| read.result.is_none()) {
            return fire!(cx, OneAtATime::Read);
        }

        let asked = match named[..] {
            [] => random_replicas(cx.config().effective_read_quorum(), &mut self.rng_position, cx),
            _ => named,
        };
        let request = cx.unique();

        let needs = asked.len();
        self.latest_read = Some(ReadAttempt {
            request,
            required_answers: needs,
            asked: asked.clone(),
            answers: Vec::new(),
            result: None,
            read_repair: None,
            retries: 0,
        });

        fire!(cx, ReadSome, needs);
        cx.handle_request(request);
        asked.into_iter().for_each(|replica| cx.send(replica, Msg::Read(request)));
        cx.set_timer(Timer::ReadAgain, exactly(cx.config().retry));
    }

    fn retry_read(&mut self, cx: &mut Cx<'_, Node>) {
        let Some(read) = self.latest_read.as_mut().filter(|read| read.result.is_none()) else {
            return;
        };

        read.retries += 1;
        let (message, has) = match &read.read_repair {
            Some((version, has)) => (Msg::Put(*version), has.len()),
            None => (Msg::Read(read.request), read.answers.len()),
        };
        let needs = read.required_answers;
        let waited = cx.config().retry;

        fire!(cx, AskAll::Read, has, needs, waited);
        // With a primary, detection is the failover manager's task.
        if !cx.config().primary {
            let silent = read.asked.iter().filter(|id| read.answers.iter().all(|it| it.0 != **id));
            silent.for_each(|id| cx.time_out(*id, waited));
        }

        send_to_all(&message, cx);
        cx.set_timer(Timer::ReadAgain, exactly(waited));
    }

    fn on_read_reply(
        &mut self,
        from: NodeId,
        request: RequestId,
        version: Version,
        cx: &mut Cx<'_, Node>,
    ) {
        self.highest_write_number = self.highest_write_number.max(version.number);
        let waits = |read: &&mut ReadAttempt| {
            read.request == request && read.result.is_none() && read.read_repair.is_none()
        };
        let Some(read) = self.latest_read.as_mut().filter(waits) else {
            return fire!(cx, IgnoreOldAnswer::ReadComplete);
        };

        read.answers.retain(|(replica, _)| *replica != from);
        read.answers.push((from, version));
        let has = read.answers.len();
        let needs = read.required_answers;
        if has < needs {
            return fire!(cx, WaitForMore::Read, has, needs);
        }

        let newest = read.answers.iter().map(|(_, version)| *version).max().unwrap_or_default();
        let known = self.durable.newest_seen;
        if cx.config().session && newest.order_key() < known.order_key() {
            fire!(cx, TooOld, newest, known);
            // Immediately ask the replicas that have not answered. The replicas that have already answered are asked
            // again when the retry timer fires.
            if has == needs {
                let answered: Vec<NodeId> = read.answers.iter().map(|(node, _)| *node).collect();
                let others: Vec<NodeId> =
                    cx.all('n').iter().copied().filter(|it| !answered.contains(it)).collect();
                others.into_iter().for_each(|replica| cx.send(replica, Msg::Read(request)));
            }
            return;
        }

        let (outdated, current): (Vec<_>, Vec<_>) =
            read.answers.iter().partition(|(_, it)| it.number < newest.number);
        if !cx.config().repair || cx.config().primary || outdated.is_empty() {
            return self.finish_read(newest, cx);
        }

        fire!(cx, ReadRepair, outdated = outdated.len());
        outdated
            .into_iter()
            .for_each(|(replica, _): &(NodeId, Version)| cx.send(*replica, Msg::Put(newest)));
        read.read_repair =
            Some((newest, current.into_iter().map(|(replica, _)| *replica).collect()));
    }

    /// Counts an acknowledgement of a read repair. The read completes only when its result is stored on as many
    /// replicas as the read queried. The purpose is to keep later reads from missing that result.
    fn record_repair_ack(&mut self, from: NodeId, version: Version, cx: &mut Cx<'_, Node>) {
        let Some(read) = &mut self.latest_read else { return };
        let Some((newest, has)) = &mut read.read_repair else { return };

        if version.number >= newest.number && !has.contains(&from) {
            has.push(from);
        }
        if has.len() < read.required_answers {
            return;
        }

        let newest = *newest;
        read.read_repair = None;

        // If a newer write by this client was confirmed in the meantime, the read's result is too old for the client's
        // session. The read then stays open, and is repeated when the retry timer fires.
        if !cx.config().session || newest.order_key() >= self.durable.newest_seen.order_key() {
            self.finish_read(newest, cx);
        }
    }

    fn finish_read(&mut self, newest: Version, cx: &mut Cx<'_, Node>) {
        let Some(read) = &mut self.latest_read else { return };
        read.result = Some(newest);
        self.durable.newest_seen = self.durable.newest_seen.max(newest);
        cx.save(Durable::Client(self.durable));
        cx.cancel_timer(Timer::ReadAgain);
        fire!(cx, TakeNewest, answers = read.answers.len(), newest);
        cx.finish_request(read.request);
    }
}

/// Returns `count` random replicas. Always shuffles the whole list, so that the number of random draws does not depend
/// on the quorum size. Changing the quorum size therefore does not affect later draws.
fn random_replicas(count: usize, draws: &mut u64, cx: &mut Cx<'_, Node>) -> Vec<NodeId> {
    let mut replicas = cx.all('n').to_vec();
    for index in 0..replicas.len() {
        let left = (replicas.len() - index) as u64;
        replicas.swap(index, index + cx.pick_for_users(draws, left) as usize);
    }
    replicas.truncate(count);
    replicas
}

fn send_to_all(message: &Msg, cx: &mut Cx<'_, Node>) {
    for replica in cx.all('n').to_vec() {
        cx.send(replica, message.clone());
    }
}
