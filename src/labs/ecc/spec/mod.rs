//! The invariants. The observer knows each record's correct value, and checks every read against it.

mod readings;

use std::collections::BTreeSet;

use faultline_kit::Definition;
use faultline_kit::records::{Client, Number, Truth};
use faultline_picture::{Drawing, drawing};
use faultline_sim::panel::Panel;
use faultline_sim::stage::Stage;
use faultline_sim::{
    Audience, Belief, Broken, Claim, Condition, FieldType, FieldTypes, NodeId, Phrase, RequestLog,
    Span, Spec, Time, Value, World, msg, phrase,
};

use faultline_sim::world::StepKind;

use crate::protocol::bits::Bits;
use crate::protocol::code::{DecodeResult, RecordLabel};
use crate::protocol::node::{Node, SERVER};
use crate::protocol::server::{RecordEvent, Server};
use crate::view::headlines;
use crate::view::{Facts, actions};
pub use readings::READINGS;

pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: "one-flip-corrected",
        means: "With SECDED, a record with at most one flipped bit is read correctly.",
    },
    Definition {
        name: "two-flips-noticed",
        means: "With SECDED, two flipped bits in a record are always detected.",
    },
    Definition {
        name: "digest-notices",
        means: "With a digest (CRC-32, MD5, keyed), every accidental change of a record is \
                detected, including lost and misplaced writes; with a key, so is every deliberate \
                one.",
    },
];

pub const CLIENT: NodeId = NodeId::client(1);

/// Observer that tracks the damage to each record and checks the code's guarantees.
#[derive(Clone)]
pub struct EccSpec {
    pub records: Vec<TrackedRecord>,
    ground_truth: Truth,
    /// Index of the record that the stage shows: the most recently damaged one or, once that is repaired, one whose reads
    /// still fail.
    pub focused_record_index: usize,
}

/// The observer's knowledge of one record.
#[derive(Clone, Debug)]
pub struct TrackedRecord {
    /// The value of the record's latest confirmed write.
    pub value: u64,
    write_number: Number,
    /// The correct encoding of `value`.
    pub expected_bits: Bits,
    /// Number of bits in memory that differ from the correct encoding.
    pub wrong_bit_count: usize,
    /// The bits in memory after the server's latest step.
    current_bits: Bits,
    /// The first read of the record since it was damaged. Cleared by a new write or new damage.
    pub damaged_read: Option<DamagedRead>,
    /// Positions of the bits that were flipped since the record was last written or corrected.
    flipped_positions: BTreeSet<usize>,
    /// Whether the whole record was replaced, by a lost or misplaced write, a miscorrection or an attacker.
    pub is_replaced: bool,
    pub is_tampered: bool,
    /// Whether a write, rather than the code, removed the latest damage.
    pub was_overwritten: bool,
    /// The server's latest answer to a read since the record last changed.
    answered: Option<DecodeResult>,
    /// That answer, once the client has it.
    pub received: Option<DecodeResult>,
    /// The value in the server's latest answer, if it was wrong. It outlasts a write.
    wrong_answer: Option<u64>,
    /// Whether the client's latest completed read returned a wrong value.
    pub was_misread: bool,
}

/// A read of a damaged record.
#[derive(Clone, Debug, PartialEq)]
pub struct DamagedRead {
    /// The bits in memory at the time of the read.
    pub bits: Bits,
    pub decode_result: DecodeResult,
    pub at: Time,
    /// The changes to the record before the read.
    pub damage: Damage,
}

/// The cause of a record's wrong bits.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Damage {
    /// This many single bits have flipped.
    Flips(usize),
    /// The record holds something other than its last write.
    Replaced,
    Tampered,
}

impl Spec<Node> for EccSpec {
    const FIELD_TYPES: FieldTypes =
        &[("record", FieldType::Number), ("value", FieldType::NumberOr("damaged"))];

