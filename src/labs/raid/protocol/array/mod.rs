//! The array controller, which stripes records across the disks and reconstructs missing chunks.
//!
//! The controller runs at most one task per stripe at a time. `read.rs` reads and reconstructs chunks, and `write.rs`
//! writes them.

mod read;
mod write;

use std::collections::VecDeque;
use std::rc::Rc;

use faultline_kit::records::{Number, RecordAnswer, RecordRequest};
use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Span, exactly};

use super::message::{Msg, Stripe, Timer};
use super::node::{Durable, Node};
use super::rules::reasons;
use super::task::{JournalEntry, StripeJob, StripeTask};
use super::variants::Flaw;

pub use read::Reconstruction;

/// Array state that survives a crash.
#[derive(Clone, Debug, PartialEq)]
pub struct ArrayDurable {
    pub disks: Vec<DiskState>,
    /// Request number of each record's latest write.
    last_write_numbers: Vec<Number>,
    /// For each record, whether it is lost. A new write clears the flag.
    pub lost_records: Vec<bool>,
    /// Writes in progress. They are replayed after a crash, because the crash may have interrupted a write after only
    /// some of its chunks reached the disks.
    journal: Vec<JournalEntry>,
}

impl ArrayDurable {
    /// Returns whether the journal holds a write of `stripe`, whose chunks may not have reached the disks yet.
    pub fn is_writing(&self, stripe: Stripe) -> bool {
        self.journal.iter().any(|entry| entry.stripe == stripe)
    }
}

/// The array's view of one disk.
#[derive(Clone, Debug, PartialEq)]
pub struct DiskState {
    /// Whether the disk is considered to be working.
    pub is_up: bool,
    /// For each stripe, whether the disk has missed a write.
    pub stale_stripes: Vec<bool>,
    /// For each stripe, the version of the disk's newest chunk. Older chunks are rejected.
    pub newest_versions: Vec<u64>,
}

/// An operation on a record, reported to the spec so that the spec can check the invariants.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecordEvent {
    /// The array has started to write a record. Holds the record number and the new value.
    WriteStarted(u8, u64),
    WriteCompleted(u8, u64),
    /// The array answered a read. Holds the record number and the value, which is `None` if the record is lost.
    ReadAnswered(u8, Option<u64>),
    /// The array has overwritten a record that could no longer be reconstructed.
    Lost(u8),
}

#[derive(Clone, Debug)]
pub struct Array {
    pub durable: Rc<ArrayDurable>,
    /// The running task of each stripe.
    tasks: Vec<Option<StripeTask>>,
    /// Jobs that are waiting for their stripe to become free, oldest first.
    queued_jobs: VecDeque<(Stripe, StripeJob)>,
    /// The record operations that happened in the array's latest step.
    pub events: Vec<RecordEvent>,
    /// The most recent reconstruction of a missing chunk, if any.
    pub last_reconstruction: Option<Reconstruction>,
    /// Number of chunks reconstructed so far.
    pub reconstruction_count: u64,
}

/// Maximum number of waiting jobs. Further requests are dropped, and the client retries them.
const QUEUED_JOBS_MAX: usize = 64;

/// Interval at which the array pings failed disks.
const PING_INTERVAL: Span = Span::from_secs(1);

impl NodeRole<Node> for Array {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        if let Msg::Ask(request) = msg {
            self.on_request(from, request, cx);
        } else {
            self.on_disk_message(from, msg, cx);
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::DiskTimeout(stripe) => self.on_disk_timeout(stripe, cx),
            Timer::Rebuild => self.rebuild_next_chunk(cx),
            Timer::Ping => self.ping_failed_disks(cx),
            Timer::Client(_) | Timer::Work => panic!("the array has no timer {timer}"),
        }
    }
}

