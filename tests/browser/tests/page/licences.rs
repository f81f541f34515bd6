//! The version and the licence notices in the site and in the single-file build.

use browser::Page;
use faultline_build::{editor, notices, output};
use std::fs;

fn assert_about_page_shows_the_licences(page: &Page) {
    page.click("Licences and third-party notices");
    page.wait_until("the licences", "!!document.querySelector('main pre')");
    let shown = page.eval("document.querySelector('main pre').textContent");
    assert!(shown == notices::read().unwrap(), "the page shows another text");
    assert_eq!(page.console_errors(), [""; 0]);
}

#[test]
fn the_site_downloads_the_licences_only_on_request() {
    let page = Page::open("#/about");
    let is_downloaded = "performance.getEntriesByType('resource').some(({ name }) => name.endsWith('/licences.txt'))";
    assert_eq!(page.eval(is_downloaded), false);
    assert_about_page_shows_the_licences(&page);
    page.wait_until("the download", is_downloaded);
}

#[test]
fn the_single_file_contains_the_licences() {
    let page = Page::blank();
    let file = browser::dist_dir().join("faultline.html");
    page.goto_url(&format!("{}#/about", browser::file_url(&file)));
    assert_about_page_shows_the_licences(&page);
}

#[test]
fn the_editor_script_begins_with_the_copyright_lines_of_its_libraries() {
    let files = output::list_files_recursively(browser::dist_dir()).unwrap();
    let script = files.iter().find(|file| file.ends_with(editor::SCRIPT_FILE_NAME)).unwrap();
    let script = fs::read_to_string(script).unwrap();
    let (banner, _) = script.strip_prefix("/*!").unwrap().split_once("*/").unwrap();
    // CodeMirror, Lezer, crelt, w3c-keyname and find-cluster-break.
    for years in ["2018-2021", "2018", "2020", "2016", "2024"] {
        assert!(banner.contains(&format!("Copyright (C) {years} by")), "{years}: {banner}");
    }
}

#[test]
fn the_about_page_shows_the_version() {
    Page::open("#/about").wait_for_text(concat!("Version ", env!("CARGO_PKG_VERSION"), "."));
}
