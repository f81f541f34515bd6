//! Changes and their faults: which barrier detects each fault, and how many requests the fault causes to fail.

use std::str::FromStr;

use faultline_sim::msg;

use super::config::Config;

/// Load at which a [`Change::LoadBug`] appears, in requests per second.
const LOAD_BUG_MIN_RATE: u64 = 60;

/// A change to be released, classified by its fault.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Change {
    #[default]
    Good,
    /// The configuration has a syntax error, so every request fails.
    Typo,
    /// The configuration parses but has a wrong value, so 40 % of requests fail.
    WrongValue,
    /// The new code fails occasionally.
    Bug,
    /// The new code fails often, but only under high load.
    LoadBug,
}

/// A point at which a change can be stopped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReleaseBarrier {
    Validation,
    Review,
    Canary,
    /// An operator stops the change manually.
    Operator,
}

/// State of the feature flag that can disable new code at run time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum FeatureFlag {
    #[default]
    None,
    On,
    Off,
}

/// A version as installed on a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Build {
    pub version: u64,
    pub change: Change,
    pub flag: FeatureFlag,
}

impl Change {
    pub const FAULTY_CHANGES: [(&'static str, Change); 4] = [
        ("typo", Change::Typo),
        ("wrong-value", Change::WrongValue),
        ("bug", Change::Bug),
        ("load-bug", Change::LoadBug),
    ];

    /// Returns whether `barrier` detects the fault before any user gets the change.
    pub fn is_detected_by(self, barrier: ReleaseBarrier) -> bool {
        match barrier {
            ReleaseBarrier::Validation => self == Change::Typo,
            ReleaseBarrier::Review => self == Change::WrongValue,
            ReleaseBarrier::Canary | ReleaseBarrier::Operator => false,
        }
    }

    /// Returns whether this is a configuration change, which no feature flag can turn off.
    pub fn is_configuration(self) -> bool {
        matches!(self, Change::Typo | Change::WrongValue)
    }

    /// Returns a short description of the fault.
    pub fn description(self) -> &'static str {
        match self {
            Change::Good => msg!("no fault"),
            Change::Typo => msg!("a syntax error in the configuration"),
            Change::WrongValue => msg!("a wrong value in the configuration"),
            Change::Bug => msg!("a bug in the new code"),
            Change::LoadBug => msg!("a bug that appears only with many users"),
        }
    }
}

impl FeatureFlag {
    pub fn label(self) -> &'static str {
        match self {
            FeatureFlag::None => "none",
            FeatureFlag::On => "on",
            FeatureFlag::Off => "off",
        }
    }
}

impl Default for Build {
    fn default() -> Build {
        Build { version: 1, change: Change::Good, flag: FeatureFlag::None }
    }
}

impl Build {
    /// Returns whether the build has a fault that is not disabled by its flag.
    pub fn has_enabled_fault(self) -> bool {
        self.change != Change::Good && self.flag != FeatureFlag::Off
    }

    /// Returns the percentage of requests that fail because of this build's fault, at `per_second` requests per second.
    pub fn failure_percent(self, config: &Config, per_second: u64) -> u64 {
        match self.change {
            _ if !self.has_enabled_fault() || per_second == 0 => 0,
            Change::Typo => 100,
            Change::WrongValue => 40,
            Change::Bug => config.damage,
            Change::LoadBug if per_second >= LOAD_BUG_MIN_RATE => (5 * config.damage).min(100),
            Change::LoadBug | Change::Good => 0,
        }
    }
}

impl FromStr for Change {
    type Err = String;

    fn from_str(text: &str) -> Result<Change, String> {
        let found = Change::FAULTY_CHANGES.iter().find(|(name, _)| *name == text);
        found.map(|(_, change)| *change).ok_or_else(|| {
            let names = Change::FAULTY_CHANGES.map(|(name, _)| name).join(", ");
            format!("there is no fault `{text}` for a change; there are {names}")
        })
    }
}
