//! The form with which a teacher assigns a lesson or a challenge as a link, a frame or a course package.

use gloo_timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::{Component, Context, Event, Html, MouseEvent, html};

use faultline_course::lesson::submission::SEEDS_TRIED;
use faultline_course::lesson::{
    ErrorCheck, LessonCheck, Listed, NameSeedCheck, is_lesson, listed, outline, text_of,
    without_solutions,
};
use faultline_course::package::{Item, Lessons};
use faultline_course::practice;
use faultline_kit::catalogue;
use faultline_play::share::embed::{Frame, SNIPPETS};

use crate::browser::{self, NoPublicUrl, is_checked, target_value};
use crate::chunk::{AnyChunk, LOAD_ERROR_MESSAGE};
use crate::jobs::{JobRunner, TaskKind};
use crate::labs;
use crate::route::{custom_lesson_hash, learn_hash, query_param};
use crate::store::StoredTextArea;
use crate::widgets::{Icon, render_prose};

use super::packages::SavePackageButton;

/// Value of the `<option>` for a lesson that the teacher wrote.
const CUSTOM_LESSON_VALUE: &str = "own";

/// The height of a lesson's frame, in pixels.
const FRAME_HEIGHT: u32 = 720;

/// How long typing must pause before the teacher's text is checked, in milliseconds.
const TYPING_PAUSE_MS: u32 = 500;

pub struct AssignForm {
    task: &'static Listed,
    /// Text of the teacher's own lesson, which replaces `task` if present.
    custom_text: Option<String>,
    /// That text before the teacher's edits.
    given_text: String,
    text_state: TextState,
    is_homework: bool,
    /// Whether the teacher has ticked the option. It is checked again with each text.
    wants_name_seeds: bool,
    name_seeds: NameSeedState,
    status: &'static str,
    seed_check: Option<NameSeedCheck>,
    runner: JobRunner<LessonCheck>,
}

/// State of the check of the teacher's text. Only a valid text gets a link.
enum TextState {
    Valid,
    /// The check starts when this timer ends, and the labs have been downloaded.
    Waiting {
        _timer: Timeout,
    },
    Checking(ErrorCheck),
    Invalid(Vec<String>),
}

/// State of the option that derives each learner's seed from their name.
#[derive(Clone, PartialEq)]
enum NameSeedState {
    Off,
    /// The task is being checked with other seeds. Holds the number of seeds checked so far.
    Checking(usize),
    On,
    /// The task does not work with every seed. Holds the reason.
    Unsupported(String),
}

pub enum AssignMsg {
    SelectTask(String),
    EditCustomText(String),
    SetHomework(bool),
    SetNameSeeds(bool),
    /// The typing has paused.
    CheckText,
    /// The download of the labs of this `custom_text` has finished; `true` if it succeeded.
    LabsFetched(Option<String>, bool),
    AdvanceCheck,
    Copy,
    Copied(bool),
}

impl Component for AssignForm {
    type Message = AssignMsg;
    type Properties = ();

    fn create(ctx: &Context<AssignForm>) -> AssignForm {
        let task =
            query_param("task").and_then(|id| listed(&id)).unwrap_or(&catalogue::lessons()[0]);
        let custom_text = query_param("script");
        let mut form = AssignForm {
            task,
            given_text: custom_text.clone().unwrap_or_default(),
            custom_text: None,
            text_state: TextState::Valid,
            is_homework: true,
            wants_name_seeds: false,
            name_seeds: NameSeedState::Off,
            status: "",
            seed_check: None,
            runner: JobRunner::new(
                TaskKind::Lesson,
                ctx.link().callback(|()| AssignMsg::AdvanceCheck),
            ),
        };
        form.set_text(custom_text, ctx);
        form
    }

