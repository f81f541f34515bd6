//! A disk with a write cache, and the states that a power failure can leave it in.
//!
//! Writes go to the cache first. They are guaranteed to be on disk only after a sync, and a file's contents and its
//! name are synced separately. Until then, any subset of the blocks may have reached the disk. Changes to names reach
//! the disk in order, because file systems journal them.

use std::fmt;

use super::writer::ProgramVersion;

/// Maximum number of unsynced blocks. The limit ensures that all possible outcomes of a power failure can be numbered
/// with a `u64`.
const MAX_UNSYNCED_BLOCKS: usize = 48;

/// The name of a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum FileName {
    /// A checkpoint that is being written.
    Temporary,
    /// A numbered checkpoint. In the course's code, the number is the wall-clock time in seconds.
    Checkpoint(u64),
}

impl fmt::Display for FileName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            FileName::Temporary => f.write_str("checkpoint.tmp"),
            FileName::Checkpoint(number) => write!(f, "checkpoint-{number}"),
        }
    }
}

/// One block of a checkpoint file. All blocks of a complete checkpoint are identical.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Block {
    pub checkpoint_number: u64,
    /// The amount of completed work, in the unit of the program version that wrote the block.
    pub work_done: u64,
    pub version: ProgramVersion,
}

/// The contents of a file, independent of its name, like an inode.
#[derive(Clone, Debug, PartialEq, Eq)]
struct FileContents {
    /// The file's blocks in order. An entry is `None` if a power failure lost that block.
    blocks: Vec<Option<Block>>,
    /// Number of leading blocks that are guaranteed to be on disk.
    synced_blocks: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum DirectoryChange {
    Create(FileName, usize),
    Rename(FileName, FileName),
    Remove(FileName),
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Disk {
    contents: Vec<FileContents>,
    /// The synced directory, which maps each name to an index into `contents`.
    synced_directory: Vec<(FileName, usize)>,
    /// Changes to the directory since it was last synced.
    unsynced_directory_changes: Vec<DirectoryChange>,
}

impl Disk {
    /// Creates an empty file, replacing any existing file with this name.
    pub fn create(&mut self, name: FileName) {
        self.contents.push(FileContents { blocks: Vec::new(), synced_blocks: 0 });
        self.unsynced_directory_changes
            .push(DirectoryChange::Create(name, self.contents.len() - 1));
    }

    pub fn append(&mut self, name: FileName, block: Block) {
        let index = self.lookup(name).expect("a file is created before it is written");
        self.contents[index].blocks.push(Some(block));
    }

    pub fn rename(&mut self, from: FileName, to: FileName) {
        self.unsynced_directory_changes.push(DirectoryChange::Rename(from, to));
    }

    pub fn remove(&mut self, name: FileName) {
        self.unsynced_directory_changes.push(DirectoryChange::Remove(name));
    }

    /// Waits until a file's contents are on disk.
    pub fn sync_file(&mut self, name: FileName) {
        let index = self.lookup(name).expect("a file is created before it is synced");
        self.contents[index].synced_blocks = self.contents[index].blocks.len();
    }

    /// Syncs the directory, so that all creations, renames and removals so far survive a power failure.
    pub fn sync_directory(&mut self) {
        self.synced_directory = self.directory();
        self.unsynced_directory_changes.clear();
        self.drop_unreferenced();
    }

    /// Returns all files with their blocks, sorted by name.
    pub fn files(&self) -> Vec<(FileName, &[Option<Block>])> {
        let found = self.directory().into_iter();
        found.map(|(name, index)| (name, &self.contents[index].blocks[..])).collect()
    }

    /// Returns the number of a file's synced blocks, and whether its name is synced.
    pub fn sync_state(&self, name: FileName) -> (usize, bool) {
        let index = self.lookup(name);
        let synced = index.map_or(0, |index| self.contents[index].synced_blocks);
        (synced, index.is_some_and(|index| self.synced_directory.contains(&(name, index))))
    }

    /// Returns the number of possible outcomes of a power failure at this moment.
    pub fn power_failure_outcome_count(&self) -> u64 {
        (self.unsynced_directory_changes.len() as u64 + 1) << self.unsynced_blocks().len()
    }

    /// Returns the disk after a power failure. `outcome` must be less than [`Disk::power_failure_outcome_count`].
    pub fn after_power_failure(&self, outcome: u64) -> Disk {
        assert!(outcome < self.power_failure_outcome_count(), "the outcome is out of range");
        let mut disk = self.clone();
        let unsynced = self.unsynced_blocks();
        for (digit, &(index, block)) in unsynced.iter().enumerate() {
            if outcome >> digit & 1 == 0 {
                disk.contents[index].blocks[block] = None;
            }
        }

        disk.unsynced_directory_changes.truncate((outcome >> unsynced.len()) as usize);
        disk.sync_directory();
        disk.contents
            .iter_mut()
            .for_each(|contents| contents.synced_blocks = contents.blocks.len());
        disk
    }

    /// Returns the blocks that may not be on disk yet. Only the last [`MAX_UNSYNCED_BLOCKS`] unsynced blocks are
    /// returned. The operating system is assumed to have flushed any older blocks.
    fn unsynced_blocks(&self) -> Vec<(usize, usize)> {
        let of = |(index, contents): (usize, &FileContents)| {
            (contents.synced_blocks..contents.blocks.len()).map(move |block| (index, block))
        };
        let mut blocks: Vec<_> = self.contents.iter().enumerate().flat_map(of).collect();
        blocks.drain(..blocks.len().saturating_sub(MAX_UNSYNCED_BLOCKS));
        blocks
    }

    /// Returns the directory as a program sees it, including unsynced changes.
    fn directory(&self) -> Vec<(FileName, usize)> {
        let mut names = self.synced_directory.clone();
        for change in &self.unsynced_directory_changes {
            match *change {
                DirectoryChange::Create(name, index) => {
                    names.retain(|(other, _)| *other != name);
                    names.push((name, index));
                }
                DirectoryChange::Rename(from, to) => {
                    names.retain(|(other, _)| *other != to);
                    names.iter_mut().filter(|(name, _)| *name == from).for_each(|it| it.0 = to);
                }
                DirectoryChange::Remove(name) => names.retain(|(other, _)| *other != name),
            }
        }

        names.sort_unstable();
        names
    }

    fn lookup(&self, name: FileName) -> Option<usize> {
        self.directory().into_iter().find(|(other, _)| *other == name).map(|(_, index)| index)
    }

    /// Drops contents that no name refers to.
    fn drop_unreferenced(&mut self) {
        let kept: Vec<usize> = self.synced_directory.iter().map(|(_, index)| *index).collect();
        let mut contents = Vec::new();
        for (name, index) in kept.into_iter().enumerate() {
            self.synced_directory[name].1 = contents.len();
            contents.push(self.contents[index].clone());
        }
        self.contents = contents;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NEW_FILE: FileName = FileName::Checkpoint(2);
    const BLOCK: Block =
        Block { checkpoint_number: 2, work_done: 7, version: ProgramVersion::Pieces };

    fn list_files(disk: &Disk) -> Vec<(FileName, Vec<Option<Block>>)> {
        disk.files().into_iter().map(|(name, blocks)| (name, blocks.to_vec())).collect()
    }

    #[test]
    fn unsynced_writes_may_be_lost_in_a_power_failure() {
        let mut disk = Disk::default();
        disk.create(NEW_FILE);
        disk.append(NEW_FILE, BLOCK);

        // The directory entry and the block survive independently, which gives four outcomes. The two outcomes in which
        // the directory entry is lost both look like an empty disk.
        assert_eq!(disk.power_failure_outcome_count(), 4);
        let all: Vec<_> =
            (0..4).map(|outcome| list_files(&disk.after_power_failure(outcome))).collect();
        assert_eq!(
            all,
            [vec![], vec![], vec![(NEW_FILE, vec![None])], vec![(NEW_FILE, vec![Some(BLOCK)])]]
        );
    }

    #[test]
    fn synced_writes_survive_a_power_failure() {
        let mut disk = Disk::default();
        disk.create(FileName::Temporary);
        disk.append(FileName::Temporary, BLOCK);
        disk.sync_file(FileName::Temporary);
        disk.rename(FileName::Temporary, NEW_FILE);
        disk.sync_directory();
        assert_eq!(disk.power_failure_outcome_count(), 1);
        assert_eq!(list_files(&disk.after_power_failure(0)), [(NEW_FILE, vec![Some(BLOCK)])]);
    }

    #[test]
    fn a_rename_can_reach_the_disk_before_the_file_contents() {
        let mut disk = Disk::default();
        disk.create(FileName::Temporary);
        disk.append(FileName::Temporary, BLOCK);
        disk.rename(FileName::Temporary, NEW_FILE);
        let renamed = |disk: &Disk| list_files(disk) == [(NEW_FILE, vec![None])];
        assert!(
            (0..disk.power_failure_outcome_count())
                .any(|it| renamed(&disk.after_power_failure(it)))
        );
    }
}
