//! The array's read path: requests chunks from the disks, marks silent disks as failed, and reconstructs missing
//! chunks.

use std::fmt;

use faultline_kit::fire;
use faultline_kit::records::{Number, RecordAnswer};
use faultline_sim::{Cx, NodeId, exactly};

use super::{Array, RecordEvent};
use crate::protocol::code::{Chunk, Code};
use crate::protocol::message::{Msg, Sector, Stripe, Timer, format_chunk};
use crate::protocol::node::Node;
use crate::protocol::rules::reasons;
use crate::protocol::task::{ChunkStatus, StripeJob, StripeTask};
use crate::protocol::variants::Flaw;

/// A reconstruction: the chunk of `disk` expressed as a weighted sum of other disks' chunks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reconstruction {
    pub stripe: Stripe,
    pub disk: NodeId,
    pub terms: Vec<(u8, NodeId, Chunk)>,
    pub result: Chunk,
}

impl fmt::Display for Reconstruction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let terms =
            self.terms.iter().map(|(factor, disk, _)| format_product(*factor, disk.to_string()));
        let terms = terms.collect::<Vec<_>>().join(" + ");
        write!(f, "{} = {terms} = {}", self.disk, format_chunk(self.result))
    }
}

fn format_product(factor: u8, chunk: String) -> String {
    if factor == 1 { chunk } else { format!("{factor}·{chunk}") }
}

impl Array {
    /// Requests the `wanted` chunks, skipping those already requested and those on failed disks.
    pub(super) fn request_chunks(
        &self,
        stripe: Stripe,
        task: &mut StripeTask,
        wanted: &[usize],
        cx: &mut Cx<'_, Node>,
    ) {
        for &chunk in wanted {
            let disk = cx.config().disk_for_chunk(stripe, chunk);
            if task.chunk_status[chunk] == ChunkStatus::NotRequested && self.is_up(disk) {
                task.chunk_status[chunk] = ChunkStatus::Requested;
                cx.send(disk, Msg::Get { stripe, task: task.id });
            }
        }
    }

    /// Stores the task, and either waits for outstanding chunks or continues with the task's next phase.
    pub(super) fn advance_task(&mut self, stripe: Stripe, task: StripeTask, cx: &mut Cx<'_, Node>) {
        let waits = task.chunk_status.contains(&ChunkStatus::Requested);
        self.tasks[usize::from(stripe)] = Some(task);
        if waits {
            cx.set_timer(Timer::DiskTimeout(stripe), exactly(cx.config().disk_timeout))
        } else {
            self.on_chunks_collected(stripe, cx)
        }
    }

    pub(super) fn on_chunk(
        &mut self,
        disk: NodeId,
        stripe: Stripe,
        number: u64,
        sector: Option<Sector>,
        is_outdated: bool,
        cx: &mut Cx<'_, Node>,
    ) {
        let chunk = cx.config().chunk_index(stripe, disk);
        let slot = &mut self.tasks[usize::from(stripe)];
        let Some(task) = slot
            .as_mut()
            .filter(|task| task.id == number && task.chunk_status[chunk] == ChunkStatus::Requested)
        else {
            return fire!(cx, IgnoreOldChunk, disk);
        };

        let trusts = cx.config().has(Flaw::NoChecksums);
        let is_intact = |sector: &Sector| {
            trusts || cx.config().checksummed_sector(stripe, disk, sector.chunk) == *sector
        };
        task.chunk_status[chunk] = match sector {
            Some(sector) if is_intact(&sector) => {
                fire!(cx, ChunkIsGood, disk, chunk = format_chunk(sector.chunk));
                ChunkStatus::Received(sector.chunk)
            }
            Some(_) => {
                fire!(cx, ChunkIsDamaged, disk);
                cx.suspect(disk);
                ChunkStatus::Missing
            }
            None if is_outdated => {
                fire!(cx, ChunkIsOld, disk);
                ChunkStatus::Missing
            }
            None => {
                fire!(cx, ChunkIsLost, disk);
                cx.suspect(disk);
                ChunkStatus::Missing
            }
        };

        if !task.chunk_status.contains(&ChunkStatus::Requested) {
            cx.cancel_timer(Timer::DiskTimeout(stripe));
            self.on_chunks_collected(stripe, cx);
        }
    }

    /// Marks the disks that have not answered in time as failed, and continues the stripe's task without them.
    pub fn on_disk_timeout(&mut self, stripe: Stripe, cx: &mut Cx<'_, Node>) {
        self.events.clear();
        let Some(mut task) = self.tasks[usize::from(stripe)].take() else { return };

        let silent = |chunk: &usize| {
            task.chunk_status[*chunk] == ChunkStatus::Requested
                || task.unconfirmed_writes.contains(chunk)
        };

        let silent: Vec<usize> = (0..task.chunk_status.len()).filter(silent).collect();
        for &chunk in &silent {
            let disk = cx.config().disk_for_chunk(stripe, chunk);
            fire!(cx, GiveUpDisk, disk, timeout = cx.config().disk_timeout);
            cx.suspect(disk);
            let known = self.disk_state_mut(disk);
            known.is_up = false;
            if task.unconfirmed_writes.contains(&chunk) {
                known.stale_stripes[usize::from(stripe)] = true;
            }
            task.chunk_status[chunk] = ChunkStatus::Missing;
        }

        self.save(cx);
        let wrote = !task.unconfirmed_writes.is_empty();
        task.unconfirmed_writes.clear();
        self.tasks[usize::from(stripe)] = Some(task);
        if wrote {
            self.on_stripe_written(stripe, cx)
        } else {
            self.on_chunks_collected(stripe, cx)
        }
    }

