//! Checks of role transitions (Raft, Figure 4), and of the rule that a leader may commit an entry by counting replicas
//! only if the entry is from the leader's own term (§5.4.2).

use faultline_sim::{Broken, NodeId, Phrase, phrase};

use super::{COMMITS_OWN_TERM, CheckResult, ROLE_CHANGES, RoleKind};
use crate::protocol::log::{Index, Term};
use crate::protocol::node::Server;

/// The part of a server's state that the role transitions in Figure 4 of the Raft paper depend on.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct RoleState {
    pub term: Term,
    pub role: RoleKind,
    /// The leader known to the server, if any.
    pub leader: Option<NodeId>,
}

/// Additional transitions that the extensions allow beyond Figure 4.
#[derive(Clone, Copy, Default)]
pub(crate) struct ExtraTransitions {
    /// Whether the server is a majority by itself, so that it wins an election in a single step.
    pub is_sole_voter: bool,
    /// Whether a leader may step down without seeing a higher term (CheckQuorum or membership changes).
    pub may_step_down: bool,
}

/// Checks one state transition of a running server. A server may always become a follower in a higher term; every other
/// transition must follow an arrow of Figure 4.
pub(crate) fn check_transition(
    id: NodeId,
    from: RoleState,
    to: RoleState,
    extras: ExtraTransitions,
) -> CheckResult {
    use RoleKind::{Candidate, Follower, Leader, PreCandidate};
    let next_term = to.term == Term(from.term.0 + 1);
    let same_term = to.term == from.term;
    let led = to.leader.is_some_and(|leader| leader != id);
    let legal = match (from.role, to.role) {
        (Follower | PreCandidate | Candidate | Leader, Follower) if to.term > from.term => true,
        // "Discovers current leader".
        (Candidate | PreCandidate, Follower) => same_term && led,
        (Leader, Follower) => same_term && extras.may_step_down,
        // A pre-vote precedes each election and does not change the term (dissertation §9.6).
        (Follower | PreCandidate | Candidate, PreCandidate) => same_term,
        (Follower, Follower) | (Leader, Leader) => same_term,
        // "Times out, starts election" and "times out, new election".
        (Follower | PreCandidate, Candidate) => next_term,
        (Candidate, Candidate) => next_term || same_term,
        // "Receives votes from majority of servers".
        (Candidate, Leader) if same_term => true,
        (Follower | PreCandidate | Candidate, Leader) => next_term && extras.is_sole_voter,
        (Leader, Candidate | PreCandidate) => false,
    };

    if legal {
        return Ok(());
    }

    let why =
        // Translators: each state is like "candidate in term 2".
        phrase!("{id} went from {before} to {after}", before = from.describe(), after = to.describe());
    Err(Broken { invariant: ROLE_CHANGES, why })
}

/// Checks that a leader has committed an entry of its own term if its commit index has advanced beyond `before`.
pub(crate) fn check_commit_in_own_term(id: NodeId, server: &Server, before: Index) -> CheckResult {
    let commit = server.commit_index;
    let own = server.term();
    let term = server.log().term(commit).unwrap_or_default();
    if !server.is_leader() || commit <= before || term == own {
        return Ok(());
    }
    let why =
        phrase!("{id} leads term {own} and commits entry {commit} of term {term} by counting");
    Err(Broken { invariant: COMMITS_OWN_TERM, why })
}

impl RoleState {
    fn describe(self) -> Phrase {
        let RoleState { term, role: standing, leader } = self;
        match (standing, leader) {
            (RoleKind::Follower, Some(leader)) => phrase!("follower of {leader} in term {term}"),
            _ => phrase!("{role} in term {term}", role = Phrase::key(standing.name())),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use RoleKind::{Candidate, Follower, Leader};

    fn is_legal(from: (RoleKind, u64), to: (RoleKind, u64), leader: Option<u8>) -> bool {
        let state = |(standing, term), leader: Option<u8>| RoleState {
            term: Term(term),
            role: standing,
            leader: leader.map(NodeId::server),
        };

        check_transition(
            NodeId::server(1),
            state(from, None),
            state(to, leader),
            ExtraTransitions::default(),
        )
        .is_ok()
    }

    #[test]
    fn transitions_in_raft_paper_figure_4_are_legal() {
        assert!(is_legal((Follower, 1), (Candidate, 2), None));
        assert!(is_legal((Candidate, 2), (Candidate, 3), None));
        assert!(is_legal((Candidate, 2), (Leader, 2), Some(1)));
        assert!(is_legal((Candidate, 2), (Follower, 2), Some(3)));
        assert!(is_legal((Candidate, 2), (Follower, 5), None));
        assert!(is_legal((Leader, 2), (Follower, 3), None));
    }

    #[test]
    fn transitions_not_in_raft_paper_figure_4_are_illegal() {
        assert!(!is_legal((Candidate, 2), (Follower, 2), None));
        assert!(!is_legal((Leader, 2), (Follower, 2), Some(3)));
        assert!(!is_legal((Follower, 2), (Leader, 2), Some(1)));
        assert!(!is_legal((Follower, 2), (Candidate, 2), None));
        assert!(!is_legal((Follower, 2), (Candidate, 4), None));
        assert!(!is_legal((Leader, 2), (Candidate, 3), None));
        assert!(!is_legal((Follower, 2), (Follower, 1), None));
    }
}
