//! Rendering of a lesson's card: text, question, task and navigation.

use yew::html::Scope;
use yew::prelude::{Callback, Event, Html, MouseEvent, SubmitEvent, classes, html};

use faultline_controller::{TryStage, to_sentence};
use faultline_course::course::Item;
use faultline_course::lesson::{
    CardView, Listed, MissedGoal, Move, QuestionResult, QuestionView, SeedsView, TaskView,
};
use faultline_kit::{Lab, Param};
use faultline_play::share::embed::options::Action;
use faultline_sim::language::markup::AuthorText;
use faultline_sim::language::{join_sentences, translate};
use faultline_sim::{StepIndex, msg, tr};

use crate::browser::{self, target_value};
use crate::route::{is_framed, lab_hash};
use crate::store::frame::is_hosted;
use crate::widgets::{Icon, render_choice_options, render_prose};

use super::{Lesson, LessonMsg, LessonProps, assignment, classroom, ending, hints, task_page};

type Link = Scope<Lesson>;

const SCROLL_MARGIN_PX: i32 = 12;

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
    page @ LessonProps { exercise, .. }: &LessonProps,
    lesson: &Lesson,
    link: &Link,
) -> Html {
    let view = &lesson.card;
    let class = lesson.classroom.as_ref();
    let lab = lesson.guide.lab();
    let is_program = |task: &&TaskView| task.is_assignment && lab.designer.is_none();

    // The summary of a single task, or beside an editor, shares the task's card.
    let is_at_end =
        lesson.shows_ending() || view.steps == 1 || view.task.iter().any(|it| is_program(&it));
    let ending = if is_at_end && class.is_none() { view.ending.as_ref() } else { None };
    let CardView { step, steps, heading, texts, .. } = view;
    let header = html! {
        <>
            if class.is_some() {
                <header class="lesson-head">
                    <b>{ translate(exercise.title) }</b>
                    { classroom::header_buttons(&link.callback(LessonMsg::Classroom)) }
                </header>
            }
            { task_page::render_learner(page) }
            { lesson.guide.render_other_version() }
        </>
    };

    let footer = html! {
        <>
            if let Some(ending) = ending {
                { ending::render_summary(
                    ending,
                    *steps == 1,
                    lesson.shows_ending(),
                    lesson.guide.host.has_missed_questions().then(|| link.callback(|_| LessonMsg::Review)),
                    // A package has its own button, which also begins a new attempt.
                    (lesson.shows_ending() && !is_hosted()).then(|| link.callback(|_| LessonMsg::StartOver)),
                    &link.callback(|card| LessonMsg::Navigate(Move::To(card)))
                ) }
            } else if lesson.shows_ending() {
                { classroom::render_recap(&lesson.recap) }
            }
            { match class {
                Some(class) => classroom::render_navigation(
                    view, class, lesson.shows_ending(), &link.callback(LessonMsg::Classroom)
                ),
                None => render_navigation(exercise, lesson, ending.is_some(), link),
            } }
        </>
    };

    if lesson.shows_ending() {
        return html! { <section class="lesson-card" aria-label={tr!("Lesson")}>{ header }{ footer }</section> };
    }
    if let Some(task) = view.task.as_ref().filter(is_program) {
        return assignment::render_card(lesson, task, exercise, header, footer, link);
    }

    html! {
        <section class="lesson-card" aria-label={tr!("Lesson")}>
            { header }
            if *steps > 1 {
                <p class="steps">
                    for number in 1..=*steps {
                        <i class={classes!((number < *step).then_some("done"), (number == *step).then_some("now"))} />
                    }
                    <span class="eyebrow">{ tr!("Step {step} of {steps}") }</span>
                </p>
            }
            <h2 id="lesson-heading" tabindex="-1">
                { if *steps > 1 { heading.as_str() } else { translate(exercise.title) } }
            </h2>
            if let Some(error) = &lesson.invalid_condition {
                <p class="notice">
                    <span>
                        { render_prose(&tr!(
                            "Line {line} of this lesson is invalid, so its results may be wrong: {reason}.",
                            line = error.line,
                            reason = error.message
                        )) }
                    </span>
                </p>
            }
            <>{ for texts.iter().map(|text| html! { <p>{ render_prose(text) }</p> }) }</>
            if let Some(question) = &view.question {
                { match class {
                    Some(class) => classroom::question_view(question, class, &link.callback(LessonMsg::Classroom)),
                    None => question_view(question, lesson.selected_answer, link),
                } }
            }
            if let Some(task) = &view.task {
                { task_view(task, lab, lesson, link) }
            }
            { footer }
        </section>
    }
}

