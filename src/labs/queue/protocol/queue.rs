//! The queue, which keeps each message until it is acknowledged or has used up its deliveries.

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, RequestTrace, Span, StepIndex, Time, exactly, phrase};

use super::config::Ordering;
use super::message::{Command, Fault, Letter, Msg, SHOP, Timer};
use super::node::{Disk, Node};
use super::rules::reasons;
use super::variants::Flaw;

/// Maximum number of messages, including dead letters.
const CAPACITY: usize = 99;

#[derive(Clone, Debug)]
pub struct Queue {
    pub store: Store,
    /// The workers that have asked for a message, in the order in which they asked.
    pub ready: Vec<NodeId>,
    /// When each worker last asked for a message.
    asked_at: [Time; 2],
    /// The request of each message, by message number.
    traces: Vec<(u64, RequestTrace)>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Store {
    /// The messages, oldest first.
    pub entries: Vec<Entry>,
    pub dead: Vec<Letter>,
    last_number: u64,
    newest_order: u64,
    /// The step that injected a poison fault for the next order.
    pub next_poison: Option<StepIndex>,
    /// The poison orders, each with the step that injected its fault.
    poisons: Vec<(u64, StepIndex)>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Entry {
    pub letter: Letter,
    /// The message is hidden while it has a lease.
    pub lease: Option<Lease>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Lease {
    pub worker: NodeId,
    pub until: Time,
    pub duration: Span,
}

impl Store {
    pub fn poison_fault(&self, order: u64) -> Option<StepIndex> {
        self.poisons.iter().find(|(poisoned, _)| *poisoned == order).map(|(_, step)| *step)
    }

    /// Returns the index and the lease of the hidden message that reappears first.
    fn next_expiry(&self) -> Option<(usize, Lease)> {
        let leases =
            self.entries.iter().enumerate().filter_map(|(index, it)| Some((index, it.lease?)));
        leases.min_by_key(|(_, lease)| lease.until)
    }
}

impl Queue {
    pub fn start(store: Store, cx: &mut Cx<'_, Node>) -> Queue {
        let mut queue =
            Queue { store, ready: Vec::new(), asked_at: [Time::ZERO; 2], traces: Vec::new() };
        queue.dispatch(cx);
        queue
    }

    fn accept(&mut self, order: u64, cx: &mut Cx<'_, Node>) {
        let store = &mut self.store;
        if store.entries.len() + store.dead.len() >= CAPACITY {
            return fire!(cx, Ignore::Full, order);
        }

        if let Some(step) = store.next_poison.take_if(|_| order > store.newest_order) {
            store.poisons.push((order, step));
            cx.activate_dormant_fault(step);
        }
        store.newest_order = store.newest_order.max(order);
        store.last_number += 1;

        let number = store.last_number;
        let is_poison = store.poison_fault(order).is_some();
        fire!(cx, Store, order, number);
        store.entries.push(Entry {
            letter: Letter { number, order, deliveries: 0, is_poison },
            lease: None,
        });
        self.traces
            .retain(|(number, _)| store.entries.iter().any(|it| it.letter.number == *number));
        self.traces.push((number, cx.trace()));
        self.save(cx);
        cx.send(SHOP, Msg::Stored(order));
    }

    fn delete(&mut self, Letter { number, order, .. }: Letter, cx: &mut Cx<'_, Node>) {
        let first = if cx.config().has(Flaw::CumulativeAck) { 0 } else { number };
        let before = self.store.entries.len();
        self.store.entries.retain(|it| !(first..=number).contains(&it.letter.number));
        if self.store.entries.len() == before {
            return fire!(cx, Ignore::Reply, order);
        }
        fire!(cx, Delete, order);
        self.save(cx);
    }

    /// Delivers as many messages as possible, and sets the timer for the next one to reappear.
    fn dispatch(&mut self, cx: &mut Cx<'_, Node>) {
        let eligible = if cx.config().ordering == Ordering::Strict { 1 } else { CAPACITY };
        while !self.ready.is_empty()
            && let Some(entry) =
                self.store.entries.iter_mut().take(eligible).find(|it| it.lease.is_none())
        {
            let worker = self.ready.remove(0);
            let duration = cx.config().visibility;
            entry.lease = Some(Lease { worker, until: cx.now() + duration, duration });
            entry.letter.deliveries += 1;
            let letter = entry.letter;
            self.resume_request(letter, cx);
            fire!(cx, Deliver, order = letter.order, worker, count = letter.deliveries);
            self.save(cx);
            cx.send(worker, Msg::Deliver(letter));
        }

        match self.store.next_expiry() {
            Some((_, lease)) => {
                cx.set_timer(Timer::Visibility, exactly(lease.until.since(cx.now())))
            }
            None => cx.cancel_timer(Timer::Visibility),
        }
    }

    fn expire(&mut self, index: usize, lease: Lease, cx: &mut Cx<'_, Node>) {
        let letter = self.store.entries[index].letter;
        self.resume_request(letter, cx);

        // The timeout of a silent worker says nothing about the order, and that of a poison order that was given up
        // says nothing about the worker.
        let asked_at = self.asked_at[usize::from(lease.worker.number()) - 1];
        let has_moved_on = asked_at + lease.duration > lease.until + cx.config().work;
        if !has_moved_on || self.store.poison_fault(letter.order).is_none() {
            cx.time_out(lease.worker, lease.duration);
        }

        if (1..=letter.deliveries).contains(&cx.config().deliveries) {
            fire!(cx, SetAside, order = letter.order, limit = cx.config().deliveries);
            self.store.entries.remove(index);
            self.store.dead.push(letter);
            let note = phrase!("order {order} becomes a dead letter", order = letter.order);
            match self.store.poison_fault(letter.order) {
                Some(step) => cx.detect_fault(Some(step), note),
                None => cx.report_detection(note),
            }
        } else {
            fire!(cx, Reveal, order = letter.order, worker = lease.worker);
            self.store.entries[index].lease = None;

            let note = phrase!("order {order} is not acknowledged in time", order = letter.order);
            match self.store.poison_fault(letter.order) {
                Some(step) if has_moved_on => cx.detect_fault(Some(step), note),
                // The order was poison when it was delivered, and has been fixed since.
                None if has_moved_on && letter.deliveries == 0 => cx.report_detection(note),
                _ => {}
            }
        }
        self.save(cx);
    }

    fn resume_request(&self, letter: Letter, cx: &mut Cx<'_, Node>) {
        if let Some((_, trace)) = self.traces.iter().find(|(number, _)| *number == letter.number) {
            cx.resume(*trace);
        }
    }

    fn save(&self, cx: &mut Cx<'_, Node>) {
        cx.save(Disk { queue: self.store.clone(), ..Disk::default() });
    }
}

impl NodeRole<Node> for Queue {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Publish(order) => self.accept(order, cx),
            Msg::Ack(letter) => self.delete(letter, cx),
            Msg::Ready => {
                self.asked_at[usize::from(from.number()) - 1] = cx.now();
                if !self.ready.contains(&from) {
                    self.ready.push(from);
                }
            }
            _ => {}
        }

        // The timer may be due at this instant, and an older message must not lose its turn.
        while let Some((index, lease)) =
            self.store.next_expiry().filter(|(_, it)| it.until <= cx.now())
        {
            self.expire(index, lease, cx);
        }
        self.dispatch(cx);
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Cx<'_, Node>) {
        if let Some((index, lease)) = self.store.next_expiry() {
            self.expire(index, lease, cx);
        }
        self.dispatch(cx);
    }

    fn on_command(&mut self, _: Command, cx: &mut Cx<'_, Node>) {
        let store = &mut self.store;
        fire!(cx, Resend, count = store.dead.len());
        for step in store.poisons.drain(..).map(|(_, step)| step).chain(store.next_poison.take()) {
            cx.cure_dormant_fault(step);
        }

        let resent = store.dead.drain(..).map(|it| Letter { deliveries: 0, ..it });
        store.entries.extend(resent.map(|letter| Entry { letter, lease: None }));
        for entry in store.entries.iter_mut().filter(|it| it.letter.is_poison) {
            entry.letter = Letter { deliveries: 0, is_poison: false, ..entry.letter };
        }

        self.save(cx);
        self.dispatch(cx);
    }

    fn on_fault(&mut self, _: Fault, cx: &mut Cx<'_, Node>) {
        self.store.next_poison = Some(cx.unique());
        self.save(cx);
    }
}
