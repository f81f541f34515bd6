//! The "Many seeds" dialog: runs one script with many seeds and shows the distribution of the results.
//!
//! Results appear as runs finish, and the user can stop the batch.

use yew::prelude::{
    Callback, Component, Context, Event, Html, MouseEvent, Properties, SubmitEvent, html,
};

use faultline_kit::{Lab, Setup, Study};
use faultline_play::batch::{
    Axes, Batch, BatchPart, Chart, Curve, Curves, Distribution, Measure, SIDE, Shape, Sweep, Tick,
    figures, setup_difference,
};
use faultline_play::jobs::run_serialized;
use faultline_play::narrate::capital;
use faultline_play::script::{self, values};
use faultline_play::{Limits, labels};
use faultline_sim::Metric;

use super::browser;
use super::chunk::chunk;
use super::jobs::{JobRunner, TaskFn, TaskKind};
use super::route::script_hash;
use super::state::{Msg, NotifyMsg};

/// Maximum number of setups compared at once.
const MAX_COMPARED_SETUPS: usize = 7;
/// Maximum number of rows in the table of runs.
const MAX_LISTED_RUNS: usize = 400;

#[derive(Properties, PartialEq)]
pub struct SeedsProps {
    /// Initial text of the script to run with each seed.
    pub initial_script: String,
    pub lab: &'static Lab,
    pub dispatch: Callback<Msg>,
}

chunk! {
    /// The dialog's chunk, downloaded when the dialog is first opened.
    pub SEEDS: SeedsChunk = SeedsChunk { view, run_task: |task| run_serialized::<BatchPart>(task).ok() }, in seeds
}

/// The entry points of the chunk.
#[derive(Clone, Copy)]
pub struct SeedsChunk {
    pub view: fn(String, &'static Lab, Callback<Msg>) -> Html,
    pub run_task: TaskFn,
}

fn view(initial_script: String, lab: &'static Lab, dispatch: Callback<Msg>) -> Html {
    html! { <SeedsDialog {initial_script} {lab} {dispatch} /> }
}

/// The dialog's body.
pub struct SeedsDialog {
    /// The lab's predefined experiment that filled in the form, if any.
    study: Option<&'static Study>,
    batch: Option<Box<Batch>>,
    /// The measure that the user selected.
    measure: Option<Measure>,
    /// The measure on the curves' x axis; `None` for the swept parameter.
    x_measure: Option<Measure>,
    runner: JobRunner<BatchPart>,
    /// False once the batch has finished or been stopped.
    is_running: bool,
}

pub enum SeedsMsg {
    /// Fills in the form for one of the lab's experiments, and starts the experiment.
    RunStudy(&'static Study),
    Start(Box<Batch>),
    Advance,
    Stop,
    SelectMeasure(usize),
    SelectXAxis(Option<usize>),
}

impl Component for SeedsDialog {
    type Message = SeedsMsg;
    type Properties = SeedsProps;

    fn create(ctx: &Context<SeedsDialog>) -> SeedsDialog {
        let SeedsProps { initial_script, lab, .. } = ctx.props();
        let study = lab.studies.iter().find(|study| matches_study(study, initial_script, lab));
        SeedsDialog::new(ctx, study)
    }

    fn update(&mut self, ctx: &Context<SeedsDialog>, msg: SeedsMsg) -> bool {
        match msg {
            SeedsMsg::Start(batch) => {
                if let (Some(study), None) = (self.study, &self.measure) {
                    self.measure = find_measure(study.measure, &batch);
                    self.x_measure =
                        study.against.and_then(|against| find_measure(against, &batch));
                }
                self.runner.cancel();
                self.is_running = self.runner.drive(self.batch.insert(batch).as_mut());
            }
            SeedsMsg::RunStudy(study) => {
                let SeedsProps { lab, dispatch, .. } = ctx.props();
                *self = SeedsDialog::new(ctx, Some(study));
                match FormValues::for_study(study, lab).to_batch(lab, Some(study)) {
                    Ok(batch) => ctx.link().send_message(SeedsMsg::Start(Box::new(batch))),
                    Err(why) => dispatch.emit(Msg::Notify(NotifyMsg::ShowError(why))),
                }
            }
            SeedsMsg::Advance => {
                let Some(batch) = self.batch.as_deref_mut().filter(|_| self.is_running) else {
                    return false;
                };
                let before = batch.played().len();
                self.is_running = self.runner.drive(batch);
                // Render only when a run has finished.
                return batch.played().len() != before;
            }
            SeedsMsg::Stop => {
                self.runner.cancel();
                self.is_running = false;
            }
            SeedsMsg::SelectMeasure(index) => {
                self.measure = self.batch.as_ref().map(|batch| batch.measures()[index].clone());
            }
            SeedsMsg::SelectXAxis(index) => {
                let batch = self.batch.as_ref().zip(index);
                self.x_measure = batch.map(|(batch, index)| batch.measures()[index].clone());
            }
        }
        true
    }

