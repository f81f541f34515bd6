//! The users' figure.

use faultline_sim::stage::{Figure, Part, Shape, Tone};
use faultline_sim::{Condition, NodeId, World};

use super::{counted, users_lane};
use crate::path::flow::Counts;
use crate::path::load::Arrivals;
use crate::path::mechanism::{Config as _, Mechanism};
use crate::path::node::PathNode;

/// Returns two stage parts: the users' figure, and the lane from the users to the node `to`. Answers and rejections
/// return on the same lane.
pub fn users<M: Mechanism>(world: &World<PathNode<M>>, last: Counts, to: NodeId) -> [Part; 2] {
    [users_figure(world, last), users_lane(world, last, &[NodeId::client(1), to])]
}

/// Returns the users' calls per second. For a steady load this is the configured rate, so that the picture agrees with
/// the setting. For any other load it is the number of offered calls in `last`, which covers at most the last 1.1 s.
pub fn offered_rate<M: Mechanism>(world: &World<PathNode<M>>, last: Counts) -> u64 {
    let plan = world.config().plan();
    let is_steady = matches!(plan.arrivals, Arrivals::Constant | Arrivals::Poisson)
        && world.condition(NodeId::client(1)) == Some(Condition::Up);
    if is_steady { plan.rate } else { last.offered }
}

/// Returns the figure for the users of client c1, labelled with their request rate.
pub fn users_figure<M: Mechanism>(world: &World<PathNode<M>>, last: Counts) -> Part {
    let rate = format!("{}/s", counted(offered_rate(world, last), "call", "calls"));
    crowd(world, rate, Tone::Quiet)
}

/// Returns the users' figure with a note. If their client has stopped, the figure says so instead.
fn crowd<M: Mechanism>(world: &World<PathNode<M>>, note: String, tone: Tone) -> Part {
    let client = NodeId::client(1);
    let (note, tone) = match world.condition(client) {
        Some(Condition::Down) => ("Client crashed".into(), Tone::Bad),
        Some(Condition::Paused) => ("Client paused".into(), Tone::Bad),
        Some(Condition::Up) | None => (note, tone),
    };
    Figure::new(Shape::Crowd).title("Users", Tone::Plain).note(note, tone).into_node_part(client)
}
