//! Reads the locked versions of third-party packages, without starting Cargo or using the network.

use anyhow::Result;
use serde_json::Value;
use std::collections::BTreeSet;

use super::read_file;
use crate::shell::repo_root;

pub fn cargo_lock() -> Result<String> {
    read_file(&repo_root().join("Cargo.lock"))
}

pub fn npm_lock() -> Result<Value> {
    Ok(read_file(&repo_root().join("package-lock.json"))?.parse()?)
}

/// Returns the name and entry of each npm package that the page is built from. The optional packages are esbuild's
/// executables.
pub fn npm_packages(lock: &Value) -> impl Iterator<Item = (&str, &Value)> {
    let entries = lock["packages"].as_object().into_iter().flatten();
    entries
        .filter(|(_, entry)| entry["dev"] != true && entry["optional"] != true)
        .filter_map(|(path, entry)| Some((path.strip_prefix("node_modules/")?, entry)))
}

/// Returns the name and version of each third-party crate that `faultline` depends on. The lock file does not tell
/// the kinds of dependency apart, so this includes those of the tests.
fn crates(lock: &str) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    let mut seen = BTreeSet::new();
    let mut queue = vec!["faultline"];
    let entries: Vec<_> = lock.split("[[package]]").collect();
    while let Some(name) = queue.pop() {
        let start = format!("\nname = \"{name}\"\nversion = ");
        for entry in entries.iter().filter_map(|entry| entry.strip_prefix(&start)) {
            if entry.contains("\nsource = ") {
                found.insert(format!("{name} {}", entry.lines().next().unwrap_or_default()));
            }
            let needed =
                entry.lines().filter_map(|line| line.strip_prefix(" \"")?.split([' ', '"']).next());
            queue.extend(needed.filter(|name| seen.insert(*name)));
        }
    }
    found
}

/// Returns a checksum of the third-party versions. It uses FNV-1a, which is the same in every version of Rust.
pub fn checksum(cargo_lock: &str, npm_lock: &Value) -> String {
    let npm = npm_packages(npm_lock).map(|(name, entry)| format!("{name} {}", entry["version"]));
    let bytes = crates(cargo_lock).into_iter().chain(npm).flat_map(String::into_bytes);
    let add = |hash: u32, byte: u8| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
    format!("{:08x}", bytes.fold(0x811c_9dc5, add))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_third_party_versions_of_the_page_and_the_program_change_the_checksum() {
        let cargo = cargo_lock().unwrap();
        let npm = npm_lock().unwrap();
        let current = checksum(&cargo, &npm);
        for (name, matters) in
            [("yew", true), ("adler2", true), ("fantoccini", false), ("faultline-raft", false)]
        {
            let start = format!("name = \"{name}\"\nversion = \"");
            assert!(cargo.contains(&start), "{name}");
            let updated = cargo.replace(&start, &format!("{start}9"));
            assert_eq!(checksum(&updated, &npm) != current, matters, "{name}");
        }

        for (name, matters) in [("crelt", true), ("typescript", false)] {
            let mut updated = npm.clone();
            updated["packages"][format!("node_modules/{name}")]["version"] = "99.0.0".into();
            assert_eq!(checksum(&cargo, &updated) != current, matters, "{name}");
        }
    }
}
