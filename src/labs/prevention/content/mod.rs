//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "the-gate-stops-it",
    "one-percent-for-a-minute",
    "a-sound-version",
    "what-each-barrier-sees",
    "no-validation",
    "the-silent-version",
    "in-a-hurry",
    "off-in-a-second",
    "back-in-two-minutes",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "bad-build-or-bad-luck": "Bad build, or bad luck?", 7 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "quick-back": "Quick back", 3 minutes;
    "large-enough-and-long-enough": "Large enough, and long enough", 5 minutes;
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "quick-back" from "523e26e";
    "bad-build-or-bad-luck" from "523e26e";
    "bad-build-or-bad-luck" from "f98ab79d";
    "large-enough-and-long-enough" from "df819db2c";
};