/// Scrolls a card that is too short for its contents, so that it begins with this element. The page does not move.
pub fn scroll_to(selector: &str) {
    let elements = [".lesson-card", selector].map(browser::query_selector);
    let [Some(card), Some(element)] = elements else { return };
    let below = element.get_bounding_client_rect().top() - card.get_bounding_client_rect().top();
    match selector {
        super::HEADING_SELECTOR => card.set_scroll_top(0),
        // The focus has brought these into view, with what precedes them.
        super::LAST_HINT_SELECTOR | super::PENDING_SELECTOR => {}
        _ => card.set_scroll_top(card.scroll_top() + below as i32 - SCROLL_MARGIN_PX),
    }
}

/// Returns what a screen reader says when an element gets the focus: its text, and its description.
pub fn spoken_text(selector: &str) -> String {
    let element = browser::query_selector(selector);
    let id = element.as_ref().and_then(|it| it.get_attribute("aria-describedby"));
    let description = id.and_then(|id| browser::document().get_element_by_id(&id));

    let texts = [element, description].into_iter().flatten().filter_map(|it| it.text_content());
    join_sentences(&texts.map(|it| to_sentence(&it)).collect::<Vec<_>>())
}

/// Renders the description of the heading that reports a result.
fn render_description(texts: impl IntoIterator<Item = String>) -> Html {
    let sentences = texts.into_iter().map(|it| to_sentence(&AuthorText::new(&it).to_plain()));
    html! { <p id="lesson-result" hidden=true>{ join_sentences(&sentences.collect::<Vec<_>>()) }</p> }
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
                <span>{ render_prose(text) }{ code_lines(code) }</span>
            </label>
        }
    });

    html! {
        <form class="lesson-ask" {onsubmit}>
            <fieldset>
                <legend>{ render_prose(&question.text) }</legend>
                <>{ for offers }</>
            </fieldset>
            <button type="submit" class="button main" disabled={selected_answer.is_none()}>
                { tr!("That is my answer") }
            </button>
        </form>
    }
}

pub fn code_lines(code: &[String]) -> Html {
    html! {
        if !code.is_empty() { <code class="offer-code" lang="en">{ code.join("\n") }</code> }
    }
}

fn pending_prediction(question: &QuestionView, chosen: usize, link: &Link) -> Html {
    let onclick = link.callback(|_: MouseEvent| LessonMsg::SkipToOutcome);
    html! {
        <div class="lesson-ask">
            <p class="asked-of">{ render_prose(&question.text) }</p>
            <p>{ hints::lead_in(tr!("You predict")) }<strong>{ render_prose(&question.offers[chosen].0) }</strong></p>
            <p id="lesson-pending" role="heading" aria-level="3" tabindex="-1">{ tr!("Now watch what happens.") }</p>
            <button type="button" class="button" {onclick}>{ tr!("Go to the answer") }</button>
        </div>
    }
}

/// Renders the learner's prediction next to the outcome.
fn outcome_view(question: &QuestionView, outcome: &QuestionResult, link: &Link) -> Html {
    let (icon, words) = if outcome.is_right {
        (Icon::Check, tr!("You were right"))
    } else {
        (Icon::Cross, tr!("Not quite"))
    };

    let correction = (!outcome.is_right)
        .then(|| tr!("{label}: {value}", label = tr!("What happened"), value = outcome.so));
    let see = outcome.turned.map(|step| show_step_callback(step, link));
    html! {
        <div class={classes!("lesson-ask", if outcome.is_right { "right" } else { "wrong" })}>
            <p class="asked-of">{ render_prose(&question.text) }</p>
            <h3 id="lesson-outcome" tabindex="-1" aria-describedby="lesson-result">{ icon.html() }{ words }</h3>
            <dl class="outcome">
                <div><dt>{ tr!("You predicted") }</dt><dd>{ render_prose(&outcome.said) }</dd></div>
                if !outcome.is_right {
                    <div><dt>{ tr!("What happened") }</dt><dd>{ render_prose(&outcome.so) }</dd></div>
                }
            </dl>
            if let Some(reply) = &outcome.reply { <p>{ render_prose(reply) }</p> }
            if let Some(onclick) = see {
                <button type="button" class="button" {onclick}>
                    { Icon::Eye.html() }{ translate(SHOW_MOMENT_LABEL) }
                </button>
            }
            <>{ for outcome.answer.iter().map(|text| html! { <p>{ render_prose(text) }</p> }) }</>
            { render_description(correction.into_iter().chain(outcome.reply.clone()).chain(outcome.answer.clone())) }
        </div>
    }
}

