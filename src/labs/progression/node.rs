//! All nodes of the lab as one type.

use faultline_sim::{Cx, Field, Look, NodeId, NodeView, Protocol};

use super::config::Config;
use super::faults::Fault;
use super::message::{Command, Msg, PERSONS, Timer};
use super::people::People;
use super::rules::Rule;
use super::service::{Defect, Service};
use super::website::Website;

/// Ten people, as one node.
pub const PEOPLE: NodeId = NodeId::new('c', 1);
pub const WEBSITE: NodeId = NodeId::new('w', 1);
/// The order service, and the one that can stand in for it.
pub const SERVICE: NodeId = NodeId::new('s', 1);
pub const SPARE: NodeId = NodeId::new('s', 2);

#[derive(Clone, Debug)]
pub enum Part {
    People(Box<People>),
    Website(Website),
    Service(Service),
}

impl Protocol for Part {
    type Config = Config;
    type Msg = Msg;
    type Timer = Timer;
    type Command = Command;
    type Fault = Fault;
    /// The faults of an order service: a restart cures none.
    type Durable = Vec<Defect>;
    type Rule = Rule;

    fn start(defects: Vec<Defect>, cx: &mut Cx<'_, Part>) -> Part {
        match cx.me() {
            PEOPLE => Part::People(Box::new(People::start(cx))),
            WEBSITE => Part::Website(Website::default()),
            _ => Part::Service(Service::start(defects, cx)),
        }
    }

    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Part>) {
        match (self, msg) {
            (Part::People(people), Msg::Page(visit)) => people.on_page(visit, true, cx),
            (Part::People(people), Msg::Sorry(visit)) => people.on_page(visit, false, cx),
            (Part::Website(website), Msg::Visit(visit)) => website.on_visit(visit, cx),
            (Part::Website(website), Msg::Done(visit)) => website.on_answer(from, visit, true, cx),
            (Part::Website(website), Msg::Error(visit)) => {
                website.on_answer(from, visit, false, cx)
            }
            (Part::Service(service), Msg::Order(visit)) => service.on_order(from, visit, cx),
            (_, msg) => panic!("{} is not for {}", msg, cx.me()),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Part>) {
        match (self, timer) {
            (Part::People(people), Timer::Visit) => people.visit(cx),
            (Part::Website(website), Timer::Wait) => website.look(cx),
            (Part::Service(service), Timer::Work) => service.work(cx),
            (_, timer) => panic!("{} has no timer {timer}", cx.me()),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Part>) {
        match self {
            Part::Service(service) => service.on_command(command, cx),
            Part::Website(website) => website.restart(cx),
            Part::People(_) => panic!("people understand no commands"),
        }
    }

    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, Part>) {
        match self {
            Part::Service(service) => service.on_fault(fault, cx),
            Part::Website(_) | Part::People(_) => panic!("only order services have these faults"),
        }
    }

    fn understands(me: NodeId, command: &Command) -> Result<(), String> {
        match (me.letter(), command) {
            ('s', _) | ('w', Command::Restart | Command::Mend) => Ok(()),
            ('w', Command::Fix(_)) => {
                Err(format!("{me} cannot have this fault; {SERVICE} and {SPARE} can"))
            }
            _ => Err(format!(
                "{me} represents people; only {WEBSITE}, {SERVICE} and {SPARE} can restart"
            )),
        }
    }

    fn suffers(me: NodeId, _fault: &Fault) -> Result<(), String> {
        match me.letter() {
            's' => Ok(()),
            _ => Err(format!("{me} cannot have this fault; {SERVICE} and {SPARE} can")),
        }
    }

    fn lies_dormant(_fault: &Fault) -> bool {
        true
    }

    fn ails(&self) -> bool {
        matches!(self, Part::Service(service) if service.stopped_by.is_some())
    }

    fn can_harm(command: &Command) -> bool {
        !matches!(command, Command::Fix(_))
    }

    fn view(&self) -> NodeView {
        match self {
            Part::People(people) => NodeView {
                role: "people",
                look: Look::Client,
                badge: "served",
                fields: vec![Field::new("served", (PERSONS - people.failing()) as u64)],
            },
            Part::Website(website) => NodeView {
                role: "website",
                look: Look::Relay,
                badge: "threads taken",
                fields: vec![
                    Field::new("threads taken", website.waiting.len() as u64),
                    Field::notable("suspects the order service", website.suspects),
                ],
            },
            Part::Service(service) => NodeView {
                role: match service.stopped_by {
                    Some(_) => "order service, stands still",
                    None => "order service",
                },
                look: Look::Server,
                badge: "faults",
                fields: vec![
                    Field::notable(
                        "faults",
                        service.defects.iter().filter(|it| !it.fixed).count() as u64,
                    ),
                    Field::notable("state is wrong", service.error().is_some()),
                    Field::new("orders done", service.done),
                ],
            },
        }
    }

    fn calls(&self) -> Option<Vec<NodeId>> {
        match self {
            Part::People(_) => Some(vec![WEBSITE]),
            Part::Website(_) => Some(vec![SERVICE, SPARE]),
            Part::Service(_) => Some(Vec::new()),
        }
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set(name, value)
    }
}
