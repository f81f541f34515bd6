//! Invariants checked after each step of a server (Raft, Figure 3 and §5).

use super::role_transitions::{
    ExtraTransitions, RoleState, check_commit_in_own_term, check_transition,
};
use crate::protocol::config::Changes;
use crate::protocol::log::{Entry, Index, Log, Payload, Term};
use crate::protocol::node::{Node, Server, ServerSet};
use faultline_sim::world::StepKind;
use faultline_sim::{NodeId, Phrase, World, phrase};

use super::{
    APPLIED_IS_IMMUTABLE, COMMITTED_ON_MAJORITY, CheckResult, Discard, EXACTLY_ONCE,
    LEADER_APPEND_ONLY, LEADER_COMPLETENESS, LOG_MATCHING, MAJORITIES_OVERLAP,
    MONOTONIC_TERM_AND_COMMIT, ONE_LEADER_PER_TERM, ObservedServer, RaftSpec, RoleKind,
    STATE_MACHINE_SAFETY, apply_payload_once, node_index, violation,
};

impl RaftSpec {
    pub(super) fn check_server_step(
        &mut self,
        id: NodeId,
        server: &Server,
        world: &World<Node>,
    ) -> CheckResult {
        let seen = &self.servers[node_index(id)];
        let role = RoleKind::from_role(&server.role);
        let same_role_state =
            seen.term == server.term() && seen.role == role && seen.leader == server.leader;
        let same_log = server.log().is_unchanged_since(&seen.log);
        let same_progress =
            seen.commit_index == server.commit_index && seen.last_applied == server.last_applied;
        let leases = self.check_leases(id, server, world);

        let started = world.last().happening == StepKind::Start;
        if same_role_state && same_log && same_progress && !started {
            return leases;
        }

        if world.last().happening == StepKind::Asked && !same_log {
            self.record_direct_write(id, server);
        }

        // Run every check, so that each check sees every change, but report only the first violation.
        let mut verdict = leases;
        if !same_role_state || started {
            verdict = verdict.and(self.check_term_is_monotonic(id, server));
        }
        if !same_log {
            verdict = verdict.and(self.check_log(id, server, role, world));
            verdict = verdict.and(self.check_quorum_overlap(id, server, role));
        }

        if !same_progress {
            verdict = verdict.and(check_commit_in_own_term(
                id,
                server,
                self.servers[node_index(id)].commit_index,
            ));
            verdict = verdict.and(self.check_commit_progress(id, server, world));
        }

        let elected = role == RoleKind::Leader
            && (self.servers[node_index(id)].role, self.servers[node_index(id)].term)
                != (RoleKind::Leader, server.term());
        if elected {
            verdict = verdict.and(self.check_new_leader(id, server));
        }

        if !same_role_state && !started {
            let ObservedServer { term, role: was, leader, .. } = self.servers[node_index(id)];
            let from = RoleState { term, role: was, leader };
            let to = RoleState { term: server.term(), role, leader: server.leader };
            let is_sole_voter = server.members.majority_size() == 1;
            let config = world.config();
            let may_step_down = config.check_quorum || config.changes != Changes::Off;
            verdict = verdict.and(check_transition(
                id,
                from,
                to,
                ExtraTransitions { is_sole_voter, may_step_down },
            ));
        }

        if server.log().compacted_index() > self.servers[node_index(id)].log.compacted_index() {
            verdict = verdict.and(self.check_snapshot(id, server));
        }
        if !same_log && !started {
            self.record_discard(id, server, world);
        }

        self.record_election(id, server, role, world);
        self.record_server_state(id, server, role, same_log);
        if !same_role_state || started {
            self.update_leadership(world);
        }
        verdict
    }

