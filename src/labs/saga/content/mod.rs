//! Lists the prepared runs and the exercises in this folder.

pub mod pair;

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "everybody-sees-the-middle",
    "one-step-back-after-the-other",
    "the-undo-fails",
    "a-crash-in-the-middle",
    "spent-before-it-was-his",
    "nobody-leads",
    "printed-gives-up",
    "printed-makes-money",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "the-money-in-the-middle": "The money in the middle", 6 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "lost-answer": "The sum is wrong", 4 minutes;
    "spent-already": "Spent already", 4 minutes;
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "the-money-in-the-middle" from "523e26e";
};
