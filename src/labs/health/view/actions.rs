//! The actions that the stage suggests.

use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, World, tr};

use super::ServerView;
use crate::protocol::node::{DATABASE, Node};

pub fn suggested_actions(
    world: &World<Node>,
    servers: &[ServerView],
    database: bool,
) -> Vec<SuggestedAction> {
    let mut acts = Vec::new();
    let floor = world.config().floor;
    let panic = |label: &str, percent| {
        SuggestedAction::new(label, vec![Input::Set("floor_percent".into(), percent)])
    };

    if database {
        let refuse = Input::Fault(DATABASE, "refuse".into());
        let (label, inputs) = match floor {
            0 => (tr!("Break the database"), vec![refuse]),
            _ => (
                tr!("Break the database, trust every check"),
                vec![Input::Set("floor_percent".into(), 0), refuse],
            ),
        };
        acts.push(SuggestedAction::new(label, inputs));
    } else {
        let (label, mend) = match world.condition(DATABASE) {
            Some(Condition::Down) => (tr!("Restart the database"), Input::Restart(DATABASE)),
            Some(Condition::Paused) => (tr!("Resume the database"), Input::Resume(DATABASE)),
            Some(Condition::Up) | None => {
                (tr!("Repair the database"), Input::Command(DATABASE, "mend".into()))
            }
        };

        acts.push(SuggestedAction::new(label, vec![mend]));
        let ready = world.config().deep;
        let live = world.config().deep_live;
        if ready || live {
            let shallow = [(ready, "readiness"), (live, "liveness")].into_iter().filter(|it| it.0);
            let inputs = shallow.map(|(_, name)| Input::Set(name.into(), 0)).collect();
            acts.push(SuggestedAction::new(tr!("Use shallow checks only"), inputs));
        }

        if floor == 0 {
            acts.push(panic(tr!("Set the panic threshold to 50 %"), 50));
        }
    }

    match servers.iter().find(|server| world.condition(server.node) == Some(Condition::Down)) {
        Some(server) => {
            acts.push(SuggestedAction::new(
                tr!("Restart server {number}", number = server.node.number()),
                vec![Input::Restart(server.node)],
            ));
        }
        None if database => {
            let node = servers[0].node;
            acts.push(SuggestedAction::new(
                tr!("Kill server {number}", number = node.number()),
                vec![Input::Crash(node)],
            ));
        }
        None => {}
    }
    acts
}
