//! The syntax of one line. A [`Statement`] keeps only what was written, so a form can change the statement and print it
//! again.

use std::fmt;

use super::DesignPartKind;
use super::settings::{closest_match, truncate_word};

/// An error message, with its column counted from 1.
pub type ColumnError = (usize, String);

/// A token in lower case, with its column counted from 1.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Token {
    /// The text of the token.
    pub text: String,
    /// The column of the token's first character.
    pub column: usize,
}

/// A setting as it was written: its name and its value.
pub type Assignment = (Token, Token);

/// A clause of a call, such as `retry attempts=3` or `timeout 1s`.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Clause {
    /// The first word.
    pub keyword: Token,
    /// The value after `timeout`, `bulkhead`, `hedge` or `share`.
    pub argument: Option<Token>,
    /// The settings after `retry` or `breaker`.
    pub settings: Vec<Assignment>,
}

/// The content of a line.
#[derive(Clone, Debug, PartialEq)]
pub enum Statement {
    /// `service web threads=16`
    Part { kind: DesignPartKind, name: Token, settings: Vec<Assignment> },
    /// `web -> db: timeout 1s`
    Call { from: Token, to: Token, clauses: Vec<Clause> },
    /// `goal people 99% within 500ms`
    Goal { part: Option<Token>, share: Token, within: Token },
}

const CLAUSE_KEYWORDS: [&str; 9] =
    ["timeout", "retry", "breaker", "bulkhead", "hedge", "deadline", "optional", "each", "share"];

/// The accepted spellings of units, each paired with the canonical spelling.
const UNIT_SPELLINGS: [(&str, &str); 16] = [
    ("ms", "ms"),
    ("msec", "ms"),
    ("milliseconds", "ms"),
    ("s", "s"),
    ("sec", "s"),
    ("second", "s"),
    ("seconds", "s"),
    ("min", "min"),
    ("minute", "min"),
    ("minutes", "min"),
    ("%", "%"),
    ("percent", "%"),
    ("/s", "/s"),
    ("req/s", "/s"),
    ("rps", "/s"),
    ("qps", "/s"),
];

impl Token {
    /// Returns a token without a position, for text that a form generates.
    pub fn new(text: impl Into<String>) -> Token {
        Token { text: text.into(), column: 0 }
    }

    /// Returns an error at this token.
    pub fn error<T>(&self, message: impl Into<String>) -> Result<T, ColumnError> {
        Err((self.column, message.into()))
    }

    fn is_punctuation(&self) -> bool {
        matches!(self.text.as_str(), "->" | ":" | "," | "=")
    }
}

/// Splits a line into its code and its comment. The comment includes the spaces before `#` or `//`.
pub fn split_comment(line: &str) -> (&str, &str) {
    let start = line.find('#').into_iter().chain(line.find("//")).min();
    line.split_at(line[..start.unwrap_or(line.len())].trim_end().len())
}

