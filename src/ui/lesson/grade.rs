//! The teacher's page for assigning tasks and grading submissions by replaying them.

use std::cell::RefCell;

use wasm_bindgen_futures::spawn_local;
use yew::html::Scope;
use yew::prelude::{
    Callback, Component, Context, DragEvent, Event, Html, MouseEvent, NodeRef, SubmitEvent, html,
};

use faultline_controller::Shared;
use faultline_grading::{
    ClassList, ClassListError, FILE_MAX, FILE_TOO_LARGE, GradingTask, Row, count_ungraded, csv,
    is_hidden_path,
};
use faultline_play::jobs::run_serialized;

use crate::chunk::{AnyChunk, LOAD_ERROR_MESSAGE, chunk};
use crate::files::{ChosenFile, download_text, take_chosen_files, take_dropped_files};
use crate::jobs::{JobRunner, TaskFn, TaskKind};
use crate::{browser, labs};

use super::assign::AssignForm;
use super::grade_batch::Batch;
use super::grade_keys::OwnLessons;
use super::grade_tables::{grades_table, missed_questions};
use super::gradebook::GradebookForm;

thread_local! {
    /// The page, while it is shown.
    static PAGE: RefCell<Option<Scope<GradingView>>> = const { RefCell::new(None) };
    /// The files that have been read since the page was left.
    static LATE_FILES: RefCell<Vec<GradeMsg>> = const { RefCell::new(Vec::new()) };
}

/// Interval between table updates during grading, in milliseconds.
const TABLE_REFRESH_MS: f64 = 1_000.0;

/// Entry point of the grading page. It is a separate chunk from the lessons because it includes parsers for mail and
/// archives.
#[derive(Clone, Copy)]
pub struct GradingChunk {
    pub page: fn(()) -> Html,
    pub run_task: TaskFn,
}

chunk! {
    pub GRADE: GradingChunk = GradingChunk { page, run_task: |task| run_serialized::<GradingTask>(task).ok() }, in grade
}

fn page(_: ()) -> Html {
    html! { <GradingView /> }
}

struct GradingView {
    batch: Batch,
    class_input: NodeRef,
    /// The line above the table.
    summary: NodeRef,
    had_summary: bool,
    /// How often a class list has been chosen. A large file may be read after a small one that was chosen later.
    class_choices: u32,
    rows: Vec<Row>,
    /// Time of the last table update, in milliseconds on the page's clock.
    rendered_at: f64,
    runner: JobRunner<GradingTask>,
    /// Whether a lab is being downloaded.
    is_fetching: bool,
}

enum GradeMsg {
    AddFile {
        file: String,
        bytes: Result<Vec<u8>, String>,
    },
    AddLesson(String),
    RemoveLesson(String),
    ChooseClassList(Vec<ChosenFile>),
    SetClassList {
        choice: u32,
        file: String,
        bytes: Result<Vec<u8>, String>,
    },
    RemoveClassList,
    AllowTeams(bool),
    Advance,
    /// The download of the labs for the next submission has finished. Holds `false` if the download failed.
    LabFetched(bool),
    SaveMarks,
    GradebookSaved,
    Clear,
}

impl Component for GradingView {
    type Message = GradeMsg;
    type Properties = ();

    fn create(ctx: &Context<GradingView>) -> GradingView {
        PAGE.set(Some(ctx.link().clone()));
        ctx.link().send_message_batch(LATE_FILES.take());
        ctx.link().send_message(GradeMsg::Advance);

        let mut view = GradingView {
            batch: Batch::resume(),
            class_input: NodeRef::default(),
            summary: NodeRef::default(),
            had_summary: false,
            class_choices: 0,
            rows: Vec::new(),
            rendered_at: 0.0,
            runner: JobRunner::new(TaskKind::Grading, ctx.link().callback(|()| GradeMsg::Advance)),
            is_fetching: false,
        };
        view.update_rows();
        view
    }

