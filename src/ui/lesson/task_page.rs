//! Opens a task with the current learner's stored work, and again when that changes. It asks for a name if one is needed.

use gloo_events::EventListener;
use yew::prelude::*;

use faultline_controller::Shared;
use faultline_course::lesson::submission::{Submission, for_name, normalize_name};
use faultline_course::lesson::{Listed, outline, read};
use faultline_course::store::{Assignment, Key};
use faultline_kit::Lab;
use faultline_sim::language::translate;
use faultline_sim::{msg, tr};

use crate::route::{is_framed, query_param};
use crate::settings::Settings;
use crate::text::with_markup;
use crate::{browser, store};

use super::custom::lesson_text;
use super::task_store::{self, TaskStore, with_store};
use super::{LessonProps, classroom};

/// The learner of an assigned task, and the seed derived from their name, if any.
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

/// Returns whether a name is required.
pub fn requires_learner_name(exercise: &Listed) -> bool {
    assignment_of(exercise) != Assignment::Free
}

/// Embedded homework needs no name, because the host knows the learner.
fn assignment_of(exercise: &Listed) -> Assignment {
    if query_param("seed").as_deref() == Some("name")
        || outline(lesson_text(exercise)).seed_from_name
    {
        Assignment::Seeded
    } else if is_homework(exercise) && !is_framed() {
        Assignment::Homework
    } else {
        Assignment::Free
    }
}

#[derive(Properties, PartialEq)]
pub struct TaskPageProps {
    pub exercise: &'static Listed,
    pub lab: &'static Lab,
    pub settings: Settings,
    pub set_settings: Callback<Settings>,
    /// Renders the task with this key.
    pub render: Callback<(String, LessonProps), Html>,
}

pub struct TaskPage {
    /// The open task, or `None` while the page asks for a name.
    task: Option<OpenTask>,
    /// The browser's name.
    name: Option<String>,
    /// How often the task has been opened.
    opening_count: u32,
    can_store: bool,
    /// Why the task cannot start with the name that was entered.
    error: Option<String>,
    _listeners: [EventListener; 4],
}

struct OpenTask {
    learner: Option<Learner>,
    store: Shared<TaskStore>,
}

pub enum TaskPageMsg {
    /// Opens the task under this name. An empty one stands for none.
    Begin(String),
    NotYou,
    StoreChanged,
}

impl Component for TaskPage {
    type Message = TaskPageMsg;
    type Properties = TaskPageProps;

    fn create(ctx: &Context<TaskPage>) -> TaskPage {
        let link = ctx.link().clone();
        let mut page = TaskPage {
            task: None,
            name: None,
            opening_count: 0,
            can_store: task_store::can_store(),
            error: None,
            _listeners: store::on_change(move || link.send_message(TaskPageMsg::StoreChanged)),
        };
        page.open(ctx.props());
        page
    }

    fn update(&mut self, ctx: &Context<TaskPage>, msg: TaskPageMsg) -> bool {
        match msg {
            TaskPageMsg::Begin(name) => self.begin(ctx.props(), &normalize_name(&name)),
            TaskPageMsg::NotYou if store::may_close_work() => {
                with_store(|store| store.set_name(""));
                self.task = None;
                self.name = None;
            }
            TaskPageMsg::NotYou => return false,
            TaskPageMsg::StoreChanged => return self.take_up(ctx.props()),
        }
        true
    }

    fn view(&self, ctx: &Context<TaskPage>) -> Html {
        let TaskPageProps { exercise, lab, settings, set_settings, render } = ctx.props();
        let Some(OpenTask { learner, store }) = &self.task else { return self.render_prompt(ctx) };

        let props = LessonProps {
            exercise,
            lab,
            settings: settings.clone(),
            set_settings: set_settings.clone(),
            name: learner.as_ref().map(|it| it.name.clone()).or(self.name.clone()),
            learner: learner.clone(),
            store: store.clone(),
            can_store: self.can_store,
            on_leave: ctx.link().callback(|()| TaskPageMsg::NotYou),
        };
        render.emit((self.opening_count.to_string(), props))
    }
}

impl TaskPage {
    /// Opens the task for the browser's learner, unless it needs a name and there is none.
    fn open(&mut self, props: &TaskPageProps) {
        self.name = with_store(|store| store.name());
        // A frame's name is only in its answers.
        let name =
            self.name.clone().or_else(|| Some(stored_answers(props).filter(|_| is_framed())?.name));

        let learner = match name {
            _ if !requires_learner_name(props.exercise) => Ok(None),
            Some(name) => learner_of(props, name).map(Some).map_err(Some),
            None => Err(None),
        };
        match learner {
            Ok(learner) => self.open_for(props, learner),
            Err(why) => {
                self.task = None;
                self.error = why;
            }
        }
    }

