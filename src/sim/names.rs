//! The names of [named nodes](crate::NodeId::named).
//!
//! An id is small and `Copy`, so it holds only a hash of the node's name. Comparisons and random streams use that hash
//! alone. The table in this module maps the hash back to the name, and has no effect on a run.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::{PoisonError, RwLock};

use crate::rng::mix;

static NAMES_BY_HASH: RwLock<BTreeMap<u32, Box<str>>> = RwLock::new(BTreeMap::new());

/// Remembers a name and returns its hash, which is never 0.
pub fn intern(name: &str) -> u32 {
    let hash = (name.bytes().fold(0, |hash, byte| mix(hash ^ u64::from(byte))) as u32).max(1);
    NAMES_BY_HASH.write().unwrap_or_else(PoisonError::into_inner).insert(hash, name.into());
    hash
}

/// Writes the name with this hash.
pub(crate) fn write_name(f: &mut fmt::Formatter<'_>, hash: u32) -> fmt::Result {
    let names = NAMES_BY_HASH.read().unwrap_or_else(PoisonError::into_inner);
    f.write_str(names.get(&hash).map_or("", |name| name))
}