    fn view(&self, ctx: &Context<SeedsDialog>) -> Html {
        html! {
            <>
                { self.render_form(ctx) }
                if let Some(batch) = &self.batch {
                    { self.render_progress(ctx, batch) }
                    { self.render_results(ctx, batch) }
                }
            </>
        }
    }
}

impl SeedsDialog {
    fn new(ctx: &Context<SeedsDialog>, study: Option<&'static Study>) -> SeedsDialog {
        let runner = JobRunner::new(TaskKind::Seeds, ctx.link().callback(|()| SeedsMsg::Advance));
        SeedsDialog {
            study,
            batch: None,
            measure: None,
            x_measure: None,
            runner,
            is_running: false,
        }
    }

    fn render_form(&self, ctx: &Context<SeedsDialog>) -> Html {
        let SeedsProps { initial_script, lab, dispatch } = ctx.props();
        let (link, lab, dispatch) = (ctx.link().clone(), *lab, dispatch.clone());
        let study = self.study;
        let onsubmit = Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            match FormValues::read(&event).to_batch(lab, study) {
                Ok(batch) => link.send_message(SeedsMsg::Start(Box::new(batch))),
                Err(why) => dispatch.emit(Msg::Notify(NotifyMsg::ShowError(why))),
            }
        });
        let asked = self.study.map_or_else(
            || FormValues::for_script(initial_script),
            |study| FormValues::for_study(study, lab),
        );
        let lines = asked.script.lines().count();
        html! {
            <>
                { render_study_buttons(ctx) }
                <form key={self.study.map_or("own", |study| study.title)} class="stack" {onsubmit}>
                    <p>{ "One run shows one outcome. The same actions with other random seeds show what is usual, what is rare, and how bad it can get." }</p>
                    <div class="row seeds-fields">
                        <label class="field">
                            <span>{ "Seeds" }</span>
                            <input class="number" type="text" inputmode="numeric" name="seeds" ~defaultValue={asked.seeds} />
                        </label>
                        <button type="submit" class="button main">{ "Run them" }</button>
                    </div>
                    <details>
                        <summary>{ "Advanced" }</summary>
                        <div class="row seeds-fields">
                            <label class="field grow">
                                <span>{ "Other settings with the same seeds, separated by semicolons" }</span>
                                <input type="text" name="versus" placeholder="election_ms_max=155; nodes=7" autocomplete="off" ~defaultValue={asked.other_setups} />
                            </label>
                            <label class="field">
                                <span>{ "Sweep a parameter" }</span>
                                <input type="text" name="across" placeholder="rate=10,20,50" autocomplete="off" ~defaultValue={asked.sweep} />
                            </label>
                        </div>
                    </details>
                    <details open={lines < 2}>
                        <summary>{ "Actions in each run" }</summary>
                        <textarea class="code seeds-script" name="script" rows="6" spellcheck="false"
                            aria-label="Script to run with each seed" ~defaultValue={asked.script} />
                    </details>
                </form>
            </>
        }
    }

    fn render_progress(&self, ctx: &Context<SeedsDialog>, batch: &Batch) -> Html {
        let (done, all) = (batch.played().len(), batch.total_runs());
        let stop = ctx.link().callback(|_: MouseEvent| SeedsMsg::Stop);
        let words = match (done == all, self.is_running) {
            (true, _) => format!("All {all} runs are finished."),
            (false, true) => format!("{done} of {all} runs"),
            (false, false) => format!("Stopped after {done} of {all} runs."),
        };
        html! {
            <div class="row">
                <progress value={done.to_string()} max={all.to_string()} aria-label="Finished runs" />
                // The button comes before the text, so that the button does not move away from the pointer when the
                // text's length changes.
                if self.is_running {
                    <button type="button" class="button small" onclick={stop}>{ "Stop" }</button>
                }
                <span role="status" class="number">{ words }</span>
            </div>
        }
    }

