//! What may be chosen, and what follows from it.

use faultline_kit::detection::network::Network;
use faultline_kit::detection::phi::{Phi, SHAPES, Settings, Shape};
use faultline_kit::params;
use faultline_kit::{Param, SWITCH};
use faultline_sim::Span;

use super::variants::Flaw;

params! {
    /// What all nodes of a run have in common.
    pub struct Config {
        /// How many nodes are watched, n1 upward.
        nodes: u8 = Param::of("nodes", "Nodes", "", (1, 9), 3);
        /// The average time between two heartbeats of a node.
        interval: Span =
            Param::of("interval_ms", "Heartbeat interval", "ms", (10, 10_000), 100).live();
        /// The standard deviation of the time between two heartbeats: how irregular the nodes are.
        jitter: Span = Param::of("jitter_ms", "Jitter", "ms", (0, 3_000), 10).live();
        /// The phi at which a node is suspected: at 1, one healthy heartbeat in ten is this late; at 8, one in a hundred
        /// million.
        threshold: f64 = Param::of("threshold", "Threshold", "phi", (1, 16), 8).live();
        /// How the intervals are modelled: by the logistic approximation of Akka and Pekko, by the normal
        /// distribution itself, or by Cassandra's exponential distribution.
        shape: Shape = Param::words("shape", "Distribution", SHAPES, 0).live();
        /// How many of the last intervals the monitor keeps.
        window: usize = Param::of("window", "Window", "intervals", (2, 1_000), 100);
        /// The smallest standard deviation that the monitor assumes, however regular the heartbeats are.
        deviation_min: Span =
            Param::of("deviation_ms_min", "Minimum deviation", "ms", (1, 1_000), 10).live();
        /// Extra time for pauses such as a garbage collection. It is added to the mean interval.
        pause: Span = Param::of("pause_ms", "Acceptable pause", "ms", (0, 10_000), 0).live();
        /// The interval that the monitor assumes until it has measured one.
        estimate: Span = Param::of("estimate_ms", "Initial estimate", "ms", (4, 10_000), 100);
        /// Longer intervals are treated as outages and not recorded.
        longest: Span =
            Param::of("longest_ms", "Longest recorded interval", "ms", (10, 60_000), 250);
        /// For comparison: the same heartbeats, judged by a timeout that never changes.
        fixed: Span = Param::of("fixed_ms", "Fixed timeout", "ms", (10, 60_000), 160).live();
        /// How every link is.
        network: Network = Network::LOSS, Network::LATENCY_MIN, Network::LATENCY_MAX;
        /// Whether the method cdf exists. The course's code calls it but does not define it.
        cdf: bool = Param::words("cdf", "As printed: cdf", SWITCH, 1);
        /// What time.time() returns when the run starts. The course's code confuses intervals with such times.
        epoch: Span = Param::of(
            "epoch_s",
            "As printed: wall clock at the start",
            "s",
            (0, 4_000_000_000),
            1_700_000_000,
        );
        /// The longest that the monitor is patient, whatever it has heard, from when it last heard a node or
        /// began to listen, with a quarter more for a clock that runs slow.
        bound: Span;
    }
}

/// See [`Config::waits`].
pub type Waits = (f64, Settings, Span);

impl Config {
    /// The same, with the bound that follows from it.
    pub fn with_bound(mut self) -> Config {
        let most = self.first_due() + Phi::patience_max(self.threshold, &self.settings());
        self.bound = Span(most.0 / 4 * 5 + 1_000);
        self
    }

    /// How long the first heartbeat of a node is waited for before its silence counts: as long as the estimate
    /// says, and at least until one that is sent in time can be here.
    pub fn first_due(&self) -> Span {
        self.settings().first_due().max(self.interval + self.network.latency.1)
    }

    /// How the monitor looks at what it has heard, as it was chosen.
    pub fn settings(&self) -> Settings {
        Settings {
            shape: self.shape,
            window: self.window,
            deviation_min: self.deviation_min,
            pause: self.pause,
            estimate: self.estimate,
            longest: self.longest,
        }
    }

    /// What is wrong with the settings, if the monitor will suspect nodes that are up and regular: it must expect
    /// the interval that they keep, and learn from it.
    pub fn too_impatient(&self) -> Option<String> {
        let Config { interval, estimate, longest, .. } = *self;
        if estimate < interval {
            return Some(format!(
                "estimate_ms is {estimate}, less than the heartbeat interval of {interval}: the \
                 monitor expects the first heartbeats too early"
            ));
        }
        (longest < interval)
            .then(|| format!("longest_ms is {longest}, less than the heartbeat interval of {interval}: no interval will be recorded"))
    }

    /// How the monitor looks at what it has heard.
    pub fn phi_settings(&self) -> Settings {
        let least = self.deviation_min;
        let deviation_min = if self.has(Flaw::NoLeastDeviation) { Span::ZERO } else { least };
        Settings { deviation_min, ..self.settings() }
    }

    /// All by which the monitor's timers are set: the threshold, how it looks at what it has heard, and the
    /// twin's timeout.
    pub fn waits(&self) -> Waits {
        (self.threshold, self.phi_settings(), self.fixed)
    }

    /// Changes a live parameter, and the bound with it.
    pub fn change(&mut self, name: &str, value: u64) -> Result<(), String> {
        self.set(name, value)?;
        *self = self.clone().with_bound();
        Ok(())
    }
}
