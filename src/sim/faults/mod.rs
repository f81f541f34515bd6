//! The fault ledger, which tracks every fault from its introduction to the recovery.
//!
//! ```text
//! introduced → activated → error → failure → detected → recovered
//!      └ latent     └ masked
//! ```
//!
//! The ledger is the single source for everything that shows these stages: scripts, marks, the diagram, the narration,
//! comparisons and exports. It also keeps the [`Observations`] that the timeline plots. The terms are those of Avizienis, Laprie, Randell and Landwehr (2004): a
//! *fault* is the cause, an *error* is incorrect internal state, and a *failure* is harm to a client.
//!
//! | stage | when it is reached |
//! |---|---|
//! | introduced | the cause is present: a crash, a cut, a harmful setting or operator's command, a flaw in the code |
//! | activated | it has its first effect: a message is lost at the cut, a damaged record is read |
//! | error | the lab's [`Spec`](super::spec::Spec) finds incorrect state, an invariant is violated, or answers are degraded |
//! | failure | the [request log](super::requests) shows a harmed client |
//! | detected | a node other than a client finds it by a check, a vote, a checksum or a timeout, or sheds load |
//! | recovered | the failure (or the error, if there was no failure) has ended, and the clients have confirmed it |
//! | latent | a [settling time](super::spec::Spec::settle) has passed without an effect |
//! | masked | it had an effect or was detected, but a settling time later nothing had gone wrong |
//! | false alarm | a node suspects another node that is able to answer |
//!
//! * **An error can outlast its failure.** If clients are served again while two servers still believe that they lead,
//!   the fault is *recovered*. The stage's note describes the remaining error and any lasting damage.
//! * **A pause in a failure is not a recovery.** Every request sent during the error or failure must have ended. If the
//!   fault is gone, so must every request sent while it was present. Every client must also have been served again.
//!   Without that evidence, or while an intermittent fault is present, the system must stay free of errors and failures
//!   for a settling time, or for [`HOLD_MAX`] if that is shorter. The recovery is then dated to the start of this quiet
//!   period.
//! * **It is correct to suspect any node that cannot answer in time**, even if it has not crashed. It may be paused,
//!   cut off, slow, waiting for a slow disk, [overloaded](super::Protocol::overloaded), or affected by a lab-specific
//!   fault. A suspicion caused by random message loss or delay is a false alarm.
//! * **A node that [sheds load](super::Cx::report_overload)** detects the fault that is doing harm at that time.
//! * **A fault is blamed only on evidence.** The world follows each request, and notes the faults that lose, hold,
//!   delay or spoil a part of it. A fault is blamed if such a request is harmed, unless the system has shown that it
//!   serves such requests anyway, or the request also met a fault that is already blamed. A fault is blamed, too, if
//!   the error or failure begins or spreads in the step that injects it.
//! * **A later fault joins an ongoing failure** only on such evidence, or if more users fail, damage is done, or
//!   requests begin to fail without an obstacle, and no blamed fault accounts for it. It also joins if it first takes
//!   effect at a node that a blamed fault has hit, or causes a false alarm in a lab without requests. While a crash
//!   or a cut keeps every user from being served, only another crash or pause joins on the evidence of requests.
//! * **A failure that outlasts all blamed faults by a settling time** is also blamed on the crashes and cuts that began
//!   during it and are still present. They then no longer count as masked.
//! * **Every failure and every violation has a cause.** Without direct evidence, the ledger blames the faults that have
//!   had a significant effect, including those that ended while the harmed request was open. If there are none, it
//!   blames the first of these that exists: the newest setting, manually fired timer or
//!   [harmful command](super::Protocol::can_harm); the lab's known [weakness](super::Spec::weakness); a fault that was
//!   active in the last 30 seconds; a minor fault, such as a client's crash or a delay below 20 ms; and finally
//!   [`SETUP`]. It never suspects a cut that no message has reached, or a delay of at most 1 ms. Settings that cannot
//!   work are a fault from the start. An error that no fault explains, such as a briefly full pool, gets no record.
//! * **While a [backlog](super::RequestLog::set_backlog) grows**, no fault counts as recovered or masked.
//! * **Wrong answers that the design allows**, such as stale reads with small quorums, have a separate record. They are
//!   not blamed on injected faults, and do not delay the recovery of those faults.
//! * **During start-up** only a violated invariant counts. Start-up lasts until the system first works, but no longer
//!   than one settling time.

