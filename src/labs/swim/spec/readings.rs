//! The lab's goals, selectors, metrics and facts.

use faultline_sim::{Condition, Fact, NodeId, Protocol, Span, Time, World, readings};

use super::{SwimSpec, first_with_status};
use crate::protocol::message::MemberStatus;
use crate::protocol::node::Node;
use crate::view::headlines::was_slandered;

readings! {
    |spec: &SwimSpec, world: &World<Node>|

    /// Every monitor that is up classifies every node correctly.
    goal "all-judged-right" => spec.pairs.all_opinions_correct(world),
    /// No node that is up considers another one failed.
    goal "nobody-failed" => first_with_status(world, MemberStatus::Failed).is_none(),
    /// So far, no healthy, reachable node was declared failed.
    goal "no-false-alarm" => spec.pairs.tally().false_alarms == 0,
    /// So far, no node was suspected.
    goal "never-suspected" => spec.suspicion_count == 0,

    /// The first node that another one suspects.
    selector "suspect" => first_with_status(world, MemberStatus::Suspect),
    /// The first node that another one considers failed.
    selector "failed" => first_with_status(world, MemberStatus::Failed),

    /// The messages that a member sends in 100 protocol periods, on average.
    metric count "messages per node and 100 periods" => {
        let milliperiods = spec.periods.elapsed_milliperiods(world.now()).max(1_000);
        world.messages_sent() * 100_000 / (world.roster().ids().len() as u64 * milliperiods)
    },
    /// The time from the latest crash or pause to its first suspicion, or 0 until then.
    metric time "to the first suspicion" => {
        spec.last_outage.and_then(|it| Some(it.first_suspected_at?.since(it.started_at))).unwrap_or_default()
    },
    /// The time from the latest crash or pause until all other members had declared it, or 0 until then.
    metric time "until all know" => {
        spec.last_outage.and_then(|it| Some(it.known_to_all_at?.since(it.started_at))).unwrap_or_default()
    },
    /// The times that a member has declared a healthy, reachable node failed.
    metric count "false alarms" => spec.pairs.tally().false_alarms,

    /// The length of a protocol period.
    fact time "period" => world.config().period,
    /// The time since the member last asked others to probe for it.
    fact time "since-asking"(node: NodeId) => since(world, spec.headline_facts.asked_at[world.roster().slot(node)?]),
    /// The time since the member last passed on the answer to an indirect probe.
    fact time "since-relaying"(node: NodeId) => {
        since(world, spec.headline_facts.relayed_at[world.roster().slot(node)?])
    },
    /// The member is neither slow nor cut off, and was falsely reported as failed in the last ten periods.
    fact flag "slandered"(node: NodeId) => was_slandered(world, node),
    /// The nodes that a running member suspects.
    fact nodes "suspected" => listed(world, &["suspects"]),
    /// The nodes that a running member has declared failed.
    fact nodes "declared" => listed(world, &["failed"]),
    /// The running members that suspect a node or have declared it failed, summed over these nodes.
    fact count "doubts"(nodes: &[NodeId]) => {
        listed(world, &["suspects", "failed"]).iter().filter(|it| nodes.contains(it)).count()
    },
}

/// Returns the time since an event, or the longest possible time if it has never happened.
fn since(world: &World<Node>, time: Option<Time>) -> Span {
    time.map_or(Span(u64::MAX), |time| world.now().since(time))
}

/// Returns the nodes that the running members list in these fields of their views, once for each listing.
fn listed(world: &World<Node>, names: &[&str]) -> Vec<NodeId> {
    let running = world.nodes().filter(|(_, condition, _)| *condition == Condition::Up);
    let fields = running.flat_map(|(_, _, node)| node.view().fields);
    let fields = fields.filter(|field| names.contains(&field.name));
    fields.flat_map(|field| Fact::from(field.value).nodes().to_vec()).collect()
}
