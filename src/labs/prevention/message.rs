//! What is sent, waited for, and asked.

use std::fmt;
use std::str::FromStr;

use faultline_sim::{Message, NodeId};

use super::change::Build;
use super::gate::Count;
use super::router::Share;

/// Requests travel in groups: those of a quarter of a second.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Msg {
    /// From the users to the router, and on to a server. `group` is their number, `first` that of the first request.
    Requests {
        group: u64,
        first: u64,
        count: u64,
    },
    /// How the requests of a group have ended that went to this server.
    Answers {
        group: u64,
        server: NodeId,
        count: Count,
    },
    /// From the release service to the router.
    Share(Share),
    /// How both versions have done since the router heard of this order.
    Counts {
        order: u64,
        old: Count,
        new: Count,
    },
    /// From the release service to a server: what it has to run.
    Install(Build),
    Installed(Build),
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Msg::Requests { count, .. } => write!(f, "{count} requests"),
            Msg::Answers { count, .. } => write!(f, "{} of {} failed", count.bad, count.all),
            Msg::Share(share) => write!(f, "{} % for the new version", share.percent),
            Msg::Counts { new, .. } => write!(f, "new version: {} of {} failed", new.bad, new.all),
            Msg::Install(build) | Msg::Installed(build) => {
                write!(f, "version {}, flag {}", build.version, build.flag.word())
            }
        }
    }
}

impl Message for Msg {
    const KINDS: &'static [&'static str] =
        &["REQUESTS", "ANSWERS", "SHARE", "COUNTS", "INSTALL", "INSTALLED"];

    fn kind(&self) -> &'static str {
        match self {
            Msg::Requests { .. } => "REQUESTS",
            Msg::Answers { .. } => "ANSWERS",
            Msg::Share(_) => "SHARE",
            Msg::Counts { .. } => "COUNTS",
            Msg::Install(_) => "INSTALL",
            Msg::Installed(_) => "INSTALLED",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The users send what has come together.
    Send,
    /// The release service looks how things stand.
    Look,
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Timer::Send => "send",
            Timer::Look => "look",
        })
    }
}

/// What may be asked of the release service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// Release what was committed last.
    Release,
    /// Go on to the next step before its time.
    Next,
    /// Turn the flag of the new code on or off.
    Flag(bool),
    RollBack,
    /// Take out whatever is wrong anywhere, and give everybody the old version.
    Mend,
}

impl FromStr for Command {
    type Err = String;

    fn from_str(text: &str) -> Result<Command, String> {
        match text {
            "release" => Ok(Command::Release),
            "next" => Ok(Command::Next),
            "flag-on" => Ok(Command::Flag(true)),
            "flag-off" => Ok(Command::Flag(false)),
            "roll-back" => Ok(Command::RollBack),
            "mend" => Ok(Command::Mend),
            _ => Err(format!(
                "there is no command `{text}`; the release service knows `release`, `next`, \
                 `flag-off`, `flag-on`, `roll-back` and `mend`"
            )),
        }
    }
}
