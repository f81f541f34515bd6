//! Moving between pages keeps the address and the scroll position.

use browser::Page;

#[test]
fn a_pending_update_of_the_url_does_not_undo_a_navigation() {
    let page = Page::open("#/lab/raft?seed=1");
    page.click("Kill n4…");
    page.wait_until("the action in the URL", "location.hash.includes('f=')");

    // Hold back the timer of the next update, and run it between the change of the address and its event. Timers
    // without a delay still run, because rendering depends on them.
    page.eval(
        "(window.held = [], window.realTimeout = setTimeout,
          window.setTimeout = (run, delay) => delay ? -held.push(run) : realTimeout(run), true)",
    );
    page.click("Step");
    page.wait_until("the timer", "held.length > 0");

    page.eval_async(
        "window.setTimeout = realTimeout;
        location.hash = '/lab/bully';
        for (const run of held) try { run(); } catch {}
        requestAnimationFrame(() => done());",
    );

    page.wait_until("the other lab", "document.title.startsWith('Bully')");
    assert!(page.route().contains("/lab/bully"), "{}", page.route());
}

#[test]
fn back_returns_to_the_scroll_position() {
    let page = Page::open("#/");
    page.wait_until(
        "the live page",
        "!document.querySelector('#still') && document.querySelector('#course-bully')",
    );
    page.eval("document.querySelector('#course-bully').scrollIntoView({ behavior: 'instant' })");
    page.wait_for_next_frame();

    let top = page.eval("scrollY").as_f64().expect("it is a number");
    assert!(top > 500.0, "{top}");
    page.eval("document.querySelector('#course-bully a').click()");
    page.wait_until("the next page", "!document.querySelector('#course-bully')");
    page.back();
    page.wait_until("the same position", &format!("Math.abs(scrollY - {top}) < 2"));
}

#[test]
fn the_lab_menu_leads_to_the_neighbouring_labs() {
    let page = Page::open("#/lab/raft?seed=1");
    page.wait_for_control("Play");
    page.eval("document.querySelector('.picker > button').click()");
    page.wait_until("the menu", "document.querySelector('.picker .menu')");
    for lab in ["bully", "breaker"] {
        assert_eq!(
            page.eval(&format!("!!document.querySelector('.menu [href=\"#/lab/{lab}\"]')")),
            true
        );
    }
}
