//! The rules: `rules.txt` names them and says what each does and why.

use faultline_kit::jobs::JobRule;

faultline_kit::rules!(Rule, Job(JobRule));

impl Rule {
    /// Whether with this rule a node begins an election of its own.
    pub fn begins_election(self) -> bool {
        self == Rule::HoldElection || self == Rule::PrintedStartElection
    }
}
