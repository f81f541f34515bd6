//! Every action can be performed by pointer, touch and keyboard, and then appears on the timeline.

use browser::{Control, Page};

/// An action and the user inputs that perform it. A control name that ends in … is a prefix. The key `go:NAME` presses
/// Tab until that control has the focus. The name `MESSAGE` stands for any message, and `LINK` stands for any link of
/// the first client.
struct ActionCase {
    /// The start of the action's script text.
    script_prefix: &'static str,
    /// The controls to click or tap, in order.
    taps: &'static [&'static str],
    /// The keys to press, starting with the focus on the stage.
    keys: &'static [&'static str],
}

const ACTION_CASES: &[ActionCase] = &[
    ActionCase {
        script_prefix: "crash n1", taps: &["Node 1…", "Kill node 1"], keys: &["1", "k"]
    },
    ActionCase {
        script_prefix: "restart n1",
        taps: &["Node 1…", "Kill node 1", "Restart node 1"],
        keys: &["1", "k", "k"],
    },
    ActionCase {
        script_prefix: "wipe n1",
        taps: &["Node 1…", "Kill node 1", "Wipe disk of node 1"],
        keys: &["1", "k", "Enter", "go:Wipe disk of node 1", "Enter"],
    },
    ActionCase {
        script_prefix: "pause n1", taps: &["Node 1…", "Pause node 1"], keys: &["1", "x"]
    },
    ActionCase {
        script_prefix: "resume n1",
        taps: &["Node 1…", "Pause node 1", "Resume node 1"],
        keys: &["1", "x", "x"],
    },
    ActionCase {
        script_prefix: "slow n1 50ms",
        taps: &["Node 1…", "More…", "Slow node 1"],
        keys: &["1", "Enter", "go:More…", "Enter", "go:Slow node 1", "Enter"],
    },
    ActionCase {
        script_prefix: "slow-disk n1 50ms",
        taps: &["Node 1…", "More…", "Slow disk of node 1"],
        keys: &["1", "Enter", "go:More…", "Enter", "go:Slow disk of node 1", "Enter"],
    },
    ActionCase {
        script_prefix: "skew n1 +50000ppm",
        taps: &["Node 1…", "More…", "Skew clock of node 1"],
        keys: &["1", "Enter", "go:More…", "Enter", "go:Skew clock of node 1", "Enter"],
    },
    ActionCase {
        script_prefix: "fire n1 election",
        taps: &["Node 1…", "More…", "Fire election timer of node 1"],
        keys: &["1", "Enter", "go:More…", "Enter", "go:Fire election timer of node 1", "Enter"],
    },
    ActionCase {
        script_prefix: "partition n1 | n2 ",
        taps: &["Node 1…", "Cut off node 1"],
        keys: &["1", "c"],
    },
    ActionCase {
        script_prefix: "partition n1 | n2",
        taps: &["Link 1 to 2, open", "Cut link 1 to 2"],
        keys: &["1", "l", "c"],
    },
    ActionCase {
        script_prefix: "heal n2 n1",
        taps: &["Link 1 to 2, open", "Cut link 1 to 2", "Heal link 1 to 2"],
        keys: &["1", "l", "c", "c"],
    },
    ActionCase {
        script_prefix: "cut n1 n2",
        taps: &["Link 1 to 2, open", "Cut only 1 → 2"],
        keys: &["1", "l", "Enter", "go:Cut only 1 → 2", "Enter"],
    },
    ActionCase {
        script_prefix: "link n2 n1 latency=5ms..15ms loss=30%",
        taps: &["Link 1 to 2, open", "More…", "30%", "Apply to the link"],
        keys: &[
            "1",
            "l",
            "Enter",
            "go:More…",
            "Enter",
            "go:30%",
            "Enter",
            "go:Apply to the link",
            "Enter",
        ],
    },
    ActionCase {
        script_prefix: "link n2 n1 latency=5ms..15ms duplication=50%",
        taps: &["Link 1 to 2, open", "More…", "50%", "Apply to the link"],
        keys: &[
            "1",
            "l",
            "Enter",
            "go:More…",
            "Enter",
            "go:50%",
            "Enter",
            "go:Apply to the link",
            "Enter",
        ],
    },
    ActionCase {
        script_prefix: "link n2 n1 latency=1s",
        taps: &["Link 1 to 2, open", "More…", "1s", "Apply to the link"],
        keys: &[
            "1",
            "l",
            "Enter",
            "go:More…",
            "Enter",
            "go:1s",
            "Enter",
            "go:Apply to the link",
            "Enter",
        ],
    },
    ActionCase {
        script_prefix: "partition c1 | n",
        taps: &["Client 1…", "LINK", "Cut link c1 to…"],
        keys: &["6", "l", "c"],
    },
    ActionCase {
        script_prefix: "link n",
        taps: &["Client 1…", "LINK", "More…", "1s", "Apply to the link"],
        keys: &[
            "6",
            "l",
            "Enter",
            "go:More…",
            "Enter",
            "go:1s",
            "Enter",
            "go:Apply to the link",
            "Enter",
        ],
    },
    ActionCase {
        script_prefix: "partition n3 n4 n5 | n1 n2",
        taps: &["Split the network", "Node 1…", "Node 2…", "Apply partition"],
        keys: &["1", "p", "2", "p", "Shift+P"],
    },
    ActionCase {
        script_prefix: "partition n4 | n1 n2 n3 n5",
        taps: &["Split the network", "Leader alone", "Apply partition"],
        keys: &["1", "p", "2", "p", "3", "p", "5", "p", "Shift+P"],
    },
    ActionCase {
        script_prefix: "partition n1 n4 | n2 n3 n5",
        taps: &["Split the network", "Leader in a minority", "Apply partition"],
        keys: &["2", "p", "3", "p", "5", "p", "Shift+P"],
    },
    ActionCase {
        script_prefix: "partition n1 n2 | n4 n5",
        taps: &["Split the network", "Bridge", "Apply partition"],
        keys: &["4", "p", "5", "p", "3", "p", "p", "p", "Shift+P"],
    },
    ActionCase {
        script_prefix: "cut n5 n4",
        taps: &["Split the network", "Leader cannot receive", "Apply partition"],
        keys: &["1", "p", "go:Leader cannot receive", "Enter", "Shift+P"],
    },
    ActionCase {
        script_prefix: "heal all",
        taps: &["Node 1…", "Cut off node 1", "Heal the network"],
        keys: &["1", "c", "h"],
    },
    ActionCase {
        script_prefix: "command n1 put x 1",
        taps: &["Node 1…", "Request of node 1…", "Send"],
        keys: &["1", "r", "go:Send", "Enter"],
    },
    ActionCase {
        script_prefix: "drop m", taps: &["MESSAGE", "Drop message…"], keys: &["m", "d"]
    },
    ActionCase {
        script_prefix: "duplicate m",
        taps: &["MESSAGE", "Duplicate message…"],
        keys: &["m", "Enter", "go:Duplicate message…", "Enter"],
    },
    ActionCase {
        script_prefix: "corrupt m",
        taps: &["MESSAGE", "Damage message…"],
        keys: &["m", "Enter", "go:Damage message…", "Enter"],
    },
    ActionCase {
        script_prefix: "hurry m",
        taps: &["MESSAGE", "Deliver now"],
        keys: &["m", "Enter", "go:Deliver now", "Enter"],
    },
    ActionCase {
        script_prefix: "delay m",
        taps: &["MESSAGE", "Delay by 50 ms"],
        keys: &["m", "Enter", "go:Delay by 50 ms", "Enter"],
    },
];

