//! The placeholders in the syntax of a lab's commands and faults, and the values that replace them.

use faultline_sim::{NodeId, Span};

use crate::Definition;

/// A word that stands for an argument in a command's or a fault's syntax, such as `SPAN` in `slow SPAN`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Placeholder {
    /// `KEY`: a key of a store.
    Key,
    /// `VALUE`: a whole number.
    Value,
    /// `NUMBERS`: several whole numbers.
    Numbers,
    /// `RECORD` or `STRIPE`: a position in storage, starting at 1.
    Record,
    /// `BIT`: a position in a record, starting at 0.
    Bit,
    /// `REQUEST`: the id of a request in progress.
    Request,
    /// `SPAN` or `TIME`: a duration.
    Span,
    /// `SHARE`: a percentage of at most 100.
    Share,
    /// `FACTOR`: a percentage that may exceed 100.
    Factor,
    /// `SETTING`: a setting of a design, as `name=value`.
    Setting,
    /// `SERVER` or `NODE`: a node.
    Server,
    /// `SERVERS`: several nodes.
    Servers,
    /// `FFFFS`: a sequence of failures and successes. The name is itself a valid value.
    Pattern,
    /// `WORD`: any word. The name is itself a valid value.
    Word,
    /// One of several words, as in `attack|retreat`.
    OneOf(&'static str),
}

/// A source of random numbers: given `n`, it draws from `0..n`.
type Draw<'a> = &'a mut dyn FnMut(u64) -> u64;

impl Placeholder {
    /// Returns the placeholder with this name, or `None` for a literal word.
    pub fn named(word: &'static str) -> Option<Placeholder> {
        Some(match word {
            "KEY" => Self::Key,
            "VALUE" => Self::Value,
            "NUMBERS" => Self::Numbers,
            "RECORD" | "STRIPE" => Self::Record,
            "BIT" => Self::Bit,
            "REQUEST" => Self::Request,
            "SPAN" | "TIME" => Self::Span,
            "SHARE" => Self::Share,
            "FACTOR" => Self::Factor,
            "SETTING" => Self::Setting,
            "SERVER" | "NODE" => Self::Server,
            "SERVERS" => Self::Servers,
            "FFFFS" => Self::Pattern,
            "WORD" => Self::Word,
            _ if word.contains('|') => Self::OneOf(word),
            _ => return None,
        })
    }

    /// Returns the placeholders in a syntax.
    pub fn all_in(syntax: &Definition) -> impl Iterator<Item = Placeholder> {
        syntax.name.split(' ').filter_map(Self::named)
    }

    /// Replaces the placeholders in a syntax, from left to right.
    pub fn fill(syntax: &Definition, value: &mut dyn FnMut(Placeholder) -> String) -> String {
        let fill = |word| Self::named(word).map_or_else(|| word.to_string(), &mut *value);
        syntax.name.split(' ').map(fill).collect::<Vec<_>>().join(" ")
    }

    /// Returns a typical value.
    pub fn example(self) -> &'static str {
        match self {
            Self::Key => "x",
            Self::Value | Self::Record | Self::Bit | Self::Request => "1",
            Self::Numbers => "4 2 7 4",
            Self::Span => "200ms",
            Self::Share => "50%",
            Self::Factor => "200%",
            Self::Setting => "threads=16",
            Self::Server => "n2",
            Self::Servers => "n1 n2 n3",
            Self::Pattern => "FFFFS",
            Self::Word => "WORD",
            Self::OneOf(words) => words.split('|').next().unwrap_or(words),
        }
    }

    /// Draws an arbitrary value for the adversary, in a lab with this many `servers`. Returns `None` if the valid
    /// values depend on the lab. Grades depend on these draws, so they must not change.
    pub fn arbitrary_value(self, servers: u64, below: Draw<'_>) -> Option<String> {
        Some(match self {
            // Include `lock` and `config`, to provoke collisions with keys that a lab uses internally.
            Self::Key => one_of("x|y|x|y|lock|config", below),
            Self::Value => below(10).to_string(),
            Self::Numbers => four_digits(below),
            Self::Span => {
                let longest = Span::from_ms([1_000, 250, 50, 10][below(4) as usize]);
                Span(1 + below(longest.0)).to_script()
            }
            Self::Share => format!("{}%", below(101)),
            Self::Server => format!("n{}", 1 + below(servers)),
            Self::Servers => {
                let first = 1 + below(servers);
                let numbers = first..=first + below(servers + 1 - first);
                numbers.map(|number| format!("n{number}")).collect::<Vec<_>>().join(" ")
            }
            Self::OneOf(words) => one_of(words, below),
            Self::Pattern | Self::Word => self.example().into(),
            Self::Record | Self::Bit | Self::Request | Self::Factor | Self::Setting => return None,
        })
    }

    /// Draws a round value for the fault search, whose results learners read.
    pub fn round_value(self, servers: &[NodeId], below: Draw<'_>) -> String {
        match self {
            Self::Key => one_of("x|x|x|y", below),
            Self::Value => one_of("1|2|3|5|10|50|100", below),
            Self::Numbers => four_digits(below),
            Self::Record => one_of("1|1|1|2|3|4", below),
            Self::Bit => below(8).to_string(),
            Self::Span => Self::round_span(below).to_script(),
            Self::Share => one_of("10%|20%|50%|80%|100%", below),
            Self::Server => {
                let server = servers.get(below(servers.len() as u64) as usize);
                server.map(NodeId::to_string).unwrap_or_default()
            }
            Self::Servers => {
                let chosen = servers.iter().filter(|_| below(2) == 0);
                chosen.map(NodeId::to_string).collect::<Vec<_>>().join(" ")
            }
            Self::Pattern => one_of("F|F|FS|SF|FFS|FFFFS", below),
            Self::OneOf(words) => {
                let mut word = one_of(words, below);
                // Simulate an operator's typo, which a correct lab rejects.
                if below(10) == 0 {
                    word.pop();
                }
                word
            }
            Self::Request | Self::Factor | Self::Setting | Self::Word => self.example().into(),
        }
    }

    /// Draws a round duration between 20 ms and 5 s.
    pub fn round_span(below: Draw<'_>) -> Span {
        Span::from_ms([20, 50, 100, 200, 500, 1_000, 2_000, 5_000][below(8) as usize])
    }
}

fn one_of(words: &str, below: Draw<'_>) -> String {
    let words: Vec<&str> = words.split('|').collect();
    words[below(words.len() as u64) as usize].into()
}

fn four_digits(below: Draw<'_>) -> String {
    [(); 4].map(|()| below(10).to_string()).join(" ")
}
