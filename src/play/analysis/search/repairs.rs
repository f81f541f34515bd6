//! Pairs faults with the actions that end them, and rates how severe a list of actions is.

use faultline_kit::{Run, Setup};
use faultline_sim::{Input, NodeId, Span};

use super::adversary::live_params;
use super::trace::Trace;

/// The command that ends a lab-specific fault.
pub(super) const REPAIR_COMMAND: &str = "mend";

type FaultFilter = fn(&Input) -> bool;

/// Returns each kind of lasting fault of a node, with the action that ends it.
fn node_repairs(node: NodeId) -> [(FaultFilter, Input); 6] {
    [
        (|fault| matches!(fault, Input::Crash(..)), Input::Restart(node)),
        (|fault| matches!(fault, Input::Pause(..)), Input::Resume(node)),
        (|fault| matches!(fault, Input::Slow(..)), Input::Slow(node, Span::ZERO)),
        (|fault| matches!(fault, Input::SlowDisk(..)), Input::SlowDisk(node, Span::ZERO)),
        (|fault| matches!(fault, Input::Skew(..)), Input::Skew(node, 0)),
        (|fault| matches!(fault, Input::Fault(..)), Input::Command(node, REPAIR_COMMAND.into())),
    ]
}

/// Heals all faults that can be healed: restarts and resumes nodes, heals links, resets clocks, repairs lab-specific
/// faults, and restores the initial parameters.
pub fn heal_everything(run: &mut dyn Run, setup: &Setup) {
    for input in healing(run, setup) {
        // Repairing something that is not broken is rejected, which is harmless.
        let _ = run.apply(&input);
    }
}

/// Returns the inputs that [`heal_everything`] applies.
pub fn healing(run: &dyn Run, setup: &Setup) -> Vec<Input> {
    let scene = run.outline();
    let mut inputs = vec![Input::HealAll];
    inputs.extend(
        live_params(setup.lab()).map(|it| Input::Set(it.name.into(), setup.param(it.name))),
    );
    inputs.extend(
        scene.nodes.iter().flat_map(|node| node_repairs(node.id)).map(|(_, repair)| repair),
    );
    inputs
}

/// Returns the action that ends a fault, or `None` if the input has no lasting effect that could be ended.
pub(super) fn repair_for(input: &Input, setup: &Setup) -> Option<Input> {
    let has_repair_command =
        || setup.lab().commands.iter().any(|command| command.name == REPAIR_COMMAND);
    Some(match *input {
        Input::Set(ref name, value)
            if setup.lab().param(name).is_some() && value != setup.param(name) =>
        {
            Input::Set(name.clone(), setup.param(name))
        }
        _ if !input.is_fault() => return None,
        Input::Cut(from, to) => Input::Heal(from, to),
        Input::Partition(_) | Input::Link(..) => Input::HealAll,
        Input::Fault(..) if !has_repair_command() => return None,
        _ => node_repairs(input.node()?).into_iter().find(|(ends, _)| ends(input))?.1,
    })
}

/// Returns whether `input` has the effect of this repair.
pub(super) fn performs_repair(input: &Input, repair: &Input) -> bool {
    input == repair || matches!((input, repair), (Input::HealAll, Input::Heal(..)))
}

impl Trace {
    /// Returns the index of the action that ends the fault at this index.
    pub(crate) fn repair_index(&self, index: usize) -> Option<usize> {
        let repair = repair_for(&self.acts[index].input, &self.setup)?;
        (index + 1..self.acts.len())
            .find(|later| performs_repair(&self.acts[*later].input, &repair))
    }

    /// Returns the indexes of the actions that do not end an earlier fault.
    pub(crate) fn non_repair_indexes(&self) -> Vec<usize> {
        let ends: Vec<usize> =
            (0..self.acts.len()).filter_map(|index| self.repair_index(index)).collect();
        (0..self.acts.len()).filter(|index| !ends.contains(index)).collect()
    }

    /// Returns a score for how severe the actions are. The score is lower if there are fewer actions, if they are
    /// milder, and if their faults are repaired.
    pub fn severity(&self) -> u64 {
        let rate = |index: usize| {
            let input = &self.acts[index].input;
            let never_ends =
                repair_for(input, &self.setup).is_some() && self.repair_index(index).is_none();
            let harm = match input {
                Input::Command(..) | Input::FireTimer(..) | Input::Hurry(_) => 6,
                Input::Wipe(_) => 20,
                Input::Crash(_) | Input::Partition(_) => 12,
                Input::Pause(_) | Input::Cut(..) | Input::Link(..) | Input::Skew(..) => 11,
                _ => 10,
            };

            harm + if never_ends { 5 } else { 0 }
        };

        self.non_repair_indexes().into_iter().map(rate).sum()
    }
}
