//! The lab's goals, selectors, metrics and facts.

use faultline_kit::detection::stage::has_backlog;
use faultline_sim::{NodeId, World, readings};

use super::{MONITOR, PhiSpec};
use crate::protocol::node::Node;
use crate::view::panels::node_with_highest_phi;

readings! {
    |spec: &PhiSpec, world: &World<Node>|

    /// Every monitor that is up classifies every node correctly.
    goal "all-judged-right" => spec.phi_opinions.all_opinions_correct(world),
    /// The fixed timeout judges every node correctly.
    goal "twin-judges-right" => spec.fixed_timeout_opinions.all_opinions_correct(world),
    /// The monitor suspects no node.
    goal "nobody-suspected" => spec.phi_opinions.suspected().is_none(),

    /// The first node that the monitor suspects.
    selector "suspected" => spec.phi_opinions.suspected(),
    /// The first node that the fixed timeout suspects.
    selector "twin-suspected" => spec.fixed_timeout_opinions.suspected(),
    /// The node with the highest phi.
    selector "most-silent" => node_with_highest_phi(world),

    /// The time that phi's latest detection took.
    metric time "last detection" => spec.phi_opinions.tally().last,
    /// The times that phi has suspected a working node.
    metric count "false alarms" => spec.phi_opinions.tally().false_alarms,
    /// The time that the fixed timeout's latest detection took.
    metric time "last detection, fixed" => spec.fixed_timeout_opinions.tally().last,
    /// The times that the fixed timeout has suspected a working node.
    metric count "false alarms, fixed" => spec.fixed_timeout_opinions.tally().false_alarms,

    /// The monitor has fallen behind with its messages.
    fact flag "monitor-backlog" => has_backlog(world, MONITOR, world.config().interval),
    /// The configured interval between heartbeats.
    fact time "interval" => world.config().interval,
    /// The longest gap between heartbeats from which phi learns.
    fact time "longest-recorded" => world.config().longest,
    /// The time since the monitor's detector last recorded a heartbeat of the node.
    fact time "silence"(node: NodeId) => {
        let Node::Monitor(monitor) = world.node(MONITOR)? else { return None };
        world.clock(MONITOR)?.since(monitor.monitored_node(node)?.phi_detector.last()?)
    },
}
