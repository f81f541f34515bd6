//! Checks a learner's program against an assignment, with varied and random faults.

pub(super) mod assignment;
pub(super) mod check_run;
pub(super) mod checks;
pub(super) mod random_faults;
mod similarity;
pub(super) mod variation;