fn assert_last_action(page: &Page, case: &ActionCase, input_method: &str) {
    let chips = page.timeline_actions();
    let last = chips.last().cloned().unwrap_or_default();
    assert!(
        last.starts_with(case.script_prefix),
        "{input_method}: {} is not in {chips:?}",
        case.script_prefix
    );
}

/// Reopens the lab with no actions.
fn reopen_lab(page: &Page) {
    page.goto("#/");
    page.goto(crate::RAFT_AFTER_ELECTION);
    page.wait_for_control("Play");
}

/// Returns the name of a stage control that no other element covers.
fn unobscured_control_name(page: &Page, selector: &str) -> String {
    let name = page.eval(&format!(
        "[...document.querySelectorAll('{selector}')].find(spot => {{
            spot.scrollIntoView({{ block: 'center' }});
            const box = spot.getBoundingClientRect();
            return document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2) === spot;
        }}).getAttribute('aria-label')"
    ));
    name.as_str().expect("a control is unobscured").to_string()
}

fn perform_all_by_tapping(page: &Page, input_method: &str, tap: impl Fn(&Page, &str)) {
    for case in ACTION_CASES {
        reopen_lab(page);
        for name in case.taps {
            match *name {
                "MESSAGE" => tap(page, &unobscured_control_name(page, "[data-hit]")),
                "LINK" => tap(page, &unobscured_control_name(page, "[data-link^=c1]")),
                name => tap(page, name),
            }
        }
        assert_last_action(page, case, input_method);
    }
}

#[test]
fn every_action_works_by_pointer() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    perform_all_by_tapping(&page, "pointer", |page, name| page.click(name));
}

#[test]
fn every_action_works_by_touch() {
    let page = Page::blank();
    page.set_viewport_size(390, 844);
    page.goto(crate::RAFT_AFTER_ELECTION);
    perform_all_by_tapping(&page, "finger", |page, name| page.touch_tap(name));
}

