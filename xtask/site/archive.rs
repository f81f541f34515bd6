//! The archive of `cargo xtask package`: the workspace's sources with the built page.

use anyhow::{Context, Result};
use faultline_build::{output, page, shell};
use std::fs;
use std::process::Command;

use crate::sizes;

/// Writes `target/package/faultline-VERSION.crate` from the tracked files and `dist/`.
pub fn write_archive() -> Result<()> {
    let root = shell::repo_root();
    let name = concat!("faultline-", env!("CARGO_PKG_VERSION"));
    let tracked =
        shell::capture_stdout(Command::new("git").args(["ls-files", "-z"]).current_dir(root))
            .context("the sources are listed with `git ls-files`: run this in a git checkout")?;
    // Leave out `.cargo/`: with that Cargo configuration, the installed program would not embed the page.
    let sources = tracked.split_terminator('\0').filter(|file| !file.starts_with(".cargo/"));
    let site = output::list_files_recursively(&page::dist_dir())?
        .into_iter()
        .filter(|file| !sizes::has_extension(file, &["br", "gz"]));

    let folder = shell::target_dir().join("package");
    fs::create_dir_all(&folder)?;
    let path = folder.join(format!("{name}.crate"));
    let mut archive = tar::Builder::new(Vec::new());
    for file in sources.map(|file| root.join(file)).filter(|file| file.exists()).chain(site) {
        let entry = std::path::Path::new(name).join(file.strip_prefix(root)?);
        archive.append_path_with_name(&file, entry).with_context(|| file.display().to_string())?;
    }
    fs::write(&path, compress::gzip(&archive.into_inner()?)?)?;
    println!("wrote {}", path.display());
    println!("Install it with: tar xf {name}.crate && cargo install --locked --path {name}");
    Ok(())
}
