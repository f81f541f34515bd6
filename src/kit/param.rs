//! [`Param`], the declaration of a setting.

use faultline_sim::{msg, tr};

/// The choices of an on/off parameter.
pub const SWITCH: &[&str] = &["off", "on"];

/// The parameter of a lab that offers the [manual network](faultline_sim::manual). Read it into a `bool`.
pub const NETWORK: Param = Param::choice(
    "network",
    "Network",
    &["automatic", "manual"],
    0,
    true,
    "manual: messages wait until you deliver, drop or duplicate them, and timers wait until you fire them.",
).group(Param::LINKS);

/// The parameter with which a learner stops a lab's automatic requests, to follow their own. Searches leave it alone.
pub const QUIET: Param = Param::choice(
    "quiet",
    "Quiet clients",
    SWITCH,
    0,
    true,
    "Clients hold back their automatic requests, so that you can follow your own.",
)
.group(Param::USERS);

/// A number or a choice that the learner can configure.
#[derive(PartialEq)]
pub struct Param {
    /// The name in scripts, which ends with the unit if there is one: `heartbeat_ms`.
    pub name: &'static str,
    /// The name on the page.
    pub label: &'static str,
    /// The unit shown on the page. Empty for a plain number.
    pub unit: &'static str,
    /// For a choice, the keyword of each value in ascending order, such as `off` and `on`. Empty for a number.
    pub choices: &'static [&'static str],
    /// The minimum and the maximum value, both inclusive.
    pub range: (u64, u64),
    /// The value used unless the setup chooses another.
    pub default: u64,
    /// Whether the value can change during a run, as in `set heartbeat_ms 50`.
    pub live: bool,
    /// The help text that learners see.
    pub meaning: &'static str,
    /// The heading under which *Options* lists it. Empty for a setting of the lab's own mechanism.
    pub group: &'static str,
}

impl Param {
    /// The group of the settings that describe the users and their requests.
    pub const USERS: &str = msg!("Users and load");
    /// The group of the settings that describe the nodes and their capacity.
    pub const SERVERS: &str = msg!("Servers");
    /// The group of the settings that describe the links.
    pub const LINKS: &str = msg!("Network");
    /// The group of the settings that describe a leader's job.
    pub const JOB: &str = msg!("The leader’s job");

    /// Declares a numeric parameter.
    pub const fn number(
        name: &'static str,
        label: &'static str,
        unit: &'static str,
        range: (u64, u64),
        default: u64,
        live: bool,
        meaning: &'static str,
    ) -> Param {
        Param { name, label, unit, choices: &[], range, default, live, meaning, group: "" }
    }

    /// Declares a choice between keywords. `default` is an index into `choices`.
    pub const fn choice(
        name: &'static str,
        label: &'static str,
        choices: &'static [&'static str],
        default: u64,
        live: bool,
        meaning: &'static str,
    ) -> Param {
        let range = (0, choices.len() as u64 - 1);
        Param { name, label, unit: "", choices, range, default, live, meaning, group: "" }
    }

    /// Declares a numeric parameter that is fixed during a run. [`params!`](crate::params!) adds the help text.
    pub const fn of(
        name: &'static str,
        label: &'static str,
        unit: &'static str,
        range: (u64, u64),
        default: u64,
    ) -> Param {
        Param::number(name, label, unit, range, default, false, "")
    }

    /// Like [`Param::of`], for a choice between keywords.
    pub const fn words(
        name: &'static str,
        label: &'static str,
        choices: &'static [&'static str],
        default: u64,
    ) -> Param {
        Param::choice(name, label, choices, default, false, "")
    }

    /// Allows the parameter to change during a run.
    pub const fn live(self) -> Param {
        Param { live: true, ..self }
    }

    /// Lists the parameter under a heading, such as [`Param::USERS`].
    pub const fn group(self, group: &'static str) -> Param {
        Param { group, ..self }
    }

    /// Sets the help text, unless the parameter already has a help text.
    pub const fn meaning(self, text: &'static str) -> Param {
        if self.meaning.is_empty() { Param { meaning: text.trim_ascii(), ..self } } else { self }
    }

    /// Returns whether this is [`NETWORK`]. Code that varies parameters skips it: a manual run does nothing by itself.
    pub fn is_network_switch(&self) -> bool {
        self.name == NETWORK.name && self.choices == NETWORK.choices
    }

    /// Formats a value for a script: its keyword if it has one, and otherwise the number.
    pub fn text(&self, value: u64) -> String {
        let index = value.checked_sub(self.range.0).and_then(|index| usize::try_from(index).ok());
        let word = index.and_then(|index| self.choices.get(index));
        word.map_or_else(|| value.to_string(), |word| (*word).to_string())
    }

    /// Parses the output of [`Param::text`]. A choice can also be given by its number.
    pub fn read(&self, text: &str) -> Result<u64, String> {
        if let Some(index) = self.choices.iter().position(|word| *word == text) {
            return Ok(self.range.0 + index as u64);
        }

        let digits = text.bytes().all(|byte| byte.is_ascii_digit());
        text.parse::<u64>().ok().filter(|_| digits).ok_or_else(|| match self.choices {
            [] => tr!("`{name}` is a whole number, not `{text}`", name = self.name),
            words => tr!(
                "`{name}` is one of {choices}, not `{text}`",
                name = self.name,
                choices = words.join(", ")
            ),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    static JITTER: Param = Param {
        name: "jitter",
        label: "Jitter",
        unit: "",
        choices: &["none", "equal", "full"],
        range: (0, 2),
        default: 2,
        live: false,
        meaning: "How much of the delay is random.",
        group: "",
    };

    #[test]
    fn choice_formats_as_a_name_and_parses_from_name_or_index() {
        assert_eq!(JITTER.text(1), "equal");
        assert_eq!(JITTER.read("full"), Ok(2));
        assert_eq!(JITTER.read("1"), Ok(1));
        let error = "`jitter` is one of none, equal, full, not `half`".to_string();
        assert_eq!(JITTER.read("half"), Err(error));
    }
}
