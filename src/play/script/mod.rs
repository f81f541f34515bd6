//! The script language: a text form of a run that a teacher can read and edit.
//!
//! ```text
//! lab raft seed=42 nodes=5 clients=2
//! # Cut the leader off with one follower and one client, and let that client write.
//! when agreed: partition n1 n2 c1 | n3 n4 n5 c2
//! +200ms command c1 put x 1
//! when leader n5: expect two-believe
//! # Heal the network, but lose the first answer that the client gets.
//! +500ms heal all
//! when sent ClientReply * c1: drop it
//! when agreed: expect not two-believe
//! +1s expect nobody-waits
//! ```
//!
//! The first line is the setup. Each further line has a [`Trigger`] and an [`Action`], and lines run in order. The
//! manual's page `docs/scripts.md` (`faultline::docs::scripts`) is the reference for the language.
//!
//! Scripts are always printed in this canonical form, but parsing is lenient. `clean` removes characters that other
//! programs insert, `normalize` rewrites words into canonical form, [`values`] parses numbers and units, and `suggest`
//! finds close matches.

pub mod action;
mod check;
pub mod clean;
pub mod comparison;
mod design;
pub mod message_pattern;
mod normalize;
pub mod parse;
mod party;
mod predicate;
pub(crate) mod progress;
pub mod run;
pub mod runner;
#[cfg(test)]
mod runner_tests;
pub mod setup;
pub mod suggest;
mod term;
pub mod values;
mod verb;
mod verdict;

use std::fmt;
use std::str::FromStr;

use faultline_kit::{Definition, Lab, Listing, Setup, catalogue};
use faultline_sim::quotation::abridge;
use faultline_sim::{Input, NodeId, Reading, Span, StepIndex, Time};

pub use action::{Names, Template};
pub use check::{Finding, Reviewed, check, find, review};
pub use check::{condition_errors, started_run};
pub use message_pattern::MessagePattern;
pub use predicate::Predicate;
pub use suggest::{lab_named, no_scenario};
pub use term::Term;
pub use verb::{ActionWords, Arguments, Verb};
pub use verdict::{VERDICTS, VerdictCondition};

/// The syntax and description of every script action, for help texts.
pub static ACTS: &[Definition] = &[
    Definition { name: "crash NODE", means: "stop it at once; what it saved survives" },
    Definition { name: "restart NODE", means: "start a crashed node from what it had saved" },
    Definition { name: "wipe NODE", means: "lose what a crashed node had saved" },
    Definition { name: "pause NODE", means: "freeze it; its timers and messages wait" },
    Definition { name: "resume NODE", means: "let a paused node continue" },
    Definition { name: "slow NODE TIME", means: "each event takes this long; 0s ends it" },
    Definition {
        name: "slow-disk NODE TIME",
        means: "each write to its disk takes this long; 0s ends it",
    },
    Definition {
        name: "skew NODE +NUMBERppm",
        means: "its clock runs this much too fast, or too slow with -",
    },
    Definition {
        name: "cut NODE NODE",
        means: "nothing gets through from the first to the second",
    },
    Definition { name: "heal NODE NODE", means: "restore that direction" },
    Definition { name: "heal all", means: "restore every link and its default settings" },
    Definition { name: "partition NODE… | NODE…", means: "cut all links between the groups" },
    Definition {
        name: "link NODE NODE SETTING…",
        means: "change one direction: latency=5ms..15ms, loss=20%, duplication=1%, corruption=1%",
    },
    Definition { name: "drop MESSAGE", means: "it will not arrive" },
    Definition { name: "duplicate MESSAGE", means: "a second copy will arrive" },
    Definition { name: "delay MESSAGE TIME", means: "it arrives this much later" },
    Definition {
        name: "deliver MESSAGE",
        means: "it arrives now; MESSAGE is an id, `oldest`, `all` or [all] KIND FROM TO [WORDS]",
    },
    Definition { name: "hurry MESSAGE", means: "it arrives now" },
    Definition {
        name: "corrupt MESSAGE",
        means: "it arrives damaged, and the checksum rejects it",
    },
    Definition { name: "fire NODE TIMER", means: "a pending timer fires now" },
    Definition { name: "command NODE COMMAND", means: "send one of the lab's own commands" },
    Definition { name: "fault NODE FAULT", means: "inject one of the lab's own faults" },
    Definition { name: "set PARAMETER NUMBER", means: "change a parameter while the lab runs" },
    Definition { name: "expect CONDITION", means: "the script fails if it does not hold now" },
    Definition { name: "say TEXT", means: "show a caption" },
    Definition { name: "stop", means: "the run ends here" },
];

/// Maximum size of a script, in bytes.
pub const TEXT_MAX: usize = 4 << 20;

/// [`TEXT_MAX`] formatted for error messages.
pub const TEXT_MAX_LABEL: &str = "4 MiB";

