//! The debrief: the cause and the learner's actions, next to the shift's own dashboards or a replay in the player.

use std::rc::Rc;

use yew::prelude::*;

use faultline_course::lesson::{Criterion, Lesson};
use faultline_course::outage::{
    Dashboard, Debrief, IncidentReport, RunSummary, ShiftEnd, translate_text,
};
use faultline_kit::catalogue;
use faultline_sim::language::translate;
use faultline_sim::tr;

use super::cause::right_cause;
use super::charts::{line_and_area_paths, render_plot};
use super::dialogs::root_cause_question;
use super::replay::{RunReplay, lab_link};
use super::view::on_click;
use super::{Dialog, Msg, page_me};
use crate::browser;
use crate::lesson::{LessonProps, assign_hash, task_page};
use crate::route::{find_listing, is_framed, lab_hash, learn_hash};
use crate::widgets::menu::MenuItem;
use crate::widgets::{Icon, render_prose};

#[derive(Properties, PartialEq)]
pub struct DebriefProps {
    pub page: LessonProps,
    pub lesson: Lesson,
    pub debrief: Rc<Debrief>,
    /// The index of the cause that the learner chose.
    pub chosen_cause: Option<usize>,
    pub can_submit: bool,
    /// The account of the learner's actions.
    pub review: Html,
    /// The shift's top bar, dashboards and timeline.
    pub board: Html,
    pub dashboard: Dashboard,
    pub send: Callback<Msg>,
}

