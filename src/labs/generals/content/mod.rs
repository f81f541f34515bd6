//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "one-liar-among-three",
    "one-liar-among-four",
    "the-commander-lies",
    "two-liars-among-four",
    "two-liars-among-seven",
    "with-signatures",
    "silence-is-a-lie-too",
    "the-other-side",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "who-is-lying": "Who is lying?", 7 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "a-single-word": "A single word", 3 minutes;
    "one-liar-is-not-enough": "One liar is not enough", 4 minutes;
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "one-liar-is-not-enough" from "523e26e";
    "a-single-word" from "523e26e";
    "who-is-lying" from "523e26e";
    "who-is-lying" from "f98ab79d";
};
