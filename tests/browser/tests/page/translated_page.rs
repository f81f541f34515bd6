//! Everything on a learner's path is translatable, and the layout has room for the translations.

use std::collections::BTreeSet;
use std::time::Duration;

use browser::Page;
use faultline_testkit::languages::unmarked_words;
use serde_json::json;

use crate::layout::{MISPLACED_ELEMENTS_JS, VIEWPORT_SIZES};
use crate::sample::{is_full_run, labs_under_test};

const TOURS_JS: &str = include_str!("translated_page.js");
const LESSON: &str = "learn/leader-in-the-minority?";
const SHIFT: &str = "learn/outage-1?";

/// The ids of the parts in the builder's first design and in the shift.
const PART_NAMES: &[&str] = &["cache", "items", "people", "postlist", "visitors", "web"];

fn lab_route(id: &str) -> String {
    format!("lab/{id}?seed=1&")
}

/// Opens a route that ends with `?` or `&`.
fn open(page: &Page, route: &str, tag: &str) {
    page.goto(&format!("#/{route}lang={tag}"));
    page.wait_until(tag, &format!("document.documentElement.lang === '{tag}' && !document.querySelector('#loading, .later[role=status]')"));
}

fn page_without_motion() -> Page {
    let page = Page::blank();
    page.emulate_media("prefers-reduced-motion", "reduce");
    page
}

/// Takes a tour from [`TOURS_JS`] on each route in the pseudo-locale, and reports all English words together.
fn assert_translated(tours: impl IntoIterator<Item = (String, &'static str)>) {
    let page = page_without_motion();
    page.set_viewport_size(1440, 900);

    // A whole tour is one script.
    page.set_timeout(Duration::from_secs(180));
    let mut findings = Vec::new();
    let mut reported = BTreeSet::new();
    for (route, tour) in tours {
        open(&page, &route, "qps");
        let result =
            page.eval_async(&format!("const take = {TOURS_JS} take('{tour}').then(done);"));
        let (texts, error): (Vec<(String, String)>, Option<String>) =
            serde_json::from_value(result).unwrap();
        assert!(error.is_some() || texts.len() > 10, "{route} has too little text: {texts:?}");

        findings.extend(error.map(|error| format!("{route}: {error}")));
        let shows_design = route == SHIFT || route == lab_route("system");
        for (text, element) in texts {
            // A command is the protocol's data.
            let text =
                text.replace("docs/translating.md", "").replace("qps", "").replace("“put x 1”", "");
            let mut words = unmarked_words(&text);
            words.retain(|word| {
                !(shows_design && PART_NAMES.contains(&word.to_lowercase().as_str()))
            });

            let finding = format!("{words:?} in the {element}");
            if !words.is_empty() && reported.insert(finding.clone()) {
                findings.push(format!("{route}: {finding}: “{text}”"));
            }
        }
    }

    assert!(findings.is_empty(), "{} findings:\n{}", findings.len(), findings.join("\n"));
}

#[test]
fn the_front_page_glossary_and_labs_have_no_unmarked_words() {
    let pages = ["?", "glossary?"].map(|route| (route.into(), "look"));
    let labs = labs_under_test().map(|lab| (lab_route(lab.id), "lab"));
    assert_translated(pages.into_iter().chain(labs));
}

#[test]
fn menus_dialogs_a_lesson_and_a_shift_have_no_unmarked_words() {
    assert_translated([
        (lab_route("raft"), "menus"),
        (LESSON.into(), "lesson"),
        (SHIFT.into(), "shift"),
    ]);
}

#[test]
fn translated_elements_do_not_overlap_or_overflow() {
    let labs = labs_under_test().filter(|lab| is_full_run() || ["raft", "shed"].contains(&lab.id));
    let mut routes: Vec<String> = labs.map(|lab| lab_route(lab.id)).collect();
    routes.push("?".into());
    if is_full_run() {
        routes.extend(["glossary?", LESSON, SHIFT].map(String::from));
    }

    let page = page_without_motion();
    let mut findings = Vec::new();
    for tag in ["qps", "es", "zh-CN"] {
        for route in &routes {
            open(&page, route, tag);
            for (width, height) in VIEWPORT_SIZES {
                page.set_viewport_size(width, height);
                (0..3).for_each(|_| page.wait_for_next_frame());

                // Only a lab must fit the window's height.
                let misplaced = if route.starts_with("lab/") {
                    page.wait_until("the picture", "document.querySelector('.stage text')");
                    page.eval(MISPLACED_ELEMENTS_JS)
                } else {
                    json!([])
                };

                let excess = page
                    .eval(&format!("Math.max(0, document.documentElement.scrollWidth - {width})"));
                if misplaced != json!([]) || excess != 0 {
                    findings.push(format!(
                        "{route}lang={tag} at {width}: {excess} px too wide, {misplaced}"
                    ));
                }
            }
        }
    }

    assert!(findings.is_empty(), "{}", findings.join("\n"));
}
