//! The five-step chain from fault to recovery, with a short caption for each step.

mod amend;
mod bearing;
mod captions;
mod episode;
mod errors;
mod lead;
mod pending;
mod relevance;
mod replay;
mod review;
mod roles;
mod settings;
mod shown;
mod solo;
mod suspects;
mod symptoms;
mod times;
mod trial;

use faultline_kit::Lab;
use faultline_sim::faults::{FaultRecord, FaultStage};
use faultline_sim::{Scene, Service, Span, StepIndex, Time, language, tr};

use crate::headline::{SERVED, user_noun};
use crate::labels;
use crate::strip::strip_row;
use captions::captions;
use episode::is_one_off;

pub(crate) use bearing::Bearing;
pub(crate) use captions::is_quotable;
pub(crate) use episode::continues;
pub use lead::most_relevant_fault;
pub(crate) use relevance::AFTERMATH;
pub use review::BlameReview;
pub use shown::{ShownFault, shown_faults};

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

/// A step of the chain, with what is needed to order it and to fit it into a line.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct TimedStep {
    /// The step and its full caption.
    pub step: ChainStep,
    /// The caption for a line that has no room for the full one: "after 163 ms".
    pub brief: String,
    /// When the stage was reached.
    pub time: Option<Time>,
    /// Whether the stage may have been reached, although another fault hides the evidence.
    pub is_unclear: bool,
    /// Whether the title alone would say too much, as "Recovered" does without "for users".
    pub is_qualified: bool,
}

/// Returns the five steps for a fault of a scene, or an empty chain if there is no fault. The steps that were reached
/// are in the order in which they happened. The others keep their places in [`chain`].
pub fn chain_in_order(lab: &Lab, scene: &Scene, fault: Option<&ShownFault>) -> [TimedStep; 5] {
    let mut steps = timed_steps(lab, Some(scene), fault);
    let mut reached: Vec<TimedStep> =
        steps.iter().filter(|it| it.time.is_some()).cloned().collect();
    // An error whose time is unknown has preceded its consequences.
    let is_first = |it: &TimedStep| match it.step.stage {
        FaultStage::Error => it.brief.is_empty(),
        stage => stage == FaultStage::Introduced,
    };
    // The ledger notices a fault's share in another failure late.
    let error_at = steps[1].time.filter(|_| !is_first(&steps[1]));
    let is_untimed = |fault: &&ShownFault| {
        let first = fault.record.history.iter().find(|it| it.stage == FaultStage::Failure);
        first.is_some_and(|it| !fault.is_timed(it))
    };
    let failure_at =
        fault.filter(is_untimed).and_then(|it| it.timing.alone_at(FaultStage::Failure));
    let detected_at = fault
        .filter(|it| {
            it.untimed.contains(&FaultStage::Detected) && it.relevance.has_window
                || failure_at.is_some() && steps[3].time <= steps[2].time
        })
        .and_then(|it| it.timing.alone_at(FaultStage::Detected));
    let time = |it: &TimedStep| match (it.step.stage, failure_at, detected_at) {
        // Users were failing already, so the ledger's time is that of another fault.
        (FaultStage::Failure, Some(alone), _)
            if !steps[3].brief.is_empty()
                && steps[3].time.is_some_and(|it| it < alone)
                && fault.is_some_and(|it| {
                    it.relevance.shares_failure || episode::began_during_failure(&it.record, scene)
                }) =>
        {
            it.time.max(steps[3].time.map(|it| it + Span(1))).min(Some(alone))
        }
        (FaultStage::Failure, Some(alone), _) | (FaultStage::Detected, _, Some(alone)) => {
            it.time.min(Some(alone).max(error_at))
        }
        _ => it.time,
    };
    reached.sort_by_key(|it| (!is_first(it), time(it), it.step.reached.map(|(event, _)| event)));
    for (place, step) in steps.iter_mut().filter(|it| it.time.is_some()).zip(reached) {
        *place = step;
    }
    // A failure that has not happened must not stand before its error.
    if steps[3].step.stage == FaultStage::Error && steps[2].time.is_none() {
        steps.swap(2, 3);
    }
    steps
}

