//! The phi accrual failure detector (Hayashibara, Défago, Yared and Katayama 2004), which expresses suspicion as a
//! number.
//!
//! The detector fits a distribution to the latest intervals between heartbeats, and computes the probability that the
//! next heartbeat is merely late: `phi = −log10 P(later than now)`. At phi 1, one healthy heartbeat in ten is this
//! late. At phi 8, one in a hundred million is this late, *if* the assumed distribution is correct.
//!
//! Systems assume different distributions, and therefore report different values:
//!
//! * [`Shape::Logistic`]: Akka's and Pekko's approximation of the normal distribution. It is accurate up to about three
//!   standard deviations from the mean. Beyond that, its phi grows faster than the exact value.
//! * [`Shape::Normal`]: the exact normal distribution, as in the paper.
//! * [`Shape::Exponential`]: Cassandra's choice, which uses only the mean.

use crate::Setup;
use crate::config::ParamValue;
use std::collections::VecDeque;
use std::f64::consts::{LN_10, SQRT_2, TAU};

use faultline_sim::{Span, Time};

/// The distribution that the intervals are assumed to follow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    /// A logistic approximation of the normal distribution (Pekko, `PhiAccrualFailureDetector.scala`).
    Logistic,
    /// The exact normal distribution (Hayashibara et al. 2004, §4.2).
    Normal,
    /// The exponential distribution (Cassandra, `FailureDetector.java`).
    Exponential,
}

/// The script keyword of each shape, in the order of [`Shape::ALL`].
pub const SHAPES: &[&str] = &["logistic", "normal", "exponential"];

impl Shape {
    /// Every shape, in the order of [`SHAPES`].
    pub const ALL: [Shape; 3] = [Shape::Logistic, Shape::Normal, Shape::Exponential];
}

impl ParamValue for Shape {
    fn chosen(setup: &Setup, params: &[&str]) -> Shape {
        Shape::ALL[setup.param(params[0]) as usize]
    }
}

/// The configuration of a phi accrual detector.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Settings {
    /// The assumed distribution of the intervals.
    pub shape: Shape,
    /// Number of intervals kept, from 1 to 1000.
    pub window: usize,
    /// Lower bound on the standard deviation (Pekko's `min-std-deviation`). It prevents a division by zero, and keeps a
    /// very regular node from being suspected at its first small delay.
    pub deviation_min: Span,
    /// A silence that is always tolerated. It is added to the mean (Pekko's `acceptable-heartbeat-pause`).
    pub pause: Span,
    /// The assumed mean until there are measurements (Pekko's `first-heartbeat-estimate`). The assumed standard
    /// deviation is a quarter of this mean.
    pub estimate: Span,
    /// Intervals longer than this are not recorded (Cassandra's `fd_max_interval_ms`). This bounds the mean and the
    /// deviation, and therefore the time to detect a crash.
    pub longest: Span,
}

impl Settings {
    /// Returns how long to wait for the first heartbeat before the silence counts against the node. The window starts
    /// with two artificial intervals, 0.75 and 1.25 times `estimate`. The wait equals the longer interval.
    pub fn first_due(&self) -> Span {
        Span(self.estimate.0 / 4 * 5)
    }
}

/// The state of a phi accrual detector for one monitored node.
#[derive(Clone, Debug, Default)]
pub struct Phi {
    /// The latest intervals in microseconds, oldest first.
    intervals: VecDeque<u64>,
    sum: u64,
    sum_of_squares: u128,
    silence_start: Option<Time>,
    /// Whether `silence_start` is the time at which the first heartbeat was due, rather than the time of a real
    /// heartbeat.
    awaits_first_beat: bool,
}

/// Upper bound of the search for a timeout.
const SILENCE_MAX: Span = Span::from_secs(1_000_000);

impl Phi {
    /// Starts measuring the silence when the first heartbeat is overdue, as if a heartbeat had arrived now. This way, a
    /// node that dies before its first heartbeat is suspected too (Pekko, `ClusterHeartbeat.scala`,
    /// `ExpectedFirstHeartbeat`).
    pub fn expect(&mut self, now: Time, settings: &Settings) {
        self.beat(now, false, settings);
        self.awaits_first_beat = true;
    }

