//! An action as a verb and its arguments. Outside the script's parser, this is the only way to look into an action's
//! text, so the compiler lists the places that a new [`Verb`] must reach.

use std::fmt;

use faultline_sim::{Input, MsgId};

/// The first word of an action. [`ACTS`](super::ACTS) describes each.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "each variant is named after its word")]
pub enum Verb {
    Crash,
    Restart,
    Wipe,
    Pause,
    Resume,
    Slow,
    SlowDisk,
    Skew,
    Cut,
    Heal,
    Partition,
    Link,
    Drop,
    Duplicate,
    Delay,
    Hurry,
    Corrupt,
    Fire,
    Command,
    Fault,
    Set,
}

/// The arguments that a verb takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arguments {
    /// `n1`
    Node,
    /// `n1 50ms`
    NodeAndTime,
    /// `n1 +500ppm`
    NodeAndSkew,
    /// `n1 election`
    NodeAndTimer,
    /// A node, and one of the lab's commands: `c1 put x 1`.
    NodeAndCommand,
    /// A node, and one of the lab's faults: `s1 failing 50%`.
    NodeAndFault,
    /// `n1 n2`, or `all` for every link.
    Link,
    /// `n1 n2 loss=20%`
    LinkAndSettings,
    /// `n1 n2 | n3`
    Groups,
    /// `m17`, `it` or a description.
    Message,
    /// `m17 50ms`
    MessageAndTime,
    /// `rate 20`
    ParamAndValue,
}

impl Verb {
    /// Every verb.
    pub const ALL: [Verb; 21] = [
        Verb::Crash,
        Verb::Restart,
        Verb::Wipe,
        Verb::Pause,
        Verb::Resume,
        Verb::Slow,
        Verb::SlowDisk,
        Verb::Skew,
        Verb::Cut,
        Verb::Heal,
        Verb::Partition,
        Verb::Link,
        Verb::Drop,
        Verb::Duplicate,
        Verb::Delay,
        Verb::Hurry,
        Verb::Corrupt,
        Verb::Fire,
        Verb::Command,
        Verb::Fault,
        Verb::Set,
    ];

    /// Parses a verb. `deliver` is another word for `hurry`.
    pub fn from_word(word: &str) -> Option<Verb> {
        let word = if word == "deliver" { "hurry" } else { word };
        Verb::ALL.into_iter().find(|verb| verb.word() == word)
    }

    /// Returns the word with which a script is written.
    pub fn word(self) -> &'static str {
        match self {
            Verb::Crash => "crash",
            Verb::Restart => "restart",
            Verb::Wipe => "wipe",
            Verb::Pause => "pause",
            Verb::Resume => "resume",
            Verb::Slow => "slow",
            Verb::SlowDisk => "slow-disk",
            Verb::Skew => "skew",
            Verb::Cut => "cut",
            Verb::Heal => "heal",
            Verb::Partition => "partition",
            Verb::Link => "link",
            Verb::Drop => "drop",
            Verb::Duplicate => "duplicate",
            Verb::Delay => "delay",
            Verb::Hurry => "hurry",
            Verb::Corrupt => "corrupt",
            Verb::Fire => "fire",
            Verb::Command => "command",
            Verb::Fault => "fault",
            Verb::Set => "set",
        }
    }

    /// Returns the verb of an input.
    pub fn of(input: &Input) -> Verb {
        match input {
            Input::Crash(_) => Verb::Crash,
            Input::Restart(_) => Verb::Restart,
            Input::Wipe(_) => Verb::Wipe,
            Input::Pause(_) => Verb::Pause,
            Input::Resume(_) => Verb::Resume,
            Input::Slow(..) => Verb::Slow,
            Input::SlowDisk(..) => Verb::SlowDisk,
            Input::Skew(..) => Verb::Skew,
            Input::Cut(..) => Verb::Cut,
            Input::Heal(..) | Input::HealAll => Verb::Heal,
            Input::Partition(_) => Verb::Partition,
            Input::Link(..) => Verb::Link,
            Input::Drop(_) => Verb::Drop,
            Input::Duplicate(_) => Verb::Duplicate,
            Input::Delay(..) => Verb::Delay,
            Input::Hurry(_) => Verb::Hurry,
            Input::Corrupt(_) => Verb::Corrupt,
            Input::FireTimer(..) => Verb::Fire,
            Input::Command(..) => Verb::Command,
            Input::Fault(..) => Verb::Fault,
            Input::Set(..) => Verb::Set,
        }
    }

    /// Returns what follows the verb.
    pub fn arguments(self) -> Arguments {
        match self {
            Verb::Crash | Verb::Restart | Verb::Wipe | Verb::Pause | Verb::Resume => {
                Arguments::Node
            }
            Verb::Slow | Verb::SlowDisk => Arguments::NodeAndTime,
            Verb::Skew => Arguments::NodeAndSkew,
            Verb::Fire => Arguments::NodeAndTimer,
            Verb::Command => Arguments::NodeAndCommand,
            Verb::Fault => Arguments::NodeAndFault,
            Verb::Cut | Verb::Heal => Arguments::Link,
            Verb::Link => Arguments::LinkAndSettings,
            Verb::Partition => Arguments::Groups,
            Verb::Drop | Verb::Duplicate | Verb::Hurry | Verb::Corrupt => Arguments::Message,
            Verb::Delay => Arguments::MessageAndTime,
            Verb::Set => Arguments::ParamAndValue,
        }
    }

    /// Returns whether the action applies to a message.
    pub(crate) fn is_about_message(self) -> bool {
        matches!(self.arguments(), Arguments::Message | Arguments::MessageAndTime)
    }

    /// Returns how many of an action's first arguments may name a node, at most.
    pub fn node_count(self) -> usize {
        match self.arguments() {
            Arguments::Message | Arguments::MessageAndTime | Arguments::ParamAndValue => 0,
            Arguments::Node
            | Arguments::NodeAndTime
            | Arguments::NodeAndSkew
            | Arguments::NodeAndTimer
            | Arguments::NodeAndCommand
            | Arguments::NodeAndFault => 1,
            Arguments::Link | Arguments::LinkAndSettings => 2,
            Arguments::Groups => usize::MAX,
        }
    }
}