/// Returns whether the focused control has this name.
fn has_focus(page: &Page, name: &str) -> bool {
    let fits = |control: &Control| match name.strip_suffix('…') {
        Some(beginning) => control.name.starts_with(beginning),
        None => control.name == name,
    };
    page.focused_control().is_some_and(|control| fits(&control))
}

#[test]
fn every_action_works_by_keyboard() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    for case in ACTION_CASES {
        reopen_lab(&page);
        perform_by_keyboard(&page, case);
    }
}

/// Performs an action by keyboard, starting at the first node.
fn perform_by_keyboard(page: &Page, case: &ActionCase) {
    page.tab_to("Node 1…");
    for key in case.keys {
        match key.strip_prefix("go:") {
            Some(name) if has_focus(page, name) => {}
            Some(name) => page.tab_to(name),
            None => page.press_key(key),
        }
    }
    assert_last_action(page, case, "keys");
}

#[test]
fn the_load_slider_works_by_pointer_touch_and_keyboard() {
    let load =
        ActionCase { script_prefix: "set rate ", taps: &["slider:Load"], keys: &["ArrowRight"] };
    let lab = "#/lab/breaker?seed=1&rate=1";
    let page = Page::open(lab);
    page.click(load.taps[0]);
    assert_last_action(&page, &load, "pointer");

    page.goto("#/");
    page.goto(lab);
    page.tab_to("Play");
    // With nothing selected, the slider is in the action bar, which precedes Play in the tab order.
    for _ in 0..40 {
        page.press_key("Shift+Tab");
        if has_focus(&page, "Load") {
            break;
        }
    }
    page.press_key(load.keys[0]);
    assert_last_action(&page, &load, "keys");

    let page = Page::blank();
    page.set_viewport_size(390, 844);
    page.goto(lab);
    page.touch_tap("More");
    page.touch_tap(load.taps[0]);
    assert_last_action(&page, &load, "finger");
}

/// Bully's `claim` fault promotes a node manually.
#[test]
fn a_lab_specific_fault_is_injected_by_pointer_touch_and_keyboard() {
    let claim = ActionCase {
        script_prefix: "fault n1 claim",
        taps: &["Node 1…", "More…", "Make n1 claim to lead"],
        keys: &["Enter", "go:More…", "Enter", "go:Make n1 claim to lead", "Enter"],
    };
    let page = Page::open("#/lab/bully?seed=1");
    claim.taps.iter().for_each(|name| page.click(name));
    assert_last_action(&page, &claim, "pointer");

    page.goto("#/");
    page.goto("#/lab/bully?seed=1");
    perform_by_keyboard(&page, &claim);

    let page = Page::blank();
    page.set_viewport_size(390, 844);
    page.goto("#/lab/bully?seed=1");
    claim.taps.iter().for_each(|name| page.touch_tap(name));
    assert_last_action(&page, &claim, "finger");
}

#[test]
fn reset_link_restores_defaults_after_a_one_way_change() {
    let page = Page::open("#/lab/raft?seed=1");
    for name in ["Link 1 to 2, open", "More…", "only 2 → 1", "30%", "Apply to the link", "Close"]
    {
        page.click(name);
    }
    assert!(page.timeline_actions()[0].starts_with("link n2 n1"), "{:?}", page.timeline_actions());
    page.click("Reset link");
    assert_eq!(page.timeline_actions().len(), 2, "{:?}", page.timeline_actions());
    page.wait_until(
        "its usual acts",
        "document.querySelector('[data-dock]').textContent.includes('Lose 30')",
    );
}

/// A server that loses its vote in a crash votes twice. The causal chain must lead from the violation to the crash.
#[test]
fn why_tab_shows_the_root_cause_of_a_violation() {
    let script = "lab%20raft%20seed%3D1%20nodes%3D3%20clients%3D0%20variant%3Dvote-not-saved%0A\
                  0s%20cut%20n1%20n3%0A%2B1ms%20fire%20n1%20election%0A\
                  when%20sent%20RequestVoteReply%20n2%20n1%3A%20crash%20n2%0A\
                  %2B1ms%20restart%20n2%0A%2B1ms%20fire%20n3%20election%0A%2B100ms%20stop";
    let page = Page::open(&format!("#/lab/raft?script={script}"));
    page.open_tab("State");
    let broken = "document.querySelector('#panel .notice')?.textContent.includes('is broken')";
    for _ in 0..30 {
        if page.eval(broken) == true {
            break;
        }
        page.step_to_next_change();
    }
    assert_eq!(page.eval(broken), true, "the inspector reports it");
    page.eval("document.querySelector('#panel .notice button').click()");
    page.wait_until(
        "the crash in the chain",
        "[...document.querySelectorAll('#panel li')].some(step => step.textContent.includes('n2'))
            && document.querySelector('[role=tab][aria-selected=true]').textContent.includes('Why')",
    );
}

