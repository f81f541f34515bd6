//! Names that a program introduces: message kinds and the fields of `show()`.

use std::collections::BTreeSet;
use std::rc::Rc;
use std::sync::{Mutex, PoisonError};

/// Maximum number of names that one node may intern. Interned names are never freed, so this limits the leak.
const MAX_NAMES_PER_NODE: usize = 64;
/// Maximum length of a name, in bytes.
const MAX_NAME_BYTES: usize = 32;

/// The interned names of all runs. They are leaked, because steps and scenes hold names as `&'static str`.
static INTERNED_NAMES: Mutex<BTreeSet<&'static str>> = Mutex::new(BTreeSet::new());

/// The names that one node has interned.
#[derive(Clone, Debug, Default)]
pub struct NameInterner(Rc<BTreeSet<&'static str>>);

impl NameInterner {
    /// Interns `text`. Returns `None` if it is not a short word, or if the node has reached its limit of names.
    pub fn intern(&mut self, text: &str) -> Option<&'static str> {
        if let Some(known) = self.0.get(text) {
            return Some(known);
        }

        let is_word =
            text.chars().all(|character| character.is_alphanumeric() || "_-".contains(character));
        if !is_word
            || !(1..=MAX_NAME_BYTES).contains(&text.len())
            || self.0.len() == MAX_NAMES_PER_NODE
        {
            return None;
        }

        let mut interned = INTERNED_NAMES.lock().unwrap_or_else(PoisonError::into_inner);
        let name = interned.get(text).copied().unwrap_or_else(|| text.to_string().leak());
        interned.insert(name);
        Rc::make_mut(&mut self.0).insert(name);
        Some(name)
    }
}
