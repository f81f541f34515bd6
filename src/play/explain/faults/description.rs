//! Describes what a press did, rather than what its button commands.

use faultline_kit::Lab;
use faultline_kit::words::{comma_list, format_list};
use faultline_sim::{Input, NodeId, tr, trn};

use crate::explain::names::labels::{input_label, lab_action_clause, note_with_names};
use crate::explain::names::words::{format_percent, format_span, timer_name};

/// Describes inputs that were applied together: "n4 crashed", "3 links cut".
pub(crate) fn describe(lab: &Lab, inputs: &[&Input]) -> String {
    if let [Input::Crash(node), Input::Restart(_)] = inputs {
        return note_with_names(lab, &tr!("{node} restarted"));
    }

    let are_links = |one: &&Input, next: &&Input| {
        matches!(
            (one, next),
            (Input::Cut(..), Input::Cut(..))
                | (Input::Link(..), Input::Link(..))
                | (Input::Partition(_), Input::Partition(_))
        )
    };

    let parts = inputs.chunk_by(are_links).map(|inputs| match (inputs, inputs.len()) {
        ([input], _) => describe_one(lab, input),
        ([Input::Cut(a, b), Input::Cut(c, d)], _) if (a, b) == (d, c) => {
            describe_partition(&[vec![*a], vec![*b]])
        }
        ([Input::Link(a, b, _), Input::Link(c, d, _)], _) if (a, b) == (d, c) => {
            tr!("link between {a} and {b} changed")
        }
        ([Input::Link(..), ..], count) => {
            trn!(count, "{count} link changed", "{count} links changed")
        }
        (_, count) => trn!(count, "{count} link cut", "{count} links cut"),
    });

    note_with_names(lab, &comma_list(&parts.into_iter().collect::<Vec<_>>()))
}

fn describe_one(lab: &Lab, input: &Input) -> String {
    match input {
        Input::Crash(node) => tr!("{node} crashed"),
        Input::Pause(node) => tr!("{node} paused"),
        Input::Wipe(node) => tr!("stored data of {node} wiped"),
        Input::Slow(node, by) => tr!("{node} slowed by {amount}", amount = format_span(*by)),
        Input::SlowDisk(node, by) => {
            tr!("disk of {node} slowed by {amount}", amount = format_span(*by))
        }
        Input::Skew(node, ppm) => {
            tr!("clock of {node} skewed by {amount}", amount = format_percent(*ppm))
        }
        Input::Cut(from, to) => tr!("link from {from} to {to} cut"),
        Input::Link(from, to, _) => tr!("link from {from} to {to} changed"),
        Input::Partition(groups) => describe_partition(groups),
        Input::Drop(id) => tr!("message {number} dropped", number = id.0),
        Input::Duplicate(id) => tr!("message {number} duplicated", number = id.0),
        Input::Delay(id, _) => tr!("message {number} delayed", number = id.0),
        Input::Corrupt(id) => tr!("message {number} damaged", number = id.0),
        Input::FireTimer(node, timer) => {
            tr!("{timer} timer of {node} fired", timer = timer_name(timer))
        }
        Input::Fault(node, words) => lab_action_clause(lab, *node, words),
        _ => input_label(lab, input),
    }
}

fn describe_partition(groups: &[Vec<NodeId>]) -> String {
    match groups.iter().map(Vec::as_slice).collect::<Vec<_>>()[..] {
        [[a], [b]] => tr!("link between {a} and {b} cut"),
        [[node], others] | [others, [node]] => match others.len() {
            ..3 => tr!("{node} cut off from {others}", others = format_list(others)),
            count => {
                trn!(count, "{node} cut off from {count} node", "{node} cut off from {count} nodes")
            }
        },
        _ => tr!("network split").into(),
    }
}
