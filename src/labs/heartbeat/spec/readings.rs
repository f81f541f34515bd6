//! The lab's goals, selectors, metrics and facts.

use faultline_kit::detection::stage::has_backlog;
use faultline_sim::{World, readings};

use super::{HeartbeatSpec, is_recently_written};
use crate::protocol::node::Node;
use crate::view::MONITOR;

readings! {
    |spec: &HeartbeatSpec, world: &World<Node>|

    /// Every monitor that is up classifies every node correctly.
    goal "all-judged-right" => spec.opinions.all_opinions_correct(world),
    /// No monitor suspects a node.
    goal "nobody-suspected" => spec.opinions.suspected().is_none(),
    /// So far, no monitor has suspected a node that it could hear.
    goal "no-false-alarm" => spec.opinions.tally().false_alarms == 0,
    /// The spare node has never been told to take over from a node that another monitor could hear.
    goal "no-needless-recovery" => spec.needless_recoveries == 0,
    /// Every shard was written to within the last five intervals.
    goal "all-served" => spec.shards.iter().all(|it| is_recently_written(it, world)),
    /// All monitors judge all nodes correctly, and all shards are served.
    goal "all-well" => {
        spec.opinions.all_opinions_correct(world) && spec.shards.iter().all(|it| is_recently_written(it, world))
    },

    /// The first node that a monitor suspects.
    selector "suspected" => spec.opinions.suspected(),
    /// The first node whose shard was last written to by the spare node.
    selector "taken-over" => spec.taken_over().first().copied(),

    /// The time that the latest detection took.
    metric time "last detection" => spec.opinions.tally().last,
    /// The suspicions of a node that the monitor could hear.
    metric count "false alarms" => spec.opinions.tally().false_alarms,
    /// The times that the spare was told to take over a shard.
    metric count "recoveries" => spec.recoveries,
    /// The takeovers from a node that another monitor could hear.
    metric count "needless recoveries" => spec.needless_recoveries,

    /// The first monitor has fallen behind with its messages.
    fact flag "monitor-backlog" => has_backlog(world, MONITOR, world.config().interval),
    /// The nodes that had not crashed when the spare was told to replace them.
    fact nodes "replaced-alive" => spec.replaced_alive(),
    /// The shards that have never been written to.
    fact count "unwritten-shards" => spec.shards.iter().filter(|it| it.last_write.is_none()).count(),
}
