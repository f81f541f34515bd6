//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "the-dual-write",
    "publish-first",
    "acknowledged-too-early",
    "slow-not-dead",
    "poison",
    "dead-letters",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "lose-it-or-repeat-it": "Lose it or repeat it", 8 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "twice-without-a-crash": "Twice, without a crash", 3 minutes;
    "how-many-chances": "How many chances?", 4 minutes;
};

pub const EARLIER: &[(&str, &str)] =
    faultline_kit::earlier! { "lose-it-or-repeat-it" from "2a7ccc9b"; };
