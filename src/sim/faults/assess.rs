//! Advances faults from stage to stage, based on the system's state and the clients' requests.

use std::rc::Rc;

use crate::id::StepIndex;
use crate::requests::{Outcome, RequestLog};
use crate::time::{Span, Time};
use crate::{Broken, Phrase, msg, phrase};

use super::blame::Signs;
use super::evidence::{Harm, Weight};
use super::{FaultRecord, FaultStage, Ledger, RunPoint, ServiceNote, SystemError};

/// Upper bound on how long the system must stay free of errors and failures before a recovery is confirmed.
pub const HOLD_MAX: Span = Span::from_secs(5);

/// Error text for a system whose only symptom is that it serves fallbacks.
const DEGRADED_TEXT: &str = msg!("recent answers were reduced");

/// Observations of the system at one instant, from which the ledger updates the faults.
pub struct Findings<'a> {
    /// Description of the incorrect internal state, if any.
    pub error: Option<Phrase>,
    /// See [`Spec::latent_error`](crate::Spec::latent_error).
    pub latent_error: Option<Phrase>,
    /// The invariant that this step violated, if any.
    pub violated: Option<Broken>,
    /// The clients' requests and their outcomes.
    pub requests: &'a mut RequestLog,
    /// Whether a repair in progress may interrupt the service again. See
    /// [`Spec::is_repairing`](crate::Spec::is_repairing).
    pub is_repairing: bool,
    /// The settling time, after which a fault that has done no harm counts as masked. See
    /// [`Spec::settle`](crate::Spec::settle).
    pub settle: Span,
}

impl Ledger {
    /// Returns whether the system is still starting up: it has not worked yet, and less than `settle` has passed.
    pub fn is_starting(&self, now: Time, settle: Span) -> bool {
        !self.has_worked && now.since(Time::ZERO) < settle
    }

    /// Returns the first time after `now` at which a fault may change its stage even if no event occurs.
    pub fn next_change(&self, now: Time, requests: &RequestLog) -> Option<Time> {
        if self.non_dormant_indices.is_empty() {
            return None;
        }

        let pending = self.pending();
        let recoveries = pending.recovery_representatives.iter();
        let recoveries =
            recoveries.filter_map(|index| self.recovery_due(&self.faults[*index], requests));
        let settled = pending.harmless_since.partition_point(|since| *since + self.settle <= now);
        let settles_at = pending.harmless_since.get(settled).map(|since| *since + self.settle);
        let flaw_recovery = pending.has_design_flaw.then(|| self.flaw_recovery_due()).flatten();
        recoveries.chain(settles_at).chain(flaw_recovery).filter(|due| *due > now).min()
    }

    /// Assesses the findings at a time between two steps. The next step reports the resulting stage changes.
    pub(crate) fn assess_between_steps(
        &mut self,
        findings: Findings<'_>,
        time: Time,
        step: StepIndex,
    ) {
        let reported = std::mem::take(&mut self.step_changes);
        self.assess(findings, RunPoint { time, step, node: None }, None);
        let mut changes = std::mem::replace(&mut self.step_changes, reported);
        self.pending_changes.append(&mut changes);
    }

    /// Assesses the findings. `step` is `None` between two steps.
    pub(crate) fn assess(
        &mut self,
        mut findings: Findings<'_>,
        at: RunPoint,
        step: Option<StepIndex>,
    ) {
        let latent_error = findings.latent_error.take();
        self.assess_faults(&mut findings, at, step);
        self.observe(findings.requests, latent_error, at.time, step);
    }

