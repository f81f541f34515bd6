//! `cargo xtask serve`: builds the page quickly, serves it, and rebuilds it when a source changes.

use anyhow::{Context, Result};
use clap::Args;
use faultline_build::page::{self, BuildProfile};
use faultline_build::shell::{cargo_command, in_parallel, repo_root, run, target_dir};
use faultline_build::{chapters, npm, sources};
use faultline_server::{Server, Site};
use notify::{Event, RecursiveMode, Watcher};
use serde_json::json;
use std::fs;
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::mpsc::{self, Receiver};
use std::time::{Duration, Instant, SystemTime};

use crate::lab_page;

/// The folders and files that the page is built from.
const SOURCE_FOLDERS: [&str; 5] = ["src", "styles", "assets", "docs", "translations"];
const SOURCE_FILES: [&str; 2] = ["index.html", "Cargo.toml"];

/// File changes that are less than this interval apart cause only one rebuild. This is needed because an editor saves a
/// file in several steps.
const REBUILD_DEBOUNCE: Duration = Duration::from_millis(150);

/// The script that reloads the page after a build. It polls `STATUS_FILE`.
const RELOAD_SCRIPT: &str = "reload.js";
const STATUS_FILE: &str = "status.json";

#[derive(Args)]
pub struct ServeArgs {
    /// Serve only this lab, which rebuilds and loads more quickly: `raft`
    lab: Option<String>,
    /// The port to listen on; 0 takes any free one
    #[arg(long, default_value_t = 8080)]
    port: u16,
    /// Only print the URL, do not open a browser
    #[arg(long)]
    no_open: bool,
    /// Has no effect: this command always builds the quick page
    #[arg(long, hide = true)]
    dev: bool,
}

/// Serves until the program is stopped.
pub fn serve(args: &ServeArgs) -> Result<()> {
    let mut page = DevBuild::new(args.lab.as_deref().map(lab_page::resolve_lab_id).transpose()?);
    let port_in_use = || {
        format!(
            "port {} cannot be opened: choose another with --port, or any free one with --port 0",
            args.port
        )
    };
    // Fail now rather than after the build.
    drop(TcpListener::bind(("127.0.0.1", args.port)).with_context(port_in_use)?);

    let (sender, events) = mpsc::channel();
    let mut watcher = notify::recommended_watcher(sender)?;
    // Editors replace a file rather than write to it, so watch the folder that contains `SOURCE_FILES` instead of the
    // files themselves.
    watcher.watch(repo_root(), RecursiveMode::NonRecursive)?;
    for folder in SOURCE_FOLDERS {
        watcher.watch(&repo_root().join(folder), RecursiveMode::Recursive)?;
    }

    page.build()?;
    let server =
        Server::start(Site::Folder(page.site_dir()), args.port, "").with_context(port_in_use)?;
    let route = page.lab.as_ref().map_or(String::new(), |lab| format!("#/lab/{lab}"));
    let url = server.url() + &route;
    println!("Faultline is at {url} (press Ctrl-C to stop)");
    println!("The page reloads when you save a change.");
    if !args.no_open
        && let Err(error) = open::that_detached(&url)
    {
        println!("No browser could be opened ({error}): open the URL yourself.");
    }

    loop {
        let changed = wait_for_change(&events)?;
        eprintln!("\n{} changed", changed.display());
        page.write_status("building")?;
        if let Err(error) = page.build() {
            eprintln!(
                "error: {error:#}\nStill serving the last page that built. Save a fix to try again."
            );
            page.write_status("failed")?;
        }
    }
}

/// Builds the quick page with one lab or all of them, and returns its folder.
pub fn build_once(lab: Option<&str>) -> Result<PathBuf> {
    let mut page = DevBuild::new(lab.map(String::from));
    page.build()?;
    Ok(page.site_dir())
}

/// Waits until a source has changed and the changes have paused. Returns the first changed path.
fn wait_for_change(events: &Receiver<notify::Result<Event>>) -> Result<PathBuf> {
    loop {
        if let Some(path) = events.recv()?.ok().as_ref().and_then(changed_source) {
            let quiet_at = Instant::now() + REBUILD_DEBOUNCE;
            while events.recv_timeout(quiet_at.saturating_duration_since(Instant::now())).is_ok() {}
            return Ok(path);
        }
    }
}

