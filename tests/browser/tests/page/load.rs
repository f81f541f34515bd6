//! The page loads under the strict content security policy and within its size budget.

use browser::Page;
use serde_json::json;
use std::collections::BTreeSet;
use std::fs;

/// Viewport size of a standalone page. `FRAME_SIZE` is the size of the iframe that the embed snippets create.
const WINDOW_SIZE: (u32, u32) = (1280, 800);
const FRAME_SIZE: (u32, u32) = (800, 600);

/// Maximum number of bytes transferred on a first visit to the front page or to a lab.
const FIRST_LOAD_MAX_BYTES: u64 = 1_300_000;
/// Extra bytes allowed for the Python interpreter and the editor in the workbench.
const INTERPRETER_EXTRA_BYTES: u64 = 1_780_000;

/// A shared run in the largest lab. It also loads the code that parses actions.
const SHARED_RUN_ROUTE: &str = "#/lab/raft?seed=42&f=k1@1000~r1@1350~p12-345@1700~h@2050";

#[test]
fn page_loads_under_a_strict_csp_without_console_errors() {
    let page = Page::open("");
    page.wait_for_text("Faultline");
    assert_eq!(page.eval("document.title"), "Faultline");
    assert_eq!(page.console_errors(), [""; 0]);
}

#[test]
fn front_page_meets_the_download_size_budget() {
    let page = Page::open("");
    page.wait_for_text("The course");

    // The front page is usable before its Raft demo has loaded.
    let cluster = "performance.getEntriesByType('resource').find(it => it.name.endsWith('/raft.wasm'))?.encodedBodySize";
    page.wait_until("the cluster", cluster);
    let bytes =
        downloaded_bytes(&page) - page.eval(cluster).as_u64().expect("the browser counts bytes");
    assert!(
        (10_000..=FIRST_LOAD_MAX_BYTES).contains(&bytes),
        "the page is {bytes} bytes; the limit is {FIRST_LOAD_MAX_BYTES}"
    );
}

#[test]
fn every_lab_meets_the_download_size_budget() {
    let page = Page::blank();
    page.send_cdp_command("Network.enable", json!({}));
    page.send_cdp_command("Network.setBypassServiceWorker", json!({ "bypass": true }));

    // Apart from the workbench, `system` is the largest lab.
    let labs = crate::sample::labs_under_test().map(|lab| lab.id).chain(["system"]);
    let framed = |lab| format!("#/embed/lab/{lab}?seed=1");
    let sizes: Vec<_> = labs
        .flat_map(|lab| [(format!("#/lab/{lab}"), WINDOW_SIZE), (framed(lab), FRAME_SIZE)])
        .chain([(SHARED_RUN_ROUTE.to_string(), WINDOW_SIZE)])
        .map(|(route, (width, height))| {
            page.goto_url("about:blank");
            page.set_viewport_size(width, height);
            page.goto(&route);
            page.wait_until(
                "the lab is drawn",
                "!!document.querySelector('[data-node], .parts-stage svg')",
            );
            (downloaded_bytes(&page), route)
        })
        .collect();

    let fits = |(bytes, route): &(u64, String)| {
        let interprets = route.contains("/workbench");
        (200_000..=FIRST_LOAD_MAX_BYTES + if interprets { INTERPRETER_EXTRA_BYTES } else { 0 })
            .contains(bytes)
    };
    assert!(sizes.iter().all(fits), "the limit is {FIRST_LOAD_MAX_BYTES}: {sizes:#?}");
}

#[test]
fn a_failed_feature_download_is_reported_and_can_be_retried() {
    let page = Page::blank();
    let block =
        |files: &[&str]| page.send_cdp_command("Network.setBlockedURLs", json!({ "urls": files }));
    page.send_cdp_command("Network.enable", json!({}));
    page.send_cdp_command("Network.setBypassServiceWorker", json!({ "bypass": true }));
    block(&["*/share.wasm"]);
    page.set_viewport_size(WINDOW_SIZE.0, WINDOW_SIZE.1);
    page.goto("#/lab/raft?seed=1");
    page.click("Step");
    page.open_share();
    page.wait_for_text("This part could not be fetched");
    block(&[]);
    page.click("Try again");
    page.click("tab:File");
    assert!(!page.console_errors().is_empty(), "the error is on the console, too");
}

