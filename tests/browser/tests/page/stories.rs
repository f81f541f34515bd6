//! The orange button and the automatic pace. The labs' own tests check what each press shows.

use browser::Page;

const MAIN_BUTTON: &str = "document.querySelector('.dock .break')";

#[test]
fn a_press_speeds_up_playback_and_the_live_region_reads_the_headline() {
    let page = Page::open_with_motion("#/lab/toggle?seed=1");
    page.wait_for_control("Speed: Auto…");
    let (pace, first) = (page.text_of(".pace > button"), page.text_of(".dock .break"));
    page.eval(&format!(
        "(window.paces = new Set(), (function watch() {{
            paces.add(document.querySelector('.pace > button').textContent);
            requestAnimationFrame(watch);
        }})(), {MAIN_BUTTON}.click())"
    ));
    page.wait_until("the next press", &format!("{MAIN_BUTTON}.textContent !== {first:?}"));
    page.wait_until(&format!("a pace other than {pace}"), "paces.size > 1");
    let text = |css: &str| format!("document.querySelector('{css}').textContent");
    page.wait_until("the headline", &format!("{} === {}", text(".caption"), text(".say")));
    page.set_speed("3");
    page.wait_for_control("Speed: 100× slower");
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
        page.wait_for_control("Kill node…");
        assert!(!page.has_control("Pause…"));
        page.click("Kill node…");
    }
    page.wait_until("the verdict", "document.querySelector('#lesson-missed')");
}
