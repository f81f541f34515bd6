//! Inputs that become faults only if they do harm: changed settings, operators' commands and manually fired timers.

use std::rc::Rc;

use crate::id::FaultId;
use crate::input::Input;
use crate::requests::RequestLog;
use crate::time::Span;

use super::evidence::FaultKind;
use super::{Ledger, RunPoint};

/// Maximum number of interventions kept as possible causes.
const INTERVENTIONS_MAX: usize = 32;

/// An input that is not a fault in itself.
#[derive(Clone, Debug)]
pub(super) struct Intervention {
    input: Input,
    pub at: RunPoint,
    /// The parameter that the intervention changed, if any. A changed setting can be blamed until it is changed again.
    /// Other interventions can be blamed only for one settling time.
    pub param: Option<String>,
    /// The intervention's fault record, once it has done harm.
    fault: Option<FaultId>,
    /// The fault that was doing harm when the setting was changed, and that the change may have been meant to cure.
    responds_to: Option<FaultId>,
    follows_widespread_failure: bool,
    changes_network: bool,
}

impl Ledger {
    pub(crate) fn declare_settings(&mut self, settings: Vec<(&'static str, u64)>) {
        self.settings = Rc::new(settings);
    }

    /// Records the value of a setting. Returns `false` if the setting is known to have that value already.
    pub(crate) fn change_setting(&mut self, param: &str, value: u64) -> bool {
        let known = Rc::make_mut(&mut self.settings).iter_mut().find(|(name, _)| *name == param);
        known.is_none_or(|(_, current)| std::mem::replace(current, value) != value)
    }

    /// Remembers an intervention, so that it can be blamed if it does harm. `param` is the setting that it changes, if
    /// any.
    pub(crate) fn record_intervention(
        &mut self,
        input: Input,
        param: Option<String>,
        at: RunPoint,
    ) {
        let harmful = self.faults.iter().rfind(|it| it.harms() && it.introduced().time < at.time);
        let new = Intervention {
            responds_to: if param.is_some() { harmful.map(|it| it.id) } else { None },
            follows_widespread_failure: self.is_failure_widespread(),
            changes_network: false,
            fault: None,
            input,
            at,
            param,
        };

        let interventions = Rc::make_mut(&mut self.interventions);
        let same = |old: &Intervention| new.param.is_some() && old.param == new.param;
        let before = interventions.iter().position(same).map(|index| interventions.remove(index));
        if interventions.len() == INTERVENTIONS_MAX {
            interventions.remove(0);
        }

        interventions.push(new);
        // The setting's previous value can no longer do harm.
        if let Some(fault) = before.and_then(|intervention| intervention.fault) {
            self.end_fault(fault, at);
        }
    }

    /// Records that the latest intervention has made the network lose more messages.
    pub(crate) fn record_network_change(&mut self) {
        if let Some(latest) = Rc::make_mut(&mut self.interventions).last_mut() {
            latest.changes_network = true;
        }
    }

    /// Returns the fault behind a random message loss, if a changed setting is responsible for such losses.
    pub(crate) fn blame_network_change(&mut self, at: RunPoint) -> Option<FaultId> {
        let change = self.interventions.iter().rposition(|it| it.changes_network)?;
        if self.interventions[change].fault.is_none() {
            let index = self.introduce_intervention(change, at);
            self.mark_activated(index, at);
        }
        self.interventions[change].fault
    }

    /// Returns the index of the newest intervention that could be harmful now and is not yet recorded as a fault.
    pub(super) fn harmful_intervention(&self, settle: Span, at: RunPoint) -> Option<usize> {
        self.interventions.iter().rposition(|it| {
            let lasts = it.param.is_some() || at.time.since(it.at.time) <= settle;
            lasts && it.fault.is_none() && !self.is_imperfect_cure(it)
        })
    }

    /// Returns whether a setting was changed in response to a fault, and further harm can be explained without it.
    fn is_imperfect_cure(&self, intervention: &Intervention) -> bool {
        intervention.responds_to.and_then(|id| self.index_of(id)).is_some_and(|index| {
            !self.is_setup_sound()
                || self.is_design_flaw(index)
                || self.faults[index].present && self.evidence[index].kind == FaultKind::Other
        })
    }

    /// Returns whether more than a fifth of the users or recent requests fail.
    fn is_failure_widespread(&self) -> bool {
        self.service.as_ref().is_some_and(|it| it.failed && it.failing > it.total / 5)
    }

    /// Blames the setting that has turned the setup's occasional failed request into a widespread failure, if any.
    pub(super) fn blame_aggravating_setting(
        &mut self,
        requests: &RequestLog,
        at: RunPoint,
    ) -> Option<usize> {
        let setup = self.index_of(self.setup_fault_id?)?;
        let latest = self.interventions.iter().rposition(|it| it.param.is_some())?;
        let Intervention { fault, follows_widespread_failure, .. } = self.interventions[latest];
        let aggravates = fault.is_none()
            && !follows_widespread_failure
            && !requests.counts_users()
            && self.is_failure_widespread()
            && self.harmful_fault_indices() == [setup];
        aggravates.then(|| self.introduce_intervention(latest, at))
    }

    pub(super) fn introduce_intervention(&mut self, intervention: usize, at: RunPoint) -> usize {
        let Intervention { input, at: made, param, .. } = self.interventions[intervention].clone();
        let index = self.introduce_backdated(input.to_string(), made, at);
        let id = self.faults[index].id;
        self.set_input(id, input);
        if param.is_none() {
            self.end_fault(id, made);
        }
        Rc::make_mut(&mut self.interventions)[intervention].fault = Some(id);
        index
    }
}
