//! The lab's node type, which dispatches events to the replicas, the failover manager and the clients.

use faultline_kit::{Nothing, roles};
use faultline_sim::{Cx, Field, LinkSettings, Look, NodeId, NodeView, Protocol, Value, msg, tr};

use super::client::{Client, ClientDurable};
use super::config::Config;
use super::manager::{Manager, PrimaryAssignment};
use super::message::{Command, Msg, Timer};
use super::replica::{Replica, ReplicaDurable};
use super::rules::Rule;

#[derive(Clone, Debug)]
pub enum Node {
    Replica(Replica),
    Manager(Manager),
    Client(Box<Client>),
}

/// State that survives a crash.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Durable {
    #[default]
    Nothing,
    Replica(ReplicaDurable),
    Manager(PrimaryAssignment),
    Client(ClientDurable),
}

impl Protocol for Node {
    type Config = Config;
    type Msg = Msg;
    type Timer = Timer;
    type Command = Command;
    type Fault = Nothing;
    type Durable = Durable;
    type Rule = Rule;

    const TIMEOUTS: &'static [&'static str] = &["write-again", "read-again"];

    fn start(durable: Durable, cx: &mut Cx<'_, Node>) -> Node {
        match (cx.me().letter(), durable) {
            ('n', Durable::Replica(kept)) => Node::Replica(Replica::start(kept, cx)),
            ('n', _) => Node::Replica(Replica::start(ReplicaDurable::default(), cx)),
            ('m', Durable::Manager(decision)) => Node::Manager(Manager::start(Some(decision), cx)),
            ('m', _) => Node::Manager(Manager::start(None, cx)),
            (_, Durable::Client(memory)) => Node::Client(Box::new(Client::start(memory, cx))),
            (_, _) => Node::Client(Box::new(Client::start(ClientDurable::default(), cx))),
        }
    }

    roles!(Replica, Manager, Client);

    fn accepts_command(me: NodeId, _: &Command) -> Result<(), String> {
        match me.letter() {
            'c' => Ok(()),
            _ => Err(tr!("only a client can be asked to read or write").into()),
        }
    }

    fn view(&self) -> NodeView {
        match self {
            Node::Replica(replica) => replica_view(replica),
            Node::Manager(manager) => manager_view(manager),
            Node::Client(client) => client_view(client),
        }
    }

    fn network(config: &Config) -> Option<LinkSettings> {
        Some(config.network.link())
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set(name, value)
    }
}

fn replica_view(replica: &Replica) -> NodeView {
    let leads = replica.primary_state.is_some();
    let mut fields = vec![Field::new("newest write", replica.durable.log.write_count())];
    if replica.durable.epoch > 0 {
        fields.push(Field::notable("epoch", replica.durable.epoch));
    }

    if let Some(leading) = &replica.primary_state {
        fields.push(Field::new("confirmed", leading.confirmed_writes));
    }

    NodeView {
        role: if leads { msg!("primary") } else { msg!("replica") },
        look: if leads { Look::Leader } else { Look::Store },
        badge: msg!("field" => "newest write"),
        fields,
    }
}

fn manager_view(manager: &Manager) -> NodeView {
    let PrimaryAssignment { epoch, primary } = manager.assignment;
    NodeView {
        role: msg!("failover manager"),
        look: Look::Relay,
        badge: msg!("field" => "epoch"),
        fields: vec![Field::notable("epoch", epoch), Field::notable("primary", primary)],
    }
}

fn client_view(client: &Client) -> NodeView {
    let read = client.latest_read.as_ref().and_then(|read| read.result);
    let read = read.map_or(Value::None, |version| Value::Number(version.number));
    NodeView {
        role: msg!("client"),
        look: Look::Client,
        badge: msg!("field" => "read"),
        fields: vec![
            Field::new("read", read),
            Field::new("written", client.durable.last_written.number),
        ],
    }
}
