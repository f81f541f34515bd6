//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "herd",
    "herd-dissolved",
    "sixty-four-calls",
    "metastable",
    "budget-in-an-outage",
    "metastable-and-the-way-out",
    "metastable-and-a-switch",
    "metastable-not-at-all",
    "hedged",
    "lost-answers",
    "without-keys",
    "one-row",
    "nobody-waits",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "a-pause-without-end": "A pause without end", 7 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "time-for-a-second-try": "Time for a second try", 3 minutes;
    "some-failures-and-an-outage": "Some failures, and an outage", 5 minutes;
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "a-pause-without-end" from "523e26e";
    "time-for-a-second-try" from "f98ab79d";
    "a-pause-without-end" from "5994bf03";
    "a-pause-without-end" from "5b1c6d75";
    "some-failures-and-an-outage" from "df819db2c";
};
