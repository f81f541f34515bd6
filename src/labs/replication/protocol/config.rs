//! The lab's parameters: quorum sizes, lag, workload and timeouts.

use faultline_kit::detection::network::Network;
use faultline_kit::params;
use faultline_kit::{Param, SWITCH, Setup};
use faultline_sim::{Phrase, Span, phrase};

use super::variants::Flaw;

params! {
    /// Settings shared by all nodes of a run.
    pub struct Config {
        /// With a primary, all writes go through one replica, which orders them and forwards them to the others.
        /// Without one, clients write to the replicas directly.
        primary: bool = Param::words("primary", "Primary", SWITCH, 0);
        /// N: how many replicas store the data.
        replicas: u8 = Param::of("nodes", "Replicas", "", (2, 9), 5);
        /// W: how many replicas, including the primary, must have a write before it is confirmed. With a primary, W = 1
        /// is asynchronous replication, W = 2 is semi-synchronous, and W = N is synchronous.
        write_quorum: usize = Param::of("write_quorum", "Write waits for", "replicas", (1, 9), 3).live();
        /// R: how many replicas a read asks. The newest answer wins.
        read_quorum: usize = Param::of("read_quorum", "Read asks", "replicas", (1, 9), 2).live();
        /// The delay before the remaining replicas get a write.
        lag: Span = Param::of("lag_ms", "Replication lag", "ms", (0, 5_000), 1_500).live();
        /// How often the first client writes.
        write: Span = Param::of("write_ms", "Write every", "ms", (20, 60_000), 2_000).group(Param::USERS).live();
        /// How many user writes a client sends in one message.
        batch: u64 = Param::of("batch", "Writes per message", "", (1, 1_000), 1).live();
        /// How often each client reads.
        read: Span = Param::of("read_ms", "Read every", "ms", (20, 60_000), 2_000).group(Param::USERS).live();
        /// Whether a client rejects answers that are older than what it has written or read itself, and asks again.
        session: bool = Param::words("session", "Sessions", SWITCH, 0).live();
        /// Whether a client updates the outdated replicas that it finds during a read, before it uses the result. If 2R
        /// is more than N, no later read then returns an older version. This applies only without a primary.
        repair: bool = Param::words("read_repair", "Read repair", SWITCH, 0).live();
        /// How long a client waits for an answer before it asks all replicas.
        retry: Span = Param::of("retry_ms", "Retry after", "ms", (10, 60_000), 500);
        /// The failover manager replaces a primary that has been silent for this long.
        detect: Span = Param::of("detect_ms", "Failover after", "ms", (20, 60_000), 1_000);
        /// Loss and latency of the links.
        network: Network = Network::LOSS, Network::LATENCY_MIN, Network::LATENCY_MAX;
    }
}

/// Number of unanswered retries after which a client's users count as not served.
pub const RETRIES_MAX: u64 = 3;

/// Number of heartbeats that the manager sends to the primary within the failover timeout.
const HEARTBEATS_PER_FAILOVER_TIMEOUT: u64 = 4;

impl Config {
    /// Reads the configuration from `setup`. Fails if the minimum latency exceeds the maximum.
    pub fn try_from_setup(setup: &Setup) -> Result<Config, String> {
        setup.check_order("latency_ms_min", "latency_ms_max")?;
        Ok(Config::new(setup))
    }

    /// Returns a warning if a timeout is too short for the network's round-trip time.
    pub fn timeout_warning(&self) -> Option<Phrase> {
        let (_, latency) = self.network.latency;
        let round_trip = Span(2 * latency.0);
        let ms = |span: Span| span.us() / 1_000;
        if self.retry <= round_trip {
            return Some(phrase!(
                "the retry interval is {interval} ms, but an answer may take {round_trip}",
                interval = ms(self.retry)
            ));
        }

        (self.primary && self.heartbeat_interval() <= round_trip).then(|| {
            phrase!(
                "the failover timeout is {timeout} ms, but four answers from a healthy primary may take {longest}",
                timeout = ms(self.detect), longest = Span(HEARTBEATS_PER_FAILOVER_TIMEOUT * round_trip.0)
            )
        })
    }

    /// Returns W, capped at the number of replicas.
    pub fn effective_write_quorum(&self) -> usize {
        self.write_quorum.min(self.replicas.into())
    }

    /// Returns R, capped at the number of replicas.
    pub fn effective_read_quorum(&self) -> usize {
        self.read_quorum.min(self.replicas.into())
    }

    /// Returns how long a client waits before it retries a write. This includes the lag if the primary must wait for
    /// other replicas.
    pub fn write_retry_timeout(&self) -> Span {
        if self.primary && self.effective_write_quorum() > 1 {
            self.retry + self.lag
        } else {
            self.retry
        }
    }

    /// Returns the interval between the manager's heartbeats to the primary.
    pub fn heartbeat_interval(&self) -> Span {
        Span((self.detect.0 / HEARTBEATS_PER_FAILOVER_TIMEOUT).max(1))
    }
}
