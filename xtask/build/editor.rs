//! The Python editor: `assets/editor` and CodeMirror, bundled into one script by esbuild.

use anyhow::Result;
use std::fs;
use std::path::Path;

use crate::{esbuild, notices};

/// The script's name, as `src/ui/program/codemirror.rs` requests it.
pub const SCRIPT_FILE_NAME: &str = "editor.js";

/// Returns the minified script, which includes the licences of the bundled libraries.
pub fn bundle_script() -> Result<String> {
    Ok(format!(
        "/*!\n{}\n*/\n{}",
        notices::for_editor()?,
        esbuild::bundle("assets/editor/main.js")?
    ))
}

/// Writes the script into a folder.
pub fn write_script(folder: &Path) -> Result<()> {
    Ok(fs::write(folder.join(SCRIPT_FILE_NAME), bundle_script()?)?)
}
