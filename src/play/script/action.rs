//! Parses actions. An action is an [`Input`] that may use a selector such as `leader` in place of a node, and the word
//! `it` or a description in place of a message.

use std::fmt;

use faultline_sim::{Input, LinkSettings, MsgId, NodeId, Span};

use super::message_pattern::MessagePattern;
use super::{ActionWords, Party, Verb, suggest, values};

/// Resolves the names in an action. At run time, names are resolved against the current state of the run. During
/// parsing, they are only validated.
pub trait Names {
    /// Resolves a node id or a selector.
    fn node(&self, word: &str) -> Result<NodeId, String>;
    /// Resolves a message id or `it`.
    fn message(&self, word: &str) -> Result<MsgId, String>;
    /// Resolves a description of a message. Without a run, the result is a placeholder that no message has as its id.
    fn matching_message(&self, _pattern: &MessagePattern) -> Result<MsgId, String> {
        Ok(MsgId(0))
    }
    /// Resolves `all`, which stands for each matching message in turn.
    fn each_message(&self, pattern: &MessagePattern) -> Result<MsgId, String> {
        self.matching_message(pattern)
    }

    /// Returns the default link settings.
    fn link(&self) -> LinkSettings;
    /// Checks that the lab has this command or, if `fault` is true, this fault.
    fn request(&self, words: &str, fault: bool) -> Result<(), String>;
    /// Checks that the parameter can be set to `value` while the lab runs.
    fn set(&self, param: &str, value: u64) -> Result<(), String>;
}

/// An input whose nodes may be selectors.
#[derive(Clone, Debug, PartialEq)]
pub struct Template(TemplateForm);

#[derive(Clone, Debug, PartialEq)]
enum TemplateForm {
    /// Contains no selectors, and so is already resolved.
    Resolved(Input),
    /// The action's words, separated by single spaces. They are resolved when the action runs.
    Unresolved(String),
}

/// A word of a line and its starting column, counted from 1.
#[derive(Clone, Copy, Debug)]
pub struct Word<'a> {
    /// The column of the first character.
    pub column: usize,
    /// The word, cleaned for parsing.
    pub text: &'a str,
    /// The word as part of a text for readers. Unlike `text`, it keeps full-width punctuation and joiners.
    pub prose: &'a str,
}

impl<'a> Word<'a> {
    /// Creates a word that needs no cleaning.
    pub fn new(column: usize, text: &'a str) -> Word<'a> {
        Word { column, text, prose: text }
    }
}

/// An error message and the column that it refers to.
#[derive(Debug)]
pub struct ParseError {
    /// The column, counted from 1.
    pub column: usize,
    /// What is wrong, for the user.
    pub message: String,
}

/// The result of parsing a part of a line.
pub type ParseResult<T> = Result<T, ParseError>;

impl Template {
    /// Resolves the template to a concrete input.
    pub fn input(&self, names: &dyn Names) -> Result<Input, String> {
        match &self.0 {
            TemplateForm::Resolved(input) => Ok(input.clone()),
            TemplateForm::Unresolved(text) => {
                read(&words(text, 1), names).map_err(|wrong| wrong.message)
            }
        }
    }

    /// Returns the input if the template needs no resolution.
    pub fn fixed(&self) -> Option<&Input> {
        match &self.0 {
            TemplateForm::Resolved(input) => Some(input),
            TemplateForm::Unresolved(_) => None,
        }
    }

    /// Returns the action's verb and arguments.
    pub fn to_words(&self) -> ActionWords {
        match &self.0 {
            TemplateForm::Resolved(input) => input.into(),
            TemplateForm::Unresolved(text) => {
                ActionWords::parse(text).expect("a template has been parsed")
            }
        }
    }

    /// Returns the name of the timer that the action fires, if it fires one.
    pub fn timer(&self) -> Option<String> {
        let action = self.to_words();
        (action.verb == Verb::Fire).then(|| action.arguments_from(1))
    }

    /// Returns whether the action applies to a message.
    pub(super) fn is_about_message(&self) -> bool {
        self.to_words().verb.is_about_message()
    }

    /// Returns the arguments that may name a node.
    pub fn words(&self) -> impl Iterator<Item = String> {
        let ActionWords { verb, arguments } = self.to_words();
        arguments.into_iter().filter(|word| word != "|").take(verb.node_count())
    }

