//! The teacher's page for assigning tasks and grading submissions by replaying them.

use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{DragEvent, File};
use yew::html::Scope;
use yew::prelude::{
    Callback, Component, Context, Event, Html, MouseEvent, NodeRef, SubmitEvent, html,
};

use faultline_controller::Shared;
use faultline_grading::{
    ClassList, ClassListError, FILE_MAX, FILE_TOO_LARGE, Grading, GradingTask, Row, csv,
    is_hidden_path,
};
use faultline_play::jobs::run_serialized;

use crate::chunk::{AnyChunk, LOAD_ERROR_MESSAGE, chunk};
use crate::files::{download_text, dropped_items, list_files, read_bytes, selected_files};
use crate::jobs::{JobRunner, TaskFn, TaskKind};
use crate::{browser, labs};

use super::assign::AssignForm;
use super::grade_keys::OwnLessons;
use super::grade_tables::{grades_table, missed_questions};
use super::gradebook::GradebookForm;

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
    /// The class list, or the error from reading it.
    class_list: Option<Result<ClassList, String>>,
    class_input: NodeRef,
    allows_teams: bool,
    /// The texts of the lessons that the teacher has named, in that order.
    lessons: Vec<String>,
    grading: Grading,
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
    SetClassList(Result<Vec<u8>, String>),
    RemoveClassList,
    AllowTeams(bool),
    Advance,
    /// The download of the labs for the next submission has finished. Holds `false` if the download failed.
    LabFetched(bool),
    SaveMarks,
    Clear,
}

impl Component for GradingView {
    type Message = GradeMsg;
    type Properties = ();

    fn create(ctx: &Context<GradingView>) -> GradingView {
        GradingView {
            class_list: None,
            class_input: NodeRef::default(),
            allows_teams: false,
            lessons: Vec::new(),
            grading: Grading::default(),
            rows: Vec::new(),
            rendered_at: 0.0,
            runner: JobRunner::new(TaskKind::Grading, ctx.link().callback(|()| GradeMsg::Advance)),
            is_fetching: false,
        }
    }

    fn update(&mut self, ctx: &Context<GradingView>, msg: GradeMsg) -> bool {
        match msg {
            GradeMsg::AddFile { file, bytes } => {
                match bytes {
                    Ok(bytes) => self.grading.add_file(&file, &bytes),
                    Err(why) => self.grading.add_ungradable(&file, String::new(), why),
                }
                self.advance(ctx);
            }
            GradeMsg::AddLesson(text) => {
                self.grading.add_lesson(&text);
                self.lessons.retain(|it| *it != text);
                self.lessons.push(text);
                self.advance(ctx);
            }
            GradeMsg::RemoveLesson(text) => {
                self.grading.remove_lesson(&text);
                self.lessons.retain(|it| *it != text);
                self.advance(ctx);
            }
            GradeMsg::RemoveClassList => {
                if let Some(input) = self.class_input.cast::<web_sys::HtmlInputElement>() {
                    input.set_value("");
                    // The button that has the focus disappears.
                    _ = input.focus();
                }
                self.class_list = None;
                self.update_rows();
            }
            GradeMsg::Advance => return self.advance(ctx),
            GradeMsg::LabFetched(is_loaded) => {
                self.is_fetching = false;
                if !is_loaded {
                    self.grading.give_up(LOAD_ERROR_MESSAGE);
                }
                self.advance(ctx);
            }
            GradeMsg::SaveMarks => {
                download_text("marks.csv", "text/csv", &csv(&self.rows, &self.grading.times()))
            }
            GradeMsg::AllowTeams(is_allowed) => {
                self.allows_teams = is_allowed;
                self.update_rows();
            }
            GradeMsg::SetClassList(bytes) => {
                let parse = |bytes: Vec<u8>| ClassList::read(&bytes).map_err(|it| it.to_string());
                self.class_list = Some(bytes.and_then(parse));
                self.update_rows();
            }
            GradeMsg::Clear => {
                self.runner.cancel();
                self.grading = Grading::default();
                self.lessons.iter().for_each(|text| self.grading.add_lesson(text));
                self.update_rows();
            }
        }
        true
    }

