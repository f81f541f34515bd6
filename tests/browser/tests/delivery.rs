//! The documented ways to get a running page: `serve`, and both installation methods.
//!
//! Each test builds from scratch, so it belongs to one of the parts in `xtask/src/full.rs`. They use the last commit,
//! not the work tree.

use std::fs;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::LazyLock;
use std::time::Duration;

use browser::Page;

/// A scratch folder. It is outside the repository, so that the repository's Cargo configuration does not apply.
static SCRATCH_DIR: LazyLock<PathBuf> =
    LazyLock::new(|| std::env::temp_dir().join("faultline-delivery"));

fn create_empty_folder(name: &str) -> PathBuf {
    let folder = SCRATCH_DIR.join(name);
    faultline_build::page::remove_folder(&folder).unwrap();
    fs::create_dir_all(&folder).unwrap();
    folder
}

/// Builds a command from a space-separated command line. The command runs in `folder`, without the environment
/// variables that a new user would not have set.
fn command_in_folder(folder: &Path, line: &str) -> Command {
    let mut words = line.split(' ');
    let mut command = Command::new(words.next().unwrap());
    command.args(words).current_dir(folder);
    command
        .env_remove("FAULTLINE_PAGE")
        .env_remove("CARGO_TARGET_DIR")
        .env_remove("RUSTC_BOOTSTRAP");

    // The native programs only have to start. The page has its own profile, and is built as for a user.
    command.envs([
        ("CARGO_PROFILE_DEV_OPT_LEVEL", "0"),
        ("CARGO_PROFILE_DEV_DEBUG", "false"),
        ("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0"),
    ]);
    command
}

fn run_command(command: &mut Command) {
    faultline_build::shell::run(command).unwrap();
}

fn fresh_clone(name: &str) -> PathBuf {
    let folder = create_empty_folder(name);
    run_command(command_in_folder(&folder, "git clone --quiet").arg(browser::repo_root()).arg("."));
    folder
}

/// A running `serve` command. It is stopped when dropped.
struct ServerProcess {
    process: Child,
    url: String,
}

impl ServerProcess {
    fn start(command: &mut Command) -> ServerProcess {
        let command = command.args(["--port", "0", "--no-open"]).stdout(Stdio::piped());
        let mut server = ServerProcess { process: command.spawn().unwrap(), url: String::new() };
        let lines = BufReader::new(server.process.stdout.as_mut().unwrap()).lines();
        let url =
            |line: String| line.split(' ').find(|word| word.starts_with("http")).map(Into::into);
        server.url = lines.map_while(Result::ok).find_map(url).expect("it prints its URL");
        server
    }
}

