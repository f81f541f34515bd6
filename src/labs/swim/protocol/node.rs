//! A member: probes one other member per period, requests indirect probes, and gossips updates.

use faultline_kit::detection::beat::Beat;
use faultline_kit::detection::pairs::Opinion;
use faultline_kit::detection::suspicion::Suspicion;
use faultline_kit::detection::{next_beat_within, remaining_wait};
use faultline_kit::{Serial, fire, seeded_bug};
use faultline_sim::{
    Cx, Field, LinkSettings, Look, NodeId, NodeView, Protocol, Time, exactly, msg,
};

use super::config::{Config, TimerSettings};
use super::message::{Command, Fault, MemberStatus, MessageKind, Msg, Timer, Update};
use super::rules::{Rule, reasons};
use super::variants::Flaw;

/// A node of the cluster.
#[derive(Clone, Debug)]
pub struct Node {
    pub me: NodeId,
    /// The node's own incarnation, which increases when it restarts or refutes a claim.
    pub incarnation: u64,
    /// All other members, ordered by id.
    pub members: Vec<Member>,
    /// Members still to be probed in this round. The next target is at the end of the list.
    probe_order: Vec<NodeId>,
    /// The probe sent in this period. Cleared when the probe is answered.
    probe: Option<Probe>,
    /// Probes sent on behalf of other members, each as (this node's sequence number, the requester, the requester's
    /// sequence number).
    relayed_probes: Vec<(Serial, NodeId, Serial)>,
    /// Sequence number of the last ping.
    last_sequence_number: Serial,
    /// Number of periods since the last attempt to reach a failed member.
    periods_since_ping_to_failed: u64,
    /// Updates to gossip, each with the number of times it has been sent.
    pub gossip_queue: Vec<(Update, u64)>,
    /// The settings that were in effect when the timers were last set, kept to detect a change.
    timer_settings: TimerSettings,
}

/// A node's view of another member.
#[derive(Clone, Debug)]
pub struct Member {
    pub node: NodeId,
    pub status: MemberStatus,
    pub incarnation: u64,
    pub suspicion: Option<Suspicion>,
    /// Time of the member's last heartbeat. Only the all-to-all detector uses this field.
    pub last_heartbeat: Time,
}

#[derive(Clone, Copy, Debug)]
struct Probe {
    target: NodeId,
    sequence_number: Serial,
}

/// State that survives a crash. The incarnation is saved so that a restarted node can override earlier claims about
/// itself.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Durable {
    pub incarnation: u64,
}

/// Maximum number of gossiped updates per message.
const UPDATES_PER_MESSAGE_MAX: usize = 8;
/// Maximum number of relayed probes that a node tracks.
const RELAYED_PROBES_MAX: usize = 32;
/// Number of periods between pings to a failed member.
const PERIODS_BETWEEN_PINGS_TO_FAILED: u64 = 5;

impl Protocol for Node {
    type Config = Config;
    type Msg = Msg;
    type Timer = Timer;
    type Command = Command;
    type Fault = Fault;
    type Durable = Durable;
    type Rule = Rule;

    fn start(durable: Durable, cx: &mut Cx<'_, Node>) -> Node {
        let me = cx.me();
        let last_heartbeat = cx.now();
        let incarnation = durable.incarnation + 1;
        cx.save(Durable { incarnation });

        let member = |&node: &NodeId| Member {
            node,
            status: MemberStatus::Alive,
            incarnation: 0,
            suspicion: None,
            last_heartbeat,
        };

        let mut node = Node {
            me,
            incarnation,
            members: cx.peers().iter().map(member).collect(),
            probe_order: Vec::new(),
            probe: None,
            relayed_probes: Vec::new(),
            last_sequence_number: Serial::start(cx),
            periods_since_ping_to_failed: 0,
            gossip_queue: Vec::new(),
            timer_settings: cx.config().timer_settings(),
        };

        fire!(cx, Join, incarnation);
        node.enqueue_gossip(
            Update { node: me, status: MemberStatus::Alive, incarnation, origin: me },
            cx,
        );

        if cx.config().all_to_all {
            for other in cx.peers().to_vec() {
                cx.set_timer(Timer::Suspect(other), exactly(cx.config().heartbeat_timeout()));
            }
        }

        cx.set_timer(Timer::Period, exactly(cx.config().period));
        node
    }

    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        self.refresh_settings(cx);
        // Every message shows that its sender is alive in that incarnation.
        self.apply_update(
            Update {
                node: from,
                status: MemberStatus::Alive,
                incarnation: msg.incarnation,
                origin: from,
            },
            false,
            cx,
        );

