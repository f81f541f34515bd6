//! Acquits a fault that would have harmed users, but came after another one had done so.

use faultline_sim::faults::FaultStage::{Activated, Error, Failure};
use faultline_sim::{Audience, Outcome, RequestLog, Scene};

use super::Review;
use crate::chain::ShownFault;
use crate::chain::amend::clear;
use crate::chain::pending::{are_clients_stopped, stops_client};
use crate::chain::suspects::Suspect;
use crate::fault_action::FaultAction;
use crate::headline::has_goal_window;

impl Review<'_> {
    /// Returns whether a fault has ended another. Its replay then proves nothing, because the other remains in it.
    pub(super) fn replaces_another(&self, suspect: &Suspect, all: &[Suspect]) -> bool {
        let ShownFault { record, relevance, .. } = &self.faults[suspect.index];
        let start = record.introduced().time;
        // A partition that is left out still ends the earlier one, but a crowd's overload can hide the difference.
        let is_proof = FaultAction::of(record).is_cut()
            && (!relevance.has_window || are_clients_stopped(self.scene));
        !is_proof
            && all.iter().any(|it| {
                it.index < suspect.index && self.faults[it.index].record.ended == Some(start)
            })
    }

    /// Takes the failure from a fault that has harmed no further request, if that failure is over or is not its own.
    pub(super) fn acquit_harmless(&mut self, suspects: &[Suspect]) {
        let (mut harmless, mut has_cause) = (Vec::new(), false);
        for suspect in suspects.iter().filter(|it| self.faults[it.index].record.has(Failure)) {
            let relevance = self.faults[suspect.index].relevance;
            let is_exempt = self.replaces_another(suspect, suspects) || self.scene.damage.is_some();
            let is_heir = self.is_successor(suspect) && !relevance.has_held_up;
            let (trial, _) = self.replays.trial(self.session, suspect);
            let is_past = !self.scene.service.failed && trial.changes_nothing(suspect.end);
            // Every request meets a slow client, which harms none unless a deadline passes.
            let totals = self.scene.requests.totals();
            let only_delays = FaultAction::of(&self.faults[suspect.index].record).keyword == "slow"
                && totals[Outcome::Late] + totals[Outcome::Unanswered] == 0;
            let is_early = (relevance.has_window || !self.scene.service.failed)
                && relevance.is_tolerated_alone
                && !relevance.stalls
                && !(relevance.role.is_involved && self.scene.service.failed && !only_delays);
            let has_no_users =
                self.faults[..suspect.index].iter().any(|it| it.relevance.stops_all_requests)
                    && (relevance.has_window
                        || has_goal_window(&self.scene.service)
                        || !relevance.stops_client);
            has_cause |= has_no_users;
            if !trial.adds_no_harm(suspect.end) {
                has_cause = true;
            } else if !is_exempt && (is_past || is_early || is_heir || has_no_users) {
                harmless.push((suspect.index, only_delays));
            }
        }
        for (index, only_delays) in harmless.into_iter().filter(|_| has_cause) {
            clear(&mut self.faults[index]);
            self.faults[index].relevance.role.is_unrelated |= only_delays;
            self.faults[index].relevance.role.keeps_users_unserved &= !only_delays;
        }
    }

    /// Returns whether users have fared no worse with a fault than without it.
    fn is_idle(&mut self, suspect: &Suspect, all: &[Suspect]) -> bool {
        let (scene, fault) = (self.scene, &self.faults[suspect.index]);
        let (role, is_client) = (fault.relevance.role, stops_client(scene, &fault.record));
        if self.replaces_another(suspect, all) && !is_client {
            return false;
        }
        let is_heir = self.is_successor(suspect) && !fault.relevance.has_window;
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
        // Dependent nodes that this fault cuts off stay unserved, however many others would be in their place.
        if has_dependents && suspect.is_destructive && fault.relevance.is_dominant {
            return false;
        }
        // A stopped client, or a general who turns traitor, is neither served nor harmed.
        if is_client || has_dependents && FaultAction::of(&fault.record).keyword == "fault" {
            return trial.adds_no_harm(suspect.end);
        }
        (is_heir || !(role.keeps_users_unserved || role.is_involved && scene.service.failed))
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

/// Acquits an ended fault that no failing request has met, if the setup has a weakness, or the failure is a new one.
pub(super) fn acquit_bygones(faults: &mut [ShownFault], log: &RequestLog, scene: &Scene) {
    let is_weakness = |it: &ShownFault| it.record.introduced().step == 0 && it.record.known > 0;
    let has_weakness = faults.iter().any(|it| is_weakness(it) && it.is_blamed_now());
    let onset = scene.failures.last().filter(|_| scene.damage.is_none()).map(|it| it.0);
    for ShownFault { record, relevance, .. } in faults {
        let action = FaultAction::of(record);
        let leaves_no_backlog = action.is_cut() || action.keyword == "crash";
        let is_new_failure = relevance.is_long_over
            && record.ended < onset
            && record.history.iter().any(|it| it.stage == Failure && Some(it.time) < onset);
        let is_bygone = (has_weakness && leaves_no_backlog || is_new_failure && action.is_cut())
            && relevance.has_window
            && !record.present
            && relevance.is_harm_visible
            && log.percent_harmed_by(record.id) == 0
            && !relevance.has_held_up;
        relevance.is_superseded |= is_bygone;
        relevance.role.keeps_users_unserved &= !is_bygone;
    }
}
