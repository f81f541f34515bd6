//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "a-leak-is-lived-with",
    "a-bad-configuration-is-not",
    "the-first-start-goes-on",
    "one-for-one-is-too-few",
    "rest-for-one-keeps-the-chain",
    "one-for-all-keeps-the-ring",
    "silence-old-orders-and-other-people",
    "printed-restarts-for-ever",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "what-a-restart-cures": "What a restart cures", 6 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "more-than-three": "More than three", 3 minutes;
    "ready-and-no-use": "Ready, and no use", 4 minutes;
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "more-than-three" from "523e26e";
    "what-a-restart-cures" from "523e26e";
    "what-a-restart-cures" from "f98ab79d";
};