    fn update(&mut self, ctx: &Context<AssignForm>, msg: AssignMsg) -> bool {
        self.status = "";

        match msg {
            AssignMsg::SelectTask(id) => {
                self.task = listed(&id).unwrap_or(self.task);
                // The teacher finds the choice again after *Try it yourself*.
                browser::replace_hash(&format!("/grade?task={}", self.task.id));
                let text = practice::line_of(&id).or((id == CUSTOM_LESSON_VALUE).then(String::new));
                self.given_text = text.clone().unwrap_or_default();
                self.set_text(text, ctx);
            }
            AssignMsg::EditCustomText(text) => self.set_text(Some(text), ctx),
            AssignMsg::SetHomework(is_on) => self.is_homework = is_on,
            AssignMsg::SetNameSeeds(false) => {
                self.wants_name_seeds = false;
                self.name_seeds = NameSeedState::Off;
            }
            AssignMsg::SetNameSeeds(true) => {
                self.wants_name_seeds = true;
                self.name_seeds = NameSeedState::Checking(0);
                self.seed_check = None;
                self.fetch_labs(ctx);
            }
            AssignMsg::CheckText => self.fetch_labs(ctx),
            AssignMsg::LabsFetched(text, _) if text != self.custom_text => return false,
            AssignMsg::LabsFetched(_, is_loaded) => {
                self.start_check(is_loaded);
                self.advance_check();
            }
            AssignMsg::AdvanceCheck => self.advance_check(),
            AssignMsg::Copy => {
                let Ok(url) = self.url("") else { return false };
                let link = ctx.link().clone();
                browser::copy_to_clipboard(&url, move |done| {
                    link.send_message(AssignMsg::Copied(done))
                });
            }
            AssignMsg::Copied(true) => self.status = "Copied.",
            AssignMsg::Copied(false) => {
                self.status = "The browser blocked copying: select the link and copy it manually.";
            }
        }
        true
    }

    fn view(&self, ctx: &Context<AssignForm>) -> Html {
        let choose =
            ctx.link().callback(|event: Event| AssignMsg::SelectTask(target_value(&event)));
        let name_seeds =
            ctx.link().callback(|event: Event| AssignMsg::SetNameSeeds(is_checked(&event)));
        let write = ctx.link().callback(AssignMsg::EditCustomText);
        let homework =
            ctx.link().callback(|event: Event| AssignMsg::SetHomework(is_checked(&event)));

        let options = |kind: &'static str, list: Vec<&'static Listed>| {
            let option = move |listed: &'static Listed| {
                html! {
                    <option value={listed.id} selected={self.custom_text.is_none() && listed == self.task}>
                        { format!("{kind}: {}", listed.title) }
                    </option>
                }
            };
            list.into_iter().map(option).collect::<Vec<Html>>()
        };

        let is_round = self.custom_text.as_deref().is_some_and(practice::is_request);
        let is_on = !matches!(self.name_seeds, NameSeedState::Off | NameSeedState::Unsupported(_));
        html! {
            <div class="stack">
                <label class="field"><span>{ "Task" }</span>
                    <select onchange={choose}>
                        <>{ for options("Lesson", catalogue::lessons().iter().collect()) }</>
                        <>{ for options("Challenge", catalogue::challenges().iter().collect()) }</>
                        <>
                            { for options("Outage", catalogue::outages().into_iter().map(|it| &it.exercise).collect()) }
                        </>
                        for lab in catalogue::listing().iter().filter(|it| practice::LABS.contains(&it.id)) {
                            <option
                                value={format!("practice/{}", lab.id)}
                                selected={is_round && self.lab_id() == Some(lab.id)}
                            >
                                { format!("{}: {}", practice::TITLE, lab.title) }
                            </option>
                        }
                        <option value={CUSTOM_LESSON_VALUE} selected={self.custom_text.is_some() && !is_round}>
                            { "A lesson or challenge that I wrote" }
                        </option>
                    </select>
                </label>
                if self.custom_text.is_some() {
                    <StoredTextArea
                        key={self.given_text.as_str()}
                        label="Lesson or challenge text"
                        rows=8
                        given={self.given_text.clone()}
                        on_change={write}
                    />
                }
                if self.custom_text.as_deref().is_some_and(|text| !is_lesson(text)) {
                    <p class="soft">
                        { "Paste a text that begins with “lesson”, “challenge” or “outage” and has a “lab” line." }
                    </p>
                } else if let TextState::Invalid(errors) = &self.text_state {
                    <div class="notice" role="alert">
                        <p>{ "Correct the text to get a link:" }</p>
                        <ul>{ for errors.iter().map(|error| html! { <li>{ render_prose(error) }</li> }) }</ul>
                    </div>
                } else if !matches!(self.text_state, TextState::Valid) {
                    <p role="status">{ "Checking the text…" }</p>
                } else {
                <label class="check">
                    <input type="checkbox" checked={self.is_homework} onchange={homework} />
                    { "Homework: ask for the learner's name, and show no solutions" }
                </label>
                <label class="check">
                    <input type="checkbox" checked={is_on} onchange={name_seeds} />
                    { "Derive the seed from each learner's name: runs differ, so copied solutions may fail" }
                </label>
                if let NameSeedState::Unsupported(why) = &self.name_seeds {
                    <p class="notice" role="alert">{ format!("Not available for this task: {why}.") }</p>
                }
                // Until the check ends, the link, the package and the frame would lack the option.
                if let NameSeedState::Checking(done) = &self.name_seeds {
                    <p role="status">
                        { format!("Trying the task with other seeds: {done} of {}", SEEDS_TRIED.len()) }
                    </p>
                } else {
                    { self.render_ways_to_assign(ctx) }
                }
                }
            </div>
        }
    }
}

