//! Records the members' probes, and how an update about a member spreads.

use std::rc::Rc;

use faultline_kit::Serial;
use faultline_sim::world::StepKind;
use faultline_sim::{Condition, NodeId, Span, Time, World};

use crate::protocol::message::{MemberStatus, MessageKind};
use crate::protocol::node::Node;
use crate::protocol::rules::Rule;

/// Number of periods for which an indirect probe is shown.
const INDIRECT_PROBE_PERIODS: u64 = 8;
/// Number of periods for which a refutation is shown.
const REFUTATION_PERIODS: u64 = 8;
/// How long the restart of a member is shown.
const RESTART_DISPLAY_TIME: Span = Span::from_secs(10);

/// The latest crash, pause or restart of a member, and the members that have learned of it.
#[derive(Clone, Debug, Default)]
pub struct GossipTrace {
    pub subject: Option<GossipSubject>,
    /// Members in the order in which they learned of the event.
    pub informed: Rc<Vec<InformedMember>>,
    indirect_probe: Option<Rc<IndirectProbe>>,
    /// The member that last refuted a claim about itself, and when it did.
    refutation: Option<(NodeId, Time)>,
    /// For each roster slot, the members that this one doubts, and how it came to doubt them.
    doubts: Rc<Vec<Vec<(NodeId, InformedMember)>>>,
    /// For each roster slot, the target and the result of the member's latest probe.
    pub pings: Vec<Option<(NodeId, PingResult)>>,
}

/// The result of a direct probe.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum PingResult {
    Pending,
    Answered,
    Unanswered,
}

/// A probe that got no direct answer, and was repeated through other members.
#[derive(Clone, Debug, PartialEq)]
pub struct IndirectProbe {
    pub prober: NodeId,
    pub target: NodeId,
    sequence_number: Serial,
    started_at: Time,
    /// The members that were asked to probe the target, each with a flag that says whether it has forwarded the
    /// target's answer.
    pub helpers: Vec<(NodeId, bool)>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct GossipSubject {
    pub node: NodeId,
    /// True if the event is a restart of the member; false if it is a crash or a pause.
    pub has_restarted: bool,
    /// The member's condition after the event.
    condition: Option<Condition>,
    /// When the news of a restart stops being shown.
    expires_at: Time,
}

impl GossipSubject {
    /// Returns whether the event still describes the member. A pause ends with a resume, and a restart expires.
    pub fn is_current(self, world: &World<Node>) -> bool {
        match world.condition(self.node) {
            Some(Condition::Up) => self.has_restarted && world.now() < self.expires_at,
            Some(Condition::Paused | Condition::Down) | None => !self.has_restarted,
        }
    }

    fn is_known_to(self, world: &World<Node>, id: NodeId) -> bool {
        let Some(member) = world.node(id).and_then(|it| it.member(self.node)) else { return false };
        if self.has_restarted {
            let incarnation = world.durable(self.node).map_or(0, |own| own.incarnation);
            member.status == MemberStatus::Alive && member.incarnation >= incarnation
        } else {
            member.status != MemberStatus::Alive
        }
    }
}

/// A member that has learned of the event. `source` is the member from which `node` learned of the event, or `None` if
/// `node` detected the event itself.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct InformedMember {
    pub node: NodeId,
    /// Number of members that the update passed through.
    pub hop: usize,
    pub source: Option<NodeId>,
    /// Whether the member held this opinion before the event.
    pub is_early: bool,
}

impl GossipTrace {
    pub fn new(world: &World<Node>) -> GossipTrace {
        let count = world.roster().ids().len();
        GossipTrace {
            doubts: Rc::new(vec![Vec::new(); count]),
            pings: vec![None; count],
            ..GossipTrace::default()
        }
    }

