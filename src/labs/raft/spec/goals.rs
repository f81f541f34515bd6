//! Evaluation of goals and selectors.

use faultline_sim::{Condition, NodeId, World};

use super::RaftSpec;
use crate::protocol::node::{Node, Role, Server};

/// Returns the live servers in id order. Paused servers are excluded.
pub(crate) fn live_servers(world: &World<Node>) -> impl Iterator<Item = (NodeId, &Server)> {
    world
        .nodes()
        .filter(|(_, condition, _)| *condition == Condition::Up)
        .filter_map(|(id, _, lab_node)| Some((id, lab_node.server()?)))
}

pub(crate) fn evaluate_goal(spec: &RaftSpec, goal: &str, world: &World<Node>) -> Option<bool> {
    let leaders = || live_servers(world).filter(|(_, server)| server.is_leader()).count();
    Some(match goal {
        "agreed" => spec.has_agreed_leader(),
        "leader-has-majority" => {
            let mut leader = live_servers(world).filter(|(id, _)| Some(*id) == spec.leader());
            spec.has_agreed_leader() && leader.any(|(id, it)| reaches_majority(world, id, it))
        }
        "one-leader" => leaders() == 1,
        "no-leader" => leaders() == 0,
        "two-believe" => leaders() > 1,
        "split-vote" => is_split_vote(world),
        "same-term" => have_same_term(world),
        "patient" => spec.has_no_recent_premature_election(world.now()),
        "first-leader" => spec.first_leader().is_some_and(|(term, first)| {
            live_servers(world)
                .any(|(id, server)| id == first && server.is_leader() && server.term() == term)
        }),
        "same-logs" => have_same_logs(spec, world),
        "all-committed" => {
            let committed = |server: &Server| server.commit_index == server.log().last_index();
            have_same_logs(spec, world)
                && live_servers(world).all(|(id, it)| !spec.is_member(id) || committed(it))
        }
        "nobody-waits" => !world.living().any(|(_, lab_node)| match lab_node {
            Node::Client(client) => client.pending.is_some(),
            Node::Server(_) | Node::Printed(_) | Node::JobClient(_) | Node::Storage(_) => false,
        }),
        _ => return spec.job_monitor().holds(goal, world),
    })
}

pub(crate) fn reaches_majority(world: &World<Node>, id: NodeId, server: &Server) -> bool {
    let is_connected = |peer: &NodeId| world.reaches(id, *peer) && world.reaches(*peer, id);
    server.members.is_quorum(server.members.all_voters().iter().filter(is_connected).collect())
}

fn is_split_vote(world: &World<Node>) -> bool {
    let Some(term) = live_servers(world).map(|(_, server)| server.term()).max() else {
        return false;
    };
    let of_term = || live_servers(world).filter(|(_, server)| server.term() == term);
    let candidate = |server: &Server| matches!(server.role, Role::Candidate { .. });
    of_term().filter(|(_, server)| candidate(server)).count() > 1
        && !of_term().any(|(_, server)| server.is_leader())
}

fn have_same_term(world: &World<Node>) -> bool {
    let mut terms = live_servers(world).map(|(_, server)| server.term());
    let Some(first) = terms.next() else { return true };
    terms.all(|term| term == first)
}

fn have_same_logs(spec: &RaftSpec, world: &World<Node>) -> bool {
    let members = live_servers(world).filter(|(id, _)| spec.is_member(*id));
    let mut logs = members.map(|(_, server)| server.log());
    let Some(first) = logs.next() else { return true };
    logs.all(|log| log == first)
}

pub(crate) fn resolve_selector(
    spec: &RaftSpec,
    selector: &str,
    world: &World<Node>,
) -> Option<NodeId> {
    let first = |found: Option<(NodeId, &Server)>| found.map(|(id, _)| id);
    let follower = |(_, server): &(NodeId, &Server)| server.role == Role::Follower;
    let candidate = |(_, server): &(NodeId, &Server)| matches!(server.role, Role::Candidate { .. });

    match selector {
        "leader" => spec.leader(),
        "old-leader" => {
            let leaders = || live_servers(world).filter(|(_, server)| server.is_leader());
            let oldest = leaders().min_by_key(|(_, server)| server.term())?;
            (leaders().count() > 1).then_some(oldest.0)
        }
        "follower" => first(live_servers(world).find(follower)),
        "other-follower" => first(live_servers(world).filter(follower).nth(1)),
        "candidate" => {
            first(live_servers(world).filter(candidate).max_by_key(|(_, server)| server.term()))
        }
        "lowest-live" => first(live_servers(world).next()),
        "highest-live" => first(live_servers(world).last()),
        "behind" => first(live_servers(world).min_by_key(|(_, server)| server.log().last_index())),
        _ => None,
    }
}
