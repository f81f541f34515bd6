//! Acquits a fault that would have harmed users, but came after another one had done so.

use faultline_sim::Audience;
use faultline_sim::faults::FaultStage::{Activated, Error, Failure};

use super::Review;
use crate::chain::amend::clear;
use crate::chain::pending::{are_clients_stopped, stops_client};
use crate::chain::suspects::Suspect;
use crate::fault_action::FaultAction;
use crate::headline::has_goal_window;

impl Review<'_> {
    /// Returns whether users have fared no worse with a fault than without it.
    fn is_idle(&mut self, suspect: &Suspect, all: &[Suspect]) -> bool {
        let (scene, fault) = (self.scene, &self.faults[suspect.index]);
        let (role, is_client) = (fault.relevance.role, stops_client(scene, &fault.record));
        // The replay without a successor proves nothing, because the replaced fault remains in it.
        let replaces = |other: &Suspect| {
            other.index < suspect.index
                && self.faults[other.index].record.ended == Some(fault.record.introduced().time)
        };
        if all.iter().any(replaces) && !is_client {
            return false;
        }
        let has_dependents = !has_goal_window(&scene.service)
            && self
                .session
                .run()
                .requests()
                .is_some_and(|it| it.audience() == Audience::Dependents);
        let (trial, _) = self.replays.trial(self.session, suspect);
        // A design's goal remembers the requests that other faults failed before its users stopped.
        if is_client && has_goal_window(&scene.service) && fault.relevance.is_tolerated_alone {
            return true;
        }
        // A stopped client, or a general who turns traitor, is neither served nor harmed.
        if is_client || has_dependents && FaultAction::of(&fault.record).keyword == "fault" {
            return trial.adds_no_harm(suspect.end);
        }
        !(role.keeps_users_unserved || role.is_involved && scene.service.failed)
            && trial.changes_nothing(suspect.end)
    }

    /// Takes the blame from each fault without which users have fared no better, if another one made a difference.
    pub(super) fn acquit_preempted(&mut self, suspects: &[Suspect]) {
        let scene = self.scene;
        let (mut idle, mut effective): (Vec<&Suspect>, Vec<&Suspect>) =
            suspects.iter().partition(|it| self.is_idle(it, suspects));
        // If each fault alone would have done the same, the oldest one came first.
        if effective.is_empty() {
            effective.extend(idle.pop_if(|it| it.is_destructive && it.fails_alone()));
        }
        let worst = if scene.service.failed { Failure } else { Error };
        // Of two faults that each sustain the trouble, neither makes a difference.
        let rivals = idle.iter().filter(|it| self.faults[it.index].relevance.fails_alone).count();
        let is_cause = |it: &&Suspect| {
            let record = &self.faults[it.index].record;
            !self.faults[it.index].relevance.is_moot
                && record.has(worst)
                && record.harms()
                && (rivals < 2 || it.fails_alone() || are_clients_stopped(scene))
        };
        let causes: Vec<usize> =
            effective.into_iter().filter(is_cause).map(|it| it.index).collect();
        let mut has_lost_lead = false;
        for suspect in idle.into_iter().filter(|_| !causes.is_empty()) {
            let original = self.faults[suspect.index].clone();
            if !scene.service.failed
                && (original.record.has(Activated) || !original.relevance.are_users_waiting)
            {
                continue;
            }
            has_lost_lead |= !original.relevance.role.is_outweighed;
            for fault in self
                .faults
                .iter_mut()
                .filter(|it| it.record.id == original.record.id || it.repeats(&original))
            {
                if fault.record.has(Failure) {
                    clear(fault);
                }
                fault.relevance.is_preempted = true;
                fault.relevance.role.is_outweighed = true;
                fault.relevance.role.keeps_users_unserved = false;
            }
        }
        let leads = |it: &usize| {
            let relevance = self.faults[*it].relevance;
            !relevance.role.is_outweighed && !relevance.is_superseded
        };
        if has_lost_lead && !causes.iter().any(leads) {
            for index in causes {
                let relevance = &mut self.faults[index].relevance;
                (
                    relevance.is_superseded,
                    relevance.role.is_outweighed,
                    relevance.role.is_unrelated,
                ) = (false, false, false);
            }
        }
    }
}
