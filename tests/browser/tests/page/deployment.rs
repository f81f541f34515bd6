//! During a deployment, the site either works or asks the visitor to reload, and never mixes two builds.

use super::site::{self, SECOND_BUILD_DIR, make_second_build};
use browser::Page;
use std::fs;

/// Returns whether a lab opens and plays. If the lab does not open, the page must advise the user to reload.
fn try_open_lab(page: &Page, url: &str) -> bool {
    page.goto_url("about:blank");
    page.goto_url(&format!("{url}#/lab/bully?seed=1"));
    // Skip the delay before the page advises a reload.
    page.eval("document.getAnimations().filter((one) => one.animationName === 'stuck').forEach((one) => one.finish())");
    wait_for_lab_or_reload_advice(page)
}

fn wait_for_lab_or_reload_advice(page: &Page) -> bool {
    let lab = "!!document.querySelector('[data-node], .parts-stage svg')";
    let advice = "/reload/i.test(document.body.innerText)";
    page.wait_until("a lab, or the advice to reload the page", &format!("{lab} || {advice}"));

    let builds = "new Set(performance.getEntriesByType('resource').flatMap(({ name }) => name.match(/program.\\w+/) ?? [])).size";
    assert_eq!(page.eval(builds), 1, "chunks of two builds are never mixed");
    let works = page.eval(lab) == true;
    if works {
        page.click("Step");
    }
    works
}

#[test]
fn a_missing_file_gives_the_advice_to_reload() {
    let site = site::copy_site("uploading");
    let page = Page::blank();
    let url = browser::serve(&site);
    page.send_cdp_command("Network.enable", serde_json::json!({}));
    page.send_cdp_command("Network.setBypassServiceWorker", serde_json::json!({ "bypass": true }));
    make_second_build(&site);

    let files = ["boot.js", "page.css", "page.js", "page_bg.wasm", "bully.wasm"];
    let uploaded = |file| site.join(SECOND_BUILD_DIR).join(file);
    files.iter().for_each(|file| fs::rename(uploaded(file), site.join(file)).unwrap());
    for file in &files {
        assert!(!try_open_lab(&page, &url), "{file}");
        fs::rename(site.join(file), uploaded(file)).unwrap();
    }

    assert!(try_open_lab(&page, &url));
    // The missing files cause console errors.
    page.console_errors();
}

#[test]
fn source_viewer_does_not_load_code_from_a_different_build() {
    let site = site::copy_site("sources");
    let page = Page::blank();
    assert!(try_open_lab(&page, &browser::serve(&site)));

    page.open_tab("Rules");
    make_second_build(&site);
    page.click("Rust source");
    page.wait_for_text("could not be fetched");
    assert_eq!(page.eval("document.querySelectorAll('.source-lines').length"), 0);

    // The missing file causes a console error.
    page.console_errors();
}
