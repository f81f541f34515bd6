//! The lab's parameters: coordination style, locking and timeouts.

use faultline_kit::Param;
use faultline_kit::choices;
use faultline_kit::params;
use faultline_sim::{Phrase, Span, phrase};

use super::variants::Flaw;

choices! {
    /// How the steps of a saga are coordinated.
    pub enum CoordinationStyle {
        /// The transfer service requests each step in turn.
        Orchestration,
        /// Each step requests the next step itself.
        Choreography,
    }
}

params! {
    /// Settings shared by all nodes of a run.
    pub struct Config {
        /// Orchestration: one service requests every step. Choreography: each step requests the next.
        style: CoordinationStyle =
            Param::words("style", "Coordination", CoordinationStyle::WORDS, 0);
        /// Whether money is locked until the transfer is final. Locked money cannot be spent.
        locks: bool = Param::words("locks", "Lock unconfirmed money", faultline_kit::SWITCH, 0).live();
        /// The pause between two transfers.
        pause: Span = Param::of("pause_ms", "Pause between transfers", "ms", (100, 60_000), 3_000).live();
        /// How long the transfer service waits for an answer.
        timeout: Span = Param::of("timeout_ms", "Timeout", "ms", (100, 60_000), 1_000).live();
        /// How many times the transfer service requests a step before it undoes the transfer. An undo is retried
        /// without limit.
        tries: u64 = Param::of("tries", "Attempts per step", "", (1, 10), 2).live();
        /// How long a message takes to arrive.
        latency: Span = Param::of("latency_ms", "Latency", "ms", (1, 1_000), 200).group(Param::LINKS);
    }
}

impl Config {
    /// Returns whether the run has `flaw`. This is the case if the selected variant introduces the flaw, or if the run
    /// uses the course's code, which has every flaw that is queried through this method.
    pub fn exhibits_flaw(&self, flaw: Flaw) -> bool {
        self.has(flaw) || self.is_printed()
    }

    /// Returns whether each step requests the next step itself, without an orchestrator. Always false for the course's
    /// code, which uses an orchestrator.
    pub fn is_choreography(&self) -> bool {
        self.style == CoordinationStyle::Choreography && !self.is_printed()
    }

    /// Returns a warning if the timeout is so short that the transfer service abandons or suspects healthy steps.
    pub fn timeout_warning(&self) -> Option<Phrase> {
        let answer = self.latency + self.latency;
        let timeout = self.timeout;
        let is_too_short = |timeouts: u64| Span(timeout.0 * timeouts) <= answer;
        let tries = if self.is_printed() { 1 } else { self.tries };

        // A choreography never abandons a step, and a node suspects its successor after the first timeout.
        let (gives_up, suspects) = if self.is_choreography() {
            (false, is_too_short(1))
        } else {
            (is_too_short(tries), is_too_short(tries.min(2)))
        };

        let result = if gives_up {
            phrase!("every step will count as failed")
        } else {
            phrase!("healthy services will be suspected")
        };
        suspects
            .then(|| phrase!("the timeout is {timeout}, but an answer takes {answer}: {result}"))
    }
}
