//! Applies external inputs to a world.

use std::hash::Hasher;

use crate::faults::{FOREVER, HOLD_MAX};
use crate::id::FaultId;
use crate::input::{Input, InputError};
use crate::network::LinkSettings;
use crate::phrase;
use crate::time::Time;
use crate::trace::{Cause, Change};
use crate::view::{Condition, DeliveryOutcome};

use super::check::{MessageEdit, ValidatedInput};
use super::core::{Clock, Core, LinkOverride};
use super::flights::Flight;
use super::nodes::{HandlerCall, Nodes};
use super::queue::EventKind;
use super::suspicion::is_client;
use super::{StepKind, groups};

impl Core {
    /// Applies an input at the current time, as one step. The step is recorded if `recording` is true.
    pub fn apply(
        &mut self,
        nodes: &mut dyn Nodes,
        input: &Input,
        recording: bool,
    ) -> Result<(), InputError> {
        // An input for a group skips the members that refuse it. It fails only if every member refuses.
        let mut members = groups::expand(input, &self.roster).into_iter();
        let mut refusal = None;
        let (first, checked) = loop {
            let Some(member) = members.next() else {
                return Err(refusal.expect("an input has a member"));
            };
            match self.validate_input(nodes, &member) {
                Ok(checked) => break (member, checked),
                Err(error) => refusal = refusal.or(Some(error)),
            }
        };

        let slot = first.node().and_then(|node| self.roster.slot(node));
        let is_harmful = input.is_fault() && !self.only_heals(&checked);
        let fault = is_harmful.then(|| self.ledger.next_fault_id());
        let index = input.message().and_then(|msg| self.flights.find(msg));
        if let Some(index) = index {
            self.update_arrival(index);
        }

        let cause = recording.then(|| {
            let found = index.and_then(|index| Some((index, self.flights.get(index)?)));
            let message = found.map(|(index, flight)| self.flights.envelope(index, flight, nodes));
            Cause::Input { input: input.clone(), fault, message }
        });

        let kind = match &checked {
            ValidatedInput::Restart(_) => StepKind::Start,
            ValidatedInput::Timer(..) => StepKind::Timer,
            ValidatedInput::Command(_) | ValidatedInput::Fault(_) => StepKind::Asked,
            _ => StepKind::Disturbed,
        };

        self.begin_step(nodes, slot, kind, None, cause);
        self.digest.write(input.to_string().as_bytes());
        self.passes_since_input = 0;
        self.record_in_ledger(nodes, input, slot, is_harmful);
        self.apply_validated(nodes, &first, checked, fault);

        for member in members {
            if let Ok(checked) = self.validate_input(nodes, &member) {
                nodes.begin_step();
                self.apply_validated(nodes, &member, checked, fault);
            }
        }

        if self.is_manual {
            self.intercept_new_events(nodes);
        }
        self.refresh_queue();
        Ok(())
    }

    /// Records an input in the ledger: as a fault if it is harmful, or as an intervention if it could explain an error.
    fn record_in_ledger(
        &mut self,
        nodes: &mut dyn Nodes,
        input: &Input,
        slot: Option<usize>,
        is_harmful: bool,
    ) {
        self.ledger.record_input(self.now);
        // With a manual network, firing its timer is how a client sends an ordinary request.
        let is_client_move = self.is_manual && slot.is_some_and(|slot| is_client(nodes, slot));

        if is_harmful {
            let moment = self.last_step_position();
            let id = self.ledger.introduce_fault(input.to_string(), moment);
            self.ledger.set_input(id, input.clone());

            let kind = self.fault_kind(nodes, input, slot);
            self.ledger.set_kind(id, kind, self.now);
            match input {
                Input::Crash(_) | Input::Pause(_) | Input::Partition(_) => {}
                // A lossy link can go a long time between two random losses, so require the longest quiet period even
                // if the lab's settling time is short.
                Input::Link(..) => self.ledger.require_quiet_period(id, HOLD_MAX),
                _ => self.ledger.mark_intermittent(id),
            }
        } else if let Input::Set(param, value) = input {
            if self.ledger.change_setting(param, *value) {
                let moment = self.last_step_position();
                self.ledger.record_intervention(input.clone(), Some(param.clone()), moment);
            }
        } else if matches!(input, Input::FireTimer(_, timer) if !is_client_move && !nodes.is_request_timer(timer))
            || matches!(input, Input::Command(..)) && nodes.parsed_command_can_harm()
        {
            self.ledger.record_intervention(input.clone(), None, self.last_step_position());
        }
    }

