//! The libraries of a Cargo build, for running the compiler on one more file without Cargo.

use anyhow::{Context, Result};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

/// Cargo does not promise where its artifacts are, so they are taken from its messages.
#[derive(Default)]
pub struct Libraries {
    /// The files of each library, by the name of its crate.
    files: BTreeMap<String, Vec<PathBuf>>,
    /// The folders of all libraries and procedural macros.
    folders: BTreeSet<PathBuf>,
}

impl Libraries {
    /// Notes the library of one of Cargo's JSON messages, if it has one.
    pub fn read_message(&mut self, message: &Value) {
        let kind = message["target"]["kind"][0].as_str().unwrap_or_default();
        let is_library = ["lib", "rlib", "cdylib", "proc-macro"].contains(&kind);
        let Some(files) = message["filenames"].as_array() else { return };
        if !is_library || message["profile"]["test"] == true {
            return;
        }

        let files: Vec<PathBuf> =
            files.iter().filter_map(Value::as_str).map(PathBuf::from).collect();
        self.folders.extend(files.iter().filter_map(|it| it.parent()).map(PathBuf::from));
        self.files.insert(message["target"]["name"].as_str().unwrap_or_default().into(), files);
    }

    /// Returns the files of a library.
    pub fn files(&self, name: &str) -> Result<&[PathBuf]> {
        Ok(self.files.get(name).with_context(|| format!("{name} was not built"))?)
    }

    /// Returns the compiler's argument for using these libraries. It names a file in `folder`, because the list is too
    /// long for a command line on Windows.
    pub fn argument(&self, names: &[&str], folder: &Path) -> Result<String> {
        let mut arguments: Vec<_> =
            self.folders.iter().map(|it| format!("-Ldependency={}", it.display())).collect();
        for name in names {
            arguments.extend(
                self.files(name)?.iter().map(|it| format!("--extern={name}={}", it.display())),
            );
        }

        let file = folder.join("libraries.args");
        fs::write(&file, arguments.join("\n"))?;
        Ok(format!("@{}", file.display()))
    }
}