    fn new(world: &World<Node>) -> EccSpec {
        let config = world.config();
        let bits =
            |record| config.encode(0, RecordLabel { record_number: record, write_number: 0 });
        let record = |record| TrackedRecord {
            value: 0,
            write_number: 0,
            expected_bits: bits(record),
            wrong_bit_count: 0,
            current_bits: bits(record),
            damaged_read: None,
            flipped_positions: BTreeSet::new(),
            is_replaced: false,
            is_tampered: false,
            was_overwritten: false,
            answered: None,
            received: None,
            wrong_answer: None,
            was_misread: false,
        };

        let records = (1..=config.records).map(record).collect();
        EccSpec {
            records,
            ground_truth: Truth::new(config.records.into()),
            focused_record_index: 0,
        }
    }

    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        match world.last().node {
            Some(SERVER) => self.observe_server(world),
            Some(CLIENT) => {
                if world.last().happening == StepKind::Start {
                    self.records.iter_mut().for_each(|it| it.received = None);
                }

                let waits = client(world).is_some_and(Client::waits);
                self.ground_truth.client_waits(waits, world.now());
                if !waits
                    && let Some((record, value)) = client(world).and_then(Client::last_read_result)
                {
                    let known = &mut self.records[usize::from(record) - 1];
                    known.received = known.answered.filter(|it| it.value() == value);
                    known.was_misread = value.is_some() && value == known.wrong_answer;
                }
                Ok(())
            }
            Some(_) | None => Ok(()),
        }
    }

    /// Flipped bits activate their fault only once they are read. A lost or misplaced write counts immediately, because
    /// the faulty write has already happened.
    fn current_error(&self, _world: &World<Node>) -> Option<Phrase> {
        self.describe_corruption(|it| {
            it.damaged_read.is_some() || it.is_replaced && !it.is_tampered
        })
    }

    fn latent_error(&self, _world: &World<Node>) -> Option<Phrase> {
        self.describe_corruption(|_| true)
    }

    fn audience(&self, _: &World<Node>) -> Audience {
        self.ground_truth.audience()
    }

    fn record(&mut self, world: &World<Node>, log: &mut RequestLog) {
        self.ground_truth.record(world, client(world), log);
    }

    fn settle(&self, _world: &World<Node>) -> Span {
        Span::from_secs(1)
    }

    fn weakness(&self, world: &World<Node>) -> Option<&'static str> {
        if world.config().flips > 0 {
            Some(msg!("random bit flips"))
        } else {
            world.default_link().weakness()
        }
    }

    fn beliefs(&self, world: &World<Node>, node: NodeId) -> Vec<Belief> {
        if node != CLIENT {
            return Vec::new();
        }
        let Some((record, value)) = client(world).and_then(Client::last_read_result) else {
            return Vec::new();
        };

        let truth = self.records[usize::from(record) - 1].value;
        let believes = value.map_or(Value::Word("damaged"), Value::Number);
        let note = format!("record {record} should be {truth}");
        vec![Belief {
            about: "the record read last",
            right: value.is_none_or(|value| value == truth),
            believes,
            truth: truth.into(),
            note,
        }]
    }

    fn claims(&self, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
        headlines::claim(self, world, requests).into_iter().collect()
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        Stage { acts: actions::suggested(self, world) }
    }

    fn drawing(&self, world: &World<Node>, requests: &RequestLog) -> Option<Drawing> {
        Facts::new(self, world, &requests.service()).map(drawing)
    }

    fn panels(&self, world: &World<Node>) -> Vec<Panel> {
        let Some(server) = live_server(world) else { return Vec::new() };
        let rows = self.records.iter().zip(&server.records[..]).zip(1_u64..).map(
            |((record, stored), number)| {
                vec![
                    number.into(),
                    record.expected_bits.to_string().into(),
                    stored.bits.to_string().into(),
                    record.value.into(),
                    world.config().unchecked_value(&stored.bits).into(),
                ]
            },
        );

        vec![Panel::Table {
            title: "Records",
            columns: vec!["record", "bits written", "bits now", "value written", "value now"],
            rows: rows.collect(),
        }]
    }
}

