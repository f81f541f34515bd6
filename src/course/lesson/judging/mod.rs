//! Judges a learner's answer or try by playing its run.

pub(super) mod criteria_tracker;
pub(super) mod design;
pub(super) mod jobs;
pub(super) mod judge;
pub(super) mod reason;
pub(super) mod trial;
