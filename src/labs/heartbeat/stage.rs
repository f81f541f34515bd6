//! The stage: each node's true state, the heartbeats that the monitor receives, and its verdict.

use faultline_kit::detection::pairs::Opinion;
use faultline_kit::detection::stage::{self, Beats};
use faultline_sim::stage::{
    Figure, Key, Part, PartKind, ResponsiveTable, Route, Side, Stage, Stroke, SuggestedAction,
    Tone, VisibilityCondition, Wire,
};
use faultline_sim::{Condition, Input, NodeId, World};

use super::node::Node;

/// The monitor whose point of view the stage shows.
pub const MONITOR: NodeId = NodeId::new('m', 1);

/// Builds the stage. `taken_over` lists the nodes whose shards the spare writes to.
pub fn stage(
    world: &World<Node>,
    beats: &Beats,
    verdict: impl Fn(&Node, NodeId) -> Option<Opinion>,
    taken_over: &[NodeId],
) -> Stage {
    let (nodes, monitors) = (world.roster().all('n'), world.roster().all('m'));
    let (interval, timeout) = (world.config().interval, world.config().suspicion_timeout());
    let suspected = |node: NodeId| {
        let monitor = world.node(MONITOR)?;
        verdict(monitor, node).map(|verdict| verdict.suspected)
    };
    let trace = |node: NodeId| Key("beats", node.number().into());
    let row = |&node: &NodeId| {
        let mut verdict = match suspected(node) {
            Some(suspected) => stage::belief(node, suspected, stage::truth(world, node, MONITOR)),
            None => Part::note("No verdict", Tone::Quiet),
        };
        if let PartKind::Figure(figure) = &mut verdict.what
            && taken_over.contains(&node)
        {
            let works = world.is_prompt(node) && suspected(node) == Some(true);
            figure.note.0 =
                if works { "Works, but the spare took over" } else { "The spare took over" }.into();
        }
        let ticks = Part::new(trace(node), beats.ticks(node, world.now(), interval, timeout));
        vec![stage::node(world, node, MONITOR), ticks, verdict]
    };
    let rule = format!("Suspects after {} of silence", stage::brief(timeout));
    let monitor = Figure::label("Monitor 1", Tone::Plain)
        .note(rule, Tone::Quiet)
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
    let parts =
        [Part::unkeyed(PartKind::ResponsiveTable(table))].into_iter().chain(links).collect();
    Stage { parts, acts: suggested_actions(world, nodes, monitors), ..Stage::default() }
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
        acts.push(SuggestedAction::new(format!("Crash {second}"), vec![Input::Crash(second)]));
    }
    acts.extend(stage::repair_actions(world, nodes, monitors));
    acts.truncate(3);
    acts
}
