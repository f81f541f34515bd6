//! The orange button and the automatic pace. The labs' own tests check what each press shows.

use browser::Page;

const MAIN_BUTTON: &str = "document.querySelector('.dock .break')";
const AT_REST: &str = "document.querySelector('[data-playing=false]')";

/// Presses *Next* until the story's part has reached its point. Each move is played to its end.
fn finish_part(page: &Page) {
    loop {
        page.wait_for_next_frame();
        page.wait_until("the moment", AT_REST);
        let press_next =
            format!("(it => it?.textContent.trim() === 'Next' && !it.click())({MAIN_BUTTON})");
        if page.eval(&press_next) == false {
            return;
        }
    }
}

#[test]
fn a_story_keeps_its_figures_through_exploring_and_a_reload() {
    let page = Page::open("#/lab/breaker");
    let figures = || {
        page.eval("[...document.querySelectorAll('.figures b')].map(it => parseInt(it.textContent)).join()")
    };
    page.wait_until("the hint", "document.querySelector('.invitation')");
    page.click("Make the service hang");
    page.wait_for_text("Moment 1 of");
    finish_part(&page);
    page.press_key("PageDown");
    finish_part(&page);
    page.wait_for_control("Repair the service");
    assert_eq!(figures(), "4,504");

    let wire = page.centre_of("document.querySelector('[data-link=g1-s1]')");
    for event in ["mousePressed", "mouseReleased"] {
        page.send_mouse_event(event, (wire.0, wire.1 - 18.0));
    }
    page.click("Cut link…");
    assert_eq!(page.eval("!!document.querySelector('.parts-picture')"), true);
    assert_eq!(page.timeline_actions(), ["fault s1 slow 5s", "partition g1 | s1"]);
    page.wait_until("the address", "/g1.*presses=2/.test(location.hash)");
    page.reload();
    page.click("Back to the story");
    assert_eq!((figures(), page.timeline_actions().len()), ("4,504".into(), 1));

    for part in ["Repair the service", "Go back, and repair it with the breaker"] {
        page.click(part);
        finish_part(&page);
    }
    page.wait_for_control("Take the lesson…");
    assert!(page.has_control("Play") && page.has_control("Recovered…"));
    page.click("Explore");
    page.goto("#/lab/raft");
    page.click("Back to the story");
    assert_eq!(page.eval("!!document.querySelector('.invitation')"), false);
}

#[test]
fn a_task_offers_only_allowed_actions_and_plays_once_the_try_is_finished() {
    let page = Page::open_with_motion("#/learn/the-wrong-two");
    for disk in ["d1", "d2"] {
        let node = format!("document.querySelector('[data-node={disk}]')");
        page.wait_until("the disk", &node);
        let centre = page.centre_of(&node);
        for event in ["mousePressed", "mouseReleased"] {
            page.send_mouse_event(event, centre);
        }

        let kill = disk.replace('d', "Kill disk ");
        page.wait_for_control(&kill);
        assert!(!["Pause…", "Options", "Request…"].iter().any(|name| page.has_control(name)));
        page.click(&kill);
    }

    page.wait_until("the verdict", "document.querySelector('#lesson-missed')");
}

#[test]
fn tabbing_through_the_stage_keeps_the_main_button() {
    let page = Page::open("#/lab/raft?seed=1");
    page.tab_to("Node 1…");
    page.press_key("Tab");
    page.press_key("Enter");
    assert_eq!(page.timeline_actions(), ["command c1 put x 1"]);
}

