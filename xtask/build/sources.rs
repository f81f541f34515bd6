//! Extracts the Rust source of each rule from its lab, and writes it to `NAME.rs.txt` next to the program.
//!
//! The page downloads that file on demand. Every build regenerates the file in the build's own folder, so the file
//! always matches the running code.

use anyhow::{Context, Result, anyhow};
use faultline_rulebook::sources::{self, Source};
use faultline_rulebook::{Rulebook, variant_name};
use std::fs;
use std::path::{Path, PathBuf};

use crate::{page, shell};

/// Number of lines shown before and after the line that mentions the rule, if the rule's handler is too long to show in
/// full.
const CONTEXT_LINES: usize = 28;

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

/// Returns the Rust source of the handlers that fire a lab's rules, in the format that the page reads.
pub fn extract_rule_sources(lab: &str) -> Result<String> {
    let (own, kit) = (Path::new("src/labs").join(lab), Path::new("src/kit"));
    let mut files = Vec::new();
    collect_files(&own, &mut files)?;
    let lib = fs::read_to_string(shell::repo_root().join(&own).join("lib.rs"))?;
    for module in page::file_names(&shell::repo_root().join(kit))? {
        if lib.contains(&format!("{module}::RULES")) {
            collect_files(&kit.join(module), &mut files)?;
        }
    }
    let (code, books): (Vec<_>, Vec<_>) = files.into_iter().partition(|(path, _)| is_rust(path));
    let mut found = Vec::new();
    for (path, book) in &books {
        let invalid = |error| anyhow!("{}: {error}", path.display());
        // Two rule files may declare the same enum variant, so first search the code in the same folder as the rule
        // file.
        let is_near = |(file, _): &&(PathBuf, String)| file.starts_with(path.with_file_name(""));
        let near: Vec<_> = code.iter().filter(is_near).cloned().collect();
        for rule in Rulebook::parse(book).map_err(invalid)?.rules {
            let variant =
                variant_name(book, &rule.name).with_context(|| path.display().to_string())?;
            let source = find_handler(&rule.name, &variant, [&near, &code]);
            found.push(source.with_context(|| format!("{lab}: no handler fires {}", rule.name))?);
        }
    }
    Ok(sources::write(&found))
}

fn is_rust(path: &Path) -> bool {
    path.extension().is_some_and(|extension| extension == "rs")
}

/// Reads the Rust files and the rule files under a folder. All paths are relative to the repository.
fn collect_files(folder: &Path, files: &mut Vec<(PathBuf, String)>) -> Result<()> {
    for name in page::file_names(&shell::repo_root().join(folder))? {
        let path = folder.join(&name);
        let absolute = shell::repo_root().join(&path);
        if absolute.is_dir() {
            collect_files(&path, files)?;
        } else if is_rust(&path) || name == "rules.txt" || name == "extensions.txt" {
            files.push((path, fs::read_to_string(absolute)?));
        }
    }
    Ok(())
}

/// Returns whether a file only declares, lists or tests the rules, and so contains no handler that fires a rule.
fn only_declares_rules(path: &Path) -> bool {
    let names = ["rules", "rule", "spec", "tests", "variants", "scenarios"];
    path.iter().any(|part| {
        let stem = Path::new(part).file_stem().unwrap_or_default().to_string_lossy();
        names.contains(&stem.as_ref())
    })
}

/// Returns the function that fires a rule, searching each group of files in turn.
///
/// A message, timer or flaw often has the same name as a rule, so all groups are first searched for a path that ends in
/// `Rule::Variant`. If there is none, any path that ends in `::Variant` is accepted, because the code may use the rule
/// enum under another name.
fn find_handler(rule: &str, variant: &str, groups: [&[(PathBuf, String)]; 2]) -> Option<Source> {
    [format!("Rule::{variant}"), format!("::{variant}")].iter().find_map(|variant| {
        groups.iter().find_map(|files| first_function_mentioning(rule, variant, files))
    })
}

