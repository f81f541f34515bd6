//! Builds the page into `dist/`: cargo, then wasm-bindgen, then the files that `index.html` lists.

use crate::index::{self, Link};
use crate::lean;
use crate::offline;
use crate::setup::{self, WASM};
use crate::shell::{self, cargo, run};
use crate::single;
use crate::sizes;
use crate::sources;
use crate::split::{self, Parts};
use crate::stubs::{self, Site};
use anyhow::{Context, Result, ensure};
use serde_json::Value;
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::time::Instant;
use wasm_bindgen_cli_support::Bindgen;

/// The folder of the program and all that belongs to it alone. In it is one folder for each build, named after
/// its content: no cache ever pairs the script of one build with the wasm of another, and all of it may be kept
/// for ever.
pub const PROGRAM: &str = "program";

/// Starts the program: loads the wasm, and says what to do when it cannot be loaded.
pub const BOOT: &str = "boot.js";

/// All style sheets, one after the other: fewer requests, and they compress better together.
pub const STYLES: &str = "page.css";

/// How the page is compiled.
#[derive(Clone, Copy, PartialEq)]
pub enum Profile {
    /// Small, and in parts that are fetched when they are needed.
    Release,
    /// As small, but in one file with the names of its functions, which a profiler shows.
    Whole,
    /// Quick to build, in one file.
    Dev,
}

impl Profile {
    pub fn new(dev: bool) -> Self {
        if dev { Profile::Dev } else { Profile::Release }
    }
}

/// Where the built page lies.
pub fn dist() -> PathBuf {
    shell::root().join("dist")
}

/// Builds the page into `dist` and gives that folder.
///
/// It is made anew under another name and then takes the place of the old one, so that a page
/// that does not build leaves the last good one as it was. Where the site will be is said in it, if it is
/// known.
pub fn build(profile: Profile, site: Option<&Site>, dist: &Path) -> Result<PathBuf> {
    let started = Instant::now();
    let is_free = files(dist)
        .map_or(true, |files| files.is_empty() || files.iter().any(|file| file == offline::WORKER));
    ensure!(is_free, "{} is no built page: name another folder", dist.display());
    setup::wasm_target()?;
    let root = shell::root();
    let html = fs::read_to_string(root.join("index.html")).context("index.html cannot be read")?;
    let links = index::links(&html)?;

    let new = dist.with_extension("new");
    remove(&new)?;
    let unnamed = new.join(PROGRAM).join("new");
    fs::create_dir_all(&unnamed)?;
    let mut parts = Parts::new();
    for link in &links {
        match link {
            Link::Rust(bin) => parts = compile(bin, profile, &unnamed)?,
            Link::Css(file) => add(&root.join(file), &unnamed.join(STYLES), profile)?,
            Link::Icon(file, _) | Link::CopyFile(file) => {
                copy(&root.join(file), &new.join(name(file)))?;
            }
            Link::CopyDir(folder) => copy_folder(&root.join(folder), &new.join(name(folder)))?,
        }
    }
    sources::write(&unnamed)?;
    let program = format!("{PROGRAM}/{}", version(&unnamed)?);
    fs::rename(&unnamed, new.join(&program))?;
    let html = stubs::named(&linked(&html, &program)?, "", site)?;
    fs::write(new.join("index.html"), html)?;
    stubs::write(&new, site)?;
    offline::write(&new, &program)?;

    if profile != Profile::Dev {
        single::write(&new)?;
        sizes::compress(&new)?;
    }
    remove(dist)?;
    fs::rename(&new, dist)?;
    if profile != Profile::Dev {
        sizes::report(dist, &program, &parts)?;
    }
    eprintln!("built {} in {:.1} s", dist.display(), started.elapsed().as_secs_f64());
    Ok(dist.to_owned())
}

/// Adds to what Trunk has built what `index.html` does not list. Trunk says where that lies.
pub fn complete_trunk() -> Result<()> {
    let folder = std::env::var_os("TRUNK_STAGING_DIR").map(PathBuf::from);
    let folder = folder.context("only Trunk calls this, and says where it builds")?;
    // Without a list of files the service worker keeps nothing.
    for script in [BOOT, offline::WORKER] {
        fs::copy(shell::root().join("assets").join(script), folder.join(script))?;
    }
    offline::write_manifest(&folder)?;
    stubs::write(&folder, None)?;
    sources::write(&folder)
}

