//! Membership changes: one server at a time, or several through a joint configuration. New servers first catch up as
//! learners (Raft §6; dissertation §4).

use faultline_kit::{fire, seeded_bug};
use faultline_sim::{Cx, NodeId, Time};

use super::config::Changes;
use super::log::{Entry, Index, Payload};
use super::membership::Membership;
use super::node::{LeaderExtensions, Node, Role, Server, ServerSet};
use super::rules::reasons;
use super::user_command::AdminCommand;
use super::variants::Flaw;

/// Maximum number of catch-up rounds before the change is aborted (dissertation §4.2.1: "for example, 10").
const CATCH_UP_ROUNDS_MAX: u32 = 10;

/// A membership change that is waiting for its new servers to catch up.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PendingChange {
    /// The voters after the change.
    pub voters: ServerSet,
    /// The log index that the new servers must reach in this round.
    pub target_index: Index,
    /// Start of the current catch-up round, by the leader's clock.
    pub round_started_at: Time,
    /// Number of the current catch-up round, starting at 1.
    pub round: u32,
}

impl Server {
    pub(crate) fn on_membership_command(&mut self, command: AdminCommand, cx: &mut Cx<'_, Node>) {
        if !self.may_start_change(command, cx) {
            return;
        }

        let Membership { voters, learners, .. } = self.members;
        let wanted = match command {
            AdminCommand::Add(server) => voters.union(ServerSet::singleton(server)),
            AdminCommand::Remove(server) => voters.without(ServerSet::singleton(server)),
            AdminCommand::Voters(servers) => servers.0,
            AdminCommand::Learn(_) | AdminCommand::Transfer(_) => voters,
        };

        let learner = match command {
            AdminCommand::Learn(server) => ServerSet::singleton(server),
            AdminCommand::Add(_)
            | AdminCommand::Remove(_)
            | AdminCommand::Voters(_)
            | AdminCommand::Transfer(_) => ServerSet::default(),
        };

        let new_learners = match command {
            AdminCommand::Remove(server) => learners.without(ServerSet::singleton(server)),
            AdminCommand::Add(_)
            | AdminCommand::Learn(_)
            | AdminCommand::Voters(_)
            | AdminCommand::Transfer(_) => learners.union(learner.without(voters)),
        };

        if !self.is_valid_change(wanted, new_learners, cx) {
            return;
        }

        self.cancel_pending_change(command, cx);
        let newcomers = wanted.without(voters);
        if newcomers.is_empty() {
            return self.propose_members(wanted, new_learners, cx);
        }

        // New servers catch up before they vote, so that they do not delay commits (§4.2.1).
        let goal = self.disk.log.last_index();
        let catch_up = PendingChange {
            voters: wanted,
            target_index: goal,
            round_started_at: cx.now(),
            round: 1,
        };

        fire!(cx, CatchUpFirst, newcomers, goal);
        if let Role::Leader { extensions, .. } = &mut self.role {
            extensions.pending_change = Some(catch_up);
        }

        let learners = new_learners.union(newcomers);
        if learners != self.members.learners {
            self.append_members(Membership { learners, ..self.members }, cx);
        }
        self.advance_membership_change(cx);
    }

    /// Returns whether a membership change can start now. Otherwise refuses the command.
    fn may_start_change(&self, command: AdminCommand, cx: &mut Cx<'_, Node>) -> bool {
        if cx.config().changes == Changes::Off {
            fire!(cx, RefuseOrder::ChangesOff);
            return false;
        }

        // The pending change is relative to the current membership. If another change came first, the two memberships
        // might differ by two servers, and then their majorities need not overlap.
        let newcomers = self.pending_voters();
        let withdraws = newcomers.iter().any(|newcomer| command == AdminCommand::Remove(newcomer));
        if !newcomers.is_empty() && !withdraws {
            fire!(cx, RefuseOrder::CatchingUp, newcomers);
            return false;
        }
        if let Some(target) = self.transfer_target() {
            fire!(cx, RefuseOrder::DuringTransfer, target);
            return false;
        }

        let index = self.members_index;
        if index > self.commit_index || self.members.is_joint() {
            fire!(cx, RefuseOrder::LastChangeUncommitted, index);
            return false;
        }

        // The dissertation's single-server change was first published without this check, and was unsafe (Ongaro on
        // raft-dev, July 2015).
        let has_committed_in_term = self.disk.log.term(self.commit_index) == Some(self.disk.term);
        seeded_bug!(cx.config(), Flaw::ChangeTooEarly, has_committed_in_term = true);
        if !has_committed_in_term {
            fire!(cx, RefuseOrder::TermUncommitted, term = self.disk.term);
            return false;
        }
        true
    }

