//! The build script: an enum for each lab's rules, and the page inside the program.

mod page;
#[allow(dead_code)]
#[path = "../src/labs/rulebook.rs"]
mod rulebook;
mod rules;

use std::path::{Path, PathBuf};

fn main() {
    let out = PathBuf::from(std::env::var_os("OUT_DIR").expect("cargo sets it"));
    println!("cargo::rerun-if-changed=src/labs");
    let written = rules::write(Path::new("src/labs"), &out.join("rules"));
    if let Err(error) = written.and_then(|()| page::write(&out)) {
        error.to_string().lines().for_each(|line| println!("cargo::error={line}"));
    }
}