impl Drop for ServerProcess {
    fn drop(&mut self) {
        // Ignore errors, because the process may have exited already.
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

fn assert_raft_replaces_its_leader(server: &ServerProcess) {
    let leader = |page: &Page| {
        let leader = page.controls().into_iter().find(|control| control.name.contains(", leader,"));
        leader.map(|control| control.name.split(['n', ',']).nth(1).unwrap().to_owned())
    };
    let page = Page::blank();
    page.goto_url(&format!("{}#/lab/raft", server.url));
    page.wait_for_control("Play");

    let killed = leader(&page).expect("the lab opens with a leader");
    page.kill(&killed);
    let next_leader = (0..20).find_map(|_| {
        page.step_to_next_change();
        leader(&page)
    });
    assert!(next_leader.is_some_and(|next| next != killed));
}

fn assert_a_stroke_splits_raft(server: &ServerProcess) {
    let page = Page::blank();
    page.set_viewport_size(1440, 900);
    page.goto_url(&format!("{}#/lab/raft?seed=1", server.url));
    page.wait_for_control("Play");
    page.wait_for_next_frame();

    let [(x, top), (_, bottom)] = ["n1", "n4"]
        .map(|node| page.centre_of(&format!("document.querySelector('[data-node={node}]')")));
    page.send_mouse_event("mousePressed", (x - 110.0, top - 20.0));
    page.send_mouse_event("mouseMoved", (x - 50.0, top + 180.0));
    page.send_mouse_event("mouseMoved", (x, bottom + 40.0));
    page.send_mouse_event("mouseReleased", (x, bottom + 40.0));
    page.wait_for_action("partition n1 n2 n3 | n4 n5 c1 c2");
}

/// Installs the program into an empty folder, deletes `sources`, and plays Raft in the program's page.
fn assert_installs(name: &str, arguments: &[&str], sources: &Path) {
    let root = create_empty_folder(name);
    let mut install = command_in_folder(&root, "cargo install --root .");
    // With a used target directory, Cargo would install an earlier program without looking at a git source.
    run_command(install.args(arguments).arg("--target-dir").arg(root.join("target")));
    fs::remove_dir_all(sources).unwrap();

    let server = ServerProcess::start(Command::new(root.join("bin/faultline")).arg("serve"));
    assert_raft_replaces_its_leader(&server);
    assert_a_stroke_splits_raft(&server);
}

#[test]
fn a_fresh_clone_serves_all_labs_and_then_one_from_the_same_build() {
    let clone = fresh_clone("serve");
    assert_raft_replaces_its_leader(&ServerProcess::start(&mut command_in_folder(
        &clone,
        "cargo xtask serve",
    )));
    assert_one_lab_reloads_and_reports_failures(&clone);

    // Cargo has a folder for each build of a package.
    let folder = clone.join("target/wasm32-unknown-unknown/serve/build");
    let builds = |package| {
        let folders = fs::read_dir(folder.join(package)).unwrap().flatten();
        let files =
            folders.filter_map(|it| fs::read_dir(it.path().join("out")).ok()).flatten().flatten();
        files.filter(|it| it.path().extension().is_some_and(|it| it == "rlib")).count()
    };
    assert_eq!(["faultline-sim", "faultline-ui", "yew"].map(builds), [1, 1, 1]);
    fs::remove_dir_all(clone).unwrap();
}

fn assert_one_lab_reloads_and_reports_failures(clone: &Path) {
    let server = ServerProcess::start(&mut command_in_folder(clone, "cargo xtask serve request"));
    let page = Page::blank();
    page.set_timeout(Duration::from_secs(300));
    page.goto_url(&server.url);
    page.wait_for_control("Explore");

    let file = clone.join("src/labs/request/lib.rs");
    let source = fs::read_to_string(&file).unwrap();
    fs::write(&file, source.replace("title: \"Request and reply\"", "title: 1")).unwrap();
    page.wait_for_text("The build failed");
    fs::write(&file, source.replace("title: \"Request and reply\"", "title: \"Edited\"")).unwrap();
    page.wait_until("the new title", "document.title.startsWith('Edited')");
    page.wait_for_control("Explore");

    // The page's polling of `status.json` may fail while a rebuild replaces the files.
    assert!(page.console_errors().iter().all(|error| error.contains("status.json")));
}

#[test]
fn cargo_install_from_git_includes_the_web_app() {
    let clone = fresh_clone("git");
    assert_installs(
        "from-git",
        &["--locked", "--git", &browser::file_url(&clone), "faultline"],
        &clone,
    );
}

#[test]
fn cargo_install_from_the_crate_archive_includes_the_web_app() {
    run_command(&mut command_in_folder(&browser::repo_root(), "cargo xtask package"));
    let folder = create_empty_folder("archive");
    let name = concat!("faultline-", env!("CARGO_PKG_VERSION"));
    run_command(
        command_in_folder(&folder, "tar xf")
            .arg(browser::repo_root().join(format!("target/package/{name}.crate"))),
    );

    assert_installs(
        "from-archive",
        &["--locked", "--path", &folder.join(name).to_string_lossy()],
        &folder,
    );
}
