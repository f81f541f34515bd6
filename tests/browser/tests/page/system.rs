//! Tests of the system design lab: editing a design with forms, and searching for faults that break it.

use browser::Page;

#[test]
fn the_fault_search_finds_an_outage_in_the_retry_storm_design() {
    let page = Page::open("#/lab/system?scenario=retry-storm");
    page.click("Break it for me");
    page.wait_for_text("still down 30 s later");
}

#[test]
fn editing_a_design_updates_the_url_and_offers_a_comparison() {
    let page = Page::open("#/lab/system");
    page.click("Start from scratch");
    page.wait_until("the link has the design", "/[?&](program|script|zp|z)=/.test(location.hash)");
    page.click("Compare with my previous design");
    page.wait_for_text("Previous design");
}

#[test]
fn a_replay_on_a_phone_shows_the_whole_design() {
    let page = Page::blank();
    page.set_viewport_size(390, 844);
    page.goto("#/lab/system");
    page.click("Break it for me");
    page.click("Replay");
    page.wait_until(
        "the picture ends above the dock",
        "!document.querySelector('.findings.is-current') && \
         document.querySelector('.stage').getBoundingClientRect().bottom \
         <= document.querySelector('.dock').getBoundingClientRect().top",
    );
}
