//! Sorts the faults by how much of the present trouble they can explain.

use faultline_sim::faults::{FaultRecord, FaultStage};
use faultline_sim::{Condition, NodeId, Span};

use super::general::Situation;
use super::served::{clients, lag};
use crate::chain::{ShownFault, continues, most_relevant_fault};
use crate::fault_action::{FaultAction, is_only_one_of_its_kind};

/// A node that is this slow is named during a failure, if it has fallen behind with its messages.
const NOTABLE_SLOWDOWN: Span = Span::from_ms(20);

/// A fault, with what the scene says about it.
pub(super) struct Suspect<'a> {
    pub shown: &'a ShownFault,
    pub record: &'a FaultRecord,
    pub label: &'a str,
    pub action: FaultAction<'a>,
    /// The nodes that the fault hits. For a single link, these are both ends.
    pub nodes: Vec<NodeId>,
    /// Whether the fault is present, and can still have an effect.
    pub is_present: bool,
    /// Whether the chain shows this fault.
    pub is_lead: bool,
    /// Whether the fault is blamed for the present failure, or is a crash that ended a pause that is.
    pub is_blamed: bool,
    pub reach: Reach,
}

/// How much of the service a fault can take away.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Reach {
    /// It slows a node or changes its behaviour.
    Behaviour,
    /// It cuts some links.
    Links,
    /// It stops or isolates one of several nodes of a kind.
    Node,
    /// It stops or isolates the only node of a kind, or cuts the link between two such nodes.
    SinglePoint,
    /// It stops a client, and no other client is running.
    AllClients,
}

impl Suspect<'_> {
    /// Returns whether the fault has an error or a failure that no other fault has taken over.
    pub fn harms(&self) -> bool {
        self.is_blamed || self.record.harms() && !self.shown.relevance.is_superseded
    }

    /// Returns whether the fault stops a node, or cuts more than one link.
    pub fn removes_node(&self) -> bool {
        self.action.is_stop() || self.action.keyword == "partition"
    }

    /// Returns whether replays have shown that the trouble occurs without the fault, and not with it alone.
    pub fn is_acquitted(&self) -> bool {
        let replays = self.shown.relevance;
        replays.is_superseded && replays.is_tolerated_alone && !self.record.has(FaultStage::Error)
    }

    /// Returns whether replays have shown that only other faults keep users from being served.
    pub fn is_unrelated(&self) -> bool {
        let replays = self.shown.relevance;
        let may_block = self.is_lead
            || self.reach >= Reach::SinglePoint && self.removes_node()
            || replays.stalls
            || replays.has_held_up && self.action.keyword != "fault"
            || self.reach > Reach::Behaviour && replays.fails_alone;
        (replays.role.is_unrelated || replays.is_ineffective && !may_block) && !replays.stops_client
    }

    pub fn is_active(&self) -> bool {
        self.record.has(FaultStage::Activated)
    }

    /// Returns whether the fault has had an effect, and was not found to be masked.
    pub fn is_unsettled(&self) -> bool {
        self.is_active() && !self.record.has(FaultStage::Masked)
    }

    pub fn is_setup(&self) -> bool {
        self.record.introduced().step == 0
    }

    /// Returns whether the fault is present, and is neither a setting nor a weakness of the setup. Those are worth naming
    /// only while users suffer from them.
    pub fn is_injected(&self) -> bool {
        self.is_present && self.record.known == self.record.introduced().step
    }
}

