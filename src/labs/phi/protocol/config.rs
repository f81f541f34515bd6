//! The lab's parameters, and the settings derived from them.

use faultline_kit::detection::network::Network;
use faultline_kit::detection::phi::{Phi, SHAPES, Settings, Shape};
use faultline_kit::params;
use faultline_kit::{Param, SWITCH};
use faultline_sim::{Phrase, Span, phrase};

use super::variants::Flaw;

params! {
    /// Settings shared by all nodes of a run.
    pub struct Config {
        /// Number of monitored nodes, named n1, n2 and so on.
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
        /// Number of recent intervals that the monitor keeps.
        window: usize = Param::of("window", "Window", "intervals", (2, 1_000), 100);
        /// The smallest standard deviation that the monitor assumes, however regular the heartbeats are.
        deviation_min: Span =
            Param::of("deviation_ms_min", "Minimum deviation", "ms", (1, 1_000), 10).live();
        /// Extra time for pauses such as a garbage collection. It is added to the mean interval.
        pause: Span = Param::of("pause_ms", "Acceptable pause", "ms", (0, 60_000), 0).live();
        /// The interval that the monitor assumes until it has measured one.
        estimate: Span = Param::of("estimate_ms", "Initial estimate", "ms", (4, 10_000), 100);
        /// Longer intervals are treated as outages and not recorded.
        longest: Span =
            Param::of("longest_ms", "Longest recorded interval", "ms", (10, 60_000), 250);
        /// A fixed timeout that judges the same heartbeats, for comparison.
        fixed: Span = Param::of("fixed_ms", "Fixed timeout", "ms", (10, 60_000), 160).live();
        /// The loss and latency of every link.
        network: Network = Network::LOSS, Network::LATENCY_MIN, Network::LATENCY_MAX;
        /// Whether the method cdf exists. The course's code calls it but does not define it.
        cdf: bool = Param::words("cdf", "As printed: cdf", SWITCH, 1);
        /// The value of time.time() when the run starts. The course's code confuses intervals with such time stamps.
        epoch: Span = Param::of(
            "epoch_s",
            "As printed: wall clock at the start",
            "s",
            (0, 4_000_000_000),
            1_700_000_000,
        );
        /// Upper bound on the detection time, measured from the last heartbeat or the monitor's start. It includes 25 %
        /// slack for a slow clock.
        bound: Span;
    }
}

/// The settings that determine the monitor's timers. See [`Config::timer_settings`].
pub type TimerSettings = (f64, Settings, Span);

impl Config {
    /// Returns the config with `bound` computed from the other settings.
    pub fn with_detection_bound(mut self) -> Config {
        let most = self.first_heartbeat_timeout()
            + Phi::max_timeout(self.threshold, &self.configured_phi_settings());
        self.bound = Span(most.0 / 4 * 5 + 1_000);
        self
    }

    /// Returns how long the monitor waits for a node's first heartbeat before it starts to measure the node's silence.
    /// The wait is derived from the initial interval estimate, but is at least one interval plus the maximum latency.
    pub fn first_heartbeat_timeout(&self) -> Span {
        self.configured_phi_settings().first_due().max(self.interval + self.network.latency.1)
    }

    /// Returns the phi settings as configured, ignoring mutations.
    pub fn configured_phi_settings(&self) -> Settings {
        Settings {
            shape: self.shape,
            window: self.window,
            deviation_min: self.deviation_min,
            pause: self.pause,
            estimate: self.estimate,
            longest: self.longest,
        }
    }

    /// Returns a warning if the initial estimate or the longest recorded interval is shorter than the heartbeat
    /// interval. Either setting makes the monitor suspect healthy nodes.
    pub fn warning(&self) -> Option<Phrase> {
        let Config { interval, estimate, longest, fixed, .. } = *self;
        if estimate < interval {
            return Some(phrase!(
                "the initial estimate of {estimate} is below the interval of {interval}, so heartbeats are \
                 expected too early"
            ));
        }

        if fixed < interval && interval <= longest {
            return Some(phrase!(
                "the fixed timeout of {fixed} is below the interval of {interval}, so it expires before every heartbeat"
            ));
        }

        (longest < interval).then(|| {
            phrase!("only intervals up to {longest} are recorded, but the heartbeat interval is {interval}")
        })
    }

    /// Returns the phi settings that the monitor uses, including the effect of mutations.
    pub fn effective_phi_settings(&self) -> Settings {
        let least = self.deviation_min;
        let deviation_min = if self.has(Flaw::NoLeastDeviation) { Span::ZERO } else { least };
        Settings { deviation_min, ..self.configured_phi_settings() }
    }

    /// Returns the settings that determine the monitor's timers: the threshold, the phi settings and the fixed timeout.
    pub fn timer_settings(&self) -> TimerSettings {
        (self.threshold, self.effective_phi_settings(), self.fixed)
    }

    /// Changes a parameter during the run, and recomputes the upper bound on the detection time.
    pub fn set_live_param(&mut self, name: &str, value: u64) -> Result<(), String> {
        self.set(name, value)?;
        *self = self.clone().with_detection_bound();
        Ok(())
    }
}
