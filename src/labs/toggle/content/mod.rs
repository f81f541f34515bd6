//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "an-outage-that-costs-little",
    "one-bad-request",
    "off-is-off",
    "less-room",
    "less-room-wrong-order",
    "less-room-all-or-nothing",
    "charged-once",
    "as-printed-for-ever",
    "as-printed-charged-twice",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "off-for-ever": "Off for ever", 5 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "before-you-go-home": "Before you go home", 4 minutes;
    "what-goes-first": "What goes first?", 4 minutes;
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "off-for-ever" from "523e26e";
    "off-for-ever" from "f98ab79d";
    "before-you-go-home" from "df819db2c";
};
