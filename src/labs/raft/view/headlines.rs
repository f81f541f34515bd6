//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use std::cmp::Reverse;

use faultline_kit::headline::Obstacle;
use faultline_sim::{Claim, Condition, NodeId, Outcome, RequestLog, Time, UserState, World, claim};

use crate::protocol::node::{Node, Role, Server, ServerSet};
use crate::protocol::variants::Flaw;
use crate::spec::{RaftSpec, live_servers, reaches_majority};

pub(crate) fn claims(spec: &RaftSpec, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
    if world.now() == Time::ZERO && world.nodes().count() < world.roster().ids().len() {
        return vec![claim!(no_leader_yet)];
    }

    let leading: Vec<_> = live_servers(world).filter(|(_, server)| server.is_leader()).collect();
    match leading[..] {
        [] | [_] if let Some(claim) = split_without_majority(world) => vec![claim],
        [] => vec![leaderless_claim(spec, world)],
        [(leader, server)] => leader_claims(spec, world, requests, leader, server),
        _ => {
            match leading.iter().partition::<Vec<_>, _>(|(id, it)| reaches_majority(world, *id, it))
            {
                // A leader of an older term is about to be deposed, whomever it reaches.
                (strong, weak)
                    if let ([(_, leader)], [(_, rival)]) = (&strong[..], &weak[..])
                        && leader.term() > rival.term() =>
                {
                    vec![claim!(rival_without_majority, leader = ids(&strong), rival = ids(&weak))]
                }
                _ => vec![claim!(split_brain, leaders = ids(&leading))],
            }
        }
    }
}

fn leader_claims(
    spec: &RaftSpec,
    world: &World<Node>,
    requests: &RequestLog,
    leader: NodeId,
    server: &Server,
) -> Vec<Claim> {
    let term = server.term().0;
    let is_agreed = spec.has_agreed_leader();
    let has_later_term = live_servers(world).any(|(_, it)| it.term() > server.term());
    if has_later_term && spec.latest_leader() != Some(leader) {
        return vec![claim!(leader_outdated, leader, term)];
    }
    if !reaches_majority(world, leader, server) {
        return vec![claim!(leader_without_majority, leader)];
    }
    // The later term of an isolated candidate does not affect the leader.
    let can_depose = |(id, other): (NodeId, &Server)| {
        other.term() > server.term()
            && (world.reaches(id, leader) || reaches_majority(world, id, other))
    };
    if !is_agreed && live_servers(world).any(can_depose) {
        return vec![claim!(leader_outdated, leader, term)];
    }
    let position = |it: &Server| spec.leader_of(it.term()).0;
    // A stopped client would be taken for the cause of the election, and a cut may have been the real one.
    let has_all_clients = world.nodes().all(|(id, it, _)| !id.is_client() || it == Condition::Up);
    // A later harmful fault would be taken for the cause of the election.
    let is_news = |former| !world.ledger().has_failing_fault_since_stop(former);
    let predecessor = stopped_leaders(world)
        .find(|(id, other)| position(other) + 1 == position(server) && is_news(*id))
        .filter(|(former, _)| has_all_clients && !world.is_cut(*former, leader));
    let (settled, elected) = match predecessor {
        Some((former, _)) => (
            claim!(new_leader, leader, term, former),
            claim!(new_leader_elected, leader, term, former),
        ),
        None => (claim!(leader, leader, term), claim!(leader_elected, leader, term)),
    };
    let delay = delay_claim(spec, world, requests, leader, server);

    // The picture shows the crown before the followers know, so the headline has to outrank the spec's error.
    if !is_agreed {
        return [settled, elected].into_iter().chain(delay).collect();
    }

    let outcome =
        if predecessor.is_none() { outcome_claim(spec, world, leader, server) } else { None };
    [settled].into_iter().chain(outcome).chain(delay).collect()
}

/// Says why users fail or get late answers, although the leader can reach a majority.
fn delay_claim(
    spec: &RaftSpec,
    world: &World<Node>,
    requests: &RequestLog,
    leader: NodeId,
    server: &Server,
) -> Option<Claim> {
    let has_failed = requests.service().failed;
    let states = world.user_states(requests);
    let clients = || world.roster().all('c').iter().copied().zip(states.iter().copied());
    // A client whose answers are all late fails only now and then, and waits in between.
    let delayed = || clients().filter(|(_, it)| matches!(it, UserState::Failed | UserState::Late));

    // No delay explains a wrong answer.
    if requests.history().totals()[Outcome::Wrong] > 0 {
        return None;
    }
    if !has_failed && delayed().next().is_none() {
        let obstacle = majority_obstacle(world, leader, server)
            .filter(|_| states.contains(&UserState::Waiting));
        return obstacle.map(|obstacle| claim!(majority_delayed, obstacle, leader));
    }

    let obstructed = delayed().filter_map(|(client, _)| {
        Some((Obstacle::on_path(world, &[client, leader]).into_iter().min()?, client))
    });
    match obstructed.min() {
        Some((Obstacle::Cut(..), client)) => return Some(claim!(client_cut_off, leader, client)),
        Some((obstacle, client)) => return Some(claim!(client_delayed, obstacle, leader, client)),
        None => {}
    }

    if let Some(obstacle) = majority_obstacle(world, leader, server) {
        return Some(claim!(majority_delayed, obstacle, leader));
    }

    let (client, _) = clients().find(|(_, it)| *it == UserState::Failed)?;
    // The client may have waited for the repair, and not for the election.
    if spec.is_election_recent(world) && !spec.has_repair_since_election(world) {
        return Some(claim!(delayed_by_election, leader));
    }

    let Node::Client(state) = world.node(client)? else { return None };
    Some(if state.pending?.server == leader {
        claim!(request_overdue, leader, client)
    } else {
        claim!(leader_not_found, leader, client)
    })
}

