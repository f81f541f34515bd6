//! The Rust source under *Look inside*.

use browser::Page;

/// Returns the code of the lines that are completely in view.
fn visible_code(page: &Page) -> String {
    let script = "(() => { const list = document.querySelector('.source-lines'), area = list.getBoundingClientRect();
        const shows = (box) => box.top >= Math.max(area.top, 0) && box.bottom <= Math.min(area.bottom, innerHeight);
        return [...list.children].filter((line) => shows(line.getBoundingClientRect())).map((line) => line.textContent).join() })()";
    page.eval(script).as_str().unwrap().into()
}

fn select_trip_failures(route: &str) -> (Page, u64) {
    let page = Page::open(route);
    page.open_tab("Rules");
    page.click("Rust source");
    page.wait_for_control("Source file");
    page.set_value("Source file", "src/labs/breaker/protocol/guard.rs");

    let line = "document.querySelector('.fires [aria-label*=\"trip failures\"]')";
    page.wait_until("the rule's line", line);
    let position = page.position();
    page.eval(&format!("{line}.click()"));
    (page, position)
}

#[test]
fn selecting_a_rule_goes_to_its_next_firing_and_shows_the_test_that_decided() {
    let (page, before) = select_trip_failures("#/lab/breaker?seed=1&f=ks1@2000");
    page.wait_until(
        "the breaker",
        "document.querySelector('.source select').value.includes('kit/breaker')",
    );
    assert!(page.position() > before);
    assert!(page.text_of(".source-lines [aria-current]").contains("self.open("));
    assert!(visible_code(&page).contains("failed_at_least"));
    assert_eq!(page.eval("document.activeElement.matches('[aria-current] > button')"), true);
}

#[test]
fn selecting_a_rule_that_does_not_fire_leaves_the_run_where_it_is() {
    let (page, before) = select_trip_failures("#/lab/breaker?seed=1");
    page.wait_for_text("does not fire");
    assert_eq!(page.position(), before);
}

#[test]
fn only_the_bug_of_the_selected_variant_is_unfolded() {
    let page = Page::open("#/lab/raft?seed=1&variant=no-log-check");
    page.open_tab("Rules");
    page.click("Rust source");
    page.click("Show the bug");
    page.wait_until("the bug", "document.querySelector('.seeded-bug')");

    assert!(visible_code(&page).contains("Flaw::NoLogCheck"));
    assert!(!page.text_of(".source-lines").contains("Flaw::TwoVotes"));

    page.click("Show the bugs of other variants");
    page.wait_for_text("Flaw::TwoVotes");
}