    fn assess_faults(
        &mut self,
        findings: &mut Findings<'_>,
        at: RunPoint,
        step: Option<StepIndex>,
    ) {
        let Findings { is_repairing, settle, .. } = *findings;
        let error = findings.error.take();
        let violated = findings.violated.take();
        let requests = &*findings.requests;

        self.is_repairing = is_repairing;
        if requests.is_backlog_growing() {
            self.is_repairing = true;
            self.backlog_grew_at = at.time;
        }
        let harm = self.weigh_outcomes(requests, at.time);
        let mut service = requests.service();
        let error = error.or_else(|| requests.is_degraded().then(|| Phrase::key(DEGRADED_TEXT)));
        let error = error.map(SystemError::Described);
        let is_healthy = error.is_none() && !service.failed;
        // Start-up excuses missing answers, but not damage.
        self.has_worked |= requests.is_damaged_now();
        service.failed &= !self.is_starting(at.time, settle);
        // A healthy state at time zero does not count, because some nodes have not started yet.
        self.has_worked |= is_healthy && at.time > Time::ZERO;
        self.settle = settle;
        // Fast path, taken after most steps: there is no error now, there was none at the previous assessment, and no
        // fault is open.
        if is_healthy && violated.is_none() && self.error.is_none() && self.open_fault_count == 0 {
            self.service = Some(service);
            return;
        }

        let is_failing = service.failed && requests.service_without_flaw().failed;
        let is_severe = is_failing || violated.is_some();
        let starts_failing = is_failing && !self.is_failing;
        let begins =
            starts_failing || violated.is_some() || error.is_some() && self.error.is_none();
        if begins {
            self.recover_superseded_faults(requests, at);
        }
        let failing = if is_failing && requests.counts_users() { service.failing } else { 0 };
        // In a manual network, a failure spreads move by move, whatever was injected in between.
        let spreads = failing > self.failing_peak
            && harm != Harm::Explained
            && (!requests.are_deadlines_frozen
                || !self.faults_acting_now(false, requests).is_empty());
        self.failing_peak = if is_failing { self.failing_peak.max(failing) } else { 0 };
        let signs = Signs {
            begins,
            is_severe,
            is_worse: spreads
                || violated.is_some()
                || harm != Harm::None && requests.is_damaged_now(),
            has_new_error: error.is_some() && error.as_ref() != self.error(),
            harm,
        };
        let not_served = is_failing.then_some(SystemError::NotServed);
        let error = violated.map(SystemError::Violated).or(error).or(not_served);
        self.record_error_state(error, is_failing, at);
        match (service.failed, self.failed_periods.ongoing()) {
            (true, None) => self.failed_periods.begin(at.time, step, ()),
            (true, Some(())) => self.failed_periods.extend(at.time),
            (false, _) => self.failed_periods.end(at.time),
        }
        self.service = Some(service);

        if is_severe || (self.has_worked && self.error.is_some()) {
            if starts_failing || (begins && !self.has_harmful_fault()) {
                self.revoke_recent_recoveries(at);
            }
            self.attribute_error_or_failure(signs, requests, at);
            self.record_lasting_error(at.time);
            self.claim_overload(requests, at);
        }
        self.assess_design_flaw(requests, at);
        if self.open_fault_count > 0 {
            self.assess_recoveries(requests, at);
            self.assess_harmless_faults(requests, at);
        }
    }

    /// Records the detection of an overload whose first harm is the rejection itself.
    fn claim_overload(&mut self, requests: &RequestLog, at: RunPoint) {
        if let Some((sent, Outcome::Refused)) = requests.harm_at_current_time()
            && let Some((by, _)) = self.unclaimed_overload.take_if(|it| it.1 >= sent)
        {
            self.detect_overload(by, at);
        }
    }

    fn assess_recoveries(&mut self, requests: &RequestLog, at: RunPoint) {
        let is_due = |ledger: &Ledger, index: usize| {
            ledger.recovery_due(&ledger.faults[index], requests).is_some_and(|due| due <= at.time)
        };
        if !self.pending().recovery_representatives.iter().any(|index| is_due(self, *index)) {
            return;
        }

        for index in self.harmful_fault_indices() {
            if is_due(self, index) {
                self.mark_recovered(index, requests, at);
            }
        }
    }

    fn record_error_state(&mut self, error: Option<SystemError>, is_failing: bool, at: RunPoint) {
        let now = at.time;
        if error.is_some() || self.error.is_some() {
            self.last_unhealthy_at = now;
        }
        if error.as_ref() != self.error() {
            self.error = error.map(Rc::new);
            self.error_since = Some(at);
        }

        match (self.is_failing, is_failing) {
            (false, true) => self.last_failing_period = (now, now),
            (true, _) => self.last_failing_period.1 = now,
            (false, false) => {}
        }
        self.is_failing = is_failing;
    }

