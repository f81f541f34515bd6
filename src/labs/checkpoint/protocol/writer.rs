//! Writing a checkpoint step by step, and finding the newest usable one.

use super::disk::{Block, Disk, FileName};

/// A version of the program, identified by the unit in which its checkpoints count work.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum ProgramVersion {
    #[default]
    Pieces,
    /// Counts in tenths of a piece.
    Tenths,
}

impl ProgramVersion {
    fn units_per_piece(self) -> u64 {
        match self {
            ProgramVersion::Pieces => 1,
            ProgramVersion::Tenths => 10,
        }
    }

    /// Converts a count in this version's unit to pieces.
    pub fn to_pieces(self, number: u64) -> u64 {
        number / self.units_per_piece()
    }
}

/// Number of blocks in a checkpoint.
pub const BLOCKS_PER_CHECKPOINT: usize = 3;

/// One step of writing a checkpoint. The power may fail between any two steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteStep {
    Create,
    Write,
    SyncFile,
    Rename,
    SyncDirectory,
    /// Removes the checkpoints that are no longer needed.
    DeleteOldCheckpoints,
}

/// The steps that write a checkpoint safely.
pub const SAFE_WRITE_STEPS: &[WriteStep] = &[
    WriteStep::Create,
    WriteStep::Write,
    WriteStep::Write,
    WriteStep::Write,
    WriteStep::SyncFile,
    WriteStep::Rename,
    WriteStep::SyncDirectory,
    WriteStep::DeleteOldCheckpoints,
];

/// The steps that write a checkpoint without syncing. With these steps, the file's new name may reach the disk before
/// the file's contents.
pub const STEPS_WITHOUT_SYNC: &[WriteStep] = &[
    WriteStep::Create,
    WriteStep::Write,
    WriteStep::Write,
    WriteStep::Write,
    WriteStep::Rename,
    WriteStep::DeleteOldCheckpoints,
];

/// The steps of the course's code, which writes directly to the final name.
pub const AS_PRINTED_WRITE_STEPS: &[WriteStep] =
    &[WriteStep::Create, WriteStep::Write, WriteStep::Write, WriteStep::Write];

/// A checkpoint that is being written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PendingCheckpoint {
    /// The checkpoint's number. In the course's code, this is the wall-clock time in seconds.
    pub number: u64,
    /// Number of completed pieces of work that the checkpoint records.
    pub pieces_done: u64,
    /// Number of steps completed.
    pub steps_done: usize,
    /// The file's final name.
    pub name: FileName,
    version: ProgramVersion,
}

impl PendingCheckpoint {
    pub fn new(number: u64, done: u64, version: ProgramVersion) -> PendingCheckpoint {
        PendingCheckpoint {
            number,
            pieces_done: done,
            steps_done: 0,
            name: FileName::Checkpoint(number),
            version,
        }
    }

    /// Performs the next step in `steps` and returns that step. `keep` is the number of checkpoints to retain.
    pub fn perform_next_step(
        &mut self,
        steps: &[WriteStep],
        keep: usize,
        disk: &mut Disk,
    ) -> WriteStep {
        let PendingCheckpoint { number, name: last, version, .. } = *self;
        let work_done = self.pieces_done * version.units_per_piece();
        let name = if steps.contains(&WriteStep::Rename) { FileName::Temporary } else { last };
        let step = steps[self.steps_done];
        match step {
            WriteStep::Create => disk.create(name),
            WriteStep::Write => {
                disk.append(name, Block { checkpoint_number: number, work_done, version })
            }
            WriteStep::SyncFile => disk.sync_file(name),
            WriteStep::Rename => disk.rename(name, last),
            WriteStep::SyncDirectory => disk.sync_directory(),
            WriteStep::DeleteOldCheckpoints => {
                let names: Vec<FileName> = disk.files().into_iter().map(|(name, _)| name).collect();
                let old = names.len().saturating_sub(keep);
                names[..old].iter().for_each(|&name| disk.remove(name));
            }
        }

        self.steps_done += 1;
        step
    }
}

