//! The lab's goals, selectors, metrics and facts.

use faultline_sim::{NodeId, World, readings};

use super::election::{count_nodes_with_leader, highest_leader, self_declared_leaders};
use super::{
    ClassChecker, WorkbenchSpec, class_goals_and_invariants, describe_idleness, live_computers,
};
use crate::protocol::config::{EarlierRules, ProgramClass};
use crate::protocol::node::Node;
use crate::protocol::python::truncate_text;
use crate::protocol::reported_state::BreakerState;
use crate::protocol::variants::leader_timeout_line;
use crate::view::headlines::MESSAGE_CHARS_MAX;

// A goal of another class of program is false, and a metric of another class has no value.
readings! {
    |spec: &WorkbenchSpec, world: &World<Node>|

    /// All running nodes follow the same leader, which is up and knows that it leads.
    goal "agreed" => spec.election().is_some_and(|it| it.is_working(world)),
    /// Two running nodes consider themselves the leader.
    goal "two-lead" => spec.election().is_some() && self_declared_leaders(world).count() > 1,
    /// The last request of every user or client was served.
    goal "served" => (spec.calls().is_some() || spec.workload().is_some()) && spec.class_checker().is_working(world),
    /// The breaker is open.
    goal "open" => spec.calls().is_some_and(|it| it.effective_breaker_state(world) == BreakerState::Open),
    /// The payment service has had at most three calls in the last three seconds.
    goal "spared" => spec.calls().is_some_and(|it| it.is_service_quiet(world.now())),
    /// No invalid order has reached the payment service twice.
    goal "invalid-once" => spec.calls().is_some_and(|it| it.repeated_invalid_order.is_none()),
    /// A recovery has begun for every worker that is down, and for none that is up.
    goal "covered" => spec.monitor().is_some_and(|it| it.is_working(world)),
    /// The program does its job: `agreed` in an election, `served` with users, `covered` with a monitor.
    goal "working" => spec.class_checker().is_working(world),
    /// During its latest outage, the payment service had three seconds with at most three calls.
    goal "rested" => spec.calls().is_some_and(|it| it.had_quiet_period),
    /// No recent request has failed at a node that could serve it, two seconds or more after a fault or repair.
    goal "available" => spec.workload().is_some_and(|it| it.is_available(world.now())),
    /// The latest read at each running node had every value that was acknowledged two seconds before.
    goal "delivered" => spec.workload().is_some_and(|it| it.is_delivered(world)),
    /// No running participant has had a transaction in doubt for over three seconds.
    goal "settled" => spec.workload().is_some_and(|it| it.is_settled(world)),
    /// No user has given up waiting for the answer to an order.
    goal "answered" => spec.calls().is_some_and(|it| it.unanswered_user.is_none()),
    /// While the payment service fails or is silent, the pauses between retries grow and have jitter.
    goal "backs-off" => spec.calls().is_some_and(|it| it.describe_backoff_flaw(world).is_none()),
    /// No order has been sent to the payment service more than 30 times.
    goal "restrained" => spec.calls().is_some_and(|it| it.attempts.describe_excess().is_none()),
    /// The breaker is closed.
    goal "closed" => spec.calls().is_some_and(|it| it.effective_breaker_state(world) == BreakerState::Closed),
    /// The breaker has never opened after fewer than two failed calls since it last closed.
    goal "tolerant" => spec.calls().is_some_and(|it| it.needless_opening.is_none()),

    /// The node that considers itself the leader; if several do, the one with the highest number.
    selector "leader" => highest_leader(world),
    /// With thorough checks, a node that has sent a message and is about to complete the `save` that followed it.
    selector "saving" => live_computers(world).find(|(_, it)| it.is_saving()).map(|(node, _)| node),

    /// The changes of the leader, including the first election.
    metric count "leaders so far" => spec.election()?.leader_changes,
    /// The running nodes that follow a running leader.
    metric count "nodes with a leader" if spec.election().is_some() => count_nodes_with_leader(world),
    /// The orders for which a user got the receipt.
    metric count "orders served" => spec.calls()?.served_orders,
    /// The orders for which a user got no receipt.
    metric count "orders failed" => spec.calls()?.failed_orders,
    /// The calls that have reached the payment service.
    metric count "calls to the service" => spec.calls()?.call_count,
    /// The recoveries that the monitor has started.
    metric count "recoveries started" => spec.monitor()?.recoveries,
    /// The clients' requests that were served.
    metric count "requests served" => spec.workload()?.served,
    /// The clients' requests that were not served.
    metric count "requests failed" => spec.workload()?.failed,
    /// The messages that have been sent.
    metric count "messages" if spec.workload().is_some() || world.config().class == ProgramClass::Custom => {
        world.messages_sent()
    },

    /// The program has done its job at least once. Under the earlier rules, this always holds.
    fact flag "has-served" => world.config().legacy == EarlierRules::On || spec.class_checker().has_served(world),
    /// A program still runs, or all nodes with one are down. Under the earlier rules, this always holds.
    fact flag "still-runs" => world.config().legacy == EarlierRules::On
        || live_computers(world).next().is_none()
        || live_computers(world).any(|(_, it)| it.is_running()),
    /// No program has exceeded its limits.
    fact flag "within-limits" => live_computers(world).all(|(_, it)| !it.budget.is_exceeded),
    /// The reason why a condition is false, for the program's author. The condition is a goal, or `not` and a goal.
    fact text "why-unmet"(condition: &str) => match condition {
        "has-served" => describe_idleness(world.config().class)?.into(),
        "working" => spec.class_checker().explain(class_goals_and_invariants(world.config().class)[0], world)?,
        _ => spec.class_checker().explain(condition, world)?,
    },
    /// The description of a run in which the program has never done its job.
    fact text "why-unserved" => describe_idleness(world.config().class)?,
    /// The time during which no running node considered itself the leader, since the first one did.
    fact time "time without a leader" => spec.leaderless.unwrap_or_default().total(world.now()),

    /// The nodes that are not down, and show this node as their leader.
    fact nodes "followers"(leader: NodeId) => {
        live_computers(world).filter(|(_, it)| it.reported_state.leader == Some(leader)).map(|(id, _)| id)
    },
    /// The line of the Bully program that has the timeout for the leader.
    fact count "timeout-line" => leader_timeout_line(),
    /// The line `timeout-line` of the running program still has its timeout.
    fact flag "line-has-timeout" => {
        live_computers(world).next()?.1.source().lines().nth(leader_timeout_line() - 1)?.contains("last_heard")
    },
    /// The `show()` of a node has the key `leader`.
    fact flag "shows-leader" => live_computers(world).any(|(_, it)| it.reported_state.has_key("leader")),
    /// The line in which the node's program has stopped.
    fact count "error-line"(node: NodeId) => world.node(node)?.computer()?.error()?.line()?,
    /// The error that has stopped the node's program, shortened for a headline.
    fact text "error-message"(node: NodeId) => {
        truncate_text(&world.node(node)?.computer()?.error()?.message, MESSAGE_CHARS_MAX)
    },
    /// The failure of the program's own invariant, shortened for a headline.
    fact text "invariant-failure" => spec.invariant_failure()?,
    /// The workers that the monitor has started a recovery for, and has not heard from since.
    fact nodes "recovering" => spec.considered_dead(),
}
