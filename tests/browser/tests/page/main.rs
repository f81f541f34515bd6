//! End-to-end tests of the page in a real browser.
//!
//! The tests share one binary, so that the pooled browsers are kept busy. To run one file's tests, use
//! `cargo test --workspace --test page FILE`.

mod actions;
mod axe;
mod compare;
mod course;
mod deployment;
mod determinism;
mod element;
mod embed;
mod fault_search;
mod faults;
mod first_minutes;
mod fuzz;
mod harness;
mod heavy_traffic;
mod highlighting;
mod keys;
mod layout;
mod lesson_walkthroughs;
mod lessons;
mod licences;
mod load;
mod narration;
mod navigation;
mod offline;
mod old_browsers;
mod on_call;
mod packages;
mod panels;
mod prerendering;
mod printing;
mod sample;
mod seeds;
mod share;
mod shared_runs;
mod single_file;
mod site;
mod stage;
mod stories;
mod submissions;
mod system;
mod timeline_markers;
mod unusual_conditions;
mod workbench;

/// Returns how many runs the Experiments menu lists, and the name of the current one.
fn run_count_and_current_name(page: &browser::Page) -> (usize, String) {
    page.click(if page.has_control("Experiments") { "Experiments" } else { "Menu" });
    let found = page.eval(
        "[document.querySelectorAll('.runs .item').length, document.querySelector('.runs [aria-current] span')?.textContent ?? '']",
    );
    page.press_key("Escape");
    serde_json::from_value(found).expect("a number and a name")
}
