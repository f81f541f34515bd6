//! Tests of Raft against its paper and dissertation, and against a protocol-aware adversary.

pub mod adversary;
mod as_printed;
mod captions;
mod cluster;
mod extensions;
mod figure2;
mod figures;
mod manual;
mod paper;
mod ring;
mod wipes;

faultline_testkit::lab_tests!(
    crate::LAB,
    expected_violations: &[
        // In this scenario, one clock drifts more than the leases tolerate.
        ("lease-and-clocks", &["one-lease", "lease-reads-fresh", "linearizable"]),
        ("wiped-follower", &["never-back"]),
        ("lost-disk", &["never-back", "one-leader-a-term"]),
    ],
    vary: adversary::vary_sizes,
    is_enumerated: adversary::is_raft_protocol_param,
);

/// The start of a script with three servers, no clients, and n1 as the leader of term 1.
const THREE_SERVERS: &str =
    "lab raft seed=1 nodes=3 clients=0\n1ms fire n1 election\n150ms expect leader n1\n+0ms ";

/// Like [`THREE_SERVERS`], with five servers.
const FIVE_SERVERS: &str =
    "lab raft seed=1 nodes=5 clients=0\n1ms fire n1 election\n150ms expect leader n1\n+0ms ";
