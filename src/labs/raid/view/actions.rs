//! The suggested actions.

use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, NodeId, tr};

use crate::LAB;
use crate::protocol::message::ARRAY;
use crate::protocol::node::Durable;
use crate::spec::health::ArrayHealth;

pub fn suggested(health: &ArrayHealth) -> Vec<SuggestedAction> {
    let world = health.world;
    let disks = health.world.roster().all('d');
    let in_state = |condition| {
        disks.iter().copied().filter(move |disk| health.disk_condition(*disk) == condition)
    };
    let up: Vec<_> = in_state(Condition::Up).collect();
    let down: Vec<_> = in_state(Condition::Down).collect();

    let mut actions = Vec::new();
    if health.disk_condition(ARRAY) == Condition::Down {
        actions.push(SuggestedAction::new(tr!("Restart the array"), vec![Input::Restart(ARRAY)]));
    }
    if let Some(paused) = in_state(Condition::Paused).next() {
        actions.push(SuggestedAction::new(tr!("Resume {paused}"), vec![Input::Resume(paused)]));
    }

    if !down.is_empty() {
        let is_used = |disk: &NodeId| matches!(world.durable(*disk), Some(Durable::Disk(_)));
        let new = down.iter().flat_map(|disk| {
            let wiped = is_used(disk).then_some(Input::Wipe(*disk));
            wiped.into_iter().chain([Input::Restart(*disk)])
        });
        let label = match down[..] {
            [disk] => tr!("Replace {disk} with an empty one"),
            _ => tr!("Replace the failed disks with empty ones").to_string(),
        };
        actions.push(SuggestedAction::new(label, new.collect()));
    }

    // During a rebuild, offer to kill a disk that the rebuild reads from.
    let whole = |disk: &&NodeId| {
        (0..world.config().stripes).all(|stripe| !health.has_stale_chunk(**disk, stripe))
    };
    if let Some(&disk) = up.iter().find(whole).or(up.first()) {
        let label = if down.is_empty() { tr!("Kill {disk}") } else { tr!("Kill {disk} too") };
        actions.push(SuggestedAction::new(label, vec![Input::Crash(disk)]));
    }

    if down.is_empty() {
        let rack = disks.iter().filter(|disk| world.config().rack_of(**disk) == 1);
        let burn = rack.filter(|disk| up.contains(disk)).map(|disk| Input::Crash(*disk));
        let burn: Vec<Input> = burn.collect();
        if burn.len() > 1 {
            actions.push(SuggestedAction::new(tr!("Burn down rack 1"), burn));
        }
    }

    if let Some(&disk) = up.last() {
        let flip = Input::Fault(disk, "flip 1 3".into());
        actions.push(SuggestedAction::new(tr!("Damage a block of {disk} silently"), vec![flip]));
    }
    for action in &mut actions {
        action.label = LAB.with_node_names(&action.label);
    }
    actions
}
