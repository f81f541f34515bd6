//! Draws the lab's stage, which shows how an update about a member spreads. If no update is spreading, the stage shows
//! the latest indirect probe.

use std::rc::Rc;

use faultline_sim::stage::{
    Hop, Key, Part, PartKind, Ripples, Route, Stage, Stroke, SuggestedAction, Tone, Wire,
};
use faultline_sim::world::StepKind;
use faultline_sim::{Condition, Input, NodeId, Span, Time, World};

use super::message::{MemberStatus, MessageKind};
use super::node::Node;

/// Caption for each gossip hop. The stage shows it after the number of members reached at that hop. The last caption
/// also covers all further hops.
const HOP_CAPTIONS: [&str; 4] =
    ["got no answer", "heard by gossip", "heard third-hand", "heard later"];
/// Number of periods for which an indirect probe is shown.
const INDIRECT_PROBE_PERIODS: u64 = 8;
/// Maximum number of members for which a direct probe is shown. In a larger cluster, its arrow would cross members.
const DIRECT_PROBE_MEMBERS_MAX: usize = 14;
/// How long the restart of a member is shown.
const RESTART_DISPLAY_TIME: Span = Span::from_secs(10);

/// The latest crash, pause or restart of a member, and the members that have learned of it.
#[derive(Clone, Debug, Default)]
pub struct GossipTrace {
    subject: Option<GossipSubject>,
    /// Members in the order in which they learned of the event.
    informed: Rc<Vec<InformedMember>>,
    /// Whether some members already doubted the subject before the event, for reasons that were not traced.
    has_earlier_doubts: bool,
    indirect_probe: Option<Rc<IndirectProbe>>,
    /// The prober, the target and the time of one recent direct probe, which the idle cluster shows as an example.
    direct_probe: Option<(NodeId, NodeId, Time)>,
}

/// A probe that got no direct answer, and was repeated through other members.
#[derive(Clone, Debug)]
struct IndirectProbe {
    prober: NodeId,
    target: NodeId,
    sequence_number: u64,
    started_at: Time,
    /// The members that were asked to probe the target, each with a flag that says whether it has forwarded the
    /// target's answer.
    helpers: Vec<(NodeId, bool)>,
}

#[derive(Clone, Copy, Debug)]
struct GossipSubject {
    node: NodeId,
    /// True if the event is a restart of the member; false if it is a crash or a pause.
    has_restarted: bool,
    since: Time,
}

impl GossipSubject {
    /// Returns whether the event still describes the member. A pause ends with a resume, and a restart expires.
    fn is_current(self, world: &World<Node>) -> bool {
        match world.condition(self.node) {
            Some(Condition::Up) => {
                self.has_restarted && world.now().since(self.since) <= RESTART_DISPLAY_TIME
            }
            Some(Condition::Paused | Condition::Down) | None => !self.has_restarted,
        }
    }

    fn is_known_to(self, world: &World<Node>, id: NodeId) -> bool {
        let Some(member) = world.node(id).and_then(|it| it.member(self.node)) else { return false };
        match self.has_restarted {
            true => {
                let incarnation = world.durable(self.node).map_or(0, |own| own.incarnation);
                member.status == MemberStatus::Alive && member.incarnation >= incarnation
            }
            false => member.status != MemberStatus::Alive,
        }
    }
}

/// A member that has learned of the event. `source` is the member from which `node` learned of the event, or `None` if
/// `node` detected the event itself.
#[derive(Clone, Copy, Debug)]
struct InformedMember {
    node: NodeId,
    /// Number of members that the update passed through.
    hop: usize,
    source: Option<NodeId>,
}

