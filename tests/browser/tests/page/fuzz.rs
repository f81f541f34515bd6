//! Somebody without a plan plays with every place of the page, by pointer and by keys. Whatever they do,
//! nothing fails and the console has no error.

use browser::Page;
use faultline::labs::PAIRS;
use serde_json::json;
use std::time::Duration;

/// How often something is done at each place; `FAULTLINE_FUZZ=10000` for more.
fn acts() -> u32 {
    let asked = std::env::var("FAULTLINE_FUZZ").ok().and_then(|asked| asked.parse().ok());
    asked.unwrap_or(50)
}

/// Every kind of place, and the sampled labs, by turns in a frame and not.
fn places() -> Vec<String> {
    let labs = crate::sample::labs().enumerate().map(|(turn, lab)| match turn % 2 {
        0 => format!("#/lab/{}", lab.id),
        _ => format!("#/embed/lab/{}", lab.id),
    });
    let pairs = PAIRS.iter().map(|pair| format!("#/compare/{}", pair.id));
    let others = ["#/", "#/glossary", "#/keys", "#/about", "#/embed/compare/raft"];
    others.map(str::to_string).into_iter().chain(pairs).chain(labs).collect()
}

fn plays(by: &str) {
    let page = Page::blank();
    page.set_patience(Duration::from_secs(10 + u64::from(acts()) / 5));
    page.cdp("Browser.setDownloadBehavior", json!({ "behavior": "deny" }));
    for (seed, place) in places().into_iter().enumerate() {
        page.goto_url("about:blank");
        page.goto_url(&format!("{}{place}?ui=full&{by}={seed}", browser::address()));
        let done = format!(
            "document.documentElement.dataset.fuzzed >= {} || !!document.querySelector('.failed')",
            acts()
        );
        page.wait_until(&format!("the acts at {place}, {by}={seed}"), &done);
        let failed = page.eval("document.querySelector('.failed textarea')?.value ?? ''");
        assert_eq!(failed, "", "{place}, {by}={seed}");
        assert_eq!(page.console_errors(), [""; 0], "{place}, {by}={seed}");
    }
}

#[test]
fn whatever_somebody_points_at_nothing_fails() {
    plays("fuzz");
}

#[test]
fn whatever_somebody_presses_nothing_fails() {
    plays("fuzzboard");
}
