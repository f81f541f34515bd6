//! Rendering of a lesson's card: text, question, task and navigation.

use yew::html::Scope;
use yew::prelude::{Callback, Event, Html, MouseEvent, SubmitEvent, classes, html};

use faultline_kit::{Lab, Param};
use faultline_play::embed::options::Action;
use faultline_play::lesson::{
    CardView, Listed, MissedGoal, Move, Outcome, QuestionView, SeedsView, TaskView,
};
use faultline_sim::StepIndex;

use crate::browser::target_value;
use crate::route::{course_hash, lab_hash};
use crate::widgets::{Icon, render_choice_options};

use super::classroom::{self, Classroom};
use super::{Lesson, LessonMsg, LessonProps, assignment, ending, hints, name_prompt, store};

type Link = Scope<Lesson>;

/// Returns the player's CSS classes, which hide the actions that this card does not allow.
pub fn player_classes(view: &CardView) -> String {
    let mut classes = "lesson-player".to_string();
    // In a programming assignment the script injects the faults, so the learner gets no actions.
    let Some(task) = view.task.as_ref().filter(|task| !task.is_assignment) else {
        let is_asking = view.question.as_ref().is_some_and(|question| question.chosen.is_none());
        return classes + if is_asking { " locked asking" } else { " locked" };
    };
    for (action, word) in Action::ALL {
        if !task.kinds.contains(action) {
            classes.push_str(&format!(" no-action-{word}"));
        }
    }
    classes
}

pub fn render_card(
    LessonProps { exercise, lab, learner, on_leave, .. }: &LessonProps,
    view: &CardView,
    selected_answer: Option<usize>,
    class: Option<&Classroom>,
    link: &Link,
) -> Html {
    let CardView { step, steps, heading, texts, .. } = view;
    let header = html! {
        <>
            if class.is_some() {
                <header class="lesson-head"><b>{ exercise.title }</b>{ classroom::header_buttons(link) }</header>
            }
            if let Some(learner) = learner {
                <p class="learner soft small">
                    { "Working as " }<b>{ &learner.name }</b>{ " " }
                    if !store::is_framed() {
                        <button type="button" class="button small quiet" onclick={on_leave.reform(|_: MouseEvent| ())}>{ "Not you?" }</button>
                    }
                </p>
            }
        </>
    };
    let footer = html! {
        <>
            if let Some(ending) = view.ending.as_ref().filter(|_| class.is_none()) {
                { ending::render_summary(ending, *steps == 1) }
            }
            { match class {
                Some(class) => classroom::render_navigation(view, class, link),
                None => render_navigation(exercise, view, link),
            } }
        </>
    };
    if let Some(task) =
        view.task.as_ref().filter(|task| task.is_assignment && lab.designer.is_none())
    {
        return assignment::render_card(view, task, exercise, header, footer, link);
    }
    html! {
        <section class="lesson-card" aria-label="Lesson">
            { header }
            if *steps > 1 {
                <p class="steps">
                    for number in 1..=*steps {
                        <i class={classes!((number < *step).then_some("done"), (number == *step).then_some("now"))} />
                    }
                    <span class="eyebrow">{ format!("Step {step} of {steps}") }</span>
                </p>
            }
            <h2 id="lesson-heading" tabindex="-1">{ if *steps > 1 { heading.as_str() } else { exercise.title } }</h2>
            <>{ for texts.iter().map(|text| html! { <p>{ text }</p> }) }</>
            if let Some(question) = &view.question {
                { match class {
                    Some(class) => classroom::question_view(question, class, link),
                    None => question_view(question, selected_answer, link),
                } }
            }
            if let Some(task) = &view.task {                 { task_view(task, lab, view.is_done, link) }
            }
            { footer }
        </section>
    }
}

// ---- questions ----

fn question_view(question: &QuestionView, selected_answer: Option<usize>, link: &Link) -> Html {
    match (&question.outcome, question.chosen) {
        (Some(outcome), _) => outcome_view(question, outcome, link),
        (None, Some(chosen)) => pending_prediction(question, chosen, link),
        (None, None) => question_form(question, selected_answer, link),
    }
}

