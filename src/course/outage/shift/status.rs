//! The details behind the share of failed requests.

use super::OnCallShift;

impl OnCallShift {
    /// Returns whether the jobs of a queue count towards the goal.
    pub fn counts_jobs(&self) -> bool {
        self.outage.setup.lab().system_map(&*self.run).is_some_and(|it| it.has_job_goal)
    }

    /// Returns how many of the latest second's failed requests were not admitted.
    pub fn turned_away(&self) -> u64 {
        let (demand, admitted) = self.demand_and_admitted_load;
        let count = self.turned_away_total().saturating_sub(self.previously_turned_away)
            + demand.saturating_sub(admitted);
        count.min(self.traffic.last().map_or(0, |it| it.failed))
    }

    /// Returns the number of seconds without a failure after which the goal will have held for long enough.
    pub fn remaining_hold(&self) -> u64 {
        let hold = self.outage.hold_seconds;
        let is_enough = |more: &u64| {
            let kept = self.traffic.iter().rev().take((hold - more) as usize);
            kept.map(|it| it.failed_share).sum::<u64>() / hold <= self.allowed_failure_share()
                && self.alert.is_some_and(|(at, _)| self.now() + more >= at + hold)
        };
        (0..hold).find(is_enough).unwrap_or(hold)
    }

    pub(super) fn turned_away_total(&self) -> u64 {
        self.outage.setup.lab().system_map(&*self.run).map_or(0, |it| it.turned_away)
    }
}
