//! Commands and faults specific to this lab's gateway.

use faultline_kit::{Syntax, path};
use faultline_sim::Span;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
#[syntax(besides = path::COMMAND_KEYWORDS)]
pub enum Command {
    /// The gateway cancels all calls in progress.
    Cancel,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
#[syntax(besides = path::FAULT_KEYWORDS)]
pub enum Fault {
    /// The gateway's wall clock is set back by this much.
    #[syntax("clock-back SPAN")]
    ClockBack(Span),
}
