//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "the-printed-bully",
    "the-mended-bully",
    "a-lost-coordinator",
    "two-leaders-in-one-term",
    "cut-in-two",
    "a-majority-decides",
    "the-printed-breaker",
    "the-mended-breaker",
    "the-printed-retry",
    "the-mended-retry",
    "the-printed-monitor",
    "the-mended-monitor",
    "a-mistake-in-the-text",
    "a-leader-without-votes",
    "a-breaker-that-hides",
    "gossip-sent-once",
    "gossip-until-acknowledged",
    "a-blocked-participant",
    "a-participant-decides-alone",
    "a-stale-read",
    "an-invariant-of-your-own",
    "a-promise-saved-too-late",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "right-on-paper": "Right on paper", 6 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "two-winners": "Two winners", 3 minutes;
    "one-crash-too-many": "One crash too many", 3 minutes;
    "survive-a-lost-coordinator": "Make Bully survive a lost COORDINATOR", 10 minutes, with "bully";
    "retry-without-harm": "Retry without charging twice", 10 minutes, with "request";
    "one-recovery-per-crash": "Start one recovery per crash", 10 minutes, with "heartbeat";
    "open-at-eighty-percent": "Make the breaker open at 80 % failures", 15 minutes, with "breaker";
    "one-leader-per-term": "Give Raft one leader per term", 20 minutes, with "raft";
    "reliable-broadcast": "Broadcast through a partition", 25 minutes, with "swim";
    "two-phase-commit": "Commit through a coordinator crash", 40 minutes, with "saga";
    "linearizable-store": "Build a linearizable store", 60 minutes, with "replication";
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "right-on-paper" from "523e26e";
    "survive-a-lost-coordinator" from "523e26e";
    "retry-without-harm" from "523e26e";
    "one-recovery-per-crash" from "523e26e";
    "open-at-eighty-percent" from "523e26e";
    "one-leader-per-term" from "523e26e";
    "two-winners" from "523e26e";
    "one-crash-too-many" from "523e26e";
    "one-crash-too-many" from "f98ab79d";
    "survive-a-lost-coordinator" from "f98ab79d";
    "retry-without-harm" from "f98ab79d";
    "one-recovery-per-crash" from "f98ab79d";
    "open-at-eighty-percent" from "f98ab79d";
    "one-leader-per-term" from "f98ab79d";
    "reliable-broadcast" from "f98ab79d";
    "two-phase-commit" from "f98ab79d";
    "linearizable-store" from "f98ab79d";
    "right-on-paper" from "f98ab79d";
    "linearizable-store" from "2a7ccc9b";
    "one-leader-per-term" from "2a7ccc9b";
    "one-recovery-per-crash" from "2a7ccc9b";
    "open-at-eighty-percent" from "2a7ccc9b";
    "reliable-broadcast" from "2a7ccc9b";
    "retry-without-harm" from "2a7ccc9b";
    "survive-a-lost-coordinator" from "2a7ccc9b";
    "two-phase-commit" from "2a7ccc9b";
    "one-leader-per-term" from "5994bf03";
    "reliable-broadcast" from "5994bf03";
    "retry-without-harm" from "5994bf03";
    "linearizable-store" from "5b1c6d75";
    "one-leader-per-term" from "5b1c6d75";
    "one-recovery-per-crash" from "5b1c6d75";
    "open-at-eighty-percent" from "5b1c6d75";
    "retry-without-harm" from "5b1c6d75";
    "survive-a-lost-coordinator" from "5b1c6d75";
};