    /// Parses an action, and validates its words as far as `names` can.
    pub(super) fn read(words: &[Word<'_>], names: &dyn Names) -> ParseResult<Template> {
        let input = read(words, names)?;
        // Only these words can name a node or a message. Lab-specific arguments cannot.
        let named = match input {
            Input::Command(..) | Input::Fault(..) | Input::FireTimer(..) => &words[1..2],
            Input::Set(..) => &[],
            _ => &words[1..],
        };

        let mut parts = named.iter().flat_map(|word| word.text.split('|'));
        let open = parts.any(|part| {
            part == "it" || names.node(part).is_ok_and(|node| node.to_string() != part)
        });

        // Link settings without a latency use the lab's default, which is known only at run time.
        let uses_default_latency = matches!(input, Input::Link(..))
            && !words.iter().any(|word| word.text.starts_with("latency="));
        let is_described = input.message() == Some(MsgId(0));
        if !open && !is_described && !uses_default_latency {
            return Ok(Template(TemplateForm::Resolved(input)));
        }

        let texts: Vec<&str> = words.iter().map(|word| word.text).collect();
        Ok(Template(TemplateForm::Unresolved(texts.join(" "))))
    }
}

impl From<Input> for Template {
    fn from(input: Input) -> Template {
        Template(TemplateForm::Resolved(input))
    }
}

impl fmt::Display for Template {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.0 {
            TemplateForm::Resolved(input) => write!(f, "{input}"),
            TemplateForm::Unresolved(text) => f.write_str(text),
        }
    }
}

/// Splits a text into words. `column` is the column of the text's first character.
pub(super) fn words(text: &str, column: usize) -> Vec<Word<'_>> {
    let mut words = Vec::new();
    let mut begin: Option<(usize, usize)> = None;
    for (char_index, (byte, c)) in text.char_indices().enumerate() {
        match (begin, c.is_whitespace()) {
            (None, false) => begin = Some((byte, char_index)),
            (Some((from, at)), true) => {
                words.push(Word::new(column + at, &text[from..byte]));
                begin = None;
            }
            (None, true) | (Some(_), false) => {}
        }
    }

    if let Some((from, at)) = begin {
        words.push(Word::new(column + at, &text[from..]));
    }
    words
}

/// A cursor over the words of an action.
struct ActionParser<'a> {
    words: &'a [Word<'a>],
    names: &'a dyn Names,
    next_index: usize,
}