    /// Brings the first results into view. They appear below the form, which may end at the window's edge.
    fn rendered(&mut self, _ctx: &Context<GradingView>, is_first: bool) {
        let summary = self.summary.cast::<web_sys::Element>();
        let was_shown = std::mem::replace(&mut self.had_summary, summary.is_some());
        if let Some(summary) = summary.filter(|_| !was_shown && !is_first) {
            summary.scroll_into_view();
        }
    }

    fn destroy(&mut self, _ctx: &Context<GradingView>) {
        PAGE.set(None);
        std::mem::take(&mut self.batch).set_aside();
    }

    fn update(&mut self, ctx: &Context<GradingView>, msg: GradeMsg) -> bool {
        let batch = &mut self.batch;
        match msg {
            GradeMsg::AddFile { file, bytes: Ok(bytes) } => batch.grading.add_file(&file, &bytes),
            GradeMsg::AddFile { file, bytes: Err(why) } => {
                batch.grading.add_ungradable(&file, String::new(), why)
            }
            GradeMsg::AddLesson(text) => {
                batch.grading.add_lesson(&text);
                batch.lessons.retain(|it| *it != text);
                batch.lessons.push(text);
            }
            GradeMsg::RemoveLesson(text) => {
                batch.grading.remove_lesson(&text);
                batch.lessons.retain(|it| *it != text);
            }
            GradeMsg::ChooseClassList(mut files) => {
                let Some(file) = files.pop() else { return false };
                self.class_choices += 1;
                let choice = self.class_choices;
                ctx.link().send_future(async move {
                    let too_large = ClassListError::TooLarge.to_string();
                    let bytes = file.read(ClassList::BYTES_MAX, &too_large).await;
                    GradeMsg::SetClassList { choice, file: file.path, bytes }
                });
                return false;
            }
            GradeMsg::SetClassList { choice, .. } if choice != self.class_choices => return false,
            GradeMsg::SetClassList { file, bytes, .. } => {
                let parse = |bytes: Vec<u8>| ClassList::read(&bytes).map_err(|it| it.to_string());
                batch.class_file = Some((file, bytes.and_then(parse)));
            }
            GradeMsg::RemoveClassList => {
                // The button that has the focus disappears.
                _ = self.class_input.cast::<web_sys::HtmlElement>().map(|it| it.focus());
                batch.class_file = None;
            }
            GradeMsg::AllowTeams(is_allowed) => batch.allows_teams = is_allowed,
            GradeMsg::Advance => return self.advance(ctx),
            GradeMsg::LabFetched(is_loaded) => {
                self.is_fetching = false;
                if !is_loaded {
                    batch.grading.give_up(LOAD_ERROR_MESSAGE);
                }
            }
            GradeMsg::SaveMarks => {
                download_text("marks.csv", "text/csv", &csv(&self.rows, &batch.grading.times()));
                batch.note_saved();
                return false;
            }
            GradeMsg::GradebookSaved => {
                batch.note_saved();
                return false;
            }
            GradeMsg::Clear => {
                if !batch.clear() {
                    return false;
                }
                self.runner.cancel();
            }
        }

        self.batch.note_change();
        self.advance(ctx);
        true
    }

