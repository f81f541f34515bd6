//! The lab's node type, which dispatches events to the people, the website and the order services.

use faultline_sim::{Cx, Field, Look, NodeId, NodeView, Protocol};

use super::config::Config;
use super::faults::Fault;
use super::message::{Command, Msg, PERSON_COUNT, Timer};
use super::people::People;
use super::rules::Rule;
use super::service::{Defect, OrderService};
use super::website::Website;

/// The node that simulates all ten people.
pub const PEOPLE: NodeId = NodeId::new('c', 1);
pub const WEBSITE: NodeId = NodeId::new('w', 1);
/// The primary order service. [`SPARE_SERVICE`] is its fallback.
pub const ORDER_SERVICE: NodeId = NodeId::new('s', 1);
pub const SPARE_SERVICE: NodeId = NodeId::new('s', 2);

#[derive(Clone, Debug)]
pub enum Node {
    People(Box<People>),
    Website(Website),
    Service(OrderService),
}

impl Protocol for Node {
    type Config = Config;
    type Msg = Msg;
    type Timer = Timer;
    type Command = Command;
    type Fault = Fault;
    /// The faults of an order service, which survive a restart.
    type Durable = Vec<Defect>;
    type Rule = Rule;

    fn start(defects: Vec<Defect>, cx: &mut Cx<'_, Node>) -> Node {
        match cx.me() {
            PEOPLE => Node::People(Box::new(People::start(cx))),
            WEBSITE => Node::Website(Website::default()),
            _ => Node::Service(OrderService::start(defects, cx)),
        }
    }

    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match (self, msg) {
            (Node::People(people), Msg::Page(visit)) => people.on_page(visit, true, cx),
            (Node::People(people), Msg::Sorry(visit)) => people.on_page(visit, false, cx),
            (Node::Website(website), Msg::Visit(visit)) => website.on_visit(visit, cx),
            (Node::Website(website), Msg::Done(visit)) => website.on_answer(from, visit, true, cx),
            (Node::Website(website), Msg::Error(visit)) => {
                website.on_answer(from, visit, false, cx)
            }
            (Node::Service(service), Msg::Order(visit)) => service.on_order(from, visit, cx),
            (_, msg) => panic!("unexpected message {} at {}", msg, cx.me()),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match (self, timer) {
            (Node::People(people), Timer::Visit) => people.send_next_visit(cx),
            (Node::Website(website), Timer::Wait) => website.check_timeouts(cx),
            (Node::Service(service), Timer::Work) => service.complete_next_order(cx),
            (_, timer) => panic!("{} has no timer {timer}", cx.me()),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        match self {
            Node::Service(service) => service.on_command(command, cx),
            Node::Website(website) => website.restart(cx),
            Node::People(_) => panic!("people accept no commands"),
        }
    }

    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        match self {
            Node::Service(service) => service.on_fault(fault, cx),
            Node::Website(_) | Node::People(_) => panic!("only order services have these faults"),
        }
    }

    fn accepts_command(me: NodeId, command: &Command) -> Result<(), String> {
        match (me.letter(), command) {
            ('s', _) | ('w', Command::Restart | Command::Mend) => Ok(()),
            ('w', Command::Fix(_)) => {
                Err(format!("{me} cannot have this fault; {ORDER_SERVICE} and {SPARE_SERVICE} can"))
            }
            _ => Err(format!(
                "{me} represents people; only {WEBSITE}, {ORDER_SERVICE} and {SPARE_SERVICE} can restart"
            )),
        }
    }

    fn accepts_fault(me: NodeId, _fault: &Fault) -> Result<(), String> {
        match me.letter() {
            's' => Ok(()),
            _ => {
                Err(format!("{me} cannot have this fault; {ORDER_SERVICE} and {SPARE_SERVICE} can"))
            }
        }
    }

    fn is_dormant(_fault: &Fault) -> bool {
        true
    }

    fn has_active_fault(&self) -> bool {
        matches!(self, Node::Service(service) if service.hang_cause.is_some())
    }

    fn can_harm(command: &Command) -> bool {
        !matches!(command, Command::Fix(_))
    }

    fn view(&self) -> NodeView {
        match self {
            Node::People(people) => NodeView {
                role: "people",
                look: Look::Client,
                badge: "served",
                fields: vec![Field::new("served", (PERSON_COUNT - people.unserved_count()) as u64)],
            },
            Node::Website(website) => NodeView {
                role: "website",
                look: Look::Relay,
                badge: "threads taken",
                fields: vec![
                    Field::new("threads taken", website.blocked_threads.len() as u64),
                    Field::notable("suspects the order service", website.suspects_service),
                ],
            },
            Node::Service(service) => NodeView {
                role: match service.hang_cause {
                    Some(_) => "order service, stands still",
                    None => "order service",
                },
                look: Look::Server,
                badge: "faults",
                fields: vec![
                    Field::notable(
                        "faults",
                        service.defects.iter().filter(|it| !it.is_fixed).count() as u64,
                    ),
                    Field::notable("state is wrong", service.most_damaging_defect().is_some()),
                    Field::new("orders done", service.orders_completed),
                ],
            },
        }
    }

    fn calls(&self) -> Option<Vec<NodeId>> {
        match self {
            Node::People(_) => Some(vec![WEBSITE]),
            Node::Website(_) => Some(vec![ORDER_SERVICE, SPARE_SERVICE]),
            Node::Service(_) => Some(Vec::new()),
        }
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set(name, value)
    }
}
