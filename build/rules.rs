//! Turns each `rules.txt` into the variants of an enum, for the macro `rules!` in `src/labs/kit/rules.rs`.

use std::error::Error;
use std::fs;
use std::path::Path;

use crate::rulebook::{RuleText, Rulebook};

/// Writes a `rules.rs` below `out` for each folder with rules below `folder`.
pub fn write(folder: &Path, out: &Path) -> Result<(), Box<dyn Error>> {
    if folder.join("rules.txt").exists() {
        fs::create_dir_all(out)?;
        fs::write(out.join("rules.rs"), code(folder)?)?;
    }
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        if entry.file_type()?.is_dir() {
            write(&entry.path(), &out.join(entry.file_name()))?;
        }
    }
    Ok(())
}

/// A macro that hands the variants to `rules!`: those with a fixed place, then those that were added later.
fn code(folder: &Path) -> Result<String, Box<dyn Error>> {
    let order = fs::read_to_string(folder.join("rule-order.txt")).ok();
    let (mut placed, mut later) = (Vec::new(), String::new());
    let files = ["rules.txt", "extensions.txt"].map(|file| folder.join(file));
    for path in files.iter().filter(|path| path.exists()) {
        let wrong = |why: String| format!("{}: {why}", path.display());
        let text = fs::read_to_string(path).map_err(|error| wrong(error.to_string()))?;
        let prefix =
            text.lines().find_map(|line| line.strip_prefix("# prefix: ")).unwrap_or_default();
        for rule in Rulebook::parse(&text).map_err(wrong)?.rules {
            let word = &rule.name;
            let variant = word.strip_prefix(prefix).and_then(camel).ok_or_else(|| {
                wrong(format!("[{word}] is not a name of the form {prefix}lower_case_words"))
            })?;
            let code = format!("{:?} {variant} {word:?},\n", documentation(&rule));
            let place = |order: &String| order.split_whitespace().position(|known| known == word);
            match order.as_ref().map_or(Some(0), place) {
                Some(place) => placed.push((place, code)),
                None => later.push_str(&code),
            }
        }
    }
    // What has the same place stays in the order of the files.
    placed.sort_by_key(|(place, _)| *place);
    let placed: String = placed.into_iter().map(|(_, code)| code).collect();
    let bytes = fs::metadata(&files[0])?.len();
    Ok(format!(
        "const RULES_BYTES: usize = {bytes};
        macro_rules! with_variants {{
            ($($rest:tt)*) => {{ $crate::labs::kit::rules!([{placed}] [{later}] $($rest)*); }};
        }}"
    ))
}

/// What an editor shows of a rule.
fn documentation(rule: &RuleText) -> String {
    format!(
        "```text\n{}\n```\n{}",
        rule.code.join("\n"),
        rule.why.replace(['[', ']', '<', '>'], "")
    )
}

/// `grant_vote` as a variant: `GrantVote`. `None` if it is not made of lower-case words.
fn camel(name: &str) -> Option<String> {
    let plain = |letter: char| letter.is_ascii_lowercase() || letter.is_ascii_digit();
    if !name.starts_with(|letter: char| letter.is_ascii_lowercase()) {
        return None;
    }
    let mut variant = String::new();
    for word in name.split('_') {
        let (first, rest) = word.split_at_checked(1)?;
        if !word.chars().all(plain) {
            return None;
        }
        variant.push_str(&first.to_ascii_uppercase());
        variant.push_str(rest);
    }
    Some(variant)
}
