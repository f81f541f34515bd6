//! Keeps the faults that have no part in the trouble from being read as its causes.

use faultline_sim::Claim;
use faultline_sim::faults::FaultStage;

use super::causes::{Named, Sentences};
use super::general::Situation;
use super::omitted::{is_named, names};
use super::suspects::{Reach, Suspect};
use crate::chain::Bearing;

impl Situation<'_> {
    /// Rewords the first of these claims that would be taken for the cause of a lab's words, although it is not.
    pub fn set_apart(&self, id: &str, claims: &mut Sentences) {
        let all = self.suspects();
        if claims.optional.iter().any(|it| it.id == "separate_fault") {
            return;
        }
        let is_explained =
            all.iter().any(|it| it.is_lead && !it.record.present && it.shown.relevance.fails_alone);
        let is_separate = |it: &Suspect| {
            it.shown.bearing(id) == Some(Bearing::Separate)
                || is_explained
                    && it.shown.relevance.is_tolerated_alone
                    && !it.record.has(FaultStage::Failure)
        };
        for claim in
            claims.required.iter_mut().skip(claims.comes_first.into()).chain(&mut claims.optional)
        {
            let faults: Vec<&Suspect> = all.iter().filter(|it| names(claim, it)).collect();
            if let [fault] = faults[..]
                && fault.is_present
                && is_separate(fault)
                && !(fault.shown.relevance.is_needed && self.scene.service.total == 1)
                && !self.has_crowd()
            {
                *claim = fault.claim("separate_fault");
                return;
            }
        }
    }

    /// Removes the claims about faults that have changed no outcome, if another fault is named. A present crash, pause
    /// or cut may matter later, so one of them is mentioned last.
    pub fn remove_idle(&self, named: &Named, claims: &mut Sentences) {
        let all = self.suspects();
        let is_idle = |it: &Suspect| self.is_idle(it) && !named.is_caused_by(it);
        let stated: Vec<&Claim> = claims.required.iter().chain(&claims.optional).collect();
        let is_cause = |it: &Suspect| {
            !is_idle(it)
                && (it.is_lead || !it.shown.relevance.worsens_no_outcome)
                && is_named(it, named, &stated, &all)
        };
        if !all.iter().any(is_cause) {
            return;
        }
        let mut separate = None;
        for list in [&mut claims.required, &mut claims.optional] {
            list.retain(|claim| {
                let mut faults = all.iter().filter(|it| names(claim, it));
                if faults.clone().next().is_none()
                    || !faults.clone().all(is_idle)
                    || claim.id == "unused_link_cut"
                {
                    return true;
                }
                separate =
                    separate.or(faults.find(|it| it.is_present && it.reach > Reach::Behaviour));
                false
            });
        }
        claims.comes_first &= !claims.required.is_empty();
        claims.optional.extend(separate.map(|it| it.claim("separate_fault")));
    }

    fn is_idle(&self, fault: &Suspect) -> bool {
        let relevance = fault.shown.relevance;
        let may_block = fault.reach == Reach::SinglePoint
            && fault.is_present
            && self.scene.service.total == 1
            && !self.has_crowd()
            || relevance.stalls
            || relevance.fails_alone
            || relevance.stops_client
            || relevance.role.keeps_users_unserved;
        match () {
            () if self.scene.service.failed
                || fault.is_present && fault.reach > Reach::Behaviour =>
            {
                relevance.is_ineffective
                    && !(may_block
                        || relevance.has_held_up
                        || fault.is_lead
                        || self.has_client(&fault.nodes))
            }
            // A client that has come back has merely asked at another time.
            () if fault.action.is_stop() && self.has_client(&fault.nodes) => {
                !fault.record.has(FaultStage::Error) && !fault.is_lead
            }
            () => relevance.worsens_no_outcome && !relevance.delays_alone && !may_block,
        }
    }
}
