//! Admits that the faults that a headline names may not be the whole explanation. Naming a cause takes clear evidence,
//! whereas this takes only evidence that could be chance.

use faultline_kit::headline::Harm;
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
        others.retain(|fault| {
            let is_recent = !fault.shown.relevance.is_long_over;
            let bearing = fault.shown.bearing(id);
            let shapes_words =
                bearing == Some(Bearing::Cause) || is_recent && bearing == Some(Bearing::Possible);
            // The fault would be taken for a cause of the harm that the words describe.
            let is_apart = named.entry.is_some_and(|it| it.harm == Some(Harm::Stated))
                && self.scene.service.total <= 2
                && !self.has_crowd()
                && fault.is_present
                && bearing == Some(Bearing::Separate);
            (fault.is_active() && is_recent || fault.record.has(FaultStage::Error))
                && stated.iter().all(|it| it.label != fault.label)
                && !self.is_ruled_out(fault, bearing, &stated)
                && (has_trouble && !is_apart && self.may_harm_users(fault, &stated)
                    || suggests_cause && shapes_words)
        });
        let general = claim!(possible_fault, others = others.len());
        match others[..] {
            [] => Vec::new(),
            [fault] if has_measured_share(fault) => vec![fault.claim("possible_cause"), general],
            _ => vec![general],
        }
    }

    /// Returns whether the `stated` faults explain the failure, and this one has no part in it or in the lab's words.
    fn is_ruled_out(&self, fault: &Suspect, bearing: Option<Bearing>, stated: &[&Suspect]) -> bool {
        let relevance = fault.shown.relevance;
        let is_subject = match bearing {
            Some(Bearing::Cause) => {
                fault.record.harms()
                    || relevance.fails_alone
                    || fault.is_present && !self.has_crowd() && !self.is_off_path(fault)
            }
            Some(Bearing::Possible) => fault.action.keyword == "slow" && !self.has_crowd(),
            Some(Bearing::Separate) | None => false,
        };
        let explains = |it: &&Suspect| {
            let own = it.shown.relevance;
            fault.is_unrelated() && it.is_blamed && (it.is_present || own.is_sufficient)
                || !fault.is_present
                    && !relevance.is_needed
                    && it.is_present
                    && own.is_sufficient
                    && (own.is_needed || self.blocks_everybody(it))
        };
        !(is_subject
            || relevance.is_far_behind
                && relevance.has_recent_cost
                && self.scene.service.total == 1)
            && stated
                .iter()
                .filter(|it| {
                    !(it.shown.relevance.worsens_no_outcome
                        && fault.record.has(FaultStage::Failure))
                })
                .any(explains)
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
        let has_delayed = !self.scene.service.failed
            && fault.record.harms()
            && !relevance.worsens_no_outcome
            && !fault.is_unrelated()
            && !fault.is_setup()
            && (stated.iter().all(|it| !it.harms() && it.reach == Reach::Behaviour)
                || !fault.is_present && !relevance.is_long_over && fault.removes_node());
        has_delayed
            || has_cost && !stated.iter().any(explains_all)
            || may_block && !stated.iter().any(explains_some)
            || fault.shown.is_bystander
                && relevance.fails_alone
                && stated.iter().all(|it| !it.is_present)
            || was_blamed
                && !fault.is_setup()
                && stated.iter().all(|it| it.shown.relevance.worsens_no_outcome)
    }
}

/// Returns whether a replay has found a difference for users, so that the fault may be named.
fn has_measured_share(fault: &Suspect) -> bool {
    let relevance = fault.shown.relevance;
    !relevance.is_moot
        && !relevance.is_ineffective
        && (relevance.has_recent_cost
            || relevance.role.may_keep_users_unserved
            || relevance.fails_alone)
}
