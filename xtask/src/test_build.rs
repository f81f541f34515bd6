//! Compiles the tests, and lints them in the same pass: Clippy is the compiler of the workspace's crates.

use anyhow::{Context, Result, anyhow};
use faultline_build::setup;
use faultline_build::shell::{cargo_command, read_lines, repo_root, run, target_dir};
use serde_json::Value;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::compiler;
use crate::libraries::Libraries;
use crate::test_run::TestProgram;

/// The packages that depend on all others. A build includes them or [`FEATURES_PACKAGE`], because Cargo would otherwise
/// choose other features and compile the shared crates again.
const TOP_PACKAGES: [&str; 4] = ["faultline", "browser", "site", "xtask"];

/// Stands for the rest of the workspace in a build of single labs.
pub const FEATURES_PACKAGE: &str = "faultline-features";

/// The products of one or more Cargo commands.
#[derive(Default)]
pub struct TestBuild {
    pub tests: BTreeSet<TestProgram>,
    libraries: Libraries,
    warnings: BTreeSet<String>,
}

impl TestBuild {
    /// Compiles every target of the workspace.
    pub fn everything() -> Result<TestBuild> {
        let mut build = TestBuild::default();
        // Not `--bins`: that would replace this running program, which Windows does not allow.
        build.add(linting_cargo("build").args(["--workspace", "--tests", "--bin=site"]))?;
        build.add(linting_cargo("build").args([
            "--workspace",
            "--test=*",
            "--bench=*",
            "--examples",
        ]))?;

        build.lint_page_binary()?;
        Ok(build)
    }

    /// Compiles the tests of these labs, and no other lab.
    pub fn of_labs(packages: &[String]) -> Result<TestBuild> {
        TestBuild::selected(packages.iter().map(String::as_str).chain([FEATURES_PACKAGE]), &[])
    }

    /// Compiles the unit tests of some packages, and the integration tests that `tests` selects: `--test=native`.
    pub fn of(packages: &[String], tests: &str) -> Result<TestBuild> {
        TestBuild::selected(packages.iter().map(String::as_str).chain(TOP_PACKAGES), &[tests])
    }

    fn selected<'a>(packages: impl Iterator<Item = &'a str>, tests: &[&str]) -> Result<TestBuild> {
        let mut cargo = linting_cargo("test");
        cargo.args(["--no-run", "--lib"]).args(tests).args(packages.flat_map(|it| ["-p", it]));

        let mut build = TestBuild::default();
        build.add(&mut cargo)?;
        Ok(build)
    }

    fn add(&mut self, cargo: &mut Command) -> Result<()> {
        read_lines(cargo.arg("--message-format=json"), |line| {
            self.read_message(&line.parse().unwrap_or_default())
        })
    }

    fn read_message(&mut self, message: &Value) {
        let text = |path| message.pointer(path).and_then(Value::as_str).unwrap_or_default();
        let name = text("/target/name").to_owned();

        match text("/reason") {
            // A library and its unit tests give the same warnings.
            "compiler-message" if self.warnings.insert(text("/message/rendered").into()) => {
                eprint!("{}", text("/message/rendered"));
            }
            "compiler-artifact"
                if message["profile"]["test"] == true && text("/target/kind/0") != "bench" =>
            {
                self.tests.insert(TestProgram {
                    folder: Path::new(text("/manifest_path")).with_file_name(""),
                    name,
                    file: text("/executable").into(),
                    is_native: message["target"]["test"] == true,
                });
            }
            _ => self.libraries.read_message(message),
        }
    }

    /// The page's binary cannot be linked natively, and `cargo clippy` would check all its dependencies again.
    fn lint_page_binary(&self) -> Result<()> {
        let mut clippy = Command::new("clippy-driver");
        clippy.args(["src/main.rs", "--edition=2024", "--emit=metadata", "-Dwarnings"]);
        clippy.arg(self.libraries.argument(&["faultline", "faultline_ui"], &output_dir())?);
        clippy.arg("--out-dir").arg(output_dir());
        compiler::enforce(run(clippy.current_dir(repo_root())))
    }

    /// Fails if CI's compiler or its Clippy has warned. Cargo repeats the warnings of crates that it has not compiled again.
    pub fn deny_warnings(&self) -> Result<()> {
        match self.warnings.len() {
            0 => Ok(()),
            count => compiler::enforce(Err(anyhow!("fix the {count} warnings above"))),
        }
    }

    /// Returns the test program with this name.
    pub fn program(&self, name: &str) -> Result<&TestProgram> {
        self.tests
            .iter()
            .find(|it| it.name == name)
            .with_context(|| format!("{name} was not built"))
    }

    pub fn native_tests(&self) -> impl Iterator<Item = &TestProgram> {
        self.tests.iter().filter(|it| it.is_native)
    }
}

/// Compiles one of the workspace's programs as a part of the test build, and returns the command that runs it.
pub fn program_command(name: &str) -> Result<Command> {
    setup::ensure_lint_tools()?;
    let mut build = linting_cargo("build");
    // Asking for examples gives the dependencies the features that they have in tests.
    build.args(TOP_PACKAGES.iter().flat_map(|it| ["-p", it])).args(["--bin", name, "--examples"]);
    run(&mut build)?;
    Ok(Command::new(output_dir().join(name)))
}

/// Returns the folder of the compiled programs.
pub fn output_dir() -> PathBuf {
    target_dir().join("debug")
}

/// Returns a Cargo command that shares its artifacts with the test build.
pub fn linting_cargo(subcommand: &str) -> Command {
    let mut command = cargo_command();
    compile_with_clippy(command.args([subcommand, "--locked"]));
    command
}

fn compile_with_clippy(cargo: &mut Command) -> &mut Command {
    if !compiler::is_ci_version() {
        // A new lint may be an error by default, which would stop the compilation.
        cargo.env("CLIPPY_ARGS", "--cap-lints=warn");
    }
    cargo.env("RUSTC_WORKSPACE_WRAPPER", "clippy-driver")
}

/// Lints and tests `xtask/npm`, which is outside the workspace.
pub fn check_npm_installer() -> Result<()> {
    let mut cargo = faultline_build::npm::installer_command("test");
    let mut build = TestBuild::default();
    build.add(compile_with_clippy(cargo.arg("--no-run")))?;
    build.deny_warnings()?;
    run(&mut Command::new(&build.program("npm-install")?.file))
}
