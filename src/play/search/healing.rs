//! The end of every fault that can be ended.

use faultline_kit::{Run, Setup};
use faultline_sim::{Input, Span};

use super::adversary::live;

/// Ends every fault that can be ended: brings all nodes up, heals all links, sets all clocks right, mends
/// what is wrong inside a node, and gives every parameter the value that it began with.
pub fn heal_everything(run: &mut dyn Run, setup: &Setup) {
    for input in healing(run, setup) {
        // What is not broken refuses to be mended.
        let _ = run.apply(&input);
    }
}

/// What ends every fault that can be ended.
pub fn healing(run: &dyn Run, setup: &Setup) -> Vec<Input> {
    let scene = run.outline();
    let mut inputs = vec![Input::HealAll];
    inputs.extend(live(setup.lab()).map(|it| Input::Set(it.name.into(), setup.param(it.name))));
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
