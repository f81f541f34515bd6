//! Checks whether a suspicion is correct, and finds the fault that silenced the suspect.

use crate::Phrase;
use crate::faults::{Alarm, FaultStage, RunPoint, SIGNIFICANT_DELAY};
use crate::id::{FaultId, NodeId, StepIndex};
use crate::phrase;
use crate::protocol::Reports;
use crate::time::{Span, Time};
use crate::view::{Condition, Look};

use super::core::{Core, Link, Slot};
use super::nodes::Nodes;

/// Returns whether a node is a client. A client's suspicion is never a detection: only the system can detect a fault.
pub fn is_client(nodes: &dyn Nodes, slot: usize) -> bool {
    nodes.view(slot).is_some_and(|view| view.look == Look::Client)
}

impl Core {
    /// Applies the reports of the node in `slot` to the ledger.
    pub(crate) fn apply_reports(&mut self, nodes: &dyn Nodes, slot: usize, reports: &Reports) {
        for prefix in &reports.activations {
            self.activate_lab_faults(slot, prefix);
        }
        for (injected_in, note) in &reports.detections {
            self.record_self_detection(slot, *injected_in, note);
        }

        for &(injected_in, cured) in &reports.dormant_changes {
            self.update_dormant_fault(slot, injected_in, cured);
        }

        let mut explained = Vec::new();
        for &(suspect_id, waited) in &reports.timeouts {
            if self.record_timeout(nodes, slot, suspect_id, waited) {
                explained.push(suspect_id);
            }
        }

        for &suspect_id in &reports.tentative_suspicions {
            self.record_tentative_suspicion(nodes, slot, suspect_id);
        }

        for &(suspect_id, suspected) in &reports.suspicions {
            self.update_suspicion(
                nodes,
                slot,
                suspect_id,
                suspected,
                explained.contains(&suspect_id),
            );
        }

        // A correct suspicion in the same step has already identified the fault.
        let is_attributed = reports.tentative_suspicions.iter().any(|id| {
            self.roster.slot(*id).is_some_and(|suspect| self.cannot_answer(nodes, suspect, slot))
        });
        if !is_attributed && let Some(note) = &reports.unattributed_detection {
            self.ledger.record_detection(
                None,
                self.slots[slot].id,
                self.last_step_position(),
                &|| note.clone(),
            );
        }

        if reports.reports_overload {
            if self.record.is_some()
                && let Some(fault) = self.ledger.newest_harmful_fault()
                && self.injection_step(fault) > Some(0)
            {
                self.blame_step_on_fault(fault);
            }
            self.ledger.detect_overload(self.slots[slot].id, self.last_step_position());
        }
    }

    /// Records that a node starts or stops suspecting another. `is_explained` is true if the suspicion follows a
    /// [timeout](Core::record_timeout) that has already detected a fault.
    pub(crate) fn update_suspicion(
        &mut self,
        nodes: &dyn Nodes,
        slot: usize,
        suspect_id: NodeId,
        suspected: bool,
        is_explained: bool,
    ) {
        let suspects = &mut self.slots[slot].suspects;
        let index = suspects.binary_search(&suspect_id);
        match (suspected, index) {
            (true, Err(index)) => suspects.insert(index, suspect_id),
            (false, Ok(index)) => {
                suspects.remove(index);
                return;
            }
            (true, Ok(_)) | (false, Err(_)) => return,
        }

        let Some(suspect) = self.roster.slot(suspect_id) else { return };
        let by = self.slots[slot].id;
        let moment = self.last_step_position();
        let (fault, step) = self.silence_cause(slot, suspect);
        if let Some(record) = &mut self.record {
            record.blames = record.blames.or(step);
        }

        if is_explained || is_client(nodes, slot) {
            return;
        }

        // A node that has just been resumed has heard from nobody, because it was not listening.
        let own_pause = self.slots[slot].ended_fault.filter(|(_, ended)| *ended == self.now);
        let own_pause = if self.blocking_fault(slot, suspect).is_none() && slot != suspect {
            own_pause
        } else {
            None
        };

        let fault = own_pause.map(|(pause, _)| pause).or(fault);
        if own_pause.is_none() && self.cannot_answer(nodes, suspect, slot) {
            self.record_detection(fault, slot, suspect, &|| {
                if by == suspect_id {
                    phrase!("{by} has found a fault in itself")
                } else {
                    phrase!("{by} suspects {suspect_id}")
                }
            });
        } else {
            // A step without a fault is a random message loss.
            let fault =
                fault.or_else(|| step.and_then(|_| self.ledger.blame_network_change(moment)));
            let RunPoint { time, step, .. } = moment;

            // If a message from the suspect has just arrived, the suspicion was caused by that message and not by
            // silence.
            let has_answered = self.links[self.link_index(suspect, slot)].last_delivery == self.now;
            let fault = if fault.is_none() && has_answered {
                self.ledger.newest_harmful_fault()
            } else {
                fault
            };
            self.ledger.record_false_alarm(Alarm { by, of: suspect_id, time, step, fault }, moment);
        }
    }

