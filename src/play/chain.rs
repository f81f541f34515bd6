//! The five-step chain from fault to recovery, with a short caption for each step.

use faultline_kit::Lab;
use faultline_sim::faults::{FaultRecord, FaultStage};
use faultline_sim::{Service, Span, StepIndex};

use crate::labels;
use crate::strip::{Cell, strip_row};
use crate::words::format_span;

/// One step of the chain.
#[derive(Clone, Debug, PartialEq)]
pub struct ChainStep {
    /// The fault stage that this step represents.
    pub stage: FaultStage,
    /// The step's title, such as "Fault" or "Error".
    pub title: &'static str,
    /// Short caption, such as "by n2, after 163 ms". Empty if there is no fault.
    pub detail: String,
    /// Full description, for a tooltip.
    pub note: String,
    /// The index of the event at which the fault reached this stage, and the first playback position at which the stage
    /// is shown.
    pub reached: Option<(StepIndex, StepIndex)>,
}

/// Returns the five steps for a fault, or an empty chain if there is no fault.
///
/// *Masked* replaces *Recovered* if the fault was masked, and *False alarm* replaces *Detected* after a false alarm.
pub fn chain(lab: &Lab, fault: Option<&FaultRecord>) -> [ChainStep; 5] {
    let row = strip_row(fault);
    let cell = |stage| row.cells.iter().find(|cell| cell.stage == stage).expect("the row has it");
    let or_exit = |stage, exit| {
        let exit = row.exit.as_ref().filter(|it| it.stage == exit && cell(stage).reached.is_none());
        exit.unwrap_or(cell(stage))
    };
    let cells = [
        cell(FaultStage::Introduced),
        cell(FaultStage::Error),
        cell(FaultStage::Failure),
        or_exit(FaultStage::Detected, FaultStage::FalseAlarm),
        or_exit(FaultStage::Recovered, FaultStage::Masked),
    ];
    cells.map(|cell| ChainStep {
        stage: cell.stage,
        title: stage_title(cell.stage),
        detail: fault.map_or_else(String::new, |fault| stage_caption(lab, fault, cell)),
        note: cell.reached.as_ref().map_or_else(String::new, |reached| reached.note.clone()),
        reached: cell.reached.as_ref().map(|it| (it.step, cell.shown_at.unwrap_or(it.step) + 1)),
    })
}

fn stage_title(stage: FaultStage) -> &'static str {
    match stage {
        FaultStage::Introduced | FaultStage::Activated | FaultStage::Latent => "Fault",
        FaultStage::Error => "Error",
        FaultStage::Failure => "Failure",
        FaultStage::Detected => "Detected",
        FaultStage::FalseAlarm => "False alarm",
        FaultStage::Recovered => "Recovered",
        FaultStage::Masked => "Masked",
    }
}

fn stage_caption(lab: &Lab, fault: &FaultRecord, cell: &Cell) -> String {
    let Some(reached) = &cell.reached else {
        let is_open = fault.harms() || fault.present && !fault.has(FaultStage::Masked);
        let is_awaited = cell.stage == FaultStage::Recovered && fault.harms();
        return match (is_awaited, is_open) {
            (true, _) => "not yet",
            (false, true) => "",
            (false, false) if cell.stage == FaultStage::Failure => "none",
            (false, false) => "",
        }
        .into();
    };
    let after = match cell.gap {
        None | Some(Span::ZERO) => "at once".to_string(),
        Some(gap) => format!("after {}", format_span(gap)),
    };
    match cell.stage {
        FaultStage::Introduced if fault.has(FaultStage::Activated) => {
            labels::fault_label(lab, &fault.what)
        }
        FaultStage::Introduced => format!("{}, dormant", labels::fault_label(lab, &fault.what)),
        // The error's note is in the present tense, but the error may since have been detected or repaired, so prefix
        // the note with "at first".
        FaultStage::Error if is_detected_or_recovered_after(fault, reached.step) => {
            format!("at first, {}", reached.note)
        }
        FaultStage::Error | FaultStage::Masked => reached.note.clone(),
        _ => reached.by.map_or(after.clone(), |by| format!("by {by}, {after}")),
    }
}

/// Returns whether the fault reached the *Detected* or *Recovered* stage after `step`.
fn is_detected_or_recovered_after(fault: &FaultRecord, step: StepIndex) -> bool {
    let later = [FaultStage::Detected, FaultStage::Recovered].map(|stage| fault.reached(stage));
    later.into_iter().flatten().any(|reached| reached.step > step)
}

/// Summarizes the service that users receive: "0 of 2 clients served".
pub fn service_status(service: &Service) -> String {
    let users = service.users.split(" of ").next().unwrap_or_default();
    let users = users.split(" that ").next().unwrap_or_default();
    match service.total {
        0 if service.failed => "Not served".into(),
        0 => "No requests".into(),
        total => format!("{} of {total} {users} served", total - service.failing),
    }
}
