//! The sliding window of recent call results.

use std::collections::VecDeque;

use faultline_sim::Time;

use super::{Settings, WindowKind};

/// Counts of all calls, failed calls and slow calls.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CallCounts {
    /// Number of calls.
    pub calls: u32,
    /// Number of failed calls.
    pub failed: u32,
    /// Number of slow calls.
    pub slow: u32,
}

impl CallCounts {
    /// Returns whether at least this percentage of the calls failed.
    pub fn failed_at_least(&self, percent: u32) -> bool {
        self.calls > 0 && self.failed * 100 >= percent * self.calls
    }

    /// Returns whether at least this percentage of the calls was slow.
    pub fn slow_at_least(&self, percent: u32) -> bool {
        self.calls > 0 && self.slow * 100 >= percent * self.calls
    }

    /// Returns the failure rate in percent, rounded down.
    pub fn failed_percent(&self) -> u64 {
        u64::from(self.failed) * 100 / u64::from(self.calls.max(1))
    }

    /// Returns the slow-call rate in percent, rounded down.
    pub fn slow_percent(&self) -> u64 {
        u64::from(self.slow) * 100 / u64::from(self.calls.max(1))
    }

    fn add(&mut self, other: CallCounts) {
        self.calls += other.calls;
        self.failed += other.failed;
        self.slow += other.slow;
    }

    fn subtract(&mut self, other: CallCounts) {
        self.calls -= other.calls;
        self.failed -= other.failed;
        self.slow -= other.slow;
    }
}

/// A sliding window. Each bucket holds one call, or one second of calls (resilience4j's partial aggregations). A
/// running sum makes reading the rates cheap.
#[derive(Clone, Debug)]
pub struct Window {
    kind: WindowKind,
    buckets: VecDeque<(u64, CallCounts)>,
    totals: CallCounts,
    consecutive_failures: u32,
}

impl Window {
    /// Returns an empty window.
    pub fn new(settings: &Settings) -> Window {
        let kind = settings.window;
        Window {
            kind,
            buckets: VecDeque::new(),
            totals: CallCounts::default(),
            consecutive_failures: 0,
        }
    }

    /// Evicts old results, and adapts the window if the user has changed its kind or size.
    fn evict_and_resize(&mut self, now: Time, settings: &Settings) {
        if self.kind != settings.window {
            *self = Window::new(settings);
        }

        match self.kind {
            WindowKind::InARow => {}
            WindowKind::Count => {
                while self.buckets.len() > settings.size as usize {
                    self.evict_oldest();
                }
            }
            WindowKind::Time => self.evict_expired_buckets(now, settings),
        }
    }

    /// Adds the result of a call.
    pub fn push(&mut self, now: Time, failed: bool, slow: bool, settings: &Settings) {
        self.evict_and_resize(now, settings);
        self.consecutive_failures = if failed { self.consecutive_failures + 1 } else { 0 };
        let call = CallCounts { calls: 1, failed: failed.into(), slow: slow.into() };
        match settings.window {
            WindowKind::InARow => {}
            WindowKind::Count => {
                self.buckets.push_back((0, call));
                self.totals.add(call);
                self.evict_and_resize(now, settings);
            }
            WindowKind::Time => {
                let second = now.0 / 1_000_000;
                match self.buckets.back_mut() {
                    Some((of, part)) if *of == second => part.add(call),
                    Some(_) | None => self.buckets.push_back((second, call)),
                }
                self.totals.add(call);
            }
        }
    }

    /// Evicts old results, and returns the counts.
    pub fn rates(&mut self, now: Time, settings: &Settings) -> CallCounts {
        self.evict_and_resize(now, settings);
        self.totals
    }

    /// Returns the counts as of the last update, without evicting old results.
    pub fn last_rates(&self) -> CallCounts {
        self.totals
    }

    /// Returns the number of consecutive failures.
    pub fn consecutive_failures(&self) -> u32 {
        self.consecutive_failures
    }

    /// Evicts the buckets outside the last `settings.size` seconds. The current second counts as one of those seconds.
    fn evict_expired_buckets(&mut self, now: Time, settings: &Settings) {
        let second = now.0 / 1_000_000;
        while self.buckets.front().is_some_and(|(of, _)| of + u64::from(settings.size) <= second) {
            self.evict_oldest();
        }
    }

    fn evict_oldest(&mut self) {
        if let Some((_, part)) = self.buckets.pop_front() {
            self.totals.subtract(part);
        }
    }
}
