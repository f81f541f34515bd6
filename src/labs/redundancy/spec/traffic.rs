//! Measures the rates that the picture shows. A slow node sends less than its settings say.

use std::collections::VecDeque;

use faultline_sim::requests::WINDOW;
use faultline_sim::world::StepKind;
use faultline_sim::{NodeId, Span, Time, World};

use super::{balancer, pair_members, workers};
use crate::protocol::message::Msg;
use crate::protocol::node::{BALANCER, Node, SERVERS_MAX, STORAGE, USERS, server_id, server_index};
use crate::protocol::users::REQUEST_GROUP_INTERVAL;

/// Groups that flow normally are less than this far apart.
const GAP_MAX: Span = Span::from_ms(190);

#[derive(Clone, Default)]
pub struct Traffic {
    sent: RateMeter,
    /// The requests that have left the users' client.
    departed: WindowCounter,
    /// The configured rate of the latest group.
    rate: u64,
    /// What the balancer has sent to each server since the rotation last changed.
    pub forwarded: [RateMeter; SERVERS_MAX],
    /// The servers that were in rotation for the latest group.
    rotation: [bool; SERVERS_MAX],
    /// The servers that are in rotation now.
    in_use: [bool; SERVERS_MAX],
    pub handover: Option<Handover>,
    /// For each standby, whether it has asked to take over since it last heard the primary.
    pub is_claiming: [bool; SERVERS_MAX],
    pub received: [WindowCounter; SERVERS_MAX],
    pub answered: [WindowCounter; SERVERS_MAX],
    /// For each server that is down, when it crashed.
    pub down_since: [Option<Time>; SERVERS_MAX],
    /// Each server's latest outage for lack of memory.
    overflows: [Option<Overflow>; SERVERS_MAX],
}

#[derive(Clone, Copy)]
struct Overflow {
    at: Time,
    restarted_at: Option<Time>,
}

/// The moment at which the balancer gave the share of a dropped server to the others.
#[derive(Clone, Copy, PartialEq)]
pub struct Handover {
    pub at: Time,
    /// The index of the dropped server.
    pub from: usize,
    /// Each server's requests per second until then.
    pub loads: [u64; SERVERS_MAX],
}

impl Traffic {
    pub fn observe(&mut self, world: &World<Node>) {
        let now = world.now();
        let mut shares = [0; SERVERS_MAX];
        for (flight, msg) in world.last_sent() {
            match (*msg, flight.from) {
                (Msg::Requests(group), USERS) => {
                    let rate = world.config().rate;
                    if std::mem::replace(&mut self.rate, rate) != rate && world.is_prompt(USERS) {
                        self.sent.restart();
                    }
                    self.departed.add(now, flight.sent_at, group.count);
                    self.sent.add(now, group.count)
                }
                (Msg::Requests(group), BALANCER) => {
                    let index = server_index(flight.to);
                    shares[index] += group.count;
                    if self.down_since[index].is_none() && !world.is_cut(BALANCER, flight.to) {
                        self.received[index].add(now, flight.sent_at, group.count);
                    }
                }
                (Msg::Answers { server, group }, from) if server == from => {
                    self.answered[server_index(server)].add(now, now, group.count)
                }
                _ => {}
            }
        }

        self.observe_rotation(world);
        self.observe_overflows(world);
        if shares != [0; SERVERS_MAX] {
            self.add_shares(now, shares);
        } else if balancer(world)
            .is_some_and(|it| !world.roster().all('s').iter().any(|id| it.is_in_rotation(*id)))
        {
            // The time without any server must not lower the rate of the first one that returns.
            self.forwarded = Default::default();
        }

        self.observe_standby(world);
        for (number, since) in (1..=world.config().server_count()).zip(&mut self.down_since) {
            *since = world.node(server_id(number)).is_none().then(|| since.unwrap_or(now));
        }
    }

    /// Returns when a server ran out of memory, unless it restarted from that at least `period` ago.
    pub fn recent_overflow(&self, id: NodeId, now: Time, period: Span) -> Option<Time> {
        let Overflow { at, restarted_at } = self.overflows[server_index(id)]?;
        restarted_at.is_none_or(|it| now.since(it) < period).then_some(at)
    }

    fn observe_overflows(&mut self, world: &World<Node>) {
        let now = world.now();
        for (id, worker) in workers(world) {
            let index = server_index(id);
            self.overflows[index] = match self.overflows[index] {
                // A start after a crash has another cause.
                _ if self.down_since[index].is_some() => None,
                Some(Overflow { at, restarted_at: None }) => {
                    Some(Overflow { at, restarted_at: (!worker.is_restarting).then_some(now) })
                }
                _ if worker.is_restarting => Some(Overflow { at: now, restarted_at: None }),
                past => past,
            };
        }
    }

    fn observe_rotation(&mut self, world: &World<Node>) {
        let Some(balancer) = balancer(world) else { return };
        let now = world.now();
        let before = self.in_use;
        for (number, is_used) in (1..=world.config().server_count()).zip(&mut self.in_use) {
            *is_used = balancer.is_in_rotation(server_id(number));
        }

        if self.in_use != before {
            let loads = self.forwarded.each_ref().map(|it| it.per_second(now));
            let dropped = (0..SERVERS_MAX).find(|it| before[*it] && !self.in_use[*it]);
            self.handover = dropped.map(|from| Handover { at: now, from, loads });
        }
    }

