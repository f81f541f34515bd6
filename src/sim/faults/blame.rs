//! Decides which faults are responsible for an error or a failure.

use std::rc::Rc;

use crate::time::{Span, Time};

use super::{
    FaultRecord, FaultStage, HOLD_MAX, Intervention, Ledger, RUN_START, RunPoint, SETUP,
    StageChange,
};

/// For this long after a fault ends, a new error or failure is blamed on that fault rather than on the initial setup,
/// which has worked so far.
const BLAME_WINDOW: Span = Span::from_secs(30);

impl Ledger {
    /// Revokes recent recoveries when an error or failure returns, unless a newer fault or input explains its return.
    pub(super) fn revoke_recent_recoveries(&mut self, at: RunPoint) {
        let settle = self.settle;
        let since = Time(at.time.0.saturating_sub(settle.0));
        for index in 0..self.faults.len() {
            let Some(recovered) = self.faults[index].recovery_index_after(since) else { continue };
            if self.is_design_flaw(index) {
                continue;
            }
            let FaultRecord { history, present, .. } = &*self.faults[index];
            let time = history[recovered].time;
            let mut episode = history[..recovered]
                .iter()
                .rev()
                .take_while(|it| it.stage != FaultStage::Recovered);
            // If clients are not being harmed, an error alone does not revoke the recovery of a fault that has ended,
            // or of a fault that had caused a failure.
            if !self.is_failing && (!present || episode.any(|it| it.stage == FaultStage::Failure)) {
                continue;
            }
            let newer = |other: &FaultRecord| {
                other.introduced().time >= time && other.may_be_cause(at.time, settle)
            };
            if self.last_input_at <= time && self.newest_fault_where(newer).is_none() {
                self.mark_intermittent(self.faults[index].id);
                self.record_mut(index).revoke_recovery(recovered);
                // The log has already shown the recovery, so report the relapse too.
                let (stage, note) = match &self.service {
                    Some(service) if self.is_failing => (FaultStage::Failure, service.to_string()),
                    Some(_) | None => {
                        (FaultStage::Error, self.error().unwrap_or_default().to_string())
                    }
                };
                let fault = Some(self.faults[index].id);
                self.step_changes.push(StageChange { fault, stage, by: at.node, note });
                // The fault is waiting for its recovery again.
                self.open_fault_count = self.open_fault_count.max(1);
            }
        }
    }

    /// Returns the active faults that are not yet masked or recovered. They share the blame for the ongoing error or
    /// failure.
    pub(super) fn contributing_faults(&self, at: RunPoint) -> Vec<usize> {
        let joins = |index: &usize| {
            let fault = &self.faults[*index];
            fault.is_active(at.time, self.settle)
                && !fault.is_tolerated()
                && !self.is_design_flaw(*index)
        };
        self.non_dormant_indices.iter().copied().filter(joins).collect()
    }

    /// Returns the faults responsible for an error or failure that begins now.
    ///
    /// If no fault explains an error, nothing is blamed unless `is_severe` is true. `sent_at` is the time at which the
    /// harmed request was sent. Any fault that has been active since then may be the cause.
    pub(super) fn responsible_faults(
        &mut self,
        is_severe: bool,
        sent_at: Time,
        at: RunPoint,
    ) -> Vec<usize> {
        let settle = self.settle;
        if !self.has_worked
            && self.faults().all(|fault| fault.introduced().time.since(RUN_START.time) >= settle)
        {
            // The system has never worked, so faults that were injected later cannot be the cause.
            return vec![self.setup_fault(at)];
        }
        if let Some(index) = self.fault_behind_recent_alarm(settle, at) {
            return vec![index];
        }
        let fresh = self.contributing_faults(at);
        if !fresh.is_empty() {
            return fresh;
        }
        // Faults that the system has tolerated so far are blamed only if there is no other candidate.
        let tolerated = |index: &usize| {
            let fault = &self.faults[*index];
            // Do not blame a mere error on a fault that has ended and recovered, because transient errors such as a
            // full pool also occur without a fault.
            let recovered = fault.reached(FaultStage::Recovered).map(|it| it.time);
            let is_over = !is_severe && fault.ended.is_some_and(|ended| Some(ended) <= recovered);
            fault.is_active(sent_at, settle) && !is_over && !self.is_design_flaw(*index)
        };
        let tolerated: Vec<usize> = (0..self.faults.len()).filter(tolerated).collect();
        let newest = tolerated.last().map(|index| self.faults[*index].introduced().step);
        let intervention = self.harmful_intervention(settle, at);
        if newest.is_some()
            && intervention
                .is_none_or(|intervention| Some(self.interventions[intervention].at.step) < newest)
        {
            // A fault that does harm again without any new input may keep recurring, so mark it as intermittent.
            let last = |index: usize| self.faults[index].history.last().map(|it| it.time);
            let returning: Vec<_> =
                tolerated.iter().filter(|it| last(**it) > Some(self.last_input_at)).collect();
            returning.into_iter().for_each(|index| self.mark_intermittent(self.faults[*index].id));
            return tolerated;
        }
        let idle = |fault: &FaultRecord| {
            !fault.has(FaultStage::Activated) && fault.may_be_cause(at.time, settle)
        };
        match self.newest_fault_where(idle) {
            Some(index) => {
                self.mark_activated(index, at);
                vec![index]
            }
            None if is_severe => vec![self.fallback_cause(settle, at)],
            None => Vec::new(),
        }
    }