    /// Returns whether an input that can be a fault only repairs the network in the current state. This is true of a
    /// partition that cuts no new link, and of an input that restores a link's default settings.
    fn only_heals(&self, checked: &ValidatedInput) -> bool {
        match checked {
            ValidatedInput::Rewire(cut, _) => cut.is_empty(),
            ValidatedInput::Link(_, _, settings) => *settings == self.default_link,
            _ => false,
        }
    }

    fn apply_validated(
        &mut self,
        nodes: &mut dyn Nodes,
        input: &Input,
        checked: ValidatedInput,
        fault: Option<FaultId>,
    ) {
        match checked {
            ValidatedInput::Crash(slot) => self.crash(nodes, slot, fault),
            ValidatedInput::Restart(slot) => self.restart(nodes, slot),
            ValidatedInput::Wipe(slot) => {
                nodes.wipe_disk(slot);
                for (_, fault) in std::mem::take(&mut self.slots[slot].dormant_faults) {
                    self.end_fault(Some(fault));
                }
                self.slots[slot].wipe_fault = fault;
                self.record_change("disk", "as saved", "empty");
            }
            ValidatedInput::Pause(slot) => {
                self.slots[slot].down_fault = fault;
                self.set_condition(slot, Condition::Paused);
            }
            ValidatedInput::Resume(slot) => self.resume(slot),
            ValidatedInput::Slow(slot, span) => {
                self.slots[slot].processing_delay = span;
                let old = std::mem::replace(&mut self.slots[slot].slow_fault, fault);
                self.end_fault(old);
            }
            ValidatedInput::SlowDisk(slot, span) => {
                self.slots[slot].disk_delay = span;
                let old = std::mem::replace(&mut self.slots[slot].slow_disk_fault, fault);
                self.end_fault(old);
            }
            ValidatedInput::Skew(slot, ppm) => {
                self.set_skew(slot, ppm);
                let old = std::mem::replace(&mut self.slots[slot].skew_fault, fault);
                self.end_fault(old);
            }
            ValidatedInput::Rewire(cut, heal) => self.rewire(&cut, &heal, fault),
            ValidatedInput::HealAll => self.heal_all(),
            ValidatedInput::Link(from, to, settings) => {
                self.set_link_settings(from, to, settings, fault)
            }
            ValidatedInput::Message(index, tamper) => {
                self.edit_message(nodes, index, tamper, fault)
            }
            ValidatedInput::Timer(slot, index) => self.fire_timer(nodes, slot, index),
            ValidatedInput::Command(slot) => self.call_handler(nodes, slot, HandlerCall::Input),
            ValidatedInput::Fault(slot) if nodes.parsed_fault_is_dormant() => {
                let injected_in = self.last_step.index;
                self.slots[slot].dormant_faults.extend(fault.map(|fault| (injected_in, fault)));
                self.call_handler(nodes, slot, HandlerCall::Input);
            }
            ValidatedInput::Fault(slot) => {
                if let (Some(fault), Input::Fault(_, text)) = (fault, input) {
                    if !nodes.parsed_fault_is_latent() {
                        let how = || phrase!("it took effect at once");
                        self.ledger.record_activation(fault, self.last_step_position(), &how);
                    }
                    if nodes.parsed_fault_replaces() {
                        self.end_lab_fault_of_same_kind(slot, text);
                    }
                    self.add_lab_fault(nodes, slot, fault, text);
                }

                self.call_handler(nodes, slot, HandlerCall::Input);
            }
            ValidatedInput::Set => {
                // Messages in flight keep the outcome that was drawn when they were sent.
                if let Some(link) = nodes.apply_parsed_config() {
                    if link.loss > self.default_link.loss {
                        self.ledger.record_network_change();
                    }
                    self.default_link = link;
                }
                self.switch_network(nodes);
            }
        }
    }

