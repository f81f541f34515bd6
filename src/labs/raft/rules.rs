//! The rules: `rules.txt` and `extensions.txt` name them and say what each does and why.

use faultline_kit::jobs::JobRule;

use super::printed;

faultline_kit::rules!(Rule, Printed(printed::Rule), Job(JobRule));