    /// Returns the rate at which the users send. Rare or irregular groups are counted, as they are at the servers.
    pub fn sending_rate(&self, world: &World<Node>) -> u64 {
        let pace = self.sent.per_second(world.now());
        if world.is_prompt(USERS) && pace.abs_diff(self.rate) * 20 <= self.rate {
            pace
        } else {
            self.departed.count(world.now())
        }
    }

    /// Returns the rate at which the balancer sends to a server in rotation. A prompt balancer forwards exactly what the
    /// users send, so its own meters, whose periods differ, only give the proportions.
    pub fn load(&self, world: &World<Node>, index: usize) -> u64 {
        let rate = |index: usize| self.forwarded[index].per_second(world.now());
        let sum: u64 = (0..SERVERS_MAX).filter(|it| self.in_use[*it]).map(rate).sum();
        let (share, sum) = if !world.is_prompt(BALANCER) {
            return rate(index);
        } else if sum > 0 && self.rotation == self.in_use {
            (rate(index), sum)
        } else {
            // No group has been divided among these servers yet.
            (1, self.in_use.iter().filter(|it| **it).count().max(1) as u64)
        };

        (self.sending_rate(world) * share + sum / 2) / sum
    }

    fn add_shares(&mut self, now: Time, shares: [u64; SERVERS_MAX]) {
        if std::mem::replace(&mut self.rotation, self.in_use) != self.in_use {
            self.forwarded.iter_mut().for_each(RateMeter::restart);
        }
        for (meter, count) in self.forwarded.iter_mut().zip(shares) {
            meter.add(now, count);
        }
    }

    fn observe_standby(&mut self, world: &World<Node>) {
        let Some((id, member)) = pair_members(world).find(|it| Some(it.0) == world.last().node)
        else {
            return;
        };

        let is_claiming = &mut self.is_claiming[server_index(id)];
        *is_claiming = match world.last().happening {
            _ if member.is_primary => false,
            StepKind::Start => false,
            StepKind::Deliver { from, .. } if ![BALANCER, STORAGE].contains(&from) => false,
            _ => *is_claiming || world.last_sent().any(|(flight, _)| flight.to == STORAGE),
        };
    }
}

/// Counts requests over the same second as the page's served count.
#[derive(Clone, Default)]
pub struct WindowCounter(Vec<(Time, u64)>);

impl WindowCounter {
    /// Adds requests at a time that may lie ahead, because the messages of a slow node leave late.
    fn add(&mut self, now: Time, at: Time, count: u64) {
        self.0.retain(|it| now < it.0 + WINDOW);
        self.0.push((at, count));
    }

    pub fn count(&self, now: Time) -> u64 {
        self.0.iter().filter(|it| (it.0..it.0 + WINDOW).contains(&now)).map(|it| it.1).sum()
    }
}

/// The times and sizes of the latest groups of requests.
#[derive(Clone, Default)]
pub struct RateMeter(VecDeque<(Time, u64)>);

impl RateMeter {
    /// Measures from the latest group on.
    fn restart(&mut self) {
        self.0.drain(..self.0.len().saturating_sub(1));
    }

    fn add(&mut self, now: Time, count: u64) {
        // Once groups flow normally again, an interruption no longer lowers the rate. A burst is not normal.
        if let [.., (before, _), (last, _)] = *self.0.make_contiguous()
            && last.since(before) > GAP_MAX + REQUEST_GROUP_INTERVAL
            && (Span(GAP_MAX.us() / 3)..GAP_MAX).contains(&now.since(last))
        {
            self.restart();
        }

        match self.0.back_mut() {
            Some((at, sum)) if *at == now => *sum += count,
            _ => self.0.push_back((now, count)),
        }
        while self.0.len() > 2 && now.since(self.0[1].0) > WINDOW {
            self.0.pop_front();
        }
    }

    /// Returns the requests per second over about the last second, or 0 after a second without any.
    pub fn per_second(&self, now: Time) -> u64 {
        let Some((last, _)) = self.0.back().filter(|(at, _)| now.since(*at) <= WINDOW) else {
            return 0;
        };

        // The group before the counted ones marks the start of the period.
        let expired = self.0.partition_point(|(at, _)| now.since(*at) > WINDOW);
        let first = expired.max(1).min(self.0.len() - 1);
        let measured = last.since(self.0[first.saturating_sub(1)].0);

        // There is no pace to report if the next group is overdue, or the second had only one, or a gap.
        let is_sparse = now.since(self.0[first].0) > measured + REQUEST_GROUP_INTERVAL
            || expired > 0 && expired + 1 == self.0.len()
            || (first.max(1)..self.0.len())
                .any(|it| self.0[it].0.since(self.0[it - 1].0) > GAP_MAX + REQUEST_GROUP_INTERVAL);
        let (first, period) = if is_sparse {
            (expired, WINDOW.us())
        } else {
            (first, measured.max(REQUEST_GROUP_INTERVAL).us())
        };

        let count: u64 = self.0.iter().skip(first).map(|(_, count)| count).sum();
        (count * 1_000_000 + period / 2) / period
    }
}
