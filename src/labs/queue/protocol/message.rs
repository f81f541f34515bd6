//! The nodes' ids, messages, timers, commands and faults.

use std::fmt;

use faultline_kit::{Message, Syntax};
use faultline_sim::NodeId;

pub const SHOP: NodeId = NodeId::new('s', 1);
pub const QUEUE: NodeId = NodeId::new('q', 1);
pub const WORKERS: [NodeId; 2] = [NodeId::new('w', 1), NodeId::new('w', 2)];
pub const WAREHOUSE: NodeId = NodeId::new('d', 1);

/// A queued message. An order that is published twice has two, with different numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Letter {
    pub number: u64,
    pub order: u64,
    pub deliveries: u64,
    pub is_poison: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Message)]
pub enum Msg {
    Publish(u64),
    Stored(u64),
    Ready,
    Deliver(Letter),
    Check(Letter),
    Unknown(Letter),
    Ship(Letter),
    Shipped(Letter),
    Ack(Letter),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    Order,
    Publish,
    Visibility,
    Ready,
    Packing,
    Timeout,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Command {
    /// At the queue, fix all poison orders and resend the dead letters. At the shop, cancel the planned crash.
    Mend,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Fault {
    /// Make the next new order in the queue impossible to pack.
    Poison,
    /// Crash as soon as the next order has been either saved or published.
    CrashAfterWrite,
}

impl Msg {
    /// Returns the order that this message moves towards the warehouse.
    pub fn carried_order(&self) -> Option<u64> {
        match self {
            Msg::Publish(order) => Some(*order),
            Msg::Deliver(letter) | Msg::Ship(letter) => Some(letter.order),
            Msg::Stored(_)
            | Msg::Ready
            | Msg::Check(_)
            | Msg::Unknown(_)
            | Msg::Shipped(_)
            | Msg::Ack(_) => None,
        }
    }
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Msg::Publish(order) | Msg::Stored(order) => write!(f, "order {order}"),
            Msg::Ready => f.write_str("idle"),
            Msg::Deliver(it)
            | Msg::Check(it)
            | Msg::Unknown(it)
            | Msg::Ship(it)
            | Msg::Shipped(it)
            | Msg::Ack(it) => write!(f, "order {}, message {}", it.order, it.number),
        }
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Timer::Order => "order",
            Timer::Publish => "publish",
            Timer::Visibility => "visibility",
            Timer::Ready => "ready",
            Timer::Packing => "packing",
            Timer::Timeout => "timeout",
        })
    }
}
