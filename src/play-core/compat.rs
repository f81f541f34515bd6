//! Released forms of the chain, the count and the headline, which the page no longer uses.

use faultline_kit::{Lab, Run};
use faultline_sim::faults::{FaultRecord, FaultStage, HistoryEntry};
use faultline_sim::{Audience, InputError, Scene, Service, Span, StepIndex, language, tr};

use crate::RunEdit;
use crate::Session;
use crate::analysis::compare::{Comparison, Reversal};
use crate::explain::chain::stage_title;
use crate::explain::headline::{CheckedHeadline, CountText, user_noun};
use crate::explain::labels::{fault_label, note_with_names};
use crate::explain::press::Presses;
use crate::explain::strip::strip_row;
use crate::explain::words::format_span;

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

/// Returns the five steps for a single record of the ledger, or an empty chain if there is none. The order is always
/// *Fault*, *Error*, *Failure*, *Detected*, *Recovered*.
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

    cells.map(|cell| {
        let texts = fault.zip(cell.reached.as_ref()).map(|(fault, entry)| {
            let note = note_with_names(lab, &entry.note);
            match cell.gap {
                None => (fault_label(lab, &fault.what), fault_label(lab, &fault.what)),
                _ if cell.stage == FaultStage::Error => (note.clone(), note),
                Some(Span::ZERO) => (tr!("at once").into(), note),
                Some(gap) => (tr!("after {delay}", delay = format_span(gap)), note),
            }
        });

        let (detail, note) = texts.unwrap_or_default();
        let reached =
            cell.reached.as_ref().map(|it| (it.step, cell.shown_at.unwrap_or(it.step) + 1));
        ChainStep { stage: cell.stage, title: stage_title(cell.stage), detail, note, reached }
    })
}

/// Summarizes the service that users receive: "0 of 2 clients served".
pub fn service_status(service: &Service) -> String {
    let served = service.total.saturating_sub(service.failing);
    match service.total {
        0 if service.failed => tr!("Not served").into(),
        0 => tr!("No requests").into(),
        total if language::current().is_some() => tr!("{served} of {total} served"),
        total => format!("{served} of {total} {} served", user_noun(service).plural),
    }
}

/// A record of the ledger, with its label.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct ShownFault {
    /// The fault's name: "n4 crashed".
    pub label: String,
    /// The ledger's record.
    pub record: FaultRecord,
    /// Always `false`.
    pub is_bystander: bool,
}

impl ShownFault {
    /// Returns whether the ledger attributes an ongoing failure to the fault.
    pub fn is_blamed_now(&self) -> bool {
        self.record.harms() && self.record.has(FaultStage::Failure)
    }

    /// Returns `true`: every entry has the ledger's time.
    pub fn is_timed(&self, _: &HistoryEntry) -> bool {
        true
    }
}

/// Lists the ledger's records. It replays nothing.
#[derive(Default)]
#[non_exhaustive]
pub struct BlameReview;

impl BlameReview {
    /// Returns the faults of a scene.
    pub fn faults(&mut self, session: &Session, scene: &Scene, _: &Presses) -> Vec<ShownFault> {
        let shown = |it: &FaultRecord| ShownFault {
            label: fault_label(session.lab(), &it.what),
            record: it.clone(),
            is_bystander: false,
        };
        scene.faults.iter().map(shown).collect()
    }
}

impl CheckedHeadline {
    /// The same as [`of`](CheckedHeadline::of).
    pub fn reviewed(session: &Session, scene: &Scene, _: &mut BlameReview) -> CheckedHeadline {
        CheckedHeadline::of(session.lab(), session.run(), scene)
    }

    /// The same as [`candidates`](CheckedHeadline::candidates).
    pub fn candidates_with(
        lab: &Lab,
        run: &dyn Run,
        scene: &Scene,
        _: &[ShownFault],
    ) -> Vec<CheckedHeadline> {
        CheckedHeadline::candidates(lab, run, scene)
    }
}

/// Returns the text of [`CheckedHeadline::other_faults`].
pub(crate) fn other_faults(lab: &Lab, scene: &Scene) -> String {
    let present = scene.faults.iter().filter(|it| it.present && scene.faults.len() > 1);
    present.map(|it| fault_label(lab, &it.what)).collect::<Vec<_>>().join("; ")
}

/// Some numbers of [`Run::user_count`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ServedCount {
    /// Number of users that are served.
    pub served: u32,
    /// Number of users that are waiting for an answer, and are neither served nor failing.
    pub waiting: u32,
    /// Number of users in all.
    pub total: u32,
    /// The count in words: "Latest requests: 63 served, 1 failed".
    pub text: String,
    /// Whether the count covers the requests that ended in the last second, rather than users.
    pub covers_last_second: bool,
    /// Always `false`.
    pub predates_fault: bool,
    /// Always `None`.
    pub period: Option<&'static str>,
    /// The time since the last successful request, if `text` shows it.
    pub silence: Option<Span>,
}

impl ServedCount {
    /// Counts the users of a run in its current scene.
    pub fn new(run: &dyn Run, scene: &Scene) -> ServedCount {
        let count = run.user_count();
        ServedCount {
            served: count.served,
            waiting: count.waiting,
            total: count.total(),
            text: CountText::new(&count, &scene.service)
                .map(|it| it.to_string())
                .unwrap_or_default(),
            covers_last_second: run
                .requests()
                .is_some_and(|log| matches!(log.audience(), Audience::Crowd(_))),
            predates_fault: false,
            period: None,
            silence: count.silence,
        }
    }
}

fn in_script_syntax(Reversal { what, kept, refused }: Reversal<RunEdit>) -> Reversal {
    Reversal { what: what.to_string(), kept, refused }
}

impl Comparison {
    /// Undoes the learner's last action in all runs, and returns it in script syntax.
    pub fn undo(&mut self) -> Option<String> {
        Some(self.undo_in_all()?.to_string())
    }

    /// Restores the last undone action in all runs, and returns it in script syntax.
    pub fn redo(&mut self) -> Option<String> {
        Some(self.redo_in_all()?.to_string())
    }

    /// Like [`undo_edit`](Self::undo_edit), with the change in script syntax.
    pub fn undo_last(&mut self) -> Result<Reversal, InputError> {
        self.undo_edit().map(in_script_syntax)
    }

    /// Like [`redo_edit`](Self::redo_edit), with the change in script syntax.
    pub fn redo_last(&mut self) -> Result<Reversal, InputError> {
        self.redo_edit().map(in_script_syntax)
    }
}
