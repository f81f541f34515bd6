//! A round of *Be the node*.

use browser::Page;
use faultline_grading::Grading;

#[test]
fn a_round_is_played_on_a_phone_survives_a_reload_and_is_graded_natively() {
    let page = Page::blank();
    page.set_viewport_size(390, 844);
    page.goto("#/practice/raft/longer-log-wins/number=1");
    page.wait_for_control("Refuse the vote");
    assert_eq!(page.accessibility_violations(), [""; 0]);
    assert_eq!(page.eval("document.documentElement.scrollHeight"), 844);

    page.touch_tap("Vote for…");
    page.wait_until("the harm", "document.querySelector('.shown .fate:not(.pending)')");
    assert_eq!(page.accessibility_violations(), [""; 0]);

    page.reload();
    page.click("Next");
    page.wait_for_text("does not count towards your score");
    page.press_key("1");
    page.click("Next");
    page.wait_for_control("Refuse the vote");
    page.press_key("2");
    page.tab_to("Next");
    page.press_key("Enter");
    page.wait_until(
        "the next item",
        "document.querySelector('[rel=next]')?.hash === '#/lab/breaker'",
    );

    let mut grading = Grading::default();
    grading.add("ada.txt", &crate::submissions::submission_text(&page, "Ada"));
    while grading.advance(faultline::labs::ALL) {}

    let row = &grading.rows()[0];
    assert_eq!((row.points.map(|it| (it.got, it.of)), &*row.note), (Some((0, 1)), ""));
    assert_eq!(page.console_errors(), [""; 0]);
}