    fn crash(&mut self, nodes: &mut dyn Nodes, slot: usize, fault: Option<FaultId>) {
        let paused_by = std::mem::replace(&mut self.slots[slot].down_fault, fault);
        self.end_fault(paused_by);
        self.end_volatile_faults(slot);

        let had_timers = !self.slots[slot].timers.is_empty();
        let this = &mut self.slots[slot];
        this.timers.clear();
        nodes.forget_timers(slot);
        this.suspects.clear();
        this.busy_until = self.now;

        // If the node was paused, events may be waiting at it. Requeue them, so that they are handled like any other
        // event for a crashed node.
        let waiting = std::mem::take(&mut this.held_events);
        self.set_condition(slot, Condition::Down);
        self.requeue(waiting);
        self.discard_unsent(nodes, slot);
        if had_timers && let Some(fault) = fault {
            let moment = self.last_step_position();
            self.ledger.record_activation(fault, moment, &|| phrase!("its pending work is gone"));
        }
    }

    /// Crashes a node at its own request, and attributes the crash to an existing fault.
    #[cold]
    pub(crate) fn crash_as_side_effect(&mut self, nodes: &mut dyn Nodes, slot: usize) {
        let cause = self.ledger.cause_of_side_effect(self.last_step_position());
        self.crash(nodes, slot, Some(cause));
        self.slots[slot].has_crashed_itself = true;
        self.obstruct(cause, FOREVER);
        self.blame_step_on_fault(cause);
    }

    /// Discards the messages that a slow node had not yet sent when it crashed.
    fn discard_unsent(&mut self, nodes: &mut dyn Nodes, slot: usize) {
        let now = self.now;
        for index in 0..self.flights.slab_len() {
            let leaves_later =
                |flight: &Flight| usize::from(flight.from_slot) == slot && flight.sent_at > now;
            if self.flights.get(index).is_some_and(leaves_later) {
                let flight = self.flights.take(index);
                nodes.forget_message(index);
                self.end_tampering(&flight);
            }
        }
    }

    /// Restarts a node. This ends the crash fault, unless the node reports an active fault that no stored one explains.
    /// In that case, the node's machine is up but its software is still down.
    fn restart(&mut self, nodes: &mut dyn Nodes, slot: usize) {
        let id = self.slots[slot].id;
        let crashed_by = self.slots[slot].down_fault.take();
        self.slots[slot].ended_fault = crashed_by.map(|fault| (fault, self.now));

        let has_crashed_itself = std::mem::take(&mut self.slots[slot].has_crashed_itself);
        let crashed_by = if !has_crashed_itself { crashed_by } else { None };
        if let Some(wiped) = self.slots[slot].wipe_fault.take() {
            let moment = self.last_step_position();
            self.ledger
                .record_activation(wiped, moment, &|| phrase!("{id} starts with an empty disk"));
            self.end_fault(Some(wiped));
        }

        self.set_condition(slot, Condition::Up);
        self.slots[slot].busy_until = self.now;
        self.slots[slot].restart_count += 1;
        self.call_handler(nodes, slot, HandlerCall::Start);
        match crashed_by {
            Some(fault)
                if nodes.has_active_fault(slot) && self.slots[slot].lab_faults.is_empty() =>
            {
                self.prolong_crash(slot, fault)
            }
            Some(_) | None => self.end_fault(crashed_by),
        }
    }

