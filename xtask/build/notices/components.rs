//! Finds the third-party packages and their licence texts.

use anyhow::{Context, Result, bail, ensure};
use serde_json::Value;
use std::path::Path;
use std::process::Stdio;

use super::text::{MIT_START, mit_notice};
use super::{lock_files, read_file, supplements};
use crate::npm;
use crate::output::list_files_recursively;
use crate::shell::{capture_stdout, cargo_command, run};

/// The beginnings of the names of licence files and folders, in lower case.
const LICENCE_NAMES: [&str; 6] =
    ["licence", "license", "copying", "copyright", "notice", "authors"];

/// The folders of a package that are not compiled.
const UNUSED_FOLDERS: [&str; 4] = ["benches", "examples", "resources", "tests"];

/// A third-party package or asset.
pub struct Component {
    /// The name, and the version if it is locked.
    pub name: String,
    /// An SPDX expression, such as `MIT OR Apache-2.0`.
    pub licence: String,
    /// The licence texts and notices.
    pub texts: Vec<String>,
}

/// Returns the crates that cargo-deny finds in the page and the program. Fails if `deny.toml` rejects a licence.
pub fn crates() -> Result<Vec<Component>> {
    if capture_stdout(cargo_command().args(["deny", "--version"])).is_none() {
        bail!("this task needs cargo-deny. Install it with: cargo install --locked cargo-deny");
    }

    run(cargo_command().args(["deny", "--locked", "check", "licenses"]))?;
    // Unlike `check`, `list` ignores `all-features` in `deny.toml`.
    let listed = cargo_json(&[
        "deny",
        "--locked",
        "--all-features",
        "list",
        "--format=json",
        "--layout=crate",
    ])?;

    let metadata = cargo_json(&["metadata", "--locked", "--all-features", "--format-version=1"])?;
    let mut crates = Vec::new();
    for package in metadata["packages"].as_array().context("Cargo lists no packages")? {
        let field = |key: &str| package[key].as_str().unwrap_or_default();
        let name = field("name");
        let version = field("version");
        let source = field("source");
        if !source.is_empty() && listed.get(format!("{name} {version} {source}")).is_some() {
            let authors = package["authors"].as_array().into_iter().flatten();
            let authors: Vec<_> = authors.filter_map(Value::as_str).collect();
            let files = licence_files(&Path::new(field("manifest_path")).with_file_name(""))?;
            crates.push(component(name, package, files, &authors)?);
        }
    }

    ensure!(!crates.is_empty(), "the output of `cargo deny list` names no known crate");
    Ok(crates)
}

/// Returns the npm packages of the page whose names are selected.
pub fn npm_packages(is_selected: impl Fn(&str) -> bool) -> Result<Vec<Component>> {
    lock_files::npm_packages(&lock_files::npm_lock()?)
        .filter(|(name, _)| is_selected(name))
        .map(|(name, entry)| {
            component(name, entry, licence_files(&npm::dependency_dir(name)?)?, &[])
        })
        .collect()
}

fn cargo_json(args: &[&str]) -> Result<Value> {
    let output = capture_stdout(cargo_command().args(args).stderr(Stdio::inherit()));
    Ok(output.with_context(|| format!("`cargo {}` failed", args.join(" ")))?.parse()?)
}

/// Returns the texts of the licence files in a package's folder and its subfolders.
fn licence_files(folder: &Path) -> Result<Vec<String>> {
    let mut texts = Vec::new();
    for file in list_files_recursively(folder)? {
        let path = file.strip_prefix(folder)?.to_string_lossy().to_lowercase();
        let mut parts = path.split(['/', '\\']);
        if !parts.clone().any(|part| UNUSED_FOLDERS.contains(&part))
            && parts.any(|part| LICENCE_NAMES.iter().any(|name| part.starts_with(name)))
            && !path.ends_with(".rs")
        {
            texts.push(read_file(&file)?);
        }
    }
    Ok(texts)
}

/// Selects a package's notices from its licence files, and adds the copyright lines that they lack. `entry` has the
/// package's `version` and `license`.
fn component(
    name: &str,
    entry: &Value,
    mut texts: Vec<String>,
    authors: &[&str],
) -> Result<Component> {
    let [version, licence] = ["version", "license"].map(|key| entry[key].as_str().unwrap_or("?"));
    let holders = supplements::copyright(name)
        .map(String::from)
        .or_else(|| (!authors.is_empty()).then(|| format!("Authors: {}", authors.join(", "))));

    let is_choice = !licence.contains(" AND ");
    if texts.is_empty() {
        let Some(holders) = holders.as_ref().filter(|_| is_choice && licence.contains("MIT"))
        else {
            bail!(
                "{name} {version} has no licence file: add its notice to xtask/build/notices/supplements.rs"
            );
        };
        texts.push(mit_notice(holders));
    }

    if is_choice && texts.iter().any(|text| text.contains(MIT_START)) {
        texts.retain(|text| text.contains(MIT_START) || !text.contains("TERMS AND CONDITIONS"));
    }

    for text in texts.iter_mut().filter(|text| text.trim_start().starts_with(MIT_START)) {
        if let Some(holders) = &holders {
            *text = format!("{holders}\n\n{text}");
        }
    }
    Ok(Component { name: format!("{name} {version}"), licence: licence.into(), texts })
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    const APACHE: &str = "Apache License\nTERMS AND CONDITIONS";

    fn texts(licence: &str, files: &[&str], authors: &[&str]) -> Result<Vec<String>> {
        let files = files.iter().map(ToString::to_string).collect();
        Ok(component("a", &json!({ "version": "1", "license": licence }), files, authors)?.texts)
    }

    #[test]
    fn the_apache_text_is_dropped_only_when_mit_may_be_chosen_instead() {
        let mit = mit_notice("Copyright Ada");
        let files = [APACHE, &mit, "A notice"];
        assert_eq!(texts("MIT OR Apache-2.0", &files, &[]).unwrap(), files[1..]);
        assert_eq!(texts("MIT AND Apache-2.0", &files, &[]).unwrap(), files);
        assert_eq!(texts("Apache-2.0", &[APACHE], &[]).unwrap(), [APACHE]);
    }

    #[test]
    fn a_package_without_a_licence_file_needs_the_mit_licence_and_known_authors() {
        let [text] = &texts("MIT", &[], &["Ada"]).unwrap()[..] else { panic!("not one text") };
        assert!(text.contains("Ada") && text.contains(MIT_START), "{text}");
        assert!(texts("MIT", &[], &[]).is_err());
        assert!(texts("Zlib", &[], &["Ada"]).is_err());
        assert!(texts("MIT AND Zlib", &[], &["Ada"]).is_err());
    }
}
