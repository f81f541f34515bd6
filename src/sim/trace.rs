//! The record of each step as plain data, and the digest of a run.

use std::hash::Hasher;

use serde::Serialize;

use super::faults::StageChange;
use super::id::{MsgId, NodeId, StepIndex};
use super::input::Input;
use super::rng::mix;
use super::spec::Violation;
use super::time::{Span, Time};
use super::view::{DeliveryOutcome, Envelope, Value};

/// One transition of the world. Everything that is shown of a run's history is derived from its steps.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Step {
    /// The step's position in the run, starting at 0.
    pub index: StepIndex,
    /// The time at which the step happened.
    #[serde(rename = "time_us")]
    pub time: Time,
    /// The node that handled the event, or that the input targeted.
    pub node: Option<NodeId>,
    /// The event or input that triggered the step.
    pub cause: Cause,
    /// The earlier step that sent the message, or set the timer, that this step handles.
    pub parent: Option<StepIndex>,
    /// An earlier step that explains this step better than `parent` does, if any. The "why?" trace follows it in
    /// preference to `parent`.
    ///
    /// For a suspicion, this is whatever silenced the suspect: the injected fault or the lost message. For an
    /// undelivered message or a held timer, it is the fault responsible.
    pub blames: Option<StepIndex>,
    /// The rules of the protocol that fired, in order.
    pub fired: Vec<Firing>,
    /// The messages that were sent, including duplicates made by the network.
    pub sent: Vec<SentMessage>,
    /// The differences in the node's view before and after the step.
    pub changes: Vec<Change>,
    /// The timers that were set, each with its range and the drawn delay.
    pub timers: Vec<TimerSet>,
    /// The random numbers that the node drew in this step.
    pub picks: Vec<u64>,
    /// Whether the node wrote to its disk.
    pub saved: bool,
    /// The changes of fault stage in this step, such as a fault becoming an error or being detected.
    pub faults: Vec<StageChange>,
    /// The invariant that this step violated, if any.
    pub violation: Option<Violation>,
}

/// The trigger of a step.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Cause {
    /// The node started.
    Start,
    /// A message arrived.
    Deliver(Envelope),
    /// The timer with this name expired.
    Timer(String),
    /// An external input was applied.
    Input {
        /// The input that was applied.
        input: Input,
        /// The input's id in the ledger, if it is a fault.
        fault: Option<super::id::FaultId>,
        /// The message that the input targeted, as it was before the input.
        message: Option<Envelope>,
    },
    /// A message ended its flight without being delivered.
    Undelivered {
        /// The message that was not delivered.
        message: Envelope,
        /// The reason for the loss.
        why: Loss,
    },
    /// An event reached a paused node and is waiting there until the node resumes.
    Held(Held),
}

/// Why a message was not delivered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Loss {
    /// The link lost the message at random.
    Lost,
    /// The link was cut.
    Cut,
    /// An input, such as a user's action, dropped the message.
    Dropped,
    /// The receiver's checksum did not match.
    Corrupted,
    /// The receiver was down.
    Down,
    /// Too many messages were in flight.
    Overflow,
}

impl Loss {
    /// Returns the kind of loss if `fate` already determines that a message in flight will not be delivered.
    pub fn of(fate: DeliveryOutcome) -> Option<Loss> {
        match fate {
            DeliveryOutcome::Travelling | DeliveryOutcome::Waiting => None,
            DeliveryOutcome::Lost => Some(Loss::Lost),
            DeliveryOutcome::Cut => Some(Loss::Cut),
            DeliveryOutcome::Dropped => Some(Loss::Dropped),
            DeliveryOutcome::Corrupted => Some(Loss::Corrupted),
            DeliveryOutcome::Overflow => Some(Loss::Overflow),
        }
    }
}

/// An event that is waiting at a paused node.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Held {
    /// A message that has arrived.
    Message(Envelope),
    /// An expired timer, identified by its name.
    Timer(String),
}

