//! The lab's goals, selectors, metrics and facts.

use faultline_sim::{World, readings};

use super::{ProgressionSpec, all_threads_blocked, people, service};
use crate::protocol::node::{Node, ORDER_SERVICE, SPARE_SERVICE};
use crate::view::headlines::is_out_of_memory;

readings! {
    |spec: &ProgressionSpec, world: &World<Node>|

    /// All ten people got a page on their last visit.
    goal "all-served" => people(world).is_some_and(|it| it.unserved_count() == 0),
    /// Everyone who only browses got a page on their last visit.
    goal "looking-works" => people(world).is_some_and(|it| it.persons.iter().step_by(2).all(|it| it.was_served)),
    /// The order service has a fault, but no fault has been activated since it started.
    goal "dormant" => service(world, ORDER_SERVICE)
        .is_some_and(|it| !it.defects.is_empty() && it.defects.iter().all(|defect| !defect.is_active)),
    /// The state of the order service is wrong.
    goal "state-wrong" => service(world, ORDER_SERVICE).is_some_and(|it| it.most_damaging_defect().is_some()),
    /// All threads of the website are waiting for the order service: its failure has become a fault of the website.
    goal "spreads" => all_threads_blocked(world),

    /// The order service that hangs.
    selector "failing" => [ORDER_SERVICE, SPARE_SERVICE]
        .into_iter()
        .find(|node| service(world, *node).is_some_and(|it| it.hang_cause.is_some())),

    /// The visits that got a page.
    metric count "pages" => spec.served_visits,
    /// The visits that got no page.
    metric count "pages that did not come" => spec.failed_visits,

    /// The order service has refused, ignored or oversold an order since it started.
    fact flag "has-failed-order" => spec.history.has_failed_order,
    /// Orders have piled up because the slow order service has spent time on added faults.
    fact flag "stalled" => spec.history.is_stalled(world),
    /// The visits that got a page since the last refusal or break in the path.
    fact count "served-in-a-row" => spec.served_in_a_row,
    /// A memory leak has made the order service hang.
    fact flag "out-of-memory" => is_out_of_memory(world),
    /// The second server is in use.
    fact flag "uses-second-server" => world.config().spare,
}
