//! Lists the prepared runs and the exercises in this folder.

use faultline_kit::Scenario;
use faultline_kit::catalogue::Exercise;

pub const SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "unbounded",
    "expired-dropped",
    "bounded",
    "important-first",
    "standing-queue",
    "newest-first",
    "learnt-limit",
    "learns-the-overload",
    "clients-hold-back",
    "a-swept-curve",
    "a-curve-that-collapses",
];

pub const LESSONS: &[Exercise] = faultline_kit::lessons! {
    "the-queue-that-serves-nobody": "The queue that serves nobody", 8 minutes;
};

pub const CHALLENGES: &[Exercise] = faultline_kit::challenges! {
    "a-queue-for-a-burst": "A queue for a burst", 4 minutes;
    "twice-as-much": "Twice as much", 4 minutes;
};

pub const EARLIER: &[(&str, &str)] = faultline_kit::earlier! {
    "the-queue-that-serves-nobody" from "523e26e";
    "the-queue-that-serves-nobody" from "f98ab79d";
    "the-queue-that-serves-nobody" from "5994bf03";
    "the-queue-that-serves-nobody" from "5b1c6d75";
};
