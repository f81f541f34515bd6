//! Pointing at an event in one view highlights it in all views.

use browser::Page;

/// Opens Raft with a killed leader, advances two changes, and opens a panel.
fn open_lab_with_panel(panel: &str) -> Page {
    let page = Page::open("#/lab/raft?seed=1");
    page.kill(4);
    page.next_change();
    page.next_change();
    page.open_tab(panel);
    page.wait_until("the panel", "document.querySelector('#panel [data-step]')");
    page
}

/// Moves the pointer to the first element that matches `css`, or to an empty spot if `css` is empty.
fn point_at(page: &Page, css: &str) {
    let (x, y) = match css {
        "" => (5.0, 5.0),
        css => {
            let element = format!("document.querySelector({css:?})");
            page.eval(&format!("{element}.scrollIntoView({{ block: 'center' }})"));
            page.centre_of(&element)
        }
    };
    page.mouse("mouseMoved", (x, y));
    page.next_frame();
}

fn count(page: &Page, css: &str) -> u64 {
    page.eval(&format!("document.querySelectorAll({css:?}).length")).as_u64().unwrap()
}

/// The selector of a delivered message in the diagram.
const DELIVERED_MESSAGE_SELECTOR: &str = ".slant.arrived:not(.ahead) .reach";

#[test]
fn a_diagram_message_highlights_its_node_and_path() {
    let page = open_lab_with_panel("Messages");
    page.eval("[...document.querySelectorAll('.sequence li:not(.ahead) button')].filter(it => /: Yes$/.test(it.firstChild.textContent)).at(-1).focus()");
    page.wait_until(
        "its node",
        "document.querySelectorAll('.stage-picture .node.lit').length === 1",
    );
    assert!(count(&page, ".traces .sending") >= 1, "its path on the stage");

    page.click("To scale");
    page.click("Zoom out");
    point_at(&page, DELIVERED_MESSAGE_SELECTOR);
    assert!(count(&page, ".slant.lit") >= 1, "the message and those that the step sent");
    assert_eq!(count(&page, ".stage-picture .node.lit"), 1, "its node");
    point_at(&page, "");
    assert_eq!(count(&page, ".slant.lit"), 0, "nothing stays highlighted");
}

#[test]
fn a_log_row_highlights_the_same_by_pointer_and_by_focus() {
    let page = open_lab_with_panel("Events");
    let row = ".log-row.here .log-text";
    point_at(&page, row);
    let by_pointer = (count(&page, ".node.lit"), count(&page, ".log-row.lit"));
    assert_eq!(by_pointer, (1, 1));
    let lit = page.eval("document.querySelector('.log-row.lit').dataset.step");
    point_at(&page, "");
    page.eval("document.querySelector('.log-row.here button').focus()");
    page.next_frame();
    assert_eq!(page.eval("document.querySelector('.log-row.lit')?.dataset.step"), lit);
}

#[test]
fn hovering_a_fault_stage_or_marker_highlights_its_event() {
    let page = open_lab_with_panel("Messages");
    page.click("To scale");
    page.click("Zoom out");
    for css in [".chain button[data-step]", "[data-chip]"] {
        point_at(&page, "");
        point_at(&page, css);
        let step = page.eval(&format!("document.querySelector({css:?}).dataset.step"));
        let marked = format!(":is(.slant, .point).lit[data-step='{}']", step.as_str().unwrap());
        assert!(count(&page, &marked) >= 1, "{css} highlights its event in the diagram");
    }
}

#[test]
fn a_message_in_flight_highlights_its_send_event() {
    let page = Page::open("#/lab/raft?seed=1");
    page.open_diagram();
    page.next_message();
    page.eval("document.querySelector('[data-hit]').focus()");
    page.next_frame();
    let name = page.focused().unwrap().name;
    assert!(name.starts_with("Message "), "{name}");
    assert!(count(&page, ".slant.lit") >= 1, "its line in the diagram");
    assert!(count(&page, ".traces .sending") >= 1, "the paths of the messages sent with it");
}

#[test]
fn the_causal_chain_is_drawn_in_the_diagram_and_is_stable_on_hover() {
    let page = open_lab_with_panel("Why");
    let links = count(&page, ".why li");
    assert!(links >= 1, "there is a cause");

    point_at(&page, ".why li p");
    assert_eq!(count(&page, ".why li"), links, "the list is still the same");
    assert_eq!(count(&page, ".node.lit"), 1, "the cause is highlighted");
    page.open_diagram();
    page.click("Zoom out");
    assert!(count(&page, ":is(.slant, .point).chain") >= 2, "the chain in the diagram");
}

#[test]
fn the_why_tab_explains_a_state_a_message_and_a_rule() {
    let page = open_lab_with_panel("Why");
    page.open_tab("State");
    page.click("Node 4…");
    page.wait_until("its state", "document.querySelector('.inspect-head .why-value')");
    page.click("down…");
    page.wait_until("the chain", "document.querySelector('.why-first')");
    assert!(page.text_of(".why-first").contains("n4 crashes"), "{}", page.text_of(".why-first"));

    page.next_message();
    page.press("m");
    page.eval("document.querySelector('[data-hit]').focus()");
    page.press("y");
    page.wait_until("the chain", "document.querySelector('.why li')");
    let sending = page.text_of(".why-first");
    page.eval("document.querySelector('.why li button').click()");
    page.next_frame();
    assert_eq!(page.text_of(".why-first"), sending, "the chain is still that of the message");

    page.next_change();
    page.open_tab("Rules");
    page.wait_until("a rule that fired", "document.querySelector('.rule.now .because')");
    let rule = page.text_of(".rule.now .rule-head strong");
    let step = page.eval("document.querySelector('.rule.now .because .chip').dataset.step");
    page.click(&format!("Why did {rule} fire?"));
    page.wait_until("its chain", "document.querySelector('.why-first')");
    assert_eq!(page.eval("document.querySelector('.why-first').dataset.step"), step);
}
