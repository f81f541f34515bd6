//! Tests offline use of visited pages, and of a full copy of the site.

use std::fs;

use super::site::{
    Proxy, SECOND_BUILD_DIR, copy_site, make_second_build, open_new_visit, wait_until_cached,
};
use browser::Page;
use serde_json::json;

/// Opens a lab as a new visit and plays a step. Returns whether the page is from the second build.
fn play(page: &Page, network: &Proxy, lab: &str) -> bool {
    open_new_visit(page, &format!("{}?again=1#/lab/{lab}", network.url));
    page.click("Step");
    // Requests without a network cause console errors.
    page.console_errors();
    page.eval(&format!("document.querySelector('script[src]').src.includes('{SECOND_BUILD_DIR}')"))
        == true
}

fn cached_urls(page: &Page) -> Vec<String> {
    let urls = page.eval_async("caches.keys().then(async ([name]) => done((await (await caches.open(name)).keys()).map((it) => it.url)))");
    serde_json::from_value(urls).unwrap()
}

#[test]
fn a_visit_keeps_only_its_lab_which_then_works_offline() {
    let (network, page) = (Proxy::start(&browser::base_url()), Page::blank());
    play(&page, &network, "raft");
    wait_until_cached(&page, &["inside.wasm"]);
    let size = |url: &String| {
        let file = browser::dist_dir().join(&url[network.url.len()..]);
        file.with_added_extension("br").metadata().or(file.metadata()).unwrap().len()
    };
    let urls = cached_urls(&page);
    assert!(urls.iter().map(size).sum::<u64>() <= 1_500_000, "{urls:?}");
    network.disconnect();
    // A shared link goes through the lab's landing page.
    page.goto_url(&format!("{}lab/raft/#seed=7", network.url));
    page.click("Step");
    assert!(page.route().starts_with("#/lab/raft?seed=7"), "{}", page.route());
    page.console_errors();
}

#[test]
fn an_update_that_drops_a_file_is_shown_and_what_is_opened_next_is_kept() {
    let site = copy_site("updated-site");
    let (network, page) = (Proxy::start(&browser::serve(&site)), Page::blank());
    play(&page, &network, "bully");
    wait_until_cached(&page, &[]);
    make_second_build(&site);
    fs::remove_file(site.join(SECOND_BUILD_DIR).join("bully.wasm")).unwrap();
    assert!(play(&page, &network, "workbench"));
    wait_until_cached(&page, &["workbench.wasm", "editor.js"]);
    network.disconnect();
    assert!(play(&page, &network, "workbench"));
    assert!(!cached_urls(&page).iter().any(|url| url.ends_with("bully.wasm")));
}

#[test]
fn a_full_copy_is_replaced_only_by_a_complete_one() {
    let site = copy_site("saved-site");
    let (network, page) = (Proxy::start(&browser::serve(&site)), Page::blank());
    let wait_for = |state| {
        page.wait_until(state, &format!("document.querySelector('[data-offline={state}]')"))
    };
    let about = format!("{}#/about", network.url);
    // This is the cache of a visitor of version 0.3.0.
    page.goto_url(&format!("{}licences.txt", network.url));
    page.eval_async("caches.open(`faultline ${new URL('.', location).pathname} 0123456789ab`).then(() => done())");
    open_new_visit(&page, &about);
    wait_for("saved");

    make_second_build(&site);
    let (file, aside) = (site.join(SECOND_BUILD_DIR).join("ecc.wasm"), site.join("aside"));
    fs::rename(&file, &aside).unwrap();
    open_new_visit(&page, &about);
    wait_for("failed");
    network.disconnect();
    assert!(!play(&page, &network, "swim"));

    network.reconnect();
    open_new_visit(&page, &about);
    wait_for("failed");
    fs::rename(aside, file).unwrap();
    page.click("Save everything for offline use");
    wait_for("saved");
    network.disconnect();
    assert!(play(&page, &network, "ecc"));
}

#[test]
fn site_is_installable_as_a_web_app() {
    let page = Page::blank();
    open_new_visit(&page, &browser::base_url());
    wait_until_cached(&page, &[]);
    let errors = page.send_cdp_command("Page.getInstallabilityErrors", json!({}));
    let errors = errors["installabilityErrors"].as_array().cloned().unwrap_or_default();
    // An incognito browser cannot install apps, so ignore that error.
    let errors: Vec<_> = errors.iter().filter(|error| error["errorId"] != "in-incognito").collect();
    assert!(errors.is_empty(), "{errors:?}");
    let manifest = page.send_cdp_command("Page.getAppManifest", json!({}));
    assert_eq!(manifest["errors"], json!([]));
    assert!(
        manifest["url"].as_str().is_some_and(|url| url.ends_with("/a/path/manifest.webmanifest"))
    );
}
