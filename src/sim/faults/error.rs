//! The error that a system currently has.

use std::fmt;

use serde::{Serialize, Serializer};

use super::Obstruction;
use crate::{Broken, Phrase, phrase};

/// Incorrect state inside a system. `Display` translates it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SystemError {
    /// The lab's description of the state.
    Described(Phrase),
    /// The last step has violated an invariant.
    Violated(Broken),
    /// Users are not served, and the state that causes it is unknown.
    NotServed,
    /// Users wait or fail, and the lab reports no error. Only the lanes show this error.
    Obstructed(Obstruction),
}

impl SystemError {
    /// Returns the description of the error.
    pub fn phrase(&self) -> Phrase {
        match self {
            SystemError::Described(phrase) => phrase.clone(),
            SystemError::Violated(broken) => broken.phrase(),
            SystemError::NotServed => phrase!("users are not served"),
            SystemError::Obstructed(obstruction) => obstruction.phrase(),
        }
    }

    /// Returns whether two errors are equal, or are descriptions that differ only in their numbers.
    pub fn is_like(&self, other: &SystemError) -> bool {
        match (self, other) {
            (SystemError::Described(own), SystemError::Described(other)) => {
                own.has_same_words(other)
            }
            _ => self == other,
        }
    }
}

impl fmt::Display for SystemError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.phrase().fmt(f)
    }
}

/// An error is exported as its text.
impl Serialize for SystemError {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}
