//! A task's hints, revealed one at a time, followed by its solution.

use yew::html::Scope;
use yew::prelude::{Html, MouseEvent, html};

use faultline_course::lesson::{Move, TaskView};

use super::{Lesson, LessonMsg};

pub fn hint_list(task: &TaskView, is_done: bool, link: &Scope<Lesson>) -> Html {
    if is_done && task.solution.is_none() {
        return html! {};
    }
    let next = task.hints.len();
    let hint_item = |index: usize| {
        let label = if index == 0 { "Give me a hint" } else { "Show me where to look" };
        match task.hints.get(index) {
            Some(text) => html! { <li class="revealed"><p>{ text }</p></li> },
            None if task.solution.is_some() => html! {},
            None if index == next => html! {
                <li><button type="button" class="button" onclick={link.callback(|_: MouseEvent| LessonMsg::RevealHint)}>{ label }</button></li>
            },
            None => html! { <li class="soft">{ label }</li> },
        }
    };
    let show = link.callback(|_: MouseEvent| LessonMsg::Navigate(Move::ShowHow));
    html! {
        <ol class="hints" aria-label="Hints" aria-live="polite">
            <>{ for (0..task.hint_count).map(hint_item) }</>
            if let Some(steps) = &task.solution {
                <li class="revealed"><p>
                    <b>{ "A solution. " }</b>
                    { for steps.iter().map(|step| format!("{step}. ")) }
                    { "This counts as shown, not as solved." }
                </p></li>
            } else if task.has_solution && next == task.hint_count {
                <li><button type="button" class="button" onclick={show}>{ "Show me how" }</button></li>
            } else if task.has_solution {
                <li class="soft">{ "Show me how" }</li>
            }
        </ol>
    }
}
