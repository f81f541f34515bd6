//! The lab's goals, selectors, metrics and facts.

use faultline_sim::{World, readings};

use super::{SupervisorSpec, active_host, is_not_ready, supervisor};
use crate::protocol::config::SessionTopology;
use crate::protocol::host::ProcessState;
use crate::protocol::node::Node;
use crate::protocol::supervision::SupervisorActivity::GivenUp;
use crate::view::headlines::is_behind;

readings! {
    |spec: &SupervisorSpec, world: &World<Node>|

    /// Every process is ready.
    goal "all-ready" => spec.all_ready(world),
    /// Every process has recently served a request.
    goal "all-served" => spec.workers.iter().all(|it| spec.served_recently(it, world)),
    /// Every process is ready, or the supervisor has given up and the operator knows.
    goal "settled" => spec.all_ready(world)
        || supervisor(world).is_some_and(|it| matches!(it.activity, GivenUp { acknowledged: true })),
    /// The supervisor has given up.
    goal "given-up" => supervisor(world).is_some_and(|it| matches!(it.activity, GivenUp { .. })),
    /// The operator was paged.
    goal "operator-called" => spec.operator_pages > 0,
    /// At least 99 of 100 requests so far were served.
    goal "ninety-nine" => spec.served_requests * 100 >= (spec.served_requests + spec.failed_requests) * 99,
    /// There were more than 20 restart attempts.
    goal "more-than-twenty" => spec.total_attempts > 20,

    /// The first process that is not ready.
    selector "down" => world.longest_down().or_else(|| {
        spec.workers.iter().map(|it| it.node).find(|node| active_host(world, *node).is_none_or(is_not_ready))
    }),
    /// The process that is being started.
    selector "restarting" => spec.workers.iter().map(|it| it.node).find(|node| {
        active_host(world, *node).and_then(|it| it.process).is_some_and(|it| it.state == ProcessState::Starting)
    }),

    /// The restart attempts.
    metric count "attempts" => spec.total_attempts,
    /// The times that the supervisor has given up.
    metric count "escalations" => spec.escalations,
    /// The pages that have reached the operator.
    metric count "operator paged" => spec.operator_pages,
    /// The share of requests that were served, per thousand.
    metric count "served of 1000 requests" => {
        (spec.served_requests * 1_000).checked_div(spec.served_requests + spec.failed_requests).unwrap_or(1_000)
    },

    /// The supervisor has given up, and has not been reset since.
    fact flag "gave-up" => spec.has_given_up,
    /// The supervisor was cut off from its processes when it gave up.
    fact flag "was-isolated" => spec.obstacles.was_isolated,
    /// The kind of fault that used up the restarts, such as `crash`.
    fact text "decisive-obstacle" => spec.obstacles.decisive?.1.keyword(),
    /// The node whose fault used up the restarts.
    fact nodes "obstructed" => [spec.obstacles.decisive?.0],
    /// The process that needed a restart when none was left.
    fact nodes "refused" => [spec.obstacles.refused?],
    /// The processes on which the restarts were used.
    fact nodes "restarted" => spec.obstacles.restarted(),
    /// Heartbeats wait for the supervisor for longer than its timeout.
    fact flag "supervisor-backlog" => is_behind(world),
    /// A timer, rather than a message, made the supervisor schedule its latest restart.
    fact flag "restart-after-timeout" => spec.is_restart_after_timeout,
    /// Processes have sessions with each other.
    fact flag "has-sessions" => !matches!(world.config().ties, SessionTopology::None),
}
