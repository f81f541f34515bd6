//! The operator's commands for the gateway.

use std::fmt;
use std::str::FromStr;

use faultline_kit::{Syntax, path};

#[derive(Clone, Debug, PartialEq, Eq, Syntax)]
#[syntax(besides = path::COMMAND_KEYWORDS)]
pub enum Command {
    /// The operator turns this feature off, at the gateway.
    #[syntax("off recommendations|reviews|delivery|wallet")]
    Off(FeatureName),
    /// The operator turns this feature on again.
    #[syntax("on recommendations|reviews|delivery|wallet")]
    On(FeatureName),
    /// A deploy registers this feature again.
    #[syntax("register recommendations|reviews|delivery|wallet")]
    Register(FeatureName),
}

/// A feature name as the user typed it. The feature may not exist.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FeatureName(pub String);

/// Maximum length of a feature name, in bytes.
const NAME_MAX: usize = 24;

impl FromStr for FeatureName {
    type Err = String;

    fn from_str(name: &str) -> Result<FeatureName, String> {
        if name.len() > NAME_MAX || !name.bytes().all(|byte| byte.is_ascii_lowercase()) {
            return Err(format!("`{name}` is not a name; use up to {NAME_MAX} lowercase letters"));
        }
        Ok(FeatureName(name.to_string()))
    }
}

impl fmt::Display for FeatureName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}