    /// Records a tentative suspicion, which counts as a detection if the suspect really cannot answer, or has just
    /// passed the error of a defective node on to a client.
    pub(crate) fn record_tentative_suspicion(
        &mut self,
        nodes: &dyn Nodes,
        slot: usize,
        suspect_id: NodeId,
    ) {
        let Some(suspect) = self.roster.slot(suspect_id) else { return };
        if self.cannot_answer(nodes, suspect, slot) {
            let by = self.slots[slot].id;
            let (fault, _) = self.silence_cause(slot, suspect);
            let fault = fault.or_else(|| self.newest_triggered_fault(suspect));
            self.record_detection(fault, slot, suspect, &|| phrase!("{by} suspects {suspect_id}"));
        } else if self.links[self.link_index(suspect, slot)].last_delivery == self.now
            && is_client(nodes, slot)
            && let Some(fault) = self.ledger.newest_harmful_fault()
            && (0..self.slots.len()).any(|it| self.newest_active_lab_fault(it) == Some(fault))
        {
            // A healthy server has passed on the error of a defective one.
            let by = self.slots[slot].id;
            self.record_detection(Some(fault), slot, suspect, &|| {
                phrase!("{by} suspects {suspect_id}")
            });
        }
    }

    /// Records that a node's request has timed out after the duration `waited`. Returns whether a fault explains the
    /// timeout.
    pub fn record_timeout(
        &mut self,
        nodes: &dyn Nodes,
        slot: usize,
        suspect_id: NodeId,
        waited: Span,
    ) -> bool {
        let Some(suspect) = self.roster.slot(suspect_id) else { return false };
        let sent_at = Time(self.now.0.saturating_sub(self.slots[slot].clock.global_span(waited).0));
        let target = &self.slots[suspect];
        let recent_fault =
            target.ended_fault.filter(|(_, ended)| *ended >= sent_at).map(|(fault, _)| fault);

        // A cut that has lost nothing yet is not why an earlier request is unanswered.
        let has_had_effect = |id: &FaultId| {
            self.ledger.faults().any(|it| it.id == *id && it.has(FaultStage::Activated))
        };

        // Nor is a crash or a cut, if the request had already met a defect that has been detected.
        let record = |id: &FaultId| self.ledger.faults().find(|it| it.id == *id);
        let was_present =
            |id: &FaultId| record(id).is_some_and(|it| it.introduced().time <= sent_at);
        let met_defect = self.active_lab_faults(suspect).any(|id| {
            was_present(&id) && record(&id).is_some_and(|it| it.has(FaultStage::Detected))
        });

        let fault = self
            .blocking_fault(slot, suspect)
            .filter(|id| has_had_effect(id) && (!met_defect || was_present(id)))
            .or_else(|| self.newest_active_lab_fault(suspect))
            .or(self.latest_link_fault_since(slot, suspect, sent_at));

        let hangs_by = || {
            if nodes.has_active_fault(suspect) {
                self.newest_triggered_fault(suspect)
            } else {
                None
            }
        };

        let Some(fault) = fault.or(recent_fault).or(target.slow_fault).or_else(hangs_by) else {
            return false;
        };

        self.blame_step_on_fault(fault);
        let by = self.slots[slot].id;
        self.record_detection(Some(fault), slot, suspect, &|| {
            phrase!("{by} times out waiting for {suspect_id}")
        });
        true
    }

    /// Records the detection of `fault`. If it is one of the suspect's active lab-specific faults, the others count as
    /// detected too.
    fn record_detection(
        &mut self,
        fault: Option<FaultId>,
        slot: usize,
        suspect: usize,
        note: &dyn Fn() -> Phrase,
    ) {
        let by = self.slots[slot].id;
        let moment = self.last_step_position();
        let mut faults: Vec<_> = self.active_lab_faults(suspect).map(Some).collect();
        if !faults.contains(&fault) {
            faults = vec![fault];
        }
        for fault in faults {
            self.ledger.record_detection(fault, by, moment, note);
        }
    }

    /// Returns the fault that currently prevents `suspect` from answering the node in `slot`. Of several crashes and
    /// cuts, that is the oldest, because the later ones changed nothing for this node. A cut towards the suspect counts
    /// last, because heartbeats do not need that direction.
    fn blocking_fault(&self, slot: usize, suspect: usize) -> Option<FaultId> {
        let cut = |from, to| self.links[self.link_index(from, to)].cut_fault;
        let towards = cut(slot, suspect);
        let silencing =
            [self.slots[suspect].down_fault, cut(suspect, slot)].into_iter().flatten().min();
        silencing
            .filter(|it| {
                towards.is_none_or(|towards| *it < towards) || self.ledger.is_activated(*it)
            })
            .or(towards)
            .or_else(|| self.newest_active_lab_fault(suspect))
    }

