//! The "Many seeds" dialog: runs one script with many seeds and shows the distribution of the results.
//!
//! Results appear as runs finish, and the user can stop the batch.

mod charts;
mod form;
mod tables;

use std::rc::Rc;

use faultline_kit::words::capitalized;
use faultline_kit::{Lab, Study};
use faultline_play::analysis::batch::{Batch, BatchPart, Curves, Distribution, DistributionChart};
use faultline_play::analysis::measure::Measure;
use faultline_play::jobs::run_serialized;
use faultline_play::replay::PastActions;
use faultline_play::{Session, script};
use faultline_sim::language::translate;
use faultline_sim::{tr, trn};
use yew::prelude::{
    Callback, Component, Context, Event, Html, MouseEvent, Properties, SubmitEvent, html,
};

use super::browser;
use super::chunk::chunk;
use super::jobs::{JobRunner, TaskFn, TaskKind};
use super::state::{Msg, NotifyMsg};
use charts::{curves_chart, distribution_chart, measure_label, swept_param_label};
use form::FormValues;
use tables::{curves_table, render_run_list, render_summary_table};

/// The learner's run. The dialog reads it only when it opens, so a later state causes no render.
#[derive(Clone)]
pub struct OpenedRun(pub Rc<Session>);

impl PartialEq for OpenedRun {
    fn eq(&self, _: &OpenedRun) -> bool {
        true
    }
}

#[derive(Properties, PartialEq)]
pub struct SeedsProps {
    pub run: OpenedRun,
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
    pub view: fn(OpenedRun, &'static Lab, Callback<Msg>) -> Html,
    pub run_task: TaskFn,
}

fn view(run: OpenedRun, lab: &'static Lab, dispatch: Callback<Msg>) -> Html {
    html! { <SeedsDialog {run} {lab} {dispatch} /> }
}

/// The dialog's body.
pub struct SeedsDialog {
    /// The lab's predefined experiment that filled in the form, if any.
    study: Option<&'static Study>,
    /// The learner's actions, unless the runs follow a script instead.
    actions: Option<PastActions>,
    /// Initial text of the script to run with each seed.
    script: String,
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
        let SeedsProps { run: OpenedRun(session), lab, .. } = ctx.props();
        let actions = session.past_actions();
        let scenario = session.untouched_scenario();
        let script = scenario.clone().unwrap_or_else(|| actions.script()).to_string();

        let mut studies = lab.studies.iter().filter(|_| session.is_untouched());
        let study = studies.find(|study| matches_study(study, &script, lab));
        let actions =
            Some(actions).filter(|it| !it.is_empty() && scenario.is_none() && study.is_none());
        SeedsDialog { actions, script, ..SeedsDialog::new(ctx, study) }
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
                match FormValues::for_study(study, lab).to_batch(lab, Some(study), None) {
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
            actions: None,
            script: String::new(),
            batch: None,
            measure: None,
            x_measure: None,
            runner,
            is_running: false,
        }
    }