    /// Records a heartbeat. Set `outage` if the node was suspected until now: the interval across an outage says
    /// nothing about the regularity of the heartbeats, so it is not recorded.
    pub fn beat(&mut self, now: Time, outage: bool, settings: &Settings) {
        if self.awaits_first_beat {
            *self = Phi::default();
        }

        match self.silence_start {
            None => {
                let quarter = Span(settings.estimate.0 / 4);
                self.record(settings.estimate.0 - quarter.0, settings);
                self.record(settings.estimate.0 + quarter.0, settings);
            }
            Some(last) => {
                let interval = now.since(last);
                if !outage && interval <= settings.longest {
                    self.record(interval.0, settings);
                }
            }
        }

        self.silence_start = Some(now);
    }

    /// Adds an interval to the window unconditionally.
    pub fn record(&mut self, interval_us: u64, settings: &Settings) {
        self.intervals.push_back(interval_us);
        self.sum += interval_us;
        self.sum_of_squares += u128::from(interval_us) * u128::from(interval_us);
        while self.intervals.len() > settings.window.max(1) {
            let oldest = self.intervals.pop_front().expect("the window is not empty");
            self.sum -= oldest;
            self.sum_of_squares -= u128::from(oldest) * u128::from(oldest);
        }
    }

    /// Returns the start of the current silence, which is the time of the last heartbeat. If no heartbeat has arrived,
    /// returns the time at which the first heartbeat was due, or `None` if it is not overdue yet.
    pub fn last(&self) -> Option<Time> {
        self.silence_start
    }

    /// Returns the intervals in the window, in microseconds, oldest first.
    pub fn intervals(&self) -> impl Iterator<Item = u64> {
        self.intervals.iter().copied()
    }

    /// Returns the mean interval in microseconds, or zero before the first heartbeat.
    pub fn mean_us(&self) -> f64 {
        if self.intervals.is_empty() {
            return 0.0;
        }
        self.sum as f64 / self.intervals.len() as f64
    }

    /// Returns the standard deviation of the intervals in microseconds, without the configured lower bound.
    pub fn deviation_us(&self) -> f64 {
        let count = self.intervals.len() as u128;
        if count == 0 {
            return 0.0;
        }
        // n·Σx² − (Σx)² is exact in integers, and never negative.
        let spread = count * self.sum_of_squares - u128::from(self.sum) * u128::from(self.sum);
        (spread as f64).sqrt() / count as f64
    }

    /// Returns phi at the time `now`. It is zero before the first heartbeat.
    pub fn phi(&self, now: Time, settings: &Settings) -> f64 {
        self.silence_start.map_or(0.0, |last| self.phi_after(now.since(last), settings))
    }

    /// Returns phi after a silence of this length.
    pub fn phi_after(&self, silence: Span, settings: &Settings) -> f64 {
        let deviation = self.deviation_us().max(settings.deviation_min.0 as f64);
        let beyond = silence.0 as f64 - settings.pause.0 as f64;
        phi(settings.shape, beyond, self.mean_us(), deviation)
    }

    /// Returns the effective timeout: the shortest silence at which phi reaches `threshold`, to the microsecond.
    pub fn timeout(&self, threshold: f64, settings: &Settings) -> Span {
        let reached = |us: u64| self.phi_after(Span(us), settings) >= threshold;
        let mut high = 1_024;
        while !reached(high) {
            high *= 2;
            if high > SILENCE_MAX.0 {
                return SILENCE_MAX;
            }
        }

        let mut low = 0;
        while low < high {
            let middle = low + (high - low) / 2;
            if reached(middle) { high = middle } else { low = middle + 1 }
        }
        Span(high)
    }

