//! "Break it for me": searches for a failing run, explains it and replays it.

mod design;
mod form;

use yew::prelude::{Callback, Component, Context, Html, MouseEvent, Properties, html};

use faultline_kit::Setup;
use faultline_play::analysis::search::{DesignTrial, Progress, RUNS_MAX, Search, SearchRound};
use faultline_play::jobs::run_serialized;
use faultline_sim::language::join_sentences;
use faultline_sim::{Time, tr, trn};

use crate::browser;
use crate::chunk::chunk;
use crate::jobs::{JobRunner, TaskFn, TaskKind};
use crate::state::{Edit, Finding, Msg, NewRun, NotifyMsg, StartPosition};
use crate::widgets::Icon;
use design::DesignSearchProgress;
pub use design::DesignSearchResult;
use form::SearchForm;

/// Time after which a search pauses and offers to continue, in milliseconds.
const PAUSE_AFTER_MS: f64 = 60_000.0;
/// Interval between updates of the progress display, in milliseconds. Rendering more often would take CPU time from the
/// workers.
const PROGRESS_INTERVAL_MS: f64 = 200.0;
/// Selector of the button that gets the focus when a search ends.
const RESULT_BUTTON_SELECTOR: &str = ".search-result .button";

chunk! {
    /// The fault search's views and tasks. They are downloaded when the user first opens a search.
    pub FAULT_SEARCH: SearchChunk = SearchChunk {
        render_dialog: |setup, dispatch| html! { <FaultSearch {setup} {dispatch} /> },
        render_design_search: |setup, on_end| html! { <DesignSearchProgress {setup} {on_end} /> },
        run_task: |task| run_serialized::<SearchRound>(task).ok(),
        run_design_task: |task| run_serialized::<DesignTrial>(task).ok(),
    }, in breaking
}

/// The entry points of the chunk.
#[derive(Clone, Copy)]
pub struct SearchChunk {
    /// The dialog's body, given the setup.
    pub render_dialog: fn(Setup, Callback<Msg>) -> Html,
    /// Renders the component that searches a system design for faults and shows the progress.
    pub render_design_search: fn(Setup, Callback<DesignSearchResult>) -> Html,
    pub run_task: TaskFn,
    pub run_design_task: TaskFn,
}

#[derive(Properties, PartialEq)]
struct FaultSearchProps {
    /// Setup of every run; only the seed varies.
    setup: Setup,
    dispatch: Callback<Msg>,
}

struct FaultSearch {
    search: Option<Search>,
    runner: JobRunner<SearchRound>,
    is_running: bool,
    /// Whether the search has ended since the last render.
    has_just_ended: bool,
    /// Time at which the search pauses, in milliseconds on the page's clock.
    pause_at: f64,
    /// Time of the last render, in milliseconds on the page's clock.
    rendered_at: f64,
}

enum FaultSearchMsg {
    Start(Result<Box<Search>, String>),
    Advance,
    Stop,
    Continue,
}

impl Component for FaultSearch {
    type Message = FaultSearchMsg;
    type Properties = FaultSearchProps;

    fn create(ctx: &Context<FaultSearch>) -> FaultSearch {
        let runner =
            JobRunner::new(TaskKind::Search, ctx.link().callback(|()| FaultSearchMsg::Advance));
        FaultSearch {
            search: None,
            runner,
            is_running: false,
            has_just_ended: false,
            pause_at: 0.0,
            rendered_at: 0.0,
        }
    }

    fn update(&mut self, ctx: &Context<FaultSearch>, msg: FaultSearchMsg) -> bool {
        let now = browser::now_ms();
        match msg {
            FaultSearchMsg::Start(Err(why)) => {
                ctx.props().dispatch.emit(Msg::Notify(NotifyMsg::ShowError(why)))
            }
            FaultSearchMsg::Start(Ok(search)) => {
                self.runner.cancel();
                self.search = Some(*search);
                self.pause_at = now + PAUSE_AFTER_MS;
            }
            FaultSearchMsg::Advance => {}
            FaultSearchMsg::Stop => self.pause_at = 0.0,
            FaultSearchMsg::Continue => {
                self.search.iter_mut().for_each(|search| search.resume(RUNS_MAX));
                self.pause_at = now + PAUSE_AFTER_MS;
            }
        }

        let Some(search) = &mut self.search else { return false };
        if now > self.pause_at {
            search.stop_exploring();
        }

        let was_running = std::mem::replace(&mut self.is_running, self.runner.drive(search));
        self.has_just_ended |= was_running && !self.is_running;
        if !self.is_running
            && !browser::prefers_reduced_motion()
            && let Some(run) = found_run(search)
        {
            ctx.props().dispatch.emit(Msg::from(Edit::Open(Box::new(run))));
        }

        !(was_running && self.is_running) || now - self.rendered_at > PROGRESS_INTERVAL_MS
    }