#[test]
fn a_phone_keeps_the_picture_and_the_goal_on_screen_until_the_verdict() {
    let page = Page::blank();
    page.set_viewport_size(390, 844);
    page.goto("#/learn/the-wrong-two");
    page.wait_until("the disk", "document.querySelector('[data-node=d1]')");
    assert!(!page.has_control("Try again") && !page.has_control("Run it"));

    let wait_until_visible = |css: &str| {
        page.wait_until(css, &format!(
            "(it => (box => scrollY === 0 && it.contains(document.elementFromPoint(box.x + 30, box.bottom - 4)))
                (it.getBoundingClientRect()))(document.querySelector('{css}'))"
        ));
    };

    page.eval("document.querySelector('[data-node=d1]').click()");
    page.touch_tap("Kill disk…");
    wait_until_visible(".goals");
    page.touch_tap("Run it");
    wait_until_visible("#lesson-missed + p");
}

#[test]
fn a_small_projector_gives_most_of_its_height_to_the_picture() {
    let page = Page::blank();
    page.set_viewport_size(1024, 768);
    page.goto("#/lab/breaker?seed=1&theme=projector");
    let edges = |css: &str| format!("document.querySelector('{css}').getBoundingClientRect()");
    page.wait_until("a large picture", &format!("{}.height > 0.55 * innerHeight", edges(".stage")));
    assert_eq!(
        page.eval(&format!("{}.right <= {}.left", edges(".chain li:last-child"), edges(".undo"))),
        true
    );
}

#[test]
fn the_main_button_does_not_change_under_a_resting_pointer() {
    let page = Page::open("#/lab/raft?seed=1&reads_percent=10&at=8");
    page.wait_until("the main button", MAIN_BUTTON);
    let label = page.text_of(".dock .break");
    assert_ne!(label, "Kill n4, the leader");

    page.send_mouse_event("mouseMoved", page.centre_of(MAIN_BUTTON));
    page.eval("document.querySelector('.transport .play').click()");
    page.wait_until("a leader", "document.querySelector('.stage-picture .node.leader')");
    page.wait_until("an answer", "document.querySelector('.track .served').getAttribute('d')");
    assert_eq!(page.text_of(".dock .break"), label);
    page.send_mouse_event("mouseMoved", (1.0, 1.0));
    page.wait_for_control("Kill n4, the leader");
}

#[test]
fn a_choice_in_the_dock_replays_the_actions_under_that_choice() {
    let page = Page::open("#/lab/conflicts?seed=1");
    page.set_viewport_size(1440, 900);
    page.wait_until("the main button", MAIN_BUTTON);
    page.eval(&format!("{MAIN_BUTTON}.click()"));
    page.wait_for_next_frame();

    let fault = page.text_of(".chain li");
    let picture = page.eval("document.querySelector('.parts-picture').textContent");
    page.click("Refuse");
    assert_ne!(page.eval("document.querySelector('.parts-picture').textContent"), picture);
    assert_eq!(page.text_of(".chain li"), fault);
}

#[test]
fn a_picture_that_has_played_equals_one_that_is_drawn_at_once() {
    const IS_STILL: &str = "document.querySelector('[data-playing=false] [data-chip]') && !document.getAnimations().length";
    const SHAPES: &str = "[...document.querySelectorAll('.parts-picture > g > g')]
        .map(it => [it.textContent, it.getBoundingClientRect().x, it.getBoundingClientRect().y])";

    let [played, direct] = [Page::open_with_motion, Page::open].map(|open| {
        // The page opens paused, so that both presses happen at the same simulated time.
        let page = open("#/lab/shed?seed=1&at=1000");
        page.wait_until("the main button", MAIN_BUTTON);
        page.eval(&format!("{MAIN_BUTTON}.click()"));
        finish_part(&page);
        page.wait_until("the result", IS_STILL);
        page.wait_for_next_frame();
        serde_json::from_value::<Vec<(String, f64, f64)>>(page.eval(SHAPES)).unwrap()
    });

    assert!(played.len() > 100 && played.len() == direct.len());
    for (one, other) in played.iter().zip(&direct) {
        assert!(
            one.0 == other.0 && (one.1 - other.1).hypot(one.2 - other.2) < 0.5,
            "{one:?}, {other:?}"
        );
    }
}
