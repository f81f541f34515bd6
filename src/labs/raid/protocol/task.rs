//! Jobs and tasks: the array's operations on a single stripe.

use faultline_kit::records::Number;
use faultline_sim::NodeId;

use super::code::Chunk;
use super::message::Stripe;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StripeJob {
    Read {
        client: NodeId,
        record: u8,
        number: Number,
    },
    Write {
        client: NodeId,
        record: u8,
        number: Number,
        value: u64,
    },
    /// Reconstructs the chunk that this disk has missed.
    Rebuild(NodeId),
    /// Replays a journal entry whose write was interrupted.
    Replay(JournalEntry),
}

/// A journal entry: a client's write, and the chunks that must be updated together for it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct JournalEntry {
    pub stripe: Stripe,
    pub record: u8,
    pub number: Number,
    pub value: u64,
    /// Version of this write, which distinguishes its chunks from those of older writes.
    pub version: u64,
    pub chunks: Vec<(usize, Chunk)>,
}

/// The status of a chunk while a task runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChunkStatus {
    NotRequested,
    /// The chunk's disk has not answered yet.
    Requested,
    /// The chunk's disk timed out, or returned an unreadable, damaged or outdated sector.
    Missing,
    Received(Chunk),
}

#[derive(Clone, Debug)]
pub struct StripeTask {
    /// Unique id that the disks echo in their replies, so that late replies to older tasks can be ignored.
    pub id: u64,
    pub job: StripeJob,
    /// The status of each chunk of the stripe.
    pub chunk_status: Vec<ChunkStatus>,
    /// Indices of the chunks whose writes have not been confirmed yet.
    pub unconfirmed_writes: Vec<usize>,
    /// Whether all chunks have been requested.
    pub has_requested_all_chunks: bool,
    /// Whether the missing chunks have been requested a second time.
    pub has_retried: bool,
}

impl StripeTask {
    pub fn new(number: u64, job: StripeJob, chunks: usize) -> StripeTask {
        StripeTask {
            id: number,
            job,
            chunk_status: vec![ChunkStatus::NotRequested; chunks],
            unconfirmed_writes: Vec::new(),
            has_requested_all_chunks: false,
            has_retried: false,
        }
    }

    /// Returns the indices of the chunks that have arrived.
    pub fn arrived_chunks(&self) -> Vec<usize> {
        let is_here = |chunk: &usize| matches!(self.chunk_status[*chunk], ChunkStatus::Received(_));
        (0..self.chunk_status.len()).filter(is_here).collect()
    }

    /// Returns a chunk's content. Panics if the chunk has not arrived.
    pub fn chunk(&self, index: usize) -> Chunk {
        match self.chunk_status[index] {
            ChunkStatus::Received(chunk) => chunk,
            ChunkStatus::NotRequested | ChunkStatus::Requested | ChunkStatus::Missing => {
                panic!("equations use only chunks that have arrived")
            }
        }
    }
}
