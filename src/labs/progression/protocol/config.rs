//! The lab's parameters: the conditions that activate faults, and the settings that contain failures.

use faultline_kit::Param;
use faultline_kit::params;
use faultline_sim::Span;

use super::variants::Flaw;

/// Visits per second at night, when the load is too low to activate any fault.
const NIGHT_RATE: u64 = 4;
pub const SALE_RATE: u64 = 40;

params! {
    /// Settings shared by all nodes of a run.
    pub struct Config {
        /// How many people visit the website per second. Half of them order something.
        rate: u64 = Param::of("rate", "Visits", "requests/s", (1, 100), NIGHT_RATE).live();
        /// The share of orders with a very long name or for a very old article.
        unusual: u64 = Param::of("unusual_percent", "Unusual orders", "%", (0, 100), 0).live();
        /// How long the website waits for an answer from the order service.
        timeout: Span = Param::of("timeout_ms", "Website timeout", "ms", (150, 60_000), 30_000).live();
        /// Whether the website sends an order to a second server if the first one fails.
        spare: bool = Param::words("spare", "Second server", faultline_kit::SWITCH, 0).live();
    }
}
