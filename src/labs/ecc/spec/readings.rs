//! The lab's goals, selectors, metrics and facts.

use faultline_sim::{World, readings};

use super::{EccSpec, TrackedRecord, live_server};
use crate::protocol::code::RecordLabel;
use crate::protocol::node::{Node, SERVER};
use crate::protocol::server::StoredRecord;

readings! {
    |spec: &EccSpec, world: &World<Node>|

    /// Every record can be read correctly.
    goal "all-right" => spec.all_records_readable(world),
    /// No bit of any record is wrong.
    goal "unharmed" => spec.records.iter().all(|it| it.wrong_bit_count == 0),
    /// So far, no client has received a wrong value as if it were right.
    goal "nobody-misled" => spec.ground_truth.wrong_answers() == 0,

    /// The server, while a bit of one of its records is wrong.
    selector "harmed" => spec.records.iter().any(|it| it.wrong_bit_count > 0).then_some(SERVER),

    /// The bits that the server has corrected, or 0 while it is down.
    metric count "bits corrected" => live_server(world).map_or(0, |it| it.corrected_bits),
    /// The reads that found an uncorrectable error, or 0 while the server is down.
    metric count "found damaged, beyond correction" => live_server(world).map_or(0, |it| it.uncorrectable_reads),
    /// The reads that the server has answered with a wrong value.
    metric count "wrong values handed out" => spec.ground_truth.wrong_answers(),

    /// The code can correct a flipped bit.
    fact flag "corrects" => world.config().can_correct(),
    /// The value of the record's latest confirmed write.
    fact text "written"(record: u64) => spec.known_and_stored(record, world)?.0.value,
    /// The value that the record's bits decode to now, or `error`.
    fact text "reads-as"(record: u64) => {
        let (_, stored) = spec.known_and_stored(record, world)?;
        let label = RecordLabel { record_number: record.try_into().ok()?, write_number: stored.write_number };
        world.config().decode(&mut stored.bits.clone(), label).value().map_or("error".into(), |it| it.to_string())
    },
    /// The bits of the record that differ from the correct encoding.
    fact count "wrong-bits"(record: u64) => {
        let (known, stored) = spec.known_and_stored(record, world)?;
        stored.bits.differences(&known.expected_bits).len()
    },
    /// The record has been read since it was damaged.
    fact flag "was-read"(record: u64) => spec.known_and_stored(record, world)?.0.damaged_read.is_some(),
    /// The bits that were wrong at the first read after the record was damaged.
    fact count "wrong-bits-when-read"(record: u64) => {
        let (known, _) = spec.known_and_stored(record, world)?;
        known.damaged_read.as_ref().map_or(0, |read| read.bits.differences(&known.expected_bits).len())
    },
    /// The last read of the record returned a wrong value, and a write has removed the damage.
    fact flag "rewritten-after-misread"(record: u64) => {
        let (known, _) = spec.known_and_stored(record, world)?;
        known.was_misread && known.was_overwritten
    },
    /// An attacker has changed the record since its last write.
    fact flag "tampered"(record: u64) => spec.known_and_stored(record, world)?.0.is_tampered,
}

impl EccSpec {
    /// Returns the observer's and the server's copy of the record with this number, unless the server is down.
    fn known_and_stored<'a>(
        &'a self,
        record: u64,
        world: &'a World<Node>,
    ) -> Option<(&'a TrackedRecord, &'a StoredRecord)> {
        let index = usize::try_from(record).ok()?.checked_sub(1)?;
        Some((self.records.get(index)?, &live_server(world)?.records[index]))
    }
}