mod assess;
mod blame;
mod error;
mod evidence;
mod inputs;
mod interventions;
mod note;
mod observations;
mod obstruction;
mod pending;
mod periods;
mod record;
mod stage;

pub use assess::{Findings, HOLD_MAX};
pub use error::SystemError;
pub(crate) use evidence::{FOREVER, FaultKind, SIGNIFICANT_DELAY};
pub(crate) use inputs::FaultInputs;
pub use note::ServiceNote;
pub use observations::{Harm, Observations};
pub use obstruction::Obstruction;
pub use periods::{PERIODS_MAX, Period, Periods};
pub use record::{FaultRecord, HistoryEntry};
pub use stage::{FaultStage, StageChange};

use std::cell::OnceCell;
use std::rc::Rc;

use serde::Serialize;

use crate::Phrase;
use crate::{Input, msg, phrase};

use super::id::{FaultId, NodeId, StepIndex};
use super::spec::Service;
use super::time::{Span, Time};

/// Name of the fault that is blamed for an error or failure that no input explains.
pub const SETUP: &str = msg!("a weakness of the setup");

/// A false alarm: one node suspected another that was able to answer.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Alarm {
    /// The node that raised the suspicion.
    pub by: NodeId,
    /// The suspected node.
    pub of: NodeId,
    /// Time of the suspicion.
    pub time: Time,
    /// The step that raised the suspicion.
    pub step: StepIndex,
    /// The cause: the fault that silenced the suspect, or the settings that made the suspicion premature.
    pub fault: Option<FaultId>,
}

/// Maximum number of fault records kept. The same limit applies to false alarms. The oldest fault that has ended and
/// does no harm is evicted first.
pub(crate) const RECORDS_MAX: usize = 256;

/// Maximum number of entries in one fault's history. When the limit is exceeded, an entry is evicted: the oldest entry
/// whose stage occurs again later in the history.
pub const HISTORY_MAX: usize = 64;

