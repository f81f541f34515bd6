//! Opens a task with the current learner's stored work, and again when that changes. It asks for a name if one is needed.

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::HtmlDialogElement;
use yew::prelude::*;

use faultline_controller::Shared;
use faultline_course::course::Place;
use faultline_course::lesson::submission::{
    CardWork, Invalidation, LessonRef, Submission, for_name, is_seed_of_spelling, normalize_name,
};
use faultline_course::lesson::{Listed, Prompt, outline, read};
use faultline_course::store::{Assignment, StoreKey};
use faultline_kit::Lab;
use faultline_sim::language::translate;
use faultline_sim::{msg, tr};

use crate::route::query_param;
use crate::settings::Settings;
use crate::state::Msg;
use crate::store::frame::is_hosted;
use crate::store::name::{self, NameChoice};
use crate::store::with_work;
use crate::text::with_markup;
use crate::widgets::render_dialog;
use crate::{browser, store};

use super::custom::{is_custom, lesson_text};
use super::task_store::TaskStore;
use super::{LessonProps, classroom};

/// The learner of an assigned task, and the seed derived from their name, if any.
#[derive(Clone, Debug, PartialEq)]
pub struct Learner {
    pub name: String,
    pub seed: Option<u64>,
    /// The name that has given the seed, if it has been corrected since.
    pub earlier_name: Option<String>,
}