    /// Continues a task once every requested chunk has arrived or is known to be missing.
    pub(super) fn on_chunks_collected(&mut self, stripe: Stripe, cx: &mut Cx<'_, Node>) {
        let Some(task) = self.tasks[usize::from(stripe)].take() else { return };
        match task.job {
            StripeJob::Read { client, record, number } => {
                self.answer_read(stripe, task, (client, record, number), cx);
            }
            StripeJob::Write { record, number, value, .. } => {
                let (_, block) = cx.config().locate_record(record);
                self.write_record(stripe, task, (record, number, value), block, cx);
            }
            StripeJob::Rebuild(disk) => {
                let chunk = cx.config().chunk_index(stripe, disk);
                self.rebuild_chunk(stripe, task, chunk, cx);
            }
            StripeJob::Replay(_) => panic!("the journal has all chunks"),
        }
    }

    /// Returns a chunk, reconstructing it from the stripe's other chunks if necessary. Returns `None` if too few chunks
    /// are available.
    pub(super) fn get_or_reconstruct(
        &mut self,
        stripe: Stripe,
        task: &StripeTask,
        chunk: usize,
        cx: &mut Cx<'_, Node>,
    ) -> Option<Chunk> {
        if let ChunkStatus::Received(found) = task.chunk_status[chunk] {
            return Some(found);
        }

        let config = cx.config();
        let equation = config.code().recovery_equation(chunk, &task.arrived_chunks())?;
        let term = |&(it, factor): &(usize, u8)| {
            (factor, config.disk_for_chunk(stripe, it), task.chunk(it))
        };

        let solved = Reconstruction {
            stripe,
            disk: config.disk_for_chunk(stripe, chunk),
            terms: equation.iter().map(term).collect(),
            result: Code::evaluate_equation(&equation, |chunk| task.chunk(chunk)),
        };

        self.reconstruction_count += 1;
        fire!(cx, SolveEquation, equation = solved);
        let result = solved.result;
        self.last_reconstruction = Some(solved);
        Some(result)
    }

    pub(super) fn answer_read(
        &mut self,
        stripe: Stripe,
        mut task: StripeTask,
        (client, record, number): (NodeId, u8, Number),
        cx: &mut Cx<'_, Node>,
    ) {
        let (_, block) = cx.config().locate_record(record);
        if !task.has_requested_all_chunks
            && !matches!(task.chunk_status[block], ChunkStatus::Received(_))
        {
            // The disk that stores this block cannot provide the block, so request the rest of the stripe.
            task.has_requested_all_chunks = true;
            let all: Vec<usize> = (0..task.chunk_status.len()).collect();
            self.request_chunks(stripe, &mut task, &all, cx);
            return self.advance_task(stripe, task, cx);
        }

        let lost = self.durable.lost_records[usize::from(record) - 1];
        let found = if lost { None } else { self.get_or_reconstruct(stripe, &task, block, cx) };
        let value = found.map(|chunk| u64::from(u16::from_be_bytes(chunk)));
        self.events.push(RecordEvent::ReadAnswered(record, value));
        match value {
            Some(value) => {
                fire!(cx, AnswerRead, record, value);
                cx.send(client, Msg::Answer(RecordAnswer::Value { record, number, value }));
            }
            None => {
                fire!(cx, CannotAnswer, record, chunks = task.arrived_chunks().len());
                cx.send(client, Msg::Answer(RecordAnswer::Lost { record, number }));
            }
        }

        let missing = task.chunk_status[block] == ChunkStatus::Missing;
        match found {
            // The disk is up and only this sector was bad, so write the chunk back.
            Some(chunk) if missing && self.is_up(cx.config().disk_for_chunk(stripe, block)) => {
                fire!(cx, MendSector);
                self.tasks[usize::from(stripe)] = Some(task);
                self.write_chunks(stripe, &[(block, chunk)], None, cx);
            }
            Some(_) | None => self.start_next_job(stripe, cx),
        }
    }

    /// Requests the missing chunks again before giving up, because a read error may be transient. A disk that has come
    /// back in the meantime has not been asked yet. Its chunk is then requested for the first time, so this attempt
    /// does not count as the task's retry.
    pub(super) fn retry_missing_chunks(
        &mut self,
        stripe: Stripe,
        mut task: StripeTask,
        cx: &mut Cx<'_, Node>,
    ) {
        fire!(cx, LookAgain, chunks = task.arrived_chunks().len());
        let is_new = |chunk| {
            task.chunk_status[chunk] == ChunkStatus::NotRequested
                && self.is_up(cx.config().disk_for_chunk(stripe, chunk))
        };
        task.has_retried = !(0..task.chunk_status.len()).any(is_new);
        task.chunk_status
            .iter_mut()
            .filter(|it| **it == ChunkStatus::Missing)
            .for_each(|it| *it = ChunkStatus::NotRequested);

        let all: Vec<usize> = (0..task.chunk_status.len()).collect();
        self.request_chunks(stripe, &mut task, &all, cx);
        self.advance_task(stripe, task, cx);
    }
}
