//! The learner plays the network by pointer, keyboard and touch.

use browser::Page;

fn wait_for_move(page: &Page, number: u32) {
    let label = "document.querySelector('.move-track .playhead .time')?.textContent";
    page.wait_until("the move is shown", &format!("{label}?.endsWith(' {number}') === true"));
}

#[test]
fn a_leader_is_elected_move_by_move() {
    let page = Page::open("#/lab/raft?seed=1&nodes=3&clients=0&network=manual");
    page.click("Waiting messages and timers");
    page.click("Fire: n1…");

    // The last message's “Drop” is two buttons before the first timer. Tabbing forwards would close the list.
    for key in ["Shift+Tab", "Shift+Tab", "Enter"] {
        page.press_key(key);
    }
    wait_for_move(&page, 2);
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());

    page.press_key("Escape");
    let message = page.eval("document.querySelector('[data-tip]').getAttribute('aria-label')");
    page.click(message.as_str().unwrap());
    page.click("Deliver the oldest");
    wait_for_move(&page, 4);
    page.wait_for_text("n1 is the leader");
    assert_eq!(page.timeline_actions(), ["drop m2"]);

    page.click("Step back");
    wait_for_move(&page, 3);
    page.click("Play");
    wait_for_move(&page, 4);
    page.choose_menu_item("Options", "Automatic network");
    page.wait_until("the timeline shows time", "!document.querySelector('.move-track')");
}

#[test]
fn moves_work_by_touch() {
    let page = Page::blank();
    page.set_viewport_size(390, 844);
    page.goto("#/lab/bully?seed=1");
    page.touch_tap("Options");
    page.touch_tap("You are the network");
    page.press_key("Escape");

    for name in ["Waiting messages and timers", "Fire: n5…", "Deliver all"] {
        page.touch_tap(name);
    }
    wait_for_move(&page, 2);
}
