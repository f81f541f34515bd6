//! The corrected node: a state machine with three roles and four timers.
//!
//! Every role has a running timer, so no node can wait forever: a follower waits for a heartbeat, a candidate waits for
//! an OK or a COORDINATOR, and a leader waits for its next heartbeat interval.
//!
//! The seeded bugs are in `mutations.rs`, and the injected faults in `faults.rs`.

use faultline_kit::detection::watch::Watch;
use faultline_kit::jobs::LeaderState;
use faultline_kit::words::format_list;
use faultline_kit::{NodeRole, fire, seeded_bug};
use faultline_sim::{Cx, NodeId, Span, Time, exactly};

use super::faults::ActiveFaults;
use super::message::{Command, Epoch, Fault, Kind, Msg, Timer};
use super::mutations;
use super::node::Node;
use super::rules::reasons;
use super::variants::Flaw;

/// A cluster member that runs the corrected algorithm or one of its mutations.
#[derive(Clone, Debug)]
pub struct Member {
    pub me: NodeId,
    /// Highest epoch that this node has seen. It never decreases, even across a crash.
    pub epoch: Epoch,
    /// Latest epoch in which this node held an election.
    pub last_election_epoch: Epoch,
    pub role: Role,
    /// State of the leader's job. Not persisted.
    pub job_state: LeaderState,
    pub faults: ActiveFaults,
}

/// A node's current role, with the state specific to that role.
#[derive(Clone, Debug)]
pub enum Role {
    /// Waits for heartbeats from a leader.
    Follower {
        leader: NodeId,
        /// Arrival times of the leader's heartbeats, by the local clock.
        heartbeats: Watch,
    },
    /// Holds an election, and follows no leader.
    Candidate {
        /// Nodes that were sent an ELECTION.
        asked: Vec<NodeId>,
        /// Nodes that answered OK. After the first OK, the candidate waits for a COORDINATOR.
        answered: Vec<NodeId>,
    },
    /// Has announced itself as leader.
    Leader {
        /// Time of each follower's latest ACK. Only used with `quorum`.
        acks: Vec<(NodeId, Time)>,
        /// Whether the node may act as leader. Always true without `quorum`.
        may_lead: bool,
        /// Time of the latest COORDINATOR broadcast, by the local clock.
        announced_at: Time,
    },
}

/// State that survives a crash.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Durable {
    /// Persisted so that a restarted node does not mistake an old epoch for a new one.
    pub epoch: Epoch,
}

impl NodeRole<Node> for Member {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        cx.trust(from);
        match msg.kind {
            Kind::Election => self.on_election(from, msg.epoch, cx),
            Kind::Ok => self.on_ok(from, msg.epoch, cx),
            Kind::Coordinator => self.on_coordinator(from, msg.epoch, cx),
            Kind::Heartbeat => self.on_heartbeat(from, msg.epoch, cx),
            Kind::Ack => self.on_ack(from, cx),
            Kind::Job(job) => self.on_job(from, job, cx),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Heartbeat => self.on_heartbeat_timer(cx),
            Timer::Silence => self.on_leader_timeout(cx),
            Timer::Ok => self.on_ok_timeout(cx),
            Timer::Coordinator => self.on_coordinator_timeout(cx),
            Timer::Job(timer) => panic!("{} has the timer {timer} of a job client", self.me),
        }
    }

    fn on_command(&mut self, Command::Election: Command, cx: &mut Cx<'_, Node>) {
        if let Role::Candidate { .. } = self.role {
            return fire!(cx, RefuseSecondElection, held = self.last_election_epoch);
        }
        fire!(cx, AskedToElect);
        self.hold_election_in_new_epoch(cx);
    }

    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        self.inject(fault, cx);
    }

    fn has_active_fault(&self) -> bool {
        self.faults.any()
    }
}

impl Member {
    pub fn start(durable: Durable, cx: &mut Cx<'_, Node>) -> Member {
        let mut node = Member {
            me: cx.me(),
            epoch: durable.epoch,
            last_election_epoch: durable.epoch,
            role: Role::Candidate { asked: Vec::new(), answered: Vec::new() },
            job_state: LeaderState::default(),
            faults: ActiveFaults::default(),
        };

        fire!(cx, StartWithElection);
        node.hold_election_in_new_epoch(cx);
        node
    }

    // ---- holding an election ----

