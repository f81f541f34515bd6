//! Suspicions: whether one is right, and what has kept the suspect silent.

use crate::faults::{Alarm, Moment};
use crate::id::{FaultId, NodeId, StepIndex};
use crate::view::{Condition, Look};

use super::core::{Core, Link, Slot};
use super::nodes::Nodes;

impl Core {
    /// A node tells that it takes another for failed, or no longer does.
    pub fn suspicion(&mut self, nodes: &dyn Nodes, slot: usize, of: NodeId, suspected: bool) {
        let suspects = &mut self.slots[slot].suspects;
        let place = suspects.binary_search(&of);
        match (suspected, place) {
            (true, Err(place)) => suspects.insert(place, of),
            (false, Ok(place)) => {
                suspects.remove(place);
                return;
            }
            (true, Ok(_)) | (false, Err(_)) => return,
        }
        let Some(suspect) = self.roster.slot(of) else { return };
        let by = self.slots[slot].id;
        let moment = self.moment();
        let (fault, step) = self.silence(slot, suspect);
        if let Some(record) = &mut self.record {
            record.blames = record.blames.or(step);
        }
        // A client that gives up notices a failure. To detect one is up to the system.
        if nodes.view(slot).is_some_and(|view| view.look == Look::Client) {
            return;
        }
        if self.is_silent(nodes, suspect, slot) {
            self.ledger.detect(fault, by, moment, &|| match by == of {
                true => format!("{by} has found a fault in itself"),
                false => format!("{by} suspects {of}"),
            });
        } else {
            let Moment { time, step, .. } = moment;
            self.ledger.false_alarm(Alarm { by, of, time, step, fault }, moment);
        }
    }

    /// A node has begun to doubt another.
    pub fn doubt(&mut self, nodes: &dyn Nodes, slot: usize, of: NodeId) {
        let Some(suspect) = self.roster.slot(of) else { return };
        if self.is_silent(nodes, suspect, slot) {
            let (by, moment) = (self.slots[slot].id, self.moment());
            let (fault, _) = self.silence(slot, suspect);
            self.ledger.detect(fault, by, moment, &|| format!("{by} suspects {of}"));
        }
    }

    /// Whether a node cannot answer another, so that it is right to suspect it.
    pub fn is_silent(&self, nodes: &dyn Nodes, suspect: usize, by: usize) -> bool {
        let there = &self.slots[suspect];
        let from_there = &self.links[self.link(suspect, by)];
        let to_there = &self.links[self.link(by, suspect)];
        // What it does now is not done yet.
        let hangs = there.busy_until > self.now;
        let was_away = self.excuse(there, from_there).is_some();
        there.condition != Condition::Up
            || there.ails_by.is_some()
            || nodes.ails(suspect)
            || nodes.overloaded(suspect)
            || from_there.cut_by.is_some()
            || to_there.cut_by.is_some()
            || ((hangs || was_away) && from_there.silenced.is_none())
    }

    /// The fault that explains a suspicion though it is over: nothing has come since, or it was over only a moment ago,
    /// and what was asked before is still owed, or was answered badly.
    fn excuse(&self, there: &Slot, from_there: &Link) -> Option<FaultId> {
        let (fault, ended) = there.excuse?;
        let explains = ended >= from_there.heard || self.now.since(ended) < self.ledger.settle;
        explains.then_some(fault)
    }

    /// What has kept one node from hearing another: the fault, and the step to which "why?" leads.
    fn silence(&self, slot: usize, suspect: usize) -> (Option<FaultId>, Option<StepIndex>) {
        let there = &self.slots[suspect];
        let from_there = &self.links[self.link(suspect, slot)];
        let to_there = &self.links[self.link(slot, suspect)];
        let begun = |fault: FaultId| (Some(fault), self.introduced(fault));
        let present = there.down_by.or(there.ails_by).or(from_there.cut_by).or(to_there.cut_by);
        if let Some(fault) = present {
            return begun(fault);
        }
        for link in [from_there, to_there] {
            match link.silenced {
                Some((_, Some(fault))) => return begun(fault),
                Some((step, None)) => return (None, Some(step)),
                None => {}
            }
        }
        if let Some(fault) = self.excuse(there, from_there) {
            return begun(fault);
        }
        let lasting = there.slow_by.or(there.slow_disk_by).or(there.skew_by);
        let altered = self.settings(suspect, slot).1.or(self.settings(slot, suspect).1);
        match lasting.or(altered).or(self.slots[slot].skew_by) {
            Some(fault) => begun(fault),
            None => (None, None),
        }
    }

    /// The step in which a fault was injected, while the ledger knows it.
    fn introduced(&self, fault: FaultId) -> Option<StepIndex> {
        let record = self.ledger.faults().find(|record| record.id == fault);
        record.map(|record| record.introduced().step)
    }

    /// Lets "why?" lead from this step to a fault.
    pub fn blame(&mut self, fault: FaultId) {
        if self.record.is_none() {
            return;
        }
        let step = self.introduced(fault);
        if let Some(record) = &mut self.record {
            record.blames = record.blames.or(step);
        }
    }
}
