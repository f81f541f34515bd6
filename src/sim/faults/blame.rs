//! Decides which faults are responsible for an error or a failure.

use crate::Phrase;
use crate::id::StepIndex;
use crate::phrase;
use crate::requests::RequestLog;
use crate::time::{Span, Time};

use super::evidence::{FaultKind, Harm, SIGNIFICANT_DELAY, Weight};
use super::{
    FaultRecord, FaultStage, HOLD_MAX, Ledger, RUN_START, RunPoint, SETUP, ServiceNote, StageChange,
};

/// For this long after a fault ends, a new error or failure is blamed on that fault rather than on the initial setup,
/// which has worked so far.
const BLAME_WINDOW: Span = Span::from_secs(30);

/// The findings of an assessment, compared with the previous one.
#[derive(Clone, Copy)]
pub(super) struct Signs {
    /// An error, a failure or a violation is new.
    pub begins: bool,
    /// There is a failure, or an invariant has just been violated.
    pub is_severe: bool,
    /// There is a new violation or new damage, or more users fail than the obstacles of their requests account for.
    pub is_worse: bool,
    /// The lab describes another error than before.
    pub has_new_error: bool,
    pub harm: Harm,
}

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
            if self.last_input_at <= time && self.newest_suspect(Weight::Minor, newer).is_none() {
                self.mark_intermittent(self.faults[index].id);
                self.record_mut(index).revoke_recovery(recovered);

                // The log has already shown the recovery, so report the relapse too.
                let (stage, note, service) = match &self.service {
                    Some(service) if self.is_failing && self.has_failed(index) => {
                        let note = ServiceNote::Failed { service: service.clone(), after: None };
                        (FaultStage::Failure, note.phrase(), Some(Box::new(note)))
                    }
                    Some(_) | None => (
                        FaultStage::Error,
                        self.error().map(super::SystemError::phrase).unwrap_or_default(),
                        None,
                    ),
                };

                let fault = Some(self.faults[index].id);
                self.step_changes.push(StageChange { fault, stage, by: at.node, note, service });

                // The fault is waiting for its recovery again.
                self.open_fault_count = self.open_fault_count.max(1);
            }
        }
    }

    /// Returns the newest fault that has at least this weight and satisfies a condition.
    pub(super) fn newest_suspect(
        &self,
        least: Weight,
        condition: impl Fn(&FaultRecord) -> bool,
    ) -> Option<usize> {
        (0..self.faults.len()).rfind(|&it| {
            condition(&self.faults[it]) && self.weight(it) >= least && !self.is_design_flaw(it)
        })
    }

    /// Returns whether the setup has no known way to go wrong by itself.
    pub(super) fn is_setup_sound(&self) -> bool {
        self.setup_fault_id.is_none() && self.setup_weakness.is_none()
    }

    fn open_faults_where(&self, condition: impl Fn(usize) -> bool) -> Vec<usize> {
        let indices = self.non_dormant_indices.iter().copied();
        indices.filter(|it| condition(*it) && !self.is_design_flaw(*it)).collect()
    }

    /// Returns the faults that obstructed a harmed request, and whose obstruction the system is not known to survive.
    fn proven_faults(&self, now: Time) -> Vec<usize> {
        self.open_faults_where(|it| {
            self.has_harmed_request(it, now) && !self.evidence[it].is_survivable()
        })
    }

    /// Returns the fault that the current step has injected. If `includes_detected` is true, also returns the faults
    /// that the step has detected. A change in the same step is their doing.
    pub(super) fn faults_acting_now(
        &self,
        includes_detected: bool,
        requests: &RequestLog,
    ) -> Vec<usize> {
        let acts = |change: &StageChange| {
            let index = self.index_of(change.fault?)?;
            // A short delay cannot harm a request at once, so that would be a coincidence.
            let is_short = matches!(self.evidence[index].kind, FaultKind::Delay(delay) if delay < SIGNIFICANT_DELAY);
            let acts = match change.stage {
                FaultStage::Introduced => !(is_short && requests.has_requests()),
                FaultStage::Detected => includes_detected && self.weight(index) == Weight::Major,
                _ => false,
            };
            (acts && !self.is_design_flaw(index)).then_some(index)
        };

        self.step_changes.iter().filter_map(acts).collect()
    }

    /// Returns the faults that prolong the trouble of the `blamed` faults in the current step. Such a fault either wakes
    /// up at a node that one of them has hit, as a bad configuration does at a restart, or causes a false alarm in a
    /// system whose users send no requests.
    pub(super) fn faults_prolonging(&self, blamed: &[usize], requests: &RequestLog) -> Vec<usize> {
        let prolongs = |change: &StageChange| {
            let index = self.index_of(change.fault?)?;
            let injection = self.faults[index].introduced();
            let prolongs = match change.stage {
                FaultStage::Activated => {
                    self.evidence[index].kind == FaultKind::Other
                        && self.faults[index].reached(FaultStage::Activated)?.step > injection.step
                        && injection.by.is_some()
                        && blamed.iter().any(|it| self.faults[*it].introduced().by == injection.by)
                }
                FaultStage::FalseAlarm => {
                    !requests.has_requests() && self.weight(index) == Weight::Major
                }
                _ => false,
            };

            (prolongs && !blamed.is_empty() && !self.is_design_flaw(index)).then_some(index)
        };

        self.step_changes.iter().filter_map(prolongs).collect()
    }

    /// Returns the crashes and cuts that the blamed faults hid, once the failure has outlasted those by a settling time.
    /// They no longer count as masked.
    pub(super) fn unmasked_faults(&mut self, now: Time) -> Vec<usize> {
        let settle = self.settle;
        let Some(repaired) = self.unmasked_at.take_if(|it| now.since(*it) >= settle) else {
            return Vec::new();
        };
        let has_cause = |it: &usize| self.faults[*it].present && self.has_failed(*it);
        if !self.is_failing || self.non_dormant_indices.iter().any(has_cause) {
            return Vec::new();
        }

        let hidden = self.open_faults_where(|it| {
            let evidence = &self.evidence[it];
            self.faults[it].present
                && (self.last_failing_period.0..=repaired)
                    .contains(&self.faults[it].introduced().time)
                && matches!(evidence.kind, FaultKind::Stop | FaultKind::Loss)
                && self.weight(it) == Weight::Major
                && !evidence.is_survivable()
        });
        for &index in &hidden {
            self.record_mut(index).history.retain(|it| it.stage != FaultStage::Masked);
        }
        hidden
    }

    /// Returns whether a fault has had a significant effect, and is not yet masked or recovered.
    fn is_fresh_suspect(&self, index: usize, now: Time) -> bool {
        let fault = &self.faults[index];
        fault.is_active(now, self.settle)
            && !fault.is_tolerated()
            && self.weight(index) == Weight::Major
    }

    fn last_injection(&self, faults: &[usize]) -> Option<StepIndex> {
        faults.iter().map(|index| self.faults[*index].introduced().step).max()
    }

    /// Returns the faults that best explain why things have got worse since the `blamed` faults were injected.
    pub(super) fn later_suspects(
        &self,
        blamed: &[usize],
        requests: &RequestLog,
        at: RunPoint,
    ) -> Vec<usize> {
        let acting = self.faults_acting_now(false, requests);
        if !acting.is_empty() {
            return acting;
        }
        let last = self.last_injection(blamed);
        let later = self.open_faults_where(|it| {
            Some(self.faults[it].introduced().step) > last && self.is_fresh_suspect(it, at.time)
        });
        self.narrow(later, at.time)
    }

    /// Returns the faults that share the blame for a failure that has already begun.
    pub(super) fn faults_joining_failure(
        &self,
        signs: Signs,
        requests: &RequestLog,
        at: RunPoint,
    ) -> Vec<usize> {
        let mut joining = self.proven_faults(at.time);
        joining.retain(|index| !self.has_failed(*index));
        if joining.is_empty() && (signs.is_worse || signs.harm == Harm::Unexplained) {
            let failed = self.open_faults_where(|index| self.has_failed(index));
            joining = self.later_suspects(&failed, requests, at);
            joining.retain(|index| {
                let evidence = &self.evidence[*index];
                signs.is_worse || evidence.is_indirect() && !evidence.follows_unexplained_harm
            });
        }

        // Once a crash or a cut keeps every user from being served, a delay or a further cut has nothing to add.
        let is_blocking = |index: usize| {
            matches!(self.evidence[index].kind, FaultKind::Stop | FaultKind::Loss)
                && self.faults[index].present
                && self.has_failed(index)
        };

        if !signs.is_worse && !self.open_faults_where(is_blocking).is_empty() {
            joining.retain(|index| {
                let evidence = &self.evidence[*index];
                !evidence.follows_total_failure || evidence.kind == FaultKind::Stop
            });
        }
        joining
    }

    /// Returns those of the suspects that the outcomes of the requests point to, or all of them if there is no telling.
    fn narrow(&self, mut suspects: Vec<usize>, now: Time) -> Vec<usize> {
        // A delay that no request has met explains less than a defect that has already caused an error.
        if suspects
            .iter()
            .any(|&it| self.faults[it].harms() && self.evidence[it].kind == FaultKind::Other)
        {
            suspects.retain(|&it| {
                let evidence = &self.evidence[it];
                evidence.kind == FaultKind::Other
                    || !evidence.is_indirect()
                    || self.faults[it].harms()
            });
        }

        let only = |condition: &dyn Fn(usize) -> bool| {
            let chosen: Vec<usize> = suspects.iter().copied().filter(|it| condition(*it)).collect();
            (!chosen.is_empty()).then_some(chosen)
        };
        let Some(obstacles) = only(&|it| self.has_harmed_request(it, now)) else {
            let suspects = only(&|it| !self.evidence[it].is_survivable()).unwrap_or(suspects);
            return self.without_later_cuts(self.without_bygones(suspects));
        };

        // The system survived these obstacles before, so a newer fault that acts indirectly is the better explanation.
        let last = self.last_injection(&obstacles);
        only(&|it| {
            self.evidence[it].is_indirect() && Some(self.faults[it].introduced().step) > last
        })
        .unwrap_or(obstacles)
    }

    /// Removes the cuts that followed a crash or a pause whose error explains the harm by itself, and those that are
    /// only known from the error that their injection caused.
    fn without_later_cuts(&self, mut suspects: Vec<usize>) -> Vec<usize> {
        let stop = suspects.iter().copied().find(|&it| {
            let fault = &self.faults[it];
            self.evidence[it].kind == FaultKind::Stop
                && fault.present
                && fault.harms()
                && !fault.has(FaultStage::Detected)
        });

        suspects.retain(|&it| {
            let fault = &self.faults[it];
            let evidence = &self.evidence[it];
            let first_effect = fault.reached(FaultStage::Activated).map(|it| it.step);
            let is_unused =
                first_effect == Some(fault.introduced().step) && !evidence.has_met_request();
            evidence.kind != FaultKind::Loss || stop.is_none_or(|stop| it < stop && !is_unused)
        });
        suspects
    }

    /// Removes the suspects that ended without doing harm before another suspect was injected.
    fn without_bygones(&self, mut suspects: Vec<usize>) -> Vec<usize> {
        let newest = suspects.iter().map(|it| self.faults[*it].introduced().time).max();
        suspects.retain(|it| {
            let fault = &self.faults[*it];
            fault.harms() || fault.ended.is_none_or(|ended| Some(ended) >= newest)
        });
        suspects
    }

    /// Returns the faults responsible for an error or failure that begins now.
    ///
    /// If no fault explains an error, nothing is blamed unless `is_severe` is true.
    pub(super) fn responsible_faults(
        &mut self,
        is_severe: bool,
        requests: &RequestLog,
        at: RunPoint,
    ) -> Vec<usize> {
        let settle = self.settle;
        let harmful = self.harmful_fault_indices();
        if harmful.is_empty()
            && !self.has_worked
            && self.faults().all(|fault| fault.introduced().time.since(RUN_START.time) >= settle)
        {
            // The system has never worked, so faults that were injected later cannot be the cause.
            return vec![self.setup_fault(at)];
        }

        let mut blamed = self.proven_faults(at.time);
        if blamed.is_empty() {
            blamed = self.faults_acting_now(!is_severe, requests);
        }

        if blamed.is_empty() && harmful.is_empty() {
            // A repair can expose an error too, as when a node returns with outdated state.
            blamed = self.open_faults_where(|it| {
                // Without requests, no deadline can have passed at this moment by coincidence.
                let is_immediate = is_severe
                    && !(self.is_failing && requests.has_requests())
                    && self.evidence[it].kind == FaultKind::Stop;
                self.faults[it].ended == Some(at.time)
                    && (is_immediate || self.faults[it].has(FaultStage::Error))
            });
        }

        if blamed.is_empty() && harmful.is_empty() {
            blamed.extend(self.fault_behind_recent_alarm(settle, at));
        }

        if blamed.is_empty() {
            // A crash or a cut that preceded the error, and was not blamed for it, is not blamed for its consequence.
            let last = self.last_injection(&harmful);
            let is_cleared = |it: usize| {
                matches!(self.evidence[it].kind, FaultKind::Stop | FaultKind::Loss)
                    && Some(self.faults[it].introduced().step) < last
            };

            let suspects = self.open_faults_where(|it| {
                harmful.contains(&it)
                    || self.has_harmed_request(it, at.time)
                    || self.is_fresh_suspect(it, at.time) && !is_cleared(it)
            });
            blamed = self.narrow(suspects, at.time);
        }

        if blamed.is_empty() {
            let sent_at = requests.harm_at_current_time().map_or(at.time, |(sent, _)| sent);
            return self.unlikely_causes(is_severe, sent_at, at);
        }

        self.mark_returning(&blamed);
        blamed
    }

    /// Marks the tolerated faults that do harm again without any new input as intermittent, because they may keep
    /// recurring.
    fn mark_returning(&mut self, blamed: &[usize]) {
        for &index in blamed {
            let fault = &self.faults[index];
            if fault.is_tolerated()
                && fault.history.last().is_some_and(|it| it.time > self.last_input_at)
            {
                self.mark_intermittent(fault.id);
            }
        }
    }

    /// Returns the faults to blame if there is neither evidence nor a fresh suspect. `sent_at` is the time at which the
    /// harmed request was sent. Any fault that has been active since then may be the cause.
    fn unlikely_causes(&mut self, is_severe: bool, sent_at: Time, at: RunPoint) -> Vec<usize> {
        let settle = self.settle;
        let tolerated = |index: &usize| {
            let fault = &self.faults[*index];
            // Do not blame a mere error on a fault that has ended and recovered, because transient errors such as a
            // full pool also occur without a fault.
            let recovered = fault.reached(FaultStage::Recovered).map(|it| it.time);
            let is_over = !is_severe && fault.ended.is_some_and(|ended| Some(ended) <= recovered);
            fault.is_active(sent_at, settle)
                && !is_over
                && self.weight(*index) == Weight::Major
                && !self.is_design_flaw(*index)
        };

        let tolerated: Vec<usize> = (0..self.faults.len()).filter(tolerated).collect();
        let intervention = self.harmful_intervention(settle, at);
        if intervention.map(|it| self.interventions[it].at.step) < self.last_injection(&tolerated) {
            let blamed = self.narrow(tolerated, at.time);
            self.mark_returning(&blamed);
            return blamed;
        }

        // Additional message loss explains more than a fault that has had no effect.
        if is_severe && let Some(loss) = self.blame_network_change(at) {
            return self.index_of(loss).into_iter().collect();
        }

        let is_recent = |fault: &FaultRecord| fault.is_active(at.time, BLAME_WINDOW);
        let is_unexplained = intervention.is_none()
            && self.is_setup_sound()
            && self.newest_suspect(Weight::Major, is_recent).is_none();
        let is_possible = |index: &usize| {
            let fault = &self.faults[*index];
            fault.may_be_cause(at.time, settle)
                && match self.weight(*index) {
                    Weight::Major => !fault.has(FaultStage::Activated),
                    Weight::Minor => is_unexplained,
                    Weight::None => false,
                }
        };

        match (0..self.faults.len()).rfind(is_possible) {
            Some(index) => vec![index],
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
        if self.newest_suspect(Weight::Major, newer).is_some() {
            return None;
        }
        let index = self.index_of(alarm.fault?)?;
        self.faults[index].recovery_index_after(alarm.time).is_none().then_some(index)
    }

    /// Returns the newest fault that satisfies a condition. Returns `None` if an intervention that came after this
    /// fault could be harmful, unless it came with the fault's repair. A minor fault is returned only if there is no other explanation.
    pub(super) fn newest_fault_after_interventions(
        &self,
        condition: impl Fn(&FaultRecord) -> bool,
        at: RunPoint,
    ) -> Option<usize> {
        let intervention = self
            .harmful_intervention(self.settle, at)
            .map(|intervention| self.interventions[intervention].at);
        let is_unexplained = intervention.is_none() && self.is_setup_sound();

        let mut suspect = self.newest_suspect(Weight::Major, &condition);
        if suspect.is_none() && is_unexplained {
            suspect = self.newest_suspect(Weight::Minor, &condition);
        }
        suspect.filter(|index| {
            let fault = &self.faults[*index];
            intervention
                .is_none_or(|it| it.step < fault.introduced().step || fault.ended == Some(it.time))
        })
    }

    /// Returns the newest active delay or loss, if nothing is wrong. It explains a detection better than a later
    /// setting, which may have switched the check on.
    pub(super) fn contained_network_fault(&self, now: Time) -> Option<usize> {
        (0..self.faults.len()).rfind(|&it| {
            self.error.is_none()
                && matches!(self.evidence[it].kind, FaultKind::Delay(_) | FaultKind::Loss)
                && self.weight(it) == Weight::Major
                && self.faults[it].is_active(now, self.settle)
        })
    }

    /// Creates the record of the design flaw. The record is backdated to the last change of a setting.
    pub(super) fn introduce_design_flaw(&mut self, flaw: &Phrase, at: RunPoint) -> usize {
        let changed = self.interventions.iter().rfind(|intervention| intervention.param.is_some());
        let index = self.introduce_backdated(
            crate::language::in_english(|| flaw.to_string()),
            changed.map_or(RUN_START, |intervention| intervention.at),
            at,
        );
        self.record_mut(index).flaw = Some(flaw.clone());
        self.mark_activated(index, at);
        index
    }

    /// Returns the fault to blame for an error or failure that no active fault explains. Creates that fault's record if
    /// necessary.
    pub(super) fn fallback_cause(&mut self, settle: Span, at: RunPoint) -> usize {
        let is_recent = |fault: &FaultRecord| fault.is_active(at.time, BLAME_WINDOW);
        if let Some(index) = self.newest_fault_after_interventions(is_recent, at)
            && self.is_setup_sound()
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

    /// Records a fault that has been present from `since` on, but has only now turned out to be harmful.
    pub(super) fn introduce_backdated(
        &mut self,
        description: String,
        since: RunPoint,
        at: RunPoint,
    ) -> usize {
        let is_random = self.setup_weakness == Some(&description);
        self.introduce_fault(description, since);
        let index = self.faults.len() - 1;
        self.record_mut(index).known = at.step;

        self.require_quiet_period(
            self.faults[index].id,
            if is_random { HOLD_MAX } else { Span::ZERO },
        );
        index
    }

    pub(super) fn mark_activated(&mut self, index: usize, at: RunPoint) {
        if !self.faults[index].has(FaultStage::Activated) {
            self.enter_stage(index, FaultStage::Activated, at, &|| {
                phrase!("it has its first effect")
            });
        }
    }
}
