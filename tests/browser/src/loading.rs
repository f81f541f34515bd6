//! Measures first visits over a slow connection.

use crate::{Page, base_url};
use serde_json::json;

/// Bandwidth in bytes per second (1.6 Mbit/s), and latency in milliseconds.
const BANDWIDTH_BYTES_PER_SEC: u32 = 200_000;
const LATENCY_MS: u32 = 150;

/// Number of visits to each route.
const VISITS_PER_ROUTE: usize = 3;

/// For each measurement: its name, the route, and a selector for the element that it waits for.
const MILESTONES: [(&str, &str, &str); 3] = [
    ("front-page-readable", "", ".tile a"),
    ("lab-picture", "#/lab/raft", ".still-stage, [data-stage]"),
    ("lab-plays", "#/lab/raft", "[data-playing=true]"),
];

/// Returns `(name, nanoseconds)` for three median times: until the front page is readable, until a lab shows its first
/// picture, and until the lab plays.
pub fn measure_load_times() -> Vec<(String, f64)> {
    let median = |(name, route, selector): (&str, &str, &str)| {
        let mut times = [(); VISITS_PER_ROUTE].map(|()| first_visit_ms(route, selector));
        times.sort_by(f64::total_cmp);
        (format!("page/throttled/{name}"), times[VISITS_PER_ROUTE / 2] * 1e6)
    };
    MILESTONES.map(median).to_vec()
}

/// Opens a route with an empty cache, and returns the time of the first frame in which the element that matches
/// `selector` is visible.
fn first_visit_ms(route: &str, selector: &str) -> f64 {
    let page = Page::blank();
    page.emulate_media("prefers-reduced-motion", "no-preference");
    let watch = format!(
        "(function look() {{ if (document.querySelector('{selector}')?.checkVisibility()) \
         globalThis.shownAt = performance.now(); else requestAnimationFrame(look); }})()"
    );

    page.send_cdp_command("Page.addScriptToEvaluateOnNewDocument", json!({ "source": watch }));
    page.send_cdp_command("Network.enable", json!({}));
    page.send_cdp_command("Network.clearBrowserCache", json!({}));

    let connection = json!({
        "offline": false, "latency": LATENCY_MS, "downloadThroughput": BANDWIDTH_BYTES_PER_SEC, "uploadThroughput": -1,
    });
    page.send_cdp_command("Network.emulateNetworkConditions", connection);
    page.goto_url(&format!("{}{route}", base_url()));
    page.wait_until(selector, "globalThis.shownAt");
    page.eval("shownAt").as_f64().expect("the page has a clock")
}
