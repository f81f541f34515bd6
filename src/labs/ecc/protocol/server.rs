//! The server, which encodes records when they are written, checks them when they are read, and corrects errors where
//! the code allows.

use std::rc::Rc;

use faultline_kit::records::{Number, RecordAnswer, RecordRequest};
use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Span, exactly, phrase};

use super::bits::Bits;
use super::code::{DecodeResult, RecordLabel};
use super::message::{Command, Fault, Msg, Timer};
use super::node::{Durable, Node};
use super::rules::reasons;
use super::variants::Flaw;

/// A record as the server stores it.
#[derive(Clone, Debug, PartialEq)]
pub struct StoredRecord {
    /// The encoded record in memory. Any of these bits may be wrong.
    pub bits: Bits,
    /// Number of the record's latest write, stored separately from its bits.
    pub write_number: Number,
    /// The bits of the latest write. They only tell the ledger when a fault ends; reads never use them.
    written: Bits,
    /// Whether a fault has changed the record since it was last written.
    pub is_damaged: bool,
}

/// An event that affects one record, reported to the observer.
#[derive(Clone, Debug, PartialEq)]
pub enum RecordEvent {
    /// The server confirmed a write of this value.
    Written(u8, u64),
    /// The bit at this position was flipped.
    Flipped(u8, usize),
    /// A write to the record was lost, or another record's write overwrote it.
    Replaced(u8),
    /// An attacker overwrote the record.
    Tampered(u8),
    /// The server read the record, for a client or while scrubbing.
    Read(u8, DecodeResult),
}

#[derive(Clone, Debug)]
pub struct Server {
    /// The records, starting with record 1. Reference-counted, so that snapshots of the run and the durable state can
    /// share them.
    pub records: Rc<Vec<StoredRecord>>,
    /// The events of the server's latest step.
    pub events: Vec<RecordEvent>,
    /// The fault that will affect the next write, if any.
    pub next_write_fault: Option<WriteFault>,
    /// The record that was scrubbed last.
    last_scrubbed: u8,
    /// Number of bits that the code has corrected.
    pub corrected_bits: u64,
    pub uncorrectable_reads: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteFault {
    Lost,
    Misplaced,
}

impl NodeRole<Node> for Server {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        let Msg::Ask(request) = msg else { panic!("the server receives only requests") };
        self.events.clear();
        let answer = match request {
            RecordRequest::Read { record, number } => {
                let reading = self.read_record(record, cx);
                cx.finish_request(number);
                match reading.value() {
                    Some(value) => RecordAnswer::Value { record, number, value },
                    None => RecordAnswer::Lost { record, number },
                }
            }
            RecordRequest::Write { record, number, value } => {
                let newest = self.record_mut(record).write_number;
                if number > newest {
                    self.write_record(record, number, value, cx)
                } else {
                    fire!(cx, WrittenAlready, number, newest)
                }
                RecordAnswer::Written { record, number }
            }
        };

