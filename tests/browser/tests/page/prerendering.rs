//! The front page and each lab are shown as static HTML until the program replaces them.

use browser::Page;
use serde_json::json;

/// A script that delays every wasm file until `release()` is called.
const DELAY_WASM_JS: &str = "{ const own = fetch, gate = new Promise((open) => (globalThis.release = open)); \
    fetch = async (url, ...rest) => { if (String(url).endsWith('.wasm')) await gate; return own(url, ...rest); }; }";

/// An expression for the position and size of the front page's heading, tiles and footer.
const FRONT_PAGE_RECTS_JS: &str = "[...document.querySelectorAll('.front :is(h1, .tile, .foot)')].map((element) => { \
    const { x, y, width, height } = element.getBoundingClientRect(); return [x, y, width, height].map(Math.round); })";

/// Opens a route without letting the program load.
fn open_without_wasm(page: &Page, route: &str) {
    page.send_cdp_command(
        "Page.addScriptToEvaluateOnNewDocument",
        json!({ "source": DELAY_WASM_JS }),
    );
    page.goto_url("about:blank");
    page.goto_url(&format!("{}{route}", browser::base_url()));
}

/// Lets the program load, and waits until it has replaced the static HTML.
fn release_wasm(page: &Page) {
    page.eval("release()");
    page.wait_until("the live stage", "!!document.querySelector('[data-stage] svg')");
    page.wait_for_next_frame();
}

fn wait_for_static_stage(page: &Page) {
    let labels = "[...document.querySelectorAll('.still-stage text')]";
    page.wait_until(
        "the picture",
        &format!("{labels}.some((text) => text.getBoundingClientRect().width)"),
    );
}

#[test]
fn prerendered_front_page_is_complete_and_causes_no_layout_shift() {
    for (width, height) in [(1440, 900), (390, 844)] {
        let page = Page::blank();
        page.set_viewport_size(width, height);
        open_without_wasm(&page, "");
        wait_for_static_stage(&page);
        let text = page.text();
        assert!(text.contains("Watch it recover."), "{text}");

        assert_eq!(page.eval("document.querySelectorAll('.thumb:empty').length"), 0);

        page.eval_async("document.fonts.ready.then(() => done())");
        page.eval("document.querySelector('#course-raft a').focus()");
        assert_eq!(page.eval("scrollY > 500"), true);
        let before = page.eval(FRONT_PAGE_RECTS_JS);
        release_wasm(&page);
        assert_eq!(page.eval(FRONT_PAGE_RECTS_JS), before);
        assert_eq!(page.eval("document.activeElement.hash"), "#/lab/raft");
        assert_eq!(page.eval("!!document.querySelector('#still, .still-stage')"), false);
    }
}

#[test]
fn clicking_a_lab_tile_opens_the_lab_before_wasm_loads() {
    let page = Page::blank();
    open_without_wasm(&page, "");
    page.eval("document.querySelector('#course-bully a').click()");
    page.wait_until("the lab's title", "document.title === 'Bully · Faultline'");
    wait_for_static_stage(&page);
    assert!(!page.text().contains("Watch it recover."), "{}", page.text());
    let headline = page.text_of(".say");
    release_wasm(&page);
    assert_eq!(page.text_of(".say"), headline);
}

#[test]
fn early_click_takes_effect_after_wasm_loads() {
    let page = Page::blank();
    open_without_wasm(&page, "");
    let menu = "document.querySelector('.optional button')";
    page.eval(&format!("({menu}.focus(), {menu}.click())"));
    release_wasm(&page);
    assert_eq!(page.eval(&format!("{menu}.getAttribute('aria-expanded')")), "true");
}

#[test]
fn a_lab_url_never_flashes_the_front_page_or_the_wrong_theme() {
    let page = Page::open("");
    page.eval("localStorage.setItem('theme', 'dark')");

    // The observer runs as soon as the parser has created the heading, and therefore before the heading can be painted.
    let watch = "new MutationObserver((_, observer) => { const heading = document.querySelector('.hero h1'); \
        if (!heading) return; observer.disconnect(); \
        globalThis.first = [heading.checkVisibility(), document.documentElement.dataset.theme]; \
        }).observe(document, { childList: true, subtree: true })";
    page.send_cdp_command("Page.addScriptToEvaluateOnNewDocument", json!({ "source": watch }));
    open_without_wasm(&page, "#/lab/raft");
    assert_eq!(page.eval("first"), json!([false, "dark"]));
    wait_for_static_stage(&page);
    assert_eq!(page.text_of(".picker b"), "Raft");
}

#[test]
fn custom_run_url_does_not_show_the_prerendered_default_run() {
    let page = Page::blank();
    open_without_wasm(&page, "#/lab/raft?seed=42&f=k1@1000");
    page.wait_until("the thumbnail", "!!document.querySelector('#still .lab .thumb svg')");
    assert_eq!(page.text_of(".say"), "Raft");
    assert_eq!(page.eval("!!document.querySelector('.lab .still-stage')"), false);
}
