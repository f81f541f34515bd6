//! Commands and faults specific to this lab.

use faultline_kit::{Syntax, path};
use faultline_sim::Span;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
#[syntax(besides = path::COMMAND_KEYWORDS)]
pub enum Command {
    /// Another part of the caller's program sets an alarm.
    #[syntax("alarm SPAN")]
    Alarm(Span),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
#[syntax(besides = path::FAULT_KEYWORDS)]
pub enum Fault {
    /// The database's next request ends with a timeout inside the database.
    TimeoutError,
}
