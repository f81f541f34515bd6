//! The lab's nodes, messages, commands and faults.

use std::fmt;

use faultline_kit::{Message, Syntax, roles};
use faultline_sim::{Cx, NodeId, NodeView, Protocol, Span, StepIndex, tr};

use super::config::Config;
use super::customers::{Customer, Customers};
use super::router::Router;
use super::rules::Rule;
use super::server::Server;

pub const ROUTER: NodeId = NodeId::new('r', 1);
pub const ROUND: Span = Span::from_ms(100);

pub fn server_id(index: usize) -> NodeId {
    NodeId::server(index as u8 + 1)
}

pub fn server_index(id: NodeId) -> usize {
    usize::from(id.number()) - 1
}

#[derive(Clone, Debug)]
pub enum Node {
    Router(Router),
    Server(Server),
}

/// One round's requests to one server.
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Batch {
    pub round: u64,
    /// The customers, grouped by how long they have waited, the longest first.
    pub groups: Vec<Customers>,
    /// Number of requests that hot customers send in addition to their first.
    pub extra: u32,
    /// A customer whose request crashes the server.
    pub poison: Option<usize>,
}

impl Batch {
    pub fn size(&self) -> u32 {
        self.extra + self.groups.iter().map(Customers::len).sum::<u32>()
    }
}

#[derive(Clone, Debug, PartialEq, Hash, Message)]
pub enum Msg {
    Batch(Batch),
    /// The round, and the customers whose requests were answered.
    Done(u64, Customers),
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Msg::Batch(batch) => write!(f, "round {}, requests: {}", batch.round, batch.size()),
            Msg::Done(round, answered) => write!(f, "round {round}, answered: {}", answered.len()),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Command {
    /// Block the excess or poisonous requests of this customer (0 to 839).
    #[syntax("block VALUE")]
    Block(Customer),
    /// Block the excess or poisonous requests of all customers.
    Mend,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Fault {
    /// This customer (0 to 839) sends 100 requests per round instead of one.
    #[syntax("hot VALUE")]
    Hot(Customer),
    /// The requests of this customer (0 to 839) crash any server that gets them.
    #[syntax("poison VALUE")]
    Poison(Customer),
}

/// The customers' faults, each with the step that injected it. A restart of the router does not end them.
pub type CustomerFaults = Vec<(StepIndex, Fault)>;

impl Protocol for Node {
    type Config = Config;
    type Msg = Msg;
    type Timer = &'static str;
    type Command = Command;
    type Fault = Fault;
    type Durable = CustomerFaults;
    type Rule = Rule;

    fn start(faults: CustomerFaults, cx: &mut Cx<'_, Node>) -> Node {
        if cx.me() == ROUTER {
            Node::Router(Router::start(faults, cx))
        } else {
            Node::Server(Server::start(cx))
        }
    }

    roles!(Router, Server);

    fn accepts_command(me: NodeId, _: &Command) -> Result<(), String> {
        require_router(me)
    }

    fn accepts_fault(me: NodeId, _: &Fault) -> Result<(), String> {
        require_router(me)
    }

    /// The ledger ends only dormant faults one by one. The router activates each at once.
    fn is_dormant(_: &Fault) -> bool {
        true
    }

    fn view(&self) -> NodeView {
        match self {
            Node::Router(router) => router.view(),
            Node::Server(server) => server.view(),
        }
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set(name, value)
    }
}

fn require_router(node: NodeId) -> Result<(), String> {
    (node == ROUTER)
        .then_some(())
        .ok_or_else(|| tr!("customers connect to {ROUTER}, not to {node}"))
}
