//! Jobs and tasks: the array's operations on a single stripe.

use faultline_kit::records::Number;
use faultline_sim::NodeId;

use super::code::Chunk;
use super::message::Stripe;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Job {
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
    /// Distinguishes these chunks from those of older writes.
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
pub struct Task {
    /// Distinguishes the answers for this task from those for older ones.
    pub number: u64,
    pub job: Job,
    /// The status of each chunk of the stripe.
    pub chunk_status: Vec<ChunkStatus>,
    /// Indices of the chunks whose writes have not been confirmed yet.
    pub unconfirmed_writes: Vec<usize>,
    /// Whether all chunks have been requested.
    pub requested_all: bool,
    /// Whether the missing chunks have been requested a second time.
    pub is_retried: bool,
}

impl Task {
    pub fn new(number: u64, job: Job, chunks: usize) -> Task {
        Task {
            number,
            job,
            chunk_status: vec![ChunkStatus::NotRequested; chunks],
            unconfirmed_writes: Vec::new(),
            requested_all: false,
            is_retried: false,
        }
    }

    /// Returns the indices of the chunks that have arrived.
    pub fn arrived_chunks(&self) -> Vec<usize> {
        let is_here = |chunk: &usize| matches!(self.chunk_status[*chunk], ChunkStatus::Received(_));
        (0..self.chunk_status.len()).filter(is_here).collect()
    }

    /// Returns a chunk's content. Panics if it has not arrived.
    pub fn chunk(&self, index: usize) -> Chunk {
        match self.chunk_status[index] {
            ChunkStatus::Received(chunk) => chunk,
            ChunkStatus::NotRequested | ChunkStatus::Requested | ChunkStatus::Missing => {
                panic!("equations use only chunks that have arrived")
            }
        }
    }
}
