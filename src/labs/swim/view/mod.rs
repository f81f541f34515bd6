//! The picture: the members and their probes, or the spread of the news that one of them has stopped or is back.

mod actions;
mod areas;
pub mod headlines;
mod ring;
mod ripples;
mod summary;

use faultline_kit::scene::SceneExt;
use faultline_picture::{Paint, Point, Sheet, Subject, stroke};
use faultline_sim::{Condition, NodeId, Service, Span, World, tr};

use crate::LAB;
use crate::protocol::message::MemberStatus;
use crate::protocol::node::Node;
use crate::spec::trace::{GossipTrace, IndirectProbe, InformedMember, PingResult};

pub use actions::suggested_actions;

/// Maximum number of links whose messages are drawn.
const BUSY_LINKS_MAX: usize = 50;

#[derive(PartialEq)]
pub struct Facts {
    /// All members, ordered by number.
    pub members: Vec<Member>,
    /// The member whose crash, pause or restart is spreading.
    pub subject: Option<NodeId>,
    /// A recent indirect probe, without the parts that a fault has broken since.
    pub detour: Option<IndirectProbe>,
    is_all_to_all: bool,
    period: Span,
    /// The mean number of messages that a member has sent in a period.
    load: u64,
    service: Service,
}

#[derive(PartialEq)]
pub struct Member {
    node: NodeId,
    is_running: bool,
    /// The target and the result of its latest probe.
    pub ping: Option<(NodeId, PingResult)>,
    /// How it learned the news about the subject.
    pub informed: Option<InformedMember>,
    /// Its opinion of the subject, while it runs.
    pub belief: Option<MemberStatus>,
    /// Number of running members that suspect it.
    suspected_by: usize,
    /// Number of running members that have declared it failed.
    declared_by: usize,
    /// One of those members, or else one that suspects it.
    accuser: Option<NodeId>,
    /// Whether it has just refuted a claim about itself.
    has_refuted: bool,
}

impl Facts {
    pub fn new(world: &World<Node>, trace: &GossipTrace, service: Service, load: u64) -> Facts {
        let ids = world.roster().ids();
        let member = |(&node, ping): (&NodeId, &Option<(NodeId, PingResult)>)| {
            let is_running = world.condition(node) == Some(Condition::Up);
            let is_current = |(to, result): &(NodeId, PingResult)| match result {
                PingResult::Pending => world.reaches(node, *to),
                PingResult::Answered => world.reaches(node, *to) && world.reaches(*to, node),
                // A member that has declared all others failed has no newer probe to show.
                PingResult::Unanswered => world
                    .node(node)
                    .and_then(|it| it.member(*to))
                    .is_some_and(|it| it.status != MemberStatus::Failed),
            };

            let informed = trace.informed.iter().find(|it| it.node == node).copied();
            let known = world.node(node).filter(|_| is_running).zip(trace.subject);
            let entry = known
                .and_then(|(own, subject)| own.members.iter().find(|it| it.node == subject.node));
            Member {
                node,
                is_running,
                ping: ping.filter(|it| is_running && is_current(it)),
                informed,
                belief: entry.map(|it| it.status),
                suspected_by: 0,
                declared_by: 0,
                accuser: None,
                has_refuted: trace.refuting_member(world) == Some(node),
            }
        };

        let mut members: Vec<Member> = ids.iter().zip(&trace.pings).map(member).collect();
        // Hops cannot be counted once the news has returned to a member that spread it, such as a slanderer.
        let source_hop = |it: &InformedMember| Some(members[index_of(it.source?)].informed?.hop);
        if trace.informed.iter().any(|it| source_hop(it) >= Some(it.hop)) {
            members
                .iter_mut()
                .flat_map(|it| &mut it.informed)
                .for_each(|it| it.hop = it.hop.min(1));
        }

        let running = world.nodes().filter(|(_, condition, _)| *condition == Condition::Up);
        for (id, opinion) in
            running.flat_map(|(id, _, node)| node.members.iter().map(move |it| (id, it)))
        {
            let member = &mut members[index_of(opinion.node)];
            match opinion.status {
                MemberStatus::Alive => {}
                MemberStatus::Suspect => {
                    member.suspected_by += 1;
                    member.accuser.get_or_insert(id);
                }
                MemberStatus::Failed => {
                    member.declared_by += 1;
                    member.accuser = Some(id);
                }
            }
        }

        let is_split = ids.iter().any(|id| world.is_cut(ids[0], *id) || world.is_cut(*id, ids[0]));
        // While a member is stopped or declared failed, that matters more than the restart of another.
        let is_other = |it: &Member| trace.subject.is_some_and(|subject| subject.node != it.node);
        let is_old_news =
            members.iter().any(|it| !it.is_running || it.declared_by > 0 && is_other(it))
                || is_split && trace.informed.len() + 1 == ids.len();
        let subject =
            trace.subject.filter(|it| it.is_current(world) && !(is_old_news && it.has_restarted));

        let detour = trace.shown_probe(world).cloned().map(|mut probe| {
            probe.helpers.retain_mut(|(helper, has_answered)| {
                *has_answered &= world.reaches(*helper, probe.target);
                world.reaches(probe.prober, *helper)
            });
            probe
        });

        Facts {
            members,
            subject: subject.map(|it| it.node),
            detour: detour.filter(|it| !it.helpers.is_empty()),
            is_all_to_all: world.config().all_to_all,
            period: world.config().period,
            load,
            service,
        }
    }

