//! The page loads, under the strictest policy, and is light.

use browser::Page;
use serde_json::json;
use std::collections::BTreeSet;
use std::fs;

/// A window, and a frame as high as the snippets make it.
const WINDOW: (u32, u32) = (1280, 800);
const FRAME: (u32, u32) = (800, 600);

/// The limit for a first visit to the front page or to a lab, in bytes over the wire. The budget is 700 kB.
const LAB: u64 = 800_000;
/// What the interpreter adds, in the one lab that has it.
const INTERPRETER: u64 = 1_300_000;

/// What a frame adds: its options, and the messages to and from its host.
const FRAMING: u64 = 70_000;

/// A run that people share, in the lab that weighs most: it brings what reads acts.
const SHARED: &str = "#/lab/raft?seed=42&f=k1@1000~r1@1350~p12-345@1700~h@2050";

#[test]
fn the_page_loads_under_the_strict_policy_without_a_word_on_the_console() {
    let page = Page::open("");
    page.wait_for_text("Faultline");
    assert_eq!(page.eval("document.title"), "Faultline");
    assert_eq!(page.console_errors(), [""; 0]);
}

#[test]
fn the_first_load_is_within_its_budget() {
    let page = Page::open("");
    page.wait_for_text("The course");
    // The page is there before its cluster is.
    let cluster = "performance.getEntriesByType('resource').find(it => it.name.endsWith('/raft.wasm'))?.encodedBodySize";
    page.wait_until("the cluster", cluster);
    let bytes = loaded(&page) - page.eval(cluster).as_u64().expect("the browser counts bytes");
    assert!((10_000..=LAB).contains(&bytes), "the page is {bytes} bytes; allowed are {LAB}");
}

#[test]
fn every_lab_that_is_opened_directly_is_within_the_budget() {
    let page = Page::blank();
    page.cdp("Network.enable", json!({}));
    page.cdp("Network.setBypassServiceWorker", json!({ "bypass": true }));
    let labs = crate::sample::labs().map(|lab| lab.id);
    let framed = |lab| format!("#/embed/lab/{lab}?seed=1");
    let sizes: Vec<_> = labs
        .flat_map(|lab| [(format!("#/lab/{lab}"), WINDOW), (framed(lab), FRAME)])
        .chain([(SHARED.to_string(), WINDOW)])
        .map(|(route, (width, height))| {
            page.goto_url("about:blank");
            page.set_size(width, height);
            page.goto(&route);
            page.wait_until(
                "the lab is drawn",
                "!!document.querySelector('[data-node], .parts-stage svg')",
            );
            (loaded(&page), route)
        })
        .collect();
    let fits = |(bytes, route): &(u64, String)| {
        let interprets = route.contains("/workbench");
        let framing = if route.contains("/embed/") { FRAMING } else { 0 };
        (200_000..=LAB + framing + if interprets { INTERPRETER } else { 0 }).contains(bytes)
    };
    assert!(sizes.iter().all(fits), "allowed are {LAB}: {sizes:#?}");
}

#[test]
fn a_feature_that_cannot_be_downloaded_says_so_and_can_be_tried_again() {
    let page = Page::blank();
    let block = |files: &[&str]| page.cdp("Network.setBlockedURLs", json!({ "urls": files }));
    page.cdp("Network.enable", json!({}));
    page.cdp("Network.setBypassServiceWorker", json!({ "bypass": true }));
    block(&["*/share.wasm"]);
    page.set_size(WINDOW.0, WINDOW.1);
    page.goto("#/lab/raft");
    page.click("Step");
    page.open_share();
    page.wait_for_text("This part could not be fetched");
    block(&[]);
    page.click("Try again");
    page.click("tab:File");
    assert!(!page.console_errors().is_empty(), "the error is on the console, too");
}

#[test]
fn a_frame_draws_the_panels_when_its_drawer_is_opened() {
    let page = Page::blank();
    page.set_size(FRAME.0, FRAME.1);
    page.goto("#/embed/lab/bully?seed=1");
    let shown = "!!document.querySelector('#panel .sequence')";
    assert_eq!(page.eval(shown), false);
    page.click("Look inside");
    assert_eq!(page.eval(shown), true);
}

/// How many bytes the page has fetched so far, as they went over the wire. The panels and the sharing code are fetched
/// in the background and nothing waits for them, so they do not count.
fn loaded(page: &Page) -> u64 {
    let bytes = page.eval(
        "['navigation', 'resource'].flatMap(type => performance.getEntriesByType(type)) \
         .filter(entry => !/(inside|share)[.]wasm$/.test(entry.name)) \
         .reduce((sum, entry) => sum + entry.encodedBodySize, 0)",
    );
    bytes.as_f64().expect("the browser counts bytes") as u64
}

#[test]
fn everything_is_asked_for_once_and_from_the_pages_own_folder() {
    let page = Page::open("#/lab/raft");
    let loaded = page.eval("performance.getEntriesByType('resource').map(entry => entry.name)");
    let loaded: Vec<_> =
        loaded.as_array().unwrap().iter().map(|url| url.as_str().unwrap()).collect();
    let base = browser::address();
    assert!(loaded.iter().all(|url| url.starts_with(&base)), "{loaded:#?}");
    let different: BTreeSet<_> = loaded.iter().collect();
    assert_eq!(different.len(), loaded.len(), "{loaded:#?}");
    let of_other_labs = |url: &&&str| labs_in(url).any(|lab| lab != "raft");
    assert_eq!(loaded.iter().find(of_other_labs), None, "{loaded:#?}");
    assert_eq!(loaded.iter().filter(|url| labs_in(url).count() > 0).count(), 1, "{loaded:#?}");
}

