//! A `faultline` code block of a course page: a script or a lesson, with options in `# figure:` comments.
//!
//! ```text
//! # figure: loop show=breaker sliders=rate
//! # offer Repair it: command s1 mend
//! lab breaker seed=1 rate=20
//! 1s fault s1 failing 100%
//! 6s stop
//! ```
//!
//! The manual's page `docs/course_pages.md` lists the options.

mod buttons;
mod validate;

use faultline_kit::Lab;
use faultline_play::script::{self, Script, ScriptError};
use faultline_play::share::embed::{Embed, Ui};
use faultline_play::share::link::{Link, Playhead, Reader, encode, pairs, read_actions, unpack};

use crate::lesson::{self, Button};
use crate::practice;

pub use validate::{check, check_reference};

/// Maximum size of a block, in bytes. The block must fit into its frame's URL.
pub const BLOCK_MAX: usize = 128 << 10;

/// Maximum number of `offer` lines in a block.
pub const OFFERS_MAX: usize = 8;

/// The options that make a block a small figure.
const FIGURE_OPTIONS: [&str; 4] = ["loop", "show", "chart", "sliders"];
/// The options that name built-in content, in place of a text.
const CONTENT_OPTIONS: [&str; 3] = ["learn", "compare", "lab"];
/// The remaining options that are not frame options.
const OTHER_OPTIONS: [&str; 8] =
    ["versus", "caption", "title", "height", "remember", "run", "view", "at"];

/// The kind of content in a block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BlockKind {
    /// A script or a design.
    Script,
    /// A lesson, a challenge or an outage.
    Lesson,
    /// Only options, which name a built-in lab, comparison or lesson.
    BuiltIn,
}

/// A block whose options have been parsed.
#[derive(Clone, Debug, PartialEq)]
pub struct Block {
    /// The kind of content.
    pub kind: BlockKind,
    /// The script or lesson. Options and a script's `offer` lines are blank, so the line numbers are the block's.
    pub text: String,
    /// The buttons of a figure.
    pub offers: Vec<Button>,
    options: Vec<BlockOption>,
    /// The link parameters that describe the run, such as `scenario`.
    run: Vec<(String, String)>,
}

#[derive(Clone, Debug, PartialEq)]
struct BlockOption {
    line: usize,
    name: String,
    value: String,
}

/// Returns whether `embed.js` converts a code block with this language and text.
pub fn is_block(language: &str, text: &str) -> bool {
    language == "faultline" || options_in(text).is_some()
}

impl Block {
    /// Parses a block's options and classifies its text. The text itself is not parsed, so no lab is needed.
    pub fn read(text: &str) -> Result<Block, ScriptError> {
        Block::from_query(&[("text".to_string(), text.to_string())])
    }

    /// Parses the query of `#/embed/block`. The parameter `text` is the block, and the others override its options.
    pub fn from_query(query: &[(String, String)]) -> Result<Block, ScriptError> {
        let text = query.iter().find(|(name, _)| name == "text");
        let mut block = Block::parse_lines(text.map_or("", |(_, text)| text.as_str()))?;
        for (name, value) in query.iter().filter(|(name, _)| name != "text").cloned() {
            if is_option(&name) {
                block.set_option(BlockOption { line: 1, name, value })
            } else {
                block.run.push((name, value))
            }
        }

        let run = pairs(block.option("run").unwrap_or_default());
        block.run.extend(run);
        for option in &block.options {
            check_option(option).map_err(|message| error_in_line(option.line, message))?;
        }

        block.check_combination()?;
        Ok(block)
    }

    /// Returns an option's value. An option without a value has the value `1`.
    pub fn option(&self, name: &str) -> Option<&str> {
        self.options.iter().find(|it| it.name == name).map(|it| it.value.as_str())
    }

    /// Returns whether the block is a small figure rather than a whole lab.
    pub fn is_figure(&self) -> bool {
        self.option("ui") == Some("figure")
            || !self.offers.is_empty()
            || FIGURE_OPTIONS.iter().any(|name| self.option(name).is_some())
    }

    /// Returns the block's frame options.
    pub fn embed(&self) -> Embed {
        Embed::read(&self.frame_query()).embed
    }

    /// Returns the id of the block's lab. For a comparison of two labs, returns the first.
    pub fn lab_id(&self) -> Result<&'static str, ScriptError> {
        let named = |id: &str| script::lab_named(id).map(|lab| lab.id);
        let found = match self.content() {
            Some(("learn", id)) => lesson::listed(id).map(|it| it.lab).ok_or_else(|| {
                format!("there is no lesson `{id}`; use the id at the end of the lesson's URL")
            }),
            Some(("compare", id)) => {
                faultline_kit::catalogue::pair(id).map_or_else(|| named(id), |it| Ok(it.labs[0]))
            }
            Some((_, id)) => named(id),
            None if practice::is_request(&self.text) => {
                Ok(practice::PracticeLine::read(&self.text)?.lab)
            }
            None if self.kind == BlockKind::Lesson => {
                let first = lesson::outline(&self.text).labs.first().copied();
                first.ok_or_else(|| "this lesson needs a line such as `lab raft`".to_string())
            }
            None => script::lab_of(&self.text).map(|lab| lab.id),
        };

