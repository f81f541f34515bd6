//! Parameters of the lab.

use faultline_kit::{Param, SWITCH, choices, params};
use faultline_sim::{Phrase, Span, Time, phrase};

use super::variants::Flaw;

choices! {
    /// What a bank does when it has waited too long for the decision.
    pub enum Guess {
        /// It keeps waiting.
        Never,
        /// It aborts.
        Abort,
        /// It commits.
        Commit,
    }
}

params! {
    /// Settings shared by all nodes.
    pub struct Config {
        /// With three phases, the service announces a commit in advance, and a bank that gets no decision decides alone.
        has_three_phases: bool = Param::words("phases", "Phases", &["2", "3"], 0);
        /// Whether a waiting bank also asks the other bank for the decision. With three phases, it always does.
        peers: bool = Param::words("peers", "Ask the other bank", SWITCH, 1);
        /// What a bank does when it has waited too long. A guess unlocks the account, but may be wrong.
        guess: Guess = Param::words("guess", "Guess", Guess::WORDS, 0);
        /// How long a bank waits after its vote or its restart before it guesses.
        guess_after: Span = Param::of("guess_ms", "Guess after", "ms", (100, 60_000), 3_000);
        /// How long a node waits for a vote, a decision or an acknowledgement.
        timeout: Span = Param::of("timeout_ms", "Timeout", "ms", (100, 60_000), 1_000).live();
        /// How long a message takes to arrive.
        latency: Span = Param::of("latency_ms", "Latency", "ms", (1, 1_000), 200).group(Param::LINKS);
        /// The pause between two transfers.
        pause: Span = Param::of("pause_ms", "Pause between transfers", "ms", (100, 60_000), 3_000).live();
        is_manual: bool = faultline_kit::NETWORK;
    }
}

impl Config {
    pub fn asks_peer(&self) -> bool {
        self.peers || self.has_three_phases
    }

    /// Returns a warning if no vote can arrive in time.
    pub fn timeout_warning(&self) -> Option<Phrase> {
        let vote = self.latency + self.latency;
        let timeout = self.timeout;
        (timeout <= vote).then(|| {
            phrase!("the timeout is {timeout}, but a vote takes {vote}: every transfer will abort")
        })
    }
}

/// How often each customer reads their balance.
pub const READ_INTERVAL: Span = Span::from_ms(500);

pub fn next_read_after(time: Time) -> Time {
    Time(time.0 - time.0 % READ_INTERVAL.0) + READ_INTERVAL
}
