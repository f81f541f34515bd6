//! The card under the picture: the result of "Break it for me", and the state of the goal.

use yew::prelude::*;

use faultline_controller::Shared;
use faultline_kit::design::{Advice, GoalStatus, SearchReport};
use faultline_kit::words::format_share;
use faultline_kit::{Lab, Setup};
use faultline_play::script::read_with;
use faultline_sim::language::number;
use faultline_sim::requests::WINDOW;
use faultline_sim::{Scene, Time, tr, trn};

use super::DesignContext;
use crate::browser;
use crate::chunk::lazy_view;
use crate::fault_search::{DesignSearchResult, FAULT_SEARCH};
use crate::state::{ComparisonMsg, Edit, Msg, NewRun, NotifyMsg, PlaybackMsg, StartPosition};
use crate::store::Draft;
use crate::widgets::Icon;

/// The properties of [`Findings`].
#[derive(Properties, PartialEq)]
pub struct FindingsProps {
    /// The design, and the callback for changing it.
    pub editor: DesignContext,
    /// The run's current scene.
    pub scene: Shared<Scene>,
    /// Number of searches requested so far. A new search starts whenever this number changes.
    pub requests: u32,
}

enum SearchState {
    Idle,
    Searching,
    Done(Box<SearchReport>, Option<Advice>),
}

/// The card that shows the search result and the goal's status.
pub struct Findings {
    state: SearchState,
    /// The setup of the latest search.
    searched_setup: Option<Setup>,
    /// The run's time when the latest search ended.
    search_ended_at: Time,
}

/// A message of [`Findings`].
pub enum FindingsMsg {
    /// Starts a search.
    StartSearch,
    /// The search has ended, or could not start.
    SearchFinished(Box<DesignSearchResult>),
}

impl Component for Findings {
    type Message = FindingsMsg;
    type Properties = FindingsProps;

    fn create(_: &Context<Findings>) -> Findings {
        Findings { state: SearchState::Idle, searched_setup: None, search_ended_at: Time::ZERO }
    }

    fn changed(&mut self, ctx: &Context<Findings>, old: &FindingsProps) -> bool {
        if ctx.props().requests != old.requests {
            ctx.link().send_message(FindingsMsg::StartSearch);
        } else if self.is_outdated(ctx) && matches!(self.state, SearchState::Searching) {
            self.state = SearchState::Idle;
        }
        true
    }

    fn update(&mut self, ctx: &Context<Findings>, msg: FindingsMsg) -> bool {
        let editor = &ctx.props().editor;

        match msg {
            FindingsMsg::StartSearch => {
                if let Err(error) = (editor.designer().check)(Draft::of(&editor.setup).text()) {
                    let why = tr!(
                        "The design's text has an error in line {line}. Correct it under Text, or go back to the valid text there, and search again.",
                        line = error.line
                    );
                    editor.dispatch.emit(Msg::Notify(NotifyMsg::ShowError(why)));
                    return false;
                }

                self.state = SearchState::Searching;
                self.searched_setup = Some(editor.setup.clone());
                editor.dispatch.emit(Msg::from(PlaybackMsg::SetPlaying(false)));
            }
            FindingsMsg::SearchFinished(result) => match *result {
                Ok((report, advice)) => {
                    if !browser::prefers_reduced_motion() && !self.is_outdated(ctx) {
                        replay_callback(editor, &report).inspect(|replay| replay.emit(()));
                    }
                    self.state = SearchState::Done(Box::new(report), advice);
                    self.search_ended_at = ctx.props().scene.time;
                }
                Err(why) => {
                    self.state = SearchState::Idle;
                    editor.dispatch.emit(Msg::Notify(NotifyMsg::ShowError(why)));
                }
            },
        }
        true
    }

