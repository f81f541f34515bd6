//! What a screen reader is given to say, where the focus goes, and what high zoom shows.

use browser::Page;

/// Records each element that gets the focus, with its description, and each announcement.
const LISTEN: &str = "(() => {
    globalThis.heard = [];
    const words = it => (it?.getAttribute('aria-label') ?? it?.textContent ?? '').trim();
    const related = (it, name) => document.getElementById(it.getAttribute(name));
    addEventListener('focusin', ({ target }) => {
        const name = words(related(target, 'aria-labelledby') ?? target);
        heard.push(`focus: ${name} ${words(related(target, 'aria-describedby'))}`.trim());
    });
    new MutationObserver(changes => {
        const caption = document.querySelector('.caption');
        if (caption?.textContent && changes.some(it => caption.contains(it.target))) {
            heard.push(`said: ${caption.textContent}`);
        }
    }).observe(document.body, { childList: true, subtree: true, characterData: true });
})()";

/// Opens a route from another page, as a link does, and listens from then on.
fn listen_to(route: &str) -> Page {
    let page = Page::open("#/learn");
    page.wait_for_text("The course");
    page.eval(LISTEN);
    page.eval(&format!("location.hash = '{route}'"));
    page
}

/// Asserts that exactly these things have been heard since the last call. Each is given by its beginning.
#[track_caller]
fn assert_heard(page: &Page, expected: &[&str]) {
    page.wait_until("the announcements", &format!("heard.length >= {}", expected.len()));
    page.wait_for_next_frame();

    let heard: Vec<String> = serde_json::from_value(page.eval("heard.splice(0)")).unwrap();
    let is_expected = |(heard, expected): (&String, &&str)| heard.starts_with(expected);
    assert!(
        heard.len() == expected.len() && heard.iter().zip(expected).all(is_expected),
        "{heard:#?}"
    );
}

/// Moves the focus to a control by keyboard, and forgets what was heard on the way.
fn go_to(page: &Page, name: &str) {
    page.tab_to(name);
    page.eval("heard.splice(0)");
}

#[test]
fn a_story_a_crash_and_a_dialog_are_each_heard_once() {
    let page = listen_to("#/lab/raft");
    assert_heard(&page, &["focus: Raft With one server, one crash stops your service."]);

    go_to(&page, "Write x = 6");
    for stop in ["Only the leader takes writes.", "n1 learns that a majority", "Only now does c1"] {
        page.press_key("Enter");
        assert_heard(&page, &[&format!("said: {stop}")]);
    }
    assert!(page.text_of(".caption").ends_with("Next: “Kill the leader”."));
    assert_eq!(page.focused_control().unwrap().name, "Kill the leader");

    go_to(&page, "n1…");
    page.press_key("k");
    assert_heard(&page, &["said: n1 crashes."]);

    page.press_key("t");
    assert_heard(&page, &["focus: Close", "focus: Everything as tables"]);
    page.press_key("Escape");
    assert_heard(&page, &["focus: n1, "]);
}

#[test]
fn a_picture_keeps_the_focus_on_a_healed_link_and_lets_it_leave() {
    let page = Page::open("#/lab/bully");
    page.tab_to("n1…");
    for key in ["1", "l", "c", "c"] {
        page.press_key(key);
    }
    assert!(page.focused_control().unwrap().name.starts_with("Link n"));

    page.press_key("Escape");
    page.wait_until(
        "the story",
        "document.activeElement.matches('.story-button, #region-transport')",
    );

    page.goto("#/lab/bully?seed=1&at=3");
    page.wait_until("a message", "document.querySelector('button[data-hit]')");
    assert_eq!(
        page.eval(
            "[...document.querySelectorAll('button[data-hit]')].some(it => it.tabIndex >= 0)"
        ),
        false
    );
}

#[test]
fn a_lesson_is_heard_from_its_task_to_a_prediction() {
    let page = listen_to("#/learn/hang-up-early");
    assert_heard(&page, &["focus: A service hangs"]);

    go_to(&page, "Give me a hint");
    page.press_key("Enter");
    assert_heard(&page, &["focus: Hint 1 A call fails if it gets no answer"]);

    go_to(&page, "Service…");
    page.press_key("Enter");
    assert_heard(&page, &["focus: Pause"]);
    page.press_key("Enter");
    assert_heard(
        &page,
        &[
            "said: The service is paused.",
            "focus: Goal reached: Make the breaker open. The threads filled up",
        ],
    );

    go_to(&page, "Next");
    page.press_key("Enter");
    assert_heard(&page, &["focus: After the fault"]);

    page.tab_to("Nothing, until somebody restarts it");
    page.press_key("Space");
    go_to(&page, "That is my answer");
    page.press_key("Enter");
    assert_heard(
        &page,
        &["said: The service is paused.", "focus: Not quite What happened: Answering calls"],
    );
}

/// Returns the height on screen of the picture's smallest text, in CSS pixels.
const SMALLEST_TEXT: &str = "Math.min(...[...document.querySelectorAll('.stage svg text')]
    .filter(it => it.textContent.trim())
    .map(it => parseFloat(getComputedStyle(it).fontSize) * Math.hypot(it.getScreenCTM().a, it.getScreenCTM().b)))";

#[test]
fn double_zoom_enlarges_the_picture_and_shows_the_task() {
    let page = Page::blank();
    let smallest_text = |route: &str, width, height| {
        page.set_viewport_size(width, height);
        page.goto(route);
        page.wait_until("the picture", "document.querySelector('.stage svg text')");
        page.wait_for_next_frame();
        page.eval(SMALLEST_TEXT).as_f64().unwrap()
    };

    for route in ["#/lab/raft", "#/learn/hang-up-early"] {
        let usual = smallest_text(route, 1440, 900);
        let zoomed = 2.0 * smallest_text(route, 720, 450);
        assert!(zoomed > usual, "{route}: {zoomed} px at 200 %, and {usual} px at 100 %");
    }

    let is_in_view = "(it => it.contains(document.elementFromPoint(
        it.getBoundingClientRect().left + 9, it.getBoundingClientRect().bottom - 9)))(document.querySelector('.asked-of'))";
    assert_eq!(page.eval(is_in_view), true);
}

#[test]
fn the_picture_survives_a_window_that_shrinks_at_once() {
    let page = Page::blank();
    page.set_viewport_size(1440, 900);
    page.goto("#/lab/system");
    page.wait_for_control("Explore");

    page.set_viewport_size(800, 600);
    page.wait_until(
        "a narrow picture with room",
        "(it => it.clientWidth < 800 && it.clientHeight > 100)(document.querySelector('.stage'))",
    );
}
