//! Tests of the system design lab: editing a design with forms, and searching for faults that break it.

use browser::Page;

#[test]
fn the_fault_search_finds_an_outage_in_the_retry_storm_design() {
    let page = Page::open("#/lab/system?scenario=retry-storm");
    page.click("Break it for me");
    page.wait_for_text("Stays down");
    page.wait_for_text("Give db 10 threads");
}

#[test]
fn editing_a_design_updates_the_url_and_offers_a_comparison() {
    let page = Page::open("#/lab/system?seed=1");
    page.click("Start from scratch");
    page.wait_until("the link has the design", "/[?&](program|script|zp|z)=/.test(location.hash)");
    page.click("Compare with my previous design");
    page.wait_for_text("Previous design");
}

#[test]
fn the_design_lists_what_was_changed_only_in_this_run() {
    let script = "lab%20system%0A1s%20command%20items%20change%20db:%20bulkhead%208%0A2s%20stop";
    let page = Page::open(&format!("#/lab/system?script={script}&at=2000"));
    page.wait_for_control("Start from scratch");
    assert!(page.text_of(".design-form").contains("items is changed: db: bulkhead 8"));
}

#[test]
fn a_replay_on_a_phone_shows_the_whole_design() {
    let page = Page::blank();
    page.set_viewport_size(390, 844);
    page.goto("#/lab/system?seed=1");
    page.click("Break it for me");
    page.click("Replay");

    page.wait_until(
        "the picture ends above the dock",
        "!document.querySelector('.findings.is-current') && \
         document.querySelector('.stage').getBoundingClientRect().bottom \
         <= document.querySelector('.dock').getBoundingClientRect().top",
    );
}

#[test]
fn a_trace_shows_where_a_request_waits_for_a_slow_database() {
    let page = Page::open(
        "#/lab/system?script=lab%20system%0A1s%20fault%20db%20slow%20900ms%0A6s%20stop&at=6000",
    );
    page.click("Charts");
    page.wait_for_text("timed out: still waiting in the queue of db");
    page.wait_for_control("Errors of people");
}

#[test]
fn advice_opens_a_finished_comparison_of_both_designs() {
    let page = Page::open("#/lab/system?scenario=retry-storm");
    page.click("Break it for me");
    page.wait_until("the search has advice", "!!document.querySelector('.advice button')");
    page.eval("document.querySelector('.advice button').click()");
    page.wait_for_text("of the requests were served in time before");
    assert!(page.text_of("[data-side='0'] h2").contains("Previous design"));
}

#[test]
fn dragging_between_parts_connects_them_and_shows_the_policies_of_the_new_call() {
    let page = Page::open("#/lab/system?seed=1");
    let drag = |from: &str, to: &str| {
        let [from, to] = [from, to].map(|node| {
            page.centre_of(&format!("document.querySelector('.stage [data-node={node}]')"))
        });
        page.send_mouse_event("mousePressed", from);
        page.send_mouse_event("mouseMoved", to);
        page.send_mouse_event("mouseReleased", to);
    };

    drag("db", "lb");
    page.wait_for_text("cannot call lb");
    drag("web1", "db");
    page.wait_until(
        "the new call is selected and labelled",
        "!!document.querySelector('.stage [aria-pressed=true][aria-label$=\"web to db: timeout 1 s\"]')",
    );
}

#[test]
fn a_phone_shows_the_form_of_a_tapped_part_and_a_way_back_from_the_comparison() {
    let page = Page::blank();
    page.set_viewport_size(390, 844);
    page.goto("#/lab/system?seed=1");
    page.touch_tap("db, database…");
    page.wait_until(
        "the form is in the upper part of the screen",
        "document.querySelector('#design-title').getBoundingClientRect().top < 500",
    );
    page.set_value("Threads per server, value", "9");
    page.wait_for_control("Compare with my previous design");
    page.eval("document.querySelector('.design-foot').scrollIntoView({ block: 'center' })");
    page.click("Compare with my previous design");
    page.click("Back to one run");
    page.wait_for_control("tab:Charts");
}

#[test]
fn typed_lines_with_a_mistake_stay_when_a_control_changes_the_design() {
    let page = Page::open("#/lab/system?seed=1");
    let text = "document.querySelector('.design-source textarea').value";
    page.click("tab:Text");
    page.wait_for_control("Design as text");
    let typed = format!("{}\nservise mine\n", page.eval(text).as_str().unwrap().trim_end());
    page.set_value("Design as text", &typed);
    page.wait_for_text("The picture still shows the last valid design.");

    page.set_value("slider:Load", "3");
    page.wait_until("the new load", &format!("{text} !== {typed:?}"));
    assert!(page.eval(text).as_str().unwrap().contains("servise mine"));
}
