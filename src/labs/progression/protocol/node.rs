//! The lab's node type, which dispatches events to the people, the website and the order services.

use faultline_kit::roles;
use faultline_sim::{Cx, Field, Look, NodeId, NodeView, Protocol, msg, tr};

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

    roles!(People, Website, Service);

    fn accepts_command(me: NodeId, command: &Command) -> Result<(), String> {
        match (me.letter(), command) {
            ('s', _) | ('w', Command::Restart | Command::Mend) => Ok(()),
            ('w', Command::Fix(_)) => {
                Err(tr!("{me} cannot have this fault; {ORDER_SERVICE} and {SPARE_SERVICE} can"))
            }
            _ => Err(tr!(
                "{me} represents people; only {WEBSITE}, {ORDER_SERVICE} and {SPARE_SERVICE} can restart"
            )),
        }
    }

    fn accepts_fault(me: NodeId, _fault: &Fault) -> Result<(), String> {
        match me.letter() {
            's' => Ok(()),
            _ => Err(tr!("{me} cannot have this fault; {ORDER_SERVICE} and {SPARE_SERVICE} can")),
        }
    }

    fn is_dormant(_fault: &Fault) -> bool {
        true
    }

    fn can_harm(command: &Command) -> bool {
        !matches!(command, Command::Fix(_))
    }

    fn view(&self) -> NodeView {
        match self {
            Node::People(people) => NodeView {
                role: msg!("people"),
                look: Look::Client,
                badge: msg!("field" => "served"),
                fields: vec![Field::new("served", (PERSON_COUNT - people.unserved_count()) as u64)],
            },
            Node::Website(website) => NodeView {
                role: msg!("website"),
                look: Look::Relay,
                badge: msg!("field" => "threads taken"),
                fields: vec![
                    Field::new("threads taken", website.blocked_threads.len() as u64),
                    Field::notable("suspects the order service", website.suspects_service),
                ],
            },
            Node::Service(service) => NodeView {
                role: match service.hang_cause {
                    Some(_) => msg!("order service, stands still"),
                    None => msg!("order service"),
                },
                look: Look::Server,
                badge: msg!("field" => "faults"),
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
