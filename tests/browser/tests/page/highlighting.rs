//! Pointing at an event in one view highlights it in all views.

use browser::Page;

/// Opens Raft, kills the leader, steps to the next change twice, and opens `panel`.
fn open_lab_with_panel(panel: &str) -> Page {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    page.kill(4);
    page.step_to_next_change();
    page.step_to_next_change();
    page.open_tab(panel);
    page.wait_until("the panel", "document.querySelector('#panel [data-step]')");
    page
}

/// Moves the pointer to the first element that matches `css`, or to an empty spot if `css` is empty.
fn hover_over(page: &Page, css: &str) {
    let (x, y) = match css {
        "" => (5.0, 5.0),
        css => {
            let element = format!("document.querySelector({css:?})");
            page.eval(&format!("{element}.scrollIntoView({{ block: 'center' }})"));
            page.centre_of(&element)
        }
    };
    page.send_mouse_event("mouseMoved", (x, y));
    page.wait_for_next_frame();
}

fn count_elements(page: &Page, css: &str) -> u64 {
    page.eval(&format!("document.querySelectorAll({css:?}).length")).as_u64().unwrap()
}

/// The selector of a delivered message in the diagram.
const DELIVERED_MESSAGE_SELECTOR: &str = ".slant.arrived:not(.ahead) .reach";

#[test]
fn focusing_a_diagram_message_highlights_the_node_and_message_path() {
    let page = open_lab_with_panel("Messages");
    page.eval("[...document.querySelectorAll('.sequence li:not(.ahead) button')].filter(it => /: Yes$/.test(it.firstChild.textContent)).at(-1).focus()");
    page.wait_until(
        "its node",
        "document.querySelectorAll('[data-part=glow] > [fill*=doubt]').length === 1",
    );
    assert!(count_elements(&page, "[data-part=sending]") >= 1, "its path on the stage");

    page.click("To scale");
    page.click("Zoom out");
    hover_over(&page, DELIVERED_MESSAGE_SELECTOR);
    assert!(count_elements(&page, ".slant.lit") >= 1, "the message and those that the step sent");
    assert_eq!(count_elements(&page, "[data-part=glow] > [fill*=doubt]"), 1, "its node");
    hover_over(&page, "");
    assert_eq!(count_elements(&page, ".slant.lit"), 0, "nothing stays highlighted");
}

#[test]
fn hovering_and_focusing_a_log_row_highlight_the_same_event() {
    let page = open_lab_with_panel("Events");
    let row = ".log-row.here .log-text";
    hover_over(&page, row);

    let by_pointer = (
        count_elements(&page, "[data-part=glow] > [fill*=doubt]"),
        count_elements(&page, ".log-row.lit"),
    );
    assert_eq!(by_pointer, (1, 1));
    let lit = page.eval("document.querySelector('.log-row.lit').dataset.step");
    hover_over(&page, "");
    page.eval("document.querySelector('.log-row.here button').focus()");
    page.wait_for_next_frame();
    assert_eq!(page.eval("document.querySelector('.log-row.lit')?.dataset.step"), lit);
}

#[test]
fn hovering_a_bar_or_a_marker_highlights_the_matching_event() {
    let page = open_lab_with_panel("Messages");
    page.click("To scale");
    page.click("Zoom out");
    for css in [".bars [data-subject=fault]", "[data-chip]"] {
        hover_over(&page, "");
        hover_over(&page, css);
        let step = page.eval(&format!("document.querySelector({css:?}).dataset.step"));
        let marked = format!(":is(.slant, .point).lit[data-step='{}']", step.as_str().unwrap());
        assert!(count_elements(&page, &marked) >= 1, "{css} highlights its event in the diagram");
    }
}

#[test]
fn focusing_an_in_flight_message_highlights_the_send_event() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    page.open_diagram();
    page.step_to_next_message();
    page.eval("document.querySelector('[data-hit]').focus()");
    page.wait_for_next_frame();

    let name = page.focused_control().unwrap().name;
    assert!(name.starts_with("Message "), "{name}");
    assert!(count_elements(&page, ".slant.lit") >= 1, "its line in the diagram");
    assert!(
        count_elements(&page, "[data-part=sending]") >= 1,
        "the paths of the messages sent with it"
    );
}

#[test]
fn causal_chain_appears_in_the_diagram_and_is_unchanged_by_hover() {
    let page = open_lab_with_panel("Why");
    let links = count_elements(&page, ".why li");
    assert!(links >= 1, "there is a cause");

    hover_over(&page, ".why li p");
    assert_eq!(count_elements(&page, ".why li"), links, "the list is still the same");
    assert_eq!(
        count_elements(&page, "[data-part=glow] > [fill*=doubt]"),
        1,
        "the cause is highlighted"
    );
    page.open_diagram();
    page.click("Zoom out");
    assert!(count_elements(&page, ":is(.slant, .point).chain") >= 2, "the chain in the diagram");
}

#[test]
fn the_why_tab_explains_a_state_a_message_and_a_rule() {
    let page = open_lab_with_panel("Why");
    page.open_tab("State");
    page.click("n4…");
    page.wait_until("its state", "document.querySelector('.inspect-head .why-value')");
    page.click("down…");
    page.wait_until("the chain", "document.querySelector('.why-first')");
    assert!(page.text_of(".why-first").contains("n4 crashes"), "{}", page.text_of(".why-first"));

    page.step_to_next_message();
    page.press_key("m");
    page.eval("document.querySelector('[data-hit]').focus()");
    page.press_key("y");
    page.wait_until("the chain", "document.querySelector('.why li')");
    let sending = page.text_of(".why-first");
    page.eval("document.querySelector('.why li button').click()");
    page.wait_for_next_frame();
    assert_eq!(page.text_of(".why-first"), sending, "the chain is still that of the message");

    page.step_to_next_change();
    page.open_tab("Rules");
    page.wait_until("a rule that fired", "document.querySelector('.rule.now .because')");
    let rule = page.text_of(".rule.now .rule-head strong");
    let step = page.eval("document.querySelector('.rule.now .because .chip').dataset.step");
    page.click(&format!("Why did {rule} fire?"));
    page.wait_until("its chain", "document.querySelector('.why-first')");
    assert_eq!(page.eval("document.querySelector('.why-first').dataset.step"), step);
}
