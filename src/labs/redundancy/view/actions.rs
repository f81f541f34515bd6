//! The actions that the dock suggests.

use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, NodeId, World, tr, trn};

use super::{PAIR_SERVERS, is_pair_link_cut};
use crate::LAB;
use crate::protocol::config::RATE_RANGE;
use crate::protocol::node::{BALANCER, Node, STORAGE, USERS, server_id};
use crate::spec::{primaries, workers};

pub fn suggested_actions(world: &World<Node>) -> Vec<SuggestedAction> {
    if world.config().is_active_passive() {
        active_passive_actions(world)
    } else {
        active_active_actions(world)
    }
}

fn set_param_input(param: &str, value: u64) -> Input {
    Input::Set(param.into(), value)
}

/// Returns an action that restarts or resumes the first of `nodes` that is down or paused.
fn restart_or_resume_action(world: &World<Node>, nodes: &[NodeId]) -> Option<SuggestedAction> {
    nodes.iter().find_map(|&node| match world.condition(node)? {
        Condition::Down => Some(SuggestedAction::new(
            tr!("Restart {node}", node = LAB.node_in_sentence(node)),
            vec![Input::Restart(node)],
        )),
        Condition::Paused => Some(SuggestedAction::new(
            tr!("Resume {node}", node = LAB.node_in_sentence(node)),
            vec![Input::Resume(node)],
        )),
        Condition::Up => None,
    })
}

fn active_active_actions(world: &World<Node>) -> Vec<SuggestedAction> {
    let config = world.config();
    let load = |rate: u64| {
        let rate = rate.clamp(RATE_RANGE.0, RATE_RANGE.1);
        SuggestedAction::new(
            trn!(rate, "Send {rate} requests a second", "Send {rate} requests a second"),
            vec![set_param_input("rate", rate)],
        )
    };

    // The highest load that the remaining servers can handle after one server fails.
    let safe = config.capacity * (u64::from(config.server_count()) - 1);
    let mut nodes = vec![BALANCER, USERS];
    nodes.extend((1..=config.server_count()).map(server_id));

    let mut actions = Vec::new();
    if let Some(revive) = restart_or_resume_action(world, &nodes) {
        // Suggest lowering the load first, because a server that restarts while the others are down receives the
        // entire load.
        if workers(world).any(|(_, worker)| worker.is_restarting || worker.is_falling_behind) {
            actions.push(load(config.capacity));
        }
        actions.push(revive);
        return actions;
    }

    if let Some((slow, _)) = workers(world).find(|(_, worker)| worker.is_half_speed) {
        actions.push(SuggestedAction::new(tr!("Kill the slow server"), vec![Input::Crash(slow)]));
        actions.push(SuggestedAction::new(
            tr!("Repair {node}", node = LAB.node_in_sentence(slow)),
            vec![Input::Command(slow, "mend".into())],
        ));
        return actions;
    }

    let last = server_id(config.server_count());
    actions.push(SuggestedAction::new(
        tr!("Kill {node}", node = LAB.node_in_sentence(last)),
        vec![Input::Crash(last)],
    ));
    actions.push(load(if config.rate == safe { safe + config.capacity * 2 / 5 } else { safe }));
    actions.push(SuggestedAction::new(
        tr!("Slow down server 1"),
        vec![Input::Fault(server_id(1), "half-speed".into())],
    ));
    actions
}

fn cut_pair_link_input() -> Input {
    Input::Partition(PAIR_SERVERS.map(|node| vec![node]).to_vec())
}

fn active_passive_actions(world: &World<Node>) -> Vec<SuggestedAction> {
    if let Some(revive) = restart_or_resume_action(
        world,
        &[PAIR_SERVERS[0], PAIR_SERVERS[1], STORAGE, BALANCER, USERS],
    ) {
        return vec![revive];
    }

    let unchecked = !world.config().is_printed() && !world.config().fencing;
    let mut actions = Vec::new();
    if unchecked {
        actions.push(SuggestedAction::new(
            tr!("Check the epoch again"),
            vec![set_param_input("fencing", 1)],
        ));
    }

    if is_pair_link_cut(world) {
        actions.push(SuggestedAction::new(tr!("Heal the link"), vec![Input::HealAll]));
    } else {
        actions.insert(
            0,
            SuggestedAction::new(
                tr!("Cut the link between the servers"),
                vec![cut_pair_link_input()],
            ),
        );

        if world.config().is_fencing_enabled() {
            let inputs = vec![set_param_input("fencing", 0), cut_pair_link_input()];
            actions.push(SuggestedAction::new(tr!("Cut it without the epoch check"), inputs));
        }
    }

    if let Some((leader, _)) = primaries(world).next() {
        actions.push(SuggestedAction::new(tr!("Kill the primary"), vec![Input::Crash(leader)]));
    }
    actions
}
