//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "back-to-the-last",
    "with-a-log",
    "a-torn-file",
    "too-often",
    "too-rarely",
    "how-often",
    "a-bank-is-saved",
    "a-bank-goes-back",
    "a-bank-refuses",
    "printed-cannot-load",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "how-often-to-save": "How often to save", 6 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "half-a-file": "Half a file", 3 minutes;
    "the-best-interval": "The best interval", 5 minutes;
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "half-a-file" from "523e26e";
    "how-often-to-save" from "523e26e";
    "how-often-to-save" from "f98ab79d";
    "how-often-to-save" from "5b1c6d75";
};