    fn view(&self, ctx: &Context<Findings>) -> Html {
        let goals = GoalStatus::from_scene(&ctx.props().scene);
        let goal = goals.iter().find(|goal| !goal.is_met()).or(goals.first());
        html! {
            <div class={classes!("card", "findings", self.is_current_task(ctx).then_some("is-current"))}>
                <div class="finding">
                    { self.render_search_result(ctx) }
                    <p class="unseen" role="status">
                        if let SearchState::Done(report, _) = &self.state { { &report.description } }
                    </p>
                </div>
                { goal.map(|goal| goal_gauge(goal, goals.len() > 1, &ctx.props().scene)) }
            </div>
        }
    }
}

impl Findings {
    /// Returns whether the user is waiting for the search or reading its result, rather than watching the run.
    fn is_current_task(&self, ctx: &Context<Findings>) -> bool {
        match self.state {
            SearchState::Idle => false,
            SearchState::Searching => true,
            SearchState::Done(..) => {
                !self.is_outdated(ctx) && ctx.props().scene.time == self.search_ended_at
            }
        }
    }

    fn is_outdated(&self, ctx: &Context<Findings>) -> bool {
        self.searched_setup.as_ref() != Some(&ctx.props().editor.setup)
    }

    fn render_search_result(&self, ctx: &Context<Findings>) -> Html {
        let editor = &ctx.props().editor;
        match &self.state {
            SearchState::Idle => html! {
                <>
                    <p class="eyebrow">{ tr!("Not searched yet") }</p>
                    <h2 class="prompt">{ tr!("What is the smallest fault that brings it down?") }</h2>
                    <p class="soft prompt">
                        { tr!(
                            "The search tries temporary faults: slow servers, errors, crashes, surges, flushes."
                        ) }
                    </p>
                    // A task has no dock, and so no other button for the search.
                    if editor.is_lesson_task {
                        <p>
                            <button
                                type="button"
                                class="link"
                                onclick={ctx.link().callback(|_| FindingsMsg::StartSearch)}
                            >
                                { tr!("Search now") }{ Icon::Arrow.html() }
                            </button>
                        </p>
                    }
                </>
            },
            SearchState::Searching => {
                let setup = editor.setup.clone();
                let on_end =
                    ctx.link().callback(|result| FindingsMsg::SearchFinished(Box::new(result)));
                lazy_view(vec![&FAULT_SEARCH], move || {
                    (FAULT_SEARCH.get().render_design_search)(setup.clone(), on_end.clone())
                })
            }
            SearchState::Done(..) if self.is_outdated(ctx) => html! {
                <>
                    <p class="eyebrow">{ tr!("The design has changed since the last search") }</p>
                    <h2>{ tr!("Does it hold now?") }</h2>
                    <p>
                        <button type="button" class="link" onclick={ctx.link().callback(|_| FindingsMsg::StartSearch)}>
                            { tr!("Search again") }{ Icon::Arrow.html() }
                        </button>
                    </p>
                </>
            },
            SearchState::Done(report, advice) => {
                let replay =
                    replay_callback(editor, report).map(|it| it.reform(|_: MouseEvent| ()));
                // Advice would give away the solution of a lesson's task.
                let advice = if editor.is_lesson_task { None } else { advice.as_ref() };
                html! {
                    <>
                        <p class="eyebrow">
                            { trn!(
                                report.runs,
                                "Break it for me: the result of {count} runs",
                                "Break it for me: the result of {count} runs",
                                count = report.runs
                            ) }
                        </p>
                        <h2 class={if report.is_broken { "is-fault" } else { "" }}>{ &report.title }</h2>
                        <p>
                            { &report.description }{ " " }
                            if let Some(onclick) = replay {
                                <button type="button" class="link" {onclick}>
                                    { tr!("Replay") }{ Icon::Arrow.html() }
                                </button>
                            }
                        </p>
                        if let Some(advice) = advice {
                            <p class="advice">
                                <button
                                    type="button"
                                    class="button small"
                                    onclick={advice_callback(editor, report, advice)}
                                >
                                    { Icon::Columns.html() }{ &advice.label }
                                </button>
                            </p>
                        }
                        <details open={report.script.is_none() && advice.is_none()}>
                            <summary>{ tr!("What was tried") }</summary>
                            <p>{ report.single_points_sentence() }</p>
                            if let Some(advice) = advice {
                                <p><b>{ tr!("{clause}.", clause = advice.label) }</b>{ " " }{ &advice.explanation }</p>
                            }
                            <p class="soft">{ &report.search_scope }</p>
                        </details>
                    </>
                }
            }
        }
    }
}

