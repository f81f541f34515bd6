//! The lab's node type, and its two simple nodes: the client and the operator.

use faultline_kit::{NodeRole, Serial, fire, roles};
use faultline_sim::{Cx, LinkSettings, NodeId, NodeView, Panel, Protocol, Span, exactly};

use super::config::Config;
use super::fields;
use super::host::Host;
use super::message::{Command, Fault, Incarnation, Msg, Timer};
use super::printed::PrintedSupervisor;
use super::restart_log::RestartLog;
use super::rules::{Rule, reasons};
use super::supervision::Supervisor;

/// Any node of this lab.
#[derive(Clone, Debug)]
pub enum Node {
    Supervisor(Supervisor),
    Printed(PrintedSupervisor),
    Host(Host),
    Operator(Operator),
    Client(Client),
}

/// The id of the supervisor, in every variant.
pub const SUPERVISOR: NodeId = NodeId::new('s', 1);
pub const CLIENT: NodeId = NodeId::new('c', 1);
pub const OPERATOR: NodeId = NodeId::new('o', 1);

/// The person who is paged when the supervisor gives up.
#[derive(Clone, Debug)]
pub struct Operator {
    /// Number of the latest escalation received.
    pub last_escalation: u64,
}

/// The client, which periodically sends a request to every process.
#[derive(Clone, Debug)]
pub struct Client {
    /// The number of the latest round of requests.
    pub last_round: Serial,
    /// The latest reply from each process.
    pub last_replies: Vec<ProcessReply>,
}

/// A process's reply to the client.
#[derive(Clone, Copy, Debug)]
pub struct ProcessReply {
    pub from: NodeId,
    pub request_number: Serial,
    pub was_served: bool,
}

/// State that survives a crash.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Durable {
    #[default]
    Nothing,
    Host {
        newest_incarnation: Incarnation,
        /// Whether a process should be running on the machine.
        should_run: bool,
    },
    Supervisor {
        /// The newest incarnation that the supervisor has issued.
        incarnation: Incarnation,
        restart_log: RestartLog,
        /// Number of times that the supervisor has given up.
        escalations: u64,
        /// Whether the operator has acknowledged the page, or `None` if the supervisor has not given up.
        page_acknowledged_after_giving_up: Option<bool>,
    },
    Operator {
        last_escalation: u64,
    },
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
        match (cx.me().letter(), durable) {
            ('s', _) if cx.config().is_printed() => Node::Printed(PrintedSupervisor::start(cx)),
            ('s', durable) => Node::Supervisor(Supervisor::start(durable, cx)),
            ('w', Durable::Host { newest_incarnation: newest, should_run: wanted }) => {
                Node::Host(Host::start(newest, wanted, cx))
            }
            ('w', _) => Node::Host(Host::start(0, false, cx)),
            ('o', Durable::Operator { last_escalation: noted }) => {
                Node::Operator(Operator { last_escalation: noted })
            }
            ('o', _) => Node::Operator(Operator { last_escalation: 0 }),
            _ => {
                cx.set_timer(Timer::Ask, Span::ZERO..cx.config().request);
                Node::Client(Client { last_round: Serial::start(cx), last_replies: Vec::new() })
            }
        }
    }

    roles!(Supervisor, Printed, Host, Operator, Client);

    fn is_latent(fault: &Fault) -> bool {
        matches!(fault, Fault::Leak | Fault::BadConfig)
    }

    fn can_harm(command: &Command) -> bool {
        matches!(command, Command::Kill)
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

impl NodeRole<Node> for Operator {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        let Msg::Escalate { number } = msg else { panic!("this is never sent to the operator") };
        if number > self.last_escalation {
            self.last_escalation = number;
            cx.save(Durable::Operator { last_escalation: number });
            fire!(cx, CallOperator, from, number);
        } else {
            fire!(cx, IgnoreRepeated::Known, number);
        }
        cx.send(from, Msg::Noted { number });
    }

    fn on_command(&mut self, _: Command, cx: &mut Cx<'_, Node>) {
        fire!(cx, NotItsBusiness::Unsupported);
    }

    fn on_fault(&mut self, _: Fault, cx: &mut Cx<'_, Node>) {
        fire!(cx, NotItsBusiness::Unsupported);
    }
}

impl NodeRole<Node> for Client {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        let Msg::Reply { number, served } = msg else { panic!("this is never sent to a client") };
        let answer = ProcessReply { from, request_number: number, was_served: served };
        match self.last_replies.iter_mut().find(|answer| answer.from == from) {
            Some(last) => *last = answer,
            None => self.last_replies.push(answer),
        }

        if served {
            fire!(cx, TakeAnswer::Served, number)
        } else {
            fire!(cx, TakeAnswer::Failed, number)
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        let Timer::Ask = timer else { panic!("this node never sets this timer") };
        self.send_requests(cx);
    }

    fn on_command(&mut self, _: Command, cx: &mut Cx<'_, Node>) {
        fire!(cx, NotItsBusiness::Unsupported);
    }

    fn on_fault(&mut self, _: Fault, cx: &mut Cx<'_, Node>) {
        fire!(cx, NotItsBusiness::Unsupported);
    }
}

impl Client {
    fn send_requests(&mut self, cx: &mut Cx<'_, Node>) {
        let number = self.last_round.advance();
        fire!(cx, AskService, number);
        for worker in cx.all('w').to_vec() {
            cx.send(worker, Msg::Request { number });
        }
        cx.set_timer(Timer::Ask, exactly(cx.config().request));
    }
}