/// All faults of a run, together with the current state of the system and its service.
#[derive(Clone, Debug, Default)]
pub struct Ledger {
    faults: Rc<Vec<Rc<FaultRecord>>>,
    pub(crate) inputs: FaultInputs,
    /// The evidence for and against each fault, at the same index as its record.
    evidence: Rc<Vec<evidence::Evidence>>,
    /// When a request was last harmed without an obstacle that accounts for it.
    unexplained_harm_at: Option<Time>,
    /// The latest rejection of work while no fault was doing harm.
    unclaimed_overload: Option<(NodeId, Time)>,
    /// The greatest number of users that the ongoing failure has affected at once.
    failing_peak: u32,
    alarms: Rc<Vec<Alarm>>,
    interventions: Rc<Vec<interventions::Intervention>>,
    /// The current value of each parameter, if the run has declared them.
    settings: Rc<Vec<(&'static str, u64)>>,
    introduced_count: u32,
    /// The fault that represents the initial setup, once it has been blamed.
    setup_fault_id: Option<FaultId>,
    /// The name of the setup's fault, such as `random message loss`, if the setup is known to cause errors without any
    /// input.
    setup_weakness: Option<&'static str>,
    /// Time of the latest input.
    last_input_at: Time,
    /// The fault record for wrong answers that the design itself allows, and the time of the latest such answer. `None`
    /// until the first such answer.
    design_flaw: Option<(FaultId, Time)>,
    /// Faults that may do harm again after a pause, or that have already done so once. Each fault is paired with the
    /// minimum time that must pass without errors before the fault counts as recovered.
    intermittent_faults: Vec<(FaultId, Span)>,
    /// The internal error after the last step, if any.
    error: Option<Rc<SystemError>>,
    /// When `error` got its present description, unless that description has already been recorded as lasting.
    error_since: Option<RunPoint>,
    /// Whether clients are being harmed by anything other than the design flaw.
    is_failing: bool,
    /// Start and end of the latest period in which `is_failing` was true.
    last_failing_period: (Time, Time),
    /// Whether a repair in progress may interrupt the service again (see
    /// [`Spec::is_repairing`](crate::Spec::is_repairing)), or a growing backlog may.
    is_repairing: bool,
    /// The latest time at which a backlog was growing.
    backlog_grew_at: Time,
    /// The latest time at which there was an error or a failure.
    last_unhealthy_at: Time,
    /// The service after the last step, or `None` before the first step.
    service: Option<Service>,
    /// The periods in which the verdict on the service was a failure.
    failed_periods: Periods<()>,
    pub(crate) observations: Observations,
    /// The time of the latest assessment.
    observed_at: Time,
    /// When a fault that is blamed for a failure last ended, until the faults that it hid have been reconsidered.
    unmasked_at: Option<Time>,
    /// Whether the system has ever worked.
    has_worked: bool,
    /// The settling time as of the last step.
    pub(super) settle: Span,
    /// Number of faults that may still change their stage. While this count is zero, most of the assessment is skipped.
    open_fault_count: usize,
    /// Sorted indices of all faults that are not [dormant](FaultRecord::is_dormant). This list keeps steps fast even
    /// when the ledger holds hundreds of finished faults.
    non_dormant_indices: Vec<usize>,
    /// The values of `is_failing` and `settle` when the ongoing error or failure was last attributed to faults. While
    /// they stay the same, the attribution is skipped. Any change to a fault record resets this to `None`.
    last_attribution: Option<(bool, Span)>,
    /// Whether `non_dormant_indices` and `open_fault_count` were recomputed after the last change of a record.
    is_open_count_current: bool,
    /// A summary of the non-dormant faults. The summary is cleared whenever those faults or their quiet periods change.
    pending_faults: OnceCell<Rc<pending::PendingFaults>>,
    /// Stage changes of the current step.
    step_changes: Vec<StageChange>,
    /// Stage changes since the last step, which the next step will report.
    pending_changes: Vec<StageChange>,
}

/// A point in a run: the time, the step, and the node involved.
#[derive(Clone, Copy, Debug)]
pub(super) struct RunPoint {
    pub time: Time,
    pub step: StepIndex,
    pub node: Option<NodeId>,
}

/// The start of a run.
const RUN_START: RunPoint = RunPoint { time: Time::ZERO, step: 0, node: None };

impl Ledger {
    /// Returns the recorded faults, in the order in which they were recorded.
    pub fn faults(&self) -> impl Iterator<Item = &FaultRecord> {
        self.faults.iter().map(Rc::as_ref)
    }

    /// Returns the records without copying their histories, because a walk takes a scene at every moment.
    pub(crate) fn shared_faults(&self) -> Vec<Rc<FaultRecord>> {
        self.faults.to_vec()
    }

    /// Returns whether a fault that came after the present crash or pause of a node has a failure.
    pub fn has_failing_fault_since_stop(&self, node: NodeId) -> bool {
        let stop = self.faults_from(|it| it.stops(node)).find(|it| it.present).map(|it| it.id);
        let since = self.faults().skip_while(|it| Some(it.id) != stop);
        since.skip(1).any(|it| it.has(FaultStage::Failure))
    }

    /// Returns the false alarms, oldest first.
    pub fn alarms(&self) -> impl DoubleEndedIterator<Item = &Alarm> {
        self.alarms.iter()
    }

    /// Returns the stage changes of the last step.
    pub fn fresh(&self) -> &[StageChange] {
        &self.step_changes
    }

    /// Returns whether the system has been healthy at any time after its start.
    pub(crate) fn has_worked(&self) -> bool {
        self.has_worked
    }

    /// Returns the current internal error, if any.
    pub fn error(&self) -> Option<&SystemError> {
        self.error.as_deref()
    }

