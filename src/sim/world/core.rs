//! The protocol-independent part of a world: the queue, the clocks, the links and the faults.
//!
//! This code is not generic, so it is compiled once for all labs. It delegates everything that needs the protocol's
//! types to [`Nodes`].

use std::fmt::Display;
use std::hash::{Hash, Hasher};
use std::ops::Range;
use std::rc::Rc;

use crate::faults::{FOREVER, Ledger, RunPoint};
use crate::id::{FaultId, NodeId, StepIndex};
use crate::network::LinkSettings;
use crate::protocol::Roster;
use crate::rng::{Purpose, Rng};
use crate::time::{Span, Time};
use crate::trace::{Cause, Digest, Held, Loss, Step, TimerSet};
use crate::view::{Condition, DeliveryOutcome, NodeView};

use super::changes::diff_views;
use super::flights::{Flight, Flights};
use super::lab_faults::LabFault;
use super::nodes::{HandlerCall, Nodes};
use super::queue::{Event, EventKind, Queue};
use super::tracing::NO_ORIGIN;
use super::{LastStep, StepKind};

pub struct Core {
    pub seed: u64,
    pub now: Time,
    pub next_step: StepIndex,
    pub next_msg_id: u64,
    pub roster: Rc<Roster>,
    pub slots: Vec<Slot>,
    pub links: Vec<Link>,
    pub default_link: LinkSettings,
    /// The links that have their own settings, sorted by link index.
    pub link_overrides: Vec<LinkOverride>,
    pub flights: Flights,
    pub queue: Queue,
    pub ledger: Ledger,
    pub digest: Digest,
    /// The origin of the request that the current step works for.
    pub origin: Time,
    /// The faults that have obstructed that request in the current step, each with the delay that it caused.
    pub obstructions: Vec<(FaultId, Span)>,
    /// A summary of the last step. Its buffers are reused.
    pub last_step: LastStep,
    /// The record of the current step, if it is being recorded.
    pub record: Option<Box<Step>>,
    /// Whether the record is only an outline, which has no text. See `World::step_outline`.
    pub is_outline: bool,
    /// Each node's view after its last step, if that step was recorded. It is reused as the "before" view when the
    /// changes made by the node's next step are computed.
    cached_views: Vec<Option<NodeView>>,
}

/// The world's bookkeeping for one node: everything except its protocol state and its disk.
#[derive(Clone)]
pub struct Slot {
    pub id: NodeId,
    /// Whether the node has ever started.
    pub started: bool,
    pub condition: Condition,
    /// The pending timers. `Nodes` stores their kinds at the same indices.
    pub timers: Vec<PendingTimer>,
    pub clock: Clock,
    pub random_draws: u64,
    pub processing_delay: Span,
    pub disk_delay: Span,
    /// When a slow node finishes its current event. Further events wait until then.
    pub busy_until: Time,
    /// The events that arrived while the node was paused, in order, with their sequence numbers.
    pub held_events: Vec<(EventKind, u64)>,
    pub suspects: Vec<NodeId>,
    /// The crash or pause that currently stops the node, if any.
    pub down_fault: Option<FaultId>,
    pub slow_fault: Option<FaultId>,
    pub slow_disk_fault: Option<FaultId>,
    pub skew_fault: Option<FaultId>,
    pub wipe_fault: Option<FaultId>,
    /// The lab-specific faults, which last until the node no longer has an [active fault](Nodes::has_active_fault). A
    /// crash is listed here too if the machine has restarted but its software is still down.
    pub lab_faults: Vec<LabFault>,
    /// The faults that have no effect until a trigger condition occurs, each with the step that injected it. They stay
    /// listed after they have been triggered.
    pub dormant_faults: Vec<(StepIndex, FaultId)>,
    /// The node's most recently ended fault and its end time. It explains suspicions that are raised shortly
    /// afterwards.
    pub ended_fault: Option<(FaultId, Time)>,
}