impl GossipTrace {
    /// Updates the trace after a simulation step.
    pub fn observe(&mut self, world: &World<Node>) {
        let last = world.last();
        let Some(id) = last.node else { return };
        self.observe_probes(world, id);
        let gone = world.condition(id) != Some(Condition::Up);
        let back =
            last.happening == StepKind::Start && self.subject.is_some_and(|it| it.node == id);
        // A further fault of a stopped member does not change how the others learned of its silence.
        let is_traced = self.subject.is_some_and(|it| it.node == id && !it.has_restarted)
            && !self.informed.is_empty();
        if last.happening == StepKind::Disturbed && gone && !is_traced || back {
            let about = GossipSubject { node: id, has_restarted: back, since: world.now() };
            // Members may know already, for example if the member was cut off.
            let knowing = world.roster().ids().iter().filter(|it| about.is_known_to(world, **it));
            let informed = knowing.map(|&node| InformedMember { node, hop: 0, source: None });
            let informed: Rc<Vec<_>> = Rc::new(informed.collect());
            let has_earlier_doubts = !informed.is_empty();
            *self = GossipTrace {
                subject: Some(about),
                informed,
                has_earlier_doubts,
                ..GossipTrace::default()
            };
            return;
        }
        let Some(about) = self.subject.filter(|about| about.node != id) else { return };
        let knows = about.is_known_to(world, id);
        let is_listed = self.informed.iter().any(|informed| informed.node == id);
        if is_listed && !knows {
            Rc::make_mut(&mut self.informed).retain(|informed| informed.node != id);
        } else if knows && !is_listed {
            let from = match last.happening {
                StepKind::Deliver { from, .. } => Some(from),
                _ => None,
            };
            let source = self.informed.iter().find(|informed| Some(informed.node) == from);
            let hop = source.map_or(0, |source| (source.hop + 1).min(HOP_CAPTIONS.len() - 1));
            Rc::make_mut(&mut self.informed).push(InformedMember { node: id, hop, source: from });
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

    /// Returns the prober, the target and the successful helper of the indirect probe that the stage shows.
    pub fn relayed_probe(&self, world: &World<Node>) -> Option<(NodeId, NodeId, NodeId)> {
        let IndirectProbe { prober, target, helpers, .. } = self.shown_probe(world)?;
        let relays = |(helper, has_answered): &&(NodeId, bool)| {
            *has_answered && world.reaches(*prober, *helper) && world.reaches(*helper, *target)
        };
        helpers.iter().find(relays).map(|(helper, _)| (*prober, *target, *helper))
    }

    /// Returns the latest indirect probe, if it is recent and no update is spreading.
    fn shown_probe(&self, world: &World<Node>) -> Option<&IndirectProbe> {
        let is_spreading =
            !self.informed.is_empty() && self.subject.is_some_and(|it| it.is_current(world));
        self.indirect_probe.as_deref().filter(|it| !is_spreading && is_recent_probe(world, it))
    }

    fn observe_probes(&mut self, world: &World<Node>, sender: NodeId) {
        for (flight, msg) in world.last_sent() {
            let current = self.indirect_probe.as_mut();
            match msg.kind {
                MessageKind::PingReq(number, target) => {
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
                    {
                        Rc::make_mut(indirect_probe)
                            .helpers
                            .iter_mut()
                            .for_each(|(helper, has_answered)| *has_answered |= *helper == sender);
                    }
                }
                MessageKind::Ping(_) => {
                    let is_recent = |it: &(NodeId, NodeId, Time)| {
                        world.now().since(it.2) < world.config().period
                    };
                    self.direct_probe = self.direct_probe.filter(is_recent).or(Some((
                        sender,
                        flight.to,
                        world.now(),
                    )));
                }
                MessageKind::Heartbeat => {}
            }
        }
    }
}

fn is_recent_probe(world: &World<Node>, indirect_probe: &IndirectProbe) -> bool {
    world.now().since(indirect_probe.started_at).us()
        < world.config().period.us() * INDIRECT_PROBE_PERIODS
}

pub fn stage(world: &World<Node>, trace: &GossipTrace) -> Stage {
    let ids = world.roster().ids();
    let is_split = ids.iter().any(|id| world.is_cut(ids[0], *id) || world.is_cut(*id, ids[0]));
    // While a member is stopped, that matters more than the restart of another.
    let has_stopped = ids.iter().any(|id| world.condition(*id) != Some(Condition::Up));
    let is_old_news = has_stopped || (is_split && trace.informed.len() + 1 == ids.len());
    let about =
        trace.subject.filter(|it| it.is_current(world) && !(is_old_news && it.has_restarted));
    let ripples = match about {
        Some(about) => gossip_ripples(world, trace, about),
        None => Ripples {
            subject: None,
            hops: Vec::new(),
            rest: (ids.to_vec(), idle_cluster_caption(world)),
        },
    };
    let indirect_probe = trace.shown_probe(world);
    let is_idle =
        about.is_none() && indirect_probe.is_none() && ids.len() <= DIRECT_PROBE_MEMBERS_MAX;
    let direct_probe = trace.direct_probe.filter(|it| is_idle && world.reaches(it.0, it.1));
    let direct_probe = direct_probe.map(|(prober, target, _)| {
        let wire = Wire::new(prober, target, Stroke::Arrow, Tone::Special);
        wire.label("Probe").route(Route::Straight).into_part()
    });
    let parts = [Part::new(Key("members", 0), PartKind::Ripples(ripples))]
        .into_iter()
        .chain(direct_probe)
        .chain(indirect_probe.into_iter().flat_map(|probe| indirect_probe_wires(world, probe)))
        .collect();
    Stage { parts, acts: suggested_actions(world, trace.subject), ..Stage::default() }
}

/// Returns the caption for a cluster with no update to show. The caption reports wrong verdicts, wrong suspicions and
/// stopped members, in that order. If there are none, it explains how probing works.
fn idle_cluster_caption(world: &World<Node>) -> String {
    let ids = world.roster().ids();
    let up = || ids.iter().filter(|id| world.condition(**id) == Some(Condition::Up));
    let count_mistaken = |status| {
        let is_mistaken = |node: &&Node| {
            up().any(|other| node.member(*other).is_some_and(|it| it.status == status))
        };
        up().filter_map(|id| world.node(*id)).filter(is_mistaken).count()
    };
    let is_stopped = |id: &NodeId| world.condition(*id) != Some(Condition::Up);
    let (all, stopped) = (ids.len(), Vec::from_iter(ids.iter().copied().filter(is_stopped)));
    match (count_mistaken(MemberStatus::Failed), count_mistaken(MemberStatus::Suspect)) {
        (0, 0) if !stopped.is_empty() => {
            format!("{all} members, {}", describe_stopped(world, &stopped))
        }
        (0, 0) if world.config().all_to_all => {
            format!("{all} members. Each sends heartbeats to all others.")
        }
        (0, 0) => format!("{all} members. In each period, each one probes one other."),
        (0, 1) => "One member suspects a running member.".into(),
        (0, count) => format!("{count} of {all} members suspect a running member."),
        (1, _) => "One member has declared a running member failed.".into(),
        (count, _) => format!("{count} of {all} members have declared a running member failed."),
    }
}

/// Counts the stopped members, or names the only one, because a crashed member is drawn without its name.
fn describe_stopped(world: &World<Node>, stopped: &[NodeId]) -> String {
    match stopped {
        [node] => format!("{node} is {}", world.condition(*node).map_or("down", Condition::word)),
        _ => format!("{} not running", stopped.len()),
    }
}

fn gossip_ripples(
    world: &World<Node>,
    trace: &GossipTrace,
    GossipSubject { node, has_restarted: back, .. }: GossipSubject,
) -> Ripples {
    let hop = |(hop, title): (usize, &str)| {
        let members: Vec<_> = trace
            .informed
            .iter()
            .filter(|informed| informed.hop == hop)
            .map(|informed| (informed.node, informed.source))
            .collect();
        let title = match (hop, back) {
            (0, true) => "heard it is back",
            (0, false) if trace.has_earlier_doubts => "doubted it first",
            _ => title,
        };
        (!members.is_empty()).then(|| Hop { title: format!("{} {title}", members.len()), members })
    };
    let mut hops: Vec<Hop> = HOP_CAPTIONS.into_iter().enumerate().filter_map(hop).collect();
    // Sort each hop's members by the position of the member that informed them in the previous hop, so that few arrows
    // cross.
    for index in 1..hops.len() {
        let before = hops[index - 1].members.clone();
        hops[index]
            .members
            .sort_by_key(|(_, from)| before.iter().position(|(source, _)| Some(*source) == *from));
    }
    let is_unaware =
        |id: &NodeId| *id != node && !trace.informed.iter().any(|informed| informed.node == *id);
    let rest: Vec<NodeId> = world.roster().ids().iter().copied().filter(is_unaware).collect();
    let state = match world.condition(node) {
        Some(Condition::Up) => "is back",
        Some(Condition::Paused) => "is paused",
        Some(Condition::Down) | None => "crashed",
    };
    let (running, stopped): (Vec<NodeId>, Vec<NodeId>) =
        rest.iter().partition(|id| world.condition(**id) == Some(Condition::Up));
    let running = running.len();
    let unaware = match running {
        _ if back => format!("{running} unaware of the restart"),
        1 => "1 does not know yet".into(),
        _ => format!("{running} do not know yet"),
    };
    let text = match (running, stopped.len()) {
        (_, 0) => unaware,
        (0, _) => describe_stopped(world, &stopped),
        _ => format!("{unaware}, {}", describe_stopped(world, &stopped)),
    };
    Ripples { subject: Some((node, format!("{node} {state}"))), hops, rest: (rest, text) }
}

fn indirect_probe_wires(
    world: &World<Node>,
    IndirectProbe { prober, target, helpers, .. }: &IndirectProbe,
) -> Vec<Part> {
    let mut wires = vec![
        Wire::new(*prober, *target, Stroke::Dashed, Tone::Bad)
            .reply_label("No answer")
            .link(*prober, *target),
    ];
    let reachable = helpers.iter().filter(|(helper, _)| world.reaches(*prober, *helper));
    for (index, &(helper, has_answered)) in reachable.enumerate() {
        let label = |text: String| if index == 0 { text } else { String::new() };
        wires.push(
            Wire::new(*prober, helper, Stroke::Arrow, Tone::Doubt)
                .label(label(format!("Try {target} for me"))),
        );
        wires.push(match has_answered && world.reaches(helper, *target) {
            true => Wire::new(helper, *target, Stroke::Arrow, Tone::Good)
                .label(label("It answers".into())),
            false => Wire::new(helper, *target, Stroke::Dashed, Tone::Quiet),
        });
    }
    wires.into_iter().map(|wire| wire.route(Route::Straight).into_part()).collect()
}

fn suggested_actions(world: &World<Node>, about: Option<GossipSubject>) -> Vec<SuggestedAction> {
    let ids = world.roster().ids();
    let node = about.map_or(ids[ids.len() / 3], |about| about.node);
    let mut acts = vec![match world.condition(node) {
        Some(Condition::Up) => {
            SuggestedAction::new(format!("Kill member {node}"), vec![Input::Crash(node)])
        }
        Some(Condition::Paused) => {
            SuggestedAction::new(format!("Resume member {node}"), vec![Input::Resume(node)])
        }
        Some(Condition::Down) | None => {
            SuggestedAction::new(format!("Restart member {node}"), vec![Input::Restart(node)])
        }
    }];
    let others: Vec<NodeId> = ids.iter().copied().filter(|id| *id != node).collect();
    if let [liar, victim, ..] = others[..]
        && world.condition(liar) == Some(Condition::Up)
    {
        let lie = Input::Fault(liar, format!("slander {victim}"));
        acts.push(SuggestedAction::new(
            format!("Let {liar} claim that {victim} has failed"),
            vec![lie],
        ));
    }
    acts
}
