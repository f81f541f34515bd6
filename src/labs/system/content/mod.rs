//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

/// The examples: nine weak designs, and then each cure where it helps and where it hurts or fails.
pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "retry-storm",
    "cold-cache",
    "cascade",
    "three-layers",
    "fan-out",
    "backlog",
    "deep-check",
    "breaker-order",
    "optional",
    "deadline-helps",
    "deadline-hurts",
    "hedge-helps",
    "hedge-hurts",
    "other-replica-helps",
    "other-replica-fails",
    "delay-helps",
    "delay-hurts",
    "merged-misses-help",
    "merged-misses-hurt",
    "slow-start-helps",
    "slow-start-hurts",
    "autoscaling-helps",
    "autoscaling-fails",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "the-fault-is-gone": "The fault is gone, the failure stays", 8 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "optional-but-fatal": "Optional, but fatal", 4 minutes;
    "calm-the-storm": "Calm the retry storm", 5 minutes;
    "warm-the-cache": "Let the cache refill", 5 minutes;
    "all-servers-out": "All servers out", 5 minutes;
    "twenty-seven-calls": "Twenty-seven calls", 6 minutes;
    "stop-the-cascade": "Stop the cascade", 7 minutes;
};

pub const OUTAGES: faultline_kit::catalogue::Outages = faultline_kit::outages! {
    in "system";
    1: "A question-and-answer site, 2016", "Every page returns an error", 6 minutes, "000000003999999999999999";
    2: "A webmail service, 2009", "Webmail stops loading at lunchtime", 7 minutes, "000000002596579698969895";
    3: "A content delivery network, 2025", "Errors come and go, then stay", 8 minutes, "000000080060099999999999";
    4: "Cloud storage, 2011", "The storage API fails in all zones", 8 minutes, "000000001999999999999999";
    6: "A cloud database, 2015", "Half of all database requests fail", 9 minutes, "000000000145445445655556";
    7: "A code hosting site, 2018", "The site is slow after a network blip", 9 minutes, "000000007344443443443344";
    8: "A social network, 2010", "The site stays down after a fix", 10 minutes, "000000008999999999999999";
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "outage-1" from "f98ab79d";
    "outage-2" from "f98ab79d";
    "outage-3" from "f98ab79d";
    "outage-4" from "f98ab79d";
    "outage-6" from "f98ab79d";
    "outage-7" from "f98ab79d";
    "outage-8" from "f98ab79d";
    "the-fault-is-gone" from "f98ab79d";
    "the-fault-is-gone" from "5b1c6d75";
    "twenty-seven-calls" from "f98ab79d";
};
