//! Lints and formatting change with each version of Rust, so only the version that CI uses can fail them.

use anyhow::Result;
use faultline_build::shell::capture_stdout;
use std::process::Command;
use std::sync::LazyLock;

/// The version that CI uses, which is the oldest supported one.
const CI_VERSION: &str = env!("CARGO_PKG_RUST_VERSION");

/// Returns whether the installed compiler is the one that CI uses.
pub fn is_ci_version() -> bool {
    static IS_CI_VERSION: LazyLock<bool> = LazyLock::new(|| {
        let output = capture_stdout(Command::new("rustc").arg("--version"));
        output.is_none_or(|output| has_version(&output, CI_VERSION))
    });
    *IS_CI_VERSION
}

/// Returns whether the output of `rustc --version` names a patch release of this version.
fn has_version(output: &str, version: &str) -> bool {
    output.starts_with(&format!("rustc {version}."))
}

/// Returns the result of a lint with CI's compiler. With any other, prints a failure and continues.
pub fn enforce(lint: Result<()>) -> Result<()> {
    match lint {
        Err(error) if !is_ci_version() => {
            eprintln!(
                "note: {error:#}. This is an error only with Rust {CI_VERSION}, which CI uses."
            );
            Ok(())
        }
        result => result,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_patch_release_has_the_version_and_a_later_release_does_not() {
        let outputs = [
            "rustc 1.100.1 (20ddd0171 2026-11-25)",
            "rustc 1.100.0",
            "rustc 1.101.0",
            "rustc 1.1000.0",
        ];
        assert_eq!(outputs.map(|it| has_version(it, "1.100")), [true, true, false, false]);
    }

    #[test]
    fn ci_uses_the_version_whose_warnings_are_errors() {
        let workflow = include_str!("../../.github/workflows/ci.yml");
        let image = workflow.lines().find_map(|line| line.trim().strip_prefix("container: rust:"));
        assert_eq!(image, Some(format!("{CI_VERSION}-bookworm").as_str()));
    }
}
