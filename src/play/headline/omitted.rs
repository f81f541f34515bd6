//! Finds a cause that a headline leaves out, so that the faults that it names are not taken for the whole explanation.

use faultline_sim::Claim;

use super::causes::Named;
use super::general::Situation;
use super::suspects::{Reach, Suspect};

impl Situation<'_> {
    /// Names a fault that keeps users unserved, and is neither `named` by the lab's words nor in the `added` sentences.
    pub fn omitted_cause(&self, named: &Named, added: &[&Claim]) -> Option<Claim> {
        let all = self.suspects();
        let is_cause = |it: &&Suspect| {
            let relevance = it.shown.relevance;
            it.is_lead && it.is_blamed && self.scene.service.failed
                || !self.scene.service.failed
                    && !it.record.present
                    && relevance.has_held_up
                    && !it.is_unrelated()
                || relevance.role.keeps_users_unserved
                    && it.is_active()
                    && (it.record.harms() || it.is_present || !relevance.is_long_over)
        };
        let is_named = |fault: &Suspect| {
            named.covers(fault, &all)
                || named.entry.is_some()
                    && fault.is_lead
                    && (matches!(fault.action.keyword, "fault" | "set")
                        || fault.shown.relevance.is_partly_undone)
                || added.iter().any(|claim| names(claim, fault))
        };
        let mut unnamed = all
            .iter()
            .filter(|it| all.len() > 1 && !it.is_setup() && !it.shown.relevance.is_moot)
            .filter(|it| !is_named(it));
        if let Some(cause) = unnamed.clone().find(is_cause) {
            let is_past = !cause.record.present && !self.scene.service.failed;
            return Some(cause.claim(if is_past { "ended_fault" } else { "contributing_fault" }));
        }
        // Repairing the named faults would not bring the service back.
        let is_outage = self.count.as_ref().is_some_and(|it| it.served == 0)
            && !all.iter().any(|it| self.blocks_everybody(it));
        let stops_service = |it: &&Suspect| {
            is_outage && it.is_present && it.action.is_stop() && it.reach == Reach::SinglePoint
        };
        unnamed.find(stops_service).map(|it| it.claim("separate_fault"))
    }
}

/// Returns whether a general claim quotes a fault, or describes the state in which it has left a node or a link.
fn names(claim: &Claim, fault: &Suspect) -> bool {
    let values = || claim.arguments.iter().map(|it| &it.1);
    let has_node = values().flat_map(|it| it.nodes()).any(|it| fault.nodes.contains(it));
    match claim.id {
        "crashed" | "paused" => {
            (has_node || fault.shown.relevance.is_partly_undone)
                && (fault.action.is_stop() || fault.shown.relevance.keeps_node_down)
        }
        "slow" | "slow_disk" => has_node && fault.action.keyword.starts_with("slow"),
        "link_cut" | "cut_off" | "cut_off_from_all" => {
            fault.action.is_cut() && fault.is_present && (has_node || fault.nodes.is_empty())
        }
        "links_cut" => fault.action.is_cut() && fault.is_present,
        _ => values().any(|it| *it == fault.label.into()),
    }
}
