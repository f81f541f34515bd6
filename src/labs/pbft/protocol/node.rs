//! The lab's node type, which dispatches events to a replica or a client.

use std::rc::Rc;

use faultline_kit::roles;
use faultline_sim::{Cx, Field, Look, NodeId, NodeView, Protocol, msg, tr};

use super::client::Client;
use super::config::Config;
use super::log::ReplicaState;
use super::message::{Command, Fault, Msg, Timer};
use super::replica::Replica;
use super::rules::Rule;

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
    type Fault = Fault;
    /// A replica's state. Clients persist nothing.
    type Durable = Rc<ReplicaState>;
    type Rule = Rule;

    fn start(state: Rc<ReplicaState>, cx: &mut Cx<'_, Node>) -> Node {
        match cx.me().letter() {
            'c' => Node::Client(Client::start(cx)),
            _ => Node::Replica(Replica::start(state, cx)),
        }
    }

    roles!(Replica, Client);

    fn accepts_command(me: NodeId, command: &Command) -> Result<(), String> {
        match (me.letter(), command) {
            ('c', Command::Add(_)) | ('n', Command::Mend) => Ok(()),
            ('c', Command::Mend) => Err(tr!("{me} is a client; only replicas lie here")),
            (_, _) => Err(tr!("{me} is a replica; only clients send requests")),
        }
    }

    fn accepts_fault(me: NodeId, fault: &Fault) -> Result<(), String> {
        match fault {
            _ if me.is_client() => Err(tr!("{me} is a client; only replicas lie here")),
            Fault::Tell(to, _) if *to == me => {
                Err(tr!("{me} cannot lie to itself; name another replica"))
            }
            Fault::Tell(to, _) if !to.is_member() || to.number() > 7 => {
                Err(tr!("{to} is not a replica; replicas are named n1 to n7"))
            }
            _ => Ok(()),
        }
    }

    fn is_latent(_: &Fault) -> bool {
        true
    }

    fn view(&self) -> NodeView {
        match self {
            Node::Client(client) => NodeView {
                role: if client.is_waiting { msg!("client, waiting") } else { msg!("client") },
                look: Look::Client,
                badge: msg!("field" => "result"),
                fields: vec![
                    Field::notable("result", client.accepted_result),
                    Field::new("asked", u64::from(client.attempts)),
                ],
            },
            Node::Replica(replica) => {
                let state = &replica.state;
                let (role, look) = match (state.is_changing_view, replica.is_current_primary) {
                    (true, _) => (msg!("wants another primary"), Look::Candidate),
                    (false, true) => (msg!("primary"), Look::Leader),
                    // Translators: a replica that is not the primary.
                    (false, false) => (msg!("backup"), Look::Follower),
                };

                NodeView {
                    role,
                    look,
                    badge: msg!("field" => "view"),
                    fields: vec![
                        Field::notable("view", state.view),
                        Field::new("number", state.last_executed),
                        Field::new("account", state.account.balance),
                        Field::new("checkpoint", state.stable_checkpoint.sequence),
                        Field::new("lies", replica.lies.is_liar()),
                    ],
                }
            }
        }
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set(name, value)
    }
}
