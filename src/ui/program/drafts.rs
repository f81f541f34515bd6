//! What was typed in the editor and not run yet. The browser keeps one draft for each program that was being changed.

use std::hash::Hasher;

use faultline_kit::Setup;
use faultline_sim::trace::Digest;

use crate::browser;

/// The draft of the program that runs.
pub fn of(setup: &Setup) -> Option<String> {
    browser::kept(&key(setup)).or_else(|| Some(legacy(setup).next()?.1))
}

/// Keeps a text as the draft of the program that runs, unless it is that program.
pub fn keep(setup: &Setup, text: &str) {
    if checksum(text) == running(setup) {
        forget(setup);
    } else {
        browser::keep(&key(setup), text);
    }
}

/// Removes the draft of the program that runs.
pub fn forget(setup: &Setup) {
    browser::forget(&key(setup));
    legacy(setup).for_each(|(key, _)| browser::forget(&key));
}

fn key(setup: &Setup) -> String {
    format!("draft {} {}", setup.lab().id, running(setup))
}

/// Drafts that earlier versions kept, with their keys, the newer form first. The key named the lab's own text or the
/// variant, and the first line of the value named the program that ran.
fn legacy(setup: &Setup) -> impl Iterator<Item = (String, String)> {
    let given = setup.lab().program.map(|text| checksum(&text(setup))).unwrap_or_default();
    [given, setup.variant().name.to_string()].into_iter().filter_map(|name| {
        let key = format!("program {} {name}", setup.lab().id);
        let kept = browser::kept(&key)?;
        let (program, draft) = kept.split_once('\n')?;
        (program == running(setup)).then(|| (key, draft.to_string()))
    })
}

/// The checksum of the program that runs.
fn running(setup: &Setup) -> String {
    checksum(&setup.program().unwrap_or_default())
}

/// Tells one text from others, whatever blanks it ends with.
fn checksum(text: &str) -> String {
    let mut digest = Digest::default();
    digest.write(text.trim_end().as_bytes());
    digest.text()
}
