//! The on-call exercise, from the alert to the debrief. The outage's cause must stay hidden until the debrief.

use browser::Page;
use faultline::play::outage::pack_text;

const MITIGATION_BUTTON: &str = "Pause checkout, then resume it…";
const CORRECT_CAUSE: &str = "Retries kept the database overloaded";

/// Texts that would reveal the cause of the example outage. They come from the outage's lab, its fault and its debrief.
const SPOILERS: [&str; 6] =
    ["retry", "Timeouts and", "cut c1", "heal all", "timed out in the queue", "50 ms"];

/// Returns the example in the manual.
fn example_outage() -> &'static str {
    let manual = include_str!("../../../../docs/outages.md");
    manual.split("```text\n").nth(1).and_then(|rest| rest.split("```").next()).unwrap()
}

/// Asserts that none of the `SPOILERS` appears in the document, its URL, its storage or its messages.
fn assert_cause_is_hidden(page: &Page) {
    let all = page.eval(
        "[document.documentElement.outerHTML, decodeURIComponent(location.href), JSON.stringify(localStorage), \
          JSON.stringify(window.messages ?? [])].join()",
    );
    let all = all.as_str().expect("the value is a string");
    assert!(all.contains("Failed checkouts"), "the dashboards are there");
    for secret in SPOILERS {
        assert!(!all.contains(secret), "`{secret}` is in the page");
    }
}

fn activate_by_keyboard(page: &Page, name: &str) {
    page.tab_to(name);
    page.press_key("Enter");
}

fn restore_the_service(page: &Page, activate: fn(&Page, &str)) {
    page.wait_for_text("More than half of all checkouts are failing.");
    activate(page, MITIGATION_BUTTON);
    page.wait_for_text("1 min left");
    assert_cause_is_hidden(page);
    for _ in 0..8 {
        if !page.text().contains("The service is back") {
            activate(page, "Skip…");
            page.wait_for_next_frame();
        }
    }
    page.wait_for_text("The service is back");
    assert_cause_is_hidden(page);
}

#[test]
fn shift_is_keyboard_accessible_and_hides_the_root_cause_until_debrief() {
    let page = Page::open("#/about");
    page.eval(&format!(
        "(() => {{ const data = new DataTransfer(); data.setData('text/plain', {:?}); \
         document.body.dispatchEvent(new ClipboardEvent('paste', {{ clipboardData: data, bubbles: true, cancelable: true }})) }})()",
        example_outage()
    ));
    page.wait_for_text("You were paged at 02:2");
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    activate_by_keyboard(&page, "Hint");
    activate_by_keyboard(&page, "Give me a hint");
    page.wait_for_text("What keeps the database busy?");
    assert_cause_is_hidden(&page);
    page.press_key("Escape");
    restore_the_service(&page, activate_by_keyboard);

    page.reload();
    page.wait_for_text("The service is back");
    activate_by_keyboard(&page, "Name the cause");
    page.click(CORRECT_CAUSE);
    activate_by_keyboard(&page, "Answer, and go to the debrief");
    page.wait_for_text("You named the cause");
    page.wait_for_text("timed out in the queue");
    page.wait_for_control("Your shift Restored in…");
    page.wait_for_control("Doing nothing Still down after…");
    page.wait_until(
        "the player with the fault",
        "document.querySelector('.lesson-player .marker')",
    );
    activate_by_keyboard(&page, "A better design No outage…");

    page.choose_menu_item("Menu", "Submit");
    page.set_value("Your name", "Ada");
    page.click("Create submission");
    page.wait_until(
        "the text",
        "document.querySelector('.hand-in textarea')?.value.includes('[goals: 1 of 1]')",
    );
}

#[test]
fn embedded_mobile_shift_hides_the_root_cause_from_the_host_page() {
    let page = Page::blank();
    page.set_viewport_size(390, 844);
    // A page that is not in a frame is its own parent, and so receives its own messages.
    page.goto(&format!("#/embed/learn?outage={}&origin=*", pack_text(example_outage())));
    page.eval(
        "(window.messages = [], addEventListener('message', (event) => messages.push(event.data)))",
    );
    restore_the_service(&page, Page::touch_tap);
    assert_eq!(page.eval("document.documentElement.scrollWidth <= innerWidth"), true);
    page.wait_until(
        "two points",
        "messages.some((it) => it.score?.points === 2 && !it.score.finished)",
    );
    assert_cause_is_hidden(&page);

    page.touch_tap("Name the cause");
    page.touch_tap(CORRECT_CAUSE);
    page.touch_tap("Answer, and go to the debrief");
    page.wait_until(
        "full marks",
        "messages.some((it) => it.score?.points === 3 && it.score.finished)",
    );
}

#[test]
fn front_page_links_to_eight_outages_without_revealing_root_causes() {
    let page = Page::open("#/");
    page.wait_for_control("Go on call…");
    let links = page.eval("[...document.querySelectorAll('a.outage')].map((it) => it.hash).join()");
    assert_eq!(
        links,
        (1..=8).map(|number| format!("#/learn/outage-{number}")).collect::<Vec<_>>().join(",")
    );
    page.click("Go on call…");
    page.wait_for_text("Just paged");
    assert_eq!(page.route(), "#/learn/outage-1");
}