    fn open_for(
        &mut self,
        TaskPageProps { exercise, .. }: &TaskPageProps,
        learner: Option<Learner>,
    ) {
        let owner = if is_homework(exercise) || !is_framed() { learner.as_ref() } else { None };
        let store =
            TaskStore::new(exercise.id, assignment_of(exercise), owner.map(|it| it.name.clone()));

        self.task = Some(OpenTask { learner, store: Shared::new(store) });
        self.opening_count += 1;
        self.error = None;
    }

    fn begin(&mut self, props: &TaskPageProps, name: &str) {
        let is_missing =
            !name.contains(char::is_alphanumeric) && requires_learner_name(props.exercise);
        if is_missing {
            self.error = Some(tr!("write your name first").into());
        } else if is_framed() {
            match learner_of(props, name.into()) {
                Ok(learner) => self.open_for(props, Some(learner)),
                Err(why) => self.error = Some(why),
            }
        } else {
            with_store(|store| store.set_name(name));
            self.open(props);
        }
    }

    /// Follows other tabs. Returns whether anything has changed.
    fn take_up(&mut self, props: &TaskPageProps) -> bool {
        let name = with_store(|store| store.name());
        let has_new_name = name != self.name;
        self.name = name;

        let is_outdated = self.task.as_ref().map_or(has_new_name, |it| it.store.is_outdated());
        // A class's votes belong to no learner.
        if is_outdated && !classroom::is_enabled() {
            self.open(props);
        }
        is_outdated || has_new_name
    }

    fn render_prompt(&self, ctx: &Context<TaskPage>) -> Html {
        let exercise = ctx.props().exercise;
        let assignment = assignment_of(exercise);
        let onsubmit = ctx.link().callback(|event: SubmitEvent| {
            event.prevent_default();
            TaskPageMsg::Begin(browser::field_value(&event, "name"))
        });

        html! {
            <main class="page lost">
                <h1>{ translate(exercise.title) }</h1>
                if !self.can_store { { render_storage_notice() } }
                if assignment == Assignment::Seeded {
                    <p>{ tr!("Your name sets the random seed of this task, so everybody gets a different run.") }</p>
                }
                if assignment == Assignment::Free {
                    <p>{ tr!("Each name has its own progress and work in this browser. Leave the field empty to work without a name.") }</p>
                } else {
                    <p>{ tr!("Write your name as it appears on the class list. Your work is submitted under this name. If your teacher allows teams, write all names with “&” between them.") }</p>
                }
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

fn stored_answers(TaskPageProps { exercise, .. }: &TaskPageProps) -> Option<Submission> {
    let key = Key::answers(exercise.id, assignment_of(exercise));
    task_store::parse_answers(&with_store(|store| store.get(store.desk(), &key))?)
}

/// Returns the learner with this name. Work that has begun keeps its seed.
fn learner_of(props: &TaskPageProps, name: String) -> Result<Learner, String> {
    let seed = if assignment_of(props.exercise) != Assignment::Seeded {
        None
    } else if let Some(seed) = stored_answers(props).and_then(|it| it.about.seed) {
        Some(seed)
    } else {
        let lesson =
            read(lesson_text(props.exercise), &[props.lab]).map_err(|why| why.to_string())?;
        Some(for_name(&lesson, &name)?.0)
    };

    Ok(Learner { name, seed })
}

/// Renders whose work this is, and a warning if it cannot be stored.
pub fn render_learner(
    LessonProps { name, learner, can_store, on_leave, .. }: &LessonProps,
) -> Html {
    let is_class = classroom::is_enabled();
    html! {
        <>
            if let Some(name) = name.as_ref().filter(|_| learner.is_some() || !is_class) {
                <p class="learner soft small">
                    { with_markup(msg!("Working as {name}"), &[("name", html! { <b>{ name }</b> })]) }{ " " }
                    if !is_framed() {
                        <button type="button" class="button small quiet" onclick={on_leave.reform(|_: MouseEvent| ())}>{ tr!("Not you?") }</button>
                    }
                </p>
            }
            if !can_store && !is_class { { render_storage_notice() } }
        </>
    }
}

fn render_storage_notice() -> Html {
    let text = if browser::is_in_frame() || is_framed() {
        tr!("This frame cannot keep your answers. Submit them before you reload or leave the page.")
    } else {
        tr!(
            "This browser cannot keep your answers, because its storage is full or blocked. Submit them before you leave the page."
        )
    };
    html! { <p class="notice small unstored" role="status">{ text }</p> }
}
