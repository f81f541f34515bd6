//! The lab's variants: correct Raft, the flawed code printed in the course, and mutations that each introduce one
//! deliberate bug.

use faultline_kit::variants;

use super::printed;

variants! {
    corrected: "Raft as in Figure 2 of the paper.",
    as_printed: "`class RaftNode` as the course prints it: it makes one blocking call after another, saves nothing, and acknowledges entries that it does not store.",
    witnesses: printed::WITNESSES,
    mutations: {
        VoteNotSaved {
            what: "Votes are not saved to disk, so a restarted server forgets them.",
            witness: "../content/witnesses/vote-not-saved.txt",
        }
        TwoVotes {
            what: "A follower votes more than once in the same term.",
            witness: "../content/witnesses/two-votes.txt",
        }
        VotesFromThePast {
            what: "A candidate counts votes of earlier terms.",
            witness: "../content/witnesses/votes-from-the-past.txt",
        }
        NoLogCheck {
            what: "Servers vote without comparing logs.",
            witness: "../content/witnesses/no-log-check.txt",
        }
        LogNotSaved {
            what: "Entries are acknowledged, but not saved to disk.",
            shows: "A committed write is on no disk, and a power failure erases it.",
            script: include_str!("../content/witnesses/log-not-saved.txt"),
            breaks: "on-a-majority",
            flaw: "log-not-saved-primary",
            shows: "After a power failure of all servers, the database has lost writes that it had accepted.",
            script: include_str!("../content/witnesses/log-not-saved-primary.txt"),
            breaks: "writes-kept",
        }
        NoConsistencyCheck {
            what: "A follower appends entries without checking the previous one.",
            witness: "../content/witnesses/no-consistency-check.txt",
        }
        TruncateAlways {
            what: "A follower deletes everything after the new entries, even without a conflict.",
            witness: "../content/witnesses/truncate-always.txt",
        }
        CountOldTerms {
            what: "A leader commits entries of earlier terms by counting copies.",
            shows: "Figure 8: a write is on a majority and committed, and is overwritten all the same.",
            script: include_str!("../content/scenarios/figure-8.txt"),
            breaks: "leader-completeness",
        }
        MajorityOfTheLiving {
            what: "To commit, a leader needs only a majority of the servers that it has heard from lately.",
            witness: "../content/witnesses/majority-of-the-living.txt",
        }
        CommitBeyondMatch {
            what: "A follower commits up to the leader's commit index even if its own log differs.",
            witness: "../content/witnesses/commit-beyond-match.txt",
        }
        StaleReads {
            what: "A leader answers reads from its own store, without checking that it still leads.",
            witness: "../content/witnesses/stale-reads.txt",
        }
        NoDeduplication {
            what: "Servers do not remember which requests took effect.",
            witness: "../content/witnesses/no-deduplication.txt",
        }
        NeverRedrawn {
            what: "Each server chooses its random election timeout only once.",
            witness: "../content/witnesses/never-redrawn.txt",
        }
        NoNoOp {
            what: "A new leader does not append a no-op.",
            witness: "../content/witnesses/no-no-op.txt",
        }
        PreVoteWhileLed {
            what: "With PreVote: a server answers yes to a pre-vote although it hears a leader.",
            witness: "../content/witnesses/pre-vote-while-led.txt",
        }
        VoteWhileLed {
            what: "With CheckQuorum: a server votes for a candidate although it hears a leader.",
            witness: "../content/witnesses/vote-while-led.txt",
        }
        NeverResigns {
            what: "With CheckQuorum: a leader that no majority answers does not step down.",
            witness: "../content/witnesses/never-resigns.txt",
        }
        ReadTooEarly {
            what: "With ReadIndex: a new leader answers reads before an entry of its term is committed.",
            witness: "../content/witnesses/read-too-early.txt",
        }
        LeaseFromAnswer {
            what: "With leases: a lease starts when the acknowledgements arrive, not when the heartbeats were sent.",
            witness: "../content/witnesses/lease-from-answer.txt",
        }
        HintForMatch {
            what: "With conflict_hint: the leader assumes that the logs match before the index that the hint names.",
            witness: "../content/witnesses/hint-for-match.txt",
        }
        PipelineNeverBacksUp {
            what: "With pipelining: a leader assumes that everything it has sent arrives.",
            witness: "../content/witnesses/pipeline-never-backs-up.txt",
        }
        LeaseKeptInTransfer {
            what: "With leases and transfer: a leader relies on its lease although it is handing over.",
            witness: "../content/witnesses/lease-kept-in-transfer.txt",
        }
        SnapshotWithoutSessions {
            what: "With snapshots: a snapshot leaves out the clients' sessions.",
            witness: "../content/witnesses/snapshot-without-sessions.txt",
        }
        ChunksInAnyOrder {
            what: "With snapshots: a follower accepts chunks in any order.",
            witness: "../content/witnesses/chunks-in-any-order.txt",
        }
        ChangeAtOnce {
            what: "With membership=joint: the leader switches to the new cluster without a joint configuration.",
            shows: "Two majorities decide separately: two of the old three servers, and three of the new five.",
            script: include_str!("../content/witnesses/change-at-once.txt"),
            breaks: "leader-completeness",
        }
        ChangeTooEarly {
            what: "With membership=single: a leader changes the cluster before an entry of its term is committed, as first published.",
            witness: "../content/witnesses/change-too-early.txt",
        }
        LearnersCount {
            what: "With membership: a learner's copy counts towards a majority.",
            shows: "A leader that is cut off with two learners commits a write that no other voter has.",
            script: include_str!("../content/witnesses/change-at-once.txt"),
            breaks: "on-a-majority",
        }
        TransferNeverGivenUp {
            what: "With transfer: a leader that hands over waits for its successor forever.",
            witness: "../content/witnesses/transfer-never-given-up.txt",
        }
        TakesAnyToken {
            what: "The storage accepts every write, whatever its fencing token.",
            witness: "../content/witnesses/takes-any-token.txt",
        }
        OverwritesOwnLog {
            what: "A leader overwrites its last entry with a new request if that entry is not committed yet.",
            witness: "../content/witnesses/overwrites-own-log.txt",
        }
        LongerLogWins {
            what: "Voters compare the lengths of logs, and ignore their terms.",
            witness: "../content/witnesses/longer-log-wins.txt",
        }
        KeepsOldVote {
            what: "A server keeps its vote when a new term begins.",
            witness: "../content/witnesses/keeps-old-vote.txt",
        }
    }
}
