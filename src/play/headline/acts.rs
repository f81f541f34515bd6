//! What to do now: the lab's own acts, or, where nodes stand in a ring, those that every such lab has.

use faultline_kit::Lab;
use faultline_sim::stage::Act;
use faultline_sim::{Condition, Input, NodeId, Scene};

/// At most so many acts are offered.
pub const ACTS_MAX: usize = 3;

/// The acts that make sense now, the one that says most first.
pub fn acts(lab: &Lab, scene: &Scene) -> Vec<Act> {
    let mut acts = match scene.stage.acts.is_empty() {
        true if super::has_leaders(lab) => of_leaders(scene),
        true => Vec::new(),
        false => scene.stage.acts.clone(),
    };
    acts.truncate(ACTS_MAX);
    acts
}

/// Take the leader away, in one way or another, and bring it back.
fn of_leaders(scene: &Scene) -> Vec<Act> {
    let mut acts = Vec::new();
    if scene.links.iter().any(|link| link.cut) {
        acts.push(Act::new("Mend all links", vec![Input::HealAll]));
    }
    for node in &scene.nodes {
        let id = node.id;
        match node.condition {
            Condition::Down => {
                acts.push(Act::new(format!("Start {id} again"), vec![Input::Restart(id)]))
            }
            Condition::Paused => {
                acts.push(Act::new(format!("Resume {id}"), vec![Input::Resume(id)]))
            }
            Condition::Up => {}
        }
    }
    let Some(leader) = super::leader(scene) else { return acts };
    let crash = Act::new(format!("Crash the leader {leader}"), vec![Input::Crash(leader)]);
    if !acts.is_empty() {
        acts.insert(1, crash);
        return acts;
    }
    let others: Vec<NodeId> =
        scene.nodes.iter().map(|node| node.id).filter(|id| *id != leader).collect();
    let apart = Input::Partition(vec![vec![leader], others]);
    vec![crash, Act::new(format!("Cut the leader {leader} off"), vec![apart])]
}
