//! Collects a node's local knowledge for the decisions of `practice.txt`.

use faultline_kit::detection::beat::Beat;
use faultline_sim::practice::{Facts, Viewpoint, ago};
use faultline_sim::tr;

use super::message::{Msg, Timer};
use super::node::{Node, token_of};

pub fn facts(view: &Viewpoint<Node>) -> Option<Facts> {
    let beat = |Beat { incarnation, number }| tr!("number {number} of incarnation {incarnation}");
    Some(match (view.node, view.message, view.timer) {
        (Node::Monitor(monitor), Some((from, Msg::Heartbeat(new))), _) => {
            let watched = monitor.watched_node(from).filter(|it| it.is_suspected)?;
            view.facts("heartbeat")
                .event(tr!("This heartbeat"), beat(*new))
                .memory(tr!("Its newest heartbeat so far"), beat(watched.newest_heartbeat?))
                .memory(tr!("That arrived"), ago(view.now.since(watched.last_heard_at)))
        }
        (Node::Monitor(monitor), _, Some(Timer::Suspect(node))) => {
            let watched = monitor.watched_node(node)?;
            view.facts("silence")
                .event(tr!("Silent node"), node)
                .memory(tr!("Its newest heartbeat so far"), beat(watched.newest_heartbeat?))
                .memory(tr!("That arrived"), ago(view.now.since(watched.last_heard_at)))
                .memory(tr!("Other monitors"), view.config.monitors - 1)
        }
        (Node::Store(store), Some((_, &Msg::Write { shard, token })), _) => view
            .facts("write")
            .event(tr!("Shard of"), shard)
            .event(tr!("Its token"), token)
            .memory(tr!("Highest token for this shard"), token_of(&store.newest_tokens, shard)),
        _ => return None,
    })
}
