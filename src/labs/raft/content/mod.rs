//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios! {
    "Start here": "leader-crash", "leader-in-the-minority", "split-vote", "figure-8";
    "More figures of the paper": "figure-8-lost", "figure-8-e", "figure-7", "two-majorities", "joint-consensus",
        "time-to-a-new-leader";
    "Elections": "paused-leader", "deaf-leader", "disruptive-server", "pre-vote", "check-quorum", "flapping-leader",
        "transfer";
    "Logs and disks": "pipelining", "repair", "conflict-hint", "snapshot", "slow-disk", "wiped-follower", "lost-disk";
    "Membership": "membership", "removed-server";
    "Clients and reads": "old-value", "stale-read", "read-index", "leases", "lease-and-clocks", "lost-answer",
        "forgetful-client";
    "The leader's job": "job-one-primary", "job-paused-holder", "job-fencing-token", "job-tasks-failover",
        "job-work-twice", "job-stale-reader", "job-monotonic-reader";
};

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "leader-in-the-minority": "The leader in the minority", 8 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "nobody-leads": "Nobody leads, and nobody is dead", 3 minutes;
    "nobody-voted-for-it": "Nobody voted for it", 4 minutes;
};

pub const OUTAGES: faultline_kit::catalogue::Outages = faultline_kit::outages! {
    in "raft";
    5: "A gaming platform, 2021", "Everything times out, nothing is down", 8 minutes, "000000006999999999999999";
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "leader-in-the-minority" from "523e26e";
    "outage-5" from "f98ab79d";
    "leader-in-the-minority" from "f98ab79d";
    "leader-in-the-minority" from "5994bf03";
    "leader-in-the-minority" from "5b1c6d75";
    "nobody-leads" from "f50af13d7";
    "leader-in-the-minority" from "f50af13d7";
    "leader-in-the-minority" from "df819db2c";
};
