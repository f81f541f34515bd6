//! The lab's parameters: the arrangement of the servers, the load, and the conditions for a failover.

use faultline_kit::Param;
use faultline_kit::choices;
use faultline_kit::params;
use faultline_sim::{Phrase, Span, phrase};

use super::variants::Flaw;

choices! {
    /// How the redundant servers are arranged.
    pub enum Arrangement {
        /// All servers work at the same time and share the load.
        ActiveActive,
        /// One server works, and a second one waits until it is needed.
        ActivePassive,
    }
}

/// Minimum and maximum load, in requests per second.
pub const RATE_RANGE: (u64, u64) = (20, 1_000);

params! {
    /// Settings shared by all nodes of a run.
    pub struct Config {
        /// Whether all servers work at the same time, or one works and a second one waits until it is needed.
        arrangement: Arrangement = Param::words("arrangement", "Arrangement", Arrangement::WORDS, 0);
        /// How many requests the users send per second.
        rate: u64 = Param::of("rate", "Load", "requests/s", RATE_RANGE, 240).live();
        /// Active-active: how many requests one server can answer per second. In active-passive, one server can handle
        /// any load.
        capacity: u64 =
            Param::of("capacity", "Server capacity", "requests/s", (20, 1_000), 100).live();
        /// Active-active: how many servers share the load.
        servers: u8 = Param::of("servers", "Servers", "", (2, 6), 3);
        /// Active-passive: how often the primary sends a heartbeat to the standby.
        heartbeat: Span = Param::of("heartbeat_ms", "Heartbeat every", "ms", (100, 5_000), 500);
        /// Active-passive: how many heartbeats must be missed before the standby takes over.
        missed: u64 = Param::of("missed", "Takes over after", "missed heartbeats", (2, 10), 3);
        /// Active-passive: whether the storage refuses writes with an old epoch. This is called fencing.
        fencing: bool = Param::words("fencing", "Storage checks the epoch", faultline_kit::SWITCH, 1).live();
        /// Active-passive: whether the storage has a vote. If so, it blocks a takeover while it still gets writes from
        /// the primary.
        vote: bool = Param::words("vote", "Storage has a vote", faultline_kit::SWITCH, 0).live();
    }
}

impl Config {
    pub fn is_active_passive(&self) -> bool {
        self.arrangement == Arrangement::ActivePassive
    }

    /// Returns the number of servers.
    pub fn server_count(&self) -> u8 {
        if self.is_active_passive() { 2 } else { self.servers }
    }

    /// Returns the time without a heartbeat after which the primary is considered dead.
    pub fn failover_timeout(&self) -> Span {
        Span(self.heartbeat.us() * self.missed)
    }

    /// Returns whether the storage refuses writes with an old epoch. The course's diagram has no epochs.
    pub fn is_fencing_enabled(&self) -> bool {
        self.fencing && !self.is_printed()
    }

    /// Returns a warning if the load exceeds the total capacity even without a fault.
    pub fn overload_warning(&self) -> Option<Phrase> {
        let all = self.capacity * u64::from(self.servers);
        let too_many = !self.is_active_passive() && self.rate > all;
        too_many.then(|| {
            phrase!(
                "the load is {rate} requests/s, but the servers can handle only {all}",
                rate = self.rate
            )
        })
    }
}
