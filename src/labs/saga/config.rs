//! What may be chosen.

use faultline_kit::Param;
use faultline_kit::choices;
use faultline_kit::params;
use faultline_sim::Span;

use super::variants::Flaw;

choices! {
    /// Who knows what comes next.
    pub enum Style {
        /// One service asks for one step after the other.
        Orchestration,
        /// Each step asks for the next by itself.
        Choreography,
    }
}

params! {
    /// What all nodes of a run have in common.
    pub struct Config {
        /// Orchestration: one service requests every step. Choreography: each step requests the next.
        style: Style = Param::words("style", "Coordination", Style::WORDS, 0);
        /// Whether money is locked until the transfer is final. Locked money cannot be spent.
        locks: bool = Param::words("locks", "Lock unconfirmed money", faultline_kit::SWITCH, 0).live();
        /// The pause between two transfers.
        pause: Span = Param::of("pause_ms", "Pause between transfers", "ms", (100, 60_000), 3_000).live();
        /// How long the transfer service waits for an answer.
        timeout: Span = Param::of("timeout_ms", "Timeout", "ms", (100, 60_000), 1_000).live();
        /// How often it requests a step before it undoes the transfer. An undo is retried without a limit.
        tries: u64 = Param::of("tries", "Attempts per step", "", (1, 10), 2).live();
        /// How long a message takes to arrive.
        latency: Span = Param::of("latency_ms", "Latency", "ms", (1, 1_000), 200);
    }
}

impl Config {
    /// Whether the run does it wrong in this way: as a mutation, or because the course's code does.
    pub fn does(&self, flaw: Flaw) -> bool {
        self.has(flaw) || self.is_printed()
    }

    /// Whether the steps pass the transfer on by themselves. The course prints an orchestrator.
    pub fn is_choreography(&self) -> bool {
        self.style == Style::Choreography && !self.is_printed()
    }

    /// Returns a warning if answers cannot come before the transfer service gives up a step or suspects it.
    pub fn too_impatient(&self) -> Option<String> {
        let (answer, timeout) = (self.latency + self.latency, self.timeout);
        let is_too_short = |timeouts: u64| Span(timeout.0 * timeouts) <= answer;
        let tries = if self.is_printed() { 1 } else { self.tries };
        // A choreography never gives a step up, and suspects the next one at the first timeout.
        let (gives_up, suspects) = match self.is_choreography() {
            true => (false, is_too_short(1)),
            false => (is_too_short(tries), is_too_short(tries.min(2))),
        };
        let result = match gives_up {
            true => "every step will count as failed",
            false => "services that work will be suspected",
        };
        suspects.then(|| format!("timeout_ms is {timeout}, but an answer takes {answer}: {result}"))
    }
}
