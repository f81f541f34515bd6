//! Exports one lesson, a week or the whole course as a package for a learning management system.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use faultline_course::course::{Week, allowed_week_counts, schedule};
use faultline_course::lesson::Listed;
use faultline_course::package::{Item, Lessons};
use faultline_kit::{Listing, catalogue};

use crate::browser::{is_checked, target_value};
use crate::chunk::{AnyChunk, LOAD_ERROR_MESSAGE};
use crate::route::learn_hash;
use crate::share::SHARE;

/// Default number of weeks in a term.
const DEFAULT_TERM_WEEKS: usize = 12;

#[derive(Properties, PartialEq)]
pub struct SavePackageButtonProps {
    pub lessons: Lessons,
    pub label: &'static str,
}

/// A button that saves a package.
#[component]
pub fn SavePackageButton(
    SavePackageButtonProps { lessons, label }: &SavePackageButtonProps,
) -> Html {
    let problem = use_state(|| None::<String>);
    let lessons = lessons.clone();
    let set_problem = problem.setter();
    let onclick = move |_| {
        let lessons = lessons.clone();
        let set_problem = set_problem.clone();
        set_problem.set(None);

        let report_error = Callback::from(move |why| set_problem.set(Some(why)));
        spawn_local(async move {
            if SHARE.fetch().await {
                (SHARE.get().save_lessons)(lessons, report_error)
            } else {
                report_error.emit(LOAD_ERROR_MESSAGE.into())
            }
        });
    };

    html! {
        <>
            <button type="button" class="button" {onclick}>
                { *label }<span class="soft number">{ " SCORM 1.2, cmi5 .zip" }</span>
            </button>
            if let Some(why) = &*problem {
                <span class="notice" role="alert">{ why }</span>
            }
        </>
    }
}

/// The form that selects a week, or the whole course, to export.
#[component]
pub fn CourseExportForm() -> Html {
    let count = use_state(|| DEFAULT_TERM_WEEKS);
    let week = use_state(|| None::<usize>);
    let is_homework = use_state(|| true);
    let plan = schedule(*count);
    let chosen = week.and_then(|index| Some((index, plan.get(index)?)));
    let (title, weeks) = match chosen {
        Some((index, week)) => (week_title(index, week.labs), &plan[index..=index]),
        None => ("Faultline: the whole course".into(), &plan[..]),
    };

    let query = if *is_homework { "?homework=1" } else { "" };
    let item = |it: &'static Listed| Item {
        title: it.title.into(),
        hash: format!("/embed{}{query}", learn_hash(it.id)),
        is_challenge: !catalogue::lessons().contains(it),
    };

    let lessons = Lessons { title, items: weeks.iter().flat_map(Week::tasks).map(item).collect() };
    let set_count = count.setter();
    let set_week = week.setter();
    let set_homework = is_homework.setter();
    html! {
        <div class="stack">
            <div class="row">
                <label class="field"><span>{ "Weeks in the term" }</span>
                    <select
                        onchange={move |event: Event| set_count.set(
                            target_value(&event).parse().unwrap_or(DEFAULT_TERM_WEEKS)
                        )}
                    >
                        for number in allowed_week_counts(catalogue::listing().len()) {
                            <option selected={number == plan.len()}>{ number.to_string() }</option>
                        }
                    </select>
                </label>
                <label class="field"><span>{ "Part of the course" }</span>
                    <select onchange={move |event: Event| set_week.set(target_value(&event).parse().ok())}>
                        <option value="all" selected={chosen.is_none()}>{ "The whole course" }</option>
                        for (index, labs) in plan.iter().map(|it| it.labs).enumerate() {
                            <option value={index.to_string()} selected={*week == Some(index)}>
                                { week_title(index, labs) }
                            </option>
                        }
                    </select>
                </label>
            </div>
            <label class="check">
                <input
                    type="checkbox"
                    checked={*is_homework}
                    onchange={move |event: Event| set_homework.set(is_checked(&event))}
                />
                { "Without solutions" }
            </label>
            <p class="row">
                <span>{ format!("{} tasks, which count equally towards the grade.", lessons.items.len()) }</span>
                <SavePackageButton lessons={lessons.clone()} label="Save them for a course" />
            </p>
        </div>
    }
}

fn week_title(index: usize, labs: &[Listing]) -> String {
    let sections = labs.chunk_by(|lab, next| lab.section == next.section);
    format!(
        "Week {}: {}",
        index + 1,
        sections.map(|labs| labs[0].section).collect::<Vec<_>>().join(", ")
    )
}
