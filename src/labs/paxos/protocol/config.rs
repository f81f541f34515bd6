//! Parameters of the lab.

use faultline_kit::{Param, params};
use faultline_sim::{Phrase, Span, Time, phrase, trn};

use super::message::Name;
use super::variants::Flaw;

/// The time between a quorum of promises and the `ACCEPT` messages.
pub const PAUSE: Span = Span::from_ms(100);
/// The time between an answer and the client's next request.
pub const ASK_AGAIN: Span = Span::from_secs(2);
pub const ACCEPTORS_MAX: usize = 5;

params! {
    /// Settings shared by all nodes.
    pub struct Config {
        /// How many acceptors vote on the seat.
        acceptors: u8 = Param::of("acceptors", "Acceptors", "", (3, ACCEPTORS_MAX as u64), 3);
        /// How many promises an agent needs before it proposes a name. It can change until the first round begins.
        promise_setting: u8 = Param::of("promise_quorum", "Promise quorum (0 for a majority)", "", (0, 5), 0).live();
        /// How many acceptors must accept a name in one round to choose it. It can change until the first round begins.
        accept_setting: u8 = Param::of("accept_quorum", "Accept quorum (0 for a majority)", "", (0, 5), 0).live();
        /// The time between Anna's first request and Ben's.
        gap: Span = Param::of("gap_ms", "Ben asks after", "ms", (0, 10_000), 1_000);
        /// The longest random wait after a failed round.
        backoff: Span = Param::of("backoff_ms", "Backoff up to", "ms", (0, 2_000), 500).live();
        /// How long a round may take before its agent gives it up.
        timeout: Span = Param::of("timeout_ms", "Timeout", "ms", (200, 5_000), 1_000);
        /// How long a message takes to arrive.
        latency: Span = Param::of("latency_ms", "Latency", "ms", (10, 500), 100).group(Param::LINKS);
        is_manual: bool = faultline_kit::NETWORK;
    }
}

impl Config {
    pub fn majority(&self) -> u8 {
        self.acceptors / 2 + 1
    }

    pub fn promise_quorum(&self) -> u8 {
        if self.promise_setting == 0 { self.majority() } else { self.promise_setting }
    }

    pub fn accept_quorum(&self) -> u8 {
        if self.accept_setting == 0 { self.majority() } else { self.accept_setting }
    }

    /// Returns whether every promise quorum shares an acceptor with every accept quorum.
    pub fn quorums_overlap(&self) -> bool {
        self.promise_quorum() + self.accept_quorum() > self.acceptors
    }

    pub fn first_request(&self, client: Name) -> Time {
        Time::ZERO + Span::from_secs(1) + if client == Name::Ben { self.gap } else { Span::ZERO }
    }

    pub fn validate(&self) -> Result<(), String> {
        let quorum = self.promise_quorum().max(self.accept_quorum());
        let acceptors = self.acceptors;
        if quorum > acceptors {
            return Err(trn!(
                acceptors,
                "{acceptors} acceptors cannot form a quorum of {quorum}; lower the quorum, or add acceptors",
                "{acceptors} acceptors cannot form a quorum of {quorum}; lower the quorum, or add acceptors"
            ));
        }
        Ok(())
    }

    /// Explains why the settings cannot work, if so.
    pub fn warning(&self) -> Option<Phrase> {
        if self.timeout <= Span(4 * self.latency.0) + PAUSE {
            return Some(phrase!("the timeout is too short for a round"));
        }
        (!self.quorums_overlap()).then(|| phrase!("the quorums need not overlap"))
    }
}
