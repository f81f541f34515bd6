//! What may be chosen.

use faultline_kit::detection::network::Network;
use faultline_kit::params;
use faultline_kit::{Param, SWITCH, Setup};
use faultline_sim::Span;

use super::variants::Flaw;

params! {
    /// What all nodes of a run have in common.
    pub struct Config {
        /// With a primary, all writes go through one replica, which puts them in order and sends them on. Without one,
        /// clients write to the replicas directly.
        primary: bool = Param::words("primary", "Primary", SWITCH, 0);
        /// N: how many replicas keep the data.
        replicas: u8 = Param::of("nodes", "Replicas", "", (2, 9), 5);
        /// W: how many replicas must have a write before it is confirmed, the primary included. With a primary, 1 is
        /// asynchronous replication, 2 semi-synchronous, and all of them synchronous.
        write_quorum: usize = Param::of("write_quorum", "Write waits for", "replicas", (1, 9), 3).live();
        /// R: how many replicas a read asks. It takes the newest answer.
        read_quorum: usize = Param::of("read_quorum", "Read asks", "replicas", (1, 9), 2).live();
        /// How much later the other replicas get a write.
        lag: Span = Param::of("lag_ms", "Replication lag", "ms", (0, 5_000), 1_500).live();
        /// How often the first client writes.
        write: Span = Param::of("write_ms", "Write every", "ms", (20, 60_000), 2_000).live();
        /// How many writes of its users a client sends in one message.
        batch: u64 = Param::of("batch", "Writes in a message", "", (1, 1_000), 1).live();
        /// How often each client reads.
        read: Span = Param::of("read_ms", "Read every", "ms", (20, 60_000), 2_000).live();
        /// A client accepts nothing older than what it has written or read itself. It asks again instead.
        session: bool = Param::words("session", "Sessions", SWITCH, 0).live();
        /// A client that finds an outdated replica while it reads brings it up to date, and waits for that before
        /// it uses the result. Then, if 2R is more than N, no later read is older. Only without a primary.
        repair: bool = Param::words("read_repair", "Read repair", SWITCH, 0).live();
        /// A client without an answer for this long asks all replicas.
        retry: Span = Param::of("retry_ms", "Ask again after", "ms", (10, 60_000), 500);
        /// The failover manager replaces a primary that has been silent for this long.
        detect: Span = Param::of("detect_ms", "Failover after", "ms", (20, 60_000), 1_000);
        /// How the links are.
        network: Network = Network::LOSS, Network::LATENCY_MIN, Network::LATENCY_MAX;
    }
}

/// How many requests without an answer it takes until a client's users count as not served.
pub const PATIENCE: u64 = 3;

/// How often the primary is asked whether it is there, within the time after which it is replaced.
const BEATS: u64 = 4;

impl Config {
    /// Refused if what was chosen makes no sense together.
    pub fn checked(setup: &Setup) -> Result<Config, String> {
        setup.check_order("latency_ms_min", "latency_ms_max")?;
        Ok(Config::new(setup))
    }

    /// What is wrong with the settings, if they cannot work.
    pub fn cannot_work(&self) -> Option<String> {
        let (_, latency) = self.network.latency;
        let there_and_back = Span(2 * latency.0);
        let ms = |span: Span| span.us() / 1_000;
        if self.retry <= there_and_back {
            return Some(format!(
                "retry_ms is {}: an answer may take {there_and_back}",
                ms(self.retry)
            ));
        }
        (self.primary && self.beat() <= there_and_back).then(|| {
            format!(
                "detect_ms is {}: four answers of a primary that is well may take {}",
                ms(self.detect),
                Span(BEATS * there_and_back.0)
            )
        })
    }

    /// W, or all replicas if there are fewer.
    pub fn writes_to(&self) -> usize {
        self.write_quorum.min(self.replicas.into())
    }

    /// R, or all replicas if there are fewer.
    pub fn reads_from(&self) -> usize {
        self.read_quorum.min(self.replicas.into())
    }

    /// How long a client waits before it asks again. A primary that waits for others answers no sooner than they do.
    pub fn write_again(&self) -> Span {
        if self.primary && self.writes_to() > 1 { self.retry + self.lag } else { self.retry }
    }

    /// The time between two questions to the primary.
    pub fn beat(&self) -> Span {
        Span((self.detect.0 / BEATS).max(1))
    }
}
