//! The gate: whether the new version fails more often than the old one, or has only had bad luck.

/// Requests, and how many of them have failed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Count {
    pub all: u64,
    pub bad: u64,
}

impl Count {
    pub fn add(&mut self, other: Count) {
        self.all += other.all;
        self.bad += other.bad;
    }

    /// The range in which the true share of failures lies with a probability of 95 % (Wilson 1927), in hundredths of
    /// a percent, with what was measured in the middle.
    pub fn range(self) -> (u64, u64, u64) {
        if self.all == 0 {
            return (0, 0, 10_000);
        }
        let (n, p, z) = (self.all as f64, self.bad as f64 / self.all as f64, 1.96);
        let scale = 1.0 + z * z / n;
        let middle = (p + z * z / (2.0 * n)) / scale;
        let half = z / scale * libm::sqrt(p * (1.0 - p) / n + z * z / (4.0 * n * n));
        let hundredths = |share: f64| (share.clamp(0.0, 1.0) * 10_000.0) as u64;
        (hundredths(middle - half), hundredths(p), hundredths(middle + half))
    }
}

/// How sure the gate has to be, in standard deviations. It looks twice a second, and whoever looks that often sees much
/// by chance.
const SURE: f64 = 4.0;

/// Nothing is said of fewer requests, however many of them have failed.
const LEAST: u64 = 10;

/// Whether the new version is seen to fail more often than the old one: a one-sided test of two proportions, with
/// Yates's correction for small numbers.
pub fn is_worse(old: Count, new: Count) -> bool {
    if old.all.min(new.all) < LEAST {
        return false;
    }
    let (n, m) = (old.all as f64, new.all as f64);
    let (p, q) = (old.bad as f64 / n, new.bad as f64 / m);
    let both = (old.bad + new.bad) as f64 / (n + m);
    let spread = libm::sqrt(both * (1.0 - both) * (1.0 / n + 1.0 / m));
    q - p - 0.5 * (1.0 / n + 1.0 / m) > SURE * spread
}

/// What a verdict rests on, in words.
pub fn facts(old: Count, new: Count) -> String {
    format!(
        "{} of {} requests failed, compared to {} of {} with the old version",
        new.bad, new.all, old.bad, old.all
    )
}

#[cfg(test)]
mod tests {
    use faultline_sim::rng::{Purpose, Rng};

    use super::{Count, is_worse};

    #[test]
    fn with_few_requests_bad_luck_looks_like_a_bad_build() {
        let old = Count { all: 1_140, bad: 23 };
        assert!(!is_worse(old, Count { all: 60, bad: 2 }));
        assert!(is_worse(old, Count { all: 300, bad: 24 }));
        assert_eq!(Count { all: 60, bad: 2 }.range(), (91, 333, 1_136));
    }

    /// A minute at 1 % of 100 requests a second, with a sound build of which 2 in 100 requests fail.
    #[test]
    fn a_gate_of_two_errors_is_a_false_alarm_in_a_third_of_all_minutes() {
        let none = libm::pow(0.98, 60.0);
        let one = 60.0 * 0.02 * libm::pow(0.98, 59.0);
        assert!((1.0 - none - one - 1.0 / 3.0).abs() < 0.01);
    }

    /// Steps of 10 % at 100 requests a second, for 15 seconds.
    #[test]
    fn a_sound_version_is_stopped_in_less_than_one_step_of_a_hundred() {
        let mut draws = 0;
        let mut add = |count: &mut Count, all: u64| {
            let fails = |_: &u64| {
                draws += 1;
                Rng::new(1, Purpose::Outside(1), draws).below(100) < 2
            };
            count.add(Count { all, bad: (0..all).filter(fails).count() as u64 });
        };
        let mut stopped = 0;
        for _ in 0..500 {
            let (mut old, mut new) = (Count::default(), Count::default());
            let mut looks = (0..30).map(|_| {
                add(&mut old, 45);
                add(&mut new, 5);
                is_worse(old, new)
            });
            stopped += usize::from(looks.any(|worse| worse));
        }
        assert!(stopped < 5, "{stopped} of 500");
    }
}
