//! The picture gets its room first, and keeps it, on the screens that students have.

use browser::Page;
use faultline::labs::ALL;
use serde_json::json;

use crate::layout::MISPLACED_ELEMENTS_JS;
use crate::sample::is_full_run;

const LAPTOP: (u32, u32) = (1366, 650);
const PHONE: (u32, u32) = (390, 664);
const CORE_LABS: [&str; 6] = ["bully", "raft", "breaker", "retry", "shed", "detectors"];

/// Describes each way in which a picture is cut off, scrolled or covered.
const HIDDEN_PARTS: &str = "[...document.querySelectorAll('.stage')].flatMap(stage => {
    const { left, top, right, bottom } = stage.getBoundingClientRect();
    const corners = [left + 20, right - 20].flatMap(x => [top + 2, bottom - 2].map(y => [x, y]));
    const covers = corners.map(it => document.elementFromPoint(...it)).filter(it => !stage.contains(it));
    return [...covers.map(it => `under ${it?.className ?? 'the edge'}`),
        ...stage.matches('.parts-stage:not(.is-whole)') ? ['scrolls'] : []];
})";

fn wait_for_picture(page: &Page) {
    page.wait_until("the picture", "document.querySelector('.stage text')");
    (0..2).for_each(|_| page.wait_for_next_frame());
}

fn open(page: &Page, route: &str) {
    page.goto("#/about");
    page.goto(route);
    wait_for_picture(page);
}

/// Describes each rule about the picture's room that the page breaks.
fn problems(page: &Page, (width, height): (u32, u32)) -> Vec<String> {
    wait_for_picture(page);
    let mut found: Vec<String> = serde_json::from_value(page.eval(HIDDEN_PARTS)).unwrap();
    found.extend(serde_json::from_value::<Vec<String>>(page.eval(MISPLACED_ELEMENTS_JS)).unwrap());

    let stage =
        page.eval("(it => [it.clientWidth, it.clientHeight])(document.querySelector('.stage'))");
    let [across, down]: [f64; 2] = serde_json::from_value(stage).unwrap();
    if down < 0.58 * f64::from(height) {
        found.push(format!("only {down} px high"));
    }

    // A picture takes the wide layout wherever that fits. Beside an editor, it may be compact.
    let has_editor = page.eval("!!document.querySelector('.workbench, .side')") == true;
    if width == LAPTOP.0 && !has_editor && (across < 936.0 || down < 365.0) {
        found.push(format!("{across} by {down} px is too small for the wide layout"));
    }
    found
}

