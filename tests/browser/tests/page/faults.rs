//! Injecting faults, editing them afterwards, and following their effects.

mod editing;
mod explanations;
mod injection;
mod manual;

use browser::Page;

/// Reopens the lab with no actions.
fn reopen_lab(page: &Page) {
    page.goto("#/");
    page.goto(crate::RAFT_AFTER_ELECTION);
    page.wait_for_control("Play");
}

fn text_content(page: &Page, css: &str) -> String {
    let text = page.eval(&format!("document.querySelector({css:?})?.textContent ?? ''"));
    text.as_str().unwrap().to_string()
}
