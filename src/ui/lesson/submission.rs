//! Submissions: the stored record of a learner's work, and the dialog that exports it as text.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use yew::prelude::{Callback, Component, Context, Html, MouseEvent, Properties, SubmitEvent, html};

use faultline_controller::Shared;
use faultline_course::lesson::submission::{
    LessonKey, LessonRef, Replay, Score, Work, normalize_name, saved_work, with_time, write,
};
use faultline_course::lesson::{Lesson, Prompt, Screen};
use faultline_course::store::{self, Mistakes};
use faultline_sim::tr;

use crate::browser;
use crate::files::download_text;
use crate::route::Entrance;
use crate::state::Msg;
use crate::store::frame::is_hosted;
use crate::store::{Draft, announce_change, with_work};
use crate::widgets::{Icon, render_dialog};

use super::task_store::TaskStore;
use super::{LessonMsg, LessonProps};

/// Stores a learner's work on one lesson.
pub struct WorkStore {
    grading_key: Rc<LessonKey>,
    task: Shared<TaskStore>,
    /// The learner's name, if the lesson requires one.
    learner_name: Option<String>,
    on_not_you: Callback<()>,
}

impl WorkStore {
    pub fn new(page: &LessonProps, about: LessonRef, lesson: Lesson) -> WorkStore {
        WorkStore {
            grading_key: Rc::new(LessonKey::new(about, lesson)),
            task: page.store.clone(),
            learner_name: page.learner.as_ref().map(|it| it.name.clone()),
            on_not_you: page.on_not_you.clone(),
        }
    }

    /// Loads the stored work that counts in the current version of the lesson, and the screen with which it was left.
    pub fn load(&self) -> (Work, Screen) {
        self.task.read(&self.grading_key)
    }

    /// Returns the screen with which a link enters the lesson.
    pub fn enter(&self, entrance: Entrance, work: &Work, screen: Screen) -> Screen {
        let key = &self.grading_key;
        match entrance {
            Entrance::Card(index) => screen.at_card(index),
            Entrance::Mistakes => {
                let is_done = crate::store::get(&store::StoreKey::done(&key.about.id)).is_some();
                let cards = Mistakes::cards(key, work, screen.is_finished || is_done);
                screen.repeating(cards)
            }
            Entrance::Questions => {
                let is_question =
                    |it: &usize| matches!(key.lesson.cards[*it].prompt, Prompt::Ask(_));
                screen.repeating((0..key.lesson.cards.len()).filter(is_question).collect())
            }
        }
    }

    pub fn save(&self, work: &Work, screen: &Screen) {
        let name = self.learner_name.as_deref().unwrap_or_default();
        self.task.save(name, &self.grading_key, work, screen);
    }

    pub fn replay(&self, work: Work) -> Replay {
        Replay::new(self.grading_key.clone(), work)
    }

    /// Deletes the work and its drafts, unless the work has a name.
    pub fn start_over(&self) {
        let setups = self.grading_key.lesson.cards.iter().map(|card| &card.script.setup);
        let with_program = setups.filter(|setup| setup.lab().program.is_some());
        self.task.start_over(with_program.map(|it| Draft::of(it).key().clone()).collect());
    }

    /// Returns the name to offer for a submission.
    fn name(&self) -> Option<String> {
        let stored = with_work(|store| {
            if is_hosted() {
                store.get(store.desk(), &store::StoreKey::submitted_name())
            } else {
                store.name()
            }
        });
        self.learner_name.clone().or(stored)
    }

    /// Returns the work to submit under a name. A browser without a name takes this one, whose first answers stand.
    fn claim(&self, name: &str, work: &Work) -> Work {
        if is_hosted() {
            with_work(|store| store.note(store.desk(), &store::StoreKey::submitted_name(), name));
        } else if self.name().is_none()
            && let Some(joined) = self.task.claim(name, &self.format(work), &self.grading_key)
        {
            return joined;
        }
        work.clone()
    }

    fn format(&self, work: &Work) -> String {
        let name = self.learner_name.as_deref().unwrap_or_default();
        saved_work(name, &self.grading_key.about, &self.grading_key.lesson, work)
    }
}

/// Renders the submission dialog, which sends a message when it closes.
pub fn submit_dialog(
    work_store: &Rc<WorkStore>,
    work: Work,
    on_message: Callback<LessonMsg>,
) -> Html {
    submit_program_dialog(work_store, (work, None), on_message)
}

/// Like [`submit_dialog`], but submits the work with an earlier program instead if that earns more points.
pub fn submit_program_dialog(
    work_store: &Rc<WorkStore>,
    (work, earlier_work): (Work, Option<Work>),
    on_message: Callback<LessonMsg>,
) -> Html {
    let snapshot = Shared::new((work_store.clone(), work));
    html! { <SubmitDialog {snapshot} {earlier_work} {on_message} /> }
}

