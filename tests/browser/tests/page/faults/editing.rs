//! Adding, moving and editing actions in the diagram and on the timeline.

use browser::Page;

use super::{reopen_lab, text_content};

/// Opens a run in which the leader has crashed and time has advanced, with the whole run visible in the diagram.
fn open_run_with_crashed_leader(page: &Page) {
    reopen_lab(page);
    page.kill(4);
    page.step_to_next_change();
    page.step_to_next_change();
    page.open_diagram();
    page.click("Zoom out");
}

#[test]
fn a_message_can_be_selected_in_the_diagram_and_dropped() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    open_run_with_crashed_leader(&page);
    page.click("Zoom in");
    page.click("Zoom in");
    page.wait_for_next_frame();

    // Selecting a delivered message rewinds the run to a time at which the message was in flight.
    let at = page.eval(
        "(() => { for (const line of [...document.querySelectorAll('.slant.arrived .reach')].reverse()) {
            for (let share = 0.1; share < 1; share += 0.05) {
                const at = line.getPointAtLength(line.getTotalLength() * share).matrixTransform(line.getScreenCTM());
                if (line.parentNode.contains(document.elementFromPoint(at.x, at.y))) return [at.x, at.y];
            }
        } })()",
    );

    let at = (at[0].as_f64().expect("a message arrow is unobscured"), at[1].as_f64().unwrap());
    page.send_mouse_event("mousePressed", at);

    // A pointer that slips during the click must not move the run.
    let clock = text_content(&page, ".clock");
    let slipped = (at.0 + 6.0, at.1 - 6.0);
    page.send_mouse_event("mouseMoved", slipped);
    page.send_mouse_event("mouseReleased", slipped);
    assert_eq!(text_content(&page, ".clock"), clock);

    page.wait_until(
        "the acts of the message",
        "document.querySelector('.dock-title')?.textContent.startsWith('message')",
    );
    page.click("Drop message…");

    assert!(
        page.timeline_actions().iter().any(|chip| chip.starts_with("drop m")),
        "{:?}",
        page.timeline_actions()
    );
    page.wait_for_text("The earlier run is saved");
}

#[test]
fn action_marker_can_be_dragged_in_the_diagram() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    open_run_with_crashed_leader(&page);
    let clock = text_content(&page, ".clock");
    let before = page.first_action_ms();
    let (x, y) = page.centre_of("document.querySelector('.point.input')");
    page.send_mouse_event("mousePressed", (x, y));
    page.send_mouse_event("mouseMoved", (x, y + 30.0));
    page.send_mouse_event("mouseMoved", (x, y + 60.0));
    page.wait_until("the line where it would be", "document.querySelector('.dragged-line')");
    page.send_mouse_event("mouseReleased", (x, y + 60.0));
    assert_eq!(crate::run_count_and_current_name(&page).0, 2, "the earlier run is kept");
    assert!(page.first_action_ms() > before + 5.0, "{} → {}", before, page.first_action_ms());
    assert_eq!(text_content(&page, ".clock"), clock, "the page lands at the same time");
}

#[test]
fn releasing_the_mouse_outside_the_diagram_ends_the_drag() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    open_run_with_crashed_leader(&page);
    let before = page.first_action_ms();
    let (x, y) = page.centre_of("document.querySelector('.point.input')");
    let (beside, _) = page.centre_of("document.querySelector('.say')");
    page.send_mouse_event("mousePressed", (x, y));
    page.send_mouse_event("mouseMoved", (x, y + 30.0));
    page.send_mouse_event("mouseMoved", (beside, y + 60.0));
    page.wait_until("the line where it would be", "document.querySelector('.dragged-line')");
    page.send_mouse_event("mouseReleased", (beside, y + 60.0));
    assert_eq!(crate::run_count_and_current_name(&page).0, 2, "the earlier run is kept");
    assert!(page.first_action_ms() > before + 5.0, "{} → {}", before, page.first_action_ms());
    assert_eq!(page.eval("document.querySelectorAll('.dragged-line').length"), 0);
}

#[test]
fn action_marker_can_be_dragged_by_touch() {
    let page = Page::blank();
    page.set_viewport_size(390, 844);
    page.goto(crate::RAFT_AFTER_ELECTION);
    page.kill(4);
    page.step_to_next_change();
    page.open_diagram();
    page.touch_tap("Zoom out");
    page.wait_until("the act", "document.querySelector('.point.input')");
    page.eval("document.querySelector('.diagram-surface').scrollIntoView({ block: 'center' })");

    let before = page.first_action_ms();
    let (x, y) = page.centre_of("document.querySelector('.point.input')");
    page.send_touch_event("touchStart", &[(x, y)]);
    for by in [10.0, 20.0, 30.0, 40.0] {
        page.send_touch_event("touchMove", &[(x, y - by)]);
    }

    page.send_touch_event("touchEnd", &[]);
    assert_eq!(crate::run_count_and_current_name(&page).0, 2, "the earlier run is kept");
    assert!(page.first_action_ms() < before - 5.0, "{} → {}", before, page.first_action_ms());
}

