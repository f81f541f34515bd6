//! Under heavy traffic, the page draws flows instead of individual messages.

use browser::Page;

/// Opens a lab with a thousand requests per second, at real-time speed.
fn open_busy_lab() -> Page {
    let page =
        Page::open("#/lab/breaker?script=lab%20breaker%20seed%3D1%20rate%3D1000%20threads%3D100");
    page.set_speed("9");
    // Switch to the node view, because the lab-specific stage does not show individual messages.
    page.choose_menu_item("Look inside", "Nodes");
    page.click("button:Look inside");
    page
}

#[test]
fn requests_are_aggregated_during_playback_and_drawn_individually_when_stepping() {
    let page = open_busy_lab();
    page.click("Play");
    page.wait_until(
        "each way of both links says how many requests pass in a second",
        "[...document.querySelectorAll('[data-part=count] text')].filter(words => /\\d+\\/s$/.test(words.textContent)).length === 4",
    );
    assert_eq!(
        page.eval("document.querySelectorAll('[data-part=message], [data-part=arrival]').length"),
        0
    );

    page.click("Pause");
    page.step_to_next_event();
    page.wait_until(
        "single messages",
        "document.querySelectorAll('[data-part=message], [data-part=arrival]').length > 0",
    );
    assert_eq!(
        page.eval("document.querySelectorAll('[data-part=count] text').length"),
        page.eval(
            "[...document.querySelectorAll('[data-part=count] text')].filter(words => /×/.test(words.textContent)).length"
        ),
        "the flows show the messages currently in flight"
    );
}

#[test]
fn a_dense_diagram_shows_counts_until_zoomed_in() {
    let page = open_busy_lab();
    page.open_diagram();
    page.click("Play");
    page.wait_until(
        "heaps on every life line",
        "[...document.querySelectorAll('.density .arrived')].filter(heap => heap.getAttribute('d').length > 100).length === 3",
    );
    page.click("Pause");
    assert_eq!(page.eval("document.querySelectorAll('.slant').length"), 0);
    assert!(page.text_of(".diagram-head").contains("delivered messages, up to"));

    for _ in 0..6 {
        page.click("Zoom in");
    }
    page.wait_until("single messages", "document.querySelectorAll('.slant').length > 20");
    assert_eq!(page.eval("document.querySelectorAll('.density').length"), 0);
}

#[test]
fn a_table_is_rendered_only_while_expanded() {
    let page = Page::open("#/lab/breaker?seed=1");
    page.open_tab("State");
    page.click("As a table: Circuit breaker…");
    let tables = "document.querySelectorAll('#panel .as-table table').length";
    page.wait_until("its table", &format!("{tables} === 1"));
    page.press_key("Enter");
    page.wait_until("it is folded again", &format!("{tables} === 0"));
}

#[test]
fn all_views_keep_updating_on_a_slow_machine() {
    let page = Page::open("#/lab/raft?seed=1");
    page.eval(
        "(now => { performance.now = () => now() + 500; })(performance.now.bind(performance))",
    );
    page.set_speed("9");
    page.open_diagram();
    page.click("Play");
    page.click("Kill n4, the leader");

    for (part, shown) in [
        ("the stage", ".stage-picture [data-part=halo]"),
        ("the lanes", ".bars [data-subject=recovered]"),
        ("the diagram", ".diagram-picture .fault-bar"),
        ("the timeline", "[data-chip]"),
    ] {
        page.wait_until(part, &format!("!!document.querySelector('{shown}')"));
    }
}
