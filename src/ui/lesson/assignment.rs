//! The card of an assignment: the task above the editor, and the checks below the stage.

use yew::html::Scope;
use yew::prelude::{Html, MouseEvent, html};

use faultline_course::lesson::{CheckReport, ChecksView, Listed, Move, TaskView};
use faultline_sim::language::translate;
use faultline_sim::{tr, trn};

use super::{Lesson, LessonMsg, hints};
use crate::browser;
use crate::widgets::{Icon, render_prose};

/// Window height in `rem` below which the task and the picture share one place. `editor.css` has the same limit.
const SHORT_WINDOW_REM: f64 = 52.0;

/// Renders the task and the checks. `learner` is the markup that shows the learner's name, and `footer` contains the
/// summary and the navigation.
pub fn render_card(
    lesson: &Lesson,
    task: &TaskView,
    exercise: &Listed,
    learner: Html,
    footer: Html,
    link: &Scope<Lesson>,
) -> Html {
    let view = &lesson.card;
    let minutes = exercise.minutes;
    let title = if view.steps > 1 { view.heading.as_str() } else { translate(exercise.title) };
    let kind = match view.steps {
        1 if minutes == 0 => tr!("The task").to_string(),
        1 => tr!("The task, about {minutes} min"),
        steps => tr!("The task, step {step} of {steps}", step = view.step),
    };

    let count = check_count(task);
    let texts =
        task.goals.iter().map(|it| it.text.as_str()).chain([translate(CheckReport::RUN_CHECK)]);
    let goals = texts
        .take(count)
        .enumerate()
        .map(|(index, it)| render_check(index, it, lesson, task.checks.as_ref(), link));

    // The task makes room for the picture once a program runs. The learner can unfold it again.
    let is_open = task.checks.is_none() || browser::viewport_rem().1 >= SHORT_WINDOW_REM;
    // The style sheet needs a class, because `:has([open])` would slow down every frame.
    let ontoggle = |event: yew::Event| {
        let details: web_sys::Element = yew::TargetCast::target_unchecked_into(&event);
        details.set_class_name(if details.has_attribute("open") { "unfolded" } else { "" });
    };

    html! { <>
        <section class="assignment-task" aria-label={tr!("Lesson")} tabindex="0">
            { learner }
            <h2 id="lesson-heading" tabindex="-1">{ title }</h2>
            <details open={is_open} {ontoggle}>
                <summary>{ kind }</summary>
                <>{ for view.texts.iter().chain([&task.text]).map(|text| html! { <p>{ render_prose(text) }</p> }) }</>
                { hints::hint_list(task, lesson, link) }
            </details>
        </section>
        <section class="assignment-checks" aria-label={tr!("Checks")} tabindex="0">
            { render_checks_header(task) }
            <ul class="checks">{ for goals }</ul>
            <>{ for task.done.iter().map(|text| html! { <p>{ render_prose(text) }</p> }) }</>
            if task.solution.is_some() {
                <button
                    type="button"
                    class="button"
                    onclick={link.callback(|_: MouseEvent| LessonMsg::Navigate(Move::Again))}
                >
                    { Icon::Reset.html() }{ tr!("Back to my program") }
                </button>
            }
            { footer }
        </section>
    </> }
}

/// Loads a run that fails a check, and keeps the figure that explains it.
pub fn show_failing_run(lesson: &mut Lesson, goal: usize) {
    let checks = lesson.card.task.as_ref().and_then(|task| task.checks.as_ref());
    let reason = checks.and_then(|it| it.failures.get(goal)).map(|(_, why)| why.clone());
    lesson.failure_figure = reason.zip(lesson.guide.show_failing_run(goal));
}

/// Returns the number of checks: one for each goal, and one more if a run has failed as a whole.
fn check_count(task: &TaskView) -> usize {
    task.checks.as_ref().map_or(task.goals.len(), |checks| checks.failures.len())
}

fn render_checks_header(task: &TaskView) -> Html {
    let count = check_count(task);
    let (title, detail) = match &task.checks {
        None => (
            trn!(count, "{count} checks", "{count} checks"),
            tr!("Run your code to start them").to_string(),
        ),
        Some(checks) if checks.finished_runs < checks.total_runs => (
            tr!("Checking…").into(),
            tr!(
                "run {number} of {runs}",
                number = checks.finished_runs + 1,
                runs = checks.total_runs
            ),
        ),
        Some(checks) => {
            let passed = checks.failures.iter().filter(|(failures, _)| *failures == 0).count();
            (
                tr!("{passed} of {count} checks pass"),
                trn!(
                    checks.total_runs,
                    "{runs} runs with different seeds and faults",
                    "{runs} runs with different seeds and faults",
                    runs = checks.total_runs
                ),
            )
        }
    };

    html! { <header><h3 aria-live="polite">{ title }</h3><span>{ detail }</span></header> }
}

fn render_check(
    index: usize,
    goal: &str,
    lesson: &Lesson,
    checks: Option<&ChecksView>,
    link: &Scope<Lesson>,
) -> Html {
    let explanation = lesson.explanation(Some(index));
    let explanation = explanation.as_deref();
    let figure = |why: &str| match &lesson.failure_figure {
        Some((reason, figure)) if reason == why => {
            html! { <div class="check-figure">{ figure.clone() }</div> }
        }
        _ => Html::default(),
    };

    let text = html! { <span id={format!("check-{index}")}>{ render_prose(goal) }</span> };
    match checks.map(|checks| (checks, &checks.failures[index])) {
        Some((_, (1.., why))) if why.is_empty() => html! {
            <li>{ Icon::Flag.html() }{ text }<span /><span class="result">{ tr!("not judged") }</span></li>
        },
        Some((checks, (failures @ 1.., why))) => html! {
            <li class="fails">
                { Icon::Cross.html() }{ text }
                // Translators: the check fails in this number of runs.
                <span class="result">{ tr!("fails in {failures}") }</span>
                <button
                    type="button"
                    aria-describedby={format!("check-{index}")}
                    onclick={link.callback(move |_: MouseEvent| LessonMsg::ShowFailingRun(index))}
                >
                    <span class="unseen">{ tr!("Watch a failing run") }</span>
                    <span aria-hidden="true">{ tr!("a failing run" => "Watch one") }</span>
                </button>
                if checks.explained_goal == Some(index) {
                    <span class="check-why">{ explanation.map(|text| format!("{text} ")) }{ why }</span>
                    { figure(why) }
                }
            </li>
        },
        Some((checks, _)) if checks.finished_runs == checks.total_runs => html! {
            // Translators: the check passes in all runs.
            <li class="passes">
                { Icon::Check.html() }{ text }<span /><span class="result">{ tr!("passes in all") }</span>
            </li>
        },
        _ => html! { <li>{ Icon::Flag.html() }{ text }</li> },
    }
}
