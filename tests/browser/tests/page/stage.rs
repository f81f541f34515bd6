//! The stage as rendered by a browser: nothing overlaps, even with nine voters, learners and clients.

use browser::Page;

/// The viewport sizes that the layout supports.
const VIEWPORT_SIZES: [(u32, u32); 5] =
    [(1440, 900), (1024, 768), (800, 600), (390, 844), (320, 640)];

/// A script that lists the nodes and labels that overlap each other or extend beyond the stage. Text boxes are shrunk
/// to the height of their glyphs.
const NODE_OVERLAPS_JS: &str = "(() => {
    const stage = document.querySelector('.stage').getBoundingClientRect();
    const box = element => {
        const { left, right, top, bottom } = element.getBoundingClientRect();
        const spare = element.tagName === 'text' ? (bottom - top) / 6 : 0.5;
        return { left, right, top: top + spare, bottom: bottom - spare };
    };
    const parts = [...document.querySelectorAll('.stage-picture [data-part=node] > *')]
        .map(part => ({ index: part.parentNode.dataset.key, name: part.textContent || 'body', part }))
        .filter(({ index, part }, place, all) => part.matches('text[paint-order]') || all[place - 1]?.index !== index)
        .map(it => ({ ...it, ...box(it.part) }));
    const found = parts.filter(part => part.left < stage.left - 1 || part.right > stage.right + 1
        || part.top < stage.top - 1 || part.bottom > stage.bottom + 1).map(part => part.name + ' leaves');
    const meet = (one, other) => one.left < other.right && other.left < one.right
        && one.top < other.bottom && other.top < one.bottom;
    parts.forEach((one, place) => parts.slice(place + 1).forEach(other => {
        if (one.index !== other.index && meet(one, other)) found.push(`${one.name} on ${other.name}`);
    }));
    const lanes = [...document.querySelectorAll('.lane-id')].map(lane => ({ name: lane.textContent, ...box(lane) }));
    lanes.forEach((one, place) => lanes.slice(place + 1).forEach(other => {
        if (meet(one, other)) found.push(`lane ${one.name} on lane ${other.name}`);
    }));
    return parts.length < 12 ? ['there is no stage'] : found;
})()";

fn assert_no_overlaps(page: &Page, label: &str) {
    page.eval_async("document.fonts.ready.then(() => done())");
    page.wait_for_next_frame();
    let found = page.eval(NODE_OVERLAPS_JS);
    assert_eq!(found.as_array().map(Vec::len), Some(0), "{label}: {found}");
}

#[test]
fn large_raft_cluster_renders_without_overlaps_at_every_viewport_size() {
    let page = Page::blank();
    let crowd = "seed=1&nodes=12&spares=3&membership=single&check_quorum=on";
    for (route, clients) in [("seed=1&nodes=9", 2), (crowd, 0), (crowd, 4)] {
        for (width, height) in VIEWPORT_SIZES {
            page.set_viewport_size(width, height);
            page.goto("#/");
            page.goto(&format!("#/lab/raft?{route}&clients={clients}"));
            page.wait_until(
                "the stage",
                "document.querySelector('.stage-picture [data-part=node]')",
            );
            page.wait_for_next_frame();
            assert_no_overlaps(&page, &format!("{width}×{height}, {route}, {clients} clients"));
        }
    }
}

/// A script that lists each node's id and screen position.
const NODE_POSITIONS_JS: &str = "[...document.querySelectorAll('[data-node]')].map(node => {
    const { left, top } = node.getBoundingClientRect();
    return `${node.dataset.node} ${Math.round(left)} ${Math.round(top)}`;
}).sort()";

