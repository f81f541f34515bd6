//! The correct protocol, and mutations that each introduce one bug under one policy.
//!
//! | mutation | closest public report |
//! |---|---|
//! | `no-tie-break` | <https://github.com/CBaquero/delta-enabled-crdts/issues/7> |
//! | `expires-tombstones` | Cassandra's manual, on `gc_grace_seconds` |
//! | `reads-locally` | <https://github.com/etcd-io/etcd/issues/741> |

faultline_kit::variants! {
    corrected: "Replicas that have received the same changes hold the same value.",
    mutations: {
        NoTieBreak {
            what: "Under last write wins, a replica keeps its own value if the timestamps are equal.",
            witness: "../content/witnesses/same-instant.txt",
        }
        ExpiresTombstones {
            what: "The CRDT forgets a removal after 3 s.",
            witness: "../content/witnesses/long-split.txt",
        }
        ReusesId {
            what: "A replica that has lost its disk keeps its identity, so the CRDT counts from zero under the old name.",
            witness: "../content/witnesses/empty-disk.txt",
        }
        ReadsLocally {
            what: "Under the policy that refuses requests, replica 2 answers reads from its own copy.",
            witness: "../content/witnesses/stale-read.txt",
        }
        AddsCounts {
            what: "The CRDT adds the ticket counts in a merge, instead of taking their maximum.",
            witness: "../content/witnesses/one-sale.txt",
        }
    }
}
