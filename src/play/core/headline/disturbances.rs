//! Chooses the sentences that name faults while no user is failing.

use faultline_sim::faults::FaultStage;
use faultline_sim::{Claim, NodeId};

use super::causes::{Named, is_continued};
use super::general::Situation;
use super::suspects::{Reach, Suspect};
use crate::chain::Bearing;

impl Situation<'_> {
    /// Names the faults behind an error or a delay while no user is failing. `subjects` are the nodes that the headline
    /// mentions, perhaps without saying what happened to them.
    pub fn disturbances(&self, named: &Named, subjects: &[NodeId]) -> Vec<Claim> {
        let all = self.suspects();
        let has_trouble = self.scene.error.is_some()
            || self.count.as_ref().is_some_and(|it| it.served < it.total);
        let has_missing_users = all.len() > 1
            && self.count.as_ref().is_some_and(|it| it.served + it.waiting < it.total);
        // A lab's words about a single fault need no help.
        let is_ambiguous = all.len() > 1 || named.entry.is_none();
        let causes =
            if has_trouble && is_ambiguous { self.present_causes(&all) } else { Vec::new() };
        let is_described = |node: &&NodeId| {
            let hits = |it: &Suspect| {
                it.nodes.contains(node) || it.action.is_stop() && !self.is_up(**node)
            };
            all.iter().any(|it| it.is_present && hits(it) && named.names_kind(it))
        };
        let nodes = subjects.iter().filter(is_described).chain(&named.nodes).copied().collect();
        let mentioned = Named { nodes, ..*named };
        let has_culprit = all.iter().any(|it| it.harms() && !it.is_setup());
        let is_explained = causes.first().is_some_and(|it| mentioned.covers(it, &all));
        let matters = |fault: &&Suspect| {
            let is_cause = causes.iter().any(|it| it.record.id == fault.record.id)
                && (fault.harms()
                    || fault.shown.relevance.role.keeps_users_unserved
                    || fault.action.keyword == "slow" && self.shows_waiting()
                    || (fault.removes_node()
                        || fault.action.is_cut() && self.waiting > 0
                        || fault.action.keyword != "fault" && !has_culprit)
                        && (!is_explained || self.waiting > 0));
            let is_threat = is_ambiguous
                && fault.reach >= Reach::SinglePoint
                && fault.removes_node()
                && (fault.is_unsettled()
                    || self.count.as_ref().is_some_and(|it| it.served == 0 && it.total > 0));
            let stops_client = fault.action.is_stop() && self.has_client(&fault.nodes)
                || fault.shown.relevance.stops_all_requests
                || fault.action.is_stop() && fault.is_lead && has_missing_users;
            let is_idle_cut = has_culprit
                && fault.action.keyword == "cut"
                && !fault.is_active()
                && !fault.is_lead
                && !fault.harms()
                && !fault.shown.relevance.role.keeps_users_unserved;
            fault.is_present && !is_idle_cut && (is_cause || is_threat || stops_client)
        };
        let ended = all.iter().filter(|it| {
            has_trouble
                && self.lingers(it)
                && !it.shown.relevance.has_later_error
                && (named.entry.is_none()
                    || named.depends_on(it)
                    || it.record.has(FaultStage::Error))
                && (it.is_lead || !causes.iter().any(|it| it.harms()))
                && !(is_explained && it.nodes.iter().any(|node| mentioned.nodes.contains(node)))
                && !is_continued(it, &all)
                && !named.covers(it, &all)
        });
        let ended = ended.min_by_key(|it| !it.nodes.iter().any(|node| subjects.contains(node)));
        let has_failed =
            |it: &&Suspect| it.is_lead && !it.record.present && it.record.has(FaultStage::Failure);
        let ended = ended.map(|it| all.iter().find(has_failed).unwrap_or(it));
        let mut present: Vec<&Suspect> = all.iter().filter(matters).collect();
        // The lab's words describe its own defects, unless another fault could be taken for the cause.
        if ended.is_none() && present.iter().all(|it| it.action.keyword == "fault") {
            present.clear();
        }
        // A stopped client alone would be taken for the cause of what another fault has done.
        let is_client = |it: &&Suspect| it.action.is_stop() && self.has_client(&it.nodes);
        let mut absent = None;
        if present.iter().any(is_client)
            && present.iter().all(|it| is_client(it) || mentioned.covers(it, &all))
        {
            let lead = all
                .iter()
                .find(|it| it.is_lead && it.is_injected() && it.record.has(FaultStage::Error));
            match lead.filter(|it| !is_client(it)) {
                Some(lead)
                    if mentioned.covers(lead, &all) && present[0].reach < Reach::AllClients =>
                {
                    absent = present.drain(..).find(is_client)
                }
                Some(lead) => present.insert(0, lead),
                None if ended.is_none()
                    && all.iter().any(|it| it.is_lead && !it.is_present && it.harms()) =>
                {
                    absent = present.drain(..).find(|it| it.reach == Reach::AllClients)
                }
                None => {}
            }
        }
        let bearing = |it: &Suspect| it.shown.bearing(named.entry.map_or("error", |it| it.id));
        // The loss of one more server is part of the same trouble, even if the words count only some of them.
        let is_peer = |it: &Suspect| {
            it.reach == Reach::Node && it.shown.relevance.has_held_up && !self.has_client(&it.nodes)
        };
        let is_separate = |it: &Suspect| bearing(it) == Some(Bearing::Separate) && !is_peer(it);
        let separate = present.iter().copied().find(|it| is_separate(it) && self.is_felt(it));
        present.retain(|it| !is_separate(it));
        let mut ended = Vec::from_iter(ended.filter(|it| !is_separate(it)));
        // Name all causes of the words if one is named, or if the chain shows another fault.
        if separate.is_some()
            || all.iter().any(|it| it.is_lead && it.harms() && is_separate(it))
                && all.iter().any(|it| it.record.harms() && named.is_caused_by(it))
            || !ended.is_empty()
            || present.iter().any(|it| !mentioned.covers(it, &all))
        {
            for cause in all.iter().filter(|it| bearing(it) == Some(Bearing::Cause)) {
                if matches!(cause.action.keyword, "fault" | "wipe")
                    || present.iter().any(|it| it.record.id == cause.record.id)
                {
                    continue;
                } else if cause.is_present {
                    present.push(cause);
                } else if !cause.record.present
                    && !is_continued(cause, &all)
                    && !named.covers(cause, &all)
                {
                    ended.extend(ended.iter().all(|it| it.label != cause.label).then_some(cause));
                }
            }
        }
        let mut claims = self.describe(&present, &mentioned, &all);
        claims.extend(
            self.crashed_by_defect(&mentioned, &all).filter(|_| has_trouble && is_ambiguous),
        );
        if let Some(first) = ended.first() {
            let is_first = first.is_lead && !present.iter().any(|it| it.harms())
                || present.iter().all(|it| it.reach == Reach::Behaviour && !it.harms());
            claims.insert(
                if is_first { 0 } else { claims.len() },
                first.claim_past(ended.get(1).copied()),
            );
        }
        claims.extend(
            separate
                .or(absent)
                .filter(|it| !mentioned.covers(it, &all))
                // One of several stopped clients would be taken for the only one.
                .filter(|it| {
                    !is_client(it)
                        || all.iter().filter(|it| it.is_present).filter(is_client).count() == 1
                })
                .map(|it| it.claim("separate_fault")),
        );
        claims
    }

    /// Returns whether a fault explains why some users are missing from the served count.
    fn is_felt(&self, fault: &Suspect) -> bool {
        let relevance = fault.shown.relevance;
        relevance.stops_client
            || relevance.role.keeps_users_unserved
            || relevance.has_held_up
            || fault.reach >= Reach::SinglePoint
    }
}
