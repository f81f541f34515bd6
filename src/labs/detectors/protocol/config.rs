//! The lab's parameters, and the settings derived from them.

use std::ops::Range;

use faultline_kit::Param;
use faultline_kit::detection::network::Network;
use faultline_kit::{choices, params, seeded_bug};
use faultline_sim::language::translate;
use faultline_sim::{Phrase, Span, msg, phrase};

use super::ensemble::{DETECTOR_NAMES, DetectorKind, first_heartbeat_timeout};
use super::variants::Flaw;

choices! {
    /// The detectors that are compared with the selected one.
    pub enum Comparison {
        All,
        None,
        Timeout,
        Three,
    }
}

params! {
    /// Settings shared by all nodes of a run.
    pub struct Config {
        /// Number of monitored nodes, named n1, n2 and so on.
        nodes: u8 = Param::of("nodes", "Nodes", "", (1, 9), 4);
        /// The detector that acts: users lose a node that it suspects. The others judge the same
        /// heartbeats and are only counted.
        kind: DetectorKind = Param::words("detector", "Selected detector", DETECTOR_NAMES, 3);
        /// From 1 (fast) to 8 (slow). For the loop: the number of late ticks. For a timeout or a margin: each
        /// step adds three quarters of an interval. For phi: a threshold of 0.5, 1, 2, 3, 5, 8, 12 or 16 (0.5
        /// to 3 for the exponential distribution). For the probe: the number of periods that a suspicion lasts.
        nth_setting: usize = Param::of("setting", "Patience", "", (1, 8), 5).live();
        /// The time between two heartbeats of a node, and between two probes.
        interval: Span = Param::of("interval_ms", "Heartbeat interval", "ms", (10, 10_000), 100);
        /// The most by which a heartbeat can be early or late.
        jitter: Span = Param::of("jitter_ms", "Jitter", "ms", (0, 5_000), 20);
        /// How many other nodes are asked to ping a node that has not answered.
        helpers: u64 = Param::of("helpers", "Helpers", "", (0, 8), 2);
        /// The loss and latency of every link.
        network: Network =
            Param { live: false, ..Network::LOSS },
            Network::LATENCY_MIN,
            Param { default: 10, ..Network::LATENCY_MAX };
        /// The detectors that the picture shows beside the selected one.
        comparison: Comparison = Param::words("compare", "Compare with", Comparison::WORDS, 0);
    }
}

impl Config {
    /// Returns the selected detector's setting as a zero-based index.
    pub fn setting_index(&self) -> usize {
        self.nth_setting - 1
    }

    /// Returns the selected detector and those that it is compared with, in the order of the picture's rows.
    pub fn compared_detectors(&self) -> impl Iterator<Item = DetectorKind> {
        let fixed = [DetectorKind::Timeout, DetectorKind::Probe];
        let third = if fixed.contains(&self.kind) { DetectorKind::PhiNormal } else { self.kind };
        DetectorKind::ALL.into_iter().filter(move |kind| match self.comparison {
            Comparison::Three => fixed.contains(kind) || *kind == third,
            Comparison::All => true,
            Comparison::None => *kind == self.kind,
            Comparison::Timeout => [self.kind, DetectorKind::Timeout].contains(kind),
        })
    }

    /// Returns a detector's name. Phi needs the name of its distribution only beside the other kinds of phi.
    pub fn english_name(&self, kind: DetectorKind) -> &'static str {
        match kind {
            DetectorKind::CountingLoop => msg!("Counting loop"),
            DetectorKind::Timeout => msg!("Fixed timeout"),
            DetectorKind::ExpectedArrival => msg!("Expected arrival"),
            DetectorKind::Probe => msg!("Ping and ask others"),
            _ if self.comparison != Comparison::All => msg!("Phi"),
            DetectorKind::PhiLogistic => msg!("Phi, logistic"),
            DetectorKind::PhiNormal => msg!("Phi, normal"),
            DetectorKind::PhiExponential => msg!("Phi, exponential"),
        }
    }

    /// Returns a detector's name in the learner's language.
    pub fn name(&self, kind: DetectorKind) -> &'static str {
        translate(self.english_name(kind))
    }

    /// Returns a warning if the probe detector is selected and would suspect healthy nodes, because an answer may take
    /// longer than an interval.
    pub fn warning(&self) -> Option<Phrase> {
        let latency = self.network.latency.1;
        let interval = self.interval;
        let answer = latency + latency;
        (self.kind == DetectorKind::Probe && interval <= answer).then(|| {
            phrase!(
                "the heartbeat interval is {interval}, but with a latency of up to {latency} an answer to a \
                 probe may take {answer}"
            )
        })
    }

    /// Returns how long the monitor waits for a node's first heartbeat before it starts to measure that node's silence.
    /// The wait is at least one interval plus the maximum latency.
    pub fn first_heartbeat_timeout(&self) -> Span {
        first_heartbeat_timeout(self.interval).max(self.interval + self.network.latency.1)
    }

    /// Returns the longest interval between two heartbeats that the adaptive detectors learn from. A longer interval
    /// counts as an outage and is ignored.
    pub fn max_learned_interval(&self) -> Span {
        seeded_bug!(self, Flaw::LearnsFromOutages, return Span::from_secs(100_000));
        self.specified_max_learned_interval()
    }

    /// Returns the longest interval between two heartbeats that a correct detector learns from. Unlike
    /// `max_learned_interval`, the result does not depend on the mutation.
    pub fn specified_max_learned_interval(&self) -> Span {
        Span(self.interval.0.saturating_mul(4))
    }

    /// Returns the range from which the time until the next heartbeat is drawn.
    pub fn heartbeat_delay_range(&self) -> Range<Span> {
        let interval = self.interval.0;
        let jitter = self.jitter.0;
        Span((interval - jitter).max(1))..Span((interval + jitter).max(1) + 1)
    }
}
