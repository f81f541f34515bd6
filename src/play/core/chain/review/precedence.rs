//! Checks the choice of the fault that the chain shows against each of its rivals.

use faultline_sim::faults::FaultStage::{Activated, Failure, Recovered};

use super::Review;
use crate::chain::amend::remove;
use crate::chain::suspects::Suspect;
use crate::chain::{Bearing, most_relevant_fault};
use crate::fault_action::FaultAction;

impl Review<'_> {
    /// Passes the lead to a fault that explains the present better.
    pub(super) fn challenge_lead(&mut self, suspects: &[Suspect]) {
        let index = most_relevant_fault(&self.faults);
        let Some(lead) = suspects.iter().find(|it| Some(it.index) == index) else { return };
        let is_harmless = self.replays.trial(self.session, lead).0.adds_no_harm(lead.end);
        let rival = suspects.iter().filter(|it| it.index != lead.index).find(|rival| {
            self.outlasts(rival, lead)
                || self.preempts(rival, lead)
                || self.is_bottleneck(rival, lead)
                || self.has_taken_over(rival, lead)
                || self.has_better_evidence(rival, lead)
                || is_harmless && self.is_origin(rival, lead)
        });
        if let Some(rival) = rival {
            for (index, fault) in self.faults.iter_mut().enumerate() {
                fault.relevance.role.is_outweighed = index != rival.index;
            }
            let relevance = &mut self.faults[rival.index].relevance;
            (relevance.is_superseded, relevance.is_preempted, relevance.role.is_unrelated) =
                (false, false, false);
        }
        let lead = rival.unwrap_or(lead);
        for other in suspects.iter().filter(|_| self.scene.service.failed) {
            if self.outlasts(lead, other) {
                remove(&mut self.faults[lead.index].record, &[Recovered]);
                self.faults[lead.index].relevance.shares_failure &= suspects.len() > 2;
                let role = &mut self.faults[other.index].relevance.role;
                (role.is_unrelated, role.keeps_users_unserved) = (true, false);
            }
        }
    }

    /// Returns whether `lead` has ended, and `rival` keeps users from being served without its help.
    fn outlasts(&self, rival: &Suspect, lead: &Suspect) -> bool {
        let (own, other) = (&self.faults[rival.index], &self.faults[lead.index]);
        if !own.record.present
            || other.record.present
            || other.relevance.keeps_node_down
            || self.scene.damage.is_some()
        {
            return false;
        }
        if !self.scene.service.failed {
            return self.scene.service.total == 1
                && rival.is_destructive
                && (own.relevance.holds_up_users
                    || own.relevance.role.keeps_users_unserved && own.record.has(Activated))
                && !own.relevance.worsens_no_outcome;
        }
        let shares = [own, other].map(|it| it.relevance.role.may_keep_users_unserved);
        if own.relevance.is_far_behind
            && other.doubtful.contains(&Failure)
            && shares == [true, false]
        {
            return true;
        }
        // A slowdown or a defect makes users fail now and then, at times that any other fault shifts.
        let recurs = own.record.has(Failure)
            && (own.is_blamed_now() || own.relevance.is_needed)
            && !own.relevance.is_tolerated_alone
            && !rival.is_destructive;
        (other.relevance.is_long_over || recurs && other.relevance.worsens_no_outcome)
            && !other.relevance.fails_alone
            && (recurs || own.relevance.is_sufficient && own.record.has(Activated))
    }

    /// Returns whether `lead` is a slowdown, and as many users fail through an earlier crash, pause or cut alone.
    fn preempts(&self, rival: &Suspect, lead: &Suspect) -> bool {
        let (own, other) = (&self.faults[rival.index], &self.faults[lead.index]);
        FaultAction::of(&other.record).keyword == "slow"
            && !other.relevance.role.may_keep_users_unserved
            && !other.relevance.has_window
            && rival.index < lead.index
            && rival.is_destructive
            && own.record.present
            && own.is_blamed_now()
            && own.relevance.is_sufficient
    }

    /// Returns whether `rival` is both needed and enough for the present failure, and `lead` is neither. A present `lead`
    /// gives way only to a crash, pause or cut.
    fn has_taken_over(&self, rival: &Suspect, lead: &Suspect) -> bool {
        let [own, other] = [rival, lead]
            .map(|it| &self.faults[it.index])
            .map(|it| [it.record.present, it.relevance.is_needed, it.relevance.is_sufficient]);
        let is_stronger = !other[0] || rival.is_destructive && !lead.is_destructive;
        own == [true; 3] && other[1..] == [false; 2] && is_stronger && self.scene.damage.is_none()
    }

    /// Returns whether both have ended, and only `rival` has a confirmed failure, or causes the present error.
    fn has_better_evidence(&self, rival: &Suspect, lead: &Suspect) -> bool {
        let (own, other) = (&self.faults[rival.index], &self.faults[lead.index]);
        !own.record.present
            && !other.record.present
            && own.is_blamed_now()
            && !own.doubtful.contains(&Failure)
            && (other.doubtful.contains(&Failure)
                || own.relevance.is_needed
                    && [own, other].map(|it| it.bearing("error"))
                        == [Bearing::Cause, Bearing::Separate].map(Some))
    }

    /// Returns whether `lead` is a defect, and the only user fails mostly because `rival` keeps a node from keeping up.
    fn is_bottleneck(&self, rival: &Suspect, lead: &Suspect) -> bool {
        let own = &self.faults[rival.index];
        FaultAction::of(&self.faults[lead.index].record).keyword == "fault"
            && self.scene.service.total == 1
            && own.relevance.is_far_behind
            && (own.is_blamed_now() && own.relevance.is_needed
                || own.is_bystander && own.relevance.has_recent_cost)
    }

    /// Returns whether `rival` has done the harm to which `lead` has added nothing.
    fn is_origin(&self, rival: &Suspect, lead: &Suspect) -> bool {
        let (own, other) = (&self.faults[rival.index], &self.faults[lead.index]);
        if !lead.is_destructive && !other.record.has(Activated) && other.relevance.is_incidental {
            return own.record.present && own.record.harms();
        }
        if !lead.is_destructive && other.relevance.is_ineffective && !self.scene.service.failed {
            return rival.is_destructive && own.relevance.holds_up_users && own.record.harms();
        }
        let is_subject = FaultAction::of(&own.record).keyword == "fault"
            && FaultAction::of(&other.record).is_stop()
            && !other.relevance.has_window
            && !other.relevance.stops_client
            && own.record.harms()
            && (!own.record.present || self.scene.damage.is_some())
            && own.bearings.iter().any(|it| it.0 != "error" && it.1 == Bearing::Cause);
        let has_failure = |it: &Suspect| it.alone.map(|it| it.failure_at.is_some());
        let is_enough = !other.record.present
            && !other.relevance.keeps_node_down
            && !own.record.present
            && !own.relevance.is_long_over
            && !own.relevance.role.is_outweighed
            && [rival, lead].map(has_failure) == [Some(true), Some(false)];
        rival.index < lead.index
            && own.record.has(Failure)
            && (is_subject && other.record.has(Failure) || is_enough)
    }
}
