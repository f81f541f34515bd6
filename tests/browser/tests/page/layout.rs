//! On arrival, a visitor sees a running lab, a large picture and few controls, at every window size.

use browser::{Browser, Page, StoragePolicy};
use serde_json::json;

pub const VIEWPORT_SIZES: [(u32, u32); 3] = [(1440, 900), (1024, 768), (390, 844)];

/// A script that lists the labels of the visible controls outside the picture and the editor. A segmented control
/// counts once, like a list with the same choices.
const VISIBLE_CONTROLS_JS: &str = "[...document.querySelectorAll('a, button, select, input[type=range]')]
    .filter(it => it.checkVisibility({ opacityProperty: true }) && !it.closest('.stage, .lamps, .bars, .skip, .workbench, .side.design') && !it.matches('input + input, .segments > button + button'))
    .map(it => (it.closest('.setting') ?? it).textContent.trim())";

/// A script that lists the elements that overflow the window or overlap each other.
pub const MISPLACED_ELEMENTS_JS: &str = "(() => {
    const parts = [...document.querySelectorAll('header.bar > :not(.spread), .say, .stage, .dock > :not(.presets), .lamp b, .headline > :not(.say), .transport > *, .undo, .options, .track, .pace')]
        .filter(it => it.checkVisibility({ visibilityProperty: true }) && it.clientWidth + it.getBoundingClientRect().width > 4)
        .map(it => ({ name: it.textContent.slice(0, 30) || it.className, box: it.getBoundingClientRect() }));
    const found = parts.filter(({ box }) => box.left < 0 || box.right > innerWidth || box.bottom > innerHeight).map(it => `${it.name} leaves`);
    parts.forEach(({ name, box: a }, index) => parts.slice(index + 1).forEach(({ name: other, box: b }) => {
        if (a.left + 1 < b.right && b.left + 1 < a.right && a.top + 1 < b.bottom && b.top + 1 < a.bottom) found.push(`${name} on ${other}`);
    }));
    return found;
})()";

fn open_lab_at_size(page: &Page, lab: &str, (width, height): (u32, u32)) {
    page.goto("#/about");
    page.set_viewport_size(width, height);
    page.goto(&format!("#/lab/{lab}?seed=1"));
    page.wait_until("the picture", "!!document.querySelector('.stage text')");
    page.wait_for_next_frame();
}

#[test]
fn lab_autoplays_and_keeps_playing_after_a_fault() {
    let page = Page::open_with_motion("#/lab/raft?seed=1");
    page.wait_for_control("Pause");
    page.click("Kill n4, the leader");
    page.wait_for_control("Error: Detected…");
    assert!(page.has_control("Pause"));
}

#[test]
fn front_page_demo_replaces_a_killed_leader() {
    const USER: &str = "document.querySelector('.live .stage-picture').textContent";
    let page = Page::open_with_motion("#/");
    let leader = "document.querySelector('.live [data-part=halo]')?.dataset.key";
    page.wait_until("a leader", leader);
    let first = page.eval(leader);
    page.click("Kill the leader");
    page.wait_until("a user who waits", &format!("/waits for/.test({USER})"));
    page.wait_until("another leader", &format!("{leader} && {leader} !== {first}"));
    page.wait_until("an answer", &format!("/answered|got an answer/.test({USER})"));
    page.click(&format!("Restart n{}", first.as_str().expect("it is a name")));
    page.wait_until(
        "five servers",
        "document.querySelectorAll('.live [title^=\"Kill n\"]').length === 5",
    );
}

#[test]
fn initial_layout_has_few_controls_and_a_large_cluster_view() {
    let page = Page::blank();
    for lab in crate::sample::labs_under_test() {
        for size in VIEWPORT_SIZES {
            open_lab_at_size(&page, lab.id, size);
            let controls: Vec<String> =
                serde_json::from_value(page.eval(VISIBLE_CONTROLS_JS)).unwrap();
            let has_words = controls.iter().all(|words| !words.is_empty());
            assert!(has_words && controls.len() <= 20, "{} at {size:?}: {controls:?}", lab.id);

            // Two labs have an editor. For these labs, add the editor's area to the stage's area.
            let share = "[...document.querySelectorAll('.stage, .workbench, .side.design')]
                .reduce((sum, it) => sum + it.clientWidth * it.clientHeight / innerWidth / innerHeight, 0)";
            let share = page.eval(share).as_f64().unwrap();

            // A headline can need a third line on a phone.
            let least = if size.0 < 600 { 0.48 } else { 0.5 };
            assert!(share >= least, "{} at {size:?}: {share}", lab.id);
        }
    }
}