    /// Returns the indices of the faults with an ongoing error or failure. The design flaw is never included.
    pub(super) fn harmful_fault_indices(&self) -> Vec<usize> {
        let non_dormant_entry = self.non_dormant_indices.iter().copied();
        non_dormant_entry
            .filter(|index| self.faults[*index].harms() && !self.is_design_flaw(*index))
            .collect()
    }

    pub(super) fn has_harmful_fault(&self) -> bool {
        self.non_dormant_indices
            .iter()
            .any(|index| self.faults[*index].harms() && !self.is_design_flaw(*index))
    }

    /// Moves the faults responsible for the current error or failure to the corresponding stage.
    fn attribute_error_or_failure(&mut self, signs: Signs, requests: &RequestLog, at: RunPoint) {
        let unmasked = self.unmasked_faults(at.time);
        let state = Some((self.is_failing, self.settle));
        let has_news = !unmasked.is_empty()
            || signs.begins
            || signs.is_worse
            || signs.has_new_error
            || signs.harm != Harm::None;
        if std::mem::replace(&mut self.last_attribution, state) == state && !has_news {
            return;
        }

        let harmful = self.harmful_fault_indices();
        let mut blamed = if self.is_failing && harmful.iter().any(|index| self.has_failed(*index)) {
            self.faults_joining_failure(signs, requests, at)
        } else if self.is_failing || signs.begins && harmful.is_empty() {
            self.responsible_faults(signs.is_severe, requests, at)
        } else if signs.begins {
            self.later_suspects(&harmful, requests, at)
        } else {
            // An error may remain from faults that have already recovered. As long as users do not notice it, no fault
            // is blamed for it again.
            Vec::new()
        };

        // Lost data explains new damage better than a node that is merely down.
        let is_wipe =
            |it: &usize| matches!(self.input(self.faults[*it].id), Some(crate::Input::Wipe(_)));
        if requests.is_damaged_now() && blamed.iter().any(is_wipe) {
            blamed.retain(is_wipe);
        }

        blamed.extend(unmasked);
        blamed.extend(self.faults_prolonging(&harmful, requests));
        if signs.harm == Harm::Unexplained && blamed.is_empty() {
            blamed.extend(self.blame_aggravating_setting(requests, at));
        }

        let mut erring = blamed.clone();
        // A detected fault takes over an error that has outlived its causes, and shares that of the faults with which it
        // was injected. The error of a link that is cut both ways begins with the first direction, whichever matters.
        if self.has_reported_error() {
            let causes = self.non_dormant_indices.iter().map(|it| &self.faults[*it]);
            let causes = causes.filter(|it| it.present && it.has(FaultStage::Error));
            let shares_error = |index: &usize| {
                let fault = &self.faults[*index];
                fault.present
                    && causes.clone().all(|it| it.introduced().time == fault.introduced().time)
            };
            let detected = self.step_changes.iter().filter(|it| it.stage == FaultStage::Detected);
            erring.extend(
                detected.filter_map(|change| self.index_of(change.fault?)).filter(shares_error),
            );
        }

        if signs.has_new_error && (blamed.is_empty() || self.is_failing) {
            erring.extend(self.faults_acting_now(true, requests));
        }
        erring.retain(|it| !self.faults[*it].has_reached_since_recovery(FaultStage::Error));
        if !erring.is_empty() {
            // An error that another fault has caused stays on that fault's row.
            let is_foreign = self.is_failing && !harmful.is_empty() && !signs.has_new_error;
            let is_foreign = is_foreign && harmful.iter().any(|it| self.has_described_error(*it));
            let error =
                self.error().filter(|error| !is_foreign && **error != SystemError::NotServed);
            let error = error.map(SystemError::phrase).or(requests.damage().cloned());
            let error = error.unwrap_or_else(|| SystemError::NotServed.phrase());
            for index in erring {
                if !self.faults[index].has_reached_since_recovery(FaultStage::Error) {
                    self.mark_activated(index, at);
                    self.enter_stage(index, FaultStage::Error, at, &|| error.clone());
                }
            }
        }

        for index in blamed {
            if self.is_failing && !self.has_failed(index) {
                let after = requests.harm_at_current_time().map(|(_, outcome)| outcome);
                let note = ServiceNote::Failed { service: requests.service(), after };
                self.enter_service_stage(index, FaultStage::Failure, at, note);
            }
        }
    }

