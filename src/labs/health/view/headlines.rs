//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_sim::{Claim, Condition, NodeId, RequestLog, Span, World, claim};

use super::ServerView;
use crate::protocol::node::{BALANCER, CLIENT, DATABASE, Node};
use crate::protocol::variants::Flaw;
use crate::spec::ServerProblem;

/// How long the pages that a fault has harmed may still be counted after its end.
const AFTERMATH: Span = Span::from_secs(2);

/// The events since the database became unavailable.
#[derive(Clone, Copy)]
pub struct DatabaseOutage {
    pub has_restarted_servers: bool,
}

pub fn claims(
    world: &World<Node>,
    requests: &RequestLog,
    servers: &[ServerView],
    outage: Option<DatabaseOutage>,
) -> Vec<Claim> {
    let is_up = |node| world.condition(node) == Some(Condition::Up) && world.node(node).is_some();
    let is_connected = !world.is_cut(CLIENT, BALANCER) && !world.is_cut(BALANCER, CLIENT);
    let is_only_waiting = !requests.service().failed && requests.waiting(world.now()) > 0;
    let is_behind = |node| requests.service().failed && !world.is_prompt(node);
    let passes_pages = |node| is_up(node) && !is_behind(node);

    // If pages do not even pass the balancer, its verdicts do not explain what users see.
    if !passes_pages(BALANCER) || !passes_pages(CLIENT) || !is_connected || is_only_waiting {
        return Vec::new();
    }

    let out: Vec<&ServerView> = servers.iter().filter(|server| server.is_taken_out).collect();
    let failing = failing_in_rotation(servers);
    let is_recent = |end| world.now().since(end) < AFTERMATH;
    let faults = world.ledger().faults().filter(|it| it.present || it.ended.is_some_and(is_recent));
    let has_several_faults = faults.count() > 1;
    let keeps_faulty = has_several_faults && !failing.is_empty();

    let has_other_cause = has_several_faults || out.iter().any(|it| it.problem.is_none());
    let claim = match outage {
        // The faulty servers, which the headline goes on to name, would be mistaken for those that are out.
        Some(_) if keeps_faulty => Some(claim!(faulty_in_rotation, servers = failing)),
        // Taking a server out ends its harm, so the pages may fail for another reason.
        None if requests.service().failed && has_other_cause && out.len() < servers.len() => None,
        None if is_behind(DATABASE) && out.len() < servers.len() => None,
        Some(outage) => outage_claim(world, requests, &out, servers.len(), outage),
        // The pages of the last second do not vouch for a server that has failed since.
        None if !requests.service().failed && !failing.is_empty() => None,
        None => rotation_claim(&out, requests.serves_everybody(world.now()), servers.len()),
    };

    claim.into_iter().collect()
}

/// Returns the servers that get pages although they have a problem.
pub fn failing_in_rotation(servers: &[ServerView]) -> Vec<NodeId> {
    servers.iter().filter(|it| it.in_rotation && it.problem.is_some()).map(|it| it.node).collect()
}

/// Describes the rotation while the database works. `all` is the number of servers.
fn rotation_claim(out: &[&ServerView], is_served: bool, all: usize) -> Option<Claim> {
    let servers: Vec<NodeId> = out.iter().map(|server| server.node).collect();
    let have_crashed = out.iter().all(|server| server.problem == Some(ServerProblem::Down));
    match out.len() {
        0 => is_served.then(|| claim!(all_in_rotation)),
        count if !is_served || count == all => Some(claim!(taken_out, servers)),
        _ if have_crashed => Some(claim!(crash_masked, servers)),
        _ => Some(claim!(others_serve, servers)),
    }
}

/// Returns whether any of the balancer's checks needs the database.
pub fn has_deep_checks(world: &World<Node>) -> bool {
    let is_printed = matches!(world.node(BALANCER), Some(Node::AsPrintedChecker(_)));
    is_printed || is_liveness_deep(world) || world.config().deep
}

pub fn is_liveness_deep(world: &World<Node>) -> bool {
    world.config().deep_live || world.config().has(Flaw::LivenessIsDeep)
}

/// Describes how the checks respond to the database's failure. `all` is the number of servers.
fn outage_claim(
    world: &World<Node>,
    requests: &RequestLog,
    out: &[&ServerView],
    all: usize,
    outage: DatabaseOutage,
) -> Option<Claim> {
    let is_deep = has_deep_checks(world);
    if is_liveness_deep(world) && outage.has_restarted_servers {
        return Some(claim!(restarted_in_vain));
    }
    if out.is_empty() {
        let service = requests.service();
        let loads_some = service.failed && service.failing < service.total;
        return (!is_deep && loads_some).then(|| claim!(shallow_checks_pass));
    }

    if out.iter().all(|it| it.problem.is_some()) {
        return None;
    }

    // A server can also be out because of its own fault, or because its requests failed.
    let fails_only_checks = |it: &&ServerView| it.problem.is_none() && it.verdicts != [true; 2];
    let servers: Vec<NodeId> = out.iter().map(|it| it.node).collect();
    let count = out.len();
    Some(if !(is_deep && out.iter().all(fails_only_checks)) {
        claim!(database_unavailable, count, all)
    } else if count == all {
        claim!(all_taken_out, count)
    } else {
        claim!(some_taken_out, servers, count, all)
    })
}
