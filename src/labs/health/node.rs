//! The lab's node type, and its simple nodes: the client, the operator and the servers' dependencies.

use faultline_kit::fire;
use faultline_sim::{Cx, LinkSettings, NodeId, NodeView, Panel, Protocol, Span, exactly};

use super::balancer::Balancer;
use super::config::Config;
use super::message::{Command, Fault, Msg, PageOutcome, Timer};
use super::printed::PrintedChecker;
use super::rules::{Rule, reasons};
use super::server::Server;
use super::view;

/// A node of this lab.
#[derive(Clone, Debug)]
pub enum Node {
    Balancer(Balancer),
    AsPrintedChecker(PrintedChecker),
    Server(Server),
    Client(Client),
    Operator(Operator),
    Database(Database),
    /// An optional service, which improves pages but is not required for them.
    OptionalService,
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
            OPTIONAL_SERVICE => Node::OptionalService,
            OPERATOR => Node::Operator(Operator { alert_count: 0 }),
            _ => Node::Server(Server::start(cx)),
        }
    }

    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match (self, msg) {
            (Node::Server(server), msg) => server.on_message(from, msg, cx),
            (Node::AsPrintedChecker(printed), msg) => printed.on_message(from, msg, cx),
            (Node::Balancer(balancer), Msg::Checked { round, probe, ok, answer }) => {
                balancer.on_check_reply(from, round, probe, (ok, answer), cx);
            }
            (Node::Balancer(balancer), Msg::Request { number, fresh }) => {
                balancer.on_request(number, fresh, cx);
            }
            (Node::Balancer(balancer), Msg::Reply { number, page }) => {
                balancer.on_reply(from, number, page, cx);
            }
            (Node::Balancer(balancer), Msg::Starting) => balancer.on_starting(from, cx),
            (Node::Database(database), Msg::Query { token }) => {
                database.query_count += 1;
                let ok = !database.refuses_connections;
                match ok {
                    true => fire!(cx, AnswerQuery, from),
                    false => fire!(cx, RefuseQuery, from),
                }
                cx.send(from, Msg::Rows { token, ok });
            }
            (Node::OptionalService, Msg::Health { token, .. }) => {
                let code = cx.config().status;
                fire!(cx, AnswerForItself, code);
                cx.send(from, Msg::Status { token, code });
            }
            (Node::Operator(operator), Msg::Alert { server, healthy }) => {
                operator.alert_count += 1;
                let word = if healthy { "healthy again" } else { "not healthy" };
                fire!(cx, GetAlert, server, word);
            }
            (Node::Client(client), Msg::Reply { number, page }) => {
                client.last_reply = Some((number, page));
                fire!(cx, GetPage, number, page = page.as_str());
            }
            (
                Node::Balancer(_)
                | Node::Database(_)
                | Node::OptionalService
                | Node::Operator(_)
                | Node::Client(_),
                _,
            ) => panic!("this node never receives this message"),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match (self, timer) {
            (Node::Balancer(balancer), Timer::Check(node)) => balancer.send_checks(node, cx),
            (Node::Balancer(balancer), Timer::Overdue(node)) => balancer.on_check_timeout(node, cx),
            (Node::Balancer(balancer), Timer::Back(node)) => balancer.end_ejection(node, cx),
            (Node::Balancer(balancer), Timer::Sweep) => {
                balancer.expire_requests_and_refresh_settings(cx)
            }
            (Node::Server(server), Timer::Work(token)) => server.on_work_timeout(token, cx),
            (Node::Server(server), Timer::Up) => server.finish_startup(cx),
            (Node::AsPrintedChecker(printed), Timer::Sleep) => printed.start_round(cx),
            (Node::AsPrintedChecker(printed), Timer::Get) => printed.on_http_timeout(cx),
            (Node::Client(client), Timer::Ask) => client.request_page(cx),
            (
                Node::Balancer(_)
                | Node::Server(_)
                | Node::AsPrintedChecker(_)
                | Node::Client(_)
                | Node::Operator(_)
                | Node::Database(_)
                | Node::OptionalService,
                _,
            ) => panic!("this node never sets this timer"),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        match (self, command) {
            (Node::Balancer(balancer), command) => balancer.on_command(command, cx),
            (Node::Server(server), command) => server.on_command(command, cx),
            (Node::Database(database), Command::Mend) => {
                database.refuses_connections = false;
                fire!(cx, EndRefusing);
            }
            (
                Node::AsPrintedChecker(_)
                | Node::Client(_)
                | Node::Operator(_)
                | Node::Database(_)
                | Node::OptionalService,
                Command::Check | Command::Load(_) | Command::Mend,
            ) => reject_command(cx),
        }
    }

    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        match (self, fault) {
            (Node::Server(server), fault) => server.inject_fault(fault, cx),
            (Node::Database(database), Fault::Refuse) => {
                database.refuses_connections = true;
                fire!(cx, BeginRefusing);
            }
            (
                Node::Balancer(_)
                | Node::AsPrintedChecker(_)
                | Node::Client(_)
                | Node::Operator(_)
                | Node::Database(_)
                | Node::OptionalService,
                Fault::Zombie | Fault::Hang | Fault::Raise | Fault::Refuse,
            ) => reject_command(cx),
        }
    }

    fn has_active_fault(&self) -> bool {
        match self {
            Node::Server(server) => server.has_active_fault(),
            Node::Database(database) => database.refuses_connections,
            Node::Balancer(_)
            | Node::AsPrintedChecker(_)
            | Node::Client(_)
            | Node::Operator(_)
            | Node::OptionalService => false,
        }
    }

    fn overloaded(&self) -> bool {
        matches!(self, Node::Server(server) if server.is_busy())
    }

    fn can_harm(command: &Command) -> bool {
        matches!(command, Command::Load(_))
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

fn reject_command(cx: &mut Cx<'_, Node>) {
    fire!(cx, NotItsBusiness::Case2);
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
