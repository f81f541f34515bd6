//! The saved state of an embedded lesson, which the host page stores as one short string.

use std::collections::BTreeMap;

use faultline_play::share::link::packed::{Unpacked, pack, unpack};

/// A key–value store that replaces the browser's local storage.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SavedState(pub BTreeMap<String, String>);

/// The format version, which prefixes the encoded string.
const VERSION_PREFIX: &str = "1.";

impl SavedState {
    /// Encodes the state as a URL-safe string.
    pub fn encode(&self) -> String {
        let entry =
            |(name, value): (&String, &String)| format!("{name}\0{}\0", value.replace('\0', ""));
        format!("{VERSION_PREFIX}{}", pack(&self.0.iter().map(entry).collect::<String>()))
    }

    /// Decodes a string from [`SavedState::encode`]. Returns `None` if the string is invalid.
    pub fn decode(text: &str) -> Option<SavedState> {
        let Unpacked::Complete(entries) = unpack(text.strip_prefix(VERSION_PREFIX)?) else {
            return None;
        };
        let parts: Vec<&str> = entries.split('\0').collect();
        Some(SavedState(
            parts.as_chunks().0.iter().map(|&[key, value]| (key.into(), value.into())).collect(),
        ))
    }
}
