//! Basic use of a lab with the pointer.

use browser::Page;

/// Returns the number of the current leader.
fn leader_number(page: &Page) -> String {
    let controls = page.controls();
    let leader = controls.iter().find(|control| control.name.contains(", leader,"));
    let name = &leader.expect("a leader exists").name;
    name.trim_start_matches('n').split(',').next().unwrap().to_string()
}

/// Returns the number of a node that is not the leader.
fn follower_number(page: &Page) -> String {
    if leader_number(page) == "1" { "2".to_string() } else { "1".to_string() }
}

#[test]
fn raft_is_stepped_broken_and_repaired() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    step_buttons_move_playback_forward_and_backward(&page);
    raft_cluster_recovers_after_the_user_kills_the_leader(&page);
}

fn raft_cluster_recovers_after_the_user_kills_the_leader(page: &Page) {
    let killed = leader_number(page);
    page.kill(&killed);
    page.wait_for_control("Fault: lit");

    let name = page.wait_for_control(&format!("n{killed},…")).name;
    assert!(name.contains("crashed") && !name.contains("leader"), "{name}");
    page.step_to_next_change();
    page.step_to_next_change();
    page.set_speed("8");
    page.click("Play");

    // No client has sent a request yet, so the election harms nobody.
    page.wait_for_control("Error: Detected…");
    page.wait_for_control("Error: dark");
    assert!(page.has_control("Failure: dark"));
    page.click("Pause");
    assert_ne!(leader_number(page), killed);
    page.restart(&killed);
    assert!(page.wait_for_control(&format!("n{killed},…")).name.contains(", up"));
}

fn step_buttons_move_playback_forward_and_backward(page: &Page) {
    let start = page.position();
    page.step_to_next_event();
    assert_eq!(page.position(), start + 1);

    page.step_to_next_message();
    let there = page.position();
    assert!(there > start + 1);

    page.step_to_previous_event();
    assert_eq!(page.position(), there - 1);
    page.choose_menu_item("button:Raft", "Start this run again");
    assert_eq!(page.position(), start);
}

#[test]
fn faults_are_injected_by_pointer() {
    let page = Page::open("#/lab/raft?seed=1");
    a_partition_is_built_by_clicking_nodes(&page);
    network_link_supports_one_way_cuts_two_way_cuts_and_healing(&page);
}

fn network_link_supports_one_way_cuts_two_way_cuts_and_healing(page: &Page) {
    page.click("Link n1 to n2, open");
    page.click("Cut link n1 to n2");
    page.wait_for_control("Link n1 to n2, cut both ways");
    page.click("Heal link n1 to n2");
    page.wait_for_control("Link n1 to n2, open");
    page.click("Cut only n2 → n1");
    page.wait_for_control("Link n1 to n2, cut from n2 to n1");
}

#[test]
fn the_link_form_sets_loss_and_latency() {
    let page = Page::open("#/lab/raft?seed=1");
    page.click("Link n1 to n2, open");
    page.open_tab("State");
    page.set_value("Loss", "40%");
    page.set_value("Latency", "200ms");
    page.click("Apply to the link");
    page.wait_for_control("Link n1 to n2, open, n1 to n2: takes 200 ms and loses 40…");
    page.set_value("Loss", "many");
    page.click("Apply to the link");
    page.wait_for_text("is not a percentage");
}

#[test]
fn link_settings_are_labelled_for_each_direction() {
    let page = Page::open("#/lab/raft?seed=1");
    for act in ["link n1 n2 latency=40ms", "link n2 n1 latency=5ms..15ms loss=30%"] {
        page.choose_menu_item("Playhead…", "Add an action at…");
        page.set_value("Do", act);
        page.click("Add");
    }
    let words = page.eval(
        "[...document.querySelectorAll('[data-part^=link] text')].map(text => text.textContent)",
    );
    assert_eq!(words, serde_json::json!(["n1→n2 40ms", "n2→n1 loss 30%"]));
}

fn a_partition_is_built_by_clicking_nodes(page: &Page) {
    page.click("Split the network");
    assert!(page.wait_for_control("Apply partition").disabled);
    page.click("n1…");
    page.click("n2…");
    page.click("Apply partition");
    page.wait_for_control("Link n1 to n2, open");
    page.wait_for_control("Link n1 to n3, cut both ways");

    let regions = "[...document.querySelectorAll('[data-part=crack] text')].map(text => text.textContent.split(': ').pop()).join()";
    assert_eq!(page.eval(regions), "2 of 5 nodes,3 of 5 nodes");
    page.click("Heal the network");
    page.wait_for_control("Link n1 to n3, open");
    assert_eq!(page.eval(regions), "");
}

#[test]
fn the_dialog_of_a_crashed_node_survives_its_return() {
    let page = Page::open("#/lab/raft?seed=1");
    let node = follower_number(&page);
    page.click(&format!("n{node},…"));
    page.click(&format!("Kill n{node}"));
    page.click("More…");
    page.wait_until("the notice", "!!document.querySelector('.dialog-body > p')");
    // Playback moves the run behind an open dialog in the same way.
    page.eval("document.querySelector('.step-back').click()");
    page.wait_until("the node's timers", "!!document.querySelector('.dialog-body .facts li')");
}

