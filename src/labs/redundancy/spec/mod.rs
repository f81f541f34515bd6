//! The observer of a run. Its invariants check that load is shared equally and that primaries do not overwrite
//! each other.

mod readings;
pub mod traffic;

use std::collections::VecDeque;

use faultline_kit::Definition;
use faultline_sim::stage::{Drawing, Stage};
use faultline_sim::{
    Audience, Belief, Broken, Claim, Condition, FieldType, FieldTypes, NodeId, Phrase, Request,
    RequestLog, Span, Spec, Time, World, phrase,
};

use crate::protocol::balancer::Balancer;
use crate::protocol::message::{Msg, RecordWrite, RequestGroup};
use crate::protocol::node::{BALANCER, Node, STORAGE, USERS};
use crate::protocol::pair_member::PairMember;
use crate::protocol::rules::Rule;
use crate::protocol::storage::Storage;
use crate::protocol::users::{REQUEST_TIMEOUT, Users};
use crate::protocol::worker::Worker;
use crate::view::{self, headlines};
pub use readings::READINGS;
use traffic::Traffic;

pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: "equal-shares",
        means: "The servers' shares of each group of requests differ by at most one.",
    },
    Definition { name: "one-writer-an-epoch", means: "Two servers never write in the same epoch." },
    Definition {
        name: "old-epoch-refused",
        means: "While it checks epochs, the storage accepts no write from an old epoch.",
    },
    Definition {
        name: "checked-is-kept",
        means: "A storage that has always checked the epoch has never overwritten a record.",
    },
    Definition {
        name: "confirmed-is-stored",
        means: "In active-passive, a request is confirmed only after the storage has its record.",
    },
];

/// Maximum number of entries in each of the histories (epochs, records, accepted writes) that the invariant checks use.
const MAX_HISTORY_ENTRIES: usize = 256;

/// Observer that checks the invariants and counts overwritten requests.
#[derive(Clone, Default)]
pub struct RedundancySpec {
    /// The server that has written in each epoch.
    writer_by_epoch: VecDeque<(u64, NodeId)>,
    /// The newest epoch that the storage has issued.
    newest_epoch: u64,
    /// The stored records, each with its writer.
    records: VecDeque<(NodeId, RecordWrite)>,
    /// Writer and group number of each write that the storage has accepted.
    accepted_writes: VecDeque<(NodeId, u64)>,
    /// Whether the storage has ever accepted a write without checking its epoch.
    was_ever_unfenced: bool,
    /// Number of requests that were stored and then overwritten.
    overwritten_requests: u64,
    /// The latest server that was sent requests while it was stopped or cut off, and when.
    last_misrouted: Option<(NodeId, Time)>,
    /// When the users could last exchange messages with the balancer.
    last_connected_at: Time,
    /// Until then, the served count may have requests that were lost between the users and the balancer.
    entrance_losses_until: Time,
    traffic: Traffic,
}

/// Appends `new`, dropping the oldest entry if the history is full.
fn push_bounded<T>(history: &mut VecDeque<T>, new: T) {
    if history.len() == MAX_HISTORY_ENTRIES {
        history.pop_front();
    }
    history.push_back(new);
}

impl Spec<Node> for RedundancySpec {
    const FIELD_TYPES: FieldTypes = &[("refused", FieldType::Nodes)];

    fn new(_: &World<Node>) -> RedundancySpec {
        RedundancySpec::default()
    }

    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        self.traffic.observe(world);
        if headlines::are_connected(world, USERS, BALANCER) {
            self.last_connected_at = world.now();
        } else if world.now() > Time::ZERO {
            self.entrance_losses_until = world.now() + headlines::LOSS_NOTICE_DURATION;
        }

