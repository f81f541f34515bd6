//! Compiles the page's program, and assembles it with the files that `index.html` lists.

use crate::index::{self, CssBundle, Link};
use crate::setup::{self, WASM_TARGET};
use crate::shell::{cargo, root, run, target_dir};
use crate::{esbuild, sources};
use anyhow::{Context, Result, ensure};
use serde_json::Value;
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
pub use wasm_bindgen_cli_support::Bindgen;

/// The folder that holds one subfolder per build, named after a hash of its content. Caches therefore cannot mix the
/// script of one build with the wasm of another, and may keep these files forever.
pub const PROGRAM_DIR: &str = "program";

/// The name of the page's binary, and so of its script and its wasm.
pub const BINARY: &str = "page";

/// The script that loads the wasm, and explains what to do when that fails.
pub const BOOT_SCRIPT: &str = "boot.js";

/// The script of the Web Workers that run long jobs.
pub const JOB_WORKER_SCRIPT: &str = "jobs.js";

/// The style sheets of the first paint, in one file.
pub const FIRST_STYLES: &str = "first.css";

/// The other style sheets, in one file.
pub const STYLES: &str = "page.css";

/// The program's script and its imports. Only a split program has all of them.
pub const MODULES: [&str; 3] = ["page.js", "loader.js", "chunks.js"];

/// The service worker.
pub const SERVICE_WORKER_SCRIPT: &str = "sw.js";

/// How the page is compiled.
#[derive(Clone, Copy, PartialEq)]
pub enum Profile {
    /// Optimized, and ready to be split into files that are downloaded on demand.
    Split,
    /// Optimized, in one file.
    Unsplit,
    /// Quick to compile, in one file.
    Quick,
}

/// Returns the default folder of the optimized site.
pub fn dist() -> PathBuf {
    root().join("dist")
}

/// Returns the text of a file in `assets`.
pub fn asset(file: &str) -> Result<String> {
    let path = root().join("assets").join(file);
    fs::read_to_string(&path).with_context(|| format!("{} cannot be read", path.display()))
}

/// Returns [`BOOT_SCRIPT`], bundled with its imports.
pub fn boot_script() -> Result<String> {
    esbuild::bundle(&format!("assets/{BOOT_SCRIPT}"))
}

/// Compiles the page with all labs, and returns the path of the wasm for wasm-bindgen.
///
/// The two optimized profiles share that path, so use one result before compiling the other.
pub fn compile(profile: Profile) -> Result<PathBuf> {
    setup::ensure_wasm_target()?;
    let (cargo_profile, flags): (_, &[&str]) = match profile {
        // The splitter needs the relocations to find out which code refers to which.
        Profile::Split => ("page", &["--features=split", "--", "-Clink-arg=--emit-relocs"]),
        Profile::Unsplit => ("page", &["--features=page"]),
        Profile::Quick => ("serve", &["--features=page"]),
    };
    let mut build = cargo();
    build.args(["rustc", "--package", "faultline", "--bin", BINARY, "--target", WASM_TARGET]);
    run(build.args(["--profile", cargo_profile]).args(flags))?;
    Ok(target_dir().join(WASM_TARGET).join(cargo_profile).join(BINARY).with_extension("wasm"))
}

/// Writes `page.js` and `page_bg.wasm` into `out`. `bindgen` may have further options.
pub fn generate_bindings(bindgen: &mut Bindgen, wasm: &Path, out: &Path) -> Result<()> {
    bindgen
        .input_path(wasm)
        .out_name(BINARY)
        .web(true)?
        .typescript(false)
        // `boot.js` passes the wasm's URL itself, so that it can download the wasm in parallel with the script.
        .omit_default_module_path(true)
        .generate(out)
        .with_context(|| format!("wasm-bindgen could not read {}", wasm.display()))
}

/// Writes a page into `folder`, replacing its content, and returns the path of its program within it.
///
/// `program` writes the compiled program into the folder that it is given. `labs` are the ids of the labs in it, and
/// `head` is added to the head of `index.html`.
pub fn assemble(
    folder: &Path,
    labs: &[String],
    head: &str,
    program: impl FnOnce(&Path) -> Result<()>,
) -> Result<String> {
    let html =
        fs::read_to_string(root().join("index.html")).context("index.html cannot be read")?;
    remove_folder(folder)?;
    let unnamed = folder.join(PROGRAM_DIR).join("new");
    fs::create_dir_all(&unnamed)?;
    let (mut first_styles, mut styles) = (String::new(), String::new());
    for link in index::links(&html)? {
        match link {
            Link::Rust(bin) => ensure!(bin == BINARY, "index.html must name the binary `{BINARY}`"),
            Link::Css(file, sheet) => {
                let bundle =
                    if sheet == CssBundle::First { &mut first_styles } else { &mut styles };
                *bundle += &fs::read_to_string(root().join(&file)).with_context(|| {
                    format!("index.html lists {}, which cannot be read", file.display())
                })?;
            }
            Link::Icon(file, _) | Link::CopyFile(file) => {
                copy(&root().join(&file), &folder.join(file_name(&file)))?;
            }
            Link::CopyDir(from) => {
                copy_folder(&root().join(&from), &folder.join(file_name(&from)))?
            }
        }
    }
    for (file, bundle) in [(FIRST_STYLES, first_styles), (STYLES, styles)] {
        fs::write(unnamed.join(file), bundle)?;
        esbuild::minify(&unnamed.join(file))?;
    }
    fs::write(unnamed.join(BOOT_SCRIPT), boot_script()?)?;
    fs::write(unnamed.join(JOB_WORKER_SCRIPT), asset(JOB_WORKER_SCRIPT)?)?;
    // Without a file list the worker caches nothing, but it replaces any worker left by an optimized site.
    fs::write(folder.join(SERVICE_WORKER_SCRIPT), asset(SERVICE_WORKER_SCRIPT)?)?;
    sources::write(labs, &unnamed)?;
    crate::font::write(&unnamed)?;
    crate::editor::write(&unnamed)?;
    program(&unnamed)?;
    let mut preload = vec![STYLES];
    preload.extend(MODULES.into_iter().filter(|file| unnamed.join(file).exists()));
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
    index::rewrite(html, |link| match link {
        Link::Css(..) if std::mem::replace(&mut styled, true) => String::new(),
        Link::Css(..) => format!("<link rel=\"stylesheet\" href=\"{program}/{FIRST_STYLES}\">"),
        Link::Icon(file, mime) => {
            format!("<link rel=\"icon\" href=\"{}\" type=\"{mime}\">", file_name(file))
        }
        Link::CopyFile(_) | Link::CopyDir(_) => String::new(),
        // `boot.js` starts the program's download, so that an off-screen frame can postpone it.
        Link::Rust(_) => {
            format!(
                "{head}\n    <script src=\"{program}/{BOOT_SCRIPT}\" data-preload=\"{preload}\" crossorigin></script>"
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
    for file in file_names(folder)? {
        let content = fs::read(folder.join(&file))?;
        (file, content).hash(&mut hash);
    }
    Ok(format!("{:08x}", hash.finish() as u32))
}

fn file_name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

fn copy(from: &Path, to: &Path) -> Result<()> {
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
            copy(&entry.path(), &to)?;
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
