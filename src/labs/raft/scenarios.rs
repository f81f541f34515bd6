//! The lab's scenarios and studies.

use faultline_kit::{Scenario, Study};

/// Measures the time without a leader after a crash, for different ranges of the election timeout.
pub static STUDIES: &[Study] = &[Study {
    title: "Figure 16: time without a leader after a crash",
    scenario: "time-to-a-new-leader",
    seeds: 200,
    versus: "election_ms_min=12 election_ms_max=24 heartbeat_ms=5; election_ms_max=155",
    across: "",
    measure: "last act to leader",
    against: None,
}];

/// All scenarios, in teaching order.
pub static SCENARIOS: &[Scenario] = &[
    Scenario {
        id: "leader-crash",
        title: "The leader crashes",
        shows: "The followers stop hearing heartbeats and elect a new leader. The old one comes back as a follower.",
        script: include_str!("scenarios/leader-crash.txt"),
    },
    Scenario {
        id: "time-to-a-new-leader",
        title: "Time to a new leader",
        shows: "The run ends as soon as there is a new leader. Run many seeds: Figure 16 of the paper shows how the time depends on the range of the election timeouts.",
        script: include_str!("scenarios/time-to-a-new-leader.txt"),
    },
    Scenario {
        id: "leader-in-the-minority",
        title: "The leader in the minority",
        shows: "A partition leaves the old leader with one follower. It still believes that it leads, but cannot commit. When the partition heals, its uncommitted write is deleted.",
        script: include_str!("scenarios/leader-in-the-minority.txt"),
    },
    Scenario {
        id: "split-vote",
        title: "A split vote",
        shows: "Two candidates start at the same moment, and each gets two of four votes. Nobody wins, and new random timeouts decide.",
        script: include_str!("scenarios/split-vote.txt"),
    },
    Scenario {
        id: "figure-8",
        title: "On a majority, but not committed",
        shows: "Figure 8 of the paper: why a leader must not commit entries of earlier terms by counting copies.",
        script: include_str!("scenarios/figure-8.txt"),
    },
    Scenario {
        id: "figure-8-lost",
        title: "Committed, and still lost",
        shows: "Figure 8 with a deliberate bug: a write is on a majority and committed, and is overwritten all the same.",
        script: include_str!("scenarios/figure-8-lost.txt"),
    },
    Scenario {
        id: "transfer",
        title: "Leadership transfer",
        shows: "A leader hands over before maintenance. Its successor is elected within a round trip instead of an election timeout.",
        script: include_str!("scenarios/transfer.txt"),
    },
    Scenario {
        id: "snapshot",
        title: "A snapshot in chunks",
        shows: "Servers discard the entries that are in their snapshots. A server that was down for a long time gets the snapshot in chunks, although one is lost and one arrives twice.",
        script: include_str!("scenarios/snapshot.txt"),
    },
    Scenario {
        id: "membership",
        title: "Adding and removing servers",
        shows: "One at a time: new servers catch up before they vote, a server that is down is not added, and finally the leader removes itself.",
        script: include_str!("scenarios/membership.txt"),
    },
    Scenario {
        id: "joint-consensus",
        title: "Replacing the whole cluster",
        shows: "All servers are replaced at once. For a while, every decision needs a majority of the old cluster and one of the new.",
        script: include_str!("scenarios/joint-consensus.txt"),
    },
    Scenario {
        id: "two-majorities",
        title: "Two majorities",
        shows: "Figure 10 of the paper: without a joint configuration, two of the old three servers and three of the new five decide separately.",
        script: include_str!("scenarios/two-majorities.txt"),
    },
    Scenario {
        id: "removed-server",
        title: "Removed, but never told",
        shows: "A removed server asks for votes again and again. In this variant the others listen, and lose one leader after another.",
        script: include_str!("scenarios/removed-server.txt"),
    },
    Scenario {
        id: "figure-8-e",
        title: "Safe with an entry of its own term",
        shows: "The other ending of Figure 8: once an entry of the leader's own term is on a majority, all entries before it are safe, even if the leader crashes at once.",
        script: include_str!("scenarios/figure-8-e.txt"),
    },
    Scenario {
        id: "figure-7",
        title: "Seven logs",
        shows: "Figure 7 of the paper: logs with missing entries, extra entries, or both. Four servers vote for the leader of term 8 and two refuse. Then the leader repairs every log.",
        script: include_str!("scenarios/figure-7.txt"),
    },
    Scenario {
        id: "pipelining",
        title: "Pipelining",
        shows: "Over long distances, with one entry per message, a leader that waits for each answer needs seconds. With pipelining the entries follow each other, and a lost one is noticed and sent again.",
        script: include_str!("scenarios/pipelining.txt"),
    },
    Scenario {
        id: "repair",
        title: "A log is repaired",
        shows: "A server returns with entries that no other server has. The leader finds the last entry that both logs share, and replaces the rest.",
        script: include_str!("scenarios/repair.txt"),
    },
    Scenario {
        id: "conflict-hint",
        title: "Skipping whole terms",
        shows: "Over long distances, a leader that goes back one entry at a time takes a long time to repair a log. With a hint it needs one message per term.",
        script: include_str!("scenarios/conflict-hint.txt"),
    },
    Scenario {
        id: "paused-leader",
        title: "The leader wakes up",
        shows: "After a long pause the old leader continues as if nothing had happened. For a moment there are two leaders.",
        script: include_str!("scenarios/paused-leader.txt"),
    },
    Scenario {
        id: "deaf-leader",
        title: "A leader that cannot receive",
        shows: "After a one-way cut, the leader's heartbeats still keep the others from electing a new one. But their answers are lost, so nothing is committed. Raft as in Figure 2 does not recover from this by itself.",
        script: include_str!("scenarios/deaf-leader.txt"),
    },
    Scenario {
        id: "disruptive-server",
        title: "One server disturbs the cluster",
        shows: "A server that does not hear the leader asks for votes in ever higher terms, and deposes one healthy leader after another.",
        script: include_str!("scenarios/disruptive-server.txt"),
    },
    Scenario {
        id: "pre-vote",
        title: "The same server with PreVote",
        shows: "With PreVote, a server asks whether it could win before it starts a new term. Servers that hear the leader say no, and nobody is disturbed.",
        script: include_str!("scenarios/pre-vote.txt"),
    },
    Scenario {
        id: "check-quorum",
        title: "The same leader with CheckQuorum",
        shows: "With CheckQuorum, a leader that no majority answers steps down, and servers that hear a leader ignore candidates.",
        script: include_str!("scenarios/check-quorum.txt"),
    },
    Scenario {
        id: "old-value",
        title: "A stale read from an old leader",
        shows: "A leader that was replaced returns a value that was overwritten long ago.",
        script: include_str!("scenarios/old-value.txt"),
    },
    Scenario {
        id: "stale-read",
        title: "A stale read is prevented",
        shows: "With ReadIndex, a leader checks with a majority that it still leads before it answers. A leader that is cut off gives no answer instead of an old value.",
        script: include_str!("scenarios/stale-read.txt"),
    },
    Scenario {
        id: "read-index",
        title: "A read despite a slow disk",
        shows: "With ReadIndex a read is answered at once, because nothing is saved for it. A write waits for the disk.",
        script: include_str!("scenarios/read-index.txt"),
    },
    Scenario {
        id: "leases",
        title: "A lease expires",
        shows: "A leader with a lease answers reads at once. When it is cut off, its lease expires before another leader can be elected, and it stops answering.",
        script: include_str!("scenarios/leases.txt"),
    },
    Scenario {
        id: "lease-and-clocks",
        title: "A lease and a slow clock",
        shows: "With leases, reads need no messages but depend on clocks. If one clock is slower than tolerated, an old leader returns an old value.",
        script: include_str!("scenarios/lease-and-clocks.txt"),
    },
    Scenario {
        id: "flapping-leader",
        title: "A leader that keeps crashing",
        shows: "The same server is elected and crashes three times. Every election costs time, but the client's request takes effect only once.",
        script: include_str!("scenarios/flapping-leader.txt"),
    },
    Scenario {
        id: "slow-disk",
        title: "A leader with a slow disk",
        shows: "The leader is up and answers, but too late. The others cannot tell it from a crashed one and replace it.",
        script: include_str!("scenarios/slow-disk.txt"),
    },
    Scenario {
        id: "lost-answer",
        title: "A lost answer",
        shows: "A write took effect, but the client does not know. It repeats the request, and its session prevents a second write.",
        script: include_str!("scenarios/lost-answer.txt"),
    },
    Scenario {
        id: "forgetful-client",
        title: "A client loses its disk",
        shows: "The client starts again with request 1, in a new session. So the servers do not mistake it for the old request 1.",
        script: include_str!("scenarios/forgetful-client.txt"),
    },
    Scenario {
        id: "lost-disk",
        title: "A lost disk and a double vote",
        shows: "A server loses its disk and votes again in the same term, so the term gets two leaders. Raft relies on disks.",
        script: include_str!("scenarios/lost-disk.txt"),
    },
    Scenario {
        id: "job-one-primary",
        title: "Job: one database primary",
        shows: "Two servers believe they are leader, as in Bully. But the one without a majority accepts no writes, so none is lost.",
        script: include_str!("scenarios/job-one-primary.txt"),
    },
    Scenario {
        id: "job-paused-holder",
        title: "Job: a paused lock holder",
        shows: "A log does not help here: w1 checks its lease, and is paused before its write leaves. The write arrives after the lease has expired.",
        script: include_str!("scenarios/job-paused-holder.txt"),
    },
    Scenario {
        id: "job-fencing-token",
        title: "Job: a fencing token from the log",
        shows: "The token is the log index of the lock's grant, so it grows even when the leader changes. The storage rejects the late write.",
        script: include_str!("scenarios/job-fencing-token.txt"),
    },
    Scenario {
        id: "job-tasks-failover",
        title: "Job: tasks survive a leader crash",
        shows: "The next leader knows which tasks were assigned, so no task number is used twice. With idempotent work, each task takes effect once.",
        script: include_str!("scenarios/job-tasks-failover.txt"),
    },
    Scenario {
        id: "job-work-twice",
        title: "Job: work done twice",
        shows: "A log does not help here either: a slow worker looks like a dead one. Its task is given to another worker, and both do it.",
        script: include_str!("scenarios/job-work-twice.txt"),
    },
    Scenario {
        id: "job-stale-reader",
        title: "Job: a reader goes back in time",
        shows: "Followers answer from what they have applied. A reader that asks a partitioned follower gets an older version than before.",
        script: include_str!("scenarios/job-stale-reader.txt"),
    },
    Scenario {
        id: "job-monotonic-reader",
        title: "Job: monotonic reads",
        shows: "The reader rejects a version older than the newest it has seen, and asks another server.",
        script: include_str!("scenarios/job-monotonic-reader.txt"),
    },
];