/// Returns the five steps for a single record of the ledger, or an empty chain if there is none. The order is always
/// *Fault*, *Error*, *Failure*, *Detected*, *Recovered*.
///
/// *Masked* replaces *Recovered* if the fault was masked, and *False alarm* replaces *Detected* after a false alarm.
pub fn chain(lab: &Lab, fault: Option<&FaultRecord>) -> [ChainStep; 5] {
    let shown = fault.map(|record| ShownFault {
        label: labels::fault_label(lab, &record.what),
        english_label: language::in_english(|| labels::fault_label(lab, &record.what)),
        record: record.clone(),
        is_bystander: false,
        relevance: relevance::Relevance::default(),
        untimed: Vec::new(),
        doubtful: Vec::new(),
        bearings: Vec::new(),
        timing: times::Timing::default(),
    });
    timed_steps(lab, None, shown.as_ref()).map(|timed| timed.step)
}

fn timed_steps(lab: &Lab, scene: Option<&Scene>, fault: Option<&ShownFault>) -> [TimedStep; 5] {
    let mut row = strip_row(fault.map(|fault| episode::main_episode(fault, scene)).as_ref());
    let may_do_harm = |(scene, it): (&Scene, &ShownFault)| {
        pending::is_harm_unknown(scene, &it.record)
            || it.relevance.may_delay
            || it.relevance.is_far_behind
            || it.timing.alone_at(FaultStage::Error).is_some()
            || it.record.present && scene.error.is_some()
    };
    if scene.zip(fault).is_some_and(may_do_harm) {
        row.exit.take_if(|exit| exit.stage == FaultStage::Masked);
    }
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
    let is_masked = cells[4].stage == FaultStage::Masked;
    cells.map(|cell| {
        let is_doubtful = cell.reached.is_none()
            && scene
                .zip(fault)
                .is_some_and(|(scene, it)| pending::is_disputed(scene, it, cell.stage));
        let (detail, brief, is_time) = fault
            .filter(|_| !is_doubtful)
            .map(|it| captions(lab, scene, it, cell))
            .unwrap_or_default();
        let note = fault.zip(cell.reached.as_ref()).map(|(fault, entry)| match cell.stage {
            FaultStage::Introduced => fault.label.clone(),
            _ => labels::note_with_names(lab, &entry.note),
        });
        let step = ChainStep {
            stage: cell.stage,
            title: stage_title(cell.stage),
            detail,
            note: note.unwrap_or_default(),
            reached: cell
                .reached
                .as_ref()
                .map(|it| (it.step, cell.shown_at.unwrap_or(it.step) + 1)),
        };
        let is_unclear = is_doubtful
            || cell.reached.is_none()
                && step.detail.is_empty()
                && !(is_masked && cell.stage == FaultStage::Error)
                && scene
                    .zip(fault)
                    .is_some_and(|(scene, it)| pending::is_unclear(scene, it, cell.stage));
        let is_qualified = match (cell.stage, &cell.reached) {
            (FaultStage::Failure | FaultStage::Detected | FaultStage::Recovered, Some(_)) => {
                !is_time
            }
            (FaultStage::Recovered, None) => fault.is_some_and(|it| {
                it.record.has(FaultStage::Failure) && !it.relevance.is_harm_visible
            }),
            _ => false,
        };
        TimedStep {
            is_qualified: is_qualified && !brief.is_empty(),
            step,
            brief,
            time: cell.reached.as_ref().map(|entry| entry.time),
            is_unclear,
        }
    })
}

fn stage_title(stage: FaultStage) -> &'static str {
    match stage {
        FaultStage::Introduced | FaultStage::Activated | FaultStage::Latent => tr!("Fault"),
        FaultStage::Error => tr!("Error"),
        FaultStage::Failure => tr!("Failure"),
        FaultStage::Detected => tr!("Detected"),
        FaultStage::FalseAlarm => tr!("False alarm"),
        FaultStage::Recovered => tr!("Recovered"),
        FaultStage::Masked => tr!("Masked"),
    }
}

/// Summarizes the service that users receive: "0 of 2 clients served". Prefer
/// [`ServedCount`](crate::headline::ServedCount), which also counts the users who are waiting.
pub fn service_status(service: &Service) -> String {
    match service.total {
        0 if service.failed => tr!("Not served").into(),
        0 => tr!("No requests").into(),
        1 if language::current().is_none() => {
            format!("{} of 1 {} served", 1 - service.failing, user_noun(service).plural)
        }
        total => user_noun(service).count(SERVED, [total - service.failing, 0, total]),
    }
}
