//! The corrected monitor, which keeps one timer per node and resets that timer on each heartbeat. Before m1 reassigns a
//! shard, it asks the other monitors for a second opinion and fences off the old owner.

use faultline_kit::detection::beat::{Beat, BeatStatus};
use faultline_kit::detection::pairs::Opinion;
use faultline_kit::detection::{next_beat_within, remaining_wait};
use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Span, Time, exactly};

use super::message::{Command, Fault, FencingToken, Msg, Timer};
use super::node::{
    Durable, Node, SPARE, STORE, ShardOwnership, store_token_if_newer, time_since, token_of,
};
use super::rules::reasons;
use super::variants::Flaw;

/// A node that receives heartbeats and suspects silent nodes.
#[derive(Clone, Debug)]
pub struct Monitor {
    pub me: NodeId,
    pub watched_nodes: Vec<WatchedNode>,
    /// The timeout for which the timers were set.
    timeout: Span,
    /// The heartbeat interval for which the timers were set.
    interval: Span,
    /// The newest fencing token issued for each shard. Only the recovery coordinator, m1, issues tokens.
    pub issued_tokens: Vec<ShardOwnership>,
}

/// A monitor's view of one node.
#[derive(Clone, Debug)]
pub struct WatchedNode {
    pub node: NodeId,
    pub newest_heartbeat: Option<Beat>,
    /// Time of the last heartbeat on the monitor's clock, or the time when monitoring began.
    pub last_heard_at: Time,
    pub is_suspected: bool,
    pub diagnosis: Diagnosis,
    pub recovery: RecoveryState,
}

/// The monitor's explanation for a node's silence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Diagnosis {
    /// There is no explanation.
    Unexplained,
    /// The given monitor has received later heartbeats from the node, so the link from the node to this monitor is cut,
    /// lossy or slow.
    HeardElsewhere(NodeId),
    /// The node has a new incarnation, so it crashed, whether or not it was suspected.
    Restarted,
    /// The node is back, and this many of its heartbeats never arrived.
    HeartbeatsMissing(u64),
    /// The node is back, and none of its heartbeats is missing.
    NoHeartbeatsMissing,
}

/// Progress of the recovery coordinator, m1, in reassigning a shard.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RecoveryState {
    /// No reassignment is in progress. Before the first heartbeat, the shard may have no owner.
    Idle,
    /// Waiting for the other monitors' opinions. `confirming_monitors` lists the monitors that do not hear the node
    /// either, and `rounds` counts how often m1 has asked.
    AwaitingOpinions { confirming_monitors: Vec<NodeId>, rounds: u32 },
    /// Waiting for the store to confirm that it rejects older tokens.
    Fencing { new_owner: NodeId, token: FencingToken },
    /// Waiting for the new owner to confirm the takeover.
    HandingOver { new_owner: NodeId, token: FencingToken },
    /// The new owner has confirmed the takeover.
    Done { new_owner: NodeId },
}

/// Number of times m1 asks the other monitors before it proceeds without their answers.
const MAX_OPINION_REQUEST_ROUNDS: u32 = 5;

impl NodeRole<Node> for Monitor {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        let before = self.interval;
        let changed = self.refresh_settings(cx);
        match msg {
            Msg::Heartbeat(beat) => {
                self.on_heartbeat(from, beat, cx);
                // The heartbeat interval was just shortened. This heartbeat was sent before the change, so the node's
                // next heartbeat still follows the old, longer interval.
                if changed && before > self.interval && self.index_of(from).is_some() {
                    cx.set_timer(Timer::Suspect(from), exactly(before + self.timeout));
                }
            }
            Msg::DoYouHear { node, newest } => self.on_opinion_request(from, node, newest, cx),
            Msg::Opinion { node, hears } => self.on_opinion(from, node, hears, cx),
            Msg::Fenced { shard, token } => self.on_fenced(shard, token, cx),
            Msg::Took { shard, token } => self.on_takeover_ack(from, shard, token, cx),
            Msg::Write { .. } | Msg::Refused { .. } | Msg::Fence { .. } | Msg::TakeOver { .. } => {
                panic!("this is never sent to a monitor")
            }
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Suspect(node) => self.on_heartbeat_timeout(node, cx),
            Timer::Answer(node) => self.on_answer_timeout(node, cx),
            _ => panic!("this node never sets this timer"),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        match command {
            Command::Add(node) => self.add_watched_node(node, cx),
            _ => fire!(cx, NotItsBusiness::Unsupported),
        }
    }

