//! The lab's node type, which dispatches events to the array, the disks and the client.

use std::rc::Rc;

use faultline_kit::records::{Client, ClientSettings, Memory, RecordProtocol, RecordRequest};
use faultline_kit::{NodeRole, roles};
use faultline_sim::{Cx, LinkSettings, NodeId, NodeView, Panel, Protocol, tr};

use super::array::{Array, ArrayDurable};
use super::config::Config;
use super::disk::{Disk, SectorSlot};
use super::fields;
use super::message::{Command, Fault, Msg, Timer};
use super::rules::Rule;

#[derive(Clone, Debug)]
pub enum Node {
    Array(Array),
    Disk(Disk),
    Client(Client),
}

/// State that survives a crash.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Durable {
    #[default]
    Nothing,
    Array(Rc<ArrayDurable>),
    Disk(Rc<Vec<SectorSlot>>),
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

    const TIMEOUTS: &'static [&'static str] = &["answer", "patience"];

    fn start(durable: Durable, cx: &mut Cx<'_, Node>) -> Node {
        match (cx.me().letter(), durable) {
            ('a', Durable::Array(durable)) => Node::Array(Array::start(Some(durable), cx)),
            ('a', _) => Node::Array(Array::start(None, cx)),
            ('d', Durable::Disk(slots)) => Node::Disk(Disk::start(Some(slots), cx)),
            ('d', _) => Node::Disk(Disk::start(None, cx)),
            (_, Durable::Client(memory)) => Node::Client(Client::start(memory, cx)),
            (_, _) => Node::Client(Client::start(Memory::default(), cx)),
        }
    }

    roles!(Array, Disk, Client);

    fn accepts_command(me: NodeId, _command: &Command) -> Result<(), String> {
        match me.letter() {
            'c' => Ok(()),
            _ => {
                Err(tr!("only the client accepts commands, such as `read 1` and `write 1 6`")
                    .into())
            }
        }
    }

    fn accepts_fault(me: NodeId, _fault: &Fault) -> Result<(), String> {
        match me.letter() {
            'd' => Ok(()),
            _ => Err(tr!("{me} has no sectors; only disks do")),
        }
    }

    fn is_stored(fault: &Fault) -> bool {
        matches!(fault, Fault::LoseSector(_) | Fault::Flip(..))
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

    /// The disks and the client communicate only with the array.
    fn calls(&self) -> Option<Vec<NodeId>> {
        match self {
            Node::Array(array) => Some(
                (1..=array.durable.disks.len() as u8).map(|disk| NodeId::new('d', disk)).collect(),
            ),
            Node::Disk(_) => Some(Vec::new()),
            Node::Client(_) => Some(vec![super::message::ARRAY]),
        }
    }

    fn network(config: &Config) -> Option<LinkSettings> {
        Some(config.network.link())
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set(name, value)
    }
}