    /// Renders the results for the selected measure. If no measure is selected, uses the first measure at or after
    /// `DEFAULT_MEASURE_INDEX` that is nonzero in the first run. If there is no such measure, uses
    /// `DEFAULT_MEASURE_INDEX` itself.
    fn render_results(&self, ctx: &Context<SeedsDialog>, batch: &Batch) -> Html {
        let Some(first) = batch.played().first() else { return html! {} };
        let chosen = batch.measures().iter().position(|it| Some(it) == self.measure.as_ref());
        let index = chosen.unwrap_or_else(|| first.first_nonzero_measure(DEFAULT_MEASURE_INDEX));
        let measure = &batch.measures()[index];
        let over = batch.measures().iter().position(|it| Some(it) == self.x_measure.as_ref());
        if let Some(curves) = Curves::new(batch, index, over) {
            let axes = (measure, over.map(|over| &batch.measures()[over]));
            return html! {
                <section class="stack">
                    { self.render_measure_menu(ctx, batch, index) }
                    { x_axis_menu(ctx, batch, over) }
                    { curves_chart(batch, &curves, axes) }
                    { curves_table(batch, &curves, axes) }
                </section>
            };
        }
        let setups = 0..batch.setups().len();
        let distributions: Vec<Distribution> =
            setups.map(|setup| batch.distribution(setup, index)).collect();
        let chart = Chart::new(&distributions, measure);
        let done = !self.is_running;
        html! {
            <section class="stack">
                { self.render_measure_menu(ctx, batch, index) }
                { distribution_chart(batch, &chart, measure) }
                { render_summary_table(batch, &distributions, measure) }
                if done { { render_run_list(batch, index) } }
            </section>
        }
    }

    fn render_measure_menu(&self, ctx: &Context<SeedsDialog>, batch: &Batch, shown: usize) -> Html {
        let onchange = ctx.link().callback(|event: Event| {
            SeedsMsg::SelectMeasure(browser::target_value(&event).parse().unwrap_or(0))
        });
        html! {
            <label class="field">
                <span>{ "Measure" }</span>
                <select {onchange}>{ measure_options(batch, Some(shown)) }</select>
            </label>
        }
    }
}

/// Renders the menu for the curves' x axis: the swept parameter, or another measure.
fn x_axis_menu(ctx: &Context<SeedsDialog>, batch: &Batch, shown: Option<usize>) -> Html {
    let onchange = ctx
        .link()
        .callback(|event: Event| SeedsMsg::SelectXAxis(browser::target_value(&event).parse().ok()));
    html! {
        <label class="field">
            <span>{ "Against" }</span>
            <select {onchange}>
                <option value="" selected={shown.is_none()}>{ swept_param_label(batch) }</option>
                { measure_options(batch, shown) }
            </select>
        </label>
    }
}

/// Returns the display name of a measure. A metric is shown by its label, as in the Charts panel.
fn measure_label(batch: &Batch, measure: &Measure) -> String {
    match (measure, batch.setups().first()) {
        (&Measure::Figure(name, unit), Some(setup)) => {
            labels::metrics(setup.lab(), &[Metric { name, unit, value: 0 }])[0].name.to_string()
        }
        _ => measure.to_string(),
    }
}

fn measure_options(batch: &Batch, shown: Option<usize>) -> Html {
    let option = |(index, measure): (usize, &Measure)| {
        html! {
            <option value={index.to_string()} selected={Some(index) == shown}>
                { capital(&measure_label(batch, measure)) }
            </option>
        }
    };
    html! { <>{ for batch.measures().iter().enumerate().map(option) }</> }
}

/// Returns the label of the swept parameter.
fn swept_param_label(batch: &Batch) -> &'static str {
    batch.sweep().map_or("", |sweep| sweep.param().label)
}

/// Index of the default measure: the time until a node matches the lab's first selector, such as `leader`.
const DEFAULT_MEASURE_INDEX: usize = 3;

/// Renders a button for each of the lab's predefined experiments.
fn render_study_buttons(ctx: &Context<SeedsDialog>) -> Html {
    let button = |study: &'static Study| {
        let onclick = ctx.link().callback(move |_: MouseEvent| SeedsMsg::RunStudy(study));
        html! { <button type="button" class="button" {onclick}>{ study.title }</button> }
    };
    let studies = ctx.props().lab.studies;
    if studies.is_empty() {
        return html! {};
    }
    html! { <p class="row"><span>{ "Experiments in this lab:" }</span><>{ for studies.iter().map(button) }</></p> }
}