    fn view(&self, ctx: &Context<GradingView>) -> Html {
        html! {
            <main class="page grade">
                <h1>{ "Tasks and submissions" }</h1>
                <p class="lead">
                    {
                        "Assign a lesson or a challenge, collect your learners’ submissions, and grade them all at once. Nothing leaves this browser."
                    }
                </p>
                { crate::manual::link("grading", "button manual-link") }
                <section class="stack">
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
                        lessons={self.lessons.clone()}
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
    fn class_list(&self) -> Option<&ClassList> {
        self.class_list.as_ref()?.as_ref().ok()
    }

    fn update_rows(&mut self) {
        if let Some(Ok(class)) = &mut self.class_list {
            class.allow_teams(self.allows_teams);
        }

        let mut rows = self.grading.rows();
        let (done, all) = self.grading.progress();
        // Do not report missing students until all submissions have been replayed.
        self.class_list()
            .filter(|_| done == all)
            .into_iter()
            .for_each(|class| class.note_unlisted_students(&mut rows));
        self.rows = rows;
    }

    /// Continues grading, and downloads any lab that the next submission still needs. Returns whether the page needs
    /// rendering.
    fn advance(&mut self, ctx: &Context<GradingView>) -> bool {
        let is_busy = self.runner.drive(&mut self.grading);
        let now = browser::now_ms();
        let missing =
            self.grading.needs().into_iter().filter_map(labs::find).find(|lab| !lab.is_loaded());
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
        let link = ctx.link().clone();
        let onchange = Callback::from(move |event: Event| {
            let input =
                event.target().and_then(|it| it.dyn_into::<web_sys::HtmlInputElement>().ok());
            let Some(input) = input else { return };
            let files = input.files().map_or_else(Vec::new, |files| selected_files(&files));
            spawn_local(read_files(files, link.clone()));
            // Reset the input, so that choosing the same files again fires another event.
            input.set_value("");
        });

        let link = ctx.link().clone();
        let ondrop = Callback::from(move |event: DragEvent| {
            event.prevent_default();
            let Some(data) = event.data_transfer() else { return };
            let link = link.clone();
            let (entries, mut files) = dropped_items(&data);
            spawn_local(async move {
                files.extend(list_files(entries).await);
                read_files(files, link).await;
            });
        });

        let onsubmit = ctx.link().callback(|event: SubmitEvent| {
            event.prevent_default();
            let text = browser::field_value(&event, "text");
            browser::set_field_value(&event, "text", "");
            GradeMsg::AddFile { file: "pasted".into(), bytes: Ok(text.into_bytes()) }
        });

        let link = ctx.link().clone();
        let onclass = Callback::from(move |event: Event| {
            let input =
                event.target().and_then(|it| it.dyn_into::<web_sys::HtmlInputElement>().ok());
            if let Some(file) = input.and_then(|input| input.files()?.get(0)) {
                link.send_future(async move {
                    GradeMsg::SetClassList(if file.size() > ClassList::BYTES_MAX as f64 {
                        Err(ClassListError::TooLarge.into())
                    } else {
                        read_bytes(&file).await
                    })
                });
            }
        });

        html! {
            <div class="grade-in" {ondrop}>
                <p>{ "Drop files or a folder here, or choose them: the archive from Moodle, Canvas, Brightspace or Sakai, a form’s CSV export, emails, Word documents or text files, up to 256 MiB each." }</p>
                <div class="row">
                    <label class="field">
                        <span>{ "Files" }</span><input type="file" multiple=true onchange={onchange.clone()} />
                    </label>
                    <label class="field">
                        <span>{ "Or a whole folder" }</span><input type="file" webkitdirectory=true {onchange} />
                    </label>
                    <label class="field">
                        <span>{ "Class list (optional)" }</span>
                        <input type="file" accept=".csv,.tsv,.txt" onchange={onclass} ref={self.class_input.clone()} />
                    </label>
                    if self.class_list.is_some() {
                        <button type="button" class="button quiet" onclick={ctx.link().callback(|_| GradeMsg::RemoveClassList)}>
                            { "Remove the class list" }
                        </button>
                    }
                </div>
                if self.class_list().is_some() {
                    <label class="check">
                        <input
                            type="checkbox"
                            checked={self.allows_teams}
                            onchange={
                                ctx.link().callback(|event: Event| GradeMsg::AllowTeams(browser::is_checked(&event)))
                            }
                        />
                        { "Allow teams: a submission by “Ada Lovelace & Ben Okafor” counts for both" }
                    </label>
                }
                if let Some(Err(why)) = &self.class_list {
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
        let (done, of) = self.grading.progress();
        if of == 0 {
            return html! {};
        }

        let save = ctx.link().callback(|_: MouseEvent| GradeMsg::SaveMarks);
        let clear = ctx.link().callback(|_: MouseEvent| GradeMsg::Clear);
        let matching = self.rows.iter().filter(|row| row.is_as_claimed).count();
        let class = if done == of { self.class_list() } else { None };
        let mismatch = class.and_then(|class| class.mismatch(&self.rows));
        let skipped = class.map(|class| class.skipped_lines(&self.rows)).unwrap_or_default();
        let state = if done < of {
            format!("Replaying: {done} of {of}")
        } else {
            let ungraded = self.rows.iter().take(of).filter(|row| row.points.is_none()).count();
            let ungraded = (ungraded > 0).then(|| format!(" Without a grade: {ungraded}."));
            format!("{matching} of {of} match their replay.{}", ungraded.unwrap_or_default())
        };

        html! {
            <>
                <div class="row">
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
                for note in skipped { <p class="soft small">{ note }</p> }
                { grades_table(&self.rows, &self.grading.times()) }
                <GradebookForm
                    times={self.grading.times()}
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
async fn read_files(mut files: Vec<(String, File)>, link: Scope<GradingView>) {
    files.retain(|(path, _)| !is_hidden_path(path));
    files.sort_by(|(one, _), (other, _)| one.cmp(other));
    for (path, file) in files {
        link.send_message(GradeMsg::AddFile {
            file: path,
            bytes: read_with_size_limit(&file).await,
        });
    }
}

pub(super) async fn read_with_size_limit(file: &File) -> Result<Vec<u8>, String> {
    if file.size() > FILE_MAX as f64 { Err(FILE_TOO_LARGE.into()) } else { read_bytes(file).await }
}