    /// Returns how users are being served, or `None` before the first step.
    pub fn service(&self) -> Option<&Service> {
        self.service.as_ref()
    }

    /// Returns the intervals in which the service counted as failing, oldest first.
    pub fn failures(&self) -> &[(Time, Time)] {
        self.failed_periods.spans()
    }

    #[inline]
    pub(super) fn begin_step(&mut self) {
        self.step_changes.clear();
        if !self.pending_changes.is_empty() {
            std::mem::swap(&mut self.step_changes, &mut self.pending_changes);
        }
    }

    pub(super) fn next_fault_id(&self) -> FaultId {
        FaultId(self.introduced_count + 1)
    }

    pub(super) fn introduce_fault(&mut self, description: String, at: RunPoint) -> FaultId {
        let id = self.next_fault_id();
        self.introduced_count += 1;
        if self.faults.len() == RECORDS_MAX {
            let evicted_index =
                self.faults.iter().position(|fault| !fault.present && !fault.harms());
            let evicted_index = evicted_index.unwrap_or(0);
            let forgotten = Rc::make_mut(&mut self.faults).remove(evicted_index).id;
            Rc::make_mut(&mut self.evidence).remove(evicted_index);
            Rc::make_mut(&mut self.inputs.0).remove(&forgotten);
            self.intermittent_faults.retain(|(id, _)| *id != forgotten);
            self.non_dormant_indices.retain(|index| *index != evicted_index);

            for index in self.non_dormant_indices.iter_mut().filter(|index| **index > evicted_index)
            {
                *index -= 1;
            }
        }

        let known = at.step;
        let record = FaultRecord {
            id,
            what: description,
            flaw: None,
            present: true,
            ended: None,
            history: Vec::new(),
            known,
        };

        Rc::make_mut(&mut self.faults).push(Rc::new(record));
        Rc::make_mut(&mut self.evidence).push(evidence::Evidence::default());
        let last = self.faults.len() - 1;
        self.enter_stage(last, FaultStage::Introduced, at, &Phrase::default);
        id
    }

    pub(super) fn record_input(&mut self, time: Time) {
        self.last_input_at = time;
    }

    pub(super) fn set_weakness(&mut self, weakness: &'static str) {
        self.setup_weakness = Some(weakness);
    }

    /// Requires a quiet period before the fault counts as recovered. The requirement is removed when the fault ends.
    pub(super) fn mark_intermittent(&mut self, id: FaultId) {
        self.require_quiet_period(id, Span::ZERO);
    }

    /// Like `mark_intermittent`, with a quiet period of at least `least`.
    pub(super) fn require_quiet_period(&mut self, id: FaultId, least: Span) {
        if self.min_quiet_period(id).is_none() {
            self.intermittent_faults.push((id, least));
            self.pending_faults.take();
        }
    }

    fn min_quiet_period(&self, id: FaultId) -> Option<Span> {
        self.intermittent_faults.iter().find(|(other, _)| *other == id).map(|(_, least)| *least)
    }

    /// Returns the newest fault with an ongoing error or failure.
    pub(super) fn newest_harmful_fault(&self) -> Option<FaultId> {
        self.newest_fault_where(FaultRecord::harms).map(|index| self.faults[index].id)
    }

    /// Returns the fault that best explains why a node has crashed itself.
    pub(super) fn cause_of_side_effect(&mut self, at: RunPoint) -> FaultId {
        let settle = self.settle;
        let is_active = |fault: &FaultRecord| fault.is_active(at.time, settle);
        let index = self
            .newest_fault_where(FaultRecord::harms)
            .or_else(|| self.newest_fault_after_interventions(is_active, at))
            .unwrap_or_else(|| self.fallback_cause(settle, at));
        self.faults[index].id
    }

    pub(super) fn is_activated(&self, id: FaultId) -> bool {
        self.index_of(id).is_some_and(|index| self.faults[index].has(FaultStage::Activated))
    }

