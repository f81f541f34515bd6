//! The suggested actions.

use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, World, tr};

use crate::protocol::node::{Node, SERVER};
use crate::spec::{CLIENT, EccSpec, TrackedRecord};

pub fn flip(record: usize, bit: usize) -> Input {
    Input::Fault(SERVER, format!("flip {record} {bit}"))
}

pub fn suggested(spec: &EccSpec, world: &World<Node>) -> Vec<SuggestedAction> {
    match world.condition(SERVER) {
        Some(Condition::Down) => {
            vec![SuggestedAction::new(tr!("Restart the server"), vec![Input::Restart(SERVER)])]
        }
        Some(Condition::Paused) => {
            vec![SuggestedAction::new(tr!("Resume the server"), vec![Input::Resume(SERVER)])]
        }
        Some(Condition::Up) | None => for_shown_record(spec, world),
    }
}

fn for_shown_record(spec: &EccSpec, world: &World<Node>) -> Vec<SuggestedAction> {
    let TrackedRecord { value, wrong_bit_count: wrong, damaged_read: found, .. } =
        &spec.records[spec.focused_record_index];
    let number = spec.focused_record_index + 1;
    let read = Input::Command(CLIENT, format!("read {number}"));

    let misled = found.as_ref().is_some_and(|it| it.decode_result.value() != Some(*value));
    if *wrong > 0 || misled {
        let rewrite = Input::Command(CLIENT, format!("write {number} {value}"));
        return vec![SuggestedAction::new(tr!("Rewrite record {number}"), vec![rewrite])];
    }

    let flips = |positions: &[usize]| {
        positions.iter().map(|position| flip(number, *position)).chain([read.clone()]).collect()
    };
    if world.config().can_correct() {
        return vec![
            SuggestedAction::new(tr!("Flip three bits at once"), flips(&[1, 3, 5])),
            SuggestedAction::new(tr!("Flip two bits at once"), flips(&[3, 5])),
            SuggestedAction::new(tr!("Flip one bit"), flips(&[3])),
        ];
    }

    let other = if *value == 13 { 6 } else { 13 };
    let tamper = Input::Fault(SERVER, format!("tamper {number} {other}"));
    let lost = Input::Fault(SERVER, "lose-write".into());
    let write = Input::Command(CLIENT, format!("write {number} {other}"));
    vec![
        SuggestedAction::new(tr!("Let an attacker change it"), vec![tamper, read.clone()]),
        SuggestedAction::new(tr!("Lose a write"), vec![lost, write]),
        SuggestedAction::new(tr!("Flip two bits at once"), flips(&[0, 1])),
    ]
}
