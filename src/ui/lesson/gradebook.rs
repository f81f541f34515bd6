//! The form with which a teacher chooses what goes into the gradebook, and saves it.

use std::collections::BTreeSet;

use faultline_controller::Shared;
use faultline_grading::{AttemptPolicy, ClassList, GradebookOptions, Row, gradebook};
use yew::prelude::{
    Callback, Event, Html, InputEvent, MouseEvent, Properties, UseStateHandle, component, html,
    use_state,
};

use crate::browser::{is_checked, target_value};
use crate::files::download_text;
use crate::widgets::menu::segmented_control;

#[derive(Properties, PartialEq)]
pub struct GradebookFormProps {
    /// The graded submissions, and the class list if there is one. While there are none, the form is hidden, and keeps
    /// the teacher's choices.
    pub graded: Option<Shared<(Vec<Row>, Option<ClassList>)>>,
    /// When each submission was made.
    pub times: Vec<Option<i64>>,
    pub on_save: Callback<()>,
}

#[component]
pub fn GradebookForm(GradebookFormProps { graded, times, on_save }: &GradebookFormProps) -> Html {
    let chosen = use_state(GradebookOptions::default);
    let Some((rows, class)) = graded.as_deref() else { return html! {} };

    let titles: BTreeSet<&String> =
        rows.iter().filter(|row| row.replay_points.is_some()).map(|row| &row.task).collect();
    let columns = class.as_ref().map(ClassList::grade_columns).unwrap_or_default();
    // Another class list may have been chosen since the column was.
    let mut options = (*chosen).clone();
    options.times = times.clone();
    options.column.take_if(|column| !columns.contains(column));
    let report = gradebook(rows, class.as_ref(), &options);
    let graded_tasks = report.as_ref().map_or(&options.tasks, |report| &report.tasks);

    let task_checkbox = |title| task_checkbox(title, graded_tasks, &chosen);
    let state = chosen.clone();
    let set_column = move |event: Event| {
        let mut options = (*state).clone();
        options.column = Some(target_value(&event)).filter(|column| !column.is_empty());
        state.set(options);
    };
    let state = chosen.clone();
    let set_out_of = move |event: InputEvent| {
        let mut options = (*state).clone();
        options.out_of = Some(target_value(&event)).filter(|typed| !typed.trim().is_empty());
        state.set(options);
    };
    let state = chosen.clone();
    let set_attempts = Callback::from(move |attempts: AttemptPolicy| {
        let mut options = (*state).clone();
        options.attempts = attempts;
        state.set(options);
    });
    let csv = report.as_ref().map(|report| report.csv.clone()).unwrap_or_default();
    let save =
        on_save.reform(move |_: MouseEvent| download_text("gradebook.csv", "text/csv", &csv));
    let remarks = report.as_ref().map(|report| report.remarks.clone()).unwrap_or_default();
    let policies = [(AttemptPolicy::Best, "Best attempt"), (AttemptPolicy::Last, "Last attempt")];
    html! {
        <div class="stack gradebook">
            <h3>{ "Gradebook" }</h3>
            <fieldset>
                <legend>{ "Tasks to grade" }</legend>
                <>{ for titles.into_iter().map(task_checkbox) }</>
            </fieldset>
            if !columns.is_empty() {
                <label class="field"><span>{ "Column to fill in" }</span>
                    <select onchange={set_column}>
                        <option value="" selected={options.column.is_none()}>{ "Choose automatically" }</option>
                        for column in columns.iter() {
                            <option value={column.clone()} selected={options.column.as_ref() == Some(column)}>
                                { column.clone() }
                            </option>
                        }
                    </select>
                </label>
            }
            <label class="field"><span>{ "Out of" }</span>
                <input
                    type="text"
                    inputmode="decimal"
                    maxlength="12"
                    placeholder="The sheet’s maximum, or the task’s points"
                    value={options.out_of.clone()}
                    oninput={set_out_of}
                />
            </label>
            if let Err(why) = &report {
                <p class="notice" role="alert">{ format!("The gradebook cannot be written: {why}.") }</p>
            }
            if let Some(report) = report.as_ref().ok().filter(|it| !it.columns.is_empty()) {
                <p role="status">{ format!("The grades go into “{}”.", report.columns.join("”, “")) }</p>
            }
            if !remarks.is_empty() {
                <details open=true>
                    <summary>{ format!("Notes to read before importing: {}", remarks.len()) }</summary>
                    <ul>{ for remarks.iter().map(|remark| html! { <li>{ remark.clone() }</li> }) }</ul>
                </details>
            }
            <div class="row">
                <button type="button" class="button" disabled={report.is_err()} onclick={save}>
                    { "Save for the gradebook (.csv)" }
                </button>
                { segmented_control("Which attempt counts", policies, &options.attempts, &set_attempts) }
            </div>
        </div>
    }
}

/// Renders the checkbox that includes a task in the gradebook.
fn task_checkbox(
    title: &String,
    graded_tasks: &[String],
    chosen: &UseStateHandle<GradebookOptions>,
) -> Html {
    let chosen = chosen.clone();
    let tasks = graded_tasks.to_vec();
    let task = title.clone();
    let onchange = move |event: Event| {
        let mut options = (*chosen).clone();
        options.tasks = tasks.iter().filter(|it| **it != task).cloned().collect();
        options.tasks.extend(is_checked(&event).then(|| task.clone()));
        chosen.set(options);
    };

    // The last task cannot be unchecked, because an empty choice means the default.
    let is_graded = graded_tasks.contains(title);
    html! {
        <label class="check">
            <input type="checkbox" checked={is_graded} disabled={is_graded && graded_tasks.len() == 1} {onchange} />
            { title.clone() }
        </label>
    }
}
