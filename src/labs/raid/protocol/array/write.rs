//! The array's write path: updates the chunks of a stripe together, and rebuilds the chunks that a disk has missed.

use faultline_kit::fire;
use faultline_kit::records::{Number, RecordAnswer};
use faultline_sim::{Cx, NodeId, exactly};

use super::{Array, RecordEvent};
use crate::protocol::code::Chunk;
use crate::protocol::message::{Msg, Stripe, Timer};
use crate::protocol::node::Node;
use crate::protocol::rules::reasons;
use crate::protocol::task::{ChunkStatus, JournalEntry, StripeJob, StripeTask};
use crate::protocol::variants::Flaw;

impl Array {
    pub(super) fn write_record(
        &mut self,
        stripe: Stripe,
        task: StripeTask,
        (record, number, value): (u8, Number, u64),
        block: usize,
        cx: &mut Cx<'_, Node>,
    ) {
        let code = cx.config().code().clone();
        let all = 0..code.chunk_count();
        // Re-encoding needs only the data blocks that contribute to the same chunks as the written block.
        let shared = |other: &usize| {
            *other != block
                && all.clone().any(|it| code.depends_on(it, block) && code.depends_on(it, *other))
        };
        let mut data = vec![[0; 2]; code.data_block_count()];

        let mut unknown = Vec::new();
        for other in (0..code.data_block_count()).filter(shared) {
            match self.get_or_reconstruct(stripe, &task, other, cx) {
                Some(chunk) => data[other] = chunk,
                None => unknown.push(other),
            }
        }

        if !unknown.is_empty() && !task.has_retried {
            return self.retry_missing_chunks(stripe, task, cx);
        }

        data[block] = (value as u16).to_be_bytes();
        let changes = |chunk: &usize| {
            code.depends_on(*chunk, block)
                || unknown.iter().any(|&other| code.depends_on(*chunk, other))
        };
        let missing = |chunk: &usize| task.chunk_status[*chunk] == ChunkStatus::Missing;
        let known = |chunk: &usize| {
            (0..code.data_block_count())
                .all(|it| !code.depends_on(*chunk, it) || it == block || shared(&it))
        };
        let touched = all.clone().filter(|it| changes(it) || missing(it) && known(it));

        let chunks: Vec<(usize, Chunk)> =
            touched.map(|it| (it, code.encode_chunk(it, &data))).collect();
        let left: Vec<usize> = all
            .filter(|&it| {
                let disk = cx.config().disk_for_chunk(stripe, it);
                let written = chunks.iter().any(|(chunk, _)| *chunk == it);
                if written {
                    self.is_up(disk)
                } else {
                    matches!(task.chunk_status[it], ChunkStatus::Received(_))
                }
            })
            .collect();

        let waits = !self.all_disks_up() && !cx.config().has(Flaw::GivesUpEarly);
        let out = !unknown.is_empty() && waits;
        if out || code.recovery_equation(block, &left).is_none() {
            fire!(cx, CannotWrite::TooManyFailed);
            return self.start_next_job(stripe, cx);
        }

        self.mark_lost(stripe, &unknown, cx);
        let version = cx.unique();
        let entry = JournalEntry { stripe, record, number, value, version, chunks };
        self.events.push(RecordEvent::WriteStarted(record, value));
        if !cx.config().has(Flaw::NoJournal) {
            self.durable_mut().journal.push(entry.clone());
        }

        fire!(cx, WriteJournal, chunks = entry.chunks.len());
        self.tasks[usize::from(stripe)] = Some(task);
        self.write_chunks(stripe, &entry.chunks, Some(version), cx);
    }

    /// Reconstructs and writes a chunk that a disk has missed.
    pub(super) fn rebuild_chunk(
        &mut self,
        stripe: Stripe,
        task: StripeTask,
        chunk: usize,
        cx: &mut Cx<'_, Node>,
    ) {
        if let Some(found) = self.get_or_reconstruct(stripe, &task, chunk, cx) {
            self.tasks[usize::from(stripe)] = Some(task);
            return self.write_chunks(stripe, &[(chunk, found)], None, cx);
        }
        if !task.has_retried {
            return self.retry_missing_chunks(stripe, task, cx);
        }
        if !self.all_disks_up() {
            fire!(cx, RebuildLater);
            return self.start_next_job(stripe, cx);
        }

        // All disks are up, but the chunk still cannot be reconstructed. Reset the unknown blocks to 0.
        let code = cx.config().code().clone();
        let blocks: Vec<Option<Chunk>> = (0..code.data_block_count())
            .map(|block| self.get_or_reconstruct(stripe, &task, block, cx))
            .collect();
        let unknown: Vec<usize> =
            (0..blocks.len()).filter(|&block| blocks[block].is_none()).collect();

        self.mark_lost(stripe, &unknown, cx);
        let data: Vec<Chunk> = blocks.into_iter().map(Option::unwrap_or_default).collect();
        let chunks: Vec<(usize, Chunk)> =
            (0..code.chunk_count()).map(|chunk| (chunk, code.encode_chunk(chunk, &data))).collect();
        self.tasks[usize::from(stripe)] = Some(task);
        self.write_chunks(stripe, &chunks, Some(cx.unique()), cx);
    }