#[test]
fn embedded_lab_renders_panels_lazily() {
    let page = Page::blank();
    page.set_viewport_size(FRAME_SIZE.0, FRAME_SIZE.1);
    page.goto("#/embed/lab/bully?seed=1");
    let shown = "!!document.querySelector('#panel .sequence')";
    assert_eq!(page.eval(shown), false);
    page.click("Look inside");
    assert_eq!(page.eval(shown), true);
}

/// Returns the number of compressed bytes downloaded so far. The panels, the sharing code and the font are excluded,
/// because they load in the background and nothing waits for them.
fn downloaded_bytes(page: &Page) -> u64 {
    let bytes = page.eval(
        "['navigation', 'resource'].flatMap(type => performance.getEntriesByType(type)) \
         .filter(entry => !/(inside|share)[.]wasm$|[.]woff2$/.test(entry.name)) \
         .reduce((sum, entry) => sum + entry.encodedBodySize, 0)",
    );
    bytes.as_f64().expect("the browser counts bytes") as u64
}

#[test]
fn every_resource_is_fetched_once_from_under_the_base_url() {
    let page = Page::open("#/lab/raft");
    let loaded = page.eval("performance.getEntriesByType('resource').map(entry => entry.name)");
    let loaded: Vec<_> =
        loaded.as_array().unwrap().iter().map(|url| url.as_str().unwrap()).collect();
    let base = browser::base_url();
    assert!(loaded.iter().all(|url| url.starts_with(&base)), "{loaded:#?}");

    let different: BTreeSet<_> = loaded.iter().collect();
    assert_eq!(different.len(), loaded.len(), "{loaded:#?}");
    let of_other_labs = |url: &&&str| labs_owning_file(url).any(|lab| lab != "raft");
    assert_eq!(loaded.iter().find(of_other_labs), None, "{loaded:#?}");
    assert_eq!(
        loaded.iter().filter(|url| labs_owning_file(url).count() > 0).count(),
        1,
        "{loaded:#?}"
    );
}

/// Returns the lab that this file belongs to, if any.
fn labs_owning_file(url: &str) -> impl Iterator<Item = &'static str> {
    let file = url.rsplit('/').next().unwrap_or_default().to_string();
    let ids = faultline::labs::LISTING.iter().map(|lab| lab.id);
    ids.filter(move |id| file.starts_with(&format!("{id}.")))
}

#[test]
fn a_failed_lab_download_is_reported_and_can_be_retried() {
    let page = Page::open("");
    page.send_cdp_command("Network.enable", serde_json::json!({}));
    page.send_cdp_command(
        "Network.setBlockedURLs",
        serde_json::json!({ "urls": ["*/bully.wasm"] }),
    );
    page.eval("location.hash = '#/lab/bully'");
    page.wait_for_text("This part could not be fetched");

    page.send_cdp_command("Network.setBlockedURLs", serde_json::json!({ "urls": [] }));
    page.click("Try again");
    page.click("Explore");
    page.click("Step");

    let errors = page.console_errors();
    assert!(errors.iter().any(|it| it.contains("TypeError: Failed to fetch")), "{errors:?}");
}

#[test]
fn the_page_works_without_the_wasm_mime_type() {
    let page = Page::blank();
    let unknown = "const own = fetch; globalThis.unknown = []; fetch = async (...given) => { \
        const answer = await own(...given); \
        if (!answer.url.endsWith('.wasm')) return answer; \
        unknown.push(answer.url.split('/').pop()); \
        return new Response(answer.body, { headers: { 'content-type': 'application/octet-stream' } }); };";

    page.send_cdp_command("Page.addScriptToEvaluateOnNewDocument", json!({ "source": unknown }));
    page.goto("#/lab/raft?seed=1");
    page.click("Step");
    assert_eq!(
        page.eval("['page_bg.wasm', 'raft.wasm'].every((it) => unknown.includes(it))"),
        true
    );
}

