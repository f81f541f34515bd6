//! The end of a lesson: the score, the recap and what comes next.

use yew::prelude::{Html, html};

use faultline_kit::catalogue;
use faultline_play::course;
use faultline_play::lesson::{LessonSummary, Listed};

pub fn summary(ending: &LessonSummary, is_challenge: bool) -> Html {
    let LessonSummary {
        recap,
        questions,
        right_answers: right,
        tasks,
        solved,
        solutions_shown: shown,
    } = ending;
    let scores = [
        (*questions > 0).then(|| format!("{right} of {questions} predictions right")),
        (*tasks > 0).then(|| format!("{solved} of {tasks} tasks solved")),
        (*shown > 0).then(|| format!("{shown} shown")),
    ];
    let title = match (is_challenge, *solved == *tasks) {
        (false, _) => "Lesson finished",
        (true, true) => "Challenge solved",
        (true, false) => "Solution shown: now try it yourself",
    };
    html! {
        <section class="ending" aria-label="Summary">
            <h3>{ title }</h3>
            if !is_challenge {
                <p class="score">{ scores.into_iter().flatten().collect::<Vec<_>>().join(", ") }</p>
            }
            if !recap.is_empty() {
                <ul>{ for recap.iter().map(|line| html! { <li>{ line }</li> }) }</ul>
            }
        </section>
    }
}

/// Returns what follows in the course: the next lesson after a lesson, the next task of any kind after a challenge.
pub fn next_exercise(listed: &Listed) -> Option<&'static Listed> {
    let is_lesson = |it: &Listed| catalogue::lessons().iter().any(|lesson| lesson.id == it.id);
    let mut later = course::tasks().skip_while(|it| it.id != listed.id).skip(1);
    later.find(|it| is_lesson(it) || !is_lesson(listed))
}