fn text_content(page: &Page, css: &str) -> String {
    let text = page.eval(&format!("document.querySelector({css:?})?.textContent ?? ''"));
    text.as_str().unwrap().to_string()
}

/// Returns the displayed time, in milliseconds.
fn clock_ms(page: &Page) -> f64 {
    text_content(page, ".clock").trim_end_matches(" s").parse::<f64>().unwrap() * 1_000.0
}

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
    let (clock, slipped) = (text_content(&page, ".clock"), (at.0 + 6.0, at.1 - 6.0));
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
    let (clock, before) = (text_content(&page, ".clock"), page.first_action_ms());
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
    let (clock, before) = (text_content(&page, ".clock"), page.first_action_ms());
    page.tab_to("Kill n4 at…");
    for _ in 0..3 {
        page.press_key("Shift+ArrowRight");
    }
    assert_eq!(page.first_action_ms(), before + 30.0, "each a fortieth of what the diagram shows");
    assert!(
        page.focused_control().unwrap().name.starts_with("Kill n4 at"),
        "the focus stays on the chip"
    );
    assert_eq!(text_content(&page, ".clock"), clock);
    assert_eq!(
        crate::run_count_and_current_name(&page).0,
        2,
        "many moves of one marker leave one run behind"
    );
    page.tab_to("Kill n4 at…");
    page.press_key("Delete");
    assert_eq!(page.timeline_actions(), Vec::<String>::new());
    assert!(page.wait_for_control("Node 4,…").name.contains(", up"));
    page.press_key("Control+z");
    assert_eq!(page.timeline_actions(), ["crash n4"]);
    page.press_key("Control+Shift+Z");
    assert_eq!(page.timeline_actions(), Vec::<String>::new());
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
fn marker_of_an_invalidated_action_shows_the_rejection_reason() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    open_run_with_crashed_leader(&page);
    page.restart(4);
    page.eval("document.querySelector('[data-chip]').focus()");
    page.press_key("ArrowLeft");
    page.press_key("Delete");
    page.wait_for_control("Restart n4 at…");
    assert!(page.wait_for_control("Restart n4 at…").name.ends_with("not done: n4 is not down"));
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
    assert!(page.wait_for_control("Node 2,…").name.contains("crashed"));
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
    page.choose_menu_item("Raft Free play", "Start this run again");
    assert_eq!(page.timeline_actions(), Vec::<String>::new());
    assert_ne!(text_content(&page, ".clock"), clock);
    page.wait_for_text("The run with your actions is saved");
}

#[test]
fn kill_leader_button_injects_a_fault_with_one_click() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    page.click("Kill n4, the leader");
    page.step_to_next_change();
    page.wait_for_control("Fault n4 crashed…");
    page.wait_until("the error", "document.querySelector('.reached[data-stage-name=error]')");
}

#[test]
fn page_suggests_a_restart_when_all_nodes_are_down() {
    let page = Page::open("#/lab/raft?seed=1&nodes=3&clients=1");
    (1..=3).for_each(|node| page.kill(node));
    page.choose_menu_item("Client 1,…", "Kill client 1");
    page.click("Deselect");
    page.click("Play");
    page.wait_for_text("All nodes are down. Nothing can happen. Restart one");
    page.press_key("Escape");
    page.tab_to("Node 1…");
    page.press_key("k");
    assert!(page.wait_for_control("Node 1,…").name.contains(", up"));
}

#[test]
fn an_idle_run_offers_to_skip_to_the_next_timer() {
    let page = Page::open("#/lab/raft?seed=1&load=0&at=7");
    page.wait_for_text("Nothing happens for");
    page.click("Skip ahead");
    assert!(clock_ms(&page) > 100.0, "the first election timer has fired");
}

#[test]
fn why_tab_traces_bully_split_brain_to_the_partition() {
    let page = Page::open("#/lab/bully?seed=1");
    page.click("Split the network");
    page.click("Halves");
    page.click("Apply partition");
    let leaders = || {
        page.controls()
            .iter()
            .filter(|c| c.name.contains(", leader,") || c.name.contains(", coordinator,"))
            .count()
    };
    for _ in 0..12 {
        if leaders() >= 2 {
            break;
        }
        page.step_to_next_change();
    }
    assert!(leaders() >= 2, "each side has a leader of its own");
    page.open_tab("Why");
    page.wait_until(
        "the cut at the end of the chain",
        "[...document.querySelectorAll('#panel li')].at(-1)?.textContent.includes('partition')",
    );
    page.open_diagram();
    let drawn = page.eval("document.querySelectorAll(':is(.slant, .point).chain').length");
    assert!(drawn.as_u64().unwrap() >= 1, "the chain is drawn in the diagram");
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
