//! Chooses the claims that every lab has: how users are served, and which faults are present. Their words and
//! conditions are in `headlines.txt`.

use faultline_kit::Lab;
use faultline_sim::faults::{FaultRecord, FaultStage, NOT_SERVED};
use faultline_sim::view::SceneNode;
use faultline_sim::{Claim, Condition, NodeId, Scene, Span, Time, claim};

use super::served::{clients, user_noun};
use crate::fault_action::FaultAction;
use crate::labels::fault_label;
use crate::words::violated_invariant;

/// How long an invariant violation stays in the headline.
const VIOLATION_DISPLAY_TIME: Span = Span::from_secs(5);

/// How long the headline says that users are served *again*.
const RECOVERY_DISPLAY_TIME: Span = Span::from_secs(10);

/// The state from which the general claims are chosen.
pub(super) struct Situation<'a> {
    pub lab: &'a Lab,
    pub scene: &'a Scene,
    /// Number of users who are waiting for an answer.
    pub waiting: u32,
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
            let present: Vec<&FaultRecord> = faults.iter().filter(|fault| fault.present).collect();
            let is_dormant = !present.iter().any(|fault| fault.has(FaultStage::Activated))
                && !faults.iter().any(FaultRecord::harms);
            candidates.extend((is_dormant && !present.is_empty()).then(|| vec![claim!(dormant)]));
            candidates.extend(self.tolerated_faults(&present));
            let harmful: Vec<&FaultRecord> =
                present.iter().copied().filter(|it| it.harms()).collect();
            let first_fault = || self.node_and_link_faults(&harmful).into_iter().take(1);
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
        let mut present: Vec<&FaultRecord> =
            blamed.iter().copied().filter(|it| it.present).collect();
        if present.is_empty() {
            // Users who only wait have no failure yet, and a failure can outlive the fault that began it.
            let is_active = |it: &&FaultRecord| it.present && it.has(FaultStage::Activated);
            present.extend(faults().filter(is_active).filter(|it| it.harms() || blamed.is_empty()));
        }
        let is_stop = |it: &&FaultRecord| {
            it.present && FaultAction::of(it).is_stop() && self.may_share_blame(it, &present)
        };
        let with_stops: Vec<&FaultRecord> =
            faults().filter(is_stop).chain(present.iter().copied()).collect();
        let mut claims = self.node_and_link_faults(&with_stops);
        let is_alone = claims.is_empty();
        let other = present.iter().rfind(|it| self.node_and_link_faults(&[it]).is_empty());
        let other = other.filter(|it| is_alone || FaultAction::of(it).keyword == "fault");
        if let Some(other) =
            other.filter(|it| !named.iter().any(|node| FaultAction::of(it).targets(*node)))
        {
            let (fault, label) = (other.what.as_str(), fault_label(self.lab, &other.what));
            claims.push(match is_alone && is_blamed(other) {
                true => claim!(caused_by, fault, label),
                false => claim!(fault_present, fault, label),
            });
        }
        claims.into_iter().filter_map(|claim| without_nodes(claim, named)).collect()
    }

    /// Returns whether to name a stopped node although the ledger may have no evidence against it. Repairing only the
    /// `causes` may not help if they concern this node or one of its kind, or if it is a client.
    fn may_share_blame(&self, stop: &FaultRecord, causes: &[&FaultRecord]) -> bool {
        let mut nodes = self.scene.nodes.iter();
        let Some(node) = nodes.find(|it| FaultAction::of(stop).targets(it.id)) else {
            return false;
        };
        let is_related = |cause: &&FaultRecord| {
            let mut peers = self.scene.nodes.iter().filter(|it| it.id.letter() == node.id.letter());
            peers.any(|peer| FaultAction::of(cause).mentions(peer.id))
        };
        causes.is_empty()
            || causes.iter().any(is_related)
            || clients(self.scene).any(|client| client.id == node.id)
    }

    /// Explains a failure whose faults are over.
    fn explanation(&self) -> Option<Claim> {
        let damage = || self.scene.damage.as_deref().map(|damage| claim!(damage_done, damage));
        let earlier_fault = || {
            let fault = self.scene.faults.iter().find(is_blamed)?;
            let (fault, label) = (fault.what.as_str(), fault_label(self.lab, &fault.what));
            Some(claim!(began_with, fault, label))
        };
        self.error().or_else(damage).or_else(earlier_fault)
    }

    /// Names the faults that are present while the service works.
    fn tolerated_faults(&self, present: &[&FaultRecord]) -> Option<Vec<Claim>> {
        let mut claims = self.node_and_link_faults(present);
        if claims.is_empty() {
            let fault = present.iter().rfind(|fault| fault.has(FaultStage::Activated))?;
            let (fault, label) = (fault.what.as_str(), fault_label(self.lab, &fault.what));
            claims.push(claim!(fault_present, fault, label));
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
