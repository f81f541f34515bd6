//! The lab's parameters, and the settings derived from them.

use faultline_kit::detection::network::Network;
use faultline_kit::params;
use faultline_kit::{Param, SWITCH};
use faultline_sim::Span;

use super::variants::Flaw;

params! {
    /// Settings shared by all nodes of a run.
    pub struct Config {
        /// How many servers there are: s1, s2 and so on.
        servers: u8 = Param::of("servers", "Servers", "", (2, 10), 5);
        /// How often the balancer checks each server for liveness and readiness.
        check: Span = Param::of("check_ms", "Check interval", "ms", (20, 60_000), 200).live();
        /// A check without an answer after this time has failed.
        timeout: Span = Param::of("timeout_ms", "Check timeout", "ms", (10, 30_000), 150);
        /// How long a server waits for the database and for other services. It is shorter than the
        /// check timeout, so the server can still report what is wrong.
        query: Span = Param::of("query_ms", "Query timeout", "ms", (5, 30_000), 60);
        /// How many bad results in a row mark a server as unhealthy.
        down_after: u64 = Param::of("down_after", "Unhealthy after", "results", (1, 10), 3).live();
        /// How many good results in a row mark it as healthy again.
        up_after: u64 = Param::of("up_after", "Healthy after", "results", (1, 10), 2).live();
        /// Deep: a server that cannot reach the database reports that its process does not work,
        /// and is restarted for it.
        deep_live: bool = Param::words("liveness", "Liveness", &["shallow", "deep"], 0).live();
        /// Deep: a server that cannot reach the database reports that it is not ready, and gets no
        /// requests.
        deep: bool = Param::words("readiness", "Readiness", &["shallow", "deep"], 1).live();
        /// Whether a deep check of a server also checks the next server.
        mutual: bool = Param::words("mutual", "Servers check each other", SWITCH, 0);
        /// At least this share of the servers stays in rotation, regardless of check results.
        floor: u64 = Param::of("floor_percent", "Panic threshold", "%", (0, 100), 50).live();
        /// Number of consecutive failed requests that takes a server out of rotation, regardless of check results.
        eject_after: u64 =
            Param::of("eject_after", "Eject after", "failed requests", (1, 100), 5).live();
        /// How long an ejected server gets no requests.
        eject: Span = Param::of("eject_ms", "Ejected for", "ms", (10, 600_000), 1_000).live();
        /// How often the client requests a page. Every second page needs the database; the others
        /// are cached.
        request: Span = Param::of("request_ms", "Request interval", "ms", (1, 60_000), 25).group(Param::USERS).live();
        /// How long a server takes to start.
        start: Span = Param::of("start_ms", "Start time", "ms", (1, 60_000), 100);
        /// How long a starting server may take to give its first answer before missing answers count. Never less than
        /// the start time.
        startup: Span =
            Param::of("startup_ms", "Startup probe limit", "ms", (0, 600_000), 5_000);
        /// Minimum time between two restarts of the same server. It doubles with each restart, up to a factor of 30.
        backoff: Span = Param::of("backoff_ms", "Wait between restarts", "ms", (0, 60_000), 500);
        /// The status code with which the optional service reports that it is healthy.
        status: u64 = Param::of("status", "Status of optional service", "", (200, 299), 200);
        /// The loss and latency of every link.
        network: Network = Network::LOSS, Network::LATENCY_MIN, Network::LATENCY_MAX;
        /// Whether the module requests is imported. The printed code uses it without importing it.
        requests: bool = Param::words("requests", "As printed: import requests", SWITCH, 1);
        /// Whether the method check_business_logic exists. The printed code calls it without
        /// defining it.
        business: bool = Param::words("business", "As printed: check_business_logic", SWITCH, 1);
    }
}

impl Config {
    /// Returns the maximum time between two check results for a server: one check interval plus the check timeout, with
    /// 25 % slack for a slow clock.
    pub fn max_verdict_age(&self) -> Span {
        Span((self.check + self.check_timeout()).0 / 4 * 5 + 1_000)
    }

    /// Returns the longest round trip plus 1 ms. With a timeout shorter than this value, healthy nodes would appear
    /// silent.
    fn max_round_trip(&self) -> Span {
        let (_, longest) = self.network.latency;
        longest + longest + Span::from_ms(1)
    }

    /// Returns the effective timeout for a server's queries to its dependencies.
    pub fn query_timeout(&self) -> Span {
        self.query.max(self.max_round_trip())
    }

    /// Returns the effective timeout for a check, which allows for the server's own query.
    pub fn check_timeout(&self) -> Span {
        self.timeout.max(self.query_timeout() + self.max_round_trip())
    }

    /// Returns the effective startup limit. The limit is at least the start time plus a check timeout and a round trip.
    /// A check that is sent just before the server finishes starting can therefore use its full timeout.
    pub fn startup_timeout(&self) -> Span {
        self.startup.max(self.start + self.check_timeout() + self.max_round_trip())
    }
}
