//! The queue of pending events, earliest first.

use std::cmp::Ordering;
use std::collections::VecDeque;

use crate::time::Time;
use crate::view::{Condition, DeliveryOutcome};

use super::agenda::Agenda;
use super::core::{Core, PendingTimer, Slot};
use super::flights::Flight;

/// A scheduled event. Simultaneous events happen in the order of their sequence numbers.
#[derive(Clone, Copy, Debug)]
pub struct Event {
    pub time: Time,
    pub seq: u64,
    pub kind: EventKind,
}

#[derive(Clone, Copy, Debug)]
pub enum EventKind {
    /// The node in this slot starts.
    Start(u16),
    /// A timer of the node in this slot expires. The event's sequence number identifies the timer.
    Timer(u16),
    /// The message at this index arrives.
    Deliver(u32),
}

#[derive(Clone, Debug, Default)]
pub struct Queue {
    agenda: Agenda,
    /// The events that are waiting for busy nodes. There is one backlog for each combination of node and due time.
    /// Usually there are only a few backlogs.
    backlogs: Vec<Backlog>,
    next_seq: u64,
}

/// The events that arrived while a node was busy. All are due when the node becomes free.
///
/// A slow node is busy again after each event, so the whole backlog is postponed at once. If the events were in the
/// main queue, each would have to be removed and reinserted. To keep postponing cheap, the messages in a backlog keep
/// an outdated [`Flight::arrives_at`]: see [`Core::arrival_time`].
#[derive(Clone, Debug)]
struct Backlog {
    slot: usize,
    due_at: Time,
    /// The waiting events. There is always at least one.
    events: BacklogEvents,
}

/// Events, sorted by sequence number.
type BacklogEvents = VecDeque<(u64, EventKind)>;

impl Queue {
    /// Schedules an event and returns its sequence number. Numbers are never reused.
    pub fn push(&mut self, time: Time, kind: EventKind) -> u64 {
        let seq = self.allocate_seq();
        self.agenda.push(Event { time, seq, kind });
        seq
    }

    /// Allocates a sequence number for an event that will be scheduled later.
    pub(crate) fn allocate_seq(&mut self) -> u64 {
        let seq = self.next_seq;
        self.next_seq += 1;
        seq
    }

    /// Schedules an event that already has a sequence number.
    #[inline(always)]
    pub(crate) fn push_with_seq(&mut self, event: Event) {
        self.agenda.push(event);
    }

    #[inline(always)]
    pub fn peek(&self) -> Option<Event> {
        let scheduled = self.agenda.peek();
        if self.backlogs.is_empty() {
            return scheduled;
        }
        scheduled.into_iter().chain(self.backlogs.iter().map(Backlog::first)).min()
    }

    #[inline(always)]
    pub fn pop(&mut self) -> Option<Event> {
        if self.backlogs.is_empty() {
            return self.agenda.pop();
        }

        let first = self.peek()?;
        match self.backlogs.iter().position(|backlog| backlog.first() == first) {
            None => drop(self.agenda.pop()),
            Some(index) => {
                let backlog = &mut self.backlogs[index];
                backlog.events.pop_front();
                if backlog.events.is_empty() {
                    self.backlogs.swap_remove(index);
                }
            }
        }
        Some(first)
    }

    /// Pops the earliest event. If that event is in a backlog, keeps popping the backlog's events for as long as they
    /// precede every event outside the backlog.
    fn pop_backlog_prefix(&mut self) -> BacklogEvents {
        let Some(first) = self.peek() else { return BacklogEvents::new() };
        let Some(index) = self.backlogs.iter().position(|backlog| backlog.first() == first) else {
            self.agenda.pop();
            return BacklogEvents::from([(first.seq, first.kind)]);
        };

        let Backlog { slot, due_at: at, mut events } = self.backlogs.swap_remove(index);
        if let Some(other) = self.peek().filter(|other| other.time == at) {
            // Always pop at least the first event, so that the queue advances.
            let count = events.partition_point(|(seq, _)| *seq < other.seq).max(1);
            let rest = if count <= events.len() / 2 {
                let front = events.drain(..count).collect();
                std::mem::replace(&mut events, front)
            } else {
                events.split_off(count)
            };
            self.postpone(slot, at, rest);
        }
        events
    }

    /// Postpones events until a busy node is free. `events` must be sorted by sequence number.
    fn postpone(&mut self, slot: usize, until: Time, mut events: BacklogEvents) {
        if events.is_empty() {
            return;
        }

        let is_same = |backlog: &&mut Backlog| backlog.slot == slot && backlog.due_at == until;
        let Some(backlog) = self.backlogs.iter_mut().find(is_same) else {
            return self.backlogs.push(Backlog { slot, due_at: until, events });
        };

        // Insert the shorter list into the longer one.
        if events.len() > backlog.events.len() {
            std::mem::swap(&mut events, &mut backlog.events);
        }
        for (seq, kind) in events {
            let index = backlog.events.partition_point(|(other, _)| *other < seq);
            backlog.events.insert(index, (seq, kind));
        }
    }
}

