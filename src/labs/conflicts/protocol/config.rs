//! The lab's parameters.

use faultline_kit::{Param, choices, params};
use faultline_sim::Span;

use super::variants::Flaw;

choices! {
    /// How the replicas deal with concurrent changes.
    pub enum Policy { Refuse, LastWrite, Siblings, Crdt, }
}

choices! {
    /// The object that the clients share.
    pub enum Data { Cart, Tickets, }
}

choices! {
    /// The consistency that the clients expect.
    pub enum Contract { Eventual, Linearizable, }
}

params! {
    /// Settings shared by all nodes.
    pub struct Config {
        /// The replicas can refuse requests that they cannot coordinate, keep the value with the larger timestamp, keep
        /// concurrent values as siblings, or merge single changes with a conflict-free replicated data type (CRDT).
        policy: Policy = Param::words("policy", "On conflict", Policy::WORDS, 1);
        /// Anna and Ben share either a shopping cart or a count of tickets sold.
        data: Data = Param::words("data", "Shared data", Data::WORDS, 0);
        /// A replica sells tickets while its count is below this number.
        stock: u32 = Param::of("stock", "Tickets in stock", "", (1, 12), 3);
        /// Eventual consistency allows a stale read. Under linearizability, a stale read is a failure.
        contract: Contract = Param::words("contract", "Promised consistency", Contract::WORDS, 0);
        /// Anna and Ben take turns to send a request at this interval. With 0, they act only on command. After you make a
        /// change for one of them, that client only reads.
        shop: Span = Param::of("shop_ms", "Request every", "ms", (0, 60_000), 2_000).group(Param::USERS);
        /// How often a replica sends its state to the other one, even if nothing has changed.
        sync: Span = Param::of("sync_ms", "Synchronize every", "ms", (100, 10_000), 1_000).live();
        /// The delay of each message.
        latency: Span = Param::of("latency_ms", "Latency", "ms", (1, 200), 50).group(Param::LINKS);
    }
}
