//! Parameters of the lab.

use faultline_kit::{Param, choices, params};

use super::placement::{ALL_SERVERS, Scheme, Servers};
use super::variants::Flaw;

choices! {
    /// How the router chooses a customer's server.
    pub enum Placement {
        /// The customer's hash modulo the number of live servers.
        Modulo,
        /// The next live point on a ring.
        Ring,
        /// One of four fixed pairs of servers.
        Pairs,
        /// One of all possible sets of servers.
        Shuffle,
    }
}

params! {
    /// Settings shared by all nodes.
    pub struct Config {
        /// How the router chooses a customer's server. With pairs and shuffle, a customer never leaves its shard.
        placement: Placement = Param::words("placement", "Placement", Placement::WORDS, 1).live();
        /// How many points (virtual nodes) each server has on the ring. Other placements ignore this.
        points: u64 = Param::of("points", "Points per server", "", (1, 100), 100).live();
        /// How many servers each customer may use under shuffle sharding. Other placements ignore this.
        shard_size: usize = Param::of("shard_size", "Shard size", "", (1, 4), 2).live();
        /// How many requests a server can answer in a round of 100 ms. The average server gets 105.
        capacity: u32 = Param::of("capacity", "Capacity per round", "requests", (100, 1_000), 175).live();
        /// How many new customers a server can load in a round. It answers only customers that it has loaded.
        loads_per_round: u32 = Param::of("loads_per_round", "Customers loaded per round", "", (1, 840), 5).live();
        /// How many consecutive rounds a server must miss before the router suspects it.
        missed_rounds: u64 = Param::of("missed_rounds", "Missed rounds until failover", "", (1, 30), 3).live();
        /// How many servers modulo or the ring uses. To add a server, start with fewer than eight and raise this.
        servers: u32 = Param::of("servers", "Servers in use", "", (2, 8), 8).live();
    }
}

impl Config {
    /// Returns the servers that are in use. Shards always use all of them.
    pub fn cluster(&self) -> Servers {
        match self.scheme().shard_size() {
            Some(_) => ALL_SERVERS,
            None => ALL_SERVERS >> (Servers::BITS - self.servers),
        }
    }

    /// Returns the settings that affect the chosen placement.
    pub fn scheme(&self) -> Scheme {
        match self.placement {
            Placement::Modulo => Scheme::Modulo,
            Placement::Ring => Scheme::Ring { points: self.points },
            Placement::Pairs => Scheme::Pairs,
            Placement::Shuffle => Scheme::Shuffle { size: self.shard_size },
        }
    }
}
