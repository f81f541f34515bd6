//! Counters of a node or a connection, per second and in total.

use faultline_sim::{Span, Time};

/// Request counters for one period of time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RequestCounts {
    /// Requests received or, for users and connections, requests sent.
    pub calls: u64,
    /// Requests that were served.
    pub served: u64,
    /// Requests that failed, were refused or timed out.
    pub errors: u64,
    /// The summed duration of the served requests, in microseconds.
    pub latency_us: u64,
    /// Requests that a cache answered from memory.
    pub hits: u64,
    /// Requests that had to wait for a thread.
    pub queued: u64,
    /// The summed time that requests waited for a thread, in microseconds.
    pub queued_us: u64,
}

impl RequestCounts {
    /// Returns the mean duration of the served requests, if there were any.
    pub fn mean_latency(&self) -> Option<Span> {
        self.latency_us.checked_div(self.served).map(Span)
    }
}

/// Counters for the current second, the previous second, and the whole time since the node started.
#[derive(Clone, Debug, Default)]
pub struct Meter {
    current_second: u64,
    current: RequestCounts,
    previous: RequestCounts,
    /// When the latest error occurred, and how many requests had been served by then.
    last_error: (Time, u64),
    /// The counts since the node started.
    pub total: RequestCounts,
}

impl Meter {
    /// Applies a change to the counts.
    pub fn record(&mut self, now: Time, change: impl Fn(&mut RequestCounts)) {
        if now.0 / 1_000_000 != self.current_second {
            self.previous = self.last_second(now);
            self.current_second = now.0 / 1_000_000;
            self.current = RequestCounts::default();
        }

        change(&mut self.current);
        let errors = self.total.errors;
        change(&mut self.total);
        if self.total.errors > errors {
            self.last_error = (now, self.total.served);
        }
    }

    /// Returns whether requests are served again: one in 800 ms without an error, or more in a shorter time.
    pub fn has_recovered(&self, now: Time) -> bool {
        let (at, served) = self.last_error;
        let streak = self.total.served - served;
        streak > 0 && now.since(at).us() > 800_000 / streak
    }

    /// Counts the end of a request that began at `began`.
    pub fn count_completion(&mut self, now: Time, began: Time, is_served: bool) {
        self.record(now, |counts| {
            if is_served {
                counts.served += 1;
                counts.latency_us += now.since(began).us();
            } else {
                counts.errors += 1;
            }
        });
    }

    /// Returns the counts of the last complete second and of the current one.
    pub fn recent(&self, now: Time) -> [RequestCounts; 2] {
        [self.last_second(now), self.last_second(now + Span::from_secs(1))]
    }

    /// Returns the counts of the last complete second.
    pub fn last_second(&self, now: Time) -> RequestCounts {
        match (now.0 / 1_000_000).saturating_sub(self.current_second) {
            0 => self.previous,
            1 => self.current,
            _ => RequestCounts::default(),
        }
    }
}
