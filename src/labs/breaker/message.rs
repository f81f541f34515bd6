//! Commands and faults specific to this lab's gateway.

use std::str::FromStr;

use faultline_sim::Span;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// Cancels all calls in flight, as if their callers had disconnected.
    Cancel,
}

impl FromStr for Command {
    type Err = String;

    fn from_str(text: &str) -> Result<Command, String> {
        match text {
            "cancel" => Ok(Command::Cancel),
            _ => Err(format!(
                "there is no command `{text}`; the commands are request, request invalid, batch, mend and cancel"
            )),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// Sets the machine's wall clock back by the given duration.
    ClockBack(Span),
}

impl FromStr for Fault {
    type Err = String;

    fn from_str(text: &str) -> Result<Fault, String> {
        match text.split_once(' ') {
            Some(("clock-back", span)) => Ok(Fault::ClockBack(span.parse()?)),
            _ => Err(format!(
                "this lab has no fault `{text}`; it has slow, failing, pattern, capacity, drop, delay and clock-back"
            )),
        }
    }
}