    /// Records that the initial settings cannot work, for the reason given in `description`.
    pub(super) fn record_config_warning(&mut self, warning: Phrase) {
        let id =
            self.introduce_fault(crate::language::in_english(|| warning.to_string()), RUN_START);
        self.record_mut(self.faults.len() - 1).flaw = Some(warning);
        self.mark_intermittent(id);
        self.setup_fault_id = Some(id);
    }

    /// Records that the fault has had an effect, which `note` describes. Only the first call counts.
    pub(super) fn record_activation(
        &mut self,
        id: FaultId,
        at: RunPoint,
        note: &dyn Fn() -> Phrase,
    ) {
        let Some(index) = self.index_of(id) else { return };
        if !self.faults[index].has(FaultStage::Activated) {
            self.enter_stage(index, FaultStage::Activated, at, note);
        }
    }

    /// Records that the fault is gone: the link was healed, the node was restarted, or a one-off effect is over.
    pub(super) fn end_fault(&mut self, id: FaultId, at: RunPoint) {
        let Some(index) = self.index_of(id) else { return };
        if self.faults[index].present {
            self.intermittent_faults.retain(|(other, _)| *other != id);
            let fault = self.record_mut(index);
            fault.present = false;
            fault.ended = Some(at.time);
            if self.has_failed(index) {
                self.unmasked_at = Some(at.time);
            }
        }
    }

    /// Records a detection: a node correctly suspects another, or rejects a message. `id` is the responsible fault, if
    /// known.
    pub(super) fn record_detection(
        &mut self,
        id: Option<FaultId>,
        by: NodeId,
        at: RunPoint,
        note: &dyn Fn() -> Phrase,
    ) {
        let mut known = id.and_then(|id| self.index_of(id));
        if known.is_some_and(|index| self.is_imperceptible(index)) {
            // The node has noticed something else.
            let Some(harmful) = self.harmful_fault_noticed_by(by) else { return };
            known = Some(harmful);
        }

        let index = known
            .or_else(|| self.harmful_fault_noticed_by(by))
            .or_else(|| {
                self.newest_fault_after_interventions(
                    |fault| fault.is_active(at.time, self.settle),
                    at,
                )
            })
            .or_else(|| self.contained_network_fault(at.time))
            .unwrap_or_else(|| self.fallback_cause(self.settle, at));

        // Record at most one detection per episode. If the fault has been detected before and does no harm now, record
        // none.
        let fault = &self.faults[index];
        let over = fault.has(FaultStage::Detected) && !fault.harms();
        if !over && !fault.has_reached_since_recovery(FaultStage::Detected) {
            self.enter_stage(index, FaultStage::Detected, RunPoint { node: Some(by), ..at }, note);
        }
    }

    /// Records that an overloaded node sheds load, which counts as detecting the fault that is doing harm now. A
    /// briefly full queue that harms no client is ignored.
    pub(super) fn detect_overload(&mut self, by: NodeId, at: RunPoint) {
        let noticed = self.harmful_fault_noticed_by(by);
        self.unclaimed_overload = noticed.is_none().then_some((by, at.time));

        // A link that works again, or that only carries answers to a client, fills no queue.
        let is_revealed = |fault: &FaultRecord| {
            let is_unrelated = match self.input(fault.id) {
                Some(Input::Cut(_, to)) if *to == NodeId::new('c', 1) => true,
                Some(Input::Cut(..) | Input::Partition(_)) => !fault.present,
                _ => false,
            };
            !is_unrelated && !fault.has_reached_since_recovery(FaultStage::Detected)
        };

        if let Some(index) = noticed.filter(|&it| is_revealed(&self.faults[it])) {
            self.enter_stage(
                index,
                FaultStage::Detected,
                RunPoint { node: Some(by), ..at },
                &|| phrase!("{by} is overloaded and rejects work"),
            );
        }
    }

