//! The lab's variants: correct Raft, the flawed code printed in the course, and mutations that each introduce one
//! deliberate bug.

use faultline_kit::variants;

use super::{printed, spec};

variants! {
    corrected: "Raft as in Figure 2 of the paper.",
    as_printed: "`class RaftNode` as the course prints it: it makes one blocking call after another, saves nothing, and acknowledges entries that it does not store.",
    witnesses: printed::WITNESSES,
    mutations: {
        VoteNotSaved {
            what: "Votes are not saved to disk, so a restarted server forgets them.",
            shows: "A server restarts and votes twice in one term, and both candidates win.",
            script: include_str!("witnesses/vote-not-saved.txt"),
            breaks: spec::ONE_LEADER_PER_TERM,
        }
        TwoVotes {
            what: "A follower votes more than once in the same term.",
            shows: "One server votes for two candidates, and both win the term.",
            script: include_str!("witnesses/two-votes.txt"),
            breaks: spec::ONE_LEADER_PER_TERM,
        }
        VotesFromThePast {
            what: "A candidate counts votes of earlier terms.",
            shows: "A late vote of term 1 makes a second leader in term 2, which another server has won.",
            script: include_str!("witnesses/votes-from-the-past.txt"),
            breaks: spec::ONE_LEADER_PER_TERM,
        }
        NoLogCheck {
            what: "Servers vote without comparing logs.",
            shows: "A server that missed a committed write is elected and erases the write.",
            script: include_str!("witnesses/no-log-check.txt"),
            breaks: spec::LEADER_COMPLETENESS,
        }
        LogNotSaved {
            what: "Entries are acknowledged, but not saved to disk.",
            shows: "A committed write is on no disk, and a power failure erases it.",
            script: include_str!("witnesses/log-not-saved.txt"),
            breaks: spec::COMMITTED_ON_MAJORITY,
            flaw: "log-not-saved-primary",
            shows: "After a power failure of all servers, the database has lost writes that it had accepted.",
            script: include_str!("witnesses/log-not-saved-primary.txt"),
            breaks: "writes-kept",
        }
        NoConsistencyCheck {
            what: "A follower appends entries without checking the previous one.",
            shows: "New entries follow old ones that the leader does not have.",
            script: include_str!("witnesses/no-consistency-check.txt"),
            breaks: spec::LOG_MATCHING,
        }
        TruncateAlways {
            what: "A follower deletes everything after the new entries, even without a conflict.",
            shows: "An old message arrives late and deletes a committed write.",
            script: include_str!("witnesses/truncate-always.txt"),
            breaks: spec::COMMITTED_ON_MAJORITY,
        }
        CountOldTerms {
            what: "A leader commits entries of earlier terms by counting copies.",
            shows: "Figure 8: a write is on a majority and committed, and is overwritten all the same.",
            script: include_str!("scenarios/figure-8.txt"),
            breaks: spec::LEADER_COMPLETENESS,
        }
        MajorityOfTheLiving {
            what: "To commit, a leader needs only a majority of the servers that it has heard from lately.",
            shows: "The leader on the minority side commits writes, and so does the one on the majority side.",
            script: include_str!("witnesses/majority-of-the-living.txt"),
            breaks: spec::STATE_MACHINE_SAFETY,
        }
        CommitBeyondMatch {
            what: "A follower commits up to the leader's commit index even if its own log differs.",
            shows: "A server that was cut off applies writes that were never committed.",
            script: include_str!("witnesses/commit-beyond-match.txt"),
            breaks: spec::STATE_MACHINE_SAFETY,
        }
        StaleReads {
            what: "A leader answers reads from its own store, without checking that it still leads.",
            shows: "A leader that was replaced returns a value that was overwritten long ago.",
            script: include_str!("witnesses/stale-reads.txt"),
            breaks: spec::LINEARIZABLE,
        }
        NoDeduplication {
            what: "Servers do not remember which requests took effect.",
            shows: "An answer is lost, the client repeats its request, and the write takes effect twice.",
            script: include_str!("witnesses/no-deduplication.txt"),
            breaks: spec::EXACTLY_ONCE,
        }
        NeverRedrawn {
            what: "Each server chooses its random election timeout only once.",
            shows: "Two servers with nearly the same timeout split every vote.",
            script: include_str!("witnesses/never-redrawn.txt"),
            breaks: "agreed",
        }
        NoNoOp {
            what: "A new leader does not append a no-op.",
            shows: "A write that every live server has stays uncommitted until a client writes again.",
            script: include_str!("witnesses/no-no-op.txt"),
            breaks: "all-committed",
        }
        PreVoteWhileLed {
            what: "With PreVote: a server answers yes to a pre-vote although it hears a leader.",
            shows: "A single server that does not hear the leader deposes it.",
            script: include_str!("witnesses/pre-vote-while-led.txt"),
            breaks: "first-leader",
        }
        VoteWhileLed {
            what: "With CheckQuorum: a server votes for a candidate although it hears a leader.",
            shows: "A single server that does not hear the leader deposes it.",
            script: include_str!("witnesses/vote-while-led.txt"),
            breaks: "first-leader",
        }
        NeverResigns {
            what: "With CheckQuorum: a leader that no majority answers does not step down.",
            shows: "The leader on the minority side still believes that it leads, and so do its clients.",
            script: include_str!("witnesses/never-resigns.txt"),
            breaks: "one-leader",
        }
        ReadTooEarly {
            what: "With ReadIndex: a new leader answers reads before an entry of its term is committed.",
            shows: "A new leader has a committed write in its log, does not know that it is committed, and returns the old value.",
            script: include_str!("witnesses/read-too-early.txt"),
            breaks: spec::LINEARIZABLE,
        }
        LeaseFromAnswer {
            what: "With leases: a lease starts when the acknowledgements arrive, not when the heartbeats were sent.",
            shows: "Late acknowledgements extend the lease of a leader that has been replaced.",
            script: include_str!("witnesses/lease-from-answer.txt"),
            breaks: spec::ONE_LEASE,
        }
        HintForMatch {
            what: "With conflict_hint: the leader assumes that the logs match before the index that the hint names.",
            shows: "A follower's log is shorter than the leader's and differs even earlier. It is never repaired.",
            script: include_str!("witnesses/hint-for-match.txt"),
            breaks: "all-committed",
        }
        PipelineNeverBacksUp {
            what: "With pipelining: a leader assumes that everything it has sent arrives.",
            shows: "One message is lost, and the follower gets no more entries.",
            script: include_str!("witnesses/pipeline-never-backs-up.txt"),
            breaks: "all-committed",
        }
        LeaseKeptInTransfer {
            what: "With leases and transfer: a leader relies on its lease although it is handing over.",
            shows: "The next leader is elected at once, while the old one still has a lease.",
            script: include_str!("witnesses/lease-kept-in-transfer.txt"),
            breaks: spec::ONE_LEASE,
        }
        SnapshotWithoutSessions {
            what: "With snapshots: a snapshot leaves out the clients' sessions.",
            shows: "After a restart no server remembers a request that took effect, and it takes effect again.",
            script: include_str!("witnesses/snapshot-without-sessions.txt"),
            breaks: spec::EXACTLY_ONCE,
        }
        ChunksInAnyOrder {
            what: "With snapshots: a follower accepts chunks in any order.",
            shows: "A chunk arrives twice, and the follower considers the snapshot complete although a part is missing.",
            script: include_str!("witnesses/chunks-in-any-order.txt"),
            breaks: spec::SNAPSHOT_IS_PREFIX,
        }
        ChangeAtOnce {
            what: "With membership=joint: the leader switches to the new cluster without a joint configuration.",
            shows: "Two majorities decide separately: two of the old three servers, and three of the new five.",
            script: include_str!("witnesses/change-at-once.txt"),
            breaks: spec::LEADER_COMPLETENESS,
        }
        ChangeTooEarly {
            what: "With membership=single: a leader changes the cluster before an entry of its term is committed, as first published.",
            shows: "Two leaders change the same cluster. Their clusters differ by two servers and have separate majorities.",
            script: include_str!("witnesses/change-too-early.txt"),
            breaks: spec::LEADER_COMPLETENESS,
        }
        LearnersCount {
            what: "With membership: a learner's copy counts towards a majority.",
            shows: "A leader that is cut off with two learners commits a write that no other voter has.",
            script: include_str!("witnesses/change-at-once.txt"),
            breaks: spec::COMMITTED_ON_MAJORITY,
        }
        TransferNeverGivenUp {
            what: "With transfer: a leader that hands over waits for its successor forever.",
            shows: "The successor is down, and clients are no longer served.",
            script: include_str!("witnesses/transfer-never-given-up.txt"),
            breaks: "nobody-waits",
        }
        TakesAnyToken {
            what: "The storage accepts every write, whatever its fencing token.",
            shows: "A paused lock holder wakes up after its lease, and its late write is accepted.",
            script: include_str!("witnesses/takes-any-token.txt"),
            breaks: "fenced",
        }
        OverwritesOwnLog {
            what: "A leader overwrites its last entry with a new request if that entry is not committed yet.",
            shows: "A leader without a majority accepts two writes and keeps only the second.",
            script: include_str!("witnesses/overwrites-own-log.txt"),
            breaks: spec::LEADER_APPEND_ONLY,
        }
    }
}
