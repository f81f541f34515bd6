//! [`Serial`], a number with which a node matches replies to its requests.

use std::fmt;
use std::hash::{Hash, Hasher};

use faultline_sim::{Cx, Protocol};

/// How many numbers a node has between two restarts. No run is long enough to use them all.
const NUMBERS_PER_START: u64 = 1_000_000_000_000;

/// A serial number that a node never reuses, although it keeps its counter only in memory. Like a boot id, the number
/// of restarts tells a late reply to an earlier process from a reply to this one.
///
/// It is shown as `7` before the first restart, and as `2-7` after it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Serial(pub u64);

impl Serial {
    /// Returns the value with which a starting node initializes its counter.
    pub fn start<P: Protocol>(cx: &Cx<'_, P>) -> Serial {
        Serial(cx.restart_count() * NUMBERS_PER_START)
    }

    /// Increments the counter, and returns its new value.
    pub fn advance(&mut self) -> Serial {
        self.0 += 1;
        *self
    }

    /// Returns the part that is counted since the node's latest start.
    pub fn count(self) -> u64 {
        self.0 % NUMBERS_PER_START
    }
}

/// Hashes only the count, because a run's digest already covers the restarts.
impl Hash for Serial {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.count().hash(state);
    }
}

impl fmt::Display for Serial {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 / NUMBERS_PER_START {
            0 => write!(f, "{}", self.0),
            restarts => write!(f, "{}-{}", restarts + 1, self.count()),
        }
    }
}
