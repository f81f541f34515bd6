//! Anna's and Ben's reads. The customers stand at their banks' counters, so they use no network and are not nodes.

use std::collections::VecDeque;

use faultline_sim::{Outcome, Request, RequestLog, Span, Time, World};

use super::state::accounts;
use crate::protocol::config::{READ_INTERVAL, next_read_after};
use crate::protocol::message::bank_index;
use crate::protocol::node::Node;
use crate::protocol::rules::Rule;

pub const READ_DEADLINE: Span = Span::from_secs(2);
/// The customers stop reading when no node has done anything for this long.
const SILENCE_MAX: Span = Span::from_secs(600);
/// The most reads of one customer that can be within their deadline.
pub const WAITING_MAX: usize = (READ_DEADLINE.0 / READ_INTERVAL.0) as usize;

#[derive(Clone, Default)]
pub struct Customers {
    /// The ids of each customer's latest unanswered reads. They start at 1.
    pub waiting: [VecDeque<u64>; 2],
    /// Whether a customer's latest answer was an aborted transfer.
    pub was_refused: [bool; 2],
    /// Whether a customer counts as failing despite answered reads, which the timeline then leaves out.
    pub is_owed: [bool; 2],
    last_id: u64,
    last_read: Time,
}

impl Customers {
    pub fn next_read(&self, world: &World<Node>) -> Option<Time> {
        let last_step = world.last().time;
        let due = next_read_after(self.last_read.max(last_step));
        (!world.is_network_manual() && due.since(last_step) <= SILENCE_MAX).then_some(due)
    }

    pub fn read_both(&mut self, now: Time, log: &mut RequestLog) {
        self.last_read = now;
        (0..2).for_each(|customer| self.read(customer, log));
    }

    fn read(&mut self, customer: usize, log: &mut RequestLog) {
        self.last_id += 1;
        let read = Request::new(self.last_id, READ_DEADLINE).client(customer).gives_up();
        log.send(if self.is_owed[customer] { read.in_background() } else { read });
        let waiting = &mut self.waiting[customer];
        // A read may still be answered at the very instant of its deadline.
        if waiting.len() > WAITING_MAX {
            waiting.pop_front();
        }
        waiting.push_back(self.last_id);
    }

    /// Records the reads that a bank has answered in the last step.
    pub fn record(&mut self, world: &World<Node>, log: &mut RequestLog) {
        let Some(bank) = world.last().node.map(bank_index) else { return };
        for rule in world.fired() {
            let is_read = matches!(rule, Rule::AnswerRead | Rule::HoldRead);
            if is_read && world.is_network_manual() && self.waiting[bank].is_empty() {
                self.read(bank, log);
            }
            let unlocks = matches!(rule, Rule::ApplyDecision | Rule::Guess | Rule::DecideAlone);
            if (is_read || unlocks) && !accounts(world)[bank].is_locked() {
                self.was_refused[bank] &= self.waiting[bank].is_empty();
                self.waiting[bank].drain(..).for_each(|id| log.answer(id, Outcome::Correct));
            }
        }
    }
}
