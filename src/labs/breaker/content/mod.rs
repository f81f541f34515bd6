//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "outage-with-a-breaker",
    "outage-without-one",
    "noise-is-not-an-outage",
    "slow-is-an-outage",
    "four-of-five-in-a-row",
    "cut-off",
    "three-in-a-row",
    "retries-outermost",
    "breaker-outermost",
    "retries-hammer-an-open-breaker",
    "more-than-it-can-take",
    "as-printed-never-opens",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "hang-up-early": "Hang up early", 7 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "nothing-fails": "Nothing fails, and nobody is served", 3 minutes;
    "four-of-five": "Four of five", 4 minutes;
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "four-of-five" from "5994bf03";
    "hang-up-early" from "523e26e";
    "hang-up-early" from "f98ab79d";
    "hang-up-early" from "5994bf03";
    "hang-up-early" from "5b1c6d75";
    "four-of-five" from "df819db2c";
};
