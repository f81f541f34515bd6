//! Parameters of the lab: the number of generals and the algorithm that they use.

use faultline_kit::Param;
use faultline_kit::params;
use faultline_sim::{Phrase, Span, Time, phrase, tr};

use super::battle::{BattleSettings, Order, REPORT_ROUNDS_MAX};
use super::variants::Flaw;

params! {
    /// Settings shared by all nodes of a run.
    pub struct Config {
        /// The number of generals, including the commander. During a run you can raise it to four; for more, start a
        /// new run.
        generals: u8 = Param::of("generals", "Generals", "", (3, 7), 3).live();
        /// How many rounds the generals spend reporting to each other what they have heard. Each traitor requires one
        /// round.
        reports: u8 = Param::of("reports", "Rounds of reports", "", (0, 2), 1).live();
        /// Whether orders are signed, so that nobody can change them unnoticed.
        signed: bool = Param::words("signatures", "Signatures", faultline_kit::SWITCH, 0).live();
        /// The order that the commander gives.
        order: Order = Param::words("order", "The order is", Order::WORDS, 0).live();
        /// The time that a messenger needs to deliver a message.
        latency: Span = Param::of("latency_ms", "A messenger takes", "ms", (1, 2_000), 250).group(Param::LINKS);
        /// The pause between two battles.
        pause: Span = Param::of("pause_ms", "Next battle after", "ms", (500, 60_000), 2_000);
        /// Maximum number of generals in this run.
        capacity: u8;
    }
}

impl Config {
    pub fn battle_settings(&self, battle: u64) -> BattleSettings {
        let Config { generals, reports, signed, .. } = *self;
        BattleSettings {
            battle_id: battle,
            general_count: generals,
            report_rounds: reports,
            uses_signatures: signed,
        }
    }

    /// Returns how long a general waits for reports after the first message of a battle. The timeout includes one spare
    /// round, which tolerates a fast clock. The spare round also leaves time for a general who received no order to
    /// report that the order is missing.
    pub fn report_timeout(&self, reports: u8) -> Span {
        Span(self.latency.0 * (u64::from(reports) + 2))
    }

    /// Returns the time between two orders when there is no fault.
    pub fn battle_period(&self, reports: u8) -> Span {
        self.report_timeout(reports) + self.latency + self.pause
    }

    /// Returns the time without an order after which the commander is suspected.
    pub fn order_timeout(&self) -> Span {
        let longest = self.battle_period(REPORT_ROUNDS_MAX);
        longest + longest
    }

    /// Returns a warning if there are enough generals for one round of reports, but too few for the configured number
    /// of rounds.
    pub fn rounds_warning(&self) -> Option<Phrase> {
        let Config { generals, reports, .. } = *self;
        (!self.signed && reports > 1 && (4..=3 * reports).contains(&generals)).then(|| {
            phrase!(
                "{reports} rounds of reports need {needed} generals: with {generals}, the extra round can do harm",
                needed = 3 * reports + 1
            )
        })
    }

    /// Changes a live parameter, or returns an error message.
    pub fn set_live_param(&mut self, name: &str, value: u64) -> Result<(), String> {
        if name == "generals" && value > u64::from(self.capacity) {
            Err(tr!(
                "this run allows at most {limit} generals; start it with generals={value} for more",
                limit = self.capacity
            ))
        } else {
            self.set(name, value)
        }
    }
}

/// Time of the first order. It is early, so that the user does not have to wait.
pub const FIRST_ORDER_AT: Time = Time(500_000);