impl Array {
    pub fn start(saved: Option<Rc<ArrayDurable>>, cx: &mut Cx<'_, Node>) -> Array {
        let config = cx.config();
        let stripes = usize::from(config.stripes);
        let records = usize::from(config.record_count());
        let fresh = || ArrayDurable {
            disks: vec![
                DiskState {
                    is_up: true,
                    stale_stripes: vec![false; stripes],
                    newest_versions: vec![0; stripes]
                };
                config.disk_count().into()
            ],
            last_write_numbers: vec![0; records],
            lost_records: vec![false; records],
            journal: Vec::new(),
        };

        let durable = saved.unwrap_or_else(|| Rc::new(fresh()));
        let mut array = Array {
            durable,
            tasks: vec![None; stripes],
            queued_jobs: VecDeque::new(),
            events: Vec::new(),
            last_reconstruction: None,
            reconstruction_count: 0,
        };

        array.save(cx);
        cx.set_timer(Timer::Rebuild, exactly(cx.config().rebuild));
        cx.set_timer(Timer::Ping, exactly(PING_INTERVAL));
        for disk in
            array.durable.disks.iter().zip(1..).filter(|(known, _)| !known.is_up).map(|it| it.1)
        {
            cx.suspect(NodeId::new('d', disk));
        }

        for entry in array.durable.journal.clone() {
            let stripe = entry.stripe;
            fire!(cx, ReplayJournal::Interrupted, stripe = stripe + 1);
            array.submit_job(stripe, StripeJob::Replay(entry), cx);
        }
        array
    }

    fn durable_mut(&mut self) -> &mut ArrayDurable {
        Rc::make_mut(&mut self.durable)
    }

    fn save(&self, cx: &mut Cx<'_, Node>) {
        cx.save(Durable::Array(self.durable.clone()));
    }

    fn disk_state_mut(&mut self, disk: NodeId) -> &mut DiskState {
        &mut self.durable_mut().disks[usize::from(disk.number()) - 1]
    }

    fn is_up(&self, disk: NodeId) -> bool {
        self.durable.disks[usize::from(disk.number()) - 1].is_up
    }

    fn all_disks_up(&self) -> bool {
        self.durable.disks.iter().all(|known| known.is_up)
    }

    /// Returns whether the array believes that `disk` is up and has the newest chunk of `stripe`.
    fn has_current_chunk(&self, stripe: Stripe, disk: NodeId) -> bool {
        let known = &self.durable.disks[usize::from(disk.number()) - 1];
        known.is_up && !known.stale_stripes[usize::from(stripe)]
    }

    fn on_request(&mut self, client: NodeId, request: RecordRequest, cx: &mut Cx<'_, Node>) {
        self.events.clear();
        let (record, job) = match request {
            RecordRequest::Read { record, number } => {
                (record, StripeJob::Read { client, record, number })
            }
            RecordRequest::Write { record, number, value } => {
                (record, StripeJob::Write { client, record, number, value })
            }
        };

        let (stripe, block) = cx.config().locate_record(record);
        fire!(cx, FindStripe, record, block = block + 1, stripe = stripe + 1);
        self.submit_job(stripe, job, cx);
    }

    fn on_disk_message(&mut self, disk: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        self.events.clear();
        match msg {
            Msg::Chunk { stripe, task, sector, version } => {
                let newest = self.disk_state_mut(disk).newest_versions[usize::from(stripe)];
                let old = version < newest && !cx.config().has(Flaw::TrustsReturned);
                self.on_chunk(disk, stripe, task, sector.filter(|_| !old), old, cx);
            }
            Msg::Done { stripe, task } => self.on_chunk_written(disk, stripe, task, cx),
            Msg::Hello { whole } => self.on_hello(disk, whole, cx),
            Msg::Ask(_) | Msg::Answer(_) | Msg::Get { .. } | Msg::Put { .. } | Msg::Ping => {
                panic!("no disk sends this")
            }
        }
    }

    /// Accepts a disk back into the array. If the disk lacks any sector, it is treated as a new disk and rebuilt
    /// completely.
    fn on_hello(&mut self, disk: NodeId, has_all_sectors: bool, cx: &mut Cx<'_, Node>) {
        let trusts = cx.config().has(Flaw::TrustsReturned);
        if !self.is_up(disk) {
            // This disk may have chunks that running tasks are missing, so allow each task another retry before the
            // task gives up.
            self.tasks.iter_mut().flatten().for_each(|task| task.has_retried = false);
        }

        let known = self.disk_state_mut(disk);
        known.is_up = true;
        if !has_all_sectors {
            known.stale_stripes.fill(true);
        } else if trusts {
            known.stale_stripes.fill(false);
        }

        let stale = known.stale_stripes.iter().filter(|stale| **stale).count();
        self.save(cx);
        fire!(cx, TakeBack, disk, stale);
        if stale == 0 {
            cx.trust(disk);
        }
    }

