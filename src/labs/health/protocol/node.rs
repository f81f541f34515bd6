//! The lab's node type, and its simple nodes: the client, the operator and the servers' dependencies.

use faultline_kit::{NodeRole, fire, roles};
use faultline_sim::{Cx, LinkSettings, NodeId, NodeView, Panel, Protocol, Span, exactly};

use super::balancer::Balancer;
use super::config::Config;
use super::fields;
use super::message::{Command, Fault, Msg, PageOutcome, Timer};
use super::printed::PrintedChecker;
use super::rules::{Rule, reasons};
use super::server::Server;

/// A node of this lab.
#[derive(Clone, Debug)]
pub enum Node {
    Balancer(Balancer),
    AsPrintedChecker(PrintedChecker),
    Server(Server),
    Client(Client),
    Operator(Operator),
    Database(Database),
    OptionalService(OptionalService),
}

/// The load balancer, which also runs the health checks.
pub const BALANCER: NodeId = NodeId::new('b', 1);
/// The only client.
pub const CLIENT: NodeId = NodeId::new('c', 1);
/// The database that all servers share.
pub const DATABASE: NodeId = NodeId::new('d', 1);
/// The optional service.
pub const OPTIONAL_SERVICE: NodeId = NodeId::new('x', 1);
/// The operator, who receives alerts.
pub const OPERATOR: NodeId = NodeId::new('o', 1);

/// The client. Every second page that it requests needs the database.
#[derive(Clone, Debug)]
pub struct Client {
    pub last_request_number: u64,
    /// Request number and outcome of the last reply.
    pub last_reply: Option<(u64, PageOutcome)>,
}

/// State of the shared database.
#[derive(Clone, Debug)]
pub struct Database {
    pub query_count: u64,
    pub refuses_connections: bool,
}

/// An optional service, which improves pages but is not required for them.
#[derive(Clone, Debug)]
pub struct OptionalService;

/// A person who gets alerts.
#[derive(Clone, Debug)]
pub struct Operator {
    pub alert_count: u64,
}

impl Protocol for Node {
    type Config = Config;
    type Msg = Msg;
    type Timer = Timer;
    type Command = Command;
    type Fault = Fault;
    type Durable = ();
    type Rule = Rule;

    const TIMEOUTS: &'static [&'static str] = &["overdue", "work"];

    fn start((): (), cx: &mut Cx<'_, Node>) -> Node {
        match cx.me() {
            BALANCER if cx.config().is_printed() => {
                Node::AsPrintedChecker(PrintedChecker::start(cx))
            }
            BALANCER => Node::Balancer(Balancer::start(cx)),
            CLIENT => {
                let first = cx.config().start;
                cx.set_timer(Timer::Ask, first..first + cx.config().request);
                // Initialize the request counter from the clock, so that the counter keeps increasing across a crash of
                // the client.
                Node::Client(Client { last_request_number: cx.now().0, last_reply: None })
            }
            DATABASE => Node::Database(Database { query_count: 0, refuses_connections: false }),
            OPTIONAL_SERVICE => Node::OptionalService(OptionalService),
            OPERATOR => Node::Operator(Operator { alert_count: 0 }),
            _ => Node::Server(Server::start(cx)),
        }
    }

    roles!(Balancer, AsPrintedChecker, Server, Client, Operator, Database, OptionalService);

    fn can_harm(command: &Command) -> bool {
        matches!(command, Command::Load(_))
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

impl NodeRole<Node> for Client {
    fn on_message(&mut self, _: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        let Msg::Reply { number, page } = msg else {
            panic!("this node never receives this message")
        };
        self.last_reply = Some((number, page));
        fire!(cx, GetPage, number, page = page.as_str());
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        let Timer::Ask = timer else { panic!("this node never sets this timer") };
        self.request_page(cx);
    }

    fn on_command(&mut self, _: Command, cx: &mut Cx<'_, Node>) {
        fire!(cx, NotItsBusiness::Unsupported);
    }

    fn on_fault(&mut self, _: Fault, cx: &mut Cx<'_, Node>) {
        fire!(cx, NotItsBusiness::Unsupported);
    }
}

impl Client {
    fn request_page(&mut self, cx: &mut Cx<'_, Node>) {
        self.last_request_number += 1;
        let number = self.last_request_number;
        let fresh = number.is_multiple_of(2);
        fire!(cx, AskPage, number);
        cx.send(BALANCER, Msg::Request { number, fresh });
        cx.set_timer(Timer::Ask, exactly(cx.config().request.max(Span::from_us(1))));
    }
}

impl NodeRole<Node> for Database {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        let Msg::Query { token } = msg else { panic!("this node never receives this message") };
        self.query_count += 1;
        let ok = !self.refuses_connections;
        if ok {
            fire!(cx, AnswerQuery, from)
        } else {
            fire!(cx, RefuseQuery, from)
        }
        cx.send(from, Msg::Rows { token, ok });
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        match command {
            Command::Mend => {
                self.refuses_connections = false;
                fire!(cx, EndRefusing);
            }
            _ => fire!(cx, NotItsBusiness::Unsupported),
        }
    }

    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        match fault {
            Fault::Refuse => {
                self.refuses_connections = true;
                fire!(cx, BeginRefusing);
            }
            _ => fire!(cx, NotItsBusiness::Unsupported),
        }
    }

    fn has_active_fault(&self) -> bool {
        self.refuses_connections
    }
}

impl NodeRole<Node> for OptionalService {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        let Msg::Health { token, .. } = msg else {
            panic!("this node never receives this message")
        };
        let code = cx.config().status;
        fire!(cx, AnswerForItself::OptionalService, code);
        cx.send(from, Msg::Status { token, code });
    }

    fn on_command(&mut self, _: Command, cx: &mut Cx<'_, Node>) {
        fire!(cx, NotItsBusiness::Unsupported);
    }

    fn on_fault(&mut self, _: Fault, cx: &mut Cx<'_, Node>) {
        fire!(cx, NotItsBusiness::Unsupported);
    }
}

impl NodeRole<Node> for Operator {
    fn on_message(&mut self, _: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        let Msg::Alert { server, healthy } = msg else {
            panic!("this node never receives this message")
        };
        self.alert_count += 1;
        if healthy {
            fire!(cx, GetAlert::Healthy, server)
        } else {
            fire!(cx, GetAlert::Unhealthy, server)
        }
    }

    fn on_command(&mut self, _: Command, cx: &mut Cx<'_, Node>) {
        fire!(cx, NotItsBusiness::Unsupported);
    }

    fn on_fault(&mut self, _: Fault, cx: &mut Cx<'_, Node>) {
        fire!(cx, NotItsBusiness::Unsupported);
    }
}
