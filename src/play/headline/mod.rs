//! The headline above the stage: the most important fact about the current state.
//!
//! The headline depends only on the scene, so a given moment always has the same headline, no matter how the user
//! navigated to that moment. A headline stays until it becomes false or something more important becomes true.
//!
//! Labs supply protocol-specific [`Headline`]s with their stage. This module adds generic headlines (who leads, who has
//! crashed, whether users are served) and picks the headline with the highest [`Priority`].

mod actions;
mod pacer;
mod phrase;

use std::cmp::Reverse;

use crate::narrate::capitalized;
use faultline_kit::Lab;
use faultline_kit::words::format_list;
use faultline_sim::faults::{FaultRecord, FaultStage, NOT_SERVED};
use faultline_sim::stage::{Headline, Priority};
use faultline_sim::view::{NodeView, SceneNode};
use faultline_sim::{Condition, Look, NodeId, Scene, Span, Time, Value};

pub use actions::suggested_actions;
pub use pacer::HeadlinePacer;
pub use phrase::key_phrase;

/// How long an invariant violation stays in the headline.
const VIOLATION_DISPLAY_TIME: Span = Span::from_secs(5);

/// Returns the headline for a scene. Its `text` is a sentence or two, and `more` is an optional reason or statistic.
pub fn headline(lab: &Lab, scene: &Scene) -> Headline {
    most_important(&true_headlines(lab, scene)).clone()
}

/// Returns the headline with the highest priority. On a tie the headline that comes later in `candidates` wins, because
/// it is more specific.
fn most_important(candidates: &[Headline]) -> &Headline {
    candidates.iter().max_by_key(|it| it.weight).expect("there is always a fallback headline")
}

/// Returns all headlines that are true of a scene, from generic to specific.
fn true_headlines(lab: &Lab, scene: &Scene) -> Vec<Headline> {
    let mut candidates = vec![fallback_headline(scene)];
    candidates.extend(fault_headline(scene));
    candidates.extend(damage_headline(scene));
    candidates.extend(error_headline(scene));
    candidates.extend(service_headline(scene));
    // A lab with its own headlines decides for itself whether to mention the leader.
    if has_leaders(lab) && scene.stage.sayings.is_empty() {
        candidates.extend(leader_headline(scene));
    }
    candidates.extend(violation_headline(lab, scene));
    candidates.extend(scene.stage.sayings.iter().cloned());
    for candidate in &mut candidates {
        add_full_stop(&mut candidate.text);
        add_full_stop(&mut candidate.more);
    }
    candidates
}

/// Returns the running leader, if any. If several nodes claim to lead, returns the node with the highest term. Among
/// equal terms, the node with the most followers wins.
pub fn leader(scene: &Scene) -> Option<NodeId> {
    let leads =
        |node: &&SceneNode| node.view.look == Look::Leader && node.condition == Condition::Up;
    let follows = |node: &SceneNode, leader: NodeId| {
        node.beliefs.iter().any(|belief| belief.believes == Value::Node(leader))
    };
    let rank = |node: &&SceneNode| {
        let followers = scene.nodes.iter().filter(|other| follows(other, node.id)).count();
        (term_of(&node.view).map(|(_, term)| term), followers, Reverse(node.id))
    };
    scene.nodes.iter().filter(leads).max_by_key(rank).map(|node| node.id)
}

/// Returns whether the lab's nodes elect a leader.
fn has_leaders(lab: &Lab) -> bool {
    lab.selectors.iter().any(|selector| selector.name == "leader")
}

/// Appends a full stop unless the text is empty or already ends a sentence.
fn add_full_stop(text: &mut String) {
    if !text.is_empty() && !text.trim_end_matches('"').ends_with(['.', '!', '?']) {
        text.push('.');
    }
}

