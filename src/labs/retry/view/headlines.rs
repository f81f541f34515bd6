//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_kit::budget::BudgetKind;
use faultline_kit::detection::stage::has_backlog;
use faultline_kit::path::flow;
use faultline_kit::path::{
    Job, PathNode, carries_answers, carries_calls, has_just_ended, obstacles, stage,
};
use faultline_picture::requests::Traffic;
use faultline_sim::requests::WINDOW;
use faultline_sim::{Claim, Condition, NodeId, RequestLog, Span, World, claim};

use crate::protocol::config::DATABASE;
use crate::protocol::retrier::{NO_TIME_LIMIT_CLASS, Retrier};
use crate::spec::call_tree::{CallTree, nodes_in_call_order};
use crate::spec::give_ups::{GiveUp, GiveUps};

type RetryWorld = World<PathNode<Retrier>>;

pub const CLIENT: NodeId = NodeId::client(1);

/// Grace period after a deadline before a request counts as overdue.
const DEADLINE_GRACE: Span = Span::from_ms(100);

/// The spec's observations so far.
pub struct History<'a> {
    pub tree: &'a CallTree,
    pub traffic: &'a Traffic,
    pub give_ups: &'a GiveUps,
    pub has_open_request: bool,
    /// Whether more than a tenth of the last second's calls were retries.
    pub retries_often: bool,
}

pub fn claims(world: &RetryWorld, requests: &RequestLog, history: &History) -> Vec<Claim> {
    let service = requests.service();
    let mut claims = Vec::new();
    if requests.serves_in_time(world.now()) && requests.damage().is_none() {
        // The counts cover the last second, during which the path may have broken.
        let path = nodes_in_call_order(world);
        let is_connected =
            world.config().replica || carries_calls(world, &path) && carries_answers(world, &path);
        if history.retries_often {
            let is_helping = is_connected && has_recent_retry_success(world);
            claims.extend(is_helping.then(|| claim!(retries_succeed)))
        } else if requests.serves_everybody(world.now()) {
            claims.push(claim!(quiet))
        }
    }

    if service.failed {
        claims.extend(failure_claim(world, history));
    }

    let is_healthy =
        world.is_sound() && flow::unhealthy_node(world).is_none() && world.longest_down().is_none();
    if is_healthy && service.failing > 0 {
        let usage = stage::pool_usage(world, DATABASE, 0);
        if 2 * service.failing > service.total && 2 * usage.busy_for_nobody > usage.threads {
            let calls = history.traffic.passage(world, &nodes_in_call_order(world));
            let capacity = database_capacity(world);
            let is_storm =
                history.retries_often && (calls.first_tries..calls.flow()).contains(&capacity);
            claims.push(match () {
                () if is_storm && are_faults_over(world) => claim!(storm_after_fault),
                () if has_budget(world) && calls.flow() < capacity => claim!(backlog_shrinks),
                () => claim!(wasted_work),
            });
        }
    }

    if has_overdue_request(world) {
        claims.push(claim!(overdue, deadline = world.config().deadline));
    }

    if let Some(calls) = history.tree.multiplied_calls()
        && (history.has_open_request || service.total > 0)
    {
        claims.push(claim!(multiplied, calls));
    }
    claims
}

/// Returns whether there have been faults, and all of them have ended.
fn are_faults_over(world: &RetryWorld) -> bool {
    world.ledger().faults().next().is_some() && world.ledger().faults().all(|it| !it.present)
}

/// Says why retries do not save the requests that fail.
fn failure_claim(world: &RetryWorld, history: &History) -> Option<Claim> {
    let config = world.config();
    let path = nodes_in_call_order(world);
    if !config.replica && world.condition(DATABASE) == Some(Condition::Down) {
        return Some(claim!(database_down));
    }

    // With a replica, a retry can avoid the database.
    let shared_path = &path[..path.len() - usize::from(config.replica)];
    let obstacle = obstacles(world, shared_path).first().copied();
    let is_held_up = shared_path.iter().any(|it| has_backlog(world, *it, config.deadline));
    if let Some(obstacle) = obstacle.filter(|it| it.is_total() || is_held_up) {
        return Some(claim!(path_obstructed, obstacle));
    }

    // The last requests of an outage fail after its repair, which would seem to be the cause.
    if obstacle.is_none() && has_just_ended(world, config.deadline, |_| true) {
        return None;
    }

    let needed = call_time(world);
    if obstacle.is_none() && Span::ZERO < config.timeout && config.timeout < needed {
        return Some(claim!(timeout_too_short, timeout = config.timeout, needed));
    }

    let load = history.traffic.passage(world, &path).flow();
    let capacity = database_capacity(world);
    if load > capacity && stage::pool_usage(world, DATABASE, 0).waiting > 0 && !config.replica {
        return Some(claim!(overloaded, load, capacity));
    }

    match history.give_ups.recent(world) {
        Some(_) if config.attempts <= 1 => Some(claim!(no_retries)),
        Some(GiveUp::Unsafe) => Some(claim!(retry_unsafe)),
        Some(GiveUp::Budget) => Some(claim!(budget_spent)),
        Some(GiveUp::Attempts) => Some(claim!(attempts_spent, attempts = config.attempts)),
        Some(GiveUp::Deadline) => Some(claim!(time_spent, deadline = config.deadline)),
        None => obstacle.map(|obstacle| claim!(path_obstructed, obstacle)),
    }
}

/// Returns the average time that the links and the database take for a call of the client, if nothing has to wait.
pub fn call_time(world: &RetryWorld) -> Span {
    let config = world.config();
    let hops = 2 * (u64::from(config.layers) + 1);
    config.work_time + Span(config.latency.us() * hops)
}

pub fn has_recent_retry_success(world: &RetryWorld) -> bool {
    world.living().any(|(id, node)| {
        let times = world.clock(id).zip(node.mech.last_retry_success);
        times.is_some_and(|(now, at)| now.since(at) <= WINDOW)
    })
}

/// Returns the number of calls that the database can serve in a second.
pub fn database_capacity(world: &RetryWorld) -> u64 {
    faultline_kit::path::chain_capacity(world, &[DATABASE])
}

pub fn has_budget(world: &RetryWorld) -> bool {
    world.config().budget_kind != BudgetKind::None
}

/// Returns whether the course's code (the as-printed variant) keeps a user waiting past the deadline.
fn has_overdue_request(world: &RetryWorld) -> bool {
    let config = world.config();
    let Some((client, now)) = world.node(CLIENT).zip(world.clock(CLIENT)) else { return false };
    let is_overdue = |job: &Job<_>| {
        job.class.0 != NO_TIME_LIMIT_CLASS && now.since(job.came) > config.deadline + DEADLINE_GRACE
    };
    config.is_printed()
        && config.deadline > Span::ZERO
        && world.is_prompt(CLIENT)
        && client.jobs.values().any(is_overdue)
}