/// Splits code into words and punctuation. A number and its unit become one token.
pub fn tokenize(code: &str) -> Vec<Token> {
    let plain = |letter: char| match letter {
        '\u{2010}'..='\u{2015}' | '\u{2212}' => '-',
        '\u{200b}'..='\u{200f}' | '\u{feff}' => ' ',
        ';' => ',',
        letter => letter,
    };

    let letters: Vec<char> = code.chars().map(plain).collect();
    let is_digit = |index: usize| letters.get(index).is_some_and(char::is_ascii_digit);
    let mut words = Vec::<Token>::new();
    let mut index = 0;

    let mut is_open = false;
    while index < letters.len() {
        let (sign, length) = match letters[index..] {
            ['-', '-', '>', ..] => (Some("->"), 3),
            ['-' | '=', '>', ..] => (Some("->"), 2),
            ['→' | '⟶', ..] => (Some("->"), 1),
            [',', ..] if !(is_open && is_digit(index - 1) && is_digit(index + 1)) => (Some(","), 1),
            [':', ..] => (Some(":"), 1),
            ['=', ..] => (Some("="), 1),
            _ => (None, 1),
        };

        let letter = letters[index];
        let column = index + 1;
        match (sign, words.last_mut()) {
            (Some(sign), _) => words.push(Token { text: sign.into(), column }),
            _ if letter.is_whitespace() => {}
            (None, Some(word)) if is_open => word.text.extend(letter.to_lowercase()),
            (None, _) => words.push(Token { text: letter.to_lowercase().collect(), column }),
        }

        is_open = sign.is_none() && !letter.is_whitespace();
        index += length;
    }

    words.dedup_by(|next, number| {
        let is_number =
            number.text.chars().all(|letter| letter.is_ascii_digit() || ".,".contains(letter));
        let joins = is_number
            && !number.is_punctuation()
            && UNIT_SPELLINGS.iter().any(|(unit, _)| *unit == next.text);
        if joins {
            number.text.push_str(&next.text);
        }
        joins
    });

    words.dedup_by(|next, first| {
        let is_breaker = first.text == "circuit" && next.text == "breaker";
        if is_breaker {
            first.text.clone_from(&next.text);
        }
        is_breaker
    });

    words.iter_mut().for_each(|word| normalize_number(&mut word.text));
    words
}

/// Rewrites `1,000` as `1000`, `0,5sec` as `0.5s` and `.5s` as `0.5s`. `1,500s` is left unchanged, because its comma
/// could be a decimal or a thousands separator.
fn normalize_number(text: &mut String) {
    let unit =
        text.trim_start_matches(|letter: char| letter.is_ascii_digit() || ".,".contains(letter));
    let number = &text[..text.len() - unit.len()];
    if !number.contains(|letter: char| letter.is_ascii_digit()) {
        return;
    }

    let unit = UNIT_SPELLINGS
        .iter()
        .find(|(spelling, _)| *spelling == unit)
        .map_or(unit, |(_, unit)| unit);
    let number = match number.split_once(',') {
        Some((_, digits)) if digits.len() != 3 => number.replace(',', "."),
        Some(_) if matches!(unit, "" | "ms" | "/s") => number.replace(',', ""),
        _ if number.starts_with('.') => format!("0{number}"),
        _ => number.into(),
    };
    *text = number + unit;
}

/// Parses tokens from left to right.
struct Parser<'a> {
    rest: &'a [Token],
    /// The column after the last token.
    end_column: usize,
}

impl<'a> Parser<'a> {
    fn new(words: &'a [Token]) -> Parser<'a> {
        Parser {
            rest: words,
            end_column: words.last().map_or(1, |word| word.column + word.text.chars().count()),
        }
    }

    fn peek(&self, ahead: usize) -> &'a str {
        self.rest.get(ahead).map_or("", |word| &word.text)
    }

    fn skip_if(&mut self, text: &str) -> bool {
        let is_next = self.peek(0) == text;
        self.rest = &self.rest[usize::from(is_next)..];
        is_next
    }

    fn expect_word(&mut self, expected: &str) -> Result<Token, ColumnError> {
        match self.rest.split_first() {
            Some((word, _)) if word.is_punctuation() => {
                word.error(format!("expected {expected}, not `{}`", word.text))
            }
            Some((word, rest)) => {
                self.rest = rest;
                Ok(word.clone())
            }
            None => Err((self.end_column, format!("expected {expected}"))),
        }
    }

    /// Reads `NAME=VALUE`. The `=` may be omitted if a value follows.
    fn parse_assignment(&mut self) -> Result<Assignment, ColumnError> {
        let name = self.expect_word("a setting such as `threads=8`")?;
        let has_sign = self.skip_if("=") || self.skip_if(":");
        if !has_sign && (self.rest.is_empty() || self.peek(0) == "," || self.peek(1) == "=") {
            let text = truncate_word(&name.text);
            return name.error(format!(
                "`{text}` is not a setting with a value; write settings as `name=value`"
            ));
        }

        let value = self.expect_word(&format!("a value after `{}=`", truncate_word(&name.text)))?;
        Ok((name, value))
    }

