//! Tells actions in whole sentences: "a1 and a2 crash. The call timeout is now 200 ms."
//!
//! The clauses are in the present tense, so that they also describe a fault that is still present.

use std::collections::BTreeSet;
use std::mem::discriminant;
use std::rc::Rc;

use faultline_kit::words::format_list;
use faultline_kit::{Lab, LabelKey, Param, SWITCH};
use faultline_sim::language::{self, join_sentences, translate};
use faultline_sim::view::Envelope;
use faultline_sim::{Cause, Input, LinkSettings, NodeId, Ppm, Span, Step, StepIndex, msg, tr, trn};

use crate::Session;
use crate::explain::headline::CheckedHeadline;
use crate::explain::names::labels::{choice_label, find_label, lab_action_clause, setting_label};
use crate::explain::narrate::{capitalized_unless_name, describe_input, describe_latency};

/// The id of a headline that only tells an action.
pub const ACTION_HEADLINE: &str = "action";

/// Maximum number of like actions that each get a sentence.
const SENTENCES_PER_KIND_MAX: usize = 3;

/// Maximum number of kinds of action that are all told. Of more, only the first few are.
const KINDS_MAX: usize = 6;

/// Maximum number of nodes that are listed on one side of a partition.
const LISTED_NODES_MAX: usize = 4;

/// An input, and the message that it applies to, if that is known.
pub(crate) type Action<'a> = (&'a Input, Option<&'a Envelope>);

/// Tells or sums up every one of some simultaneous actions. Nodes have their display names.
pub(crate) fn tell(lab: &Lab, actions: &[Action]) -> String {
    let mut groups = groups(actions);
    let told = if groups.len() > KINDS_MAX { KINDS_MAX / 2 } else { groups.len() };
    let count = groups.split_off(told).concat().len();
    let others = trn!(count, "{count} more action follows", "{count} more actions follow");
    let clauses = groups.iter().flat_map(|group| clauses(lab, group));
    let clauses = clauses.chain((count > 0).then_some(others));

    // The names in a design keep their case.
    let keeps_case = |clause: &str| {
        let mut nodes = actions.iter().filter_map(|(input, _)| input.node());
        nodes.any(|node| node.is_named() && clause.starts_with(&node.to_string()))
    };
    let sentence = |clause: String| {
        let clause = if keeps_case(&clause) { clause } else { capitalized_unless_name(&clause) };
        lab.with_node_names(&tr!("{clause}."))
    };

    join_sentences(&clauses.map(sentence).collect::<Vec<_>>())
}

/// Tells some simultaneous inputs, without naming the messages that they apply to.
pub fn tell_inputs<'a>(lab: &Lab, inputs: impl IntoIterator<Item = &'a Input>) -> String {
    tell(lab, &inputs.into_iter().map(|input| (input, None)).collect::<Vec<_>>())
}

/// Tells the action that has just been applied.
pub fn tell_last_action(session: &mut Session) -> String {
    let steps = last_action(session).into_iter().filter_map(|step| session.step_at(step));
    let steps: Vec<_> = steps.collect();
    tell_steps(session.lab(), &steps).sentence.text
}

/// Returns the steps of the last action before the playhead.
pub(crate) fn last_action(session: &Session) -> Vec<StepIndex> {
    let past: Vec<_> = session.inputs().take_while(|it| it.step < session.position()).collect();
    let first = past.iter().rposition(|it| !it.joined).unwrap_or_default();
    past[first..].iter().map(|it| it.step).collect()
}

/// Tells the inputs of some simultaneous steps.
pub(crate) fn tell_steps(lab: &Lab, steps: &[Rc<Step>]) -> CheckedHeadline {
    let mut actions: Vec<Action> = Vec::new();
    for step in steps {
        let Cause::Input { input, message, .. } = &step.cause else { continue };
        // Restarting a running node begins with a crash.
        actions.pop_if(
            |(last, _)| matches!((*last, input), (Input::Crash(a), Input::Restart(b)) if a == b),
        );
        actions.push((input, message.as_ref()));
    }

    let nodes = actions.iter().filter_map(|(input, _)| input.node());
    CheckedHeadline::notice(ACTION_HEADLINE, &tell(lab, &actions)).about(nodes)
}