/// Returns a fault that delays the leader's messages, if the unaffected servers are not a majority.
fn majority_obstacle(world: &World<Node>, leader: NodeId, server: &Server) -> Option<Obstacle> {
    let obstacle = |peer: NodeId| {
        let path = if peer == leader { &[leader][..] } else { &[leader, peer] };
        Obstacle::on_path(world, path).into_iter().min()
    };

    let voters = server.members.all_voters();
    if server.members.is_quorum(voters.iter().filter(|it| obstacle(*it).is_none()).collect()) {
        return None;
    }
    voters.iter().filter_map(obstacle).filter(|it| !it.is_total()).min()
}

/// Says why a leader can continue despite the present faults or, once all faults have ended, that the logs are repaired.
fn outcome_claim(
    spec: &RaftSpec,
    world: &World<Node>,
    leader: NodeId,
    server: &Server,
) -> Option<Claim> {
    let voters = server.members.voters.len() as usize;
    let is_connected = |peer: &NodeId| world.reaches(leader, *peer) && world.reaches(*peer, leader);
    let reached = server.members.voters.iter().filter(is_connected).count();
    if reached < voters {
        return Some(claim!(leader_keeps_majority, leader, reached, voters));
    }

    let faults = || world.ledger().faults_from(|input| input.is_fault());
    let is_repaired = faults().next().is_some() && faults().all(|fault| !fault.present);
    let count = spec.servers.len();
    let is_complete = is_repaired && spec.complete_log_count(world) == count;
    is_complete.then(|| claim!(logs_complete, leader, count))
}

fn leaderless_claim(spec: &RaftSpec, world: &World<Node>) -> Claim {
    if let Some(claim) = missing_majority(world).or_else(|| split_vote(spec, world)) {
        return claim;
    }

    let latest = spec.latest_leader();
    if let Some((former, server)) = stopped_leaders(world).find(|(id, _)| Some(*id) == latest) {
        return stopped_leader_claim(world, former, server);
    }

    let candidates: Vec<_> =
        live_servers(world).filter(|(_, server)| server.role != Role::Follower).collect();
    match (candidates.is_empty(), latest) {
        (false, _) => claim!(campaign, candidates = ids(&candidates)),
        (true, None) => claim!(no_leader_yet),
        (true, Some(_)) => claim!(no_leader),
    }
}

fn stopped_leader_claim(world: &World<Node>, former: NodeId, server: &Server) -> Claim {
    let is_unnoticed = all_servers(world).all(|(_, _, other)| other.term() <= server.term())
        && live_servers(world).all(|(_, other)| other.role == Role::Follower)
        && !world.ledger().is_stop_detected(former);
    match (world.condition(former) == Some(Condition::Down), is_unnoticed) {
        (true, true) => claim!(leader_down_unnoticed, former),
        (false, true) => claim!(leader_paused_unnoticed, former),
        (false, false) => claim!(leader_paused, former),
        // `needs_votes` does not name the leader, so another crashed server would be taken for it.
        _ if all_servers(world).any(|(id, it, _)| id != former && it == Condition::Down) => {
            claim!(leader_down, former)
        }
        (true, false) => match best_candidate(world).filter(|(_, it, _)| it.term() > server.term())
        {
            Some((candidate, it, votes)) => {
                let missing = it.members.majority_size() - votes.len();
                claim!(needs_votes, former, candidate, missing)
            }
            None => claim!(leader_down, former),
        },
    }
}