// ---- tasks ----

fn task_view(task: &TaskView, lab: &'static Lab, lesson: &Lesson, link: &Link) -> Html {
    let done = lesson.card.is_done;
    let stage = lesson.guide.host.try_stage();
    let can_continue = lesson.guide.host.can_continue();
    let go = |to: Move| link.callback(move |_: MouseEvent| LessonMsg::Navigate(to));
    let goals = task.goals.iter().enumerate().map(|(index, goal)| {
        let (icon, word) = if goal.is_reached {
            (Icon::Check, tr!("Goal reached"))
        } else {
            (Icon::Flag, tr!("Goal"))
        };
        let text = html! { <><b>{ hints::lead_in(word) }</b>{ render_prose(&goal.text) }</> };
        html! {
            <li class={classes!(goal.is_reached.then_some("reached"))}>
                { icon.html() }
                if done && index + 1 == task.goals.len() {
                    <span
                        id="lesson-reached"
                        role="heading"
                        aria-level="3"
                        tabindex="-1"
                        aria-describedby="lesson-result"
                    >
                        { text }
                    </span>
                } else {
                    <span>{ text }</span>
                }
            </li>
        }
    });

    // The last goal is told by the focus, and each earlier one by a status.
    let has_open_goal = task.goals.iter().any(|it| !it.is_reached);
    let progress = task.goals.iter().rfind(|it| it.is_reached && has_open_goal);
    let progress =
        progress.map(|it| tr!("{label}: {value}", label = tr!("Goal reached"), value = it.text));

    let is_open = !done && task.missed.is_none() && task.seeds.is_none() && task.trouble.is_none();
    // A design stays as it is, so there is nothing to try again once it passes.
    let has_begun = stage != TryStage::Untouched || !is_open;
    let can_try_again = has_begun && !(done && task.is_assignment) || task.solution.is_some();
    html! {
        <div class="lesson-ask">
            <div
                class={classes!(
                    "task", is_open.then_some("open"), (stage == TryStage::Untouched).then_some("untouched")
                )}
            >
                <p class="asked-of">{ render_prose(&task.text) }</p>
                if !task.settings.is_empty() {
                    <div class="task-settings">
                        {
                            for task.settings.iter().filter_map(
                                |(name, value)| Some(render_param_field(lab, lab.param(name)?, *value, link))
                            )
                        }
                    </div>
                }
                if !done && !task.has_buttons && task.kinds.len() > task.settings.len() {
                    <p class="soft small">{ tr!("Select a node, a link or a message to act on it.") }</p>
                }
                if task.is_assignment {
                    <p class="soft small" role="status">
                        {
                            if task.is_auditing {
                                tr!("Checking the design…")
                            } else {
                                tr!("Select a part or a call, and change its settings. Each change is checked.")
                            }
                        }
                    </p>
                }
                <div class="goals-row">
                    <ul class="goals">{ for goals }</ul>
                    <p class="unseen" role="status">{ progress.map(|it| render_prose(&it)) }</p>
                    if is_open && matches!(stage, TryStage::Acted(_)) {
                        <button type="button" class="button" onclick={link.callback(|_| LessonMsg::RunToVerdict)}>
                            { tr!("Check now") }
                        </button>
                    }
                </div>
                <p class="soft small run-waits" role="status">
                    if is_open && lesson.guide.host.is_holding_run() {
                        { tr!("Timing may matter here, so the run waits. Act again, or press Play.") }
                    }
                </p>
            </div>
            if let Some(seeds) = &task.seeds { { seed_check_status(seeds, lesson, go(Move::Failed)) } }
            if let Some(trouble) = &task.trouble { <p class="notice" role="alert">{ trouble }</p> }
            if let Some(missed) = &task.missed {
                { missed_goal_view(missed, lesson) }
                if can_continue { <p>{ tr!("You can continue from here with another action.") }</p> }
                if let Some((step, _)) = &missed.event {
                    <button type="button" class="button" onclick={show_step_callback(*step, link)}>
                        { Icon::Eye.html() }{ translate(SHOW_MOMENT_LABEL) }
                    </button>
                }
            }
            <>{ for task.done.iter().map(|text| html! { <p>{ render_prose(text) }</p> }) }</>
            if done { { render_description(task.done.clone()) } }
            if can_try_again {
                <button
                    type="button"
                    class={classes!("button", (task.missed.is_some() && !can_continue).then_some("main"))}
                    onclick={go(Move::Again)}
                >
                    { Icon::Reset.html() }{ tr!("Try again") }
                </button>
            }
            { hints::hint_list(task, lesson, link) }
        </div>
    }
}

