//! Tests offline use of visited pages, and of a full copy of the site.

use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::thread;

use super::site::{
    Proxy, SECOND_BUILD_DIR, copy_site, make_second_build, open_new_visit, wait_until_cached,
};
use browser::Page;
use faultline_build::output::relative_files;
use faultline_server::{Server, Site, without_offline_copy};
use serde_json::json;

/// Opens a lab as a new visit and plays a step. Returns whether the page is from the second build.
fn play(page: &Page, network: &Proxy, lab: &str) -> bool {
    open_new_visit(page, &format!("{}?again=1#/lab/{lab}", network.url));
    page.click("Explore");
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
    let network = Proxy::start(&browser::base_url());
    let page = Page::blank();
    play(&page, &network, "raft");
    wait_until_cached(&page, &["inside.wasm"]);
    let size = |url: &String| {
        let file = browser::dist_dir().join(&url[network.url.len()..]);
        file.with_added_extension("br").metadata().or(file.metadata()).unwrap().len()
    };
    let urls = cached_urls(&page);
    assert!(urls.iter().map(size).sum::<u64>() <= 1_610_000, "{urls:?}");
    network.disconnect();
    // A shared link goes through the lab's landing page.
    page.goto_url(&format!("{}lab/raft/#seed=7", network.url));
    page.click("Step");
    assert!(page.route().starts_with("#/lab/raft?seed=7"), "{}", page.route());

    network.stall();
    play(&page, &network, "raft");
}

#[test]
fn an_update_that_drops_a_file_is_shown_and_what_is_opened_next_is_kept() {
    let site = copy_site("updated-site");
    let network = Proxy::start(&browser::serve(&site));
    let page = Page::blank();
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
    let network = Proxy::start(&browser::serve(&site));
    let page = Page::blank();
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
    let file = site.join(SECOND_BUILD_DIR).join("ecc.wasm");
    let aside = site.join("aside");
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

    let pictures = relative_files(&site).unwrap().into_iter().filter(|it| it.ends_with(".png"));
    let kept = cached_urls(&page);
    let (previews, others): (Vec<_>, Vec<_>) = pictures.partition(|it| it.starts_with("lab/"));
    let is_kept = |file: &String| kept.contains(&format!("{}{file}", network.url));
    assert!(others.iter().any(|it| it.starts_with("manual/")) && others.iter().all(is_kept));
    assert!(!previews.iter().any(is_kept));
}

/// Starts an application that answers `?status=N` with that status, has the released worker if asked to, and has no
/// other script. Returns its URL.
fn start_other_application(has_released_worker: bool) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}/a/path/", listener.local_addr().unwrap());
    let answer = move |mut stream: std::net::TcpStream| {
        let head =
            BufReader::new(&stream).lines().map_while(Result::ok).take_while(|it| !it.is_empty());
        let request = head.collect::<Vec<_>>().into_iter().next().unwrap_or_default();
        let (status, kind, body) = match request.split_once("?status=") {
            Some((_, rest)) => (&rest[..3], "html", "another application"),
            None if request.contains("/sw.js") && has_released_worker => {
                ("200", "javascript", include_str!("../../../released/5994bf03/sw.js"))
            }
            None => ("404", "html", "not found"),
        };

        // The browser may have closed the connection.
        _ = write!(
            stream,
            "HTTP/1.1 {status} Mock\r\nContent-Type: text/{kind}\r\nCache-Control: no-store\r\nConnection: close\r\n\r\n{body}"
        );
    };

    thread::spawn(move || {
        listener.incoming().flatten().for_each(|it| drop(thread::spawn(move || answer(it))))
    });
    url
}

fn statuses(page: &Page, files: &[&str]) -> serde_json::Value {
    page.eval_async(&format!(
        "Promise.all({files:?}.map(async (it) => (await fetch(it)).status)).then(done)"
    ))
}

/// Returns a proxy whose address the worker of 5994bf03 controls. It has kept an answer of another application.
fn install_released_worker(page: &Page) -> Proxy {
    let network = Proxy::start(&start_other_application(true));
    page.goto_url(&format!("{}?status=200", network.url));
    page.eval("void navigator.serviceWorker.register('sw.js')");
    page.wait_until("the released worker", "navigator.serviceWorker.controller");
    statuses(page, &["api/user?status=200"]);
    page.wait_until("its stale answer", "(fetch('api/user?status=404').then((it) => self.status404 = it.status), self.status404 === 200)");
    network
}

const WORKER_COUNT_JS: &str = "(navigator.serviceWorker.getRegistrations().then((it) => self.workers = it.length), self.workers)";

#[test]
fn another_application_at_the_address_gets_its_own_answers() {
    let page = Page::blank();
    let network = install_released_worker(&page);
    network.switch_to(&browser::base_url());
    open_new_visit(&page, &format!("{}#/about", network.url));
    wait_until_cached(&page, &[]);
    page.wait_until(
        "the new worker",
        "(caches.match('api/user').then((it) => self.isGone = !it), self.isGone)",
    );

    network.switch_to(&start_other_application(false));
    let files = ["api/user?status=404", "api/user?status=500", "./?status=404", "./?status=500"];
    assert_eq!(statuses(&page, &files), json!([404, 500, 404, 500]));
    page.wait_until("no worker", &format!("{WORKER_COUNT_JS} === 0"));
    page.console_errors();
}

#[test]
fn the_command_lines_server_removes_a_released_worker_and_registers_none() {
    let dist = browser::dist_dir();
    let read = |name: String| (&*name.clone().leak(), &*fs::read(dist.join(name)).unwrap().leak());
    let names = relative_files(dist)
        .unwrap()
        .into_iter()
        .filter(|it| !it.ends_with(".br") && !it.ends_with(".gz"));
    let files = without_offline_copy(names.map(read).collect::<Vec<_>>().leak());
    let server = Server::start(Site::Files(files), 0, "a/path/").unwrap();

    let page = Page::blank();
    let network = install_released_worker(&page);
    network.switch_to(&server.url());
    open_new_visit(&page, &format!("{}#/about", network.url));
    page.wait_until("no worker", &format!("{WORKER_COUNT_JS} === 0"));
    assert_eq!(page.eval_async("caches.keys().then(done)"), json!([]));
    assert_eq!(page.eval("'offlineCopy' in self"), false);
    page.console_errors();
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
