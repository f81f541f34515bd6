//! Parameters of the lab, and the timeouts derived from them.

use std::ops::Range;

use faultline_kit::Param;
use faultline_kit::detection::phi::{Settings, Shape};
use faultline_kit::detection::watch::{ALL_DETECTORS, Detector, Thresholds, Watch};
use faultline_kit::jobs::{self, Jobs};
use faultline_kit::params;
use faultline_sim::{Latency, LinkSettings, Phrase, Span, phrase};

use super::variants::Flaw;

params! {
    /// Settings shared by all nodes of a run.
    pub struct Config {
        /// The number of nodes, n1 upward. The node with the highest id should lead.
        nodes: u8 = Param::of("nodes", "Nodes", "", (2, 9), 5);
        /// The time between two heartbeats of the leader.
        heartbeat: Span =
            Param::of("heartbeat_ms", "Heartbeat interval", "ms", (10, 10_000), 100).live();
        /// Minimum time without a heartbeat before a follower suspects its leader.
        timeout_min: Span = Param::of(
            "timeout_ms_min",
            "Shortest heartbeat timeout",
            "ms",
            (20, 60_000),
            300,
        ).live();
        /// Maximum time without a heartbeat before a follower suspects its leader. Each timeout is drawn at random
        /// between the minimum and the maximum, so that the nodes do not all time out at once.
        timeout_max: Span = Param::of(
            "timeout_ms_max",
            "Longest heartbeat timeout",
            "ms",
            (20, 60_000),
            500,
        ).live();
        /// How a follower decides that its leader has failed: by a fixed timeout, by the expected
        /// arrival of the next heartbeat, by phi, or by counting late heartbeats. There is no probe:
        /// a follower only listens.
        detector: Detector = Param::words("detector", "Failure detector", ALL_DETECTORS, 0);
        /// With a phi detector: the value of phi at which a follower suspects its leader.
        threshold: u64 = Param::of("threshold", "Phi threshold", "phi", (1, 16), 8);
        /// How long a node waits for an OK before it assumes that the higher nodes have failed. With
        /// variant=as-printed: the timeout of a remote call.
        ok_timeout: Span = Param::of("ok_timeout_ms", "OK timeout", "ms", (10, 60_000), 100).live();
        /// How long a node waits for a COORDINATOR after an OK before it tries again. With variant=as-printed, this is
        /// the course's election_timeout (5000 ms in the course).
        coordinator_timeout: Span = Param::of(
            "coordinator_timeout_ms",
            "COORDINATOR timeout",
            "ms",
            (10, 60_000),
            400,
        ).live();
        /// The longest random time that is added to the COORDINATOR timeout, so that the nodes do
        /// not all try again at once.
        retry_jitter: Span =
            Param::of("retry_jitter_ms", "Retry jitter", "ms", (0, 10_000), 200).live();
        /// The minimum delay of a message.
        latency_min: Span = Param::of("latency_ms_min", "Shortest latency", "ms", (0, 10_000), 5).group(Param::LINKS);
        /// The maximum delay of a message. The round trip of an ELECTION and its OK takes up to twice this delay.
        latency_max: Span = Param::of("latency_ms_max", "Longest latency", "ms", (0, 10_000), 15).group(Param::LINKS);
        /// 1: a node leads only while a majority of all nodes acknowledges it. Bully itself does not
        /// require this.
        quorum: bool = Param::of("quorum", "Quorum", "", (0, 1), 0);
        /// The work that the leader coordinates.
        jobs: Jobs =
            jobs::JOB, jobs::WORKERS, jobs::LEASE, jobs::FENCING, jobs::IDEMPOTENT, jobs::MONOTONIC;
        is_manual: bool = faultline_kit::NETWORK;
    }
}

impl Config {
    /// Returns the range from which a follower's heartbeat timeout is drawn. The two bounds are separate parameters, so
    /// the minimum may temporarily exceed the maximum. In that case the range contains only the minimum.
    pub fn timeout_range(&self) -> Range<Span> {
        self.timeout_min..Span(self.timeout_max.max(self.timeout_min).us() + 1)
    }

    /// Returns the range from which a follower's timeout is drawn, given the heartbeats that it has received. With an
    /// adaptive detector, the range starts at the timeout that the detector computes, and is as wide as the range of
    /// the fixed timeout.
    pub fn follower_timeout(&self, heartbeats: &Watch) -> Range<Span> {
        if self.detector == Detector::Timeout {
            return self.timeout_range();
        }
        self.with_jitter(heartbeats.timeout(self.detector, &self.thresholds()))
    }

    /// Returns the upper bound of a follower's timeout with the selected detector.
    pub(crate) fn follower_timeout_max(&self) -> Span {
        if self.detector == Detector::Timeout {
            return self.timeout_range().end;
        }
        self.with_jitter(Watch::max_timeout(self.detector, &self.thresholds())).end
    }

    /// Returns a range that starts at `timeout` and is as wide as the configured timeout range.
    fn with_jitter(&self, timeout: Span) -> Range<Span> {
        let jitter = self.timeout_max.us().saturating_sub(self.timeout_min.us());
        timeout..Span(timeout.us().saturating_add(jitter + 1))
    }

    /// Returns the failure detector's thresholds. The detector expects heartbeats at the configured interval, and
    /// assumes a standard deviation of at least a quarter of that interval.
    pub fn thresholds(&self) -> Thresholds {
        Thresholds {
            timeout: self.timeout_min,
            margin: self.timeout_min,
            threshold: self.threshold as f64,
            phi: Settings {
                shape: Shape::Normal,
                window: 50,
                deviation_min: Span((self.heartbeat.us() / 4).max(1)),
                pause: Span::ZERO,
                estimate: self.heartbeat,
                longest: self.timeout_max.max(self.heartbeat),
            },
        }
    }

    /// Returns the range from which the COORDINATOR timeout is drawn.
    pub fn coordinator_timeout_range(&self) -> Range<Span> {
        self.coordinator_timeout..Span((self.coordinator_timeout + self.retry_jitter).us() + 1)
    }

    /// Returns a warning if the timeouts are so short that nodes will suspect healthy peers.
    pub fn timing_warning(&self) -> Option<Phrase> {
        let latency = self.latency_max();
        let heartbeat = self.heartbeat;
        let silence = (heartbeat + latency).max(latency + latency);
        if self.timeout_min <= silence {
            return Some(phrase!(
                "the shortest heartbeat timeout is {timeout}: with heartbeats every {heartbeat} and a latency of up to {latency} it \
                 must be above {silence}",
                timeout = self.timeout_min
            ));
        }

        (self.ok_timeout <= latency + latency).then(|| {
            phrase!(
                "the OK timeout is {timeout}: with a latency of up to {latency} an OK may take {time}",
                timeout = self.ok_timeout,
                time = latency + latency
            )
        })
    }

    /// Returns the initial settings of every link.
    pub fn link_settings(&self) -> LinkSettings {
        let min = self.latency_min;
        let max = self.latency_max();
        LinkSettings::reliable(Latency::Uniform { min, max })
    }

    /// Returns the maximum delay of a message on an unmodified link.
    pub fn latency_max(&self) -> Span {
        self.latency_max.max(self.latency_min)
    }

    /// Returns an upper bound on the time until the next state change, if a change is pending. The bound is the sum of
    /// all timeouts, two heartbeat intervals and a round trip.
    pub fn settle_time(&self) -> Span {
        let waits =
            self.follower_timeout_max() + self.ok_timeout + self.coordinator_timeout_range().end;
        let latency = self.latency_max();
        self.heartbeat + self.heartbeat + waits + latency + latency
    }
}
