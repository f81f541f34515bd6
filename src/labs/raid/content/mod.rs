//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "any-two-may-go",
    "two-copies-may-not",
    "the-rebuild-window",
    "the-rebuild-in-time",
    "a-rack-burns",
    "a-bad-sector",
    "a-silent-flip",
    "a-slow-disk",
    "a-late-write",
    "the-journal-closes-the-hole",
    "beyond-repair",
    "refusals",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "any-two-of-four": "Any two of four", 6 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "the-wrong-two": "The wrong two", 3 minutes;
    "one-disk-and-one-sector": "One disk and one sector", 4 minutes;
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "one-disk-and-one-sector" from "523e26e";
    "the-wrong-two" from "523e26e";
    "any-two-of-four" from "523e26e";
    "any-two-of-four" from "f98ab79d";
    "any-two-of-four" from "5b1c6d75";
};
