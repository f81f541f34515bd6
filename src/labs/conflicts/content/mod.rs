//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "ben-must-wait",
    "the-tea-vanishes",
    "the-eggs-come-back",
    "both-changes-survive",
    "the-last-write-loses",
    "the-last-ticket",
    "the-addition-wins",
    "an-unknown-outcome",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "one-cart-two-replicas": "One cart, two replicas", 8 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "no-order-explains-it": "No order explains it", 5 minutes;
    "eggs-that-stay": "Eggs that stay", 4 minutes;
};

pub const EARLIER: &[(&str, &str)] =
    faultline_kit::earlier! { "one-cart-two-replicas" from "2a7ccc9b"; };
