//! Lab-specific faults: their activation, their detection and their end.

use std::rc::Rc;

use crate::Phrase;
use crate::faults::FOREVER;
use crate::id::{FaultId, StepIndex};
use crate::phrase;
use crate::time::Span;

use super::core::Core;
use super::nodes::Nodes;

/// Maximum number of faults tracked per node. Adding another ends the oldest.
const LAB_FAULTS_MAX: usize = 16;

/// A fault that lasts while its node reports an [active fault](crate::Protocol::has_active_fault).
#[derive(Clone)]
pub struct LabFault {
    pub fault: FaultId,
    /// The fault as written in a script, such as `flip 1 3`.
    text: Rc<str>,
    /// How long the fault holds up a request on which it has an effect.
    delay: Span,
    /// Whether the node reports each effect of the fault. Otherwise the fault affects everything that the node does.
    is_latent: bool,
    is_stored: bool,
}

impl Core {
    /// Adds the parsed fault to a node. The new fault replaces any earlier fault with the same text.
    pub(crate) fn add_lab_fault(
        &mut self,
        nodes: &dyn Nodes,
        slot: usize,
        fault: FaultId,
        text: &str,
    ) {
        let lab_faults = &mut self.slots[slot].lab_faults;
        let same = lab_faults.iter().position(|lab_fault| *lab_fault.text == *text);
        let replaced = same.or((lab_faults.len() == LAB_FAULTS_MAX).then_some(0));
        let replaced = replaced.map(|index| lab_faults.remove(index).fault);
        lab_faults.push(LabFault {
            fault,
            text: text.into(),
            delay: nodes.parsed_fault_delay().unwrap_or(FOREVER),
            is_latent: nodes.parsed_fault_is_latent(),
            is_stored: nodes.parsed_fault_is_stored(),
        });

        self.end_fault(replaced);
    }

    /// Ends the node's fault that has the same keyword as `text`, if there is one.
    pub(crate) fn end_lab_fault_of_same_kind(&mut self, slot: usize, text: &str) {
        let lab_faults = &mut self.slots[slot].lab_faults;
        let keyword = text.split(' ').next();
        let same = lab_faults.iter().position(|it| it.text.split(' ').next() == keyword);
        let replaced = same.map(|index| lab_faults.remove(index).fault);
        self.end_fault(replaced);
    }

    /// Keeps a crash present for as long as the restarted node reports an active fault.
    pub(crate) fn prolong_crash(&mut self, slot: usize, fault: FaultId) {
        let crash = LabFault {
            fault,
            text: "crash".into(),
            delay: FOREVER,
            is_latent: false,
            is_stored: false,
        };
        self.slots[slot].lab_faults.push(crash);
    }

    /// Ends the faults that a crash removes.
    pub(crate) fn end_volatile_faults(&mut self, slot: usize) {
        let stored = self.slots[slot].lab_faults.extract_if(.., |it| it.is_stored).collect();
        self.end_lab_faults(slot);
        self.slots[slot].lab_faults = stored;
    }

    pub(crate) fn end_lab_faults(&mut self, slot: usize) {
        for lab_fault in std::mem::take(&mut self.slots[slot].lab_faults) {
            self.end_fault(Some(lab_fault.fault));
        }
    }

    /// Returns whether a fault that was injected into a group of replicas still affects one of them.
    pub(crate) fn remains_in_group(&self, fault: FaultId) -> bool {
        self.slots.iter().filter(|slot| slot.id.is_named()).any(|slot| {
            [slot.down_fault, slot.slow_fault, slot.slow_disk_fault, slot.skew_fault]
                .contains(&Some(fault))
                || slot.lab_faults.iter().any(|it| it.fault == fault)
        })
    }

    /// Returns those of a node's faults that have had an effect, oldest first.
    pub(crate) fn active_lab_faults(&self, slot: usize) -> impl Iterator<Item = FaultId> {
        let faults = self.slots[slot].lab_faults.iter().map(|lab_fault| lab_fault.fault);
        faults.filter(|fault| self.ledger.is_activated(*fault))
    }

    /// Returns the newest of a node's faults that have had an effect.
    pub(crate) fn newest_active_lab_fault(&self, slot: usize) -> Option<FaultId> {
        self.active_lab_faults(slot).last()
    }

    /// Returns the node's newest dormant fault whose trigger condition has occurred.
    pub(crate) fn newest_triggered_fault(&self, slot: usize) -> Option<FaultId> {
        let mut faults = self.slots[slot].dormant_faults.iter().map(|(_, fault)| *fault);
        faults.rfind(|fault| self.ledger.is_activated(*fault))
    }

    /// Activates each of the node's faults whose text starts with `prefix`. An empty `prefix` matches every fault.
    pub(crate) fn activate_lab_faults(&mut self, slot: usize, prefix: &str) {
        let moment = self.last_step_position();
        for index in 0..self.slots[slot].lab_faults.len() {
            let LabFault { fault, ref text, delay, .. } = self.slots[slot].lab_faults[index];
            let rest = text.strip_prefix(prefix);
            if prefix.is_empty() || rest.is_some_and(|it| it.is_empty() || it.starts_with(' ')) {
                self.ledger
                    .record_activation(fault, moment, &|| phrase!("it has its first effect"));
                self.obstruct_and_blame(fault, delay);
            }
        }
    }

    /// Records the faults that affect everything that a node does as obstacles of the current request. `triggered` is
    /// the dormant fault that is in effect, if any.
    #[inline(always)]
    pub(crate) fn obstruct_by_lab_faults(&mut self, slot: usize, triggered: Option<FaultId>) {
        if let Some(fault) = triggered {
            self.obstruct(fault, FOREVER);
        }
        for index in 0..self.slots[slot].lab_faults.len() {
            let LabFault { fault, delay, is_latent, .. } = self.slots[slot].lab_faults[index];
            if !is_latent {
                self.obstruct(fault, delay);
            }
        }
    }

    /// Records that a node's self-check has detected the fault injected in step `injected_in`. If `injected_in`
    /// is `None`, the self-check has detected all of the node's active faults.
    pub(crate) fn record_self_detection(
        &mut self,
        slot: usize,
        injected_in: Option<StepIndex>,
        note: &Phrase,
    ) {
        let found: Vec<FaultId> = match injected_in {
            Some(step) => self
                .ledger
                .faults()
                .filter(|it| it.introduced().step == step)
                .map(|it| it.id)
                .collect(),
            None => self.active_lab_faults(slot).collect(),
        };

        for fault in found {
            self.ledger.record_detection(
                Some(fault),
                self.slots[slot].id,
                self.last_step_position(),
                &|| note.clone(),
            );
        }
    }

    /// Activates or cures the dormant fault that was injected in step `injected_in`.
    pub(crate) fn update_dormant_fault(
        &mut self,
        slot: usize,
        injected_in: StepIndex,
        cured: bool,
    ) {
        let dormant = &mut self.slots[slot].dormant_faults;
        let Some(index) = dormant.iter().position(|(step, _)| *step == injected_in) else { return };

        if cured {
            let (_, fault) = dormant.remove(index);
            self.end_fault(Some(fault));
        } else {
            let fault = dormant[index].1;
            self.ledger.record_activation(fault, self.last_step_position(), &|| {
                phrase!("its trigger has occurred")
            });
        }
    }
}
