//! The lab's node type, which dispatches events to the four roles.

use faultline_kit::roles;
use faultline_sim::{Cx, Field, Look, NodeId, NodeView, Protocol, msg, tr};

use super::config::Config;
use super::message::{Command, Fault, Msg, QUEUE, SHOP, Timer, WAREHOUSE};
use super::queue::{Queue, Store};
use super::rules::Rule;
use super::shop::{Row, Shop};
use super::warehouse::Warehouse;
use super::worker::{Job, Worker};

#[derive(Clone, Debug)]
pub enum Node {
    Shop(Shop),
    Queue(Queue),
    Worker(Worker),
    Warehouse(Warehouse),
}

/// State that survives a crash. Each role uses only its own fields.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Disk {
    /// The order that the shop saved last, or 0.
    pub saved_order: u64,
    pub outbox: Vec<u64>,
    pub queue: Store,
    pub warehouse: Warehouse,
}

impl Protocol for Node {
    type Config = Config;
    type Msg = Msg;
    type Timer = Timer;
    type Command = Command;
    type Fault = Fault;
    type Durable = Disk;
    type Rule = Rule;

    const TIMEOUTS: &'static [&'static str] = &["timeout", "visibility"];

    fn start(disk: Disk, cx: &mut Cx<'_, Node>) -> Node {
        match cx.me() {
            SHOP => Node::Shop(Shop::start(&disk, cx)),
            QUEUE => Node::Queue(Queue::start(disk.queue, cx)),
            WAREHOUSE => Node::Warehouse(disk.warehouse),
            _ => Node::Worker(Worker::start(cx)),
        }
    }

    roles!(Shop, Queue, Worker, Warehouse);

    fn accepts_command(me: NodeId, _: &Command) -> Result<(), String> {
        match me {
            SHOP | QUEUE => Ok(()),
            _ => Err(tr!("{me} has nothing to repair; choose {SHOP} or {QUEUE}")),
        }
    }

    fn accepts_fault(me: NodeId, fault: &Fault) -> Result<(), String> {
        let target = if *fault == Fault::Poison { QUEUE } else { SHOP };
        if me == target { Ok(()) } else { Err(tr!("{me} cannot have this fault; choose {target}")) }
    }

    fn accepts_fault_now(&self, _: &Fault) -> Result<(), String> {
        match self {
            Node::Queue(queue) if queue.store.next_poison.is_some() => {
                Err(tr!("the next order is already poison; wait until it arrives").into())
            }
            _ => Ok(()),
        }
    }

    fn is_dormant(fault: &Fault) -> bool {
        *fault == Fault::Poison
    }

    fn is_latent(fault: &Fault) -> bool {
        *fault == Fault::CrashAfterWrite
    }

    fn view(&self) -> NodeView {
        let (role, look, badge, value) = match self {
            Node::Shop(it) => {
                (msg!("shop"), Look::Server, msg!("field" => "unpublished"), it.rows.len() as u64)
            }
            Node::Queue(it) => (
                msg!("queue"),
                Look::Relay,
                msg!("field" => "messages"),
                it.store.entries.len() as u64,
            ),
            Node::Worker(it) => (
                msg!("worker"),
                Look::Server,
                msg!("field" => "order"),
                it.job.map_or(0, |job| job.letter.order),
            ),
            Node::Warehouse(it) => {
                (msg!("warehouse"), Look::Store, msg!("field" => "parcels"), it.parcels)
            }
        };

        let mut fields = vec![Field::notable(badge, value)];
        if let Node::Queue(queue) = self {
            fields.push(Field::notable("dead letters", queue.store.dead.len() as u64));
            fields.push(Field::new("ready workers", queue.ready.clone()));
        }
        NodeView { role, look, badge, fields }
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set(name, value)
    }
}

impl Node {
    pub fn job(&self) -> Option<Job> {
        if let Node::Worker(worker) = self { worker.job } else { None }
    }

    pub fn rows(&self) -> &[Row] {
        if let Node::Shop(shop) = self { &shop.rows } else { &[] }
    }
}
