//! Delivers, holds or loses a message at the end of its flight.

use std::hash::{Hash, Hasher};

use super::Core;
use crate::faults::FOREVER;
use crate::id::FaultId;
use crate::phrase;
use crate::time::{Span, Time};
use crate::trace::{Cause, Held, Loss};
use crate::view::{Condition, DeliveryOutcome};
use crate::world::StepKind;
use crate::world::flights::Flight;
use crate::world::nodes::{HandlerCall, Nodes};
use crate::world::queue::EventKind;

impl Core {
    /// Handles the end of a message's flight: it is delivered, held or lost.
    pub(super) fn handle_arrival(
        &mut self,
        nodes: &mut dyn Nodes,
        index: u32,
        time: Time,
        recording: bool,
    ) {
        let flight =
            self.flights.get_mut(index).expect("outdated events are taken out of the queue");
        let waited = time.since(std::mem::replace(&mut flight.arrives_at, time));
        let envelope = match (recording, self.is_outline) {
            (false, _) => None,
            (true, false) => self.flights.take_envelope(index, nodes),
            (true, true) => self.flights.blank_envelope(index, nodes),
        };

        let flight = self.flights.get(index).expect("the message is in flight");
        let (from, to) = flight.slots();
        let parent = Some(flight.parent);
        let Flight { id, fault, from: sender, origin, .. } = *flight;
        let link = self.link_index(from, to);
        let receiver = &self.slots[to];

        // A node that is down computes no checksum.
        let is_evident =
            |it: &Loss| *it != Loss::Corrupted || receiver.condition != Condition::Down;
        let loss = Loss::of(flight.fate).filter(is_evident).map(|it| (it, fault)).or_else(|| {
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
            return self.hold_event(to, (EventKind::Deliver(index), 0), &|| phrase!("{id} waits"));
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
            self.record_disturbed_delivery(&flight, fault);
        }

        self.end_tampering(&flight);
        self.call_handler(nodes, to, HandlerCall::Message { from: sender, index });
    }

    /// Called when a message's flight is over. Ends the fault that affected the message, if the fault targeted only
    /// that message.
    #[inline(always)]
    pub(crate) fn end_tampering(&mut self, flight: &Flight) {
        if let Some(fault) = flight.fault
            && flight.fault_ends_with_message
        {
            self.ledger.end_fault(fault, self.last_step_position());
        }
    }

    /// Records that a fault has duplicated a delivered message or changed its arrival time.
    fn record_disturbed_delivery(&mut self, flight: &Flight, fault: FaultId) {
        let Flight { id, from, .. } = *flight;
        if flight.copy_of.is_some() {
            self.ledger.record_delay(fault, FOREVER);
        }
        let moment = self.last_step_position();
        self.ledger.record_activation(fault, moment, &|| match flight.copy_of {
            Some(_) => phrase!("{id} from {from} arrived a second time"),
            None => phrase!("{id} from {from} arrived at another time"),
        });
    }

    fn record_loss(&mut self, flight: &Flight, why: Loss, fault: Option<FaultId>, link: usize) {
        self.digest.write_u64(flight.id.0);
        // Released digests record a corrupted message as such, even if its receiver is down.
        Loss::of(flight.fate).unwrap_or(why).hash(&mut self.digest);
        let moment = self.last_step_position();
        self.links[link].last_loss = Some((moment.step, fault));

        let Some(fault) = fault else { return };
        self.links[link].last_disturbance = Some((fault, self.now));
        self.obstruct(fault, FOREVER);
        self.blame_step_on_fault(fault);

        let Flight { id, from, to, .. } = *flight;
        self.ledger.record_activation(fault, moment, &|| match why {
            Loss::Lost | Loss::Dropped | Loss::Overflow => {
                phrase!("{id} from {from} to {to} was lost")
            }
            Loss::Cut => phrase!("{id} from {from} was lost at the cut"),
            Loss::Corrupted => phrase!("{id} from {from} arrived damaged"),
            Loss::Down => phrase!("{id} from {from} found {to} down"),
        });

        if why == Loss::Corrupted {
            self.ledger.record_detection(Some(fault), to, moment, &|| {
                phrase!("the checksum of {id} does not match")
            });
        }
    }
}