/// Returns whether a script has the same setup as the study's scenario, ignoring the seed.
fn matches_study(study: &Study, initial_script: &str, lab: &'static Lab) -> bool {
    let setup = |text: &str| {
        let mut setup = script::read_with(text, &[lab]).ok()?.setup;
        setup.seed = 1;
        Some(setup)
    };
    let scenario = lab.scenario(study.scenario).and_then(|scenario| setup(scenario.script));
    scenario.is_some() && scenario == setup(initial_script)
}

fn find_measure(name: &str, batch: &Batch) -> Option<Measure> {
    batch.measures().iter().find(|measure| measure.to_string() == name).cloned()
}

/// The form's fields, as typed.
struct FormValues {
    seeds: String,
    other_setups: String,
    sweep: String,
    script: String,
}

impl FormValues {
    /// Returns the default values: the given script with 100 seeds.
    fn for_script(script: &str) -> FormValues {
        let nothing = String::new;
        FormValues {
            seeds: "100".into(),
            other_setups: nothing(),
            sweep: nothing(),
            script: script.into(),
        }
    }

    fn for_study(study: &Study, lab: &Lab) -> FormValues {
        FormValues {
            seeds: study.seeds.to_string(),
            other_setups: study.versus.to_string(),
            sweep: study.across.to_string(),
            script: lab.scenario(study.scenario).map_or_else(String::new, |it| it.script.into()),
        }
    }

    fn read(event: &Event) -> FormValues {
        let field = |name| browser::field_value(event, name);
        let (seeds, versus) = (field("seeds"), field("versus"));
        FormValues { seeds, other_setups: versus, sweep: field("across"), script: field("script") }
    }

    /// Builds the batch. It records the standard measures, plus those that the study needs.
    fn to_batch(&self, lab: &'static Lab, study: Option<&Study>) -> Result<Batch, String> {
        let seeds = values::whole(&self.seeds).map_err(|why| format!("number of seeds: {why}"))?;
        let script = script::read_with(&self.script, &[lab]).map_err(|why| format!("{why}"))?;
        let mut others: Vec<Setup> = Vec::new();
        for text in self.other_setups.split(';').filter(|text| !text.trim().is_empty()) {
            let mut setup = script.setup.clone();
            script::change_setup(&mut setup, text)?;
            others.push(setup);
        }
        if others.len() >= MAX_COMPARED_SETUPS {
            return Err(format!("at most {MAX_COMPARED_SETUPS} setups can be compared at once"));
        }
        let figures = figures(&script.setup)?;
        let mut measures = Measure::offered(&script, &figures);
        for name in study.iter().flat_map(|study| study.against.into_iter().chain([study.measure]))
        {
            let measure = Measure::read(name, lab, &figures)?;
            if !measures.contains(&measure) {
                measures.push(measure);
            }
        }
        let batch = if self.sweep.trim().is_empty() {
            Batch::new(script, others, measures, seeds, Limits::default())
        } else {
            let sweep = Sweep::read(&self.sweep, lab)?;
            Batch::swept(script, others, sweep, measures, seeds, Limits::default())
        };
        batch.map_err(|why| why.message)
    }
}

/// Plots the medians against the swept parameter or another measure, with one line per setup. The table below has the
/// same data.
fn curves_chart(batch: &Batch, curves: &Curves, (up, across): Axes<'_>) -> Html {
    let (box_, what) = (format!("0 0 {SIDE} {SIDE}"), capital(&measure_label(batch, up)));
    let label = across.map_or_else(
        || swept_param_label(batch).to_string(),
        |across| {
            let across = measure_label(batch, across);
            format!("{across}, a cross for each value of “{}”", swept_param_label(batch))
        },
    );
    let share = |at: u32| format!("{}.{}%", at / 10, at % 10);
    let rows: String = curves.up.iter().map(|tick| format!("M0 {}H{SIDE}", tick.at)).collect();
    let line = |(index, curve): (usize, &Curve)| {
        html! {
            <g class={format!("set-{index}")}><path class="spread-line" d={curve.path.clone()} /></g>
        }
    };
    html! {
        <figure class="spread">
            <svg class="spread-heights soft" aria-hidden="true">
                { for curves.up.iter().map(|tick| html! {
                    <text x="100%" y={share(tick.at)} dy="0.3em">{ &tick.label }</text>
                }) }
            </svg>
            <svg class="spread-plot" viewBox={box_} preserveAspectRatio="none" role="img"
                aria-label={format!("{what}, medians over {label}; the table has the same data")}>
                <path class="spread-grid" d={format!("{rows}{}", grid_path(&curves.across))} />
                <>{ for curves.lines.iter().enumerate().map(line) }</>
                if let Some((_, curve)) = &curves.expected { { line((curves.lines.len(), curve)) } }
            </svg>
            <svg class="spread-across soft" aria-hidden="true">
                { for curves.across.iter().map(|tick| html! {
                    <text x={share(tick.at)} y="1em">{ &tick.label }</text>
                }) }
            </svg>
            <figcaption class="soft small">{ format!("{what}: medians over {label}.") }</figcaption>
        </figure>
    }
}

