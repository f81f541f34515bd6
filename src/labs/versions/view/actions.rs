//! The actions that the dock suggests.

use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, NodeId, World, tr};

use super::MAX_PAUSE_FOR_STATISTICS_VIEW;
use crate::LAB;
use crate::protocol::config::{AcceptanceTest, Config, FailureMode, ToleranceMethod};
use crate::protocol::message::Fault;
use crate::protocol::node::{GUARD, Node, USERS, VERSIONS, initial_program};
use crate::spec::version_state;

/// A command whose request triggers only the first version's bug.
const FIRST_BUG_REQUEST: &str = "sort 4 2 7 4";
const ALL_BUGS_REQUEST: &str = "sort 4 17 4 2";

struct Actions<'a> {
    world: &'a World<Node>,
    config: &'a Config,
}

pub fn suggested_actions(world: &World<Node>) -> Vec<SuggestedAction> {
    let actions = Actions { world, config: world.config() };
    restart_action(world).map_or_else(|| actions.suggested_actions(), |action| vec![action])
}

fn restart_action(world: &World<Node>) -> Option<SuggestedAction> {
    let nodes = [GUARD, VERSIONS[0], VERSIONS[1], VERSIONS[2], USERS];
    let down = nodes.into_iter().find(|it| world.condition(*it) == Some(Condition::Down))?;
    Some(SuggestedAction::new(
        tr!("Restart {node}", node = LAB.node_in_sentence(down)),
        vec![Input::Restart(down)],
    ))
}

fn set_param_input(param: &str, value: u64) -> Input {
    Input::Set(param.into(), value)
}

fn request_input(numbers: &str) -> Input {
    Input::Command(USERS, numbers.into())
}

/// Returns an action that applies `inputs` and then sends [`FIRST_BUG_REQUEST`], so that the effect is visible
/// immediately.
fn action_with_request(label: impl Into<String>, mut inputs: Vec<Input>) -> SuggestedAction {
    inputs.push(request_input(FIRST_BUG_REQUEST));
    SuggestedAction::new(label, inputs)
}

/// Returns the input that installs the program of version `source`, with its bugs, on `node`.
fn install_program_input(node: NodeId, source: NodeId) -> Input {
    Input::Fault(node, Fault::Program(initial_program(source)).to_string())
}

