//! The protocol-independent part of a world: the queue, the clocks, the links and the faults.
//!
//! This code is not generic, so it is compiled once for all labs. It delegates everything that needs the protocol's
//! types to [`Nodes`].

mod arrivals;
mod slot;
mod timers;

pub use slot::{Clock, PendingTimer, Slot};

use std::hash::Hasher;
use std::rc::Rc;

use crate::Phrase;
use crate::faults::{FOREVER, Ledger, RunPoint};
use crate::id::{FaultId, NodeId, StepIndex};
use crate::network::LinkSettings;
use crate::protocol::Roster;
use crate::time::{Span, Time};
use crate::trace::{Cause, Digest, Step};
use crate::view::{Condition, NodeView};

use super::changes::diff_views;
use super::flights::Flights;
use super::nodes::{HandlerCall, Nodes};
use super::queue::{EventKind, Queue};
use super::tracing::NO_ORIGIN;
use super::{LastStep, StepKind};

pub struct Core {
    pub seed: u64,
    pub now: Time,
    pub next_step: StepIndex,
    pub next_msg_id: u64,
    /// Number of messages that were sent to or by a client.
    pub client_messages: u64,
    pub roster: Rc<Roster>,
    pub slots: Vec<Slot>,
    pub links: Vec<Link>,
    pub default_link: LinkSettings,
    /// The links that have their own settings, sorted by link index.
    pub link_overrides: Vec<LinkOverride>,
    pub flights: Flights,
    pub queue: Queue,
    /// Whether the network is [manual](crate::manual).
    pub is_manual: bool,
    /// Number of messages and timers that have passed the manual network without waiting since the last input.
    pub passes_since_input: u32,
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
            client_messages: 0,
            roster: Rc::new(roster),
            slots,
            links: vec![Link::default(); count * count],
            default_link,
            link_overrides: Vec::new(),
            flights: Flights::default(),
            queue,
            is_manual: false,
            passes_since_input: 0,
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

    pub(crate) fn can_reach(&self, from: NodeId, to: NodeId) -> bool {
        let up = |id| self.condition(id) == Some(Condition::Up);
        up(from) && up(to) && !self.is_cut(from, to)
    }

    pub(crate) fn responds_without_delay(&self, slot: usize) -> bool {
        let slot = &self.slots[slot];
        slot.condition == Condition::Up
            && slot.processing_delay == Span::ZERO
            && slot.busy_until <= self.now
    }

    pub(crate) fn has_only_crash_faults(&self) -> bool {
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
        self.advance_clock(time);
    }

    /// Processes the earliest event. Returns false if the queue is empty.
    pub fn step(&mut self, nodes: &mut dyn Nodes, recording: bool) -> bool {
        let Some(event) = self.queue.pop() else {
            return false;
        };

        self.advance_clock(event.time);
        match event.kind {
            EventKind::Start(slot) => self.start_node(nodes, usize::from(slot), recording),
            EventKind::Timer(slot) => {
                self.handle_timer(nodes, usize::from(slot), event.seq, recording)
            }
            EventKind::Deliver(index) => self.handle_arrival(nodes, index, event.time, recording),
        }

        if self.is_manual {
            self.intercept_new_events(nodes);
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
    pub(crate) fn full_record(&mut self) -> Option<&mut Step> {
        if self.is_outline { None } else { self.record.as_deref_mut() }
    }

    pub(crate) fn last_step_position(&self) -> RunPoint {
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

    /// Holds an event at a paused node.
    fn hold_event(&mut self, slot: usize, event: (EventKind, u64), note: &dyn Fn() -> Phrase) {
        let slot = &mut self.slots[slot];
        slot.held_events.push(event);
        let fault = slot.down_fault.expect("a paused node has a pause fault");
        self.obstruct(fault, FOREVER);
        self.blame_step_on_fault(fault);
        let moment = self.last_step_position();
        self.ledger.record_activation(fault, moment, note);
    }

    /// Calls a node's handler and applies its effects.
    pub(crate) fn call_handler(&mut self, nodes: &mut dyn Nodes, slot: usize, call: HandlerCall) {
        let cached_view = self.cached_views.get_mut(slot).and_then(Option::take);
        let before = cached_view.or_else(|| self.record.as_ref().and_then(|_| nodes.view(slot)));
        let hung_by =
            if nodes.has_active_fault(slot) { self.newest_triggered_fault(slot) } else { None };
        nodes.handle(self, slot, call);
        self.obstruct_by_lab_faults(slot, hung_by);

        if let Some(fault) = hung_by
            && !nodes.has_active_fault(slot)
        {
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

    pub(crate) fn link_index(&self, from: usize, to: usize) -> usize {
        from * self.slots.len() + to
    }
}

/// Preallocates `count` items if `list` is empty. For the lists in a step's record, this is faster and smaller than
/// letting them grow.
#[inline(always)]
pub(crate) fn reserve_if_empty<T>(list: &mut Vec<T>, count: usize) {
    if list.is_empty() {
        *list = Vec::with_capacity(count);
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
            client_messages: self.client_messages,
            roster: Rc::clone(&self.roster),
            slots: self.slots.clone(),
            links: self.links.clone(),
            default_link: self.default_link,
            link_overrides: self.link_overrides.clone(),
            flights: self.flights.clone(),
            queue: self.queue.clone(),
            is_manual: self.is_manual,
            passes_since_input: self.passes_since_input,
            ledger: self.ledger.clone(),
            digest: self.digest.clone(),
            origin: NO_ORIGIN,
            obstructions: Vec::new(),
            // An error is checked again for a while after the last step.
            last_step: LastStep { time: self.last_step.time, ..LastStep::default() },
            record: None,
            is_outline: false,
            cached_views: Vec::new(),
        }
    }
}
