//! Admits that the faults that a headline names may not be the whole explanation. Naming a cause takes clear evidence,
//! whereas this takes only evidence that could be chance.

use faultline_sim::faults::FaultStage;
use faultline_sim::{Claim, claim};

use super::causes::Named;
use super::general::Situation;
use super::omitted::is_named;
use super::suspects::{Reach, Suspect};
use crate::chain::Bearing;

impl Situation<'_> {
    /// Returns the caveat for the headline `id`, if a fault may matter that is neither `named` nor `added`. The most
    /// specific wording comes first.
    pub fn caveats(&self, id: &str, named: &Named, added: &[&Claim]) -> Vec<Claim> {
        let (all, has_failed) = (self.suspects(), self.scene.service.failed);
        let (stated, mut others): (Vec<&Suspect>, Vec<&Suspect>) = all.iter().partition(|it| {
            let is_described = (it.is_present || it.is_lead)
                && (named.names_kind(it) || it.shown.relevance.is_far_behind);
            is_named(it, named, added, &all)
                || it.is_lead && added.is_empty() && has_failed
                || is_described && named.is_caused_by(it)
                || it.nodes.iter().any(|node| self.stopped_in_error.contains(node))
        });
        if stated.is_empty() || added.iter().any(|it| it.id == "contributing_fault") {
            return Vec::new();
        }
        let has_trouble = has_failed || self.shows_waiting();
        let suggests_cause = added.iter().any(|it| !matches!(it.id, "error" | "separate_fault"));
        let is_explained = stated
            .iter()
            .any(|it| it.is_blamed && (it.is_present || it.shown.relevance.is_sufficient));
        let is_sole = |it: &&Suspect| {
            it.is_present
                && it.shown.relevance.is_sufficient
                && (it.shown.relevance.is_needed || self.blocks_everybody(it))
        };
        others.retain(|fault| {
            let is_subject = fault.shown.bearing(id) == Some(Bearing::Cause)
                && (fault.record.harms() || fault.shown.relevance.fails_alone);
            if !is_subject
                && (is_explained
                    && fault.is_unrelated()
                    && !(fault.shown.relevance.is_far_behind
                        && fault.shown.relevance.has_recent_cost)
                    || !fault.is_present && stated.iter().any(is_sole))
            {
                return false;
            }
            let is_recent = !fault.shown.relevance.is_long_over;
            let shapes_words = match fault.shown.bearing(id) {
                Some(Bearing::Possible) => is_recent,
                bearing => bearing == Some(Bearing::Cause),
            };
            (fault.is_active() && is_recent || fault.record.has(FaultStage::Error))
                && stated.iter().all(|it| it.label != fault.label)
                && (has_trouble && self.may_harm_users(fault, &stated)
                    || suggests_cause && shapes_words)
        });
        let general = claim!(possible_fault, others = others.len());
        match others[..] {
            [] => Vec::new(),
            [fault]
                if !fault.is_setup()
                    && (fault.shown.relevance.has_recent_cost
                        || fault.shown.relevance.role.may_keep_users_unserved
                        || fault.shown.relevance.fails_alone)
                    && !fault.shown.relevance.is_moot =>
            {
                vec![fault.claim("possible_cause"), general]
            }
            _ => vec![general],
        }
    }

    /// Returns whether a fault may do harm that the `stated` ones do not explain.
    fn may_harm_users(&self, fault: &Suspect, stated: &[&Suspect]) -> bool {
        let relevance = fault.shown.relevance;
        let is_outage = self.has_crowd() && self.count.as_ref().is_some_and(|it| it.served == 0);
        let explains_all = |it: &&Suspect| {
            (self.blocks_everybody(it) || is_outage && it.is_present)
                && (it.shown.relevance.is_sufficient || it.shown.relevance.stalls)
        };
        let explains_some = |it: &&Suspect| {
            let own = it.shown.relevance;
            it.is_present
                && (!own.is_tolerated_alone || own.delays_alone || own.role.keeps_users_unserved)
        };
        let has_cost = relevance.has_recent_cost || relevance.role.may_keep_users_unserved;
        let may_block = fault.is_present
            && fault.reach > Reach::Behaviour
            && !relevance.has_window
            && (!relevance.role.is_unrelated
                || fault.record.harms() && stated.iter().all(|it| !it.is_present));
        let was_blamed = fault.record.has(FaultStage::Failure)
            || fault.shown.is_bystander
            || fault.harms()
                && fault.record.has(FaultStage::Detected)
                && !self.scene.service.failed;
        has_cost && !stated.iter().any(explains_all)
            || may_block && !stated.iter().any(explains_some)
            || was_blamed && stated.iter().all(|it| it.shown.relevance.worsens_no_outcome)
    }
}
