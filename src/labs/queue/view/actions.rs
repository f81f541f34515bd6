//! The actions that the dock suggests.

use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, NodeId, Protocol, World, tr};

use crate::LAB;
use crate::protocol::config::WriteMode;
use crate::protocol::message::{QUEUE, SHOP, WORKERS};
use crate::protocol::node::Node;
use crate::spec::is_up;
use crate::spec::state::disk;

pub fn suggested_actions(holder: Option<NodeId>, world: &World<Node>) -> Vec<SuggestedAction> {
    let mut actions = Vec::new();
    let mut offer = |applies: bool, label: &str, input| {
        actions.extend(applies.then(|| SuggestedAction::new(label, vec![input])))
    };
    for (node, condition, _) in world.nodes().filter(|(node, ..)| !is_up(world, *node)) {
        let name = LAB.node_in_sentence(node);
        offer(condition == Condition::Down, &tr!("Restart {name}"), Input::Restart(node));
        offer(condition == Condition::Paused, &tr!("Resume {name}"), Input::Resume(node));
    }

    let worker = holder.unwrap_or(WORKERS[0]);
    let queue = &disk(world, QUEUE).queue;
    let is_queue_up = is_up(world, QUEUE);
    let name = LAB.node_in_sentence(worker);
    let mend = || Input::Command(QUEUE, "mend".into());
    let has_poison = queue.entries.iter().any(|it| it.letter.is_poison);

    let can_plan_crash =
        is_up(world, SHOP) && !world.node(SHOP).is_some_and(Node::has_active_fault);
    offer(
        can_plan_crash && world.config().publish != WriteMode::Outbox,
        tr!("Kill the shop after its next write"),
        Input::Fault(SHOP, "crash-after-write".into()),
    );

    offer(is_up(world, worker), &tr!("Kill {name}"), Input::Crash(worker));
    offer(!world.config().dedupe, tr!("Deduplicate"), Input::Set("dedupe".into(), 1));
    offer(is_queue_up && !queue.dead.is_empty(), tr!("Fix and resend dead letters"), mend());
    offer(is_queue_up && queue.dead.is_empty() && has_poison, tr!("Fix poison orders"), mend());
    offer(
        is_queue_up && queue.next_poison.is_none(),
        tr!("Send a poison order"),
        Input::Fault(QUEUE, "poison".into()),
    );

    offer(is_up(world, worker), &tr!("Freeze {name}"), Input::Pause(worker));
    actions
}
