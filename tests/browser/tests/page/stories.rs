//! The orange button and the automatic pace. The labs' own tests check what each press shows.

use browser::Page;

const MAIN_BUTTON: &str = "document.querySelector('.dock .break')";
const AT_REST: &str = "document.querySelector('[data-playing=false]')";

/// Presses *Next* until the story's part is over. Each move is played to its end.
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
    page.click("Start without a breaker");
    page.wait_until("the hint", "document.querySelector('.invitation')");
    for part in
        ["Make the service hang", "Start again with a breaker", "Make the service hang again"]
    {
        page.click(part);
        finish_part(&page);
    }
    assert_eq!(figures(), "10,0");
    page.wait_until("the stop's address", "location.hash === '#/lab/breaker?stop=8'");
    let sentence = page.text_of(".say");

    let wire = page.centre_of("document.querySelector('[data-link=g1-s1]')");
    for event in ["mousePressed", "mouseReleased"] {
        page.send_mouse_event(event, (wire.0, wire.1 - 18.0));
    }
    page.click("Cut link…");
    assert_eq!(page.timeline_actions(), ["pause s1", "partition g1 | s1"]);
    page.wait_for_control("Back to the story");
    page.wait_until("the address", "/g1.*stop=8/.test(location.hash)");
    page.reload();
    page.click("Back to the story");
    assert_eq!((figures(), page.timeline_actions().len()), ("10,0".into(), 1));
    assert_eq!(page.text_of(".say"), sentence);

    // The focus stays on the orange button, and moves to the link that replaces it.
    for _ in 9..=13 {
        page.press_key("Enter");
    }
    page.wait_until("the link", "document.activeElement.textContent.startsWith('Take the lesson')");
    assert!(page.has_control("Play") && page.has_control("Failure: The failure ended…"));
    page.click("Break it yourself");
    page.goto("#/lab/raft");
    page.click("Write x = 6");
    assert_eq!(page.eval("!!document.querySelector('.invitation')"), false);
}

/// Returns the stage's box, and each text of the story that overlaps another or the stage, or is cut off.
const STORY_LAYOUT: &str = "(() => {
    const box = it => it.getBoundingClientRect();
    const items = [...document.querySelectorAll(`.say, .stage, .story-button, .story-back, .explore, .invitation,
        .story-bar :is(.position, .part-name, .opening, li)`)];
    const row = document.querySelector('.figures');
    const shown = items.filter(it => !row?.contains(it) || box(it).right > box(row).left + 1);
    const overlap = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1
        && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
    const isWrong = it => shown.some(other => other !== it && overlap(box(it), box(other)))
        || box(it).bottom > innerHeight || box(it).right > innerWidth
        || [...it.querySelectorAll('li > button')].some(it => it.scrollWidth > it.clientWidth);
    return [JSON.stringify(box(document.querySelector('.stage'))), shown.filter(isWrong).map(it => it.textContent)];
})()";

#[test]
fn nothing_overlaps_and_the_picture_stays_in_place_during_a_story() {
    let page = Page::blank();
    let labs = ["progression", "bully", "raft", "breaker", "retry", "shed", "detectors"];
    let sizes = [(390, 844), (820, 1180), (1366, 650), (1440, 900)];
    let is_full = std::env::var_os("FAULTLINE_FULL").is_some();

    for (index, (width, height)) in sizes.into_iter().enumerate() {
        page.set_viewport_size(width, height);
        for lab in if is_full { &labs[..] } else { &labs[5 - index..6 - index] } {
            page.goto(&format!("#/lab/{lab}"));
            page.wait_until("the opening", "document.querySelector('.opening')");
            page.wait_for_next_frame();
            let stage = page.eval(STORY_LAYOUT)[0].clone();

            loop {
                let expected = serde_json::json!([stage, []]);
                assert_eq!(page.eval(STORY_LAYOUT), expected, "{width}: {}", page.text_of(".say"));
                if page.eval("!!document.querySelector('a.story-button')") == true {
                    break;
                }
                page.press_key("PageDown");
                page.wait_for_next_frame();
                assert_eq!(page.eval("!!document.querySelector('.headline .status')"), false);
            }
        }
    }
}

#[test]
fn a_storys_bar_replaces_the_controls_until_explore() {
    let page = Page::blank();
    page.set_viewport_size(1366, 650);
    page.goto("#/lab/breaker?stop=6");
    page.wait_until("the spotlight", "document.querySelector('.spotlight')");
    assert!(page.has_control("Play") && page.has_control("Back") && !page.has_control("Step"));

    page.click("Explore");
    page.wait_for_control("Step");
}

#[test]
fn a_task_offers_only_allowed_actions_and_plays_once_the_try_is_finished() {
    let page = Page::open_with_motion("#/learn/the-wrong-two");
    for disk in ["d1", "d2"] {
        let node = format!("document.querySelector('[data-node={disk}]')");
        page.wait_until("the disk", &node);
        page.wait_for_control("Play");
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
    page.tab_to("n1…");
    page.press_key("Tab");
    page.press_key("Enter");
    assert_eq!(page.timeline_actions(), ["crash n4"]);
}

#[test]
fn a_small_projector_gives_most_of_its_height_to_the_picture() {
    let page = Page::blank();
    page.set_viewport_size(1024, 768);
    page.goto("#/lab/breaker?seed=1&theme=projector");
    let edges = |css: &str| format!("document.querySelector('{css}').getBoundingClientRect()");
    page.wait_until("a large picture", &format!("{}.height > 0.55 * innerHeight", edges(".stage")));
    assert_eq!(page.eval(&format!("{}.bottom <= {}.top", edges(".stage"), edges(".lamps"))), true);
}

#[test]
fn the_main_button_does_not_change_under_a_resting_pointer() {
    let page = Page::open("#/lab/raft?seed=1&reads_percent=10&at=8");
    page.wait_until("the main button", MAIN_BUTTON);
    let label = page.text_of(".dock .break");
    assert_ne!(label, "Kill n4, the leader");

    page.send_mouse_event("mouseMoved", page.centre_of(MAIN_BUTTON));
    page.eval("document.querySelector('.transport .play').click()");
    page.wait_until("a leader", "document.querySelector('[data-part=halo]')");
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

    let fault = page.text_of(".bars li");
    let picture = page.eval("document.querySelector('.parts-picture').textContent");
    page.click("Refuse");
    assert_ne!(page.eval("document.querySelector('.parts-picture').textContent"), picture);
    assert_eq!(page.text_of(".bars li"), fault);
}

#[test]
fn a_picture_that_has_played_equals_one_that_is_drawn_at_once() {
    const IS_STILL: &str = "document.querySelector('[data-playing=false] [data-chip]') && !document.getAnimations().length";
    const SHAPES: &str = "[...document.querySelectorAll('.parts-picture > g > g')]
        .map(it => [it.textContent, it.getBoundingClientRect().x, it.getBoundingClientRect().y])";

    let [played, direct] = [Page::open_with_motion, Page::open].map(|open| {
        let page = open("#/lab/shed?stop=1");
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
