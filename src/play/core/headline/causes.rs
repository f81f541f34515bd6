//! Chooses the sentences that name the faults behind the present trouble. They follow the order of the
//! [suspects](super::suspects), and none is skipped, so a lesser fault is never named without a greater one.

use faultline_kit::headline::{Entry, Harm};
use faultline_sim::faults::FaultStage;
use faultline_sim::{Claim, Look, NodeId, Span, Time};

use super::general::Situation;
use super::served::has_goal_window;
use super::suspects::{Reach, Suspect};
use crate::chain::{AFTERMATH, Bearing};
use crate::fault_action::FaultAction;

/// The claims of a headline.
#[derive(Default)]
pub(super) struct Sentences {
    pub required: Vec<Claim>,
    /// These are appended in order, for as long as there is room.
    pub optional: Vec<Claim>,
    /// Whether the required claims precede the lab's own words, because those name only a lesser fault.
    pub comes_first: bool,
}

impl From<Vec<Claim>> for Sentences {
    fn from(required: Vec<Claim>) -> Sentences {
        Sentences { required, ..Sentences::default() }
    }
}

/// What a headline's own words say about faults.
#[derive(Default)]
pub(super) struct Named<'a> {
    pub entry: Option<&'a Entry>,
    /// The nodes whose faults the words name.
    pub nodes: Vec<NodeId>,
}

impl Named<'_> {
    /// Returns whether the condition of the words asks about this kind of fault.
    pub fn names_kind(&self, fault: &Suspect) -> bool {
        let words: &[&str] = match fault.action.keyword {
            "crash" | "pause" => &["down", "paused", "stopped"],
            "cut" | "partition" => &["cut", "reaches"],
            "slow" => &["slow("],
            _ => return true,
        };
        self.entry.is_some_and(|entry| words.iter().any(|it| entry.checks(it)))
    }

    /// Returns whether replays have shown that a fault causes what the words describe.
    pub fn is_caused_by(&self, fault: &Suspect) -> bool {
        self.entry.is_some_and(|entry| fault.shown.bearing(entry.id) == Some(Bearing::Cause))
    }

    /// Returns whether the words would be untrue without a fault, even if only by chance.
    pub fn depends_on(&self, fault: &Suspect) -> bool {
        self.entry
            .and_then(|entry| fault.shown.bearing(entry.id))
            .is_some_and(|it| it != Bearing::Separate)
    }

    /// Returns whether the words name a fault. If its node has faults of several kinds, the condition tells which.
    pub fn covers(&self, fault: &Suspect, all: &[Suspect]) -> bool {
        let is_separate = fault.is_lead
            && self.entry.is_some_and(|it| fault.shown.bearing(it.id) == Some(Bearing::Separate));
        let is_kind_named = fault.action.is_stop() && !is_separate || self.names_kind(fault);
        let has_rival = |node: &NodeId| {
            let mut rivals = all
                .iter()
                .filter(|it| it.is_present || it.harms() || fault.action.is_cut() && fault.is_lead);
            rivals.any(|it| {
                it.action.targets(*node)
                    && !it.action.is_cut()
                    && it.action.keyword != fault.action.keyword
            })
        };
        self.nodes.iter().any(|node| {
            (fault.nodes.contains(node) || fault.action.targets(*node))
                && (is_kind_named || !has_rival(node))
        })
    }
}

