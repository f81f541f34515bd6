//! The canary gate: a statistical test of whether the new version fails more often than the old one.

use faultline_sim::{Phrase, phrase};

/// A number of requests, and how many of them failed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct RequestCounts {
    pub total: u64,
    pub failed: u64,
}

impl RequestCounts {
    /// Says how many of the requests failed.
    pub fn label(self) -> Phrase {
        phrase!("{count} of {total}", count = self.failed, total = self.total)
    }

    pub fn add(&mut self, other: RequestCounts) {
        self.total += other.total;
        self.failed += other.failed;
    }

    /// Returns the failure rate with its 95 % confidence interval (Wilson 1927), as `(lower, measured, upper)` in
    /// hundredths of a percent.
    pub fn confidence_interval(self) -> (u64, u64, u64) {
        if self.total == 0 {
            return (0, 0, 10_000);
        }

        let n = self.total as f64;
        let p = self.failed as f64 / self.total as f64;
        let z = 1.96;
        let scale = 1.0 + z * z / n;
        let middle = (p + z * z / (2.0 * n)) / scale;
        let half = z / scale * libm::sqrt(p * (1.0 - p) / n + z * z / (4.0 * n * n));
        let hundredths = |share: f64| (share.clamp(0.0, 1.0) * 10_000.0) as u64;
        (hundredths(middle - half), hundredths(p), hundredths(middle + half))
    }
}

/// Significance threshold, in standard deviations. The threshold is high because the gate tests twice a second, and
/// repeated tests raise the rate of false alarms.
const Z_THRESHOLD: f64 = 4.0;

/// Minimum number of requests per version for the test to apply.
const MIN_SAMPLE_SIZE: u64 = 10;

/// Returns whether the new version fails significantly more often than the old one. This is a one-sided two-proportion
/// test with Yates's continuity correction.
pub fn fails_significantly_more(old: RequestCounts, new: RequestCounts) -> bool {
    if old.total.min(new.total) < MIN_SAMPLE_SIZE {
        return false;
    }

    let n = old.total as f64;
    let m = new.total as f64;
    let p = old.failed as f64 / n;
    let q = new.failed as f64 / m;
    let pooled = (old.failed + new.failed) as f64 / (n + m);
    let standard_error = libm::sqrt(pooled * (1.0 - pooled) * (1.0 / n + 1.0 / m));
    q - p - 0.5 * (1.0 / n + 1.0 / m) > Z_THRESHOLD * standard_error
}

/// Formats the failures and the total, as in `3 of 100`.
impl std::fmt::Display for RequestCounts {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} of {}", self.failed, self.total)
    }
}

/// Describes the counts behind a verdict that violates an invariant.
pub fn describe_counts(old: RequestCounts, new: RequestCounts) -> Phrase {
    phrase!(
        // Translators: both arguments are counts such as "3 of 100".
        "{new} requests failed, compared to {old} with the old version",
        new = new.label(),
        old = old.label()
    )
}

#[cfg(test)]
mod tests {
    use faultline_sim::rng::{Purpose, Rng};

    use super::{RequestCounts, fails_significantly_more};

    #[test]
    fn a_higher_failure_rate_is_significant_only_with_enough_requests() {
        let old = RequestCounts { total: 1_140, failed: 23 };
        assert!(!fails_significantly_more(old, RequestCounts { total: 60, failed: 2 }));
        assert!(fails_significantly_more(old, RequestCounts { total: 300, failed: 24 }));
        assert_eq!(RequestCounts { total: 60, failed: 2 }.confidence_interval(), (91, 333, 1_136));
    }

    /// In one minute, a 1 % canary gets 60 of the requests (at 100 per second), and a good build fails 2 % of them.
    #[test]
    fn threshold_of_two_errors_gives_33_percent_false_alarm_probability() {
        let none = libm::pow(0.98, 60.0);
        let one = 60.0 * 0.02 * libm::pow(0.98, 59.0);
        assert!((1.0 - none - one - 1.0 / 3.0).abs() < 0.01);
    }

    /// Simulates 500 canary steps of 15 seconds each. The canary gets 10 % of a load of 100 requests per second.
    #[test]
    fn canary_gate_false_positive_rate_is_below_1_percent_per_step() {
        let mut draws = 0;
        let mut add = |count: &mut RequestCounts, all: u64| {
            let fails = |_: &u64| {
                draws += 1;
                Rng::new(1, Purpose::Outside(1), draws).below(100) < 2
            };
            count.add(RequestCounts { total: all, failed: (0..all).filter(fails).count() as u64 });
        };

        let mut stopped = 0;
        for _ in 0..500 {
            let mut old = RequestCounts::default();
            let mut new = RequestCounts::default();
            let mut checks = (0..30).map(|_| {
                add(&mut old, 45);
                add(&mut new, 5);
                fails_significantly_more(old, new)
            });
            stopped += usize::from(checks.any(|worse| worse));
        }

        assert!(stopped < 5, "{stopped} of 500");
    }
}
