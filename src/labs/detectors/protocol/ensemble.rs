//! Seven detectors, each with eight settings, on the same heartbeats and the same network.
//!
//! An *instance* is one detector at one setting. All instances decide whether a node is up, and differ only in when
//! they start to suspect it.

use faultline_kit::Setup;
use faultline_kit::config::ParamValue;
use faultline_kit::detection::phi::{Settings, Shape};
use faultline_kit::detection::watch::{Detector, Thresholds, Watch};
use faultline_sim::{Span, Time, tr};

use super::config::Config;

/// A failure detection algorithm.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DetectorKind {
    /// The course's loop, which counts one miss for each interval without a heartbeat, and suspects the node when the
    /// count reaches a threshold.
    CountingLoop,
    /// A fixed timeout.
    Timeout,
    /// The mean interval plus a fixed margin (Chen, Toueg and Aguilera 2002).
    ExpectedArrival,
    /// Phi accrual with the logistic approximation (Akka, Pekko).
    PhiLogistic,
    /// Phi accrual with the normal distribution (Hayashibara et al. 2004).
    PhiNormal,
    /// Phi accrual with the exponential distribution (Cassandra).
    PhiExponential,
    /// SWIM's probe: a direct ping, then indirect pings through helpers. The node is suspected if it still has not
    /// answered after a configured number of further periods.
    Probe,
}

/// Number of settings per detector, from fastest to slowest.
pub const SETTING_COUNT: usize = 8;

/// Number of combinations of detector and setting.
pub const INSTANCE_COUNT: usize = DetectorKind::ALL.len() * SETTING_COUNT;

impl ParamValue for DetectorKind {
    fn chosen(setup: &Setup, params: &[&str]) -> DetectorKind {
        DetectorKind::ALL[setup.param(params[0]) as usize]
    }
}

/// Script names of the detectors, in the order of [`DetectorKind::ALL`].
pub const DETECTOR_NAMES: &[&str] = &[
    "loop",
    "timeout",
    "expected-arrival",
    "phi-logistic",
    "phi-normal",
    "phi-exponential",
    "probe",
];

impl DetectorKind {
    pub const ALL: [DetectorKind; 7] = [
        DetectorKind::CountingLoop,
        DetectorKind::Timeout,
        DetectorKind::ExpectedArrival,
        DetectorKind::PhiLogistic,
        DetectorKind::PhiNormal,
        DetectorKind::PhiExponential,
        DetectorKind::Probe,
    ];

    /// The detectors that set a deadline at each heartbeat.
    const WITH_DEADLINE: [(DetectorKind, Detector); 5] = [
        (DetectorKind::Timeout, Detector::Timeout),
        (DetectorKind::ExpectedArrival, Detector::Expected),
        (DetectorKind::PhiLogistic, Detector::Phi(Shape::Logistic)),
        (DetectorKind::PhiNormal, Detector::Phi(Shape::Normal)),
        (DetectorKind::PhiExponential, Detector::Phi(Shape::Exponential)),
    ];

    pub fn script_name(self) -> &'static str {
        DETECTOR_NAMES[self as usize]
    }

    /// Returns a sentence that says what the detector waits for.
    pub fn why_patient(self) -> &'static str {
        match self {
            DetectorKind::CountingLoop => tr!("It counts several missed intervals first."),
            DetectorKind::Timeout => tr!("It always waits for its whole timeout."),
            DetectorKind::ExpectedArrival => tr!("It adds a margin to the usual interval."),
            DetectorKind::PhiLogistic | DetectorKind::PhiNormal => {
                tr!("It allows for the irregularity it has seen.")
            }
            DetectorKind::PhiExponential => tr!("It expects long gaps to be common."),
            DetectorKind::Probe => tr!("It waits for several rounds of pings."),
        }
    }

    /// Returns the corresponding deadline-based detector, or `None` for the loop and the probe.
    pub fn deadline_detector(self) -> Option<Detector> {
        DetectorKind::WITH_DEADLINE
            .iter()
            .find(|(kind, _)| *kind == self)
            .map(|(_, detector)| *detector)
    }
}