/// An action that has not been resolved in a run. Its arguments may be selectors, and its last ones may be missing, as
/// in a lesson's `allow cut n1`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ActionWords {
    /// The first word.
    pub verb: Verb,
    /// The other words.
    pub arguments: Vec<String>,
}

impl ActionWords {
    /// Creates an action from its verb and its first arguments.
    pub fn new(verb: Verb, arguments: &[&dyn fmt::Display]) -> ActionWords {
        ActionWords { verb, arguments: arguments.iter().map(ToString::to_string).collect() }
    }

    /// Splits an action in script syntax. Returns `None` if the text does not begin with a verb.
    pub fn parse(text: &str) -> Option<ActionWords> {
        let verb = Verb::from_word(text.split_whitespace().next()?)?;
        let text = if verb == Verb::Partition { &text.replace('|', " | ") } else { text };
        let arguments = text.split_whitespace().skip(1).map(String::from).collect();
        Some(ActionWords { verb, arguments })
    }

    /// Returns one argument, or the empty text.
    pub fn argument(&self, index: usize) -> &str {
        self.arguments.get(index).map_or("", String::as_str)
    }

    /// Returns the arguments from this index on, as one text.
    pub fn arguments_from(&self, index: usize) -> String {
        self.arguments.get(index..).unwrap_or_default().join(" ")
    }

    /// Returns the groups of a partition.
    pub fn groups(&self) -> Vec<&[String]> {
        self.arguments.split(|word| word == "|").collect()
    }

    /// Returns the message, if the action names one by its id.
    pub(crate) fn message_id(&self) -> Option<MsgId> {
        if self.verb.is_about_message() { self.argument(0).parse().ok() } else { None }
    }

    /// Returns the parameter's name, if the action is a `set` that lacks only its value.
    pub fn param_without_value(&self) -> Option<&str> {
        (self.verb == Verb::Set && self.arguments.len() == 1).then(|| self.argument(0))
    }

    /// Returns whether this action has the other's verb, and begins with all of its arguments.
    pub fn begins_with(&self, other: &ActionWords) -> bool {
        self.verb == other.verb && self.arguments.starts_with(&other.arguments)
    }
}

impl From<&Input> for ActionWords {
    fn from(input: &Input) -> ActionWords {
        let text = input.to_string();
        let arguments = text.split_whitespace().skip(1).map(String::from).collect();
        ActionWords { verb: Verb::of(input), arguments }
    }
}

impl fmt::Display for ActionWords {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.verb.word())?;
        self.arguments.iter().try_for_each(|word| write!(f, " {word}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::script::suggest::action_verbs;

    #[test]
    fn the_help_describes_exactly_the_verbs() {
        let others: Vec<_> = action_verbs().filter(|it| Verb::from_word(it).is_none()).collect();
        assert_eq!(others, ["expect", "say", "stop"]);
        assert!(Verb::ALL.iter().all(|verb| action_verbs().any(|it| it == verb.word())));
    }

    #[test]
    fn an_action_begins_only_with_whole_words() {
        let action = ActionWords::parse("slow  n10 5ms").unwrap();
        let begins = |text| action.begins_with(&ActionWords::parse(text).unwrap());
        let starts = ["slow", "slow n10", "slow n1", "slow-disk n10", "slow n10 5ms 1"];
        assert_eq!(starts.map(begins), [true, true, false, false, false]);
    }

    #[test]
    fn a_node_with_the_letter_of_messages_is_no_message() {
        let id = |text| ActionWords::parse(text).unwrap().message_id();
        let ids = ["deliver m7", "crash m7", "drop oldest"].map(id);
        assert_eq!(ids, [Some(MsgId(7)), None, None]);
    }
}
