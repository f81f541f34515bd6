//! The `Rule` enum, generated from `rules.txt` and `extensions.txt`.

use faultline_kit::jobs::JobRule;

use super::printed;

faultline_kit::rules!(Rule in "protocol", Printed(printed::Rule), Job(JobRule));
