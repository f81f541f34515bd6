//! Dragging an action's marker along the timeline reschedules the action and replays the run.

use browser::Page;

fn crash_leader_and_advance(page: &Page) {
    page.kill(4);
    page.step_to_next_change();
    page.step_to_next_change();
}

/// Returns the centre of the first marker.
fn first_marker_centre(page: &Page) -> (f64, f64) {
    page.centre_of("document.querySelector('[data-chip=\"0\"]')")
}

fn assert_action_moved_earlier(page: &Page, before: f64) {
    assert_eq!(crate::run_count_and_current_name(page).0, 2, "the earlier run is kept");
    assert_eq!(crate::run_count_and_current_name(page).1, "Second run");
    assert!(page.first_action_ms() < before - 5.0, "{before} → {}", page.first_action_ms());
    assert_eq!(page.timeline_actions().len(), 1, "it is the same action");
    assert_eq!(page.eval("document.querySelectorAll('dialog').length"), 0, "a drag is not a click");
    page.wait_for_text("The run was replayed");
}

#[test]
fn a_marker_is_dragged_by_pointer() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    crash_leader_and_advance(&page);
    let before = page.first_action_ms();
    let (x, y) = page.centre_of("document.querySelector('[data-chip=\"0\"]')");
    page.send_mouse_event("mousePressed", (x, y));

    for by in [10.0, 30.0, 60.0] {
        page.send_mouse_event("mouseMoved", (x - by, y));
    }
    assert!(page.first_action_ms() < before, "the marker follows the pointer");

    page.send_mouse_event("mouseReleased", (x - 60.0, y));
    assert_action_moved_earlier(&page, before);

    // A click on the marker still opens the action's form.
    page.click("Kill n4 at…");
    page.wait_for_control("Change");
}

#[test]
fn a_marker_is_dragged_by_touch() {
    let page = Page::blank();
    page.set_viewport_size(390, 844);
    page.goto(crate::RAFT_AFTER_ELECTION);
    page.kill(4);
    page.step_to_next_change();
    page.step_to_next_change();

    let before = page.first_action_ms();
    let (x, y) = first_marker_centre(&page);
    page.send_touch_event("touchStart", &[(x, y)]);
    for by in [8.0, 16.0, 30.0] {
        page.send_touch_event("touchMove", &[(x - by, y)]);
    }
    page.send_touch_event("touchEnd", &[]);
    assert_action_moved_earlier(&page, before);
}

#[test]
fn form_fields_accept_the_same_lenient_syntax_as_scripts() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    crash_leader_and_advance(&page);
    page.click("Kill n4 at…");
    page.set_value("As text", "• 0,1 s Kill Node 3");
    page.click("Change to this");
    page.wait_for_text("Kill n3 at 0.100 s.");
    page.set_value("At, time", "1250");
    page.click("button:Change");
    page.wait_for_text("write 1250ms, or 1250s");
    page.set_value("At, time", "90 ms");
    page.click("button:Change");
    page.press_key("Escape");
    page.wait_for_control("Kill n3 at 0.090 s…");
    page.click("Dismiss");
    page.choose_menu_item("Options", "Network: settings");
    page.set_value("Longest latency, ms", "0,04 s");
    page.press_key("Enter");
    page.wait_until("the other set-up", "location.hash.includes('latency_ms_max=40')");
}

#[test]
fn simultaneous_actions_have_a_row_each_and_arrow_keys_reach_both() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    page.choose_menu_item("Playhead…", "Add an action at…");
    page.set_value("Do", "command c1 put x 1");
    page.click("Add");
    page.kill(4);
    assert_eq!(
        page.eval(
            "new Set([...document.querySelectorAll('.markers > li')].map(it => it.offsetTop)).size"
        ),
        2
    );

    page.tab_to("c1 writes…");
    page.press_key("ArrowRight");
    page.wait_until("the crash", "document.activeElement.matches('.handle .marker')");
}