    /// Returns whether the fault's history describes the current error.
    fn has_described_error(&self, index: usize) -> bool {
        let note = self.faults[index].reached(FaultStage::Error).map(|it| &it.note);
        note == self.error().map(SystemError::phrase).as_ref()
    }

    /// Records an error that has replaced a fault's first error and has lasted for a settling time, such as the split
    /// brain that follows an election. This requires that the fault is the only suspect, and has caused no failure.
    fn record_lasting_error(&mut self, now: Time) {
        let settle = self.settle;
        let Some(since) = self.error_since.take_if(|it| now.since(it.time) >= settle) else {
            return;
        };
        let [index] = self.harmful_fault_indices()[..] else { return };

        let fault = &self.faults[index];
        let is_rival = |other: &FaultRecord| other.id != fault.id && other.is_active(now, settle);
        if fault.present
            && !self.has_failed(index)
            && !self.has_described_error(index)
            && fault.history.last().is_some_and(|last| last.step <= since.step)
            && self.newest_suspect(Weight::Major, is_rival).is_none()
        {
            let error = self.error().map(SystemError::phrase).unwrap_or_default();
            self.enter_stage(index, FaultStage::Error, since, &|| error.clone());
            // The fault has not changed its stage, so the step reports nothing.
            self.step_changes.pop();
        }
    }

    /// Updates the record of the design flaw, which stands for wrong answers that the design allows even without
    /// injected faults.
    fn assess_design_flaw(&mut self, requests: &RequestLog, at: RunPoint) {
        let index = self.design_flaw.and_then(|(id, _)| self.index_of(id));
        let Some(flaw) = requests.active_design_flaw() else {
            if let Some((id, _)) = self.design_flaw
                && !requests.has_design_flaw()
            {
                self.end_fault(id, at);
            }

            let is_recovered = self.flaw_recovery_due().is_some_and(|due| due <= at.time);
            if let Some(index) = index.filter(|&index| is_recovered && self.faults[index].harms()) {
                self.enter_stage(index, FaultStage::Recovered, at, &|| {
                    phrase!("its wrong answers have stopped")
                });
            }
            return;
        };

        let index = index.filter(|&index| self.faults[index].present);
        let index = index.unwrap_or_else(|| self.introduce_design_flaw(flaw, at));
        self.design_flaw = Some((self.faults[index].id, at.time));
        if !self.faults[index].harms() {
            self.enter_stage(index, FaultStage::Error, at, &|| flaw.clone());
            let note = ServiceNote::Flawed(requests.service());
            self.enter_service_stage(index, FaultStage::Failure, at, note);
        }
    }

    /// Returns when the design flaw counts as recovered. Returns `None` unless a setting has been changed since the
    /// flaw caused a failure, no matter how long ago the last wrong answer was.
    fn flaw_recovery_due(&self) -> Option<Time> {
        let (id, seen) = self.design_flaw?;
        let known = self.faults[self.index_of(id)?].reached(FaultStage::Failure)?.step;
        let changed = self
            .interventions
            .iter()
            .rfind(|intervention| intervention.param.is_some() && intervention.at.step > known)?;
        Some(seen.max(changed.at.time) + HOLD_MAX)
    }

    fn recovery_hold_time(&self) -> Span {
        self.settle.min(HOLD_MAX)
    }

    /// Returns when a fault's error or failure was last visible, or `None` if it is still visible.
    fn healthy_since(&self, fault: &FaultRecord) -> Option<Time> {
        if self.is_failing || self.is_repairing {
            return None;
        }
        if fault.has_reached_since_recovery(FaultStage::Failure) {
            Some(self.last_failing_period.1)
        } else {
            self.error.is_none().then_some(self.last_unhealthy_at)
        }
    }