fn question_form(question: &QuestionView, selected_answer: Option<usize>, link: &Link) -> Html {
    let onsubmit = link.callback(|event: SubmitEvent| {
        event.prevent_default();
        LessonMsg::CommitAnswer
    });
    let offers = question.offers.iter().enumerate().map(|(index, (text, code))| {
        let onchange = link.callback(move |_: Event| LessonMsg::SelectAnswer(index));
        html! {
            <label class="offer">
                <input type="radio" name="offer" checked={selected_answer == Some(index)} {onchange} />
                <span>{ text }{ code_lines(code) }</span>
            </label>
        }
    });
    html! {
        <form class="lesson-ask" {onsubmit}>
            <fieldset>
                <legend>{ &question.text }</legend>
                <>{ for offers }</>
            </fieldset>
            <button type="submit" class="button main" disabled={selected_answer.is_none()}>{ "That is my answer" }</button>
        </form>
    }
}

pub fn code_lines(code: &[String]) -> Html {
    html! {
        if !code.is_empty() { <code class="offer-code">{ code.join("\n") }</code> }
    }
}

fn pending_prediction(question: &QuestionView, chosen: usize, link: &Link) -> Html {
    let onclick = link.callback(|_: MouseEvent| LessonMsg::SkipToOutcome);
    html! {
        <div class="lesson-ask">
            <p class="asked-of">{ &question.text }</p>
            <p>{ "You predict: " }<strong>{ &question.offers[chosen].0 }</strong></p>
            <p role="status">{ "Now watch what happens." }</p>
            <button type="button" class="button" {onclick}>{ "Go to the answer" }</button>
        </div>
    }
}

/// Renders the learner's prediction next to the outcome.
fn outcome_view(question: &QuestionView, outcome: &Outcome, link: &Link) -> Html {
    let (icon, words) = match outcome.is_right {
        true => (Icon::Check, "You were right"),
        false => (Icon::Cross, "Not quite"),
    };
    let see = outcome.turned.map(|step| show_step_callback(step, link));
    html! {
        <div class={classes!("lesson-ask", if outcome.is_right { "right" } else { "wrong" })}>
            <p class="asked-of">{ &question.text }</p>
            <h3 id="lesson-outcome" tabindex="-1">{ icon.html() }{ words }</h3>
            <dl class="outcome">
                <div><dt>{ "You predicted" }</dt><dd>{ &outcome.said }</dd></div>
                if !outcome.is_right { <div><dt>{ "What happened" }</dt><dd>{ &outcome.so }</dd></div> }
            </dl>
            if let Some(reply) = &outcome.reply { <p>{ reply }</p> }
            if let Some(onclick) = see {
                <button type="button" class="button" {onclick}>{ Icon::Eye.html() }{ SHOW_MOMENT_LABEL }</button>
            }
            <>{ for outcome.answer.iter().map(|text| html! { <p>{ text }</p> }) }</>
        </div>
    }
}

// ---- tasks ----

fn task_view(task: &TaskView, lab: &'static Lab, done: bool, link: &Link) -> Html {
    let go = |to: Move| link.callback(move |_: MouseEvent| LessonMsg::Navigate(to));
    let goals = task.goals.iter().map(|goal| {
        let (icon, word) = match goal.is_reached {
            true => (Icon::Check, "Reached: "),
            false => (Icon::Flag, "To reach: "),
        };
        html! {
            <li class={classes!(goal.is_reached.then_some("reached"))}>{ icon.html() }<span><span class="unseen">{ word }</span>{ &goal.text }</span></li>
        }
    });
    html! {
        <div class="lesson-ask">
            <p class="asked-of">{ &task.text }</p>
            <>{ for task.settings.iter().filter_map(|(name, value)| Some(render_param_field(lab, lab.param(name)?, *value, link))) }</>
            if !done && !task.has_buttons && task.kinds.len() > task.settings.len() {
                <p class="soft small">{ "Select a node, a link or a message on the stage to act on it. Then press Play." }</p>
            }
            if task.is_assignment {
                <p class="soft small" role="status">{ if task.is_auditing { "Checking the design…" } else { "Select a part or a call, and change its settings. Each change is checked." } }</p>
            }
            <ul class="goals" id="lesson-goals" tabindex="-1" role="status">{ for goals }</ul>
            if let Some(seeds) = &task.seeds { { seed_check_status(seeds, go(Move::Failed)) } }
            if let Some(trouble) = &task.trouble { <p class="notice" role="alert">{ trouble }</p> }
            if let Some(missed) = &task.missed {
                { missed_goal_view(missed) }
                if let Some((step, _)) = &missed.event {
                    <button type="button" class="button" onclick={show_step_callback(*step, link)}>{ Icon::Eye.html() }{ SHOW_MOMENT_LABEL }</button>
                }
            }
            <>{ for task.done.iter().map(|text| html! { <p>{ text }</p> }) }</>
            { hints::hint_list(task, done, link) }
            if !done || task.solution.is_some() {
                <button type="button" class={classes!("button", task.missed.is_some().then_some("main"))} onclick={go(Move::Again)}>
                    { Icon::Reset.html() }{ "Try again" }
                </button>
            }
        </div>
    }
}

