//! Chooses the claims that every lab has: how users are served, and which faults are present. Their words and
//! conditions are in `headlines.txt`.

use faultline_kit::Lab;
use faultline_kit::scene::SceneExt;
use faultline_kit::words::without_full_stop;
use faultline_sim::faults::{FaultRecord, FaultStage, NOT_SERVED};
use faultline_sim::language::translate;
use faultline_sim::view::SceneNode;
use faultline_sim::{Claim, Condition, FaultId, NodeId, Scene, Span, Time, claim};

use super::causes::{Named, Sentences, is_continued, without_stopped};
use super::served::{SILENCE, ServedCount, clients, has_no_client};
use super::suspects::{Reach, Suspect};
use super::user_noun;
use crate::chain::{Bearing, ShownFault};
use crate::fault_action::FaultAction;
use crate::words::violated_invariant;

/// How long an invariant violation stays in the headline.
const VIOLATION_DISPLAY_TIME: Span = Span::from_secs(5);

/// How long the headline says that users are served *again*.
const RECOVERY_DISPLAY_TIME: Span = Span::from_secs(10);

/// A fault that has had no effect for this long is off the path of the requests.
const UNUSED_AFTER: Span = Span::from_secs(2);

/// If no request has failed for this long, the failure may be over.
const LULL: Span = Span::from_ms(400);

/// The state from which the general claims are chosen.
pub(super) struct Situation<'a> {
    pub lab: &'a Lab,
    pub scene: &'a Scene,
    /// The faults as the chain shows them.
    pub faults: &'a [ShownFault],
    /// Number of users who are waiting for an answer.
    pub waiting: u32,
    /// The count beside the chain, which the headline must not contradict. `None` without a run or a fault.
    pub count: Option<ServedCount>,
    /// Whether the latest requests were served, although the service still counts as failing.
    pub is_fading: bool,
    /// Whether the latest requests all failed, although some requests still count as served.
    pub has_just_stopped: bool,
    /// The faults that stood in the way of the latest harmed request.
    pub obstacles: Vec<FaultId>,
    /// Whether some requests fail without a fault, from the lab's fact `usual-failures`.
    pub has_usual_failures: bool,
    /// Whether users get results without asking, from the lab's fact `unsolicited-answers`.
    pub needs_no_requests: bool,
    /// The nodes that no request needs, from the lab's fact `optional-nodes`.
    pub optional_nodes: Vec<NodeId>,
    /// The nodes whose crash or pause the lab's error states, from the lab's fact `stopped-in-error`.
    pub stopped_in_error: Vec<NodeId>,
}