#[test]
fn no_node_moves_when_faults_are_injected() {
    let page = Page::blank();
    for theme in ["Auto", "Projector"] {
        let sizes = [(1440, 900), (1366, 650), (1280, 720), (1024, 768), (800, 600)];
        for (width, height) in
            sizes.into_iter().step_by(if crate::sample::is_full_run() { 1 } else { 4 })
        {
            page.set_viewport_size(width, height);
            page.goto("#/");
            page.choose_theme(theme);
            page.goto(crate::RAFT_AFTER_ELECTION);
            page.wait_until(
                "the stage",
                "document.querySelector('.stage-picture [data-part=node]')",
            );
            // This brings back a talk's controls.
            page.press_key("Tab");
            page.wait_for_next_frame();

            let before = page.eval(NODE_POSITIONS_JS);
            assert_eq!(before.as_array().map(Vec::len), Some(7), "{before}");
            page.kill(4);
            page.step_to_next_change();
            page.wait_for_next_frame();
            assert_eq!(page.eval(NODE_POSITIONS_JS), before, "{width}×{height}, {theme}");

            page.tab_to("n1…");
            ["k", "k", "2", "k"].iter().for_each(|key| page.press_key(key));
            page.wait_for_next_frame();
            page.wait_for_action("crash n2");
            page.click("Deselect");
            page.wait_for_next_frame();

            assert_eq!(
                page.eval(NODE_POSITIONS_JS),
                before,
                "{width}×{height}, {theme}, four actions"
            );
        }
    }
}

#[test]
fn clicking_anywhere_along_a_network_link_selects_the_link() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    let from = page.centre_of("document.querySelector('[data-node=n5]')");
    let to = page.centre_of("document.querySelector('[data-node=n2]')");
    for share in [0.25, 0.7] {
        page.click("n1…");
        let at = (from.0 + (to.0 - from.0) * share, from.1 + (to.1 - from.1) * share);
        page.send_mouse_event("mousePressed", at);
        page.send_mouse_event("mouseReleased", at);
        let link =
            "document.querySelector(':is([data-link=n2-n5], [data-link=n5-n2])').ariaPressed";
        page.wait_until("the link to be selected", &format!("{link} === 'true'"));
    }
}

#[test]
fn the_button_of_a_link_stays_large_enough_in_a_shrunken_picture() {
    let page = Page::blank();
    page.set_viewport_size(320, 568);
    page.goto("#/embed/compare/bully-raft?story=minority-cut&at=4900");
    page.wait_until("the links", "document.querySelector('.part-link')");
    page.wait_for_next_frame();

    let smallest = page.eval(
        "Math.min(...[...document.querySelectorAll('.part-link')]
            .map(link => link.getBoundingClientRect())
            .flatMap(box => [box.width, box.height]))",
    );
    assert_eq!(smallest.as_f64().map(f64::round), Some(25.0));
}

/// A script that lists overlapping diagram badges and overlapping message labels.
const LABEL_OVERLAPS_JS: &str = "(() => {
    const found = [];
    for (const css of ['.lane-badge', '[data-part=message] rect:not([width=\"12.0\"], [width=\"9.0\"])']) {
        const boxes = [...document.querySelectorAll(css)].map(it => it.getBoundingClientRect());
        boxes.forEach((one, place) => boxes.slice(place + 1).forEach(other => {
            const same = Math.hypot(one.x - other.x, one.y - other.y) < 4;
            if (!same && one.left + 2 < other.right && other.left + 2 < one.right
                && one.top + 3 < other.bottom && other.top + 3 < one.bottom) found.push(css);
        }));
    }
    return found;
})()";

#[test]
fn labels_do_not_overlap_in_a_burst_of_messages() {
    let page = Page::blank();
    page.set_viewport_size(1440, 900);
    for at in [2290, 2300, 2310] {
        page.goto("#/");
        page.goto(&format!("#/compare/bully-raft?story=one-way-cut&at={at}"));
        page.wait_until("the runs", "document.querySelector('.compare .play')?.disabled === false");
        page.choose_menu_item("Look inside", "Nodes");
        page.click("button:Look inside");
        page.wait_until(
            "the messages",
            "document.querySelectorAll('[data-part=message] rect').length > 3",
        );
        page.wait_for_next_frame();
        assert_eq!(page.eval(LABEL_OVERLAPS_JS), serde_json::json!([]), "at {at} ms");
    }
}

