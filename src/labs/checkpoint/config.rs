//! What may be chosen, and what the best choice is.

use faultline_kit::Param;
use faultline_kit::choices;
use faultline_kit::detection::network::Network;
use faultline_kit::params;
use faultline_sim::Span;

use super::variants::Flaw;
use super::writer::{PRINTED, SAFE, Step, WITHOUT_SYNC};

choices! {
    /// What is saved.
    pub enum System {
        /// One process that works for a customer.
        Worker,
        /// Several branches that send each other money.
        Bank,
    }
}

params! {
    /// What all nodes of a run have in common.
    pub struct Config {
        /// What is saved: a single process, or a bank whose branches send each other money.
        system: System = Param::words("system", "System", System::WORDS, 0);
        /// How many branches the bank has.
        branches: u8 = Param::of("branches", "Branches", "", (2, 5), 3);
        /// The time between two transfers of a branch.
        transfer: Span = Param::of("transfer_ms", "Transfer interval", "ms", (10, 60_000), 300).live();
        /// The working time between two checkpoints.
        interval: Span = Param::of("interval_s", "Checkpoint interval", "s", (1, 36_000), 60).live();
        /// How long it takes to write a checkpoint. The worker does no other work meanwhile.
        save: Span = Param::of("save_ms", "Checkpoint duration", "ms", (8, 600_000), 5_000).live();
        /// How long a piece of work takes.
        piece: Span = Param::of("piece_ms", "Time per piece of work", "ms", (10, 60_000), 200);
        /// The mean time until the process fails by itself; 0 means never.
        failures: Span = Param::of("mtbf_s", "Time between failures", "s", (0, 360_000), 0).live();
        /// How long it takes to restart the process.
        restart: Span = Param::of("restart_ms", "Restart time", "ms", (1, 600_000), 1_000);
        /// How many of the newest checkpoints stay on disk.
        keep: usize = Param::of("keep", "Checkpoints kept", "", (1, 5), 2);
        /// Whether every piece of work is also logged, so that none has to be repeated after a failure.
        log: bool = Param::words("log", "Log", faultline_kit::SWITCH, 0);
        /// How the links are.
        network: Network = Network::LOSS, Network::LATENCY_MIN, Network::LATENCY_MAX;
    }
}

impl Config {
    /// Whether pieces of work are noted in a log. The course's code has none.
    pub fn has_log(&self) -> bool {
        self.log && !self.is_printed()
    }

    /// After so long a branch sends again what nobody has confirmed.
    pub fn patience(&self) -> Span {
        let (_, longest) = self.network.latency;
        Span(2 * longest.0 + 50_000)
    }

    /// The steps in which a checkpoint is written.
    pub fn steps(&self) -> &'static [Step] {
        match () {
            () if self.is_printed() || self.has(Flaw::InPlace) => PRINTED,
            () if self.has(Flaw::NoSync) => WITHOUT_SYNC,
            () => SAFE,
        }
    }

    /// How long each of them takes.
    pub fn step(&self) -> Span {
        Span((self.save.0 / self.steps().len() as u64).max(1))
    }

    /// The interval at which the least time is lost: √(2 · time to save · time between failures) (Young 1974).
    pub fn best(&self) -> Span {
        let product = 2.0 * self.save.0 as f64 * self.failures.0 as f64;
        Span(product.sqrt() as u64)
    }

    /// The shares of time that are lost at an interval, in hundredths of a percent: to saving; and to work that is
    /// done again, restarts included.
    pub fn losses(&self, interval: Span) -> (u64, u64) {
        let round = interval.0 + self.save.0;
        let again = round / 2 + self.restart.0;
        (10_000 * self.save.0 / round.max(1), 10_000 * again / self.failures.0.max(1))
    }

    /// Both together.
    pub fn loss(&self, interval: Span) -> u64 {
        let (saving, again) = self.losses(interval);
        saving + again
    }
}
