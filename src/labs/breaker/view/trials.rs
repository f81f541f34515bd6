//! The trial calls of a half-open breaker, whose results decide whether it closes or opens again.

use faultline_kit::breaker::{State, WindowKind};
use faultline_kit::detection::stage::brief;
use faultline_kit::path::Rule as PathRule;
use faultline_picture::boxes::{self, Place};
use faultline_picture::{Look, Paint, Rect, Sheet, Tone};
use faultline_sim::{Time, tr};

use super::PathWorld;
use super::evidence::{DOTS_MAX, draw_row, draw_title};
use crate::protocol::guard::{BreakerImpl, GATEWAY};
use crate::protocol::rules::Rule;

/// Minimum number of cells in the row, so that a few trial calls stay close together.
const CELLS_MIN: usize = 10;

/// The calls of the latest half-open period.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Trials {
    /// The results so far, oldest first.
    results: Vec<TrialResult>,
    /// Number of calls whose results the breaker still waits for.
    pending: usize,
    /// Number of further calls that the breaker allows.
    unused: usize,
    reopened_at: Option<Time>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum TrialResult {
    Succeeded,
    Failed,
    Slow,
}

impl Trials {
    /// Returns the trial calls after a step of the gateway, or `None` if the breaker has made none since it was closed.
    pub fn after_step(previous: Option<Trials>, world: &PathWorld) -> Option<Trials> {
        let BreakerImpl::Corrected(breaker) = &world.node(GATEWAY)?.mech.breaker else {
            return None;
        };

        match breaker.state {
            State::Closed => None,
            State::HalfOpen(probes) => {
                let mut trials = previous.filter(|it| it.reopened_at.is_none()).unwrap_or_default();
                trials.results.extend(counted_results(world));
                trials.pending = probes.in_flight as usize;
                trials.unused = probes.free as usize;
                Some(trials)
            }
            State::Open { .. } => {
                let mut trials = previous?;
                if trials.reopened_at.is_none() {
                    trials.results.extend(counted_results(world));
                    trials.pending = 0;
                    trials.unused = 0;
                    trials.reopened_at = Some(world.now());
                }
                Some(trials)
            }
        }
    }

    pub(super) fn draw(&self, sheet: &mut Sheet, area: Rect) {
        let good = self.results.iter().filter(|it| **it == TrialResult::Succeeded).count();
        let bad = self.results.len() - good;
        let title = if self.results.contains(&TrialResult::Slow) {
            tr!("Trial calls: {good} succeeded, {bad} slow or failed")
        } else {
            tr!("Trial calls: {good} succeeded, {bad} failed")
        };
        let bar = draw_title(sheet, area, &title);

        let results = self.results.iter().map(|result| match result {
            TrialResult::Succeeded => Look::Served,
            TrialResult::Failed | TrialResult::Slow => Look::Failed,
        });
        let mut cells: Vec<Option<Look>> = results.map(Some).collect();
        cells.extend(vec![Some(Look::Waits); self.pending]);
        cells.extend(vec![None; self.unused]);
        if cells.len() > DOTS_MAX as usize {
            sheet.meter(bar, bad as f64 / cells.len() as f64, Paint::Bad, None);
        } else {
            draw_row(sheet, bar, &cells, cells.len().max(CELLS_MIN));
        }

        if let Some(time) = self.reopened_at {
            let note = tr!("At {time}, it opened again", time = brief(time.since(Time::ZERO)));
            let foot = bar.below(2.8 * sheet.gap());
            sheet.write(foot, Place::BottomLeft, &[boxes::note(note, Tone::Plain)]);
        }
    }
}

/// Returns the results that the breaker has counted in the last step.
fn counted_results(world: &PathWorld) -> impl Iterator<Item = TrialResult> {
    // A breaker that counts failures in a row does not mind slow calls.
    let minds_slow_calls = world.config().breaker_settings().window != WindowKind::InARow;
    world.fired().filter_map(move |rule| match rule {
        PathRule::Own(Rule::RecordFailure) => Some(TrialResult::Failed),
        PathRule::Own(Rule::RecordSlow) if minds_slow_calls => Some(TrialResult::Slow),
        PathRule::Own(Rule::RecordSlow | Rule::RecordSuccess) => Some(TrialResult::Succeeded),
        _ => None,
    })
}