    fn on_fault(&mut self, _: Fault, cx: &mut Cx<'_, Node>) {
        fire!(cx, MonotonicClock);
    }
}

impl Monitor {
    pub fn start(issued: Vec<ShardOwnership>, cx: &mut Cx<'_, Node>) -> Monitor {
        let me = cx.me();
        let listed = cx.all('n').len().saturating_sub(cx.config().unlisted as usize);
        let nodes = cx.all('n')[..listed].to_vec();
        let timeout = cx.config().suspicion_timeout();
        let interval = cx.config().interval;
        let mut monitor =
            Monitor { me, watched_nodes: Vec::new(), timeout, interval, issued_tokens: issued };

        fire!(cx, BeginListening);
        for node in nodes {
            monitor.start_watching(node, cx);
        }
        monitor
    }

    pub fn watched_node(&self, node: NodeId) -> Option<&WatchedNode> {
        self.watched_nodes.iter().find(|watched| watched.node == node)
    }

    fn index_of(&self, node: NodeId) -> Option<usize> {
        self.watched_nodes.iter().position(|watched| watched.node == node)
    }

    fn is_recovery_coordinator(&self) -> bool {
        self.me.number() == 1
    }

    /// Starts monitoring `node`, as if a heartbeat had just arrived.
    fn start_watching(&mut self, node: NodeId, cx: &mut Cx<'_, Node>) {
        self.watched_nodes.push(WatchedNode {
            node,
            newest_heartbeat: None,
            last_heard_at: cx.now(),
            is_suspected: false,
            diagnosis: Diagnosis::Unexplained,
            recovery: RecoveryState::Idle,
        });
        cx.set_timer(Timer::Suspect(node), exactly(self.timeout));
    }

    fn add_watched_node(&mut self, node: NodeId, cx: &mut Cx<'_, Node>) {
        if self.watched_node(node).is_some() || !cx.all('n').contains(&node) {
            return fire!(cx, NotItsBusiness::CannotAdd, node);
        }
        fire!(cx, AddToList, node);
        self.start_watching(node, cx);
    }

    // ---- heartbeats ----

    /// Resets all timers if the timeout or the heartbeat interval has changed since they were set. Returns true if they
    /// were reset.
    fn refresh_settings(&mut self, cx: &mut Cx<'_, Node>) -> bool {
        let now = cx.now();
        let timeout = cx.config().suspicion_timeout();
        let interval = cx.config().interval;
        let before = std::mem::replace(&mut self.timeout, timeout);

        let beats = std::mem::replace(&mut self.interval, interval);
        if before == timeout && beats == interval {
            return false;
        }

        fire!(cx, NewPatience, timeout, before);
        // Each node scheduled its next heartbeat with the interval that applied when the node sent its previous
        // heartbeat.
        let due = next_beat_within(beats, interval);
        for watched in self.watched_nodes.iter().filter(|watched| !watched.is_suspected) {
            let left = remaining_wait(due + timeout, time_since(now, watched.last_heard_at));
            cx.set_timer(Timer::Suspect(watched.node), exactly(left));
        }
        true
    }

