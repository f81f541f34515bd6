//! Chooses the checks that a changed file needs.

use std::collections::BTreeSet;

/// A ring of nodes, a request path, and the smallest lab with a picture.
const SAMPLE_LABS: [&str; 3] = ["bully", "breaker", "request"];

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Check {
    /// The tests of the crate `faultline-NAME`.
    Crate(String),
    /// A lab's tests.
    Lab(String),
    /// A lab's tests, with few seeds.
    SampleLab(&'static str),
    /// The tests in `tests/native` whose names contain this text.
    Native(String),
    JavaScript,
    /// One browser test, on the unoptimized page with one lab.
    Journey,
    /// The lints of every target, and the tests of the tools in `xtask`.
    Workspace,
}

/// Returns the checks for files, given by their paths in the repository.
pub fn checks_for(files: &[String]) -> BTreeSet<Check> {
    files.iter().flat_map(|file| checks_for_file(file)).collect()
}

fn checks_for_file(file: &str) -> Vec<Check> {
    let own = |name: &str| Check::Crate(name.into());
    let samples = SAMPLE_LABS.map(Check::SampleLab);
    let shared = |name| [&[own(name)], &samples[..]].concat();

    let (mut checks, native): (_, &[&str]) = match file.split('/').collect::<Vec<_>>()[..] {
        ["src", "labs", lab, ..] => (vec![Check::Lab(lab.into())], &[]),
        ["src", "play", ..] => (shared("play"), &["links::", "tidy::"]),
        ["src", name @ ("course" | "grading" | "encoding"), ..] => {
            (vec![own(name)], &["lessons::", "grade::", "gradebook::", "outages::", "tidy::"])
        }
        ["src", name @ ("diagrams" | "picture"), ..] => (shared(name), &["diagrams::", "tidy::"]),
        ["src", name @ ("sim" | "kit" | "language" | "macros" | "rulebook" | "testkit"), ..] => {
            (shared(name), &["determinism::", "tidy::"])
        }
        ["src", "cli" | "bin" | "server", ..] => (vec![own("server")], &["cli::"]),
        ["src", "translation", ..] | ["translations", ..] => {
            (vec![own("translation")], &["translated_runs::", "translated_pictures::"])
        }
        ["src", "controller", ..] => (vec![Check::Journey], &["controller::", "tidy::"]),
        ["src", "ui", ..] => (vec![own("ui"), Check::Journey], &["tidy::"]),
        ["assets" | "styles" | "index.html", ..] => {
            (vec![Check::JavaScript, Check::Journey], &["tidy::"])
        }
        ["tests", "native", .., module, "mod.rs"] | ["tests", "native", .., module]
            if file.ends_with(".rs") =>
        {
            (vec![], &[&format!("{}::", module.trim_end_matches(".rs"))])
        }
        ["tests", "native", module, ..] => (vec![], &[&format!("{module}::")]),
        ["tests", "released", ..] => (vec![Check::Workspace], &["released::"]),
        ["tests", "typed" | "grading", ..] => {
            (vec![], &["typed_scripts::", "intake::", "gradebook::"])
        }
        [first, ..] if first == "docs" || first.ends_with(".md") => {
            (vec![], &["manual", "documented", "markdown::", "blocks::", "embedding::"])
        }
        _ => (vec![Check::Workspace, Check::JavaScript], &["layers::", "tidy::"]),
    };
    checks.extend(native.iter().map(|filter| Check::Native(filter.to_string())));
    checks
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_gets_the_checks_of_its_own_area_only() {
        let expected = [
            ("src/labs/raft/content/notes.md", Check::Lab("raft".into())),
            ("src/sim/time.rs", Check::SampleLab("bully")),
            ("styles/lab.css", Check::Journey),
            ("README.md", Check::Native("markdown::".into())),
            ("tests/native/diagrams/slides.rs", Check::Native("slides::".into())),
            ("unknown.txt", Check::Workspace),
        ];

        for (file, _) in &expected {
            for (other, check) in &expected {
                assert_eq!(
                    checks_for_file(file).contains(check),
                    file == other,
                    "{file}: {check:?}"
                );
            }
        }
    }
}
