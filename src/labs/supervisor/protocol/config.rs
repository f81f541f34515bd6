//! The lab's parameters: restart strategy, restart limit, backoff and timeouts.

use std::ops::Range;

use faultline_kit::choices;
use faultline_kit::detection::network::Network;
use faultline_kit::params;
use faultline_kit::{Param, SWITCH};
use faultline_sim::Span;

use super::variants::Flaw;

params! {
    /// Settings shared by all nodes of a run.
    pub struct Config {
        /// How many processes the supervisor watches: w1, w2 and so on.
        workers: u8 = Param::of("workers", "Workers", "", (1, 6), 3);
        /// Which processes are restarted when one fails: only that one, that one and those started after it, or all.
        strategy: Strategy = Param::words("strategy", "Strategy", Strategy::WORDS, 0);
        /// Which processes hold a session with another: none, each with the one before it (chain), or also the first
        /// with the last (ring). A session ends when either process ends.
        ties: SessionTopology = Param::words("ties", "Sessions", SessionTopology::WORDS, 0);
        /// How many restart attempts are allowed within the window.
        restarts_max: u64 = Param::of("restarts_max", "Maximum restarts", "attempts", (1, 10), 3);
        /// The length of the sliding window in which restart attempts are counted.
        window: Span = Param::of("window_ms", "Window", "ms", (100, 3_600_000), 5_000);
        /// The wait before a restart. It doubles with each attempt in the window.
        backoff: Span = Param::of("backoff_ms", "Backoff", "ms", (1, 60_000), 100);
        /// The longest wait before a restart.
        backoff_max: Span =
            Param::of("backoff_ms_max", "Maximum backoff", "ms", (1, 600_000), 2_000);
        /// How long a process takes to become ready.
        start: Span = Param::of("start_ms", "Start time", "ms", (1, 60_000), 40);
        /// A process that is not ready after this time has failed to start.
        ready: Span = Param::of("ready_ms", "Readiness timeout", "ms", (2, 120_000), 200);
        /// How often a process sends a heartbeat.
        beat: Span = Param::of("beat_ms", "Heartbeat interval", "ms", (5, 60_000), 50);
        /// A process that has sent no heartbeat for this time is suspected to have failed.
        timeout: Span = Param::of("patience_ms", "Heartbeat timeout", "ms", (10, 120_000), 200);
        /// How often the client sends a request to each process.
        request: Span = Param::of("request_ms", "Request interval", "ms", (5, 60_000), 50).group(Param::USERS);
        /// How much more of its memory a leaking process uses with each heartbeat. At 100 % it is killed.
        leak: u64 = Param::of("leak_percent", "Leak", "% per heartbeat", (1, 100), 2).live();
        /// The loss and latency of every link.
        network: Network =
            Network::LOSS, Network::LATENCY_MIN, Param { default: 5, ..Network::LATENCY_MAX };
        /// How long the printed code sleeps between stop and start.
        grace: Span = Param::of("grace_ms", "As printed: grace period", "ms", (0, 60_000), 100);
        /// Whether stop() raises an exception when the process is already gone.
        stop_raises: bool = Param::words("stop_raises", "As printed: stop() can fail", SWITCH, 0);
    }
}

choices! {
    /// Which processes are restarted when one fails (OTP, "Supervisor Behaviour").
    pub enum Strategy {
        /// Only the failed process.
        OneForOne,
        /// The failed process and all processes that were started after it.
        RestForOne,
        /// All processes.
        OneForAll,
    }
}

impl Strategy {
    /// Returns the indices of the processes to restart when the process with index `failed` fails. `count` is the total
    /// number of processes.
    pub fn restart_group(self, failed: usize, count: usize) -> Range<usize> {
        match self {
            Strategy::OneForOne => failed..failed + 1,
            Strategy::RestForOne => failed..count,
            Strategy::OneForAll => 0..count,
        }
    }
}

choices! {
    /// The topology of the sessions between processes.
    pub enum SessionTopology {
        None,
        /// Each process except the first has a session with the process before it.
        Chain,
        /// Like `Chain`, but the first process also has a session with the last.
        Ring,
    }
}

impl SessionTopology {
    /// Returns the index of the session partner of process `index`, or `None` if that process has no partner.
    pub fn session_partner_of(self, index: usize, count: usize) -> Option<usize> {
        match (self, index) {
            (SessionTopology::None, _) | (SessionTopology::Chain, 0) => None,
            (SessionTopology::Ring, 0) => (count > 1).then(|| count - 1),
            (SessionTopology::Chain | SessionTopology::Ring, _) => Some(index - 1),
        }
    }
}

impl Config {
    /// Returns the readiness timeout, raised if necessary to cover the start time and a round trip.
    pub fn readiness_timeout(&self) -> Span {
        let (_, longest) = self.network.latency;
        self.ready.max(self.start + longest + longest + Span::from_ms(1))
    }

    /// Returns the heartbeat timeout, raised if necessary to cover the heartbeat interval and the latency jitter.
    pub fn heartbeat_timeout(&self) -> Span {
        let (shortest, longest) = self.network.latency;
        let jitter = Span(longest.0.saturating_sub(shortest.0));
        self.timeout.max(self.beat + jitter + Span::from_ms(1))
    }
}