        let line = self.text.lines().position(is_statement).unwrap_or_default() + 1;
        found.map_err(|message| error_in_line(line, message))
    }

    /// Returns whether the block shows a single run, which [`Block::script`] describes.
    pub fn has_script(&self) -> bool {
        self.kind == BlockKind::Script || self.option("lab").is_some()
    }

    /// Parses the block's own script, or the run that its `lab` and `run` options describe.
    pub fn script(&self, lab: &'static Lab) -> Result<Script, ScriptError> {
        if self.kind != BlockKind::BuiltIn {
            let reviewed = script::review(&self.text, &[lab])?;
            let fatal = reviewed.findings.into_iter().find(|finding| finding.is_fatal);
            return fatal.map_or(Ok(reviewed.script), |finding| Err(finding.error));
        }

        let (mut query, notices) = unpack(&self.run);
        query.retain(|(name, _)| name != "v");
        let reading = Link::read(lab, &query).startable();
        if let Some(notice) = notices.into_iter().chain(reading.notices).next() {
            return Err(self.error_in("run", notice));
        }

        let link = reading.link;
        let reader = Reader { acts: read_actions, script: script::read_with };
        let script = link.script().or_else(|| link.scenario_script(reader, &query));
        Ok(script.unwrap_or(Script { setup: link.setup, lines: Vec::new(), digest: None }))
    }

    /// Returns the route of the ordinary frame that shows the block, unless it is a figure.
    pub fn route(&self) -> Result<String, ScriptError> {
        let lab = self.lab_id()?;
        let path = match self.content() {
            None if self.kind == BlockKind::Lesson => "learn".to_string(),
            _ if self.option("versus").is_some() => format!("compare/{lab}"),
            None | Some(("lab", _)) => format!("lab/{lab}"),
            Some((page, id)) => format!("{page}/{}", encode(id)),
        };

        let query = self.content_query().into_iter().chain(self.frame_query());
        let query: Vec<String> =
            query.map(|(name, value)| format!("{}={}", encode(&name), encode(&value))).collect();
        Ok(format!("/embed/{path}?{}", query.join("&")))
    }

    /// Returns the link parameters that describe the block's run, lesson or comparison.
    fn content_query(&self) -> Vec<(String, String)> {
        let text =
            (self.kind != BlockKind::BuiltIn).then(|| ("script".to_string(), self.text.clone()));
        let versus = self.option("versus").map(|it| ("versus".to_string(), it.to_string()));
        text.into_iter().chain(versus).chain(self.run.clone()).collect()
    }

    /// Returns an error in the line that has this option.
    pub(crate) fn error_in(&self, option: &str, message: String) -> ScriptError {
        let found = self.options.iter().find(|it| it.name == option);
        error_in_line(found.map_or(1, |it| it.line), message)
    }

    /// Returns the option that names built-in content, with its value.
    fn content(&self) -> Option<(&'static str, &str)> {
        CONTENT_OPTIONS.into_iter().find_map(|name| Some((name, self.option(name)?)))
    }

    fn frame_query(&self) -> Vec<(String, String)> {
        let is_passed_on = |name: &str| Embed::knows(name) || ["view", "at"].contains(&name);
        let options = self.options.iter().filter(|it| is_passed_on(&it.name));
        options.map(|it| (it.name.clone(), it.value.clone())).collect()
    }

    fn set_option(&mut self, option: BlockOption) {
        self.options.retain(|other| other.name != option.name);
        self.options.push(option);
    }

    fn parse_lines(text: &str) -> Result<Block, ScriptError> {
        if text.len() > BLOCK_MAX {
            let message = format!("a block may have at most {} KiB", BLOCK_MAX >> 10);
            return Err(error_in_line(1, message));
        }

        let mut block = Block {
            kind: if lesson::is_lesson(text) { BlockKind::Lesson } else { BlockKind::Script },
            text: String::new(),
            offers: Vec::new(),
            options: Vec::new(),
            run: Vec::new(),
        };

        for (content, line) in text.trim_start_matches('\u{feff}').lines().zip(1..) {
            if let Some(options) = options_in(content) {
                parse_options(options, line)?.into_iter().for_each(|it| block.set_option(it));
            } else if let Some(offer) = offer_in(content)
                && block.kind == BlockKind::Script
            {
                block.offers.push(parse_offer(offer, line)?);
            } else {
                block.text.push_str(content);
            }
            block.text.push('\n');
        }

        if let Some(extra) = block.offers.get(OFFERS_MAX) {
            let message = format!("a figure may have at most {OFFERS_MAX} `offer` lines");
            return Err(error_in_line(extra.line, message));
        }

        if !block.text.lines().any(is_statement) {
            block.kind = BlockKind::BuiltIn;
        }
        Ok(block)
    }

    fn check_combination(&self) -> Result<(), ScriptError> {
        let named = CONTENT_OPTIONS.iter().filter(|name| self.option(name).is_some()).count();
        let message = if named + usize::from(self.kind != BlockKind::BuiltIn) != 1 {
            "a block needs exactly one of these: a script, a lesson, `lab=ID`, `compare=ID` or `learn=ID`"
        } else if self.kind == BlockKind::Script && self.option("run").is_some() {
            "`run` cannot change a script: put the settings in its `lab` line"
        } else if self.option("versus").is_some() && !self.has_script() {
            "`versus` needs a script or `lab=ID`"
        } else if self.is_figure() && (!self.has_script() || self.option("versus").is_some()) {
            "a lesson or a comparison cannot be a small figure: remove `ui=figure`, `loop`, `show`, `chart`, `sliders` and `offer`"
        } else if self.is_figure() && self.option("ui").is_some_and(|ui| ui != "figure") {
            "`loop`, `show`, `chart`, `sliders` and `offer` need `ui=figure`"
        } else {
            return Ok(());
        };

        Err(error_in_line(1, message.to_string()))
    }
}