/// Groups like actions. An action never moves ahead of another one on the same node, or of one on the network.
fn groups<'a>(actions: &[Action<'a>]) -> Vec<Vec<Action<'a>>> {
    let mut groups: Vec<Vec<Action>> = Vec::new();
    for &action @ (input, _) in actions {
        let is_independent =
            |(other, _): &Action| input.node().zip(other.node()).is_some_and(|(a, b)| a != b);
        let mut earlier = groups.iter_mut().rev();
        match earlier.find(|it| are_alike(it[0].0, input) || !it.iter().all(is_independent)) {
            Some(group) if are_alike(group[0].0, input) => group.push(action),
            _ => groups.push(vec![action]),
        }
    }
    groups
}

fn are_alike(one: &Input, other: &Input) -> bool {
    match (one, other) {
        (Input::Slow(_, a), Input::Slow(_, b)) | (Input::SlowDisk(_, a), Input::SlowDisk(_, b)) => {
            a == b
        }
        (Input::Link(.., a), Input::Link(.., b)) => a == b,
        (Input::Command(_, a), Input::Command(_, b)) | (Input::Fault(_, a), Input::Fault(_, b)) => {
            a.split(' ').next() == b.split(' ').next()
        }
        (Input::Set(..), _) => false,
        _ => discriminant(one) == discriminant(other),
    }
}

fn clauses(lab: &Lab, group: &[Action]) -> Vec<String> {
    if let Some(clause) = joint_clause(group).or_else(|| links_clause(group)) {
        return vec![clause];
    }

    let clauses: Vec<String> = group.iter().map(|action| clause(lab, *action)).collect();
    let has_repetition = clauses.windows(2).any(|pair| pair[0] == pair[1]);
    if clauses.len() <= SENTENCES_PER_KIND_MAX && !has_repetition {
        return clauses;
    }

    let count = clauses.len() - 1;
    let others = trn!(count, "{count} similar action follows", "{count} similar actions follow");
    vec![clauses[0].clone(), others]
}

fn clause(lab: &Lab, (input, message): Action) -> String {
    match input {
        Input::Command(node, words) | Input::Fault(node, words) => {
            lab_action_clause(lab, *node, words)
        }
        Input::Partition(groups) => partition_clause(groups),
        Input::Resume(node) => tr!("{node} resumes, and handles whatever has waited for it"),
        Input::Slow(node, span) if *span > Span::ZERO => {
            tr!("{node} now takes {span} to handle each event")
        }
        _ => describe_input(lab, input, message),
    }
}

/// Tells the same action on several nodes.
fn joint_clause(group: &[Action]) -> Option<String> {
    let nodes: Vec<NodeId> = group.iter().filter_map(|(input, _)| input.node()).collect();
    if nodes.iter().all(|node| *node == nodes[0]) {
        return None;
    }

    let count = nodes.len();
    let nodes = if count > LISTED_NODES_MAX {
        trn!(count, "{count} node", "{count} nodes")
    } else {
        format_list(&nodes)
    };
    Some(match group[0].0 {
        Input::Crash(_) => tr!("{nodes} crash"),
        Input::Restart(_) => tr!("{nodes} restart"),
        Input::Wipe(_) => tr!("{nodes} lose the data on their disks"),
        Input::Pause(_) => tr!("{nodes} are paused"),
        Input::Resume(_) => tr!("{nodes} resume, and handle whatever has waited for them"),
        Input::Slow(_, Span::ZERO) => tr!("{nodes} run at normal speed again"),
        Input::Slow(_, span) => tr!("{nodes} now take {span} to handle each event"),
        _ => return None,
    })
}

/// Tells the same action on one or more links. The two directions between two nodes count as one link.
fn links_clause(group: &[Action]) -> Option<String> {
    let ends = |(input, _): &Action| match **input {
        Input::Cut(from, to) | Input::Heal(from, to) | Input::Link(from, to, _) => Some((from, to)),
        _ => None,
    };
    let directions: Vec<(NodeId, NodeId)> = group.iter().map(ends).collect::<Option<_>>()?;
    let mut links: Vec<_> = directions.iter().map(|&(a, b)| (a.min(b), a.max(b))).collect();
    links.sort();
    links.dedup();

    let count = links.len();
    let (from, to) = directions[0];
    let is_one_way = !directions.contains(&(to, from));
    Some(match group[0].0 {
        Input::Link(.., settings) => {
            // Translators: {behaviour} is a list such as "loses 20% of its messages".
            let behaviour = link_behaviour(settings);
            match count {
                1 if is_one_way => tr!("the link from {from} to {to} now {behaviour}"),
                1 => tr!("the link between {from} and {to} now {behaviour}"),
                _ => tr!("each of {count} links now {behaviour}"),
            }
        }
        _ if count == 1 && is_one_way => return None,
        // Translators: {senders} and {receivers} are lists of nodes.
        Input::Cut(..) if let Some([senders, receivers]) = one_way_sides(&directions) => {
            tr!("messages from {senders} no longer reach {receivers}")
        }
        Input::Heal(..) if let Some([senders, receivers]) = one_way_sides(&directions) => {
            tr!("messages from {senders} reach {receivers} again")
        }
        Input::Cut(..) if count == 1 => tr!("the link between {from} and {to} is cut"),
        Input::Cut(..) => trn!(count, "{count} link is cut", "{count} links are cut"),
        _ if count == 1 => tr!("the link between {from} and {to} is healed"),
        _ => trn!(count, "{count} link is healed", "{count} links are healed"),
    })
}

