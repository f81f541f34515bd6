//! The tools that only some tests need. Outside CI, the tests of a missing tool are left out and reported.

use anyhow::{Result, ensure};
use faultline_build::setup;

use crate::stages::Stages;

/// The optional tools that this machine has.
pub struct Tools {
    pub wasm_target: bool,
    pub chromium: bool,
    pub firefox: bool,
}

impl Tools {
    /// Installs the tools that it can. In CI, fails unless it can install all.
    pub fn install(stages: &Stages) -> Result<Tools> {
        setup::ensure_lint_tools()?;

        let has = |tests, checks: &[fn() -> Result<()>]| {
            setup::ensure_all(checks).inspect_err(|why| stages.omit(tests, why)).is_ok()
        };
        let tools = Tools {
            wasm_target: has(
                "the page's build and all browser tests",
                &[setup::ensure_wasm_target],
            ),
            chromium: has("the tests in Chromium", &[setup::ensure_chromium, setup::ensure_fonts]),
            firefox: has("the tests in Firefox", &[setup::ensure_firefox]),
        };

        let has_all = tools.wasm_target && tools.chromium && tools.firefox;
        ensure!(has_all || !is_ci(), "CI must run every test. Install the tools listed above");
        Ok(tools)
    }

    /// Returns the tests of `journeys.txt` that these tools can run. A test needs Firefox if its name says so.
    pub fn journeys<'a>(&self, list: &'a str) -> Vec<&'a str> {
        let has_browser = |name: &&str| {
            self.wasm_target && if name.contains("firefox") { self.firefox } else { self.chromium }
        };
        let names = list.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
        names.filter(has_browser).collect()
    }
}

fn is_ci() -> bool {
    std::env::var("CI").is_ok_and(|value| !["", "0", "false"].contains(&value.as_str()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_journeys_of_a_missing_tool_are_left_out() {
        let journeys = |wasm_target, chromium, firefox| {
            Tools { wasm_target, chromium, firefox }.journeys("# Why.\n\na::keys\nb::in_firefox\n")
        };
        assert_eq!(journeys(true, true, true), ["a::keys", "b::in_firefox"]);
        assert_eq!(journeys(true, true, false), ["a::keys"]);
        assert_eq!(journeys(true, false, true), ["b::in_firefox"]);
        assert_eq!(journeys(false, true, true), [""; 0]);
    }
}
