//! Finds a cause that a headline leaves out, so that the faults that it names are not taken for the whole explanation.

use faultline_kit::headline::Harm;
use faultline_sim::Claim;
use faultline_sim::faults::FaultStage;
use faultline_sim::requests::WINDOW;

use super::causes::Named;
use super::general::Situation;
use super::served::{clients, has_goal_window};
use super::suspects::{Reach, Suspect};
use crate::chain::Bearing;

impl Situation<'_> {
    /// Names a fault that keeps users unserved, and is neither `named` by the lab's words nor in the `added` sentences.
    pub fn omitted_cause(&self, first: &Claim, named: &Named, added: &[&Claim]) -> Option<Claim> {
        let all = self.suspects();
        let is_blocked = all.iter().any(|it| self.blocks_everybody(it));
        // The outage would continue after the node resumes.
        let outlasts_stop = |it: &Suspect| {
            it.action.keyword == "slow"
                && all.iter().any(|stop| {
                    stop.is_lead
                        && stop.action.keyword == "pause"
                        && stop.is_present
                        && stop.nodes == it.nodes
                })
                && it.record.present
                && it.is_blamed
                && it.shown.relevance.is_sufficient
        };
        let needs_partner = all
            .iter()
            .any(|it| it.is_lead && it.is_blamed && it.shown.relevance.is_tolerated_alone);
        let is_cause = |it: &&Suspect| {
            let relevance = it.shown.relevance;
            outlasts_stop(it)
                || (it.is_lead
                    || needs_partner
                        && it.is_present
                        && it.removes_node()
                        && !relevance.worsens_no_outcome)
                    && it.is_blamed
                    && self.scene.service.failed
                || !self.scene.service.failed
                    && !it.record.present
                    && relevance.has_held_up
                    && !relevance.is_ineffective
                    && !it.is_unrelated()
                || relevance.role.keeps_users_unserved
                    && !(is_blocked && !it.is_present && relevance.has_window)
                    && it.is_active()
                    && (it.record.harms() || it.is_present || !relevance.is_long_over)
        };
        let is_named = |fault: &Suspect| is_named(fault, named, added, &all);
        let mut unnamed = all
            .iter()
            .filter(|it| {
                all.len() > 1
                    && !it.is_setup()
                    && (it.is_lead || outlasts_stop(it) || !it.shown.relevance.is_moot)
            })
            .filter(|it| !is_named(it));
        let describe = |it: &Suspect| self.describe(&[it], named, &all).into_iter().next();
        if let Some(mut cause) = unnamed.clone().find(is_cause) {
            // Of two past faults, the reader expects the one that the words are about.
            let is_subject = |it: &&Suspect| !it.record.present && named.is_caused_by(it);
            if !cause.record.present && added.is_empty() {
                cause = unnamed.clone().find(is_subject).unwrap_or(cause);
            }
            let is_first = !all.iter().any(&is_named);
            return match cause.record.present {
                // Without requests, an old fault may merely have shifted later random events.
                false
                    if is_first
                        || cause.is_lead && added.is_empty()
                        || !self.scene.service.failed
                        || !cause.is_lead
                            && clients(self.scene).next().is_none()
                            && !cause.shown.relevance.has_window
                            && !self.has_ended_within(cause, WINDOW) =>
                {
                    Some(cause.claim("ended_fault"))
                }
                true if is_first && cause.is_present => describe(cause),
                // The fault would be taken for a cause of what the words describe.
                _ if named.entry.is_some_and(|it| it.harm == Some(Harm::Stated))
                    && !named.depends_on(cause)
                    && !self.has_crowd() =>
                {
                    (cause.is_lead && cause.is_present).then(|| cause.claim("separate_fault"))
                }
                _ => Some(cause.claim("contributing_fault")),
            };
        }
        // Repairing the named faults would not bring the service back.
        let is_outage = self.count.as_ref().is_some_and(|it| it.served == 0) && !is_blocked;
        let has_bottleneck = all.iter().any(|it| it.shown.relevance.is_far_behind);
        let is_in_the_way = |it: &&Suspect| {
            let relevance = it.shown.relevance;
            needs_partner && it.action.is_stop() && named.is_caused_by(it)
                || it.action.is_stop()
                    && it.record.harms()
                    && !self.is_off_path(it)
                    && (it.reach == Reach::SinglePoint
                        || !has_bottleneck && !relevance.has_window && self.scene.error.is_some())
                || self.scene.service.total == 1
                    && !relevance.has_window
                    && self.scene.damage.is_none()
                    && it.reach == Reach::SinglePoint
                    && it.removes_node()
                || relevance.is_far_behind && relevance.is_sufficient
        };
        let prolongs_wait = |it: &&Suspect| {
            let has_cost = !it.shown.relevance.worsens_no_outcome;
            it.record.harms()
                && !self.is_off_path(it)
                && match it.reach {
                    Reach::SinglePoint => it.action.is_stop() && self.scene.service.total == 1,
                    Reach::Behaviour => {
                        it.action.keyword == "fault"
                            && has_cost
                            && !it.is_unrelated()
                            && !it.record.has(FaultStage::Failure)
                    }
                    _ => it.action.is_stop() && !is_blocked && has_cost,
                }
        };
        // Such a fault would sustain the outage, even if another one stops the requests first.
        let is_second_barrier = |it: &&Suspect| {
            let relevance = it.shown.relevance;
            let stops_isolated_node = it.action.keyword == "crash"
                && it.record.harms()
                && all
                    .iter()
                    .any(|cut| cut.is_lead && cut.action.is_cut() && cut.nodes == it.nodes)
                && !self.has_crowd();
            self.scene.service.failed
                && it.is_present
                && !is_named(it)
                && !self.is_off_path(it)
                && (stops_isolated_node
                    || self.count.as_ref().is_some_and(|it| it.served == 0)
                        && it.is_active()
                        && (relevance.is_sufficient || relevance.stalls)
                        && (it.reach == Reach::SinglePoint
                            || relevance.is_far_behind && !it.record.has(FaultStage::Error)))
        };
        let isolates_subject = |it: &Suspect| {
            let mut subjects = first.arguments.iter().flat_map(|it| it.1.nodes());
            it.is_present
                && it.is_active()
                && !is_named(it)
                && it.shown.bearing(first.id) != Some(Bearing::Separate)
                && subjects.any(|node| {
                    self.is_up(*node) && it.action.isolated_node(self.scene) == Some(*node)
                })
        };
        unnamed
            .find(|it| {
                it.is_present
                    && if self.scene.service.failed {
                        is_outage && is_in_the_way(it)
                    } else {
                        prolongs_wait(it)
                    }
            })
            .or_else(|| all.iter().find(|it| is_second_barrier(it) || isolates_subject(it)))
            .and_then(describe)
    }

    /// Returns whether users are anonymous. Any fault can then have a small share in their failures.
    pub fn has_crowd(&self) -> bool {
        has_goal_window(&self.scene.service) || self.faults.iter().any(|it| it.relevance.has_window)
    }
}