        for update in msg.updates {
            self.apply_update(update, true, cx);
        }

        match msg.kind {
            MessageKind::Ping(number) => self.on_ping(from, number, cx),
            MessageKind::Ack(number) => self.on_ack(from, number, cx),
            MessageKind::PingReq(number, target) => self.on_ping_req(from, number, target, cx),
            MessageKind::Heartbeat => self.on_heartbeat(from, cx),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Period => self.run_period(cx),
            Timer::Answer => self.on_probe_timeout(cx),
            Timer::Suspect(node) => self.on_suspicion_timeout(node, cx),
        }
    }

    fn on_command(&mut self, Command::Probe: Command, cx: &mut Cx<'_, Node>) {
        self.run_period(cx);
    }

    fn on_fault(&mut self, Fault::Slander(node): Fault, cx: &mut Cx<'_, Node>) {
        let origin = self.me;
        let incarnation = self.member(node).map_or(0, |member| member.incarnation);
        fire!(cx, Slander, node);
        self.enqueue_gossip(Update { node, status: MemberStatus::Failed, incarnation, origin }, cx);
    }

    /// Returns the node's view. This method runs after every step, so it avoids formatting text.
    fn view(&self) -> NodeView {
        let members_with_status = |status| -> Vec<NodeId> {
            let members = self.members.iter().filter(|member| member.status == status);
            members.map(|member| member.node).collect()
        };

        let failed = members_with_status(MemberStatus::Failed);
        NodeView {
            role: msg!("member"),
            look: Look::Server,
            badge: msg!("field" => "incarnation"),
            fields: vec![
                Field::notable("incarnation", self.incarnation),
                Field::notable("suspects", members_with_status(MemberStatus::Suspect)),
                Field::notable("failed", failed),
                Field::new("probes", self.probe.map(|probe| probe.target)),
                Field::new("news to pass on", self.gossip_queue.len() as u64),
            ],
        }
    }

    fn network(config: &Config) -> Option<LinkSettings> {
        Some(config.network.link())
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set_live_param(name, value)
    }
}

impl Node {
    pub fn member(&self, node: NodeId) -> Option<&Member> {
        let index = self.members.binary_search_by_key(&node, |member| member.node);
        index.ok().map(|index| &self.members[index])
    }

    pub fn index_of(&self, node: NodeId) -> Option<usize> {
        self.members.binary_search_by_key(&node, |member| member.node).ok()
    }

    pub fn opinion_of(&self, node: NodeId) -> Option<Opinion> {
        let member = self.member(node)?;
        let newest = Some(Beat { incarnation: member.incarnation, number: 0 });
        Some(Opinion { suspected: member.status == MemberStatus::Failed, newest })
    }

    /// Resets all timers if the settings have changed since the timers were last set.
    fn refresh_settings(&mut self, cx: &mut Cx<'_, Node>) {
        let waits = cx.config().timer_settings();
        let before = std::mem::replace(&mut self.timer_settings, waits);
        if before == waits {
            return;
        }

        let [period, least, most, heartbeat_timeout] = waits;
        fire!(cx, NewSettings, period, least, most);
        cx.set_timer(Timer::Period, exactly(period));

        // If the period was just shortened, each member's next heartbeat may still come after the old, longer period.
        let due = next_beat_within(before[0], period);
        let now = cx.now();
        let needed = cx.config().required_confirmations();
        let all_to_all = cx.config().all_to_all;
        for member in &self.members {
            let left = match (&member.suspicion, member.status) {
                (Some(suspicion), _) => remaining_wait(
                    suspicion.timeout(needed, least, most),
                    now.since(suspicion.since),
                ),
                (None, MemberStatus::Alive) if all_to_all => {
                    remaining_wait(due + heartbeat_timeout, now.since(member.last_heartbeat))
                }
                (None, _) => continue,
            };

            cx.set_timer(Timer::Suspect(member.node), exactly(left));
        }
    }

