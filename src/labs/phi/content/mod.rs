//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "now-moves-into-the-tail",
    "one-silence-two-thresholds",
    "jitter-triples",
    "a-pause-is-survived",
    "told-apart-afterwards",
    "dies-before-it-speaks",
    "cassandra-is-more-patient",
    "printed-sees-nothing",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "a-number-for-suspicion": "A number for suspicion", 6 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "pause-or-crash": "A pause is no crash", 4 minutes;
    "taught-wrong": "Taught the wrong thing", 4 minutes;
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "a-number-for-suspicion" from "523e26e";
    "a-number-for-suspicion" from "f98ab79d";
    "a-number-for-suspicion" from "5b1c6d75";
    "taught-wrong" from "df819db2c";
    "pause-or-crash" from "df819db2c";
};
