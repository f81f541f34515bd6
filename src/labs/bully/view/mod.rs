//! The facts of the lab's picture: whom each node follows, and who asked whom in the last election.

pub mod headlines;
mod job;
mod layout;
mod ranks;

use faultline_picture::{Sheet, Subject};
use faultline_sim::{Condition, NodeId, RequestLog, World, tr};

use crate::protocol::member::Role;
use crate::spec::{BullySpec, ElectionParticipant, has_reachable_leader, leaders};
use job::JobFacts;
use layout::Layout;

#[derive(PartialEq)]
pub struct Facts {
    pub members: Vec<MemberFacts>,
    /// Sender and receiver of each ELECTION message of the last election, and whether the receiver was reachable.
    pub asked: Vec<(NodeId, NodeId, bool)>,
    /// Number of messages of that election, if it followed a fault.
    pub message_count: Option<u64>,
    pub is_electing: bool,
    pub job: Option<JobFacts>,
}

#[derive(PartialEq)]
pub struct MemberFacts {
    pub id: NodeId,
    pub state: State,
    /// The running leader that it follows and hears, which may be itself.
    pub camp: Option<NodeId>,
    /// Whether it is running, but does not follow the highest leader.
    pub is_failing: bool,
    /// The number of nodes that acknowledge it as leader, if it needs a majority.
    pub support: Option<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum State {
    Down,
    Paused,
    Leader,
    WithoutMajority,
    Candidate,
    /// Waits for a higher node that has answered.
    Outranked(NodeId),
    /// Believes that it holds an election, but no longer runs one.
    Stuck,
    Follows(NodeId),
    CutOffFrom(NodeId),
    /// Follows a node that no longer leads.
    StillFollows(NodeId),
    Leaderless,
}

impl Subject for Facts {
    fn draw(&self, sheet: &mut Sheet) {
        let layout = Layout::new(sheet, self);
        if let Some(job) = &self.job {
            job.draw_damage(sheet);
            job.draw(sheet, &layout);
        }
        ranks::draw(sheet, &layout, self);
    }

    fn table(&self) -> Vec<(String, String)> {
        let members = self.members.iter().map(|it| {
            let (title, note, _) = ranks::caption(it, self);
            (
                it.id.to_string(),
                if note.is_empty() {
                    title.into()
                } else {
                    tr!("{label}: {value}", label = title, value = note)
                },
            )
        });

        members.chain(self.job.iter().flat_map(JobFacts::table)).collect()
    }

    fn shows_network(&self) -> bool {
        true
    }
}

impl Facts {
    pub fn new<P: ElectionParticipant>(
        spec: &BullySpec,
        world: &World<P>,
        requests: &RequestLog,
    ) -> Facts {
        let job = JobFacts::new(&spec.job_monitor, world, requests);
        let can_fail = job.is_none() && requests.service().failed;
        let members: Vec<_> =
            world.roster().all('n').iter().map(|id| member(world, *id, can_fail)).collect();

        // Hide the whole election once a fault or repair would have changed it. A part of it would look like a new one.
        let unchanged = spec.elections.last().filter(|it| {
            it.election_pairs.iter().all(|(from, to, was_reachable)| {
                world.condition(*from) == Some(Condition::Up)
                    && world.reaches(*from, *to) == *was_reachable
            })
        });

        // An election from before the last fault would be taken for its effect.
        let last_fault = world.ledger().faults().map(|it| it.introduced().time).max();
        let shown = unchanged.filter(|it| Some(it.settled_at) >= last_fault);
        let mut asked = shown.map(|it| it.election_pairs.clone()).unwrap_or_default();
        let asks = |it: &MemberFacts| matches!(it.state, State::Candidate | State::Outranked(_));
        let is_electing = members.iter().any(asks);

        // A slow node can join an election long after the others have left it.
        asked.retain(|pair| !is_electing || members.iter().any(|it| it.id == pair.0 && asks(it)));
        let message_count = shown.filter(|_| last_fault.is_some()).map(|it| it.message_count());
        Facts { members, asked, message_count, is_electing, job }
    }

    fn leader_count(&self) -> usize {
        self.members.iter().filter(|it| it.state == State::Leader).count()
    }
}

fn member<P: ElectionParticipant>(world: &World<P>, id: NodeId, can_fail: bool) -> MemberFacts {
    let node = if world.condition(id) == Some(Condition::Up) { world.node(id) } else { None };
    let leader = node.and_then(P::known_leader);
    let is_served = |it| leader == leaders(world).last() && has_reachable_leader(world, id, it);
    MemberFacts {
        id,
        state: match (node, world.condition(id)) {
            (Some(node), _) => state(world, id, node),
            (None, Some(Condition::Paused)) => State::Paused,
            (None, Some(Condition::Down)) => State::Down,
            (None, _) => State::Leaderless,
        },
        camp: leader.filter(|it| is_elected(world, *it) && (*it == id || world.reaches(*it, id))),
        is_failing: can_fail && node.is_some_and(|it| !is_served(it)),
        support: match node.and_then(P::member).map(|it| &it.role) {
            Some(Role::Leader { acks, .. }) if world.config().quorum => Some(acks.len() + 1),
            _ => None,
        },
    }
}

fn state<P: ElectionParticipant>(world: &World<P>, id: NodeId, node: &P) -> State {
    if let Some(Role::Candidate { answered, .. }) = node.member().map(|it| &it.role) {
        return answered.iter().max().map_or(State::Candidate, |it| State::Outranked(*it));
    }

    match node.known_leader() {
        _ if node.is_acting_leader() => State::Leader,
        _ if node.is_electing() && node.is_electing_or_announcing() => State::Candidate,
        _ if node.is_electing() => State::Stuck,
        Some(leader) if leader == id => State::WithoutMajority,
        Some(leader) if !is_elected(world, leader) => State::StillFollows(leader),
        Some(leader) if world.is_cut(leader, id) || world.is_cut(id, leader) => {
            State::CutOffFrom(leader)
        }
        Some(leader) => State::Follows(leader),
        None => State::Leaderless,
    }
}

fn is_elected<P: ElectionParticipant>(world: &World<P>, node: NodeId) -> bool {
    world.condition(node) == Some(Condition::Up)
        && world.node(node).is_some_and(|it| it.known_leader() == Some(node))
}
