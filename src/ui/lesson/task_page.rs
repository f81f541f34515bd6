//! Asks for the learner's name before a lesson begins, if the lesson is homework or derives its seed from the name.

use yew::prelude::{Callback, Component, Context, Html, Properties, SubmitEvent, html};

use faultline_course::lesson::submission::{for_name, normalize_name};
use faultline_course::lesson::{Listed, outline, read};
use faultline_kit::Lab;
use faultline_sim::language::translate;
use faultline_sim::tr;

use crate::browser;
use crate::route::query_param;
use crate::settings::{Settings, lesson_key};

use super::custom::lesson_text;
use super::submission::load_submission;
use super::{LessonProps, render_exercise, store};

/// The learner's name, and the seed derived from it, if any.
#[derive(Clone, Debug, PartialEq)]
pub struct Learner {
    pub name: String,
    pub seed: Option<u64>,
}

/// Returns whether the lesson is homework, which hides the solutions. Either the URL or the lesson's text can request
/// this.
pub fn is_homework(exercise: &Listed) -> bool {
    query_param("homework").is_some_and(|value| value != "0")
        || outline(lesson_text(exercise)).homework.is_some()
}

fn has_seed_from_name(exercise: &Listed) -> bool {
    query_param("seed").as_deref() == Some("name") || outline(lesson_text(exercise)).seed_from_name
}

/// Returns whether a name is required. Embedded homework needs no name, because the host knows the learner.
pub fn requires_learner_name(exercise: &Listed) -> bool {
    has_seed_from_name(exercise) || is_homework(exercise) && !store::is_framed()
}

/// Returns the storage key of the learner's work. `has_seed` is `None` if no name is required.
pub fn work_key(id: &str, has_seed: Option<bool>) -> String {
    lesson_key(id)
        + has_seed.map_or("-work", |has_seed| if has_seed { "-named" } else { "-homework" })
}

/// Returns the storage key of the learner's current step.
pub fn step_key(id: &str, has_seed: Option<bool>) -> String {
    has_seed.map_or_else(|| lesson_key(id), |_| work_key(id, has_seed) + "-step")
}

/// Returns the storage keys of a learner's work and current step. Each key is paired with a backup key, which holds the
/// value while another learner uses this browser.
fn storage_keys(id: &str, learner: &Learner) -> [(String, String); 2] {
    let has_seed = Some(learner.seed.is_some());
    [work_key(id, has_seed), step_key(id, has_seed)].map(|active_key| {
        (active_key.clone(), format!("{active_key}@{}", learner.name.to_lowercase()))
    })
}

#[derive(Properties, PartialEq)]
pub struct NamePromptProps {
    pub exercise: &'static Listed,
    pub lab: &'static Lab,
    pub settings: Settings,
    pub set_settings: Callback<Settings>,
}

pub struct NamePrompt {
    learner: Option<Learner>,
    /// Error message for the name that was entered.
    error: Option<String>,
}

impl Component for NamePrompt {
    /// The entered name, or `None` to switch to another learner.
    type Message = Option<String>;
    type Properties = NamePromptProps;

    fn create(ctx: &Context<NamePrompt>) -> NamePrompt {
        let exercise = ctx.props().exercise;
        let stored = load_submission(&work_key(exercise.id, Some(has_seed_from_name(exercise))));
        let learner = stored.map(|stored| Learner { name: stored.name, seed: stored.about.seed });
        NamePrompt { learner, error: None }
    }

    fn update(&mut self, ctx: &Context<NamePrompt>, name: Option<String>) -> bool {
        let NamePromptProps { exercise, lab, .. } = ctx.props();
        let Some(name) = name else {
            if !browser::may_close_work() {
                return false;
            }
            for (active_key, inactive_key) in
                self.learner.take().iter().flat_map(|it| storage_keys(exercise.id, it))
            {
                store::rename(&active_key, &inactive_key);
            }
            return true;
        };
        let name = normalize_name(&name);
        let seed = match has_seed_from_name(exercise) {
            true => read(lesson_text(exercise), &[lab])
                .map_err(|why| why.to_string())
                .and_then(|lesson| Ok(Some(for_name(&lesson, &name)?.0))),
            false if name.is_empty() => Err(tr!("write your name first").into()),
            false => Ok(None),
        };
        self.error = seed.as_ref().err().cloned();
        self.learner = seed.ok().map(|seed| Learner { name, seed });
        for (active_key, inactive_key) in
            self.learner.iter().flat_map(|it| storage_keys(exercise.id, it))
        {
            store::rename(&inactive_key, &active_key);
        }
        true
    }

    fn view(&self, ctx: &Context<NamePrompt>) -> Html {
        let NamePromptProps { exercise, lab, settings, set_settings } = ctx.props();
        if let Some(learner) = self.learner.clone() {
            let on_leave = ctx.link().callback(|()| None);
            let (settings, set_settings) = (settings.clone(), set_settings.clone());
            let (key, learner) = (learner.name.clone(), Some(learner));
            return render_exercise(
                key,
                LessonProps { exercise, lab, settings, set_settings, learner, on_leave },
            );
        }
        let onsubmit = ctx.link().callback(|event: SubmitEvent| {
            event.prevent_default();
            Some(browser::field_value(&event, "name"))
        });
        html! {
            <main class="page lost">
                <h1>{ translate(exercise.title) }</h1>
                if has_seed_from_name(exercise) {
                    <p>{ tr!("Your name sets the random seed of this task, so everybody gets a different run.") }</p>
                }
                <p>{ tr!("Write your name as it appears on the class list. Your work is submitted under this name. If your teacher allows teams, write all names with “&” between them.") }</p>
                <form class="row name-form" {onsubmit}>
                    <label class="field"><span>{ tr!("Your name") }</span>
                        <input type="text" name="name" autocomplete="name" autofocus=true />
                    </label>
                    <button type="submit" class="button main">{ tr!("Begin") }</button>
                </form>
                if let Some(why) = &self.error { <p class="notice" role="alert">{ tr!("Cannot start the task: {why}.") }</p> }
                <p class="soft small">{ tr!("The name stays in this browser and in your submission.") }</p>
            </main>
        }
    }
}
