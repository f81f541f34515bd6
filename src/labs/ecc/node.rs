//! The lab's node type, which dispatches events to the server and the client.

use std::rc::Rc;

use faultline_kit::records::{Client, ClientSettings, Memory, RecordProtocol};
use faultline_sim::{Cx, LinkSettings, NodeId, NodeView, Panel, Protocol};

use super::config::Config;
use super::message::{Command, Fault, Msg, Timer};
use super::rules::Rule;
use super::server::{Server, StoredRecord};
use super::view;

/// The server that stores the records.
pub const SERVER: NodeId = NodeId::new('s', 1);

#[derive(Clone, Debug)]
pub enum Node {
    Server(Server),
    Client(Client),
}

/// State that survives a crash.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Durable {
    #[default]
    Empty,
    Server(Rc<Vec<StoredRecord>>),
    Client(Memory),
}

impl From<Memory> for Durable {
    fn from(memory: Memory) -> Durable {
        Durable::Client(memory)
    }
}

impl RecordProtocol for Node {
    fn pace(config: &Config) -> ClientSettings {
        config.client_settings()
    }
}

impl Protocol for Node {
    type Config = Config;
    type Msg = Msg;
    type Timer = Timer;
    type Command = Command;
    type Fault = Fault;
    type Durable = Durable;
    type Rule = Rule;

    fn start(durable: Durable, cx: &mut Cx<'_, Node>) -> Node {
        match (cx.me() == SERVER, durable) {
            (true, Durable::Server(records)) => Node::Server(Server::start(Some(records), cx)),
            (true, Durable::Empty | Durable::Client(_)) => Node::Server(Server::start(None, cx)),
            (false, Durable::Client(memory)) => Node::Client(Client::start(memory, cx)),
            (false, Durable::Empty | Durable::Server(_)) => {
                Node::Client(Client::start(Memory::default(), cx))
            }
        }
    }

    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match (self, msg) {
            (Node::Server(server), Msg::Ask(request)) => server.on_request(from, request, cx),
            (Node::Client(client), Msg::Answer(answer)) => client.on_answer(answer, cx),
            (Node::Server(_), Msg::Answer(_)) | (Node::Client(_), Msg::Ask(_)) => {
                panic!("clients send only requests, and servers only replies")
            }
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match (self, timer) {
            (Node::Client(client), Timer::Client(wait)) => client.on_timer(wait, cx),
            (Node::Server(server), Timer::Scrub) => server.scrub_next(cx),
            (Node::Server(server), Timer::RandomFlip) => server.flip_random_bit(cx),
            (Node::Server(_), Timer::Client(_))
            | (Node::Client(_), Timer::Scrub | Timer::RandomFlip) => {
                panic!("unexpected timer for this node type")
            }
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        match (self, command) {
            (Node::Server(server), Command::Scrub) => server.scrub_all(cx),
            (Node::Client(client), Command::Ask(request)) => client.on_command(request, cx),
            (Node::Server(_), Command::Ask(_)) | (Node::Client(_), Command::Scrub) => {
                panic!("`accepts_command` rejects commands for the other node")
            }
        }
    }

    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        if let Node::Server(server) = self {
            server.on_fault(fault, cx);
        }
    }

    fn accepts_command(me: NodeId, command: &Command) -> Result<(), String> {
        match (me == SERVER, command) {
            (true, Command::Scrub) | (false, Command::Ask(_)) => Ok(()),
            (true, Command::Ask(_)) => {
                Err("the server accepts only `scrub`; c1 reads and writes".into())
            }
            (false, Command::Scrub) => {
                Err("the client accepts only `read 1` and `write 1 6`; s1 scrubs".into())
            }
        }
    }

    fn accepts_fault(me: NodeId, _fault: &Fault) -> Result<(), String> {
        match me == SERVER {
            true => Ok(()),
            false => Err(format!("{me} stores no records; s1 does")),
        }
    }

    fn has_active_fault(&self) -> bool {
        matches!(self, Node::Server(server) if server.has_active_fault())
    }

    fn is_latent(_: &Fault) -> bool {
        true
    }

    fn view(&self) -> NodeView {
        view::node_view(self)
    }

    fn panels(&self) -> Vec<Panel> {
        view::panels(self)
    }

    fn network(config: &Config) -> Option<LinkSettings> {
        Some(config.network.link())
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set(name, value)
    }
}
