//! The messages of programs, and the values in them.

use std::fmt::{self, Write};
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use faultline_sim::{Message, MessageLabel, Topic, tr};
use monty_types::{ExcType, MontyException, MontyObject};

use super::python::size_of;

/// Maximum size of a message or a saved value, in bytes as [`size_of`] counts them.
const MAX_VALUE_BYTES: usize = 400_000;
/// Maximum length of a value in the text of an event, in characters.
const DISPLAY_CHARS_MAX: usize = 300;

/// The kind of message with which a monitor starts the recovery of a worker.
pub const RECOVER_MESSAGE_KIND: &str = "RECOVER";

/// A Python value that can be sent or saved: numbers, strings, and collections of them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlainValue(Rc<MontyObject>);

impl PlainValue {
    /// Copies a value. Refuses objects, which would mean nothing on another computer, and very large values.
    pub fn new(value: &MontyObject) -> Result<PlainValue, MontyException> {
        let (kind, message) = if !is_plain_data(value) {
            let what =
                "only numbers, strings, lists, tuples, sets and dictionaries can be sent or saved";
            (ExcType::TypeError, format!("{what}: convert other collections with list(value)"))
        } else if size_of(value) > MAX_VALUE_BYTES {
            (
                ExcType::MemoryError,
                format!("at most {} kB can be sent or saved", MAX_VALUE_BYTES / 1_000),
            )
        } else {
            return Ok(PlainValue::new_unchecked(value.clone()));
        };

        Err(MontyException::new(kind, Some(message)))
    }

    /// Wraps a value without checking its type or size. It is meant for values that the lab itself has built.
    pub fn new_unchecked(value: MontyObject) -> PlainValue {
        PlainValue(Rc::new(value))
    }

    pub fn value(&self) -> &MontyObject {
        &self.0
    }

    /// Returns whether this value is a string equal to `word`, ignoring ASCII case.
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

    pub fn from_text(text: String) -> PlainValue {
        PlainValue(Rc::new(MontyObject::String(text)))
    }

    /// Builds a user's order, such as `{"id": 17, "valid": True}`.
    pub fn new_order(id: u64, is_valid: bool) -> PlainValue {
        let pairs = vec![
            (MontyObject::String("id".into()), MontyObject::Int(id as i64)),
            (MontyObject::String("valid".into()), MontyObject::Bool(is_valid)),
        ];
        PlainValue(Rc::new(MontyObject::Dict(pairs.into())))
    }

    /// Returns the value for the key `name`, if this is a dictionary that contains the key.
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

/// Hashes the value's string form, because Python dictionaries are not hashable.
impl Hash for PlainValue {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.0.to_string().hash(state);
    }
}

impl fmt::Display for PlainValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&format_truncated(&self.0, DISPLAY_CHARS_MAX))
    }
}

/// The `kind` argument of `send` or `call`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageKind {
    pub text: Rc<str>,
    /// The interned text, if the text is short and simple enough to be used as a name on the stage and in scripts.
    pub interned_name: Option<&'static str>,
}

impl MessageKind {
    pub fn from_static(kind: &'static str) -> MessageKind {
        MessageKind { text: kind.into(), interned_name: Some(kind) }
    }
}

impl Hash for MessageKind {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.text.hash(state);
    }
}

impl fmt::Display for MessageKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

/// A message on the simulated network.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Msg {
    /// Sent by `send` or `call`. A call has a number, and the answer to the call carries the same number.
    Word { word: MessageKind, value: PlainValue, call: Option<u64> },
    /// The answer to a call. It carries the return value of `receive`, or the value that was passed to `reply`.
    Answer { value: PlainValue, call: u64 },
    /// The reason why the payment service has not charged an order.
    Error { error: PaymentError, call: u64 },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum PaymentError {
    /// The caller's mistake: a `ValueError` in the program.
    Invalid,
    /// The payment service itself has failed. The learner's program sees this failure as an `OSError`.
    Unavailable,
}

impl PaymentError {
    /// Returns the name of the event that reports this error to `runtime/world.py`.
    pub fn event_name(self) -> &'static str {
        match self {
            PaymentError::Invalid => "invalid",
            PaymentError::Unavailable => "unavailable",
        }
    }
}

impl fmt::Display for PaymentError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            PaymentError::Invalid => "invalid order",
            PaymentError::Unavailable => "service unavailable",
        })
    }
}

impl Message for Msg {
    /// The message kinds that the course's five programs send. Other programs may use additional kinds.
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
        RECOVER_MESSAGE_KIND,
    ];

    /// Labels a message with the kind that the learner's code gave it.
    fn label(&self) -> Option<MessageLabel> {
        Some(match self {
            Msg::Word { .. } => MessageLabel::request(Topic::Work, self.kind()),
            Msg::Answer { .. } => {
                MessageLabel::reply(Topic::Work, tr!("kind of message" => "answer"))
            }
            Msg::Error { .. } => {
                MessageLabel::reply(Topic::Work, tr!("kind of message" => "error"))
            }
        })
    }

    fn kind(&self) -> &'static str {
        match self {
            Msg::Word { word, call, .. } => {
                word.interned_name.unwrap_or(if call.is_some() { "call" } else { "message" })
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
