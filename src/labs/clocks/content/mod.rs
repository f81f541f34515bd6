//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "the-answer-overtakes-the-question",
    "an-answer-from-the-past",
    "sorted-but-incomplete",
    "waiting-for-the-question",
    "neither-came-first",
    "the-author-is-gone",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "who-said-it-first": "Who said it first?", 7 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "right-and-the-same": "Right and the same", 3 minutes;
    "received-but-unread": "Received, but unread", 5 minutes;
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "who-said-it-first" from "5b1c6d75";
};