impl Actions<'_> {
    /// Returns the versions that have bugs.
    fn flawed_versions(&self) -> Vec<NodeId> {
        let has_mistakes = |node: &NodeId| {
            version_state(self.world, *node).is_some_and(|it| it.bugs_injected_at.is_some())
        };
        VERSIONS.into_iter().filter(has_mistakes).collect()
    }

    /// Returns the first version that has the same bugs as an earlier version.
    fn first_duplicate_version(&self) -> Option<NodeId> {
        let program =
            |node: &NodeId| version_state(self.world, *node).map(|version| version.program);
        let flawed = self.flawed_versions();
        let is_copy = |index: &usize| {
            flawed[..*index].iter().any(|it| program(it) == program(&flawed[*index]))
        };
        (0..flawed.len()).find(is_copy).map(|index| flawed[index])
    }

    /// For each `(node, source)` pair, returns an input that installs the faulty program of `source` on `node`. Nodes
    /// that already have that program are skipped.
    fn install_program_inputs(&self, pairs: &[(NodeId, NodeId)]) -> Vec<Input> {
        let lacks = |(node, source): &&(NodeId, NodeId)| {
            version_state(self.world, *node).is_none_or(|it| {
                it.bugs_injected_at.is_none() || it.program != initial_program(*source)
            })
        };

        pairs
            .iter()
            .filter(lacks)
            .map(|(node, source)| install_program_input(*node, *source))
            .collect()
    }

    fn suggested_actions(&self) -> Vec<SuggestedAction> {
        let [v1, v2, v3] = VERSIONS;
        let each = self.install_program_inputs(&[(v1, v1), (v2, v2), (v3, v3)]);
        if self.flawed_versions().is_empty() {
            return vec![
                action_with_request(tr!("Give each version a mistake"), each),
                action_with_request(
                    tr!("Give two versions the same mistake"),
                    self.install_program_inputs(&[(v1, v1), (v2, v1)]),
                ),
                self.switch_method_action(),
            ];
        }

        let is_printed = self.config.is_printed();
        if self.config.pause < MAX_PAUSE_FOR_STATISTICS_VIEW {
            let (label, common) = match self.config.common {
                100 => (tr!("Share no mistakes"), 0),
                _ => (tr!("Share all mistakes"), 100),
            };
            let slow = vec![set_param_input("pause_ms", 4_000), set_param_input("work_ms", 500)];
            let mut actions = vec![
                SuggestedAction::new(label, vec![set_param_input("common_percent", common)]),
                SuggestedAction::new(tr!("One request at a time"), slow),
            ];
            actions.extend((!is_printed).then(|| self.switch_method_action()));
            return actions;
        }

        let fast_label = if each.is_empty() {
            tr!("Send 40 requests a second")
        } else {
            tr!("Speed up with 3 mistakes")
        };

        let fast = each
            .into_iter()
            .chain([set_param_input("pause_ms", 20), set_param_input("work_ms", 2)])
            .collect();
        vec![
            if self.config.method() == ToleranceMethod::Vote {
                self.toggle_shared_bug_action()
            } else {
                self.recovery_block_action()
            },
            SuggestedAction::new(fast_label, fast),
            if is_printed {
                SuggestedAction::new(
                    tr!("Send an input that triggers every bug"),
                    vec![request_input(ALL_BUGS_REQUEST)],
                )
            } else {
                self.switch_method_action()
            },
        ]
    }

    /// Returns the action that gives two versions the same bug. If two versions already share a bug, the action instead
    /// restores the original program of the second version.
    fn toggle_shared_bug_action(&self) -> SuggestedAction {
        let [v1, v2, _] = VERSIONS;
        match self.first_duplicate_version() {
            Some(copy) => action_with_request(
                tr!("Give {version} its own program again", version = LAB.node_in_sentence(copy)),
                vec![install_program_input(copy, copy)],
            ),
            None => action_with_request(
                tr!("Let version 2 copy version 1"),
                self.install_program_inputs(&[(v1, v1), (v2, v1)]),
            ),
        }
    }

    /// Returns the action that turns the acceptance test on or off. The course's code (`as-printed` variant) has no
    /// test, so in that variant the action turns exceptions on or off.
    fn recovery_block_action(&self) -> SuggestedAction {
        let (label, input) =
            match (self.config.is_printed(), self.config.mistakes, self.config.test) {
                (true, FailureMode::WrongAnswers, _) => (
                    tr!("Let mistakes throw exceptions"),
                    set_param_input("mistakes", FailureMode::Exceptions as u64),
                ),
                (true, FailureMode::Exceptions, _) => (
                    tr!("Let mistakes go unnoticed"),
                    set_param_input("mistakes", FailureMode::WrongAnswers as u64),
                ),
                (false, _, AcceptanceTest::Off) => {
                    (tr!("Test every answer"), set_param_input("test", AcceptanceTest::Full as u64))
                }
                (false, _, _) => {
                    (tr!("Remove the test"), set_param_input("test", AcceptanceTest::Off as u64))
                }
            };

        action_with_request(label, vec![input])
    }

    fn switch_method_action(&self) -> SuggestedAction {
        let (label, method) = match self.config.method() {
            ToleranceMethod::Vote => (tr!("Use a recovery block"), ToleranceMethod::RecoveryBlock),
            ToleranceMethod::RecoveryBlock => (tr!("Use a vote"), ToleranceMethod::Vote),
        };
        action_with_request(label, vec![set_param_input("method", method as u64)])
    }
}