    /// Pings the failed disks to find out whether they are back.
    fn ping_failed_disks(&mut self, cx: &mut Cx<'_, Node>) {
        self.events.clear();
        cx.set_timer(Timer::Ping, exactly(PING_INTERVAL));
        let out = self.durable.disks.iter().zip(1..).filter(|(known, _)| !known.is_up);
        for disk in out.map(|(_, number)| NodeId::new('d', number)) {
            fire!(cx, PingDisk, disk);
            cx.send(disk, Msg::Ping);
        }
    }

    /// Replays an unfinished journal entry, or else rebuilds the next chunk that a disk has missed.
    fn rebuild_next_chunk(&mut self, cx: &mut Cx<'_, Node>) {
        self.events.clear();
        cx.set_timer(Timer::Rebuild, exactly(cx.config().rebuild));
        let is_free = |entry: &&JournalEntry| self.tasks[usize::from(entry.stripe)].is_none();
        if let Some(entry) = self.durable.journal.iter().find(is_free).cloned() {
            let stripe = entry.stripe;
            fire!(cx, ReplayJournal::Incomplete, stripe = stripe + 1);
            return self.submit_job(stripe, StripeJob::Replay(entry), cx);
        }

        let missing = self.durable.disks.iter().zip(1..).filter(|(known, _)| known.is_up);
        let next = missing
            .flat_map(|(known, number)| {
                let stale = known.stale_stripes.iter().zip(0..).filter(|(stale, _)| **stale);
                stale.map(move |(_, stripe)| (stripe, NodeId::new('d', number)))
            })
            .find(|(stripe, _)| self.tasks[usize::from(*stripe)].is_none());

        if let Some((stripe, disk)) = next {
            fire!(cx, Rebuild, disk, stripe = stripe + 1);
            self.submit_job(stripe, StripeJob::Rebuild(disk), cx);
        }
    }

    fn submit_job(&mut self, stripe: Stripe, job: StripeJob, cx: &mut Cx<'_, Node>) {
        if self.tasks[usize::from(stripe)].is_some() {
            if self.queued_jobs.len() < QUEUED_JOBS_MAX {
                self.queued_jobs.push_back((stripe, job));
            }
            return fire!(cx, OneAtATime, stripe = stripe + 1);
        }
        self.start_job(stripe, job, cx);
    }

    fn start_job(&mut self, stripe: Stripe, job: StripeJob, cx: &mut Cx<'_, Node>) {
        if let StripeJob::Write { client, record, number, .. } = job
            && number <= self.durable.last_write_numbers[usize::from(record) - 1]
        {
            fire!(cx, WrittenAlready, number, record);
            cx.send(client, Msg::Answer(RecordAnswer::Written { record, number }));
            return self.start_next_job(stripe, cx);
        }

        let unfinished = self.durable.journal.iter().any(|entry| entry.stripe == stripe);
        if unfinished && matches!(job, StripeJob::Write { .. } | StripeJob::Rebuild(_)) {
            fire!(cx, CannotWrite::UnfinishedWrite);
            return self.start_next_job(stripe, cx);
        }

        let chunks = cx.config().code().chunk_count();
        let mut task = StripeTask::new(cx.unique(), job, chunks);
        let (own, entry) = match &task.job {
            StripeJob::Read { record, .. } => {
                let (_, block) = cx.config().locate_record(*record);
                let available =
                    self.has_current_chunk(stripe, cx.config().disk_for_chunk(stripe, block));
                (available.then_some(block), None)
            }
            StripeJob::Replay(entry) => (None, Some(entry.clone())),
            StripeJob::Write { .. } | StripeJob::Rebuild(_) => (None, None),
        };

        if let Some(entry) = entry {
            self.tasks[usize::from(stripe)] = Some(task);
            return self.write_chunks(stripe, &entry.chunks, Some(entry.version), cx);
        }

        let wanted: Vec<usize> = match own {
            Some(chunk) => vec![chunk],
            None => (0..chunks).collect(),
        };
        self.request_chunks(stripe, &mut task, &wanted, cx);
        self.advance_task(stripe, task, cx);
    }

    /// Ends a stripe's task and starts the next job that is waiting for the stripe.
    fn start_next_job(&mut self, stripe: Stripe, cx: &mut Cx<'_, Node>) {
        self.tasks[usize::from(stripe)] = None;
        let next = self.queued_jobs.iter().position(|(waits_for, _)| *waits_for == stripe);
        if let Some((_, job)) = next.and_then(|index| self.queued_jobs.remove(index)) {
            self.start_job(stripe, job, cx);
        }
    }
}
