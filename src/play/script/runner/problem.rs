//! The ways in which a run can deviate from its script.

use faultline_kit::Run;
use faultline_sim::quotation::abridge;
use faultline_sim::{StepIndex, Time};
use serde::Serialize;

/// A deviation of a run from its script.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Problem {
    /// The category of the problem.
    pub kind: ProblemKind,
    /// Line number in the script, starting at 1, or 0 for a digest mismatch.
    pub line: usize,
    /// The position in the run at which the problem occurred.
    pub step: StepIndex,
    /// The simulated time at which the problem occurred.
    #[serde(rename = "time_us")]
    pub time: Time,
    /// Description for the user.
    pub message: String,
}

/// The category of a [`Problem`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum ProblemKind {
    /// An action was invalid at that moment and was skipped.
    Refused,
    /// An `expect` condition did not hold.
    Expectation,
    /// A line's trigger never fired.
    NeverReached,
    /// The same inputs no longer produce the recorded run.
    Digest,
    /// The `every` lines reached [`FIRINGS_MAX`](super::FIRINGS_MAX) and were disabled.
    Limit,
    /// A line ran later than written, because its time had already passed when the preceding line finished.
    Late,
}

pub(super) fn problem_at_position(
    kind: ProblemKind,
    line: usize,
    message: String,
    run: &dyn Run,
) -> Problem {
    Problem { kind, line, step: run.next_step(), time: run.now(), message: abridge(&message) }
}