/// Names the senders and the receivers, if the directions are all those from one group of nodes to another.
fn one_way_sides(directions: &[(NodeId, NodeId)]) -> Option<[String; 2]> {
    let (senders, receivers): (BTreeSet<NodeId>, BTreeSet<NodeId>) =
        directions.iter().copied().unzip();
    let is_complete = senders.len() * receivers.len() == directions.len();

    let name = |nodes: BTreeSet<NodeId>| match nodes.len() {
        ..=LISTED_NODES_MAX => format_list(&Vec::from_iter(nodes)),
        count => trn!(count, "{count} node", "{count} nodes"),
    };
    (is_complete && senders.is_disjoint(&receivers)).then(|| [senders, receivers].map(name))
}

/// Says what a link does to messages. The latency is told only if the link does nothing worse.
fn link_behaviour(settings: &LinkSettings) -> String {
    let shares = [
        (msg!("loses {share} of its messages"), settings.loss),
        (msg!("duplicates {share} of its messages"), settings.duplication),
        (msg!("damages {share} of its messages"), settings.corruption),
    ];
    let faults = shares.into_iter().filter(|(_, share)| *share != Ppm::NEVER);
    let faults: Vec<_> = faults.map(|(text, share)| language::format(text, &[&share])).collect();
    if faults.is_empty() { describe_latency(settings.latency) } else { format_list(&faults) }
}

fn partition_clause(groups: &[Vec<NodeId>]) -> String {
    let [one, other] = groups else {
        return tr!("the network splits into {count} groups", count = groups.len());
    };
    let (few, many) = if other.len() < one.len() { (other, one) } else { (one, other) };

    let count = many.len();
    let others = if count > LISTED_NODES_MAX {
        trn!(count, "{count} other node", "{count} other nodes")
    } else {
        format_list(many)
    };
    match few[..] {
        [from] if let [to] = many[..] => tr!("the link between {from} and {to} is cut"),
        [node] => tr!("{node} is cut off from {others}"),
        _ if few.is_empty() || few.len() > LISTED_NODES_MAX => {
            tr!("the network splits into {count} groups", count = groups.len())
        }
        _ => tr!("{nodes} are cut off from {others}", nodes = format_list(few)),
    }
}

/// Tells the new value of a setting. The general form needs a label that is a singular noun phrase, so a lab gives any
/// other setting a clause of its own.
pub(crate) fn setting_clause(lab: &Lab, param: &Param, value: u64) -> String {
    let word = param.text(value);
    let shown = if param.choices.is_empty() {
        setting_label(param, value)
    } else {
        choice_label(lab, param, &word)
    };

    let keys = [format!("set {} {word}", param.name), format!("set {}", param.name)];
    if let Some(clause) = keys.iter().find_map(|key| find_label(lab, LabelKey::Done(key))) {
        return translate(clause).replace("{1}", &shown);
    }

    // Translators: here and below, {setting} is the label of a setting, without its capital letter.
    let setting = within_sentence(translate(param.label));
    match param.choices {
        [] => tr!("the {setting} is now {shown}"),
        choices if choices != SWITCH => tr!("the {setting} changes to “{shown}”"),
        _ if word == "on" => tr!("{setting} is turned on"),
        _ => tr!("{setting} is turned off"),
    }
}

/// Lowers a label's first letter, unless its first word is a name such as "CoDel" or "OK".
fn within_sentence(label: &str) -> String {
    let mut letters = label.chars();
    let Some(first) = letters.next() else { return String::new() };
    let is_name = letters.clone().take_while(|it| *it != ' ').any(char::is_uppercase);
    if is_name { label.into() } else { first.to_lowercase().chain(letters).collect() }
}
