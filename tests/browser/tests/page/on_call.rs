//! The on-call exercise, from the alert to the debrief. The outage's cause must stay hidden until the debrief.

use browser::Page;
use faultline_course::outage::pack_text;

const MITIGATION_BUTTON: &str = "Pause checkout, then resume it…";
const CORRECT_CAUSE: &str = "Retries kept the database overloaded";

/// Texts that would reveal the cause of the example outage. They come from the outage's lab, its fault and its debrief.
const SPOILERS: [&str; 7] = [
    "retry",
    "Timeouts and",
    "cut c1",
    "heal all",
    "timed out in the queue",
    "50 ms",
    CORRECT_CAUSE,
];

/// Returns a released outage, which has neither a map nor a par.
fn example_outage() -> &'static str {
    include_str!("../../../released/f98ab79d/own/outage.txt")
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
    for name in ["Restart the database…", "Start", "Cancel", MITIGATION_BUTTON, "Start"] {
        activate(page, name);
        page.wait_for_next_frame();
    }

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
    page.wait_until(
        "a helpful action",
        "document.querySelector('.reviews > :only-child .is-good')",
    );
    activate_by_keyboard(&page, "Your shift Restored in…");
    page.wait_for_control("Doing nothing Still down after…");
    page.wait_until(
        "the shift's action",
        "document.querySelector('.shift-replay .shift-track [title^=Pause]')",
    );
    page.set_value("Time of the replay", "7");
    page.wait_until(
        "the shift's clock",
        "document.querySelector('.shift-replay .present').textContent === '02:07'",
    );
    assert!(page.text_of(".debrief .points").contains("3 of 3"));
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
        "messages.some((it) => it.score?.points === 3 && it.score.finished && it.score.solved)",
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

#[test]
fn seeing_the_causes_ends_the_shift_even_after_a_reload() {
    let page = Page::open(&format!("#/learn?outage={}", pack_text(example_outage())));
    page.click("Name the cause");
    page.wait_for_control("End the shift…");
    assert_cause_is_hidden(&page);
    page.click("End the shift…");
    page.wait_for_control(CORRECT_CAUSE);
    page.reload();
    page.wait_until("a stopped clock", "document.querySelector('.shift .play')?.disabled");
    assert!(!page.has_control("Try again"));
}

#[test]
fn a_shift_restored_with_the_solution_stands_against_an_unfinished_one() {
    let page = Page::open(&format!("#/learn?outage={}", pack_text(example_outage())));
    for name in ["Hint", "Give me a hint", "Show me where to look", "Show me how"] {
        page.click(name);
    }
    page.press_key("Escape");
    restore_the_service(&page, Page::click);

    page.choose_menu_item("Menu", "Start the shift again");
    for name in ["Name the cause", "End the shift…", CORRECT_CAUSE, "Answer, and go to the debrief"]
    {
        page.click(name);
    }

    let submission = crate::submissions::submission_text(&page, "Ada");
    assert!(submission.contains("[action "), "{submission}");
}

#[test]
fn a_generated_incident_is_played_by_touch_and_hides_its_cause_until_the_debrief() {
    let page = Page::blank();
    page.set_viewport_size(1280, 800);
    page.goto("#/page-me?design=photos&level=1&number=2");
    page.wait_for_text("Just paged");
    page.wait_for_text("another version");
    let map = "document.querySelector('.system-map')";
    assert_eq!(page.eval(&format!("{map}.scrollWidth <= {map}.clientWidth")), true);
    page.set_viewport_size(390, 844);
    page.touch_tap("lb balancer…");
    for name in ["Actions", "Restart lb…", "Start"] {
        page.touch_tap(name);
    }
    page.wait_for_control("Cancel");
    let is_pinned = "document.querySelector('.shift-status').getBoundingClientRect().top === 0";
    assert_eq!(page.eval(is_pinned), true);
    assert_eq!(page.eval("document.documentElement.scrollWidth <= innerWidth"), true);
    page.touch_tap("Skip…");
    page.touch_tap("Menu");
    let leak = "/incident.{1,3}began|(errors|stall|work)(=|%3D)|surge|stuck/.test(document.body.outerHTML + location.href + JSON.stringify(localStorage))";
    assert_eq!(page.eval(leak), false);
    page.press_key("Escape");

    for name in [
        "Name the cause",
        "End the shift…",
        "albums",
        "It lost its cached…",
        "Answer, and go to the debrief",
    ] {
        page.touch_tap(name);
    }
    page.wait_until("the review", "document.querySelector('.debrief:has(.wrong) .reviews li')");
    assert_eq!(page.eval(leak), true);
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    page.touch_tap("Fix the design and replay");
    page.wait_for_control("Break it for me");
}

#[test]
fn the_builder_writes_an_outage_for_its_design() {
    let page = Page::open("#/lab/system?seed=1");
    page.click("Make this an outage");
    page.set_value("Incident number", "1");
    page.click("Write the file");
    page.wait_until(
        "the file",
        "document.querySelector('textarea')?.value.includes('| cache items')",
    );
    page.wait_for_control("Play it in a new tab");

    page.set_value("Outage file", "outage My own");
    page.goto("#/lab/system?seed=1");
    page.click("Make this an outage");
    page.click("Continue your last outage");
    page.wait_until("the edits", "document.querySelector('textarea')?.value === 'outage My own'");
}

#[test]
fn the_form_and_the_debrief_each_start_an_incident() {
    let page = Page::open("#/page-me?level=2");
    page.set_value("Incident number", "15");
    page.click("Page me");
    page.wait_until(
        "closed traces",
        "document.querySelector('.traces:not(:has(.waterfall)) button')",
    );
    page.eval("document.querySelector('.trace-list button').click()");
    page.wait_until("a chosen trace", "document.querySelector('.traces:has(.waterfall) .link')");
    page.click("Skip…");
    page.wait_until("the latest minute", "!document.querySelector('.traces .link')");

    for name in [
        "Name the cause",
        "End the shift…",
        "albums",
        "It lost its cached…",
        "Answer, and go to the debrief",
        "Next incident",
    ] {
        page.click(name);
    }

    page.wait_for_text("incident 16");
    page.wait_for_text("Just paged");
}
