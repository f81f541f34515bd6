//! The fault search: it looks for a run that breaks a property, and simplifies that run.
//!
//! A [`Search`] is a [job](crate::jobs) that consists of *rounds*. Each round plays a few runs with random actions.
//! Half of the rounds start from scratch. The others continue from a moment at which an earlier run reached something
//! rare, such as a rule that seldom fires (after Go-Explore, Ecoffet et al. 2021). A failing run is then shrunk, so
//! that it has fewer and milder actions, and its values are round numbers.
//!
//! [`attack`] runs a single unguided adversary, which the labs' tests use.

mod adversary;
mod archive;
mod attack;
mod attempt;
mod coordinator;
mod counterexample;
mod coverage;
mod design;
mod explain;
mod monitored_run;
mod moves;
mod objective;
mod plan;
mod repairs;
mod round;
mod shrink;
mod target;
mod trace;
mod weaken;

pub use faultline_kit::run_until;

pub use adversary::Adversary;
pub use attack::{Attack, AttackResult, Failure, TimedInput, attack, replay, script};
pub use coordinator::Search;
pub use counterexample::Counterexample;
pub use design::{DesignJob, DesignTrial};
pub use explain::Walkthrough;
pub use plan::{Plan, Progress, RUNS, RUNS_MAX, applicable_promises};
pub use repairs::{heal_everything, healing};
pub use round::{RoundReport, SearchRound};
pub use shrink::shrink;
pub use target::{DEFAULT_FAILURE_DURATION, Target};
