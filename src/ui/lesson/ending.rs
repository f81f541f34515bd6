//! The end of a lesson: the score and the recap.

use yew::prelude::{Callback, Html, MouseEvent, html};

use crate::widgets::render_prose;

use faultline_course::lesson::LessonSummary;

use faultline_sim::tr;

/// Renders the summary. If it is a step of its own, its title is the card's heading. `review` asks the missed
/// questions again, if there are any.
pub fn render_summary(
    ending: &LessonSummary,
    is_challenge: bool,
    is_step: bool,
    review: Option<Callback<MouseEvent>>,
    start_over: Option<Callback<MouseEvent>>,
    open_card: &Callback<usize>,
) -> Html {
    let LessonSummary {
        recap,
        question_count: questions,
        right_answers: right,
        task_count: tasks,
        solved_tasks: solved,
        solutions_shown: shown,
        skipped_tasks,
    } = ending;

    let scores = [
        (*questions > 0).then(|| tr!("{right} of {questions} predictions right")),
        (*tasks > 0).then(|| tr!("{solved} of {tasks} tasks solved")),
        // Translators: the number of tasks whose solution was shown.
        (*shown > 0).then(|| tr!("{shown} shown")),
    ];

    let title = match (is_challenge, *solved == *tasks) {
        (false, _) if review.is_none() && solved == tasks => tr!("Lesson mastered"),
        (false, _) => tr!("Lesson finished"),
        (true, true) => tr!("Challenge solved"),
        (true, false) => tr!("Solution shown: now try it yourself"),
    };

    html! {
        <section class="ending" aria-label={tr!("Summary")}>
            if is_step { <h2 id="lesson-heading" tabindex="-1">{ title }</h2> } else { <h3>{ title }</h3> }
            if !is_challenge {
                <p class="score">{ scores.into_iter().flatten().reduce(|first, second| tr!("{first}, {second}")) }</p>
            }
            if let Some(onclick) = review {
                <button type="button" class="button" {onclick}>{ tr!("Try the missed questions again") }</button>
            }
            for (card, title) in skipped_tasks.iter().filter(|_| !is_challenge).cloned() {
                <button type="button" class="button" onclick={open_card.reform(move |_| card)}>
                    { tr!("Skipped task: {title}") }
                </button>
            }
            if right < questions { <p class="small">{ tr!("The score counts only your first answers.") }</p> }
            if !recap.is_empty() {
                <ul>{ for recap.iter().map(|line| html! { <li>{ render_prose(line) }</li> }) }</ul>
            }
            if let Some(onclick) = start_over {
                <button type="button" class="button quiet" {onclick}>{ tr!("Start over") }</button>
            }
        </section>
    }
}
