//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "the-request-is-lost",
    "the-reply-is-lost",
    "charged-twice",
    "a-crash-before-the-reply",
    "the-client-crashes",
    "late-messages",
    "half-of-all-messages",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "no-answer": "No answer", 5 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "nothing-lost": "Charged twice, and nothing lost", 3 minutes;
    "one-payment-two-charges": "One payment, two charges", 4 minutes;
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "no-answer" from "523e26e";
};