#[test]
fn paused_lab_schedules_no_animation_frames_or_timers() {
    let page = Page::blank();
    let count = "globalThis.asked = 0; for (const name of ['requestAnimationFrame', 'setTimeout', 'setInterval']) { \
                 const own = globalThis[name]; globalThis[name] = (...given) => { asked += 1; return own(...given); }; }";
    page.send_cdp_command(
        "Page.addScriptToEvaluateOnNewDocument",
        serde_json::json!({ "source": count }),
    );
    page.goto("#/lab/raft");

    // Play first, to prove that the counter works.
    page.click("Play");
    page.wait_until("frames are asked for", "asked > 10");
    page.click("Pause");

    // `wait_until` itself sets one timer per poll. The page counts as idle after thirty consecutive polls in which no
    // other timer or animation frame was requested.
    page.eval("(globalThis.quiet = 0, globalThis.before = 0)");
    page.wait_until(
        "nothing is asked for any more",
        "(quiet = asked - before === 1 ? quiet + 1 : 0, before = asked, quiet >= 30)",
    );
}

#[test]
fn page_shows_troubleshooting_advice_when_webassembly_is_unavailable() {
    let page = Page::blank();
    let gone = serde_json::json!({ "source": "delete globalThis.WebAssembly" });
    page.send_cdp_command("Page.addScriptToEvaluateOnNewDocument", gone);
    page.goto_url(&browser::base_url());
    page.wait_for_text("could not start");
    assert!(page.text().contains("'wasm-unsafe-eval'"), "{}", page.text());
    assert!(!page.console_errors().is_empty(), "the error is on the console, too");
    page.wait_until("a still picture", "document.querySelector('#loading img')?.naturalWidth > 0");
}

#[test]
fn a_slow_load_shows_a_progress_message() {
    let page = Page::blank();
    let network = |bytes_a_second: i32| {
        serde_json::json!({
            "offline": false, "latency": 0, "uploadThroughput": -1, "downloadThroughput": bytes_a_second,
        })
    };

    page.send_cdp_command("Network.enable", serde_json::json!({}));
    page.send_cdp_command("Network.setCacheDisabled", serde_json::json!({ "cacheDisabled": true }));
    page.send_cdp_command("Network.emulateNetworkConditions", network(30_000));
    page.goto_url(&browser::base_url());
    page.wait_for_text("Loading the simulation (");
    page.send_cdp_command("Network.emulateNetworkConditions", network(-1));
    page.wait_until("the program to start", "!document.querySelector('#loading')");
}

#[test]
fn comparison_shows_a_placeholder_while_loading_slowly() {
    let page = Page::blank();
    let slow = serde_json::json!({
        "offline": false, "latency": 0, "uploadThroughput": -1, "downloadThroughput": 30_000,
    });
    page.send_cdp_command("Network.enable", serde_json::json!({}));
    page.send_cdp_command("Network.setCacheDisabled", serde_json::json!({ "cacheDisabled": true }));
    page.send_cdp_command("Network.emulateNetworkConditions", slow);
    page.goto_url(&format!("{}#/compare/bully-raft", browser::base_url()));
    page.wait_until("the picture", "document.querySelector('#loading img')?.naturalWidth > 0");
}

#[test]
fn page_shows_a_notice_when_javascript_is_disabled() {
    let html = fs::read_to_string(browser::dist_dir().join("index.html")).unwrap();
    assert!(html.contains("<noscript>"));
    let page = Page::blank();
    page.send_cdp_command(
        "Emulation.setScriptExecutionDisabled",
        serde_json::json!({ "value": true }),
    );
    page.goto_url(&browser::base_url());
    assert!(page.text_of("noscript").contains("JavaScript"));
}

#[test]
fn the_front_page_needs_no_horizontal_scrolling_on_a_phone() {
    let page = Page::blank();
    page.set_viewport_size(390, 844);
    page.goto("");
    assert_eq!(page.eval("innerWidth"), 390);
    assert_eq!(page.eval("document.documentElement.scrollWidth <= innerWidth"), true);
}
