//! Seeded bugs of the canary gate.

use super::config::Config;
use super::gate::RequestCounts;
use super::variants::Flaw;

/// Returns the verdict of a buggy gate, or `None` if the gate is correct.
pub fn gate_fails(config: &Config, new: RequestCounts) -> Option<bool> {
    match config.flaw? {
        Flaw::IgnoresGate => Some(false),
        Flaw::TwoErrors => Some(new.failed >= 2),
        _ => None,
    }
}
