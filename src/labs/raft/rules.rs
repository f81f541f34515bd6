//! The rules: `rules.txt` and `extensions.txt` name them and say what each does and why.

use crate::labs::kit::jobs::JobRule;

use super::printed;

crate::labs::kit::rules!(Rule in "raft", Printed(printed::Rule), Job(JobRule));
