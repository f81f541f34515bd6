//! Messages, timers and commands.

use std::fmt;

use faultline_kit::{Message, Syntax};
use faultline_sim::NodeId;

use super::change::Build;
use super::gate::RequestCounts;
use super::router::TrafficSplit;

/// The lab's messages. Requests travel in groups, one every 250 ms.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Message)]
pub enum Msg {
    /// A group of `count` requests. The users send it to the router, and the router forwards it to the servers. `group`
    /// is the group's id, and `first` is the number of the group's first request.
    Requests {
        group: u64,
        first: u64,
        count: u64,
    },
    /// Results of the requests in `group` that went to `server`.
    Answers {
        group: u64,
        server: NodeId,
        count: RequestCounts,
    },
    /// Tells the router how to split the traffic. Sent by the release service.
    Share(TrafficSplit),
    /// Request counts of the old and the new version since the router applied the traffic split with sequence number
    /// `order`.
    Counts {
        order: u64,
        old: RequestCounts,
        new: RequestCounts,
    },
    /// Tells a server which build to run. Sent by the release service.
    Install(Build),
    Installed(Build),
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Msg::Requests { count, .. } => write!(f, "{count} requests"),
            Msg::Answers { count, .. } => write!(f, "{} of {} failed", count.failed, count.total),
            Msg::Share(share) => write!(f, "{} % for the new version", share.new_version_percent),
            Msg::Counts { new, .. } => {
                write!(f, "new version: {} of {} failed", new.failed, new.total)
            }
            Msg::Install(build) | Msg::Installed(build) => {
                write!(f, "version {}, flag {}", build.version, build.flag.label())
            }
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The users send the next group of requests.
    Send,
    /// The release service polls the router and advances the rollout.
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

/// The lab's commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Command {
    /// Release the change that was committed last.
    Release,
    /// Continue with the next step now, unless the new version has already failed the gate.
    Next,
    /// Turn the new code off. It stays installed.
    FlagOff,
    /// Turn the new code on again.
    FlagOn,
    /// Send all users back to the old version.
    RollBack,
    /// Fix every version, and send all users to the old one.
    Mend,
}
