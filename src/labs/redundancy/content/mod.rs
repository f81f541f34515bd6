//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "one-dies-all-fall",
    "room-for-one-more",
    "better-dead-than-slow",
    "the-standby-takes-over",
    "two-primaries",
    "without-the-check",
    "the-sleeper-wakes",
    "a-third-voice",
    "late-messages",
    "printed-two-for-ever",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "a-spare-that-is-no-spare": "A spare that is no spare", 8 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "as-much-as-they-can-bear": "As much as they can bear", 3 minutes;
    "two-heads": "Two heads", 3 minutes;
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "as-much-as-they-can-bear" from "523e26e";
    "a-spare-that-is-no-spare" from "523e26e";
    "a-spare-that-is-no-spare" from "f98ab79d";
    "as-much-as-they-can-bear" from "df819db2c";
};