impl Situation<'_> {
    /// Names the faults that keep users from being served, except for those that are `named` already.
    pub fn causes(&self, named: &Named) -> Sentences {
        let all = self.suspects();
        let causes = self.present_causes(&all);
        let is_named = |it: &Suspect| named.covers(it, &all);
        let mut required = self.describe(&causes, named, &all);
        // Faults that merely might sustain the failure must not displace the lab's own words.
        let is_total = causes.first().is_some_and(|it| self.blocks_everybody(it));
        let essential = causes
            .iter()
            .take_while(|it| {
                if is_total {
                    self.blocks_everybody(it)
                } else {
                    it.is_blamed
                        || it.shown.relevance.is_preempted && it.reach == Reach::SinglePoint
                }
            })
            .count()
            .max(1)
            .min(causes.len());
        let essential = self.describe(&causes[..essential], named, &all).len();
        let mut optional = required.split_off(essential.min(required.len()));
        if let Some(origin) = self.origin(&all, &causes).filter(|it| !is_named(it)) {
            let is_alone =
                origin.is_blamed && causes.is_empty() && !all.iter().any(Suspect::is_injected);
            let mut claim = origin.claim(if is_alone { "began_with" } else { "ended_fault" });
            let is_partner = |it: &&Suspect| {
                it.label != origin.label
                    && it.record.harms()
                    && (it.action.is_stop() || it.action.is_cut())
                    && it.is_active()
                    && !origin.record.present
                    && !is_continued(it, &all)
                    && self.has_ended_within(it, Span::from_secs(2))
                    && !it.is_unrelated()
            };
            let is_past_cause = |it: &&Suspect| {
                it.label != origin.label
                    && !(origin.record.present
                        || it.record.present
                        || is_named(it)
                        || is_continued(it, &all))
                    && (it.record.harms() || it.is_active() && !it.shown.relevance.is_long_over)
                    && (it.shown.relevance.role.keeps_users_unserved || named.is_caused_by(it))
            };
            let partner = all.iter().find(is_partner).filter(|_| causes.is_empty());
            if let Some(other) = partner.or(all.iter().find(is_past_cause)) {
                claim = origin.claim_past(Some(other));
            }
            // An individual user's failed request is history once a present fault holds up the next one.
            let is_overtaken = causes.first().is_some_and(|it| {
                it.reach > Reach::Behaviour
                    && (it.shown.relevance.has_held_up || origin.shown.relevance.is_long_over)
                    && !it.shown.relevance.has_window
                    && self.has_client(&it.nodes)
            });
            if is_overtaken {
                optional.insert(0, claim);
            } else if origin.is_lead
                || causes.first().is_some_and(|it| self.only_ends_load(it))
                || !causes.iter().any(|it| it.harms())
            {
                // A present crash or cut is never left out in favor of a fault that has ended.
                let blocks = |it: &&Suspect| it.reach > Reach::Behaviour;
                required.append(&mut optional);
                if !causes.iter().any(blocks) {
                    std::mem::swap(&mut required, &mut optional);
                }
                if required.is_empty() { &mut optional } else { &mut required }.insert(0, claim);
            } else if self.is_still_counted(origin) {
                let place = if origin.shown.relevance.fails_alone { 0 } else { required.len() };
                required.insert(place, claim);
            } else {
                optional.insert(0, claim);
            }
        }
        // A dormant cut must not displace the lab's own words.
        if named.entry.is_some() {
            optional.extend(required.extract_if(.., |it| it.id == "unused_link_cut"));
        }
        optional.extend(self.crashed_by_defect(named, &all));
        optional.extend(self.other_fault(&causes, named, &all));
        let own = all.iter().find(|it| it.is_present && is_named(it));
        let comes_first = causes.first().is_some_and(|first| {
            let is_lesser = |own: &Suspect| {
                is_total && !self.blocks_everybody(own)
                    || first.shown.relevance.fails_alone
                        && own.shown.relevance.is_tolerated_alone
                        && !own.is_blamed
                    || first.is_blamed && !own.harms() && !own.record.has(FaultStage::Detected)
            };
            // Words that name no fault may describe the error of an older one, which users have survived.
            let is_survived = |it: &Suspect| {
                it.is_present
                    && it.record.id < first.record.id
                    && it.record.has(FaultStage::Error)
                    && !it.is_blamed
            };
            let is_separate = |entry: &Entry| {
                entry.harm == Some(Harm::Added)
                    && first.is_blamed
                    && first.shown.bearing(entry.id) == Some(Bearing::Separate)
            };
            first.reach == Reach::AllClients
                || named.entry.is_some_and(is_separate)
                || first.shown.relevance.role.is_outweighed
                    && !has_goal_window(&self.scene.service)
                    && all
                        .iter()
                        .any(|it| it.is_lead && !it.is_present && it.is_blamed && !is_named(it))
                || own.is_some_and(is_lesser)
                || own.is_none() && first.shown.relevance.is_decisive && all.iter().any(is_survived)
        });
        let mut claims =
            Sentences { comes_first: comes_first && !required.is_empty(), required, optional };
        self.remove_idle(named, &mut claims);
        claims
    }

    /// Names the nodes that a defect has crashed. The ledger counts such a defect as ended.
    pub fn crashed_by_defect(&self, named: &Named, all: &[Suspect]) -> Option<Claim> {
        let defect =
            all.iter().find(|it| it.shown.relevance.keeps_node_down && !it.record.present)?;
        without_stopped(
            Claim::new("crashed", vec![("nodes", defect.nodes.clone().into())]),
            &named.nodes,
        )
    }

    /// Mentions one more stopped or isolated node. If another present fault is blamed, something must point at this one.
    fn other_fault(&self, causes: &[&Suspect], named: &Named, all: &[Suspect]) -> Option<Claim> {
        let mut others = all.iter().filter(|fault| {
            let is_twin = |it: &&Suspect| {
                it.label == fault.label || it.removes_node() && it.nodes == fault.nodes
            };
            fault.is_injected()
                && fault.removes_node()
                && !fault.is_unrelated()
                && !fault.shown.relevance.is_preempted
                && !named.covers(fault, all)
                && !causes.iter().any(is_twin)
        });
        let has_failed = self.scene.service.failed;
        if has_failed && causes.iter().any(|it| it.is_blamed) {
            let other = others.next()?;
            let has_own_error = other.record.harms() && !other.record.has(FaultStage::Failure);
            let is_doubtful = has_own_error
                && !self.is_off_path(other)
                && !self.blocks_everybody(causes[0])
                || causes.iter().any(|it| it.nodes.iter().any(|node| other.nodes.contains(node)))
                || other.action.is_partly_healed(self.scene);
            return self.describe(&[other], named, all).pop().filter(|_| is_doubtful);
        }
        let may_matter = |it: &&Suspect| {
            it.record.harms()
                || !has_failed
                    && (it.is_active()
                        || !causes
                            .iter()
                            .any(|cause| cause.harms() || self.blocks_everybody(cause)))
        };
        let other = others.find(|it| may_matter(it) && !self.is_off_path(it))?;
        if other.is_acquitted() && other.action.is_stop() && causes.iter().any(|it| it.harms()) {
            return None;
        }
        self.describe(&[other], named, all).pop()
    }

    /// Returns the fault that has ended, but still explains some of the failure.
    fn origin<'a>(&self, all: &'a [Suspect<'a>], causes: &[&Suspect]) -> Option<&'a Suspect<'a>> {
        let failed_at = |it: &Suspect| it.record.reached(FaultStage::Failure).map(|it| it.time);
        if self.scene.damage.is_some() || causes.iter().any(|it| self.blocks_everybody(it)) {
            return None;
        }
        // A fault that would be tolerated alone fails because of a weakness that an earlier one has left.
        let is_partner = |fault: &Suspect| {
            fault.shown.relevance.is_needed
                && fault.record.has(FaultStage::Error)
                && causes.iter().any(|it| it.is_blamed && it.shown.relevance.is_tolerated_alone)
        };
        let is_felt = |fault: &Suspect| {
            let is_obstacle = self.obstacles.contains(&fault.record.id);
            if all.len() == 1 {
                return is_obstacle || self.is_fading;
            }
            is_obstacle
                || is_partner(fault)
                || fault.shown.relevance.role.keeps_users_unserved
                || fault.is_lead
                || fault.shown.relevance.fails_alone
                || !causes.iter().any(|it| it.is_blamed)
                || self.has_ended_within(fault, Span::from_secs(1))
                // A one-off fault, such as a flushed cache, does all of its harm afterwards.
                || fault.record.ended == Some(fault.record.introduced().time)
                || all.iter().any(|it| it.is_lead && failed_at(it) == failed_at(fault))
        };
        let origins = all.iter().filter(|it| {
            !it.is_present
                && (!it.record.present || it.action.is_stop())
                && (it.is_blamed && (self.scene.service.failed || it.is_lead)
                    || self.is_still_counted(it)
                    || !self.scene.service.failed
                        && self.lingers(it)
                        && !causes.iter().any(|it| it.harms())
                    || it.shown.relevance.role.keeps_users_unserved && it.record.harms()
                    || is_partner(it))
                && is_felt(it)
                && !(all.len() > 1 && it.shown.relevance.keeps_node_down)
                && !it.is_unrelated()
                && !self.is_off_path(it)
                && !is_continued(it, all)
        });
        origins.max_by_key(|it| (it.is_lead, it.shown.relevance.is_sufficient, it.record.ended))
    }

    /// Returns whether the count of the last second covers requests that one of several faults failed before it ended.
    fn is_still_counted(&self, fault: &Suspect) -> bool {
        self.faults.len() > 1
            && fault.record.harms()
            && fault.record.has(FaultStage::Failure)
            && self.has_ended_within(fault, Span::from_secs(1))
            && self.count.as_ref().is_some_and(|it| it.covers_last_second)
    }

    /// Returns whether one of several faults has just ended, and its error goes on or users may be waiting because of it.
    pub fn lingers(&self, fault: &Suspect) -> bool {
        let may_delay = self.shows_waiting()
            && (fault.action.is_stop() || fault.action.is_cut())
            && fault.is_active()
            && !fault.record.has(FaultStage::Masked)
            && !fault.record.has(FaultStage::Error)
            && !self.is_off_path(fault);
        self.faults.len() > 1
            && (fault.harms() || may_delay || fault.shown.relevance.role.keeps_users_unserved)
            && !fault.is_unrelated()
            && (!fault.shown.relevance.role.is_outweighed
                || fault.shown.relevance.role.keeps_users_unserved
                || !self.shows_waiting())
            && fault.action.keyword != "fault"
            && self.has_ended_within(fault, AFTERMATH)
            && self.scene.faults.iter().all(|it| !it.present || it.what != fault.record.what)
    }

    /// Returns whether a fault stops a design's users, while the count still covers their earlier requests.
    pub fn only_ends_load(&self, fault: &Suspect) -> bool {
        let mut nodes = self.scene.nodes.iter().filter(|it| fault.nodes.contains(&it.id));
        has_goal_window(&self.scene.service)
            && fault.action.is_stop()
            && nodes.any(|it| it.view.look == Look::Client)
    }

    pub fn has_ended_within(&self, fault: &Suspect, span: Span) -> bool {
        fault.record.ended.is_some_and(|end| self.scene.time.since(end) <= span)
    }

    /// Describes present faults in their order. Nodes in the same state share a sentence.
    pub fn describe(&self, faults: &[&Suspect], named: &Named, all: &[Suspect]) -> Vec<Claim> {
        // One press can stop several nodes, of which the words may name only some.
        let mut faults = faults.to_vec();
        faults.retain(|it| it.action.is_stop() || !named.covers(it, all));
        let mut claims: Vec<Claim> = Vec::new();
        for fault in &faults {
            let is_alike = |it: &&&Suspect| {
                it.action.keyword == fault.action.keyword
                    || it.action.is_cut() && fault.action.is_cut()
            };
            let alike: Vec<_> = faults.iter().filter(is_alike).map(|it| it.record).collect();
            let mut sentences = self.node_and_link_faults(&alike);
            let is_felt = alike
                .iter()
                .any(|it| it.has(FaultStage::Activated) || FaultAction::of(it).keyword != "cut");
            if alike.len() == 2 && is_felt && sentences.iter().any(|it| it.id == "links_cut") {
                sentences = self.node_and_link_faults(&[fault.record]);
            }
            if !is_felt && all.len() > 1 && all.iter().filter(|it| it.action.is_cut()).count() == 1
            {
                sentences.iter_mut().for_each(|it| self.mark_unused(it));
            }
            let defects = claims.iter().filter(|it| it.argument("fault").is_some()).count();
            let first_twin = faults.iter().find(|it| it.record.what == fault.record.what);
            let is_new = first_twin.is_some_and(|it| it.record.id == fault.record.id);
            if sentences.is_empty() && !fault.action.is_cut() && is_new && defects < 2 {
                // After a lab's words, "the cause" would be read as the cause of what they describe.
                let is_sole = faults.len() == 1
                    && (named.entry.is_none() || all.len() == 1)
                    && is_sole_cause(fault, all);
                let id = if defects == 0 { "fault_present" } else { "second_fault" };
                sentences.push(fault.claim(if is_sole { "caused_by" } else { id }));
            }
            for claim in sentences.into_iter().filter_map(|it| without_stopped(it, &named.nodes)) {
                if !claims.contains(&claim) {
                    claims.push(claim);
                }
            }
        }
        claims
    }
}