/// Returns the reference to a task, with the learner's seed.
pub fn lesson_ref(LessonProps { exercise, learner, .. }: &LessonProps) -> LessonRef {
    let id = (!is_custom(exercise)).then_some(exercise.id);
    LessonRef {
        seed: learner.as_ref().and_then(|it| it.seed),
        earlier_name: learner.as_ref().and_then(|it| it.earlier_name.clone()),
        ..LessonRef::new(id, lesson_text(exercise))
    }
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

/// Hosted homework needs no name, because the host knows the learner.
fn assignment_of(exercise: &Listed) -> Assignment {
    if query_param("seed").as_deref() == Some("name")
        || outline(lesson_text(exercise)).seed_from_name
    {
        Assignment::Seeded
    } else if is_homework(exercise) && !is_hosted() {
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
    screen: Screen,
    /// Whether the dialog of *Not you?* is open.
    is_changing_name: bool,
    /// The name that the user has just left, and may return to.
    left_name: Option<String>,
    /// The browser's name.
    name: Option<String>,
    /// How often the task has been opened.
    opening_count: u32,
    can_store: bool,
    /// Why the task cannot start with the name that was entered.
    error: Option<String>,
    _listeners: [EventListener; 4],
}

enum Screen {
    AskName,
    /// Asks whether the user is the learner who has finished the task.
    AskIdentity(Learner),
    Task {
        learner: Option<Learner>,
        store: Shared<TaskStore>,
    },
}

pub enum TaskPageMsg {
    /// Opens the task under this name. An empty one stands for none.
    Begin(String),
    SetNameDialogOpen(bool),
    /// The user is the learner who has finished the task.
    Confirm,
    /// Switches to another learner.
    Leave,
    StoreChanged,
}

impl Component for TaskPage {
    type Message = TaskPageMsg;
    type Properties = TaskPageProps;

    fn create(ctx: &Context<TaskPage>) -> TaskPage {
        let link = ctx.link().clone();
        let mut page = TaskPage {
            screen: Screen::AskName,
            is_changing_name: false,
            left_name: None,
            name: None,
            opening_count: 0,
            can_store: store::can_store_work(),
            error: None,
            _listeners: store::on_change(move || link.send_message(TaskPageMsg::StoreChanged)),
        };
        page.open(ctx.props());
        page
    }

    fn update(&mut self, ctx: &Context<TaskPage>, msg: TaskPageMsg) -> bool {
        match msg {
            TaskPageMsg::Begin(name) => self.begin(ctx.props(), &normalize_name(&name)),
            TaskPageMsg::SetNameDialogOpen(is_open) => self.is_changing_name = is_open,
            TaskPageMsg::Confirm => {
                name::confirm();
                if let Screen::AskIdentity(learner) = &self.screen {
                    self.open_for(ctx.props(), Some(learner.clone()));
                }
            }
            TaskPageMsg::Leave if store::may_close_work() => {
                name::enter("");
                self.screen = Screen::AskName;
                self.is_changing_name = false;
                self.left_name = self.name.take();
            }
            TaskPageMsg::Leave => return false,
            TaskPageMsg::StoreChanged => return self.take_up(ctx.props()),
        }
        true
    }

    fn view(&self, ctx: &Context<TaskPage>) -> Html {
        let TaskPageProps { exercise, lab, settings, set_settings, render } = ctx.props();
        let (learner, store) = match &self.screen {
            Screen::AskName => return self.render_prompt(ctx),
            Screen::AskIdentity(learner) => return render_identity_question(ctx, &learner.name),
            Screen::Task { learner, store } => (learner, store),
        };

        let props = LessonProps {
            exercise,
            lab,
            settings: settings.clone(),
            set_settings: set_settings.clone(),
            name: learner.as_ref().map(|it| it.name.clone()).or(self.name.clone()),
            learner: learner.clone(),
            store: store.clone(),
            can_store: self.can_store,
            on_not_you: ctx.link().callback(|()| TaskPageMsg::SetNameDialogOpen(true)),
        };
        html! {
            <>
                <>{ render.emit((self.opening_count.to_string(), props)) }</>
                if self.is_changing_name { { render_name_dialog(ctx, self.name.as_deref().unwrap_or_default()) } }
            </>
        }
    }

    fn rendered(&mut self, _ctx: &Context<TaskPage>, _first: bool) {
        if let Some(dialog) = browser::query_selector(".name-dialog dialog") {
            browser::open_dialog(&dialog);
        }
    }
}

impl TaskPage {
    /// Opens the task for the browser's learner, unless it needs a name and there is none.
    fn open(&mut self, props: &TaskPageProps) {
        self.name = with_work(|store| store.name());
        // A hosted task's name is only in its answers.
        let name =
            self.name.clone().or_else(|| Some(stored_answers(props).filter(|_| is_hosted())?.name));

        let learner = match name {
            _ if !requires_learner_name(props.exercise) => Ok(None),
            Some(name) => learner_of(props, name).map(Some).map_err(Some),
            None => Err(None),
        };
        match learner {
            Ok(Some(learner)) if must_ask_identity(props, &learner) => {
                self.screen = Screen::AskIdentity(learner);
            }
            Ok(learner) => self.open_for(props, learner),
            Err(why) => {
                self.screen = Screen::AskName;
                self.error = why;
            }
        }
    }

    fn open_for(
        &mut self,
        TaskPageProps { exercise, .. }: &TaskPageProps,
        learner: Option<Learner>,
    ) {
        let owner = if is_homework(exercise) || !is_hosted() { learner.as_ref() } else { None };
        let store =
            TaskStore::new(exercise.id, assignment_of(exercise), owner.map(|it| it.name.clone()));

        if learner.is_some() && !is_hosted() {
            name::confirm_for(exercise.id);
        }
        self.screen = Screen::Task { learner, store: Shared::new(store) };
        self.opening_count += 1;
        self.error = None;
    }

    fn begin(&mut self, props: &TaskPageProps, name: &str) {
        let is_missing =
            !name.contains(char::is_alphanumeric) && requires_learner_name(props.exercise);
        if is_missing {
            self.error = Some(tr!("write your name first").into());
        } else if is_hosted() {
            match learner_of(props, name.into()) {
                Ok(learner) => self.open_for(props, Some(learner)),
                Err(why) => self.error = Some(why),
            }
        } else {
            name::enter(name);
            self.open(props);
        }
    }

    /// Follows other tabs. Returns whether anything has changed.
    fn take_up(&mut self, props: &TaskPageProps) -> bool {
        let name = with_work(|store| store.name());
        let has_new_name = name != self.name;
        self.name = name;

        let is_outdated = match &self.screen {
            Screen::AskName | Screen::AskIdentity(_) => has_new_name,
            Screen::Task { learner, store } => {
                has_new_name && learner.is_some() || store.is_outdated()
            }
        };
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
                    <p>
                        { tr!("Each name has its own progress and work in this browser. Leave the field empty to work without a name.") }
                    </p>
                } else {
                    <p>
                        { tr!("Write your name as it appears on the class list. Your work is submitted under this name. If your teacher allows teams, write all names with “&” between them.") }
                    </p>
                }
                <form class="row name-form" {onsubmit}>
                    <label class="field"><span>{ tr!("Your name") }</span>
                        <input type="text" name="name" autocomplete="name" autofocus=true />
                    </label>
                    <button type="submit" class="button main">{ tr!("Begin") }</button>
                    if let Some(name) = self.left_name.clone() {
                        <button
                            type="button"
                            class="button quiet"
                            onclick={ctx.link().callback(move |_: MouseEvent| TaskPageMsg::Begin(name.clone()))}
                        >
                            { tr!("Cancel") }
                        </button>
                    }
                </form>
                if let Some(why) = &self.error {
                    <p class="notice" role="alert">{ tr!("Cannot start the task: {why}.") }</p>
                }
                <p class="soft small">{ tr!("The name stays in this browser and in your submission.") }</p>
            </main>
        }
    }
}

fn render_name_dialog(ctx: &Context<TaskPage>, name: &str) -> Html {
    // Closing the element returns the focus to the button that opened it.
    let on_close = |()| {
        let dialog = browser::query_selector(".name-dialog dialog");
        dialog.and_then(|it| it.dyn_into::<HtmlDialogElement>().ok()).inspect(|it| it.close());
    };
    let closed = ctx.link().callback(|_: Msg| TaskPageMsg::SetNameDialogOpen(false));
    let on_leave = ctx.link().callback(|()| TaskPageMsg::Leave);

    let body = html! { <NameChoice name={name.to_string()} {on_close} {on_leave} /> };
    html! { <div class="name-dialog">{ render_dialog(tr!("Whose work is this?"), &closed, body) }</div> }
}

