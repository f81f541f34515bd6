//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "printed-one-database-for-all",
    "printed-the-next-one-tips",
    "the-floor-keeps-half",
    "shallow-checks-do-not-see-it",
    "liveness-asks-too-much",
    "the-zombie-answers",
    "a-slow-start",
    "one-lost-check-is-no-news",
    "requests-are-checks-too",
    "they-check-each-other",
    "one-check-becomes-many",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "the-check-that-kills": "The check that kills", 6 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "half-a-page": "Better than nothing", 4 minutes;
    "polite-zombie": "The polite zombie", 4 minutes;
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "the-check-that-kills" from "523e26e";
    "the-check-that-kills" from "f98ab79d";
};
