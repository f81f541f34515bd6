//! The [manual network](crate::manual): takes events out of the queue, and puts them back.

use std::rc::Rc;

use super::core::{Core, PendingTimer};
use super::flights::Flight;
use super::nodes::Nodes;
use super::queue::EventKind;
use crate::manual::{Waiting, WaitingTimer};
use crate::time::Time;
use crate::view::{Condition, DeliveryOutcome};

/// The sequence number of a message or timer that waits. No event has it, so its event in the queue is outdated.
const UNSCHEDULED: u64 = u64::MAX;

/// Maximum number of messages and timers that pass without waiting after one input. They take no time, so without a
/// limit, two nodes that keep answering each other would stop the clock.
const PASSES_MAX: u32 = 1_000;

impl Flight {
    /// Returns whether the message waits in the [manual network](crate::manual).
    pub fn is_waiting(&self) -> bool {
        self.seq == UNSCHEDULED
    }
}

impl PendingTimer {
    fn is_waiting(&self) -> bool {
        self.queued_event.1 == UNSCHEDULED
    }
}

impl Core {
    /// Advances the clock to `time`, unless it is already later.
    #[inline(always)]
    pub fn advance_clock(&mut self, time: Time) {
        if self.is_manual && time > self.now {
            self.keep_remaining_times(time);
        }
        self.now = self.now.max(time);
    }

    /// Postpones everything that waits, so that it has as much time left at `time` as it has now.
    #[cold]
    fn keep_remaining_times(&mut self, time: Time) {
        let elapsed = time.since(self.now);
        for index in 0..self.flights.slab_len() {
            if let Some(flight) = self.flights.get_mut(index).filter(|it| it.is_waiting()) {
                flight.arrives_at = flight.arrives_at + elapsed;
            }
        }

        let timers = self.slots.iter_mut().flat_map(|slot| &mut slot.timers);
        for timer in timers.filter(|it| it.is_waiting()) {
            timer.set_at = timer.set_at + elapsed;
            timer.due = timer.due + elapsed;
        }
    }

    /// Switches to the kind of network that the configuration selects.
    pub(crate) fn switch_network(&mut self, nodes: &dyn Nodes) {
        let was_manual = std::mem::replace(&mut self.is_manual, nodes.is_network_manual());
        if was_manual == self.is_manual {
            return;
        }

        let mut flights: Vec<_> = self.flights.iter().map(|(index, it)| (it.id.0, index)).collect();
        flights.sort_unstable();
        for (_, index) in flights {
            self.update_arrival(index);
            match self.flights.get(index).filter(|it| it.is_waiting()) {
                Some(flight) => self.reschedule(index, flight.arrives_at, None),
                None if self.is_manual => self.intercept_message(nodes, index),
                None => {}
            }
        }

        for slot in 0..self.slots.len() {
            for index in 0..self.slots[slot].timers.len() {
                let timer = self.slots[slot].timers[index];
                if timer.is_waiting() {
                    self.schedule_timer(slot, index, timer.due);
                } else if self.is_manual {
                    self.intercept_timer(nodes, slot, index);
                }
            }
        }
    }

    /// Makes the messages and timers that the last step scheduled wait, or else happen at once.
    #[cold]
    pub(crate) fn intercept_new_events(&mut self, nodes: &dyn Nodes) {
        for index in self.last_step.sent.clone() {
            self.intercept_message(nodes, index);
        }

        for slot in 0..self.slots.len() {
            for index in 0..self.slots[slot].timers.len() {
                // Resuming a node or skewing its clock schedules its older timers again.
                let is_new = self.slots[slot].timers[index].parent == self.last_step.index;
                if is_new || nodes.timer_waits(slot, index) {
                    self.intercept_timer(nodes, slot, index);
                }
            }
        }
    }

    fn intercept_message(&mut self, nodes: &dyn Nodes, index: u32) {
        let Some(&Flight { fate, sent_at, .. }) = self.flights.get(index) else { return };
        let waits = match fate {
            // It has already arrived at a paused node.
            DeliveryOutcome::Waiting => return,
            DeliveryOutcome::Travelling | DeliveryOutcome::Corrupted => {
                nodes.message_waits(index) || !self.may_pass()
            }
            _ => false,
        };

        match self.flights.get_mut(index) {
            Some(flight) if waits => flight.seq = UNSCHEDULED,
            _ => self.reschedule(index, sent_at, None),
        }
    }

    fn intercept_timer(&mut self, nodes: &dyn Nodes, slot: usize, index: usize) {
        let seq = self.slots[slot].timers[index].seq;
        if self.slots[slot].held_events.iter().any(|(_, held)| *held == seq) {
            return;
        }
        if nodes.timer_waits(slot, index) || !self.may_pass() {
            self.slots[slot].timers[index].queued_event = (Time(u64::MAX), UNSCHEDULED);
        } else {
            self.schedule_timer(slot, index, self.now);
        }
    }

    fn may_pass(&mut self) -> bool {
        self.passes_since_input += 1;
        self.passes_since_input <= PASSES_MAX
    }

    fn schedule_timer(&mut self, slot: usize, index: usize, due: Time) {
        let seq = self.queue.push(due, EventKind::Timer(slot as u16));
        let timer = &mut self.slots[slot].timers[index];
        timer.due = due;
        timer.seq = seq;
        timer.queued_event = (due, seq);
    }

    /// Returns what waits, or `None` if the network is automatic.
    pub fn waiting(&self, nodes: &dyn Nodes) -> Option<Rc<Waiting>> {
        if !self.is_manual {
            return None;
        }

        let flights = self.flights.iter().filter(|(_, flight)| flight.is_waiting());
        let mut messages: Vec<u64> = flights.map(|(_, flight)| flight.id.0).collect();
        messages.sort_unstable();

        let mut timers = Vec::new();
        for (slot, node) in self.slots.iter().enumerate() {
            for (index, timer) in node.timers.iter().enumerate() {
                if timer.is_waiting() && node.condition == Condition::Up {
                    let name = nodes.timer_name(slot, index).to_string();
                    let label = nodes.timer_label(slot, index);
                    timers.push(WaitingTimer { node: node.id, name, label });
                }
            }
        }

        Some(Rc::new(Waiting { messages, timers }))
    }
}