/// A checkpoint that was read from disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LoadedCheckpoint {
    pub number: u64,
    pub pieces_done: u64,
}

/// Returns the checkpoint in a file if all of its blocks are present and match each other. Comparing the blocks takes
/// the place of a checksum.
pub fn parse_complete_checkpoint(blocks: &[Option<Block>]) -> Option<LoadedCheckpoint> {
    let first = blocks.first().copied().flatten()?;
    let same = |block: &Option<Block>| *block == Some(first);
    let number = first.checkpoint_number;
    let pieces_done = first.version.to_pieces(first.work_done);
    (blocks.len() == BLOCKS_PER_CHECKPOINT && blocks.iter().all(same))
        .then_some(LoadedCheckpoint { number, pieces_done })
}

/// Returns the newest complete checkpoint.
pub fn newest_checkpoint(disk: &Disk) -> Option<LoadedCheckpoint> {
    newest_checkpoint_file(disk).map(|(_, found)| found)
}

/// Returns the newest complete checkpoint with its file name.
pub fn newest_checkpoint_file(disk: &Disk) -> Option<(FileName, LoadedCheckpoint)> {
    let files = disk.files();
    let checkpoints = files.iter().rev().filter(|(name, _)| *name != FileName::Temporary);
    checkpoints
        .into_iter()
        .find_map(|(name, blocks)| Some((*name, parse_complete_checkpoint(blocks)?)))
}

#[cfg(test)]
mod tests {
    use super::*;

    const OLD_CHECKPOINT: LoadedCheckpoint = LoadedCheckpoint { number: 1, pieces_done: 10 };
    const NEW_CHECKPOINT: LoadedCheckpoint = LoadedCheckpoint { number: 2, pieces_done: 20 };

    /// Writes a checkpoint, and tries every outcome of a power failure after each step. Returns, for each step, the
    /// distinct checkpoints that a restart could recover.
    fn recovered_after_each_step(
        steps: &[WriteStep],
        keep: usize,
    ) -> Vec<Vec<Option<LoadedCheckpoint>>> {
        let mut disk = Disk::default();
        let mut writing = PendingCheckpoint::new(
            OLD_CHECKPOINT.number,
            OLD_CHECKPOINT.pieces_done,
            ProgramVersion::Pieces,
        );

        SAFE_WRITE_STEPS
            .iter()
            .for_each(|_| _ = writing.perform_next_step(SAFE_WRITE_STEPS, 1, &mut disk));

        let mut writing = PendingCheckpoint::new(
            NEW_CHECKPOINT.number,
            NEW_CHECKPOINT.pieces_done,
            ProgramVersion::Tenths,
        );

        let mut found = Vec::new();
        for _ in steps {
            writing.perform_next_step(steps, keep, &mut disk);
            let mut all = Vec::new();
            for outcome in 0..disk.power_failure_outcome_count() {
                let newest = newest_checkpoint(&disk.after_power_failure(outcome));
                if !all.contains(&newest) {
                    all.push(newest);
                }
            }
            found.push(all);
        }
        found
    }

    #[test]
    fn checkpoint_write_is_atomic_under_power_failure_at_any_step() {
        for keep in [1, 2] {
            for (step, found) in
                recovered_after_each_step(SAFE_WRITE_STEPS, keep).into_iter().enumerate()
            {
                let synced = step >= 6;
                let right = |found: &Option<LoadedCheckpoint>| {
                    *found == Some(NEW_CHECKPOINT) || *found == Some(OLD_CHECKPOINT) && !synced
                };
                assert!(found.iter().all(right), "after step {}: {found:?}", step + 1);
            }
        }
    }

    #[test]
    fn old_and_new_checkpoints_can_both_be_lost_without_fsync() {
        let found = recovered_after_each_step(STEPS_WITHOUT_SYNC, 1);
        assert!(found.iter().any(|found| found.contains(&None)), "{found:?}");
    }
}
