//! Operating a lab by keyboard, and by touch on a phone.

use browser::Page;

/// Returns the latest screen reader announcement.
fn last_announcement(page: &Page) -> String {
    page.text_of(".caption")
}

/// Tabs to the stage.
fn focus_stage(page: &Page) {
    page.tab_to("n1…");
}

#[test]
fn faults_are_injected_by_keyboard() {
    let page = Page::open("#/lab/raft?seed=1");
    focus_stage(&page);
    every_link_of_a_node_is_reachable_by_keyboard(&page);
    links_are_cut_and_healed_by_keyboard(&page);
    leader_can_be_killed_and_restarted_with_three_keystrokes(&page);
    a_partition_can_be_created_by_keyboard(&page);
    enter_focuses_the_action_buttons_and_escape_refocuses_the_node(&page);
}

fn leader_can_be_killed_and_restarted_with_three_keystrokes(page: &Page) {
    let leader = page.controls().into_iter().find(|c| c.name.contains(", leader,")).unwrap();
    let number = leader.name.trim_start_matches('n').split(',').next().unwrap().to_string();
    page.press_key(&number);
    assert!(page.focused_control().unwrap().name.starts_with(&format!("n{number}, leader")));

    page.press_key("k");
    page.wait_for_action(&format!("crash n{number}"));
    assert!(
        page.focused_control().unwrap().name.contains("crashed"),
        "the focus stays on the node"
    );
    page.press_key("k");
    assert!(page.wait_for_control(&format!("n{number},…")).name.contains(", up"));
}

#[test]
fn time_is_controlled_by_keyboard() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    arrow_keys_move_the_scrubber_by_one_event(&page);
    keyboard_shortcuts_control_playback(&page);
}

fn keyboard_shortcuts_control_playback(page: &Page) {
    focus_stage(page);
    let start = page.position();
    page.press_key(".");
    assert_eq!(page.position(), start + 1);

    page.press_key(",");
    assert_eq!(page.position(), start);
    page.press_key("u");
    assert!(page.position() > start);

    page.press_key("Space");
    page.wait_for_control("Pause");
    page.press_key("Space");
    page.wait_for_control("Play");
    page.press_key("w");
    page.wait_for_text("nodes up");
}

fn links_are_cut_and_healed_by_keyboard(page: &Page) {
    page.press_key("1");
    page.press_key("l");
    assert_eq!(page.focused_control().unwrap().name, "Link n1 to n2, open");

    page.press_key("c");
    page.wait_for_control("Link n1 to n2, cut both ways");
    page.press_key("l");
    page.press_key("c");
    page.wait_for_control("Link n1 to n3, cut both ways");
    page.press_key("h");
    page.wait_for_control("Link n1 to n2, open");
    page.wait_for_control("Link n1 to n3, open");
}

fn a_partition_can_be_created_by_keyboard(page: &Page) {
    for node in ["1", "2"] {
        page.press_key(node);
        page.press_key("p");
    }
    assert!(last_announcement(page).contains("group B"), "{}", last_announcement(page));
    page.press_key("Shift+P");
    page.wait_for_control("Link n1 to n3, cut both ways");
    page.wait_for_control("Link n1 to n2, open");
}

#[test]
fn messages_can_be_selected_and_dropped_by_keyboard() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    focus_stage(&page);
    page.press_key("n");
    page.press_key("m");

    let name = page.focused_control().unwrap().name;
    assert!(name.starts_with("Message "), "{name}");
    page.press_key("d");
    assert!(page.focused_control().unwrap().name.ends_with("dropped"));

    // The stage's shortcuts still work after the focused message has disappeared.
    page.press_key("u");
    page.press_key("u");
    assert!(page.focused_control().unwrap().name.starts_with('n'));
}

fn every_link_of_a_node_is_reachable_by_keyboard(page: &Page) {
    page.press_key("3");
    let mut links = Vec::new();
    for _ in 0..4 {
        page.press_key("l");
        links.push(page.focused_control().unwrap().name);
    }

    links.sort();
    let expected =
        ["n1 to n3", "n2 to n3", "n3 to n4", "n3 to n5"].map(|link| format!("Link {link}, open"));
    assert_eq!(links, expected);
}

