//! Tests of the harness itself, on a sample page.

use browser::{Browser, BrowserInstance, Page, StoragePolicy};
use fantoccini::actions::{InputSource, MOUSE_BUTTON_LEFT, MouseActions, PointerAction};

/// A small page with one of each kind of control.
fn open_sample_page() -> Page {
    let page = Page::blank();
    page.goto_url(
        "data:text/html,<title>sample</title><body>\
         <button onclick=\"said.textContent='clicked'\">Play</button>\
         <button aria-pressed=true>Node 3, leader, up</button><button disabled>Step back</button>\
         <input type=range aria-label=Speed max=10 value=1 oninput=\"said.textContent='speed '%2Bvalue\">\
         <input aria-label=Command onkeydown=\"said.textContent='key '%2Bevent.key%2B(event.shiftKey?' shift':'')\">\
         <svg width=80 height=40><g role=button tabindex=0 aria-label='Cut link' \
         onpointerdown=\"said.textContent='pointer '%2Bevent.pointerType\"><circle cx=20 cy=20 r=12 /></g></svg>\
         <p id=said></p><span hidden><button>Unseen</button></span>",
    );
    page
}

#[test]
fn controls_are_found_by_name_prefix_and_role() {
    let page = open_sample_page();
    page.click("Play");
    page.wait_for_text("clicked");
    assert!(page.has_control("button:Play") && !page.has_control("link:Play"));
    assert!(!page.has_control("Unseen"));
    let node = page.wait_for_control("Node 3…");
    assert_eq!((node.role.as_str(), node.checked, node.disabled), ("button", Some(true), false));
    assert!(page.wait_for_control("Step back").disabled);
}

#[test]
fn svg_shapes_can_be_clicked_and_tapped() {
    let page = open_sample_page();
    page.click("Cut link");
    page.wait_for_text("pointer mouse");
    page.touch_tap("Cut link");
    page.wait_for_text("pointer touch");
}

#[test]
fn keys_go_to_the_focused_element() {
    let page = open_sample_page();
    page.tab_to("Command");
    page.press_key("Shift+ArrowLeft");
    page.wait_for_text("key ArrowLeft shift");
    page.type_text("ab");
    assert_eq!(page.eval("document.activeElement.value"), "ab");
    page.set_value("Speed", "7");
    page.wait_for_text("speed 7");
}

#[test]
fn an_input_returns_after_the_work_that_the_page_defers() {
    // After an input, Chromium holds timers back until the next frame. The filters make frames slow to paint.
    let page = open_sample_page();
    page.eval_async(
        "document.body.style = 'height: 100vh; filter:' + ' blur(9px) hue-rotate(9deg)'.repeat(6);
        window.handled = 0;
        onkeydown = (event) => {
            document.body.style.background = `#${event.key.repeat(3)}`;
            setTimeout(() => handled++, 0);
        };
        done();",
    );

    for presses in 1..=9 {
        page.press_key(&presses.to_string());
        assert_eq!(page.eval("handled"), presses);
    }
}

#[test]
#[should_panic(expected = "no control is called \"Stop\"; there are:\n  button \"Play\"")]
fn clicking_a_missing_control_panics_and_lists_available_controls() {
    let page = open_sample_page();
    page.set_timeout(std::time::Duration::from_millis(100));
    page.click("Stop");
}

#[test]
#[should_panic(expected = "the console has errors")]
fn an_error_on_the_console_fails_the_test() {
    let page = open_sample_page();
    page.eval("console.error('broken')");
}

#[test]
fn a_pooled_browser_that_stops_responding_is_replaced() {
    // The pool closes all its browsers once they are all idle. Keep a second browser in use to prevent that.
    let _other_page = Page::blank();
    let stuck = BrowserInstance::acquire(Browser::Chromium, StoragePolicy::Allowed);
    stuck.runtime.block_on(async {
        // When the pool resets the browser, it releases the mouse button. The page's `mouseup` handler then loops
        // forever.
        let url = "data:text/html,<script>onmouseup = () => { for (;;); }</script>";
        stuck.client.goto(url).await.expect("the page loads");
        let press = PointerAction::Down { button: MOUSE_BUTTON_LEFT };
        let actions = MouseActions::new("mouse".into()).then(press);
        stuck.client.perform_actions(actions).await.expect("the button is pressed");
    });

    stuck.release(true);
    drop(stuck);
    assert_eq!(Page::blank().eval("window.onmouseup === null"), true);
}
