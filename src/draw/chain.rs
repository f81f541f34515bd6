//! Chooses the captions of the fault chain so that it fits on one line.

use faultline_play::chain::TimedStep;
use faultline_sim::faults::FaultStage;
use faultline_sim::tr;

use crate::stage::text_metrics;

/// The font size for which widths are computed, in pixels.
pub const FONT_SIZE: f64 = 13.0;

// These widths, in pixels, match `ol.chain` in `styles/timeline.css`.
const SIGN_WIDTH: f64 = 20.0;
const GAP: f64 = 6.4;
const CONNECTOR_WIDTH: f64 = 16.0 + 2.0 * GAP;

/// Returns a caption for each step such that the chain is at most `width` pixels wide. Captions are first shortened and
/// then omitted, the least important first. They are never cut.
pub fn fit_captions(steps: &[TimedStep; 5], width: f64) -> [&str; 5] {
    let mut captions = steps
        .each_ref()
        .map(|it| if it.is_unclear { tr!("unclear") } else { it.step.detail.as_str() });
    let mut order = [0, 1, 2, 3, 4];
    order.sort_by_key(|&index| importance(&steps[index]));
    // The error's description says more than the times of all other steps, so it is shortened only after they are gone.
    let (minor, major): (Vec<usize>, Vec<usize>) =
        order.into_iter().partition(|&index| importance(&steps[index]) < ERROR_IMPORTANCE);
    let shortened = |index: &usize| (*index, steps[*index].brief.as_str());
    let omitted = |index: &usize| (*index, "");
    let reductions = (minor.iter().map(shortened))
        .chain(major.iter().filter(|it| steps[**it].is_qualified).map(shortened))
        .chain(minor.iter().map(omitted))
        .chain(major.iter().map(shortened))
        .chain(major.iter().map(omitted));
    for (index, caption) in reductions {
        if chain_width(steps, &captions) <= width {
            break;
        }
        captions[index] = caption;
    }
    captions
}

/// Returns the width of the chain with these captions, in pixels at [`FONT_SIZE`].
pub fn chain_width(steps: &[TimedStep; 5], captions: &[&str; 5]) -> f64 {
    let step_width = |(timed, caption): (&TimedStep, &&str)| {
        let title = SIGN_WIDTH + GAP + text_metrics::width(timed.step.title, FONT_SIZE, true);
        match caption.is_empty() {
            true => title,
            false => title + GAP + text_metrics::width(caption, FONT_SIZE, false),
        }
    };
    steps.iter().zip(captions).map(step_width).sum::<f64>() + 4.0 * CONNECTOR_WIDTH
}

const ERROR_IMPORTANCE: u8 = 4;

fn importance(timed: &TimedStep) -> u8 {
    match timed.step.stage {
        _ if timed.is_qualified => 5,
        _ if timed.time.is_none() => 0,
        FaultStage::Failure => 1,
        FaultStage::Detected | FaultStage::FalseAlarm => 2,
        FaultStage::Recovered | FaultStage::Masked => 3,
        FaultStage::Error => ERROR_IMPORTANCE,
        FaultStage::Introduced | FaultStage::Activated | FaultStage::Latent => 6,
    }
}
