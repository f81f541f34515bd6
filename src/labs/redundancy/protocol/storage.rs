//! The storage that both servers of a pair write to. It issues epochs and refuses writes with an old epoch.

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Time};

use super::message::{Msg, RecordWrite};
use super::node::Node;
use super::rules::reasons;
use super::variants::Flaw;

#[derive(Clone, Debug)]
pub struct Storage {
    pub disk: StorageDurable,
    /// Sender and time of the latest accepted write.
    last_writer: Option<(NodeId, Time)>,
    /// The latest refused write since the current epoch began.
    pub last_refusal: Option<RefusedWrite>,
}

/// A write that was refused because of its old epoch.
#[derive(Clone, Copy, Debug)]
pub struct RefusedWrite {
    pub from: NodeId,
    pub epoch: u64,
    /// Time of the refusal, on the storage's clock.
    pub at: Time,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct StorageDurable {
    /// The newest epoch issued.
    pub epoch: u64,
    /// Position of the last record.
    last_record_position: u64,
}

impl Default for StorageDurable {
    /// Starts at epoch 32, as if the pair had been running for a while.
    fn default() -> StorageDurable {
        StorageDurable { epoch: 32, last_record_position: 0 }
    }
}

impl NodeRole<Node> for Storage {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Claim { number, replaced } => self.on_claim(from, number, replaced, cx),
            Msg::Write(write) => self.on_write(from, write, cx),
            _ => panic!("unexpected message {msg} at {}", cx.me()),
        }
    }
}

impl Storage {
    pub fn start(disk: StorageDurable) -> Storage {
        Storage { disk, last_writer: None, last_refusal: None }
    }

    fn save(&self, cx: &mut Cx<'_, Node>) {
        let forgets = cx.config().has(Flaw::ForgetsEpoch);
        let epoch = if forgets { StorageDurable::default().epoch } else { self.disk.epoch };
        cx.save(StorageDurable { epoch, ..self.disk });
    }

    fn on_claim(&mut self, from: NodeId, number: u64, replaced: bool, cx: &mut Cx<'_, Node>) {
        let now = cx.now();
        let silence = cx.config().failover_timeout();
        let other =
            self.last_writer.filter(|(writer, at)| *writer != from && now.since(*at) < silence);

        // A former primary may take over again only if its successor has stopped writing. Otherwise the two servers
        // would replace each other forever.
        if let Some((writer, _)) = other
            && (replaced || cx.config().vote)
        {
            fire!(cx, KeepPrimary, writer);
            return cx.send(from, Msg::Busy);
        }

        if !cx.config().has(Flaw::GivesEpochTwice) {
            self.disk.epoch += 1;
        }

        let StorageDurable { epoch, last_record_position: last } = self.disk;
        self.last_refusal = None;
        self.save(cx);
        fire!(cx, GiveEpoch, from, epoch);
        cx.send(from, Msg::Epoch { claim: number, epoch, last });
    }

    fn on_write(&mut self, from: NodeId, write: RecordWrite, cx: &mut Cx<'_, Node>) {
        let seen = self.disk.epoch;
        if write.epoch < seen && cx.config().is_fencing_enabled() {
            self.last_refusal = Some(RefusedWrite { from, epoch: write.epoch, at: cx.now() });
            fire!(cx, RefuseWrite, seen, epoch = write.epoch);
            return cx.send(from, Msg::Refused { seen });
        }

        self.last_writer = Some((from, cx.now()));
        self.disk.last_record_position = self.disk.last_record_position.max(write.position);
        self.save(cx);
        fire!(cx, TakeWrite, from, position = write.position);
        cx.send(from, Msg::Stored(write));
    }
}
