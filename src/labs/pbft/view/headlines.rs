//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_sim::{Claim, Condition, Input, NodeId, RequestLog, Time, World, claim};

use crate::protocol::node::Node;
use crate::protocol::replica::Replica;
use crate::spec::{PbftSpec, has_honest_primary, live_replicas};

pub fn claims(spec: &PbftSpec, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
    if world.now() == Time::ZERO {
        return Vec::new();
    }
    if let Some((number, one, other)) = spec.divergence {
        let are_honest = one != other && !spec.liars.contains(&one) && !spec.liars.contains(&other);
        return are_honest.then(|| claim!(diverged, one, other, number)).into_iter().collect();
    }
    let config = world.config();
    let running = running_replicas(world, |_| true).len();
    let quorum = config.quorum();
    let liars = running_replicas(world, |it| it.lies.is_liar());
    let changing = running_replicas(world, |it| it.state.is_changing_view);
    let is_served = requests.serves_everybody(world.now()) && spec.serves_all_clients(world);
    let lacks_honest_votes = running - liars.len() < quorum;
    let first_lie =
        world.ledger().faults_from(|it| matches!(it, Input::Fault(..))).find(|it| it.present);
    let lied_at = first_lie.map_or(Time::ZERO, |it| it.introduced().time);
    let is_stalled = world.now().since(spec.last_execution_at) > config.timeout
        && spec.waiting_since.iter().flatten().all(|it| *it + config.timeout > lied_at)
        && spec.has_overdue_client(world);

    let mut claims = Vec::new();
    let behind = running_replicas(world, |it| spec.is_behind(it, world));
    claims.extend(
        (is_served && behind.is_empty() && has_honest_primary(world)).then(|| claim!(agreeing)),
    );
    // Without proposals, there is nothing to vote on.
    let primary = config.primary(spec.latest_view);
    let can_propose = can_propose(spec, world);
    match changing[..] {
        [] => {}
        _ if !running_replicas(world, |it| spec.is_joining_view(it)).is_empty() => {}
        [replica]
            if can_propose
                && !lacks_honest_votes
                && !has_honest_primary(world)
                && behind.contains(&replica) =>
        {
            claims.push(claim!(left_behind, replica))
        }
        [replica] => claims.push(claim!(lone_view_change, replica)),
        _ => claims.push(claim!(view_change)),
    }
    let can_lie = liars.iter().any(|it| *it == primary || world.reaches(primary, *it));
    let have_lied = liars.iter().all(|it| spec.active_liars.contains(it));
    let is_complete = running == world.roster().all('n').len();
    if running < quorum {
        let mut stopped = world.roster().all('n').to_vec();
        stopped.retain(|it| world.condition(*it) != Some(Condition::Up));
        claims.push(claim!(too_few_running, stopped));
    } else if (!liars.is_empty() || is_complete) && !has_connected_quorum(world, |_| true) {
        claims.push(claim!(too_few_connected, quorum));
    } else if can_lie && can_propose {
        let can_agree = has_connected_quorum(world, |it| !it.lies.is_liar());
        // A liar that votes for both sides may complete a quorum.
        let echoes = running_replicas(world, |it| it.lies.echoes_votes_of(NodeId::server(1))).len();
        let is_tolerable = liars.len() <= config.max_faulty();
        let is_outvoted = spec.was_liar_outvoted
            && have_lied
            && is_served
            && is_tolerable
            && (echoes == 0 || live_replicas(world).all(|it| !world.is_cut(primary, it.0)))
            && can_agree
            && changing.len() < 2;

        claims.push(match () {
            () if lacks_honest_votes && is_stalled && have_lied && echoes < 2 => {
                claim!(stalled, liars, quorum)
            }
            () if is_outvoted => claim!(outvoted, liars, quorum),
            () if !can_agree && echoes == 0 && (is_tolerable || running == quorum) => {
                claim!(too_few_honest, liars, quorum)
            }
            () => claim!(lying, liars),
        });
    }
    claims
}

/// Returns whether the latest primary reaches a backup.
pub fn can_propose(spec: &PbftSpec, world: &World<Node>) -> bool {
    let primary = world.config().primary(spec.latest_view);
    live_replicas(world).any(|(id, _)| id != primary && world.reaches(primary, id))
}

/// Returns whether a quorum of the running replicas that pass `test` can each hear a quorum of them.
pub fn has_connected_quorum(world: &World<Node>, test: fn(&Replica) -> bool) -> bool {
    let voters = running_replicas(world, test);
    let quorum = world.config().quorum();
    let heard_by =
        |to: NodeId| voters.iter().filter(|from| **from == to || !world.is_cut(**from, to)).count();
    voters.iter().filter(|it| heard_by(**it) >= quorum).count() >= quorum
}

pub fn running_replicas(world: &World<Node>, test: impl Fn(&Replica) -> bool) -> Vec<NodeId> {
    live_replicas(world)
        .filter(|(id, replica)| world.condition(*id) == Some(Condition::Up) && test(replica))
        .map(|(id, _)| id)
        .collect()
}
