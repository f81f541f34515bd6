//! The bugs in how the course's code numbers and loads checkpoints.

use faultline_sim::{Span, Time};

use super::disk::Disk;
use super::worker::LoadResult;
use super::writer::{LoadedCheckpoint, ProgramVersion};

/// Loads the last file, without checking that its blocks match or falling back to an older file.
pub fn load_unchecked(disk: &Disk, version: ProgramVersion) -> LoadResult {
    let files = disk.files();
    let Some((name, blocks)) = files.last() else { return LoadResult::NoCheckpoint };

    let parts: Option<Vec<_>> = blocks.iter().copied().collect();
    match parts.as_deref() {
        Some([first, middle, last]) => {
            let mixed = first.work_done != middle.work_done || first.work_done != last.work_done;
            // The file records which program version wrote it, but the course's code does not check that version.
            let pieces_done = version.to_pieces(first.work_done);
            LoadResult::Loaded(
                LoadedCheckpoint { number: first.checkpoint_number, pieces_done },
                mixed,
            )
        }
        Some(_) | None => LoadResult::ParseError(*name),
    }
}

/// Returns the time of a wall clock that was set back by `offset`, which serves as a checkpoint's number.
pub fn wall_clock_seconds(now: Time, offset: Span) -> u64 {
    // The wall clock starts at a large value, so that it can be set back without becoming negative.
    const WALL_CLOCK_EPOCH: u64 = 1_000_000;
    WALL_CLOCK_EPOCH + now.0 / 1_000_000 - offset.0 / 1_000_000
}
