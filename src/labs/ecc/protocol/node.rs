//! The lab's node type, which dispatches events to the server and the client.

use std::rc::Rc;

use faultline_kit::records::{Client, ClientSettings, Memory, RecordProtocol, RecordRequest};
use faultline_kit::{NodeRole, roles};
use faultline_sim::{Cx, LinkSettings, NodeId, NodeView, Panel, Protocol, tr};

use super::config::Config;
use super::fields;
use super::message::{Command, Fault, Msg, Timer};
use super::rules::Rule;
use super::server::{Server, StoredRecord};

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

impl NodeRole<Node> for Client {
    fn on_message(&mut self, _: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        let Msg::Answer(answer) = msg else { panic!("a client receives only answers") };
        self.on_answer(answer, cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        let Timer::Client(timer) = timer else { panic!("a client has no timer {timer}") };
        Client::on_timer(self, timer, cx);
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        // The client assigns the sequence number.
        let request = match command {
            Command::Read(record) => RecordRequest::Read { record, number: 0 },
            Command::Write(record, value) => RecordRequest::Write { record, number: 0, value },
            Command::Scrub => panic!("only the server scrubs"),
        };
        Client::on_command(self, request, cx);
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

    roles!(Server, Client);

    fn accepts_command(me: NodeId, command: &Command) -> Result<(), String> {
        match (me == SERVER, command) {
            (true, Command::Scrub) | (false, Command::Read(_) | Command::Write(..)) => Ok(()),
            (true, Command::Read(_) | Command::Write(..)) => {
                Err(tr!("the server accepts only `scrub`; c1 reads and writes").into())
            }
            (false, Command::Scrub) => {
                Err(tr!("the client accepts only `read 1` and `write 1 6`; s1 scrubs").into())
            }
        }
    }

    fn accepts_fault(me: NodeId, _fault: &Fault) -> Result<(), String> {
        if me == SERVER { Ok(()) } else { Err(tr!("{me} stores no records; s1 does")) }
    }

    fn is_stored(fault: &Fault) -> bool {
        matches!(fault, Fault::Flip(..) | Fault::Tamper(..))
    }

    fn is_latent(_: &Fault) -> bool {
        true
    }

    fn view(&self) -> NodeView {
        fields::node_view(self)
    }

    fn panels(&self) -> Vec<Panel> {
        fields::panels(self)
    }

    fn network(config: &Config) -> Option<LinkSettings> {
        Some(config.network.link())
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set(name, value)
    }
}
