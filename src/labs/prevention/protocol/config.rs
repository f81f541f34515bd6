//! The lab's parameters: the rollout plan and the checks that precede it.

use faultline_kit::Param;
use faultline_kit::params;
use faultline_sim::Span;

use super::variants::Flaw;

params! {
    /// Settings shared by all nodes of a run.
    pub struct Config {
        /// How many requests the users send per second.
        rate: u64 = Param::of("rate", "Load", "requests/s", (20, 1_000), 100).live();
        /// How much the new version's share of the users grows in each step.
        step: u64 = Param::of("step_percent", "Canary step", "%", (1, 50), 10).live();
        /// The minimum duration of each step.
        bake: Span = Param::of("bake_s", "Step duration", "s", (1, 3_600), 15).live();
        /// The additional share of requests that fail with a buggy version.
        damage: u64 = Param::of("bug_percent", "Bug failure rate", "%", (1, 100), 10).live();
        /// Whether a program checks the configuration before users get the new version.
        validation: bool = Param::words("validation", "Validation", faultline_kit::SWITCH, 1).live();
        /// Whether a person reviews the change before users get the new version.
        review: bool = Param::words("review", "Review", faultline_kit::SWITCH, 1).live();
        /// Whether the code of the next version gets a feature flag, which can turn it off while it runs.
        flag: bool = Param::words("flag", "Feature flag", faultline_kit::SWITCH, 1).live();
        /// The share of users in the last canary step. After that step, all users get the new version.
        max: u64 = Param::of("max_percent", "Last step", "%", (1, 90), 50);
        /// The share of requests that fail with any version.
        noise: u64 = Param::of("noise_percent", "Normal failures", "%", (0, 20), 2);
        /// How many requests each version needs before the gate lets the new one pass. It can stop it sooner.
        samples: u64 = Param::of("samples_min", "Gate sample size", "requests", (10, 10_000), 150);
        /// How long it takes to reinstall the old version once all users have the new one.
        redeploy: Span = Param::of("redeploy_s", "Redeployment time", "s", (1, 3_600), 120);
    }
}

impl Config {
    /// Returns the percentage of users in the canary step that follows `share` percent, or `None` if the next step is
    /// the release to all users.
    pub fn next_canary_percent(&self, share: u64) -> Option<u64> {
        (share < self.max).then(|| self.max.min(share + self.step))
    }
}
