//! The end of a lesson: the score, the recap and what comes next.

use yew::prelude::{Html, html};

use crate::widgets::render_prose;

use faultline_course::course;
use faultline_course::lesson::{LessonSummary, Listed};
use faultline_kit::catalogue;
use faultline_sim::tr;

/// Renders the summary. If it is a step of its own, its title is the card's heading.
pub fn render_summary(ending: &LessonSummary, is_challenge: bool, is_step: bool) -> Html {
    let LessonSummary {
        recap,
        question_count: questions,
        right_answers: right,
        task_count: tasks,
        solved_tasks: solved,
        solutions_shown: shown,
    } = ending;
    let scores = [
        (*questions > 0).then(|| tr!("{right} of {questions} predictions right")),
        (*tasks > 0).then(|| tr!("{solved} of {tasks} tasks solved")),
        // Translators: the number of tasks whose solution was shown.
        (*shown > 0).then(|| tr!("{shown} shown")),
    ];
    let title = match (is_challenge, *solved == *tasks) {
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
            if !recap.is_empty() {
                <ul>{ for recap.iter().map(|line| html! { <li>{ render_prose(line) }</li> }) }</ul>
            }
        </section>
    }
}

/// Returns the exercise that follows `exercise` in the course. After a lesson this is the next lesson; after
/// a challenge it is the next exercise of any kind.
pub fn next_exercise(exercise: &Listed) -> Option<&'static Listed> {
    let is_lesson = |it: &Listed| catalogue::lessons().iter().any(|lesson| lesson.id == it.id);
    let mut later = course::tasks().skip_while(|it| it.id != exercise.id).skip(1);
    later.find(|it| is_lesson(it) || !is_lesson(exercise))
}