#[component]
pub fn DebriefPage(props: &DebriefProps) -> Html {
    let DebriefProps { page, lesson, debrief, send, .. } = props;
    let outage = lesson.outage.as_deref().expect("a debrief belongs to an outage");
    let shown = use_state(|| None::<usize>);
    let runs = [
        (tr!("Your shift"), &debrief.learner_run),
        (tr!("Doing nothing"), &debrief.without_action),
        (tr!("A better design"), &debrief.counterfactual),
    ];

    let runs = &runs[..2 + usize::from(outage.has_counterfactual())];
    let end = runs.iter().map(|(_, run)| run.failed_percent.len()).max().unwrap_or(1) as u64;
    let row = |(index, (name, run)): (usize, &(&'static str, &RunSummary))| {
        let show = shown.setter();
        let failed = run.failed_percent.iter().copied().map(Some).collect::<Vec<_>>();
        let is_good = run.duration.is_none() || run.end == Some(ShiftEnd::Restored);
        html! {
            <button
                type="button"
                class="run-summary"
                aria-pressed={(*shown == Some(index)).to_string()}
                onclick={move |_| show.set(Some(index))}
            >
                <span>
                    <b>{ *name }</b>
                    { " " }
                    <span class={if is_good { "is-good" } else { "is-fault" }}>{ run.describe_result() }</span>
                    { " " }
                    <small>
                        { tr!(
                            "Worst minute: {percent} % not served",
                            percent = run.failed_percent.iter().max().unwrap_or(&0)
                        ) }
                    </small>
                </span>
                { render_plot(line_and_area_paths(&failed, end, 100)) }
            </button>
        }
    };

    let layout = if shown.is_some() { "lesson" } else { "shift" };
    let hide = shown.setter();
    html! {
        <div class={classes!(layout, "in-debrief", is_framed().then_some("framed"))}>
            <section class="lesson-card debrief" aria-label={tr!("Debrief")}>
                { task_page::render_learner(page) }
                <h2 id="lesson-heading" tabindex="-1">{ tr!("Debrief") }</h2>
                { render_cause_verdict(lesson, props.chosen_cause) }
                { props.review.clone() }
                <h3>{ tr!("Replay what you could not see") }</h3>
                <div class="run-summaries" role="group" aria-label={tr!("The run in the player")}>
                    { for runs.iter().enumerate().map(row) }
                </div>
                if let Some(index) = *shown {
                    <p>
                        { tr!("The timeline shows the clock of the shift. Durations are not scaled: one second in the picture or under “Look inside” is one minute on that clock.") }
                    </p>
                    <p class="row">
                        <button
                            type="button"
                            class="button"
                            onclick={move |_| { hide.set(None); browser::focus("#lesson-heading"); }}
                        >
                            { tr!("Back to the dashboards") }
                        </button>
                        if !is_framed() {
                            <a class="button" href={lab_link(runs[index].1, right_cause(lesson))}>
                                { tr!("Change this run in the lab") }
                            </a>
                        }
                    </p>
                }
                if outage.has_counterfactual() {
                    <p>
                        <b>{ tr!("The better design.") }{ " " }</b>
                        { render_prose(&translate_text(&outage.counterfactual.text)) }
                    </p>
                }
                { render_incident_report(&outage.report) }
                { render_navigation(props, send) }
            </section>
            if let Some(index) = *shown {
                <RunReplay key={index} page={page.clone()} run={runs[index].1.clone()} cause={
                    right_cause(lesson).to_string()
                }
                    dashboard={props.dashboard.clone()} has_actions={index == 0} menu={menu_items(
                        page, props.can_submit, send
                    )} />
            } else {
                { props.board.clone() }
            }
        </div>
    }
}

/// Renders the items that submit or share a shift.
pub fn menu_items(page: &LessonProps, can_submit: bool, send: &Callback<Msg>) -> Html {
    let exercise = page.exercise;
    // This is not a link, because its URL would put the outage's text into the page.
    let share = Callback::from(move |_: MouseEvent| browser::navigate(&assign_hash(exercise)));
    html! {
        <>
            if can_submit {
                {
                    MenuItem::new(Icon::Send, tr!("Submit"))
                        .into_button(on_click(send, Msg::SetDialog(Some(Dialog::Submit))))
                }
            }
            if !is_framed() && !task_page::is_homework(exercise) {
                {
                    MenuItem::new(Icon::Link, tr!("Copy a link to this outage"))
                        .into_button(on_click(send, Msg::CopyOutageLink))
                }
                {
                    MenuItem::new(Icon::Link, tr!("Copy a link to your shift"))
                        .into_button(on_click(send, Msg::CopyLink))
                }
                { MenuItem::new(Icon::Share, tr!("Share, embed or package")).into_button(share) }
            }
        </>
    }
}

fn render_cause_verdict(lesson: &Lesson, chosen_cause: Option<usize>) -> Html {
    let (question, choices) = root_cause_question(lesson);
    let right = choices.iter().find(|choice| choice.criterion == Criterion::Given(true));
    let chosen_cause = chosen_cause.and_then(|index| choices.get(index));
    let is_right = chosen_cause.is_some_and(|it| it.criterion == Criterion::Given(true));
    let (icon, words) = if is_right {
        (Icon::Check, tr!("You named the cause"))
    } else {
        (Icon::Cross, tr!("That was not the cause"))
    };

    html! {
        <div class={classes!("lesson-ask", if is_right { "right" } else { "wrong" })}>
            <h3>{ icon.html() }{ words }</h3>
            <dl class="outcome">
                <div>
                    <dt>{ tr!("You said") }</dt>
                    <dd>{ chosen_cause.map(|choice| render_prose(&translate_text(&choice.text))) }</dd>
                </div>
                if !is_right {
                    <div>
                        <dt>{ tr!("The cause") }</dt>
                        <dd>{ right.map(|choice| render_prose(&translate_text(&choice.text))) }</dd>
                    </div>
                }
            </dl>
            if let Some(reply) = chosen_cause.and_then(|choice| choice.feedback.as_ref()).filter(|_| !is_right) {
                <p>{ render_prose(&translate_text(reply)) }</p>
            }
            <>{ for question.answer.iter().map(|text| html! { <p>{ render_prose(&translate_text(text)) }</p> }) }</>
        </div>
    }
}

fn render_incident_report(report: &IncidentReport) -> Html {
    let paragraphs = |texts: &[String]| {
        texts
            .iter()
            .map(|text| html! { <p>{ render_prose(&translate_text(text)) }</p> })
            .collect::<Html>()
    };

    let labs = report.labs.iter().filter_map(|id| find_listing(id));
    html! {
        <>
            if report.source.is_some() || !report.facts.is_empty() {
                <h3>{ tr!("What the report says") }</h3>
                { paragraphs(&report.facts) }
                if let Some((title, url)) = &report.source {
                    <p><a lang="en" href={url.clone()} target="_blank" rel="noopener noreferrer">{ title }</a></p>
                }
            }
            <h3>{ tr!("What the model does") }</h3>
            <p>{ tr!("Every number on the dashboards and in the player is the model's.") }</p>
            { paragraphs(&report.model_differences) }
            if !is_framed() && !report.labs.is_empty() {
                <h3>{ tr!("Learn the mechanism") }</h3>
                <p class="row">
                    for lab in labs {
                        <a class="button" href={format!("#{}", lab_hash(lab.id))}>{ translate(lab.title) }</a>
                    }
                </p>
            }
        </>
    }
}

fn render_navigation(props: &DebriefProps, send: &Callback<Msg>) -> Html {
    let mut later =
        catalogue::outages().into_iter().skip_while(|it| it.exercise.id != props.page.exercise.id);
    let next = if !is_framed() { later.nth(1) } else { None };
    html! {
        <nav class="lesson-ways" aria-label={tr!("After the debrief")}>
            <button type="button" class="button quiet" onclick={on_click(send, Msg::RestartShift)}>
                { tr!("Try again") }
            </button>
            if props.can_submit && (props.page.learner.is_some() || task_page::is_homework(props.page.exercise)) {
                <button type="button" class="button" onclick={on_click(send, Msg::SetDialog(Some(Dialog::Submit)))}>
                    { tr!("Submit your work") }
                </button>
            }
            if let Some(route) = page_me::incident_route(1) {
                <a class="button main" href={format!("#{route}")}>{ tr!("Next incident") }{ Icon::Arrow.html() }</a>
            } else if let Some(next) = next {
                <a class="button main" href={format!("#{}", learn_hash(next.exercise.id))}>
                    { tr!("Next outage") }{ Icon::Arrow.html() }
                </a>
            }
        </nav>
    }
}