pub(crate) fn error_in_line(line: usize, message: String) -> ScriptError {
    ScriptError::new(line, 1, message)
}

fn block_option_names() -> Vec<&'static str> {
    FIGURE_OPTIONS.into_iter().chain(CONTENT_OPTIONS).chain(OTHER_OPTIONS).collect()
}

fn is_option(name: &str) -> bool {
    Embed::knows(name) || block_option_names().contains(&name)
}

fn is_statement(line: &str) -> bool {
    !line.trim().is_empty() && !line.trim_start().starts_with('#')
}

/// Returns the text after a leading `# figure:`.
fn options_in(line: &str) -> Option<&str> {
    line.trim_start().strip_prefix('#')?.trim_start_matches(' ').strip_prefix("figure:")
}

/// Returns the text after a leading `offer` or `# offer`.
fn offer_in(line: &str) -> Option<&str> {
    line.trim_start().trim_start_matches(['#', ' ']).strip_prefix("offer ")
}

/// Parses options of the forms `name`, `name=value` and `name="two words"`.
fn parse_options(text: &str, line: usize) -> Result<Vec<BlockOption>, ScriptError> {
    if text.contains("=“") || text.contains("=„") {
        let message = "put the value in straight quotation marks (\"), not curly ones";
        return Err(error_in_line(line, message.to_string()));
    }
    if !text.matches('"').count().is_multiple_of(2) {
        return Err(error_in_line(line, "a closing `\"` is missing in this line".to_string()));
    }

    let mut is_quoted = false;
    let words = text.split(|character: char| {
        is_quoted ^= character == '"';
        character.is_whitespace() && !is_quoted
    });

    let option = |word: &str| {
        let (name, value) = word.split_once('=').unwrap_or((word, "1"));
        if !is_option(name) {
            let message = format!(
                "there is no option `{name}`; there are {}, and frame options such as ui, id, t and speed. Put a value with spaces in quotation marks",
                block_option_names().join(", ")
            );
            return Err(error_in_line(line, message));
        }
        Ok(BlockOption { line, name: name.to_string(), value: value.replace('"', "") })
    };

    words.filter(|word| !word.is_empty()).map(option).collect()
}

fn parse_offer(text: &str, line: usize) -> Result<Button, ScriptError> {
    let (label, action) = text.split_once(':').unwrap_or_default();
    if label.trim().is_empty() || action.trim().is_empty() {
        let message =
            "expected a label and an action, such as `offer Kill the leader: crash leader`";
        return Err(error_in_line(line, message.to_string()));
    }
    Ok(Button { line, label: label.trim().to_string(), action: action.trim().to_string() })
}

/// Checks the values that do not depend on the lab.
fn check_option(BlockOption { name, value, .. }: &BlockOption) -> Result<(), String> {
    let is_height = value.parse::<u32>().is_ok_and(|px| (50..=4_000).contains(&px));
    let expected = match (name.as_str(), value.as_str()) {
        ("ui", "figure") | ("loop", "0" | "1") | ("remember", "on" | "off") => return Ok(()),
        ("ui", ui) if Ui::ALL.iter().all(|(_, word)| *word != ui) => {
            "one of figure, std, full, min, none"
        }
        ("at", _) if Playhead::read(value).is_none() => {
            "the value of a link's `at`, such as 54@1300"
        }
        ("loop", _) => "0 or 1",
        ("remember", _) => "on or off",
        ("height", _) if !is_height => "a number of pixels from 50 to 4000",
        _ => {
            return Embed::read(&[(name.clone(), value.clone())]).notices.pop().map_or(Ok(()), Err);
        }
    };

    Err(format!("`{name}` must be {expected}, not `{value}`"))
}