    fn parse_settings(mut self) -> Result<Vec<Assignment>, ColumnError> {
        let mut settings = Vec::new();
        self.skip_if(":");
        while !self.rest.is_empty() {
            settings.push(self.parse_assignment()?);
            self.skip_if(",");
        }
        Ok(settings)
    }

    fn parse_clauses(mut self) -> Result<Vec<Clause>, ColumnError> {
        let mut clauses = Vec::new();
        self.skip_if(":");
        while !self.rest.is_empty() {
            clauses.push(self.parse_clause()?);
            self.skip_if(",");
        }
        Ok(clauses)
    }

    fn parse_clause(&mut self) -> Result<Clause, ColumnError> {
        if self.peek(0) == "->" {
            return self.rest[0]
                .error("a line has one call; write the next call on a line of its own");
        }

        let mut keyword = self.expect_word("a policy such as `timeout 1s`")?;
        if matches!(keyword.text.as_str(), "circuit-breaker" | "circuitbreaker") {
            keyword.text = "breaker".into();
        }
        self.skip_if(":");

        let mut clause = Clause::default();
        match keyword.text.as_str() {
            "timeout" | "bulkhead" | "hedge" | "share" => {
                self.skip_if("=");
                let example = match keyword.text.as_str() {
                    "timeout" => "a time, as in `timeout 500ms`",
                    "hedge" => "a time, as in `hedge 100ms`",
                    "bulkhead" => "a number, as in `bulkhead 8`",
                    _ => "a share, as in `share 20%`",
                };
                clause.argument = Some(self.expect_word(example)?);
            }
            "retry" | "breaker" => loop {
                // Two settings may also be separated by a comma.
                let ahead = usize::from(self.peek(0) == ",");
                let next = self.peek(ahead);
                if next.is_empty()
                    || CLAUSE_KEYWORDS.contains(&next)
                    || ahead == 1 && self.peek(2) != "="
                {
                    break;
                }
                if keyword.text == "retry" && next.parse::<u64>().is_ok() {
                    return self.rest[ahead].error(format!(
                        "the number needs a name; did you mean `attempts={next}`?"
                    ));
                }

                self.skip_if(",");
                clause.settings.push(self.parse_assignment()?);
            },
            "deadline" if self.peek(0).starts_with(|it: char| it.is_ascii_digit() || it == '=') => {
                return keyword.error("`deadline` passes the caller's deadline on, and takes no time; use `timeout` to set a time");
            }
            "optional" | "each" | "deadline" => {}
            other => {
                return keyword.error(unknown_word_message(
                    other,
                    "a policy",
                    CLAUSE_KEYWORDS.into_iter(),
                ));
            }
        }

        Ok(Clause { keyword, ..clause })
    }

    fn parse_goal(mut self) -> Result<Statement, ColumnError> {
        const EXAMPLE: &str = "as in `goal 99% within 500ms`";
        self.skip_if(":");
        let has_part = self.peek(0).starts_with(char::is_alphabetic) && self.peek(1) != "within";
        let part = if has_part { Some(self.expect_word("a part")?) } else { None };
        self.skip_if(":");

        let share = self.expect_word(&format!("a share, {EXAMPLE}"))?;
        if !self.skip_if("within") && !self.skip_if("in") {
            let column = self.rest.first().map_or(self.end_column, |word| word.column);
            return Err((column, format!("expected `within` and a time, {EXAMPLE}")));
        }

        let within = self.expect_word(&format!("a time, {EXAMPLE}"))?;
        match self.rest.first() {
            Some(extra) => extra.error(format!(
                "unexpected `{}` after the goal's time",
                truncate_word(&extra.text)
            )),
            None => Ok(Statement::Goal { part, share, within }),
        }
    }
}

