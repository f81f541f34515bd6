//! What a lesson in a frame remembers. The page around the frame keeps it, as one short text.

use std::collections::BTreeMap;

use crate::link::packed::{Unpacked, pack, unpack};

/// Texts by their names, in place of the browser's storage.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Saved(pub BTreeMap<String, String>);

/// What the text begins with: the version of its format.
const VERSION: &str = "1.";

impl Saved {
    /// Returns a text that is safe in an address.
    pub fn text(&self) -> String {
        let entry =
            |(name, value): (&String, &String)| format!("{name}\0{}\0", value.replace('\0', ""));
        format!("{VERSION}{}", pack(&self.0.iter().map(entry).collect::<String>()))
    }

    /// Reads what [`Saved::text`] returned, or returns `None`.
    pub fn read(text: &str) -> Option<Saved> {
        let Unpacked::Whole(entries) = unpack(text.strip_prefix(VERSION)?) else { return None };
        let parts: Vec<&str> = entries.split('\0').collect();
        Some(Saved(parts.chunks_exact(2).map(|pair| (pair[0].into(), pair[1].into())).collect()))
    }
}