/// Maximum number of lines in a script, including comments. The limit is large enough for the recording of a run in
/// which the `every` lines have fired the maximum number of times.
pub const LINES_MAX: usize = 100_000;

/// The latest time that a trigger may specify: 24 hours.
pub const TIME_MAX: Time = Time(24 * 3_600 * 1_000_000);

/// A setup and the actions to perform on it.
#[derive(Clone, Debug, PartialEq)]
pub struct Script {
    /// The lab, seed, variant and parameters from the first line.
    pub setup: Setup,
    /// The remaining lines, in order.
    pub lines: Vec<Line>,
    /// The digest of the run when it was recorded: 16 hexadecimal digits.
    pub digest: Option<String>,
}

/// One line of a script: a trigger and an action.
#[derive(Clone, Debug)]
pub struct Line {
    /// Line number in the text, starting at 1.
    pub number: usize,
    /// Determines when the line runs.
    pub trigger: Trigger,
    /// The action to perform.
    pub act: Action,
}

/// Determines when a line runs.
#[derive(Clone, Debug, PartialEq)]
pub enum Trigger {
    /// At a simulated time: `1.250s`.
    At(Time),
    /// After a delay from the previous line: `+200ms`.
    After(Span),
    /// Immediately before the step with this index: `@54`.
    Before(StepIndex),
    /// Once, as soon as the condition holds: `when agreed:`.
    When(Condition),
    /// Each time the condition becomes true: `every leader:`. Such a line does not block later lines.
    Every(Condition),
}

/// A predicate on the current state of a run.
#[derive(Clone, Debug, PartialEq)]
pub enum Condition {
    /// A matching message has just been sent.
    Sent(MessagePattern),
    /// The selector resolves to this node, or to any node.
    Role(&'static Reading, Option<NodeId>),
    /// A goal of the lab holds.
    Goal(&'static Reading),
    /// An invariant of the lab has not been violated so far.
    Invariant(&'static str),
    /// A field of this node, or else a reading, compares with a value (`term > 2`) or is not empty
    /// (`asks`). Only a node that has started has fields, so the words are parsed by a [`Predicate`].
    Comparison(Option<NodeId>, String),
    /// The negation of any condition except `Sent`.
    Not(Box<Condition>),
    /// Several conditions that hold at the same time. None of them is `Sent` or `All`.
    All(Vec<Condition>),
    /// A condition on the stages of the faults, such as `failure`, or on the outcomes of the clients' requests.
    Verdict(VerdictCondition),
}

/// A pattern for the sender or recipient of a message.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Party {
    /// Any node: `*`.
    Anybody,
    /// A specific node.
    Node(NodeId),
    /// The node that the selector currently resolves to.
    Selector(&'static Reading),
}

/// The effect of a script line.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// Applies an input to the run.
    Input(Template),
    /// Fails the script unless the condition holds.
    Expect(Condition),
    /// Shows a caption, without affecting the run.
    Say(String),
    /// Ends the run.
    Stop,
}

/// An error in a script, with its location.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScriptError {
    /// Line number, starting at 1.
    pub line: usize,
    /// Column in characters, starting at 1.
    pub column: usize,
    /// Description of the problem and of the expected input.
    pub message: String,
}

impl Script {
    /// Returns the same script for another variant of the lab. The digest is dropped, since it would no longer match.
    pub fn with_variant(&self, name: &str) -> Result<Script, String> {
        let mut script = self.clone();
        script.setup.set_variant(name)?;
        script.digest = None;
        Ok(script)
    }
}

/// Parses a single action without a trigger, such as `crash leader`.
pub fn read_action(text: &str, lab: &'static Lab) -> Result<Action, String> {
    parse::parse_single_action(text, lab).map_err(|message| abridge(&message))
}

/// Parses an action into a representative input, with an arbitrary node in place of each selector.
pub fn any_input(text: &str, lab: &'static Lab) -> Result<Input, String> {
    parse::parse_representative_input(text, lab).map_err(|message| abridge(&message))
}

/// Parses a single condition, such as `not agreed`.
pub fn read_condition(text: &str, lab: &'static Lab) -> Result<Condition, String> {
    parse::parse_single_condition(text, lab).map_err(|message| abridge(&message))
}

/// Sets a setup's `seed`, `variant` or a parameter, by name.
pub fn choose(setup: &mut Setup, name: &str, value: &str) -> Result<(), String> {
    setup::apply_setting(setup, name, value).map_err(|message| abridge(&message))
}

/// Applies settings written as in a script's first line: `nodes=5 variant=as-printed`.
pub fn change_setup(setup: &mut Setup, text: &str) -> Result<(), String> {
    setup::change_setup(setup, text).map_err(|message| abridge(&message))
}

impl Line {
    /// Returns the conditions of the trigger and of the action.
    pub(crate) fn conditions(&self) -> [Option<&Condition>; 2] {
        [
            if let Trigger::When(it) | Trigger::Every(it) = &self.trigger {
                Some(it)
            } else {
                None
            },
            if let Action::Expect(it) = &self.act { Some(it) } else { None },
        ]
    }