    /// Marks the records in these blocks as lost until they are written again.
    pub(super) fn mark_lost(&mut self, stripe: Stripe, blocks: &[usize], cx: &mut Cx<'_, Node>) {
        for &block in blocks {
            let record = cx.config().record_at(stripe, block);
            if !std::mem::replace(
                &mut self.durable_mut().lost_records[usize::from(record) - 1],
                true,
            ) {
                self.events.push(RecordEvent::Lost(record));
                fire!(cx, GiveUpRecord, record);
            }
        }
    }

    /// Writes chunks to the disks that are up, and marks the chunks of the failed disks as stale. A `version` of `None`
    /// means a repair, which keeps each chunk's current version.
    pub(super) fn write_chunks(
        &mut self,
        stripe: Stripe,
        chunks: &[(usize, Chunk)],
        version: Option<u64>,
        cx: &mut Cx<'_, Node>,
    ) {
        let number = cx.unique();
        let mut writing = Vec::new();
        for &(chunk, content) in chunks {
            let disk = cx.config().disk_for_chunk(stripe, chunk);
            let newest = self.disk_state_mut(disk).newest_versions[usize::from(stripe)];
            let version = version.unwrap_or(newest);
            if !cx.config().has(Flaw::NoJournal) {
                self.disk_state_mut(disk).newest_versions[usize::from(stripe)] = version;
            }

            if self.is_up(disk) {
                writing.push(chunk);
                let sector = cx.config().checksummed_sector(stripe, disk, content);
                cx.send(disk, Msg::Put { stripe, task: number, sector, version });
            } else {
                self.disk_state_mut(disk).stale_stripes[usize::from(stripe)] = true;
            }
        }

        self.save(cx);
        let waits = !writing.is_empty();
        if let Some(task) = &mut self.tasks[usize::from(stripe)] {
            task.id = number;
            task.unconfirmed_writes = writing;
        }

        if waits {
            cx.set_timer(Timer::DiskTimeout(stripe), exactly(cx.config().disk_timeout))
        } else {
            self.on_stripe_written(stripe, cx)
        }
    }

    pub(super) fn on_chunk_written(
        &mut self,
        disk: NodeId,
        stripe: Stripe,
        number: u64,
        cx: &mut Cx<'_, Node>,
    ) {
        let chunk = cx.config().chunk_index(stripe, disk);
        let slot = &mut self.tasks[usize::from(stripe)];
        let Some(task) = slot.as_mut().filter(|task| task.id == number) else {
            return fire!(cx, IgnoreOldChunk, disk);
        };

        task.unconfirmed_writes.retain(|writing| *writing != chunk);
        let left = task.unconfirmed_writes.len();
        let known = self.disk_state_mut(disk);
        known.stale_stripes[usize::from(stripe)] = false;

        let whole = !known.stale_stripes.contains(&true);
        fire!(cx, ChunkIsWritten, disk, left);
        if whole {
            cx.trust(disk);
        }

        self.save(cx);
        if left == 0 {
            cx.cancel_timer(Timer::DiskTimeout(stripe));
            self.on_stripe_written(stripe, cx);
        }
    }

    /// Completes a task once every disk that is up has confirmed its chunk.
    pub(super) fn on_stripe_written(&mut self, stripe: Stripe, cx: &mut Cx<'_, Node>) {
        let task = self.tasks[usize::from(stripe)].take();
        let done = match task.map(|task| task.job) {
            Some(StripeJob::Write { client, record, number, value }) => {
                Some((Some(client), record, number, value))
            }
            Some(StripeJob::Replay(JournalEntry { record, number, value, .. })) => {
                Some((None, record, number, value))
            }
            Some(StripeJob::Read { .. } | StripeJob::Rebuild(_)) | None => None,
        };

        if let Some((client, record, number, value)) = done {
            let (_, block) = cx.config().locate_record(record);
            if cx
                .config()
                .code()
                .recovery_equation(block, &self.up_to_date_chunks(stripe, cx))
                .is_none()
            {
                // The write's entry stays in the journal, so the write will be replayed.
                fire!(cx, CannotWrite::Unconfirmed);
                return self.start_next_job(stripe, cx);
            }

            let durable = self.durable_mut();
            durable.journal.retain(|entry| entry.stripe != stripe);
            durable.last_write_numbers[usize::from(record) - 1] = number;
            durable.lost_records[usize::from(record) - 1] = false;
            self.save(cx);
            self.events.push(RecordEvent::WriteCompleted(record, value));
            fire!(cx, StripeIsWritten, record, value);

            if let Some(client) = client {
                cx.send(client, Msg::Answer(RecordAnswer::Written { record, number }));
            }
        }

        self.start_next_job(stripe, cx);
    }

    /// Returns the indices of the stripe's chunks that are not marked as stale.
    pub(super) fn up_to_date_chunks(&self, stripe: Stripe, cx: &Cx<'_, Node>) -> Vec<usize> {
        let is_stale = |chunk: &usize| {
            let disk = cx.config().disk_for_chunk(stripe, *chunk);
            self.durable.disks[usize::from(disk.number()) - 1].stale_stripes[usize::from(stripe)]
        };
        (0..cx.config().code().chunk_count()).filter(|chunk| !is_stale(chunk)).collect()
    }
}
