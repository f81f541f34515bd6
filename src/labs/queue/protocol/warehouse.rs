//! The warehouse, which sends parcels and remembers their orders.

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, SharedVec};

use super::message::Msg;
use super::node::{Disk, Node};
use super::rules::reasons;
use super::variants::Flaw;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Warehouse {
    pub parcels: u64,
    /// The keys by which duplicates are recognized, sorted.
    done: SharedVec<u64>,
}

impl NodeRole<Node> for Warehouse {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        let (Msg::Ship(letter) | Msg::Check(letter)) = msg else { return };
        let order = letter.order;
        let is_check = msg == Msg::Check(letter);
        let key = if cx.config().has(Flaw::WrongKey) { letter.number } else { order };
        let index = self.done.partition_point(|done| *done < key);
        let is_known = self.done.get(index) == Some(&key);
        if is_known && (is_check || cx.config().dedupe && !cx.config().checks_separately()) {
            fire!(cx, Deduplicate, order);
            return cx.send(from, Msg::Shipped(letter));
        }

        if is_check {
            cx.send(from, Msg::Unknown(letter));
            if cx.config().has(Flaw::ChecksThenShips) {
                return;
            }
        } else {
            fire!(cx, Ship, order, from);
            self.parcels += 1;
            cx.send(from, Msg::Shipped(letter));
        }

        if !is_known {
            self.done.insert(index, key);
        }
        cx.save(Disk { warehouse: self.clone(), ..Disk::default() });
    }
}
