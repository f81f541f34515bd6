//! Precedence rules for membership updates (Das et al. 2002, §4.2).

use super::message::MemberStatus;

/// A status, and the incarnation to which it applies.
pub type VersionedStatus = (MemberStatus, u64);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UpdateEffect {
    /// The member is alive, which overrides any suspicion or failure.
    MarkAlive,
    /// A suspicion starts or restarts, and the member gets the full suspicion timeout to refute it.
    StartSuspicion,
    /// Another node confirms the current suspicion.
    ConfirmSuspicion,
    MarkFailed,
    /// A member already known as failed has failed in a later incarnation.
    RecordLaterFailure,
    /// The update is about an older incarnation.
    Stale,
    NoChange,
}

/// Returns the effect of an update (first argument) on the stored status (second argument).
pub fn update_effect(
    (claimed, incarnation): VersionedStatus,
    (held, known): VersionedStatus,
) -> UpdateEffect {
    let newer = incarnation > known;
    match (claimed, held) {
        (MemberStatus::Alive, _) if newer => UpdateEffect::MarkAlive,
        (MemberStatus::Alive, _) => UpdateEffect::NoChange,
        (MemberStatus::Suspect | MemberStatus::Failed, _) if incarnation < known => {
            UpdateEffect::Stale
        }
        (MemberStatus::Suspect, MemberStatus::Alive) => UpdateEffect::StartSuspicion,
        (MemberStatus::Suspect, MemberStatus::Suspect) if newer => UpdateEffect::StartSuspicion,
        (MemberStatus::Suspect, MemberStatus::Suspect) => UpdateEffect::ConfirmSuspicion,
        (MemberStatus::Suspect, MemberStatus::Failed) => UpdateEffect::NoChange,
        (MemberStatus::Failed, MemberStatus::Alive | MemberStatus::Suspect) => {
            UpdateEffect::MarkFailed
        }
        (MemberStatus::Failed, MemberStatus::Failed) if newer => UpdateEffect::RecordLaterFailure,
        (MemberStatus::Failed, MemberStatus::Failed) => UpdateEffect::NoChange,
    }
}

/// Returns the incarnation with which a node refutes a claim about incarnation `against`.
pub fn refuting_incarnation(own: u64, against: u64) -> u64 {
    own.max(against + 1)
}

#[cfg(test)]
mod tests {
    use super::MemberStatus::{Alive, Failed, Suspect};
    use super::*;

    /// Runs the cases of memberlist's state_test.go: stored status, update, and expected effect.
    #[test]
    fn update_precedence_matches_memberlist() {
        for (case, held, claimed, expected) in [
            ("AliveNode_SuspectNode, old", (Suspect, 1), (Alive, 1), UpdateEffect::NoChange),
            ("AliveNode_SuspectNode, new", (Suspect, 1), (Alive, 2), UpdateEffect::MarkAlive),
            ("SuspectNode", (Alive, 1), (Suspect, 1), UpdateEffect::StartSuspicion),
            (
                "SuspectNode_DoubleSuspect",
                (Suspect, 1),
                (Suspect, 1),
                UpdateEffect::ConfirmSuspicion,
            ),
            ("SuspectNode_OldSuspect", (Alive, 10), (Suspect, 1), UpdateEffect::Stale),
            ("DeadNode", (Alive, 1), (Failed, 1), UpdateEffect::MarkFailed),
            ("DeadNode_OldDead", (Alive, 10), (Failed, 1), UpdateEffect::Stale),
            ("DeadNode_AliveReplay", (Failed, 10), (Alive, 10), UpdateEffect::NoChange),
        ] {
            assert_eq!(update_effect(claimed, held), expected, "TestMemberList_{case}");
        }
    }

    /// Follows memberlist's SuspectNode_Refute and DeadNode_Refute, where the claim is about the node's current
    /// incarnation.
    #[test]
    fn refuting_the_same_suspicion_twice_increments_the_incarnation_only_once() {
        assert_eq!(refuting_incarnation(1, 1), 2);
        assert_eq!(refuting_incarnation(1, 7), 8);
        // A repeated claim is already refuted by the current incarnation.
        assert_eq!(refuting_incarnation(2, 1), 2);
    }

    /// Das et al. 2002, §4.2: a suspicion of a later incarnation overrides a suspicion of an earlier incarnation. In
    /// contrast, memberlist treats the new suspicion as a confirmation of the old suspicion, and keeps the earlier
    /// incarnation.
    #[test]
    fn a_suspicion_of_a_later_incarnation_restarts_the_timeout() {
        assert_eq!(update_effect((Suspect, 2), (Suspect, 1)), UpdateEffect::StartSuspicion);
    }

    /// memberlist ignores the second failure (TestMemberList_DeadNode_Double), so in memberlist a late *alive* update
    /// of incarnation 2 would revive the node.
    #[test]
    fn stale_alive_update_does_not_revive_a_node_that_failed_again() {
        assert_eq!(update_effect((Failed, 3), (Failed, 1)), UpdateEffect::RecordLaterFailure);
        assert_eq!(update_effect((Alive, 2), (Failed, 3)), UpdateEffect::NoChange);
    }
}