/// Compiles the binary and writes `boot.js`, `NAME.js`, `NAME_bg.wasm` and, if it is to be split, its
/// parts, which it gives.
fn compile(bin: &str, profile: Profile, out: &Path) -> Result<Parts> {
    let split = profile == Profile::Release;
    let wasm = wasm(bin, profile)?;
    let mut bindgen = Bindgen::new();
    let mut parts = Parts::new();
    match profile {
        Profile::Release => {
            let (rest, taken) = split::split(&wasm, bin, out)?;
            bindgen.input_module(bin, rest);
            parts = taken;
        }
        Profile::Whole => {
            bindgen.input_module(bin, split::join(&wasm, true)?);
        }
        Profile::Dev => {
            bindgen.input_path(&wasm);
        }
    }
    bindgen
        .web(true)?
        // The parts find each other's functions in the table.
        .keep_lld_exports(split)
        .typescript(false)
        // boot.js names the wasm itself: it asks for it and for the script at once.
        .omit_default_module_path(true)
        .remove_producers_section(split)
        .remove_name_section(split)
        .generate(out)
        .with_context(|| format!("wasm-bindgen could not read {}", wasm.display()))?;
    if split {
        let glue = out.join(bin).with_extension("js");
        fs::write(&glue, lean::script(&fs::read_to_string(&glue)?))?;
    }
    let boot = fs::read_to_string(shell::root().join("assets").join(BOOT))?;
    fs::write(out.join(BOOT), lean::script(&boot))?;
    Ok(parts)
}

/// Compiles the binary and gives the path of its wasm, which wasm-bindgen has not seen yet.
pub fn wasm(bin: &str, profile: Profile) -> Result<PathBuf> {
    let mut build = cargo();
    build.args(["rustc", "--package", "faultline", "--bin", bin, "--target", WASM]);
    let release = profile != Profile::Dev;
    if release {
        build.arg("--release").args(split::CARGO);
    } else {
        build.arg("--features=page");
    }
    run(&mut build)?;
    let folder = if release { "release" } else { "debug" };
    Ok(target().join(WASM).join(folder).join(bin).with_extension("wasm"))
}

/// Where cargo puts what it builds.
pub fn target() -> PathBuf {
    match std::env::var_os("CARGO_TARGET_DIR") {
        Some(folder) => shell::root().join(folder),
        None => shell::root().join("target"),
    }
}

/// `index.html` with its links to the files of the built page. The program lies in the folder `program`.
fn linked(html: &str, program: &str) -> Result<String> {
    let mut styled = false;
    index::rewrite(html, |link| match link {
        Link::Css(_) if std::mem::replace(&mut styled, true) => String::new(),
        Link::Css(_) => format!("<link rel=\"stylesheet\" href=\"{program}/{STYLES}\">"),
        Link::Icon(file, mime) => {
            format!("<link rel=\"icon\" href=\"{}\" type=\"{mime}\">", name(file))
        }
        Link::CopyFile(_) | Link::CopyDir(_) => String::new(),
        // boot.js asks for the program itself: in a frame that is out of sight, it does not.
        Link::Rust(_) => {
            format!(
                "<link rel=\"manifest\" href=\"{}\">\n    \
                 <script type=\"module\" src=\"{program}/{BOOT}\"></script>",
                offline::MANIFEST
            )
        }
    })
}

/// The script `assets/FILE` with a value in each of these empty declarations, such as `const parts = {};`.
pub fn fill_in(file: &str, script: &str, constants: &[(&str, Value)]) -> Result<String> {
    let mut script = script.to_owned();
    for (empty, value) in constants {
        ensure!(script.contains(empty), "assets/{file} has no line `{empty}`");
        let (name, _) = empty.split_once(" = ").expect("it is an assignment");
        script = script.replace(empty, &format!("{name} = {value};"));
    }
    Ok(script)
}

/// The names of the files in a folder, in order.
pub fn files(folder: &Path) -> Result<Vec<String>> {
    let entries = fs::read_dir(folder)?.map(|entry| Ok(name(&entry?.path())));
    let mut files: Vec<_> = entries.collect::<Result<_>>()?;
    files.sort();
    Ok(files)
}

/// A version made of names and contents of the files in a folder: another one as soon as a byte of them is.
fn version(folder: &Path) -> Result<String> {
    let mut hash = DefaultHasher::new();
    for file in files(folder)? {
        let content = fs::read(folder.join(&file))?;
        (file, content).hash(&mut hash);
    }
    Ok(format!("{:08x}", hash.finish() as u32))
}

fn name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

/// Adds a style sheet at the end of another.
fn add(file: &Path, to: &Path, profile: Profile) -> Result<()> {
    let mut text = fs::read_to_string(file)
        .with_context(|| format!("index.html lists {}, which cannot be read", file.display()))?;
    if profile != Profile::Dev {
        text = lean::style(&text);
    }
    let before = if to.exists() { fs::read_to_string(to)? } else { String::new() };
    Ok(fs::write(to, before + &text)?)
}

fn copy(from: &Path, to: &Path) -> Result<()> {
    fs::copy(from, to)
        .with_context(|| format!("index.html lists {}, which cannot be copied", from.display()))?;
    Ok(())
}

fn copy_folder(from: &Path, to: &Path) -> Result<()> {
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

pub fn remove(folder: &Path) -> Result<()> {
    match fs::remove_dir_all(folder) {
        Err(error) if error.kind() != std::io::ErrorKind::NotFound => {
            Err(error).with_context(|| format!("{} cannot be removed", folder.display()))
        }
        _ => Ok(()),
    }
}
