//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "one-flip",
    "two-flips",
    "three-flips",
    "without-scrubbing",
    "with-scrubbing",
    "a-lost-write",
    "an-intruder",
    "an-intruder-without-the-key",
    "printed-lost-write",
    "refusals",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "the-code-that-lies": "The code that lies", 6 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "every-bit-is-right": "Every bit is right", 4 minutes;
    "three-flips": "A lie with a certificate", 4 minutes;
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "the-code-that-lies" from "523e26e";
    "the-code-that-lies" from "f98ab79d";
};