impl Situation<'_> {
    /// Returns the candidates for the headline, from general to specific. Each candidate is one or more sentences.
    pub fn candidates(&self) -> Vec<Sentences> {
        let Scene { service, faults, failures, .. } = self.scene;
        let mut candidates = Vec::new();
        let alone = |claim| Sentences::from(vec![claim]);
        candidates.extend((failures.len() > 1).then(|| alone(claim!(interrupted_repeatedly))));
        let (verdict, mut about_users) = (self.service(), Sentences::default());
        if service.failed || verdict.id == "waiting" {
            about_users = self.causes(&Named::default());
            if about_users.required.is_empty() && about_users.optional.is_empty() {
                about_users.required.extend(self.explanation());
                let suspects = self.suspects();
                let causes = suspects.iter().filter(|it| {
                    it.is_present && it.shown.bearing("error") == Some(Bearing::Cause)
                });
                about_users.optional =
                    self.describe(&causes.collect::<Vec<_>>(), &Named::default(), &suspects);
            }
        }
        about_users.required.insert(0, verdict);
        candidates.push(about_users);
        if !service.failed {
            let suspects = self.suspects();
            let present: Vec<&Suspect> = suspects.iter().filter(|it| it.is_injected()).collect();
            let newest = present.iter().max_by_key(|it| it.record.id);
            let is_dormant = !faults.iter().any(|it| it.present && it.has(FaultStage::Activated))
                && !faults.iter().any(FaultRecord::harms)
                && self.count.as_ref().is_none_or(|it| it.waiting == 0);
            candidates.extend(newest.filter(|_| is_dormant).map(|it| alone(it.claim("dormant"))));
            candidates.extend(self.tolerated_faults(&present));
            // Another fault's error would be taken for the reason why nobody can be served.
            let is_foreign = suspects.len() > 1
                && suspects.iter().any(|it| {
                    it.shown.relevance.stops_all_requests && it.shown.relevance.has_window
                        || it.is_lead
                            && it.is_present
                            && it.record.has(FaultStage::Failure)
                            && it.shown.bearing("error") == Some(Bearing::Separate)
                            && self.count.as_ref().is_some_and(|it| it.served == 0)
                        || it.is_lead
                            && self.blocks_everybody(it)
                            && !it.record.has(FaultStage::Error)
                });
            candidates.extend(self.error().filter(|_| !is_foreign).map(|error| {
                let causes = self.disturbances(&Named::default(), &[]).into_iter();
                let unstated = causes.filter_map(|it| without_stopped(it, &self.stopped_in_error));
                Sentences { optional: unstated.collect(), ..alone(error) }
            }));
            let damage = self.scene.damage.as_deref();
            candidates.extend(damage.map(|damage| alone(claim!(damage, damage))));
        }
        candidates.extend(self.violation().map(alone));
        candidates
    }

    /// Returns the claim that says how users are served.
    pub fn service(&self) -> Claim {
        let Scene { service, failures, faults, requests, time, .. } = self.scene;
        let audience = user_noun(service).singular;
        let count = self.count.as_ref();
        let is_counted = count.is_none_or(|it| it.served < it.total);
        let is_disturbed = faults.iter().any(|fault| {
            fault.harms()
                || fault.present
                    && (fault.has(FaultStage::Activated) || !FaultAction::of(fault).is_cut())
        });
        let has_just_recovered =
            failures.last().is_some_and(|(_, end)| time.since(*end) <= RECOVERY_DISPLAY_TIME);
        // If only clients are impaired, the users who are waiting may yet get their answers.
        let may_be_served = || {
            let spares_servers =
                |it: &Suspect| !it.is_present && !it.harms() || self.has_client(&it.nodes);
            service.failing > 0
                && (count.is_some_and(|it| it.silence.is_some())
                    && clients(self.scene).count() == 1
                    && clients(self.scene).all(|it| it.slow > Span::ZERO)
                    || clients(self.scene).count() > 1
                        && self.shows_waiting()
                        && self.suspects().iter().all(spares_servers))
        };
        // The whole silence would be attributed to a fault that explains only its end.
        let has_older_silence = || {
            let is_new = |it: &Suspect| time.since(it.record.introduced().time) < SILENCE;
            faults.len() > 1
                && self.suspects().iter().any(|it| {
                    it.is_lead && is_new(it)
                        || self.has_client(&it.nodes) && self.has_ended_within(it, SILENCE)
                })
        };
        match () {
            () if service.failed && has_no_client(self.scene) && !self.needs_no_requests => {
                claim!(no_requests)
            }
            () if self.is_fading => claim!(failed_earlier),
            () if service.failed && service.failing == service.total => {
                claim!(none_served, audience)
            }
            () if service.failed
                && count.is_some_and(|it| it.silence >= Some(SILENCE))
                && !has_older_silence() =>
            {
                claim!(none_served_lately)
            }
            () if service.failed
                && !may_be_served()
                && (self.has_just_stopped || count.is_some_and(|it| it.served == 0)) =>
            {
                claim!(failing)
            }
            () if service.failed && self.may_have_ceased() => claim!(failed_recently),
            () if service.failed => claim!(some_not_served, audience),
            () if *time == Time::ZERO => claim!(starting),
            () if self.waiting > 0 && is_disturbed && is_counted => claim!(waiting),
            () if requests.totals().served() == 0 => claim!(no_answer_yet),
            () if self.waiting > 0 => claim!(answer_pending),
            () if service.total == 0 => claim!(idle),
            () if service.failing > 0 => claim!(mostly_served, audience),
            () if let Some(stopped) = self.stopped_clients() => stopped,
            () if count.is_some_and(|it| it.served < it.total) => claim!(unconfirmed, audience),
            () if has_just_recovered => claim!(served_again, audience),
            () => claim!(served, audience),
        }
    }

    /// Returns whether requests are served, and those that count as failing may all be old ones.
    fn may_have_ceased(&self) -> bool {
        let Scene { requests, time, damage, .. } = self.scene;
        let bars = requests.recent_intervals(*time, LULL);
        let are_repaired = self.faults.iter().all(|it| {
            let action = FaultAction::of(&it.record);
            !it.record.present
                && !it.relevance.is_long_over
                && (action.is_stop() || action.is_cut())
        });
        let is_latest_served = bars
            .iter()
            .rfind(|it| it.served() + it.harmed() > 0)
            .is_some_and(|it| it.harmed() == 0);
        let has_lull = self.faults.iter().any(|it| it.relevance.has_window)
            && bars.iter().all(|it| it.harmed() == 0);
        damage.is_none()
            && !self.shows_waiting()
            && clients(self.scene).count() == 1
            && !self.faults.is_empty()
            && is_latest_served
            && (are_repaired || has_lull)
    }

    /// Returns whether the served count shows users who are waiting.
    pub fn shows_waiting(&self) -> bool {
        self.count.as_ref().is_some_and(|it| it.waiting > 0)
    }

    /// Names the clients that get no answers because they have crashed or are paused.
    fn stopped_clients(&self) -> Option<Claim> {
        let with = |condition| {
            let nodes = clients(self.scene).filter(|node| node.condition == condition);
            Some(nodes.map(|node| node.id).collect::<Vec<_>>()).filter(|nodes| !nodes.is_empty())
        };
        let crashed = with(Condition::Down).map(|nodes| claim!(crashed, nodes));
        crashed.or_else(|| with(Condition::Paused).map(|nodes| claim!(paused, nodes)))
    }

    /// Explains a failure whose faults are over.
    fn explanation(&self) -> Option<Claim> {
        let damage = || self.scene.damage.as_deref().map(|damage| claim!(damage_done, damage));
        let earlier_fault =
            || self.suspects().iter().find(|it| it.is_blamed).map(|it| it.claim("began_with"));
        self.error().or_else(damage).or_else(earlier_fault)
    }

    /// Names the faults that are present while the service works.
    fn tolerated_faults(&self, present: &[&Suspect]) -> Option<Sentences> {
        let mut faults = present.to_vec();
        faults.retain(|it| {
            it.harms()
                || it.shown.relevance.role.keeps_users_unserved
                || !self.node_and_link_faults(&[it.record]).is_empty()
        });
        // Beside waiting users, a fault that the system has overcome would be taken for a cause.
        let is_overcome = |it: &&Suspect| {
            it.is_unrelated()
                || !it.is_lead
                    && present.iter().any(|it| {
                        it.is_lead
                            && it.is_blamed
                            && it.action.keyword == "slow"
                            && self.has_client(&it.nodes)
                    })
                    && it.reach < Reach::SinglePoint
                || it.record.stage() == FaultStage::Recovered
                    && !it.shown.relevance.role.keeps_users_unserved
        };
        let serves_none = self.count.as_ref().is_some_and(|it| it.served == 0 && it.total > 0);
        if (self.shows_waiting() || serves_none) && !faults.iter().all(is_overcome) {
            faults.retain(|it| !is_overcome(it));
        }
        let is_unused = |fault: &Suspect| {
            !fault.is_active()
                && !fault.shown.relevance.role.keeps_users_unserved
                && self.scene.time.since(fault.record.introduced().time) >= UNUSED_AFTER
        };
        let is_idle_cut = |fault: &&Suspect| {
            fault.action.keyword == "cut" && is_unused(fault)
                || fault.action.keyword == "partition"
                    && !fault.is_lead
                    && fault.nodes.iter().any(|it| !self.is_up(*it))
        };
        // Beside the last client's stop, any other fault would be taken for a further reason.
        if faults.iter().any(|it| it.shown.relevance.stops_all_requests) {
            faults.retain(|it| {
                it.action.is_stop() || it.is_active() && !it.action.is_partly_healed(self.scene)
            });
        }
        let has_just_failed =
            self.scene.failures.last().is_some_and(|it| self.scene.time.since(it.1) < UNUSED_AFTER);
        if has_just_failed
            && present.iter().all(|it| it.action.keyword == "cut" && !it.is_active() && !it.is_lead)
        {
            return None;
        }
        if !faults.iter().all(is_idle_cut) {
            faults.retain(|it| !is_idle_cut(it));
        } else if !faults.is_empty() && self.service().id == "unconfirmed" {
            // An unused link would be taken for the reason why answers are missing.
            return None;
        }
        let mut claims = self.describe(&faults, &Named::default(), &[]);
        if claims.iter().all(|it| it.argument("fault").is_some()) {
            claims = vec![present.iter().find(|it| it.is_active())?.claim("fault_present")];
        }
        if let ([claim], [fault]) = (&mut claims[..], &faults[..])
            && is_unused(fault)
        {
            self.mark_unused(claim);
        }
        // Right after a fault, users merely have not been affected yet.
        let is_masked = |it: &&Suspect| it.record.stage() == FaultStage::Masked || is_unused(it);
        let changes = self.scene.faults.iter().map(|it| it.ended.unwrap_or(it.introduced().time));
        let last_failure = self.scene.failures.last().map(|(_, end)| *end);
        if self.service().id == "served"
            && !self.has_usual_failures
            && self.count.as_ref().is_none_or(|it| !it.predates_fault)
            && present.iter().all(is_masked)
            && last_failure < changes.max()
        {
            claims.truncate(2);
            claims.push(claim!(still_served, audience = user_noun(&self.scene.service).singular));
        }
        let suspects = self.suspects();
        let ended = suspects.iter().find(|it| {
            self.shows_waiting() && self.lingers(it)
                || it.is_lead
                    && !it.record.present
                    && it.record.has(FaultStage::Failure)
                    && !it.shown.relevance.is_long_over
                    && !it.shown.relevance.has_window
                    && !is_continued(it, &suspects)
        });
        let delays = |it: &&Suspect| {
            it.shown.relevance.has_held_up
                || it.shown.relevance.role.keeps_users_unserved
                || it.shown.relevance.stops_client
        };
        match ended {
            Some(it)
                if it.is_lead
                    && it.shown.relevance.has_held_up
                    && self.shows_waiting()
                    && !present.iter().any(delays) =>
            {
                claims = vec![it.claim("held_up_earlier")]
            }
            _ => claims.extend(ended.map(|it| it.claim("ended_fault"))),
        }
        let optional = claims.split_off(1);
        Some(Sentences { optional, ..claims.into() })
    }

    /// Makes the claim about a dormant cut say that it is one, unless a message is about to reach it.
    pub fn mark_unused(&self, claim: &mut Claim) {
        let mut messages = self.scene.messages.iter().map(|it| &it.message);
        if claim.id == "link_cut" && !messages.any(|it| self.scene.is_cut(it.from, it.to)) {
            claim.id = "unused_link_cut";
        }
    }

    /// Names the crashed, paused and slow nodes and the cut links among these faults.
    pub fn node_and_link_faults(&self, faults: &[&FaultRecord]) -> Vec<Claim> {
        // A press can have several records.
        let is_member = |record: &&FaultRecord| {
            let is_merged = || self.faults.iter().all(|it| it.record.id != record.id);
            faults.iter().any(|it| {
                it.id == record.id
                    || record.present
                        && it.introduced().time == record.introduced().time
                        && is_merged()
            })
        };
        let faults: Vec<&FaultRecord> = self.scene.faults.iter().filter(is_member).collect();
        let affected = |keywords: &[&str], is_affected: &dyn Fn(&SceneNode) -> bool| {
            let has_fault = |node: &&SceneNode| {
                faults.iter().any(|it| {
                    keywords.contains(&FaultAction::of(it).keyword)
                        && FaultAction::of(it).targets(node.id)
                })
            };
            let nodes = self.scene.nodes.iter().filter(has_fault).filter(|it| is_affected(it));
            Some(nodes.map(|node| node.id).collect::<Vec<_>>()).filter(|nodes| !nodes.is_empty())
        };
        let crashed = affected(&["crash"], &|node| node.condition == Condition::Down);
        let paused = affected(&["pause"], &|node| node.condition == Condition::Paused);
        let is_up = |node: &SceneNode| node.condition == Condition::Up;
        let slow = affected(&["slow"], &|node| is_up(node) && node.slow > Span::ZERO);
        let slow_disk =
            affected(&["slow-disk"], &|node| is_up(node) && node.slow_disk > Span::ZERO);
        [
            crashed.map(|nodes| claim!(crashed, nodes)),
            paused.map(|nodes| claim!(paused, nodes)),
            self.cut_links(&faults),
            slow.map(|nodes| claim!(slow, nodes)),
            slow_disk.map(|nodes| claim!(slow_disk, nodes)),
        ]
        .into_iter()
        .flatten()
        .collect()
    }

    /// Describes the links that these faults keep cut, as precisely as one short sentence can.
    fn cut_links(&self, faults: &[&FaultRecord]) -> Option<Claim> {
        let mut links = Vec::new();
        for fault in faults {
            links.append(&mut FaultAction::of(fault).links(self.scene));
        }
        let cuts = self.scene.links.iter().filter(|it| it.cut && links.contains(&(it.from, it.to)));
        let cuts: Vec<(NodeId, NodeId)> = cuts.map(|link| (link.from, link.to)).collect();
        let &(from, to) = cuts.first()?;
        let cut_off = |node: NodeId| {
            let is_cut =
                |other: &NodeId| cuts.contains(&(node, *other)) && cuts.contains(&(*other, node));
            let others: Vec<NodeId> =
                self.scene.nodes.iter().map(|it| it.id).filter(is_cut).collect();
            (2 * others.len() == cuts.len()).then(|| match self.scene.nodes.len() - others.len() {
                1 if others.len() > 1 => claim!(cut_off_from_all, node),
                _ => claim!(cut_off, node, others),
            })
        };
        let is_isolated = |node: &NodeId| {
            let mut others = self.scene.nodes.iter().filter(|it| it.id != *node);
            self.scene.nodes.len() > 2
                && others
                    .all(|it| self.scene.is_cut(*node, it.id) && self.scene.is_cut(it.id, *node))
        };
        Some(match cuts.len() {
            1 if let Some(node) = [from, to].into_iter().find(is_isolated) => {
                claim!(cut_off_from_all, node)
            }
            1 => claim!(link_cut, from, to),
            _ => cut_off(from).or_else(|| cut_off(to)).unwrap_or_else(|| claim!(links_cut)),
        })
    }

    /// Reports the internal error that the lab describes, if any. A violated invariant has its own headline.
    fn error(&self) -> Option<Claim> {
        let error = self.scene.error.as_deref().filter(|error| *error != NOT_SERVED)?;
        violated_invariant(self.scene, error).is_none().then(|| claim!(error, error))
    }

    fn violation(&self) -> Option<Claim> {
        let violation = self.scene.violations.last()?;
        let invariant = violation.invariant;
        let definition = self.lab.invariants.iter().find(|it| it.name == invariant)?;
        let promise = without_full_stop(translate(definition.means)).replace('`', "");
        (self.scene.time.since(violation.time) <= VIOLATION_DISPLAY_TIME)
            .then(|| claim!(violation, invariant, promise, why = without_full_stop(&violation.why)))
    }
}