    fn view(&self, ctx: &Context<FaultSearch>) -> Html {
        let on_start = ctx.link().callback(FaultSearchMsg::Start);
        html! {
            <>
                <SearchForm setup={ctx.props().setup.clone()} {on_start} />
                <div role="status">
                    if let Some(search) = self.search.as_ref().filter(|_| !self.is_running) {
                        { render_result(ctx, search) }
                    }
                </div>
                if let Some(search) = self.search.as_ref().filter(|_| self.is_running) {
                    { render_progress(ctx, search) }
                }
            </>
        }
    }

    fn rendered(&mut self, _ctx: &Context<FaultSearch>, _first: bool) {
        self.rendered_at = browser::now_ms();
        if std::mem::take(&mut self.has_just_ended) && !browser::is_typing() {
            browser::focus(RESULT_BUTTON_SELECTOR);
        }
    }
}

fn render_progress(ctx: &Context<FaultSearch>, search: &Search) -> Html {
    let Progress { runs, acts, .. } = search.progress();
    let stop = ctx.link().callback(|_: MouseEvent| FaultSearchMsg::Stop);
    let state = if acts.is_some() {
        tr!("found a failure, looking for a milder one")
    } else {
        tr!("nothing broken so far")
    };

    html! {
        <div class="row">
            <progress aria-label={tr!("Searching")} />
            // The button comes before the text, so that it does not move under the pointer when the text's length
            // changes.
            <button type="button" class="button small" onclick={stop}>{ tr!("Stop") }</button>
            <span class="number">{ trn!(runs, "{runs} runs: {state}", "{runs} runs: {state}") }</span>
        </div>
    }
}

fn render_result(ctx: &Context<FaultSearch>, search: &Search) -> Html {
    let remarks =
        search.remarks().into_iter().map(|remark| html! { <p class="soft">{ remark }</p> });
    let Some((found, run)) = search.found().zip(found_run(search)) else {
        let resume = ctx.link().callback(|_: MouseEvent| FaultSearchMsg::Continue);
        return html! {
            <div class="stack search-result">
                <p>{ search.nothing_found() }</p>
                { for remarks }
                <div class="row">
                    <button type="button" class="button" onclick={resume}>{ tr!("Keep searching") }</button>
                </div>
            </div>
        };
    };

    let open = |run: NewRun| {
        ctx.props()
            .dispatch
            .reform(move |_: MouseEvent| Msg::from(Edit::Open(Box::new(run.clone()))))
    };

    let replay = open(run.clone());
    let inspect = open(NewRun { start: StartPosition::PausedAt(found.step + 1), ..run.clone() });
    let count = search.progress().runs;
    let effort = if search.progress().acts == Some(0) {
        tr!("Broken without any added fault").to_string()
    } else {
        trn!(count, "Broken after {count} run", "Broken after {count} runs")
    };

    html! {
        <div class="stack search-result">
            <p class="eyebrow">{ effort }</p>
            { run.finding.as_ref().map(|finding| render_finding(finding, None)) }
            <div class="row">
                <button type="button" class="button main" onclick={replay}>
                    { Icon::Play.html() }{ tr!("Replay") }
                </button>
                <button type="button" class="button" onclick={inspect}>{ tr!("Go to the failure") }</button>
            </div>
        </div>
    }
}

/// Returns the run that replays what a search has found.
fn found_run(search: &Search) -> Option<NewRun> {
    let found = search.found()?;
    let walkthrough = search.walkthrough()?.clone();
    let mut remarks = search.remarks();
    remarks.extend(found.is_survived.map(|survives| {
        if survives {
            tr!("The corrected variant survives the same actions.").into()
        } else {
            tr!("The corrected variant breaks in the same way.").into()
        }
    }));

    Some(NewRun {
        script: found.story(),
        name: tr!("found by \u{201c}Break it for me\u{201d}").into(),
        start: StartPosition::PlayingFrom(walkthrough.start),
        finding: Some(Finding { walkthrough, remarks }),
    })
}

/// Renders a search's result as numbered steps. During its replay, the latest step before `now` is marked.
pub fn render_finding(Finding { walkthrough, remarks }: &Finding, now: Option<Time>) -> Html {
    let current = walkthrough.steps.iter().rposition(|(time, _)| Some(*time) <= now);
    html! { <>
        <ol class="found-steps" aria-label={tr!("How it breaks")}>
            for (index, (_, text)) in walkthrough.steps.iter().enumerate() {
                <li aria-current={(current == Some(index)).then_some("step")}>{ text }</li>
            }
        </ol>
        if !remarks.is_empty() { <p class="soft small">{ join_sentences(remarks) }</p> }
    </> }
}
