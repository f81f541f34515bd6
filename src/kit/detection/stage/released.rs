//! Stage parts for the failure-detection labs of release 0.2: a node's true state, its heartbeats, and the monitor's belief.

use std::collections::VecDeque;

use faultline_sim::stage::{Figure, Key, Part, PartKind, Scale, Side, Sign, Ticks, Tone};
use faultline_sim::{Condition, NodeId, Protocol, Span, Time, World, tr};

use super::{Beats, brief};

impl Beats {
    /// Returns the heartbeat trace of a node. `limit` is the length of silence after which the monitor suspects the
    /// node.
    pub fn ticks(&self, node: NodeId, now: Time, interval: Span, limit: Span) -> PartKind {
        let span = Span(interval.us() * 12);
        let line = self.0.iter().find(|line| line.node == node);
        let ago = |times: &VecDeque<Time>| times.iter().map(|at| now.since(*at)).collect();
        let silence =
            self.silence(node, now).filter(|silence| silence.us() * 2 > interval.us() * 3);
        PartKind::Ticks(Ticks {
            span,
            heard: line.map_or_else(Vec::new, |line| ago(&line.received)),
            lost: line.map_or_else(Vec::new, |line| ago(&line.lost)),
            limit: Some(limit),
            silence: silence.map_or_else(String::new, |silence| {
                tr!("{time} of silence", time = brief(silence))
            }),
        })
    }
}

/// Describes a node's true state as it affects its monitor.
pub fn truth<P: Protocol>(world: &World<P>, node: NodeId, watcher: NodeId) -> &'static str {
    match world.condition(node) {
        Some(Condition::Down) | None => CRASHED,
        Some(Condition::Up) if world.is_cut(node, watcher) => WORKS_BUT_CUT,
        Some(Condition::Up) if world.is_prompt(node) => WORKS,
        Some(Condition::Up) => SLOW,
        Some(Condition::Paused) => PAUSED,
    }
}

/// The results of [`truth`].
const CRASHED: &str = "crashed";
const PAUSED: &str = "paused";
const SLOW: &str = "slow";
const WORKS: &str = "works";
const WORKS_BUT_CUT: &str = "works, but the link is cut";

/// Returns the figure of a monitored node, with its true state as the caption.
pub fn monitored_node_figure<P: Protocol>(
    world: &World<P>,
    node: NodeId,
    watcher: NodeId,
) -> Figure {
    let works = faultline_sim::language::format(tr!("is healthy" => "{node} works"), &[&node]);
    let (title, note, tone) = match truth(world, node, watcher) {
        WORKS => (works, "", Tone::Plain),
        WORKS_BUT_CUT => (works, tr!("link is cut"), Tone::Plain),
        _ if matches!(world.condition(node), Some(Condition::Down) | None) => {
            (tr!("{node} crashed"), "", Tone::Bad)
        }
        SLOW => (tr!("{node} is slow"), "", Tone::Bad),
        _ => (tr!("{node} is paused"), "", Tone::Bad),
    };

    let scale =
        if world.roster().all(node.letter()).len() > 3 { Scale::Small } else { Scale::Medium };
    Figure::process(node).title(title, tone).note(note, Tone::Bad).scale(scale)
}

/// Returns the figure of a monitored node with its caption on the left, for use in the first column of a table.
pub fn node<P: Protocol>(world: &World<P>, node: NodeId, watcher: NodeId) -> Part {
    monitored_node_figure(world, node, watcher).caption_side(Side::Left).into_node_part(node)
}

/// Returns a label with the monitor's belief about a node, and a note if the belief is wrong.
pub fn belief(node: NodeId, suspected: bool, truth: &str) -> Part {
    let (title, sign, tone) = if suspected {
        (tr!("Suspected"), Sign::Seen, Tone::Seen)
    } else {
        (tr!("Trusted"), Sign::Right, Tone::Good)
    };

    let note = match (suspected, truth) {
        (true, WORKS | WORKS_BUT_CUT) => tr!("but it works"),
        (true, SLOW) => tr!("but it is only slow"),
        (true, PAUSED) => tr!("but it is only paused"),
        (false, CRASHED) => tr!("but it has crashed"),
        (false, PAUSED) => tr!("but it is paused"),
        _ => "",
    };

    Figure::label(title, tone)
        .note(note, Tone::Bad)
        .sign(sign)
        .into_part(Key("belief", Key::node(node).1))
}
