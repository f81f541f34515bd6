//! Parameters of the lab.

use faultline_kit::Param;
use faultline_kit::params;
use faultline_sim::{Phrase, Span, phrase};

use super::node::SUSPECT_AFTER_ATTEMPTS;
use super::variants::Flaw;

params! {
    /// Settings shared by both nodes.
    pub struct Config {
        /// The time between a confirmed payment and the next one.
        pause: Span = Param::of("pause_ms", "Pause between payments", "ms", (10, 60_000), 200).live();
        /// How long the client waits for a reply before it sends the request again.
        timeout: Span = Param::of("timeout_ms", "Timeout", "ms", (10, 60_000), 50).live();
        /// The delay of each message. A request and its reply take twice as long.
        latency: Span = Param::of("latency_ms", "Latency", "ms", (0, 1_000), 10).group(Param::LINKS);
    }
}

impl Config {
    /// Returns a warning if the timeout is so short that the client will suspect a healthy server.
    pub fn timing_warning(&self) -> Option<Phrase> {
        let reply = self.latency + self.latency;
        let suspect_after = Span(self.timeout.0 * SUSPECT_AFTER_ATTEMPTS);
        (suspect_after <= reply).then(|| {
            phrase!("the timeout is {timeout}: a reply takes {reply}, but the client suspects the server after {suspect_after}", timeout = self.timeout)
        })
    }
}
