//! Lists the faults that neither the headline nor the chain names, so that the named ones are not taken for all.

use faultline_kit::headline::{Entry, Facts};
use faultline_kit::words::format_list;
use faultline_sim::language::join_sentences;
use faultline_sim::{Claim, Condition, NodeId, Span, tr, trn};

use super::causes::Named;
use super::general::Situation;
use super::sentence_case;
use super::suspects::Suspect;
use crate::fault_action::FaultAction;

/// Maximum number of present faults in the list, and of ended ones.
const LISTED_MAX: usize = 3;

/// How long a fault stays in the list after its end, unless it still does harm.
const ENDED_DISPLAY_TIME: Span = Span::from_secs(5);

impl Situation<'_> {
    /// Returns the sentences about the faults that a headline leaves out. `claims` begins with the claim of `entry`.
    pub fn other_faults(&self, entry: &Entry, claims: &[&Claim], facts: &Facts) -> String {
        if self.faults.len() < 2 {
            return String::new();
        }
        let all = self.suspects();
        let (words, mut mentioned) = (entry.say(claims[0]).text, nodes(claims[0]));
        mentioned.retain(|it| words.contains(&it.to_string()));
        let [causes, subjects] = [entry.causes(claims[0], facts).unwrap_or_default(), mentioned]
            .map(|nodes| Named { entry: Some(entry), nodes });
        let is_subject = |it: &Suspect| it.shown.relevance.role.headline == Some(entry.id);
        let contributes = |it: &Suspect| {
            it.shown.relevance.role.keeps_users_unserved
                && !(it.is_lead && is_subject(it) && it.action.keyword != "slow")
        };
        // The chain names its own fault, which suffices unless the headline points at another one.
        let names_rival = all
            .iter()
            .any(|other| !other.is_lead && claims.iter().any(|it| self.is_about(it, other)));
        let has_defect = |fault: &Suspect| {
            all.iter().any(|it| it.action.keyword == "fault" && it.nodes == fault.nodes)
        };
        let is_named = |fault: &&Suspect| {
            fault.is_lead && !contributes(fault) && (!names_rival || is_subject(fault))
                || (is_subject(fault) || contributes(fault) && fault.action.keyword == "fault")
                    && subjects.covers(fault, &all)
                || claims.iter().any(|it| self.is_about(it, fault))
                || fault.shown.relevance.keeps_node_down
                    && claims.iter().any(|it| it.id == "crashed")
                || causes.covers(fault, &all)
                    && (!contributes(fault) || is_subject(fault) || causes.names_kind(fault))
                    && (!fault.action.is_stop() || causes.names_kind(fault) || !has_defect(fault))
                    && (fault.is_present || fault.shown.relevance.keeps_node_down)
                || fault.is_present
                    && fault.action.keyword != "fault"
                    && (!fault.action.is_cut() || entry.checks("cut"))
                    && subjects.names_kind(fault)
                    && subjects.covers(fault, &all)
        };
        let mut labels: Vec<&str> = all.iter().filter(is_named).map(|it| it.label).collect();
        let mut list = |limit: usize, is_listed: &dyn Fn(&Suspect) -> bool| {
            let mut quoted = Vec::new();
            for fault in all
                .iter()
                .filter(|it| !it.is_setup() && !it.shown.relevance.is_cure && is_listed(it))
            {
                if quoted.len() < limit && !labels.contains(&fault.label) {
                    labels.push(fault.label);
                    quoted.push(tr!("“{label}”", label = fault.label));
                }
            }
            (!quoted.is_empty()).then(|| format_list(&quoted))
        };
        let cause =
            list(1, &|it| contributes(it) && it.record.present && !self.is_partly_healed(it));
        let past_cause = list(usize::from(cause.is_none()), &|it| {
            contributes(it) && !it.record.present && !it.shown.is_bystander
        });
        let sufficient = list(LISTED_MAX, &|it| {
            it.shown.relevance.role.harms_alone && it.record.present && !self.is_partly_healed(it)
        });
        let present = list(LISTED_MAX, &|it| {
            (it.is_present || it.record.present && it.action.keyword == "slow")
                && !self.is_partly_healed(it)
                || it.shown.relevance.keeps_node_down
        });
        let earlier = list(LISTED_MAX, &|it| {
            let is_recent = |end| it.harms() || self.scene.time.since(end) <= ENDED_DISPLAY_TIME;
            it.is_active()
                && !it.record.present
                && !all.iter().any(|other| other.is_present && other.record.what == it.record.what)
                && it.record.ended.is_some_and(is_recent)
        });
        let sentences = [
            self.secondary_crashes(entry, claims, &all),
            cause.map(|fault| tr!("Fewer users would fail or wait without {fault}.")),
            past_cause.map(|fault| {
                tr!("Fewer users would fail or wait without the earlier fault {fault}.")
            }),
            sufficient.map(|faults| tr!("Harmful even alone: {faults}.")),
            present.map(|faults| tr!("Also present: {faults}.")),
            // Translators: introduces a list of faults that have ended, although their effects may remain.
            earlier.map(|faults| tr!("Earlier: {faults}.")),
        ];
        join_sentences(&sentences.into_iter().flatten().collect::<Vec<_>>())
    }

    /// Names the nodes that are down although no fault crashed them, unless the headline names or counts them.
    fn secondary_crashes(
        &self,
        entry: &Entry,
        claims: &[&Claim],
        all: &[Suspect],
    ) -> Option<String> {
        let is_named = |node: NodeId| {
            let keeps_down =
                |it: &Suspect| it.shown.relevance.keeps_node_down && it.action.targets(node);
            let mut actions = self.scene.faults.iter().filter(|it| it.present).map(FaultAction::of);
            actions.any(|it| it.is_stop() && it.targets(node))
                || all.iter().any(keeps_down)
                || entry.checks("down") && nodes(claims[0]).contains(&node)
                || entry.checks("count(down")
        };
        let down = self
            .scene
            .nodes
            .iter()
            .filter(|it| it.condition == Condition::Down && !is_named(it.id));
        let ids: Vec<String> = down.map(|it| it.id.to_string()).collect();
        let nodes = (!ids.is_empty()).then(|| format_list(&ids))?;
        let text = trn!(ids.len(), "{nodes} is down.", "{nodes} are down.");
        Some(sentence_case(&text, self.lab))
    }

    /// Returns whether a general claim names a fault.
    fn is_about(&self, claim: &Claim, fault: &Suspect) -> bool {
        let is_cut = |it: &Claim| {
            matches!(it.id, "link_cut" | "unused_link_cut" | "cut_off" | "cut_off_from_all")
        };
        let is_part = |own: &Claim| {
            let is_inside = nodes(own).iter().all(|it| nodes(claim).contains(it));
            (own.id == claim.id || is_cut(own) && is_cut(claim)) && is_inside
        };
        claim.argument("fault") == Some(&fault.record.what.as_str().into())
            || fault.is_present && self.node_and_link_faults(&[fault.record]).iter().any(is_part)
    }
}

fn nodes(claim: &Claim) -> Vec<NodeId> {
    claim.arguments.iter().flat_map(|(_, it)| it.nodes()).copied().collect()
}
