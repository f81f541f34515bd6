//! The lanes on which calls and answers travel.

use faultline_sim::requests::WINDOW;
use faultline_sim::stage::{Key, Lane, Look, Part, PartKind, Stream};
use faultline_sim::{Condition, NodeId, Span, World};

use super::{format_with_separators, is_paused};
use crate::path::flow::{Counts, Flow};
use crate::path::mechanism::Mechanism;
use crate::path::node::PathNode;
use crate::path::route::{carries_answers, carries_calls};

/// Time after the latest error for which the users' lane shows errors rather than good answers.
const ERROR_STREAM_DURATION: Span = Span::from_ms(250);

/// Returns the lane from the users to the first server, on which answers and rejections also return. `path` lists the
/// nodes that a request passes, beginning with the client. Panics if it has no server.
pub fn users_lane<M: Mechanism>(world: &World<PathNode<M>>, last: Counts, path: &[NodeId]) -> Part {
    let (client, first) = (path[0], path[1]);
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
    let text = match returns || is_sending && last.bad > 0 {
        true => format!("{} {word}", format_with_separators(count)),
        false => "No answers".into(),
    };
    let answers = Stream { look, a_second: if returns { count } else { 0 }, back: true, text };
    lane_between(world, client, first, vec![calls, answers])
}

/// Returns the [`users_lane`] with the kind of answers that return now. The counts in `last` also cover earlier errors,
/// and timeouts of calls that were lost.
pub fn current_users_lane<M: Mechanism>(
    world: &World<PathNode<M>>,
    flow: &Flow,
    last: Counts,
    path: &[NodeId],
) -> Part {
    let mut part = users_lane(world, last, path);
    if let PartKind::Lane(lane) = &mut part.what
        && let Some(answers) = lane.streams.last_mut().filter(|it| last.bad > 0 && it.a_second > 0)
    {
        let error = flow.last_error.map(|(at, is_rejection)| (world.now().since(at), is_rejection));
        let have_errors_stopped = error.is_none_or(|(age, _)| age > ERROR_STREAM_DURATION);
        let bad = format_with_separators(last.bad);
        if have_errors_stopped && last.good > 0 && carries_answers(world, path) {
            (answers.look, answers.a_second) = (Look::Served, last.good);
            answers.text = format!("{} of {} served", last.good, last.good + last.bad);
        } else if error.is_none_or(|(age, _)| age > WINDOW) {
            answers.text = format!("{bad} timed out");
        } else if matches!(error, Some((_, true))) && answers.look == Look::Failed {
            (answers.look, answers.text) = (Look::Rejected, format!("{bad} not served"));
        }
    }
    part
}

/// Returns whether calls from `from` to `to` are lost, because the link is cut or `to` has crashed.
pub fn loses_calls<M: Mechanism>(world: &World<PathNode<M>>, from: NodeId, to: NodeId) -> bool {
    world.is_cut(from, to) || world.condition(to) == Some(Condition::Down)
}

/// Returns the lane between the last two nodes of `path`, which begins with the client. The lane shows `per_second`
/// calls, or none if calls cannot get that far. Panics if `path` has no server.
pub fn onward_lane<M: Mechanism>(
    world: &World<PathNode<M>>,
    path: &[NodeId],
    per_second: u64,
    text: &str,
) -> Part {
    let a_second = if carries_calls(world, path) { per_second } else { 0 };
    let calls = Stream { look: Look::Waits, a_second, back: false, text: text.into() };
    lane_between(world, path[path.len() - 2], path[path.len() - 1], vec![calls])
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