    // ---- probing ----

    fn run_period(&mut self, cx: &mut Cx<'_, Node>) {
        let period = cx.config().period;
        cx.set_timer(Timer::Period, exactly(period));
        if cx.config().all_to_all {
            let incarnation = self.incarnation;
            fire!(cx, SendHeartbeat);
            return cx.broadcast(Msg {
                kind: MessageKind::Heartbeat,
                incarnation,
                updates: Vec::new(),
            });
        }

        if let Some(Probe { target, .. }) = self.probe.take() {
            self.suspect(target, cx);
        }

        if let Some(target) = self.next_target(cx) {
            let number = self.last_sequence_number.advance();
            self.probe = Some(Probe { target, sequence_number: number });
            fire!(cx, Probe, target);
            self.send_with_gossip(target, MessageKind::Ping(number), cx);
            cx.set_timer(Timer::Answer, exactly(cx.config().timeout));
        }

        self.ping_failed_member(cx);
    }

    /// Returns the next member to probe, in shuffled round-robin order or at random.
    fn next_target(&mut self, cx: &mut Cx<'_, Node>) -> Option<NodeId> {
        let is_probeable = |status: MemberStatus| status != MemberStatus::Failed;
        if self.probe_order.is_empty() || cx.config().random {
            let alive = self.members.iter().filter(|member| is_probeable(member.status));
            self.probe_order = alive.map(|member| member.node).collect();
            if cx.config().random {
                let index = cx.pick(self.probe_order.len().max(1) as u64) as usize;
                return self.probe_order.get(index).copied();
            }

            for last in (1..self.probe_order.len()).rev() {
                let other = cx.pick(last as u64 + 1) as usize;
                self.probe_order.swap(last, other);
            }
        }

        while let Some(node) = self.probe_order.pop() {
            if self.member(node).is_some_and(|member| is_probeable(member.status)) {
                return Some(node);
            }
        }
        None
    }

    /// Pings a random failed member every `PERIODS_BETWEEN_PINGS_TO_FAILED` periods, in case it is reachable again.
    fn ping_failed_member(&mut self, cx: &mut Cx<'_, Node>) {
        self.periods_since_ping_to_failed += 1;
        if self.periods_since_ping_to_failed < PERIODS_BETWEEN_PINGS_TO_FAILED {
            return;
        }

        self.periods_since_ping_to_failed = 0;
        let failed = self.members.iter().filter(|member| member.status == MemberStatus::Failed);
        let failed: Vec<NodeId> = failed.map(|member| member.node).collect();
        if failed.is_empty() {
            return;
        }

        let index = cx.pick(failed.len() as u64) as usize;
        let target = failed[index];
        let number = self.last_sequence_number.advance();
        fire!(cx, Knock, target);
        self.send_with_gossip(target, MessageKind::Ping(number), cx);
    }

    fn on_ping(&mut self, from: NodeId, number: Serial, cx: &mut Cx<'_, Node>) {
        fire!(cx, Answer, from);
        self.send_with_gossip(from, MessageKind::Ack(number), cx);
    }

    fn on_ack(&mut self, from: NodeId, number: Serial, cx: &mut Cx<'_, Node>) {
        if self.probe.is_some_and(|probe| probe.sequence_number == number) {
            self.probe = None;
            cx.cancel_timer(Timer::Answer);
            return fire!(cx, HearAnswer, from, number);
        }

        let relayed = self.relayed_probes.iter().position(|(own, ..)| *own == number);
        let Some(index) = relayed else {
            return fire!(cx, IgnoreAnswer, number);
        };

        let (_, requester, requester_number) = self.relayed_probes.remove(index);
        fire!(cx, PassOn, from, requester);
        self.send_with_gossip(requester, MessageKind::Ack(requester_number), cx);
    }