/// Later than any deadline.
const NEVER: Time = Time(u64::MAX);

/// A set of detector instances, one bit each.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct InstanceSet(u64);

impl InstanceSet {
    fn bit(kind: DetectorKind, setting: usize) -> u64 {
        1 << (kind as usize * SETTING_COUNT + setting)
    }

    /// Returns the mask of all settings of `kind`.
    fn kind_mask(kind: DetectorKind) -> u64 {
        ((1 << SETTING_COUNT) - 1) << (kind as usize * SETTING_COUNT)
    }

    pub fn contains(self, kind: DetectorKind, setting: usize) -> bool {
        self.0 & InstanceSet::bit(kind, setting) != 0
    }

    pub fn count(self) -> u32 {
        self.0.count_ones()
    }

    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Returns the indexes of the instances in the set; see [`instance_index`].
    pub fn indexes(self) -> impl Iterator<Item = usize> {
        (0..INSTANCE_COUNT).filter(move |index| self.0 >> index & 1 != 0)
    }
}

/// Returns the index of a detector at one setting among all instances.
pub fn instance_index(kind: DetectorKind, setting: usize) -> usize {
    kind as usize * SETTING_COUNT + setting
}

/// Returns how long the monitor waits for a node's first heartbeat before it starts to measure that node's silence.
pub fn first_heartbeat_timeout(interval: Span) -> Span {
    thresholds(DetectorKind::Timeout, 0, interval, interval).phi.first_due()
}

/// Returns the timeout, margin and phi threshold for a setting.
pub fn thresholds(
    kind: DetectorKind,
    setting: usize,
    interval: Span,
    max_learned_interval: Span,
) -> Thresholds {
    const PHI_THRESHOLDS: [f64; SETTING_COUNT] = [0.5, 1.0, 2.0, 3.0, 5.0, 8.0, 12.0, 16.0];
    const EXPONENTIAL_THRESHOLDS: [f64; SETTING_COUNT] = [0.5, 0.7, 0.9, 1.1, 1.3, 1.6, 2.0, 3.0];
    let quarters = |count: u64| Span(interval.0 / 4 * count);
    let step = setting as u64;

    Thresholds {
        timeout: quarters(5 + 3 * step),
        margin: quarters(1 + 3 * step),
        // The exponential distribution has a heavier tail, so the same timeout corresponds to a lower phi.
        threshold: if kind == DetectorKind::PhiExponential {
            EXPONENTIAL_THRESHOLDS[setting]
        } else {
            PHI_THRESHOLDS[setting]
        },
        phi: Settings {
            shape: Shape::Normal,
            window: 60,
            deviation_min: Span(interval.0 / 10),
            pause: Span::ZERO,
            estimate: interval,
            longest: max_learned_interval,
        },
    }
}

/// Returns the longest silence that a detector tolerates at this setting, for any history of heartbeats.
pub fn max_timeout(
    kind: DetectorKind,
    setting: usize,
    interval: Span,
    max_learned_interval: Span,
) -> Span {
    let steps = |count: u64| Span(interval.0.saturating_mul(count));
    match kind.deadline_detector() {
        Some(detector) => {
            Watch::max_timeout(detector, &thresholds(kind, setting, interval, max_learned_interval))
        }
        // The loop needs one tick at which the heartbeat is not yet late, plus the configured number of late ticks
        // (flaw HB-2 in the heartbeat lab).
        None if kind == DetectorKind::CountingLoop => steps(setting as u64 + 2),
        // In the worst case, the node crashes just after it has answered a ping. The probe then needs the rest of that
        // period, one period without an answer, and the configured periods of suspicion.
        None => steps(setting as u64 + 3),
    }
}

/// The state of all detector instances for one monitored node.
#[derive(Clone, Debug)]
pub struct DetectorEnsemble {
    heartbeat_history: Watch,
    /// The time of the last real heartbeat, or else the time at which the monitor began to listen.
    silent_since: Time,
    /// For each deadline-based detector: the number of its settings that have timed out since the last heartbeat, and
    /// the time at which its next setting times out.
    deadlines: [(usize, Time); DetectorKind::WITH_DEADLINE.len()],
    suspecting_instances: InstanceSet,
    /// Number of consecutive ticks at which the heartbeat was late. The course's loop calls this `failure_count`.
    late_ticks: u64,
    /// Number of consecutive periods without an answer to a probe.
    unanswered_periods: u64,
}

