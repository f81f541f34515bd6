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
pub static SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "leader-crash",
    "time-to-a-new-leader",
    "leader-in-the-minority",
    "split-vote",
    "figure-8",
    "figure-8-lost",
    "transfer",
    "snapshot",
    "membership",
    "joint-consensus",
    "two-majorities",
    "removed-server",
    "figure-8-e",
    "figure-7",
    "pipelining",
    "repair",
    "conflict-hint",
    "paused-leader",
    "deaf-leader",
    "disruptive-server",
    "pre-vote",
    "check-quorum",
    "old-value",
    "stale-read",
    "read-index",
    "leases",
    "lease-and-clocks",
    "flapping-leader",
    "slow-disk",
    "lost-answer",
    "forgetful-client",
    "lost-disk",
    "job-one-primary",
    "job-paused-holder",
    "job-fencing-token",
    "job-tasks-failover",
    "job-work-twice",
    "job-stale-reader",
    "job-monotonic-reader",
];