    fn view(&self, ctx: &Context<GradingView>) -> Html {
        // A lesson that is dropped on the form for assigning opens, as on other pages.
        let ondrop = |event: DragEvent| {
            if browser::closest(&event, ".assign").is_none() {
                take_dropped_files(&event, add_files.into());
            }
        };

        html! {
            <main class="page grade" {ondrop}>
                <h1>{ "Tasks and submissions" }</h1>
                <p class="lead">
                    {
                        "Assign a lesson or a challenge, collect your learners’ submissions, and grade them all at once. Nothing leaves this browser."
                    }
                </p>
                { crate::manual::link("grading", "button manual-link") }
                <section class="stack assign">
                    <h2>{ "Assign a task" }</h2>
                    if !faultline_kit::catalogue::lessons().is_empty() { <AssignForm /> }
                </section>
                <section class="stack">
                    <h2>{ "Package a week or the whole course" }</h2>
                    <super::packages::CourseExportForm />
                </section>
                <section class="stack">
                    <h2>{ "Grade submissions" }</h2>
                    { self.upload_form(ctx) }
                    <OwnLessons
                        lessons={self.batch.lessons.clone()}
                        on_add={ctx.link().callback(GradeMsg::AddLesson)}
                        on_remove={ctx.link().callback(GradeMsg::RemoveLesson)}
                    />
                    { self.render_results(ctx) }
                </section>
                <p><a href="#/">{ "All labs" }</a></p>
            </main>
        }
    }
}

impl GradingView {
    fn update_rows(&mut self) {
        let batch = &mut self.batch;
        if let Some((_, Ok(class))) = &mut batch.class_file {
            class.allow_teams(batch.allows_teams);
        }

        self.rows = batch.grading.rows();
        let (done, all) = batch.grading.progress();
        // Do not report missing students until all submissions have been replayed.
        if let Some(class) = batch.class_list().filter(|_| done == all) {
            class.note_unlisted_students(&mut self.rows);
        }
    }

    /// Continues grading, and downloads any lab that the next submission still needs. Returns whether the page needs
    /// rendering.
    fn advance(&mut self, ctx: &Context<GradingView>) -> bool {
        let is_busy = self.runner.drive(&mut self.batch.grading);
        let now = browser::now_ms();
        let missing = self
            .batch
            .grading
            .needs()
            .into_iter()
            .filter_map(labs::find)
            .find(|lab| !lab.is_loaded());
        if let Some(lab) = missing
            && !self.is_fetching
        {
            self.is_fetching = true;
            ctx.link().send_future(async move { GradeMsg::LabFetched(lab.fetch().await) });
        }

        if (is_busy || self.is_fetching) && now - self.rendered_at < TABLE_REFRESH_MS {
            return false;
        }

        self.update_rows();
        self.rendered_at = now;
        true
    }

    fn upload_form(&self, ctx: &Context<GradingView>) -> Html {
        let onchange = Callback::from(|event: Event| add_files(take_chosen_files(&event)));
        let onsubmit = ctx.link().callback(|event: SubmitEvent| {
            event.prevent_default();
            let text = browser::field_value(&event, "text");
            browser::set_field_value(&event, "text", "");
            GradeMsg::AddFile { file: "pasted".into(), bytes: Ok(text.into_bytes()) }
        });

        let choose_class = ctx.link().callback(GradeMsg::ChooseClassList);
        let onclass = choose_class.reform(|event: Event| take_chosen_files(&event));
        let drop_class = move |event: DragEvent| take_dropped_files(&event, choose_class.clone());

        html! {
            <div class="grade-in">
                <p>{ "Drop files or a folder here, or choose them: the archive from Moodle, Canvas, Brightspace or Sakai, a form’s CSV export, emails, Word documents or text files, up to 256 MiB each." }</p>
                <div class="row">
                    <label class="field">
                        <span>{ "Files" }</span><input type="file" multiple=true onchange={onchange.clone()} />
                    </label>
                    <label class="field">
                        <span>{ "Or a whole folder" }</span><input type="file" webkitdirectory=true {onchange} />
                    </label>
                    <label class="field" ondrop={drop_class}>
                        <span>{ "Class list (optional)" }</span>
                        <input type="file" accept=".csv,.tsv,.txt" onchange={onclass} ref={self.class_input.clone()} />
                    </label>
                </div>
                if let Some((file, _)) = &self.batch.class_file {
                    <p class="row">
                        <span role="status">{ format!("The class list is {file}.") }</span>
                        <button type="button" class="button quiet" onclick={ctx.link().callback(|_| GradeMsg::RemoveClassList)}>
                            { "Remove the class list" }
                        </button>
                    </p>
                }
                if self.batch.class_list().is_some() {
                    <label class="check">
                        <input
                            type="checkbox"
                            checked={self.batch.allows_teams}
                            onchange={
                                ctx.link().callback(|event: Event| GradeMsg::AllowTeams(browser::is_checked(&event)))
                            }
                        />
                        { "Allow teams: a submission by “Ada Lovelace & Ben Okafor” counts for both" }
                    </label>
                }
                if let Some((_, Err(why))) = &self.batch.class_file {
                    <p class="notice" role="alert">{ format!("The class list cannot be read: {why}.") }</p>
                }
                <form class="stack" {onsubmit}>
                    <label class="field">
                        <span>{ "Or paste submissions, one after another" }</span>
                        <textarea name="text" rows="4" spellcheck="false" />
                    </label>
                    <p><button type="submit" class="button">{ "Grade these" }</button></p>
                </form>
            </div>
        }
    }

