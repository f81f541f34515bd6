//! The client of a server that stores records.

use std::fmt;

use faultline_sim::{Cx, NodeId, Protocol, Span, exactly};

use super::message::{Number, RecordAnswer, RecordRequest};
use super::{RecordRule, reasons};
use crate::fire;

/// A protocol whose clients are [`Client`]s.
pub trait RecordProtocol:
    Protocol<
        Msg: From<RecordRequest>,
        Timer: From<ClientTimer>,
        Rule: From<RecordRule>,
        Durable: From<Memory>,
    >
{
    /// Returns the client's settings from the lab's configuration.
    fn pace(config: &Self::Config) -> ClientSettings;
}

/// The settings of a [`Client`].
#[derive(Clone, Copy, Debug)]
pub struct ClientSettings {
    /// The server that stores the records.
    pub keeper: NodeId,
    /// Number of records. They are numbered from 1.
    pub records: u8,
    /// The maximum value of a record.
    pub greatest: u64,
    /// The time between two reads.
    pub read: Span,
    /// The time between two writes.
    pub write: Span,
    /// The timeout after which a write is retried.
    pub patience: Span,
}

/// The timers of a [`Client`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ClientTimer {
    /// The next read is due.
    Read,
    /// The next write is due.
    Write,
    /// The pending write has timed out.
    Answer,
}

impl fmt::Display for ClientTimer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            ClientTimer::Read => "read",
            ClientTimer::Write => "write",
            ClientTimer::Answer => "answer",
        })
    }
}

/// A write that has not been confirmed yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PendingWrite {
    pub record: u8,
    pub number: Number,
    pub value: u64,
}

/// The client's durable state, which survives a crash.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Memory {
    last_request_number: Number,
    /// The unconfirmed write. It may already have taken effect, so it must be retried rather than forgotten.
    pending_write: Option<PendingWrite>,
}

/// A client that periodically reads and writes records.
#[derive(Clone, Debug)]
pub struct Client {
    durable: Memory,
    /// The sequence number of the read that is waiting for its answer, if any.
    pending_read: Option<Number>,
    /// Number of the record that was read most recently.
    last_read_record: u8,
    /// Number of the record that was written most recently.
    last_written_record: u8,
    /// The result of the last answered read: the record, and its value unless it was lost.
    last_read_result: Option<(u8, Option<u64>)>,
    /// The position in the client's random stream.
    random_stream_position: u64,
}

impl Client {
    /// Starts the client from its saved state, and schedules the retry of any unconfirmed write.
    pub fn start<P: RecordProtocol>(memory: Memory, cx: &mut Cx<'_, P>) -> Client {
        let settings = P::pace(cx.config());
        cx.set_timer(ClientTimer::Read.into(), exactly(settings.read));
        cx.set_timer(ClientTimer::Write.into(), exactly(settings.write));
        if memory.pending_write.is_some() {
            cx.set_timer(ClientTimer::Answer.into(), exactly(settings.patience));
        }

        let last_written_record = memory.pending_write.map_or(0, |writing| writing.record);
        Client {
            durable: memory,
            pending_read: None,
            last_read_record: 0,
            last_written_record,
            last_read_result: None,
            random_stream_position: memory.last_request_number,
        }
    }

    /// Returns whether the client is waiting for the answer to a read.
    pub fn waits(&self) -> bool {
        self.pending_read.is_some()
    }

    /// Returns the number of the record that was read most recently.
    pub(super) fn last_read_record(&self) -> u8 {
        self.last_read_record
    }

    /// Returns the number of the record that was written most recently.
    pub(super) fn last_written_record(&self) -> u8 {
        self.last_written_record
    }

    /// Returns the result of the last answered read: the record, and its value unless it was lost.
    pub fn last_read_result(&self) -> Option<(u8, Option<u64>)> {
        self.last_read_result
    }

