//! Determines which chunks the array can use, and how close each stripe is to losing data.

use faultline_sim::{Condition, NodeId, World};

use crate::protocol::array::{ArrayDurable, DiskState};
use crate::protocol::disk::SectorSlot;
use crate::protocol::message::{ARRAY, Stripe};
use crate::protocol::node::{Durable, Node};
use crate::protocol::variants::Flaw;

/// The disks' contents, together with what the array knows about them.
pub struct ArrayHealth<'a> {
    pub world: &'a World<Node>,
    pub durable: &'a ArrayDurable,
}

/// How close a stripe is to losing data.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum StripeSafety {
    /// The stripe would survive the loss of one more chunk, whichever chunk that is.
    Safe,
    /// Losing one more chunk may lose data.
    AtRisk,
    /// The stripe cannot be read now.
    Unreadable,
}

impl ArrayHealth<'_> {
    /// Returns the array's view of a disk.
    pub fn disk_state(&self, disk: NodeId) -> &DiskState {
        &self.durable.disks[usize::from(disk.number()) - 1]
    }

    /// Returns whether the link between the array and a disk is cut in either direction.
    pub fn is_cut_off(&self, disk: NodeId) -> bool {
        self.world.is_cut(ARRAY, disk) || self.world.is_cut(disk, ARRAY)
    }

    pub fn disk_condition(&self, disk: NodeId) -> Condition {
        self.world.condition(disk).unwrap_or(Condition::Down)
    }

    /// Returns a disk's slot for `stripe`, even if the disk is down.
    pub fn sector_slot(&self, disk: NodeId, stripe: Stripe) -> Option<SectorSlot> {
        match self.world.durable(disk)? {
            Durable::Disk(slots) => slots.get(usize::from(stripe)).copied(),
            Durable::Nothing | Durable::Array(_) | Durable::Client(_) => None,
        }
    }

    /// Returns whether `disk` lacks its newest chunk of `stripe`. A chunk that is being written is safe in the
    /// journal, and does not count as missing.
    pub fn has_stale_chunk(&self, disk: NodeId, stripe: Stripe) -> bool {
        let known = self.disk_state(disk);
        let version = self.sector_slot(disk, stripe).map_or(0, |slot| slot.version);
        known.stale_stripes[usize::from(stripe)]
            || version < known.newest_versions[usize::from(stripe)]
                && !self.durable.is_writing(stripe)
    }

    /// Returns whether a chunk is available, up to date and undamaged.
    pub fn has_usable_chunk(&self, disk: NodeId, stripe: Stripe) -> bool {
        let sector = self.sector_slot(disk, stripe).and_then(|slot| slot.sector);
        let is_intact = sector.is_some() && !self.has_corrupt_chunk(disk, stripe);
        self.disk_condition(disk) == Condition::Up
            && self.disk_state(disk).is_up
            && !self.is_cut_off(disk)
            && is_intact
            && !self.has_stale_chunk(disk, stripe)
    }

    /// Returns whether a stored chunk fails its checksum, even if its disk is down.
    pub fn has_corrupt_chunk(&self, disk: NodeId, stripe: Stripe) -> bool {
        let sector = self.sector_slot(disk, stripe).and_then(|slot| slot.sector);
        sector
            .is_some_and(|it| self.world.config().checksummed_sector(stripe, disk, it.chunk) != it)
    }

    fn usable_chunks(&self, stripe: Stripe) -> Vec<usize> {
        let config = self.world.config();
        let good =
            |chunk: &usize| self.has_usable_chunk(config.disk_for_chunk(stripe, *chunk), stripe);
        (0..config.code().chunk_count()).filter(good).collect()
    }

    /// Counts the records that the usable chunks yield.
    pub fn readable_records(&self) -> usize {
        let config = self.world.config();
        let is_readable = |record: &u8| {
            let (stripe, block) = config.locate_record(*record);
            !self.durable.lost_records[usize::from(*record) - 1]
                && config.code().recovery_equation(block, &self.usable_chunks(stripe)).is_some()
        };
        (1..=config.record_count()).filter(is_readable).count()
    }

    /// Returns whether a record can be read but not written. Its parity depends on an unreadable block, and the array
    /// waits for a missing disk before it gives that block up.
    pub fn is_read_only(&self, record: u8) -> bool {
        let config = self.world.config();
        let code = self.world.config().code();
        let (stripe, block) = config.locate_record(record);
        let usable = self.usable_chunks(stripe);
        let is_readable = |block| code.recovery_equation(block, &usable).is_some();
        let shares_chunk = |other| {
            (0..code.chunk_count())
                .any(|it| code.depends_on(it, block) && code.depends_on(it, other))
        };

        self.durable.disks.iter().any(|it| !it.is_up)
            && !config.has(Flaw::GivesUpEarly)
            && !self.durable.lost_records[usize::from(record) - 1]
            && is_readable(block)
            && (0..code.data_block_count()).any(|it| shares_chunk(it) && !is_readable(it))
    }

    pub fn stripe_safety(&self, stripe: Stripe) -> StripeSafety {
        let code = self.world.config().code();
        let available = self.usable_chunks(stripe);
        if !code.can_recover_all_blocks(&available) {
            return StripeSafety::Unreadable;
        }

        let without = |gone: &usize| -> Vec<usize> {
            available.iter().copied().filter(|chunk| chunk != gone).collect()
        };
        if available.iter().all(|gone| code.can_recover_all_blocks(&without(gone))) {
            StripeSafety::Safe
        } else {
            StripeSafety::AtRisk
        }
    }

    pub fn worst_stripe_safety(&self) -> StripeSafety {
        let all: Vec<StripeSafety> =
            (0..self.world.config().stripes).map(|it| self.stripe_safety(it)).collect();
        let has = |safety| all.contains(&safety);
        match (has(StripeSafety::Unreadable), has(StripeSafety::AtRisk)) {
            (true, _) => StripeSafety::Unreadable,
            (false, true) => StripeSafety::AtRisk,
            (false, false) => StripeSafety::Safe,
        }
    }
}