/// A pending timer.
#[derive(Clone, Copy, Debug)]
pub struct PendingTimer {
    pub range: (Span, Span),
    pub set_at: Time,
    pub due: Time,
    pub seq: u64,
    /// The time and sequence number of the timer's queue event. When a timer is postponed, its event stays in the
    /// queue, and is rescheduled only when it reaches the front. A timeout that every heartbeat resets thus costs one
    /// event instead of hundreds.
    pub queued_event: (Time, u64),
    /// The step that set the timer.
    pub parent: StepIndex,
    /// The origin of the request that this step worked for.
    pub origin: Time,
}

/// A node's clock: it showed `local` at the world time `global`, and has run with a skew of `ppm` since then.
#[derive(Clone, Copy, Debug, Default)]
pub struct Clock {
    pub ppm: i32,
    pub local: Time,
    pub global: Time,
}

/// A directed link between two nodes.
#[derive(Clone, Copy, Debug, Default)]
pub struct Link {
    /// Number of messages sent so far, which is the position in the link's random stream.
    pub messages_sent: u64,
    pub cut_fault: Option<FaultId>,
    pub has_override: bool,
    /// When a message was last delivered.
    pub last_delivery: Time,
    /// The latest loss since the last delivery: its step, and the fault responsible, if any.
    pub last_loss: Option<(StepIndex, Option<FaultId>)>,
    /// The latest fault that lost or delayed a message on this link, and the time at which that message's flight ends.
    pub last_disturbance: Option<(FaultId, Time)>,
}

#[derive(Clone, Debug)]
pub struct LinkOverride {
    /// The link's index in `Core::links`.
    pub link: usize,
    pub settings: LinkSettings,
    pub fault: FaultId,
}

impl Clock {
    pub fn local_time(&self, now: Time) -> Time {
        let elapsed = now.since(self.global);
        if self.ppm == 0 {
            return self.local + elapsed;
        }
        let rate = (1_000_000 + i64::from(self.ppm)) as u128;
        self.local + Span((u128::from(elapsed.0) * rate / 1_000_000) as u64)
    }

    /// Converts a duration on this clock to world time, rounding up.
    pub fn global_span(&self, local: Span) -> Span {
        if self.ppm == 0 {
            return local;
        }
        let rate = (1_000_000 + i64::from(self.ppm)) as u128;
        let global = (u128::from(local.0) * 1_000_000).div_ceil(rate);
        Span(u64::try_from(global).unwrap_or(u64::MAX))
    }
}

impl Core {
    /// Creates the initial state, in which every node is scheduled to start at time zero, in roster order.
    pub fn new(seed: u64, roster: Roster, default_link: LinkSettings) -> Core {
        let slots: Vec<Slot> = roster.ids().iter().map(|&id| Slot::new(id)).collect();
        let count = slots.len();
        let mut queue = Queue::default();
        for slot in 0..count {
            queue.push(Time::ZERO, EventKind::Start(slot as u16));
        }
        Core {
            seed,
            now: Time::ZERO,
            next_step: 0,
            next_msg_id: 1,
            roster: Rc::new(roster),
            slots,
            links: vec![Link::default(); count * count],
            default_link,
            link_overrides: Vec::new(),
            flights: Flights::default(),
            queue,
            ledger: Ledger::default(),
            digest: Digest::default(),
            origin: NO_ORIGIN,
            obstructions: Vec::new(),
            last_step: LastStep::default(),
            record: None,
            is_outline: false,
            cached_views: Vec::new(),
        }
    }

    pub fn condition(&self, id: NodeId) -> Option<Condition> {
        Some(self.slots[self.roster.slot(id)?].condition)
    }

    pub fn can_reach(&self, from: NodeId, to: NodeId) -> bool {
        let up = |id| self.condition(id) == Some(Condition::Up);
        up(from) && up(to) && !self.is_cut(from, to)
    }