        cx.send(from, Msg::Answer(answer));
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Scrub => self.scrub_next(cx),
            Timer::RandomFlip => self.flip_random_bit(cx),
            Timer::Client(_) => panic!("the server has no timer {timer}"),
        }
    }

    /// Scrubs all records: `scrub` is the only command that the server accepts.
    fn on_command(&mut self, _: Command, cx: &mut Cx<'_, Node>) {
        self.events.clear();
        (1..=cx.config().records).for_each(|record| self.scrub_record(record, cx));
    }

    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        self.events.clear();
        let records = cx.config().records;

        match fault {
            Fault::Flip(record, _) | Fault::Tamper(record, _)
                if !(1..=records).contains(&record) =>
            {
                fire!(cx, NoSuchPlace::Record, records);
            }
            Fault::Flip(record, bit) => {
                let length = self.record_mut(record).bits.len();
                if bit < length {
                    self.flip_bit(record, bit, cx)
                } else {
                    fire!(cx, NoSuchPlace::Bit, last_bit = length - 1)
                }
            }
            Fault::Tamper(record, value) => {
                let write_number = self.record_mut(record).write_number;
                let bits = cx
                    .config()
                    .forge_record(value, RecordLabel { record_number: record, write_number });
                let stored = self.record_mut(record);
                stored.bits = bits;
                stored.is_damaged = true;
                self.events.push(RecordEvent::Tampered(record));
                fire!(cx, SomebodyTampers, record, value);
                self.persist_records(cx);
            }
            Fault::LoseWrite => {
                self.next_write_fault = Some(WriteFault::Lost);
                fire!(cx, WriteWillFail::Lost);
            }
            Fault::MisplaceWrite => {
                self.next_write_fault = Some(WriteFault::Misplaced);
                fire!(cx, WriteWillFail::Misplaced);
            }
        }
    }

    fn has_active_fault(&self) -> bool {
        self.next_write_fault.is_some() || self.records.iter().any(|stored| stored.is_damaged)
    }
}

impl Server {
    /// Starts from the saved records, or from records that hold 0.
    pub fn start(saved: Option<Rc<Vec<StoredRecord>>>, cx: &mut Cx<'_, Node>) -> Server {
        let records = saved.unwrap_or_else(|| {
            let fresh = |record_number| {
                let bits = cx.config().encode(0, RecordLabel { record_number, write_number: 0 });
                StoredRecord { written: bits.clone(), bits, write_number: 0, is_damaged: false }
            };
            Rc::new((1..=cx.config().records).map(fresh).collect())
        });

        let server = Server {
            records,
            events: Vec::new(),
            next_write_fault: None,
            last_scrubbed: 0,
            corrected_bits: 0,
            uncorrectable_reads: 0,
        };

        server.persist_records(cx);
        server.set_timers(cx);
        server
    }

    /// Schedules the next scrub and the next random flip. While scrubbing or random flipping is turned off, the
    /// corresponding timer polls the settings every [`DISABLED_TIMER_POLL_INTERVAL`].
    fn set_timers(&self, cx: &mut Cx<'_, Node>) {
        self.schedule_scrub(cx);
        self.schedule_flip(cx);
    }

    fn schedule_scrub(&self, cx: &mut Cx<'_, Node>) {
        let every = cx.config().scrub;
        cx.set_timer(
            Timer::Scrub,
            exactly(if every > Span::ZERO { every } else { DISABLED_TIMER_POLL_INTERVAL }),
        );
    }

    fn schedule_flip(&self, cx: &mut Cx<'_, Node>) {
        match cx.config().flips {
            0 => cx.set_timer(Timer::RandomFlip, exactly(DISABLED_TIMER_POLL_INTERVAL)),
            flips => cx.set_timer(Timer::RandomFlip, Span(1)..Span(2 * 60_000_000 / flips)),
        }
    }

    fn record_mut(&mut self, record: u8) -> &mut StoredRecord {
        &mut Rc::make_mut(&mut self.records)[usize::from(record) - 1]
    }

    fn persist_records(&self, cx: &mut Cx<'_, Node>) {
        cx.save(Durable::Server(self.records.clone()));
    }

    fn write_record(&mut self, record: u8, number: Number, value: u64, cx: &mut Cx<'_, Node>) {
        let bits =
            cx.config().encode(value, RecordLabel { record_number: record, write_number: number });
        fire!(cx, StoreRecord, record, value, bits);
        cx.finish_request(number);
        self.events.push(RecordEvent::Written(record, value));

        let target = match self.next_write_fault.take() {
            None => Some(record),
            Some(WriteFault::Lost) => None,
            Some(WriteFault::Misplaced) => Some(record % cx.config().records + 1),
        };

        self.record_mut(record).write_number = number;
        self.record_mut(record).written = bits.clone();
        if let Some(target) = target {
            let stored = self.record_mut(target);
            stored.bits = bits;
            stored.is_damaged = target != record;
        }

        if target != Some(record) {
            cx.activate_fault(if target.is_none() { "lose-write" } else { "misplace-write" });
            self.record_mut(record).is_damaged = true;
            self.events.push(RecordEvent::Replaced(record));
            self.events.extend(target.map(RecordEvent::Replaced));
        }

        if !self.has_active_fault() {
            cx.trust(cx.me());
        }
        self.persist_records(cx);
    }