/// Returns the index of the event with this sequence number.
fn find_by_seq(events: &BacklogEvents, seq: u64) -> Option<usize> {
    events.binary_search_by_key(&seq, |(seq, _)| *seq).ok()
}

impl Backlog {
    fn first(&self) -> Event {
        let &(seq, kind) = self.events.front().expect("a backlog is never empty");
        Event { time: self.due_at, seq, kind }
    }
}

impl PartialEq for Event {
    fn eq(&self, other: &Event) -> bool {
        self.cmp(other) == Ordering::Equal
    }
}

impl Eq for Event {}

impl PartialOrd for Event {
    fn partial_cmp(&self, other: &Event) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Event {
    fn cmp(&self, other: &Event) -> Ordering {
        (self.time, self.seq).cmp(&(other.time, other.seq))
    }
}

/// The status of an event at the front of the queue.
enum EventStatus {
    /// The event was cancelled or replaced.
    Outdated,
    /// The event's timer was reset, and now expires later.
    Rescheduled(Event),
    /// The event is due at the node in this slot.
    Due(usize),
}

impl Core {
    /// Drops outdated events from the front of the queue and postpones events whose node is busy, so that the event at
    /// the front is always the next event to happen.
    pub(crate) fn refresh_queue(&mut self) {
        while let Some(event) = self.queue.peek() {
            match self.event_status(event.seq, event.kind) {
                EventStatus::Outdated => drop(self.queue.pop()),
                EventStatus::Rescheduled(later) => {
                    self.queue.pop();
                    self.queue.push_with_seq(later);
                }
                EventStatus::Due(slot) => {
                    let Slot { busy_until, condition, .. } = self.slots[slot];
                    if busy_until <= event.time || condition != Condition::Up {
                        return;
                    }
                    self.postpone(slot, busy_until);
                }
            }
        }
    }

    #[inline(always)]
    fn event_status(&mut self, seq: u64, kind: EventKind) -> EventStatus {
        match kind {
            EventKind::Start(slot) => {
                let slot = usize::from(slot);
                let starts =
                    !self.slots[slot].started && self.slots[slot].condition == Condition::Up;
                if starts { EventStatus::Due(slot) } else { EventStatus::Outdated }
            }
            EventKind::Timer(slot) => {
                let timers = &mut self.slots[usize::from(slot)].timers;
                match timers.iter_mut().find(|pending| pending.queued_event.1 == seq) {
                    Some(pending) if pending.seq == seq => EventStatus::Due(usize::from(slot)),
                    Some(pending) => {
                        let PendingTimer { due, seq, .. } = *pending;
                        pending.queued_event = (due, seq);
                        EventStatus::Rescheduled(Event { time: due, seq, kind })
                    }
                    None => EventStatus::Outdated,
                }
            }
            EventKind::Deliver(index) => match self.flights.get(index) {
                Some(flight) if flight.seq == seq && flight.fate != DeliveryOutcome::Waiting => {
                    EventStatus::Due(usize::from(flight.to_slot))
                }
                Some(_) | None => EventStatus::Outdated,
            },
        }
    }

    /// Postpones the first event and the backlog behind it, because their node is busy until `until`.
    fn postpone(&mut self, slot: usize, until: Time) {
        let mut events = self.queue.pop_backlog_prefix();
        // Iterate over the node's few timers and look up each timer's event. Iterating over the events could be slow,
        // because a backlog can grow without limit.
        for pending in &mut self.slots[slot].timers {
            let Some(index) = find_by_seq(&events, pending.queued_event.1) else { continue };
            if pending.queued_event.1 == pending.seq {
                pending.due = until;
            } else if let Some((_, kind)) = events.remove(index) {
                // The timer was reset while its event was waiting.
                self.queue.push_with_seq(Event { time: pending.due, seq: pending.seq, kind });
            }
            pending.queued_event = (pending.due, pending.seq);
        }

        self.queue.postpone(slot, until, events);
    }

    /// Returns a message's arrival time, including any time that the message waits for a busy receiver.
    pub fn arrival_time(&self, flight: &Flight) -> Time {
        let holds = |backlog: &&Backlog| {
            backlog.slot == usize::from(flight.to_slot)
                && find_by_seq(&backlog.events, flight.seq).is_some()
        };
        self.queue.backlogs.iter().find(holds).map_or(flight.arrives_at, |backlog| backlog.due_at)
    }

    /// Brings a message's [`Flight::arrives_at`] up to date.
    pub(crate) fn update_arrival(&mut self, index: u32) {
        let arrival = self.flights.get(index).map(|flight| self.arrival_time(flight));
        if let (Some(flight), Some(arrival)) = (self.flights.get_mut(index), arrival) {
            flight.arrives_at = arrival;
        }
    }
}