    /// Returns the fault behind a symptom that names none: the harmful fault that this node has already detected, or
    /// else the newest harmful fault.
    fn harmful_fault_noticed_by(&self, node: NodeId) -> Option<usize> {
        let is_known = |fault: &FaultRecord| {
            // A flushed cache lives on only in its symptoms, whichever node notices them.
            let is_one_off = matches!(self.input(fault.id), Some(Input::Fault(..)))
                && fault.ended == Some(fault.introduced().time);
            fault.harms()
                && fault.has_reached_since_recovery(FaultStage::Detected)
                && (is_one_off
                    || fault.reached(FaultStage::Detected).is_some_and(|it| it.by == Some(node)))
        };

        self.newest_fault_where(is_known).or_else(|| self.newest_fault_where(FaultRecord::harms))
    }

    pub(super) fn record_false_alarm(&mut self, mut alarm: Alarm, at: RunPoint) {
        let known = alarm.fault.and_then(|id| self.index_of(id));
        let known = known.filter(|index| !self.evidence[*index].is_negligible());
        let has_just_ended =
            |fault: &FaultRecord| !fault.present && fault.is_active(at.time, self.settle);
        let index = known
            .or_else(|| self.newest_fault_after_interventions(has_just_ended, at))
            .unwrap_or_else(|| self.fallback_cause(self.settle, at));

        alarm.fault = Some(self.faults[index].id);
        let at = RunPoint { node: Some(alarm.by), ..at };
        self.enter_stage(index, FaultStage::FalseAlarm, at, &|| {
            phrase!(
                "{node} suspects {suspect}, which could answer",
                node = alarm.by,
                suspect = alarm.of
            )
        });

        let alarms = Rc::make_mut(&mut self.alarms);
        if alarms.len() == RECORDS_MAX {
            alarms.remove(0);
        }
        alarms.push(alarm);
    }

    /// Returns a fault's record for modification, and marks the fault as non-dormant. The record is copied on write, so
    /// snapshots are not affected.
    fn record_mut(&mut self, index: usize) -> &mut FaultRecord {
        self.last_attribution = None;
        self.is_open_count_current = false;
        self.pending_faults.take();
        if let Err(before) = self.non_dormant_indices.binary_search(&index) {
            self.non_dormant_indices.insert(before, index);
        }
        Rc::make_mut(&mut Rc::make_mut(&mut self.faults)[index])
    }

    /// Returns whether the record at this index is the design flaw, which is never blamed for other errors or failures.
    fn is_design_flaw(&self, index: usize) -> bool {
        self.design_flaw.is_some_and(|(id, _)| self.faults[index].id == id)
    }

    /// Returns the index of the newest fault that satisfies a condition.
    fn newest_fault_where(&self, condition: impl Fn(&FaultRecord) -> bool) -> Option<usize> {
        (0..self.faults.len()).rfind(|&it| !self.is_design_flaw(it) && condition(&self.faults[it]))
    }

    fn index_of(&self, id: FaultId) -> Option<usize> {
        self.faults.iter().rposition(|fault| fault.id == id)
    }

    fn enter_stage(
        &mut self,
        index: usize,
        stage: FaultStage,
        at: RunPoint,
        note: &dyn Fn() -> Phrase,
    ) {
        let RunPoint { time, step, node: by } = at;
        let note = note();

        self.open_fault_count = self.open_fault_count.max(1);
        let fault = Some(self.faults[index].id);
        self.step_changes.push(StageChange { fault, stage, by, note: note.clone(), service: None });
        match stage {
            FaultStage::Detected => {
                self.observations.detections.add_instant(time, step, note.clone())
            }
            FaultStage::FalseAlarm => {
                self.observations.false_alarms.add_instant(time, step, note.clone())
            }
            _ => {}
        }

        let fault = self.record_mut(index);
        if fault.history.len() == HISTORY_MAX {
            fault.evict_history_entry();
        }
        fault.history.push(HistoryEntry { stage, time, step, by, note });
    }

    /// Enters a stage whose note is about the service.
    fn enter_service_stage(
        &mut self,
        index: usize,
        stage: FaultStage,
        at: RunPoint,
        note: ServiceNote,
    ) {
        self.enter_stage(index, stage, at, &|| note.phrase());
        self.step_changes.last_mut().expect("a stage was entered").service = Some(Box::new(note));
    }
}
