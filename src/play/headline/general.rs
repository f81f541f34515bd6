//! Chooses the claims that every lab has: how users are served, and which faults are present. Their words and
//! conditions are in `headlines.txt`.

use faultline_kit::Lab;
use faultline_sim::faults::{FaultRecord, FaultStage, HOLD_MAX, NOT_SERVED};
use faultline_sim::view::SceneNode;
use faultline_sim::{Claim, Condition, FaultId, NodeId, Scene, Span, Time, claim};

use super::served::{clients, user_noun};
use crate::fault_action::FaultAction;
use crate::labels::fault_label;
use crate::words::violated_invariant;

/// How long an invariant violation stays in the headline.
const VIOLATION_DISPLAY_TIME: Span = Span::from_secs(5);

/// How long the headline says that users are served *again*.
const RECOVERY_DISPLAY_TIME: Span = Span::from_secs(10);

/// A node that is this slow is named during a failure, if it has fallen behind with its messages.
const NOTABLE_SLOWDOWN: Span = Span::from_ms(20);

/// The state from which the general claims are chosen.
pub(super) struct Situation<'a> {
    pub lab: &'a Lab,
    pub scene: &'a Scene,
    /// Number of users who are waiting for an answer.
    pub waiting: u32,
    /// Whether the latest requests were served, although the service still counts as failing.
    pub is_fading: bool,
    /// The faults that stood in the way of the latest harmed request.
    pub obstacles: Vec<FaultId>,
}