#[test]
fn elements_do_not_overlap_or_overflow_during_selection_or_partitioning() {
    let page = Page::blank();
    let mut found = Vec::new();
    for lab in crate::sample::labs_under_test() {
        for size in VIEWPORT_SIZES {
            let mut look = |state: &str| {
                (0..2).for_each(|_| page.wait_for_next_frame());
                let misplaced = page.eval(MISPLACED_ELEMENTS_JS);
                if misplaced != json!([]) {
                    found.push(format!("{} at {size:?}, {state}: {misplaced}", lab.id));
                }
            };

            open_lab_at_size(&page, lab.id, size);
            look("on arrival");
            page.eval("document.querySelector('[data-node]')?.click()");
            look("with a selection");
            page.eval("document.querySelector('[data-dock] .done')?.click()");

            if !page.has_control("Split the network") {
                page.eval("document.querySelector('.options > button').click()");
            }
            page.click("Split the network");
            look("while partitioning");
        }
    }

    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn side_panel_visibility_persists_across_reloads() {
    let page = Page::open("#/lab/raft?seed=1");
    for is_open in [true, false] {
        page.click("button:Look inside");
        page.reload();
        assert_eq!(page.wait_for_control("button:Look inside").checked, Some(is_open));
        assert_eq!(page.has_control("tab:Messages"), is_open);
    }
}

#[test]
fn heartbeats_are_collapsed_by_default_and_can_be_expanded() {
    let page = Page::open("#/lab/raft?seed=1&clients=0&at=150");
    page.open_tab("Messages");
    let rows = || {
        page.eval("document.querySelectorAll('.sequence .arrow.routine').length").as_u64().unwrap()
    };
    page.wait_for_text("rounds of heartbeats from n4");
    let folded = rows();
    page.click("Fold heartbeats");
    assert!(rows() > folded + 10 && !page.text().contains("rounds of heartbeats"));
}

#[test]
fn timeline_shows_upcoming_scenario_actions_before_playback() {
    let page = Page::open("#/lab/raft?scenario=leader-crash");
    let ahead = "[...document.querySelectorAll('.marker.ahead')].map(it => it.ariaLabel.split(' at ')[0]).slice(-2).join()";
    page.wait_until("what is to come", &format!("{ahead} === 'Kill n3,Restart n3'"));
}

#[test]
fn the_bundled_font_is_loaded() {
    let page = Page::open("#/lab/raft?seed=1");
    page.wait_until("Inter", "[...document.fonts].some(font => font.family.includes('Inter') && font.status === 'loaded')");
}

/// Plays a lab and the first step of a lesson.
fn play_lab_and_lesson(browser: Browser) {
    let page = Page::blank_in(browser, StoragePolicy::Allowed);
    page.goto("#/lab/raft?seed=1&at=60");
    page.set_speed("9");
    page.click("Kill n4, the leader");
    // WebKit's driver cannot request reduced motion, so there an action plays its effect and pauses by itself.
    let toggle_if = |is_playing: bool| {
        page.eval(&format!("document.querySelector('[data-playing={is_playing}] .play')?.click()"))
    };
    toggle_if(false);
    page.wait_for_text("(term 2)");
    toggle_if(true);
    assert_eq!(page.eval(MISPLACED_ELEMENTS_JS), json!([]));

    page.goto("#/learn/leader-in-the-minority");
    for rung in ["Give me a hint", "Show me where to look", "Show me how"] {
        page.click(rung);
    }
    if page.has_control("Play") {
        page.click("Play");
    }
    page.wait_for_text("Three. A leader's new entry is safe");
    page.click("Next");
    page.wait_for_text("Two sides");
}

#[test]
fn a_lab_and_a_lesson_work_in_firefox_and_webkit() {
    play_lab_and_lesson(Browser::Firefox);
    if crate::sample::is_full_run() {
        play_lab_and_lesson(Browser::WebKit);
    }
}

#[test]
fn no_node_moves_while_the_learner_aims() {
    const NODES_JS: &str = "[...document.querySelectorAll('.stage [data-node]')]
        .map(it => it.getBoundingClientRect())
        .map(box => [box.x, box.y + scrollY, box.width, box.height].map(Math.round))";

    let page = Page::blank();
    for (lab, size) in
        ["raft", "bully"].into_iter().flat_map(|lab| VIEWPORT_SIZES.map(|it| (lab, it)))
    {
        open_lab_at_size(&page, lab, size);
        let nodes = || {
            (0..3).for_each(|_| page.wait_for_next_frame());
            page.eval(NODES_JS)
        };

        let before = nodes();
        for target in ["[data-node]", "[data-link]", "[data-dock] .done"] {
            page.eval(&format!("document.querySelector('{target}').click()"));
            assert_eq!(nodes(), before, "{lab} at {size:?}, after {target}");
        }

        if !page.has_control("Split the network") {
            page.eval("document.querySelector('.options > button').click()");
        }
        page.click("Split the network");
        page.click("n1…");
        assert!(!page.wait_for_control("Apply partition").disabled, "{lab} at {size:?}");
        assert_eq!(nodes(), before, "{lab} at {size:?}, while partitioning");
    }
}

#[test]
fn a_selected_link_shows_its_cut() {
    let page = Page::open("#/lab/raft?seed=1");
    page.click("Link n1 to n2, open");
    page.click("Cut link n1 to n2");
    page.wait_until("the cut", "!!document.querySelector('[data-part=cut]')");
    assert_eq!(
        page.eval("document.querySelectorAll('[data-part=link] > [stroke*=fault]').length"),
        1
    );
}

#[test]
fn a_crowded_dock_contains_the_text_of_every_button() {
    const OVERFLOWING: &str = "[...document.querySelectorAll('.dock .button')].filter(button => {
        const [text, own, dock] = [button.lastElementChild ?? button, button, button.closest('.dock')]
            .map(it => it.getBoundingClientRect());
        return text.height > own.height || own.left < dock.left || own.right > dock.right;
    }).map(it => it.textContent)";

    let explore = |lab: &str, width| {
        let page = Page::open(&format!("#/lab/{lab}"));
        page.set_viewport_size(width, 800);
        page.click("Explore");
        page
    };

    let raft = explore("raft", 1280);
    raft.click("Split the network");
    raft.click("Leader in a minority");
    raft.click("Apply partition");
    raft.wait_for_control("Heal the network");
    let system = explore("system", 1440);
    system.click("Look inside");
    system.wait_for_control("Next event");

    for page in [raft, system] {
        page.wait_for_next_frame();
        assert_eq!(page.eval(OVERFLOWING), serde_json::json!([]));
    }
}