/// Gives the arithmetic of a split in which enough servers run, but no side has a majority of them.
fn split_without_majority(world: &World<Node>) -> Option<Claim> {
    if live_servers(world).any(|(id, server)| reaches_majority(world, id, server)) {
        return None;
    }

    let members = &live_servers(world).next()?.1.members;
    let voters = members.voters;
    let needed = members.majority_size();
    let running = voters.iter().filter(|id| world.condition(*id) == Some(Condition::Up)).count();
    let is_common =
        !members.is_joint() && live_servers(world).all(|(_, it)| it.members == *members);

    let side = |id: NodeId| {
        voters.iter().filter(|it| world.reaches(id, *it) && world.reaches(*it, id)).count()
    };
    let (largest, server) = live_servers(world).map(|(id, _)| (side(id), id)).max()?;
    (is_common && running >= needed as usize)
        .then(|| claim!(no_side_has_majority, server, largest, voters = voters.len(), needed))
}

/// Says that too few servers run for a majority, if that is so.
fn missing_majority(world: &World<Node>) -> Option<Claim> {
    let Some((_, first)) = live_servers(world).next() else { return Some(claim!(no_server)) };
    if live_servers(world).any(|(id, server)| reaches_majority(world, id, server)) {
        return None;
    }

    let voters = first.members.voters;
    let running = voters.iter().filter(|id| world.condition(*id) == Some(Condition::Up)).count();
    let is_common = !first.members.is_joint()
        && live_servers(world).all(|(_, server)| server.members == first.members);
    (is_common && (1..first.members.majority_size() as usize).contains(&running))
        .then(|| claim!(too_few_running, running, voters = voters.len()))
}

fn split_vote(spec: &RaftSpec, world: &World<Node>) -> Option<Claim> {
    let candidates = latest_candidates(world);
    let [(_, first, _), _, ..] = candidates[..] else { return None };
    let is_open = spec.leader_of(first.term()).1.is_some()
        || candidates.iter().any(|&(id, server, votes)| can_win(world, id, server, votes));
    let candidates: Vec<NodeId> = candidates.iter().map(|(id, ..)| *id).collect();
    (!is_open).then(|| claim!(split_vote, candidates, term = first.term().0))
}

/// Returns the candidate with the most votes among those that can still win. A joint configuration has no single count.
fn best_candidate(world: &World<Node>) -> Option<(NodeId, &Server, ServerSet)> {
    let is_hopeful = |&(id, server, votes): &(NodeId, &Server, ServerSet)| {
        !server.members.is_joint()
            && votes.len() < server.members.majority_size()
            && votes.without(server.members.voters).is_empty()
            && reaches_majority(world, id, server)
            && can_win(world, id, server, votes)
    };
    let hopeful = latest_candidates(world).into_iter().filter(is_hopeful);
    hopeful.min_by_key(|(_, _, votes)| Reverse(votes.len()))
}

/// Returns the running candidates of the latest term, with the votes that they have counted. The course's code has its
/// own idea of a majority, so its candidates are left out.
fn latest_candidates(world: &World<Node>) -> Vec<(NodeId, &Server, ServerSet)> {
    let term = live_servers(world).map(|(_, server)| server.term()).max();
    let servers = live_servers(world).filter(|_| !world.config().is_printed());
    let candidates = servers.filter_map(|(id, server)| match server.role {
        Role::Candidate { votes, .. } if Some(server.term()) == term => Some((id, server, votes)),
        Role::Candidate { .. } | Role::PreCandidate { .. } => None,
        Role::Follower | Role::Leader { .. } => None,
    });
    candidates.collect()
}

/// Returns whether a candidate would win with the votes that it has counted, those that are granted but have not
/// arrived, and those that are not yet cast.
fn can_win(world: &World<Node>, candidate: NodeId, server: &Server, votes: ServerSet) -> bool {
    let term = server.term();
    let may_support = |(_, condition, voter): &(NodeId, Condition, &Server)| {
        match voter.disk.voted_for.filter(|_| voter.term() == term) {
            Some(choice) => choice == candidate,
            // A stopped server of a later term may have voted before it moved on.
            None => *condition == Condition::Up || voter.term() > term,
        }
    };

    let supporters = all_servers(world).filter(may_support).map(|(id, ..)| id).collect();
    let breaks_voting_rules =
        world.config().has(Flaw::TwoVotes) || world.config().has(Flaw::VotesFromThePast);
    breaks_voting_rules || server.members.is_quorum(votes.union(supporters))
}

/// Returns the servers that were leaders when they crashed or were paused.
fn stopped_leaders(world: &World<Node>) -> impl Iterator<Item = (NodeId, &Server)> {
    all_servers(world)
        .filter(|(_, condition, server)| *condition != Condition::Up && server.is_leader())
        .map(|(id, _, server)| (id, server))
}

/// Returns all servers. A crashed server has its state from before the crash.
fn all_servers(world: &World<Node>) -> impl Iterator<Item = (NodeId, Condition, &Server)> {
    world.nodes().filter_map(|(id, condition, node)| Some((id, condition, node.server()?)))
}

fn ids(servers: &[(NodeId, &Server)]) -> Vec<NodeId> {
    servers.iter().map(|(id, _)| *id).collect()
}
