//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "a-quiet-night",
    "the-day-of-the-sale",
    "restart-and-again",
    "a-second-server",
    "it-stays-in-one-place",
    "sold-twice",
    "twelve-faults",
    "harmless-until-the-restart",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "a-quiet-night-and-a-sale": "A quiet night, and a sale", 5 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "night-watch": "The night watch", 4 minutes;
    "silence-spreads": "Silence spreads", 4 minutes;
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "silence-spreads" from "523e26e";
    "night-watch" from "523e26e";
    "a-quiet-night-and-a-sale" from "523e26e";
    "a-quiet-night-and-a-sale" from "5994bf03";
    "a-quiet-night-and-a-sale" from "5b1c6d75";
};
