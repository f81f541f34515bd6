//! Lists the prepared runs and the exercises in this folder.

pub mod pair;

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "lowest-notices",
    "flapping-top-node",
    "two-bosses",
    "one-boss-by-quorum",
    "next-in-line-notices",
    "one-way-cut",
    "lost-coordinator",
    "paused-leader",
    "answers-come-too-late",
    "promoted-by-hand",
    "old-news",
    "job-two-primaries",
    "job-paused-holder",
    "job-fencing-token",
    "job-work-twice",
    "job-idempotent-work",
    "job-stale-reader",
    "job-monotonic-reader",
    "printed-stuck",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "the-highest-node-leads": "The highest node leads", 5 minutes;
    "find-the-bug-in-bully": "Find the bug in Bully", 10 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "half-a-link": "Half a link", 3 minutes;
    "two-bosses": "Two leaders", 3 minutes;
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "find-the-bug-in-bully" from "523e26e";
    "find-the-bug-in-bully" from "f98ab79d";
    "two-bosses" from "523e26e";
    "find-the-bug-in-bully" from "5994bf03";
    "the-highest-node-leads" from "5b1c6d75";
};
