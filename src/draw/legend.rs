//! What the marks on the stage mean: those that can be seen now.

use faultline_play::words::{SceneExt, node_states};
use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, Look, Scene};

/// A mark on the stage. `Belief`, `Log`, `Level` and `Text` are no longer drawn: captions say them in words.
#[derive(Clone, Debug, PartialEq)]
pub enum Sign {
    /// The picture inside a node.
    Look(Look),
    Crashed,
    Paused,
    /// The ring around a node.
    Timer,
    /// What a node believes, beside whether it is true.
    Belief {
        right: bool,
    },
    Log,
    Level,
    Suspected,
    Fault,
    Slow,
    Clock,
    Cut,
    Message,
    /// A short text inside a node: `t4`.
    Text(String),
}

/// The marks that can be seen, in the order in which one meets them, each with what it means.
pub fn legend(scene: &Scene) -> Vec<(Sign, String)> {
    let mut legend: Vec<(Sign, String)> = Vec::new();
    for (sign, means) in scene.nodes.iter().flat_map(|node| signs(scene, node)) {
        if legend.iter().all(|(known, _)| *known != sign) {
            legend.push((sign, means));
        }
    }
    if scene.links.iter().any(|link| link.cut) {
        legend.push((Sign::Cut, "link is cut".to_string()));
    }
    if !scene.messages.is_empty() {
        legend.push((Sign::Message, "message on its way".to_string()));
    }
    legend
}

fn signs(scene: &Scene, node: &SceneNode) -> Vec<(Sign, String)> {
    let states = node_states(node);
    let has = |beginning: &str| states.iter().any(|state| state.starts_with(beginning));
    let mut signs = match node.condition {
        Condition::Down => vec![(Sign::Crashed, "crashed".to_string())],
        Condition::Paused => vec![(Sign::Paused, "paused".to_string())],
        Condition::Up => vec![(Sign::Look(node.view.look), node.view.role.to_string())],
    };
    let mut add = |is_there: bool, sign: Sign, means: &str| {
        if is_there {
            signs.push((sign, means.to_string()));
        }
    };
    let is_up = node.condition != Condition::Down;
    add(
        is_up && !node.timers.is_empty() && node.view.look != Look::Client,
        Sign::Timer,
        "time until its next timer",
    );
    add(!scene.suspected_by(node.id).is_empty(), Sign::Suspected, "suspected of having failed");
    add(node.ails, Sign::Fault, "has a fault");
    add(has("slow"), Sign::Slow, "slow");
    add(has("clock"), Sign::Clock, "its clock runs wrong");
    signs
}
