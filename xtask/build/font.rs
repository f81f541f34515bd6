//! The page's font: Inter, variable with optical sizes, from the package that `package-lock.json` pins.

use anyhow::{Context, Result};
use std::fs;
use std::path::Path;

use crate::npm;

/// The font's file name, as `styles/tokens.css` refers to it.
pub const FONT_FILE_NAME: &str = "inter.woff2";

/// The npm package that contains the font.
pub const PACKAGE: &str = "@fontsource-variable/inter";

/// Reads a file of the font's package.
pub fn read_package_file(path: &str) -> Result<Vec<u8>> {
    let path = npm::dependency_dir(PACKAGE)?.join(path);
    fs::read(&path).with_context(|| format!("{} cannot be read", path.display()))
}

/// Returns the font's Latin subset. Text in other writing systems falls back to the system's font.
pub fn font_bytes() -> Result<Vec<u8>> {
    read_package_file("files/inter-latin-opsz-normal.woff2")
}

/// Writes the font and its licence into a folder.
pub fn write_font(folder: &Path) -> Result<()> {
    fs::write(folder.join(FONT_FILE_NAME), font_bytes()?)?;
    Ok(fs::write(folder.join("inter-license.txt"), read_package_file("LICENSE")?)?)
}