    /// Starts a new epoch and holds an election in it.
    fn hold_election_in_new_epoch(&mut self, cx: &mut Cx<'_, Node>) {
        self.adopt_epoch(self.epoch.next(), cx);
        self.hold_election(cx);
    }

    /// Sends ELECTION to all higher nodes. If there are none, becomes leader immediately.
    pub(crate) fn hold_election(&mut self, cx: &mut Cx<'_, Node>) {
        self.last_election_epoch = self.epoch;
        for timer in [Timer::Heartbeat, Timer::Silence, Timer::Ok, Timer::Coordinator] {
            cx.cancel_timer(timer);
        }

        let asks_all = self.faults.activate_ask_all(cx);
        let asked: Vec<NodeId> =
            cx.peers().iter().copied().filter(|&peer| peer > self.me || asks_all).collect();
        self.role = Role::Candidate { asked: asked.clone(), answered: Vec::new() };
        if asked.is_empty() {
            fire!(cx, HoldElection::Highest, epoch = self.epoch);
            fire!(cx, BecomeLeader::Highest, epoch = self.epoch);
            return self.become_leader(cx);
        }

        fire!(cx, HoldElection, epoch = self.epoch, asked = format_list(&asked));
        for &higher in &asked {
            self.send(higher, Kind::Election, cx);
        }
        cx.set_timer(Timer::Ok, exactly(cx.config().ok_timeout));
    }

    /// Handles ELECTION: the sender asks whether this node is up.
    fn on_election(&mut self, from: NodeId, their_epoch: Epoch, cx: &mut Cx<'_, Node>) {
        if from > self.me {
            seeded_bug!(
                cx.config(),
                Flaw::OkToAnyone,
                return mutations::answer_higher_node(self, from, their_epoch, cx)
            );
            return fire!(cx, RefuseOk, from);
        }

        fire!(cx, AnswerOk, from);
        seeded_bug!(
            cx.config(),
            Flaw::ElectionForEach,
            if mutations::needs_only_ok(self, their_epoch) {
                return mutations::elect_again(self, from, cx);
            }
        );
        self.answer_election(from, their_epoch, cx);
    }

    /// Answers OK, and makes sure that the sender learns who leads: a leader repeats its COORDINATOR, and any other node
    /// holds its own election, at most once per epoch.
    pub(crate) fn answer_election(
        &mut self,
        from: NodeId,
        their_epoch: Epoch,
        cx: &mut Cx<'_, Node>,
    ) {
        let own_epoch = self.epoch;
        let is_new = self.is_new_election(their_epoch);
        self.adopt_epoch(their_epoch, cx);
        self.send(from, Kind::Ok, cx);

        match self.role {
            Role::Leader { .. } if is_new => {
                fire!(cx, RemindOfLeader::NewEpoch, their_epoch);
                self.announce_leadership(cx);
            }
            Role::Leader { .. } if their_epoch < own_epoch => {
                fire!(cx, RemindOfLeader::OldEpoch, from, their_epoch, own_epoch);
                self.send(from, Kind::Coordinator, cx);
            }
            Role::Leader { .. } => fire!(cx, OneElectionAnEpoch::Announced, own_epoch),
            Role::Follower { .. } | Role::Candidate { .. } if is_new => {
                fire!(cx, JoinElection, from, their_epoch);
                self.hold_election(cx);
            }
            Role::Follower { leader, .. } => fire!(cx, EpochDecided, leader, their_epoch),
            Role::Candidate { .. } => {
                fire!(cx, OneElectionAnEpoch, held = self.last_election_epoch, their_epoch);
            }
        }
    }

    /// Returns whether `epoch` is newer than this node's, or is current but has neither a leader nor an election here.
    pub(crate) fn is_new_election(&self, epoch: Epoch) -> bool {
        let is_undecided = self.last_election_epoch < epoch && self.known_leader().is_none();
        epoch > self.epoch || (epoch == self.epoch && is_undecided)
    }

    /// Handles OK: a higher node is up and takes over the election.
    fn on_ok(&mut self, from: NodeId, their_epoch: Epoch, cx: &mut Cx<'_, Node>) {
        let held = self.last_election_epoch;
        let Role::Candidate { asked, answered } = &mut self.role else {
            return fire!(cx, IgnoreOk::ElectionOver);
        };
        if their_epoch < held || !asked.contains(&from) || answered.contains(&from) {
            return fire!(cx, IgnoreOk::Stale, their_epoch, held);
        }

        answered.push(from);
        let is_first = answered.len() == 1;
        fire!(cx, HearOk, from);
        self.adopt_epoch(their_epoch, cx);
        if is_first {
            seeded_bug!(cx.config(), Flaw::WaitsForEver, return mutations::wait_for_ever(cx));
            cx.set_timer(Timer::Coordinator, cx.config().coordinator_timeout_range());
        }
    }

