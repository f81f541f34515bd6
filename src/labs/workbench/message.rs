//! What the programs send each other.

use std::fmt;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use monty_types::{ExcType, MontyException, MontyObject};

use faultline_sim::Message;

/// The word with which a monitor starts the recovery of a worker.
pub const RECOVER: &str = "RECOVER";

/// A plain value of Python: a number, a text, a list, a dictionary.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Data(Rc<MontyObject>);

impl Data {
    /// Refuses what is more than data: it would mean nothing on another computer.
    pub fn new(value: &MontyObject) -> Result<Data, MontyException> {
        if is_plain(value) {
            return Ok(Data(Rc::new(value.clone())));
        }
        let what = "only numbers, texts, lists, tuples, sets and dictionaries can be sent or saved";
        let message = format!("{what}, not {}", value.type_name());
        Err(MontyException::new(ExcType::TypeError, Some(message)))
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

    /// An entry, if this is a dictionary that has it.
    pub fn get(&self, name: &str) -> Option<&MontyObject> {
        entry(&self.0, name)
    }

    pub fn to_python(&self) -> MontyObject {
        (*self.0).clone()
    }
}

/// An entry of a value, if that is a dictionary that has it.
pub fn entry<'a>(value: &'a MontyObject, name: &str) -> Option<&'a MontyObject> {
    let MontyObject::Dict(pairs) = value else { return None };
    let (_, value) =
        pairs.iter().find(|(key, _)| matches!(key, MontyObject::String(key) if key == name))?;
    Some(value)
}

fn is_plain(value: &MontyObject) -> bool {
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
        | MontyObject::FrozenSet(values) => values.iter().all(is_plain),
        MontyObject::Dict(pairs) => {
            pairs.into_iter().all(|(key, value)| is_plain(key) && is_plain(value))
        }
        _ => false,
    }
}

/// As Python writes it, since it has no hash for dictionaries.
impl Hash for Data {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.0.to_string().hash(state);
    }
}

impl fmt::Display for Data {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// A message from one program to another. Its data are plain values of Python.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Msg {
    /// What `send` or `call` sends. A call has a number, by which its answer is known.
    Word { word: Rc<str>, value: Data, call: Option<u64> },
    /// What `receive` returned.
    Answer { value: Data, call: u64 },
    /// Why the payment service has not charged an order.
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
    /// Its name in `world.py`.
    pub fn word(self) -> &'static str {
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
    /// The words of the lab's own classes stand on the messages. Those of other programs stand in them.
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

    /// The names are those of the learner's code.
    fn label(&self) -> Option<faultline_sim::MessageLabel> {
        Some(faultline_sim::MessageLabel::request(faultline_sim::Topic::Work, self.kind()))
    }

    fn kind(&self) -> &'static str {
        match self {
            Msg::Word { word, call, .. } => {
                let known = Msg::KINDS.iter().find(|known| **known == &**word);
                known.copied().unwrap_or(if call.is_some() { "call" } else { "message" })
            }
            Msg::Answer { .. } => "answer",
            Msg::Error { .. } => "error",
        }
    }
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Msg::Word { word, value, .. } if *value.0 == MontyObject::None => f.write_str(word),
            Msg::Word { word, value, .. } => write!(f, "{word} {value}"),
            Msg::Answer { value, .. } => write!(f, "{value}"),
            Msg::Error { error, .. } => error.fmt(f),
        }
    }
}
