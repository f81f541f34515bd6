//! Measures the service separately for the canary and for all other users.

use std::collections::VecDeque;

use faultline_sim::{Audience, Outcome, Request, RequestLog, Time};

use super::REQUEST_TIMEOUT;
use crate::protocol::gate::RequestCounts;
use crate::protocol::router::rollout_rank;

/// Number of batches that are remembered, which is twice as many as are sent within the timeout.
const BATCHES_MAX: usize = 8;

/// The run's request log, divided in two. Index 0 is the canary.
#[derive(Clone)]
pub struct GroupLogs {
    logs: [RequestLog; 2],
    /// The id of each recent batch, and its unanswered requests from each group.
    batches: VecDeque<(u64, [u64; 2])>,
    /// The canary's fraction of a failure that is carried over to the next batch.
    remainder: f64,
}

impl GroupLogs {
    pub fn new() -> GroupLogs {
        let logs = [(); 2].map(|()| RequestLog::new(Audience::Crowd("requests")));
        GroupLogs { logs, batches: VecDeque::new(), remainder: 0.0 }
    }

    /// Applies the deadlines that have passed since the last step, each at its own time.
    fn catch_up(&mut self, now: Time) {
        while let Some(due) =
            self.logs.iter().filter_map(RequestLog::next_change).min().filter(|it| *it <= now)
        {
            self.logs.iter_mut().for_each(|log| log.advance(due, false));
        }
    }

    pub fn advance(&mut self, now: Time) {
        self.catch_up(now);
        self.logs.iter_mut().for_each(|log| log.advance(now, false));
    }

    pub fn withdraw_all(&mut self) {
        self.logs.iter_mut().for_each(|log| log.withdraw_all(0));
    }

    /// Records a batch of `count` requests, numbered from `first`.
    pub fn send(&mut self, batch: u64, first: u64, count: u64, canary_size: u64) {
        let canary =
            (first..first + count).filter(|it| rollout_rank(it % 100) < canary_size).count() as u64;
        let counts = [canary, count - canary];
        for (log, count) in self.logs.iter_mut().zip(counts) {
            log.send(Request::new(batch, REQUEST_TIMEOUT).count(count).gives_up());
        }
        self.batches.push_front((batch, counts));
        self.batches.truncate(BATCHES_MAX);
    }

    /// Records one server's answers, of which `excess` failed because of its version. If the server answers both
    /// groups, it does not say whose requests failed, so they share the failures in proportion to their requests.
    pub fn answer(&mut self, batch: u64, is_new_version: bool, counts: RequestCounts, excess: u64) {
        let Some((_, open)) = self.batches.iter_mut().find(|it| it.0 == batch) else { return };
        let total = counts.total;
        let canary =
            if is_new_version { total.min(open[0]) } else { total.saturating_sub(open[1]) };
        self.remainder += (excess * canary) as f64 / total.max(1) as f64;

        let refused = (self.remainder as u64).min(excess).min(canary);
        self.remainder = self.remainder.fract();
        let background = counts.failed - excess;
        let withdrawn = background * (canary - refused) / (total - excess).max(1);
        let shares = [
            (canary, refused, withdrawn),
            (total - canary, excess - refused, background - withdrawn),
        ];

        for ((log, open), (all, refused, withdrawn)) in self.logs.iter_mut().zip(open).zip(shares) {
            *open = open.saturating_sub(all);
            log.answer_some(batch, all.saturating_sub(refused + withdrawn), Outcome::Correct);
            log.answer_some(batch, refused, Outcome::Refused);
            log.withdraw_some(batch, withdrawn);
        }
    }

    /// Returns whether each group has a recent request that is unanswered after its timeout.
    pub fn has_timeouts(&self) -> [bool; 2] {
        [0, 1].map(|group| self.batches.iter().skip(BATCHES_MAX / 2).any(|it| it.1[group] > 0))
    }

    /// Returns each group's requests of the last second. A log keeps its last failure until its next request, so the
    /// failures are limited to those that the `whole` log still has.
    pub fn counts(&self, whole: &RequestLog, now: Time) -> [RequestCounts; 2] {
        let mut present = self.clone();
        present.catch_up(now);
        present.logs.map(|mut log| {
            log.move_window(now);
            let service = log.service();
            let failed = u64::from(service.failing.min(whole.service().failing));
            RequestCounts { total: u64::from(service.total - service.failing) + failed, failed }
        })
    }
}
