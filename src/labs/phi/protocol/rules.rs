//! The `Rule` enum, generated from `rules.txt`, which describes and explains each rule.

faultline_kit::rules!(Rule in "protocol");
