//! The card of an assignment: the task above the editor, and the checks below the stage.

use yew::html::Scope;
use yew::prelude::{Html, MouseEvent, html};

use faultline_play::lesson::{CardView, ChecksView, GoalView, Listed, Move, TaskView};

use super::{Lesson, LessonMsg, hints};
use crate::widgets::Icon;

/// Renders the task and the checks. `learner` is the markup that shows the learner's name, and `footer` contains the
/// summary and the navigation.
pub fn render_card(
    view: &CardView,
    task: &TaskView,
    exercise: &Listed,
    learner: Html,
    footer: Html,
    link: &Scope<Lesson>,
) -> Html {
    let minutes = exercise.minutes;
    let title = if view.steps > 1 { &view.heading } else { exercise.title };
    let kind = match view.steps {
        1 if minutes == 0 => "Challenge".to_string(),
        1 => format!("Challenge, about {minutes} min"),
        steps => format!("Step {} of {steps}", view.step),
    };
    let goals = task
        .goals
        .iter()
        .enumerate()
        .map(|(index, it)| render_check(index, it, task.checks.as_ref(), link));
    html! { <>
        <section class="assignment-task" aria-label="Lesson" tabindex="0">
            { learner }
            <p class="eyebrow">{ kind }</p>
            <h2 id="lesson-heading" tabindex="-1">{ title }</h2>
            <>{ for view.texts.iter().chain([&task.text]).map(|text| html! { <p>{ text }</p> }) }</>
            { hints::hint_list(task, view.is_done, link) }
        </section>
        <section class="assignment-checks" aria-label="Checks" tabindex="0">
            { render_checks_header(task) }
            <ul class="checks">{ for goals }</ul>
            <>{ for task.done.iter().map(|text| html! { <p>{ text }</p> }) }</>
            if task.solution.is_some() {
                <button type="button" class="button" onclick={link.callback(|_: MouseEvent| LessonMsg::Navigate(Move::Again))}>
                    { Icon::Reset.html() }{ "Back to my program" }
                </button>
            }
            { footer }
        </section>
    </> }
}

fn render_checks_header(task: &TaskView) -> Html {
    let count = task.goals.len();
    let (title, detail) = match &task.checks {
        None => (format!("{count} checks"), "Run your code to start them".to_string()),
        Some(checks) if checks.finished_runs < checks.total_runs => (
            "Checking…".into(),
            format!("run {} of {}", checks.finished_runs + 1, checks.total_runs),
        ),
        Some(checks) => {
            let passed = checks.failures.iter().filter(|(failures, _)| *failures == 0).count();
            (
                format!("{passed} of {count} checks pass"),
                format!("{} runs with different seeds and faults", checks.total_runs),
            )
        }
    };
    html! { <header><h3 aria-live="polite">{ title }</h3><span>{ detail }</span></header> }
}

fn render_check(
    index: usize,
    goal: &GoalView,
    checks: Option<&ChecksView>,
    link: &Scope<Lesson>,
) -> Html {
    let text = html! { <span id={format!("check-{index}")}>{ &goal.text }</span> };
    match checks.map(|checks| (checks, &checks.failures[index])) {
        Some((checks, (failures @ 1.., why))) => html! {
            <li class="fails">
                { Icon::Cross.html() }{ text }
                <span class="result">{ format!("fails in {failures}") }</span>
                <button type="button" aria-describedby={format!("check-{index}")} onclick={link.callback(move |_: MouseEvent| LessonMsg::ShowFailingRun(index))}>
                    { "Watch" }<span class="unseen">{ " a failing run" }</span><span aria-hidden="true">{ " one" }</span>
                </button>
                if checks.explained_goal == Some(index) { <span class="check-why">{ why }</span> }
            </li>
        },
        Some((checks, _)) if checks.finished_runs == checks.total_runs => html! {
            <li class="passes">{ Icon::Check.html() }{ text }<span /><span class="result">{ "passes in all" }</span></li>
        },
        _ => html! { <li>{ Icon::Flag.html() }{ text }</li> },
    }
}
