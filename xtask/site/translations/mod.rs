//! `cargo xtask translations`: updates the PO files, and reports their coverage.

use anyhow::{Error, Result, ensure};
use clap::Subcommand;
use faultline_build::shell::repo_root;
use faultline_language::Catalogue;
use faultline_translation::extract::{self, RULES};
use faultline_translation::{Templates, load, update};
use std::fs;
use std::path::PathBuf;

#[derive(Subcommand)]
pub enum Task {
    /// Update the PO files in `translations/` from the English text.
    Extract {
        /// Update only this language, and create its files if it is new: pt-BR
        language: Option<String>,
        /// Also create `rules.po`, for the rules and their reasons.
        #[arg(long)]
        rules: bool,
    },
    /// Print how much of the current English text is translated.
    Coverage,
}

pub fn run(task: &Task) -> Result<()> {
    let templates = templates()?;
    if let Task::Extract { language, rules } = task {
        for language in language.clone().map_or_else(languages, |language| Ok(vec![language]))? {
            let is_tag = language.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
            ensure!(
                is_tag && language.len() >= 2,
                "`{language}` is not a language tag; write it like pt-BR"
            );
            let folder = root().join(&language);
            let mut wanted = templates.clone();
            wanted.retain(|name, _| name != RULES || *rules || folder.join("rules.po").exists());
            update(&folder, &language, &wanted).map_err(Error::msg)?;
        }
    }

    languages()?.iter().try_for_each(|language| print_coverage(language, &templates))
}

pub fn pseudo_catalogue() -> Result<Catalogue> {
    Ok(faultline_translation::pseudo_catalogue(&templates()?))
}

fn templates() -> Result<Templates> {
    Ok(extract::templates(&repo_root().join("src"), faultline_course::messages::by_file())?)
}

fn root() -> PathBuf {
    repo_root().join("translations")
}

fn languages() -> Result<Vec<String>> {
    let folders = fs::read_dir(root())?.flatten().filter(|entry| entry.path().is_dir());
    let mut tags: Vec<String> =
        folders.map(|entry| entry.file_name().to_string_lossy().into()).collect();
    tags.sort();
    Ok(tags)
}

fn print_coverage(language: &str, templates: &Templates) -> Result<()> {
    let entries = load(&root().join(language)).map_err(Error::msg)?.entries;
    let has_entry = |key: u64| entries.binary_search_by_key(&key, |(key, _)| *key).is_ok();
    let mut all_translated = 0;
    let mut total = 0;

    let mut incomplete = String::new();
    for (name, messages) in templates {
        let translated = messages.iter().filter(|message| has_entry(message.fingerprint())).count();
        if translated < messages.len() {
            incomplete += &format!("  {name}.po: {translated} of {}\n", messages.len());
        }
        if name != RULES {
            all_translated += translated;
            total += messages.len();
        }
    }

    print!(
        "{language}: {all_translated} of {total} messages, not counting the optional rules\n{incomplete}"
    );
    Ok(())
}