    pub fn responds_without_delay(&self, slot: usize) -> bool {
        let slot = &self.slots[slot];
        slot.condition == Condition::Up
            && slot.processing_delay == Span::ZERO
            && slot.busy_until <= self.now
    }

    pub fn has_only_crash_faults(&self) -> bool {
        let healthy = |link: &Link| link.cut_fault.is_none() && !link.has_override;
        let is_healthy_or_crashed = |slot: &Slot| {
            slot.condition == Condition::Down
                || (slot.condition == Condition::Up
                    && (slot.processing_delay, slot.disk_delay) == (Span::ZERO, Span::ZERO)
                    && slot.clock.ppm == 0
                    && slot.busy_until <= self.now)
        };
        self.links.iter().all(healthy) && self.slots.iter().all(is_healthy_or_crashed)
    }

    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        let (Some(from), Some(to)) = (self.roster.slot(from), self.roster.slot(to)) else {
            return false;
        };
        self.links[self.link_index(from, to)].cut_fault.is_some()
    }

    pub fn wait_until(&mut self, time: Time) {
        assert!(
            self.queue.peek().map(|event| event.time).is_none_or(|next| time <= next),
            "an event is due before {time}"
        );
        self.now = self.now.max(time);
    }

    /// Processes the earliest event. Returns false if the queue is empty.
    pub fn step(&mut self, nodes: &mut dyn Nodes, recording: bool) -> bool {
        let Some(event) = self.queue.pop() else {
            return false;
        };
        self.now = self.now.max(event.time);
        match event.kind {
            EventKind::Start(slot) => self.start_node(nodes, usize::from(slot), recording),
            EventKind::Timer(slot) => {
                self.handle_timer(nodes, usize::from(slot), event.seq, recording)
            }
            EventKind::Deliver(index) => self.handle_arrival(nodes, index, event.time, recording),
        }
        self.refresh_queue();
        true
    }

    /// Begins a step. The step is recorded if `cause` is given.
    pub fn begin_step(
        &mut self,
        nodes: &mut dyn Nodes,
        slot: Option<usize>,
        kind: StepKind,
        parent: Option<StepIndex>,
        cause: Option<Cause>,
    ) {
        let node = slot.map(|slot| self.slots[slot].id);
        nodes.begin_step();
        let last = &mut self.last_step;
        last.index = self.next_step;
        last.time = self.now;
        last.node = node;
        last.happening = kind;
        last.sent.clear();
        self.origin = NO_ORIGIN;
        self.obstructions.clear();
        // Fault stages can change before the run starts. The first step does not clear these changes, so that it can
        // report them.
        if self.next_step > 0 {
            self.ledger.begin_step();
        }
        self.next_step += 1;
        self.digest.write_u64(self.now.0);
        self.digest.write_u8(slot.map_or(u8::MAX, |slot| slot as u8));
        self.record = cause.map(|cause| {
            Box::new(Step {
                index: self.last_step.index,
                time: self.now,
                node,
                cause,
                parent,
                blames: None,
                fired: Vec::new(),
                sent: Vec::new(),
                changes: Vec::new(),
                timers: Vec::new(),
                picks: Vec::new(),
                saved: false,
                faults: Vec::new(),
                violation: None,
            })
        });
    }

    /// Returns the record of the current step, unless it is unrecorded or only an outline.
    #[inline(always)]
    pub fn full_record(&mut self) -> Option<&mut Step> {
        self.record.as_deref_mut().filter(|_| !self.is_outline)
    }

    pub fn last_step_position(&self) -> RunPoint {
        RunPoint {
            time: self.last_step.time,
            step: self.last_step.index,
            node: self.last_step.node,
        }
    }

    fn start_node(&mut self, nodes: &mut dyn Nodes, slot: usize, recording: bool) {
        self.begin_step(
            nodes,
            Some(slot),
            StepKind::Start,
            None,
            recording.then_some(Cause::Start),
        );
        self.call_handler(nodes, slot, HandlerCall::Start);
    }

    fn handle_timer(&mut self, nodes: &mut dyn Nodes, slot: usize, seq: u64, recording: bool) {
        let timers = &mut self.slots[slot].timers;
        let index = timers.iter().position(|pending| pending.seq == seq);
        let index = index.expect("outdated events are taken out of the queue");
        let parent = Some(timers[index].parent);
        let name = recording.then(|| match self.is_outline {
            true => String::new(),
            false => nodes.timer_name(slot, index).to_string(),
        });
        if self.slots[slot].condition == Condition::Paused {
            let cause = name.map(|name| Cause::Held(Held::Timer(name)));
            self.begin_step(nodes, Some(slot), StepKind::Held, parent, cause);
            let timer = nodes.timer_name(slot, index);
            let event = (EventKind::Timer(slot as u16), seq);
            return self.hold_event(slot, event, &|| format!("its {timer} timer waits"));
        }
        self.begin_step(nodes, Some(slot), StepKind::Timer, parent, name.map(Cause::Timer));
        if let Some(fault) = self.slots[slot].skew_fault {
            let timer = nodes.timer_name(slot, index);
            let note = || format!("its {timer} timer ran on a skewed clock");
            self.ledger.record_activation(fault, self.last_step_position(), &note);
        }
        self.fire_timer(nodes, slot, index);
    }

    /// Fires the node's timer at this index.
    pub fn fire_timer(&mut self, nodes: &mut dyn Nodes, slot: usize, index: usize) {
        self.origin = self.slots[slot].timers.swap_remove(index).origin;
        self.call_handler(nodes, slot, HandlerCall::Timer(index));
    }

    /// Handles the end of a message's flight: it is delivered, held or lost.
    fn handle_arrival(&mut self, nodes: &mut dyn Nodes, index: u32, time: Time, recording: bool) {
        let flight =
            self.flights.get_mut(index).expect("outdated events are taken out of the queue");
        let waited = time.since(std::mem::replace(&mut flight.arrives_at, time));
        let envelope = match (recording, self.is_outline) {
            (false, _) => None,
            (true, false) => self.flights.take_envelope(index, nodes),
            (true, true) => self.flights.blank_envelope(index, nodes),
        };
        let flight = self.flights.get(index).expect("the message is in flight");
        let ((from, to), parent) = (flight.slots(), Some(flight.parent));
        let Flight { id, fault, from: sender, origin, .. } = *flight;
        let link = self.link_index(from, to);
        let receiver = &self.slots[to];
        let loss = Loss::of(flight.fate).map(|loss| (loss, fault)).or_else(|| {
            if let Some(cut) = self.links[link].cut_fault {
                Some((Loss::Cut, Some(cut)))
            } else if receiver.condition == Condition::Down {
                Some((Loss::Down, receiver.down_fault))
            } else {
                None
            }
        });
        if let Some((why, fault)) = loss {
            let flight = self.flights.take(index);
            nodes.forget_message(index);
            let cause = envelope.map(|message| Cause::Undelivered { message, why });
            self.begin_step(nodes, Some(to), StepKind::Undelivered, parent, cause);
            self.origin = origin;
            self.record_loss(&flight, why, fault, link);
            return self.end_tampering(&flight);
        }
        if receiver.condition == Condition::Paused {
            let cause = envelope.map(|message| Cause::Held(Held::Message(message)));
            self.begin_step(nodes, Some(to), StepKind::Held, parent, cause);
            self.origin = origin;
            self.flights.get_mut(index).expect("the message is in flight").fate =
                DeliveryOutcome::Waiting;
            return self.hold_event(to, (EventKind::Deliver(index), 0), &|| format!("{id} waits"));
        }
        let flight = self.flights.take(index);
        let kind = StepKind::Deliver { from: sender, msg: id };
        self.begin_step(nodes, Some(to), kind, parent, envelope.map(Cause::Deliver));
        self.digest.write_u64(id.0);
        self.origin = origin;
        if waited > Span::ZERO
            && let Some(slow) = self.slots[to].slow_fault.or(self.slots[to].slow_disk_fault)
        {
            self.obstruct_and_blame(slow, waited);
        }
        let link = &mut self.links[link];
        link.last_delivery = self.now;
        link.last_loss = None;
        if let Some(fault) = fault {
            if flight.copy_of.is_some() {
                self.ledger.record_delay(fault, FOREVER);
            }
            let moment = self.last_step_position();
            self.ledger.record_activation(fault, moment, &|| {
                let what =
                    if flight.copy_of.is_some() { "a second time" } else { "at another time" };
                format!("{id} from {sender} arrived {what}")
            });
        }
        self.end_tampering(&flight);
        self.call_handler(nodes, to, HandlerCall::Message { from: sender, index });
    }

    /// Called when a message's flight is over. Ends the fault that affected the message, if the fault targeted only
    /// that message.
    #[inline(always)]
    pub fn end_tampering(&mut self, flight: &Flight) {
        if let (Some(fault), true) = (flight.fault, flight.fault_ends_with_message) {
            self.ledger.end_fault(fault, self.last_step_position());
        }
    }

    fn record_loss(&mut self, flight: &Flight, why: Loss, fault: Option<FaultId>, link: usize) {
        self.digest.write_u64(flight.id.0);
        why.hash(&mut self.digest);
        let moment = self.last_step_position();
        self.links[link].last_loss = Some((moment.step, fault));
        let Some(fault) = fault else { return };
        self.links[link].last_disturbance = Some((fault, self.now));
        self.obstruct(fault, FOREVER);
        self.blame_step_on_fault(fault);
        let Flight { id, from, to, .. } = *flight;
        self.ledger.record_activation(fault, moment, &|| match why {
            Loss::Lost | Loss::Dropped | Loss::Overflow => {
                format!("{id} from {from} to {to} was lost")
            }
            Loss::Cut => format!("{id} from {from} was lost at the cut"),
            Loss::Corrupted => format!("{id} from {from} arrived damaged"),
            Loss::Down => format!("{id} from {from} found {to} down"),
        });
        if why == Loss::Corrupted {
            self.ledger.record_detection(Some(fault), to, moment, &|| {
                format!("the checksum of {id} does not match")
            });
        }
    }

    /// Holds an event at a paused node.
    fn hold_event(&mut self, slot: usize, event: (EventKind, u64), note: &dyn Fn() -> String) {
        let slot = &mut self.slots[slot];
        slot.held_events.push(event);
        let fault = slot.down_fault.expect("a paused node has a pause fault");
        self.obstruct(fault, FOREVER);
        self.blame_step_on_fault(fault);
        let moment = self.last_step_position();
        self.ledger.record_activation(fault, moment, note);
    }

    /// Calls a node's handler and applies its effects.
    pub fn call_handler(&mut self, nodes: &mut dyn Nodes, slot: usize, call: HandlerCall) {
        let cached_view = self.cached_views.get_mut(slot).and_then(Option::take);
        let before = cached_view.or_else(|| self.record.as_ref().and_then(|_| nodes.view(slot)));
        let hung_by = self.newest_triggered_fault(slot).filter(|_| nodes.has_active_fault(slot));
        nodes.handle(self, slot, call);
        self.obstruct_by_lab_faults(slot, hung_by);
        if let Some(fault) = hung_by.filter(|_| !nodes.has_active_fault(slot)) {
            self.slots[slot].ended_fault = Some((fault, self.now));
        }
        self.slots[slot].started = true;
        if !self.slots[slot].lab_faults.is_empty() && !nodes.has_active_fault(slot) {
            self.slots[slot].ended_fault =
                self.newest_active_lab_fault(slot).map(|fault| (fault, self.now));
            self.end_lab_faults(slot);
        }
        let Some(record) = &mut self.record else { return };
        let after = nodes.view(slot);
        if let (Some(before), Some(after)) = (before, &after) {
            diff_views(before, after, &mut record.changes);
        }
        if self.cached_views.is_empty() {
            self.cached_views.resize_with(self.slots.len(), || None);
        }
        self.cached_views[slot] = after;
    }

    /// Replaces the node's timer at `index`, or appends a new timer if `index` is `None`. `name` is used in the step's
    /// record.
    pub fn set_timer(
        &mut self,
        slot: usize,
        index: Option<usize>,
        range: Range<Span>,
        name: &dyn Display,
    ) {
        let (parent, origin) = (self.last_step.index, self.origin);
        let Slot { id, timers, clock, random_draws: draws, .. } = &mut self.slots[slot];
        let wait = if range.end.0 > range.start.0 + 1 {
            let mut rng = Rng::new(self.seed, Purpose::Node(*id), *draws);
            *draws += 1;
            rng.span(&range)
        } else {
            range.start
        };
        let due = self.now + clock.global_span(wait);
        let seq = self.queue.allocate_seq();
        let event = match index.map(|index| timers[index].queued_event) {
            Some(event) if event.0 <= due => event,
            Some(_) | None => {
                let kind = EventKind::Timer(slot as u16);
                self.queue.push_with_seq(Event { time: due, seq, kind });
                (due, seq)
            }
        };
        let range = (range.start, Span(range.end.0.saturating_sub(1)).max(range.start));
        let pending =
            PendingTimer { range, set_at: self.now, due, seq, queued_event: event, parent, origin };
        match index {
            Some(index) => timers[index] = pending,
            None => timers.push(pending),
        }
        if let Some(record) = self.full_record() {
            reserve_if_empty(&mut record.timers, 1);
            record.timers.push(TimerSet { name: name.to_string(), range, drawn: wait });
        }
    }

    // ---- helpers ----

    pub fn link_index(&self, from: usize, to: usize) -> usize {
        from * self.slots.len() + to
    }
}

