//! The lab's node type, which dispatches events to the worker, the customer and the branches.

use std::rc::Rc;

use faultline_kit::roles;
use faultline_sim::{Cx, LinkSettings, NodeId, NodeView, Panel, Protocol, tr};

use super::bank::{self, Branch};
use super::config::Config;
use super::customer::Customer;
use super::fields;
use super::message::{Command, Fault, Msg, Timer};
use super::rules::Rule;
use super::worker::{Machine, Worker};

#[derive(Clone, Debug)]
pub enum Node {
    Worker(Worker),
    Customer(Customer),
    Branch(Branch),
}

/// State that survives a power failure.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Durable {
    #[default]
    Empty,
    Machine(Machine),
    Customer(Customer),
    Branch(Rc<bank::BranchDurable>),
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
            ('w', Durable::Machine(machine)) => Node::Worker(Worker::start(Some(machine), cx)),
            ('w', _) => Node::Worker(Worker::start(None, cx)),
            ('b', Durable::Branch(durable)) => Node::Branch(Branch::start(Some(durable), cx)),
            ('b', _) => Node::Branch(Branch::start(None, cx)),
            (_, Durable::Customer(customer)) => Node::Customer(customer),
            (_, _) => Node::Customer(Customer::default()),
        }
    }

    roles!(Worker, Customer, Branch);

    fn accepts_command(me: NodeId, command: &Command) -> Result<(), String> {
        match (me.letter(), command) {
            ('w', _) => Ok(()),
            ('b', Command::Save) if me == bank::INITIATOR => Ok(()),
            ('b', Command::Save) => {
                Err(tr!("{me} starts no snapshots; {initiator} does", initiator = bank::INITIATOR))
            }
            ('b', Command::UseSet | Command::Upgrade) => {
                Err(tr!("only the worker accepts this command; choose `system=worker`").into())
            }
            _ => Err(tr!("{me} writes no checkpoints; w1 does")),
        }
    }

    fn accepts_fault(me: NodeId, _fault: &Fault) -> Result<(), String> {
        match me.letter() {
            'w' => Ok(()),
            'b' => Err(tr!("{me} has no faults of its own; `crash {me}` erases its memory")),
            _ => Err(tr!("{me} runs no process; w1 does")),
        }
    }

    fn can_harm(command: &Command) -> bool {
        !matches!(command, Command::Save)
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