        let mut shares = Vec::new();
        for (flight, msg) in world.last_sent() {
            match *msg {
                Msg::Requests(group) if flight.from == BALANCER => {
                    shares.push(group.count);
                    if !headlines::are_connected(world, BALANCER, flight.to) {
                        self.last_misrouted = Some((flight.to, world.now()));
                    }
                }
                Msg::Epoch { epoch, .. } => self.newest_epoch = self.newest_epoch.max(epoch),
                Msg::Write(write) => self.check_one_writer_per_epoch(flight.from, write.epoch)?,
                Msg::Stored(write) => self.check_accepted_write(flight.to, write, world)?,
                Msg::Answers { server, group }
                    if server == flight.from && world.config().is_active_passive() =>
                {
                    self.check_confirmed_is_stored(server, group)?;
                }
                _ => {}
            }
        }

        if shares.is_empty() { Ok(()) } else { check_equal_shares(&shares, world) }
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        if world.config().is_active_passive() {
            return match primaries(world).count() {
                0 => Some(phrase!("no server is primary")),
                1 => None,
                _ => Some(phrase!("both servers are primary")),
            };
        }

        let servers = |is_affected: fn(&Worker) -> bool| -> Vec<NodeId> {
            workers(world).filter(|(_, it)| is_affected(it)).map(|(node, _)| node).collect()
        };
        let failed = servers(|it| it.is_restarting);

        let behind = servers(|it| it.is_falling_behind);
        Some(match (&failed[..], &behind[..]) {
            ([], []) => return None,
            ([], [node]) => phrase!("{node} has a backlog"),
            ([], _) => phrase!("several servers have a backlog"),
            ([node], _) => phrase!("{node} ran out of memory"),
            _ => phrase!("several servers ran out of memory"),
        })
    }

    fn latent_error(&self, world: &World<Node>) -> Option<Phrase> {
        let mut conditions = primaries(world).map(|(node, _)| world.condition(node));
        let is_paused = conditions.any(|it| it == Some(Condition::Paused));
        is_paused.then(|| phrase!("a paused server is still the primary"))
    }

    /// Returns whether a server gets more requests than it can answer. Its queue may grow too slowly to be measured,
    /// but it will overflow.
    fn is_repairing(&self, world: &World<Node>) -> bool {
        let (config, Some(balancer)) = (world.config(), balancer(world)) else { return false };
        let used = || workers(world).filter(|(node, _)| balancer.is_in_rotation(*node));
        let count = used().count() as u64;
        used().any(|(_, worker)| {
            worker.is_restarting
                || worker.requests_per_second(config.capacity) * count < config.rate
        })
    }

    fn audience(&self, _: &World<Node>) -> Audience {
        Audience::Crowd("requests of the last second")
    }

    fn record(&mut self, world: &World<Node>, log: &mut RequestLog) {
        log.set_damage(self.overwritten_requests, || {
            phrase!(
                [self.overwritten_requests]
                "{count} confirmed requests were overwritten",
                "{count} confirmed requests were overwritten",
                count = self.overwritten_requests
            )
        });

        log.set_backlog(workers(world).map(|(_, worker)| worker.queued_requests).sum());
        if world.last().node != Some(USERS) {
            return;
        }
        let Some(users) = users(world) else { return log.withdraw_all(0) };

        for (_, msg) in world.last_sent() {
            if let Msg::Requests(RequestGroup { number, count }) = *msg {
                log.send(Request::new(number, REQUEST_TIMEOUT).count(count).gives_up());
            }
        }

        if let Some(group) = users.newly_answered
            && world.fired().any(|rule| rule == Rule::GetAnswers)
        {
            log.answer_some(group.number, group.count, faultline_sim::Outcome::Correct);
        }
    }

    /// Returns enough time for an overloaded server to fill its queue and crash, and for a standby to time out and take
    /// over.
    fn settle(&self, world: &World<Node>) -> Span {
        Span::from_secs(8) + world.config().failover_timeout()
    }

    /// Compares an active-passive server's belief about its role with its true role.
    fn beliefs(&self, world: &World<Node>, node: NodeId) -> Vec<Belief> {
        let Some((_, member)) = pair_members(world).find(|(id, _)| *id == node) else {
            return Vec::new();
        };

        let role = |is_primary| if is_primary { "primary" } else { "standby" };
        let is_primary = newest_primary(world) == Some(node);
        vec![Belief {
            about: "its role",
            believes: role(member.is_primary).into(),
            truth: role(is_primary).into(),
            right: member.is_primary == is_primary,
            note: format!("the newest epoch is {}", self.newest_epoch),
        }]
    }

    fn claims(&self, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
        if requests.service().failed && world.now() < self.entrance_losses_until {
            return Vec::new();
        }

        let misrouted = self.last_misrouted.and_then(|it| headlines::misrouting_claim(world, it));
        // An overload must not be blamed for requests that went to a missing server.
        let counts_misrouted = requests.service().failed
            && !world.config().is_active_passive()
            && self
                .last_misrouted
                .is_some_and(|it| world.now() < it.1 + headlines::LOSS_NOTICE_DURATION);

        let claim = misrouted
            .or_else(|| headlines::restart_claim(world, &self.traffic))
            .or_else(|| headlines::claim(world, requests).filter(|_| !counts_misrouted));
        claim.or_else(|| headlines::out_of_memory_claim(world, requests)).into_iter().collect()
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        Stage { acts: view::actions::suggested_actions(world) }
    }

    fn drawing(&self, world: &World<Node>, requests: &RequestLog) -> Option<Drawing> {
        Some(faultline_picture::drawing(view::Cluster::new(
            world,
            requests,
            &self.traffic,
            self.overwritten_requests,
            world.now() < self.entrance_losses_until
                && headlines::are_connected(world, USERS, BALANCER),
        )))
    }
}

