//! The card of a round: the choices, then the rule that has decided, and at the end the score.

use yew::html::Scope;
use yew::prelude::*;

use faultline_course::course::Item;
use faultline_course::lesson::{QuestionResult, QuestionView};
use faultline_course::practice::{Book, PracticeQuestion, Wording};
use faultline_play::explain::narrate::capitalized_unless_name;
use faultline_sim::language::translate;
use faultline_sim::tr;

use super::{Msg, Practice, Stage};
use crate::lesson::classroom::{self, ClassroomMsg};
use crate::lesson::{LessonMsg, LessonProps, task_page};
use crate::progress;
use crate::route::{is_framed, lab_hash, practice_hash};
use crate::widgets::{Icon, render_prose};

type Link = Scope<Practice>;

pub fn render(state: &Practice, page: &LessonProps, link: &Link) -> Html {
    let position = state.player.position();
    let total = state.player.turns().len();
    html! {
        <section class="lesson-card" role={state.wording.is_none().then_some("main")} aria-label={tr!("Be the node")}>
            if state.classroom.is_some() {
                <header class="lesson-head">
                    <b>{ tr!("Be the node") }</b>{ classroom::header_buttons(&link.callback(Msg::Press)) }
                </header>
            }
            { task_page::render_learner(page) }
            <p class="steps">
                for index in 0..total {
                    <i class={classes!((index < position).then_some("done"), (index == position).then_some("now"))} />
                }
                <span class="eyebrow">{ tr!("{number} of {total}", number = total.min(position + 1)) }</span>
            </p>
            { match state.question().zip(state.wording.as_ref()) {
                None => render_score(state, page, link),
                Some((question, _)) if state.player.chosen(position).is_none() => render_choices(state, question, link),
                Some((question, wording)) => render_answer(state, question, wording, link),
            } }
        </section>
    }
}

/// Returns the question in the form on which a class votes.
pub fn class_question(state: &Practice) -> Option<QuestionView> {
    let question = state.question()?;
    let choices = &state.wording.as_ref()?.choices;
    let chosen = state.player.chosen(state.player.position());
    let outcome = chosen.map(|it| QuestionResult {
        is_right: it == question.answer,
        said: choices.get(it).cloned().unwrap_or_default(),
        so: choices[question.answer].clone(),
        reply: None,
        answer: Vec::new(),
        turned: None,
    });

    Some(QuestionView {
        text: String::new(),
        offers: choices.iter().map(|it| (it.clone(), Vec::new())).collect(),
        chosen,
        outcome,
    })
}

fn render_votes(state: &Practice, link: &Link) -> Option<Html> {
    Some(classroom::question_view(
        &class_question(state)?,
        state.classroom.as_ref()?,
        &link.callback(Msg::Press),
    ))
}

/// Returns a click's handler. It ignores the second click of a double click, which would land on the next card.
fn on_press(link: &Link, msg: impl Fn() -> Msg + 'static) -> Callback<MouseEvent> {
    link.batch_callback(move |event: MouseEvent| (event.detail() < 2).then(&msg))
}

fn next_button(link: &Link) -> Html {
    html! {
        <button type="button" class="button main" onclick={on_press(link, || Msg::Press(ClassroomMsg::Next))}>
            { tr!("Next") }{ Icon::Arrow.html() }
        </button>
    }
}

fn render_choices(state: &Practice, question: &PracticeQuestion, link: &Link) -> Html {
    let book = question.script.setup.lab().rulebook().rules;
    let rules =
        question.decision.rules.iter().filter_map(|name| book.iter().find(|it| it.name == *name));
    let toggle = if state.shows_rules { tr!("Hide the rules") } else { tr!("Show the rules") };

    html! {
        <>
            <h2 id="lesson-heading" tabindex="-1" aria-describedby="knowledge">{ tr!("What do you do?") }</h2>
            <p>{ translate(question.decision.policy) }</p>
            if state.classroom.is_none() && state.player.turns()[state.player.position()].index.is_none() {
                <p class="soft">
                    { tr!("This question is about another rule, and does not count towards your score.") }
                </p>
            }
            if let Some(votes) = render_votes(state, link) { { votes } } else {
                <div class="decisions">
                    for (index, label) in state.wording.iter().flat_map(|it| &it.choices).enumerate() {
                        <button
                            type="button"
                            class="offer"
                            aria-keyshortcuts={(index + 1).to_string()}
                            onclick={on_press(link, move || Msg::Answer(index))}
                        >
                            <span>{ label }</span><kbd aria-hidden="true">{ index + 1 }</kbd>
                        </button>
                    }
                </div>
            }
            if state.shows_rules {
                <pre class="deciding-rule open" lang="en">
                    { rules.map(|it| it.code.join("\n")).into_iter().collect::<Vec<_>>().join("\n") }
                </pre>
            }
            <nav class="lesson-ways" aria-label={tr!("Lesson navigation")}>
                <button
                    type="button"
                    class="button quiet"
                    aria-expanded={state.shows_rules.to_string()}
                    onclick={link.callback(|_| Msg::ToggleRules)}
                >
                    { toggle }
                </button>
                if state.classroom.is_some() { { next_button(link) } }
            </nav>
        </>
    }
}