/// Preallocates `count` items if `list` is empty. For the lists in a step's record, this is faster and smaller than
/// letting them grow.
#[inline(always)]
pub fn reserve_if_empty<T>(list: &mut Vec<T>, count: usize) {
    if list.is_empty() {
        *list = Vec::with_capacity(count);
    }
}

impl Slot {
    fn new(id: NodeId) -> Slot {
        Slot {
            id,
            started: false,
            condition: Condition::Up,
            timers: Vec::new(),
            clock: Clock::default(),
            random_draws: 0,
            processing_delay: Span::ZERO,
            disk_delay: Span::ZERO,
            busy_until: Time::ZERO,
            held_events: Vec::new(),
            suspects: Vec::new(),
            down_fault: None,
            slow_fault: None,
            slow_disk_fault: None,
            skew_fault: None,
            wipe_fault: None,
            lab_faults: Vec::new(),
            dormant_faults: Vec::new(),
            ended_fault: None,
        }
    }
}

/// Takes a snapshot without the last step's summary and record.
impl Clone for Core {
    fn clone(&self) -> Core {
        Core {
            seed: self.seed,
            now: self.now,
            next_step: self.next_step,
            next_msg_id: self.next_msg_id,
            roster: Rc::clone(&self.roster),
            slots: self.slots.clone(),
            links: self.links.clone(),
            default_link: self.default_link,
            link_overrides: self.link_overrides.clone(),
            flights: self.flights.clone(),
            queue: self.queue.clone(),
            ledger: self.ledger.clone(),
            digest: self.digest.clone(),
            origin: NO_ORIGIN,
            obstructions: Vec::new(),
            last_step: LastStep::default(),
            record: None,
            is_outline: false,
            cached_views: Vec::new(),
        }
    }
}
