//! Builds a page that contains a single lab, which is quicker to link, process and load.
//!
//! The libraries are those of the whole page. With fewer packages, Cargo would choose other features for their
//! dependencies, and compile the shared crates again.

use anyhow::{Context, Result, bail};
use faultline_build::page::QUICK_LINK_FLAGS;
use faultline_build::setup::{self, WASM_TARGET};
use faultline_build::shell::{cargo_command, read_lines, repo_root, run, target_dir};
use faultline_build::sources;
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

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
    let library = |name: &str| {
        let file = libraries.get(name).with_context(|| format!("{name} was not built"))?;
        anyhow::Ok((format!("--extern={name}={file}"), modified(file.as_ref())))
    };
    let (ui, ui_modified) = library("faultline_ui")?;
    let (own, own_modified) = library(&format!("faultline_{lab}"))?;

    let folder = target_dir().join("lab-page").join(lab);
    let wasm = folder.join("page.wasm");
    let guide = repo_root().join("docs/lessons.md");
    if modified(&wasm) > ui_modified.max(own_modified).max(modified(&guide)) {
        return Ok(wasm);
    }

    let main = folder.join("page.rs");
    fs::create_dir_all(&folder)?;
    fs::write(
        &main,
        format!("faultline_ui::page!(include_str!({guide:?}); {lab}: faultline_{lab}::LAB);\n"),
    )?;

    let mut link = Command::new("rustc");
    link.arg(main).args(["--edition=2024", "--target", WASM_TARGET, &ui, &own]);
    link.args(QUICK_LINK_FLAGS);
    // The second folder has the procedural macros.
    for platform in [WASM_TARGET, ""] {
        link.arg("-L").arg(target_dir().join(platform).join("serve/deps"));
    }
    run(link.arg("--out-dir").arg(folder))?;
    Ok(wasm)
}

/// Returns the file of each library, by the name of its crate. The lab need not be in the catalogue yet.
fn compile_libraries(lab: &str) -> Result<BTreeMap<String, String>> {
    let mut build = cargo_command();
    build.args(["build", "--lib", "-p", "faultline", "-p", &format!("faultline-{lab}")]);
    build.args(["--features=faultline/page", "--profile=serve", "--target", WASM_TARGET]);

    let mut libraries = BTreeMap::new();
    read_lines(build.arg("--message-format=json-render-diagnostics"), |line| {
        let message: Value = line.parse().unwrap_or_default();
        if let Some(name) = message["target"]["name"].as_str()
            && let Some(file) = message["filenames"][0].as_str()
        {
            libraries.insert(name.into(), file.into());
        }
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
