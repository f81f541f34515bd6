//! The field in which a teacher names their own lessons, the only source of a key besides the built-in tasks.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::{
    Callback, DragEvent, Event, Html, Properties, SubmitEvent, component, html, use_state,
};

use faultline_course::lesson::outline;
use faultline_grading::{FILE_MAX, FILE_TOO_LARGE, read_lesson_file};

use crate::browser;
use crate::files::{ChosenFile, take_chosen_files, take_dropped_files};

#[derive(Properties, PartialEq)]
pub struct OwnLessonsProps {
    /// The texts of the named lessons, in the order in which they were named.
    pub lessons: Vec<String>,
    pub on_add: Callback<String>,
    pub on_remove: Callback<String>,
}

#[component]
pub fn OwnLessons(OwnLessonsProps { lessons, on_add, on_remove }: &OwnLessonsProps) -> Html {
    let error = use_state(|| None::<String>);

    // Takes the name and the content of a file, and returns whether it is a lesson.
    let add = {
        let error = error.clone();
        let on_add = on_add.clone();
        Callback::from(move |(name, bytes): (String, Result<Vec<u8>, String>)| {
            let text = bytes.and_then(|bytes| read_lesson_file(&name, &bytes));
            error.set(text.as_ref().err().map(|why| format!("{name} cannot be the key: {why}.")));
            text.map(|text| on_add.emit(text)).is_ok()
        })
    };

    let add_file = add.clone();
    let add_files = Callback::from(move |files: Vec<ChosenFile>| {
        let add = add_file.clone();
        spawn_local(async move {
            for file in files {
                let bytes = file.read(FILE_MAX, FILE_TOO_LARGE).await;
                add.emit((file.path, bytes));
            }
        });
    });
    let onchange = add_files.reform(|event: Event| take_chosen_files(&event));
    let ondrop = move |event: DragEvent| take_dropped_files(&event, add_files.clone());

    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        let text = browser::field_value(&event, "lesson");
        if add.emit(("The pasted text".into(), Ok(text.into_bytes()))) {
            browser::set_field_value(&event, "lesson", "");
        }
    };

    let entry = |(index, text): (usize, &String)| {
        let title = outline(text).title;
        let is_replaced = lessons[index + 1..].iter().any(|later| outline(later).title == title);
        let role = if is_replaced { "An earlier version" } else { "The key" };
        let text = text.clone();
        html! {
            <li>
                { format!("{role}: {title} ") }
                <button type="button" class="button quiet" onclick={on_remove.reform(move |_| text.clone())}>
                    { "Remove" }
                </button>
            </li>
        }
    };

    html! {
        <div class="stack own-lessons" {ondrop}>
            <label class="field">
                <span>{ "Your own lesson, if you wrote the task: its file is the key" }</span>
                <input type="file" {onchange} />
            </label>
            <details>
                <summary>{ "Or paste your lesson" }</summary>
                <form class="stack" {onsubmit}>
                    <textarea name="lesson" rows="4" spellcheck="false" aria-label="Your own lesson" />
                    <p><button type="submit" class="button">{ "Use it as the key" }</button></p>
                </form>
            </details>
            if let Some(why) = &*error {
                <p class="notice" role="alert">{ why.clone() }</p>
            }
            if !lessons.is_empty() {
                <ul>{ for lessons.iter().enumerate().map(entry) }</ul>
            }
        </div>
    }
}