impl AssignForm {
    /// Chooses the teacher's own text, or the built-in task for `None`, and drops the checks of the previous one.
    fn set_text(&mut self, text: Option<String>, ctx: &Context<AssignForm>) {
        self.runner.cancel();
        self.seed_check = None;
        self.name_seeds =
            if self.wants_name_seeds { NameSeedState::Checking(0) } else { NameSeedState::Off };
        self.text_state = if text.is_some() {
            let link = ctx.link().clone();
            let check = move || link.send_message(AssignMsg::CheckText);
            TextState::Waiting { _timer: Timeout::new(TYPING_PAUSE_MS, check) }
        } else {
            TextState::Valid
        };
        self.custom_text = text;

        if self.wants_name_seeds && self.custom_text.is_none() {
            self.fetch_labs(ctx);
        }
    }

    /// Returns the task's text. A built-in one is empty until its lab has been downloaded.
    fn text(&self) -> &str {
        self.custom_text.as_deref().or_else(|| text_of(self.task.id)).unwrap_or_default()
    }

    fn fetch_labs(&self, ctx: &Context<AssignForm>) {
        let link = ctx.link().clone();
        let text = self.custom_text.clone();
        let labs = match &text {
            Some(text) => labs::of_lesson(text),
            None => labs::find(self.task.lab).into_iter().collect(),
        };

        spawn_local(async move {
            let mut is_loaded = true;
            for lab in labs {
                is_loaded &= lab.is_loaded() || lab.fetch().await;
            }
            link.send_message(AssignMsg::LabsFetched(text, is_loaded));
        });
    }

    /// Starts the check that has waited for the labs.
    fn start_check(&mut self, is_loaded: bool) {
        match (&self.text_state, is_loaded) {
            (TextState::Waiting { .. }, true) => {
                self.text_state = TextState::Checking(ErrorCheck::new(self.text()))
            }
            (TextState::Waiting { .. }, false) => {
                self.text_state = TextState::Invalid(vec![LOAD_ERROR_MESSAGE.into()]);
            }
            _ if !self.wants_name_seeds => {}
            (_, true) => {
                self.runner.cancel();
                self.name_seeds = NameSeedState::Checking(0);
                self.seed_check = Some(NameSeedCheck::new(self.text()));
            }
            (_, false) => self.name_seeds = NameSeedState::Unsupported(LOAD_ERROR_MESSAGE.into()),
        }
    }

