//! Phi accrual against its formulas, and against the test suites of Pekko and Cassandra.

use faultline_kit::detection::phi::{Phi, Settings, Shape, phi};
use faultline_sim::{Span, Time};

use super::{assert_close, run_with_seed};

/// Returns durations without a heartbeat, from 0 to eight standard deviations above the mean interval, in steps of a
/// tenth of a standard deviation.
fn sample_silences(mean: f64, deviation: f64) -> impl Iterator<Item = f64> {
    let end = mean + 8.0 * deviation;
    (0..).map(move |step| f64::from(step) * deviation / 10.0).take_while(move |x| *x <= end)
}

const MEANS_AND_DEVIATIONS: [(f64, f64); 5] =
    [(1_000.0, 100.0), (1_000.0, 300.0), (100.0, 10.0), (100.0, 60.0), (5_000.0, 1_250.0)];

#[test]
fn logistic_phi_matches_the_pekko_formula() {
    for (mean, deviation) in MEANS_AND_DEVIATIONS {
        for silence in sample_silences(mean, deviation) {
            // The formula of `phi` in Pekko's PhiAccrualFailureDetector.scala.
            let y = (silence - mean) / deviation;
            let e = (-y * (1.5976 + 0.070566 * y * y)).exp();
            let formula = if silence > mean {
                -(e / (1.0 + e)).log10()
            } else {
                -(1.0 - 1.0 / (1.0 + e)).log10()
            };
            assert_close(phi(Shape::Logistic, silence, mean, deviation), formula, 1e-6);
        }
    }
}

#[test]
fn exponential_phi_matches_the_cassandra_formula() {
    for (mean, deviation) in MEANS_AND_DEVIATIONS {
        for silence in sample_silences(mean, deviation) {
            // The formula in Cassandra's FailureDetector.java: phi = t / mean, scaled by PHI_FACTOR = 1 / log(10).
            let formula = silence / mean / 10.0_f64.ln();
            assert_close(phi(Shape::Exponential, silence, mean, deviation), formula, 1e-6);
        }
    }
}

/// Computes the tail of the normal distribution with Simpson's rule, independently of any `erf`.
fn normal_tail(y: f64) -> f64 {
    let steps = 20_000;
    let end = y + 12.0;
    let width = (end - y) / f64::from(steps);
    let density = |x: f64| (-x * x / 2.0).exp();
    let inner: f64 = (1..steps)
        .map(|i| density(y + f64::from(i) * width) * if i % 2 == 0 { 2.0 } else { 4.0 })
        .sum();
    (density(y) + inner + density(end)) * width / 3.0 / std::f64::consts::TAU.sqrt()
}

#[test]
fn normal_phi_matches_the_integrated_normal_tail() {
    for tenth in -50..=350 {
        let y = f64::from(tenth) / 10.0;
        let integral = -normal_tail(y).log10();
        assert_close(phi(Shape::Normal, y, 0.0, 1.0), integral, 1e-6);
    }
}

#[test]
fn normal_phi_is_continuous_at_the_boundary_between_approximations() {
    let below = phi(Shape::Normal, 30.0 - 1e-9, 0.0, 1.0);
    let above = phi(Shape::Normal, 30.0, 0.0, 1.0);
    assert_close(above, below, 1e-6);
    assert!(phi(Shape::Normal, 1_000.0, 0.0, 1.0).is_finite());
}

#[test]
fn logistic_and_normal_phi_agree_only_up_to_three_standard_deviations() {
    let apart = |y| phi(Shape::Logistic, y, 0.0, 1.0) - phi(Shape::Normal, y, 0.0, 1.0);
    assert!((0..=30).all(|tenth| apart(f64::from(tenth) / 10.0).abs() < 0.05));
    assert!(apart(6.0) > 1.0, "{}", apart(6.0));
}

#[test]
fn phi_matches_the_table_in_the_documentation() {
    // The silences, in ms, at which phi reaches 1, 3 and 8 when the mean interval is 1000 ms.
    for (deviation, at) in
        [(100.0, [1_128.0, 1_309.0, 1_561.0]), (300.0, [1_384.0, 1_927.0, 2_684.0])]
    {
        for (threshold, silence) in [1.0, 3.0, 8.0].into_iter().zip(at) {
            let around = |ms: f64| phi(Shape::Normal, silence + ms, 1_000.0, deviation);
            assert!(around(-2.0) < threshold && around(2.0) > threshold, "{deviation} {silence}");
        }
    }

    assert_close(phi(Shape::Logistic, 1_200.0, 1_000.0, 100.0), 1.64, 0.01);
    assert_close(phi(Shape::Logistic, 1_000.0, 1_000.0, 100.0), 0.301, 0.001);
}

// ---- Pekko: remote/src/test/scala/org/apache/pekko/remote/AccrualFailureDetectorSpec.scala ----

fn pekko_settings() -> Settings {
    Settings {
        shape: Shape::Logistic,
        window: 1_000,
        deviation_min: Span::from_ms(100),
        pause: Span::ZERO,
        estimate: Span::from_secs(1),
        longest: Span(u64::MAX),
    }
}

