//! Checks the [roles](crate::chain::roles), which describe one moment, against each fault's effect on the whole run.

use faultline_sim::faults::FaultStage::{Activated, Error, Failure};

use super::Review;
use crate::chain::ShownFault;
use crate::chain::suspects::Suspect;
use crate::fault_action::FaultAction;
use crate::headline::clients;

impl Review<'_> {
    /// Takes its share from a fault that has only shifted the moments at which another one makes users fail.
    pub(super) fn discount_chance(&mut self, suspects: &[Suspect]) {
        let is_enough = |it: &ShownFault| {
            it.record.present && it.is_blamed_now() && !it.relevance.is_tolerated_alone
        };
        // Each of several clients may have its own obstacle.
        if !self.scene.service.failed
            || clients(self.scene).count() > 1
            || !self.faults.iter().any(is_enough)
        {
            return;
        }
        for suspect in suspects {
            let fault = &self.faults[suspect.index];
            let is_chance = fault.record.present
                && fault.record.has(Activated)
                && !fault.is_blamed_now()
                && !fault.relevance.fails_alone
                && !self.replaces_another(suspect, suspects)
                && self.replays.trial(self.session, suspect).0.changes_little(suspect.end);
            self.faults[suspect.index].relevance.role.keeps_users_unserved &= !is_chance;
        }
    }

    /// Notes which faults have changed no outcome, and which share their failure, if another fault has done harm.
    pub(super) fn compare_effects(&mut self, suspects: &[Suspect]) {
        let (mut idle, mut harmful) = (Vec::new(), Vec::new());
        for suspect in suspects {
            let is_unknown = self.replaces_another(suspect, suspects);
            let (trial, _) = self.replays.trial(self.session, suspect);
            let fault = &mut self.faults[suspect.index];
            fault.relevance.worsens_no_outcome =
                !is_unknown && trial.worsens_no_outcome(suspect.end);
            if !is_unknown && trial.changes_nothing(suspect.end) {
                idle.push(suspect.index);
            } else if is_missed(fault) {
                fault.relevance.role.keeps_users_unserved = true;
            } else if fault.is_blamed_now()
                && (!fault.relevance.is_long_over || fault.relevance.is_needed)
                && !trial.adds_no_harm(suspect.end)
            {
                harmful.push(suspect.index);
            }
        }
        let has_failed = self.scene.service.failed;
        let mut leaders = self.faults.iter().filter(|it| !it.relevance.role.is_outweighed);
        if has_failed && leaders.all(|it| it.is_bystander) {
            for index in &harmful {
                let relevance = &mut self.faults[*index].relevance;
                relevance.role.is_outweighed &= relevance.is_long_over;
            }
        }
        let is_current =
            |it: &&usize| self.faults[**it].record.present || self.faults[**it].relevance.is_needed;
        let current: Vec<usize> = harmful.iter().filter(is_current).copied().collect();
        let is_explained = self.faults.iter().enumerate().any(|(index, it)| {
            !idle.contains(&index)
                && if has_failed {
                    it.is_blamed_now()
                } else {
                    it.relevance.holds_up_users || it.relevance.has_held_up
                }
        });
        for (index, ShownFault { record, relevance, .. }) in self.faults.iter_mut().enumerate() {
            let is_idle = idle.contains(&index);
            relevance.is_ineffective = is_explained
                && is_idle
                && !record.has(Failure)
                && !relevance.role.keeps_users_unserved;
            let partners = if relevance.fails_alone { &current } else { &harmful };
            relevance.shares_failure = record.harms()
                && !relevance.is_sufficient
                && !relevance.stalls
                && partners.iter().any(|it| *it != index);
        }
    }
}

/// Returns whether a stopped or lying replica has no error of its own, but a waiting request may lack its vote.
fn is_missed(ShownFault { record, relevance, .. }: &ShownFault) -> bool {
    let is_active_defect = FaultAction::of(record).keyword == "fault" && record.has(Activated);
    (relevance.hits_one_of_many && relevance.has_held_up || is_active_defect)
        && !record.has(Error)
        && relevance.are_users_waiting
        && !relevance.has_window
        && !relevance.role.is_unrelated
}
