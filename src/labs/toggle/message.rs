//! The operator's commands for the gateway.

use std::str::FromStr;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Turns the feature off.
    Off(FeatureName),
    /// Turns the feature on again.
    On(FeatureName),
    /// Registers the feature again, as a deploy would.
    Register(FeatureName),
}

/// A feature name as the user typed it. The feature may not exist.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FeatureName(pub String);

/// Maximum length of a feature name, in bytes.
const NAME_MAX: usize = 24;

impl FromStr for Command {
    type Err = String;

    fn from_str(text: &str) -> Result<Command, String> {
        let name = |name: &str| {
            let fits = name.len() <= NAME_MAX && name.bytes().all(|byte| byte.is_ascii_lowercase());
            let wrong =
                || format!("`{name}` is not a name; use up to {NAME_MAX} lowercase letters");
            if fits && !name.is_empty() { Ok(FeatureName(name.to_string())) } else { Err(wrong()) }
        };
        match text.split_once(' ') {
            Some(("off", which)) => Ok(Command::Off(name(which)?)),
            Some(("on", which)) => Ok(Command::On(name(which)?)),
            Some(("register", which)) => Ok(Command::Register(name(which)?)),
            Some(_) | None => Err(format!(
                "there is no command `{text}`; the commands are request, batch, mend, and for the gateway \
                 off, on and register with the name of a feature"
            )),
        }
    }
}