    /// Returns whether the line is a one-time expectation, which counts towards the grade.
    pub(crate) fn is_one_time_expectation(&self) -> bool {
        matches!(self.act, Action::Expect(_)) && !matches!(self.trigger, Trigger::Every(_))
    }

    /// Returns whether the line is a one-time expectation or caption. Recordings keep these lines in addition to the
    /// inputs.
    pub(crate) fn is_expectation_or_caption(&self) -> bool {
        let caption = matches!(self.act, Action::Say(_));
        self.is_one_time_expectation() || caption && !matches!(self.trigger, Trigger::Every(_))
    }
}

/// Equality ignores the line number.
impl PartialEq for Line {
    fn eq(&self, other: &Line) -> bool {
        self.trigger == other.trigger && self.act == other.act
    }
}

/// Returns a script's comments, each with the number of the line that follows it.
pub fn comments(text: &str) -> Vec<(usize, String)> {
    let mut comments = Vec::new();
    let mut above: Vec<&str> = Vec::new();
    for (index, line) in text.lines().enumerate() {
        match line.strip_prefix('#') {
            Some(comment) => above.push(comment.trim()),
            None if above.is_empty() => {}
            None => comments.push((index + 1, std::mem::take(&mut above).join(" "))),
        }
    }
    comments
}

/// Parses a single line, with its trigger and action. The result has line number 1.
pub fn read_line(text: &str, lab: &'static Lab) -> Result<Line, String> {
    parse::parse_single_line(text, lab).map_err(|message| abridge(&message))
}

impl FromStr for Script {
    type Err = ScriptError;

    fn from_str(text: &str) -> Result<Script, ScriptError> {
        parse::parse_script(text, &catalogue::labs())
    }
}

/// Returns the lab that a script's first line names, by id or title.
pub fn lab_of(text: &str) -> Result<&'static Listing, String> {
    setup::lab_of(text)
}

/// Parses a script for one of `labs`.
pub fn read_with(text: &str, labs: &[&'static Lab]) -> Result<Script, ScriptError> {
    parse::parse_script(text, labs)
}

/// Prints the canonical form, which [`FromStr`] parses back to an equal script.
impl fmt::Display for Script {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{}", self.setup)?;
        for line in &self.lines {
            writeln!(f, "{line}")?;
        }
        match &self.digest {
            Some(digest) => writeln!(f, "digest {digest}"),
            None => Ok(()),
        }
    }
}

impl fmt::Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.trigger, self.act)
    }
}

impl fmt::Display for Trigger {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Trigger::At(time) => f.write_str(&time.to_script()),
            Trigger::After(span) => write!(f, "+{}", span.to_script()),
            Trigger::Before(step) => write!(f, "@{step}"),
            Trigger::When(condition) => write!(f, "when {condition}:"),
            Trigger::Every(condition) => write!(f, "every {condition}:"),
        }
    }
}

impl fmt::Display for Condition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Condition::Sent(pattern) => write!(f, "sent {pattern}"),
            Condition::Role(selector, Some(node)) => write!(f, "{} {node}", selector.name),
            Condition::Role(reading, None) | Condition::Goal(reading) => f.write_str(reading.name),
            Condition::Invariant(name) => f.write_str(name),
            Condition::Comparison(Some(node), words) => write!(f, "{node} {words}"),
            Condition::Comparison(None, words) => f.write_str(words),
            Condition::Verdict(verdict) => write!(f, "{verdict}"),
            Condition::Not(condition) => write!(f, "not {condition}"),
            Condition::All(parts) => {
                let parts: Vec<String> = parts.iter().map(Condition::to_string).collect();
                f.write_str(&parts.join(" and "))
            }
        }
    }
}

impl fmt::Display for Party {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Party::Anybody => f.write_str("*"),
            Party::Node(node) => write!(f, "{node}"),
            Party::Selector(selector) => f.write_str(selector.name),
        }
    }
}

impl fmt::Display for Action {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Action::Input(template) => write!(f, "{template}"),
            Action::Expect(condition) => write!(f, "expect {condition}"),
            Action::Say(text) => write!(f, "say {text}"),
            Action::Stop => f.write_str("stop"),
        }
    }
}

impl From<Input> for Action {
    fn from(input: Input) -> Action {
        Action::Input(Template::from(input))
    }
}

impl ScriptError {
    /// Creates an error whose message repeats at most a line of the input.
    pub fn new(line: usize, column: usize, message: impl Into<String>) -> ScriptError {
        ScriptError { line, column, message: abridge(&message.into()) }
    }
}

impl fmt::Display for ScriptError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}, column {}: {}", self.line, self.column, self.message)
    }
}

impl std::error::Error for ScriptError {}
