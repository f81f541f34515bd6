//! Runs have identical digests natively and in the browser.

use browser::Page;
use faultline::labs;
use faultline_play::diagnostics::selftest;

#[test]
fn native_and_browser_digests_match_for_every_lab() {
    let page = Page::open("#/selftest");
    page.wait_until(
        "the runs are done",
        "document.querySelector('#selftest-result')?.dataset.done === 'true'",
    );

    let text = page.text_of("#selftest-result");
    let browser: Vec<serde_json::Value> = serde_json::from_str(&text).expect("a JSON list");
    assert_eq!(browser.len() as u64, selftest::runs(labs::LISTING.len()));

    let mut steps = 0;
    for (n, there) in browser.iter().enumerate() {
        let here = selftest::run(n as u64, labs::ALL);
        assert_eq!(there["setup"], here.setup);
        assert_eq!(there["steps"], here.steps, "{}", here.setup);
        assert_eq!(there["digest"], here.digest, "{}", here.setup);
        steps += here.steps;
    }

    // Require enough steps, because the digests of empty runs would match trivially.
    assert!(steps > 100 * selftest::runs(labs::LISTING.len()), "{steps}");
}
