//! Compiles the page's program, and assembles it with the files that `index.html` lists.

use crate::index::{self, CssBundle, TrunkLink};
use crate::setup::{self, WASM_TARGET};
use crate::shell::{cargo_command, repo_root, run, target_dir};
use crate::{esbuild, sources};
use anyhow::{Context, Result, ensure};
use serde_json::Value;
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};

/// The folder that holds one subfolder per build. Each subfolder is named after a hash of its content. Caches therefore
/// cannot mix the script of one build with the wasm of another, and may keep these files forever.
pub const PROGRAM_DIR: &str = "program";

/// The name of the page's binary. The generated script and wasm file use the same name.
pub const BINARY_NAME: &str = "page";

/// The script that loads the wasm, and explains what to do when that fails.
pub const BOOT_SCRIPT: &str = "boot.js";

/// The script that fits an embedded page to its host. Only frames load it.
pub const FRAME_SCRIPT: &str = "frame.js";

/// The script of the Web Workers that run long jobs.
pub const JOB_WORKER_SCRIPT: &str = "jobs.js";

/// Name of the file that bundles the style sheets needed for the first paint.
pub const FIRST_PAINT_CSS_FILE: &str = "first.css";

/// Name of the file that bundles the style sheets that are not needed for the first paint.
pub const DEFERRED_CSS_FILE: &str = "page.css";

/// The program's JavaScript module and the modules that it imports. The imports exist only in a build that is split
/// into chunks.
pub const JS_MODULE_FILES: [&str; 3] = ["page.js", "loader.js", "chunks.js"];

/// File name of the service worker's script.
pub const SERVICE_WORKER_SCRIPT: &str = "sw.js";

/// The flags that link the quick page. Function names would be two fifths of it, and slow down wasm-bindgen. That tool
/// needs the list of features.
pub const QUICK_LINK_FLAGS: [&str; 2] =
    ["-Cstrip=symbols", "-Clink-arg=--keep-section=target_features"];

/// How the page is compiled.
#[derive(Clone, Copy, PartialEq)]
pub enum BuildProfile {
    /// Optimized, and ready to be split into files that are downloaded on demand.
    Split,
    /// Quick to compile, in one file.
    Quick,
}

/// Returns the default folder of the optimized site.
pub fn dist_dir() -> PathBuf {
    repo_root().join("dist")
}

/// Returns the text of a file in `assets`.
pub fn read_asset(file: &str) -> Result<String> {
    let path = repo_root().join("assets").join(file);
    fs::read_to_string(&path).with_context(|| format!("{} cannot be read", path.display()))
}

/// Returns [`BOOT_SCRIPT`], bundled with its imports.
pub fn bundle_boot_script() -> Result<String> {
    esbuild::bundle(&format!("assets/{BOOT_SCRIPT}"))
}

/// Compiles the page with all labs, and returns the path of the wasm for wasm-bindgen.
pub fn compile(profile: BuildProfile) -> Result<PathBuf> {
    setup::ensure_wasm_target()?;
    let (cargo_profile, feature, flags): (_, _, &[&str]) = match profile {
        // The splitter needs the relocations to find out which parts of the code refer to each other.
        BuildProfile::Split => ("page", "split", &["-Clink-arg=--emit-relocs"]),
        BuildProfile::Quick => ("serve", "page", &QUICK_LINK_FLAGS),
    };

    let mut build = cargo_command();
    build.args(["rustc", "--package", "faultline", "--bin", BINARY_NAME, "--target", WASM_TARGET]);
    run(build.args(["--profile", cargo_profile, "--features", feature, "--"]).args(flags))?;
    Ok(target_dir().join(WASM_TARGET).join(cargo_profile).join(BINARY_NAME).with_extension("wasm"))
}

