//! Actions to suggest to the learner. A lab can provide its own suggestions. Otherwise, a lab that has a leader gets
//! generic suggestions.

use faultline_kit::Lab;
use faultline_sim::stage::SuggestedAction;
use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, Input, Look, Scene, tr};

/// Maximum number of suggested actions.
pub const SUGGESTIONS_MAX: usize = 3;

/// Returns the actions to suggest for this scene, most instructive first.
pub fn suggested_actions(lab: &Lab, scene: &Scene) -> Vec<SuggestedAction> {
    let mut acts = match scene.stage.acts.is_empty() {
        true if super::leader::has_leaders(lab) => leader_actions(scene),
        true => Vec::new(),
        false => scene.stage.acts.clone(),
    };
    acts.truncate(SUGGESTIONS_MAX);
    acts.iter_mut().for_each(|act| act.label = lab.with_node_names(&act.label));
    acts
}

/// Returns an action that kills the leader (or a candidate, if there is no leader), followed by actions that heal the
/// network and restart or resume stopped nodes.
fn leader_actions(scene: &Scene) -> Vec<SuggestedAction> {
    let is_candidate =
        |node: &&SceneNode| node.condition == Condition::Up && node.view.look == Look::Candidate;
    let leader = super::leader(scene).map(|id| (id, tr!("Kill {leader}, the leader", leader = id)));
    // A leader without a quorum also looks like a candidate, so this label names no role.
    let candidate =
        scene.nodes.iter().find(is_candidate).map(|it| (it.id, tr!("Kill {node}", node = it.id)));
    let kill =
        leader.or(candidate).map(|(id, label)| SuggestedAction::new(label, vec![Input::Crash(id)]));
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
