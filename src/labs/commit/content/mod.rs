//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "all-or-nothing",
    "blocked",
    "ask-the-other-bank",
    "a-guess",
    "three-phases-one-crash",
    "three-phases-one-partition",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "the-price-of-yes": "The price of yes", 7 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "money-from-nothing": "Money from nothing", 4 minutes;
    "frozen-without-a-crash": "Frozen without a crash", 3 minutes;
};
