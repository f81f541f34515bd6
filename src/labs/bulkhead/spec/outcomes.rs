//! The users' outcomes for each dependency, over exactly the last second, like the page's served count.

use std::collections::VecDeque;

use faultline_kit::path::shares::ClassCounts;
use faultline_sim::Time;
use faultline_sim::requests::WINDOW;

use crate::protocol::config::DEPENDENCIES;

/// The time, the dependency, and the numbers of served and unserved requests, oldest first.
#[derive(Clone, Default)]
pub struct RecentOutcomes(VecDeque<(Time, usize, u64, u64)>);

impl RecentOutcomes {
    /// Records how the run's totals have grown in one step.
    pub fn observe(&mut self, now: Time, before: &ClassCounts, after: &ClassCounts) {
        while self.0.pop_front_if(|(time, ..)| *time + WINDOW <= now).is_some() {}
        for index in 0..DEPENDENCIES {
            let good = after.good[index].saturating_sub(before.good[index]);
            let bad = after.bad[index] - before.bad[index];
            if good + bad > 0 {
                self.0.push_back((now, index, good, bad));
            }
        }
    }

    /// Returns how many requests for a dependency were served, and how many were not.
    pub fn last_second(&self, now: Time, index: usize) -> (u64, u64) {
        let own = self.0.iter().filter(|(time, of, ..)| *of == index && now < *time + WINDOW);
        own.fold((0, 0), |sum, (.., good, bad)| (sum.0 + good, sum.1 + bad))
    }
}
