//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_sim::{Claim, Condition, Outcome, RequestLog, World, claim};

use crate::protocol::config::{Data, Policy};
use crate::protocol::node::{CLIENTS, Node, REPLICAS, side_of};
use crate::spec::{ConflictsSpec, is_split};

pub fn claims(spec: &ConflictsSpec, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
    let sales = spec.replicas.sales;
    let stock = world.config().stock;
    let [one, other] = REPLICAS;
    let are_up = REPLICAS
        .iter()
        .all(|id| world.node(*id).is_some() && world.condition(*id) == Some(Condition::Up));
    let is_connected = are_up && !world.is_cut(one, other) && !world.is_cut(other, one);
    let is_calm = is_connected
        && !spec.has_diverged
        && !requests.service().failed
        && requests.damage().is_none();

    let calm = match world.config().data {
        Data::Cart => claim!(sharing_cart),
        Data::Tickets => claim!(sharing_tickets),
    };
    let claims = [
        is_calm.then_some(calm),
        merge_claim(spec, world).filter(|_| is_calm),
        two_outages_claim(spec, world).filter(|_| requests.service().failed),
        past_outage_claim(spec, world).filter(|_| requests.service().failed),
        damage_claim(spec, world),
        split_claim(spec, world).filter(|_| are_up && is_split(world)),
        (sales > stock).then(|| claim!(oversold, sales, stock)),
    ];

    claims.into_iter().flatten().collect()
}

fn can_use_replica(world: &World<Node>, side: usize) -> bool {
    world.reaches(CLIENTS[side], REPLICAS[side]) && world.reaches(REPLICAS[side], CLIENTS[side])
}

/// Separates one client's past outage from the other's present one. A client counts as failing until its next answer.
fn two_outages_claim(spec: &ConflictsSpec, world: &World<Node>) -> Option<Claim> {
    let side = (0..2).find(|it| !can_use_replica(world, *it) && can_use_replica(world, 1 - it))?;
    let client = CLIENTS[side];
    let replica = REPLICAS[side];
    let other = CLIENTS[1 - side];
    (world.condition(client) == Some(Condition::Up)
        && spec.history.outcomes[1 - side] == Some(Outcome::Unanswered))
    .then(|| claim!(two_outages, client, replica, other))
}

/// Replaces "Users are not served" if the only evidence is timeouts from before a repair.
fn past_outage_claim(spec: &ConflictsSpec, world: &World<Node>) -> Option<Claim> {
    let running = CLIENTS.into_iter().filter(|it| world.condition(*it) == Some(Condition::Up));
    let got = |client, outcome| spec.history.outcomes[side_of(client)] == Some(outcome);
    let is_past =
        running.clone().all(|it| can_use_replica(world, side_of(it)) && !got(it, Outcome::Refused));
    let names: Vec<_> = running.filter(|it| got(*it, Outcome::Unanswered)).collect();
    (is_past && !names.is_empty()).then(|| claim!(past_outage, names))
}

fn merge_claim(spec: &ConflictsSpec, world: &World<Node>) -> Option<Claim> {
    if spec.history.is_change_refused[1] {
        return Some(claim!(change_refused));
    }

    let (_, merged) = spec.forks.conflict.as_ref()?.merged.as_ref()?;
    if merged.is_damaged() || world.config().policy != Policy::Crdt {
        return None;
    }

    match merged.changes.survivor() {
        Some(item) => (spec
            .replicas
            .now
            .iter()
            .all(|it| it.changes.counts == merged.changes.counts && !it.is_damaged()))
        .then(|| claim!(addition_wins, item = item.name())),
        None => Some(claim!(merged_intact)),
    }
}

fn damage_claim(spec: &ConflictsSpec, world: &World<Node>) -> Option<Claim> {
    let side = spec.replicas.damaged_side()?;
    let replica = REPLICAS[side];
    let snapshot = &spec.replicas.now[side];
    let Some(wrong) = snapshot.main_wrong_item() else {
        let counted = snapshot.value.sold;
        let sales = spec.replicas.sales;
        return (counted < sales && sales > 1).then(|| claim!(sales_lost, replica, counted, sales));
    };

    let client = snapshot.changes.author(wrong)?;
    let item = wrong.name();
    match (world.config().policy, snapshot.value.cart.has(wrong)) {
        (Policy::LastWrite, false) => Some(claim!(addition_lost, replica, client, item)),
        (Policy::LastWrite, true) => Some(claim!(removal_lost, replica, client, item)),
        (Policy::Siblings, true) => Some(claim!(item_returned, replica, client, item)),
        _ => None,
    }
}

fn split_claim(spec: &ConflictsSpec, world: &World<Node>) -> Option<Claim> {
    // The split between the replicas does not explain why such a client gets no answer.
    let is_cut_off =
        |(client, replica)| world.is_cut(client, replica) || world.is_cut(replica, client);
    if CLIENTS.into_iter().zip(REPLICAS).any(is_cut_off) {
        return None;
    }
    if world.config().policy == Policy::Refuse {
        return (spec.history.outcomes[1] == Some(Outcome::Refused)).then(|| claim!(refused));
    }

    match spec.history.finished.last().filter(|it| it.outcome == Outcome::Degraded) {
        // These policies answer during a split, so a timeout has another cause.
        _ if spec.history.outcomes.contains(&Some(Outcome::Unanswered)) => None,
        Some(read) => Some(claim!(stale_read, client = read.operation.op.client)),
        None => (!spec.replicas.have_same_value()).then(|| claim!(diverged)),
    }
}