/// Returns the callback that plays the run which a search has found. A lesson's task keeps its own run.
fn replay_callback(editor: &DesignContext, report: &SearchReport) -> Option<Callback<()>> {
    let script = report.script.clone()?;
    if editor.is_lesson_task {
        return None;
    }

    let lab = editor.setup.lab();
    // Start the replay shortly before the fault is injected.
    Some(
        editor.dispatch.reform(move |()| {
            open_finding(&script, lab, StartPosition::PlayingFrom(Time(3_000_000)))
        }),
    )
}

/// Returns the callback that applies the advice, and compares both designs in the run that the search has found.
fn advice_callback(
    editor: &DesignContext,
    report: &SearchReport,
    advice: &Advice,
) -> Callback<MouseEvent> {
    let editor = editor.clone();
    let script = advice.script.clone().or(report.script.clone());
    let design = advice.design.clone();
    Callback::from(move |_| {
        let DesignContext { setup, selection, dispatch, .. } = &editor;
        if let Some(script) = &script {
            dispatch.emit(open_finding(script, setup.lab(), StartPosition::PausedAt(0)));
        }
        dispatch.emit(Msg::from(Edit::Design { text: design.clone(), selection: *selection }));
        dispatch.emit(Msg::Comparison(ComparisonMsg::CompareWith(setup.clone(), None)));
    })
}

/// Returns the message that opens the script of a finding as a new run.
fn open_finding(script: &str, lab: &'static Lab, start: StartPosition) -> Msg {
    match read_with(script, &[lab]) {
        Ok(script) => Msg::from(Edit::Open(Box::new(NewRun {
            script,
            name: tr!("found by \u{201c}Break it for me\u{201d}").into(),
            start,
            finding: None,
        }))),
        Err(why) => Msg::Notify(NotifyMsg::ShowError(why.to_string())),
    }
}

fn goal_gauge(goal: &GoalStatus, names_part: bool, scene: &Scene) -> Html {
    let ppm = goal.share_ppm();
    let mut last_second = scene.requests.recent_intervals(scene.time, WINDOW).iter();
    let is_outdated = scene.time.0 > 5 * WINDOW.0
        && !goal.is_met()
        && ppm > Some(0)
        && last_second.all(|it| it.served() == 0);
    let period = if is_outdated { tr!("in an earlier 5 s") } else { tr!("in a 5 s window") };

    let (tone, icon, word) = if ppm.is_none() {
        ("", Icon::Clock, tr!("No data"))
    } else if goal.is_met() {
        ("is-good", Icon::Check, tr!("goal" => "Met"))
    } else {
        ("is-fault", Icon::Cross, tr!("goal" => "Missed"))
    };

    let figure = ppm.map_or("–".into(), format_share);
    let share = goal.required_fraction;
    let time = goal.time_limit;
    let title = if names_part {
        tr!("Goal for {part}: {share} within {time}", part = goal.part)
    } else {
        tr!("Goal: {share} within {time}")
    };

    html! {
        <div class="goal-gauge">
            <p>
                <span class="eyebrow">{ title }</span>{ " " }
                <span class={classes!("tag", tone)}>{ icon.html() }{ word }</span>
            </p>
            <p><b class="number">{ number(figure) }</b>{ " " }<span class="soft">{ period }</span></p>
            <div
                class={tone}
                aria-hidden="true"
                ~style={format!(
                    "--to:{:.3};--goal:{:.3}", ppm.unwrap_or(0) as f64 / 1e6, f64::from(goal.required_fraction.0) / 1e6
                )}
            />
        </div>
    }
}
