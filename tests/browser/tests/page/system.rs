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