/// A detector with Pekko's fake clock, which advances by the next interval each time that it is read.
struct FakeClockDetector {
    phi: Phi,
    settings: Settings,
    threshold: f64,
    now: Time,
    intervals: std::vec::IntoIter<u64>,
}

impl FakeClockDetector {
    fn new(settings: Settings, threshold: f64, intervals: Vec<u64>) -> FakeClockDetector {
        let intervals = intervals.into_iter();
        FakeClockDetector { phi: Phi::default(), settings, threshold, now: Time::ZERO, intervals }
    }

    fn advance_clock(&mut self) -> Time {
        let next = self.intervals.next().expect("the test supplies enough intervals");
        self.now = self.now + Span::from_ms(next);
        self.now
    }

    fn record_heartbeat(&mut self) {
        let now = self.advance_clock();
        let available = self.phi.phi(now, &self.settings) < self.threshold;
        self.phi.beat(now, !available, &self.settings);
    }

    fn phi(&mut self) -> f64 {
        let now = self.advance_clock();
        self.phi.phi(now, &self.settings)
    }

    fn is_available(&mut self) -> bool {
        self.phi() < self.threshold
    }
}

fn cdf_from_phi(phi: f64) -> f64 {
    1.0 - 10.0_f64.powf(-phi)
}

#[test]
fn pekko_use_good_enough_cumulative_distribution_function() {
    let at =
        |silence, mean, deviation| cdf_from_phi(phi(Shape::Logistic, silence, mean, deviation));
    for (silence, expected, within) in [
        (0.0, 0.5, 0.001),
        (6.0, 0.7257, 0.001),
        (15.0, 0.9332, 0.001),
        (20.0, 0.97725, 0.001),
        (25.0, 0.99379, 0.001),
        (35.0, 0.99977, 0.001),
        (40.0, 0.99997, 0.0001),
    ] {
        assert_close(at(silence, 0.0, 10.0), expected, within);
    }

    let phis: Vec<f64> = (0..=40).map(|x| phi(Shape::Logistic, f64::from(x), 0.0, 10.0)).collect();
    assert!(phis.is_sorted_by(|a, b| a < b));
    assert_close(at(22.0, 20.0, 3.0), 0.7475, 0.001);
}

#[test]
fn pekko_handle_outliers_without_losing_precision_or_hitting_exceptions() {
    assert_close(phi(Shape::Logistic, 10.0, 0.0, 1.0), 38.0, 1.0);
    assert_close(phi(Shape::Logistic, -25.0, 0.0, 1.0), 0.0, 1e-12);
}

#[test]
fn pekko_return_realistic_phi_values() {
    let at = |silence, deviation| phi(Shape::Logistic, silence, 1_000.0, deviation);
    for (silence, expected) in [
        (0.0, 0.0),
        (500.0, 0.1),
        (1_000.0, 0.3),
        (1_200.0, 1.6),
        (1_400.0, 4.7),
        (1_600.0, 10.8),
        (1_700.0, 15.3),
    ] {
        assert_close(at(silence, 100.0), expected, 0.1);
    }

    assert!(at(1_100.0, 500.0) < at(1_100.0, 100.0));
}

#[test]
fn pekko_return_phi_value_of_0_on_startup_when_no_heartbeats() {
    let mut detector = FakeClockDetector::new(pekko_settings(), 8.0, vec![0, 1_000]);
    assert_eq!((detector.phi(), detector.phi()), (0.0, 0.0));
}

#[test]
fn pekko_return_phi_based_on_guess_when_only_one_heartbeat() {
    let mut detector = FakeClockDetector::new(pekko_settings(), 8.0, vec![0, 1_000, 1_000, 1_000]);
    detector.record_heartbeat();
    assert_close(detector.phi(), 0.3, 0.2);
    assert_close(detector.phi(), 4.5, 0.3);
    assert!(detector.phi() > 15.0);
}

#[test]
fn pekko_return_phi_value_using_first_interval_after_second_heartbeat() {
    let mut detector = FakeClockDetector::new(pekko_settings(), 8.0, vec![0, 100, 100, 100]);
    detector.record_heartbeat();
    assert!(detector.phi() > 0.0);
    detector.record_heartbeat();
    assert!(detector.phi() > 0.0);
}

#[test]
fn pekko_mark_node_as_monitored_after_a_series_of_successful_heartbeats() {
    let mut detector = FakeClockDetector::new(pekko_settings(), 8.0, vec![0, 1_000, 100, 100]);
    assert_eq!(detector.phi.last(), None, "not monitored");
    for _ in 0..3 {
        detector.record_heartbeat();
    }
    assert_eq!(detector.phi.last(), Some(Time(1_100_000)));
    assert!(detector.is_available());
}