fn render_answer(
    state: &Practice,
    question: &PracticeQuestion,
    Wording { rule, because, .. }: &Wording,
    link: &Link,
) -> Html {
    let Some(QuestionResult { is_right, said, so, .. }) =
        class_question(state).and_then(|it| it.outcome)
    else {
        return html! {};
    };

    let show = |stage, label: &str| {
        html! {
            <button type="button" class="button quiet" onclick={on_press(link, move || Msg::Show(stage))}>{ label }</button>
        }
    };
    // The mistake's title states its rule, which a look-alike does not show.
    let title = if state.is_harmless_mistake() {
        // Translators: the learner's choice is right in other situations.
        tr!("Not here")
    } else if question.trap.is_some() {
        translate(question.mistake.title)
    } else {
        tr!("It depends on the facts")
    };

    html! {
        <>
            <h2 id="lesson-heading" tabindex="-1" aria-describedby="decided">{ title }</h2>
            <div id="decided">
                if let Some(votes) = render_votes(state, link) { { votes } } else {
                    <dl class="outcome">
                        <div><dt>{ tr!("You chose") }</dt><dd>{ render_mark(is_right) }{ said }</dd></div>
                        if !is_right {
                            <div><dt>{ tr!("Correct answer") }</dt><dd>{ render_mark(true) }{ so }</dd></div>
                        }
                    </dl>
                }
                <p class="result">{ tr!("{clause}.", clause = capitalized_unless_name(because)) }</p>
            </div>
            <div class={classes!("deciding-rule", "result", state.shows_rules.then_some("open"))}>
                <p class="eyebrow">{ tr!("The rule") }{ " · " }<span lang="en">{ &rule.cite }</span></p>
                <pre lang="en">{ rule.code.join("\n").trim_start() }</pre>
                <p>{ render_prose(translate(&rule.why)) }</p>
            </div>
            <nav class="lesson-ways" aria-label={tr!("Lesson navigation")}>
                if state.stage != Stage::Question {
                    { show(Stage::Question, tr!("See the question")) }
                } else if !state.is_harmless_mistake() {
                    { show(state.stage_of_answer(), tr!("See what happens")) }
                }
                <button
                    type="button"
                    class="button quiet rule-toggle"
                    aria-expanded={state.shows_rules.to_string()}
                    onclick={link.callback(|_| Msg::ToggleRules)}
                >
                    { tr!("The rule") }
                </button>
                if is_right
                    && question.trap.is_some()
                    && state.stage == Stage::CorrectRun { { show(Stage::BothRuns, tr!("What if I had not?")) } }
                { next_button(link) }
            </nav>
        </>
    }
}

fn render_mark(is_right: bool) -> Html {
    let (icon, class, label) = if is_right {
        (Icon::Check, "is-good", tr!("Correct answer"))
    } else {
        (Icon::Cross, "is-fault", tr!("Wrong answer"))
    };
    html! { <span {class} role="img" aria-label={label}>{ icon.html() }</span> }
}

fn render_score(
    state: &Practice,
    LessonProps { lab, learner, exercise, .. }: &LessonProps,
    link: &Link,
) -> Html {
    let mistakes = &state.round.mistakes;
    if state.classroom.is_some() {
        return classroom::render_recap(
            &mistakes.iter().map(|it| translate(it.harm).into()).collect::<Vec<_>>(),
        );
    }

    let points = mistakes.iter().filter(|it| state.results(it) == [true, true]).count();
    let is_free = !is_framed() && learner.is_none();
    let mut unseen = Book::of(lab).mistakes;
    unseen.retain(|it| {
        is_free && !mistakes.contains(it) && progress::practice_result(lab.id, it.id).is_none()
    });

    html! {
        <>
            <h2 id="lesson-heading" tabindex="-1">
                { tr!("You applied {points} of {total} rules", total = mistakes.len()) }
            </h2>
            <p>{ tr!("A rule counts if both of its answers were right.") }</p>
            <ul class="applied">
                for it in mistakes {
                    <li><b>{ translate(it.title) }</b>{ for state.results(it).into_iter().map(render_mark) }</li>
                }
            </ul>
            if !unseen.is_empty() {
                <h3 class="eyebrow">{ tr!("Not practised yet") }</h3>
                <ul class="applied soft">for it in unseen { <li>{ translate(it.title) }</li> }</ul>
            }
            <nav class="lesson-ways" aria-label={tr!("Lesson navigation")}>
                if let Some(again) = practice_hash(lab.id).filter(|_| is_free) {
                    <a class="button quiet" href={format!("#{}", lab_hash(lab.id))}>{ tr!("Open the lab") }</a>
                    <a class="button quiet" href={format!("#{again}")}>{ tr!("Another round") }</a>
                    { crate::sequence::next_link(Item::Practice(lab.id), "button main") }
                } else if learner.is_some() || task_page::is_homework(exercise) {
                    <button
                        type="button"
                        class="button main"
                        onclick={on_press(link, || Msg::Submission(LessonMsg::SetSubmitDialogOpen(true)))}
                    >
                        { tr!("Submit your work") }
                    </button>
                }
            </nav>
        </>
    }
}
