//! Actions to suggest to the learner. A lab can provide its own suggestions. Otherwise, a lab that has a leader gets
//! generic suggestions. While a fault is present, the first suggestion repairs it.

use faultline_kit::Lab;
use faultline_sim::stage::SuggestedAction;
use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, Input, Look, Scene, Span, tr};

use crate::explain::names::labels::input_label;

/// Maximum number of suggested actions.
pub(crate) const SUGGESTIONS_MAX: usize = 3;

/// Returns the actions to suggest for this scene, most instructive first.
pub fn suggested_actions(lab: &Lab, scene: &Scene) -> Vec<SuggestedAction> {
    let mut acts = if !scene.stage.acts.is_empty() {
        scene.stage.acts.clone()
    } else if super::leader::has_leaders(lab) {
        leader_actions(lab, scene)
    } else {
        Vec::new()
    };

    put_repair_first(lab, scene, &mut acts);
    acts.truncate(SUGGESTIONS_MAX);
    acts.iter_mut().for_each(|act| act.label = lab.with_node_names(&act.label));
    acts
}

/// Moves the repair of the latest fault to the front, or adds one. Only the lab knows how to repair its own faults.
fn put_repair_first(lab: &Lab, scene: &Scene, acts: &mut Vec<SuggestedAction>) {
    let present = scene.faults.iter().rev().filter(|fault| fault.present);
    let Some(repair) = present.filter_map(|it| scene.fault_input(it.id)).find_map(repair_of) else {
        return;
    };

    let repairs = |action: &SuggestedAction| {
        action.inputs.contains(&repair)
            || repair == Input::HealAll && heals_every_cut(scene, action)
    };
    let action = match acts.iter().position(repairs) {
        Some(index) => acts.remove(index),
        None => SuggestedAction::new(input_label(lab, &repair), vec![repair]),
    };
    acts.insert(0, action);
}

fn heals_every_cut(scene: &Scene, action: &SuggestedAction) -> bool {
    let mut cuts = scene.links.iter().filter(|it| it.cut);
    action.inputs.iter().any(|it| matches!(it, Input::Heal(..)))
        && cuts.all(|it| action.inputs.contains(&Input::Heal(it.from, it.to)))
}

fn repair_of(fault: &Input) -> Option<Input> {
    match *fault {
        Input::Crash(node) => Some(Input::Restart(node)),
        Input::Pause(node) => Some(Input::Resume(node)),
        Input::Cut(..) | Input::Partition(_) | Input::Link(..) => Some(Input::HealAll),
        Input::Slow(node, _) => Some(Input::Slow(node, Span::ZERO)),
        Input::SlowDisk(node, _) => Some(Input::SlowDisk(node, Span::ZERO)),
        Input::Skew(node, _) => Some(Input::Skew(node, 0)),
        _ => None,
    }
}

/// Returns an action that kills the leader (or a candidate, if there is no leader), followed by actions that heal the
/// network and restart or resume stopped nodes.
fn leader_actions(lab: &Lab, scene: &Scene) -> Vec<SuggestedAction> {
    let is_candidate =
        |node: &&SceneNode| node.condition == Condition::Up && node.view.look == Look::Candidate;
    let kill = |node| SuggestedAction::new(tr!("Kill {node}"), vec![Input::Crash(node)]);
    let leader = super::leader(scene).map(|leader| SuggestedAction {
        label: tr!("Kill {leader}, the leader"),
        short_label: Some(input_label(lab, &Input::Crash(leader))),
        ..kill(leader)
    });

    // A leader without a quorum also looks like a candidate, so this label names no role.
    let kill = leader.or_else(|| scene.nodes.iter().find(is_candidate).map(|it| kill(it.id)));
    let is_cut = scene.links.iter().any(|link| link.cut);
    let heal = is_cut.then(|| SuggestedAction::new(tr!("Heal the network"), vec![Input::HealAll]));

    let repairs =
        scene.nodes.iter().filter_map(|&SceneNode { id, condition, .. }| match condition {
            Condition::Down => Some(SuggestedAction::new(
                tr!("Restart {node}", node = id),
                vec![Input::Restart(id)],
            )),
            Condition::Paused => {
                Some(SuggestedAction::new(tr!("Resume {node}", node = id), vec![Input::Resume(id)]))
            }
            Condition::Up => None,
        });

    kill.into_iter().chain(heal).chain(repairs).collect()
}