/// Returns the fallback headline, for when nothing notable is happening.
fn fallback_headline(scene: &Scene) -> Headline {
    let quiet = crate::strip::concern(scene).is_none() && !scene.service.failed;
    let is_healthy = quiet && down_or_paused_nodes(scene).is_empty() && !has_cut_link(scene);
    // An active fault would make the system count as unhealthy. So if the system is healthy, any fault that is present
    // must be dormant.
    let is_dormant = scene.faults.iter().any(|fault| fault.present);
    let text = match (is_healthy, scene.faults.is_empty()) {
        _ if scene.time == Time::ZERO => "Everything is about to begin",
        (true, _) if is_dormant => "A fault is dormant: it has done no harm yet",
        (true, true) => "Everything works",
        (true, false) => "Everything works again",
        (false, _) => "The system keeps running",
    };
    let ended = scene.faults.iter().filter(|fault| !fault.present).count();
    let more = match (is_healthy, ended) {
        (true, 1) => "One fault is over.".to_string(),
        (true, 2..) => format!("{ended} faults are over."),
        (_, _) => String::new(),
    };
    Headline::new(Priority::Calm, text, more)
}

/// Returns the nodes that are down or paused.
fn down_or_paused_nodes(scene: &Scene) -> Vec<&SceneNode> {
    scene.nodes.iter().filter(|node| node.condition != Condition::Up).collect()
}

fn has_cut_link(scene: &Scene) -> bool {
    scene.links.iter().any(|link| link.cut)
}

/// Reports crashed nodes, paused nodes or cut links.
fn fault_headline(scene: &Scene) -> Option<Headline> {
    let of = |condition| {
        scene.nodes.iter().filter(move |node| node.condition == condition).map(|node| node.id)
    };
    let (down, paused): (Vec<_>, Vec<_>) =
        (of(Condition::Down).collect(), of(Condition::Paused).collect());
    let served = if users_are_affected(scene) { "" } else { ", and users do not notice" };
    let text = match (down.len(), paused.len(), has_cut_link(scene)) {
        (0, 0, false) => return None,
        (0, 0, true) => format!("Some links are cut{served}"),
        (0, 1, _) => format!("{} is paused{served}", list_nodes(&paused)),
        (0, _, _) => format!("{} are paused{served}", list_nodes(&paused)),
        (1, _, _) => format!("{} has crashed{served}", list_nodes(&down)),
        (_, _, _) => format!("{} have crashed{served}", list_nodes(&down)),
    };
    Some(Headline::new(Priority::Notable, text, ""))
}

/// Lists nodes as `n1, n2 and n3`. A long list is shortened to the first three and a count.
fn list_nodes(nodes: &[NodeId]) -> String {
    match nodes {
        [first, second, third, rest @ ..] if rest.len() > 1 => {
            format!("{first}, {second}, {third} and {} others", rest.len())
        }
        [..] => format_list(nodes),
    }
}

/// Returns whether users are affected now, or have not yet recovered from an earlier failure.
fn users_are_affected(scene: &Scene) -> bool {
    let is_noticed = |it: &FaultRecord| it.harms() && it.has(FaultStage::Failure);
    scene.service.failed || scene.faults.iter().any(is_noticed)
}

/// Reports damage that remains after the service has resumed.
fn damage_headline(scene: &Scene) -> Option<Headline> {
    let damage = scene.damage.as_ref()?;
    Some(Headline::new(Priority::Wrong, "The damage remains", capitalized(damage)))
}

/// Reports the internal error that the lab describes, if any.
fn error_headline(scene: &Scene) -> Option<Headline> {
    let error = scene.error.as_ref()?;
    let has_failed =
        scene.faults.iter().any(|it| (it.present || it.harms()) && it.has(FaultStage::Failure));
    let more =
        if has_failed || users_are_affected(scene) { "" } else { "Users have not noticed so far." };
    Some(Headline::new(Priority::Wrong, capitalized(error), more))
}

