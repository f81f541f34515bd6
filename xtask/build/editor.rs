//! The Python editor: `assets/editor` and CodeMirror, bundled into one script by esbuild.

use anyhow::Result;
use std::fs;
use std::path::Path;

use crate::{esbuild, npm};

/// The script's name, as `src/ui/program/codemirror.rs` requests it.
pub const SCRIPT_FILE_NAME: &str = "editor.js";

/// Returns the minified script, which includes the licence of the bundled libraries.
pub fn bundle_script() -> Result<String> {
    let licence = fs::read_to_string(npm::dependency_dir("@codemirror/view")?.join("LICENSE"))?;
    Ok(format!(
        "/*! CodeMirror and Lezer\n{licence}*/\n{}",
        esbuild::bundle("assets/editor/main.js")?
    ))
}

/// Writes the script into a folder.
pub fn write_script(folder: &Path) -> Result<()> {
    Ok(fs::write(folder.join(SCRIPT_FILE_NAME), bundle_script()?)?)
}
