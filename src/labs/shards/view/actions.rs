//! The actions that the dock suggests.

use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, World, tr};

use crate::protocol::node::{Node, ROUTER, server_id};
use crate::protocol::placement::{ALL_SERVERS, Servers, members};
use crate::spec::router;

pub fn suggested_actions(world: &World<Node>, down: Servers) -> Vec<SuggestedAction> {
    let single = |label: &str, input| SuggestedAction::new(label, vec![input]);
    let Some(router) = router(world) else {
        return vec![single(tr!("Restart the router"), Input::Restart(ROUTER))];
    };
    if world.condition(ROUTER) == Some(Condition::Paused) {
        return vec![single(tr!("Resume the router"), Input::Resume(ROUTER))];
    }

    let mut actions = if (router.hot | router.poisonous).is_empty() {
        vec![
            single(tr!("Poison a customer"), Input::Fault(ROUTER, "poison 400".into())),
            single(tr!("Make a customer hot"), Input::Fault(ROUTER, "hot 400".into())),
        ]
    } else {
        vec![single(tr!("Block the harmful requests"), Input::Command(ROUTER, "mend".into()))]
    };

    let restarts: Vec<Input> = members(down).map(server_id).map(Input::Restart).collect();
    match restarts[..] {
        [] => actions.insert(0, single(tr!("Kill n4"), Input::Crash(server_id(3)))),
        [Input::Restart(server)] => {
            actions.push(SuggestedAction::new(tr!("Restart {server}"), restarts))
        }
        _ => actions.push(SuggestedAction::new(tr!("Restart the crashed servers"), restarts)),
    }

    if world.config().cluster() != ALL_SERVERS {
        let more = Input::Set("servers".into(), u64::from(world.config().servers) + 1);
        actions.insert(0, single(tr!("Add a server"), more));
    }
    actions
}