/// Renders the curves as a table, with a row per value and a column per setup.
fn curves_table(batch: &Batch, curves: &Curves, axes: Axes<'_>) -> Html {
    let Some(sweep) = batch.sweep() else { return html! {} };
    let values = sweep.values();
    let head = |index: usize| {
        html! {
            <th><span class={format!("swatch set-{index}")} />{ setup_name(batch, index * values.len()) }</th>
        }
    };
    // The theoretical curve, if any, is the last column.
    let formula = curves.expected.iter().map(|(name, _)| {
        html! {
            <th><span class={format!("swatch set-{}", curves.lines.len())} />{ *name }</th>
        }
    });
    let lines = || curves.lines.iter().chain(curves.expected.iter().map(|(_, curve)| curve));
    let row = |(at, value): (usize, &u64)| {
        let cell = |curve: &Curve| html! { <td class="number">{ curve.words(at, axes) }</td> };
        html! {
            <tr>
                <th scope="row">{ sweep.param().text(*value) }</th>
                <>{ for lines().map(cell) }</>
            </tr>
        }
    };
    html! {
        <div class="scroll" tabindex="0">
            <table class="table spread-table">
                <thead><tr><th>{ sweep.param().label }</th><>{ for (0..curves.lines.len()).map(head) }</><>{ for formula }</></tr></thead>
                <tbody>{ for values.iter().enumerate().map(row) }</tbody>
            </table>
        </div>
    }
}

/// Plots a histogram and the cumulative distribution on one axis. The table below has the same data.
fn distribution_chart(batch: &Batch, chart: &Chart, measure: &Measure) -> Html {
    let (side, box_) = (SIDE.to_string(), format!("0 0 {SIDE} {SIDE}"));
    let what = capital(&measure_label(batch, measure));
    if chart.shapes.is_empty() {
        return html! { <p class="soft">{ "No run got that far." }</p> };
    }
    html! {
        <figure class="spread">
            <div class="spread-up soft" aria-hidden="true"><span>{ "100 %" }</span><span>{ "50 %" }</span><span>{ "0" }</span></div>
            <svg class="spread-plot" viewBox={box_} preserveAspectRatio="none" role="img"
                aria-label={format!("{what}: number of runs and cumulative share; the table has the same data")}>
                <path class="spread-grid" d={format!("M0 0H{side}M0 500H{side}M0 {side}H{side}{}", grid_path(&chart.ticks))} />
                <>{ for chart.shapes.iter().enumerate().map(|(index, shape)| distribution_shape(index, shape)) }</>
            </svg>
            <svg class="spread-across soft" aria-hidden="true">
                { for chart.ticks.iter().map(|tick| html! {
                    <text x={format!("{}.{}%", tick.at / 10, tick.at % 10)} y="1em">{ &tick.label }</text>
                }) }
            </svg>
            <figcaption class="soft small">
                { "Bars: number of runs, up to " }{ chart.tallest as u64 }{ ". Line: cumulative share of runs." }
                if chart.logarithmic { { " The horizontal axis is logarithmic." } }
            </figcaption>
        </figure>
    }
}

fn grid_path(ticks: &[Tick]) -> String {
    ticks.iter().map(|tick| format!("M{} 0V{SIDE}", tick.at)).collect()
}

fn distribution_shape(index: usize, shape: &Shape) -> Html {
    let median = shape
        .median
        .map(|at| html! { <path class="spread-median" d={format!("M{at} 0V{SIDE}")} /> });
    html! {
        <g class={format!("set-{index}")}>
            <path class="spread-bars" d={shape.bars.clone()} />
            { median }
            <path class="spread-line" d={shape.line.clone()} />
        </g>
    }
}

