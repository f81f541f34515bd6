//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "one-liar-is-outvoted",
    "two-liars-stop-everything",
    "two-liars-two-histories",
    "the-primary-crashes",
    "two-stories",
    "a-claim-without-proof",
    "the-next-one-lies",
    "lies-by-hand",
    "refusals",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "who-lies": "Who lies?", 8 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "a-new-primary": "A new primary, and nobody is dead", 3 minutes;
    "two-histories": "Two histories", 5 minutes;
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "two-histories" from "523e26e";
    "who-lies" from "523e26e";
    "who-lies" from "5b1c6d75";
};