impl EccSpec {
    /// Processes the events of the server's latest step, then recounts the wrong bits of each record.
    fn observe_server(&mut self, world: &World<Node>) -> Result<(), Broken> {
        let Some(server) = live_server(world) else { return Ok(()) };
        let asked = match world.last().happening {
            StepKind::Deliver { .. } => true,
            StepKind::Start | StepKind::Timer | StepKind::Asked => false,
            // No handler ran, so the server's events are left over from an earlier step and were already processed.
            StepKind::Disturbed | StepKind::Undelivered | StepKind::Held => return Ok(()),
        };

        let mut result = Ok(());
        for event in &server.events {
            match *event {
                RecordEvent::Written(record, value) => {
                    let write = server.records[usize::from(record) - 1].write_number;
                    let bits = world
                        .config()
                        .encode(value, RecordLabel { record_number: record, write_number: write });
                    let known = &mut self.records[usize::from(record) - 1];
                    known.was_overwritten |= known.wrong_bit_count > 0;
                    known.value = value;
                    known.write_number = write;
                    known.expected_bits = bits;
                    known.is_replaced = false;
                    known.is_tampered = false;
                    known.damaged_read = None;
                    known.flipped_positions.clear();
                    known.answered = None;
                    known.received = None;
                    self.ground_truth.wrote(record, value);
                }
                RecordEvent::Flipped(record, bit) => {
                    let flipped = &mut self.record_damage(record).flipped_positions;
                    // A second flip of the same bit restores it.
                    if !flipped.remove(&bit) {
                        flipped.insert(bit);
                    }
                }
                RecordEvent::Replaced(record) => self.record_damage(record).is_replaced = true,
                RecordEvent::Tampered(record) => {
                    let known = self.record_damage(record);
                    known.is_replaced = true;
                    known.is_tampered = true;
                }
                RecordEvent::Read(record, reading) => {
                    self.records[usize::from(record) - 1].record_damaged_read(reading, world.now());
                    result = result.and(self.check_read_guarantee(world, server, record, reading));
                    if let DecodeResult::Corrected(value, _) = reading {
                        let known = &mut self.records[usize::from(record) - 1];
                        known.flipped_positions.clear();
                        // A miscorrection leaves a wrong value in memory that passes all parity checks.
                        known.is_replaced |= value != known.value;
                    }

                    if asked {
                        let known = &mut self.records[usize::from(record) - 1];
                        known.answered = Some(reading);
                        known.wrong_answer = reading.value().filter(|it| *it != known.value);
                        self.ground_truth.answered(record, reading.value());
                    }
                }
            }
        }

        for (known, stored) in self.records.iter_mut().zip(&server.records[..]) {
            known.wrong_bit_count = known.expected_bits.differences(&stored.bits).len();
            if known.current_bits != stored.bits {
                known.current_bits = stored.bits.clone();
            }
        }

        if self.records[self.focused_record_index].wrong_bit_count == 0 {
            let is_harmful =
                |it: &TrackedRecord| it.wrong_bit_count > 0 && it.damaged_read.is_some();
            let harmful = self.records.iter().position(is_harmful);
            self.focused_record_index = harmful.unwrap_or(self.focused_record_index);
        }
        result
    }

    /// Describes the records that have wrong bits and satisfy a condition.
    fn describe_corruption(&self, counts: fn(&TrackedRecord) -> bool) -> Option<Phrase> {
        let records = self.records.iter().zip(1_u8..);
        let mut corrupted = records.filter(|(it, _)| it.wrong_bit_count > 0 && counts(it));
        let (first, number) = corrupted.next()?;
        let others: Vec<u8> = corrupted.map(|(_, number)| number).collect();
        Some(match (&others[..], first.damage()) {
            ([], Damage::Flips(bits)) => phrase!([bits] "record {number} has a wrong bit",
                "record {number} has {bits} wrong bits"
            ),
            ([], _) => phrase!("record {number} is corrupted"),
            ([other], _) => phrase!("records {number} and {other} are corrupted"),
            _ => phrase!([others.len() + 1] "{count} records are corrupted",
                "{count} records are corrupted",
                count = others.len() + 1
            ),
        })
    }

