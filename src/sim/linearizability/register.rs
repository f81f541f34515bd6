//! The model of one key in a store: a register that is empty or holds a number.

use std::fmt;

use super::history::Object;

/// A register that is initially empty.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Register {}

/// An operation on one key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RegisterOp {
    /// Reads the value.
    Get,
    /// Overwrites the value.
    Put(u64),
    /// Removes the value.
    Delete,
    /// Compare-and-swap: writes `new` if the current value is `expected`.
    Cas {
        /// The required current value. `None` requires an empty register.
        expected: Option<u64>,
        /// The value to write.
        new: u64,
    },
}

/// The response to a [`RegisterOp`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// Response to [`RegisterOp::Get`]: the value, or `None` if the register was empty.
    Value(Option<u64>),
    /// Response to [`RegisterOp::Put`] and [`RegisterOp::Delete`].
    Done,
    /// Response to [`RegisterOp::Cas`]: whether the value matched and was replaced.
    Swapped(bool),
}

impl Object for Register {
    type State = Option<u64>;
    type Act = RegisterOp;
    type Answer = Answer;

    fn apply(state: &Option<u64>, act: &RegisterOp) -> (Option<u64>, Answer) {
        match *act {
            RegisterOp::Get => (*state, Answer::Value(*state)),
            RegisterOp::Put(value) => (Some(value), Answer::Done),
            RegisterOp::Delete => (None, Answer::Done),
            RegisterOp::Cas { expected, new } if expected == *state => {
                (Some(new), Answer::Swapped(true))
            }
            RegisterOp::Cas { .. } => (*state, Answer::Swapped(false)),
        }
    }

    fn is_same(one: &RegisterOp, other: &RegisterOp) -> bool {
        one == other
    }

    fn only_reads(act: &RegisterOp) -> bool {
        match act {
            RegisterOp::Get => true,
            RegisterOp::Put(_) | RegisterOp::Delete | RegisterOp::Cas { .. } => false,
        }
    }

    fn only_writes(act: &RegisterOp) -> bool {
        match act {
            RegisterOp::Put(_) | RegisterOp::Delete => true,
            RegisterOp::Get | RegisterOp::Cas { .. } => false,
        }
    }
}

fn format_value(value: Option<u64>) -> String {
    value.map_or("nothing".into(), |value| value.to_string())
}

impl fmt::Display for RegisterOp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            RegisterOp::Get => f.write_str("get"),
            RegisterOp::Put(new) => write!(f, "put {new}"),
            RegisterOp::Delete => f.write_str("delete"),
            RegisterOp::Cas { expected, new } => write!(f, "cas {} {new}", format_value(*expected)),
        }
    }
}

impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Answer::Value(read) => f.write_str(&format_value(*read)),
            Answer::Done => f.write_str("done"),
            Answer::Swapped(true) => f.write_str("swapped"),
            Answer::Swapped(false) => f.write_str("not swapped"),
        }
    }
}