fn enter_focuses_the_action_buttons_and_escape_refocuses_the_node(page: &Page) {
    page.press_key("2");
    page.press_key("Enter");
    assert_eq!(page.focused_control().unwrap().name, "Kill n2");
    page.press_key("Enter");
    assert!(page.wait_for_control("n2,…").name.contains("crashed"));
    page.press_key("Escape");
    assert!(page.focused_control().unwrap().name.starts_with("n2,"));
}

#[test]
fn f6_reaches_every_region_and_the_stage_does_not_trap_focus() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    let here = "document.activeElement.closest('[id^=region]')?.id";
    page.open_diagram();

    let mut regions: Vec<String> = Vec::new();
    for _ in 0..6 {
        let last = regions.last().map_or("", String::as_str);
        page.press_key("F6");
        page.wait_until("the next region", &format!("{here} && {here} !== '{last}'"));
        regions.push(page.eval(here).as_str().unwrap().to_string());
    }

    regions.sort();
    regions.dedup();
    assert_eq!(regions.len(), 6, "{regions:?}");

    focus_stage(&page);
    page.press_key("Tab");
    assert!(!page.focused_control().unwrap().name.starts_with('n'), "the stage is one stop");
}

/// Presses F6 until a region has the focus.
fn focus_region(page: &Page, region: &str) {
    for _ in 0..8 {
        page.press_key("F6");
        if page.eval(&format!("document.activeElement.matches('{region}')")) == true {
            return;
        }
    }
    panic!("F6 does not lead to {region}");
}

#[test]
fn region_shortcuts_work_after_focusing_the_region_with_f6() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    focus_region(&page, "#region-stage");
    page.press_key("1");
    page.press_key("k");
    page.wait_for_control("Restart n1");
    page.open_diagram();
    let time = "document.querySelector('.clock').textContent";
    let before = page.eval(time);
    focus_region(&page, "#region-diagram");
    page.press_key("ArrowUp");
    page.wait_until("an earlier event", &format!("{time} !== {before}"));

    page.goto("#/compare/bully-raft?seed=1");
    focus_region(&page, "[data-side=\"1\"]");
    page.press_key("1");
    page.press_key("k");
    let killed = "[...document.querySelectorAll('[data-node=n1]')].every(node => node.ariaLabel.includes('crashed'))";
    page.wait_until("n1 of both runs to be down", killed);
}

#[test]
fn single_key_shortcuts_can_be_disabled() {
    let page = Page::open("#/lab/raft?seed=1");
    focus_stage(&page);
    page.press_key("?");
    page.wait_for_text("Kill or restart the node");
    page.click("Use single-key shortcuts while the stage has focus");
    page.press_key("Escape");
    focus_stage(&page);
    page.press_key("k");
    page.press_key("Enter");
    assert_eq!(page.focused_control().unwrap().name, "Kill n1", "nothing was killed");
}

fn arrow_keys_move_the_scrubber_by_one_event(page: &Page) {
    page.tab_to("slider:Position in the run");
    let start = page.position();
    page.press_key("ArrowLeft");
    assert_eq!(page.position(), start - 1);

    page.press_key("PageDown");
    assert_eq!(page.position(), start - 11);
    page.press_key("End");
    assert_eq!(page.position(), start);

    let value_text =
        page.eval("document.querySelector('.scrubber').getAttribute('aria-valuetext')");
    assert!(
        value_text.as_str().unwrap().contains(&format!("event {start} of {start}")),
        "{value_text}"
    );
}

#[test]
fn the_scrubber_and_the_diagram_show_the_same_time() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    page.kill(4);
    page.step_to_next_change();
    page.step_to_next_change();
    page.set_value("Position in the run", "150000");
    assert_eq!(page.text_of(".clock"), "0.150 s");

    let value_text =
        page.eval("document.querySelector('.scrubber').getAttribute('aria-valuetext')");
    assert!(value_text.as_str().unwrap().starts_with("0.150"), "{value_text}");

    // The marker's position on the scrubber corresponds to the action's time.
    let marked = page.eval(
        "document.querySelector('[data-chip]').parentNode.offsetLeft / document.querySelector('.track').clientWidth * document.querySelector('.scrubber').max / 1000",
    );
    let marked = marked.as_f64().unwrap();
    let time = page.first_action_ms();
    assert!((marked - time).abs() < 5.0, "{marked} ms is not {time} ms");
}

fn open_on_phone() -> Page {
    let page = Page::blank();
    page.set_viewport_size(390, 844);
    page.goto("#/lab/raft?seed=1");
    page
}

