//! The form with which a teacher assigns a lesson or a challenge as a link, a frame or a course package.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::{Component, Context, Event, Html, MouseEvent, html};

use faultline_course::lesson::submission::SEEDS_TRIED;
use faultline_course::lesson::{
    LessonCheck, Listed, NameSeedCheck, is_lesson, listed, outline, text_of, without_solutions,
};
use faultline_course::package::{Item, Lessons};
use faultline_course::practice;
use faultline_kit::catalogue;
use faultline_play_core::share::embed::{Frame, SNIPPETS};

use crate::browser::{self, is_checked, target_value};
use crate::chunk::{AnyChunk, LOAD_ERROR_MESSAGE};
use crate::jobs::{JobRunner, TaskKind};
use crate::labs;
use crate::route::{custom_lesson_hash, learn_hash, query_param};
use crate::store::StoredTextArea;
use crate::widgets::Icon;

use super::packages::SavePackageButton;

/// Value of the `<option>` for a lesson that the teacher wrote.
const CUSTOM_LESSON_VALUE: &str = "own";

/// The height of a lesson's frame, in pixels.
const FRAME_HEIGHT: u32 = 720;

pub struct AssignForm {
    task: &'static Listed,
    /// Text of the teacher's own lesson, which replaces `task` if present.
    custom_text: Option<String>,
    /// That text before the teacher's edits.
    given_text: String,
    is_homework: bool,
    name_seeds: NameSeedState,
    status: &'static str,
    seed_check: Option<NameSeedCheck>,
    runner: JobRunner<LessonCheck>,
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
    /// The lab's download has finished; `true` if it succeeded.
    LabFetched(bool),
    AdvanceSeedCheck,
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
        custom_text.iter().for_each(|text| check_requested_name_seeds(text, ctx));
        AssignForm {
            task,
            given_text: custom_text.clone().unwrap_or_default(),
            custom_text,
            is_homework: false,
            name_seeds: NameSeedState::Off,
            status: "",
            seed_check: None,
            runner: JobRunner::new(
                TaskKind::Lesson,
                ctx.link().callback(|()| AssignMsg::AdvanceSeedCheck),
            ),
        }
    }

    fn update(&mut self, ctx: &Context<AssignForm>, msg: AssignMsg) -> bool {
        self.status = "";

        match msg {
            AssignMsg::SelectTask(id) => {
                self.task = listed(&id).unwrap_or(self.task);
                self.name_seeds = NameSeedState::Off;
                self.custom_text =
                    practice::line_of(&id).or((id == CUSTOM_LESSON_VALUE).then(String::new));
                self.given_text = self.custom_text.clone().unwrap_or_default();
            }
            AssignMsg::EditCustomText(text) => {
                check_requested_name_seeds(&text, ctx);
                self.custom_text = Some(text);
                self.name_seeds = NameSeedState::Off;
            }
            AssignMsg::SetHomework(is_on) => self.is_homework = is_on,
            AssignMsg::SetNameSeeds(false) => self.name_seeds = NameSeedState::Off,
            AssignMsg::SetNameSeeds(true) => {
                self.name_seeds = NameSeedState::Checking(0);
                self.seed_check = None;
                let link = ctx.link().clone();
                let labs = match &self.custom_text {
                    Some(text) => labs::of_lesson(text),
                    None => labs::find(self.task.lab).into_iter().collect(),
                };
                spawn_local(async move {
                    let mut is_loaded = !labs.is_empty();
                    for lab in labs {
                        is_loaded &= lab.is_loaded() || lab.fetch().await;
                    }
                    link.send_message(AssignMsg::LabFetched(is_loaded));
                });
            }
            AssignMsg::LabFetched(true) => {
                self.seed_check = self
                    .custom_text
                    .as_deref()
                    .or_else(|| text_of(self.task.id))
                    .map(NameSeedCheck::new);
                ctx.link().send_message(AssignMsg::AdvanceSeedCheck);
            }
            AssignMsg::LabFetched(false) => {
                self.name_seeds = NameSeedState::Unsupported(LOAD_ERROR_MESSAGE.into())
            }
            AssignMsg::AdvanceSeedCheck => {
                let (NameSeedState::Checking(_), Some(check)) =
                    (&self.name_seeds, &mut self.seed_check)
                else {
                    self.runner.cancel();
                    return false;
                };

                self.name_seeds = if self.runner.drive(check) {
                    NameSeedState::Checking(check.passed_seeds)
                } else {
                    check.error.clone().map_or(NameSeedState::On, NameSeedState::Unsupported)
                };
            }
            AssignMsg::Copy => {
                let link = ctx.link().clone();
                browser::copy_to_clipboard(&self.url(), move |done| {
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
        let copy = ctx.link().callback(|_: MouseEvent| AssignMsg::Copy);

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
                if self.lab_id().is_none() {
                    <p class="soft">
                        { "Paste a text that begins with “lesson”, “challenge” or “outage” and has a “lab” line." }
                    </p>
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
                <label class="field"><span>{ "The link for your learners" }</span>
                    <input type="text" readonly=true value={self.url()} />
                </label>
                <p class="row">
                    <button type="button" class="button" onclick={copy}>
                        { Icon::Copy.html() }{ "Copy the link" }
                    </button>
                    <SavePackageButton lessons={self.course_package()} label="Save for a course" />
                    <span role="status">{ self.status }</span>
                </p>
                <label class="field"><span>{ "HTML that embeds it in a course page" }</span>
                    <textarea rows="3" readonly=true value={self.embed_html()} />
                </label>
                }
                }
            </div>
        }
    }
}

/// Starts the check with other seeds if the teacher's text has the line `seed from name`.
fn check_requested_name_seeds(text: &str, ctx: &Context<AssignForm>) {
    if outline(text).seed_from_name {
        ctx.link().send_message(AssignMsg::SetNameSeeds(true));
    }
}

impl AssignForm {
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

    fn url(&self) -> String {
        browser::absolute_url(&self.url_hash())
    }

    fn embed_html(&self) -> String {
        let url = browser::absolute_url(&format!("/embed{}", self.url_hash()));
        (SNIPPETS[0].write)(&Frame { url, title: self.title(), height: FRAME_HEIGHT })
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