/// A script that lists the texts in the stage and the diagram that are smaller than 15 pixels.
const SMALL_TEXTS_JS: &str =
    "[...document.querySelectorAll('.stage-picture text, .diagram-picture text')]
    .filter(text => parseFloat(getComputedStyle(text).fontSize) * Math.hypot(text.getCTM().a, text.getCTM().b) < 14.9)
    .map(text => `${text.textContent} (${text.getAttribute('class')})`)";

/// A script that checks that the three lamps' labels are visible and do not overlap.
const ARE_LAMPS_READABLE_JS: &str = "(() => {
    const words = [...document.querySelectorAll('.lamp b')].map(word => word.getBoundingClientRect());
    return words.length === 3 && words.every((word, place) =>
        word.width > 0 && (place === 0 || words[place - 1].right <= word.left || words[place - 1].bottom <= word.top));
})()";

#[test]
fn the_projector_theme_is_readable_without_overlaps() {
    let page = Page::blank();
    page.set_viewport_size(1024, 768);
    page.goto("#/");
    page.choose_theme("Projector");

    let extensions = "check_quorum=on&membership=joint&snapshots=on&reads=lease";
    for setup in ["nodes=5&clients=2", "nodes=12&spares=3&clients=4"] {
        page.goto(&format!("#/lab/raft?seed=1&{setup}&{extensions}"));
        page.wait_until("the stage", "document.querySelector('.stage-picture [data-part=node]')");
        page.wait_for_next_frame();
        assert_no_overlaps(&page, setup);
        assert_eq!(page.eval(SMALL_TEXTS_JS), serde_json::json!([]), "{setup}");
        assert_eq!(page.eval(ARE_LAMPS_READABLE_JS), true, "{setup}");
        page.goto("#/");
    }
}

/// A script that lists the message labels in the diagram that overlap a term badge.
const TERM_BADGE_OVERLAPS_JS: &str = "(() => {
    const boxes = css => [...document.querySelectorAll(css)].map(text => {
        const { left, right, top, bottom } = text.getBoundingClientRect();
        const spare = (bottom - top) / 6;
        return { words: text.textContent, left, right, top: top + spare, bottom: bottom - spare };
    });
    const terms = boxes('.lane-badge');
    return boxes('.slant-words').flatMap(word => terms
        .filter(term => word.left < term.right && term.left < word.right
            && word.top < term.bottom && term.top < word.bottom)
        .map(term => `${word.words} on ${term.words}`));
})()";

#[test]
fn diagram_message_labels_do_not_overlap_raft_term_badges() {
    let page = Page::blank();
    page.set_viewport_size(1440, 900);
    page.goto(crate::RAFT_AFTER_ELECTION);
    page.open_diagram();
    page.kill(4);

    let mut named = 0;
    for change in 1..=6 {
        page.step_to_next_change();
        page.wait_for_next_frame();
        assert_eq!(
            page.eval(TERM_BADGE_OVERLAPS_JS),
            serde_json::json!([]),
            "after change {change}"
        );
        named += page.eval("document.querySelectorAll('.slant-words').length").as_u64().unwrap();
    }

    assert!(named > 0, "messages have labels");
}

#[test]
fn the_marker_of_an_undelivered_message_fades_without_further_events() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    page.kill(4);
    page.click("Play");
    page.wait_until(
        "the last messages to have found nobody",
        "document.querySelector('[data-part=loss]')",
    );
    page.wait_until(
        "an empty stage before somebody notices",
        "!document.querySelector('[data-part=loss], [data-part=arrival], [data-part=message]')",
    );
}