    fn resume(&mut self, slot: usize) {
        let paused_by = self.slots[slot].down_fault.take();
        self.slots[slot].ended_fault = paused_by.map(|fault| (fault, self.now));
        self.end_fault(paused_by);
        self.set_condition(slot, Condition::Up);
        let waiting = std::mem::take(&mut self.slots[slot].held_events);
        self.requeue(waiting);
    }

    /// Reschedules the events that were waiting at a node, so that they happen now and in their original order.
    fn requeue(&mut self, waiting: Vec<(EventKind, u64)>) {
        for (kind, seq) in waiting {
            let new_seq = self.queue.push(self.now, kind);
            match kind {
                EventKind::Start(_) => {}
                EventKind::Timer(slot) => {
                    let timers = &mut self.slots[usize::from(slot)].timers;
                    if let Some(pending) = timers.iter_mut().find(|pending| pending.seq == seq) {
                        pending.due = self.now;
                        pending.seq = new_seq;
                        pending.queued_event = (self.now, new_seq);
                    }
                }
                EventKind::Deliver(index) => {
                    let flight =
                        self.flights.get_mut(index).expect("a waiting message is still in flight");
                    flight.fate = DeliveryOutcome::Travelling;
                    flight.arrives_at = self.now;
                    flight.seq = new_seq;
                }
            }
        }
    }

    /// Changes the rate of a node's clock. Pending timers run on that clock, so they are rescheduled.
    fn set_skew(&mut self, slot: usize, ppm: i32) {
        let now = self.now;
        let this = &mut self.slots[slot];
        let old = this.clock;
        this.clock = Clock { ppm, local: old.local_time(now), global: now };

        let waits = |seq| this.held_events.iter().any(|(_, waiting)| *waiting == seq);
        for pending in this.timers.iter_mut().filter(|pending| !waits(pending.seq)) {
            let left = pending.due.since(now);
            let local =
                Clock { ppm: old.ppm, local: now, global: now }.local_time(now + left).since(now);
            pending.due = now + this.clock.global_span(local);
            pending.seq = self.queue.push(pending.due, EventKind::Timer(slot as u16));
            pending.queued_event = (pending.due, pending.seq);
        }
    }

    fn rewire(&mut self, cut: &[(usize, usize)], heal: &[(usize, usize)], fault: Option<FaultId>) {
        let mut healed = Vec::new();
        for &(from, to) in heal {
            let link = self.link_index(from, to);
            healed.extend(self.links[link].cut_fault.take());
        }

        for &(from, to) in cut {
            let link = self.link_index(from, to);
            self.links[link].cut_fault = fault;
        }
        self.end_cleared_link_faults(healed);
    }

    fn heal_all(&mut self) {
        let mut cleared = Vec::new();
        for link in &mut self.links {
            cleared.extend(link.cut_fault.take());
            link.has_override = false;
        }
        cleared.extend(self.link_overrides.iter().map(|altered| altered.fault));
        self.link_overrides.clear();
        self.end_cleared_link_faults(cleared);
    }

    fn set_link_settings(
        &mut self,
        from: usize,
        to: usize,
        settings: LinkSettings,
        fault: Option<FaultId>,
    ) {
        let link = self.link_index(from, to);
        let index = self.override_index(link);
        let before = index.ok().map(|index| self.link_overrides.remove(index).fault);
        self.links[link].has_override = settings != self.default_link;
        if let Some(fault) = fault {
            let index = index.unwrap_or_else(|index| index);
            self.link_overrides.insert(index, LinkOverride { link, settings, fault });
        }
        self.end_cleared_link_faults(before.into_iter().collect());
    }