    /// Returns the latest fault that has lost or delayed a message between two nodes at or after `since`.
    fn latest_link_fault_since(&self, slot: usize, suspect: usize, since: Time) -> Option<FaultId> {
        let links = [self.link_index(suspect, slot), self.link_index(slot, suspect)];
        let disturbances = links.into_iter().filter_map(|link| self.links[link].last_disturbance);
        let latest = disturbances.max_by_key(|(_, time)| *time);
        latest.filter(|(_, time)| *time >= since).map(|(fault, _)| fault)
    }

    /// Returns whether `suspect` cannot answer `by`, in which case `by` is right to suspect it.
    pub(crate) fn cannot_answer(&self, nodes: &dyn Nodes, suspect: usize, by: usize) -> bool {
        let target = &self.slots[suspect];
        let inbound = &self.links[self.link_index(suspect, by)];
        let outbound = &self.links[self.link_index(by, suspect)];

        // The node is still busy with an event.
        let hangs = target.busy_until > self.now;
        let recent_fault = self.recently_ended_fault(target, inbound).is_some();
        target.condition != Condition::Up
            || !target.lab_faults.is_empty()
            || nodes.has_active_fault(suspect)
            || nodes.is_overloaded(suspect)
            || inbound.cut_fault.is_some()
            || outbound.cut_fault.is_some()
            || ((hangs || recent_fault) && inbound.last_loss.is_none())
    }

    /// Returns a fault that has ended but still explains a suspicion. That is the case if no message from the suspect
    /// has arrived since the fault ended, or if the fault ended so recently that earlier requests may be unanswered or
    /// answered wrongly.
    fn recently_ended_fault(&self, target: &Slot, inbound: &Link) -> Option<FaultId> {
        let (fault, ended) = target.ended_fault?;
        let explains = ended >= inbound.last_delivery || self.now.since(ended) < self.ledger.settle;
        explains.then_some(fault)
    }

    /// Returns why the node in `slot` has not heard from `suspect`: the fault responsible, and the step to which the
    /// "why?" trace leads.
    fn silence_cause(&self, slot: usize, suspect: usize) -> (Option<FaultId>, Option<StepIndex>) {
        let target = &self.slots[suspect];
        let inbound = &self.links[self.link_index(suspect, slot)];
        let outbound = &self.links[self.link_index(slot, suspect)];
        let caused_by = |fault: FaultId| (Some(fault), self.injection_step(fault));
        if let Some(fault) = self.blocking_fault(slot, suspect) {
            return caused_by(fault);
        }

        for link in [inbound, outbound] {
            match link.last_loss {
                Some((_, Some(fault))) => return caused_by(fault),
                Some((step, None)) => return (None, Some(step)),
                None => {}
            }
        }

        if let Some(fault) = self.recently_ended_fault(target, inbound) {
            // A node that has been heard since then is silent for another reason.
            let is_back =
                target.ended_fault.is_some_and(|(_, ended)| ended < inbound.last_delivery);
            let is_slow = target.processing_delay >= SIGNIFICANT_DELAY;
            return match target.slow_fault {
                Some(slow_fault) if is_back && is_slow => caused_by(slow_fault),
                _ => caused_by(fault),
            };
        }

        let lasting = target.slow_fault.or(target.slow_disk_fault).or(target.skew_fault);
        let altered = self.link_settings(suspect, slot).1.or(self.link_settings(slot, suspect).1);
        let recently = Time(self.now.0.saturating_sub(self.ledger.settle.0));
        let delayed = self.latest_link_fault_since(slot, suspect, recently);
        match lasting
            .or(altered)
            .or(self.slots[slot].skew_fault)
            .or(delayed)
            .or(self.slots[slot].slow_fault)
        {
            Some(fault) => caused_by(fault),
            None => (None, None),
        }
    }

    /// Returns the step that injected a fault, if the ledger still has its record.
    fn injection_step(&self, fault: FaultId) -> Option<StepIndex> {
        let record = self.ledger.faults().find(|record| record.id == fault);
        record.map(|record| record.introduced().step)
    }

    /// Makes the "why?" trace lead from the current step to a fault.
    pub(crate) fn blame_step_on_fault(&mut self, fault: FaultId) {
        if self.record.is_none() {
            return;
        }
        let step = self.injection_step(fault);
        if let Some(record) = &mut self.record {
            record.blames = record.blames.or(step);
        }
    }
}
