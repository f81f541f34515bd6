//! Matches a command or a fault against its definitions. The code that [`Syntax`](crate::Syntax) derives calls this.
//!
//! ```
//! use faultline_sim::Span;
//!
//! #[derive(Debug, PartialEq, faultline_kit::Syntax)]
//! enum Fault {
//!     /// The next write is lost.
//!     LoseWrite,
//!     /// A request takes longer.
//!     #[syntax("delay REQUEST SPAN")]
//!     Delay(u8, Span),
//! }
//!
//! assert_eq!("lose-write".parse(), Ok(Fault::LoseWrite));
//! assert_eq!(" delay  7 2s".parse(), Ok(Fault::Delay(7, Span::from_secs(2))));
//! assert_eq!(Fault::Delay(7, Span::from_secs(2)).to_string(), "delay 7 2s");
//! assert_eq!(Fault::DEFINITIONS[1].means, "A request takes longer.");
//! for wrong in ["", "lose-write 1", "delay 7", "delay 300 2s", "delay 7 soon"] {
//!     assert!(wrong.parse::<Fault>().is_err());
//! }
//! ```

use std::num::{IntErrorKind, ParseIntError};
use std::str::FromStr;

use crate::Definition;
use crate::words::format_list;

/// A text that has the form of one definition.
pub struct Match<'a> {
    /// The index of the definition.
    pub index: usize,
    arguments: Vec<&'a str>,
}

impl Match<'_> {
    /// Parses the argument at this position.
    pub fn argument<T: FromStr<Err: ArgumentError>>(&self, position: usize) -> Result<T, String> {
        let text = self.arguments[position];
        text.parse().map_err(|error: T::Err| error.explain(text))
    }
}

/// The error of an argument's parser.
pub trait ArgumentError {
    /// Returns the message for the user who typed `text`.
    fn explain(self, text: &str) -> String;
}

impl ArgumentError for String {
    fn explain(self, _: &str) -> String {
        self
    }
}

impl ArgumentError for std::convert::Infallible {
    fn explain(self, _: &str) -> String {
        match self {}
    }
}

impl ArgumentError for ParseIntError {
    fn explain(self, text: &str) -> String {
        match self.kind() {
            IntErrorKind::PosOverflow => format!("`{text}` is too large; use a smaller number"),
            _ => format!("`{text}` is not a whole number such as 0 or 1"),
        }
    }
}

/// Formats an argument so that it can be parsed again. Only a duration is displayed differently, as `2 s`.
pub fn to_script<T: std::fmt::Display + 'static>(argument: &T) -> String {
    let span = (argument as &dyn std::any::Any).downcast_ref::<faultline_sim::Span>();
    span.map_or_else(|| argument.to_string(), |span| span.to_script())
}

/// Finds the first definition that `text` matches. The error lists the definitions, and the keywords in `besides`.
pub fn find<'a>(
    text: &'a str,
    definitions: &[Definition],
    besides: &[&str],
    is_command: bool,
) -> Result<Match<'a>, String> {
    for (index, definition) in definitions.iter().enumerate() {
        if let Some(arguments) = split_arguments(definition.name, text) {
            return Ok(Match { index, arguments });
        }
    }

    let own = definitions.iter().map(|definition| format!("`{}`", definition.example()));
    let known: Vec<_> = besides.iter().map(|keyword| format!("`{keyword}`")).chain(own).collect();
    let known = format_list(&known);
    Err(if is_command {
        format!("there is no command `{text}`; this lab has {known}")
    } else {
        format!("this lab has no fault `{text}`; it has {known}")
    })
}

/// Returns the text of each placeholder. A placeholder at the end takes all remaining words.
fn split_arguments<'a>(syntax: &str, text: &'a str) -> Option<Vec<&'a str>> {
    let mut rest = text.trim();
    let mut arguments = Vec::new();
    let mut expected = syntax.split(' ').peekable();
    while let Some(pattern) = expected.next() {
        let split = expected.peek().and_then(|_| rest.split_once(char::is_whitespace));
        let (word, after) = split.unwrap_or((rest, ""));
        if !word.is_empty() && pattern.contains(|it: char| it.is_ascii_uppercase() || it == '|') {
            arguments.push(word);
        } else if word != pattern {
            return None;
        }
        rest = after.trim_start();
    }
    Some(arguments)
}
