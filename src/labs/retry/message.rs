//! Commands and faults specific to this lab.

use std::str::FromStr;

use faultline_sim::Span;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// Makes unrelated code in the caller's process set an alarm with the given delay.
    Alarm(Span),
}

impl FromStr for Command {
    type Err = String;

    fn from_str(text: &str) -> Result<Command, String> {
        match text.split_once(' ') {
            Some(("alarm", span)) => Ok(Command::Alarm(span.parse()?)),
            Some(_) | None => Err(format!(
                "there is no command `{text}`; the commands are request, request invalid, batch, mend and alarm"
            )),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// Makes the database's next request fail with a TimeoutError raised by the database itself.
    TimeoutError,
}

impl FromStr for Fault {
    type Err = String;

    fn from_str(text: &str) -> Result<Fault, String> {
        match text {
            "timeout-error" => Ok(Fault::TimeoutError),
            _ => Err(format!(
                "this lab has no fault `{text}`; it has slow, failing, pattern, capacity, drop, delay and timeout-error"
            )),
        }
    }
}