    fn on_heartbeat(&mut self, from: NodeId, beat: Beat, cx: &mut Cx<'_, Node>) {
        let Some(index) = self.index_of(from) else {
            return fire!(cx, RefuseUnknown, from);
        };

        let watched = &mut self.watched_nodes[index];
        let status = beat.classify(watched.newest_heartbeat);
        if status == BeatStatus::Old && !cx.config().has(Flaw::TakesOldBeats) {
            let newest =
                watched.newest_heartbeat.expect("an outdated heartbeat implies an earlier one");
            return fire!(cx, RefuseOldBeat, beat, from, newest);
        }

        watched.newest_heartbeat = Some(beat);
        watched.last_heard_at = cx.now();
        fire!(cx, HearHeartbeat, from, beat);
        cx.set_timer(Timer::Suspect(from), exactly(self.timeout));
        if watched.is_suspected {
            watched.clear_suspicion(status, cx);
        } else if status == BeatStatus::NewLife {
            watched.diagnosis = Diagnosis::Restarted;
            fire!(cx, NoticeCrash, from);
        }

        if self.is_recovery_coordinator() {
            self.return_shard_to_owner(index, cx);
        }
    }

    fn on_heartbeat_timeout(&mut self, node: NodeId, cx: &mut Cx<'_, Node>) {
        if self.refresh_settings(cx)
            && !self.watched_node(node).is_some_and(|watched| watched.is_suspected)
        {
            return;
        }

        let index = self.index_of(node).expect("only watched nodes have timers");
        let watched = &mut self.watched_nodes[index];
        let silence = time_since(cx.now(), watched.last_heard_at);
        let timeout = self.timeout;
        if silence < timeout {
            fire!(cx, NotYet, node, silence, timeout);
            return cx.set_timer(Timer::Suspect(node), exactly(Span(timeout.0 - silence.0)));
        }

        watched.is_suspected = true;
        watched.diagnosis = Diagnosis::Unexplained;
        cx.suspect(node);
        fire!(cx, Suspect, node, silence);
        if cx.config().has(Flaw::DeclaresAgain) {
            cx.set_timer(Timer::Suspect(node), exactly(cx.config().interval));
        }

        if self.is_recovery_coordinator() {
            self.request_opinions(index, cx);
        }
    }

    // ---- a second opinion ----

    fn request_opinions(&mut self, index: usize, cx: &mut Cx<'_, Node>) {
        let node = self.watched_nodes[index].node;
        let others = cx.peers().to_vec();
        if others.is_empty() || cx.config().has(Flaw::AsksNobody) {
            return self.reassign_shard(index, SPARE, cx);
        }
        fire!(cx, AskAround, node);
        self.watched_nodes[index].recovery =
            RecoveryState::AwaitingOpinions { confirming_monitors: Vec::new(), rounds: 0 };
        self.send_opinion_requests(index, cx);
    }

    /// Asks the monitors that have not answered yet.
    fn send_opinion_requests(&mut self, index: usize, cx: &mut Cx<'_, Node>) {
        let node = self.watched_nodes[index].node;
        let newest = self.watched_nodes[index].newest_heartbeat;
        let RecoveryState::AwaitingOpinions { confirming_monitors: silent, rounds } =
            &mut self.watched_nodes[index].recovery
        else {
            return;
        };

        *rounds += 1;
        for &other in cx.peers().to_vec().iter().filter(|other| !silent.contains(other)) {
            cx.send(other, Msg::DoYouHear { node, newest });
        }
        cx.set_timer(Timer::Answer(node), exactly(cx.config().answer));
    }

    /// Answers another monitor's request for a second opinion. Reports the node as heard only if this monitor has a
    /// later heartbeat than the requester. Merely not suspecting the node is not enough, because this monitor's timeout
    /// may be about to expire.
    fn on_opinion_request(
        &mut self,
        from: NodeId,
        node: NodeId,
        newest: Option<Beat>,
        cx: &mut Cx<'_, Node>,
    ) {
        let hears = self
            .watched_node(node)
            .is_some_and(|own| !own.is_suspected && own.newest_heartbeat > newest);
        if hears {
            fire!(cx, GiveOpinion::Heard, node)
        } else {
            fire!(cx, GiveOpinion::Silent, node)
        }
        cx.send(from, Msg::Opinion { node, hears });
    }