    fn record_discard(&mut self, id: NodeId, server: &Server, world: &World<Node>) {
        let seen = &mut self.servers[node_index(id)];
        if server.log().starts_with(&seen.log) {
            return;
        }

        // An entry that a snapshot has replaced is not discarded.
        let oldest = seen.log.compacted_index().max(server.log().compacted_index()).next();
        let newest_first = (oldest.0..=seen.log.last_index().0).rev().map(Index);
        let lost = newest_first.take_while(|it| seen.log.get(*it) != server.log().get(*it));
        if let Some(first) = lost.last() {
            seen.last_discard = Some(Discard { time: world.now(), log: seen.log.clone(), first });
        }
    }

    fn record_election(
        &mut self,
        id: NodeId,
        server: &Server,
        role: RoleKind,
        world: &World<Node>,
    ) {
        let seen = &mut self.servers[node_index(id)];
        if role != RoleKind::Candidate || server.term() <= seen.term {
            return;
        }

        self.election_count += 1;
        let now = world.now();
        let shortest = world.config().election_timeout_range().start;
        if seen.campaigned_at.is_some_and(|before| now.since(before) < shortest) {
            self.last_premature_election_at = Some(now);
        }
        seen.campaigned_at = Some(now);
    }

    fn record_server_state(&mut self, id: NodeId, server: &Server, role: RoleKind, same_log: bool) {
        let seen = &mut self.servers[node_index(id)];
        seen.term = server.term();
        seen.role = role;
        seen.leader = server.leader;
        seen.commit_index = server.commit_index;
        seen.last_applied = server.last_applied;
        seen.members = server.members;

        if !same_log {
            seen.log = server.log().clone();
        }
    }

    fn check_term_is_monotonic(&self, id: NodeId, server: &Server) -> CheckResult {
        let seen = &self.servers[node_index(id)];
        if server.term() < seen.term {
            let old = seen.term;
            let new = server.term();
            return violation(
                MONOTONIC_TERM_AND_COMMIT,
                phrase!("{id} went from term {old} back to term {new}"),
            );
        }
        Ok(())
    }

    /// Checks Election Safety and Leader Completeness (Raft, Figure 3) when a server becomes leader.
    fn check_new_leader(&mut self, id: NodeId, server: &Server) -> CheckResult {
        let term = server.term();
        let (slot, leader) = self.leader_of(term);
        if let Some(other) = leader {
            if other != id {
                let why = phrase!("{other} and {id} were both elected in term {term}");
                return violation(ONE_LEADER_PER_TERM, why);
            }
            return Ok(());
        }

        self.leaders_by_term.insert(slot, (term, id));
        let up_to = self.commit_index_before_term(term);
        self.check_leader_completeness(id, server.log(), term, up_to)
    }

    fn check_leader_completeness(
        &self,
        id: NodeId,
        log: &Log,
        term: Term,
        up_to: Index,
    ) -> CheckResult {
        if log.agrees_up_to(&self.committed_log, up_to) {
            return Ok(());
        }

        let lacks = self.first_difference_from_committed(log, up_to);
        let entry = self.committed_log.get(lacks);
        let what = entry.map_or(String::new(), |entry| format!(" ({})", entry.payload));
        violation(
            LEADER_COMPLETENESS,
            // Translators: {lacks} is the number of the entry, and {what} is its content in brackets.
            phrase!(
                "{id} leads term {term} without entry {lacks}{what}, which was already committed"
            ),
        )
    }

    /// Returns the highest index committed in terms before `term`.
    fn commit_index_before_term(&self, term: Term) -> Index {
        let runs = self.commit_index_by_term.iter().rev();
        let before = runs.into_iter().find(|(in_term, _)| *in_term < term);
        before.map_or(Index(0), |(_, up_to)| *up_to)
    }

