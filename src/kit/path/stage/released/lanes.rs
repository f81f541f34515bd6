//! The lanes on which calls and answers travel.

use faultline_sim::stage::{Key, Lane, Look, Part, PartKind, Stream};
use faultline_sim::{Condition, NodeId, World};

use super::{format_with_separators, is_paused};
use crate::path::flow::Counts;
use crate::path::mechanism::Mechanism;
use crate::path::node::PathNode;
use crate::path::route::{carries_answers, carries_calls};

/// Returns the lane from the users to the first server, on which answers and rejections also return. `path` lists the
/// nodes that a request passes, beginning with the client. Panics if it has no server.
pub(super) fn users_lane<M: Mechanism>(
    world: &World<PathNode<M>>,
    last: Counts,
    path: &[NodeId],
) -> Part {
    let client = path[0];
    let first = path[1];
    let is_sending = world.condition(client) == Some(Condition::Up);
    let text = match () {
        () if !is_sending => "No calls",
        () if loses_calls(world, client, first) => "Calls are lost",
        () if is_paused(world, first) => "Calls pile up",
        () => "Calls arrive",
    };

    let a_second = if is_sending { last.offered } else { 0 };
    let calls = Stream { look: Look::Waits, a_second, back: false, text: text.into() };
    let (look, count, word, returns) = match last.bad {
        0 => (Look::Served, last.good, "served", carries_answers(world, path)),
        _ if last.refused * 2 > last.bad => {
            (Look::Rejected, last.refused, "rejected", world.reaches(first, client))
        }
        _ => (Look::Failed, last.bad, "failed", carries_calls(world, &[client, first, client])),
    };

    // Requests also fail without an answer, when their users give up.
    let text = if returns || is_sending && last.bad > 0 {
        format!("{} {word}", format_with_separators(count))
    } else {
        "No answers".into()
    };

    let answers = Stream { look, a_second: if returns { count } else { 0 }, back: true, text };
    lane_between(world, client, first, vec![calls, answers])
}

/// Returns whether calls from `from` to `to` are lost, because the link is cut or `to` has crashed.
fn loses_calls<M: Mechanism>(world: &World<PathNode<M>>, from: NodeId, to: NodeId) -> bool {
    world.is_cut(from, to) || world.condition(to) == Some(Condition::Down)
}

/// Returns a lane between two nodes. The lane is drawn as cut if the link is cut in either direction.
pub fn lane_between<M: Mechanism>(
    world: &World<PathNode<M>>,
    from: NodeId,
    to: NodeId,
    streams: Vec<Stream>,
) -> Part {
    let cut = world.is_cut(from, to) || world.is_cut(to, from);
    let lane = Lane { between: Some((from, to)), streams, cut };
    Part::new(Key("way", Key::node(from).1 << 16 | Key::node(to).1), PartKind::Lane(lane))
}
