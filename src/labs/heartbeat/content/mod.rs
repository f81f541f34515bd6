//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "five-seconds-times-three",
    "kill-cut-pause",
    "the-zombie-is-fenced",
    "slow-or-wrong",
    "old-news-and-strangers",
    "printed-cries-every-tick",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "slow-or-wrong": "Slow or wrong", 7 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "a-second-opinion": "A second opinion", 4 minutes;
    "neither-slow-nor-wrong": "Neither slow nor wrong", 5 minutes;
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "a-second-opinion" from "f98ab79d";
    "slow-or-wrong" from "523e26e";
    "slow-or-wrong" from "f98ab79d";
    "slow-or-wrong" from "5b1c6d75";
    "neither-slow-nor-wrong" from "df819db2c";
    "a-second-opinion" from "df819db2c";
};
