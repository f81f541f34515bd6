//! Tests of `faultline-sim` that need real labs.

mod blame;
mod determinism;
mod jobs;
mod ledger;
pub mod overlapping_faults;
mod regressions;
mod verdicts;
