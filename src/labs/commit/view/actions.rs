//! The actions that the dock suggests.

use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, NodeId, Protocol, World, tr};

use crate::protocol::coordinator::Phase;
use crate::protocol::message::{BANKS, COORDINATOR, Timer};
use crate::protocol::node::Node;
use crate::spec::CommitSpec;
use crate::spec::state::coordinator;

pub fn suggested_actions(spec: &CommitSpec, world: &World<Node>) -> Vec<SuggestedAction> {
    let nodes @ [service, anna, ben] = [COORDINATOR, BANKS[0], BANKS[1]];
    let is_manual = world.is_network_manual();
    let is_up = |node| world.condition(node) == Some(Condition::Up);
    let is_down = |node| world.condition(node) == Some(Condition::Down);
    let is_faulty = |node| world.node(node).is_some_and(Node::has_active_fault);
    let is_cut =
        nodes.iter().any(|from| nodes.iter().any(|to| from != to && world.is_cut(*from, *to)));
    let is_idle = is_up(service) && coordinator(world).is_some_and(|it| it.phase == Phase::Idle);
    let can_guess = is_up(ben) && spec.banks_in_doubt(world).contains(&ben);
    let command = |node: NodeId, text: &str| Input::Command(node, text.into());

    let fault = |node: NodeId, text: &str| Input::Fault(node, text.into());
    let actions = [
        (
            is_manual && is_idle,
            tr!("Start a transfer"),
            Input::FireTimer(service, Timer::Next.to_string()),
        ),
        (is_down(service), tr!("Restart the service"), Input::Restart(service)),
        (can_guess, tr!("Make Ben's bank guess"), fault(ben, "guess-abort")),
        (is_down(anna), tr!("Restart Anna's bank"), Input::Restart(anna)),
        (is_down(ben), tr!("Restart Ben's bank"), Input::Restart(ben)),
        (
            is_up(service) && !is_faulty(service),
            tr!("Kill the service after the votes"),
            fault(service, "crash-after-votes"),
        ),
        (is_cut, tr!("Heal the network"), Input::HealAll),
        (
            !is_cut,
            tr!("Cut off Ben's bank"),
            Input::Partition(vec![vec![service, anna], vec![ben]]),
        ),
        (is_up(ben) && !is_faulty(ben), tr!("Let Ben's bank refuse"), fault(ben, "refuse")),
        (is_up(ben) && is_faulty(ben), tr!("Let Ben's bank accept again"), command(ben, "mend")),
    ];

    let offered = actions.into_iter().filter(|(applies, ..)| *applies).take(3);
    offered.map(|(_, label, input)| SuggestedAction::new(label, vec![input])).collect()
}
