//! The stage: each node's true state, the heartbeats that the monitor receives, and its verdict. Below them
//! are the other monitors, the spare and the store.

use std::collections::BTreeMap;

use faultline_kit::detection::stage::{self, Beats};
use faultline_sim::stage::{
    Figure, Key, Part, PartKind, ResponsiveTable, Route, Scale, Shape, Side, Stage, Stroke,
    SuggestedAction, Tone, VisibilityCondition, Wire,
};
use faultline_sim::{Condition, Input, NodeId, Service, Span, World};

use super::LAB;
use super::node::{Node, SPARE, STORE};
use super::spec::opinion_of;

/// The monitor whose point of view the stage shows.
pub const MONITOR: NodeId = NodeId::new('m', 1);

/// Builds the stage. `taken_over` lists the nodes whose shards the spare writes to.
pub fn stage(
    world: &World<Node>,
    beats: &Beats,
    suspected_after: &BTreeMap<NodeId, Span>,
    taken_over: &[NodeId],
    service: Service,
) -> Stage {
    let (nodes, monitors) = (world.roster().all('n'), world.roster().all('m'));
    let (interval, timeout) = (world.config().interval, world.config().suspicion_timeout());
    // A stopped monitor receives no heartbeats and judges no node.
    let (stopped, no_beats) = (stopped_note(world, MONITOR), Beats::default());
    let beats = if stopped.is_none() { beats } else { &no_beats };
    let suspected = |node: NodeId| {
        let monitor = world.node(MONITOR).filter(|_| stopped.is_none())?;
        opinion_of(monitor, node).map(|verdict| verdict.suspected)
    };
    let taken_over = if world.reaches(SPARE, STORE) { taken_over } else { &[] };
    let trace = |node: NodeId| Key("beats", node.number().into());
    let row = |&node: &NodeId| {
        let verdict = verdict_figure(world, node, suspected(node), taken_over);
        let mut ticks = beats.ticks(node, world.now(), interval, timeout);
        if let PartKind::Ticks(ticks) = &mut ticks {
            // Mark the actual suspicion: the timeout may have changed, or the monitor may have been late.
            ticks.limit = match suspected(node) {
                Some(true) => suspected_after.get(&node).copied().or(ticks.limit),
                Some(false) | None => {
                    ticks.limit.filter(|it| beats.silence(node, world.now()) < Some(*it))
                }
            };
        }
        let ticks = Part::new(trace(node), ticks);
        vec![stage::node(world, node, MONITOR), ticks, verdict]
    };
    let rule = format!("Suspects after {} of silence", stage::brief(timeout));
    let (note, tone) = stopped.map_or((rule, Tone::Quiet), |note| (note.into(), Tone::Bad));
    let monitor = Figure::new(Shape::Tile)
        .scale(Scale::Small)
        .title("Monitor 1", Tone::Plain)
        .note(note, tone)
        .caption_side(Side::Right)
        .into_node_part(MONITOR);
    let heads = vec![Part::heading("What is true"), monitor, Part::heading("Its verdict")];
    let card = 1..heads.len();
    let table = ResponsiveTable {
        headings: heads,
        rows: nodes.iter().map(row).collect(),
        card_columns: vec![card],
    };
    let link = |&node: &NodeId| {
        Wire::new(node, trace(node), Stroke::Line, Tone::Quiet)
            .link(node, MONITOR)
            .route(Route::AxisAligned)
    };
    let links = nodes.iter().map(|node| link(node).into_part().only(VisibilityCondition::Wide));
    let others = other_nodes_row(world, taken_over, service).only(VisibilityCondition::Wide);
    let table = Part::unkeyed(PartKind::ResponsiveTable(table));
    let parts = [table, others].into_iter().chain(links).collect();
    Stage { parts, acts: suggested_actions(world, nodes, monitors), ..Stage::default() }
}

