//! The load balancer, which divides requests equally among the servers that are healthy and ready.

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Span, exactly};

use super::message::{Msg, RequestGroup, Timer};
use super::node::{Node, SERVERS_MAX, USERS, server_id, server_index};
use super::rules::reasons;
use super::variants::Flaw;

/// Interval between health checks.
const HEALTH_CHECK_INTERVAL: Span = Span::from_ms(250);

/// Number of consecutive unanswered health checks after which a server is removed.
const MISSED_CHECKS_MAX: u8 = 2;

#[derive(Clone, Debug, Default)]
pub struct Balancer {
    /// Health of each server.
    health: [ServerHealth; SERVERS_MAX],
    /// Total number of forwarded requests. It determines which servers get the remainder when a group of requests does
    /// not divide evenly.
    forwarded_requests: u64,
}

#[derive(Clone, Copy, Debug, Default)]
struct ServerHealth {
    /// Number of consecutive unanswered checks.
    missed_checks: u8,
    is_removed: bool,
    is_ready: bool,
}

impl NodeRole<Node> for Balancer {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Requests(group) => self.on_requests(group, cx),
            Msg::Answers { server, group } => self.on_answers(server, group, cx),
            Msg::Ready(wants) => self.on_ready(from, wants, cx),
            _ => panic!("unexpected message {msg} at {}", cx.me()),
        }
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Cx<'_, Node>) {
        self.check_servers(cx);
    }
}

impl Balancer {
    pub fn start(cx: &mut Cx<'_, Node>) -> Balancer {
        let mut balancer = Balancer::default();
        balancer.check_servers(cx);
        balancer
    }

    /// Returns whether `node` currently gets requests.
    pub fn is_in_rotation(&self, node: NodeId) -> bool {
        let health = self.health[server_index(node)];
        health.is_ready && !health.is_removed
    }

    fn check_servers(&mut self, cx: &mut Cx<'_, Node>) {
        cx.set_timer(Timer::Check, exactly(HEALTH_CHECK_INTERVAL));
        for number in 1..=cx.config().server_count() {
            let node = server_id(number);
            let health = &mut self.health[server_index(node)];
            if health.missed_checks == MISSED_CHECKS_MAX
                && !health.is_removed
                && !cx.config().has(Flaw::KeepsTheDead)
            {
                health.is_removed = true;
                fire!(cx, TakeOut, node, checks = MISSED_CHECKS_MAX);
                cx.suspect(node);
            }

            health.missed_checks = (health.missed_checks + 1).min(MISSED_CHECKS_MAX);
            cx.send(node, Msg::Check);
        }
    }

    fn on_ready(&mut self, from: NodeId, wants_requests: bool, cx: &mut Cx<'_, Node>) {
        let health = &mut self.health[server_index(from)];
        if health.is_removed {
            fire!(cx, PutBack, from);
            cx.trust(from);
        }
        *health = ServerHealth { missed_checks: 0, is_removed: false, is_ready: wants_requests };
    }

    fn on_requests(&mut self, group: RequestGroup, cx: &mut Cx<'_, Node>) {
        let mut used: Vec<NodeId> = (1..=cx.config().server_count()).map(server_id).collect();
        used.retain(|node| self.is_in_rotation(*node));
        if used.is_empty() {
            return fire!(cx, NobodyThere);
        }

        if cx.config().has(Flaw::FillsTheFirst) {
            used.truncate(1);
        }

        let servers = used.len() as u64;
        fire!(cx, ShareOut, servers, requests = group.count);
        for (turn, node) in (0..).zip(used) {
            // Requests are assigned round-robin, continuing from the previous group.
            let before = |sent: u64| (sent + servers - 1 - turn) / servers;
            let count =
                before(self.forwarded_requests + group.count) - before(self.forwarded_requests);
            if count > 0 {
                cx.send(node, Msg::Requests(RequestGroup { count, ..group }));
            }
        }

        self.forwarded_requests += group.count;
    }

    fn on_answers(&mut self, server: NodeId, group: RequestGroup, cx: &mut Cx<'_, Node>) {
        fire!(cx, PassOn, server, requests = group.count);
        cx.send(USERS, Msg::Answers { server, group });
    }
}
