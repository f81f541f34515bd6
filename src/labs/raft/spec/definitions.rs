//! Names and descriptions of the lab's invariants.

use faultline_kit::Definition;
use faultline_kit::jobs;

use crate::spec;

/// Properties that always hold in the corrected variant, unless a disk is lost.
pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: spec::ONE_LEADER_PER_TERM,
        means: "At most one leader is elected in a term, over the whole history (Election Safety).",
    },
    Definition {
        name: spec::LEADER_APPEND_ONLY,
        means: "A leader never changes or deletes entries of its own log; it only appends (Leader Append-Only).",
    },
    Definition {
        name: spec::LOG_MATCHING,
        means: "If two logs have an entry with the same index and term, they are identical up to that entry (Log Matching).",
    },
    Definition {
        name: spec::LEADER_COMPLETENESS,
        means: "An entry that was committed in one term is in the log of every leader of a later term (Leader Completeness).",
    },
    Definition {
        name: spec::STATE_MACHINE_SAFETY,
        means: "No two servers apply different entries at the same index (State Machine Safety).",
    },
    Definition {
        name: spec::MONOTONIC_TERM_AND_COMMIT,
        means: "A server's term never decreases, nor does its commit index while it is up.",
    },
    Definition {
        name: spec::APPLIED_IS_IMMUTABLE,
        means: "An entry that a server has applied is never changed or removed from its log.",
    },
    Definition {
        name: spec::COMMITTED_ON_MAJORITY,
        means: "A committed entry is on the disks of a majority of all servers.",
    },
    Definition {
        name: spec::COMMITS_OWN_TERM,
        means: "A leader commits an entry by counting copies only if the entry is from its own term (Raft §5.4.2).",
    },
    Definition {
        name: spec::MAJORITIES_OVERLAP,
        means: "When a leader changes the cluster, a majority before and a majority after the change share a server (membership).",
    },
    Definition {
        name: spec::ROLE_CHANGES,
        means: "Roles change only as in Figure 4: a candidate steps down only for a leader or a higher term, a leader only for a higher term.",
    },
    Definition {
        name: spec::SNAPSHOT_IS_PREFIX,
        means: "A snapshot is the state after the committed entries that it replaces, including sessions and cluster (snapshots=on).",
    },
    Definition {
        name: spec::ONE_LEASE,
        means: "No two servers hold a lease at the same time, as long as clocks drift no more than allowed (reads=lease).",
    },
    Definition {
        name: spec::LEASE_READS_FRESH,
        means: "A read that is answered under a lease sees everything that was committed on any server (reads=lease).",
    },
    Definition {
        name: spec::EXACTLY_ONCE,
        means: "A client's request takes effect exactly once, however often it was sent.",
    },
    Definition {
        name: spec::LINEARIZABLE,
        means: "Every answer is as if the requests were executed one at a time, each at some instant between its call and its answer.",
    },
    jobs::FENCED,
];
