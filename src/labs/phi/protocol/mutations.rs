//! Seeded bugs in the computation of phi.

use faultline_kit::fire;
use faultline_sim::Cx;

use super::monitor::MonitoredNode;
use super::node::Node;
use super::rules::reasons;
use super::variants::Flaw;

/// The largest phi that `−log10(1 − cdf)` can produce in double precision. The smallest positive value of `1 − cdf` is
/// 2⁻⁵³.
const MAX_PHI_FROM_CDF: f64 = 15.95;

/// Returns whether a seeded bug keeps the monitor from ever suspecting this node.
pub fn cannot_compute_phi(watched: &mut MonitoredNode, cx: &mut Cx<'_, Node>) -> bool {
    if cx.config().has(Flaw::NoLeastDeviation) && watched.phi_detector.deviation_us() == 0.0 {
        watched.exception = Some("ZeroDivisionError");
        fire!(cx, DivideByZero, node = watched.node);
        return true;
    }
    if cx.config().has(Flaw::NoFirstEstimate) && watched.phi_detector.intervals().count() < 2 {
        fire!(cx, NoOpinion, node = watched.node);
        return true;
    }

    if cx.config().has(Flaw::OneMinusCdf) && cx.config().threshold > MAX_PHI_FROM_CDF {
        watched.exception = Some("ValueError: math domain error");
        fire!(cx, LogOfZero, threshold = cx.config().threshold);
        return true;
    }
    false
}