fn render_identity_question(ctx: &Context<TaskPage>, name: &str) -> Html {
    let confirm = ctx.link().callback(|_: MouseEvent| TaskPageMsg::Confirm);
    let leave = ctx.link().callback(|_: MouseEvent| TaskPageMsg::Leave);
    html! {
        <main class="page lost">
            <h1>{ tr!("Are you {name}?") }</h1>
            <p>
                { tr!(
                    "The task “{title}” has been finished under this name in this browser.",
                    title = translate(ctx.props().exercise.title)
                ) }
            </p>
            <p class="row">
                <button type="button" class="button main" onclick={confirm}>{ tr!("Yes, show my work") }</button>
                <button type="button" class="button" onclick={leave}>{ tr!("I am someone else") }</button>
            </p>
        </main>
    }
}

/// Returns whether the task is finished, and the user of this tab may be the next student at a shared computer.
fn must_ask_identity(props: &TaskPageProps, learner: &Learner) -> bool {
    let exercise = props.exercise;
    if is_hosted() || name::is_confirmed_for(exercise.id) {
        return false;
    }

    // An outage and a round end with a question, and their positions do not say whether they are finished.
    let has_last_answer = || {
        let answers = stored_answers(props)?;
        let mut lesson = read(lesson_text(exercise), &crate::labs::loaded_labs()).ok()?;
        if let Some(seed) = learner.seed {
            lesson = lesson.with_seed(seed);
        }
        let last = lesson.cards.iter().rposition(|it| !matches!(it.prompt, Prompt::Read))?;
        Some(matches!(answers.work(&lesson).ok()?.get(&last)?, CardWork::Answered(_)))
    };
    let position = store::get(&StoreKey::position(exercise.id, assignment_of(exercise)));
    position.is_some_and(|it| Place::of_position(&it).is_done) || has_last_answer() == Some(true)
}

fn stored_answers(TaskPageProps { exercise, .. }: &TaskPageProps) -> Option<Submission> {
    let key = StoreKey::answers(exercise.id, assignment_of(exercise));
    Submission::from_saved(&with_work(|store| store.get(store.desk(), &key))?)
}

/// Returns the learner with this name. Work that has begun keeps its seed, also after a correction of the name.
fn learner_of(props: &TaskPageProps, name: String) -> Result<Learner, String> {
    if assignment_of(props.exercise) != Assignment::Seeded {
        return Ok(Learner { name, seed: None, earlier_name: None });
    }

    let LessonRef { seed, earlier_name, .. } = stored_answers(props).unwrap_or_default().about;
    let gives_seed = |name: &String| {
        let spellings =
            [name.clone(), browser::normalize(name, "NFC"), browser::normalize(name, "NFD")];
        seed.is_some_and(|seed| spellings.iter().any(|it| is_seed_of_spelling(it, seed)))
    };
    if gives_seed(&name) {
        return Ok(Learner { name, seed, earlier_name: None });
    }
    if earlier_name.as_ref().is_some_and(gives_seed) {
        return Ok(Learner { name, seed, earlier_name });
    }

    let lesson = read(lesson_text(props.exercise), &crate::labs::loaded_labs())
        .map_err(|why| why.to_string())?;
    Ok(Learner { seed: Some(for_name(&lesson, &name)?.0), name, earlier_name: None })
}

/// Renders whose work this is, why some of it no longer counts, and a warning if it cannot be stored.
pub fn render_learner(
    LessonProps { name, learner, can_store, on_not_you, store, .. }: &LessonProps,
) -> Html {
    let is_class = classroom::is_enabled();
    html! {
        <>
            if let Some(name) = name.as_ref().filter(|_| learner.is_some() || !is_class) {
                <p class="learner soft small">
                    { with_markup(msg!("Working as {name}"), &[("name", html! { <b>{ name }</b> })]) }{ " " }
                    if !is_hosted() {
                        <button
                            type="button"
                            class="button small quiet"
                            onclick={on_not_you.reform(|_: MouseEvent| ())}
                        >
                            { tr!("Not you?") }
                        </button>
                    }
                </p>
            }
            if !is_class { { store.change().map(render_change_notice).unwrap_or_default() } }
            if !can_store && !is_class { { render_storage_notice() } }
        </>
    }
}

fn render_change_notice(change: Invalidation) -> Html {
    let text = match change {
        Invalidation::Task => tr!(
            "This task has changed, so the work that you did before the change no longer counts. New work replaces it."
        ),
        Invalidation::Name => tr!(
            "The random seed of this task came from your old name, so the task starts again. Your earlier work returns if you change the name back."
        ),
    };
    html! { <p class="notice plain small task-changed" role="status">{ text }</p> }
}

fn render_storage_notice() -> Html {
    let text = if browser::is_in_frame() || is_hosted() {
        tr!("This frame cannot keep your answers. Submit them before you reload or leave the page.")
    } else {
        tr!(
            "This browser cannot keep your answers, because its storage is full or blocked. Submit them before you leave the page."
        )
    };
    html! { <p class="notice small unstored" role="status">{ text }</p> }
}
