//! The lab's node type, and the customer.

use std::rc::Rc;

use faultline_kit::fire;
use faultline_sim::{Cx, LinkSettings, NodeId, NodeView, Panel, Protocol};

use super::bank::{self, Branch};
use super::config::Config;
use super::message::{Command, Fault, Msg, Timer};
use super::rules::{Rule, reasons};
use super::variants::Flaw;
use super::view;
use super::worker::{Machine, Worker};

#[derive(Clone, Debug)]
pub enum Node {
    Worker(Worker),
    Customer(Customer),
    Branch(Branch),
}

/// The worker's customer, who uses each result once and ignores duplicates.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Customer {
    /// Number of the newest piece used.
    pub newest_piece: u64,
    /// Number of results used.
    pub results_used: u64,
    /// Number of duplicate results ignored.
    pub duplicates: u64,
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

impl Customer {
    fn on_result(&mut self, piece: u64, cx: &mut Cx<'_, Node>) {
        let is_duplicate = piece <= self.newest_piece;
        if is_duplicate && !cx.config().has(Flaw::UsesTwice) {
            self.duplicates += 1;
            fire!(cx, IgnoreRepeated, piece);
        } else {
            self.newest_piece = self.newest_piece.max(piece);
            self.results_used += 1;
            fire!(cx, UseResult, piece);
        }
        cx.save(Durable::Customer(*self));
    }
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

    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match (self, msg) {
            (Node::Branch(branch), msg) => branch.on_message(from, msg, cx),
            (Node::Customer(customer), Msg::Result(piece)) => customer.on_result(piece, cx),
            (Node::Worker(_) | Node::Customer(_), _) => panic!("only results go to the customer"),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match (self, timer) {
            (Node::Worker(worker), Timer::Work) => worker.complete_piece(cx),
            (Node::Worker(worker), Timer::Save) => worker.begin_checkpoint(cx),
            (Node::Worker(worker), Timer::Step) => worker.write_next_step(cx),
            (Node::Worker(worker), Timer::Fail) => worker.on_failure_timer(cx),
            (Node::Worker(worker), Timer::Restart) => worker.restart(cx),
            (Node::Branch(branch), Timer::Save) => branch.begin_snapshot(cx),
            (Node::Branch(branch), Timer::Transfer) => branch.transfer_random_amount(cx),
            (Node::Branch(branch), Timer::Resend) => branch.resend_unacknowledged(cx),
            (Node::Worker(_), Timer::Transfer | Timer::Resend)
            | (Node::Branch(_), Timer::Work | Timer::Step | Timer::Fail | Timer::Restart)
            | (Node::Customer(_), _) => panic!("unexpected timer for this node type"),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        match (self, command) {
            (Node::Worker(worker), Command::Save) => worker.begin_checkpoint(cx),
            (Node::Worker(worker), Command::UseSet) => worker.add_set_to_state(cx),
            (Node::Worker(worker), Command::Upgrade) => worker.upgrade(cx),
            (Node::Branch(branch), _) => branch.begin_snapshot(cx),
            (Node::Customer(_), _) => panic!("the customer accepts no commands"),
        }
    }

    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        match self {
            Node::Worker(worker) => worker.on_fault(fault, cx),
            Node::Customer(_) | Node::Branch(_) => panic!("only the worker has these faults"),
        }
    }

    fn accepts_command(me: NodeId, command: &Command) -> Result<(), String> {
        match (me.letter(), command) {
            ('w', _) => Ok(()),
            ('b', Command::Save) if me == bank::INITIATOR => Ok(()),
            ('b', Command::Save) => {
                Err(format!("{me} starts no snapshots; {} does", bank::INITIATOR))
            }
            ('b', Command::UseSet | Command::Upgrade) => {
                Err("only the worker accepts this command; choose `system=worker`".into())
            }
            _ => Err(format!("{me} writes no checkpoints; w1 does")),
        }
    }

    fn accepts_fault(me: NodeId, _fault: &Fault) -> Result<(), String> {
        match me.letter() {
            'w' => Ok(()),
            'b' => Err(format!("{me} has no faults of its own; `crash {me}` erases its memory")),
            _ => Err(format!("{me} runs no process; w1 does")),
        }
    }

    fn has_active_fault(&self) -> bool {
        match self {
            Node::Worker(worker) => worker.process.is_none(),
            Node::Branch(branch) => branch.volatile.is_none(),
            Node::Customer(_) => false,
        }
    }

    fn can_harm(command: &Command) -> bool {
        !matches!(command, Command::Save)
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
