//! Files of recorded results, which `cargo xtask cases --update` rewrites.

use std::path::Path;
use std::{env, fs};

/// The width at which the texts of a picture are wrapped.
const LINE_LENGTH: usize = 120;

/// Reads a file, without a byte order mark or leading blank lines.
pub fn read(file: &Path) -> Result<String, String> {
    let text = fs::read_to_string(file).map_err(|error| error.to_string())?;
    Ok(text.trim_start_matches('\u{feff}').trim_start().into())
}

/// Fails if today's text differs from the file's. With `FAULTLINE_UPDATE`, rewrites the file instead.
pub fn compare(file: &Path, expected: &str, actual: &str) -> Result<(), String> {
    match differences(expected, actual) {
        changes if changes.is_empty() => Ok(()),
        _ if env::var_os("FAULTLINE_UPDATE").is_some() => {
            fs::write(file, actual).map_err(|error| error.to_string())
        }
        changes => Err(format!("{changes}If this is right, run `cargo xtask cases --update`.")),
    }
}

/// Returns the lines that differ, other than by blank lines and trailing spaces.
fn differences(expected: &str, actual: &str) -> String {
    let [expected, actual] = [expected, actual].map(|text| {
        text.lines().map(str::trim_end).filter(|it| !it.is_empty()).collect::<Vec<_>>()
    });
    let describe = |change| match change {
        diff::Result::Left(line) => format!("- {line}\n"),
        diff::Result::Right(line) => format!("+ {line}\n"),
        diff::Result::Both(..) => String::new(),
    };
    diff::slice(&expected, &actual).into_iter().map(describe).collect()
}

/// Joins texts with bars, in as few lines as fit.
pub fn wrap<'a>(texts: impl Iterator<Item = &'a str>) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for text in texts.filter(|text| !text.is_empty()) {
        match lines.last_mut().filter(|line| line.len() + text.len() < LINE_LENGTH) {
            Some(line) => *line += &format!(" | {text}"),
            None => lines.push(text.into()),
        }
    }
    lines
}