/// Returns the monitor's verdict on `node`. `suspected` is `None` if it has none.
fn verdict_figure(
    world: &World<Node>,
    node: NodeId,
    suspected: Option<bool>,
    taken_over: &[NodeId],
) -> Part {
    let mut verdict = match suspected {
        Some(suspected) => stage::belief(node, suspected, stage::truth(world, node, MONITOR)),
        None => Part::note("No verdict", Tone::Quiet),
    };
    if let PartKind::Figure(figure) = &mut verdict.what
        && taken_over.contains(&node)
    {
        let works = world.is_prompt(node) && suspected == Some(true);
        figure.note = match works {
            true => ("Works, but the spare took over".into(), Tone::Bad),
            false => ("The spare took over".into(), Tone::Special),
        };
    }
    verdict
}

/// Returns the caption of a node that has crashed or is paused.
fn stopped_note(world: &World<Node>, node: NodeId) -> Option<&'static str> {
    match world.condition(node)? {
        Condition::Up => None,
        Condition::Paused => Some("Is paused"),
        Condition::Down => Some("Has crashed"),
    }
}

/// Returns the figures of the other monitors, the spare and the store. The spare writes to the shards of `taken_over`.
fn other_nodes_row(world: &World<Node>, taken_over: &[NodeId], service: Service) -> Part {
    let figure = |node: NodeId, shape, running: (String, Tone)| {
        let (note, tone) = stopped_note(world, node).map_or(running, |it| (it.into(), Tone::Bad));
        Figure::new(shape)
            .scale(Scale::Small)
            .title(LAB.node_name(node), Tone::Plain)
            .note(note, tone)
            .caption_side(Side::Right)
            .into_node_part(node)
    };
    let monitors = world.roster().all('m').iter().filter(|monitor| **monitor != MONITOR);
    let opinion = |monitor: NodeId| {
        let is_suspected = |node: &NodeId| {
            world.node(monitor).and_then(|it| opinion_of(it, *node)).is_some_and(|it| it.suspected)
        };
        let suspects: Vec<NodeId> =
            world.roster().all('n').iter().copied().filter(is_suspected).collect();
        match suspects[..] {
            [] => ("For a second opinion".to_string(), Tone::Quiet),
            [node] => (format!("Suspects {node}"), Tone::Seen),
            _ => (format!("Suspects {} nodes", suspects.len()), Tone::Seen),
        }
    };
    let mut figures: Vec<Part> =
        monitors.map(|monitor| figure(*monitor, Shape::Tile, opinion(*monitor))).collect();
    let spare = match taken_over {
        [] if world.is_cut(SPARE, STORE) => ("Cannot reach the store".into(), Tone::Bad),
        [] => ("Writes to no shard".into(), Tone::Quiet),
        [node] => (format!("Writes to {node}'s shard"), Tone::Special),
        nodes => (format!("Writes to {} shards", nodes.len()), Tone::Special),
    };
    let written =
        format!("Shards served: {} of {}", service.total - service.failing, service.total);
    let store = (written, if service.failed { Tone::Bad } else { Tone::Quiet });
    figures.extend([figure(SPARE, Shape::Disc, spare), figure(STORE, Shape::Drum, store)]);
    Part::side_by_side(figures)
}

fn suggested_actions(
    world: &World<Node>,
    nodes: &[NodeId],
    monitors: &[NodeId],
) -> Vec<SuggestedAction> {
    let (first, second) = (nodes[0], nodes.get(1).copied().unwrap_or(nodes[0]));
    let mut acts = Vec::new();
    if monitors.iter().all(|monitor| !world.is_cut(first, *monitor)) && first != second {
        let cut = monitors.iter().map(|monitor| Input::Cut(first, *monitor)).collect();
        acts.push(SuggestedAction::new(format!("Cut {first} off from the monitors"), cut));
    }
    if world.condition(second) == Some(Condition::Up) {
        acts.push(SuggestedAction::new(format!("Kill {second}"), vec![Input::Crash(second)]));
    }
    acts.extend(stage::repair_actions(world, nodes, monitors));
    acts.truncate(3);
    acts
}
