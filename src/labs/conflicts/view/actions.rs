//! The actions that the dock suggests.

use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, Protocol, World, tr};

use crate::LAB;
use crate::protocol::config::Data;
use crate::protocol::node::{CLIENTS, Node, REPLICAS};
use crate::protocol::shop::{Command, Item};
use crate::spec::ConflictsSpec;

pub fn suggested_actions(spec: &ConflictsSpec, world: &World<Node>) -> Vec<SuggestedAction> {
    let nodes = || REPLICAS.into_iter().chain(CLIENTS);
    let network = if nodes().any(|from| nodes().any(|to| from != to && world.is_cut(from, to))) {
        SuggestedAction::new(tr!("Heal the network"), vec![Input::HealAll])
    } else {
        let groups = [0, 1].map(|side| vec![REPLICAS[side], CLIENTS[side]]);
        SuggestedAction::new(tr!("Split the network"), vec![Input::Partition(groups.into())])
    };

    let repairs = nodes().filter_map(|id| {
        let name = LAB.node_in_sentence(id);
        match world.condition(id).filter(|_| world.now().0 > 0)? {
            Condition::Down => {
                Some(SuggestedAction::new(tr!("Restart {name}"), vec![Input::Restart(id)]))
            }
            Condition::Paused => {
                Some(SuggestedAction::new(tr!("Resume {name}"), vec![Input::Resume(id)]))
            }
            Condition::Up => None,
        }
    });

    let requests = [1, 0].into_iter().filter_map(|side| next_request(spec, side, world));
    [network].into_iter().chain(repairs).chain(requests).take(3).collect()
}

/// Suggests that a client changes its own item, or reads if it has just done so.
fn next_request(spec: &ConflictsSpec, side: usize, world: &World<Node>) -> Option<SuggestedAction> {
    let id = CLIENTS[side];
    let item = [Item::Eggs, Item::Tea][side];
    let name = LAB.node_in_sentence(id);
    let last = spec.history.finished.iter().rfind(|it| it.operation.op.client == id);
    let (command, label) = match world.config().data {
        Data::Tickets => (Command::Buy, tr!("Let {name} buy a ticket")),
        _ if last.is_some_and(|it| it.operation.act.command.item() == Some(item)) => {
            (Command::Read, tr!("Let {name} read"))
        }
        _ if spec.replicas.now[side].value.cart.has(item) => {
            (Command::Remove(item), tr!("Let {name} remove {item}", item = item.label()))
        }
        Data::Cart => (Command::Add(item), tr!("Let {name} add {item}", item = item.label())),
    };

    let accepts = world.condition(id)? == Condition::Up
        && world.node(id)?.accepts_command_now(&command).is_ok();
    accepts.then(|| SuggestedAction::new(label, vec![Input::Command(id, command.to_string())]))
}
