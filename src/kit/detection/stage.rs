//! Facts, claims and suggested actions that the pictures of the failure-detection labs share.

use std::collections::VecDeque;
use std::rc::Rc;

use faultline_sim::stage::SuggestedAction;
use faultline_sim::view::DeliveryOutcome;
use faultline_sim::world::StepKind;
use faultline_sim::{Claim, Condition, Input, NodeId, Protocol, Span, Time, World, claim, tr};

/// Maximum number of heartbeats kept per node.
const HEARTBEAT_HISTORY_MAX: usize = 24;

/// The latest heartbeats sent to one monitor, both received and lost.
#[derive(Clone, Debug, Default)]
pub struct Beats(Rc<Vec<BeatHistory>>);

/// The heartbeats of one node, in world time.
#[derive(Clone, Debug)]
struct BeatHistory {
    node: NodeId,
    received: VecDeque<Time>,
    lost: VecDeque<Time>,
}

impl Beats {
    /// Records the last step's heartbeats; call it after every step. `watched` is the letter with which the monitored
    /// nodes' ids start. Those nodes must send the monitor nothing but heartbeats.
    pub fn observe<P: Protocol>(&mut self, world: &World<P>, watcher: NodeId, watched: char) {
        let last = world.last();
        let now = world.now();
        let Some(id) = last.node else { return };

        if id == watcher {
            match last.happening {
                StepKind::Deliver { from, .. } if from.letter() == watched => {
                    push_bounded(&mut self.history_mut(from).received, now);
                }
                StepKind::Start => self.0 = Rc::default(),
                _ => {}
            }
        } else if id.letter() == watched {
            let to_watcher = world.last_sent().find(|(flight, _)| flight.to == watcher);
            let lost =
                |fate| !matches!(fate, DeliveryOutcome::Travelling | DeliveryOutcome::Waiting);
            if to_watcher.is_some_and(|(flight, _)| lost(flight.fate)) {
                push_bounded(&mut self.history_mut(id).lost, now);
            }
        }
    }

    fn history_mut(&mut self, node: NodeId) -> &mut BeatHistory {
        let lines = Rc::make_mut(&mut self.0);
        let index = lines.iter().position(|line| line.node == node).unwrap_or_else(|| {
            lines.push(BeatHistory { node, received: VecDeque::new(), lost: VecDeque::new() });
            lines.len() - 1
        });
        &mut lines[index]
    }

    /// Returns how long ago each of a node's latest heartbeats was received, and each lost one was sent.
    pub fn ages(&self, node: NodeId, now: Time) -> (Vec<Span>, Vec<Span>) {
        let ages = |times: &VecDeque<Time>| times.iter().map(|at| now.since(*at)).collect();
        let line = self.0.iter().find(|line| line.node == node);
        line.map(|line| (ages(&line.received), ages(&line.lost))).unwrap_or_default()
    }

    /// Returns how long a node has been silent, or `None` if no heartbeat has arrived from it.
    pub fn silence(&self, node: NodeId, now: Time) -> Option<Span> {
        let line = self.0.iter().find(|line| line.node == node)?;
        line.received.back().map(|last| now.since(*last))
    }
}

fn push_bounded(times: &mut VecDeque<Time>, now: Time) {
    if times.len() == HEARTBEAT_HISTORY_MAX {
        times.pop_front();
    }
    times.push_back(now);
}

/// Formats a duration rounded for quick reading, such as `1.5 s` or `80 ms`.
pub fn brief(span: Span) -> String {
    match span.us() {
        us if us < 100_000 => format!("{} ms", (us + 500) / 1_000),
        us if us < 995_000 => format!("{} ms", (us + 5_000) / 10_000 * 10),
        us => Span((us + 50_000) / 100_000 * 100_000).to_string(),
    }
}

/// Returns whether a running node is so slow that several messages older than `limit` wait for it.
pub fn has_backlog<P: Protocol>(world: &World<P>, node: NodeId, limit: Span) -> bool {
    let old =
        world.flights().filter(|(it, _)| it.to == node && world.now().since(it.sent_at) > limit);
    let old = old.filter(|(it, _)| it.fate != DeliveryOutcome::Cut);
    // Messages that wait for a busy node are all due at once, unlike those on a slow link.
    let mut arrivals = old.map(|(it, _)| world.arrival(it));
    world.condition(node) == Some(Condition::Up)
        && !world.is_prompt(node)
        && arrivals.next().is_some_and(|first| arrivals.any(|it| it == first))
}

/// Suggests up to two repairs: restarting or resuming these nodes, and healing their links to the monitors.
pub fn repair_actions<P: Protocol>(
    world: &World<P>,
    nodes: &[NodeId],
    watchers: &[NodeId],
) -> Vec<SuggestedAction> {
    let mut acts = Vec::new();
    for &node in nodes {
        match world.condition(node) {
            Some(Condition::Down) => {
                acts.push(SuggestedAction::new(tr!("Restart {node}"), vec![Input::Restart(node)]));
            }
            Some(Condition::Paused) => {
                acts.push(SuggestedAction::new(tr!("Resume {node}"), vec![Input::Resume(node)]));
            }
            Some(Condition::Up) | None => {}
        }

        let cut: Vec<Input> = watchers
            .iter()
            .filter(|watcher| world.is_cut(node, **watcher))
            .map(|watcher| Input::Heal(node, *watcher))
            .collect();

        if !cut.is_empty() {
            let label = match &cut[..] {
                [Input::Heal(_, to)] if watchers.len() > 1 => {
                    tr!("Reconnect {node} to monitor {number}", number = to.number())
                }
                _ => tr!("Heal the link of {node}"),
            };
            acts.push(SuggestedAction::new(label, cut));
        }
    }

    acts.truncate(2);
    acts
}

/// Compares the nodes that the monitor suspects with those that have crashed. The lab's `headlines.txt` must
/// define `crash_unnoticed`, `crash_suspected`, `pause_suspected`, `suspected_without_crash` and
/// `some_suspects_crashed`.
pub fn suspicion_claim<P: Protocol>(
    world: &World<P>,
    suspected: Vec<NodeId>,
    trusted: &[NodeId],
) -> Option<Claim> {
    let crashed_among = |nodes: &[NodeId]| -> Vec<NodeId> {
        let is_down = |node: &NodeId| world.condition(*node) == Some(Condition::Down);
        nodes.iter().copied().filter(is_down).collect()
    };
    let crashed = crashed_among(&suspected);

    let are_paused = suspected.iter().all(|it| world.condition(*it) == Some(Condition::Paused));
    match (suspected.len(), crashed.len()) {
        (0, _) => {
            let nodes = crashed_among(trusted);
            (!nodes.is_empty()).then(|| claim!(crash_unnoticed, nodes))
        }
        _ if are_paused => Some(claim!(pause_suspected, nodes = suspected)),
        (_, 0) => Some(claim!(suspected_without_crash, nodes = suspected)),
        (all, down) if all == down => Some(claim!(crash_suspected, nodes = suspected)),
        _ => Some(claim!(some_suspects_crashed, nodes = suspected, crashed)),
    }
}
