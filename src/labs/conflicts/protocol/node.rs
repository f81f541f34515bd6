//! The node type, with its messages and timers.

use std::fmt;
use std::rc::Rc;

use faultline_kit::{Message, Nothing, roles};
use faultline_sim::{Cx, NodeId, NodeView, Protocol, tr};

use super::client::Client;
use super::config::{Config, Data};
use super::replica::{Disk, Replica};
use super::rules::Rule;
use super::shop::{Answer, Command};
use super::state::State;

pub const CLIENTS: [NodeId; 2] = [NodeId::new('c', 1), NodeId::new('c', 2)];
pub const REPLICAS: [NodeId; 2] = [NodeId::new('n', 1), NodeId::new('n', 2)];

/// Returns 0 for Anna and her replica, and 1 for Ben and his.
pub fn side_of(node: NodeId) -> usize {
    usize::from(node.number() == 2)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    pub client: NodeId,
    /// A later request of the same client has a larger number.
    pub number: u64,
    pub command: Command,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Msg {
    Request(Request),
    /// A reply without an answer is an error, after which the outcome is unknown.
    Reply {
        number: u64,
        answer: Option<Answer>,
    },
    /// A replica's whole state. `value` is what a read of it returns.
    State {
        revision: u64,
        state: Rc<State>,
        value: Answer,
    },
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Msg::Request(request) => request.command.fmt(f),
            Msg::Reply { answer: Some(value), .. } | Msg::State { value, .. } => value.fmt(f),
            Msg::Reply { answer: None, .. } => f.write_str("error"),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    Shop,
    Sync,
    Timeout,
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(["shop", "sync", "timeout"][*self as usize])
    }
}

#[derive(Clone, Debug)]
pub enum Node {
    Replica(Replica),
    Client(Client),
}

impl Protocol for Node {
    type Config = Config;
    type Msg = Msg;
    type Timer = Timer;
    type Command = Command;
    type Fault = Nothing;
    type Durable = Option<Disk>;
    type Rule = Rule;

    fn start(disk: Option<Disk>, cx: &mut Cx<'_, Node>) -> Node {
        match cx.me().letter() {
            'n' => Node::Replica(Replica::start(disk, cx)),
            _ => Node::Client(Client::start(cx)),
        }
    }

    roles!(Replica, Client);

    fn accepts_command_now(&self, command: &Command) -> Result<(), String> {
        let Node::Client(client) = self else {
            return Err(tr!("a replica makes no requests; choose c1 or c2").into());
        };

        match (client.data, command) {
            (Data::Cart, Command::Buy) => {
                Err(tr!("this run has no tickets; set `data` to tickets first").into())
            }
            (Data::Tickets, Command::Add(_) | Command::Remove(_)) => {
                Err(tr!("this run has no cart; set `data` to cart first").into())
            }
            _ if client.is_queue_full() => {
                Err(tr!("too many requests are waiting; let the run continue first").into())
            }
            _ => Ok(()),
        }
    }

    fn view(&self) -> NodeView {
        match self {
            Node::Replica(replica) => replica.view(),
            Node::Client(client) => client.view(),
        }
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set(name, value)
    }
}