#[test]
fn pekko_mark_node_as_dead_if_heartbeats_are_missed() {
    let mut detector =
        FakeClockDetector::new(pekko_settings(), 3.0, vec![0, 1_000, 100, 100, 7_000]);
    for _ in 0..3 {
        detector.record_heartbeat();
    }
    assert!(detector.is_available());
    assert!(!detector.is_available());
}

#[test]
fn pekko_mark_node_as_available_if_it_starts_heartbeat_again_after_being_marked_dead() {
    let mut intervals = vec![0];
    intervals.extend([1_000; 999]);
    intervals.extend([300_000, 100, 900, 100, 7_000, 100, 900, 100, 900]);

    let settings = Settings { pause: Span::from_secs(3), ..pekko_settings() };
    let mut detector = FakeClockDetector::new(settings, 8.0, intervals);
    for _ in 0..1_000 {
        detector.record_heartbeat();
    }

    assert!(!detector.is_available(), "after the long pause");
    detector.record_heartbeat();
    assert!(detector.is_available());

    detector.record_heartbeat();
    assert!(!detector.is_available(), "after the 7 seconds pause");
    for _ in 0..2 {
        detector.record_heartbeat();
        assert!(detector.is_available());
    }
}

#[test]
fn pekko_accept_some_configured_missing_heartbeats() {
    let settings = Settings { pause: Span::from_secs(3), ..pekko_settings() };
    let mut detector =
        FakeClockDetector::new(settings, 8.0, vec![0, 1_000, 1_000, 1_000, 4_000, 1_000, 1_000]);
    for _ in 0..4 {
        detector.record_heartbeat();
    }
    assert!(detector.is_available());
    detector.record_heartbeat();
    assert!(detector.is_available());
}

#[test]
fn pekko_fail_after_configured_acceptable_missing_heartbeats() {
    let settings = Settings { pause: Span::from_secs(3), ..pekko_settings() };
    let intervals = vec![0, 1_000, 1_000, 1_000, 1_000, 1_000, 500, 500, 5_000];
    let mut detector = FakeClockDetector::new(settings, 8.0, intervals);
    for _ in 0..6 {
        detector.record_heartbeat();
    }
    assert!(detector.is_available());
    detector.record_heartbeat();
    assert!(!detector.is_available());
}

#[test]
fn pekko_use_max_sample_size_heartbeats() {
    let settings = Settings { window: 3, ..pekko_settings() };
    let intervals = vec![0, 100, 100, 100, 100, 600, 500, 500, 500, 500, 500];
    let mut detector = FakeClockDetector::new(settings, 8.0, intervals);
    for _ in 0..4 {
        detector.record_heartbeat();
    }

    let first = detector.phi();
    for _ in 0..4 {
        detector.record_heartbeat();
    }
    assert_close(detector.phi(), first, 0.001);
}

#[test]
fn pekko_calculate_correct_mean_and_variance() {
    let window = |window, samples: &[u64]| {
        let settings = Settings { window, ..pekko_settings() };
        let mut phi = Phi::default();
        for sample in samples {
            phi.record(*sample, &settings);
        }
        (phi.mean_us(), phi.deviation_us() * phi.deviation_us())
    };

    for (size, samples, mean, variance) in [
        (20, vec![100, 200, 125, 340, 130], 179.0, 7_584.0),
        (600, vec![1_000], 1_000.0, 0.0),
        (3, vec![100, 110, 90], 100.0, 66.666_666_7),
        (3, vec![100, 110, 90, 140], 113.333_333, 422.222_222),
        (3, vec![100, 110, 90, 140, 80], 103.333_333, 688.888_888_89),
    ] {
        let (own_mean, own_variance) = window(size, &samples);
        assert_close(own_mean, mean, 1e-5);
        assert_close(own_variance, variance, 1e-5);
    }
}

// ---- Cassandra: test/unit/org/apache/cassandra/gms/ArrivalWindowTest.java ----

#[test]
fn exponential_phi_matches_the_cassandra_arrival_window_test() {
    let settings = Settings { shape: Shape::Exponential, window: 4, ..pekko_settings() };
    let mut detector = Phi::default();
    for ms in [111, 222, 333, 444, 555] {
        detector.beat(Time(ms * 1_000), false, &settings);
    }
    assert_close(detector.phi(Time(666_000), &settings), 0.43, 0.01);
    assert_close(detector.phi(Time(3_000_000), &settings), 9.566, 0.01);
}

/// When the heartbeat interval permanently doubles, the detector raises false alarms at first and then adapts. The
/// detector accepts intervals as samples only up to a maximum, so it cannot adapt to an interval above that maximum.
#[test]
fn phi_adapts_to_a_moderately_longer_heartbeat_interval() {
    let lately = |interval: u64| {
        let text = format!("lab phi seed=1 nodes=1\n10s set interval_ms {interval}\n+60s stop\n");
        let alarms = run_with_seed(&text, 1).run.scene().false_alarms;
        alarms.iter().filter(|alarm| alarm.time > Time(40_000_000)).count()
    };
    assert_eq!(lately(200), 0);
    assert!(lately(400) > 20, "{}", lately(400));
}
