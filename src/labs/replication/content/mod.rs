//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "three-and-two",
    "three-and-three",
    "whoever-reads-repairs",
    "two-writers",
    "the-lag-is-lost",
    "one-more-has-it",
    "all-must-have-it",
    "two-primaries",
    "an-empty-primary",
    "my-own-words",
    "refusals",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "who-has-the-newest": "Who has the newest?", 8 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "the-one-right-number": "The one right number", 4 minutes;
    "semi-safe": "Semi-safe", 5 minutes;
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "the-one-right-number" from "523e26e";
    "semi-safe" from "523e26e";
    "who-has-the-newest" from "523e26e";
};
