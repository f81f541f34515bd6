//! The options in a frame's URL, including those that restrict the learner.

use browser::Page;
use serde_json::json;

/// Drags the first action in the diagram to an earlier time.
fn drag_first_action(page: &Page) {
    page.open_diagram();
    let (x, y) = page.centre_of("document.querySelector('.point.input .reach')");
    page.send_mouse_event("mousePressed", (x, y));
    for by in [20.0, 60.0] {
        page.send_mouse_event("mouseMoved", (x, y - by));
    }
    page.send_mouse_event("mouseReleased", (x, y - 60.0));
}

/// Moves to an action in the diagram by keyboard, and opens its form.
fn open_action_form(page: &Page, node: u8) {
    page.eval("document.querySelector('[data-plot]').focus()");
    page.press_key("Home");
    for _ in 1..node {
        page.press_key("ArrowRight");
    }
    page.press_key("End");
    page.press_key("Enter");
}

#[test]
fn locked_frame_rejects_all_edits_to_the_run() {
    const LOCKED_NOTICE: &str = "open the run in its own page to change it";
    let page = Page::open("#/embed/lab/raft?seed=42&f=k1@1000~e@1100&ui=full&lock=1&t=1001");
    let before = page.timeline_actions();
    assert_eq!(before.len(), 1, "{before:?}");
    let refused = |way: &str| {
        page.wait_for_text(LOCKED_NOTICE);
        assert_eq!(page.timeline_actions(), before, "{way}");
        page.click("Dismiss");
    };
    drag_first_action(&page);
    refused("a drag in the diagram");
    open_action_form(&page, 1);
    refused("the form of the act");
    page.press_key("Control+z");
    refused("undo");
    page.eval("document.querySelector('[data-node]').focus()");
    page.press_key("3");
    page.press_key("k");
    refused("a key on the stage");

    // Controls that would change the run are not shown.
    for name in ["button:Raft", "Options", "Split the network", "Undo"] {
        assert!(!page.has_control(name), "{name}");
    }
    // A comparison can be opened, but its runs cannot be changed either.
    page.eval("document.querySelector('[data-node]').focus()");
    page.press_key("v");
    page.set_value("Seed", "2");
    page.click("Show both runs");
    page.wait_until("the runs", "document.querySelector('.compare .play:enabled')");
    page.eval("document.querySelector('[data-node]').focus()");
    page.press_key("k");
    page.wait_for_text(LOCKED_NOTICE);
}

#[test]
fn the_url_sets_the_speed_and_stop_time() {
    let page = Page::open_with_motion("#/embed/lab/bully?seed=1&play=1&speed=500&until=1500");
    page.wait_until("it plays", "document.querySelector('.play').textContent.includes('Pause')");
    page.wait_until("it stops", "document.querySelector('.play').textContent.includes('Play')");
    assert!(page.has_control("Speed: 2× slower"));
}

#[test]
fn the_motion_option_overrides_the_system_preference() {
    let page = Page::blank();
    page.emulate_media("prefers-reduced-motion", "reduce");
    page.goto("#/embed/lab/bully?seed=1&play=1");
    assert_eq!(
        page.eval("document.documentElement.dataset.motion ?? 'as the system says'"),
        "as the system says"
    );
    assert!(page.has_control("Play"), "no autoplay with reduced motion");

    page.goto_url("about:blank");
    page.goto("#/embed/lab/bully?seed=1&play=1&motion=full");
    page.wait_until("it plays", "document.querySelector('.play').textContent.includes('Pause')");
    page.goto_url("about:blank");
    page.goto("#/embed/lab/bully?seed=1&play=1&motion=reduce");
    page.wait_for_control("Play");
    assert_eq!(page.eval("document.documentElement.dataset.motion"), "reduce");
}

#[test]
fn the_motion_option_applies_to_css_transitions() {
    let page = Page::blank();
    let moves = "getComputedStyle(document.querySelector('.play')).transitionDuration";
    for (system, asked, duration) in [
        ("no-preference", "auto", "0.12s"),
        ("no-preference", "reduce", "0s"),
        ("reduce", "auto", "0s"),
        ("reduce", "full", "0.12s"),
    ] {
        page.goto_url("about:blank");
        page.set_viewport_size(800, 600);
        page.emulate_media("prefers-reduced-motion", system);
        page.goto(&format!("#/embed/lab/bully?seed=1&motion={asked}"));
        assert_eq!(page.eval(moves), duration, "{system}, motion={asked}");
    }
}

#[test]
fn only_the_actions_that_are_allowed_have_buttons() {
    let page = Page::open("#/embed/lab/raft?seed=1");
    page.wait_for_control("Split the network");
    assert!(page.has_control("Kill n4, the leader"));

    page.goto("#/embed/lab/raft?seed=1&actions=kill");
    page.wait_for_control("Kill n4, the leader");
    assert!(!page.has_control("Split the network"));

    page.goto("#/embed/lab/raft?seed=1&actions=part,cut");
    page.wait_for_control("Split the network");
    assert!(!page.has_control("Kill n4, the leader"));

    page.goto("#/embed/lab/raft?seed=1&lock=1");
    page.wait_for_control("Step");
    assert!(!page.has_control("Split the network") && !page.has_control("Kill n4, the leader"));
}

