//! The customer, who receives the worker's results.

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId};

use super::message::Msg;
use super::node::{Durable, Node};
use super::rules::reasons;
use super::variants::Flaw;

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

impl NodeRole<Node> for Customer {
    fn on_message(&mut self, _: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Result(piece) => self.on_result(piece, cx),
            _ => panic!("unexpected message {msg} at {}", cx.me()),
        }
    }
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
