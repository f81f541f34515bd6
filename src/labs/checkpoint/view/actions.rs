//! The suggested actions for the worker and for the bank.

use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, NodeId, World, tr};

use crate::protocol::bank;
use crate::protocol::node::Node;
use crate::spec::{WORKER, live_worker};

pub fn for_worker(world: &World<Node>) -> Vec<SuggestedAction> {
    let Some(worker) = live_worker(world) else {
        return vec![SuggestedAction::new(tr!("Restore the power"), vec![Input::Restart(WORKER)])];
    };

    let cut = vec![Input::Crash(WORKER)];
    let paused = world.condition(WORKER) == Some(Condition::Paused);
    if paused {
        return vec![SuggestedAction::new(tr!("Resume the worker"), vec![Input::Resume(WORKER)])];
    }

    match worker.process {
        None => vec![SuggestedAction::new(tr!("Cut the power"), cut)],
        Some(process) if process.pending_checkpoint.is_some() => {
            vec![
                SuggestedAction::new(tr!("Cut the power while it saves"), cut),
                SuggestedAction::new(
                    tr!("Kill the process"),
                    vec![Input::Fault(WORKER, "die".into())],
                ),
            ]
        }
        Some(_) => vec![
            SuggestedAction::new(tr!("Kill the process"), vec![Input::Fault(WORKER, "die".into())]),
            SuggestedAction::new(tr!("Save now"), vec![Input::Command(WORKER, "save".into())]),
            SuggestedAction::new(tr!("Cut the power"), cut),
        ],
    }
}

pub fn for_bank(world: &World<Node>) -> Vec<SuggestedAction> {
    let condition = |id: &NodeId| world.condition(*id);
    let branches = world.roster().all('b');
    let down = branches.iter().find(|id| condition(id) == Some(Condition::Down));
    let last = branches.last().copied().unwrap_or(bank::INITIATOR);
    let save = SuggestedAction::new(
        tr!("Take a snapshot of all branches"),
        vec![Input::Command(bank::INITIATOR, "save".into())],
    );

    match down {
        Some(id) => vec![SuggestedAction::new(
            tr!("Restart branch {number}", number = id.number()),
            vec![Input::Restart(*id)],
        )],
        None => vec![
            save,
            SuggestedAction::new(
                tr!("Kill branch {number}", number = last.number()),
                vec![Input::Crash(last)],
            ),
        ],
    }
}
