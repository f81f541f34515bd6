//! The faults that only a lab knows: when they take effect, when a check finds them, and when they end.

use std::rc::Rc;

use crate::id::{FaultId, StepIndex};

use super::core::Core;

/// Maximum number of faults that are tracked in one node. A further one ends the oldest.
const AILMENTS_MAX: usize = 16;

/// A fault that lasts while its node [ails](crate::Protocol::ails).
#[derive(Clone)]
pub struct Ailment {
    pub fault: FaultId,
    /// The fault in the lab's own words: `flip 1 3`.
    text: Rc<str>,
}

impl Core {
    /// Adds a fault to a node. It replaces an earlier one with the same text.
    pub fn add_ailment(&mut self, slot: usize, fault: FaultId, text: &str) {
        let ailments = &mut self.slots[slot].ailments;
        let same = ailments.iter().position(|ailment| *ailment.text == *text);
        let replaced = same.or((ailments.len() == AILMENTS_MAX).then_some(0));
        let replaced = replaced.map(|index| ailments.remove(index).fault);
        ailments.push(Ailment { fault, text: text.into() });
        self.end_fault(replaced);
    }

    pub fn end_ailments(&mut self, slot: usize) {
        for ailment in std::mem::take(&mut self.slots[slot].ailments) {
            self.end_fault(Some(ailment.fault));
        }
    }

    /// Returns the faults of a node that have had an effect, oldest first.
    pub fn active_ailments(&self, slot: usize) -> impl Iterator<Item = FaultId> {
        let faults = self.slots[slot].ailments.iter().map(|ailment| ailment.fault);
        faults.filter(|fault| self.ledger.is_activated(*fault))
    }

    /// Returns the newest fault of a node that has had an effect.
    pub fn ailment(&self, slot: usize) -> Option<FaultId> {
        self.active_ailments(slot).last()
    }

    /// Returns the newest dormant fault of a node that has met its condition.
    pub fn woken_fault(&self, slot: usize) -> Option<FaultId> {
        let mut faults = self.slots[slot].dormant.iter().map(|(_, fault)| *fault);
        faults.rfind(|fault| self.ledger.is_activated(*fault))
    }

    /// Activates the faults of a node whose text begins with these words.
    pub fn activate_ailments(&mut self, slot: usize, words: &str) {
        let moment = self.moment();
        for Ailment { fault, text } in &self.slots[slot].ailments {
            let rest = text.strip_prefix(words);
            if words.is_empty() || rest.is_some_and(|it| it.is_empty() || it.starts_with(' ')) {
                self.ledger.activate(*fault, moment, &|| "it has its first effect".into());
            }
        }
    }

    /// Records that a node's own check has found the dormant fault of step `came`, or else its active faults.
    pub fn self_check(&mut self, slot: usize, came: Option<StepIndex>, how: &str) {
        let dormant = self.slots[slot].dormant.iter().filter(|(step, _)| Some(*step) == came);
        let found: Vec<FaultId> = match came {
            Some(_) => dormant.map(|(_, fault)| *fault).collect(),
            None => self.active_ailments(slot).collect(),
        };
        for fault in found {
            self.ledger.detect(Some(fault), self.slots[slot].id, self.moment(), &|| how.into());
        }
    }

    /// A fault that waited for its condition takes effect, or is cured. `came` is the step that brought it.
    pub fn dormant_fault(&mut self, slot: usize, came: StepIndex, cured: bool) {
        let dormant = &mut self.slots[slot].dormant;
        let Some(place) = dormant.iter().position(|(step, _)| *step == came) else { return };
        if cured {
            let (_, fault) = dormant.remove(place);
            self.end_fault(Some(fault));
        } else {
            let fault = dormant[place].1;
            self.ledger.activate(fault, self.moment(), &|| "its condition has come".into());
        }
    }
}
