//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "almost-everyone-moves",
    "the-neighbour-inherits-everything",
    "many-small-heirs",
    "a-server-is-added",
    "a-hot-key",
    "failover-spreads-the-poison",
    "shuffle-sharding",
    "a-cold-restart",
    "the-router-crashes",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "who-else-goes-down": "Who else goes down?", 7 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "the-smallest-blast": "The smallest blast", 4 minutes;
    "two-crashes": "Two crashes", 6 minutes;
};