const SHOW_MOMENT_LABEL: &str = "Show me the moment";

fn missed_goal_view(missed: &MissedGoal) -> Html {
    let why = missed.event.as_ref().map_or(
        missed.reason.as_deref().unwrap_or("Nothing in this run achieved it."),
        |(_, outcome_view)| outcome_view,
    );
    html! { <><p id="lesson-missed" tabindex="-1">{ format!("Not reached: {}", missed.goal) }</p><p>{ why }</p></> }
}

fn show_step_callback(step: StepIndex, link: &Link) -> Callback<MouseEvent> {
    link.callback(move |_: MouseEvent| LessonMsg::SeekToStep(step))
}

/// Renders the status of the check that runs the learner's solution with other seeds: its progress, or its failure.
fn seed_check_status(seeds: &SeedsView, show: Callback<MouseEvent>) -> Html {
    let SeedsView { passed, of, has_failed, missed } = seeds;
    html! {
        if *has_failed {
            <p class="notice" role="alert">{ format!("It worked with this random seed, but not with others: seed {} of {of} failed.", passed + 1) }</p>
            <>{ for missed.iter().map(missed_goal_view) }</>
            <button type="button" class="button" onclick={show}>{ Icon::Eye.html() }{ "Show me that run" }</button>
        } else {
            <p role="status">{ format!("Reached. Checking run {} of {of} with other random seeds…", (passed + 1).min(*of)) }</p>
        }
    }
}

/// Renders a field for a parameter: a drop-down list for choices, otherwise a number input.
fn render_param_field(lab: &Lab, param: &'static Param, value: u64, link: &Link) -> Html {
    let onchange =
        link.callback(move |event: Event| LessonMsg::SetParam(param.name, target_value(&event)));
    let now = param.text(value);
    html! {
        <label class="task-setting">
            <span>{ param.label }</span>
            if param.choices.is_empty() {
                <span><input type="number" class="number" value={now} {onchange} />{ format!(" {}", param.unit) }</span>
            } else {
                <select {onchange}>
                    { render_choice_options(lab, param, value) }
                </select>
            }
        </label>
    }
}

// ---- navigation ----

fn render_navigation(exercise: &'static Listed, view: &CardView, link: &Link) -> Html {
    let go = |to: Move| link.callback(move |_: MouseEvent| LessonMsg::Navigate(to));
    let submit = link.callback(|_: MouseEvent| LessonMsg::SetSubmitDialogOpen(true));
    let is_assigned =
        name_prompt::is_homework(exercise) || name_prompt::requires_learner_name(exercise);
    html! {
        <nav class="lesson-ways" aria-label="Lesson navigation">
            if !view.is_first {
                <button type="button" class="button quiet" onclick={go(Move::Back)}>{ "Previous" }</button>
            }
            <span class="spread" />
            if view.is_done && !view.is_last {
                <button type="button" class="button main" onclick={go(Move::Next)}>{ "Next" }{ Icon::Arrow.html() }</button>
            }
            if view.is_done && view.is_last && !store::is_framed() {
                <a class="button quiet" href={format!("#{}", lab_hash(exercise.lab))}>{ "Open the lab" }</a>
                <a class="button quiet" href={format!("#{}", course_hash(exercise.lab))}>{ "All lessons" }</a>
                if let Some(next) = ending::next_exercise(exercise) {
                    <a class={classes!("button", if is_assigned { "quiet" } else { "main" })} href={format!("#/learn/{}", next.id)}>{ format!("Next: {}", next.title) }</a>
                }
            }
            if view.is_done && view.is_last && (is_assigned || !store::is_framed()) {
                <button type="button" class={classes!("button", if is_assigned { "main" } else { "quiet" })} onclick={submit}>{ "Submit your work" }</button>
            }
            if !view.is_done && !view.is_last && view.task.is_some() {
                <button type="button" class="button quiet" onclick={go(Move::Next)}>{ "Skip this task" }</button>
            }
        </nav>
    }
}
