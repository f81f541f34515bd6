//! Versions and logs, and how to compare them.

use std::fmt;
use std::rc::Rc;

use faultline_sim::{NodeId, Phrase, phrase};

/// Identifies a write. A greater version is newer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// The epoch of the primary that accepted the write, or 0 if there is no primary. Each failover begins a new epoch.
    pub epoch: u64,
    /// Sequence number: the count of writes up to and including this one.
    pub number: u64,
    /// Id of the client that made the write in leaderless mode. Always 0 if a primary accepted the write.
    pub client: u8,
}

impl Version {
    /// Returns the name of the write.
    pub fn label(self) -> Phrase {
        match self.client {
            0 | 1 => Phrase::verbatim(self.number.to_string()),
            // Translators: the number of a write, and the id of its client, as in "5 of c2".
            client => phrase!("{number} of c{client}", number = self.number),
        }
    }

    /// Returns a key that orders versions while ignoring which client wrote them.
    pub fn order_key(self) -> (u64, u64) {
        (self.epoch, self.number)
    }

    /// Returns the version of a write that `client` sends directly to the replicas.
    pub fn written_by(client: NodeId, number: u64) -> Version {
        Version { epoch: 0, number, client: client.number() }
    }
}

/// Formats a version as `7`, or as `7 of c2` if the second client made the write.
impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.client {
            0 | 1 => write!(f, "{}", self.number),
            by => write!(f, "{} of c{by}", self.number),
        }
    }
}

/// The writes that a replica has. A log has no gaps, so it stores only the last version of each epoch.
///
/// Without a primary only the newest version matters, and the log has one entry.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Log(Rc<Vec<Version>>);

impl Log {
    pub fn from_version(version: Version) -> Log {
        Log(Rc::new(vec![version]))
    }

    pub fn newest_version(&self) -> Version {
        self.0.last().copied().unwrap_or_default()
    }

    /// Returns the number of writes in the log.
    pub fn write_count(&self) -> u64 {
        self.newest_version().number
    }

    /// Starts a new epoch at the current end of the log.
    pub fn begin_epoch(&mut self, epoch: u64) {
        let number = self.write_count();
        Rc::make_mut(&mut self.0).push(Version { epoch, number, client: 0 });
    }

    /// Appends `count` writes to the last epoch.
    pub fn append(&mut self, count: u64) {
        let last = Rc::make_mut(&mut self.0).last_mut();
        last.expect("a primary begins its epoch before it writes").number += count;
    }

    /// Returns the log truncated after write `number`, which must belong to the last epoch.
    pub fn truncated_to(&self, number: u64) -> Log {
        let mut log = self.clone();
        if let Some(last) = Rc::make_mut(&mut log.0).last_mut() {
            last.number = number;
        }
        log
    }

    /// Returns whether the log contains `version`.
    pub fn contains(&self, version: Version) -> bool {
        let epoch = self.0.iter().find(|last| last.number >= version.number);
        version.number == 0 || epoch.is_some_and(|last| last.epoch == version.epoch)
    }

    /// Returns the number of the last write in `epoch`, or 0 if the log lacks that epoch.
    pub fn last_write_of_epoch(&self, epoch: u64) -> u64 {
        self.0.iter().find(|last| last.epoch == epoch).map_or(0, |last| last.number)
    }

    /// Returns the length of the common prefix of both logs.
    pub fn common_prefix_len(&self, other: &Log) -> u64 {
        let mut common = 0;
        for (ours, theirs) in self.0.iter().zip(other.0.iter()) {
            if ours.epoch != theirs.epoch {
                break;
            }
            common = ours.number.min(theirs.number);
            if ours.number != theirs.number {
                break;
            }
        }
        common
    }

    /// Returns whether `other` starts with all writes of this log.
    pub fn is_prefix_of(&self, other: &Log) -> bool {
        self.common_prefix_len(other) == self.write_count()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Builds a log from pairs of an epoch and its last write number.
    fn log(ends: &[(u64, u64)]) -> Log {
        let version = |&(epoch, number): &(u64, u64)| Version { epoch, number, client: 0 };
        Log(Rc::new(ends.iter().map(version).collect()))
    }

    #[test]
    fn the_common_prefix_ends_where_two_logs_diverge() {
        let old = log(&[(1, 500)]);
        let new = log(&[(1, 400), (2, 700)]);
        assert_eq!((old.common_prefix_len(&new), new.common_prefix_len(&old)), (400, 400));
        assert!(!old.is_prefix_of(&new));
        assert!(log(&[(1, 400), (2, 600)]).is_prefix_of(&new));
        assert!(log(&[(1, 300)]).is_prefix_of(&new));
        assert!(Log::default().is_prefix_of(&new));
        let written = |epoch, number| new.contains(Version { epoch, number, client: 0 });
        assert!(written(1, 400) && written(2, 401) && !written(1, 401) && !written(2, 701));
    }
}
