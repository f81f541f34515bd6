//! The lab's parameters, and the formulas for the optimal checkpoint interval.

use faultline_kit::Param;
use faultline_kit::choices;
use faultline_kit::detection::network::Network;
use faultline_kit::params;
use faultline_sim::Span;

use super::variants::Flaw;
use super::writer::{AS_PRINTED_WRITE_STEPS, SAFE_WRITE_STEPS, STEPS_WITHOUT_SYNC, WriteStep};

choices! {
    /// The system that is checkpointed.
    pub enum CheckpointedSystem {
        /// A single process that works for a customer.
        Worker,
        /// Several branches that send each other money.
        Bank,
    }
}

params! {
    /// Settings shared by all nodes of a run.
    pub struct Config {
        /// The system to save: a single process, or a bank whose branches send each other money.
        system: CheckpointedSystem = Param::words("system", "System", CheckpointedSystem::WORDS, 0);
        /// How many branches the bank has.
        branches: u8 = Param::of("branches", "Branches", "", (2, 5), 3);
        /// The time between a branch's transfers.
        transfer: Span = Param::of("transfer_ms", "Transfer interval", "ms", (10, 60_000), 300).group(Param::USERS).live();
        /// The working time between two checkpoints.
        interval: Span = Param::of("interval_s", "Save every", "s", (1, 36_000), 60).live();
        /// How long it takes to write a checkpoint. The worker does no other work meanwhile.
        save: Span = Param::of("save_ms", "Saving takes", "ms", (8, 600_000), 5_000).live();
        /// How long a piece of work takes.
        piece: Span = Param::of("piece_ms", "Time per piece of work", "ms", (10, 60_000), 200);
        /// The mean time between random failures of the process; 0 means never.
        failures: Span = Param::of("mtbf_s", "Crash interval (0 is off)", "s", (0, 360_000), 0).live();
        /// How long it takes to restart the process.
        restart: Span = Param::of("restart_ms", "Restart time", "ms", (1, 600_000), 1_000);
        /// How many of the newest checkpoints stay on disk.
        keep: usize = Param::of("keep", "Checkpoints kept", "", (1, 5), 2);
        /// Whether every piece of work is also logged, so that none has to be repeated after a failure.
        log: bool = Param::words("log", "Log", faultline_kit::SWITCH, 0);
        /// Loss and latency of the links.
        network: Network = Network::LOSS, Network::LATENCY_MIN, Network::LATENCY_MAX;
    }
}

impl Config {
    /// Returns whether pieces of work are logged. The course's code has no log.
    pub fn has_log(&self) -> bool {
        self.log && !self.is_printed()
    }

    /// Returns the interval at which a branch resends unacknowledged messages.
    pub fn resend_interval(&self) -> Span {
        let (_, longest) = self.network.latency;
        Span(2 * longest.0 + 50_000)
    }

    /// Returns the steps in which this variant writes a checkpoint.
    pub fn write_steps(&self) -> &'static [WriteStep] {
        match () {
            () if self.is_printed() || self.has(Flaw::InPlace) => AS_PRINTED_WRITE_STEPS,
            () if self.has(Flaw::NoSync) => STEPS_WITHOUT_SYNC,
            () => SAFE_WRITE_STEPS,
        }
    }

    /// Returns the duration of one step of writing a checkpoint.
    pub fn step_duration(&self) -> Span {
        Span((self.save.0 / self.write_steps().len() as u64).max(1))
    }

    /// Returns the interval that minimizes lost time: √(2 · checkpoint duration · time between failures) (Young 1974).
    pub fn optimal_interval(&self) -> Span {
        let product = 2.0 * self.save.0 as f64 * self.failures.0 as f64;
        Span(product.sqrt() as u64)
    }

    /// Returns the expected fractions of time lost at this checkpoint `interval`, in hundredths of a percent: first the
    /// time spent saving, then the time spent on restarts and repeated work.
    pub fn expected_time_losses(&self, interval: Span) -> (u64, u64) {
        let round = interval.0 + self.save.0;
        let repeated = round / 2 + self.restart.0;
        (10_000 * self.save.0 / round.max(1), 10_000 * repeated / self.failures.0.max(1))
    }

    /// Returns the sum of the two fractions from [`Config::expected_time_losses`].
    pub fn expected_total_time_loss(&self, interval: Span) -> u64 {
        let (saving, repeated) = self.expected_time_losses(interval);
        saving + repeated
    }
}
