//! Outcomes per request class, in total and in the last second.

use faultline_sim::Time;

use super::flow::RECENT_BUCKETS;

/// Maximum number of request classes that are counted separately. Any higher class is counted together with the last
/// class.
pub const CLASSES: usize = 10;

/// A client's count of finished requests in each class.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ClassCounts {
    /// Number of served requests, by class.
    pub good: [u64; CLASSES],
    /// Number of requests that were not served, by class.
    pub bad: [u64; CLASSES],
}

impl ClassCounts {
    /// Counts one finished request. `good` is true if it was served.
    pub fn count(&mut self, class: u8, good: bool) {
        let index = usize::from(class).min(CLASSES - 1);
        if good {
            self.good[index] += 1;
        } else {
            self.bad[index] += 1;
        }
    }
}

/// The counts per class for the whole run, and for the last second in buckets of 100 ms.
#[derive(Clone, Copy, Debug, Default)]
pub struct Shares {
    last_counts: ClassCounts,
    /// The counts of the whole run, across restarts of the client.
    pub total: ClassCounts,
    buckets: [(u64, ClassCounts); RECENT_BUCKETS],
}

impl Shares {
    /// Updates the statistics from the client's current counts.
    pub fn observe(&mut self, now: Time, ended: &ClassCounts) {
        let before = std::mem::replace(&mut self.last_counts, *ended);
        if before == *ended {
            return;
        }

        let number = now.0 / 100_000;
        let tenth = &mut self.buckets[(number % RECENT_BUCKETS as u64) as usize];
        if tenth.0 != number {
            *tenth = (number, ClassCounts::default());
        }

        for class in 0..CLASSES {
            // A restarted client counts from zero.
            let good = ended.good[class].saturating_sub(before.good[class]);
            let bad = ended.bad[class].saturating_sub(before.bad[class]);
            for counts in [&mut tenth.1, &mut self.total] {
                counts.good[class] += good;
                counts.bad[class] += bad;
            }
        }
    }

    /// Returns how many requests of these classes were served in the last second, and how many were not.
    pub fn last_second(&self, now: Time, classes: std::ops::Range<usize>) -> (u64, u64) {
        let number = now.0 / 100_000;
        let recent = self.buckets.iter().filter(|(of, _)| of + RECENT_BUCKETS as u64 > number);
        recent.fold((0, 0), |(good, bad), (_, ended)| {
            let sum = |counts: &[u64; CLASSES]| counts[classes.clone()].iter().sum::<u64>();
            (good + sum(&ended.good), bad + sum(&ended.bad))
        })
    }
}
