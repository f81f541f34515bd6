//! The examples: nine weak designs, and then each cure where it helps and where it hurts or fails.

use faultline_kit::Scenario;

pub static SCENARIOS: &[Scenario] = faultline_kit::scenarios![
    "retry-storm",
    "cold-cache",
    "cascade",
    "three-layers",
    "fan-out",
    "backlog",
    "deep-check",
    "breaker-order",
    "optional",
    "deadline-helps",
    "deadline-hurts",
    "hedge-helps",
    "hedge-hurts",
    "other-replica-helps",
    "other-replica-fails",
    "delay-helps",
    "delay-hurts",
    "merged-misses-help",
    "merged-misses-hurt",
    "slow-start-helps",
    "slow-start-hurts",
    "autoscaling-helps",
    "autoscaling-fails",
];
