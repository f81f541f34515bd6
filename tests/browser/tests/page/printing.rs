//! Tests of how a lab and its tables are printed.

use browser::Page;
use serde_json::{Value, json};

/// Returns the number of printed pages, for a paper size in inches.
pub fn printed_page_count(page: &Page, (width, height): (f64, f64)) -> u64 {
    let paper = json!({ "paperWidth": width, "paperHeight": height, "preferCSSPageSize": true });
    let printed = page.send_cdp_command("Page.printToPDF", paper);
    let count = format!("atob({}).match(/\\/Type \\/Page\\b/g).length", printed["data"]);
    page.eval(&count).as_u64().expect("it is a number")
}

pub const A4_INCHES: (f64, f64) = (8.27, 11.69);
pub const US_LETTER_INCHES: (f64, f64) = (8.5, 11.0);

/// Returns the first CSS class of each visible element that matches one of these selectors.
fn visible_classes(page: &Page, selectors: &[&str]) -> Vec<String> {
    let list = selectors.join(", ");
    let seen = page.eval(&format!(
        "[...document.querySelectorAll('{list}')].filter((part) => part.checkVisibility()).map((part) => part.classList[0])"
    ));
    serde_json::from_value(seen).expect("they are names")
}

/// Describes the sheet: the servers within the picture, the messages within the diagram, and the other visible parts.
const SHEET_JS: &str = "(() => {
    const within = (css, frame) => [...document.querySelectorAll(css)].filter(it => {
        const [part, room] = [it, document.querySelector(frame)].map(it => it.getBoundingClientRect());
        return part.left >= room.left && part.right <= room.right && part.top >= room.top && part.bottom <= room.bottom;
    });
    const parts = document.querySelectorAll('.paper-head, .paper-foot, .qr, .lamps, header.bar, .transport, .dock');
    return {
        nodes: within('.stage [data-node^=n]', '.stage').map(it => it.dataset.node).sort(),
        messages: within('.diagram-surface .slant', '.diagram-surface').length,
        parts: [...parts].filter(it => it.checkVisibility()).map(it => it.classList[0]),
    };
})()";

#[test]
fn a_lab_prints_on_one_sheet_with_a_qr_code() {
    let acts = (0..30).map(|index| format!("{}5@{}", ["k", "r"][index % 2], 1_000 + 300 * index));
    let acts = acts.collect::<Vec<_>>().join("~");

    for route in
        ["#/lab/raft?seed=42&at=300".to_string(), format!("#/lab/bully?f={acts}~e@12000&at=400")]
    {
        let page = Page::open_on_website(&route);
        page.wait_until(
            "what draws the code to be fetched",
            // If the build is split into chunks, wait for the chunk that draws the QR code.
            "((parts) => parts.some((part) => part.includes('/share.')) || !parts.some((part) => part.includes('/chunks.'))) \
             (performance.getEntriesByType('resource').map(({ name }) => name))",
        );

        // The browser tells this listener when it has laid the page out for paper.
        page.eval(&format!(
            "(matchMedia('print').onchange = it => it.matches && (window.sheet = {SHEET_JS}), 0)"
        ));
        for paper in [A4_INCHES, US_LETTER_INCHES] {
            assert_eq!(printed_page_count(&page, paper), 1, "{route}");
            let sheet = page.eval("window.sheet");
            assert_eq!(sheet["nodes"], json!(["n1", "n2", "n3", "n4", "n5"]), "{route}");
            assert!(sheet["messages"].as_u64() > Some(0), "{route}: {sheet}");
            assert_eq!(
                sheet["parts"],
                json!(["paper-head", "paper-foot", "qr", "lamps"]),
                "{route}"
            );
        }

        page.wait_until("the page as it was", "!document.querySelector('.paper-foot')");
        page.wait_for_control("Play");
    }
}

#[test]
fn table_view_prints_in_full() {
    let page = Page::open("#/lab/raft?seed=1");
    page.kill(4);
    page.choose_menu_item("Menu", "Everything as tables");
    page.wait_until("the tables", "document.querySelector('dialog[open] table')");
    page.eval("dispatchEvent(new Event('beforeprint'))");
    page.send_cdp_command("Emulation.setEmulatedMedia", json!({ "media": "print" }));
    page.wait_for_next_frame();

    let others = [
        "header.bar",
        ".lamps",
        ".stage",
        ".diagram-region",
        ".transport",
        ".side",
        "dialog .button",
    ];

    assert_eq!(
        visible_classes(&page, &others),
        [""; 0],
        "the tables are printed, and the diagram below them"
    );

    let titles = page.eval("[...document.querySelectorAll('dialog h3')].map(h => h.textContent)");
    let titles: Vec<&str> = titles.as_array().unwrap().iter().flat_map(Value::as_str).collect();
    for title in ["Nodes", "Messages in flight", "Faults", "n1: log", "What happened, latest first"]
    {
        assert!(titles.contains(&title), "{title}: {titles:?}");
    }

    let cut = page.eval(
        "[...document.querySelectorAll('dialog .scroll')].filter(part => part.scrollWidth > part.clientWidth + 1 && getComputedStyle(part).overflowX !== 'visible').length",
    );
    assert_eq!(cut, 0, "nothing is cut off at the edge of the paper");
}

#[test]
fn a_printout_does_not_say_that_a_part_is_loading() {
    let page = Page::open("#/about");
    page.eval(
        "void (window.fetch = (fetch => (url, ...rest) => \
        /inside[.]wasm/.test(url) ? new Promise(() => {}) : fetch(url, ...rest))(fetch))",
    );
    page.goto("#/lab/raft?seed=1");
    page.wait_for_control("Play");

    page.eval("(matchMedia('print').onchange = it => it.matches && (window.sheet = document.body.innerText), 0)");
    printed_page_count(&page, A4_INCHES);
    let sheet = page.eval("window.sheet").to_string();
    assert!(sheet.contains("Actions") && !sheet.contains("Loading"), "{sheet}");
}
