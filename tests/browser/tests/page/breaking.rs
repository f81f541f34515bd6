//! "Break it for me": the page searches for a failure and opens it.

use browser::Page;

#[test]
fn a_failure_is_found_and_opened_at_its_moment_and_the_run_before_is_kept() {
    let page = Page::open("#/lab/raft?variant=two-votes");
    page.kill(2);
    page.choose("Experiments", "Break it for me…");
    page.click("Break it");
    page.wait_for_text("were both elected in term");
    assert!(!page.has("Break it"), "the dialog is closed");
    assert!(page.text_of(".headline").contains("A promise is broken"), "{}", page.text());
    // What was done before is there as it was, and the way back is one step.
    page.choose("Experiments", "Run A…");
    page.wait_for_action("crash n2");
    assert_eq!(page.console_errors(), [""; 0]);
}

#[test]
fn the_page_answers_while_it_searches_and_stops_when_told() {
    let page = Page::open("#/lab/raft");
    page.choose("Experiments", "Break it for me…");
    let place = page.eval(
        "[...document.querySelectorAll('dialog option')].findIndex(it => it.textContent === 'Any invariant')",
    );
    page.set_value("What to break", &place.to_string());
    page.click("Break it");
    page.wait_for_text("nothing broken so far");
    page.click("Lose disks, too…");
    page.wait_until(
        "the box is ticked, and the search goes on",
        "!!document.querySelector('dialog input:checked') && !!document.querySelector('dialog progress')",
    );
    page.click("Stop");
    page.wait_for_text("Nothing broke in");
    assert!(page.has("Search on"));
}
