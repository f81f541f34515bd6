//! What the array does to one stripe.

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
    /// Give a disk the chunk that it has missed.
    Rebuild(NodeId),
    /// Write again what was being written when the array crashed.
    Finish(Entry),
}

/// Chunks of one stripe that belong together, and the write that they are of.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub stripe: Stripe,
    pub record: u8,
    pub number: Number,
    pub value: u64,
    /// Tells its chunks from those of older writes.
    pub version: u64,
    pub chunks: Vec<(usize, Chunk)>,
}

/// What is known of a chunk while a task runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Found {
    Nothing,
    /// Its disk has not answered yet.
    Asked,
    /// Its disk does not have it.
    Missing,
    Here(Chunk),
}

#[derive(Clone, Debug)]
pub struct Task {
    /// Tells its answers from those to older tasks.
    pub number: u64,
    pub job: Job,
    /// One for each chunk of the stripe.
    pub found: Vec<Found>,
    /// The chunks that disks are still to confirm.
    pub writing: Vec<usize>,
    /// Whether all chunks were asked for.
    pub whole: bool,
    /// Whether those that were missing were asked for a second time.
    pub again: bool,
}

impl Task {
    pub fn new(number: u64, job: Job, chunks: usize) -> Task {
        Task {
            number,
            job,
            found: vec![Found::Nothing; chunks],
            writing: Vec::new(),
            whole: false,
            again: false,
        }
    }

    /// The places of the chunks that are here.
    pub fn here(&self) -> Vec<usize> {
        let is_here = |chunk: &usize| matches!(self.found[*chunk], Found::Here(_));
        (0..self.found.len()).filter(is_here).collect()
    }

    /// A chunk that is here.
    pub fn chunk(&self, place: usize) -> Chunk {
        match self.found[place] {
            Found::Here(chunk) => chunk,
            Found::Nothing | Found::Asked | Found::Missing => panic!("equations use what is here"),
        }
    }
}