impl RedundancySpec {
    fn check_one_writer_per_epoch(&mut self, node: NodeId, epoch: u64) -> Result<(), Broken> {
        match self.writer_by_epoch.iter().find(|(known, _)| *known == epoch) {
            Some((_, other)) if *other != node => {
                let why = phrase!("{other} and {node} both write in epoch {epoch}");
                return Err(Broken { invariant: "one-writer-an-epoch", why });
            }
            Some(_) => {}
            None => push_bounded(&mut self.writer_by_epoch, (epoch, node)),
        }
        Ok(())
    }

    /// Records and checks a write that the storage has accepted.
    fn check_accepted_write(
        &mut self,
        from: NodeId,
        write: RecordWrite,
        world: &World<Node>,
    ) -> Result<(), Broken> {
        push_bounded(&mut self.accepted_writes, (from, write.group.number));
        let checks = world.config().is_fencing_enabled();
        let lost = self.overwritten_requests;
        self.was_ever_unfenced |= !checks;
        match self.records.iter_mut().rfind(|(_, record)| record.position == write.position) {
            None => push_bounded(&mut self.records, (from, write)),
            // The network has duplicated the write.
            Some(record) if *record == (from, write) => {}
            Some(record) => {
                self.overwritten_requests += record.1.group.count;
                *record = (from, write);
            }
        }

        let RecordWrite { epoch, position, .. } = write;
        if checks && epoch < self.newest_epoch {
            let why = phrase!(
                "the storage has issued epoch {newest}, but accepted a write from epoch {epoch}",
                newest = self.newest_epoch
            );
            return Err(Broken { invariant: "old-epoch-refused", why });
        }
        if self.overwritten_requests > lost && !self.was_ever_unfenced {
            let why = phrase!("{from} has overwritten record {position}");
            return Err(Broken { invariant: "checked-is-kept", why });
        }
        Ok(())
    }

    fn check_confirmed_is_stored(&self, server: NodeId, group: RequestGroup) -> Result<(), Broken> {
        // If the group predates the oldest write still in the history, the group's own write may have been evicted from
        // the history, so skip the check.
        let is_old = self.accepted_writes.len() == MAX_HISTORY_ENTRIES
            && self.accepted_writes[0].1 > group.number;
        if is_old || self.accepted_writes.contains(&(server, group.number)) {
            return Ok(());
        }

        let why = phrase!(
            [group.count]
            "{server} confirms {count} requests that the storage does not have",
            "{server} confirms {count} requests that the storage does not have",
            count = group.count
        );
        Err(Broken { invariant: "confirmed-is-stored", why })
    }
}

