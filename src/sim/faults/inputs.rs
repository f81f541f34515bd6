//! The input behind each fault record. [`FaultRecord::what`] is only for display.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::{FaultId, Input, NodeId, Scene};

use super::{FaultRecord, FaultStage, Ledger};

#[derive(Clone, Debug, Default)]
pub(crate) struct FaultInputs(pub(super) Rc<BTreeMap<FaultId, Input>>);

/// The records describe the same inputs, so these never decide a comparison.
impl PartialEq for FaultInputs {
    fn eq(&self, _: &FaultInputs) -> bool {
        true
    }
}

impl Eq for FaultInputs {}

impl Ledger {
    /// Returns the input that injected a fault, or `None` for a fault of the setup.
    pub fn input(&self, fault: FaultId) -> Option<&Input> {
        self.inputs.0.get(&fault)
    }

    /// Returns the faults whose input passes a test, in the order in which they were recorded.
    pub fn faults_from(&self, test: impl Fn(&Input) -> bool) -> impl Iterator<Item = &FaultRecord> {
        self.faults().filter(move |fault| self.input(fault.id).is_some_and(&test))
    }

    /// Returns the input of each fault that is still present, with the time at which it was injected.
    pub fn present_inputs(&self) -> impl Iterator<Item = (crate::Time, &Input)> {
        let faults = self.non_dormant_indices.iter().map(|index| &self.faults[*index]);
        let present = faults.filter(|fault| fault.present);
        present.filter_map(|fault| Some((fault.introduced().time, self.input(fault.id)?)))
    }

    /// Returns whether a node is crashed or paused, and this has been detected.
    pub fn is_stop_detected(&self, node: NodeId) -> bool {
        self.faults_from(|it| it.stops(node)).any(|it| it.present && it.has(FaultStage::Detected))
    }

    pub(crate) fn set_input(&mut self, fault: FaultId, input: Input) {
        Rc::make_mut(&mut self.inputs.0).insert(fault, input);
    }
}

impl Scene {
    /// See [`Ledger::input`].
    pub fn fault_input(&self, fault: FaultId) -> Option<&Input> {
        self.fault_inputs.0.get(&fault)
    }

    /// See [`Ledger::faults_from`].
    pub fn faults_from(&self, test: impl Fn(&Input) -> bool) -> impl Iterator<Item = &FaultRecord> {
        let faults = self.faults.iter().map(Rc::as_ref);
        faults.filter(move |fault| self.fault_input(fault.id).is_some_and(&test))
    }
}