    /// Reads a record, and writes any correction back to memory.
    fn read_record(&mut self, record: u8, cx: &mut Cx<'_, Node>) -> DecodeResult {
        let write_number = self.record_mut(record).write_number;
        let mut bits = self.record_mut(record).bits.clone();
        let reading =
            cx.config().decode(&mut bits, RecordLabel { record_number: record, write_number });
        if self.record_mut(record).is_damaged {
            cx.activate_fault(format!("flip {record}"));
            cx.activate_fault(format!("tamper {record}"));
        }

        match reading {
            DecodeResult::Clean(value) => {
                fire!(cx, ReadClean, record, value);
            }
            DecodeResult::Corrected(value, position) => {
                self.corrected_bits += 1;
                cx.detect_fault(None, phrase!("the code finds a wrong bit in record {record}"));
                fire!(cx, CorrectBit, record, position, value);
                if !cx.config().has(Flaw::NoWriteBack) {
                    let stored = self.record_mut(record);
                    stored.is_damaged = bits != stored.written;
                    stored.bits = bits;
                    self.persist_records(cx);
                }
            }
            DecodeResult::Damaged => {
                self.uncorrectable_reads += 1;
                cx.suspect(cx.me());
                fire!(cx, ReportDamage, record);
            }
        }

        self.events.push(RecordEvent::Read(record, reading));
        reading
    }

    /// Scrubs the next record in turn, if scrubbing is on.
    fn scrub_next(&mut self, cx: &mut Cx<'_, Node>) {
        self.events.clear();
        self.schedule_scrub(cx);
        if cx.config().scrub > Span::ZERO {
            self.last_scrubbed = self.last_scrubbed % cx.config().records + 1;
            self.scrub_record(self.last_scrubbed, cx);
        }
    }

    /// Checks and corrects one record in the background.
    fn scrub_record(&mut self, record: u8, cx: &mut Cx<'_, Node>) {
        fire!(cx, Scrub, record);
        if cx.config().has(Flaw::ScrubTrustsData) {
            let label = RecordLabel {
                record_number: record,
                write_number: self.record_mut(record).write_number,
            };
            let value = cx.config().unchecked_value(&self.record_mut(record).bits);
            self.record_mut(record).bits = cx.config().encode(value, label);
            return self.persist_records(cx);
        }

        self.read_record(record, cx);
    }

    /// Flips a random bit, if random flips are on, and schedules the next flip.
    fn flip_random_bit(&mut self, cx: &mut Cx<'_, Node>) {
        self.events.clear();
        if cx.config().flips > 0 {
            let record = 1 + cx.pick(u64::from(cx.config().records)) as u8;
            let bit = cx.pick(self.record_mut(record).bits.len() as u64) as usize;
            self.flip_bit(record, bit, cx);
        }
        self.schedule_flip(cx);
    }

    fn flip_bit(&mut self, record: u8, bit: usize, cx: &mut Cx<'_, Node>) {
        let stored = self.record_mut(record);
        stored.bits.flip(bit);
        stored.is_damaged = stored.bits != stored.written;
        self.events.push(RecordEvent::Flipped(record, bit));
        fire!(cx, BitFlips, bit, record);
        self.persist_records(cx);
    }
}

/// Interval at which a disabled timer checks whether its setting has been turned on.
const DISABLED_TIMER_POLL_INTERVAL: Span = Span::from_secs(1);
