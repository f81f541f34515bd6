//! What may be chosen.

use faultline_kit::Param;
use faultline_kit::params;
use faultline_sim::Span;

use super::node::PATIENCE;
use super::variants::Flaw;

params! {
    /// What both nodes know of the run.
    pub struct Config {
        /// The time between a confirmed payment and the next one.
        pause: Span = Param::of("pause_ms", "Pause between payments", "ms", (10, 60_000), 200).live();
        /// How long the client waits for a reply before it sends the request again.
        timeout: Span = Param::of("timeout_ms", "Timeout", "ms", (10, 60_000), 50).live();
        /// How long a message takes. A request and its reply take twice as long.
        latency: Span = Param::of("latency_ms", "Latency", "ms", (0, 1_000), 10);
    }
}

impl Config {
    /// What is wrong with the times, if the client will take a server for failed that replies at once.
    pub fn too_impatient(&self) -> Option<String> {
        let (reply, patience) = (self.latency + self.latency, Span(self.timeout.0 * PATIENCE));
        (patience <= reply).then(|| {
            format!(
                "timeout_ms is {}: a reply takes {reply}, and the client suspects after {patience}",
                self.timeout
            )
        })
    }
}
