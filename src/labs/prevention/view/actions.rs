//! The actions that the dock suggests.

use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, World, tr};

use crate::LAB;
use crate::protocol::change::{FeatureFlag, ReleaseBarrier};
use crate::protocol::node::{Node, RELEASE_SERVICE, ROUTER, SERVERS, USERS};
use crate::protocol::release::RolloutPhase;
use crate::spec::release_service;

pub fn release_command(text: &str) -> Input {
    Input::Command(RELEASE_SERVICE, text.into())
}

fn set_param_input(param: &str, value: u64) -> Input {
    Input::Set(param.into(), value)
}

pub fn suggested_actions(world: &World<Node>) -> Vec<SuggestedAction> {
    let is_down = |node: &_| world.condition(*node) == Some(Condition::Down);
    let nodes = [RELEASE_SERVICE, ROUTER, SERVERS[0], SERVERS[1], USERS];
    if let Some(down) = nodes.into_iter().find(is_down) {
        let label = tr!("Restart {node}", node = LAB.node_in_sentence(down));
        return vec![SuggestedAction::new(label, vec![Input::Restart(down)])];
    }
    let config = world.config();

    let with_steps = |label: &str, percent: u64, fault: &str| {
        let mut action = release_action(label, fault);
        action.inputs.insert(0, set_param_input("step_percent", percent));
        action
    };
    // With two steps of 25 %, the version reaches all users in half a minute.
    let load = with_steps(tr!("Release a bug that needs many users"), 25, "load-bug");
    let rollout = super::rollout(world);
    match rollout.phase {
        RolloutPhase::Idle => vec![
            release_action(tr!("Release a version with a bug"), "bug"),
            release_action(tr!("Release a syntax error"), "typo"),
            load,
        ],
        RolloutPhase::Stopped(by) => {
            let again = match (by, config.step) {
                (ReleaseBarrier::Canary, 2..) => {
                    with_steps(tr!("Release a bug to 1 % of the users first"), 1, "bug")
                }
                (_, 1) => with_steps(tr!("Release a bug to 10 % of the users first"), 10, "bug"),
                _ => release_action(tr!("Release a version with a bug"), "bug"),
            };
            vec![again, load, release_action(tr!("Release a wrong value"), "wrong-value")]
        }
        RolloutPhase::Canary => {
            let next = match config.next_canary_percent(rollout.traffic_split.new_version_percent) {
                Some(next) => tr!("Continue with {next} % now"),
                None => tr!("Continue with all users now").into(),
            };
            vec![
                SuggestedAction::new(tr!("Roll back"), vec![release_command("roll-back")]),
                SuggestedAction::new(next, vec![release_command("next")]),
            ]
        }
        RolloutPhase::Released => {
            let plan =
                release_service(world).map(|it| (it.is_alarm_raised, it.rollout.new_build().flag));
            let flag =
                SuggestedAction::new(tr!("Turn the flag off"), vec![release_command("flag-off")]);
            let back = tr!("Reinstall the old version ({duration})", duration = config.redeploy);
            let back = SuggestedAction::new(back, vec![release_command("roll-back")]);

            let next = release_action(tr!("Release a version with a bug"), "bug");
            match plan {
                Some((true, FeatureFlag::On)) => vec![flag, back],
                Some((true, FeatureFlag::None | FeatureFlag::Off)) => vec![back],
                Some((false, _)) | None => vec![next, back],
            }
        }
        RolloutPhase::Validating | RolloutPhase::Reviewing | RolloutPhase::Installing => {
            vec![SuggestedAction::new(tr!("Stop this change"), vec![release_command("roll-back")])]
        }
        RolloutPhase::RollingBack(_) | RolloutPhase::Redeploying => {
            vec![SuggestedAction::new(
                tr!("Start over with a good version"),
                vec![release_command("mend")],
            )]
        }
    }
}

/// Returns the action that commits a change with this fault and releases it.
fn release_action(label: &str, fault: &str) -> SuggestedAction {
    SuggestedAction::new(
        label,
        vec![Input::Fault(RELEASE_SERVICE, fault.into()), release_command("release")],
    )
}
