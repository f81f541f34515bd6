//! Runs the benchmarks natively and in the browser, and takes screenshots.
//!
//! The native benchmarks in `benches/` use criterion. In the browser, the page `#/bench` runs the same workloads and
//! then shows this element:
//!
//! ```html
//! <pre id="bench-result" data-done="true">{"results": [{"id": "raft/record", "ns": 81234.5}]}</pre>
//! ```
//!
//! `id` is criterion's full name of the benchmark, and `ns` is the median time of one iteration in nanoseconds. A
//! benchmark may exist only natively or only in the browser. A ratio is printed for each benchmark that exists in both.
//! Finally, the main thread's work for each frame, frame times and input latency are measured, also with a throttled
//! processor. The load times of first visits are measured over a slow connection.

use anyhow::{Context, Result, bail};
use faultline_build::setup;
use faultline_build::shell::{cargo_command, run, target_dir};
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::SystemTime;

/// The results of one benchmark.
#[derive(Default)]
struct BenchResult {
    /// Median time of one iteration in the native build, in nanoseconds.
    native_ns: Option<f64>,
    wasm_ns: Option<f64>,
    /// Number of events or seeks per iteration.
    elements_per_iteration: Option<f64>,
}

pub fn run_benchmarks(dist: &Path) -> Result<()> {
    setup::ensure_chromium()?;

    let started = SystemTime::now();
    run(cargo_command().args(["bench", "--package", "faultline", "--bench", "*"]))?;
    let mut results = BTreeMap::new();
    read_native_results(&target_dir().join("criterion"), started, &mut results)?;

    eprintln!("\nRunning the benchmarks in headless Chromium …");
    let mut browser = browser_command(dist);
    let output = browser.arg("bench").stdout(Stdio::piped()).spawn()?.wait_with_output()?;
    if !output.status.success() {
        bail!("the page's benchmarks did not finish");
    }
    read_wasm_results(&String::from_utf8_lossy(&output.stdout), &mut results)?;

    print_table(&results);
    Ok(())
}

/// Takes a screenshot of the page.
pub fn take_screenshot(dist: &Path, args: &[String]) -> Result<()> {
    run(browser_command(dist).arg("shot").args(args))
}

fn browser_command(dist: &Path) -> Command {
    let mut command = cargo_command();
    command.args(["run", "--quiet", "--package", "browser", "--"]);
    command.env("FAULTLINE_DIST", dist);
    command
}

/// Reads what criterion has written since `started`: `…/NAME/new/{benchmark,estimates}.json`.
fn read_native_results(
    folder: &Path,
    started: SystemTime,
    results: &mut BTreeMap<String, BenchResult>,
) -> Result<()> {
    for entry in fs::read_dir(folder)
        .with_context(|| format!("no criterion results in {}", folder.display()))?
    {
        let path = entry?.path();
        if !path.is_dir() {
            continue;
        }

        let estimates = path.join("estimates.json");
        let fresh = || anyhow::Ok(fs::metadata(&estimates)?.modified()? >= started);
        if !(path.ends_with("new") && estimates.exists()) {
            read_native_results(&path, started, results)?;
        } else if fresh()? {
            let benchmark: Value = serde_json::from_slice(&fs::read(path.join("benchmark.json"))?)?;
            let estimates: Value = serde_json::from_slice(&fs::read(&estimates)?)?;
            let id =
                benchmark["full_id"].as_str().context("a criterion result has no `full_id`")?;
            let figure = results.entry(id.to_owned()).or_default();
            figure.native_ns = estimates["median"]["point_estimate"].as_f64();
            figure.elements_per_iteration = benchmark["throughput"]["Elements"].as_f64();
        }
    }
    Ok(())
}

fn read_wasm_results(json: &str, results: &mut BTreeMap<String, BenchResult>) -> Result<()> {
    let json: Value =
        serde_json::from_str(json).with_context(|| format!("#bench-result is not JSON: {json}"))?;
    for result in json["results"].as_array().context("#bench-result has no `results`")? {
        let id = result["id"].as_str().context("a result of #bench-result has no `id`")?;
        let ns = result["ns"].as_f64().context("a result of #bench-result has no `ns`")?;
        results.entry(id.to_owned()).or_default().wasm_ns = Some(ns);
    }
    Ok(())
}

fn print_table(results: &BTreeMap<String, BenchResult>) {
    println!(
        "\n{:<40}{:>14}{:>14}{:>12}{:>14}",
        "benchmark", "native", "wasm", "wasm speed", "wasm items/s"
    );
    for (id, BenchResult { native_ns: native, wasm_ns: wasm, elements_per_iteration: elements }) in
        results
    {
        let time = |ns: &Option<f64>| ns.map_or("–".into(), |ns| format!("{:.1} µs", ns / 1e3));
        let ratio = native
            .zip(*wasm)
            .map_or("–".into(), |(native, wasm)| format!("{:.2} ×", native / wasm));
        let rate =
            elements.zip(*wasm).map_or("–".into(), |(n, wasm)| format!("{:.0}", n / wasm * 1e9));
        println!("{id:<40}{:>14}{:>14}{ratio:>12}{rate:>14}", time(native), time(wasm));
    }
}
