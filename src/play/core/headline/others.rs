//! Lists all faults of a run, so that the ones that the headline and the chain name are not taken for the only ones.

use faultline_kit::headline::Entry;
use faultline_kit::words::format_list;
use faultline_sim::language::join_sentences;
use faultline_sim::{Claim, Condition, NodeId, Span, tr, trn};

use super::general::Situation;
use super::sentence_case;
use super::suspects::Suspect;
use crate::chain::is_quotable;
use crate::fault_action::FaultAction;

/// Maximum number of present faults in the list, and of ended ones.
const LISTED_MAX: usize = 3;

/// How long a fault stays in the list after its end, unless it still does harm.
const ENDED_DISPLAY_TIME: Span = Span::from_secs(15);

impl Situation<'_> {
    /// Returns the sentences that list the faults in the order of their injection. They claim nothing about effects.
    pub fn other_faults(&self, entry: &Entry, claim: &Claim) -> String {
        if self.faults.len() < 2 {
            return String::new();
        }
        let mut all = self.suspects();
        all.sort_by_key(|it| it.record.introduced().step);
        let mut labels = Vec::new();
        let mut list = |is_listed: &dyn Fn(&Suspect) -> bool| {
            let mut quoted = Vec::new();
            for fault in all.iter().filter(|it| is_listed(it)) {
                if !labels.contains(&fault.label) {
                    labels.push(fault.label);
                    quoted.push(tr!("“{label}”", label = fault.label));
                }
            }
            if quoted.len() > LISTED_MAX {
                let count = quoted.drain(..=quoted.len() - LISTED_MAX).count();
                quoted.push(trn!(count, "{count} older fault", "{count} older faults"));
            }
            (!quoted.is_empty()).then(|| format_list(&quoted))
        };
        let setup = list(&|it| {
            it.is_setup()
                && (it.is_present || it.shown.relevance.may_be_back)
                && is_quotable(it.label)
        });
        let mut list = |is_listed: &dyn Fn(&Suspect) -> bool| {
            list(&|it| (!it.is_setup() || is_quotable(it.label)) && is_listed(it))
        };
        let present = list(&|it| {
            it.is_present
                || it.record.present && !it.action.is_stop()
                || it.shown.relevance.keeps_node_down
        });
        let earlier = list(&|it| {
            let is_recent = |end| it.harms() || self.scene.time.since(end) <= ENDED_DISPLAY_TIME;
            (it.record.ended == Some(it.record.introduced().time)
                || !all.iter().any(|other| other.is_present && other.record.what == it.record.what))
                && it.record.ended.is_none_or(is_recent)
        });
        let sentences = [
            self.secondary_crashes(entry, claim, &all),
            present.map(|faults| tr!("Present faults: {faults}.")),
            // Translators: introduces a list of faults that have ended, although their effects may remain.
            earlier.map(|faults| tr!("Earlier: {faults}.")),
            setup.map(|faults| tr!("In the setup: {faults}.")),
        ];
        join_sentences(&sentences.into_iter().flatten().collect::<Vec<_>>())
    }

    /// Names the nodes that are down although no fault crashed them, unless the headline names or counts them.
    fn secondary_crashes(&self, entry: &Entry, claim: &Claim, all: &[Suspect]) -> Option<String> {
        let is_named = |node: NodeId| {
            let keeps_down =
                |it: &Suspect| it.shown.relevance.keeps_node_down && it.action.targets(node);
            let mut actions = self.scene.faults.iter().filter(|it| it.present).map(FaultAction::of);
            actions.any(|it| it.is_stop() && it.targets(node))
                || all.iter().any(keeps_down)
                || entry.checks("down")
                    && claim.arguments.iter().any(|it| it.1.nodes().contains(&node))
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
}