    fn on_opinion(&mut self, from: NodeId, node: NodeId, hears: bool, cx: &mut Cx<'_, Node>) {
        let others = cx.peers().len();
        let Some(index) = self.index_of(node) else { return };

        let watched = &mut self.watched_nodes[index];
        let RecoveryState::AwaitingOpinions { confirming_monitors: silent, .. } =
            &mut watched.recovery
        else {
            return fire!(cx, IgnoreAnswer::Opinion, node);
        };
        if hears {
            watched.diagnosis = Diagnosis::HeardElsewhere(from);
            fire!(cx, HeardElsewhere, from, node);
            // Ask again later, because the other monitor may just be slower to notice a failure.
            return cx.set_timer(Timer::Answer(node), exactly(cx.config().suspicion_timeout()));
        }

        if !silent.contains(&from) {
            silent.push(from);
        }

        let all = silent.len() == others;
        fire!(cx, SilentElsewhere, from, node);
        if all {
            self.reassign_shard(index, SPARE, cx);
        }
    }

    // ---- a new owner ----

    /// Reassigns a shard to `to`. The store is fenced first, so that the old owner can do no harm.
    fn reassign_shard(&mut self, index: usize, to: NodeId, cx: &mut Cx<'_, Node>) {
        let shard = self.watched_nodes[index].node;
        let token = token_of(&self.issued_tokens, shard) + 1;
        store_token_if_newer(&mut self.issued_tokens, ShardOwnership { shard, token });
        cx.save(Durable { incarnation: 0, tokens: self.issued_tokens.clone() });
        fire!(cx, FenceFirst, shard, to, token);
        self.watched_nodes[index].recovery = RecoveryState::Fencing { new_owner: to, token };
        self.send_recovery_step(index, cx);
    }

    /// Returns a shard to its usual owner, which has just sent a heartbeat.
    fn return_shard_to_owner(&mut self, index: usize, cx: &mut Cx<'_, Node>) {
        let node = self.watched_nodes[index].node;
        match &self.watched_nodes[index].recovery {
            RecoveryState::Fencing { new_owner: to, .. }
            | RecoveryState::HandingOver { new_owner: to, .. }
            | RecoveryState::Done { new_owner: to }
                if *to == node => {}
            RecoveryState::Idle
            | RecoveryState::AwaitingOpinions { .. }
            | RecoveryState::Fencing { .. }
            | RecoveryState::HandingOver { .. }
            | RecoveryState::Done { .. } => self.reassign_shard(index, node, cx),
        }
    }

    /// Sends the message for the current recovery step, and sets its timeout.
    fn send_recovery_step(&mut self, index: usize, cx: &mut Cx<'_, Node>) {
        let shard = self.watched_nodes[index].node;
        match self.watched_nodes[index].recovery {
            RecoveryState::Fencing { token, .. } => cx.send(STORE, Msg::Fence { shard, token }),
            RecoveryState::HandingOver { new_owner: to, token } => {
                cx.send(to, Msg::TakeOver { shard, token })
            }
            RecoveryState::Idle
            | RecoveryState::AwaitingOpinions { .. }
            | RecoveryState::Done { .. } => return,
        }

        cx.set_timer(Timer::Answer(shard), exactly(cx.config().answer));
    }

