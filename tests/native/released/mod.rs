//! Compatibility tests: data saved by a release still opens and gives the same run.
//!
//! The files in `tests/released/COMMIT` were written by that release. Never edit them.

mod moments;
mod release_4bf1cb8;
mod release_523e26e;
mod saved_data;
mod stored_work;

use faultline_play::{Limits, Script, run_script};

fn run_digest(script: &Script) -> String {
    run_script(script, Limits::default()).expect("it starts").digest
}

/// Returns the expected digest of a released run: the digest that the release recorded, unless `corrected.tsv` lists a
/// replacement.
fn expected_digest(released: &str) -> &str {
    let mut rows = include_str!("../../released/corrected.tsv").lines();
    let corrected = rows.find_map(|row| row.strip_prefix(released)?.split('\t').nth(1));
    corrected.unwrap_or(released)
}