    /// Updates the trace after a simulation step.
    pub fn observe(&mut self, world: &World<Node>) {
        let last = world.last();
        // After a fault or a repair, the same probe could end differently.
        if last.happening == StepKind::Disturbed {
            self.indirect_probe = None;
        }

        let Some(id) = last.node else { return };
        let Some(slot) = world.roster().slot(id) else { return };

        let from = match last.happening {
            StepKind::Deliver { from, .. } => Some(from),
            _ => None,
        };
        self.observe_probes(world, id);
        self.observe_ping(world, slot, from);
        self.observe_doubts(world, slot, from);
        if world.fired().any(|it| it == Rule::Refute) {
            self.refutation = Some((id, world.now()));
        }

        let condition = world.condition(id);
        let gone = condition != Some(Condition::Up);
        let back = last.happening == StepKind::Start
            && self.subject.is_some_and(|it| it.node == id || it.has_restarted);

        // Slowing a stopped member does not change how the others learned of its silence.
        let is_traced = self.subject.is_some_and(|it| it.node == id && it.condition == condition)
            && !self.informed.is_empty();
        if last.happening == StepKind::Disturbed && gone && !is_traced || back {
            let expires_at = world.now() + RESTART_DISPLAY_TIME;
            let about = GossipSubject { node: id, has_restarted: back, condition, expires_at };
            // Members may know already, for example if the member was cut off.
            let knowing = world.roster().ids().iter().filter(|it| about.is_known_to(world, **it));
            let direct = |node| InformedMember { node, hop: 0, source: Some(id), is_early: false };
            let early = |it| InformedMember { is_early: true, ..it };
            self.informed = Rc::new(
                knowing.map(|it| self.doubt(world, *it, id).map_or(direct(*it), early)).collect(),
            );
            self.subject = Some(about);
            self.indirect_probe = None;
            return;
        }

        let Some(about) = self.subject.filter(|about| about.node != id) else { return };
        let knows = about.is_known_to(world, id);
        let is_listed = self.informed.iter().any(|informed| informed.node == id);
        if is_listed && !knows {
            // The member knew of the restart, so its new doubt has another cause.
            self.subject = Some(GossipSubject { expires_at: Time::ZERO, ..about });
            Rc::make_mut(&mut self.informed).retain(|informed| informed.node != id);
        } else if knows && !is_listed {
            let source = self.informed.iter().find(|informed| Some(informed.node) == from);
            let hop = source.map_or(usize::from(from != Some(about.node)), |source| source.hop + 1);
            let informed = self.doubt(world, id, about.node).unwrap_or(InformedMember {
                node: id,
                hop,
                source: from,
                is_early: false,
            });
            Rc::make_mut(&mut self.informed).push(informed);
        }
    }

    /// Returns how `member` came to doubt `target`, if it does.
    fn doubt(&self, world: &World<Node>, member: NodeId, target: NodeId) -> Option<InformedMember> {
        self.doubts[world.roster().slot(member)?].iter().find(|it| it.0 == target).map(|it| it.1)
    }

    /// Updates the doubts of the member in `slot`. `source` is the sender of the message that it has just received.
    fn observe_doubts(&mut self, world: &World<Node>, slot: usize, source: Option<NodeId>) {
        let node = world.roster().ids()[slot];
        let members = world.node(node).map_or(&[][..], |it| &it.members);
        let doubted =
            members.iter().filter(|it| it.status != MemberStatus::Alive).map(|it| it.node);
        if doubted.clone().eq(self.doubts[slot].iter().map(|it| it.0)) {
            return;
        }

        let trace = |target| {
            let hop =
                source.map_or(0, |it| self.doubt(world, it, target).map_or(1, |it| it.hop + 1));
            (
                target,
                self.doubt(world, node, target).unwrap_or(InformedMember {
                    node,
                    hop,
                    source,
                    is_early: false,
                }),
            )
        };

        let doubts = doubted.map(trace).collect();
        Rc::make_mut(&mut self.doubts)[slot] = doubts;
    }

    fn observe_ping(&mut self, world: &World<Node>, slot: usize, from: Option<NodeId>) {
        for rule in world.fired() {
            self.pings[slot] = match (rule, self.pings[slot]) {
                (Rule::Join, _) => None,
                (Rule::Probe, _) => {
                    world.last_sent().next().map(|(it, _)| (it.to, PingResult::Pending))
                }
                (Rule::AskHelpers, Some((to, _))) => Some((to, PingResult::Unanswered)),
                (Rule::HearAnswer, Some((to, _))) if from == Some(to) => {
                    self.indirect_probe
                        .take_if(|it| (it.prober, it.target) == (world.roster().ids()[slot], to));
                    Some((to, PingResult::Answered))
                }
                (_, ping) => ping,
            };
        }
    }