/// Returns the first function that mentions `variant`, such as `Rule::GrantVote`.
fn first_function_mentioning(
    rule: &str,
    variant: &str,
    files: &[(PathBuf, String)],
) -> Option<Source> {
    files.iter().filter(|(path, _)| !only_declares_rules(path)).find_map(|(path, text)| {
        let lines: Vec<&str> = text.lines().collect();
        let at = lines.iter().position(|line| mentions_variant(line, variant))?;
        let (start, end) = enclosing_function(&lines, at)?;
        // For a long function, show only the lines around the rule.
        let (start, end) = match end - start > 2 * CONTEXT_LINES {
            true => (start.max(at.saturating_sub(CONTEXT_LINES)), end.min(at + CONTEXT_LINES)),
            false => (start, end),
        };
        let shown = &lines[start..end];
        let indent = shown.iter().filter(|line| !line.trim().is_empty());
        let indent = indent.map(|line| line.len() - line.trim_start().len()).min().unwrap_or(0);
        let marks = (0..shown.len()).filter(|&line| mentions_variant(shown[line], variant));
        Some(Source {
            rule: rule.to_string(),
            at: format!("{}:{}", path.display(), start + 1),
            marks: marks.collect(),
            lines: shown.iter().map(|line| line.get(indent..).unwrap_or("").to_string()).collect(),
        })
    })
}

/// Returns whether a line mentions the variant, and not just a longer name that starts with it.
fn mentions_variant(line: &str, variant: &str) -> bool {
    let after = line.match_indices(variant).map(|(offset, _)| &line[offset + variant.len()..]);
    let mut after = after.map(|rest| rest.chars().next());
    after.any(|next| !next.is_some_and(|next| next.is_alphanumeric() || next == '_'))
}

/// Returns the line range of the function that contains line `at`, including its doc comment.
fn enclosing_function(lines: &[&str], at: usize) -> Option<(usize, usize)> {
    let is_fn = |line: &&str| {
        let words = line.trim_start();
        words.find("fn ").is_some_and(|offset| {
            let before = words[..offset].trim_end();
            before.is_empty() || before.starts_with("pub") || before == "const"
        })
    };
    let head = lines[..=at].iter().rposition(is_fn)?;
    let indent = lines[head].len() - lines[head].trim_start().len();
    let close = format!("{}}}", " ".repeat(indent));
    let end = head + lines[head..].iter().position(|line| *line == close)? + 1;
    let comment = |line: &&str| line.trim_start().starts_with("///");
    let comments = lines[..head].iter().rev().take_while(|line| comment(line)).count();
    (end > at).then_some((head - comments, end))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn handler_lookup_prefers_rule_variants_over_same_named_message_variants() {
        let file =
            |name: &str, body: &str| (PathBuf::from(name), format!("fn f() {{\n    {body}\n}}\n"));
        let files = [
            file("client.rs", "send(JobMsg::Store);"),
            file("storage.rs", "fire(JobRule::Store);"),
        ];
        let at = |near: usize, all: usize| {
            find_handler("job_store", "Store", [&files[..near], &files[..all]])
                .map(|source| source.at)
        };
        assert_eq!(at(2, 2).as_deref(), Some("storage.rs:1"));
        assert_eq!(at(1, 2).as_deref(), Some("storage.rs:1"));
        assert_eq!(at(1, 1).as_deref(), Some("client.rs:1"));
    }

    #[test]
    fn function_span_includes_the_doc_comment_and_closing_brace() {
        let text = "/// a\nfn a() {\n    x\n}\n\n/// b\n/// b\nfn b() {\n    Rule::B;\n}\n";
        let lines: Vec<&str> = text.lines().collect();
        assert_eq!(enclosing_function(&lines, 8), Some((5, 10)));
        assert!(mentions_variant("cx.fire(Rule::GrantVote, ||", "::GrantVote"));
        assert!(!mentions_variant("cx.fire(Rule::GrantVoteLate, ||", "::GrantVote"));
    }
}
