//! Heartbeats with incarnation and sequence numbers, which let a monitor distinguish new heartbeats from stale ones.

use std::fmt;

use faultline_sim::Time;

/// A heartbeat. Later heartbeats compare greater, even across restarts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Beat {
    /// The sender's incarnation, which starts at 1 and grows with each restart; see [`next_incarnation`].
    pub incarnation: u64,
    /// The sequence number within the incarnation, starting at 1.
    pub number: u64,
}

/// Returns the incarnation number of a node that is starting. The number distinguishes the node's new heartbeats from
/// delayed heartbeats of its earlier incarnations.
///
/// This is normally the saved incarnation plus one. If the disk is empty, the number is derived from the clock instead,
/// like Cassandra's generation. If the node started at 1 again, monitors would ignore its heartbeats as stale.
pub fn next_incarnation(saved: u64, now: Time) -> u64 {
    if saved == 0 { 1 + now.0 / 1_000 } else { saved + 1 }
}

impl fmt::Display for Beat {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "heartbeat {} of incarnation {}", self.number, self.incarnation)
    }
}

/// How a heartbeat relates to the newest heartbeat received so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BeatStatus {
    /// The first heartbeat from this node.
    First,
    /// The heartbeat directly follows the newest heartbeat received so far.
    Next,
    /// The heartbeat is from the same incarnation, but this many heartbeats in between are lost or delayed.
    Missed(u64),
    /// A later incarnation: the node has restarted.
    NewLife,
    /// A duplicate or an older heartbeat, which carries no new information.
    Old,
}

impl Beat {
    /// Returns the next heartbeat of the same incarnation.
    pub fn next(self) -> Beat {
        Beat { number: self.number + 1, ..self }
    }

    /// Classifies this heartbeat, given the newest one received so far.
    pub fn classify(self, newest: Option<Beat>) -> BeatStatus {
        let Some(newest) = newest else { return BeatStatus::First };
        if self.incarnation > newest.incarnation {
            return BeatStatus::NewLife;
        }
        if self <= newest {
            return BeatStatus::Old;
        }

        match self.number - newest.number - 1 {
            0 => BeatStatus::Next,
            missed => BeatStatus::Missed(missed),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn incarnation_number_increases_even_after_a_disk_wipe() {
        assert_eq!(next_incarnation(0, Time::ZERO), 1);
        assert_eq!(next_incarnation(1, Time(60_000_000)), 2);
        let wiped = next_incarnation(0, Time(61_000_000));
        assert!(wiped > 2 && next_incarnation(wiped, Time(62_000_000)) == wiped + 1);
    }

    #[test]
    fn heartbeats_are_classified_by_incarnation_and_number() {
        let at = |incarnation, number| Beat { incarnation, number };
        assert_eq!(at(1, 1).classify(None), BeatStatus::First);
        assert_eq!(at(1, 5).classify(Some(at(1, 4))), BeatStatus::Next);
        assert_eq!(at(1, 7).classify(Some(at(1, 4))), BeatStatus::Missed(2));
        assert_eq!(at(1, 4).classify(Some(at(1, 4))), BeatStatus::Old);
        assert_eq!(at(1, 900).classify(Some(at(2, 1))), BeatStatus::Old);
        assert_eq!(at(2, 1).classify(Some(at(1, 900))), BeatStatus::NewLife);
    }
}
