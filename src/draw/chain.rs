//! Chooses the captions of the fault chain so that it fits on one line.

use faultline_play_core::explain::chain::IncidentStep;
use faultline_sim::faults::FaultStage;

use crate::stage::text_metrics;

/// The font size for which widths are computed, in pixels.
pub const FONT_SIZE: f64 = 13.0;

// These widths, in pixels, match `ol.chain` in `styles/timeline.css`.
const SIGN_WIDTH: f64 = 20.0;
const GAP: f64 = 6.4;
const CONNECTOR_WIDTH: f64 = 16.0 + 2.0 * GAP;

/// Returns a caption for each step such that the chain is at most `width` pixels wide. In order of importance, each step
/// gets its longest caption that still fits.
pub fn fit_captions(steps: &[IncidentStep; 5], width: f64) -> [&str; 5] {
    let (mut captions, mut order) = ([""; 5], [0, 1, 2, 3, 4]);
    order.sort_by_key(|&index| match steps[index].stage {
        // Without its subject, a detection would be taken for that of the newest fault.
        FaultStage::Detected | FaultStage::FalseAlarm => 0,
        FaultStage::Error => 1,
        FaultStage::Introduced | FaultStage::Activated | FaultStage::Latent => 2,
        FaultStage::Recovered | FaultStage::Masked => 3,
        FaultStage::Failure => 4,
    });
    for index in order {
        let room = width - chain_width(steps, &captions) - GAP;
        let fitting = steps[index]
            .captions
            .iter()
            .find(|it| text_metrics::width(it, FONT_SIZE, false) <= room);
        captions[index] = fitting.map_or("", String::as_str);
    }
    captions
}

/// Returns the width of the chain with these captions, in pixels at [`FONT_SIZE`].
pub fn chain_width(steps: &[IncidentStep; 5], captions: &[&str; 5]) -> f64 {
    let step_width = |(step, caption): (&IncidentStep, &&str)| {
        let title = SIGN_WIDTH + GAP + text_metrics::width(step.title(), FONT_SIZE, true);
        match caption.is_empty() {
            true => title,
            false => title + GAP + text_metrics::width(caption, FONT_SIZE, false),
        }
    };
    steps.iter().zip(captions).map(step_width).sum::<f64>() + 4.0 * CONNECTOR_WIDTH
}
