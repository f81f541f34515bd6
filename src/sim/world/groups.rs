//! Inputs that name a group of replicas, such as `crash web`.

use crate::id::NodeId;
use crate::input::Input;
use crate::protocol::Roster;

/// Expands an input that names groups into one input for each member, or for each pair of members if the input targets
/// a link. Unknown names are left as they are.
pub fn expand(input: &Input, roster: &Roster) -> Vec<Input> {
    let members = |node: &NodeId| match roster.members(*node) {
        members if members.is_empty() => vec![*node],
        members => members,
    };
    let each = |node, make: &dyn Fn(NodeId) -> Input| members(node).into_iter().map(make).collect();

    let pairs = |from, to, make: &dyn Fn(NodeId, NodeId) -> Input| {
        members(from)
            .into_iter()
            .flat_map(|from| members(to).into_iter().map(move |to| make(from, to)))
            .collect()
    };

    match input {
        Input::Crash(node) => each(node, &Input::Crash),
        Input::Restart(node) => each(node, &Input::Restart),
        Input::Wipe(node) => each(node, &Input::Wipe),
        Input::Pause(node) => each(node, &Input::Pause),
        Input::Resume(node) => each(node, &Input::Resume),
        Input::Slow(node, span) => each(node, &|node| Input::Slow(node, *span)),
        Input::SlowDisk(node, span) => each(node, &|node| Input::SlowDisk(node, *span)),
        Input::Skew(node, ppm) => each(node, &|node| Input::Skew(node, *ppm)),
        Input::FireTimer(node, timer) => each(node, &|node| Input::FireTimer(node, timer.clone())),
        Input::Command(node, words) => each(node, &|node| Input::Command(node, words.clone())),
        Input::Fault(node, words) => each(node, &|node| Input::Fault(node, words.clone())),
        Input::Cut(from, to) => pairs(from, to, &Input::Cut),
        Input::Heal(from, to) => pairs(from, to, &Input::Heal),
        Input::Link(from, to, settings) => {
            pairs(from, to, &|from, to| Input::Link(from, to, *settings))
        }
        Input::Partition(sides) => vec![Input::Partition(
            sides.iter().map(|side| side.iter().flat_map(members).collect()).collect(),
        )],
        Input::HealAll
        | Input::Drop(_)
        | Input::Duplicate(_)
        | Input::Delay(..)
        | Input::Hurry(_)
        | Input::Corrupt(_)
        | Input::Set(..) => vec![input.clone()],
    }
}
