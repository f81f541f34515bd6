//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_sim::{Claim, Condition, World, claim};

use crate::protocol::message::{Name, Vote};
use crate::protocol::node::Node;
use crate::protocol::proposer::{Phase, acceptor_ids};
use crate::spec::{PaxosSpec, Setback, agent_of, agents_without_quorum, holders, is_running};

pub fn claims(spec: &PaxosSpec, world: &World<Node>) -> Vec<Claim> {
    let config = world.config();
    let running = acceptor_ids(config.acceptors)
        .filter(|id| world.condition(*id) == Some(Condition::Up))
        .count();
    let quorum = config.promise_quorum().max(config.accept_quorum());
    let blank = spec.blank_acceptors(world);

    let agents = agents_without_quorum(world);
    vec![match spec.history.choices[..] {
        [_, _] if !spec.erased.is_empty() => {
            claim!(sold_twice_with_lost_disk, nodes = spec.erased.clone())
        }
        [first, second] => {
            claim!(sold_twice, first = first.name.text(), second = second.name.text())
        }
        _ if running < quorum.into() => claim!(no_quorum, quorum),
        _ if !spec.stranded_agents(world).is_empty() => claim!(out_of_reach, agents),
        _ if !blank.is_empty() => claim!(forgotten, nodes = blank),
        [choice] => competition(spec, world).unwrap_or_else(|| after_choice(choice, spec, world)),
        _ => before_choice(spec, world),
    }]
}

/// Explains a wait that outlasts a repair, for which a remaining fault would otherwise be blamed alone.
fn competition(spec: &PaxosSpec, world: &World<Node>) -> Option<Claim> {
    let is_competing = |name: Name| {
        world.is_prompt(name.agent()) && spec.clients[name as usize].waiting_since.is_some()
    };
    let mut latest = spec.history.rounds.iter().rev().take(2).take_while(|it| it.chosen.is_none());
    let round = latest.find(|it| it.rejected.count() > 0)?.number;
    Name::BOTH.into_iter().all(is_competing).then(|| claim!(competing, round))
}

fn after_choice(choice: Vote, spec: &PaxosSpec, world: &World<Node>) -> Claim {
    let config = world.config();
    let name = choice.name.text();
    let rival = choice.name.rival();
    let loser = &spec.clients[rival as usize];
    let is_bound =
        loser.proposal.is_some_and(|it| it.name == choice.name && it.round > choice.round)
            && is_running(world, rival)
            && config.quorums_overlap()
            && config.flaw.is_none()
            && spec.erased.is_empty();

    // Beside another fault, the stopped agent must be named, because its client is the one who is not served.
    let has_one_fault = world.ledger().faults().filter(|it| it.present).count() == 1;
    let is_news = loser.told.is_none() || has_one_fault && !is_running(world, choice.name);
    if is_bound && is_news && loser.setback != Some(Setback::TimedOut) {
        let agent = rival.agent();
        if config.accept_quorum() >= config.majority() {
            claim!(must_propose, name, agent)
        } else {
            claim!(must_follow_quorum, name, agent)
        }
    } else if spec.clients.iter().all(|it| it.told.is_none()) {
        claim!(chosen_unknown, name)
    } else if spec.clients.iter().all(|it| it.told.is_some()) && spec.delayed_count(world) == 0 {
        claim!(both_told, name)
    } else {
        claim!(chosen, name, round = choice.round)
    }
}

fn before_choice(spec: &PaxosSpec, world: &World<Node>) -> Claim {
    let is_outbid = |name: Name| {
        is_running(world, name) && spec.clients[name as usize].setback == Some(Setback::Rejected)
    };
    if Name::BOTH.into_iter().all(is_outbid) {
        return claim!(duel, rounds = spec.history.rounds_started);
    }

    let held = Name::BOTH.map(|name| (holders(world, name).collect::<Vec<_>>(), name.text()));
    if let Some((nodes, name)) =
        held.into_iter().filter(|it| !it.0.is_empty()).max_by_key(|it| it.0.len())
    {
        return claim!(accepted_only, nodes, name, quorum = world.config().accept_quorum());
    }

    let agents = Name::BOTH
        .into_iter()
        .filter(|it| is_running(world, *it))
        .filter_map(|it| agent_of(world, it));
    let Some(latest) = agents.filter(|it| it.is_in_round()).max_by_key(|it| it.round) else {
        return claim!(seat_free);
    };

    let agent = Name::of_round(latest.round).agent();
    let round = latest.round;
    match latest.phase {
        Phase::Prepared { name, .. } | Phase::Proposing { name, .. } => {
            claim!(proposing, agent, name = name.text())
        }
        _ => claim!(preparing, agent, round),
    }
}
