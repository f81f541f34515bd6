//! The actions that the lab suggests.

use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, NodeId, World, tr};

use super::{liars, lie_input};
use crate::protocol::battle::{COMMANDER, Order};
use crate::protocol::lies::LiesByGeneral;
use crate::protocol::node::General;
use crate::spec::{GeneralsSpec, general_index};

pub fn suggested_actions(world: &World<General>, spec: &GeneralsSpec) -> Vec<SuggestedAction> {
    let config = world.config();
    let all: Vec<NodeId> = config.battle_settings(0).participants().collect();
    let is_down = |node: &&NodeId| world.condition(**node) == Some(Condition::Down);
    if let Some(down) = all.iter().find(is_down) {
        return vec![SuggestedAction::new(tr!("Restart {down}"), vec![Input::Restart(*down)])];
    }

    let liars = liars(world);
    let ask = |node: NodeId, what: &str| Input::Command(node, what.into());
    let last = all[all.len() - 1];
    let victim = NodeId::server(2);
    let is_lost = !spec.misled().is_empty();
    let search =
        spec.lie_search.as_ref().filter(|search| liars.iter().all(|it| search.liars.contains(it)));
    let works = search.and_then(|search| Some((search, search.first_successful_lie.as_ref()?)));

    let mut acts = Vec::new();
    match works {
        _ if is_lost && all.len() == 3 && !config.signed => {
            let four = vec![Input::Set("generals".into(), 4)];
            acts.push(SuggestedAction::new(tr!("Add a fourth general"), four));
        }
        Some((search, (order, lies))) if !is_lost => {
            acts.push(successful_lie_action(&search.liars, *order, lies))
        }
        Some(_) | None => {}
    }

    let Some(liar) = liars.last().copied() else {
        let label = tr!("Let {last} lie to {victim}");
        acts.push(lie_action(&[last], victim, config.order, label));
        if search.is_none() {
            let label = tr!("Try every lie of {last}");
            acts.push(SuggestedAction::new(label, vec![ask(last, "try-every-lie")]));
        }
        let label = tr!("Let the commander lie to {victim}");
        acts.push(lie_action(&[COMMANDER], victim, config.order, label));
        return acts;
    };

    if search.is_none() {
        acts.push(SuggestedAction::new(tr!("Try every lie"), vec![ask(liar, "try-every-lie")]));
    }

    let loyal = |node: &&NodeId| !liars.contains(node) && **node != victim && **node != COMMANDER;
    let second =
        all.iter().rev().find(loyal).filter(|it| world.condition(**it) == Some(Condition::Up));
    if !is_lost
        && let [one] = &liars[..]
        && let Some(second) = second
    {
        let label = tr!("Let {second} lie, too");
        acts.push(lie_action(&[*one, *second], victim, config.order, label));
    }

    let truth = SuggestedAction::new(
        tr!("Tell the truth"),
        liars.iter().map(|it| ask(*it, "mend")).collect(),
    );
    acts.insert(acts.len().min(2), truth);

    let sign = |on| vec![Input::Set("signatures".into(), on)];
    acts.push(if config.signed {
        SuggestedAction::new(tr!("Turn signatures off"), sign(0))
    } else {
        SuggestedAction::new(tr!("Turn signatures on"), sign(1))
    });
    acts
}

/// Returns an action that makes `liars` tell `to` the opposite of `order`.
fn lie_action(liars: &[NodeId], to: NodeId, order: Order, label: String) -> SuggestedAction {
    let lies =
        liars.iter().filter(|liar| **liar != to).map(|it| lie_input(*it, to, order.opposite()));
    SuggestedAction::new(label, lies.collect())
}

/// Returns an action that makes the traitors tell the lies found by the search.
fn successful_lie_action(liars: &[NodeId], order: Order, lies: &LiesByGeneral) -> SuggestedAction {
    let mut inputs = vec![Input::Set("order".into(), order as u64)];
    for liar in liars {
        inputs.push(Input::Command(*liar, "mend".into()));
        for to in (1..=lies.len() as u8).map(NodeId::server) {
            if let Some(lie) = lies[general_index(*liar)].for_receiver(to) {
                inputs.push(Input::Fault(*liar, format!("tell {to} {lie}")));
            }
        }
    }

    SuggestedAction::new(tr!("Tell the lie that works"), inputs)
}