    fn edit_message(
        &mut self,
        nodes: &mut dyn Nodes,
        index: u32,
        tamper: MessageEdit,
        fault: Option<FaultId>,
    ) {
        let arrives_at = self.flights.get(index).expect("the input was validated").arrives_at;
        match tamper {
            MessageEdit::Drop => {
                self.set_delivery_outcome(index, DeliveryOutcome::Dropped, fault);
                if self.is_manual {
                    self.edit_message(nodes, index, MessageEdit::Hurry, None);
                }
            }
            MessageEdit::Corrupt => {
                self.set_delivery_outcome(index, DeliveryOutcome::Corrupted, fault)
            }
            MessageEdit::Delay(span) => self.reschedule(index, arrives_at + span, fault),
            MessageEdit::Hurry => {
                // The message may not have left its slow sender yet.
                let now = self.now;
                let flight = self.flights.get_mut(index).expect("the input was validated");
                flight.sent_at = flight.sent_at.min(now);
                self.reschedule(index, now, None);
            }
            MessageEdit::Duplicate => {
                let copy = self.duplicate_flight(index, fault);
                nodes.copy_message(self, index, copy);
            }
        }
    }

    fn set_delivery_outcome(&mut self, index: u32, fate: DeliveryOutcome, fault: Option<FaultId>) {
        let flight = self.flights.get_mut(index).expect("the input was validated");
        let before = (flight.fault, flight.fault_ends_with_message);
        flight.fate = fate;
        flight.fault = fault;
        flight.fault_ends_with_message = true;
        self.end_superseded_fault(before);
    }

    /// Ends a message's previous fault when a new fault replaces it, provided that the previous fault targeted only
    /// this message.
    fn end_superseded_fault(&mut self, (fault, tampered): (Option<FaultId>, bool)) {
        if tampered {
            self.end_fault(fault);
        }
    }

    pub(crate) fn reschedule(&mut self, index: u32, time: Time, fault: Option<FaultId>) {
        let time = time.max(self.now);
        let seq = self.queue.push(time, EventKind::Deliver(index));
        let flight = self.flights.get_mut(index).expect("the input was validated");
        flight.arrives_at = time;
        flight.seq = seq;

        let Some(delay) = fault else { return };
        let before = (flight.fault, flight.fault_ends_with_message);
        if flight.fate == DeliveryOutcome::Travelling {
            flight.fault = fault;
            flight.fault_ends_with_message = true;
            let id = flight.id;
            let (from, to) = flight.slots();
            self.origin = flight.origin;
            self.obstruct(delay, time.since(self.now));
            self.record_delay(self.link_index(from, to), delay, id, time);
            self.end_superseded_fault(before);
        } else {
            // The message will not be delivered anyway, so the delay has no effect.
            self.end_fault(fault);
        }
    }

    // ---- helpers ----

    fn set_condition(&mut self, slot: usize, condition: Condition) {
        let old = std::mem::replace(&mut self.slots[slot].condition, condition);
        self.record_change("condition", old.word(), condition.word());
    }

    fn record_change(&mut self, field: &'static str, old: &'static str, new: &'static str) {
        if let Some(record) = &mut self.record {
            let old = old.into();
            let new = new.into();
            record.changes.push(Change { field, old, new, notable: true });
        }
    }

    /// Ends a fault, unless it was injected into a group of replicas and still affects another member of the group.
    pub(crate) fn end_fault(&mut self, fault: Option<FaultId>) {
        if let Some(fault) = fault
            && !self.remains_in_group(fault)
        {
            let moment = self.last_step_position();
            self.ledger.end_fault(fault, moment);
        }
    }

    /// Ends each of these faults that no longer affects any link.
    fn end_cleared_link_faults(&mut self, mut faults: Vec<FaultId>) {
        faults.sort();
        faults.dedup();
        for fault in faults {
            let cut = self.links.iter().any(|link| link.cut_fault == Some(fault));
            if !cut && !self.link_overrides.iter().any(|altered| altered.fault == fault) {
                self.end_fault(Some(fault));
            }
        }
    }
}