    fn render_results(&self, ctx: &Context<GradingView>) -> Html {
        let (done, of) = self.batch.grading.progress();
        if of == 0 {
            return html! {};
        }

        let save = ctx.link().callback(|_: MouseEvent| GradeMsg::SaveMarks);
        let clear = ctx.link().callback(|_: MouseEvent| GradeMsg::Clear);
        let matching = self.rows.iter().filter(|row| row.is_as_claimed).count();
        let class = if done == of { self.batch.class_list() } else { None };
        let mismatch = class.and_then(|class| class.mismatch(&self.rows));
        let warnings = class.map(|class| class.warnings(&self.rows)).unwrap_or_default();
        let state = if done < of {
            format!("Replaying: {done} of {of}")
        } else {
            let ungraded = count_ungraded(&self.rows[..of.min(self.rows.len())]);
            let ungraded = (ungraded > 0).then(|| format!(" Without a grade: {ungraded}."));
            format!("{matching} of {of} match their replay.{}", ungraded.unwrap_or_default())
        };

        html! {
            <>
                <div class="row grade-summary" ref={self.summary.clone()}>
                    <p role="status">{ state }</p>
                    <span class="spread" />
                    <button type="button" class="button main" disabled={done < of} onclick={save}>
                        { "Save as a table (.csv)" }
                    </button>
                    <button type="button" class="button quiet" onclick={clear}>{ "Clear" }</button>
                </div>
                if let Some(why) = &mismatch {
                    <p class="notice" role="alert">{ format!("The gradebook cannot be written, because {why}.") }</p>
                }
                for note in warnings { <p class="notice plain">{ note }</p> }
                { grades_table(&self.rows, &self.batch.grading.times()) }
                <GradebookForm
                    on_save={ctx.link().callback(|()| GradeMsg::GradebookSaved)}
                    times={self.batch.grading.times()}
                    graded={(done == of && mismatch.is_none())
                        .then(|| Shared::new((self.rows.clone(), class.cloned())))}
                />
                { missed_questions(&self.rows) }
                <p class="soft small">
                    {
                        "This checks work, not identity. The same actions at the same times suggest copying, but in a short task two people may honestly do the same."
                    }
                </p>
            </>
        }
    }
}

/// Reads files sequentially, sorted by path, and skips hidden ones.
fn add_files(mut files: Vec<ChosenFile>) {
    files.retain(|it| !is_hidden_path(&it.path));
    files.sort_by(|one, other| one.path.cmp(&other.path));

    spawn_local(async move {
        for file in files {
            let bytes = file.read(FILE_MAX, FILE_TOO_LARGE).await;
            let message = GradeMsg::AddFile { file: file.path, bytes };
            match PAGE.with_borrow(Clone::clone) {
                Some(page) => page.send_message(message),
                None => LATE_FILES.with_borrow_mut(|it| it.push(message)),
            }
        }
    });
}
