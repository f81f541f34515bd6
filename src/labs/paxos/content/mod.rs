//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "one-after-the-other",
    "chosen-and-nobody-knows",
    "accepted-is-not-chosen",
    "the-duel",
    "a-lost-disk",
    "flexible-quorums",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "you-are-the-network": "You are the network", 10 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "a-majority-is-not-enough": "A majority is not enough", 8 minutes;
    "two-are-enough": "Two are enough", 3 minutes;
};

pub const EARLIER: &[(&str, &str)] =
    faultline_kit::earlier! { "you-are-the-network" from "2a7ccc9b"; };