/// Checks that the balancer divided a group of requests equally among the servers. `shares` holds the number of
/// requests sent to each server, and omits servers that got none.
fn check_equal_shares(shares: &[u64], world: &World<Node>) -> Result<(), Broken> {
    let Some(balancer) = balancer(world) else { return Ok(()) };
    let used = live_servers(world).filter(|(node, _)| balancer.is_in_rotation(*node)).count();
    let most = shares.iter().copied().max().unwrap_or_default();
    let least =
        if shares.len() < used { 0 } else { shares.iter().copied().min().unwrap_or_default() };
    match most - least {
        0 | 1 => Ok(()),
        _ => {
            let why = phrase!(
                [most]
                "one server got {most} requests, and another got {least}",
                "one server got {most} requests, and another got {least}"
            );
            Err(Broken { invariant: "equal-shares", why })
        }
    }
}

/// Returns the servers that have not crashed.
fn live_servers(world: &World<Node>) -> impl Iterator<Item = (NodeId, &Node)> {
    world.living().filter(|(node, _)| node.letter() == 's')
}

/// Returns the running servers of the active-active arrangement.
pub fn workers(world: &World<Node>) -> impl Iterator<Item = (NodeId, &Worker)> {
    live_servers(world).filter_map(|(node, state)| match state {
        Node::Worker(worker) => Some((node, worker)),
        _ => None,
    })
}

/// Returns the running servers of the active-passive arrangement.
pub fn pair_members(world: &World<Node>) -> impl Iterator<Item = (NodeId, &PairMember)> {
    live_servers(world).filter_map(|(node, state)| match state {
        Node::Member(member) => Some((node, member)),
        _ => None,
    })
}

/// Returns the servers that believe they are primary.
pub fn primaries(world: &World<Node>) -> impl Iterator<Item = (NodeId, &PairMember)> {
    pair_members(world).filter(|(_, member)| member.is_primary)
}

/// Returns the primary with the newest epoch.
fn newest_primary(world: &World<Node>) -> Option<NodeId> {
    primaries(world).max_by_key(|(_, member)| member.epoch).map(|(node, _)| node)
}

fn users(world: &World<Node>) -> Option<&Users> {
    match world.node(USERS)? {
        Node::Users(users) => Some(users),
        _ => None,
    }
}

pub fn balancer(world: &World<Node>) -> Option<&Balancer> {
    match world.node(BALANCER)? {
        Node::Balancer(balancer) => Some(balancer),
        _ => None,
    }
}

pub fn storage(world: &World<Node>) -> Option<&Storage> {
    match world.node(STORAGE)? {
        Node::Storage(storage) => Some(storage),
        _ => None,
    }
}

/// Returns the requests per second that the remaining servers could handle if one server failed, or 0 if no server
/// would remain.
fn capacity_after_one_failure(world: &World<Node>) -> u64 {
    let capacity = world.config().capacity;
    let speeds = workers(world)
        .filter(|(_, it)| !it.is_restarting)
        .map(|(_, it)| it.requests_per_second(capacity));
    let (count, slowest) =
        speeds.fold((0, u64::MAX), |(count, least), it| (count + 1, least.min(it)));
    // All servers get equal shares, so the slowest one sets the limit.
    if count > 1 { slowest * (count - 1) } else { 0 }
}

fn tolerates_one_failure(world: &World<Node>) -> bool {
    if !world.config().is_active_passive() {
        return world.config().rate <= capacity_after_one_failure(world);
    }

    let mut primaries = primaries(world);
    let all = pair_members(world).count();
    let Some((leader, _)) = primaries.next() else {
        return false;
    };
    if primaries.next().is_some() {
        return false;
    }

    all == 2 && pair_members(world).all(|(node, _)| node == leader || world.reaches(leader, node))
}