    fn check_log(
        &self,
        id: NodeId,
        server: &Server,
        role: RoleKind,
        world: &World<Node>,
    ) -> CheckResult {
        let seen = &self.servers[node_index(id)];
        let log = server.log();
        if log.compacted_index() > seen.log.last_index() {
            // A snapshot replaced the whole log. `check_snapshot` verifies its contents.
            return self.check_log_matching(id, log, log.compacted_index().next());
        }
        if log.starts_with(&seen.log) {
            return self.check_log_matching(id, log, seen.log.last_index().next());
        }

        let lost = first_difference(log, &seen.log, seen.log.last_index());
        let leads = |role| role == RoleKind::Leader;
        let append_only = if leads(seen.role) && leads(role) && seen.term == server.term() {
            let why = phrase!("{id} changed entry {lost} of its own log while it led");
            violation(LEADER_APPEND_ONLY, why)
        } else {
            Ok(())
        };

        let applied = if lost <= seen.last_applied {
            let why = phrase!("{id} changed entry {lost}, which it had applied");
            violation(APPLIED_IS_IMMUTABLE, why)
        } else {
            Ok(())
        };

        append_only
            .and(applied)
            .and(self.check_committed_on_majority(world))
            .and(self.check_log_matching(id, log, lost))
    }

    /// Checks that the quorums before and after a leader's membership change intersect.
    fn check_quorum_overlap(&self, id: NodeId, server: &Server, role: RoleKind) -> CheckResult {
        let now = server.members;
        if role != RoleKind::Leader || now == self.servers[node_index(id)].members {
            return Ok(());
        }

        let before = server.members_at(server.members_index.prev());
        if now.quorums_overlap(before) {
            return Ok(());
        }

        let why = phrase!(
            "{id} changes the cluster from {before} to {now}, and both could decide separately",
            before = before.to_string(),
            now = now.to_string()
        );
        violation(MAJORITIES_OVERLAP, why)
    }

    /// Checks the Log Matching Property (Raft, Figure 3) against every other server, for the entries from `first` on.
    /// Earlier entries were checked when they were appended.
    fn check_log_matching(&self, id: NodeId, log: &Log, first: Index) -> CheckResult {
        for other in self.servers.iter().filter(|other| other.id != id) {
            let mut at = log.last_index().min(other.log.last_index());
            if at < first || log.fingerprint(at) == other.log.fingerprint(at) {
                continue;
            }

            while at >= first && log.term(at) != other.log.term(at) {
                at = at.prev();
            }

            if at >= first && log.fingerprint(at) != other.log.fingerprint(at) {
                let differs = first_difference(log, &other.log, at);
                let at_term = log.term(at).unwrap_or_default();
                let other = other.id;
                return violation(
                    LOG_MATCHING,
                    phrase!(
                        "{id} and {other} agree on entry {at} of term {at_term}, but not on entry {differs}"
                    ),
                );
            }
        }
        Ok(())
    }

    fn check_commit_progress(
        &mut self,
        id: NodeId,
        server: &Server,
        world: &World<Node>,
    ) -> CheckResult {
        let ObservedServer { commit_index: commit, last_applied: applied, .. } =
            self.servers[node_index(id)];
        if server.commit_index < commit {
            let why = phrase!(
                "{id}'s commit index went from {commit} back to {index}",
                index = server.commit_index
            );
            return violation(MONOTONIC_TERM_AND_COMMIT, why);
        }

        let known = server.last_applied.min(self.committed_log.last_index());
        // A single step may both commit and compact entries, so include the compacted entries in the comparison.
        let log = server.log().uncompacted();
        if known > applied && !log.agrees_up_to(&self.committed_log, known) {
            let differs = self.first_difference_from_committed(&log, known);
            let text = |log: &Log| log.get(differs).map_or(phrase!("nothing"), |e| entry_text(&e));
            let mine = text(&log);
            let theirs = text(&self.committed_log);
            return violation(
                STATE_MACHINE_SAFETY,
                phrase!(
                    "{id} applied {mine} as entry {differs}, where {theirs} was applied before"
                ),
            );
        }

        if server.last_applied > self.committed_log.last_index() {
            self.record_committed(server);
            self.check_later_leaders(server.term())?;

            // The majority that committed the entries may belong to the configuration before this step, or to a
            // configuration that the server has just appended.
            let before = std::mem::replace(
                &mut self.committing_members,
                self.servers[node_index(id)].members,
            );
            if self.check_committed_on_majority(world).is_err() {
                self.committing_members = server.members;
                self.check_committed_on_majority(world)
                    .inspect_err(|_| self.committing_members = before)?;
            }
        }

        self.check_exactly_once(id, server)
    }