    /// Notes new damage to a record: makes the stage show that record, and forgets its earlier reads.
    fn record_damage(&mut self, record: u8) -> &mut TrackedRecord {
        self.focused_record_index = usize::from(record) - 1;
        let known = &mut self.records[self.focused_record_index];
        known.damaged_read = None;
        known.answered = None;
        known.received = None;
        known.was_overwritten = false;
        known
    }

    /// Checks that the result of a read is what the code guarantees, given the number of wrong bits in the record.
    fn check_read_guarantee(
        &self,
        world: &World<Node>,
        server: &Server,
        record: u8,
        reading: DecodeResult,
    ) -> Result<(), Broken> {
        let index = usize::from(record) - 1;
        let config = world.config();
        let known = &self.records[index];
        if server.records[index].write_number != known.write_number {
            // The write numbers differ only if the server's memory was wiped. No code guarantees anything in that case.
            return Ok(());
        }

        let right = reading.value() == Some(known.value);
        let detected = reading == DecodeResult::Damaged;
        let open = known.is_tampered && !config.is_keyed();
        let corrects = config.can_correct() && !known.is_replaced;
        let invariant = match known.flipped_positions.len() {
            0 | 1 if corrects && !right => "one-flip-corrected",
            2 if corrects && !detected => "two-flips-noticed",
            _ if config.is_digest() && !open && !right && !detected => "digest-notices",
            _ => return Ok(()),
        };

        let wrong = known.wrong_bit_count;
        let value = known.value;
        let why = match reading {
            DecodeResult::Clean(read) => phrase!(
                "record {record} is {value} (wrong bits: {wrong}), but the server reads it as {read}"
            ),
            DecodeResult::Corrected(read, position) => phrase!(
                "record {record} is {value} (wrong bits: {wrong}), but the server reads it as {read}, after correcting bit {position}"
            ),
            DecodeResult::Damaged => phrase!(
                "record {record} is {value} (wrong bits: {wrong}), but the server reads it as damaged"
            ),
        };

        Err(Broken { invariant, why })
    }

    fn all_records_readable(&self, world: &World<Node>) -> bool {
        let Some(server) = live_server(world) else { return false };
        self.records.iter().zip(&server.records[..]).zip(1..).all(|((known, stored), record)| {
            let label = RecordLabel { record_number: record, write_number: stored.write_number };
            let reading = world.config().decode(&mut stored.bits.clone(), label);
            reading.value() == Some(known.value)
        })
    }
}

impl TrackedRecord {
    /// Returns the cause of the record's wrong bits.
    pub fn damage(&self) -> Damage {
        match self.flipped_positions.len() {
            _ if self.is_tampered => Damage::Tampered,
            flips if flips == self.wrong_bit_count && !self.is_replaced => Damage::Flips(flips),
            _ => Damage::Replaced,
        }
    }

    /// Records a read of a damaged record. Only the first read counts, because a correction makes later reads look
    /// clean.
    fn record_damaged_read(&mut self, reading: DecodeResult, at: Time) {
        let is_intact =
            self.current_bits == self.expected_bits && reading == DecodeResult::Clean(self.value);
        if !is_intact && self.damaged_read.is_none() {
            self.damaged_read = Some(DamagedRead {
                bits: self.current_bits.clone(),
                decode_result: reading,
                at,
                damage: self.damage(),
            });
        }
    }
}

pub fn live_server(world: &World<Node>) -> Option<&Server> {
    match world.node(SERVER)? {
        Node::Server(server) if world.condition(SERVER) != Some(Condition::Down) => Some(server),
        Node::Server(_) | Node::Client(_) => None,
    }
}

fn client(world: &World<Node>) -> Option<&Client> {
    match world.node(CLIENT)? {
        Node::Client(client) => Some(client),
        Node::Server(_) => None,
    }
}