    /// Returns an upper bound on the effective timeout for any history. Every interval is at most `longest`, so the
    /// standard deviation is at most half of `longest`.
    pub fn max_timeout(threshold: f64, settings: &Settings) -> Span {
        let longest = settings.longest.max(settings.first_due());
        let mut worst = Phi::default();
        let wide = Settings { window: 2, ..*settings };
        let deviation_min = Span(longest.0 / 2).max(settings.deviation_min);
        worst.record(longest.0, &wide);
        let wide = Settings { deviation_min, ..wide };
        worst.timeout(threshold, &wide)
    }
}

/// Returns `−log10` of the probability that a heartbeat takes longer than `silence`. All three numbers must have the
/// same unit. `deviation` must be positive, although the exponential shape ignores it.
pub fn phi(shape: Shape, silence: f64, mean: f64, deviation: f64) -> f64 {
    let y = (silence - mean) / deviation;
    match shape {
        Shape::Logistic => logistic_phi(y),
        Shape::Normal => normal_phi(y),
        Shape::Exponential => (silence / mean).max(0.0) / LN_10,
    }
}

/// Computes `log10(1 + exp(a))`. Pekko computes the same value as `−log10(e / (1 + e))` with `e = exp(−a)`, but this
/// form neither overflows nor loses precision.
fn logistic_phi(y: f64) -> f64 {
    let a = y * (1.5976 + 0.070566 * y * y);
    let log = if a > 0.0 { a + libm::log1p(libm::exp(-a)) } else { libm::log1p(libm::exp(a)) };
    log / LN_10
}

/// Computes phi from the upper tail of the normal distribution. Uses the complementary error function. Where that
/// function would underflow, uses its asymptotic series instead (Abramowitz and Stegun 26.2.12).
fn normal_phi(y: f64) -> f64 {
    if y < 30.0 {
        return -libm::log10(libm::erfc(y / SQRT_2) / 2.0);
    }
    let square = y * y;
    let series = 1.0 - 1.0 / square + 3.0 / (square * square);
    (square / 2.0 + libm::log(y * TAU.sqrt()) - libm::log(series)) / LN_10
}

#[cfg(test)]
mod tests {
    use super::*;

    const SETTINGS: Settings = Settings {
        shape: Shape::Logistic,
        window: 1_000,
        deviation_min: Span::from_ms(100),
        pause: Span::ZERO,
        estimate: Span::from_secs(1),
        longest: Span::from_secs(1_000),
    };

    #[test]
    fn phi_reaches_the_threshold_exactly_at_the_timeout() {
        for shape in Shape::ALL {
            let settings = Settings { shape, ..SETTINGS };
            let mut detector = Phi::default();
            for second in 0..20 {
                detector.beat(Time(second * 1_000_000 + second % 3 * 40_000), false, &settings);
            }

            for threshold in [0.5, 1.0, 3.0, 8.0, 16.0] {
                let patience = detector.timeout(threshold, &settings);
                assert!(detector.phi_after(patience, &settings) >= threshold);
                assert!(detector.phi_after(Span(patience.0 - 1), &settings) < threshold);
            }
        }
    }

    #[test]
    fn adaptive_timeout_never_exceeds_max_timeout() {
        for shape in Shape::ALL {
            let settings = Settings { shape, window: 10, longest: Span::from_secs(3), ..SETTINGS };
            let bound = Phi::max_timeout(8.0, &settings);
            let mut detector = Phi::default();
            let mut now = Time::ZERO;
            for index in 0..40_u64 {
                now = now + Span::from_ms(if index % 2 == 0 { 1 } else { 3_000 });
                detector.beat(now, false, &settings);
                assert!(detector.timeout(8.0, &settings) <= bound);
            }
        }
    }

    #[test]
    fn an_interval_that_spans_an_outage_is_not_recorded() {
        let mut detector = Phi::default();
        for second in 0..10 {
            detector.beat(Time(second * 1_000_000), false, &SETTINGS);
        }
        let before = detector.mean_us();
        detector.beat(Time(300_000_000), true, &SETTINGS);
        assert_eq!(detector.mean_us(), before);
        assert_eq!(detector.last(), Some(Time(300_000_000)));
    }
}