    /// Records the entries that this server is the first to commit.
    fn record_committed(&mut self, server: &Server) {
        let log = server.log().uncompacted();
        while self.committed_log.last_index() < server.last_applied {
            let next = self.committed_log.last_index().next();
            let Some(entry) = log.get(next) else { break };
            self.committed_log.push(entry);
            self.complete_direct_write(next, entry);
            if let Payload::Members(members) = entry.payload {
                self.committed_members = members;
            }
            apply_payload_once(entry.payload, &mut self.reference_store);
        }

        let up_to = self.committed_log.last_index();
        let mut term = server.term();
        if let Some(&(last, _)) = self.commit_index_by_term.last()
            && last >= term
        {
            term = last;
            self.commit_index_by_term.pop();
        }

        self.commit_index_by_term.push((term, up_to));
    }

    /// Checks that every current leader of a term after `term` has the entries that were committed in `term`.
    fn check_later_leaders(&self, term: Term) -> CheckResult {
        let up_to = self.committed_log.last_index();
        let later = |seen: &&ObservedServer| seen.role == RoleKind::Leader && seen.term > term;
        self.servers.iter().filter(later).try_for_each(|seen| {
            self.check_leader_completeness(seen.id, &seen.log, seen.term, up_to)
        })
    }

    /// Checks that the committed entries are on the disks of a majority, including crashed servers.
    pub(super) fn check_committed_on_majority(&self, world: &World<Node>) -> CheckResult {
        let up_to = self.committed_log.last_index();
        let committed = self.committed_log.fingerprint(up_to);
        let holds = |seen: &&ObservedServer| {
            let disk = world.durable(seen.id);
            disk.is_some_and(|disk| {
                disk.log.compacted_index() > up_to || disk.log.fingerprint(up_to) == committed
            })
        };

        let holders: ServerSet = self.servers.iter().filter(holds).map(|seen| seen.id).collect();
        if self.committing_members.is_quorum(holders) {
            return Ok(());
        }

        let cluster = self.committing_members;
        violation(
            COMMITTED_ON_MAJORITY,
            phrase!(
                "entry {up_to} is committed, but only on the disks of {holders}; the cluster is {cluster}",
                holders = holders.to_string(),
                cluster = cluster.to_string()
            ),
        )
    }

    /// Checks that each request took effect once, however often it appears in the log.
    fn check_exactly_once(&self, id: NodeId, server: &Server) -> CheckResult {
        let has = server.store.executed_count();
        let should = self.reference_store.executed_count();
        if server.last_applied != self.committed_log.last_index() || has == should {
            return Ok(());
        }

        violation(
            EXACTLY_ONCE,
            phrase!(
                [has]
                "{has} requests took effect on {id}, but only {should} different ones were committed",
                "{has} requests took effect on {id}, but only {should} different ones were committed"
            ),
        )
    }

    fn first_difference_from_committed(&self, log: &Log, up_to: Index) -> Index {
        first_difference(log, &self.committed_log, up_to)
    }
}

/// Returns the first index up to `up_to` at which two logs differ. Equal prefixes have equal fingerprints, so a binary
/// search can find that index.
fn first_difference(a: &Log, b: &Log, up_to: Index) -> Index {
    // Skip compacted entries: they are committed, and `check_snapshot` verifies them.
    let mut same = a.compacted_index().max(b.compacted_index()).0;
    let mut differs = up_to.0;
    while differs > same + 1 {
        let middle = Index(same + (differs - same) / 2);
        let equal =
            a.fingerprint(middle).is_some() && a.fingerprint(middle) == b.fingerprint(middle);
        if equal { same = middle.0 } else { differs = middle.0 }
    }
    Index(differs)
}

fn entry_text(entry: &Entry) -> Phrase {
    phrase!("{content} of term {term}", content = entry.payload.to_string(), term = entry.term)
}
