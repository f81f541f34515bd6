//! Sends messages. The latency and the outcome of a message are drawn when it is sent.

use std::hash::Hasher;

use crate::id::{FaultId, MsgId, NodeId};
use crate::network::LinkSettings;
use crate::phrase;
use crate::rng::{Purpose, Rng};
use crate::time::{Span, Time};
use crate::trace::SentMessage;
use crate::view::DeliveryOutcome;

use super::IN_FLIGHT_MAX;
use super::core::Core;
use super::flights::Flight;
use super::nodes::Nodes;
use super::queue::{Event, EventKind};

impl Core {
    /// Returns the departure time of the messages that a node sends in this step. A slow node is busy until then.
    /// `saved` is true if the node wrote to its disk.
    #[inline(always)]
    pub(crate) fn schedule_departure(&mut self, slot: usize, saved: bool) -> Time {
        let mut busy = self.slots[slot].processing_delay;
        if busy > Span::ZERO {
            self.activate_slowdown_fault(self.slots[slot].slow_fault, busy);
        }

        if saved {
            let disk = self.slots[slot].disk_delay;
            if disk > Span::ZERO {
                self.activate_slowdown_fault(self.slots[slot].slow_disk_fault, disk);
                busy += disk;
            }
            if let Some(record) = &mut self.record {
                record.saved = true;
            }
        }

        // An input can reach a node that is still busy. The messages that the node sends in response leave only after
        // its work in progress has finished.
        let departs = self.slots[slot].busy_until.max(self.now) + busy;
        if busy > Span::ZERO {
            self.slots[slot].busy_until = departs;
        }
        departs
    }

    fn activate_slowdown_fault(&mut self, fault: Option<FaultId>, by: Span) {
        let moment = self.last_step_position();
        if let Some(fault) = fault {
            self.ledger.record_activation(fault, moment, &|| phrase!("one event took {by} longer"));
            self.obstruct_and_blame(fault, by);
        }
    }

    /// Draws the outcome and the latency of an outgoing message, and [launches](Core::launch) it. Returns the message's
    /// index, and a duplicate of the message if the link duplicates it.
    pub fn send(&mut self, from: usize, to: NodeId, departs: Time) -> (u32, Option<Box<Flight>>) {
        let sender = self.slots[from].id;
        let Some(to_slot) = self.roster.slot(to) else {
            panic!("{sender} sends to {to}, which does not exist");
        };

        assert_ne!(from, to_slot, "{sender} sends a message to itself");
        let link = self.link_index(from, to_slot);
        let mut rng = self.link_rng(link, sender, to);
        let (settings, altered_by) = self.link_settings(from, to_slot);

        // Do not reorder these draws: that would change the run that every shared URL replays.
        let lost = rng.chance(settings.loss);
        let corrupted = rng.chance(settings.corruption);
        let duplicated = rng.chance(settings.duplication);
        let latency = settings.latency.draw(&mut rng);
        let mut fate = DeliveryOutcome::Travelling;

        let mut fault = None;
        if let Some(cut) = self.links[link].cut_fault {
            fate = DeliveryOutcome::Cut;
            fault = Some(cut);
        } else if lost {
            fate = DeliveryOutcome::Lost;
            fault = altered_by;
        } else if corrupted {
            fate = DeliveryOutcome::Corrupted;
            fault = altered_by;
        } else if let Some(altered_by) = altered_by
            && settings.latency != self.default_link.latency
        {
            fault = Some(altered_by);
            self.record_delay(link, altered_by, MsgId(self.next_msg_id), departs + latency);
            // The generator is not the link's own, so this draw does not change the run.
            let mut rng = Rng::new(self.seed, Purpose::Link(sender, to), 0);
            let usual = self.default_link.latency.draw(&mut rng);
            self.obstruct(altered_by, Span(latency.0.abs_diff(usual.0)));
        }

        let flight = Flight { fate, fault, ..self.new_flight(from, to_slot, departs, latency) };
        let copy_of = Some(flight.id);
        let index = self.launch(flight);
        let copy = duplicated.then(|| {
            let copy = self.new_flight(from, to_slot, departs, settings.latency.draw(&mut rng));
            let fault = if fate == DeliveryOutcome::Travelling { altered_by } else { fault };
            Box::new(Flight { fate, fault, copy_of, ..copy })
        });
        (index, copy)
    }

