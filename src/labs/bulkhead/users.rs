//! Shows the users as the request log sees them.

use faultline_kit::path::flow::Counts;
use faultline_kit::path::stage::{format_with_separators, users_figure};
use faultline_kit::path::{Mechanism, PathNode};
use faultline_sim::stage::{Figure, Part, Shape, Tone};
use faultline_sim::{NodeId, RequestLog, World};

/// Returns the users' figure. While requests are waiting for an answer, it shows their number instead of the rate.
pub fn users_or_waiting<M: Mechanism>(
    world: &World<PathNode<M>>,
    last: Counts,
    requests: &RequestLog,
) -> Part {
    match requests.waiting(world.now()) {
        0 => users_figure(world, last),
        waiting => Figure::new(Shape::Crowd)
            .title("Users", Tone::Plain)
            .note(format!("{} waiting", format_with_separators(waiting.into())), Tone::Doubt)
            .into_node_part(NodeId::client(1)),
    }
}
