//! The actions that the dock suggests.

use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, NodeId, World, tr};

use crate::protocol::message::Name;
use crate::protocol::node::Node;
use crate::spec::{PaxosSpec, agent_of, disk};

pub fn suggested_actions(spec: &PaxosSpec, world: &World<Node>) -> Vec<SuggestedAction> {
    let is_up = |id| world.condition(id) == Some(Condition::Up);
    let p1 = Name::Anna.agent();
    let a2 = NodeId::new('a', 2);
    let mut actions = Vec::new();
    let mut offer = |label: String, inputs| actions.push(SuggestedAction::new(label, inputs));

    let latest = spec.history.rounds.last().map_or(Name::Ben, |it| Name::of_round(it.number));
    for name in [latest.rival(), latest]
        .into_iter()
        .filter(|it| world.is_network_manual() && is_up(it.agent()))
    {
        if agent_of(world, name).is_some_and(|agent| !agent.is_in_round()) {
            offer(
                tr!("Start a round for {name}"),
                vec![Input::Command(name.agent(), "propose".into())],
            );
        }
    }

    if spec.history.owner().is_some() && is_up(a2) && disk(world, a2).accepted.is_some() {
        offer(
            tr!("Erase {a2}'s disk"),
            vec![Input::Crash(a2), Input::Wipe(a2), Input::Restart(a2)],
        );
    } else if is_up(p1) {
        offer(tr!("Kill {p1}"), vec![Input::Crash(p1)]);
    }

    for (id, condition, _) in world.nodes() {
        match condition {
            Condition::Down => offer(tr!("Restart {id}"), vec![Input::Restart(id)]),
            Condition::Paused => offer(tr!("Resume {id}"), vec![Input::Resume(id)]),
            Condition::Up => {}
        }
    }

    let ids = world.roster().ids();
    if ids.iter().any(|from| ids.iter().any(|to| from != to && world.is_cut(*from, *to))) {
        offer(tr!("Heal the network").into(), vec![Input::HealAll]);
    }
    actions
}
