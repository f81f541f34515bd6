//! What may be chosen: how many generals there are, and by which rules they agree.

use faultline_kit::Param;
use faultline_kit::params;
use faultline_sim::{Span, Time};

use super::council::{Order, Plan, REPORTS_MAX};
use super::variants::Flaw;

params! {
    /// What all nodes of a run have in common.
    pub struct Config {
        /// How many generals there are, the commander included. While the lab runs there can be four; for more, start
        /// with more.
        generals: u8 = Param::of("generals", "Generals", "", (3, 7), 3).live();
        /// How often generals tell each other what they have heard before they decide. It takes one round for each
        /// traitor.
        reports: u8 = Param::of("reports", "Rounds of reports", "", (0, 2), 1).live();
        /// Whether each order is signed, so that nobody can change it on its way.
        signed: bool = Param::words("signatures", "Signatures", faultline_kit::SWITCH, 0).live();
        /// What the commander orders.
        order: Order = Param::words("order", "The order is", Order::WORDS, 0).live();
        /// How long a messenger takes.
        latency: Span = Param::of("latency_ms", "A messenger takes", "ms", (1, 2_000), 250);
        /// How long nothing happens between two battles.
        pause: Span = Param::of("pause_ms", "Next battle after", "ms", (500, 60_000), 2_000);
        /// How many generals there is room for in this run.
        camps: u8;
    }
}

impl Config {
    pub fn plan(&self, battle: u64) -> Plan {
        let Config { generals, reports, signed, .. } = *self;
        Plan { battle, generals, reports, signed }
    }

    /// How long a general waits for reports after the first word of a battle. There is time for one round more, so that a
    /// clock may be too fast, and somebody who was left out can still say so.
    pub fn patience(&self, reports: u8) -> Span {
        Span(self.latency.0 * (u64::from(reports) + 2))
    }

    /// From one order to the next, if all goes well.
    pub fn cycle(&self, reports: u8) -> Span {
        self.patience(reports) + self.latency + self.pause
    }

    /// Without an order for so long, something is wrong with the commander.
    pub fn overdue(&self) -> Span {
        let longest = self.cycle(REPORTS_MAX);
        longest + longest
    }

    /// Returns a warning if one round of reports fewer would tolerate a traitor, and this many do not.
    pub fn too_many_rounds(&self) -> Option<String> {
        let Config { generals, reports, .. } = *self;
        (!self.signed && reports > 1 && (4..=3 * reports).contains(&generals)).then(|| {
            format!(
                "{reports} rounds of reports need {} generals: with {generals}, the extra round can do harm",
                3 * reports + 1
            )
        })
    }

    /// Changes a live parameter, or says why not.
    pub fn change(&mut self, name: &str, value: u64) -> Result<(), String> {
        match name == "generals" && value > u64::from(self.camps) {
            true => Err(format!(
                "there is room for {} generals in this run; start it with generals={value} for more",
                self.camps
            )),
            false => self.set(name, value),
        }
    }
}

/// The first order comes soon, so that there is something to see.
pub const FIRST_ORDER: Time = Time(500_000);