#[test]
fn a_lab_is_operated_on_a_phone() {
    let page = open_on_phone();
    phone_layout_has_large_buttons_and_no_horizontal_scrolling(&page);
    node_can_be_killed_and_restarted_by_touch(&page);
}

fn phone_layout_has_large_buttons_and_no_horizontal_scrolling(page: &Page) {
    assert_eq!(page.eval("document.documentElement.scrollWidth <= innerWidth"), true);
    let small = page.eval(
        "[...document.querySelectorAll('.transport button, .dock button, header.bar button')] \
         .filter(b => b.getBoundingClientRect().height > 0 && b.getBoundingClientRect().height < 40) \
         .map(b => b.textContent)",
    );
    assert_eq!(small.as_array().unwrap().len(), 0, "{small}");
}

fn node_can_be_killed_and_restarted_by_touch(page: &Page) {
    page.touch_tap("n2…");
    page.touch_tap("Kill n2");
    page.touch_tap("Restart n2");
    assert!(page.wait_for_control("n2,…").name.contains(", up"));
    page.open_diagram();
    page.wait_until("the diagram", "document.querySelector('.diagram-picture.down')");
}

#[test]
fn pages_need_no_horizontal_scrolling_at_320_pixels_wide() {
    let page = Page::blank();
    page.set_viewport_size(320, 480);
    for route in ["", "#/lab/raft", "#/lab/bully", "#/keys", "#/about"] {
        page.goto(route);
        page.wait_for_next_frame();
        assert_eq!(
            page.eval("document.documentElement.scrollWidth <= innerWidth"),
            true,
            "{route}"
        );
    }
}

#[test]
fn a_verb_passes_the_focus_to_its_repair() {
    let page = Page::open("#/lab/raft?seed=1");
    focus_stage(&page);
    page.press_key("2");
    page.tab_to("Cut off n2");
    page.press_key("Enter");
    page.wait_until("its repair", "document.activeElement.ariaLabel === 'Reconnect n2'");

    page.tab_to("Pause n2");
    page.press_key("Enter");
    assert_eq!(
        page.focused_control().unwrap().name,
        "Resume n2",
        "the focus does not move to another action"
    );
}

#[test]
fn the_close_button_of_a_dialog_restores_the_focus() {
    let page = Page::open("#/lab/raft?seed=1");
    page.tab_to("Menu");
    page.press_key("Enter");
    page.tab_to("Keyboard, motion and screen reader");
    page.press_key("Enter");
    page.tab_to("Close");
    page.press_key("Enter");
    page.wait_until("the dialog to go", "!document.querySelector('dialog')");
    assert_eq!(page.focused_control().unwrap().name, "Menu");
}

#[test]
fn arrow_keys_follow_the_orientation_of_the_vertical_diagram() {
    let page = Page::blank();
    page.set_viewport_size(390, 844);
    page.goto(crate::RAFT_AFTER_ELECTION);
    page.open_diagram();
    page.eval("document.querySelector('.diagram-surface').focus()");
    page.press_key("ArrowUp");

    let node = "document.querySelector('.lane-id.selected').textContent";
    let first = page.eval(node);
    let before = page.position();
    page.press_key("ArrowDown");
    assert!(page.position() > before, "down is later");
    assert_eq!(page.eval(node), first);
    page.press_key("ArrowRight");
    assert_ne!(page.eval(node), first, "to the right is another node");
}

#[test]
fn shortcuts_work_when_no_element_is_focused() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    page.click("Kill n4, the leader");
    page.eval("document.activeElement.blur()");

    let killed = page.position();
    page.press_key("u");
    let first = page.position();
    assert!(first > killed, "{first} after {killed}");

    page.press_key(".");
    assert_eq!(page.position(), first + 1);
    page.press_key("Space");
    page.wait_for_control("Pause");
    page.press_key("Space");
    page.wait_for_control("Play");
}

#[test]
fn a_clicker_goes_from_moment_to_moment() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    page.kill(4);
    let mut changes = Vec::new();
    for _ in 0..3 {
        page.press_key("PageDown");
        changes.push(page.position());
    }

    assert!(changes.is_sorted() && changes[0] < changes[2], "{changes:?}");
    page.press_key("PageUp");
    assert_eq!(page.position(), changes[1]);

    page.click("Step back");
    assert_eq!(page.position(), changes[0]);
    assert!(
        page.eval("document.querySelectorAll('.track .moment.ahead').length").as_u64() > Some(1)
    );
}
