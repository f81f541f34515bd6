//! Builds a page that contains a single lab, which is quicker to link, process and load.

use anyhow::{Result, bail};
use faultline_build::page::QUICK_LINK_FLAGS;
use faultline_build::setup::{self, WASM_TARGET};
use faultline_build::shell::{cargo_command, read_lines, repo_root, run, target_dir};
use faultline_build::sources;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::libraries::Libraries;
use crate::test_build::FEATURES_PACKAGE;

/// Returns the id of the lab that `name` refers to: `raft`, `Raft`, `src/labs/raft/` or `faultline-raft`.
pub fn resolve_lab_id(name: &str) -> Result<String> {
    let labs = sources::lab_ids()?;
    let last = Path::new(name.trim()).file_name().unwrap_or_default().to_string_lossy();
    let id = last.to_lowercase().replace("faultline-", "");
    if !labs.contains(&id) {
        bail!("there is no lab `{name}`. The labs are: {}", labs.join(", "));
    }
    Ok(id)
}

/// Compiles the page of one lab, and returns the path of its wasm.
pub fn compile(lab: &str) -> Result<PathBuf> {
    setup::ensure_wasm_target()?;
    let libraries = compile_libraries(lab)?;
    let own = format!("faultline_{lab}");
    let names = ["faultline_ui", &own];
    let files = [libraries.files(names[0])?, libraries.files(names[1])?].concat();

    let folder = target_dir().join("lab-page").join(lab);
    let wasm = folder.join("page.wasm");
    let guide = repo_root().join("docs/lessons.md");
    if modified(&wasm) > files.iter().chain([&guide]).filter_map(|it| modified(it)).max() {
        return Ok(wasm);
    }

    let main = folder.join("page.rs");
    fs::create_dir_all(&folder)?;
    fs::write(
        &main,
        format!("faultline_ui::page!(include_str!({guide:?}); {lab}: faultline_{lab}::LAB);\n"),
    )?;

    let mut link = Command::new("rustc");
    link.arg(main).args(["--edition=2024", "--target", WASM_TARGET]);
    link.args(QUICK_LINK_FLAGS);
    link.arg(libraries.argument(&names, &folder)?);
    run(link.arg("--out-dir").arg(folder))?;
    Ok(wasm)
}

/// Compiles the libraries of the page. The lab need not be in the catalogue yet.
fn compile_libraries(lab: &str) -> Result<Libraries> {
    let mut build = cargo_command();
    build.args(["build", "--lib", "-p", "faultline-ui", "-p", &format!("faultline-{lab}")]);
    build.args(["-p", FEATURES_PACKAGE, "--profile=serve", "--target", WASM_TARGET]);

    let mut libraries = Libraries::default();
    read_lines(build.arg("--message-format=json-render-diagnostics"), |line| {
        libraries.read_message(&line.parse().unwrap_or_default());
    })?;
    Ok(libraries)
}

fn modified(file: &Path) -> Option<std::time::SystemTime> {
    fs::metadata(file).and_then(|it| it.modified()).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lab_is_resolved_by_id_folder_or_crate_name() {
        for name in ["raft", "Raft", "src/labs/raft/", "faultline-raft"] {
            assert_eq!(resolve_lab_id(name).unwrap(), "raft", "{name}");
        }
        let error = resolve_lab_id("zookeeper").unwrap_err().to_string();
        assert!(error.contains("no lab `zookeeper`") && error.contains("raft, raid"), "{error}");
    }
}
