//! What only this lab's parts understand.

use std::str::FromStr;

use faultline_sim::Span;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// The program that a caller is part of sets an alarm for something else, to ring after so long.
    Alarm(Span),
}

impl FromStr for Command {
    type Err = String;

    fn from_str(text: &str) -> Result<Command, String> {
        match text.split_once(' ') {
            Some(("alarm", span)) => Ok(Command::Alarm(span.parse()?)),
            Some(_) | None => Err(format!(
                "there is no command `{text}`; there are request, request invalid, batch, mend and alarm"
            )),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The next piece of work at the database ends with a TimeoutError of its own.
    TimeoutError,
}

impl FromStr for Fault {
    type Err = String;

    fn from_str(text: &str) -> Result<Fault, String> {
        match text {
            "timeout-error" => Ok(Fault::TimeoutError),
            _ => Err(format!(
                "this lab has no fault `{text}`; it has slow, failing, pattern, capacity and timeout-error"
            )),
        }
    }
}
