//! What a replica has: how new it is, and whether it has the same as another.

use std::fmt;
use std::rc::Rc;

use faultline_sim::NodeId;

/// How new something is: of two versions the greater one is the newer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// The epoch of the primary that wrote it. Each failover begins a new one; without a primary it is 0.
    pub epoch: u64,
    /// How many writes there have been with it.
    pub number: u64,
    /// The number of the client that wrote it, if no primary puts the writes in order.
    pub by: u8,
}

impl Version {
    /// The same for all writes of this number, whoever wrote them.
    pub fn rank(self) -> (u64, u64) {
        (self.epoch, self.number)
    }

    /// A write that goes to the replicas directly.
    pub fn written_by(client: NodeId, number: u64) -> Version {
        Version { epoch: 0, number, by: client.number() }
    }
}

/// `7`, and `7 of c2` where the second client wrote it.
impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.by {
            0 | 1 => write!(f, "{}", self.number),
            by => write!(f, "{} of c{by}", self.number),
        }
    }
}

/// The writes that a replica has, as the last version of each epoch: in between there are no gaps.
///
/// Without a primary only the newest version counts, and the log has one entry.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Log(Rc<Vec<Version>>);

impl Log {
    pub fn of(version: Version) -> Log {
        Log(Rc::new(vec![version]))
    }

    pub fn newest(&self) -> Version {
        self.0.last().copied().unwrap_or_default()
    }

    /// How many writes it has.
    pub fn number(&self) -> u64 {
        self.newest().number
    }

    /// Goes on in a new epoch with what is there.
    pub fn begin(&mut self, epoch: u64) {
        let number = self.number();
        Rc::make_mut(&mut self.0).push(Version { epoch, number, by: 0 });
    }

    /// Writes more in the epoch of the last entry.
    pub fn append(&mut self, count: u64) {
        let last = Rc::make_mut(&mut self.0).last_mut();
        last.expect("a primary begins its epoch before it writes").number += count;
    }

    /// The same log without the writes after this one, which must be of its last epoch.
    pub fn until(&self, number: u64) -> Log {
        let mut log = self.clone();
        if let Some(last) = Rc::make_mut(&mut log.0).last_mut() {
            last.number = number;
        }
        log
    }

    /// Whether that write is in it.
    pub fn has(&self, version: Version) -> bool {
        let epoch = self.0.iter().find(|last| last.number >= version.number);
        version.number == 0 || epoch.is_some_and(|last| last.epoch == version.epoch)
    }

    /// Its last write of that epoch, or 0 if it has none.
    pub fn end_of(&self, epoch: u64) -> u64 {
        self.0.iter().find(|last| last.epoch == epoch).map_or(0, |last| last.number)
    }

    /// How many writes both logs begin with.
    pub fn in_common(&self, other: &Log) -> u64 {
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

    /// Whether the other one has all that this one has, in the same order.
    pub fn is_prefix_of(&self, other: &Log) -> bool {
        self.in_common(other) == self.number()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A log with so many writes at the end of each epoch.
    fn log(ends: &[(u64, u64)]) -> Log {
        let version = |&(epoch, number): &(u64, u64)| Version { epoch, number, by: 0 };
        Log(Rc::new(ends.iter().map(version).collect()))
    }

    #[test]
    fn two_logs_have_in_common_what_they_had_before_they_parted() {
        let old = log(&[(1, 500)]);
        let new = log(&[(1, 400), (2, 700)]);
        assert_eq!((old.in_common(&new), new.in_common(&old)), (400, 400));
        assert!(!old.is_prefix_of(&new));
        assert!(log(&[(1, 400), (2, 600)]).is_prefix_of(&new));
        assert!(log(&[(1, 300)]).is_prefix_of(&new));
        assert!(Log::default().is_prefix_of(&new));
        let written = |epoch, number| new.has(Version { epoch, number, by: 0 });
        assert!(written(1, 400) && written(2, 401) && !written(1, 401) && !written(2, 701));
    }
}
