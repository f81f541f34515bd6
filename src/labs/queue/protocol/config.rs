//! Parameters of the lab.

use faultline_kit::{Param, SWITCH, choices, params};
use faultline_sim::{Phrase, Span, phrase};

use super::variants::Flaw;

pub const LATENCY: Span = Span::from_ms(100);
/// How long the shop and the workers wait for a reply.
pub const REPLY_TIMEOUT: Span = Span::from_secs(1);

choices! {
    /// How the shop updates its database and the queue.
    pub enum WriteMode {
        /// One write saves the order and its message.
        Outbox,
        /// The order is saved, and the message is only in memory.
        SaveFirst,
        /// The order is saved after the queue has stored the message.
        PublishFirst,
    }
}

choices! {
    /// When a worker acknowledges a message.
    pub enum Ack {
        /// On receipt.
        Before,
        /// After shipping.
        After,
    }
}

choices! {
    /// Which messages the queue may deliver.
    pub enum Ordering {
        /// The oldest that is not hidden.
        Any,
        /// Only the oldest.
        Strict,
    }
}

params! {
    /// Settings shared by all nodes.
    pub struct Config {
        /// Whether the shop saves an order and its message in one write (outbox), or saves and publishes separately.
        publish: WriteMode = Param::words("publish", "Publishing", WriteMode::WORDS, 0).live();
        /// Whether a worker acknowledges a message before or after it does the work.
        ack: Ack = Param::words("ack", "Acknowledge", Ack::WORDS, 1).live();
        /// Whether the warehouse ignores an order that it has already shipped.
        dedupe: bool = Param::words("dedupe", "Deduplication", SWITCH, 1).live();
        /// How long the queue hides a delivered message while it waits for the acknowledgement.
        visibility: Span = Param::of("visibility_ms", "Visibility timeout", "ms", (200, 8_000), 2_000).live();
        /// The number of deliveries after which a message becomes a dead letter. With 0, there is no limit.
        deliveries: u64 = Param::of("deliveries", "Delivery limit", "", (0, 10), 3).live();
        /// With strict ordering, a message waits until all earlier ones have left the queue.
        ordering: Ordering = Param::words("ordering", "Ordering", Ordering::WORDS, 0).live();
        /// How long a worker takes to pack an order.
        work: Span = Param::of("work_ms", "Packing time", "ms", (100, 4_000), 400).live();
        /// The time between two orders.
        pause: Span = Param::of("pause_ms", "Order every", "ms", (400, 10_000), 1_000);
    }
}

impl Config {
    /// Returns the time from a delivery to its acknowledgement after the work, without faults.
    pub fn round_trip(&self) -> Span {
        self.work + Span(4 * LATENCY.0)
    }

    pub fn timeout_warning(&self) -> Option<Phrase> {
        (self.ack == Ack::After && self.visibility <= self.round_trip())
            .then(|| phrase!("the visibility timeout is too short"))
    }

    /// Returns whether workers look for duplicates before packing, in place of the warehouse's own check.
    pub fn checks_separately(&self) -> bool {
        self.dedupe && (self.has(Flaw::MarksBeforeWork) || self.has(Flaw::ChecksThenShips))
    }
}
