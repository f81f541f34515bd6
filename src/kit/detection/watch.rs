//! A common interface for the detectors that listen for heartbeats.
//!
//! All of them work the same way: at each heartbeat the detector computes a timeout, and it suspects the node if no
//! heartbeat arrives within that timeout. A protocol that monitors a leader can therefore use any of these detectors
//! instead of a fixed timeout.
//!
//! SWIM's probing is not included, because it sends requests, whereas followers only listen. Probing would need
//! messages that neither Bully nor Raft has. Its indirect probes would not help either, because a follower cannot use a
//! leader that it can reach only through other nodes. Raft's own way of consulting other nodes is PreVote.

use crate::Setup;
use crate::config::ParamValue;
use faultline_sim::{Span, Time};

use super::phi::{Phi, Settings, Shape};

/// A failure-detection algorithm.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Detector {
    /// A fixed timeout.
    Timeout,
    /// NFD-E (Chen, Toueg and Aguilera 2002): the expected arrival time, estimated from recent heartbeats, plus a fixed
    /// margin.
    Expected,
    /// Phi accrual, whose timeout also adapts to the variance of the arrivals.
    Phi(Shape),
    /// The polling loop from the course's code, which wakes once per interval and counts the intervals without a new
    /// heartbeat.
    Loop,
}

/// The script keyword of each detector, in the order of [`Detector::ALL`].
pub const ALL_DETECTORS: &[&str] =
    &["timeout", "expected-arrival", "phi-logistic", "phi-normal", "phi-exponential", "loop"];

impl Detector {
    /// Every detector, in the order of [`ALL_DETECTORS`].
    pub const ALL: [Detector; 6] = [
        Detector::Timeout,
        Detector::Expected,
        Detector::Phi(Shape::Logistic),
        Detector::Phi(Shape::Normal),
        Detector::Phi(Shape::Exponential),
        Detector::Loop,
    ];

    /// Returns the detector's script keyword from [`ALL_DETECTORS`].
    pub fn word(self) -> &'static str {
        let index = Detector::ALL.iter().position(|detector| *detector == self);
        ALL_DETECTORS[index.expect("every detector is in ALL")]
    }
}

impl ParamValue for Detector {
    fn chosen(setup: &Setup, params: &[&str]) -> Detector {
        Detector::ALL[setup.param(params[0]) as usize]
    }
}

/// The settings of all detectors. Each detector reads only its own fields.
#[derive(Clone, Copy, Debug)]
pub struct Thresholds {
    /// The timeout of [`Detector::Timeout`]. [`Detector::Loop`] rounds this timeout up to a whole number of intervals.
    pub timeout: Span,
    /// The safety margin that [`Detector::Expected`] adds to the expected arrival time.
    pub margin: Span,
    /// The phi at which [`Detector::Phi`] suspects a node.
    pub threshold: f64,
    /// The sliding-window settings of [`Detector::Expected`] and [`Detector::Phi`]. The distribution shape in these
    /// settings is ignored: the detector's own shape is used instead.
    pub phi: Settings,
}

impl Thresholds {
    /// Returns the polling loop's interval in µs, and the number of ticks that must find a heartbeat late before the
    /// loop suspects the node.
    fn loop_schedule(&self) -> (u64, u64) {
        let interval = self.phi.estimate.0.max(1);
        (interval, self.timeout.0.div_ceil(interval).max(1))
    }
}

/// The heartbeat history of one monitored node.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    history: Phi,
}

impl Watch {
    /// Records a heartbeat. Set `outage` to true if the node was suspected until now.
    pub fn beat(&mut self, now: Time, outage: bool, thresholds: &Thresholds) {
        self.history.beat(now, outage, &thresholds.phi);
    }

    /// See [`Phi::expect`].
    pub fn expect(&mut self, now: Time, thresholds: &Thresholds) {
        self.history.expect(now, &thresholds.phi);
    }

    /// Returns the time from which the current silence is measured.
    pub fn last(&self) -> Option<Time> {
        self.history.last()
    }

    /// Returns the underlying window of intervals.
    pub fn phi(&self) -> &Phi {
        &self.history
    }

    /// Returns the current timeout: how long after the last heartbeat the detector suspects the node.
    pub fn timeout(&self, detector: Detector, thresholds: &Thresholds) -> Span {
        match detector {
            Detector::Timeout => thresholds.timeout,
            Detector::Expected => {
                let mean = Span(self.history.mean_us() as u64);
                mean.max(Span::from_us(1)) + thresholds.margin
            }
            Detector::Phi(shape) => {
                let settings = Settings { shape, ..thresholds.phi };
                self.history.timeout(thresholds.threshold, &settings)
            }
            Detector::Loop => {
                let (interval, count) = thresholds.loop_schedule();
                let last = self.last().unwrap_or_default().0;
                // The first tick at which the silence exceeds one interval, as in the course's polling loop (HB-2).
                let late = (last / interval + 2) * interval;
                Span(late - last + (count - 1) * interval)
            }
        }
    }

    /// Returns an upper bound on a detector's timeout for any history.
    pub fn max_timeout(detector: Detector, thresholds: &Thresholds) -> Span {
        match detector {
            Detector::Timeout => thresholds.timeout,
            Detector::Expected => {
                let settings = &thresholds.phi;
                settings.longest.max(settings.first_due()) + thresholds.margin
            }
            Detector::Phi(shape) => {
                Phi::max_timeout(thresholds.threshold, &Settings { shape, ..thresholds.phi })
            }
            Detector::Loop => {
                let (interval, count) = thresholds.loop_schedule();
                Span((count + 1) * interval)
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The course's polling loop (HB-2), configured for three intervals of 5 s, suspects a node at the third tick that
    /// finds the node's heartbeat late.
    #[test]
    fn polling_detector_times_out_after_three_to_four_intervals() {
        let phi = Settings {
            shape: Shape::Normal,
            window: 10,
            deviation_min: Span::from_ms(1),
            pause: Span::ZERO,
            estimate: Span::from_secs(5),
            longest: Span::from_secs(100),
        };

        let timeout = Span::from_secs(15);
        let thresholds = Thresholds { timeout, margin: timeout, threshold: 8.0, phi };
        for (last_ms, expected_ms) in
            [(0, 20_000), (2_500, 17_500), (4_999, 15_001), (5_000, 20_000)]
        {
            let mut watch = Watch::default();
            watch.beat(Time::ZERO + Span::from_ms(last_ms), false, &thresholds);
            assert_eq!(watch.timeout(Detector::Loop, &thresholds), Span::from_ms(expected_ms));
        }

        assert_eq!(Watch::max_timeout(Detector::Loop, &thresholds), Span::from_secs(20));
    }
}