    /// Handles a timer by sending a read, a new write or a retry.
    pub fn on_timer<P: RecordProtocol>(&mut self, timer: ClientTimer, cx: &mut Cx<'_, P>) {
        let settings = P::pace(cx.config());
        match timer {
            ClientTimer::Read => {
                cx.set_timer(ClientTimer::Read.into(), exactly(settings.read));
                let record = 1 + cx
                    .pick_for_users(&mut self.random_stream_position, settings.records.into())
                    as u8;
                self.read(record, cx);
            }
            ClientTimer::Write => {
                cx.set_timer(ClientTimer::Write.into(), exactly(settings.write));
                if self.durable.pending_write.is_some() {
                    return fire!(cx, OneWriteAtATime);
                }
                let value = match settings.greatest {
                    u64::MAX => cx.pick_for_users(&mut self.random_stream_position, u64::MAX),
                    greatest => cx.pick_for_users(&mut self.random_stream_position, greatest + 1),
                };
                self.write(self.last_written_record % settings.records + 1, value, cx);
            }
            ClientTimer::Answer => {
                fire!(cx, WriteAgain, waited = settings.patience);
                self.send_write(cx);
            }
        }
    }

    /// Sends a request that the learner has entered, if its record and value are in range.
    pub fn on_command<P: RecordProtocol>(&mut self, request: RecordRequest, cx: &mut Cx<'_, P>) {
        let ClientSettings { records, greatest, .. } = P::pace(cx.config());
        match request {
            RecordRequest::Read { record, .. } if (1..=records).contains(&record) => {
                self.read(record, cx)
            }
            RecordRequest::Write { record, value, .. }
                if (1..=records).contains(&record) && value <= greatest =>
            {
                self.write(record, value, cx);
            }
            RecordRequest::Read { .. } | RecordRequest::Write { .. } => {
                fire!(cx, NoSuchRecord, records, greatest);
            }
        }
    }

    fn next_request_number(&mut self) -> Number {
        self.durable.last_request_number += 1;
        self.durable.last_request_number
    }

    fn read<P: RecordProtocol>(&mut self, record: u8, cx: &mut Cx<'_, P>) {
        let number = self.next_request_number();
        self.pending_read = Some(number);
        self.last_read_record = record;
        cx.save(self.durable.into());
        fire!(cx, ReadRecord, record);
        cx.handle_request(number);
        cx.send(P::pace(cx.config()).keeper, RecordRequest::Read { record, number }.into());
    }

    fn write<P: RecordProtocol>(&mut self, record: u8, value: u64, cx: &mut Cx<'_, P>) {
        let number = self.next_request_number();
        self.durable.pending_write = Some(PendingWrite { record, number, value });
        self.last_written_record = record;
        cx.save(self.durable.into());
        fire!(cx, WriteRecord, record, value);
        cx.handle_request(number);
        self.send_write(cx);
    }

    fn send_write<P: RecordProtocol>(&self, cx: &mut Cx<'_, P>) {
        let Some(PendingWrite { record, number, value }) = self.durable.pending_write else {
            return;
        };
        let settings = P::pace(cx.config());
        cx.send(settings.keeper, RecordRequest::Write { record, number, value }.into());
        cx.set_timer(ClientTimer::Answer.into(), exactly(settings.patience));
    }

    /// Handles an answer from the server. Answers to earlier requests are ignored.
    pub fn on_answer<P: RecordProtocol>(&mut self, answer: RecordAnswer, cx: &mut Cx<'_, P>) {
        let server = P::pace(cx.config()).keeper;
        let writes = self.durable.pending_write.map(|writing| writing.number);

        match answer {
            RecordAnswer::Written { record, number } if writes == Some(number) => {
                self.durable.pending_write = None;
                cx.save(self.durable.into());
                cx.cancel_timer(ClientTimer::Answer.into());
                fire!(cx, HearWritten, record);
            }
            RecordAnswer::Value { record, number, value } if self.pending_read == Some(number) => {
                self.pending_read = None;
                self.last_read_result = Some((record, Some(value)));
                fire!(cx, HearValue, record, value);
                cx.trust(server);
            }
            RecordAnswer::Lost { record, number } if self.pending_read == Some(number) => {
                self.pending_read = None;
                self.last_read_result = Some((record, None));
                fire!(cx, HearLost, record);
                cx.suspect(server);
            }
            RecordAnswer::Written { number, .. }
            | RecordAnswer::Value { number, .. }
            | RecordAnswer::Lost { number, .. } => {
                fire!(cx, IgnoreOldAnswer, number);
            }
        }
    }
}
