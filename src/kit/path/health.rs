//! The server faults that all request-path labs share.

use std::rc::Rc;

use faultline_sim::{FieldType, Input, NodeId, Ppm, Span, SpeedChange};

/// The result of [`Health::word`] for a healthy server.
pub const HEALTHY: &str = "well";

/// The faults that currently affect a server. The default is a healthy server.
#[derive(Clone, Debug, Default)]
pub struct Health {
    /// Extra time added to the work on every request.
    pub slow: Span,
    /// Fraction of requests that fail.
    pub failing: Ppm,
    /// Fraction of threads that are unavailable.
    pub lost: Ppm,
    /// A repeating pattern that determines which requests fail. Empty if there is no pattern.
    pattern: Rc<Vec<bool>>,
    pattern_index: usize,
}

/// The results of [`Health::word`].
pub const HEALTH_TYPE: FieldType =
    FieldType::Words(&[HEALTHY, "slow", "failing", "slow and failing", "short of threads"]);

impl Health {
    /// Returns whether the server has none of these faults.
    pub fn is_healthy(&self) -> bool {
        self.slow == Span::ZERO
            && self.failing == Ppm::NEVER
            && self.lost == Ppm::NEVER
            && self.pattern.is_empty()
    }

    /// Returns the input that halves the server's speed, or its repair. `work` is the mean time of its work on a request.
    /// A server that only passes calls on has no work to slow down, and so loses half of its threads.
    pub fn speed_change(&self, server: NodeId, work: Span) -> SpeedChange {
        if self.slow > Span::ZERO || self.lost != Ppm::NEVER {
            let mend = Input::Command(server, "mend".into());
            return if self.is_failing() {
                SpeedChange::Repair(mend)
            } else {
                SpeedChange::Restore(mend)
            };
        }

        let fault = if work > Span::ZERO {
            format!("slow {}", work.to_script())
        } else {
            "capacity 50%".into()
        };
        SpeedChange::Halve(Input::Fault(server, fault))
    }

    /// Reduces the server to this fraction of its threads.
    pub fn set_capacity(&mut self, left: Ppm) {
        self.lost = Ppm(Ppm::percent(100).0.saturating_sub(left.0));
    }

    /// Returns how many of `all` threads are available. At least one remains, so that queued requests are eventually
    /// served.
    pub fn threads(&self, all: u32) -> u32 {
        let whole = u64::from(Ppm::percent(100).0);
        let left = u64::from(all) * (whole - u64::from(self.lost.0)) / whole;
        (left as u32).max(1)
    }

    /// Makes requests fail in a repeating pattern, in which `true` is a failure.
    pub(crate) fn set_pattern(&mut self, pattern: Vec<bool>) {
        self.pattern = Rc::new(pattern);
        self.pattern_index = 0;
    }

    /// Decides whether the next request fails. `pick` draws a number below one million, and is called only for random
    /// failures.
    pub fn fails(&mut self, pick: &mut dyn FnMut() -> u64) -> bool {
        let by_pattern = self.pattern.get(self.pattern_index).copied();
        if let Some(fails) = by_pattern {
            self.pattern_index = (self.pattern_index + 1) % self.pattern.len();
            return fails;
        }
        self.failing != Ppm::NEVER && pick() < u64::from(self.failing.0)
    }

    /// Returns whether some or all requests fail.
    pub fn is_failing(&self) -> bool {
        self.failing != Ppm::NEVER || !self.pattern.is_empty()
    }

    /// Describes the server's health, such as `slow and failing`.
    pub fn word(&self) -> &'static str {
        match (self.slow > Span::ZERO, self.is_failing()) {
            (false, false) if self.lost != Ppm::NEVER => "short of threads",
            (false, false) => HEALTHY,
            (true, false) => "slow",
            (false, true) => "failing",
            (true, true) => "slow and failing",
        }
    }
}
