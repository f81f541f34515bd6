//! Collects the source files in which a lab's rules fire or its bugs are seeded, and writes them to `NAME.rs.txt` next to the program.
//!
//! The page downloads that file on demand. Every build regenerates the file in the build's own folder, so the file
//! always matches the running code.

use anyhow::{Result, anyhow};
use faultline_rulebook::{Rulebook, variant_name};
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use crate::highlight::highlight;
use crate::{page, seeded_bugs, shell};

/// The start of a call that fires a rule.
const FIRE: &str = "fire!(";

/// The file with the code that seeded bugs call.
const MUTATIONS: &str = "mutations.rs";

/// The file that declares what the handlers receive.
const MESSAGES: &str = "protocol/message.rs";

/// Returns the ids of all labs, sorted.
pub fn lab_ids() -> Result<Vec<String>> {
    let folder = shell::repo_root().join("src/labs");
    let is_crate = |lab: &String| folder.join(lab).join("Cargo.toml").exists();
    Ok(page::file_names(&folder)?.into_iter().filter(is_crate).collect())
}

/// Returns the name of the file with a lab's rule sources, as the page requests it.
pub fn file_name(lab: &str) -> String {
    format!("{lab}.rs.txt")
}

/// Writes the rule source file of each of these labs into the program's folder.
pub fn write_source_files(labs: &[String], program: &Path) -> Result<()> {
    labs.iter().try_for_each(|lab| {
        Ok(fs::write(program.join(file_name(lab)), extract_rule_sources(lab)?)?)
    })
}

/// Returns the [listing](faultline_rulebook::listing) of a lab. Its own files come first, those with most rules at the top.
pub fn extract_rule_sources(lab: &str) -> Result<String> {
    let files = lab_files(lab)?;
    let (code, books): (Vec<_>, Vec<_>) = files.into_iter().partition(|(path, _)| is_rust(path));

    let mut listing = String::new();
    for (path, text) in &code {
        let text = text.split("\n#[cfg(test)]\nmod tests {").next().unwrap_or(text);
        let bugs = seeded_bugs::find(text);
        // A state machine without a context marks its decisions on a `DecidingLine`.
        let decides = text.contains(FIRE) || text.contains("line.mark(");
        let is_needed_by_reader = path.ends_with(MUTATIONS) || path.ends_with(MESSAGES);
        if !decides && bugs.is_empty() && !is_needed_by_reader {
            continue;
        }

        let rules = rules_by_variant(path, &books)?;
        listing += &format!("@{}\n", path.display()).replace('\\', "/");
        let mut rest = text;
        let highlighted = highlight(text);
        for (index, (line, html)) in text.split_inclusive('\n').zip(highlighted.lines()).enumerate()
        {
            let variant = line.find(FIRE).and_then(|at| fired_variant(&rest[at..]));
            listing += variant.and_then(|variant| rules.get(variant)).map_or("", String::as_str);
            if let Some(bug) = bugs.iter().find(|bug| bug.lines.contains(&index)) {
                listing += &format!(" {}", bug.variant);
            }
            listing += &format!("\t{html}\n");
            rest = &rest[line.len()..];
        }
    }
    Ok(listing)
}

/// Reads the Rust files and the rule files of a lab, and of the kit's modules that it uses.
fn lab_files(lab: &str) -> Result<Vec<(PathBuf, String)>> {
    let mut files = Vec::new();
    collect_files(&Path::new("src/labs").join(lab), &mut files)?;
    files.sort_by_key(|(path, text)| {
        let is_flawed = path.to_string_lossy().contains("printed") || path.ends_with(MUTATIONS);
        (is_flawed, std::cmp::Reverse(text.matches(FIRE).count()))
    });

    let kit = Path::new("src/kit");
    let own_code: String = files.iter().map(|(_, text)| text.as_str()).collect();
    for module in page::file_names(&shell::repo_root().join(kit))? {
        let decides = module == "breaker" && own_code.contains("breaker.deciding_line()");
        if decides || own_code.contains(&format!("{module}::RULES")) {
            collect_files(&kit.join(module), &mut files)?;
        }
    }
    Ok(files)
}

/// Returns `Pay` for code that starts with `fire!(cx, Pay::Again, number)`.
fn fired_variant(call: &str) -> Option<&str> {
    call.split([',', ':', ')']).nth(1).map(str::trim)
}

/// Returns the names of the rules by enum variant. If two rule files have a variant, the one nearest to `file` counts.
fn rules_by_variant(file: &Path, books: &[(PathBuf, String)]) -> Result<BTreeMap<String, String>> {
    let mut books: Vec<_> = books.iter().collect();
    books.sort_by_key(|(path, _)| (file.starts_with(path.with_file_name("")), path.iter().count()));
    let mut rules = BTreeMap::new();
    for (path, book) in books {
        let invalid = |error| anyhow!("{}: {error}", path.display());
        for rule in Rulebook::parse(book).map_err(invalid)?.rules {
            rules.insert(variant_name(book, &rule.name)?, rule.name);
        }
    }
    Ok(rules)
}

fn is_rust(path: &Path) -> bool {
    path.extension().is_some_and(|extension| extension == "rs")
}

/// Reads the Rust files and the rule files under a folder. All paths are relative to the repository.
fn collect_files(folder: &Path, files: &mut Vec<(PathBuf, String)>) -> Result<()> {
    for name in page::file_names(&shell::repo_root().join(folder))? {
        let path = folder.join(&name);
        let absolute = shell::repo_root().join(&path);
        if name.trim_end_matches(".rs").ends_with("tests") {
            continue;
        }

        if absolute.is_dir() {
            collect_files(&path, files)?;
        } else if is_rust(&path) || name == "rules.txt" || name == "extensions.txt" {
            files.push((path, fs::read_to_string(absolute)?));
        }
    }
    Ok(())
}