#[test]
fn only_the_requested_panels_and_controls_are_shown() {
    let page = Page::open("#/embed/lab/raft?seed=1&panels=stage,log&controls=msg");
    page.wait_until("the log", "!!document.querySelector('#panel .log-row')");
    assert!(page.has_control("tab:Events") && !page.has_control("tab:State"));
    assert!(page.has_control("Step") && !page.has_control("Play"));

    let before = page.position();
    page.click("Step");
    assert!((1..5).contains(&(page.position() - before)), "the next delivery is a few events away");

    page.goto("#/embed/lab/raft?seed=1&controls=speed");
    page.wait_for_control("Speed…");
    assert!(!page.has_control("Step"));
}

#[test]
fn every_requested_panel_is_visible_at_any_frame_size() {
    let page = Page::blank();
    for (width, height) in [(1280, 800), (800, 600), (360, 640)] {
        for (options, part) in [
            ("ui=min&panels=stage,log", "#panel .log-row"),
            ("ui=none&panels=rules", "#panel .rule"),
            ("ui=min&panels=stage,space,strip", ".sequence"),
            ("panels=space,log", ".sequence"),
            ("panels=stage,metrics", "#panel .metrics"),
        ] {
            page.goto_url("about:blank");
            page.set_viewport_size(width, height);
            page.goto(&format!("#/embed/lab/bully?seed=1&{options}"));

            // If the panels do not fit beside the stage, they start closed.
            if page.eval("!document.querySelector('.side')") == true {
                page.click("Look inside");
            }

            let seen = format!(
                "(part => {{ const box = part?.getBoundingClientRect(); \
                   return !!box && part.checkVisibility({{ visibilityProperty: true }}) && box.width > 100 && box.height > 10 \
                     && box.left >= 0 && box.right <= innerWidth && box.top < innerHeight; }})(document.querySelector({part:?}))"
            );
            page.wait_until(&format!("{options} at {width} by {height}"), &seen);
        }
    }

    page.goto_url("about:blank");
    page.goto("#/embed/lab/bully?seed=1&panels=stage,space,log");
    page.open_diagram();
    page.wait_until("the diagram", "document.querySelector('.diagram-region').clientHeight > 200");
    page.goto_url("about:blank");
    page.goto("#/embed/lab/bully?seed=1&panels=stage,log");
    page.click("Look inside");
    page.wait_for_control("tab:Events");
    assert!(!page.has_control("tab:Messages"), "a hidden panel has no tab");
}

#[test]
fn selecting_a_node_does_not_open_a_disabled_inspector_panel() {
    let page = Page::open("#/embed/lab/bully?seed=1&panels=stage,log");
    page.open_tab("Script");
    page.click("n1…");
    let tab = "document.querySelector('.panel').dataset.tab";
    assert_eq!(page.eval(tab), "script");
    page.eval("document.querySelector('[data-node]').focus()");
    page.press_key("i");
    page.wait_for_text("This frame does not have that panel.");
    assert_eq!(page.eval(tab), "script");
}

#[test]
fn stage_and_controls_fit_the_smallest_frame_without_scrolling() {
    let smallest = crate::sample::labs_under_test().map(|lab| (lab.id, 320, 480));
    let page = Page::blank();
    for (lab, width, height) in smallest.chain([("raft", 800, 600)]) {
        page.goto_url("about:blank");
        page.set_viewport_size(width, height);
        page.goto(&format!("#/embed/lab/{lab}?seed=1"));
        page.wait_for_control("Step");

        let overflows = page.eval(
            "['.stage', '.dock', '.transport', '.play'].filter((part) => { \
               const { left, right, top, bottom, height } = document.querySelector(part).getBoundingClientRect(); \
               return left < 0 || right > innerWidth || top < 0 || bottom > innerHeight || height < 24; })",
        );
        assert_eq!(overflows, json!([]), "{lab} at {width} by {height}");

        let scrolls = "document.documentElement.scrollWidth > innerWidth || document.documentElement.scrollHeight > innerHeight";
        assert_eq!(page.eval(scrolls), false, "{lab} at {width} by {height}");
        assert_eq!(page.eval("innerWidth"), width);
        page.click("Play");
        page.click("Pause");
    }
}

#[test]
fn invalid_options_show_notices_and_the_lab_still_opens() {
    let page = Page::open("#/embed/lab/raft?seed=1&ui=huge&speed=never");
    page.wait_for_text("“ui” must be one of");
    page.wait_for_text("“speed” must be a number");
    page.click("Step");
}

#[test]
fn corrupted_url_opens_the_lab_with_a_notice() {
    let page = Page::open("#/lab/raft?seed=7&z=AAAA&colour=red");
    page.wait_for_text("damaged");
    page.wait_for_text("no “colour”");
    page.click("Step");
}
