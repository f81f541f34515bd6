//! The `Rule` enum for the course's Raft code, generated from `rules.txt`. A rule that cites one of RF-1 to RF-14
//! describes a flaw in that code.

faultline_kit::rules!(Rule in "protocol/printed");