/// Writes a page into `folder`, replacing the folder's content. Returns the path of the program's subfolder, relative
/// to `folder`.
///
/// The callback `program` writes the compiled program into the folder that it is given. `labs` are the ids of the labs
/// in that program, and `head` is added to the head of `index.html`.
pub fn assemble(
    folder: &Path,
    labs: &[String],
    head: &str,
    program: impl FnOnce(&Path) -> Result<()>,
) -> Result<String> {
    let html =
        fs::read_to_string(repo_root().join("index.html")).context("index.html cannot be read")?;
    remove_folder(folder)?;

    let unnamed = folder.join(PROGRAM_DIR).join("new");
    fs::create_dir_all(&unnamed)?;
    let mut first_styles = String::new();
    let mut styles = String::new();
    for link in index::parse_links(&html)? {
        match link {
            TrunkLink::Rust(bin) => {
                ensure!(bin == BINARY_NAME, "index.html must name the binary `{BINARY_NAME}`")
            }
            TrunkLink::Css(file, sheet) => {
                let bundle =
                    if sheet == CssBundle::FirstPaint { &mut first_styles } else { &mut styles };
                *bundle += &fs::read_to_string(repo_root().join(&file)).with_context(|| {
                    format!("index.html lists {}, which cannot be read", file.display())
                })?;
            }
            TrunkLink::Icon(file, _) | TrunkLink::CopyFile(file) => {
                copy_file(&repo_root().join(&file), &folder.join(file_name(&file)))?;
            }
            TrunkLink::CopyDir(from) => {
                copy_folder(&repo_root().join(&from), &folder.join(file_name(&from)))?
            }
        }
    }

    for (file, bundle) in [(FIRST_PAINT_CSS_FILE, first_styles), (DEFERRED_CSS_FILE, styles)] {
        let file = unnamed.join(file);
        fs::write(&file, bundle)?;
        fs::write(&file, esbuild::style_sheet(&file)?)?;
    }

    fs::write(unnamed.join(BOOT_SCRIPT), bundle_boot_script()?)?;
    fs::write(unnamed.join(FRAME_SCRIPT), esbuild::bundle_module("assets/frame/main.js")?)?;
    fs::write(folder.join("embed.js"), esbuild::bundle_module("assets/embed/main.js")?)?;
    fs::write(unnamed.join(JOB_WORKER_SCRIPT), read_asset(JOB_WORKER_SCRIPT)?)?;

    // The development page registers no worker, and this file removes one that a release left in the browser.
    fs::copy(repo_root().join("src/server/remove_worker.js"), folder.join(SERVICE_WORKER_SCRIPT))?;
    sources::write_source_files(labs, &unnamed)?;
    crate::font::write_font(&unnamed)?;
    crate::editor::write_script(&unnamed)?;
    crate::languages::write_catalogues(&unnamed)?;
    program(&unnamed)?;

    let mut preload = vec![DEFERRED_CSS_FILE];
    preload.extend(JS_MODULE_FILES.into_iter().filter(|file| unnamed.join(file).exists()));
    let program = format!("{PROGRAM_DIR}/{}", content_hash(&unnamed)?);
    fs::rename(&unnamed, folder.join(&program))?;
    fs::write(
        folder.join("index.html"),
        with_asset_links(&html, &program, &preload.join(" "), head)?,
    )?;
    Ok(program)
}

/// Returns `index.html` with links to the files of the built page. `boot.js` requests the files in `preload`.
fn with_asset_links(html: &str, program: &str, preload: &str, head: &str) -> Result<String> {
    let mut styled = false;
    let languages =
        faultline_translation::SHIPPED.iter().map(|it| it.tag).collect::<Vec<_>>().join(" ");
    index::rewrite_links(html, |link| match link {
        TrunkLink::Css(..) if std::mem::replace(&mut styled, true) => String::new(),
        TrunkLink::Css(..) => {
            format!("<link rel=\"stylesheet\" href=\"{program}/{FIRST_PAINT_CSS_FILE}\">")
        }
        TrunkLink::Icon(file, mime) => {
            format!("<link rel=\"icon\" href=\"{}\" type=\"{mime}\">", file_name(file))
        }
        TrunkLink::CopyFile(_) | TrunkLink::CopyDir(_) => String::new(),
        // `boot.js` starts the program's download, so that an off-screen iframe can postpone the download.
        TrunkLink::Rust(_) => {
            format!(
                "{head}\n    <script src=\"{program}/{BOOT_SCRIPT}\" data-preload=\"{preload}\" data-languages=\"{languages}\" crossorigin></script>"
            )
        }
    })
}

/// Returns the script `assets/FILE` with a value inserted into each empty declaration, such as `const parts = {};`.
pub fn fill_in_constants(file: &str, script: &str, constants: &[(&str, Value)]) -> Result<String> {
    let mut script = script.to_owned();
    for (empty, value) in constants {
        ensure!(script.contains(empty), "assets/{file} has no line `{empty}`");
        let (name, _) = empty.split_once(" = ").expect("the placeholder is an assignment");
        script = script.replace(empty, &format!("{name} = {value};"));
    }
    Ok(script)
}

/// Returns the names of the files in a folder, sorted.
pub fn file_names(folder: &Path) -> Result<Vec<String>> {
    let entries = fs::read_dir(folder)?.map(|entry| Ok(file_name(&entry?.path())));
    let mut files: Vec<_> = entries.collect::<Result<_>>()?;
    files.sort();
    Ok(files)
}

/// Returns a hash of the names and contents of the files in a folder.
fn content_hash(folder: &Path) -> Result<String> {
    let mut hash = DefaultHasher::new();
    for file in crate::output::relative_files(folder)? {
        let content = fs::read(folder.join(&file))?;
        (file, content).hash(&mut hash);
    }
    Ok(format!("{:08x}", hash.finish() as u32))
}

fn file_name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

fn copy_file(from: &Path, to: &Path) -> Result<()> {
    fs::copy(from, to)
        .with_context(|| format!("index.html lists {}, which cannot be copied", from.display()))?;
    Ok(())
}

/// Copies a folder recursively.
pub fn copy_folder(from: &Path, to: &Path) -> Result<()> {
    fs::create_dir_all(to)?;
    let entries = fs::read_dir(from)
        .with_context(|| format!("index.html lists {}, which cannot be read", from.display()))?;
    for entry in entries {
        let entry = entry?;
        let to = to.join(entry.file_name());
        if entry.file_type()?.is_dir() {
            copy_folder(&entry.path(), &to)?;
        } else {
            copy_file(&entry.path(), &to)?;
        }
    }
    Ok(())
}

/// Removes a folder if it exists.
pub fn remove_folder(folder: &Path) -> Result<()> {
    match fs::remove_dir_all(folder) {
        Err(error) if error.kind() != std::io::ErrorKind::NotFound => {
            Err(error).with_context(|| format!("{} cannot be removed", folder.display()))
        }
        _ => Ok(()),
    }
}
