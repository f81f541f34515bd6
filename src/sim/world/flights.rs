//! The messages in flight.

use std::rc::Rc;

use crate::id::{FaultId, MsgId, NodeId, StepIndex};
use crate::labels::MessageLabel;
use crate::time::Time;
use crate::view::{DeliveryOutcome, Envelope};

use super::nodes::Nodes;

/// A message in flight, without its content. The protocol's nodes store the content under the same index.
#[derive(Clone, Debug)]
pub struct Flight {
    /// The message's identifier.
    pub id: MsgId,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// When the message leaves the sender.
    pub sent_at: Time,
    /// When the message arrives, or would arrive if it were not lost. A busy receiver may handle the message later: see
    /// [`World::arrival`](super::World::arrival).
    pub arrives_at: Time,
    /// The message's expected outcome: whether it will be delivered, and if not, why.
    pub fate: DeliveryOutcome,
    pub(super) from_slot: u16,
    pub(super) to_slot: u16,
    /// The message's index in the slab of messages in flight.
    pub(super) index: u32,
    /// The sequence number of the message's current delivery event. Queued events with any other number are outdated.
    pub(super) seq: u64,
    /// The fault responsible for the message's loss, corruption or delay.
    pub(super) fault: Option<FaultId>,
    /// Whether `fault` targets only this message, and therefore ends with it.
    pub(super) fault_ends_with_message: bool,
    /// The original message, if this one is a duplicate.
    pub(super) copy_of: Option<MsgId>,
    /// The step that sent the message.
    pub(super) parent: StepIndex,
    /// The origin of the request that the message belongs to.
    pub(super) origin: Time,
}

/// A handle for finding an in-flight message in constant time: see [`World::flight`](super::World::flight).
#[derive(Clone, Copy, Debug)]
pub struct FlightKey {
    pub(super) id: MsgId,
    pub(super) index: u32,
}

/// A slab of the messages in flight. Each keeps its index until it arrives.
#[derive(Default)]
pub struct Flights {
    entries: Vec<Option<Flight>>,
    free_indices: Vec<u32>,
    /// The formatted content of the messages that were sent in a recorded step.
    contents: Vec<Option<FormattedMessage>>,
    /// The index of the most recently formatted message.
    last_formatted: u32,
    /// Scratch buffer for formatting messages, reused to avoid allocations.
    format_buffer: String,
    /// The text that all blank envelopes share.
    empty_text: Rc<str>,
}

/// A message's content as it is shown.
#[derive(Clone)]
pub struct FormattedMessage {
    pub kind: &'static str,
    pub text: Rc<str>,
    pub part: Option<(u32, u32)>,
    pub label: Option<MessageLabel>,
}

impl Flight {
    /// Describes the message for display. Its content is formatted now, unless `cached` already holds the formatted
    /// content.
    #[inline(always)]
    fn to_envelope(&self, cached: Option<FormattedMessage>, nodes: &dyn Nodes) -> Envelope {
        let FormattedMessage { kind, text, part, label } = match cached {
            Some(content) => content,
            None => {
                nodes.format_message(self.index, &mut String::with_capacity(crate::text::CAPACITY))
            }
        };
        let Flight { id, from, to, sent_at, arrives_at, .. } = *self;
        Envelope { id, from, to, kind, text, part, label, sent_at, arrives_at }
    }

    /// Returns the key with which to find the message again.
    pub fn key(&self) -> FlightKey {
        FlightKey { id: self.id, index: self.index }
    }

    /// Returns the slots of the sender and the receiver.
    pub(super) fn slots(&self) -> (usize, usize) {
        (usize::from(self.from_slot), usize::from(self.to_slot))
    }
}

impl Flights {
    pub fn len(&self) -> usize {
        self.entries.len() - self.free_indices.len()
    }

    /// Iterates over the messages and their indices.
    pub fn iter(&self) -> impl Iterator<Item = (u32, &Flight)> {
        (0..).zip(&self.entries).filter_map(|(index, flight)| Some((index, flight.as_ref()?)))
    }

    /// Returns the message at this index as plain data.
    #[inline(always)]
    pub fn envelope(&self, index: u32, flight: &Flight, nodes: &dyn Nodes) -> Envelope {
        flight.to_envelope(self.cached_content(index).cloned(), nodes)
    }

    /// Like [`Flights::envelope`], but moves the text out of the cache instead of copying it.
    #[inline(always)]
    pub(crate) fn take_envelope(&mut self, index: u32, nodes: &dyn Nodes) -> Option<Envelope> {
        let content = self.contents.get_mut(index as usize).and_then(Option::take);
        Some(self.get(index)?.to_envelope(content, nodes))
    }

    /// Returns an envelope with the message's addresses and times, but without its content.
    pub fn blank_envelope(&self, index: u32, nodes: &dyn Nodes) -> Option<Envelope> {
        let text = Rc::clone(&self.empty_text);
        let blank =
            FormattedMessage { kind: nodes.message_kind(index), text, part: None, label: None };
        Some(self.get(index)?.to_envelope(Some(blank), nodes))
    }

    /// Formats the message at this index, and caches the result until the message arrives. Most messages are part of a
    /// broadcast, so the previous message's formatted text is reused if the two messages have the same content.
    pub(crate) fn cache_content(&mut self, index: u32, nodes: &dyn Nodes) {
        let content = match self.cached_content(self.last_formatted) {
            Some(last) if nodes.has_same_content(self.last_formatted, index) => last.clone(),
            Some(_) | None => nodes.format_message(index, &mut self.format_buffer),
        };
        if self.contents.len() < self.entries.len() {
            self.contents.resize_with(self.entries.len(), || None);
        }
        self.contents[index as usize] = Some(content);
        self.last_formatted = index;
    }

    fn cached_content(&self, index: u32) -> Option<&FormattedMessage> {
        self.contents.get(index as usize)?.as_ref()
    }

    /// Returns the number of entries in the slab, occupied or free.
    pub(crate) fn slab_len(&self) -> u32 {
        self.entries.len() as u32
    }

    #[inline(always)]
    pub fn get(&self, index: u32) -> Option<&Flight> {
        self.entries.get(index as usize)?.as_ref()
    }

    pub fn get_mut(&mut self, index: u32) -> Option<&mut Flight> {
        self.entries.get_mut(index as usize)?.as_mut()
    }

    pub fn find(&self, id: MsgId) -> Option<u32> {
        let is_it = |flight: &Option<Flight>| flight.as_ref().is_some_and(|f| f.id == id);
        self.entries.iter().position(is_it).map(|index| index as u32)
    }

    #[inline(always)]
    pub fn insert(&mut self, flight: Flight) -> u32 {
        match self.free_indices.pop() {
            Some(index) => {
                self.entries[index as usize] = Some(Flight { index, ..flight });
                index
            }
            None => {
                let index = self.slab_len();
                self.entries.push(Some(Flight { index, ..flight }));
                index
            }
        }
    }

    #[inline(always)]
    pub fn take(&mut self, index: u32) -> Flight {
        self.free_indices.push(index);
        if let Some(content) = self.contents.get_mut(index as usize) {
            *content = None;
        }
        self.entries[index as usize].take().expect("a message is taken once")
    }
}

/// Takes a snapshot without the cached contents, which are formatted again on demand.
impl Clone for Flights {
    fn clone(&self) -> Flights {
        let entries = self.entries.clone();
        let free_indices = self.free_indices.clone();
        Flights { entries, free_indices, ..Flights::default() }
    }
}
