//! The lab's node type, which dispatches events to a replica or a client.

use std::rc::Rc;

use faultline_sim::{Cx, Field, Look, NodeId, NodeView, Protocol};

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

    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match (self, msg) {
            (Node::Client(client), Msg::Reply { view, done }) => {
                client.on_reply(from, view, done, cx);
            }
            (Node::Client(_), _) => panic!("a client receives only replies"),
            (Node::Replica(replica), msg) => replica.on_message(from, msg, cx),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match (self, timer) {
            (Node::Client(client), Timer::Ask) => client.send_next_request(cx),
            (Node::Client(client), Timer::Answer) => client.on_timeout(cx),
            (Node::Replica(replica), Timer::Primary) => replica.on_timer(cx),
            (Node::Client(_), Timer::Primary) | (Node::Replica(_), Timer::Ask | Timer::Answer) => {
                panic!("a node sets only the timers of its own kind")
            }
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        match (self, command) {
            (Node::Client(client), Command::Add(amount)) => client.send_request(amount, cx),
            (Node::Replica(replica), Command::Mend) => replica.stop_lying(cx),
            (Node::Client(_), Command::Mend) | (Node::Replica(_), Command::Add(_)) => {
                panic!("`accepts_command` rejects commands for the wrong kind of node")
            }
        }
    }

    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        match self {
            Node::Client(_) => panic!("clients do not lie"),
            Node::Replica(replica) => replica.on_fault(fault, cx),
        }
    }

    fn accepts_command(me: NodeId, command: &Command) -> Result<(), String> {
        match (me.letter(), command) {
            ('c', Command::Add(_)) | ('n', Command::Mend) => Ok(()),
            ('c', Command::Mend) => Err(format!("{me} is a client; only replicas lie here")),
            (_, _) => Err(format!("{me} is a replica; only clients send requests")),
        }
    }

    fn accepts_fault(me: NodeId, fault: &Fault) -> Result<(), String> {
        match fault {
            _ if me.letter() == 'c' => Err(format!("{me} is a client; only replicas lie here")),
            Fault::Tell(to, _) if *to == me => {
                Err(format!("{me} cannot lie to itself; name another replica"))
            }
            Fault::Tell(to, _) if to.letter() != 'n' || to.number() > 7 => {
                Err(format!("{to} is not a replica; replicas are named n1 to n7"))
            }
            _ => Ok(()),
        }
    }

    fn has_active_fault(&self) -> bool {
        matches!(self, Node::Replica(replica) if replica.lies.is_liar())
    }

    fn is_latent(_: &Fault) -> bool {
        true
    }

    fn view(&self) -> NodeView {
        match self {
            Node::Client(client) => NodeView {
                role: if client.is_waiting { "client, waiting" } else { "client" },
                look: Look::Client,
                badge: "result",
                fields: vec![
                    Field::notable("result", client.accepted_result),
                    Field::new("asked", u64::from(client.attempts)),
                ],
            },
            Node::Replica(replica) => {
                let state = &replica.state;
                let (role, look) = match (state.is_changing_view, replica.is_current_primary) {
                    (true, _) => ("wants another primary", Look::Candidate),
                    (false, true) => ("primary", Look::Leader),
                    (false, false) => ("backup", Look::Follower),
                };
                NodeView {
                    role,
                    look,
                    badge: "view",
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