    fn advance_check(&mut self) {
        match (&mut self.text_state, &self.name_seeds, &mut self.seed_check) {
            (TextState::Checking(check), ..) => {
                self.runner.drive(check);
                match check.errors.take() {
                    Some(errors) if errors.is_empty() => self.accept_text(),
                    Some(errors) => self.text_state = TextState::Invalid(errors),
                    None => {}
                }
            }
            (_, NameSeedState::Checking(_), Some(check)) => {
                self.name_seeds = if self.runner.drive(check) {
                    NameSeedState::Checking(check.passed_seeds)
                } else {
                    check.error.clone().map_or(NameSeedState::On, NameSeedState::Unsupported)
                };
            }
            _ => self.runner.cancel(),
        }
    }

    fn accept_text(&mut self) {
        self.text_state = TextState::Valid;
        // The check has tried such a text with other seeds.
        if outline(self.text()).seed_from_name {
            self.name_seeds = NameSeedState::On;
        } else if self.wants_name_seeds {
            self.seed_check = Some(NameSeedCheck::new(self.text()));
            self.advance_check();
        }
    }

    fn render_ways_to_assign(&self, ctx: &Context<AssignForm>) -> Html {
        let package = html! { <SavePackageButton lessons={self.course_package()} label="Save for a course" /> };
        let try_it = html! { <a class="button" href={format!("#{}", self.url_hash())}>{ "Try it yourself" }</a> };
        let (Ok(url), Ok(frame_url)) = (self.url(""), self.url("/embed")) else {
            return html! {
                <>
                    <p class="notice plain" role="status">
                        { "Faultline is open only on this computer, so it has no address that your learners can \
                           open. Save the task for a course, or open Faultline from a website to get a link." }
                    </p>
                    <p class="row">{ try_it }{ package }</p>
                </>
            };
        };

        let copy = ctx.link().callback(|_: MouseEvent| AssignMsg::Copy);
        let frame = Frame { url: frame_url, title: self.title(), height: FRAME_HEIGHT };
        html! {
            <>
                <label class="field"><span>{ "The link for your learners" }</span>
                    <input type="text" readonly=true value={url} />
                </label>
                <p class="row">
                    <button type="button" class="button" onclick={copy}>
                        { Icon::Copy.html() }{ "Copy the link" }
                    </button>
                    { try_it }
                    { package }
                    <span role="status">{ self.status }</span>
                </p>
                <label class="field"><span>{ "HTML that embeds it in a course page" }</span>
                    <textarea rows="3" readonly=true value={(SNIPPETS[0].write)(&frame)} />
                </label>
            </>
        }
    }

    /// Returns the id of the task's lab, or `None` if the teacher's text is not a lesson yet.
    fn lab_id(&self) -> Option<&'static str> {
        match &self.custom_text {
            Some(text) => outline(text).labs.first().copied().filter(|_| is_lesson(text)),
            None => Some(self.task.lab),
        }
    }

    fn title(&self) -> String {
        self.custom_text.as_ref().map_or_else(|| self.task.title.into(), |text| outline(text).title)
    }

    fn url_hash(&self) -> String {
        let mut hash = match &self.custom_text {
            Some(text) if self.is_homework => custom_lesson_hash(&without_solutions(text)),
            Some(text) => custom_lesson_hash(text),
            None => learn_hash(self.task.id),
        };

        let options = [
            (self.name_seeds == NameSeedState::On, "seed=name"),
            (self.is_homework && self.custom_text.is_none(), "homework=1"),
        ];
        for (_, option) in options.into_iter().filter(|(is_on, _)| *is_on) {
            hash.push(if hash.contains('?') { '&' } else { '?' });
            hash.push_str(option);
        }
        hash
    }

    fn url(&self, prefix: &str) -> Result<String, NoPublicUrl> {
        browser::public_url(&format!("#{prefix}{}", self.url_hash()))
    }

    fn course_package(&self) -> Lessons {
        let is_challenge = match &self.custom_text {
            Some(text) => outline(text).is_challenge,
            None => !catalogue::lessons().contains(self.task),
        };
        let item =
            Item { title: self.title(), hash: format!("/embed{}", self.url_hash()), is_challenge };
        Lessons { title: self.title(), items: vec![item] }
    }
}
