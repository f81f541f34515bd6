//! The protocol's two roles, with their timers, commands and disks.

use std::fmt;

use faultline_kit::{Nothing, Syntax, roles};
use faultline_sim::{Cx, NodeId, NodeView, Protocol, tr};

use super::acceptor::Acceptor;
use super::config::Config;
use super::message::{Msg, Vote};
use super::proposer::Proposer;
use super::rules::Rule;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    Proposer(Proposer),
    Acceptor(Acceptor),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The last round that a proposer started, or that an acceptor promised.
    pub round: u64,
    pub accepted: Option<Vote>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The proposer's client asks who has the seat.
    Ask,
    /// The pause between the two phases ends.
    Send,
    Timeout,
    Retry,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Command {
    /// Start a new round, and abandon the current one.
    Propose,
}

impl Protocol for Node {
    type Config = Config;
    type Msg = Msg;
    type Timer = Timer;
    type Command = Command;
    type Fault = Nothing;
    type Durable = Disk;
    type Rule = Rule;

    roles!(Proposer, Acceptor);

    fn start(disk: Disk, cx: &mut Cx<'_, Node>) -> Node {
        match cx.me().letter() {
            'p' => Node::Proposer(Proposer::start(disk, cx)),
            _ => Node::Acceptor(Acceptor::start(disk, cx.config())),
        }
    }

    fn accepts_command(me: NodeId, _: &Command) -> Result<(), String> {
        match me.letter() {
            'p' => Ok(()),
            _ => Err(tr!("{me} is an acceptor; only p1 and p2 start rounds")),
        }
    }

    fn view(&self) -> NodeView {
        match self {
            Node::Proposer(proposer) => proposer.view(),
            Node::Acceptor(acceptor) => acceptor.view(),
        }
    }

    fn accepts_param_now(&self, name: &str) -> Result<(), String> {
        let (Node::Proposer(Proposer { round, .. })
        | Node::Acceptor(Acceptor { promised: round, .. })) = self;
        if *round > 0 && name.ends_with("_quorum") {
            return Err(tr!(
                "the quorums are fixed once a round has begun; rewind to the start to change them"
            )
            .into());
        }
        Ok(())
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set(name, value)?;
        config.validate()
    }

    fn is_network_manual(config: &Config) -> bool {
        config.is_manual
    }

    fn timer_waits(timer: Timer) -> bool {
        timer != Timer::Send
    }

    fn is_request_timer(name: &str) -> bool {
        name == Timer::Ask.to_string()
    }

    fn timer_label(timer: Timer) -> Option<&'static str> {
        Some(match timer {
            Timer::Ask => tr!("Ask for the seat"),
            Timer::Send => tr!("Send the proposal"),
            Timer::Timeout => tr!("Give up this round"),
            Timer::Retry => tr!("Start a new round"),
        })
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Timer::Ask => "ask",
            Timer::Send => "send",
            Timer::Timeout => "timeout",
            Timer::Retry => "retry",
        })
    }
}
