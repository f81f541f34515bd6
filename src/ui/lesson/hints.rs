//! A task's hints, revealed one at a time, followed by its solution.

use yew::html::Scope;
use yew::prelude::{Html, MouseEvent, html};

use faultline_course::lesson::{Move, TaskView};
use faultline_sim::language::join_sentences;
use faultline_sim::tr;

use super::{Lesson, LessonMsg};
use crate::widgets::render_prose;

pub fn hint_list(task: &TaskView, lesson: &Lesson, link: &Scope<Lesson>) -> Html {
    if lesson.card.is_done && task.solution.is_none() {
        return html! {};
    }

    let next = task.hints.len();
    let hint_item = |index: usize| {
        let is_pointer = index > 0 && lesson.guide.host.lesson().is_pointing_hint(index);
        let label = if is_pointer { tr!("Show me where to look") } else { tr!("Give me a hint") };
        match task.hints.get(index) {
            Some(text) => {
                revealed(index, &tr!("Hint {number}", number = index + 1), render_prose(text))
            }
            None if task.solution.is_some() => html! {},
            None if index == next => html! {
                <li>
                    <button type="button" class="button" onclick={link.callback(|_: MouseEvent| LessonMsg::RevealHint)}>
                        { label }
                    </button>
                </li>
            },
            None => html! { <li class="soft">{ label }</li> },
        }
    };

    let show = link.callback(|_: MouseEvent| LessonMsg::Navigate(Move::ShowHow));
    html! {
        <ol class="hints" aria-label={tr!("Hints")}>
            <>{ for (0..task.hint_count).map(hint_item) }</>
            if let Some(steps) = &task.solution {
                { revealed(task.hint_count, tr!("A solution."), render_solution(steps)) }
            } else if task.has_solution && next == task.hint_count {
                <li><button type="button" class="button" onclick={show}>{ tr!("Show me how") }</button></li>
            } else if task.has_solution {
                <li class="soft">{ tr!("Show me how") }</li>
            }
        </ol>
    }
}

/// Renders a hint. Its heading takes the focus, because a screen reader reads only the first line of a focused paragraph.
fn revealed(index: usize, title: &str, text: Html) -> Html {
    let id = format!("hint-{index}");
    html! {
        <li class="revealed">
            <h3 class="unseen" tabindex="-1" aria-describedby={id.clone()}>{ title }</h3>
            <p {id}>{ text }</p>
        </li>
    }
}

fn render_solution(steps: &[String]) -> Html {
    html! { <>
        <b aria-hidden="true">{ tr!("A solution.") }{ " " }</b>
        { join_sentences(&[list_steps(steps).as_str(), tr!("This counts as shown, not as solved.")]) }
    </> }
}

/// Writes each step of a solution as a sentence.
pub fn list_steps(steps: &[String]) -> String {
    join_sentences(&steps.iter().map(|clause| tr!("{clause}.")).collect::<Vec<_>>())
}

/// Returns a label with its colon, for a text that follows in another element.
pub fn lead_in(label: &str) -> String {
    tr!("{label}: {value}", value = "")
}
