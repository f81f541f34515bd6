//! The `Rule` enum, generated from `rules.txt`.

faultline_kit::rules!(Rule in "protocol");