    fn render_form(&self, ctx: &Context<SeedsDialog>) -> Html {
        let SeedsProps { lab, dispatch, .. } = ctx.props();
        let link = ctx.link().clone();
        let lab = *lab;
        let dispatch = dispatch.clone();

        let study = self.study;
        let actions = self.actions.clone();
        let onsubmit = Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            match FormValues::read(&event).to_batch(lab, study, actions.as_ref()) {
                Ok(batch) => link.send_message(SeedsMsg::Start(Box::new(batch))),
                Err(why) => dispatch.emit(Msg::Notify(NotifyMsg::ShowError(why))),
            }
        });

        let asked = self.study.map_or_else(
            || FormValues::for_script(&self.script),
            |study| FormValues::for_study(study, lab),
        );

        let lines = asked.script.lines().count();
        html! {
            <>
                { render_study_buttons(ctx) }
                <form key={self.study.map_or("own", |study| study.title)} class="stack" {onsubmit}>
                    <p>
                        { tr!("One run shows one outcome. The same actions with other random seeds show what is usual, what is rare, and how bad it can get.") }
                    </p>
                    <div class="row seeds-fields">
                        <label class="field">
                            <span>{ tr!("Seeds") }</span>
                            <input
                                class="number"
                                type="text"
                                inputmode="numeric"
                                name="seeds"
                                ~defaultValue={asked.seeds}
                            />
                        </label>
                        <button type="submit" class="button main">{ tr!("Run them") }</button>
                    </div>
                    <details>
                        <summary>{ tr!("Advanced") }</summary>
                        <div class="row seeds-fields">
                            <label class="field grow">
                                <span>{ tr!("Other settings with the same seeds, separated by semicolons") }</span>
                                <input
                                    type="text"
                                    name="versus"
                                    lang="en"
                                    placeholder="election_ms_max=155; nodes=7"
                                    autocomplete="off"
                                    ~defaultValue={asked.other_setups}
                                />
                            </label>
                            <label class="field">
                                <span>{ tr!("Sweep a parameter") }</span>
                                <input
                                    type="text"
                                    name="across"
                                    lang="en"
                                    placeholder="rate=10,20,50"
                                    autocomplete="off"
                                    ~defaultValue={asked.sweep}
                                />
                            </label>
                        </div>
                    </details>
                    <details open={lines < 2}>
                        <summary>{ tr!("Actions in each run") }</summary>
                        if self.actions.is_some() {
                            <p class="soft small">
                                { tr!("Each run takes these actions at the same times, on the nodes that have the same roles.") }
                            </p>
                        }
                        <textarea lang="en" class="code seeds-script" name="script" rows="6" spellcheck="false"
                            readonly={self.actions.is_some()}
                            aria-label={tr!("Script to run with each seed")} ~defaultValue={asked.script} />
                    </details>
                </form>
            </>
        }
    }

    fn render_progress(&self, ctx: &Context<SeedsDialog>, batch: &Batch) -> Html {
        let done = batch.played().len();
        let all = batch.total_runs();
        let stop = ctx.link().callback(|_: MouseEvent| SeedsMsg::Stop);
        let words = match (done == all, self.is_running) {
            (true, _) => trn!(all, "All {all} runs are finished.", "All {all} runs are finished."),
            (false, true) => trn!(all, "{done} of {all} runs", "{done} of {all} runs"),
            (false, false) => trn!(
                all,
                "Stopped after {done} of {all} runs.",
                "Stopped after {done} of {all} runs."
            ),
        };

        html! {
            <div class="row">
                <progress value={done.to_string()} max={all.to_string()} aria-label={tr!("Finished runs")} />
                // The button comes before the text, so that the button does not move away from the pointer when the
                // text's length changes.
                if self.is_running {
                    <button type="button" class="button small" onclick={stop}>{ tr!("Stop") }</button>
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
        let chart = DistributionChart::new(&distributions, measure);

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
                <span>{ tr!("the measured quantity" => "Measure") }</span>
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
            <span>{ tr!("the horizontal axis of a chart" => "Against") }</span>
            <select {onchange}>
                <option value="" selected={shown.is_none()}>{ swept_param_label(batch) }</option>
                { measure_options(batch, shown) }
            </select>
        </label>
    }
}

fn measure_options(batch: &Batch, shown: Option<usize>) -> Html {
    let option = |(index, measure): (usize, &Measure)| {
        html! {
            <option value={index.to_string()} selected={Some(index) == shown}>
                { capitalized(&measure_label(batch, measure)) }
            </option>
        }
    };
    html! { <>{ for batch.measures().iter().enumerate().map(option) }</> }
}

/// Index of the default measure: the time until a node matches the lab's first selector, such as `leader`.
const DEFAULT_MEASURE_INDEX: usize = 3;

/// Renders a button for each of the lab's predefined experiments.
fn render_study_buttons(ctx: &Context<SeedsDialog>) -> Html {
    let button = |study: &'static Study| {
        let onclick = ctx.link().callback(move |_: MouseEvent| SeedsMsg::RunStudy(study));
        html! { <button type="button" class="button" {onclick}>{ translate(study.title) }</button> }
    };
    let studies = ctx.props().lab.studies;
    if studies.is_empty() {
        return html! {};
    }
    html! { <p class="row"><span>{ tr!("Experiments in this lab:") }</span><>{ for studies.iter().map(button) }</></p> }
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