    /// Suspects every node that has not answered in time. If none has answered, this node becomes leader.
    fn on_ok_timeout(&mut self, cx: &mut Cx<'_, Node>) {
        let Role::Candidate { asked, answered } = &self.role else {
            panic!("only a candidate waits for an OK");
        };

        let silent: Vec<NodeId> =
            asked.iter().copied().filter(|node| !answered.contains(node)).collect();
        let none_answered = answered.is_empty();
        for &node in &silent {
            cx.suspect(node);
        }

        if !silent.is_empty() {
            fire!(
                cx,
                TakeSilentForFailed,
                waited = cx.config().ok_timeout,
                silent = format_list(&silent)
            );
        }

        if none_answered {
            fire!(cx, BecomeLeader, epoch = self.epoch);
            self.become_leader(cx);
        }
    }

    /// Retries the election when no COORDINATOR follows an OK: the higher node failed, or its message was lost.
    fn on_coordinator_timeout(&mut self, cx: &mut Cx<'_, Node>) {
        fire!(cx, RetryInNewEpoch, held = self.last_election_epoch);
        self.hold_election_in_new_epoch(cx);
    }

    // ---- leading ----

    /// Becomes leader and announces it, because no higher node has answered.
    fn become_leader(&mut self, cx: &mut Cx<'_, Node>) {
        self.assume_leadership(cx);
        self.announce_leadership(cx);
    }

    /// Switches to the leader role and starts the heartbeat timer.
    pub(crate) fn assume_leadership(&mut self, cx: &mut Cx<'_, Node>) {
        let may_lead = !cx.config().quorum;
        self.role = Role::Leader { acks: Vec::new(), may_lead, announced_at: cx.now() };
        for timer in [Timer::Silence, Timer::Ok, Timer::Coordinator] {
            cx.cancel_timer(timer);
        }
        cx.set_timer(Timer::Heartbeat, exactly(cx.config().heartbeat));
    }

    /// Sends COORDINATOR to all lower nodes.
    fn announce_leadership(&mut self, cx: &mut Cx<'_, Node>) {
        let me = self.me;
        if let Role::Leader { announced_at, .. } = &mut self.role {
            *announced_at = cx.now();
        }
        let lower: Vec<NodeId> = cx.peers().iter().copied().filter(|&peer| peer < me).collect();
        for node in lower {
            self.send(node, Kind::Coordinator, cx);
        }
    }

    fn on_heartbeat_timer(&mut self, cx: &mut Cx<'_, Node>) {
        self.recount_acks(cx);
        fire!(cx, SendHeartbeat, epoch = self.epoch, every = cx.config().heartbeat);
        let peers = cx.peers().to_vec();
        for peer in peers {
            self.send(peer, Kind::Heartbeat, cx);
        }
        cx.set_timer(Timer::Heartbeat, exactly(cx.config().heartbeat));
    }

    // ---- following ----

    /// Handles COORDINATOR: the sender announces that it is the leader.
    fn on_coordinator(&mut self, from: NodeId, their_epoch: Epoch, cx: &mut Cx<'_, Node>) {
        let me = self.me;
        let own_epoch = self.epoch;
        self.adopt_epoch(their_epoch, cx);
        if from < me {
            return self.on_lower_coordinator(from, cx);
        }

        match self.role {
            Role::Follower { leader, .. } if from < leader && their_epoch <= own_epoch => {
                fire!(cx, RefuseOutrankedCoordinator, leader, from, their_epoch);
            }
            Role::Leader { .. } => {
                fire!(cx, FollowCoordinator::StepDown, from);
                self.become_follower(from, cx);
            }
            Role::Follower { .. } | Role::Candidate { .. } => {
                fire!(cx, FollowCoordinator, from);
                self.become_follower(from, cx);
            }
        }
    }

