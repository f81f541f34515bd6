//! Names that a program introduces: message kinds and the fields of `show()`.

use std::collections::BTreeSet;
use std::rc::Rc;
use std::sync::{Mutex, PoisonError};

/// Maximum number of names of one node. It bounds the memory that is never freed.
const COUNT_MAX: usize = 64;
/// Maximum length of a name, in bytes.
const LENGTH_MAX: usize = 32;

/// The names of all runs. Steps and scenes hold names as `&'static str`.
static INTERNED: Mutex<BTreeSet<&'static str>> = Mutex::new(BTreeSet::new());

/// The names of one node.
#[derive(Clone, Debug, Default)]
pub struct Names(Rc<BTreeSet<&'static str>>);

impl Names {
    /// Interns `text`. Returns `None` if it is not a short word, or if the node has reached its limit of names.
    pub fn intern(&mut self, text: &str) -> Option<&'static str> {
        if let Some(known) = self.0.get(text) {
            return Some(known);
        }
        let is_word =
            text.chars().all(|character| character.is_alphanumeric() || "_-".contains(character));
        if !is_word || !(1..=LENGTH_MAX).contains(&text.len()) || self.0.len() == COUNT_MAX {
            return None;
        }
        let mut interned = INTERNED.lock().unwrap_or_else(PoisonError::into_inner);
        let name = interned.get(text).copied().unwrap_or_else(|| text.to_string().leak());
        interned.insert(name);
        Rc::make_mut(&mut self.0).insert(name);
        Some(name)
    }
}