/// Returns the error message for an unknown word. The message suggests the closest known word. If no known word is
/// close, the message lists all known words.
pub fn unknown_word_message<'a>(
    word: &str,
    expected: &str,
    known: impl Iterator<Item = &'a str> + Clone,
) -> String {
    let text = truncate_word(word);
    match closest_match(word, known.clone()) {
        Some(suggestion) => format!("`{text}` is not {expected}; did you mean `{suggestion}`?"),
        None => {
            format!(
                "`{text}` is not {expected}; use one of: {}",
                known.collect::<Vec<_>>().join(", ")
            )
        }
    }
}

/// Parses a list of settings.
pub fn parse_settings(words: &[Token]) -> Result<Vec<Assignment>, ColumnError> {
    Parser::new(words).parse_settings()
}

/// Parses the clauses of a call.
pub fn parse_clauses(words: &[Token]) -> Result<Vec<Clause>, ColumnError> {
    Parser::new(words).parse_clauses()
}

/// Parses a line. Returns `None` if it is empty or only a comment.
pub fn parse_statement(line: &str) -> Result<Option<Statement>, ColumnError> {
    let words = tokenize(split_comment(line).0);
    let mut reader = Parser::new(&words);
    if words.is_empty() {
        return Ok(None);
    }

    let first = reader.expect_word("a part, a call or a goal")?;
    if reader.skip_if("->") {
        let to = reader.expect_word("the name of the part that is called")?;
        return Ok(Some(Statement::Call { from: first, to, clauses: reader.parse_clauses()? }));
    }
    if first.text == "goal" {
        return reader.parse_goal().map(Some);
    }
    let Some(kind) = DesignPartKind::from_keyword(&first.text) else {
        let suggestion = match (first.text.as_str(), reader.peek(0)) {
            (from, ">" | "-" | "to" | "calls") => {
                format!("{} -> {}", truncate_word(from), truncate_word(reader.peek(1)))
            }
            ("server" | "servers" | "worker", _) => "service".into(),
            ("db" | "store", _) => "database".into(),
            ("lb" | "loadbalancer" | "load-balancer", _) => "balancer".into(),
            ("client" | "clients", _) => "users".into(),
            (other, _) => {
                let known =
                    DesignPartKind::ALL.into_iter().map(DesignPartKind::keyword).chain(["goal"]);
                return first.error(unknown_word_message(other, "a kind of part", known));
            }
        };
        return first
            .error(format!("expected a part, a call or a goal; did you mean `{suggestion}`?"));
    };

    let expected = format!("a name, as in `{} {}`", kind.keyword(), kind.default_name());
    if reader.peek(1) == "=" {
        return reader.rest[0].error(format!("expected {expected}"));
    }

    let name = reader.expect_word(&expected)?;
    if reader.peek(0) == "->" {
        return reader.rest[0].error("a call needs a line of its own, as in `web -> db`");
    }
    Ok(Some(Statement::Part { kind, name, settings: reader.parse_settings()? }))
}

fn write_settings(f: &mut fmt::Formatter<'_>, settings: &[Assignment]) -> fmt::Result {
    settings.iter().try_for_each(|(name, value)| write!(f, " {}={}", name.text, value.text))
}

impl fmt::Display for Statement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Statement::Part { kind, name, settings } => {
                write!(f, "{} {}", kind.keyword(), name.text)?;
                write_settings(f, settings)
            }
            Statement::Call { from, to, clauses } => {
                write!(f, "{} -> {}", from.text, to.text)?;
                for (index, clause) in clauses.iter().enumerate() {
                    write!(f, "{} {}", if index == 0 { ":" } else { "," }, clause.keyword.text)?;
                    clause
                        .argument
                        .iter()
                        .try_for_each(|argument| write!(f, " {}", argument.text))?;
                    write_settings(f, &clause.settings)?;
                }
                Ok(())
            }
            Statement::Goal { part, share, within } => {
                f.write_str("goal")?;
                part.iter().try_for_each(|part| write!(f, " {}", part.text))?;
                write!(f, " {} within {}", share.text, within.text)
            }
        }
    }
}