/// Returns the path of the source file that an event changes, relative to the repository. Ignores read accesses, and
/// changes to an editor's temporary files.
fn changed_source(event: &Event) -> Option<PathBuf> {
    let is_source = |path: &&Path| {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let is_temporary = name.starts_with(['.', '#']) || name.ends_with('~');
        !is_temporary
            && SOURCE_FOLDERS.iter().chain(&SOURCE_FILES).any(|source| path.starts_with(source))
    };
    let mut paths = event.paths.iter().filter_map(|path| path.strip_prefix(repo_root()).ok());
    if !event.kind.is_access() { paths.find(is_source).map(Path::to_owned) } else { None }
}

/// The unoptimized development build of the page, with all labs or with a single one.
struct DevBuild {
    lab: Option<String>,
    folder: PathBuf,
    /// The modification time of the wasm that wasm-bindgen last processed.
    last_wasm_mtime: Option<SystemTime>,
    /// Identifies the build that is being served.
    build_id: u128,
}

impl DevBuild {
    fn new(lab: Option<String>) -> DevBuild {
        let folder = target_dir().join("quick-page").join(lab.as_deref().unwrap_or("all"));
        DevBuild { lab, folder, last_wasm_mtime: None, build_id: 0 }
    }

    fn site_dir(&self) -> PathBuf {
        self.folder.join("site")
    }

    /// Builds the page. If that fails, the previous page stays as it was.
    fn build(&mut self) -> Result<()> {
        let started = Instant::now();
        let compile = || match &self.lab {
            Some(lab) => Ok((lab_page::compile(lab)?, vec![lab.clone()])),
            None => Ok((page::compile(BuildProfile::Quick)?, sources::lab_ids()?)),
        };
        let build_tools = || run(&mut bindings_tool("build")).and_then(|()| npm::esbuild_path());
        let ((wasm, labs), _) = in_parallel(compile, build_tools)?;
        let bindings = self.folder.join("bindings");
        let modified = fs::metadata(&wasm)?.modified()?;
        if self.last_wasm_mtime != Some(modified) {
            eprintln!("generating the JavaScript bindings");
            run(bindings_tool("run").arg(&wasm).arg(&bindings))?;
            self.last_wasm_mtime = Some(modified);
        }

        let new = self.folder.join("new");
        let build = SystemTime::UNIX_EPOCH.elapsed()?.as_millis();
        let head =
            format!("<script type=\"module\" src=\"{RELOAD_SCRIPT}?build={build}\"></script>");
        let program = page::assemble(&new, &labs, &head, |out| page::copy_folder(&bindings, out))?;
        chapters::write_chapters(&new, &program)?;
        fs::write(new.join(RELOAD_SCRIPT), page::read_asset(RELOAD_SCRIPT)?)?;
        fs::write(new.join(STATUS_FILE), status_json(build, "ready"))?;
        page::remove_folder(&self.site_dir())?;
        fs::rename(&new, self.site_dir())?;
        self.build_id = build;
        eprintln!("built the page in {:.1} s", started.elapsed().as_secs_f64());
        Ok(())
    }

    /// Writes the status of the rebuild to [`STATUS_FILE`], for open browser tabs to display.
    fn write_status(&self, state: &str) -> Result<()> {
        Ok(fs::write(self.site_dir().join(STATUS_FILE), status_json(self.build_id, state))?)
    }
}

fn bindings_tool(subcommand: &str) -> Command {
    let mut command = cargo_command();
    command.args([subcommand, "--package", "bindings"]);
    command
}

/// Returns the content of [`STATUS_FILE`], as `assets/reload.js` reads it.
fn status_json(build: u128, state: &str) -> String {
    json!({ "build": build.to_string(), "state": state }).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;
    use notify::EventKind;
    use notify::event::{AccessKind, ModifyKind};

    #[test]
    fn only_source_file_writes_trigger_a_rebuild() {
        let change =
            |kind, path: &str| changed_source(&Event::new(kind).add_path(repo_root().join(path)));
        let write = EventKind::Modify(ModifyKind::Any);
        for source in ["src/labs/raft/protocol/rules.txt", "styles/lab.css", "index.html"] {
            assert_eq!(change(write, source), Some(source.into()));
            assert_eq!(change(EventKind::Access(AccessKind::Any), source), None);
        }

        for other in ["target", "dist", "README.md", "src/.lib.rs.swp", "src/lib.rs~"] {
            assert_eq!(change(write, other), None, "{other}");
        }
    }
}
