//! Strokes and verbs, with real pointer and touch events at the nodes' coordinates.

use browser::{Browser, Page, StoragePolicy};
use serde_json::json;

type Point = (f64, f64);
type Line = [Point; 3];

const CRACK: &str = "document.querySelector('[data-crack]')";

fn centre(page: &Page, node: &str) -> Point {
    let button = format!("document.querySelector('[data-node={node}]')");
    page.wait_until(node, &button);
    page.wait_for_next_frame();
    page.centre_of(&button)
}

/// Returns a line of this length, halfway between two nodes, and turned by a right angle.
fn line_between(page: &Page, (a, b): (&str, &str), length: f64) -> Line {
    let (ax, ay) = centre(page, a);
    let (bx, by) = centre(page, b);
    let scale = length / (bx - ax).hypot(by - ay);
    [-0.5, 0.0, 0.5].map(|it| {
        ((ax + bx) / 2.0 + (ay - by) * it * scale, (ay + by) / 2.0 + (bx - ax) * it * scale)
    })
}

/// Returns a short slanted line through the middle of a link.
fn line_across_link(page: &Page, link: &str) -> Line {
    let button = format!("document.querySelector('[data-link={link}]')");
    page.wait_until(link, &button);
    page.wait_for_next_frame();
    let (x, y) = page.centre_of(&button);
    [45.0, 5.0, -18.0].map(|by| (x + by / 8.0, y - by))
}

fn drag_without_release(page: &Page, path: &[Point]) {
    page.send_mouse_event("mousePressed", path[0]);
    path[1..].iter().for_each(|at| page.send_mouse_event("mouseMoved", *at));
}

fn drag(page: &Page, path: &[Point]) {
    drag_without_release(page, path);
    page.send_mouse_event("mouseReleased", path[path.len() - 1]);
}

fn swipe(page: &Page, path: &[Point]) {
    page.send_touch_event("touchStart", &[path[0]]);
    path[1..].iter().for_each(|at| page.send_touch_event("touchMove", &[*at]));
    page.send_touch_event("touchEnd", &[]);
}

#[test]
fn raft_is_split_regrouped_and_healed_with_the_mouse() {
    let page = Page::blank();
    page.set_viewport_size(1440, 900);
    page.goto(crate::RAFT_AFTER_ELECTION);
    let (x, y) = centre(&page, "n1");
    let line = [(x - 110.0, y - 20.0), (x - 50.0, y + 180.0), (x, centre(&page, "n4").1 + 40.0)];

    drag_without_release(&page, &line);
    let preview = page.eval("document.querySelector('.gesture').textContent").to_string();
    assert!(
        preview.contains("n4, n5, c1, c2: 2 of 5") && preview.contains("Release to split"),
        "{preview}"
    );
    page.press_key("Escape");
    page.send_mouse_event("mouseReleased", line[2]);
    assert_eq!(
        (page.timeline_actions().len(), page.eval("getSelection().toString()")),
        (0, json!(""))
    );

    drag(&page, &line);
    page.wait_for_action("partition n1 n2 n3 | n4 n5 c1 c2");
    drag(&page, &[centre(&page, "c2"), centre(&page, "n1")]);
    page.wait_for_action("partition n4 n5 c1 | n1 n2 n3 c2");

    let (x, y) = centre(&page, "n4");
    for kind in ["mousePressed", "mouseReleased"] {
        let event = json!({ "type": kind, "x": x, "y": y, "button": "right", "clickCount": 1 });
        page.send_cdp_command("Input.dispatchMouseEvent", event);
    }
    page.click("Write x = 1…");
    page.wait_for_action("command c1 put x 1 at n4");
    assert_eq!(page.eval(&format!("document.elementFromPoint({x}, {y}).dataset.node")), "n4");
    assert!(page.has_control("Heal the network"), "the dock stays as it is");

    page.click("Deselect");
    page.click("Network split");
    page.click("Heal the split");
    page.wait_for_action("heal all");

    for (lab, ends, length, cut) in [
        ("bully", ("n3", "n4"), 380.0, "partition n4 n5 | n1 n2 n3"),
        ("breaker", ("g1", "s1"), 300.0, "partition g1 | s1"),
    ] {
        page.goto(&format!("#/lab/{lab}?seed=1"));
        page.wait_until(
            "the picture",
            &format!("document.querySelector('.parts-stage [data-node={}]')", ends.0),
        );
        drag(&page, &line_between(&page, ends, length));
        page.wait_for_action(cut);
    }

    page.goto("#/");
    page.wait_until("the cluster", "document.querySelector('.live .gesture')");
    let (x, y) = page.centre_of("document.querySelector('.live .stage')");
    drag(&page, &[(x - 220.0, y + 20.0), (x, y + 20.0), (x + 220.0, y + 20.0)]);
    page.click("Heal the network");
}

