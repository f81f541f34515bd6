//! Checks the ledger's blame when faults overlap.
//!
//! The ledger judges a single run, in which a bystander can look like a cause. Replays [without a fault](super::trial)
//! and [with only that fault](super::solo) overrule it where the result is clear. Scripts and marks use the ledger alone,
//! because they must judge every step quickly.

mod detection;
mod effects;
mod failure;
mod precedence;
mod preemption;
mod proof;
mod stages;

use faultline_sim::faults::FaultStage::{Detected, Error, Failure};
use faultline_sim::{Audience, RequestLog, Scene};

use super::amend::clear;
use super::continues;
use super::relevance::is_void;
use super::roles::assign_roles;
use super::settings::unrecorded_settings;
use super::shown::{ShownFault, show_records, shown_faults};
use super::solo::is_congested;
use super::suspects::{Replays, Suspect};
use crate::Session;
use crate::press::Presses;
use failure::explains;
use stages::{mark_delays, unmask_stopped_users};

/// The replays that check the faults of one setup's runs. Keeping them makes the next frame cheap, and never changes
/// the result.
#[derive(Default)]
pub struct BlameReview(Replays);

impl BlameReview {
    /// Returns the [faults of the session's scene](shown_faults), each blamed only for the harm that it caused.
    pub fn faults(
        &mut self,
        session: &Session,
        scene: &Scene,
        presses: &Presses,
    ) -> Vec<ShownFault> {
        for setting in unrecorded_settings(scene, presses) {
            let (mut records, start) = (scene.faults.clone(), setting.introduced().time);
            records.insert(
                records.partition_point(|it| it.introduced().time <= start),
                setting.clone(),
            );
            let faults = show_records(session.lab(), scene, presses, &records);
            let faults = self.review(session, scene, presses, faults);
            let is_fault =
                |it: &ShownFault| it.record.has(Failure) && it.timing.alone_at(Failure).is_some();
            if faults.iter().any(|it| it.record.id == setting.id && is_fault(it)) {
                return faults;
            }
        }
        self.review(session, scene, presses, shown_faults(session.lab(), scene, presses))
    }

    fn review(
        &mut self,
        session: &Session,
        scene: &Scene,
        presses: &Presses,
        mut faults: Vec<ShownFault>,
    ) -> Vec<ShownFault> {
        unmask_stopped_users(&mut faults, session, scene);
        mark_delays(&mut faults, session, scene);
        let is_congested = is_congested(session.run());
        let audience = session.run().requests().map(RequestLog::audience);
        for ShownFault { record, relevance, .. } in &mut faults {
            relevance.has_held_up =
                session.run().requests().is_some_and(|it| it.has_held_up(record.id, scene.time));
            relevance.is_congested = is_congested;
            relevance.has_window = matches!(audience, Some(Audience::Crowd(_)));
        }
        // A step of a learner's program can take too long to repeat it.
        let is_python = session.run().program().is_some();
        let is_learners = is_python && session.setup().written_program().is_some();
        let is_harmless = scene.error.is_none()
            && !faults.iter().any(|it| it.record.has(Error))
            && faults.iter().filter(|it| it.record.has(Detected)).count() < 2;
        // The ledger misses the error of a single fault only if another error had begun just before it.
        let is_plain = faults.len() < 2
            && (scene.error.is_none() || faults.iter().all(|it| it.record.has(Error)));
        if is_plain || is_learners || is_python && is_harmless {
            return faults;
        }
        let suspects = self.0.suspects(session, scene, presses, &faults);
        let mut review = Review { replays: &mut self.0, session, scene, faults };
        if is_harmless {
            suspects.iter().for_each(|it| review.remove_doubtful_detection(it));
        } else {
            review.correct_stages(&suspects);
        }
        suspects.iter().for_each(|it| review.compare_times(it));
        // Reading the state of Python nodes in every replay would take longer than a frame.
        if !is_python {
            assign_roles(review.replays, session, scene, &suspects, &mut review.faults);
        }
        if !is_harmless {
            review.acquit_preempted(&suspects);
            review.acquit_harmless(&suspects);
            review.discount_chance(&suspects);
            review.compare_effects(&suspects);
            for suspect in &suspects {
                review.doubt_stages(suspect, &suspects);
                review.measure_cost(suspect);
                review.confirm_detection(suspect);
            }
            review.challenge_lead(&suspects);
        }
        if let Some(log) = session.run().requests() {
            preemption::acquit_bygones(&mut review.faults, log, scene);
        }
        review.faults
    }
}

/// The review of one scene.
struct Review<'a> {
    replays: &'a mut Replays,
    session: &'a Session,
    scene: &'a Scene,
    faults: Vec<ShownFault>,
}

impl Review<'_> {
    fn correct_stages(&mut self, suspects: &[Suspect]) {
        let scene = self.scene;
        let (void, suspects): (Vec<_>, Vec<_>) =
            suspects.iter().cloned().partition(|it| is_void(&self.faults[it.index].record, scene));
        for suspect in void {
            let fault = &mut self.faults[suspect.index];
            fault.record.history.truncate(1);
            fault.relevance.is_superseded = true;
        }
        let suspects = &suspects[..];
        let mut bystanders = Vec::new();
        for suspect in suspects {
            if self.clear_unused_cut(suspect) {
                continue;
            }
            let fails_anyway = self.judge_without(suspect);
            let is_cause = self.judge_alone(suspect, suspects);
            let record = &self.faults[suspect.index].record;
            let continues_pause =
                scene.faults.iter().any(|it| it.has(Failure) && continues(record, it, scene));
            bystanders.extend((fails_anyway && !is_cause && !continues_pause).then_some(suspect));
        }
        // If either of two faults would have been enough, the older one keeps the blame, unless it is harmless alone.
        let (slight, sufficient): (Vec<&Suspect>, Vec<_>) = bystanders
            .into_iter()
            .partition(|it| self.faults[it.index].relevance.is_tolerated_alone);
        for suspect in slight.into_iter().chain(sufficient) {
            let record = &self.faults[suspect.index].record;
            let is_obstacle =
                suspect.is_destructive && record.present && record.harms() && scene.service.failed;
            let is_relapse = !record.harms()
                && self.faults[suspect.index].relevance.is_tolerated_alone
                && self.faults[..suspect.index]
                    .iter()
                    .any(|it| it.record.present && it.record.has(Failure));
            if is_relapse || self.faults.iter().any(|other| explains(other, record, is_obstacle)) {
                clear(&mut self.faults[suspect.index]);
            }
        }
        for suspect in suspects {
            self.supersede(suspect);
            self.clear_slowdown(suspect);
            self.clear_latecomer(suspect);
            self.blame_predecessor(suspect, suspects);
            self.return_error(suspect, suspects);
            self.add_error(suspect);
        }
        for suspect in suspects {
            self.remove_foreign_stages(suspect);
            self.inherit_detection(suspect);
            self.share_setup_detection(suspect);
            self.remove_doubtful_detection(suspect);
            self.supersede_error(suspect);
        }
    }
}
