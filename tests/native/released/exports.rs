//! No name enters the library's public API without being listed in `src/compat`.

use std::fs;
use std::path::Path;

use faultline::labs::ALL;
use regex::Regex;

fn source_dir() -> &'static Path {
    Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/src"))
}

/// Returns the matches of a pattern in a file of `src`.
fn matches(file: impl AsRef<Path>, pattern: &str) -> Vec<String> {
    let text = fs::read_to_string(source_dir().join(file)).unwrap();
    Regex::new(pattern).unwrap().find_iter(&text).map(|found| found.as_str().into()).collect()
}

#[test]
fn the_root_crate_re_exports_no_module_with_a_glob() {
    let compat = fs::read_dir(source_dir().join("compat")).unwrap().map(|it| it.unwrap().path());
    let files = compat.chain(["lib.rs".into(), "catalogue.rs".into()]);
    let globs: Vec<String> = files.flat_map(|file| matches(file, r"pub use [^;$]*\*")).collect();
    // Each of these two private modules holds a single macro.
    assert_eq!(globs, ["pub use shadowed::*"; 2]);
}

/// The catalogue re-exports each lab's crate as a whole.
#[test]
fn a_lab_exports_only_its_table() {
    for lab in ALL {
        let public = matches(format!("labs/{}/lib.rs", lab.id), r"(?m)^pub \w+ \w+");
        assert_eq!(public, ["pub static LAB"], "{}", lab.id);
    }
}