#[test]
fn a_finger_draws_only_in_the_partition_editor() {
    let page = Page::blank();
    page.set_viewport_size(390, 844);
    let cases: [(&str, &dyn Fn() -> Line, &str); 3] = [
        ("raft", &|| line_between(&page, ("n1", "n2"), 40.0), "partition n1 | n2"),
        ("bully", &|| line_between(&page, ("n3", "n4"), 200.0), "partition n4 n5 | n1 n2 n3"),
        ("breaker", &|| line_across_link(&page, "g1-s1"), "partition g1 | s1"),
    ];

    for (lab, line, cut) in cases {
        page.goto("#/about");
        page.goto(&format!("#/lab/{lab}?seed=1"));
        let wire = line();
        swipe(&page, &wire);
        assert_eq!(page.timeline_actions().len(), 0, "{lab}");

        page.reload();
        page.touch_tap("Split the network");
        swipe(&page, &wire);
        page.wait_for_action(cut);
        assert!(!page.has_control("Apply partition"), "{lab}");
    }
}

#[test]
fn a_finger_regroups_a_split_makes_it_one_way_and_heals_it() {
    let page = Page::blank();
    page.set_viewport_size(390, 664);
    page.goto("#/lab/raft?seed=1&clients=0&t=1000");
    page.touch_tap("Kill n4, the leader");
    page.touch_tap("Split the network");
    page.touch_tap("Halves");
    page.touch_tap("Apply partition");
    page.wait_for_action("partition n1 n2 | n3 n4 n5");

    let is_left = |node| centre(&page, node).0 < page.centre_of(CRACK).0;
    let [from, to] = ["n3", "n1"].map(|it| centre(&page, it));
    swipe(&page, &[from, (from.0.midpoint(to.0), from.1.midpoint(to.1)), to]);
    page.wait_for_action("partition n4 n5 | n1 n2 n3");
    assert_eq!(["n1", "n2", "n3", "n4", "n5"].map(is_left), [true, true, true, false, false]);

    page.touch_tap("Network split");
    page.touch_tap("One way: only from n4, n5");
    page.wait_until("the arrow", "document.querySelector('[data-part=\"one way\"]')");
    page.wait_for_text("Messages from n4 and n5 reach n1, n2 and n3 again.");
    page.touch_tap("Heal the split");
    page.wait_until("no crack", &format!("!{CRACK}"));
}

fn click_at(page: &Page, (x, y): Point, count: u8) {
    for kind in ["mousePressed", "mouseReleased"] {
        let event = json!({ "type": kind, "x": x, "y": y, "button": "left", "clickCount": count });
        page.send_cdp_command("Input.dispatchMouseEvent", event);
    }
    page.wait_for_next_frame();
}

#[test]
fn a_click_selects_the_nearest_link_and_a_double_click_acts_once() {
    let page = Page::blank();
    page.set_viewport_size(1366, 650);
    page.goto("#/lab/bully?seed=1&t=1000");
    centre(&page, "n1");
    for (a, b) in (1..=5).flat_map(|a| (1..a).map(move |b| (a, b))) {
        let link =
            format!("document.querySelector('[data-link=n{a}-n{b}], [data-link=n{b}-n{a}]')");
        click_at(&page, page.centre_of(&link), 1);
        assert_eq!(page.eval(&format!("{link}.ariaPressed")), "true", "n{a} to n{b}");
        page.click("Deselect");
    }

    click_at(&page, centre(&page, "n2"), 1);
    let kill = page.centre_of("document.querySelector('.verbs .break')");
    click_at(&page, kill, 1);
    click_at(&page, kill, 2);
    assert_eq!(page.timeline_actions(), ["crash n2"]);
}

/// Returns the centre of a node as a pointer finds it. Under the old `zoom`, an element reports another position.
fn visible_centre(page: &Page, node: &str) -> Point {
    page.wait_until(node, &format!("document.querySelector('[data-node={node}]')"));
    page.wait_for_next_frame();
    let at = page.eval(&format!(
        "(() => {{ const hits = []; \
           for (let x = 0; x < innerWidth; x += 12) for (let y = 0; y < innerHeight; y += 12) \
             if (document.elementFromPoint(x, y)?.dataset.node === '{node}') hits.push([x, y]); \
           return [0, 1].map((axis) => hits.reduce((sum, it) => sum + it[axis], 0) / hits.length); }})()"
    ));
    (at[0].as_f64().expect("the node is visible"), at[1].as_f64().expect("the node is visible"))
}

#[test]
fn a_mouse_and_a_pen_split_where_they_draw_under_the_old_zoom() {
    let page = Page::blank_in(Browser::ChromiumWithOldZoom, StoragePolicy::Allowed);
    page.set_viewport_size(1366, 768);

    for pointer in ["mouse", "pen"] {
        page.goto("#/about");
        page.goto("#/lab/bully?seed=1&t=2000&theme=projector");
        let [(left, y), (right, _)] = ["n2", "n3"].map(|it| visible_centre(&page, it));
        let x = (left + right) / 2.0;

        for (kind, by) in
            [("Pressed", -130.0), ("Moved", 0.0), ("Moved", 130.0), ("Released", 130.0)]
        {
            let event = json!({
                "type": format!("mouse{kind}"), "x": x, "y": y + by, "pointerType": pointer,
                "button": "left", "buttons": i32::from(kind != "Released"), "clickCount": 1
            });
            page.send_cdp_command("Input.dispatchMouseEvent", event);
        }
        page.wait_for_action("partition");
        let split = page.timeline_actions().remove(0);
        assert!(split.contains("n1 n2") && split.contains("n3 n4 n5"), "{pointer}: {split}");
    }
}
