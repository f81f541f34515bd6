//! Marks the stages that no replay confirms, so that the page does not state them as facts.

use faultline_sim::faults::FaultStage::{
    Activated, Detected, Error, Failure, FalseAlarm, Recovered,
};
use faultline_sim::faults::HistoryEntry;
use faultline_sim::requests::WINDOW;
use faultline_sim::{Audience, RequestLog, Time};

use super::Review;
use super::stages::TIME_MARGIN;
use crate::chain::ShownFault;
use crate::chain::amend::remove;
use crate::chain::suspects::Suspect;
use crate::fault_action::FaultAction;
use crate::headline::has_goal_window;

/// Dependent nodes are counted only around events. If there are fewer than this, any fault changes their numbers.
const MANY_DEPENDENTS: u32 = 100;

impl Review<'_> {
    /// Marks the stages that were reached while another fault was at work, and that may belong to that one.
    pub(super) fn doubt_stages(&mut self, suspect: &Suspect, all: &[Suspect]) {
        let Some(alone) = suspect.alone else { return };
        let is_unproven = self.replaces_another(suspect, all);
        let is_heir = self.is_successor(suspect) || is_unproven;
        let (scene, fault) = (self.scene, &mut self.faults[suspect.index]);
        let (trial, _) = self.replays.trial(self.session, suspect);
        let ShownFault { record, relevance, timing, .. } = &*fault;
        let first = |stage| record.history.iter().find(|it| it.stage == stage);
        let is_confirmed = |entry: &&HistoryEntry| match entry.stage {
            // A later fault can end the trouble by taking away those who would notice it.
            Recovered if record.present => alone.recovered_at.is_some() || !alone.harms,
            _ if timing.overlap.is_none_or(|it| entry.time < it) => true,
            Error if FaultAction::of(record).is_cut() && !record.has(Activated) && !is_heir => {
                fault.is_timed(entry)
            }
            Error if alone.error_at.is_some() || record.has(Failure) => true,
            Error => {
                !trial.happens_anyway(entry)
                    && (suspect.is_destructive
                        || !relevance.worsens_no_outcome
                        || trial.errors(scene.time).is_some_and(|it| it.added_error().is_some()))
            }
            Failure => {
                fault.is_timed(entry)
                    || !trial.adds_no_harm(suspect.end)
                    || relevance.has_done_damage
                    || (relevance.is_needed || relevance.fails_alone) && record.has(Activated)
                    || is_heir && scene.service.failed
                    || is_unproven && trial.first_harm(scene.time).is_some()
            }
            Detected => {
                let is_like_alone = |(time, _): (Time, _)| {
                    let follows_failure = |time| {
                        first(Failure).is_some_and(|it| {
                            !relevance.has_window && fault.is_timed(it) && it.time < time
                        })
                    };
                    time <= entry.time + TIME_MARGIN
                        && follows_failure(time) == follows_failure(entry.time)
                };
                let is_own =
                    alone.detection.map_or(FaultAction::of(record).is_stop(), is_like_alone);
                (is_own || fault.is_timed(entry)) && !trial.happens_anyway(entry)
            }
            Recovered => fault.is_timed(entry) || !scene.service.failed,
            _ => !trial.happens_anyway(entry),
        };
        let reached =
            [Error, Failure, Detected, FalseAlarm, Recovered].into_iter().filter_map(first);
        fault.doubtful = reached.filter(|it| !is_confirmed(it)).map(|it| it.stage).collect();
        if fault.doubtful.iter().any(|it| [Error, Failure].contains(it)) {
            fault.doubtful.push(Recovered);
        }
        if fault.doubtful.contains(&Error) && !fault.record.has(Failure) && !suspect.is_destructive
        {
            remove(&mut fault.record, &[Error, Recovered]);
        }
    }

    /// Notes whether the requests that the page counts would have fared better without a fault, even if by chance.
    pub(super) fn measure_cost(&mut self, suspect: &Suspect) {
        let (scene, relevance) = (self.scene, &mut self.faults[suspect.index].relevance);
        let audience = self.session.run().requests().map(RequestLog::audience);
        let is_design = has_goal_window(&scene.service);
        if !is_design
            && (relevance.is_long_over
                || audience == Some(Audience::Dependents) && scene.service.total < MANY_DEPENDENTS)
        {
            return;
        }
        // A design's goal, or an individual user, remembers more than the last second.
        let is_remembered = is_design || !relevance.has_window && scene.service.total <= 2;
        let failure = scene.failures.last().filter(|_| scene.service.failed && is_remembered);
        let start = Time(failure.map_or(scene.time, |it| it.0).0.saturating_sub(WINDOW.0));
        let (trial, _) = self.replays.trial(self.session, suspect);
        relevance.has_recent_cost = trial.has_cost(start, scene.time);
    }
}
