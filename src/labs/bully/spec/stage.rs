//! The stage: nodes ordered by id, with the last election's ELECTION messages on one side and leader-to-follower arrows
//! on the other.

use faultline_sim::stage::{
    Emblem, Figure, Part, PartKind, Route, Side, Sign, Stroke, Tone, VisibilityCondition, Wire,
};
use faultline_sim::{Condition, NodeId, World};

use super::ElectionParticipant;
use super::elections::ElectionStats;

/// Maximum number of nodes for which captions fit.
const MAX_NODES_WITH_CAPTIONS: usize = 6;

/// Returns the elements of the stage. Returns an empty list if the leader has a job, because the job's clients and
/// storage node are drawn only by the default ring layout.
pub fn stage_parts<P: ElectionParticipant>(
    world: &World<P>,
    election: Option<&ElectionStats>,
) -> Vec<Part> {
    let nodes = world.roster().all('n');
    if nodes.len() < world.roster().ids().len() {
        return Vec::new();
    }
    let mut wires = leader_wires(world, election);
    // Hide the whole election once a fault or repair would have changed it. A part of it would look like a new one.
    let unchanged = election.filter(|it| {
        it.election_pairs.iter().all(|(from, to, was_reachable)| {
            world.condition(*from) == Some(Condition::Up)
                && world.reaches(*from, *to) == *was_reachable
        })
    });
    let asked = || unchanged.iter().flat_map(|it| &it.election_pairs);
    // In a large cluster the arcs would overlap, so draw only the arcs of the sender with the lowest id.
    let only =
        asked().map(|(from, ..)| *from).min().filter(|_| nodes.len() > MAX_NODES_WITH_CAPTIONS);
    let is_electing = |node: &NodeId| {
        world.condition(*node) == Some(Condition::Up)
            && world.node(*node).is_some_and(|it| it.is_electing())
    };
    let tone = if nodes.iter().any(is_electing) { Tone::Doubt } else { Tone::Quiet };
    for &(from, to, was_reachable) in
        asked().filter(|(from, ..)| only.is_none_or(|only| only == *from))
    {
        let wire = match was_reachable {
            true => Wire::new(from, to, Stroke::Arrow, tone).link(from, to),
            false if world.node(to).is_none() => {
                Wire::new(from, to, Stroke::Dashed, Tone::Quiet).link(from, to).sign(Sign::Wrong)
            }
            false => Wire::new(from, to, Stroke::Dashed, Tone::Quiet).sign(Sign::Wrong),
        };
        wires.push(wire.route(Route::ArcBelow));
    }
    let figures = nodes.iter().map(|node| node_figure(world, *node, nodes.len())).collect();
    let legend = match only {
        Some(only) => format!("Lower arcs: whom {only} asked in the last election"),
        None if asked().next().is_some() => {
            "Lower arcs: who asked “Anyone higher?” in the last election".into()
        }
        None => String::new(),
    };
    let legend = Part::note(legend, tone).only(VisibilityCondition::Wide);
    [Part::unkeyed(PartKind::Ranks(figures)), legend]
        .into_iter()
        .chain(wires.into_iter().map(Wire::into_part))
        .collect()
}

/// Returns an arrow to each node from the leader that it follows or is about to follow.
fn leader_wires<P: ElectionParticipant>(
    world: &World<P>,
    election: Option<&ElectionStats>,
) -> Vec<Wire> {
    let mut wires = Vec::new();
    for &node in world.roster().all('n') {
        let leader = world
            .node(node)
            .and_then(ElectionParticipant::known_leader)
            .filter(|leader| *leader != node);
        let announcer = election.and_then(|it| {
            it.coordinator_pairs
                .iter()
                .rfind(|(from, to, _)| *to == node && is_leader(world, *from))
        });
        let wire = match (leader, announcer) {
            (Some(leader), _) if is_leader(world, leader) && world.reaches(leader, node) => {
                Wire::new(leader, node, Stroke::Arrow, Tone::Special).link(leader, node)
            }
            (_, Some(&(leader, ..))) if world.condition(node) == Some(Condition::Up) => {
                Wire::new(leader, node, Stroke::Dashed, Tone::Special).link(leader, node)
            }
            (Some(leader), _) => {
                Wire::new(leader, node, Stroke::Dashed, Tone::Quiet).link(leader, node)
            }
            (None, _) => continue,
        };
        // One label explains all of these arrows.
        let is_labelled = wires.is_empty() && wire.stroke == Stroke::Arrow;
        let wire = if is_labelled { wire.label("I lead") } else { wire };
        wires.push(wire.route(Route::ArcAbove));
    }
    wires
}

fn is_leader<P: ElectionParticipant>(world: &World<P>, node: NodeId) -> bool {
    world.condition(node) == Some(Condition::Up)
        && world.node(node).is_some_and(|it| it.known_leader() == Some(node))
}

fn node_figure<P: ElectionParticipant>(world: &World<P>, node: NodeId, count: usize) -> Part {
    let disc = Figure::process(node).caption_side(Side::Right);
    let (disc, title, note, tone) = match world.node(node) {
        None => (disc, format!("{node} is down"), String::new(), Tone::Bad),
        Some(it) if world.condition(node) == Some(Condition::Paused) => {
            let note = if it.is_acting_leader() { "was the leader" } else { "" };
            (disc, format!("{node} is paused"), note.into(), Tone::Bad)
        }
        Some(it) if it.is_acting_leader() => (
            disc.tone(Tone::Special).emblem(Emblem::Crown),
            "Leader".into(),
            String::new(),
            Tone::Special,
        ),
        Some(it) if it.is_electing() => {
            (disc.tone(Tone::Doubt), "Candidate".into(), "asks higher nodes".into(), Tone::Doubt)
        }
        Some(it) => match it.known_leader() {
            Some(leader) if leader == node => {
                (disc.tone(Tone::Doubt), "Elected".into(), "has no majority".into(), Tone::Doubt)
            }
            Some(leader) if world.is_cut(leader, node) || world.is_cut(node, leader) => {
                (disc, "Follower".into(), format!("cut off from {leader}"), Tone::Bad)
            }
            Some(leader) if is_leader(world, leader) => {
                (disc, "Follower".into(), format!("of {leader}"), Tone::Plain)
            }
            Some(leader) => (disc, "Follower".into(), format!("still follows {leader}"), Tone::Bad),
            None if it.is_electing_or_announcing() => {
                (disc.sign(Sign::Alert), "No leader".into(), String::new(), Tone::Bad)
            }
            None => (disc, "No leader".into(), String::new(), Tone::Bad),
        },
    };
    let note_tone = if tone == Tone::Bad { Tone::Bad } else { Tone::Quiet };
    if count > MAX_NODES_WITH_CAPTIONS {
        disc
    } else {
        disc.title(title, tone).note(note, note_tone)
    }
    .into_node_part(node)
}