impl DetectorEnsemble {
    pub fn new(now: Time) -> DetectorEnsemble {
        DetectorEnsemble {
            heartbeat_history: Watch::default(),
            silent_since: now,
            deadlines: [(0, NEVER); DetectorKind::WITH_DEADLINE.len()],
            suspecting_instances: InstanceSet::default(),
            late_ticks: 0,
            unanswered_periods: 0,
        }
    }

    /// Returns the instances that suspect the node.
    pub fn suspecting_instances(&self) -> InstanceSet {
        self.suspecting_instances
    }

    /// Returns the longest silence that a detector now tolerates. For the loop and the probe, it is an upper bound.
    pub fn patience(&self, kind: DetectorKind, config: &Config) -> Span {
        let setting = config.setting_index();
        let interval = config.interval;
        let longest = config.max_learned_interval();
        match kind.deadline_detector() {
            Some(detector) => self
                .heartbeat_history
                .timeout(detector, &thresholds(kind, setting, interval, longest)),
            None => max_timeout(kind, setting, interval, longest),
        }
    }

    /// Returns how long the monitor has listened without a heartbeat, in whole milliseconds.
    pub fn silence(&self, now: Time) -> Span {
        Span::from_ms(now.since(self.silent_since).us() / 1_000)
    }

    /// Returns the earliest pending deadline, if any.
    pub fn next_deadline(&self) -> Option<Time> {
        let next = self.deadlines.iter().map(|(_, until)| *until).min();
        next.filter(|next| *next < NEVER)
    }

    /// Returns whether the node's first heartbeat has neither arrived nor been marked overdue.
    pub fn awaits_first_heartbeat(&self) -> bool {
        self.heartbeat_history.last().is_none()
    }

    /// Starts measuring the silence, because the first heartbeat is overdue.
    pub fn mark_first_heartbeat_overdue(
        &mut self,
        now: Time,
        interval: Span,
        max_learned_interval: Span,
    ) {
        self.heartbeat_history
            .expect(now, &thresholds(DetectorKind::Timeout, 0, interval, max_learned_interval));
        self.reset_deadlines(interval, max_learned_interval);
    }

    /// Records a heartbeat. Returns the instances that stop suspecting the node.
    pub fn record_heartbeat(
        &mut self,
        now: Time,
        interval: Span,
        max_learned_interval: Span,
    ) -> InstanceSet {
        self.heartbeat_history.beat(
            now,
            false,
            &thresholds(DetectorKind::Timeout, 0, interval, max_learned_interval),
        );
        self.reset_deadlines(interval, max_learned_interval);
        self.silent_since = now;
        self.late_ticks = 0;
        self.clear_suspicions(!InstanceSet::kind_mask(DetectorKind::Probe))
    }

    /// Resets the deadlines of the deadline-based detectors.
    fn reset_deadlines(&mut self, interval: Span, max_learned_interval: Span) {
        for index in 0..self.deadlines.len() {
            self.deadlines[index] = (0, self.deadline(index, 0, interval, max_learned_interval));
        }
    }

    /// Returns the deadline of one setting. Deadlines are computed on demand, one setting at a time, because most
    /// heartbeats arrive before even the fastest setting times out.
    fn deadline(
        &self,
        index: usize,
        setting: usize,
        interval: Span,
        max_learned_interval: Span,
    ) -> Time {
        let (kind, detector) = DetectorKind::WITH_DEADLINE[index];
        match self.heartbeat_history.last() {
            Some(last) if setting < SETTING_COUNT => {
                let settings = thresholds(kind, setting, interval, max_learned_interval);
                last + self.heartbeat_history.timeout(detector, &settings)
            }
            Some(_) | None => NEVER,
        }
    }