    /// Returns when a fault will count as recovered, provided that no new trouble occurs.
    fn recovery_due(&self, fault: &FaultRecord, requests: &RequestLog) -> Option<Time> {
        let quiet_start = self.healthy_since(fault)?;
        // A request that was sent before the fault ended may still fail, for example because a message of it was lost.
        let at_risk_until = fault.ended.map_or(quiet_start, |ended| ended.max(quiet_start));
        // A backlog also disappears when its node crashes, and the requests in it fail only later.
        if requests.has_open_request_before(at_risk_until.max(self.backlog_grew_at)) {
            return None;
        }

        let since = if fault.has_reached_since_recovery(FaultStage::Failure) {
            self.last_failing_period.0
        } else {
            quiet_start
        };

        let wait = match self.min_quiet_period(fault.id) {
            Some(least) => self.recovery_hold_time().max(least),
            None if requests.has_served_all_since(since) => {
                requests.recovery_confirmation_time().min(self.recovery_hold_time())
            }
            None => self.recovery_hold_time(),
        };
        Some(quiet_start + wait)
    }

    /// Marks a fault as recovered, without waiting for confirmation, if its effects had already ended and a newer fault
    /// explains the new error or failure.
    fn recover_superseded_faults(&mut self, requests: &RequestLog, at: RunPoint) {
        for index in self.harmful_fault_indices() {
            let Some(quiet_start) = self.healthy_since(&self.faults[index]) else { continue };
            let is_new = |fault: &FaultRecord| {
                fault.introduced().time > quiet_start && fault.is_active(at.time, self.settle)
            };
            if self.newest_suspect(Weight::Minor, is_new).is_some()
                && self.min_quiet_period(self.faults[index].id).is_none()
            {
                self.mark_recovered(index, requests, at);
            }
        }
    }

    fn mark_recovered(&mut self, index: usize, requests: &RequestLog, at: RunPoint) {
        let service = self
            .service
            .clone()
            .map(|it| if it.failed { requests.service_without_flaw() } else { it });

        let error = self.error().cloned();
        let damage = requests.damage().cloned();
        let note = ServiceNote::Recovered { service, error, damage };

        let time = self.healthy_since(&self.faults[index]).unwrap_or(at.time);
        let at = RunPoint { time, node: if time == at.time { at.node } else { None }, ..at };
        self.enter_service_stage(index, FaultStage::Recovered, at, note);
    }

    /// Describes a masked fault during which users may have been harmed. Returns `None` if they were not.
    fn describe_tolerated_harm(&self, index: usize, requests: &RequestLog) -> Option<&'static str> {
        let fault = &self.faults[index];
        if !fault.has(FaultStage::Activated) {
            return None;
        }

        if self.last_failing_period.1 > fault.introduced().time {
            Some(msg!("no harm was traced to it"))
        } else if requests.history().goal_window().is_some() {
            Some(msg!("the goal was still met"))
        } else if self.evidence[index].has_done_harm() {
            Some(msg!("too few requests were harmed to count as a failure"))
        } else {
            None
        }
    }

    /// Marks a fault as latent or masked once it has done no harm for one settling time.
    fn assess_harmless_faults(&mut self, requests: &RequestLog, at: RunPoint) {
        let settle = self.settle;
        let is_settled = |since: Time| {
            at.time.since(since) >= settle && !requests.has_open_request_before(since + Span(1))
        };
        if self.pending().earliest_unsettled.is_some_and(is_settled)
            && !requests.is_backlog_growing()
        {
            for index in self.non_dormant_indices.clone() {
                let fault = &self.faults[index];
                if fault.harmless_since().is_some_and(is_settled)
                    && let Some((stage, note)) = fault.stage_once_settled()
                {
                    let note = self.describe_tolerated_harm(index, requests).unwrap_or(note);
                    self.enter_stage(index, stage, at, &|| Phrase::key(note));
                }
            }
        }

        if std::mem::replace(&mut self.is_open_count_current, true) {
            return;
        }

        let faults = Rc::clone(&self.faults);
        self.non_dormant_indices.retain(|index| !faults[*index].is_dormant());
        self.pending_faults.take();
        self.open_fault_count =
            self.non_dormant_indices.iter().filter(|index| faults[**index].is_open()).count();
    }
}
