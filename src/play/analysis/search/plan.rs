//! The parameters of a search, and its progress.

use faultline_kit::{Promise, Setup};
use faultline_sim::{Span, tr};

use super::{DEFAULT_FAILURE_DURATION, Target};

/// Default number of runs in a search.
pub const RUNS: u64 = 10_000;
/// Maximum number of runs in a search.
pub const RUNS_MAX: u64 = 10_000_000;
/// Maximum value of [`Plan::lasts`].
const FAILURE_DURATION_MAX: Span = Span::from_secs(600);

/// The parameters of a search.
#[derive(Clone, Debug)]
pub struct Plan {
    /// The setup of each run. The first run uses the setup's seed, and later runs use the following seeds.
    pub setup: Setup,
    /// The property to break.
    pub target: Target,
    /// How long a goal must be missed, or users must go unserved, before this counts as a failure.
    pub lasts: Span,
    /// Whether the adversary may wipe disks, which most protocols do not claim to survive.
    pub wipe: bool,
    /// Maximum number of runs to try.
    pub runs: u64,
}

impl Plan {
    /// Returns the default plan for a setup, aimed at its [likely target](Target::likely).
    pub fn new(setup: Setup) -> Plan {
        let target = Target::likely(&setup);
        Plan { setup, target, lasts: DEFAULT_FAILURE_DURATION, wipe: false, runs: RUNS }
    }

    pub(super) fn validate(&self) -> Result<(), String> {
        if self.runs == 0 || self.runs > RUNS_MAX {
            return Err(tr!("the number of runs must be from 1 to {RUNS_MAX}"));
        }
        if self.target.lasts() && !(Span::from_ms(1)..=FAILURE_DURATION_MAX).contains(&self.lasts) {
            return Err(tr!(
                "the duration of the failure must be from 1 ms to {FAILURE_DURATION_MAX}"
            ));
        }

        self.setup.start()?;
        Ok(())
    }
}

/// Returns those of the lab's promises that apply to this setup, the most instructive first. A promise is a guarantee
/// that a search can attack.
pub fn applicable_promises(setup: &Setup) -> Vec<&'static Promise> {
    let Ok(run) = setup.start() else { return Vec::new() };
    let applies =
        |promise: &&Promise| run.applies(promise.target_property.trim_start_matches("not "));
    setup.lab().promises.iter().filter(applies).collect()
}

/// The progress of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// Number of runs tried.
    pub runs: u64,
    /// Total number of events, including those for shrinking.
    pub events: u64,
    /// Number of actions in the smallest failure found so far.
    pub acts: Option<usize>,
}
