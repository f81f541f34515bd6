//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "one-errs-two-know-better",
    "a-shared-mistake-wins",
    "three-answers",
    "a-thousand-requests",
    "all-mistakes-are-shared",
    "the-test-notices",
    "printed-try-and-catch",
    "too-strict",
    "nearly-the-same",
    "two-versions-are-down",
    "refusals",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "three-programs-one-mistake": "Three programs, one mistake", 8 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "outvoted": "Outvoted", 3 minutes;
    "the-right-test": "The right test", 4 minutes;
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "the-right-test" from "523e26e";
    "outvoted" from "523e26e";
    "three-programs-one-mistake" from "523e26e";
    "three-programs-one-mistake" from "5b1c6d75";
};