    fn on_answer_timeout(&mut self, node: NodeId, cx: &mut Cx<'_, Node>) {
        let index = self.index_of(node).expect("only watched nodes have timers");
        match &self.watched_nodes[index].recovery {
            RecoveryState::AwaitingOpinions { confirming_monitors: silent, rounds } => {
                let heard = self.watched_nodes[index].diagnosis;
                let silent = silent.len();
                let rounds = *rounds;
                if let Diagnosis::HeardElsewhere(_) = heard {
                    self.watched_nodes[index].diagnosis = Diagnosis::Unexplained;
                    return self.request_opinions(index, cx);
                }
                if rounds < MAX_OPINION_REQUEST_ROUNDS {
                    fire!(cx, SayAgain::Opinions, node);
                    return self.send_opinion_requests(index, cx);
                }

                fire!(cx, NobodyHears, silent, node);
                self.reassign_shard(index, SPARE, cx);
            }
            RecoveryState::Fencing { .. } | RecoveryState::HandingOver { .. } => {
                fire!(cx, SayAgain::RecoveryStep, node);
                self.send_recovery_step(index, cx);
            }
            RecoveryState::Idle | RecoveryState::Done { .. } => {}
        }
    }

    fn on_fenced(&mut self, shard: NodeId, answered: FencingToken, cx: &mut Cx<'_, Node>) {
        let Some(index) = self.index_of(shard) else { return };
        match self.watched_nodes[index].recovery {
            RecoveryState::Fencing { new_owner: to, token } if token == answered => {
                if to == SPARE {
                    fire!(cx, HandOver::ToSpare, to);
                } else {
                    fire!(cx, HandOver, to);
                }

                self.watched_nodes[index].recovery =
                    RecoveryState::HandingOver { new_owner: to, token };
                self.send_recovery_step(index, cx);
            }
            _ => fire!(cx, IgnoreAnswer::RecoveryStep, token = answered),
        }
    }

    fn on_takeover_ack(
        &mut self,
        from: NodeId,
        shard: NodeId,
        answered: FencingToken,
        cx: &mut Cx<'_, Node>,
    ) {
        let Some(index) = self.index_of(shard) else { return };
        match self.watched_nodes[index].recovery {
            RecoveryState::HandingOver { new_owner: to, token }
                if (to, token) == (from, answered) =>
            {
                fire!(cx, Recovered, from, shard);
                self.watched_nodes[index].recovery = RecoveryState::Done { new_owner: to };
                cx.cancel_timer(Timer::Answer(shard));
            }
            _ => fire!(cx, IgnoreAnswer::RecoveryStep, token = answered),
        }
    }
}

impl WatchedNode {
    pub fn opinion(&self) -> Opinion {
        Opinion { suspected: self.is_suspected, newest: self.newest_heartbeat }
    }

    fn clear_suspicion(&mut self, status: BeatStatus, cx: &mut Cx<'_, Node>) {
        let node = self.node;
        self.is_suspected = false;
        cx.trust(node);

        let elsewhere = matches!(self.diagnosis, Diagnosis::HeardElsewhere(_));
        self.diagnosis = match status {
            BeatStatus::NewLife => Diagnosis::Restarted,
            // Keep the diagnosis that another monitor heard the node, because it is more informative than the
            // heartbeat numbers.
            BeatStatus::First | BeatStatus::Next | BeatStatus::Missed(_) | BeatStatus::Old
                if elsewhere =>
            {
                self.diagnosis
            }
            BeatStatus::Missed(missed) => Diagnosis::HeartbeatsMissing(missed),
            BeatStatus::Next => Diagnosis::NoHeartbeatsMissing,
            BeatStatus::First | BeatStatus::Old => Diagnosis::Unexplained,
        };

        match self.diagnosis {
            Diagnosis::Unexplained => fire!(cx, TrustAgain::FirstHeartbeat, node),
            Diagnosis::HeardElsewhere(by) => fire!(cx, TrustAgain::HeardElsewhere, node, by),
            Diagnosis::Restarted => fire!(cx, TrustAgain::Restarted, node),
            Diagnosis::HeartbeatsMissing(missed) => fire!(cx, TrustAgain::Missed, node, missed),
            Diagnosis::NoHeartbeatsMissing => fire!(cx, TrustAgain::Slow, node),
        }
    }
}