fn read(words: &[Word<'_>], names: &dyn Names) -> ParseResult<Input> {
    let mut reader = ActionParser { words, names, next_index: 0 };
    let Word { column, text, .. } = reader.next_word("an action")?;
    let Some(verb) = Verb::from_word(text) else {
        let message = format!("`{text}` is not an action{}", suggest::unknown_verb_hint(text));
        return Err(ParseError { column, message });
    };

    let input = match verb {
        Verb::Crash => Input::Crash(reader.parse_node()?),
        Verb::Restart => Input::Restart(reader.parse_node()?),
        Verb::Wipe => Input::Wipe(reader.parse_node()?),
        Verb::Pause => Input::Pause(reader.parse_node()?),
        Verb::Resume => Input::Resume(reader.parse_node()?),
        Verb::Slow => Input::Slow(reader.parse_node()?, reader.parse_span()?),
        Verb::SlowDisk => Input::SlowDisk(reader.parse_node()?, reader.parse_span()?),
        Verb::Skew => Input::Skew(reader.parse_node()?, reader.parse_skew()?),
        Verb::Cut => Input::Cut(reader.parse_node()?, reader.parse_node()?),
        Verb::Heal if reader.peek() == Some("all") => {
            reader.next_index += 1;
            Input::HealAll
        }
        Verb::Heal => Input::Heal(reader.parse_node()?, reader.parse_node()?),
        Verb::Partition => reader.parse_partition()?,
        Verb::Link => reader.parse_link()?,
        Verb::Drop => Input::Drop(reader.parse_message(0)?),
        Verb::Duplicate => Input::Duplicate(reader.parse_message(0)?),
        Verb::Delay => Input::Delay(reader.parse_message(1)?, reader.parse_span()?),
        Verb::Hurry => Input::Hurry(reader.parse_message(0)?),
        Verb::Corrupt => Input::Corrupt(reader.parse_message(0)?),
        Verb::Fire => Input::FireTimer(reader.parse_node()?, reader.parse_timer_name()?),
        Verb::Command => {
            Input::Command(reader.parse_node()?, reader.parse_command_or_fault(false)?)
        }
        Verb::Fault => Input::Fault(reader.parse_node()?, reader.parse_command_or_fault(true)?),
        Verb::Set => reader.parse_set()?,
    };

    match reader.words.get(reader.next_index) {
        None => Ok(input),
        Some(word) => {
            let message = format!("unexpected `{}` after `{input}`", word.text);
            Err(ParseError { column: word.column, message })
        }
    }
}

impl<'a> ActionParser<'a> {
    fn peek(&self) -> Option<&'a str> {
        self.words.get(self.next_index).map(|word| word.text)
    }

    fn next_word(&mut self, expected: &str) -> ParseResult<Word<'a>> {
        match self.words.get(self.next_index) {
            Some(word) => {
                self.next_index += 1;
                Ok(*word)
            }
            None => Err(ParseError {
                column: self.end_column(),
                message: format!("expected {expected}"),
            }),
        }
    }

    /// Returns the column after the last word.
    fn end_column(&self) -> usize {
        self.words.last().map_or(1, |word| word.column + word.text.chars().count() + 1)
    }

    fn parse_node(&mut self) -> ParseResult<NodeId> {
        let word = self.next_word("a node such as n3")?;
        locate_error_at_word(word, self.names.node(word.text))
    }

    fn parse_message_id(&mut self) -> ParseResult<MsgId> {
        let word = self.next_word("a message such as m17")?;
        locate_error_at_word(word, self.names.message(word.text))
    }

    /// Parses a message before the action's last `kept` words: an id, `it`, or a description after `oldest` or `all`.
    fn parse_message(&mut self, kept: usize) -> ParseResult<MsgId> {
        let is_id = |word: &str| {
            word == "it" || word.to_lowercase().trim_end_matches(',').parse::<MsgId>().is_ok()
        };
        let words = &self.words[..self.words.len() - kept];
        let parse = |words| MessagePattern::parse(words, |it| self.names.node(it).map(Party::Node));
        let pattern = match words.get(1).map(|word| word.text) {
            Some("oldest" | "all") if words.len() == 2 => MessagePattern::ANY,
            Some("oldest" | "all") => parse(&words[1..])?,
            Some(kind)
                if !is_id(kind) && (words.len() > 2 || kind.chars().all(char::is_alphabetic)) =>
            {
                parse(words)?
            }
            _ => return self.parse_message_id(),
        };

        self.next_index = words.len();
        let message = match words[1].text {
            "all" => self.names.each_message(&pattern),
            _ => self.names.matching_message(&pattern),
        };
        locate_error_at_word(words[1], message)
    }

    fn parse_span(&mut self) -> ParseResult<Span> {
        let word = self.next_word("a time such as 50ms")?;
        let read = word.text.parse::<Span>();
        locate_error_at_word(
            word,
            read.map_err(|why| values::time_suggestion(word.text).unwrap_or(why)),
        )
    }

    fn parse_skew(&mut self) -> ParseResult<i32> {
        let word = self.next_word("a skew such as +500ppm")?;
        let number = word.text.strip_suffix("ppm").and_then(|number| number.parse().ok());
        let wrong = || format!("`{}` is not a skew; write it like +500ppm or -20ppm", word.text);
        locate_error_at_word(word, number.ok_or_else(wrong))
    }

    fn parse_timer_name(&mut self) -> ParseResult<String> {
        let word = self.next_word("a timer's name")?;
        let fits = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || "-_".contains(c);
        let wrong = || format!("`{}` is not a timer; timers are written like election", word.text);
        locate_error_at_word(
            word,
            word.text.chars().all(fits).then(|| word.text.to_string()).ok_or_else(wrong),
        )
    }

    fn parse_partition(&mut self) -> ParseResult<Input> {
        let mut groups: Vec<Vec<NodeId>> = vec![Vec::new()];
        while let Some(word) = self.words.get(self.next_index) {
            self.next_index += 1;
            for (i, part) in word.text.split('|').enumerate() {
                if i > 0 {
                    groups.push(Vec::new());
                }
                if !part.is_empty() {
                    let node = locate_error_at_word(*word, self.names.node(part))?;
                    groups.last_mut().expect("there is a group").push(node);
                }
            }
        }

        if groups.len() < 2 || groups.iter().any(Vec::is_empty) {
            let message = "expected groups of nodes such as n1 n2 | n3 n4 n5".to_string();
            return Err(ParseError { column: self.end_column(), message });
        }
        Ok(Input::Partition(groups))
    }

    fn parse_link(&mut self) -> ParseResult<Input> {
        let from = self.parse_node()?;
        let to = self.parse_node()?;
        let mut settings = self.names.link();
        let mut word = self.next_word("a setting such as loss=20% or latency=5ms..15ms")?;
        loop {
            locate_error_at_word(word, settings.set(word.text))?;
            match self.words.get(self.next_index) {
                Some(next) => word = *next,
                None => return Ok(Input::Link(from, to, settings)),
            }
            self.next_index += 1;
        }
    }

    /// Parses a lab-specific command or fault, which takes the rest of the line.
    fn parse_command_or_fault(&mut self, fault: bool) -> ParseResult<String> {
        let first =
            self.next_word(if fault { "a fault of the lab" } else { "a command of the lab" })?;
        let texts: Vec<&str> =
            self.words[self.next_index - 1..].iter().map(|word| word.text).collect();
        self.next_index = self.words.len();
        let text = texts.join(" ");
        locate_error_at_word(first, self.names.request(&text, fault))?;
        Ok(text)
    }

    fn parse_set(&mut self) -> ParseResult<Input> {
        let param = self.next_word("a parameter's name")?;
        let value = self.next_word("a number")?;
        let wrong = || format!("`{}` is not a whole number", value.text);
        let number: u64 = locate_error_at_word(value, value.text.parse().map_err(|_| wrong()))?;
        locate_error_at_word(param, self.names.set(param.text, number))?;
        Ok(Input::Set(param.text.to_string(), number))
    }
}

/// Attaches the column of `word` to an error.
pub(super) fn locate_error_at_word<T>(word: Word<'_>, result: Result<T, String>) -> ParseResult<T> {
    result.map_err(|message| ParseError { column: word.column, message })
}
