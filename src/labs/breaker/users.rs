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

/// Returns `last` with the outcomes that the request log reports, so that a picture agrees with the served count. The
/// failed requests count as rejected only if all of them were.
pub fn with_logged_outcomes(last: Counts, requests: &RequestLog) -> Counts {
    let service = requests.service();
    let (good, bad) = (u64::from(service.total - service.failing), u64::from(service.failing));
    let refused = if last.refused > 0 && last.refused == last.bad { bad } else { 0 };
    Counts { good, bad, refused, ..last }
}
