//! End-to-end tests of the page in a real browser.
//!
//! The tests share one binary, so that the pooled browsers are kept busy. To run one file's tests, use
//! `cargo xtask test FILE::`. CI runs those that `journeys.txt` lists.

mod actions;
mod axe;
mod causes;
mod chapters;
mod compare;
mod course;
mod decks;
mod deployment;
mod determinism;
mod element;
mod embed;
mod fault_search;
mod faults;
mod figures;
mod first_minutes;
mod fuzz;
mod generators;
mod grading_page;
mod hands;
mod harness;
mod heavy_traffic;
mod highlighting;
mod keys;
mod languages;
mod layout;
mod lesson_walkthroughs;
mod lessons;
mod licences;
mod listening;
mod load;
mod narration;
mod navigation;
mod offline;
mod old_browsers;
mod on_call;
mod packages;
mod panels;
mod phone;
mod practice;
mod prerendering;
mod printing;
mod sample;
mod seeds;
mod share;
mod shared_runs;
mod single_file;
mod site;
mod source;
mod stage;
mod stored_work;
mod stories;
mod submissions;
mod system;
mod talks;
mod timeline_markers;
mod translated_page;
mod unusual_conditions;
mod window;
mod workbench;

/// Raft at 0.214 s: n4 has just been elected, four replies are in flight, and no client has sent a request. For tests
/// that depend on exact times or on the order of the next events.
const RAFT_AFTER_ELECTION: &str = "#/lab/raft?seed=1&at=20";

/// Returns how many runs the menu beside *Undo* lists, and the name of the current one.
fn run_count_and_current_name(page: &browser::Page) -> (usize, String) {
    if !page.has_control("Your runs") {
        return (0, String::new());
    }

    page.click("Your runs");
    let found = page.eval(
        "[document.querySelectorAll('.runs .item').length, document.querySelector('.runs [aria-current] span')?.textContent ?? '']",
    );
    page.press_key("Escape");
    serde_json::from_value(found).expect("a number and a name")
}