    /// Records that a fault changes a message's arrival time.
    pub(crate) fn record_delay(
        &mut self,
        link: usize,
        fault: FaultId,
        msg: MsgId,
        arrives_at: Time,
    ) {
        self.links[link].last_disturbance = Some((fault, arrives_at));
        self.ledger.record_activation(fault, self.last_step_position(), &|| {
            phrase!("{msg} will arrive at another time")
        });
    }

    /// Returns a duplicate of a message in flight, for the `duplicate` input.
    pub(crate) fn duplicate_flight(&mut self, index: u32, fault: Option<FaultId>) -> Flight {
        let original = self.flights.get(index).expect("the input was validated").clone();
        let Flight { id, from, to, fate, .. } = original;
        let (from_slot, to_slot) = original.slots();
        let mut rng = self.link_rng(self.link_index(from_slot, to_slot), from, to);
        let latency = self.link_settings(from_slot, to_slot).0.latency.draw(&mut rng);
        let copy = self.new_flight(from_slot, to_slot, self.now, latency);
        Flight { fate, fault, fault_ends_with_message: true, copy_of: Some(id), ..copy }
    }

    #[inline(always)]
    fn new_flight(&mut self, from: usize, to: usize, sent_at: Time, latency: Span) -> Flight {
        Flight {
            id: self.allocate_message_id(),
            from: self.slots[from].id,
            to: self.slots[to].id,
            sent_at,
            arrives_at: sent_at + latency,
            fate: DeliveryOutcome::Travelling,
            from_slot: from as u16,
            to_slot: to as u16,
            index: 0,
            seq: 0,
            fault: None,
            fault_ends_with_message: false,
            copy_of: None,
            parent: self.last_step.index,
            origin: self.origin,
        }
    }

    fn allocate_message_id(&mut self) -> MsgId {
        let id = MsgId(self.next_msg_id);
        self.next_msg_id += 1;
        id
    }

    /// Schedules a message's arrival, and returns the index at which the caller must store its content. The caller must
    /// then add the content to the digest.
    #[inline(always)]
    pub fn launch(&mut self, mut flight: Flight) -> u32 {
        if self.flights.len() >= IN_FLIGHT_MAX && flight.fate == DeliveryOutcome::Travelling {
            flight.fate = DeliveryOutcome::Overflow;
        }

        self.client_messages += u64::from(flight.from.is_client() || flight.to.is_client());
        let arrives_at = flight.arrives_at;
        self.digest.write_u64(arrives_at.0);
        self.digest.write_u8(flight.to_slot as u8);
        flight.seq = self.queue.allocate_seq();

        let seq = flight.seq;
        let index = self.flights.insert(flight);
        self.queue.push_with_seq(Event { time: arrives_at, seq, kind: EventKind::Deliver(index) });
        self.last_step.sent.push(index);
        index
    }

    /// Adds a message that was just launched to the step's record.
    pub(crate) fn record_sent(&mut self, index: u32, nodes: &dyn Nodes) {
        self.flights.cache_content(index, nodes);
        let Some(flight) = self.flights.get(index) else { return };

        let sent = SentMessage {
            message: self.flights.envelope(index, flight, nodes),
            fate: flight.fate,
            copy_of: flight.copy_of,
        };

        if let Some(record) = &mut self.record {
            record.sent.push(sent);
        }
    }

    /// Returns the random number generator for the next message on a link.
    #[inline(always)]
    fn link_rng(&mut self, link: usize, from: NodeId, to: NodeId) -> Rng {
        let index = self.links[link].messages_sent;
        self.links[link].messages_sent += 1;
        Rng::new(self.seed, Purpose::Link(from, to), index)
    }

    #[inline(always)]
    pub fn link_settings(&self, from: usize, to: usize) -> (LinkSettings, Option<FaultId>) {
        let link = self.link_index(from, to);
        if !self.links[link].has_override {
            return (self.default_link, None);
        }
        let index = self.override_index(link).expect("an altered link has its settings");
        let altered = &self.link_overrides[index];
        (altered.settings, Some(altered.fault))
    }

    /// Returns the index of a link's entry in `link_overrides`, or `Err` with the index at which to insert the entry if
    /// the link has none.
    pub(crate) fn override_index(&self, link: usize) -> Result<usize, usize> {
        self.link_overrides.binary_search_by_key(&link, |altered| altered.link)
    }
}
