//! A summary of the faults whose stage may change as time passes.
//!
//! The ledger consults this summary after every step. Without the summary, a step would take time in proportion to the
//! number of open faults, and a run that accumulates faults would take quadratic time.

use std::rc::Rc;

use crate::time::Time;

use super::evidence::FaultKind;
use super::{FaultStage, Ledger};

#[derive(Debug, Default)]
pub(super) struct PendingFaults {
    /// Indices of harmful faults. Faults with the same recovery rule form a group. Only the fault that can recover first
    /// is listed for each group.
    pub recovery_representatives: Vec<usize>,
    /// The time at which each harmless fault became harmless, in ascending order.
    pub harmless_since: Vec<Time>,
    /// The earliest time in `harmless_since` that belongs to a fault not yet marked as latent or masked.
    pub earliest_unsettled: Option<Time>,
    /// Whether the design flaw is among the faults that are not dormant.
    pub has_design_flaw: bool,
    /// Whether a fault may delay requests without being their obstacle: it is a short delay, or its effect is still open.
    pub may_delay: bool,
}

impl Ledger {
    /// Returns the summary. It is computed once after each change to a fault.
    pub(super) fn pending(&self) -> &PendingFaults {
        self.pending_faults.get_or_init(|| Rc::new(self.summarize_pending()))
    }

    fn summarize_pending(&self) -> PendingFaults {
        let mut pending = PendingFaults::default();
        let mut groups = Vec::new();

        for &index in &self.non_dormant_indices {
            let fault = &self.faults[index];
            let is_delay = matches!(self.evidence[index].kind, FaultKind::Delay(_));
            pending.may_delay |=
                fault.present && is_delay || !fault.has(FaultStage::Error) && !fault.is_tolerated();

            if self.is_design_flaw(index) {
                pending.has_design_flaw = true;
            } else if fault.harms() {
                // `recovery_due` depends on a fault only through these two values and the time at which it ended.
                let has_failed = fault.has_reached_since_recovery(FaultStage::Failure);
                let group = (has_failed, self.min_quiet_period(fault.id));
                if let Some(position) = groups.iter().position(|other| *other == group) {
                    let representative = &mut pending.recovery_representatives[position];
                    if fault.ended < self.faults[*representative].ended {
                        *representative = index;
                    }
                } else {
                    groups.push(group);
                    pending.recovery_representatives.push(index);
                }
            } else if let Some(since) = fault.harmless_since() {
                let position = pending.harmless_since.partition_point(|other| *other <= since);
                pending.harmless_since.insert(position, since);
                if fault.stage_once_settled().is_some() {
                    let earliest = pending.earliest_unsettled.get_or_insert(since);
                    *earliest = since.min(*earliest);
                }
            }
        }
        pending
    }
}
