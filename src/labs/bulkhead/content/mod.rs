//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "shared",
    "three-pools",
    "semaphores",
    "a-timeout-is-half-a-wall",
    "a-timeout-frees-no-thread",
    "too-small",
    "the-link-to-a",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "one-slow-neighbour": "One slow neighbour", 6 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "one-pool": "One pool for all", 4 minutes;
    "without-bulkheads": "The price of no bulkheads", 4 minutes;
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "one-slow-neighbour" from "523e26e";
};
