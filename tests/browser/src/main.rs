//! Browser tools for developers: `cargo xtask shot` takes screenshots, and `cargo xtask bench` runs the page's
//! benchmarks.

use browser::{Page, frame_timing, loading};
use clap::{Parser, Subcommand};
use serde_json::json;
use std::path::PathBuf;
use std::time::Duration;

#[derive(Parser)]
#[command(name = "cargo xtask", bin_name = "cargo xtask")]
struct Cli {
    #[command(subcommand)]
    task: Task,
}

#[derive(Subcommand)]
enum Task {
    /// Take a screenshot of the page, after performing some actions on it.
    ///
    /// Actions: `click:NAME`, `tap:NAME`, `press:KEY` (Space, Shift+Tab, k), `keys:TEXT`, `set:NAME=VALUE`,
    /// `media:FEATURE=VALUE` (forced-colors=active), `wait:TEXT` (until the page shows it), `for:MILLISECONDS`,
    /// `eval:JAVASCRIPT`. NAME is a control's accessible name, or a prefix of it followed by ….
    Shot {
        /// The route, such as `#/lab/raft`; "" is the catalogue.
        route: String,
        /// Width and height of the viewport: 1280x800, 390x844.
        #[arg(value_parser = parse_size)]
        size: (u32, u32),
        /// The PNG file to write.
        picture: PathBuf,
        /// light or dark
        #[arg(long, default_value = "light")]
        theme: String,
        /// An action to perform before the screenshot; may be repeated.
        #[arg(long = "do", value_name = "ACTION")]
        acts: Vec<String>,
        /// Slow the CPU down by this factor.
        #[arg(long, default_value_t = 1)]
        slower: u32,
        /// Also print all controls by role and name.
        #[arg(long)]
        controls: bool,
        /// Also print the visible text.
        #[arg(long)]
        text: bool,
    },
    /// Run the page's benchmarks, measure its frame and loading times, and print both as JSON.
    Bench,
}

fn main() {
    match Cli::parse().task {
        Task::Shot { route, size, picture, theme, acts, slower, controls, text } => {
            let page = Page::blank();
            page.set_viewport_size(size.0, size.1);
            page.set_color_scheme(&theme);
            page.goto(&route);
            page.wait_for_next_frame();
            page.throttle_cpu(f64::from(slower));
            acts.iter().for_each(|act| perform_action(&page, act));
            page.wait_for_next_frame();
            page.screenshot(&picture);
            println!("{}", picture.display());

            if controls {
                page.controls().iter().for_each(|control| println!("{control}"));
            }
            if text {
                println!("{}", page.text());
            }

            for error in page.console_errors() {
                println!("console: {error}");
            }
        }
        Task::Bench => {
            let page = Page::open("#/bench");
            page.set_timeout(Duration::from_secs(600));
            page.wait_until(
                "the page's benchmarks to end (the contract: #bench-result with data-done=\"true\")",
                "document.getElementById('bench-result')?.dataset.done === 'true'",
            );

            let mut all =
                page.eval("JSON.parse(document.getElementById('bench-result').textContent)");
            let results = all["results"].as_array_mut().expect("`results` is a list");
            for (id, ns) in [1, 4]
                .into_iter()
                .flat_map(|slower| {
                    [
                        frame_timing::measure_raft(slower),
                        frame_timing::measure_fifty_swim_members(slower),
                    ]
                    .concat()
                })
                .chain(frame_timing::measure_main_pages())
                .chain(frame_timing::measure_what_if())
                .chain(frame_timing::measure_heavy_traffic())
                .chain(frame_timing::measure_hands())
                .chain(frame_timing::measure_full_lanes())
                .chain(frame_timing::measure_slowest_step())
                .chain(frame_timing::measure_steps_at_high_load())
                .chain(frame_timing::measure_stories())
                .chain(loading::measure_load_times())
            {
                results.push(json!({ "id": id, "ns": ns }));
            }
            println!("{all}");
        }
    }
}

fn perform_action(page: &Page, action: &str) {
    let (verb, argument) = action.split_once(':').unwrap_or((action, ""));
    match verb {
        "click" => page.click(argument),
        "tap" => page.touch_tap(argument),
        "press" => page.press_key(argument),
        "keys" => page.type_text(argument),
        "set" => {
            let (name, value) = argument.split_once('=').expect("expected set:NAME=VALUE");
            page.set_value(name, value);
        }
        "media" => {
            let (feature, value) = argument.split_once('=').expect("expected media:FEATURE=VALUE");
            page.emulate_media(feature, value);
        }
        "wait" => page.wait_for_text(argument),
        "for" => {
            let milliseconds: f64 = argument.parse().expect("expected for:MILLISECONDS");
            let start = page.eval("performance.now()").as_f64().expect("the page has a clock");
            page.wait_until(
                "time to pass",
                &format!("performance.now() > {}", start + milliseconds),
            );
        }
        "eval" => println!("{}", page.eval(argument)),
        _ => panic!("there is no action \"{verb}\"; `cargo xtask shot --help` lists them"),
    }
}

fn parse_size(text: &str) -> Result<(u32, u32), String> {
    let parts = text
        .split_once('x')
        .and_then(|(width, height)| Some((width.parse().ok()?, height.parse().ok()?)));
    parts.ok_or_else(|| "a size is WIDTHxHEIGHT, such as 1280x800".to_owned())
}
