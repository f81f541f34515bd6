//! The messages of programs, and the values in them.

use std::fmt::{self, Write};
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use faultline_sim::{Message, MessageLabel, Topic};
use monty_types::{ExcType, MontyException, MontyObject};

use crate::python::size_of;

/// Maximum size of a message or a saved value, in bytes as [`size_of`] counts them.
const SIZE_MAX: usize = 400_000;
/// Maximum length of a value in the text of an event, in characters.
const DISPLAY_CHARS_MAX: usize = 300;

/// The kind of message with which a monitor starts the recovery of a worker.
pub const RECOVER: &str = "RECOVER";

/// A Python value that can be sent or saved: numbers, strings, and collections of them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Data(Rc<MontyObject>);

impl Data {
    /// Copies a value. Refuses objects, which would mean nothing on another computer, and very large values.
    pub fn new(value: &MontyObject) -> Result<Data, MontyException> {
        let (kind, message) = if !is_plain_data(value) {
            let what =
                "only numbers, strings, lists, tuples, sets and dictionaries can be sent or saved";
            (ExcType::TypeError, format!("{what}: convert other collections with list(value)"))
        } else if size_of(value) > SIZE_MAX {
            (ExcType::MemoryError, format!("at most {} kB can be sent or saved", SIZE_MAX / 1_000))
        } else {
            return Ok(Data::new_unchecked(value.clone()));
        };
        Err(MontyException::new(kind, Some(message)))
    }

    /// Wraps a value that the lab has built.
    pub fn new_unchecked(value: MontyObject) -> Data {
        Data(Rc::new(value))
    }

    pub fn value(&self) -> &MontyObject {
        &self.0
    }

    /// Returns whether this is the given string, in any case.
    pub fn eq_ignore_case(&self, word: &str) -> bool {
        matches!(&*self.0, MontyObject::String(text) if text.eq_ignore_ascii_case(word))
    }

    /// Returns the items, if this is a list, a tuple or a set.
    pub fn items(&self) -> Option<&[MontyObject]> {
        use MontyObject::{FrozenSet, List, Set, Tuple};
        let (List(items) | Tuple(items) | Set(items) | FrozenSet(items)) = &*self.0 else {
            return None;
        };
        Some(items)
    }

    pub fn text(text: String) -> Data {
        Data(Rc::new(MontyObject::String(text)))
    }

    /// A user's order: `{"id": 17, "valid": True}`.
    pub fn order(id: u64, is_valid: bool) -> Data {
        let pairs = vec![
            (MontyObject::String("id".into()), MontyObject::Int(id as i64)),
            (MontyObject::String("valid".into()), MontyObject::Bool(is_valid)),
        ];
        Data(Rc::new(MontyObject::Dict(pairs.into())))
    }

    /// Returns an entry, if this is a dictionary that has it.
    pub fn get(&self, name: &str) -> Option<&MontyObject> {
        let MontyObject::Dict(pairs) = &*self.0 else { return None };
        let (_, value) =
            pairs.iter().find(|(key, _)| matches!(key, MontyObject::String(key) if key == name))?;
        Some(value)
    }

    pub fn to_python(&self) -> MontyObject {
        (*self.0).clone()
    }
}

/// Formats a value as Python's `str` does, truncated to about `limit` characters. The cost does not depend on the
/// value's size.
pub fn format_truncated(value: &MontyObject, limit: usize) -> String {
    struct LimitedWriter(String, usize);

    impl Write for LimitedWriter {
        fn write_str(&mut self, text: &str) -> fmt::Result {
            for character in text.chars() {
                self.1 = self.1.checked_sub(1).ok_or(fmt::Error)?;
                self.0.push(character);
            }
            Ok(())
        }
    }

    let mut limited = LimitedWriter(String::new(), limit);
    if write!(limited, "{value}").is_ok() { limited.0 } else { limited.0 + "…" }
}

fn is_plain_data(value: &MontyObject) -> bool {
    match value {
        MontyObject::None
        | MontyObject::Bool(_)
        | MontyObject::Int(_)
        | MontyObject::BigInt(_)
        | MontyObject::Float(_)
        | MontyObject::String(_)
        | MontyObject::Bytes(_) => true,
        MontyObject::List(values)
        | MontyObject::Tuple(values)
        | MontyObject::Set(values)
        | MontyObject::NamedTuple { values, .. }
        | MontyObject::FrozenSet(values) => values.iter().all(is_plain_data),
        MontyObject::Dict(pairs) => {
            pairs.into_iter().all(|(key, value)| is_plain_data(key) && is_plain_data(value))
        }
        _ => false,
    }
}

/// Hashes the text, because dictionaries have no hash.
impl Hash for Data {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.0.to_string().hash(state);
    }
}

impl fmt::Display for Data {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&format_truncated(&self.0, DISPLAY_CHARS_MAX))
    }
}

/// The `kind` argument of `send` or `call`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Word {
    pub text: Rc<str>,
    /// The same text, if the stage and scripts can use it as a name.
    pub kind: Option<&'static str>,
}

impl Word {
    pub fn from_static(kind: &'static str) -> Word {
        Word { text: kind.into(), kind: Some(kind) }
    }
}

impl Hash for Word {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.text.hash(state);
    }
}

impl fmt::Display for Word {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

/// A message on the simulated network.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Msg {
    /// Sent by `send` or `call`. A call has a number that its answer repeats.
    Word { word: Word, value: Data, call: Option<u64> },
    /// The result of `receive`, or the value of `reply`.
    Answer { value: Data, call: u64 },
    /// The reason why the payment service has not charged an order.
    Error { error: Error, call: u64 },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Error {
    /// The caller's mistake: a `ValueError` in the program.
    Invalid,
    /// The service's own failure: an `OSError` in the program.
    Unavailable,
}

impl Error {
    /// Returns the name of its event in `runtime/world.py`.
    pub fn event_name(self) -> &'static str {
        match self {
            Error::Invalid => "invalid",
            Error::Unavailable => "unavailable",
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Error::Invalid => "invalid order",
            Error::Unavailable => "service unavailable",
        })
    }
}

impl Message for Msg {
    /// The kinds that the course's five programs send. Other programs add their own.
    const KINDS: &'static [&'static str] = &[
        "ELECTION",
        "COORDINATOR",
        "request_vote",
        "vote",
        "append_entries",
        "newer_term",
        "call",
        "message",
        "answer",
        "order",
        "charge",
        "error",
        "HEARTBEAT",
        RECOVER,
    ];

    /// Labels a message with the kind that the learner's code gave it.
    fn label(&self) -> Option<MessageLabel> {
        Some(match self {
            Msg::Word { .. } => MessageLabel::request(Topic::Work, self.kind()),
            Msg::Answer { .. } | Msg::Error { .. } => MessageLabel::reply(Topic::Work, self.kind()),
        })
    }

    fn kind(&self) -> &'static str {
        match self {
            Msg::Word { word, call, .. } => {
                word.kind.unwrap_or(if call.is_some() { "call" } else { "message" })
            }
            Msg::Answer { .. } => "answer",
            Msg::Error { .. } => "error",
        }
    }
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Msg::Word { word, value, .. } if *value.0 == MontyObject::None => word.fmt(f),
            Msg::Word { word, value, .. } => write!(f, "{word} {value}"),
            Msg::Answer { value, .. } => write!(f, "{value}"),
            Msg::Error { error, .. } => error.fmt(f),
        }
    }
}