    /// Returns whether the requested change is valid and has an effect. Otherwise refuses it.
    fn is_valid_change(
        &self,
        wanted: ServerSet,
        learners: ServerSet,
        cx: &mut Cx<'_, Node>,
    ) -> bool {
        let Membership { voters, learners: now, .. } = self.members;
        if wanted.is_empty() {
            fire!(cx, RefuseOrder::NoVoters);
            return false;
        }

        let known: ServerSet = cx.all('n').iter().copied().collect();
        let unknown = wanted.union(learners).without(known);
        if !unknown.is_empty() {
            fire!(cx, RefuseOrder::UnknownServer, unknown);
            return false;
        }
        if wanted == voters && learners == now {
            fire!(cx, RefuseOrder::NoChange, members = self.members);
            return false;
        }

        let changed = wanted.without(voters).len() + voters.without(wanted).len();
        if cx.config().changes == Changes::Single && changed > 1 {
            fire!(cx, RefuseOrder::SeveralServers, changed);
            return false;
        }
        true
    }

    /// Appends the requested configuration. All new servers must have caught up.
    fn propose_members(&mut self, wanted: ServerSet, learners: ServerSet, cx: &mut Cx<'_, Node>) {
        let Membership { voters, .. } = self.members;
        let learners = learners.without(wanted);
        let needs_joint = cx.config().changes == Changes::Joint && wanted != voters;
        seeded_bug!(cx.config(), Flaw::ChangeAtOnce, needs_joint = false);
        let outgoing_voters = if needs_joint { voters } else { ServerSet::default() };
        self.append_members(Membership { voters: wanted, outgoing_voters, learners }, cx);
    }

    fn append_members(&mut self, members: Membership, cx: &mut Cx<'_, Node>) {
        let index = self.disk.log.last_index().next();
        let term = self.disk.term;
        fire!(cx, AppendMembers, members, index);
        self.update_members(index, Payload::Members(members));
        self.sync_followers_with_members(cx);
        self.replicate(Entry { term, payload: Payload::Members(members) }, cx);
    }

    /// Adds and removes [`Progress`](super::node::Progress) records, so that there is one record for each other member.
    pub(crate) fn sync_followers_with_members(&mut self, cx: &Cx<'_, Node>) {
        let me = cx.me();
        let now = cx.now();
        let last = self.disk.log.last_index();
        let members = self.members.all_members();
        let Role::Leader { followers, .. } = &mut self.role else { return };

        followers.retain(|follower| members.contains(follower.id));
        for id in members.iter().filter(|id| *id != me) {
            let slot = followers.partition_point(|follower| follower.id < id);
            if followers.get(slot).is_none_or(|follower| follower.id != id) {
                followers.insert(slot, super::node::Progress::new(id, last, now));
            }
        }
    }

