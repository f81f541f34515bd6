//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_sim::{Claim, NodeId, RequestLog, Span, World, claim};

use crate::protocol::code::DecodeResult;
use crate::protocol::node::{Node, SERVER};
use crate::spec::{Damage, EccSpec, live_server};

/// How long the headline reports a successful correction.
const CORRECTION_NOTICE_DURATION: Span = Span::from_secs(10);

pub fn claim(spec: &EccSpec, world: &World<Node>, requests: &RequestLog) -> Option<Claim> {
    let client = NodeId::client(1);
    if !world.reaches(client, SERVER) || !world.reaches(SERVER, client) {
        return None;
    }

    // Damaged bits do not explain why intact records fail.
    let damaged = spec.records.iter().filter(|record| record.wrong_bit_count > 0).count();
    if requests.service().failing as usize > damaged {
        let record = spec.focused_record_index + 1;
        let known = &spec.records[spec.focused_record_index];
        let is_only_failure =
            requests.service().failing == 1 && !requests.serves_client(record - 1);
        return (is_only_failure && known.was_misread && known.was_overwritten)
            .then(|| claim!(rewritten_after_wrong_read, record));
    }

    let is_waiting = requests.waiting(world.now()) > 0 && !requests.service().failed;
    let is_intact = spec.records.iter().all(|record| record.wrong_bit_count == 0)
        && requests.serves_everybody(world.now())
        && world.ledger().faults().all(|fault| !fault.present);
    damage_claim(spec, world).filter(|_| !is_waiting).or_else(|| is_intact.then(|| claim!(intact)))
}

/// Describes the damage to the record that the stage shows, and how the code has handled it.
fn damage_claim(spec: &EccSpec, world: &World<Node>) -> Option<Claim> {
    let record = spec.focused_record_index + 1;
    let known = &spec.records[spec.focused_record_index];
    let stored = &live_server(world)?.records[spec.focused_record_index].bits;
    let Some(read) = &known.damaged_read else {
        return match known.damage() {
            _ if known.wrong_bit_count == 0 => None,
            Damage::Flips(bits) => Some(claim!(flips_unread, record, bits)),
            Damage::Tampered => Some(claim!(tampering_unread, record)),
            Damage::Replaced => None,
        };
    };

    let Some(got) = read.decode_result.value() else {
        return (*stored == read.bits && known.wrong_bit_count > 0).then(|| match read.damage {
            Damage::Flips(bits) if world.config().can_correct() => {
                claim!(uncorrectable, record, bits)
            }
            Damage::Flips(bits) => claim!(flips_detected, record, bits),
            Damage::Tampered => claim!(tampering_detected, record),
            Damage::Replaced => claim!(replacement_detected, record),
        });
    };

    if got == known.value {
        let is_recent = world.now().since(read.at) < CORRECTION_NOTICE_DURATION;
        let is_corrected = read.damage == Damage::Flips(1) && known.wrong_bit_count == 0;
        return (is_recent && is_corrected).then(|| claim!(corrected, record));
    }
    if world.config().unchecked_value(stored) != got {
        return None;
    }

    // A value may have 64 bits, which is more than a number in a claim has.
    let written = known.value.to_string();
    let got = got.to_string();
    match (read.damage, read.decode_result) {
        (Damage::Tampered, _) => Some(claim!(tampering_undetected, record, written, got)),
        (Damage::Replaced, _) => Some(claim!(replacement_undetected, record, written, got)),
        (Damage::Flips(bits), DecodeResult::Corrected(..)) => (known.wrong_bit_count == bits + 1)
            .then(|| claim!(miscorrected, record, bits, written, got)),
        (Damage::Flips(bits), DecodeResult::Clean(_) | DecodeResult::Damaged) => {
            (*stored == read.bits).then(|| claim!(flips_undetected, record, bits, written, got))
        }
    }
}