    /// Returns the fault behind the latest false alarm, if that alarm explains the current error or failure.
    fn fault_behind_recent_alarm(&self, settle: Span, at: RunPoint) -> Option<usize> {
        let alarm = self.alarms.last().filter(|alarm| at.time.since(alarm.time) < settle)?;
        let newer = |fault: &FaultRecord| {
            fault.reached(FaultStage::Activated).is_some_and(|reached| reached.step > alarm.step)
        };
        if self.newest_fault_where(newer).is_some() {
            return None;
        }
        alarm.fault.and_then(|id| self.index_of(id))
    }

    /// Returns the index of the newest intervention (a changed setting, a command or a manually fired timer) that could
    /// be harmful now and is not yet recorded as a fault.
    fn harmful_intervention(&self, settle: Span, at: RunPoint) -> Option<usize> {
        self.interventions.iter().rposition(|intervention| {
            let lasts =
                intervention.param.is_some() || at.time.since(intervention.at.time) <= settle;
            lasts && intervention.fault.is_none()
        })
    }

    /// Returns the newest fault that satisfies a condition. Returns `None` if an intervention that came after this
    /// fault could be harmful.
    pub(super) fn newest_fault_after_interventions(
        &self,
        condition: impl Fn(&FaultRecord) -> bool,
        at: RunPoint,
    ) -> Option<usize> {
        let intervention = self
            .harmful_intervention(self.settle, at)
            .map(|intervention| self.interventions[intervention].at.step);
        self.newest_fault_where(condition)
            .filter(|index| intervention < Some(self.faults[*index].introduced().step))
    }

    /// Creates the record of the design flaw. The record is backdated to the last change of a setting.
    pub(super) fn introduce_design_flaw(&mut self, description: String, at: RunPoint) -> usize {
        let changed = self.interventions.iter().rfind(|intervention| intervention.param.is_some());
        let index = self.introduce_backdated(
            description,
            changed.map_or(RUN_START, |intervention| intervention.at),
            at,
        );
        self.mark_activated(index, at);
        index
    }

    /// Returns the fault to blame for an error or failure that no active fault explains. Creates that fault's record if
    /// necessary.
    pub(super) fn fallback_cause(&mut self, settle: Span, at: RunPoint) -> usize {
        let is_recent = |fault: &FaultRecord| fault.is_active(at.time, BLAME_WINDOW);
        let is_sound = self.setup_fault_id.is_none() && self.setup_weakness.is_none();
        if let Some(index) =
            self.newest_fault_after_interventions(is_recent, at).filter(|_| is_sound)
        {
            return index;
        }
        let Some(intervention) = self.harmful_intervention(settle, at) else {
            return self.setup_fault(at);
        };
        let index = self.introduce_intervention(intervention, at);
        self.mark_activated(index, at);
        index
    }

    /// Returns the fault that represents the initial setup, creating its record if necessary.
    fn setup_fault(&mut self, at: RunPoint) -> usize {
        let known = self.setup_fault_id.and_then(|id| self.index_of(id));
        let name = self.setup_weakness.unwrap_or(SETUP);
        let index = known.unwrap_or_else(|| self.introduce_backdated(name.into(), RUN_START, at));
        self.setup_fault_id = Some(self.faults[index].id);
        self.mark_activated(index, at);
        index
    }

    fn introduce_intervention(&mut self, intervention: usize, at: RunPoint) -> usize {
        let Intervention { description, at: made, param, .. } =
            self.interventions[intervention].clone();
        let index = self.introduce_backdated(description, made, at);
        let id = self.faults[index].id;
        if param.is_none() {
            self.end_fault(id, made);
        }
        Rc::make_mut(&mut self.interventions)[intervention].fault = Some(id);
        index
    }

    /// Records a fault that has been present from `since` on, but has only now turned out to be harmful.
    fn introduce_backdated(&mut self, description: String, since: RunPoint, at: RunPoint) -> usize {
        self.introduce_fault(description, since);
        let index = self.faults.len() - 1;
        self.record_mut(index).known = at.step;
        let is_random = self.setup_weakness.is_some_and(|name| name == self.faults[index].what);
        self.require_quiet_period(
            self.faults[index].id,
            if is_random { HOLD_MAX } else { Span::ZERO },
        );
        index
    }

    fn mark_activated(&mut self, index: usize, at: RunPoint) {
        if !self.faults[index].has(FaultStage::Activated) {
            self.enter_stage(index, FaultStage::Activated, at, &|| {
                "it has its first effect".into()
            });
        }
    }
}