/// A rule of the protocol that fired.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Firing {
    /// The rule's name, as in the lab's `rules.txt`.
    pub rule: &'static str,
    /// The facts that made the rule fire, such as "term 4 > 3".
    pub because: String,
}

/// A message that a step sent.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct SentMessage {
    /// The message's addresses, times and content.
    pub message: Envelope,
    /// The outcome that was drawn for the message when it was sent.
    pub fate: DeliveryOutcome,
    /// The original message, if this one is a duplicate.
    pub copy_of: Option<MsgId>,
}

/// A change to one field of a node's view.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Change {
    /// The field's name.
    pub field: &'static str,
    /// The value before the step.
    pub old: Value,
    /// The value after the step.
    pub new: Value,
    /// Whether the change is a turning point, at which the player's "Next change" button stops.
    pub notable: bool,
}

/// A timer that a step set.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct TimerSet {
    /// The timer's name, as used in scripts.
    pub name: String,
    /// The shortest and the longest possible delay, both inclusive.
    pub range: (Span, Span),
    /// The delay that was drawn, on the node's clock.
    pub drawn: Span,
}

impl Step {
    /// Returns whether the player's "Next change" button stops at this step. It does if the step applied an input,
    /// violated an invariant, or changed a role, a notable field or a fault's stage.
    pub fn is_turning_point(&self) -> bool {
        self.violation.is_some()
            || !self.faults.is_empty()
            || matches!(self.cause, Cause::Input { .. })
            || self.changes.iter().any(|change| change.notable)
    }
}

/// A running hash of everything that has happened. Two runs with the same digest are identical, except with a
/// probability of 2⁻⁶⁴.
///
/// Each integer is widened to 64 bits, so that 32-bit wasm and 64-bit native code agree, and is mixed in with the
/// finalizer of SplitMix64. The hash is not cryptographic. It must be fast, because each step adds about twenty
/// integers, and there is nothing to gain by forging a digest.
#[derive(Clone, Debug, Default)]
pub struct Digest(u64);

impl Digest {
    /// Returns the current digest. More data can be added afterwards.
    pub fn value(&self) -> u64 {
        self.0
    }

    /// Returns the current digest as 16 hexadecimal digits, as written in scripts and URLs.
    pub fn text(&self) -> String {
        format!("{:016x}", self.value())
    }
}

impl Hasher for Digest {
    fn finish(&self) -> u64 {
        self.value()
    }
    /// Hashes the length, then the bytes in groups of eight. The last group is padded with zeros.
    fn write(&mut self, bytes: &[u8]) {
        self.write_usize(bytes.len());
        for word in bytes.chunks(8) {
            let mut whole = [0; 8];
            whole[..word.len()].copy_from_slice(word);
            self.write_u64(u64::from_le_bytes(whole));
        }
    }
    fn write_u8(&mut self, i: u8) {
        self.write_u64(u64::from(i));
    }
    fn write_u16(&mut self, i: u16) {
        self.write_u64(u64::from(i));
    }
    fn write_u32(&mut self, i: u32) {
        self.write_u64(u64::from(i));
    }
    #[inline]
    fn write_u64(&mut self, i: u64) {
        self.0 = mix(self.0 ^ i);
    }
    fn write_u128(&mut self, i: u128) {
        self.write_u64(i as u64);
        self.write_u64((i >> 64) as u64);
    }
    fn write_usize(&mut self, i: usize) {
        self.write_u64(i as u64);
    }
    fn write_i8(&mut self, i: i8) {
        self.write_u8(i as u8);
    }
    fn write_i16(&mut self, i: i16) {
        self.write_u16(i as u16);
    }
    fn write_i32(&mut self, i: i32) {
        self.write_u32(i as u32);
    }
    fn write_i64(&mut self, i: i64) {
        self.write_u64(i as u64);
    }
    fn write_i128(&mut self, i: i128) {
        self.write_u128(i as u128);
    }
    fn write_isize(&mut self, i: isize) {
        self.write_i64(i as i64);
    }
}
