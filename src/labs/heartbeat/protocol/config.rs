//! The lab's parameters, and the settings derived from them.

use faultline_kit::Param;
use faultline_kit::detection::network::Network;
use faultline_kit::detection::next_beat_within;
use faultline_kit::params;
use faultline_sim::Span;

use super::variants::Flaw;

params! {
    /// Settings shared by all nodes of a run.
    pub struct Config {
        /// Number of monitored nodes, named n1, n2 and so on.
        nodes: u8 = Param::of("nodes", "Nodes", "", (1, 9), 3);
        /// How many monitors watch them. Only m1 starts recoveries.
        monitors: u8 = Param::of("monitors", "Monitors", "", (1, 3), 2);
        /// The time between two heartbeats of a node.
        interval: Span =
            Param::of("interval_ms", "Heartbeat interval", "ms", (10, 60_000), 100).live();
        /// How many intervals a node may be silent before it is suspected.
        threshold: u64 = Param::of("threshold", "Threshold", "heartbeats", (1, 20), 4).live();
        /// The loss and latency of every link.
        network: Network =
            Network::LOSS, Network::LATENCY_MIN, Param { default: 5, ..Network::LATENCY_MAX };
        /// How long m1 waits for the opinions of the other monitors, and for each answer during a recovery.
        answer: Span = Param::of("answer_ms", "Answer timeout", "ms", (10, 60_000), 50).live();
        /// Number of nodes, counted from the last, that the monitors do not know about until they are added.
        unlisted: u64 = Param::of("unlisted", "Not on the list", "", (0, 8), 0);
        /// How long initiate_recovery blocks the loop of the course's code.
        recovery: Span =
            Param::of("recovery_ms", "As printed: recovery takes", "ms", (0, 600_000), 0);
        /// The longest heartbeat interval that has been replaced by a shorter interval during the run. A node's next
        /// heartbeat may still be scheduled with that interval.
        slowest: Span;
    }
}

impl Config {
    /// Returns the silence after which a node is suspected: `threshold` intervals plus the maximum latency. A heartbeat
    /// that arrives at the last moment is still in time.
    pub fn suspicion_timeout(&self) -> Span {
        let silence = Span(self.interval.0.saturating_mul(self.threshold));
        silence + self.network.latency.1 + Span::from_us(1)
    }

    /// Returns the guaranteed detection time after the last heartbeat: the suspicion timeout, plus any longer heartbeat
    /// interval that was configured earlier, with 25 % slack for a slow clock.
    pub fn detection_bound(&self) -> Span {
        Span((self.suspicion_timeout() + self.slowest).0 / 4 * 5 + 1_000)
    }

    /// Changes a live parameter. If the change shortens the heartbeat interval, the old interval is recorded in
    /// `slowest`.
    pub fn set_live_param(&mut self, name: &str, value: u64) -> Result<(), String> {
        let before = self.interval;
        self.set(name, value)?;
        self.slowest = self.slowest.max(next_beat_within(before, self.interval));
        Ok(())
    }
}
