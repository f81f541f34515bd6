//! Faultline's translations as files. `docs/translating.md` describes them for translators.
//!
//! ```text
//! sources ─ extract ─▶ PO files ─ read ─▶ Catalogue ─ pack ─▶ the page's download
//! ```

#[cfg(not(target_arch = "wasm32"))]
pub mod extract;
mod folder;
mod packed;
mod plural;
mod pseudo;
mod read;
#[cfg(test)]
mod tests;

pub use folder::{Templates, load, update};
pub use packed::{pack, unpack};
pub use pseudo::{PSEUDO_TAG, pseudo_catalogue};
pub use read::{FILE_SIZE_MAX, Problem, Translation, read};

/// A language that the page offers besides English.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Language {
    /// The BCP 47 tag, which is also the name of its folder in `translations`.
    pub tag: &'static str,
    /// The language's own name for itself.
    pub name: &'static str,
}

/// The translations that come with the page.
pub const SHIPPED: &[Language] =
    &[Language { tag: "es", name: "Español" }, Language { tag: "zh-CN", name: "简体中文" }];

/// Returns the tag of the available language that serves a reader who asks for `wanted`, such as `es` for `es_MX`.
pub fn find_language(wanted: &str) -> Option<&'static str> {
    let tags = || SHIPPED.iter().map(|language| language.tag).chain(["en", PSEUDO_TAG]);
    let wanted = wanted.trim().replace('_', "-");
    let is_readable = |tag: &&str| {
        primary_subtag(tag).eq_ignore_ascii_case(primary_subtag(&wanted))
            && script(tag) == script(&wanted)
    };
    tags().find(|tag| tag.eq_ignore_ascii_case(&wanted)).or_else(|| tags().find(is_readable))
}

/// Returns the script that a tag names or implies. Only Chinese regions imply one; for others, `latn` stands for the usual script.
fn script(tag: &str) -> String {
    match tag.to_ascii_lowercase().split('-').collect::<Vec<_>>()[..] {
        [_, script, ..] if script.len() == 4 => script,
        ["zh", "tw" | "hk" | "mo", ..] => "hant",
        ["zh", ..] => "hans",
        _ => "latn",
    }
    .into()
}

/// Returns a tag without its script and region.
fn primary_subtag(tag: &str) -> &str {
    tag.split(['-', '_']).next().unwrap_or(tag)
}
