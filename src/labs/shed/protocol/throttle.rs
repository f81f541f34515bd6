//! Client-side adaptive throttling (SRE book, ch. 21): a client sends fewer requests when many are rejected.

use std::collections::VecDeque;

use faultline_sim::Time;

/// Length of the sliding window, in seconds.
const WINDOW_SECS: u64 = 120;

#[derive(Clone, Debug, Default)]
pub struct Throttle {
    /// One bucket per second: (second, user requests, requests accepted by the server).
    buckets: VecDeque<(u64, u64, u64)>,
    requests_in_window: u64,
    accepts_in_window: u64,
}

impl Throttle {
    /// Returns the probability of dropping a request locally, in millionths: max(0, (requests − K·accepts) /
    /// (requests + 1)). `k_percent` is K in percent.
    pub fn drop_probability(&self, k_percent: u64) -> u64 {
        let accepted = k_percent * self.accepts_in_window;
        (self.requests_in_window * 100).saturating_sub(accepted) * 10_000
            / (self.requests_in_window + 1)
    }

    /// Records a user's request.
    pub fn record_request(&mut self, now: Time) {
        self.current_bucket(now).1 += 1;
        self.requests_in_window += 1;
    }

    /// Records that the server accepted a request.
    pub fn record_accept(&mut self, now: Time) {
        self.current_bucket(now).2 += 1;
        self.accepts_in_window += 1;
    }

    fn current_bucket(&mut self, now: Time) -> &mut (u64, u64, u64) {
        let second = now.0 / 1_000_000;
        while let Some((of, requests, accepts)) = self.buckets.front().copied()
            && of + WINDOW_SECS <= second
        {
            self.requests_in_window -= requests;
            self.accepts_in_window -= accepts;
            self.buckets.pop_front();
        }

        if self.buckets.back().is_none_or(|(of, _, _)| *of != second) {
            self.buckets.push_back((second, 0, 0));
        }
        self.buckets.back_mut().expect("the current bucket was just added")
    }
}