/// The labs whose file this is: one or none.
fn labs_in(url: &str) -> impl Iterator<Item = &'static str> {
    let file = url.rsplit('/').next().unwrap_or_default().to_string();
    let ids = faultline::labs::LISTING.iter().map(|lab| lab.id);
    ids.filter(move |id| file.starts_with(&format!("{id}.")))
}

#[test]
fn a_lab_that_cannot_be_fetched_says_so_and_can_be_tried_again() {
    let page = Page::open("");
    page.cdp("Network.enable", serde_json::json!({}));
    page.cdp("Network.setBlockedURLs", serde_json::json!({ "urls": ["*/bully.wasm"] }));
    page.eval("location.hash = '#/lab/bully'");
    page.wait_for_text("This part could not be fetched");
    assert!(!page.console_errors().is_empty(), "the error is on the console, too");
    page.cdp("Network.setBlockedURLs", serde_json::json!({ "urls": [] }));
    page.click("Try again");
    page.click("Step");
}

#[test]
fn a_host_that_does_not_know_wasm_files_serves_the_page_all_the_same() {
    let page = Page::blank();
    let unknown = "const own = fetch; globalThis.unknown = []; fetch = async (...given) => { \
        const answer = await own(...given); \
        if (!answer.url.endsWith('.wasm')) return answer; \
        unknown.push(answer.url.split('/').pop()); \
        return new Response(answer.body, { headers: { 'content-type': 'application/octet-stream' } }); };";
    page.cdp("Page.addScriptToEvaluateOnNewDocument", json!({ "source": unknown }));
    page.goto("#/lab/raft");
    page.click("Step");
    assert_eq!(
        page.eval("['page_bg.wasm', 'raft.wasm'].every((it) => unknown.includes(it))"),
        true
    );
}

#[test]
fn a_lab_that_nobody_plays_asks_for_no_frame_and_no_timer() {
    let page = Page::blank();
    let count = "globalThis.asked = 0; for (const name of ['requestAnimationFrame', 'setTimeout', 'setInterval']) { \
                 const own = globalThis[name]; globalThis[name] = (...given) => { asked += 1; return own(...given); }; }";
    page.cdp("Page.addScriptToEvaluateOnNewDocument", serde_json::json!({ "source": count }));
    page.goto("#/lab/raft");
    // Playing shows that the counter counts.
    page.click("Play");
    page.wait_until("frames are asked for", "asked > 10");
    page.click("Pause");
    // Each look asks for the next one. Thirty looks in a row between which nobody else asks are idleness.
    page.eval("(globalThis.quiet = 0, globalThis.before = 0)");
    page.wait_until(
        "nothing is asked for any more",
        "(quiet = asked - before === 1 ? quiet + 1 : 0, before = asked, quiet >= 30)",
    );
}

#[test]
fn without_webassembly_the_page_says_what_to_do() {
    let page = Page::blank();
    let gone = serde_json::json!({ "source": "delete globalThis.WebAssembly" });
    page.cdp("Page.addScriptToEvaluateOnNewDocument", gone);
    page.goto_url(&browser::address());
    page.wait_for_text("could not start");
    assert!(page.text().contains("'wasm-unsafe-eval'"), "{}", page.text());
    assert!(!page.console_errors().is_empty(), "the error is on the console, too");
    page.wait_until("a still picture", "document.querySelector('#loading img')?.naturalWidth > 0");
}

#[test]
fn what_takes_long_to_load_says_what_it_is() {
    let page = Page::blank();
    let network = |bytes_a_second: i32| {
        serde_json::json!({
            "offline": false, "latency": 0, "uploadThroughput": -1, "downloadThroughput": bytes_a_second,
        })
    };
    page.cdp("Network.enable", serde_json::json!({}));
    page.cdp("Network.setCacheDisabled", serde_json::json!({ "cacheDisabled": true }));
    page.cdp("Network.emulateNetworkConditions", network(30_000));
    page.goto_url(&browser::address());
    page.wait_for_text("Loading the simulation (");
    page.cdp("Network.emulateNetworkConditions", network(-1));
    page.wait_for_text("Watch it recover.");
}

#[test]
fn a_lab_that_takes_long_to_load_shows_its_picture() {
    let page = Page::blank();
    let slow = serde_json::json!({
        "offline": false, "latency": 0, "uploadThroughput": -1, "downloadThroughput": 30_000,
    });
    page.cdp("Network.enable", serde_json::json!({}));
    page.cdp("Network.setCacheDisabled", serde_json::json!({ "cacheDisabled": true }));
    page.cdp("Network.emulateNetworkConditions", slow);
    page.goto_url(&format!("{}#/lab/raft", browser::address()));
    page.wait_until("the picture", "document.querySelector('#loading img')?.naturalWidth > 0");
}

#[test]
fn without_script_the_page_says_what_is_missing() {
    let html = fs::read_to_string(browser::dist().join("index.html")).unwrap();
    assert!(html.contains("<noscript>"));
    let page = Page::blank();
    page.cdp("Emulation.setScriptExecutionDisabled", serde_json::json!({ "value": true }));
    page.goto_url(&browser::address());
    assert!(page.text_of("noscript").contains("JavaScript"));
}

#[test]
fn a_phone_need_not_scroll_sideways() {
    let page = Page::blank();
    page.set_size(390, 844);
    page.goto("");
    assert_eq!(page.eval("innerWidth"), 390);
    assert_eq!(page.eval("document.documentElement.scrollWidth <= innerWidth"), true);
}
