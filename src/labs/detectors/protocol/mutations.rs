//! The parts of seeded bugs that need more than a short expression.

use faultline_kit::fire;
use faultline_sim::Cx;

use super::monitor::Monitor;
use super::node::Node;
use super::rules::reasons;

/// Reports the suspicion of the monitored node at `index` once more, if there is one.
pub fn declare_again(monitor: &Monitor, index: usize, cx: &mut Cx<'_, Node>) {
    let monitored = &monitor.monitored[index];
    if monitor.suspects(monitored, cx.config()) {
        fire!(cx, Suspect::Again, node = monitored.node);
    }
}