/// Reports a service failure, worded for the lab's kind of users: requests, pages or nodes.
fn service_headline(scene: &Scene) -> Option<Headline> {
    let service = &scene.service;
    if !service.failed {
        return None;
    }
    let (failing, total) = (service.failing, service.total);
    // If the lab gives no specific error, name the faulty nodes instead.
    let why = match scene.error.as_deref().filter(|error| *error != NOT_SERVED) {
        Some(error) => capitalized(error),
        None if let Some(damage) = &scene.damage => capitalized(damage),
        None => fault_headline(scene).map_or_else(String::new, |headline| headline.text),
    };
    let of = format!("{failing} of {total}");
    let (is, does) = if failing == 1 { ("is", "does") } else { ("are", "do") };
    let text = match service.users {
        _ if total == 0 => "The system is not working".to_string(),
        "requests of the last second" if failing == total => "Nobody is served".to_string(),
        "requests of the last second" => format!("{of} users {is} not served"),
        "pages of the last second" if failing == total => "No page loads any more".to_string(),
        "pages of the last second" => format!("{of} pages {does} not load"),
        "nodes that need the leader" => format!("{of} nodes {does} not reach the leader"),
        "servers" => format!("{of} servers {does} not follow a common leader"),
        "processes that serve" => format!("{of} processes {does} not serve"),
        "users of the nodes" => format!("The users of {of} nodes are not served"),
        "nodes" => format!("Something is wrong with {of} nodes"),
        "shards that need an owner" => format!("Nobody writes to {of} shards"),
        _ if (failing, total) == (1, 1) => "Nobody is served".to_string(),
        users => format!("{of} {users} {is} not served"),
    };
    Some(Headline::new(Priority::Failing, text, why))
}

/// Reports who the leader is, or why there is no leader.
fn leader_headline(scene: &Scene) -> Option<Headline> {
    let with = |look: Look| {
        let of = move |node: &&SceneNode| node.condition == Condition::Up && node.view.look == look;
        scene.nodes.iter().filter(of).collect::<Vec<_>>()
    };
    let (leading, candidate_nodes) = (with(Look::Leader), with(Look::Candidate));
    // A stopped node keeps its last view, so this finds a node that was the leader when it stopped.
    let former_leader = scene
        .nodes
        .iter()
        .find(|node| node.condition != Condition::Up && node.view.look == Look::Leader);
    match leading[..] {
        [] => {}
        [leader] => {
            let id = leader.id;
            let term = term_suffix(&leader.view);
            let (weight, text, more) = match former_leader {
                Some(former_leader) => {
                    let what = if former_leader.condition == Condition::Down {
                        "has crashed"
                    } else {
                        "is paused"
                    };
                    let more = format!("Former leader {} {what}.", former_leader.id);
                    (Priority::Wrong, format!("{id} is the new leader{term}"), more)
                }
                // The stage already draws the leader with a crown, so this headline must outrank the lab's error
                // message that there is no leader.
                None if scene.error.is_some() && is_leader_unknown_to_majority(scene, leader) => (
                    Priority::Wrong,
                    format!("{id} is the leader{term}"),
                    "Most nodes do not know that yet.".into(),
                ),
                None => (Priority::Calm, format!("{id} is the leader{term}"), String::new()),
            };
            // While the service is failing, raise the priority even though there is a leader.
            let weight = if scene.service.failed { Priority::Wrong } else { weight };
            return Some(Headline::new(weight, text, more));
        }
        [..] => {
            let names: Vec<NodeId> = leading.iter().map(|node| node.id).collect();
            let text =
                format!("Split brain: {} believe that they lead", list_nodes_with_both(&names));
            let terms: Vec<String> = leading
                .iter()
                .map(|node| format!("{}{}", node.id, term_suffix(&node.view)))
                .collect();
            return Some(Headline::new(Priority::Point, text, format!("{}.", terms.join(", "))));
        }
    }
    if let Some(former_leader) = former_leader {
        let noticed = !candidate_nodes.is_empty()
            || scene.nodes.iter().any(|node| node.suspects.contains(&former_leader.id));
        let what =
            if former_leader.condition == Condition::Down { "has crashed" } else { "is paused" };
        // Do not promise that the election will finish: a node may be stuck in it.
        let text = match noticed {
            false => format!("The leader {} {what}. Nobody has noticed yet", former_leader.id),
            true => describe_campaign(former_leader, &candidate_nodes).unwrap_or_else(|| {
                format!("The leader {} {what}, and there is no new one yet", former_leader.id)
            }),
        };
        let candidates: Vec<NodeId> = candidate_nodes.iter().map(|node| node.id).collect();
        let more = match candidates.len() {
            0 => String::new(),
            1 => format!("{} wants to lead.", list_nodes(&candidates)),
            _ => format!("{} want to lead.", list_nodes(&candidates)),
        };
        return Some(Headline::new(Priority::Failing, text, more));
    }
    let text = match candidate_nodes[..] {
        [] => "No leader yet".to_string(),
        [one] => format!("{} wants to become leader{}", one.id, term_suffix(&one.view)),
        [..] => {
            let names: Vec<NodeId> = candidate_nodes.iter().map(|node| node.id).collect();
            format!("{} want to become leader", list_nodes(&names))
        }
    };
    Some(Headline::new(Priority::Failing, text, "There is no leader now."))
}