const SHOW_MOMENT_LABEL: &str = msg!("Show me the moment");

fn missed_goal_view(missed: &MissedGoal, lesson: &Lesson) -> Html {
    let explanation = lesson.explanation(None);
    let explanation = explanation.as_deref();
    html! { <>
        <p id="lesson-missed" role="heading" aria-level="3" tabindex="-1" aria-describedby="lesson-result">
            <strong>{ hints::lead_in(tr!("This goal was not reached")) }</strong>
            { render_prose(&tr!("“{text}”", text = missed.goal)) }
        </p>
        if let Some(text) = explanation { <p>{ render_prose(text) }</p> }
        if let Some(reason) = &missed.reason { <p class={explanation.map(|_| "soft small")}>{ reason }</p> }
        { render_description(explanation.map(String::from).or(missed.reason.clone())) }
    </> }
}

fn show_step_callback(step: StepIndex, link: &Link) -> Callback<MouseEvent> {
    link.callback(move |_: MouseEvent| LessonMsg::SeekToStep(step))
}

/// Renders the status of the check that runs the learner's solution with other seeds: its progress, or its failure.
fn seed_check_status(seeds: &SeedsView, lesson: &Lesson, show: Callback<MouseEvent>) -> Html {
    let SeedsView { tested, of, first_failed, missed } = seeds;
    html! {
        if let Some(number) = first_failed {
            <p class="notice" role="alert">
                { tr!("It worked with this random seed, but not with others: seed {number} of {of} failed.") }
            </p>
            <>{ for missed.iter().map(|it| missed_goal_view(it, lesson)) }</>
            <button type="button" class="button" onclick={show}>{ Icon::Eye.html() }{ tr!("Show me that run") }</button>
        } else {
            <p role="status">
                { tr!(
                    "Reached. Checking run {number} of {of} with other random seeds…", number = (tested + 1).min(*of)
                ) }
            </p>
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
            <span>{ translate(param.label) }</span>
            if param.choices.is_empty() {
                <span>
                    <input type="number" class="number" value={now} {onchange} />
                    { format!(" {}", faultline_play::explain::names::labels::unit_label(param, value)) }
                </span>
            } else {
                <select {onchange}>
                    { render_choice_options(lab, param, value) }
                </select>
            }
        </label>
    }
}

// ---- navigation ----

fn render_navigation(
    exercise: &'static Listed,
    lesson: &Lesson,
    has_ended: bool,
    link: &Link,
) -> Html {
    let view = &lesson.card;
    // The second click of a double click would land on the next card's button.
    let once = |msg: fn() -> LessonMsg| {
        link.batch_callback(move |event: MouseEvent| (event.detail() < 2).then(msg))
    };
    let forward = once(|| LessonMsg::Navigate(Move::Next));
    let next = if view.is_last { once(|| LessonMsg::ShowEnding(true)) } else { forward.clone() };
    let back = if lesson.shows_ending() {
        link.callback(|_| LessonMsg::ShowEnding(false))
    } else {
        link.callback(|_| LessonMsg::Navigate(Move::Back))
    };
    let submit = link.callback(|_: MouseEvent| LessonMsg::SetSubmitDialogOpen(true));

    let is_assigned =
        task_page::is_homework(exercise) || task_page::requires_learner_name(exercise);
    html! {
        <nav class="lesson-ways" aria-label={tr!("Lesson navigation")}>
            if !view.is_first {
                <button type="button" class="button quiet" onclick={back}>{ tr!("Previous") }</button>
            }
            <span class="spread" />
            if view.is_done && !has_ended {
                <button type="button" class="button main" onclick={next}>{ tr!("Next") }{ Icon::Arrow.html() }</button>
            }
            if has_ended && !is_framed() {
                <a class="button quiet" href={format!("#{}", lab_hash(exercise.lab))}>{ tr!("Open the lab") }</a>
                if !is_assigned { { crate::sequence::next_link(Item::Task(exercise), "button main") } }
            }
            if has_ended && is_assigned {
                <button type="button" class="button main" onclick={submit}>{ tr!("Submit your work") }</button>
            }
            if !view.is_done && !view.is_last && view.task.is_some() {
                <button type="button" class="button quiet" onclick={forward}>{ tr!("Skip this task") }</button>
            }
            if let Some(pane) = lesson.pane().filter(|_| !lesson.shows_ending()) {
                { pane.render_switch(view, &link.callback(LessonMsg::ShowPane)) }
            }
        </nav>
    }
}