    /// Returns the subject once a member has learned the news. Until then the picture shows the probes.
    fn spreading(&self) -> Option<&Member> {
        let subject = self.subject?;
        if !self.members.iter().any(|it| it.informed.is_some()) {
            return None;
        }
        self.members.get(index_of(subject))
    }

    /// Returns whether a running member has spread news that it does not believe, as a slanderer does.
    pub fn has_unconvinced_source(&self) -> bool {
        let sources = self.members.iter().filter_map(|it| it.informed?.source);
        sources
            .map(|it| &self.members[index_of(it)])
            .any(|it| it.is_running && it.informed.is_none() && Some(it.node) != self.subject)
    }

    /// Counts the running members that have not learned the news about the subject.
    pub fn unaware_count(&self) -> usize {
        self.members
            .iter()
            .filter(|it| it.is_running && it.informed.is_none() && Some(it.node) != self.subject)
            .count()
    }
}

impl Subject for Facts {
    fn draw(&self, sheet: &mut Sheet) {
        let areas = sheet.pick(&areas::WIDE, &areas::COMPACT, &areas::UPRIGHT);
        sheet.part(&["members"], areas.members, |sheet| match self.spreading() {
            Some(subject) => ripples::draw(sheet, self, subject, areas.members),
            None => ring::draw(sheet, self, areas.members),
        });
        summary::draw(sheet, self, areas);
    }

    fn table(&self) -> Vec<(String, String)> {
        let row = |Member { node, suspected_by, declared_by, .. }: &Member| {
            (
                LAB.node_name(*node),
                tr!("Suspicions: {suspected_by}. Declarations of failure: {declared_by}"),
            )
        };
        self.members.iter().map(row).collect()
    }

    fn shows_network(&self) -> bool {
        true
    }
}

fn index_of(node: NodeId) -> usize {
    usize::from(node.number()) - 1
}

/// Returns the point at a distance from `from`, in the direction of `to`.
fn step_towards(from: Point, to: Point, distance: f64) -> Point {
    from.towards(to, distance / from.distance(to).max(1.0))
}

/// Draws the messages in flight, each along the path between its two members.
fn draw_messages(sheet: &mut Sheet, path: &dyn Fn(NodeId, NodeId) -> Vec<Point>) {
    let scene = sheet.scene();
    let ends = scene.messages.iter().map(|it| (it.message.from, it.message.to));
    let mut drawn = Vec::new();
    for (from, to) in ends.take(BUSY_LINKS_MAX) {
        // A cut mark would seem to belong to an arrow that crosses it, and a dead link to be a probe.
        let is_cut = scene.is_cut(from, to) || scene.is_cut(to, from);
        if !is_cut && sheet.condition(from) != Condition::Down && !drawn.contains(&(from, to)) {
            sheet.link((from, to), &path(from, to), stroke(Paint::Special, 1.0));
            drawn.extend([(from, to), (to, from)]);
        }
    }
}