/// A script that lists the overlapping or clipped texts on a lab-specific stage, and reports whether the stage scrolls.
const CLIPPED_TEXTS_JS: &str = "(() => {
    const stage = document.querySelector('.parts-stage');
    const whole = document.querySelector('.parts-picture').getBoundingClientRect();
    const texts = [...document.querySelectorAll('.parts-picture text')].map(text => {
        const { left, right, top, bottom } = text.getBoundingClientRect();
        const spare = (bottom - top) / 4;
        return { words: text.textContent, left, right, top: top + spare, bottom: bottom - spare };
    });
    const found = texts.filter(text => text.left < whole.left - 1 || text.right > whole.right + 1)
        .map(text => `${text.words} is cut`);
    texts.forEach((one, place) => texts.slice(place + 1).forEach(other => {
        if (one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom)
            found.push(`${one.words} on ${other.words}`);
    }));
    if (stage.scrollWidth > stage.clientWidth + 1) found.push(`${stage.scrollWidth} wide`);
    if (stage.scrollHeight > stage.clientHeight + 1) found.push(`${stage.scrollHeight} high`);
    return texts.length < 4 ? ['there is no picture'] : found;
})()";

#[test]
fn stage_is_not_clipped_at_any_viewport_size() {
    let page = Page::blank();
    let mut found = Vec::new();
    for lab in crate::sample::labs_under_test() {
        page.goto("#/about");
        page.goto(&format!("#/lab/{}?scenario={}&at=1500", lab.id, lab.scenarios[0].id));
        page.wait_until(
            "the stage",
            "document.querySelector('.parts-picture text, .stage-picture')",
        );

        if page.eval("!document.querySelector('.parts-picture')") == true {
            continue;
        }

        for (width, height) in [(1440, 900), (1280, 720), (1024, 768), (390, 844)] {
            page.set_viewport_size(width, height);
            (0..3).for_each(|_| page.wait_for_next_frame());
            let cut = page.eval(CLIPPED_TEXTS_JS);
            if cut.as_array().is_none_or(|cut| !cut.is_empty()) {
                found.push(format!("{}, {width}×{height}: {cut}", lab.id));
            }
        }
    }

    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn a_queued_request_can_be_selected_and_dropped() {
    let page = Page::open("#/lab/shed?seed=1&rate=200&policy=none&at=2000");
    let queue = "[...document.querySelectorAll('.part-spot')].find(spot => / calls? waits?: select/.test(spot.ariaLabel))";
    page.wait_until("the queue", &format!("!!{queue}"));

    let at = page.centre_of(queue);
    page.send_mouse_event("mousePressed", at);
    page.send_mouse_event("mouseReleased", at);

    let name = "document.querySelector('[data-request]')?.ariaLabel";
    page.wait_until("the request to be marked", name);
    let first = page.eval(name);
    page.tab_to(first.as_str().expect("it has a name"));
    page.press_key("m");
    page.wait_until("the next one", &format!("{name} && {name} !== {first}"));
    page.click("Drop request…");
    page.wait_for_action("fault s1 drop ");
}

#[test]
fn servers_and_running_requests_are_selectable_on_the_stage() {
    let page = Page::open("#/lab/shed?seed=1&rate=200&policy=none&at=2000");
    let click = |at| {
        page.send_mouse_event("mousePressed", at);
        page.send_mouse_event("mouseReleased", at);
    };
    let server = "document.querySelector('.part-spot[data-node=s1]')";

    page.wait_until("the server", &format!("!!{server}"));
    // Click the corner, to avoid the threads and the queue, which are separate controls.
    let corner =
        page.eval(&format!("(({{ x, y }}) => [x + 12, y + 8])({server}.getBoundingClientRect())"));
    let place = |axis: usize| corner[axis].as_f64().expect("the value is a coordinate");
    click((place(0), place(1)));
    page.wait_until("it to be selected", &format!("{server}.ariaPressed === 'true'"));
    click(page.centre_of(
        "[...document.querySelectorAll('.part-spot')].find((it) => /thread/.test(it.ariaLabel))",
    ));
    page.wait_until("its request to be marked", "!!document.querySelector('[data-request]')");
}
