//! Operates every route at random, by pointer and by keyboard. The page must not crash or log an error.

use browser::Page;
use serde_json::json;
use std::time::Duration;

/// Returns the number of random actions per route. The environment variable `FAULTLINE_FUZZ` overrides the default.
fn actions_per_route() -> u32 {
    let asked = std::env::var("FAULTLINE_FUZZ").ok().and_then(|asked| asked.parse().ok());
    asked.unwrap_or(50)
}

/// Returns one route of each kind, plus a route for each sampled lab. The labs' routes alternate between standalone and
/// embedded.
fn routes_to_fuzz() -> Vec<String> {
    let labs = crate::sample::labs_under_test().enumerate().map(|(turn, lab)| match turn % 2 {
        0 => format!("#/lab/{}", lab.id),
        _ => format!("#/embed/lab/{}", lab.id),
    });
    let pairs = faultline::labs::ALL.iter().filter_map(|lab| lab.pair);
    let pairs = pairs.map(|pair| format!("#/compare/{}", pair.name.id));
    let others = ["#/", "#/glossary", "#/keys", "#/about", "#/embed/compare/raft"];
    others.map(str::to_string).into_iter().chain(pairs).chain(labs).collect()
}

fn fuzz_all_routes(fuzz_option: &str) {
    let page = Page::blank();
    page.set_timeout(Duration::from_secs(10 + u64::from(actions_per_route()) / 5));
    page.send_cdp_command("Browser.setDownloadBehavior", json!({ "behavior": "deny" }));
    for (seed, route) in routes_to_fuzz().into_iter().enumerate() {
        page.goto_url("about:blank");
        page.goto_url(&format!("{}{route}?ui=full&{fuzz_option}={seed}", browser::base_url()));
        let done = format!(
            "document.documentElement.dataset.fuzzed >= {} || !!document.querySelector('.failed')",
            actions_per_route()
        );

        page.wait_until(&format!("the acts at {route}, {fuzz_option}={seed}"), &done);
        let failed = page.eval("document.querySelector('.failed textarea')?.value ?? ''");
        assert_eq!(failed, "", "{route}, {fuzz_option}={seed}");
        assert_eq!(page.console_errors(), [""; 0], "{route}, {fuzz_option}={seed}");
    }
}

#[test]
fn random_pointer_input_causes_no_error() {
    fuzz_all_routes("fuzz");
}

#[test]
fn random_keyboard_input_causes_no_error() {
    fuzz_all_routes("fuzzboard");
}
