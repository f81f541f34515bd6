//! The legend of the stage, which explains the symbols that are currently visible.

use faultline_play::explain::names::words::SceneExt;
use faultline_sim::language::translate;
use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, Look, Scene, tr};

/// A symbol on the stage. `Belief`, `Log`, `Level` and `Text` are no longer drawn, because captions have replaced them.
#[derive(Clone, Debug, PartialEq)]
pub enum Sign {
    /// The icon of a role.
    Look(Look),
    /// A node that is down.
    Crashed,
    /// A node that is paused.
    Paused,
    /// The ring around a node that shows its next timer.
    Timer,
    /// A node's belief.
    Belief {
        /// Whether the belief is correct.
        right: bool,
    },
    /// The miniature of a node's log.
    Log,
    /// The miniature of a fill level.
    Level,
    /// A node that another node suspects.
    Suspected,
    /// A node with a lab-specific fault.
    Fault,
    /// A node that has been slowed down.
    Slow,
    /// A node with a skewed clock.
    Clock,
    /// A cut link.
    Cut,
    /// A message in flight.
    Message,
    /// A short text inside a node, such as `t4`.
    Text(String),
}

/// Returns the symbols in a scene and their meanings, in order of first appearance.
pub fn legend(scene: &Scene) -> Vec<(Sign, String)> {
    let mut legend: Vec<(Sign, String)> = Vec::new();
    for (sign, means) in scene.nodes.iter().flat_map(|node| node_legend_entries(scene, node)) {
        if legend.iter().all(|(known, _)| *known != sign) {
            legend.push((sign, means));
        }
    }

    if scene.links.iter().any(|link| link.cut) {
        legend.push((Sign::Cut, tr!("link is cut").to_string()));
    }
    if !scene.messages.is_empty() {
        legend.push((Sign::Message, tr!("message in flight").to_string()));
    }
    legend
}

fn node_legend_entries(scene: &Scene, node: &SceneNode) -> Vec<(Sign, String)> {
    let mut signs = match node.condition {
        Condition::Down => vec![(Sign::Crashed, tr!("crashed").to_string())],
        Condition::Paused => vec![(Sign::Paused, tr!("paused").to_string())],
        Condition::Up => vec![(Sign::Look(node.view.look), translate(node.view.role).to_string())],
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
        tr!("time until its next timer"),
    );

    add(
        !scene.suspected_by(node.id).is_empty(),
        Sign::Suspected,
        tr!("suspected of having failed"),
    );

    add(node.ails, Sign::Fault, tr!("has a fault"));
    add(node.slow.max(node.slow_disk).us() > 0, Sign::Slow, tr!("slow"));
    add(node.skew_ppm != 0, Sign::Clock, tr!("its clock is skewed"));
    signs
}