/// Renders the summary statistics of each setup.
fn render_summary_table(batch: &Batch, distributions: &[Distribution], measure: &Measure) -> Html {
    let words =
        |value: Option<u64>| value.map_or("never".to_string(), |value| measure.words(value));
    let row = |(index, spread): (usize, &Distribution)| {
        let own = batch.played().iter().filter(|run| run.setup == index);
        let wrong =
            own.filter(|run| !(run.violations.is_empty() && run.problems.is_empty())).count();
        html! {
            <tr>
                <th scope="row">
                    <span class={format!("swatch set-{index}")} />{ setup_name(batch, index) }
                </th>
                <td class="number">{ spread.runs() as u64 }</td>
                <td class="number">{ spread.runs_without_value() as u64 }</td>
                <>{ for [0, 50, 90, 99, 100].map(|percent| html! {
                    <td class="number">{ words(spread.quantile(percent)) }</td>
                }) }</>
                <td class="number">{ wrong as u64 }</td>
            </tr>
        }
    };
    html! {
        <div class="scroll" tabindex="0">
            <table class="table spread-table">
                <thead><tr>
                    <th>{ "Settings" }</th><th>{ "Runs" }</th><th>{ "Never" }</th><th>{ "Min" }</th>
                    <th>{ "Median" }</th><th>{ "90 %" }</th><th>{ "99 %" }</th><th>{ "Max" }</th>
                    <th>{ "Went wrong" }</th>
                </tr></thead>
                <tbody>{ for distributions.iter().enumerate().map(row) }</tbody>
            </table>
        </div>
    }
}

/// Returns a setup's name, which lists how the setup differs from the first setup. The first setup is named after its
/// own values for the parameters that the other setups change.
fn setup_name(batch: &Batch, index: usize) -> String {
    let setups = batch.setups();
    if index > 0 {
        let apart = setup_difference(&setups[index], &setups[0]);
        return if apart.is_empty() { "same settings".to_string() } else { apart };
    }
    // Compare only with setups that have the same value of the swept parameter.
    let each = batch.sweep().map_or(1, |sweep| sweep.values().len());
    let mut words: Vec<String> = Vec::new();
    for other in setups.iter().step_by(each).skip(1) {
        for word in setup_difference(&setups[0], other).split_whitespace() {
            if !words.iter().any(|known| known == word) {
                words.push(word.to_string());
            }
        }
    }
    if words.is_empty() { "as in the script".to_string() } else { words.join(" ") }
}

/// Lists the runs by descending value, each with a link that opens it.
fn render_run_list(batch: &Batch, measure: usize) -> Html {
    let mut order: Vec<usize> = Vec::new();
    let value = |index: usize| batch.played()[index].values[measure].unwrap_or(u64::MAX);
    for index in 0..batch.played().len() {
        let at = order.partition_point(|&known| value(known) >= value(index));
        order.insert(at, index);
    }
    let left_out = order.len().saturating_sub(MAX_LISTED_RUNS);
    order.truncate(MAX_LISTED_RUNS);
    html! {
        <details>
            <summary>{ "Individual runs" }</summary>
            <div class="scroll runs-list" tabindex="0">
                <table class="table">
                    <thead><tr><th>{ "Run" }</th><th>{ "Settings" }</th><th>{ "Value" }</th><th>{ "What went wrong" }</th></tr></thead>
                    <tbody>{ for order.into_iter().map(|index| render_run_row(batch, index, measure)) }</tbody>
                </table>
            </div>
            if left_out > 0 {
                <p class="soft small">{ format!("And {left_out} with smaller values.") }</p>
            }
        </details>
    }
}

fn render_run_row(batch: &Batch, index: usize, measure: usize) -> Html {
    let played = &batch.played()[index];
    let script = batch.script(played.setup, played.seed);
    let href = format!("#{}", script_hash(script.setup.lab(), &script.to_string()));
    let value = played.values[measure];
    let value = value.map_or("never".to_string(), |value| batch.measures()[measure].words(value));
    let wrong = played.violations.first().map(|broken| format!("broke {broken}"));
    let wrong = wrong.or(played.problems.first().cloned()).unwrap_or_default();
    html! {
        <tr>
            <td><a href={href}>{ format!("Seed {}", played.seed) }</a></td>
            <td>{ setup_name(batch, played.setup) }</td>
            <td class="number">{ value }</td>
            <td>{ wrong }</td>
        </tr>
    }
}
