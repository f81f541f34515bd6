//! "What caused this?" on the page. The native tests check its answers.

use browser::Page;
use serde_json::json;

#[test]
fn three_crashes_are_explained_and_a_replay_opens_as_a_run() {
    let page = Page::open("#/lab/raft?seed=1&f=k4@1000~k2@3000~k1@5000&at=1468");
    let texts = |css: &str| {
        page.eval(&format!("[...document.querySelectorAll('{css}')].map(it => it.textContent)"))
    };
    page.choose_menu_item("Failure: lit", "What caused this?");
    page.wait_until("the rows", "document.querySelectorAll('.replays button').length === 8");

    for place in ["#causes-answer", ".harmful", ".marker"] {
        assert_eq!(texts(&format!("{place} .fault-number")), json!(["1", "2", "3"]), "{place}");
    }
    assert_eq!(page.accessibility_violations(), [""; 0]);

    page.click("Replay with 1 3…");
    page.wait_until("served users", "document.querySelector('.status .is-good')");
    assert_eq!(texts(".marker .fault-number"), json!(["1", "2"]));
    page.click("Undo");
    page.wait_until("failing users", "document.querySelector('.status .is-fault')");

    // The first crash had a short failure of its own.
    page.press_key("Escape");
    let bar = page.centre_of("document.querySelector('.bars [data-subject=failure] button')");
    page.send_mouse_event("mousePressed", bar);
    page.send_mouse_event("mouseReleased", bar);
    page.click("Go to 1.…");
    page.wait_until("its start", "document.querySelector('.clock').textContent.startsWith('1.')");
    assert!(page.has_control("Failure: lit"));
    assert_eq!(texts(".bars .fault-number"), json!(["1"]));
}