#[test]
fn every_picture_is_whole_and_has_most_of_the_height() {
    let page = Page::blank();
    let mut found = Vec::new();
    for size in [LAPTOP, PHONE] {
        page.set_viewport_size(size.0, size.1);
        for lab in ALL.iter().filter(|it| is_full_run() || CORE_LABS.contains(&it.id)) {
            let mut look = |state: &str| {
                let problems = problems(&page, size).into_iter();
                found.extend(problems.map(|it| format!("{} at {size:?}, {state}: {it}", lab.id)));
            };

            open(&page, &format!("#/lab/{}?stop=2", lab.id));
            look("at a stop");

            open(&page, &format!("#/lab/{}", lab.id));
            page.click("Explore");
            page.eval("document.querySelector('.dock .offered:enabled')?.click()");
            look("after a fault");
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn lessons_and_comparisons_show_their_whole_pictures() {
    let page = Page::blank();
    for size in [LAPTOP, PHONE] {
        page.set_viewport_size(size.0, size.1);
        for lesson in ["leader-in-the-minority", "hang-up-early"] {
            open(&page, &format!("#/learn/{lesson}"));
            page.eval("document.querySelector('[data-pane=card] .other-pane')?.click()");
            wait_for_picture(&page);
            assert_eq!(page.eval(HIDDEN_PARTS), json!([]), "{lesson} at {size:?}");
        }

        for lab in CORE_LABS.iter().take(if is_full_run() { usize::MAX } else { 3 }) {
            open(&page, &format!("#/lab/{lab}"));
            page.click("Explore");
            page.eval("document.querySelector('.dock .offered:enabled').click()");
            page.click("What if…");
            page.eval("document.querySelector('.questions .item').click()");
            page.wait_until("the runs", "document.querySelector('[data-preparing=false]')");
            wait_for_picture(&page);
            assert_eq!(page.eval(HIDDEN_PARTS), json!([]), "{lab} at {size:?}");
        }
    }
}

/// Returns the boxes of the picture, and of the controls that are always there.
const PLACES: &str = "['.stage', '.play', '.step', '.undo > button', '.options > button']
    .map(it => document.querySelector(it).getBoundingClientRect())
    .map(it => [it.x, it.y, it.width, it.height].map(Math.round))";

#[test]
fn nothing_moves_during_a_minute_of_selections_notices_and_headlines() {
    let page = Page::blank();
    for (lab, size) in [("raft", PHONE), ("bully", LAPTOP), ("breaker", PHONE), ("breaker", LAPTOP)]
    {
        page.set_viewport_size(size.0, size.1);
        open(&page, &format!("#/lab/{lab}"));
        page.click("Explore");
        wait_for_picture(&page);

        let before = page.eval(PLACES);
        let mut headlines = Vec::new();
        let mut run = |script: &str| {
            page.eval(&format!("void ({script})"));
            (0..2).for_each(|_| page.wait_for_next_frame());
            assert_eq!(page.eval(PLACES), before, "{lab} at {size:?}, after {script}");
            headlines.push(page.text_of(".say"));
        };
        let click = |css: &str| format!("document.querySelector('{css}')?.click()");

        for second in (10..=60).step_by(10) {
            run(&click(".dock .offered:enabled"));
            run(&format!(
                "(it => {{ it.max = it.value = {second}e6; it.dispatchEvent(new Event('input', {{ bubbles: true }})) }})
                 (document.querySelector('.scrubber'))"
            ));
            for target in ["[data-node]", "[data-link]", "[data-dock] .done", ".split", ".done"] {
                run(&click(target));
            }

            // A key that needs a selection gets a notice.
            run("document.activeElement.blur()");
            page.press_key("c");
            page.wait_until("a notice", "document.querySelector('.toasts .notice')");
            run("0");
        }

        headlines.dedup();
        assert!(headlines.len() > 6, "{headlines:?}");
    }
}

#[test]
fn options_stay_open_beside_the_picture_and_a_confirmation_leaves() {
    let page = Page::open("#/lab/shed?seed=1");
    for (width, height) in [PHONE, LAPTOP] {
        page.set_viewport_size(width, height);
        page.click("Options");
        page.click("Step");
        wait_for_picture(&page);
        assert!(page.has_control("slider:Bound"));
        assert_eq!(page.eval(HIDDEN_PARTS), json!([]), "{width}");
        page.click("Options");
    }

    page.eval("void (navigator.clipboard.writeText = async () => {})");
    page.choose_menu_item("Share", "Copy a link to this moment");
    page.wait_until(
        "the notice",
        "document.querySelector('.toasts').textContent.includes('Link copied.')",
    );
    page.wait_until("no notice", "!document.querySelector('.toasts .notice')");
}

#[test]
fn the_code_gets_most_of_its_panel() {
    let page = Page::blank();
    page.set_viewport_size(1280, 720);
    page.goto(crate::RAFT_AFTER_ELECTION);
    page.open_tab("Rules");
    page.click("Rust source");
    page.wait_until("the code", "document.querySelector('.source-lines')");

    let share = page.eval(
        "(([code, panel, side]) => (Math.min(code.bottom, panel.bottom) - Math.max(code.top, panel.top)) / side.height)
         (['.source-lines', '.panel', '.side'].map(it => document.querySelector(it).getBoundingClientRect()))",
    );
    assert!(share.as_f64() > Some(0.55), "{share}");
}