#[test]
fn rules_tab_highlights_the_fired_rule_and_why_tab_shows_the_fault() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    let killed = leader_number(&page);
    page.kill(&killed);
    for _ in 0..6 {
        page.step_to_next_change();
        if page.text().contains("becomes a candidate") {
            break;
        }
    }

    page.open_tab("Rules");
    page.wait_until("a marked rule", "document.querySelector('.rule[aria-current=step]')");
    page.open_tab("Why");
    page.wait_for_text("crash");
    page.open_tab("Script");
    page.wait_until(
        "the script",
        &format!("document.querySelector('textarea.script').value.includes('crash n{killed}')"),
    );
}

#[test]
fn invalid_url_shows_an_error_and_valid_alternatives() {
    let page = Page::open("#/lab/nope");
    page.wait_for_text("There is no lab called “nope”");
    page.click("Raft");
    page.wait_for_control("Play");
    page.goto("#/lab/raft?nodes=99&colour=red");
    page.wait_for_text("“nodes” ranges from 3 to 25");
    page.wait_for_text("has no “colour”");
    page.goto("#/nowhere");
    page.wait_for_text("leads nowhere");
}

#[test]
fn the_page_recovers_from_a_panic() {
    let page = Page::open("#/lab/raft?seed=7");
    let at = page.position() + 1;
    page.goto("#/");
    page.goto(&format!("#/lab/raft?seed=7&fail={at}"));
    page.step_to_next_event();
    page.wait_for_text(&format!("The simulation stopped at event {at}"));
    assert!(
        page.text().contains("seed 7")
            || page.eval("document.querySelector('textarea').value").to_string().contains("seed 7")
    );
    assert!(page.has_control("Copy report"));
    page.click("Restart from the last snapshot");
    page.wait_for_control("Play");
    assert_eq!(page.position(), at - 1, "the run resumes just before the event that failed");

    // A scenario applies its own actions, and the report must include them.
    let story = "#/lab/raft?scenario=leader-crash";
    page.goto("#/");
    page.goto(story);
    page.set_speed("8");
    page.click("Play");
    page.wait_for_control("Restart n3");
    page.click("Pause");
    let at = page.position() + 50;
    page.goto("#/");
    page.goto(&format!("{story}&fail={at}"));
    page.set_speed("8");
    page.click("Play");
    page.wait_for_text("The simulation stopped at event");
    let title = page.text_of("h1");
    let failed: u64 = title.rsplit(' ').next().unwrap().parse().unwrap();
    assert!(failed >= at, "{title}");
    let report = page.eval("document.querySelector('textarea').value").to_string();
    assert!(report.contains("crash n3"), "{report}");
    page.click("Restart from the last snapshot");
    page.wait_for_control("Play");
    assert_eq!(page.position(), failed - 1, "not at the last action");
    assert!(!page.console_errors().is_empty(), "the error is also logged");
}

#[test]
fn the_page_recovers_from_a_wasm_trap() {
    let page = Page::open("#/lab/raft?seed=7");
    page.kill(1);
    assert_wasm_trap_is_reported(&page, "crash n1");
    page.click("Start again");
    page.wait_for_control("Play");
    assert!(page.route().contains("crash%20n1"), "{}", page.route());

    // For a comparison, the report describes one run, with the seed from its scenario.
    page.goto("#/");
    page.goto("#/compare/bully-raft?story=leader-crash");
    page.wait_until("the runs", "document.querySelector('.compare .play')?.disabled === false");
    assert_wasm_trap_is_reported(&page, "lab bully seed=");
    page.click("Start again");
    page.wait_for_control("Play");
}

/// Simulates running out of memory, and asserts that the crash report contains the cause and `expected`.
fn assert_wasm_trap_is_reported(page: &Page, expected: &str) {
    let error = "new ErrorEvent('error', { error: new WebAssembly.RuntimeError('no memory') })";
    page.eval(&format!("dispatchEvent({error})"));
    page.wait_for_text("Faultline stopped");
    let text = page.text();
    assert!(text.contains("no memory") && text.contains(expected), "{text}");
}

#[test]
fn deselect_button_or_background_click_clears_the_selection() {
    let page = Page::blank();
    page.set_viewport_size(390, 844);
    // A setting of its own keeps the story's button out of the dock.
    page.goto("#/lab/raft?seed=1&reads_percent=10");
    page.touch_tap("n2…");
    assert!(!page.has_control("What if…"), "only the node's actions are offered");
    page.touch_tap("Deselect");
    page.wait_for_control("What if…");

    page.set_viewport_size(1280, 800);
    page.goto("#/");
    page.goto("#/lab/raft?seed=1");
    page.click("n2…");
    let corner = page.eval(
        "(box => [box.x + 6, box.y + 6])(document.querySelector('.stage').getBoundingClientRect())",
    );
    let corner = (corner[0].as_f64().unwrap(), corner[1].as_f64().unwrap());
    for kind in ["mousePressed", "mouseReleased"] {
        page.send_mouse_event(kind, corner);
    }
    page.wait_for_control("Split the network");
}