#[derive(Properties)]
struct SubmitDialogProps {
    snapshot: Shared<(Rc<WorkStore>, Work)>,
    earlier_work: Option<Work>,
    on_message: Callback<LessonMsg>,
}

/// These properties always compare equal, so that the dialog submits the work as it was when the dialog opened.
impl PartialEq for SubmitDialogProps {
    fn eq(&self, _other: &SubmitDialogProps) -> bool {
        true
    }
}

struct SubmitDialog {
    name: String,
    /// The work as it is on the page, and then with an earlier program, if there is one.
    candidates: Vec<Work>,
    /// The points and the score of each candidate that has been replayed.
    results: Vec<Result<(u64, Score), String>>,
    /// The replay of the next candidate.
    replay: Option<Replay>,
    slice_timer: Option<Timeout>,
    submission_text: Option<Result<String, String>>,
    /// Status message of the "Copy" button.
    status: &'static str,
}

enum SubmitMsg {
    CreateSubmission(String),
    AdvanceReplay,
    Copy,
    Copied(bool),
    Save,
    Close,
    ChangeName,
    ClearStoredWork,
}

impl Component for SubmitDialog {
    type Message = SubmitMsg;
    type Properties = SubmitDialogProps;

    fn create(ctx: &Context<SubmitDialog>) -> SubmitDialog {
        let (work_store, work) = &*ctx.props().snapshot;
        SubmitDialog {
            name: work_store.name().unwrap_or_default(),
            candidates: [work].into_iter().chain(&ctx.props().earlier_work).cloned().collect(),
            results: Vec::new(),
            replay: None,
            slice_timer: None,
            submission_text: None,
            status: "",
        }
    }

    fn update(&mut self, ctx: &Context<SubmitDialog>, msg: SubmitMsg) -> bool {
        let (work_store, _) = &*ctx.props().snapshot;

        match msg {
            SubmitMsg::CreateSubmission(name) => {
                self.name = normalize_name(&name);
                self.submission_text = None;
                self.status = "";
                if self.name.is_empty() {
                    self.submission_text = Some(Err(tr!("Write your name first.").into()));
                    return true;
                }

                self.candidates[0] = work_store.claim(&self.name, &self.candidates[0]);
                self.results.clear();
                self.replay = Some(work_store.replay(self.candidates[0].clone()));
                self.slice_timer = Some(schedule_slice(ctx));
            }
            SubmitMsg::AdvanceReplay => {
                let Some(replay) = &mut self.replay else { return false };
                if let Some(result) = replay.advance() {
                    self.results.push(result.map(|score| (replay.points().got, score)));
                    let is_full = self.results[0].as_ref().is_ok_and(|it| it.1.is_full());
                    let next = self.candidates.get(self.results.len()).filter(|_| !is_full);
                    self.replay = next.map(|work| work_store.replay(work.clone()));
                }

                self.slice_timer = self.replay.is_some().then(|| schedule_slice(ctx));
                if self.replay.is_some() {
                    return false;
                }
                self.submission_text = Some(self.write_best(work_store));
            }
            SubmitMsg::Copy => {
                if let Some(Ok(text)) = &self.submission_text {
                    let link = ctx.link().clone();
                    browser::copy_to_clipboard(text, move |done| {
                        link.send_message(SubmitMsg::Copied(done))
                    });
                }
            }
            SubmitMsg::Copied(true) => self.status = tr!("Copied. Paste it into your assignment."),
            SubmitMsg::Copied(false) => {
                self.status =
                    tr!("The browser blocked copying: select the text and copy it manually.");
            }
            SubmitMsg::Save => {
                if let Some(Ok(text)) = &self.submission_text {
                    let words = self.name.split(|c: char| !c.is_alphanumeric());
                    let name: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
                    let file =
                        format!("{}-{}.txt", name.join("-"), work_store.grading_key.about.id);
                    download_text(&file, "text/plain", text);
                }
            }
            SubmitMsg::Close => ctx.props().on_message.emit(LessonMsg::SetSubmitDialogOpen(false)),
            SubmitMsg::ChangeName => {
                ctx.link().send_message(SubmitMsg::Close);
                work_store.on_not_you.emit(());
            }
            SubmitMsg::ClearStoredWork => ctx.props().on_message.emit(LessonMsg::ClearStoredWork),
        }
        true
    }

