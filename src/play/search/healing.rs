//! Heals all faults that can be healed.

use faultline_kit::{Run, Setup};
use faultline_sim::{Input, Span};

use super::adversary::live_params;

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
    for node in &scene.nodes {
        let id = node.id;
        inputs.extend([
            Input::Restart(id),
            Input::Resume(id),
            Input::Slow(id, Span::ZERO),
            Input::SlowDisk(id, Span::ZERO),
            Input::Skew(id, 0),
            Input::Command(id, "mend".into()),
        ]);
    }
    inputs
}