    /// Applies the deadlines up to `now`. Returns the instances that start suspecting the node.
    pub fn expire_deadlines(
        &mut self,
        now: Time,
        interval: Span,
        max_learned_interval: Span,
    ) -> InstanceSet {
        let mut due = 0;
        for (index, (kind, _)) in DetectorKind::WITH_DEADLINE.iter().enumerate() {
            while self.deadlines[index].1 <= now {
                let setting = self.deadlines[index].0;
                due |= InstanceSet::bit(*kind, setting);
                let next = self.deadline(index, setting + 1, interval, max_learned_interval);
                self.deadlines[index] = (setting + 1, next);
            }
        }
        self.add_suspicions(due)
    }

    /// Runs one tick of the loop, which counts a miss if the last heartbeat is more than an interval old. Returns the
    /// instances that start suspecting the node.
    pub fn tick_counting_loop(&mut self, now: Time, interval: Span) -> InstanceSet {
        let last_heartbeat = self.heartbeat_history.last();
        if last_heartbeat.is_none_or(|last| now.since(last) <= interval) {
            self.late_ticks = 0;
            return InstanceSet::default();
        }

        self.late_ticks += 1;
        let most = self.late_ticks.min(SETTING_COUNT as u64) as usize;
        self.add_suspicions(
            (0..most).map(|setting| InstanceSet::bit(DetectorKind::CountingLoop, setting)).sum(),
        )
    }

    /// Records a period without an answer. Returns the instances that start suspecting the node.
    pub fn record_unanswered_probe(&mut self) -> InstanceSet {
        self.unanswered_periods += 1;
        let most = self.unanswered_periods.saturating_sub(1).min(SETTING_COUNT as u64) as usize;
        self.add_suspicions(
            (0..most).map(|setting| InstanceSet::bit(DetectorKind::Probe, setting)).sum(),
        )
    }

    /// Records an answered probe. Returns the instances that stop suspecting the node.
    pub fn record_probe_answer(&mut self) -> InstanceSet {
        self.unanswered_periods = 0;
        self.clear_suspicions(InstanceSet::kind_mask(DetectorKind::Probe))
    }

    fn add_suspicions(&mut self, mask: u64) -> InstanceSet {
        let new = mask & !self.suspecting_instances.0;
        self.suspecting_instances.0 |= mask;
        InstanceSet(new)
    }

    fn clear_suspicions(&mut self, mask: u64) -> InstanceSet {
        let old = mask & self.suspecting_instances.0;
        self.suspecting_instances.0 &= !mask;
        InstanceSet(old)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn more_conservative_detector_settings_never_give_earlier_deadlines() {
        let interval = Span::from_ms(100);
        let max_learned_interval = Span::from_ms(500);
        let mut ensemble = DetectorEnsemble::new(Time::ZERO);
        for beat in 0..40_u64 {
            ensemble.record_heartbeat(
                Time(beat * 100_000 + beat % 5 * 9_000),
                interval,
                max_learned_interval,
            );
        }

        for index in 0..DetectorKind::WITH_DEADLINE.len() {
            let deadlines: Vec<Time> = (0..SETTING_COUNT)
                .map(|it| ensemble.deadline(index, it, interval, max_learned_interval))
                .collect();
            assert!(deadlines.is_sorted(), "{deadlines:?}");
        }

        for kind in DetectorKind::ALL {
            let bounds: Vec<Span> = (0..SETTING_COUNT)
                .map(|it| max_timeout(kind, it, interval, max_learned_interval))
                .collect();
            assert!(bounds.is_sorted(), "{kind:?}");
        }
    }

    #[test]
    fn each_detector_instance_maps_to_a_unique_bit() {
        let mut all = 0;
        for kind in DetectorKind::ALL {
            for setting in 0..SETTING_COUNT {
                assert_eq!(
                    InstanceSet(InstanceSet::bit(kind, setting)).indexes().next(),
                    Some(instance_index(kind, setting))
                );
                all |= InstanceSet::bit(kind, setting);
            }
        }

        assert_eq!(InstanceSet(all).count() as usize, INSTANCE_COUNT);
    }
}