    fn view(&self, ctx: &Context<SubmitDialog>) -> Html {
        let (work_store, work) = &*ctx.props().snapshot;
        let close = ctx.link().callback(|_: Msg| SubmitMsg::Close);
        let forget = ctx.link().callback(|_: MouseEvent| SubmitMsg::ClearStoredWork);
        let onsubmit = ctx.link().callback(|event: SubmitEvent| {
            event.prevent_default();
            SubmitMsg::CreateSubmission(browser::field_value(&event, "name"))
        });

        let body = html! {
            <>
                if work.is_empty() { <p class="notice">{ tr!("You have not answered or done anything yet.") }</p> }
                <p>
                    { tr!("You get a text for your assignment. It records your answers, actions and results, so that your teacher can replay them. You can submit unfinished work. If your teacher allows teams, write all names with “&” between them.") }
                </p>
                <form class="row name-form" {onsubmit}>
                    <label class="field"><span>{ tr!("Your name") }</span>
                        <input
                            type="text"
                            name="name"
                            autocomplete="name"
                            autofocus=true
                            readonly={work_store.learner_name.is_some()}
                            ~defaultValue={self.name.as_str()}
                        />
                    </label>
                    <button type="submit" class="button main">{ tr!("Create submission") }</button>
                    if work_store.learner_name.is_some() && !is_hosted() {
                        <button
                            type="button"
                            class="button quiet"
                            onclick={ctx.link().callback(|_: MouseEvent| SubmitMsg::ChangeName)}
                        >
                            { tr!("Change the name") }
                        </button>
                    }
                </form>
                if self.replay.is_some() { <p role="status">{ tr!("Checking what you did…") }</p> }
                { self.render_result(ctx) }
                if !work.is_empty() && !is_hosted() && work_store.name().is_none() {
                    <details>
                        <summary>{ tr!("Did somebody else work here before you?") }</summary>
                        <p>
                            { tr!("This browser stores the work done in this lesson, and only the first answer to each question counts.") }
                        </p>
                        <p>
                            <button type="button" class="button" onclick={forget}>
                                { tr!("Delete it and start over") }
                            </button>
                        </p>
                    </details>
                }
            </>
        };

        html! { <div class="hand-in">{ render_dialog(tr!("Submit"), &close, body) }</div> }
    }

    fn destroy(&mut self, _ctx: &Context<SubmitDialog>) {
        // The browser may have a name now.
        announce_change();
    }

    fn rendered(&mut self, _ctx: &Context<SubmitDialog>, first: bool) {
        if first && let Some(dialog) = browser::query_selector(".hand-in dialog") {
            browser::open_dialog(&dialog);
        }
    }
}

impl SubmitDialog {
    /// Returns the index of the replayed candidate with the most points. In a tie, it is the first.
    fn best(&self) -> usize {
        let points = |index: &usize| self.results[*index].as_ref().ok().map(|it| it.0);
        (0..self.results.len()).rev().max_by_key(points).unwrap_or(0)
    }

    fn write_best(&self, work_store: &WorkStore) -> Result<String, String> {
        let best = self.best();
        let result = self.results[best].as_ref();
        let (_, score) = result.map_err(|why| tr!("This cannot be submitted. {why}."))?;

        let text = write(&self.name, &work_store.grading_key, &self.candidates[best], score);
        Ok(with_time(&text, (js_sys::Date::now() / 1e3) as i64))
    }

    fn render_result(&self, ctx: &Context<SubmitDialog>) -> Html {
        let copy = ctx.link().callback(|_: MouseEvent| SubmitMsg::Copy);
        let save = ctx.link().callback(|_: MouseEvent| SubmitMsg::Save);
        match &self.submission_text {
            None => html! {},
            Some(Err(why)) => html! { <p class="notice" role="alert">{ why }</p> },
            Some(Ok(text)) => html! {
                <>
                    if self.best() > 0 {
                        <p class="notice plain" role="status">
                            { tr!("The submission contains an earlier program of yours, because that earns more points than the one in the editor.") }
                        </p>
                    }
                    <label class="field"><span>{ tr!("Your submission") }</span>
                        <textarea lang="en" readonly=true rows="12" value={text.clone()} />
                    </label>
                    <p class="row">
                        <button type="button" class="button main" onclick={copy}>
                            { Icon::Copy.html() }{ tr!("Copy") }
                        </button>
                        <button type="button" class="button" onclick={save}>{ tr!("Save as a file") }</button>
                        <span role="status">{ self.status }</span>
                    </p>
                    <p class="soft small">
                        { tr!("Do not edit it, or its digest will not match. It shows what was done, not who did it.") }
                    </p>
                </>
            },
        }
    }
}

fn schedule_slice(ctx: &Context<SubmitDialog>) -> Timeout {
    let link = ctx.link().clone();
    Timeout::new(0, move || link.send_message(SubmitMsg::AdvanceReplay))
}
