//! Builds a page that contains a single lab. The page is a generated crate, because building the root crate would
//! compile every lab.

use anyhow::{Result, bail};
use faultline_build::setup::{self, WASM_TARGET};
use faultline_build::shell::{cargo_command, repo_root, run, target_dir};
use faultline_build::sources;
use serde_json::json;
use std::fs;
use std::path::{Path, PathBuf};

/// The name of the generated crate.
const GENERATED_CRATE_NAME: &str = "lab-page";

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
    let folder = target_dir().join(GENERATED_CRATE_NAME);
    fs::create_dir_all(&folder)?;
    write_if_changed(&folder.join("Cargo.toml"), &generate_manifest(lab)?)?;
    let guide = repo_root().join("docs/lessons.md");
    let main =
        format!("faultline_ui::page!(include_str!({guide:?}); {lab}: faultline_{lab}::LAB);\n");
    write_if_changed(&folder.join("main.rs"), &main)?;
    // Copy the workspace's lock file. Cargo keeps the locked versions, and drops the entries that this crate does not
    // need.
    fs::copy(repo_root().join("Cargo.lock"), folder.join("Cargo.lock"))?;

    let mut build = cargo_command();
    build.args(["build", "--profile", "serve", "--target", WASM_TARGET, "--manifest-path"]);
    run(build.arg(folder.join("Cargo.toml")).arg("--target-dir").arg(target_dir()))?;
    Ok(target_dir()
        .join(WASM_TARGET)
        .join("serve")
        .join(GENERATED_CRATE_NAME)
        .with_extension("wasm"))
}

fn generate_manifest(lab: &str) -> Result<String> {
    let workspace = fs::read_to_string(repo_root().join("Cargo.toml"))?;
    let tables = workspace.split("\n[").filter(|table| table.starts_with("profile.serve"));
    let profile: String = tables.map(|table| format!("[{table}\n")).collect();

    // A JSON string is also a TOML string.
    let ui = json!(repo_root().join("src/ui"));
    let path = json!(repo_root().join("src/labs").join(lab));
    Ok(format!(
        "[workspace]\n\n\
         [package]\nname = \"{GENERATED_CRATE_NAME}\"\nedition = \"2024\"\n\n\
         [[bin]]\nname = \"{GENERATED_CRATE_NAME}\"\npath = \"main.rs\"\n\n\
         [dependencies]\nfaultline-ui.path = {ui}\nfaultline-{lab}.path = {path}\n\n\
         {profile}"
    ))
}

/// Writes `text` to `path`, unless the file already has that content. Rewriting an unchanged file would trigger a Cargo
/// rebuild.
fn write_if_changed(path: &Path, text: &str) -> Result<()> {
    if fs::read_to_string(path).ok().as_deref() != Some(text) {
        fs::write(path, text)?;
    }
    Ok(())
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

    #[test]
    fn generated_lab_manifest_copies_the_workspace_serve_profile() {
        let manifest = generate_manifest("raft").unwrap();
        assert!(manifest.contains("[profile.serve]\ninherits"), "{manifest}");
        assert!(!manifest.contains("[profile.page]"), "{manifest}");
    }
}