/// Returns whether `leader` has the latest term, all nodes are up and no link is cut, but a majority of the nodes does
/// not know of this leader yet.
fn is_leader_unknown_to_majority(scene: &Scene, leader: &SceneNode) -> bool {
    let own = term_of(&leader.view);
    let peers = scene.nodes.iter().filter(|node| term_of(&node.view).is_some());
    let follows =
        |node: &&SceneNode| node.beliefs.iter().any(|it| it.about == "leader" && it.right);
    down_or_paused_nodes(scene).is_empty()
        && !has_cut_link(scene)
        && own.is_some()
        && peers.clone().all(|node| term_of(&node.view) <= own)
        && 2 * peers.clone().filter(follows).count() <= peers.count()
}

/// Describes how many votes the leading candidate still needs, if the lab counts votes.
fn describe_campaign(former_leader: &SceneNode, candidates: &[&SceneNode]) -> Option<String> {
    let missing_votes = |node: &SceneNode| {
        let (has, needs) = node.caption.as_ref()?.progress?;
        needs.checked_sub(has).filter(|missing| *missing > 0)
    };
    let campaigns = candidates.iter().filter_map(|node| Some((node, missing_votes(node)?)));
    // A candidate in an earlier term cannot win, however many votes it has.
    let (candidate, missing) =
        campaigns.min_by_key(|(node, missing)| (Reverse(term_of(&node.view)), *missing))?;
    let state = if former_leader.condition == Condition::Down { "down" } else { "paused" };
    let votes = match missing {
        1 => "one more vote".to_string(),
        missing => format!("{missing} more votes"),
    };
    Some(format!("The leader is {state}, and {} needs {votes} to replace it", candidate.id))
}

fn list_nodes_with_both(names: &[NodeId]) -> String {
    match names {
        [_, _] => format!("both {}", list_nodes(names)),
        _ => list_nodes(names),
    }
}

/// Returns a suffix such as ` (term 2)`, or an empty string if the lab has no terms.
fn term_suffix(view: &NodeView) -> String {
    term_of(view).map(|(name, number)| format!(" ({name} {number})")).unwrap_or_default()
}

/// Returns the lab's name for terms (`term` or `epoch`) and the node's current term number.
fn term_of(view: &NodeView) -> Option<(&'static str, u64)> {
    let field = view.fields.iter().find(|field| matches!(field.name, "term" | "epoch"))?;
    match field.value {
        Value::Number(number) => Some((field.name, number)),
        _ => None,
    }
}

/// Reports a recent invariant violation.
fn violation_headline(lab: &Lab, scene: &Scene) -> Option<Headline> {
    let violation = scene.violations.last()?;
    if scene.time.since(violation.time) > VIOLATION_DISPLAY_TIME {
        return None;
    }
    let definition =
        lab.invariants.iter().find(|definition| definition.name == violation.invariant)?;
    let promise = definition.means.trim_end_matches('.').replace('`', "");
    Some(Headline::new(
        Priority::Point,
        format!("A promise is broken: \"{promise}.\""),
        capitalized(&violation.why),
    ))
}