impl Suspect<'_> {
    /// Returns the claim that names a past fault, or two of them.
    pub fn claim_past(&self, other: Option<&Suspect>) -> Claim {
        let Some(other) = other else { return self.claim("ended_fault") };
        let mut claim = self.claim("ended_faults");
        claim.arguments.push(("other_fault", other.record.what.as_str().into()));
        claim.arguments.push(("other", other.label.into()));
        claim
    }

    /// Returns a claim that quotes the fault's label.
    pub fn claim(&self, id: &'static str) -> Claim {
        let fault = self.record.what.as_str().into();
        Claim::new(id, vec![("fault", fault), ("label", self.label.into())])
    }
}

/// Returns whether a present fault has the same label or the same effect as one that has ended.
pub(super) fn is_continued(ended: &Suspect, all: &[Suspect]) -> bool {
    all.iter().filter(|it| it.is_present).any(|it| {
        it.label == ended.label
            || it.nodes == ended.nodes && it.action.is_stop() && ended.action.is_stop()
    })
}

fn is_sole_cause(fault: &Suspect, all: &[Suspect]) -> bool {
    let is_rival = |it: &Suspect| {
        it.record.what != fault.record.what
            && it.record.introduced().time > Time::ZERO
            && (it.record.harms()
                || it.is_present
                    && (it.is_active() || it.action.is_stop() && it.reach >= Reach::SinglePoint)
                || it.is_unsettled() && !it.record.has(FaultStage::Recovered)
                || it.shown.relevance.is_decisive
                || it.shown.relevance.fails_alone)
    };
    fault.is_blamed && !all.iter().any(is_rival)
}

/// Removes the `named` nodes from a claim about stopped nodes. Returns `None` if none is left.
pub(super) fn without_stopped(claim: Claim, named: &[NodeId]) -> Option<Claim> {
    if !matches!(claim.id, "crashed" | "paused") {
        return Some(claim);
    }
    let mut nodes = claim.argument("nodes")?.nodes().to_vec();
    nodes.retain(|it| !named.contains(it));
    (!nodes.is_empty()).then(|| Claim::new(claim.id, vec![("nodes", nodes.into())]))
}