/// Returns whether the lab's words or the `added` sentences name a fault.
pub(super) fn is_named(fault: &Suspect, named: &Named, added: &[&Claim], all: &[Suspect]) -> bool {
    named.covers(fault, all)
        || named.entry.is_some_and(|it| fault.shown.bearing(it.id) != Some(Bearing::Separate))
            && fault.is_lead
            && (matches!(fault.action.keyword, "fault" | "set")
                || fault.shown.relevance.is_partly_undone)
        || added.iter().any(|claim| names(claim, fault))
}

/// Returns whether a general claim quotes a fault, or describes the state in which it has left a node or a link.
pub(super) fn names(claim: &Claim, fault: &Suspect) -> bool {
    let values = || claim.arguments.iter().map(|it| &it.1);
    let has_node = values().flat_map(|it| it.nodes()).any(|it| fault.nodes.contains(it));
    match claim.id {
        "crashed" | "paused" => {
            (has_node || fault.shown.relevance.is_partly_undone)
                && (fault.action.is_stop() || fault.shown.relevance.keeps_node_down)
        }
        "slow" | "slow_disk" => has_node && fault.action.keyword.starts_with("slow"),
        "link_cut" | "unused_link_cut" | "cut_off" | "cut_off_from_all" => {
            fault.action.is_cut() && fault.is_present && (has_node || fault.nodes.is_empty())
        }
        "links_cut" => fault.action.is_cut() && fault.is_present,
        _ => values().any(|it| *it == fault.label.into()),
    }
}