    fn on_probe_timeout(&mut self, cx: &mut Cx<'_, Node>) {
        let Some(Probe { target, sequence_number: number }) = self.probe else { return };
        seeded_bug!(cx.config(), Flaw::AsksNobody, return);

        let alive =
            |member: &&Member| member.node != target && member.status == MemberStatus::Alive;
        let mut others: Vec<NodeId> =
            self.members.iter().filter(alive).map(|member| member.node).collect();

        let mut helpers = Vec::new();
        while helpers.len() < cx.config().helpers as usize && !others.is_empty() {
            let index = cx.pick(others.len() as u64) as usize;
            helpers.push(others.swap_remove(index));
        }

        fire!(cx, AskHelpers, target, helpers = helpers.len());
        for helper in helpers {
            self.send_with_gossip(helper, MessageKind::PingReq(number, target), cx);
        }
    }

    fn on_ping_req(
        &mut self,
        from: NodeId,
        requester_number: Serial,
        target: NodeId,
        cx: &mut Cx<'_, Node>,
    ) {
        let number = self.last_sequence_number.advance();
        if self.relayed_probes.len() == RELAYED_PROBES_MAX {
            self.relayed_probes.remove(0);
        }
        self.relayed_probes.push((number, from, requester_number));
        fire!(cx, Help, from, target);
        self.send_with_gossip(target, MessageKind::Ping(number), cx);
    }

    // ---- all to all ----

    fn on_heartbeat(&mut self, from: NodeId, cx: &mut Cx<'_, Node>) {
        let index = self.index_of(from).expect("only members send heartbeats");
        let member = &mut self.members[index];
        if member.status == MemberStatus::Failed {
            // Either the heartbeat is outdated, or the sender does not know that it was declared failed. Send it the
            // failure update, so that it can refute the update.
            let update = Update {
                node: from,
                status: MemberStatus::Failed,
                incarnation: member.incarnation,
                origin: self.me,
            };

            fire!(cx, IgnoreOldNews::Heartbeat, from);
            let incarnation = self.incarnation;
            let updates = vec![update];
            return cx.send(
                from,
                Msg { kind: MessageKind::Ping(Serial::default()), incarnation, updates },
            );
        }

        member.last_heartbeat = cx.now();
        fire!(cx, HearHeartbeat, from);
        cx.set_timer(Timer::Suspect(from), exactly(cx.config().heartbeat_timeout()));
    }

    // ---- gossip ----

    /// Queues an update for gossip, replacing any earlier update about the same node. Does nothing with the all-to-all
    /// detector, which does not gossip.
    pub fn enqueue_gossip(&mut self, update: Update, cx: &Cx<'_, Node>) {
        if cx.config().all_to_all {
            return;
        }
        self.gossip_queue.retain(|(known, _)| known.node != update.node);
        self.gossip_queue.push((update, 0));
    }

    /// Sends a message, and piggybacks the updates that have been sent the fewest times. An update that suspects the
    /// receiver or declares it failed comes first, so that the receiver can refute it.
    fn send_with_gossip(&mut self, to: NodeId, kind: MessageKind, cx: &mut Cx<'_, Node>) {
        let retransmission_limit = cx.config().retransmission_limit();
        let mut updates = Vec::new();
        if let Some(member) = self.member(to)
            && member.status != MemberStatus::Alive
        {
            let Member { node, status, incarnation, .. } = *member;
            updates.push(Update { node, status, incarnation, origin: self.me });
        }

        self.gossip_queue.sort_by_key(|(_, times_sent)| *times_sent);
        for (update, times_sent) in self.gossip_queue.iter_mut().take(UPDATES_PER_MESSAGE_MAX) {
            *times_sent += 1;
            updates.push(*update);
        }

        self.gossip_queue.retain(|(_, times_sent)| *times_sent < retransmission_limit);
        cx.send(to, Msg { kind, incarnation: self.incarnation, updates });
    }
}
