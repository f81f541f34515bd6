//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "fifty-nodes",
    "all-to-all",
    "others-have-other-ways",
    "a-suspect-refutes",
    "two-clusters-and-one-again",
    "it-died-twice",
    "a-lie-is-refuted",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "others-have-other-ways": "Others have other ways", 6 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "slow-accuser": "The slow accuser", 4 minutes;
    "time-to-object": "Time to object", 4 minutes;
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "others-have-other-ways" from "523e26e";
    "others-have-other-ways" from "f98ab79d";
    "others-have-other-ways" from "5b1c6d75";
    "time-to-object" from "df819db2c";
};