    /// Handles a COORDINATOR from a lower node. Either the sender did not know that this node is up, or the message is
    /// stale.
    fn on_lower_coordinator(&mut self, from: NodeId, cx: &mut Cx<'_, Node>) {
        seeded_bug!(
            cx.config(),
            Flaw::AdoptsLower,
            return mutations::follow_lower_node(self, from, cx)
        );
        fire!(cx, RefuseLowerCoordinator, from);

        match self.role {
            // An election is already in progress.
            Role::Candidate { .. } => {}
            Role::Follower { .. } | Role::Leader { .. } => self.hold_election_in_new_epoch(cx),
        }
    }

    pub(crate) fn become_follower(&mut self, leader: NodeId, cx: &mut Cx<'_, Node>) {
        let mut heartbeats = Watch::default();
        heartbeats.beat(cx.now(), false, &cx.config().thresholds());
        let silence = cx.config().follower_timeout(&heartbeats);
        self.role = Role::Follower { leader, heartbeats };
        for timer in [Timer::Heartbeat, Timer::Ok, Timer::Coordinator] {
            cx.cancel_timer(timer);
        }
        cx.set_timer(Timer::Silence, silence);
        self.acknowledge(leader, cx);
    }

    /// Handles HEARTBEAT: the sender still considers itself the leader.
    fn on_heartbeat(&mut self, from: NodeId, their_epoch: Epoch, cx: &mut Cx<'_, Node>) {
        match &mut self.role {
            Role::Candidate { .. } => fire!(cx, IgnoreHeartbeat::Electing),
            Role::Follower { leader, heartbeats } if *leader == from => {
                heartbeats.beat(cx.now(), false, &cx.config().thresholds());
                let silence = cx.config().follower_timeout(heartbeats);
                fire!(cx, HearHeartbeat, from);
                cx.set_timer(Timer::Silence, silence);
                self.adopt_epoch(their_epoch, cx);
                self.acknowledge(from, cx);
            }
            Role::Follower { leader, .. } if from < *leader => {
                fire!(cx, IgnoreHeartbeat::Outranked, leader, from);
            }
            Role::Follower { .. } | Role::Leader { .. } => {
                self.on_rival_leader(from, their_epoch, cx)
            }
        }
    }

    /// Resolves a conflict between two leaders, for example after a partition heals. The higher id wins.
    fn on_rival_leader(&mut self, from: NodeId, their_epoch: Epoch, cx: &mut Cx<'_, Node>) {
        seeded_bug!(cx.config(), Flaw::DeafToRivals, return mutations::ignore_rival(from, cx));
        let me = self.me;
        self.adopt_epoch(their_epoch, cx);
        if let Role::Leader { announced_at, .. } = self.role
            && from < me
        {
            return self.overrule_lower_leader(from, announced_at, cx);
        }

        let previous_leader = self.known_leader().unwrap_or(me);
        fire!(cx, MeetRival, from, previous_leader);
        self.hold_election_in_new_epoch(cx);
    }

    /// Repeats this node's COORDINATOR broadcast, so that a rival leader with a lower id and the rival's followers all
    /// follow this node. The broadcast is repeated at most once per heartbeat interval.
    fn overrule_lower_leader(&mut self, from: NodeId, announced_at: Time, cx: &mut Cx<'_, Node>) {
        let ago = cx.now().since(announced_at);
        if ago < cx.config().heartbeat {
            return fire!(cx, IgnoreHeartbeat::JustAnnounced, from, ago);
        }
        fire!(cx, OutrankRival, from);
        self.announce_leadership(cx);
    }

    fn on_leader_timeout(&mut self, cx: &mut Cx<'_, Node>) {
        let Role::Follower { leader, heartbeats } = &self.role else {
            panic!("only a follower waits for heartbeats");
        };
        let leader = *leader;
        let silence = heartbeats.last().map_or(Span::ZERO, |last| cx.now().since(last));
        cx.suspect(leader);
        fire!(cx, SuspectLeader, leader, silence);
        self.hold_election_in_new_epoch(cx);
    }

    // ---- helpers ----

    /// Returns the node that this node considers the leader, which may be itself.
    pub fn known_leader(&self) -> Option<NodeId> {
        match self.role {
            Role::Follower { leader, .. } => Some(leader),
            Role::Candidate { .. } => None,
            Role::Leader { .. } => Some(self.me),
        }
    }

    /// Adopts and persists `epoch` if it is newer than the current one.
    pub(crate) fn adopt_epoch(&mut self, epoch: Epoch, cx: &mut Cx<'_, Node>) {
        if epoch > self.epoch {
            self.epoch = epoch;
            cx.save(Durable { epoch });
        }
    }
}