#[test]
fn moving_or_deleting_a_marker_by_keyboard_replays_the_run() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    open_run_with_crashed_leader(&page);
    let before = page.first_action_ms();
    page.tab_to("Kill n4 at…");
    for _ in 0..3 {
        page.press_key("Shift+ArrowRight");
    }

    assert_eq!(page.first_action_ms(), before + 30.0, "each a fortieth of what the diagram shows");
    assert!(
        page.focused_control().unwrap().name.starts_with("Kill n4 at"),
        "the focus stays on the chip"
    );

    page.press_key("Delete");
    assert_eq!(page.timeline_actions(), Vec::<String>::new());
    assert!(page.wait_for_control("n4,…").name.contains(", up"));

    page.press_key("Control+z");
    assert_eq!(page.timeline_actions(), ["crash n4"]);
    page.press_key("Control+Shift+Z");
    assert_eq!(page.timeline_actions(), Vec::<String>::new());
    page.press_key("Meta+z");
    assert_eq!(page.timeline_actions(), ["crash n4"], "Command works as on macOS");
}

#[test]
fn an_action_can_be_edited_in_a_form_or_as_text() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    open_run_with_crashed_leader(&page);
    page.click("Kill n4 at…");
    page.set_value("Node", "n1");
    page.click("Change");
    assert_eq!(page.timeline_actions(), ["crash n1"]);

    page.set_value("As text", "0.150s pause n2");
    page.click("Change to this");
    assert_eq!(
        (page.timeline_actions(), page.first_action_ms()),
        (vec!["pause n2".to_string()], 150.0)
    );

    page.set_value("As text", "soon pause n2");
    page.click("Change to this");
    page.wait_for_text("“soon” is not a trigger");
    assert_eq!(page.timeline_actions(), ["pause n2"], "nothing is lost");
    page.click("Delete");
    assert_eq!(page.timeline_actions(), Vec::<String>::new());
}

#[test]
fn an_action_can_be_added_at_any_time() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    page.choose_menu_item("Playhead…", "Add an action at…");
    page.set_value("At, time", "0.1s");
    page.click("Add");
    assert!(
        page.wait_for_control("Kill leader at 0.100 s…").name.contains("not done"),
        "there is no leader yet"
    );

    page.choose_menu_item("Playhead…", "Add an action at…");
    page.set_value("Do", "crash n2");
    page.set_value("At, time", "0.1");
    page.click("Add");
    assert!(
        page.timeline_actions().contains(&"crash n2".to_string()),
        "{:?}",
        page.timeline_actions()
    );
    assert!(page.wait_for_control("n2,…").name.contains("crashed"));
}

#[test]
fn undo_clear_and_restart_have_different_effects() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    open_run_with_crashed_leader(&page);
    page.kill(1);
    page.click("Undo");
    assert_eq!(page.timeline_actions(), ["crash n4"]);

    page.choose_menu_item("Playhead…", "Redo");
    assert_eq!(page.timeline_actions(), ["crash n4", "crash n1"]);
    let clock = text_content(&page, ".clock");
    page.choose_menu_item("Playhead…", "Clear my faults");
    assert_eq!(
        (page.timeline_actions(), text_content(&page, ".clock")),
        (Vec::new(), clock.clone())
    );

    page.click("Undo");
    assert_eq!(page.timeline_actions(), ["crash n4", "crash n1"]);
    page.choose_menu_item("button:Raft", "Start this run again");
    assert_eq!(page.timeline_actions(), Vec::<String>::new());
    assert_ne!(text_content(&page, ".clock"), clock);
    page.wait_for_text("The run with your actions is saved");
}

#[test]
fn the_diagram_is_navigable_by_keyboard() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    open_run_with_crashed_leader(&page);
    page.tab_to("Events. Arrow keys…");

    let clock = || text_content(&page, ".clock");
    let wait_for = |time: &str| {
        let shown = format!("document.querySelector('.clock').textContent === '{time}'");
        page.wait_until("the event's time", &shown);
    };
    page.press_key("ArrowRight");
    page.wait_until(
        "the ring around the event",
        "document.querySelector('.diagram-picture .cursor')",
    );

    let there = clock();
    page.press_key("ArrowUp");
    page.wait_until(
        "another event",
        &format!("document.querySelector('.clock').textContent !== '{there}'"),
    );
    assert!(clock() < there, "{} is before {there}", clock());

    page.press_key("ArrowDown");
    wait_for(&there);
    page.press_key("Home");
    wait_for("0.000 s");
    page.press_key("End");

    // When the user presses Enter on a delivered message, the page offers to drop that message retroactively.
    for _ in 0..30 {
        if text_content(&page, ".caption").contains(" gets ") {
            break;
        }
        page.press_key("ArrowUp");
    }

    page.press_key("Enter");
    assert!(
        page.focused_control().unwrap().name.starts_with("Drop message"),
        "{:?}",
        page.focused_control()
    );
    page.press_key("Enter");
    assert!(page.timeline_actions().iter().any(|chip| chip.starts_with("drop m")));
}
