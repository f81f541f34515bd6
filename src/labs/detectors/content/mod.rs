//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "the-curve",
    "a-network-without-surprises",
    "the-rhythm-changes",
    "one-way-is-cut",
    "accuracy-is-given-up",
    "dies-before-it-speaks",
    "old-news",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "seven-opinions": "Seven opinions", 5 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "ask-somebody-else": "Ask somebody else", 3 minutes;
    "regards-from-the-dead": "Regards from the dead", 4 minutes;
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "seven-opinions" from "523e26e";
    "seven-opinions" from "f98ab79d";
    "seven-opinions" from "5994bf03";
    "seven-opinions" from "5b1c6d75";
    "seven-opinions" from "f50af13d7";
    "ask-somebody-else" from "df819db2c";
};
