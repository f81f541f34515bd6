//! The lab's goals, selectors, metrics and facts.

use faultline_sim::{NodeId, World, readings};

use super::HealthSpec;
use super::ground_truth::{server_problem, servers_out_of_rotation};
use crate::protocol::message::{PageOutcome, Probe};
use crate::protocol::node::{BALANCER, Node};
use crate::view::headlines;

readings! {
    |spec: &HealthSpec, world: &World<Node>|

    /// Every server gets requests.
    goal "all-in-rotation" => are_all_in_rotation(world),
    /// At least half of the pages in the last second arrived and were right.
    goal "half-served" => serves_percent(spec, 50),
    /// At least 97 % of the pages in the last second arrived and were right.
    goal "all-served" => serves_percent(spec, 97),
    /// No page in the last second was wrong.
    goal "nobody-deceived" => !spec.recent_replies.iter().any(|(_, page)| *page == PageOutcome::Wrong),
    /// No server has been restarted so far.
    goal "no-restart" => spec.restart_count == 0,
    /// No check has passed through more than one service so far.
    goal "asked-for-itself" => spec.max_cascade_depth <= 1,
    /// The balancer is right about every server: a server counts as live if and only if its process works and can be
    /// reached.
    goal "all-judged-right" => spec.misjudged_server(world).is_none(),
    /// Every server works, counts as live and ready, and gets requests.
    goal "all-well" => {
        spec.servers.iter().all(|it| server_problem(world, it.node).is_none() && it.verdicts == [true; 2])
            && are_all_in_rotation(world)
    },

    /// The first server that gets no requests.
    selector "out" => servers_out_of_rotation(world).and_then(|out| out.first().copied()),
    /// The first server that counts as not live.
    selector "not-live" => first_failing(spec, Probe::Liveness),
    /// The first server that counts as not ready.
    selector "not-ready" => first_failing(spec, Probe::Readiness),

    /// The correct pages per 1,000 requested ones.
    metric count "right of 1000 pages" => {
        (spec.correct_pages * 1_000).checked_div(spec.pages_requested).unwrap_or(1_000)
    },
    /// The wrong pages that the client has received.
    metric count "wrong pages" => spec.wrong_pages,
    /// The restart orders that servers have carried out.
    metric count "restarts" => spec.restart_count,
    /// The length of the longest chain of cascading checks.
    metric count "others behind one check" => spec.max_cascade_depth,
    // The page shows only the first four metrics. The alert count comes last, because the stage already shows it next
    // to the operator.
    /// The alerts that were sent to the operator.
    metric count "alerts" => spec.alert_count,

    /// The liveness check needs the database.
    fact flag "deep-liveness" => headlines::is_liveness_deep(world),
    /// The readiness check needs the database.
    fact flag "deep-readiness" => world.config().deep,
    /// The checker runs the course's code.
    fact flag "as-printed" => matches!(world.node(BALANCER), Some(Node::AsPrintedChecker(_))),
    /// The servers that have a problem but are in rotation.
    fact nodes "failing-in-rotation" => headlines::failing_in_rotation(&spec.server_views(world)),
    /// The restarts since the database was last available.
    fact count "restarts-during-outage" => spec.restart_count - spec.restarts_before_outage,
}

fn are_all_in_rotation(world: &World<Node>) -> bool {
    servers_out_of_rotation(world).is_some_and(|out| out.is_empty())
}

/// Returns whether this share of the last second's pages was correct. Allows for one page that is still in flight.
fn serves_percent(spec: &HealthSpec, percent: u64) -> bool {
    let (right, sent) = spec.recent_page_counts();
    (right + 1) * 100 >= sent * percent
}

/// Returns the first server with a negative verdict for this probe.
fn first_failing(spec: &HealthSpec, probe: Probe) -> Option<NodeId> {
    spec.servers.iter().find(|it| !it.verdicts[probe as usize]).map(|it| it.node)
}