impl Situation<'_> {
    /// Returns the candidates for the headline, from general to specific. Each candidate is one or more sentences.
    pub fn candidates(&self) -> Vec<Vec<Claim>> {
        let Scene { service, faults, failures, .. } = self.scene;
        let mut candidates = Vec::new();
        candidates.extend((failures.len() > 1).then(|| vec![claim!(interrupted_repeatedly)]));
        let mut about_users = vec![self.service()];
        if service.failed || about_users[0].id == "waiting" {
            about_users.extend(self.causes(&[]));
            about_users.extend(self.explanation().filter(|_| about_users.len() == 1));
        }
        candidates.push(about_users);
        if !service.failed {
            // A setting or a weakness of the setup is worth naming only while users suffer from it.
            let is_injected =
                |fault: &&FaultRecord| fault.present && fault.known == fault.introduced().step;
            let present: Vec<&FaultRecord> = faults.iter().filter(is_injected).collect();
            let is_dormant = !faults.iter().any(|it| it.present && it.has(FaultStage::Activated))
                && !faults.iter().any(FaultRecord::harms);
            candidates.extend(
                present.last().filter(|_| is_dormant).map(|it| vec![self.about("dormant", it)]),
            );
            candidates.extend(self.tolerated_faults(&present));
            let harmful: Vec<&FaultRecord> =
                present.iter().copied().filter(|it| it.harms()).collect();
            // A stopped client explains why nothing is served, which the error does not.
            let first_fault = || {
                self.stopped_clients()
                    .or_else(|| self.node_and_link_faults(&harmful).into_iter().next())
            };
            candidates.extend(
                self.error().map(|error| [error].into_iter().chain(first_fault()).collect()),
            );
            let damage = self.scene.damage.as_deref();
            candidates.extend(damage.map(|damage| vec![claim!(damage, damage)]));
        }
        candidates.extend(self.violation().map(|violation| vec![violation]));
        candidates
    }

    /// Returns the claim that says how users are served.
    pub fn service(&self) -> Claim {
        let Scene { service, failures, faults, requests, time, .. } = self.scene;
        let user = user_noun(service).singular;
        let is_disturbed = faults.iter().any(|fault| fault.present || fault.harms());
        let has_just_recovered =
            failures.last().is_some_and(|(_, end)| time.since(*end) <= RECOVERY_DISPLAY_TIME);
        match () {
            () if self.is_fading => claim!(failed_earlier),
            () if service.failed && service.failing == service.total => claim!(none_served, user),
            () if service.failed => claim!(some_not_served, user),
            () if *time == Time::ZERO => claim!(starting),
            () if self.waiting > 0 && is_disturbed => claim!(waiting),
            () if requests.totals().served() == 0 => claim!(no_answer_yet),
            () if self.waiting > 0 => claim!(answer_pending),
            () if service.total == 0 => claim!(idle),
            () if service.failing > 0 => claim!(mostly_served, user),
            () if let Some(stopped) = self.stopped_clients() => stopped,
            () if has_just_recovered => claim!(served_again, user),
            () => claim!(served, user),
        }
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

    /// Names the faults that keep users from being served, except for those of the `named` nodes.
    pub fn causes(&self, named: &[NodeId]) -> Vec<Claim> {
        let faults = || self.scene.faults.iter();
        let blamed: Vec<&FaultRecord> = faults().filter(is_blamed).collect();
        // If the latest harmed request met an older fault that is over, a present fault is not the whole cause.
        let met = || blamed.iter().filter(|it| self.obstacles.contains(&it.id));
        let oldest_present = blamed.iter().find(|it| it.present && it.introduced().step > 0);
        let ended = met()
            .rfind(|it| !it.present && oldest_present.is_none_or(|present| it.id < present.id));
        // The same holds if the failure fades after the fault that began it has ended, or had long outlasted that fault.
        let was_outlasted =
            |end: Time| oldest_present.is_some_and(|it| it.introduced().time > end + HOLD_MAX);
        let origin = blamed
            .first()
            .filter(|it| !it.present && (self.is_fading || it.ended.is_some_and(was_outlasted)));
        let ended = ended.or(origin);
        let mut present: Vec<&FaultRecord> =
            blamed.iter().copied().filter(|it| it.present).collect();
        if present.is_empty() && ended.is_none() {
            // Users who only wait have no failure yet, and a failure can outlive the fault that began it.
            let is_active = |it: &&FaultRecord| it.present && it.has(FaultStage::Activated);
            present.extend(faults().filter(is_active).filter(|it| it.harms() || blamed.is_empty()));
        }
        let accomplices = faults().filter(|it| it.present && self.may_share_blame(it, &present));
        let present: Vec<&FaultRecord> = present.iter().copied().chain(accomplices).collect();
        let mut claims = self.node_and_link_faults(&present);
        let is_alone = claims.is_empty();
        let other = present.iter().rfind(|it| self.node_and_link_faults(&[it]).is_empty());
        let other = other.filter(|it| is_alone || FaultAction::of(it).keyword == "fault");
        let is_unnamed =
            |it: &&&FaultRecord| !named.iter().any(|node| FaultAction::of(it).targets(*node));
        if let Some(ended) = ended.filter(is_unnamed).filter(|_| self.scene.damage.is_none()) {
            claims.insert(0, self.about("began_with", ended));
        } else if let Some(other) = other.filter(is_unnamed) {
            let is_rival = |it: &&FaultRecord| {
                is_blamed(it) || it.present && it.stage() == FaultStage::Activated
            };
            let is_sole_cause = is_alone
                && is_blamed(other)
                && faults()
                    .filter(is_rival)
                    .all(|it| it.id == other.id || it.introduced().time == Time::ZERO);
            claims
                .push(self.about(if is_sole_cause { "caused_by" } else { "fault_present" }, other));
            let second = present.iter().filter(is_unnamed).find(|it| {
                FaultAction::of(it).keyword == "fault"
                    && it.introduced().time < other.introduced().time
                    && it.what != other.what
            });
            claims
                .extend(second.filter(|_| !is_sole_cause).map(|it| self.about("also_present", it)));
        }
        let is_omitted = ended.is_none() && !claims.is_empty() && self.scene.damage.is_none();
        if let Some(fault) =
            self.just_ended_origin(&blamed).filter(is_unnamed).filter(|_| is_omitted)
        {
            claims.push(self.about("began_with", fault));
        }
        claims.into_iter().filter_map(|claim| without_nodes(claim, named)).collect()
    }

    /// Returns the crash or pause that began the failure, if it has only just ended and no blamed fault has been injected since.
    fn just_ended_origin<'f>(&self, blamed: &'f [&'f FaultRecord]) -> Option<&'f &'f FaultRecord> {
        let failed_at = |it: &FaultRecord| it.reached(FaultStage::Failure).map(|entry| entry.time);
        // A crash, pause or cut that is still blamed explains the failure by itself.
        let blocks =
            |it| matches!(FaultAction::of(it).keyword, "crash" | "pause" | "cut" | "partition");
        if blamed.iter().any(|it| it.present && blocks(it)) {
            return None;
        }
        let first_failure = blamed.iter().filter_map(|it| failed_at(it)).min();
        blamed.iter().find(|it| {
            it.ended.is_some_and(|end| self.scene.time < end + HOLD_MAX)
                && FaultAction::of(it).is_stop()
                && failed_at(it) == first_failure
                && blamed.iter().all(|other| Some(other.introduced().time) < it.ended)
        })
    }

    /// Returns whether to name a present fault although the ledger may have no evidence against it.
    fn may_share_blame(&self, fault: &FaultRecord, causes: &[&FaultRecord]) -> bool {
        let action = FaultAction::of(fault);
        let is_unexplained = causes.iter().all(|cause| cause.introduced().step == 0)
            && fault.has(FaultStage::Activated);
        match (action.keyword, self.scene.nodes.iter().find(|it| action.targets(it.id))) {
            ("crash" | "pause", Some(node)) => self.may_stop_matter(node, causes),
            ("slow", Some(node)) => {
                let mut messages = self.scene.messages.iter().map(|it| &it.message);
                node.slow >= NOTABLE_SLOWDOWN
                    && messages
                        .any(|it| it.to == node.id && self.scene.time.since(it.sent_at) > node.slow)
            }
            ("cut" | "partition", _) => {
                is_unexplained && clients(self.scene).any(|it| action.mentions(it.id))
            }
            ("fault", _) => is_unexplained && !causes.is_empty(),
            _ => false,
        }
    }

    /// Repairing only the `causes` may not help if they concern this stopped node or one of its kind, or if it is a client.
    fn may_stop_matter(&self, node: &SceneNode, causes: &[&FaultRecord]) -> bool {
        let is_related = |cause: &&FaultRecord| {
            let mut peers = self.scene.nodes.iter().filter(|it| it.id.letter() == node.id.letter());
            peers.any(|peer| FaultAction::of(cause).mentions(peer.id))
        };
        causes.iter().all(|cause| cause.introduced().step == 0)
            || causes.iter().any(is_related)
            || clients(self.scene).any(|client| client.id == node.id)
    }

    /// Returns a claim that names a fault.
    fn about(&self, id: &'static str, fault: &FaultRecord) -> Claim {
        let label = fault_label(self.lab, &fault.what);
        Claim::new(id, vec![("fault", fault.what.as_str().into()), ("label", label.into())])
    }

    /// Explains a failure whose faults are over.
    fn explanation(&self) -> Option<Claim> {
        let damage = || self.scene.damage.as_deref().map(|damage| claim!(damage_done, damage));
        let earlier_fault =
            || Some(self.about("began_with", self.scene.faults.iter().rfind(is_blamed)?));
        self.error().or_else(damage).or_else(earlier_fault)
    }

    /// Names the faults that are present while the service works.
    fn tolerated_faults(&self, present: &[&FaultRecord]) -> Option<Vec<Claim>> {
        let mut claims = self.node_and_link_faults(present);
        if claims.is_empty() {
            let fault = present.iter().rfind(|fault| fault.has(FaultStage::Activated))?;
            claims.push(self.about("fault_present", fault));
        }
        claims.truncate(2);
        // Right after a fault, users merely have not been affected yet.
        let is_masked = |fault: &&FaultRecord| fault.stage() == FaultStage::Masked;
        let changes = self.scene.faults.iter().map(|it| it.ended.unwrap_or(it.introduced().time));
        let last_failure = self.scene.failures.last().map(|(_, end)| *end);
        if self.service().id == "served"
            && present.iter().all(is_masked)
            && last_failure < changes.max()
        {
            claims.push(claim!(still_served, user = user_noun(&self.scene.service).singular));
        }
        Some(claims)
    }

    /// Names the crashed, paused and slow nodes and the cut links among these faults.
    fn node_and_link_faults(&self, faults: &[&FaultRecord]) -> Vec<Claim> {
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
        let has_cut = faults
            .iter()
            .any(|fault| matches!(FaultAction::of(fault).keyword, "cut" | "partition"));
        [
            crashed.map(|nodes| claim!(crashed, nodes)),
            paused.map(|nodes| claim!(paused, nodes)),
            has_cut.then(|| self.cut_links()).flatten(),
            slow.map(|nodes| claim!(slow, nodes)),
            slow_disk.map(|nodes| claim!(slow_disk, nodes)),
        ]
        .into_iter()
        .flatten()
        .collect()
    }

    /// Describes the cut links as precisely as one short sentence can.
    fn cut_links(&self) -> Option<Claim> {
        let cuts = self.scene.links.iter().filter(|link| link.cut);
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
        Some(match cuts.len() {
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
        let promise = definition.means.trim_end_matches('.').replace('`', "");
        (self.scene.time.since(violation.time) <= VIOLATION_DISPLAY_TIME).then(|| {
            claim!(violation, invariant, promise, why = violation.why.trim_end_matches('.'))
        })
    }
}

/// Returns whether the ledger blames a fault for a failure from which it has not recovered.
fn is_blamed(fault: &&FaultRecord) -> bool {
    fault.harms() && fault.has(FaultStage::Failure)
}

/// Removes the nodes that another sentence has already named. Returns `None` if nothing is left to say.
fn without_nodes(claim: Claim, named: &[NodeId]) -> Option<Claim> {
    let nodes = |name| claim.argument(name).map_or(&[][..], |it| it.nodes());
    let ends = [nodes("node"), nodes("from"), nodes("to")].concat();
    if ends.iter().any(|node| named.contains(node)) {
        return None;
    }
    if nodes("nodes").is_empty() {
        return Some(claim);
    }
    let rest: Vec<NodeId> =
        nodes("nodes").iter().copied().filter(|it| !named.contains(it)).collect();
    (!rest.is_empty()).then(|| Claim::new(claim.id, vec![("nodes", rest.into())]))
}
