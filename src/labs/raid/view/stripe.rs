//! The facts of one stripe: the state of each chunk, and which data blocks they yield.

use faultline_picture::{Sign, Tone};
use faultline_sim::{Condition, NodeId, tr};

use crate::protocol::config::RedundancyScheme;
use crate::protocol::message::Stripe;
use crate::spec::health::{ArrayHealth, StripeSafety};

#[derive(PartialEq)]
pub struct StripeFacts {
    /// One chunk for each disk.
    pub chunks: Vec<Chunk>,
    pub blocks: Vec<Block>,
    pub safety: StripeSafety,
    /// Number of usable chunks. With mirroring, it is the number of copies of the block that has the fewest.
    pub usable: usize,
}

#[derive(PartialEq)]
pub struct Chunk {
    /// The chunk's row in the code's matrix.
    pub index: usize,
    pub state: ChunkState,
    pub can_flip: bool,
}

#[derive(Clone, Copy, PartialEq)]
pub enum ChunkState {
    Usable,
    /// Outdated, or on a disk that the array cannot use.
    Unavailable,
    Damaged,
    /// Not yet written to a replacement disk.
    Absent,
    OnFailedDisk,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Block {
    Stored,
    Computable,
    Missing,
}

impl Chunk {
    fn new(health: &ArrayHealth, disk: NodeId, stripe: Stripe) -> Chunk {
        let config = health.world.config();
        let condition = health.disk_condition(disk);
        let sector = health.sector_slot(disk, stripe).and_then(|slot| slot.sector);
        let state = match sector {
            _ if health.has_usable_chunk(disk, stripe) => ChunkState::Usable,
            _ if health.has_corrupt_chunk(disk, stripe) => ChunkState::Damaged,
            _ if condition == Condition::Down => ChunkState::OnFailedDisk,
            None if health.has_stale_chunk(disk, stripe) => ChunkState::Absent,
            Some(_) => ChunkState::Unavailable,
            None => ChunkState::Damaged,
        };

        let can_flip = condition == Condition::Up && sector.is_some();
        Chunk { index: config.chunk_index(stripe, disk), state, can_flip }
    }
}

impl StripeFacts {
    pub fn new(health: &ArrayHealth, stripe: Stripe) -> StripeFacts {
        let config = health.world.config();
        let code = health.world.config().code();
        let disks = health.world.roster().all('d');
        let chunks: Vec<Chunk> = disks.iter().map(|it| Chunk::new(health, *it, stripe)).collect();
        let usable: Vec<usize> =
            chunks.iter().filter(|it| it.state == ChunkState::Usable).map(|it| it.index).collect();
        let copies = |block| {
            usable.iter().filter(|it| !code.is_parity(**it) && code.depends_on(**it, block)).count()
        };

        let block = |block| match copies(block) {
            _ if health.durable.lost_records[usize::from(config.record_at(stripe, block)) - 1] => {
                Block::Missing
            }
            0 => {
                code.recovery_equation(block, &usable).map_or(Block::Missing, |_| Block::Computable)
            }
            _ => Block::Stored,
        };

        let blocks = 0..code.data_block_count();
        StripeFacts {
            chunks,
            blocks: blocks.clone().map(block).collect(),
            safety: health.stripe_safety(stripe),
            usable: match config.scheme {
                RedundancyScheme::Raid10 => blocks.map(copies).min().unwrap_or(0),
                _ => usable.len(),
            },
        }
    }

    /// Returns a key that sorts the weakest stripe first.
    pub(super) fn rank(&self) -> (bool, usize, usize) {
        let stored = self.blocks.iter().filter(|it| **it == Block::Stored).count();
        (!self.blocks.contains(&Block::Missing), self.usable, stored)
    }

    pub(super) fn status(&self) -> (&'static str, Tone, Sign) {
        match self.safety {
            StripeSafety::Unreadable if self.blocks.contains(&Block::Stored) => {
                (tr!("incomplete"), Tone::Bad, Sign::Wrong)
            }
            StripeSafety::Unreadable => (tr!("unreadable"), Tone::Bad, Sign::Wrong),
            _ if self.blocks.contains(&Block::Missing) => {
                (tr!("data lost"), Tone::Bad, Sign::Wrong)
            }
            StripeSafety::AtRisk => (tr!("at risk"), Tone::Doubt, Sign::Alert),
            StripeSafety::Safe => (tr!("safe"), Tone::Good, Sign::Right),
        }
    }
}