impl Situation<'_> {
    /// Returns all faults, beginning with the one that explains most.
    pub fn suspects(&self) -> Vec<Suspect<'_>> {
        let lead = most_relevant_fault(self.faults);
        let mut suspects = Vec::new();
        for (index, fault) in self.faults.iter().enumerate() {
            let (record, action) = (&fault.record, FaultAction::of(&fault.record));
            let nodes = self.nodes_hit_by(action);
            let is_moot = match action.keyword {
                "slow" => !nodes.iter().any(|it| self.is_up(*it)),
                "crash" | "pause" => self.node_and_link_faults(&[record]).is_empty(),
                _ => false,
            };
            let suspect = Suspect {
                shown: fault,
                is_blamed: fault.is_blamed_now()
                    || record.present
                        && self.faults.iter().any(|it| {
                            it.is_blamed_now() && continues(record, &it.record, self.scene)
                        }),
                record,
                label: &fault.label,
                action,
                reach: self.reach(action, &nodes),
                nodes,
                is_present: record.present && !is_moot,
                is_lead: lead == Some(index),
            };
            let place = suspects.partition_point(|it| self.rank(it) >= self.rank(&suspect));
            suspects.insert(place, suspect);
        }
        suspects
    }

    /// The first difference decides.
    fn rank(&self, fault: &Suspect) -> [u8; 12] {
        let is_total = self.blocks_everybody(fault);
        let is_bottleneck = fault.action.keyword == "slow"
            && fault.shown.relevance.is_needed
            && fault.nodes.iter().all(|it| is_only_one_of_its_kind(*it, self.scene));
        let is_up = fault.nodes.iter().all(|it| self.is_up(*it));
        [
            u8::from(fault.is_present && fault.reach == Reach::AllClients),
            // Requests meet a cut at their client before any other fault.
            u8::from(is_total && is_up && self.has_client(&fault.nodes)),
            u8::from(is_total),
            u8::from(!fault.shown.relevance.role.is_outweighed),
            u8::from(is_bottleneck),
            u8::from(fault.is_lead && (fault.harms() || fault.shown.relevance.holds_up_users)),
            u8::from(fault.is_blamed && fault.shown.relevance.is_sufficient),
            u8::from(fault.is_blamed),
            u8::from(fault.harms()),
            u8::from(fault.is_lead && fault.record.has(FaultStage::Error)),
            u8::from(fault.is_active() || fault.reach >= Reach::Node && fault.nodes.len() == 1),
            fault.reach as u8,
        ]
    }

    fn nodes_hit_by(&self, action: FaultAction) -> Vec<NodeId> {
        let links = action.links(self.scene);
        let is_hit = |node: &NodeId| match links.is_empty() {
            true => action.targets(*node),
            false => links.iter().all(|(from, to)| from == node || to == node),
        };
        self.scene.nodes.iter().map(|it| it.id).filter(is_hit).collect()
    }

    fn reach(&self, action: FaultAction, nodes: &[NodeId]) -> Reach {
        let is_unique = |node: &NodeId| {
            is_only_one_of_its_kind(*node, self.scene) && !self.optional_nodes.contains(node)
        };
        let has_no_client = clients(self.scene).all(|it| it.condition != Condition::Up);
        match () {
            () if !action.is_stop() && !action.is_cut() => Reach::Behaviour,
            () if action.is_stop() && has_no_client && self.has_client(nodes) => Reach::AllClients,
            () if !nodes.is_empty() && nodes.iter().all(is_unique) => Reach::SinglePoint,
            () if action.keyword == "cut" => Reach::Links,
            () => Reach::Node,
        }
    }

    pub fn has_client(&self, nodes: &[NodeId]) -> bool {
        clients(self.scene).any(|it| nodes.contains(&it.id))
    }

    pub fn is_up(&self, node: NodeId) -> bool {
        self.scene.nodes.iter().any(|it| it.id == node && it.condition == Condition::Up)
    }

    /// Returns whether nobody is served, and this fault alone would explain that.
    pub fn blocks_everybody(&self, fault: &Suspect) -> bool {
        let service = &self.scene.service;
        let is_outage =
            self.count.as_ref().map_or(service.failing == service.total, |it| it.served == 0);
        let is_on_path = fault.harms()
            || fault.shown.relevance.fails_alone && fault.is_active()
            || fault.shown.relevance.stalls
            || self.has_harmed_requests(fault)
            || (fault.is_unsettled() || fault.removes_node() && service.total == 1)
                && !service.failed
            || fault.is_active() && self.has_client(&fault.nodes);
        fault.is_present
            && (fault.reach == Reach::AllClients
                || fault.reach == Reach::SinglePoint
                    && is_outage
                    && is_on_path
                    && !fault.shown.relevance.is_preempted)
    }

    /// Returns whether the ledger blames a fault. A replay clears the second of two faults that each stop the service.
    fn has_harmed_requests(&self, fault: &Suspect) -> bool {
        let mut records = self.scene.faults.iter();
        !fault.shown.relevance.is_superseded
            && records
                .any(|it| it.id == fault.record.id && it.harms() && it.has(FaultStage::Failure))
    }

    /// Returns whether a fault only stops, isolates or slows a node that no request needs.
    pub fn is_off_path(&self, fault: &Suspect) -> bool {
        (fault.removes_node() || fault.action.keyword == "slow")
            && fault.nodes.iter().any(|node| self.optional_nodes.contains(node))
    }

    /// Returns whether a fault is present, and no other one makes it irrelevant.
    fn can_matter(&self, fault: &Suspect, all: &[Suspect]) -> bool {
        let has_failed = self.scene.service.failed;
        let is_essential = fault.is_lead || fault.is_blamed && fault.shown.relevance.is_sufficient;
        let hides = |other: &Suspect| {
            let stops_node = other.is_present
                && other.action.is_stop()
                && other.nodes.iter().any(|it| fault.nodes.contains(it));
            // No request can have met a fault that came after the last client had stopped.
            if other.is_present && self.only_ends_load(other) && other.record.id < fault.record.id {
                return true;
            }
            match fault.reach {
                _ if other.shown.relevance.is_preempted && other.reach != Reach::AllClients => {
                    false
                }
                Reach::Behaviour => {
                    stops_node && !fault.shown.relevance.is_decisive
                        || other.is_lead
                            && other.shown.relevance.holds_up_users
                            && other.reach > Reach::Behaviour
                            && fault.action.keyword == "fault"
                            && !fault.shown.relevance.has_held_up
                            && !fault.shown.relevance.role.keeps_users_unserved
                        || other.is_lead
                            && other.shown.relevance.swamps_client
                            && other.is_blamed
                            && !fault.is_lead
                        || self.blocks_everybody(other)
                            && (!is_essential || other.reach == Reach::AllClients)
                        || fault.is_setup()
                            && other.is_lead
                            && !other.is_setup()
                            && (!other.is_present
                                || other.shown.relevance.is_sufficient
                                || other.shown.relevance.is_decisive)
                }
                _ => {
                    let came_first = fault.record.id < other.record.id
                        && fault.is_unsettled()
                        && (fault.reach == Reach::SinglePoint || fault.removes_node());
                    // The messages for a paused node would otherwise wait for it.
                    let loses_more = other.action.keyword == "pause" && fault.is_blamed;
                    stops_node
                        && fault.action.is_cut()
                        && !fault.is_lead
                        && !came_first
                        && !loses_more
                }
            }
        };
        fault.is_present
            && (!fault.is_unrelated()
                || all
                    .iter()
                    .any(|it| it.is_lead && continues(fault.record, it.record, self.scene)))
            && (!fault.shown.relevance.is_preempted
                || fault.is_active()
                    && (fault.reach >= Reach::SinglePoint
                        || fault.reach > Reach::Behaviour
                            && (!has_failed || fault.shown.relevance.is_moot))
                || fault.reach > Reach::Behaviour && self.has_client(&fault.nodes))
            && !(fault.reach == Reach::Behaviour
                && fault.shown.relevance.role.is_bypassed
                && all.iter().any(|it| it.is_lead && self.blocks_everybody(it)))
            && (!self.is_off_path(fault) || fault.harms() && !has_failed)
            && (fault.action.keyword != "set"
                || !all.iter().any(|it| it.is_lead && it.is_present)
                || !fault.shown.relevance.role.is_outweighed
                || fault.shown.relevance.role.keeps_users_unserved)
            && (fault.is_injected() || has_failed)
            && !all.iter().any(hides)
    }

    /// Returns the present faults that cause the trouble or may sustain it, in the order of `suspects`.
    pub fn present_causes<'a>(&self, suspects: &'a [Suspect<'a>]) -> Vec<&'a Suspect<'a>> {
        let has_failed = self.scene.service.failed;
        let present: Vec<&Suspect> =
            suspects.iter().filter(|it| self.can_matter(it, suspects)).collect();
        let those = |test: &dyn Fn(&Suspect) -> bool| -> Vec<&Suspect> {
            present.iter().copied().filter(|it| test(it)).collect()
        };
        // Users who only wait have no failure yet, and a failure can outlive the fault that began it.
        let is_unexplained = !has_failed || !suspects.iter().any(|it| it.is_blamed);
        let evidence: [&dyn Fn(&Suspect) -> bool; 4] = [
            &|it| has_failed && it.is_blamed || self.blocks_everybody(it),
            &|it| it.harms(),
            &|it| it.is_unsettled() && it.action.keyword != "fault" && is_unexplained,
            &|it| {
                it.is_active()
                    && (is_unexplained || it.is_unsettled() && it.action.keyword != "slow")
            },
        ];
        let is_settled = suspects.iter().any(|it| it.is_blamed && it.shown.relevance.is_sufficient);
        let causes = evidence
            .into_iter()
            .take(if is_settled { 2 } else { 4 })
            .map(those)
            .find(|it| !it.is_empty())
            .unwrap_or_default();
        those(&|fault| {
            causes.iter().any(|it| it.record.id == fault.record.id)
                || self.may_share_blame(fault, &causes)
        })
    }

    /// Returns whether repairing only the `causes` might not help, because of this fault.
    fn may_share_blame(&self, fault: &Suspect, causes: &[&Suspect]) -> bool {
        let replays = fault.shown.relevance;
        let has_failed = self.scene.service.failed;
        let is_unexplained =
            has_failed && !replays.is_superseded && causes.iter().all(|it| it.is_setup());
        if replays.is_decisive
            || replays.is_preempted && fault.reach == Reach::SinglePoint
            || replays.role.keeps_users_unserved
            || replays.fails_alone
                && !fault.is_setup()
                && (fault.reach > Reach::Behaviour
                    || fault.is_active() && (replays.is_sufficient || !fault.shown.is_bystander))
            || replays.holds_up_users && fault.is_lead
            || replays.has_held_up && causes.is_empty()
        {
            return true;
        }
        let is_explained = has_failed
            && causes
                .iter()
                .any(|it| self.blocks_everybody(it) || it.shown.relevance.is_sufficient);
        if fault.reach == Reach::Behaviour {
            let is_notable = self
                .scene
                .nodes
                .iter()
                .any(|it| fault.nodes.contains(&it.id) && it.slow >= NOTABLE_SLOWDOWN);
            let is_felt = fault.harms()
                || self.has_fallen_behind(fault)
                || is_notable
                    && (self.has_harmed_requests(fault)
                        || fault.is_active() && self.has_client(&fault.nodes));
            // Another fault may explain the users who fail, but not those who wait.
            let delays = fault.action.keyword == "slow"
                && (fault.record.harms() || !has_failed && fault.is_unsettled() && is_notable)
                && self.shows_waiting();
            return delays
                || (!is_explained || self.has_client(&fault.nodes))
                    && !fault.is_setup()
                    && is_felt
                || is_unexplained && fault.is_active() && !causes.is_empty();
        }
        let is_related = |cause: &&Suspect| {
            let is_peer = |node: &NodeId| fault.nodes.iter().any(|it| it.letter() == node.letter());
            cause.nodes.iter().any(is_peer) && (cause.reach >= Reach::Node || fault.is_active())
        };
        // Nothing shows yet which of the faults that had an effect holds up the users who have not failed.
        let failing = self.scene.service.failing;
        let has_pending_users = self.count.as_ref().is_some_and(|it| {
            it.served == 0 && fault.reach == Reach::SinglePoint
                || has_failed && it.served + failing < it.total
        });
        let may_delay = (self.waiting > 0 || has_pending_users)
            && (has_failed || fault.reach != Reach::Node || !fault.is_acquitted())
            && (fault.is_active() || fault.record.harms())
            && !causes.iter().any(|it| self.blocks_everybody(it));
        let may_add_up = !replays.is_superseded && causes.iter().any(is_related);
        let has_client = self.has_client(&fault.nodes);
        self.has_harmed_requests(fault)
            || fault.harms() && !is_explained
            || is_unexplained && (fault.is_active() || fault.action.is_stop())
            || may_delay && has_client
            || has_pending_users
                && has_client
                && !fault.nodes.iter().all(|it| self.has_client(&[*it]))
                && !replays.has_window
                && !causes.iter().any(|it| self.blocks_everybody(it))
            || fault.removes_node() && (has_client || may_delay || may_add_up)
    }

    /// Returns whether messages queue up at the node that a fault slows down.
    fn has_fallen_behind(&self, fault: &Suspect) -> bool {
        let mut nodes = self.scene.nodes.iter().filter(|it| fault.nodes.contains(&it.id));
        fault.action.keyword == "slow"
            && nodes.any(|it| it.slow >= NOTABLE_SLOWDOWN && lag(it, self.scene).0 / 2 > it.slow.0)
    }
}
