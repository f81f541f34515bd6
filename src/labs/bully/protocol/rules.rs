//! The `Rule` enum, generated from `rules.txt`.

use faultline_kit::jobs::JobRule;

faultline_kit::rules!(Rule in "protocol", Job(JobRule));

impl Rule {
    /// Returns whether this rule starts an election.
    pub fn begins_election(self) -> bool {
        self == Rule::HoldElection || self == Rule::PrintedStartElection
    }
}