    /// Continues the pending change once all new servers have reached the target of the current catch-up round. If the
    /// round took too long and a new server is still behind, starts another round. Otherwise appends the new
    /// configuration.
    pub(crate) fn advance_membership_change(&mut self, cx: &mut Cx<'_, Node>) {
        let Role::Leader { extensions, .. } = &self.role else { return };
        let Some(PendingChange { voters, target_index: goal, round_started_at: since, round }) =
            extensions.pending_change
        else {
            return;
        };

        let newcomers = voters.without(self.members.voters);
        if newcomers.iter().any(|id| self.match_index(id) < goal)
            || self.members_index > self.commit_index
        {
            return;
        }

        let took = cx.now().since(since);
        let quick = cx.config().election_min;
        let last = self.disk.log.last_index();
        let round_started_at = cx.now();

        // A new server may be ahead of the round's target index. If that server has the whole log, no further round is
        // needed.
        let behind = newcomers.iter().any(|id| self.match_index(id) < last);
        let Role::Leader { extensions, .. } = &mut self.role else { return };
        if took > quick && behind {
            extensions.pending_change = Some(PendingChange {
                voters,
                target_index: last,
                round_started_at,
                round: round + 1,
            });
            return fire!(cx, CatchUpRound, round, took, quick, last);
        }

        extensions.pending_change = None;
        fire!(cx, CaughtUp, newcomers, round, took);
        self.propose_members(voters, self.members.learners, cx);
    }

    /// Returns whether a change is waiting for new servers or is not fully committed.
    pub(crate) fn is_changing_membership(&self) -> bool {
        let waits = !self.pending_voters().is_empty();
        waits || self.members_index > self.commit_index || self.members.is_joint()
    }

    /// Returns the servers that will become voters once they have caught up.
    fn pending_voters(&self) -> ServerSet {
        match &self.role {
            Role::Leader {
                extensions: LeaderExtensions { pending_change: Some(wanted), .. },
                ..
            } => wanted.voters.without(self.members.voters),
            Role::Leader { .. }
            | Role::Follower
            | Role::PreCandidate { .. }
            | Role::Candidate { .. } => ServerSet::default(),
        }
    }

    /// Cancels the pending change, because one of its new servers is being removed.
    fn cancel_pending_change(&mut self, command: AdminCommand, cx: &mut Cx<'_, Node>) {
        if let Role::Leader { extensions, .. } = &mut self.role
            && extensions.pending_change.take().is_some()
        {
            fire!(cx, GiveUpChange::Withdrawn, command);
        }
    }

    /// Aborts the change "if the new server is unavailable or is so slow that it will never catch up" (§4.2.1).
    pub(crate) fn abort_overdue_change(&mut self, cx: &mut Cx<'_, Node>) {
        let now = cx.now();
        let timeout = cx.config().election_max;
        let Role::Leader { extensions, .. } = &mut self.role else { return };
        let Some(PendingChange { voters, round_started_at: since, round, .. }) =
            extensions.pending_change
        else {
            return;
        };

        let waited = now.since(since);
        if round <= CATCH_UP_ROUNDS_MAX
            && waited.us() <= timeout.us() * u64::from(CATCH_UP_ROUNDS_MAX)
        {
            return;
        }

        extensions.pending_change = None;
        let newcomers = voters.without(self.members.voters);
        fire!(cx, GiveUpChange::TooSlow, newcomers, waited, round);
    }

    /// Continues a change once the latest configuration is committed: leaves a joint configuration, or steps down if
    /// this leader was removed (Raft §6).
    pub(crate) fn after_members_committed(&mut self, cx: &mut Cx<'_, Node>) {
        if !self.is_leader() || self.members_index > self.commit_index {
            return;
        }

        let members = self.members;
        if members.is_joint() {
            fire!(cx, LeaveJoint, members_index = self.members_index);
            let outgoing_voters = ServerSet::default();
            return self.append_members(Membership { outgoing_voters, ..members }, cx);
        }

        if !members.voters.contains(cx.me()) {
            fire!(cx, StepDownRemoved, members);
            self.leader = None;
            self.step_down(cx);
        }
    }

    /// Returns true if this server is not a voter and so must not start an election. In that case, also fires the rule
    /// that explains why.
    pub(crate) fn report_if_non_voter(&self, me: NodeId, cx: &mut Cx<'_, Node>) -> bool {
        if self.may_campaign(me) {
            return false;
        }
        fire!(cx, NoVote, members = self.members);
        true
    }
}
