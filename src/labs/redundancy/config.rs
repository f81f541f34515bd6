//! What may be chosen: the arrangement, the load, and how sure a standby has to be.

use faultline_kit::Param;
use faultline_kit::choices;
use faultline_kit::params;
use faultline_sim::Span;

use super::variants::Flaw;

choices! {
    /// How servers stand in for each other.
    pub enum Arrangement {
        /// All work at the same time, and share the load.
        ActiveActive,
        /// One works, and a second one waits until it is needed.
        ActivePassive,
    }
}

/// The least and the most requests a second.
pub const RATES: (u64, u64) = (20, 1_000);

params! {
    /// What all nodes of a run have in common.
    pub struct Config {
        /// Whether all servers work at the same time, or one works and a second one waits until it is needed.
        arrangement: Arrangement = Param::words("arrangement", "Arrangement", Arrangement::WORDS, 0);
        /// How many requests come a second.
        rate: u64 = Param::of("rate", "Load", "requests/s", RATES, 240).live();
        /// Active-active: how many requests a second one server can answer. In a pair, one server can answer all.
        capacity: u64 =
            Param::of("capacity", "One server can answer", "requests/s", (20, 1_000), 100).live();
        /// Active-active: how many servers share the load.
        servers: u8 = Param::of("servers", "Servers", "", (2, 6), 3);
        /// Active-passive: how often the primary shows the standby that it is alive.
        heartbeat: Span = Param::of("heartbeat_ms", "Heartbeat every", "ms", (100, 5_000), 500);
        /// Active-passive: after how many missing heartbeats the standby takes over.
        missed: u64 = Param::of("missed", "Takes over after", "missed heartbeats", (2, 10), 3);
        /// Active-passive: whether the storage refuses writes with an old epoch. This is called fencing.
        fencing: bool = Param::words("fencing", "Storage checks the epoch", faultline_kit::SWITCH, 1).live();
        /// Active-passive: whether the storage has a vote. Then nobody takes over while it still gets writes from the primary.
        vote: bool = Param::words("vote", "Storage has a vote", faultline_kit::SWITCH, 0).live();
    }
}

impl Config {
    pub fn is_pair(&self) -> bool {
        self.arrangement == Arrangement::ActivePassive
    }

    /// How many servers there are.
    pub fn size(&self) -> u8 {
        if self.is_pair() { 2 } else { self.servers }
    }

    /// After so long a silence the primary counts as dead.
    pub fn silence(&self) -> Span {
        Span(self.heartbeat.us() * self.missed)
    }

    /// Whether the storage refuses writes with an old epoch. The course's drawing has no epochs.
    pub fn is_fenced(&self) -> bool {
        self.fencing && !self.is_printed()
    }

    /// Why these settings cannot work, if they cannot.
    pub fn cannot_work(&self) -> Option<String> {
        let all = self.capacity * u64::from(self.servers);
        let too_many = !self.is_pair() && self.rate > all;
        too_many
            .then(|| format!("{} requests a second for servers that can answer {all}", self.rate))
    }
}
