//! Developer pages: the benchmarks, and a self-test that checks determinism in this browser.
//!
//! Both run in short time slices, so that the page stays responsive.

use gloo_timers::callback::Timeout;
use yew::prelude::{Component, Context, Html, Properties, html};

use faultline_kit::Lab;
use faultline_play::diagnostics::bench::{WORKLOADS, Workload};
use faultline_play::diagnostics::selftest;

use super::browser;
use super::chunk::chunk;
use super::fuzz;
use super::number::decimal;

/// How long one workload is measured, in milliseconds.
const MEASUREMENT_DURATION_MS: f64 = 1_500.0;
/// Length of a time slice in milliseconds. A slice always finishes its last iteration, so it may run longer.
const SLICE_MS: f64 = 100.0;
/// Minimum and maximum number of iterations per workload.
const ITERATION_LIMITS: (usize, usize) = (5, 2_000);

/// Entry points of the developer tools.
#[derive(Clone, Copy)]
pub struct DiagnosticsEntryPoints {
    /// Renders the self-test if the first argument is `true`, and otherwise the benchmarks. Both use the given labs.
    pub render: fn(bool, Vec<&'static Lab>) -> Html,
    /// Starts the UI fuzzer with the options in a URL hash.
    pub start_fuzzer: fn(&str),
}

chunk! {
    pub DIAGNOSTICS: DiagnosticsEntryPoints = DiagnosticsEntryPoints { render, start_fuzzer: fuzz::start }, in machine
}

fn render(is_self_test: bool, labs: Vec<&'static Lab>) -> Html {
    html! { <Diagnostics key={is_self_test.to_string()} {is_self_test} {labs} /> }
}

/// Runs the self-test or the benchmarks in time slices, and shows the results.
struct Diagnostics {
    result_lines: Vec<String>,
    /// The workload that is being measured.
    current_measurement: Option<Measurement>,
    /// Timer for the next slice.
    slice_timer: Option<Timeout>,
}

#[derive(Properties, PartialEq)]
struct DiagnosticsProps {
    /// `true` for the self-test, `false` for the benchmarks.
    pub is_self_test: bool,
    pub labs: Vec<&'static Lab>,
}

impl DiagnosticsProps {
    fn result_count(&self) -> usize {
        if self.is_self_test {
            selftest::runs(faultline_kit::catalogue::listing().len()) as usize
        } else {
            WORKLOADS.len()
        }
    }
}

impl Component for Diagnostics {
    /// Runs the next slice.
    type Message = ();
    type Properties = DiagnosticsProps;

    fn create(ctx: &Context<Diagnostics>) -> Diagnostics {
        let mut diagnostics =
            Diagnostics { result_lines: Vec::new(), current_measurement: None, slice_timer: None };
        diagnostics.schedule_slice(ctx);
        diagnostics
    }

    fn update(&mut self, ctx: &Context<Diagnostics>, (): ()) -> bool {
        let line = self.run_slice(ctx.props());
        let is_new = line.is_some();
        self.result_lines.extend(line);
        self.schedule_slice(ctx);
        is_new
    }

    fn view(&self, ctx: &Context<Diagnostics>) -> Html {
        let props = ctx.props();
        let done = (self.result_lines.len() == props.result_count()).to_string();
        let progress = format!("{} of {}", self.result_lines.len(), props.result_count());
        let lines = self.result_lines.join(",\n");

        if props.is_self_test {
            html! {
                <main class="page">
                    <h1>{ "Self-test" }</h1>
                    <p>{ progress }{ " runs. Each line must be the same on every machine." }</p>
                    <pre id="selftest-result" class="code" data-done={done}>{ format!("[\n{lines}\n]") }</pre>
                </main>
            }
        } else {
            html! {
                <main class="page">
                    <h1>{ "Benchmarks" }</h1>
                    <p>{ progress }{ " measured." }</p>
                    <pre id="bench-result" class="code" data-done={done}>
                        { format!("{{\"results\": [\n{lines}\n]}}") }
                    </pre>
                </main>
            }
        }
    }
}

impl Diagnostics {
    /// Runs one slice. Returns a result line if a workload or a self-test run has finished.
    fn run_slice(&mut self, props: &DiagnosticsProps) -> Option<String> {
        let index = self.result_lines.len();
        if props.is_self_test {
            return Some(run_selftest(index as u64, &props.labs));
        }

        let workload = &WORKLOADS[index];
        let Some(measuring) = &mut self.current_measurement else {
            let Some(lab) = props.labs.iter().find(|lab| lab.id == workload.lab) else {
                return Some(String::new());
            };
            self.current_measurement = Some(Measurement::new(workload, lab));
            return None;
        };

        measuring.advance();
        let line = measuring.is_done().then(|| measuring.result_json(workload))?;
        self.current_measurement = None;
        Some(line)
    }

    /// Schedules the next slice after a short delay, so that the browser can paint.
    fn schedule_slice(&mut self, ctx: &Context<Diagnostics>) {
        let link = ctx.link().clone();
        let more = self.result_lines.len() < ctx.props().result_count();
        self.slice_timer = more.then(|| Timeout::new(20, move || link.send_message(())));
    }
}

/// Executes one self-test run and returns its digest as a JSON object.
fn run_selftest(index: u64, labs: &[&'static Lab]) -> String {
    let selftest::SelfTestResult { setup, steps, digest } = selftest::run(index, labs);
    format!("{{\"setup\": \"{setup}\", \"steps\": {steps}, \"digest\": \"{digest}\"}}")
}

/// A benchmark in progress. `sorted_times_ms` holds the iteration times in milliseconds, in ascending order.
struct Measurement {
    run_iteration: Box<dyn FnMut()>,
    sorted_times_ms: Vec<f64>,
    elapsed_ms: f64,
}

impl Measurement {
    fn new(workload: &Workload, lab: &'static Lab) -> Measurement {
        let mut iteration = (workload.prepare)(lab);
        iteration();
        Measurement { run_iteration: iteration, sorted_times_ms: Vec::new(), elapsed_ms: 0.0 }
    }

    fn is_done(&self) -> bool {
        let (least, most) = ITERATION_LIMITS;
        let count = self.sorted_times_ms.len();
        count >= least && (self.elapsed_ms >= MEASUREMENT_DURATION_MS || count >= most)
    }

    fn advance(&mut self) {
        let until = self.elapsed_ms + SLICE_MS;
        while self.elapsed_ms < until && !self.is_done() {
            let before = browser::now_ms();
            (self.run_iteration)();
            let time = browser::now_ms() - before;
            let index = self.sorted_times_ms.partition_point(|known| *known < time);
            self.sorted_times_ms.insert(index, time);
            self.elapsed_ms += time;
        }
    }

    /// Returns the median iteration time as a JSON object.
    fn result_json(&self, workload: &Workload) -> String {
        let ns = self.sorted_times_ms[self.sorted_times_ms.len() / 2] * 1e6;
        let Workload { id, elements, .. } = workload;
        let each = decimal(ns / *elements as f64, 1);
        let ns = decimal(ns, 0);
        format!("{{\"id\": \"{id}\", \"ns\": {ns}, \"elements\": {elements}, \"ns_each\": {each}}}")
    }
}