    /// Returns the member whose crash or pause is spreading, if any.
    pub fn stopped_member(&self, world: &World<Node>) -> Option<NodeId> {
        self.subject.filter(|it| it.is_current(world) && !it.has_restarted).map(|it| it.node)
    }

    /// Returns the member that has just restarted, if any.
    pub fn restarted_member(&self, world: &World<Node>) -> Option<NodeId> {
        self.subject.filter(|it| it.is_current(world) && it.has_restarted).map(|it| it.node)
    }

    /// Returns the member that has just refuted a claim about itself, if it is running.
    pub fn refuting_member(&self, world: &World<Node>) -> Option<NodeId> {
        let (member, at) = self.refutation?;
        let is_recent =
            world.now().since(at).us() < world.config().period.us() * REFUTATION_PERIODS;
        (is_recent && world.condition(member) == Some(Condition::Up)).then_some(member)
    }

    /// Returns the prober, the target and the successful helper of the indirect probe that the stage shows.
    pub fn relayed_probe(&self, world: &World<Node>) -> Option<(NodeId, NodeId, NodeId)> {
        let IndirectProbe { prober, target, helpers, .. } = self.shown_probe(world)?;
        let relays = |(helper, has_answered): &&(NodeId, bool)| {
            *has_answered && world.reaches(*prober, *helper) && world.reaches(*helper, *target)
        };
        helpers.iter().find(relays).map(|(helper, _)| (*prober, *target, *helper))
    }

    /// Returns the latest indirect probe, if it is recent and no update is spreading.
    pub fn shown_probe(&self, world: &World<Node>) -> Option<&IndirectProbe> {
        let is_spreading =
            !self.informed.is_empty() && self.subject.is_some_and(|it| it.is_current(world));
        self.indirect_probe.as_deref().filter(|it| !is_spreading && is_recent_probe(world, it))
    }

    fn observe_probes(&mut self, world: &World<Node>, sender: NodeId) {
        for (flight, msg) in world.last_sent() {
            let current = self.indirect_probe.as_mut();
            match msg.kind {
                // A slow prober may have an answer that it has not read yet.
                MessageKind::PingReq(number, target) if world.is_prompt(sender) => {
                    // Keep showing one indirect probe for a while, so that the user can read it.
                    if current.is_none_or(|indirect_probe| !is_recent_probe(world, indirect_probe))
                    {
                        self.indirect_probe = Some(Rc::new(IndirectProbe {
                            prober: sender,
                            target,
                            sequence_number: number,
                            started_at: world.now(),
                            helpers: Vec::new(),
                        }));
                    }

                    let own = self
                        .indirect_probe
                        .as_mut()
                        .filter(|it| (it.prober, it.sequence_number) == (sender, number));
                    own.into_iter().for_each(|indirect_probe| {
                        Rc::make_mut(indirect_probe).helpers.push((flight.to, false))
                    });
                }
                MessageKind::Ack(number) => {
                    for indirect_probe in current
                        .into_iter()
                        .filter(|it| (it.prober, it.sequence_number) == (flight.to, number))
                        .filter(|it| is_in_time(world, it))
                    {
                        Rc::make_mut(indirect_probe)
                            .helpers
                            .iter_mut()
                            .for_each(|(helper, has_answered)| *has_answered |= *helper == sender);
                    }
                }
                MessageKind::PingReq(..) | MessageKind::Ping(_) | MessageKind::Heartbeat => {}
            }
        }
    }
}

/// Returns whether the probe's period is still running. A later answer is ignored.
fn is_in_time(world: &World<Node>, probe: &IndirectProbe) -> bool {
    world.now().since(probe.started_at) + world.config().timeout < world.config().period
}

fn is_recent_probe(world: &World<Node>, indirect_probe: &IndirectProbe) -> bool {
    world.now().since(indirect_probe.started_at).us()
        < world.config().period.us() * INDIRECT_PROBE_PERIODS
}
