//! File export and import of runs, course packages, and the single-file build of Faultline.

use js_sys::Uint8Array;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::{Callback, Event, Html, MouseEvent, html};

use faultline_course::lesson::is_lesson;
use faultline_course::package::{LICENCES_FILE, Lessons};
use faultline_course::package::{Package, Task};
use faultline_diagrams::svg::{self, DiagramOptions};
use faultline_play::Session;
use faultline_play::script::read_with;
use faultline_play::share::embed::goals;
use faultline_play::share::export::{Exporter, Format, metrics};
use faultline_play::share::import::{FILE_MAX, Import, import};
use faultline_play::share::link::{Link, place};
use faultline_sim::language::{in_english, translate};
use faultline_sim::{msg, tr};

use crate::chunk::{AnyChunk, LOAD_ERROR_MESSAGE};
use crate::files::{create_blob, download_blob, is_program, read_program, read_text};
use crate::host::navigate;
use crate::language;
use crate::route::custom_lesson_hash;
use crate::state::{Export, ExportFile, Msg, NotifyMsg};
use crate::{browser, labs, program};

use super::{Imported, ShareData, png, slides};

/// File name of the single-file build, which the host serves next to the page.
const SINGLE_FILE_BUILD_NAME: &str = "faultline.html";

/// An export format: its label, file extension, MIME type and generator.
type ExportFormat =
    (&'static str, &'static str, &'static str, fn(&mut Session, &ExportFile) -> String);

/// MIME type of rasterized images.
const PNG_MIME_TYPE: &str = "image/png";
const PNG_SCALE: f64 = 2.0;

static EXPORT_FORMATS: &[ExportFormat] = &[
    (msg!("Script"), "txt", "text/plain", |session, _| session.shared().to_string()),
    (msg!("Log as text"), "log.txt", "text/plain", |session, _| export_log(session, Format::Text)),
    // The byte order mark tells spreadsheets that the file is UTF-8.
    (msg!("Log as a table"), "csv", "text/csv", |session, _| {
        format!("\u{feff}{}", export_log(session, Format::Csv))
    }),
    (msg!("Metrics as a table"), "metrics.csv", "text/csv", |session, _| metrics(session)),
    (msg!("Run as JSON lines"), "jsonl", "application/jsonl", |session, _| {
        export_log(session, Format::JsonLines)
    }),
    (msg!("Log for ShiViz"), "shiviz.log", "text/plain", |session, _| {
        export_log(session, Format::ShiViz)
    }),
    (msg!("Diagram"), "svg", "image/svg+xml", |session, file| diagram_svg(session, file, false)),
    (msg!("Diagram"), "png", PNG_MIME_TYPE, |session, file| diagram_svg(session, file, false)),
    (
        msg!("Worksheet: the diagram to draw on"),
        "worksheet.svg",
        "image/svg+xml",
        |session, file| diagram_svg(session, file, true),
    ),
];

pub fn render_file_tab(share: &ShareData) -> Html {
    html! {
        <>
            <ul class="share-files">
                { for (0..EXPORT_FORMATS.len()).map(|format| render_export_button(share, format)) }
            </ul>
            { slides::slides(share) }
            { import_field(share) }
            { single_file_button(share) }
        </>
    }
}

fn render_export_button(share: &ShareData, format: usize) -> Html {
    let (what, extension, ..) = EXPORT_FORMATS[format];
    let file =
        ExportFile { format_index: format, title: share.title.clone(), time_range: share.window };
    let onclick =
        share.dispatch.reform(move |_: MouseEvent| Msg::Export(Export::File(file.clone())));
    html! {
        <li>
            <button type="button" class="button" {onclick}>
                { translate(what) }<span class="soft number" lang="en">{ format!(" .{extension}") }</span>
            </button>
        </li>
    }
}

/// Generates a file from a run and saves it.
pub fn save_run(session: &mut Session, file: &ExportFile) {
    let (_, extension, mime, make) = EXPORT_FORMATS[file.format_index];
    let name = format!("{}.{extension}", session.lab().id);
    let text = in_english(|| make(session, file));
    match mime {
        PNG_MIME_TYPE => spawn_local(async move {
            png::rasterize(&text, PNG_SCALE)
                .await
                .iter()
                .for_each(|blob| download_blob(&name, blob));
        }),
        _ => create_blob(mime, &JsValue::from_str(&text))
            .iter()
            .for_each(|blob| download_blob(&name, blob)),
    }
}

fn export_log(session: &Session, format: Format) -> String {
    let mut exporter = Exporter::new(format, session.lab());
    let mut text = exporter.head().to_string();
    // Replay from the start, because the recorded steps hold notes in the page's language.
    let mut run = session.setup().start().expect("the session has started with this setup");
    while let Some(step) = session.replay_step(run.as_mut()) {
        text.push_str(&exporter.step(&step));
    }
    text.push_str(&exporter.tail(&session.shared()));
    text
}

/// Returns an SVG of the time range that the on-screen diagram shows.
fn diagram_svg(session: &mut Session, file: &ExportFile, blank: bool) -> String {
    let (from, to) = file.time_range;
    svg::diagram(session, &DiagramOptions { title: file.title.clone(), from, to, blank })
}

// ---- import ----

/// Renders the file input for importing a run.
fn import_field(share: &ShareData) -> Html {
    let report_error = share.dispatch.reform(|why| Msg::Notify(NotifyMsg::ShowError(why)));
    let onchange = Callback::from(move |event: Event| {
        let input =
            event.target().and_then(|target| target.dyn_into::<web_sys::HtmlInputElement>().ok());
        let Some(input) = input else { return };
        if let Some(file) = input.files().and_then(|files| files.get(0)) {
            open_imported(Imported::File(file), report_error.clone());
        }
        // Reset the input, so that the same file can be chosen again after the user has corrected it.
        input.set_value("");
    });

    html! {
        <label class="field share-drop">
            <span>
                { tr!("Import a run: choose a file or drop it here. It can be a script or a run as JSON lines.") }
            </span>
            <input type="file" accept=".txt,.jsonl,.json,.py,text/plain" {onchange} />
        </label>
    }
}

/// Opens an imported run in place of the current one.
pub fn open_imported(imported: Imported, report_error: Callback<String>) {
    spawn_local(async move {
        match route_for_import(imported).await {
            Ok(place) => navigate(&place),
            Err(why) => report_error.emit(why),
        }
    });
}

/// Returns the route that plays the imported data.
async fn route_for_import(imported: Imported) -> Result<String, String> {
    let text = match imported {
        Imported::Text(text) => text,
        Imported::File(file) if is_program(&file) => {
            let text = browser::percent_encode(&read_program(&file).await?);
            return Ok(format!("/lab/{}?class=custom&program={text}", program::LAB));
        }
        Imported::File(file) if file.size() > FILE_MAX as f64 => {
            return Err(tr!("the file is too large: at most 256 MiB").into());
        }
        Imported::File(file) => read_text(&file).await?,
    };

    // A link to a run is accepted as well as a script.
    let is_run = |place: &String| place.starts_with("/lab/") || place.starts_with("/compare/");
    if is_url(&text)
        && let Some(place) = place(&text).filter(is_run)
    {
        return Ok(place);
    }
    if is_lesson(&text) {
        return Ok(custom_lesson_hash(&text));
    }

    let Import { lab, script } = check_playable(import(&text)?).await?;
    Ok(format!("/lab/{lab}?script={}", browser::percent_encode(&script)))
}

fn is_url(text: &str) -> bool {
    let text = text.trim();
    text.contains("://") && !text.contains(char::is_whitespace)
}

/// Checks that an imported script starts. If it does not, the current run stays open and the user sees the error.
async fn check_playable(imported: Import) -> Result<Import, String> {
    let lab = labs::find(imported.lab).ok_or(tr!("there is no such lab"))?;
    if !lab.fetch().await {
        return Err(LOAD_ERROR_MESSAGE.into());
    }
    let script = read_with(&imported.script, &[lab.get()]);
    let played = script.and_then(|script| Session::play_script(&script));
    played.map(|_| imported).map_err(|why| tr!("the script: {why}"))
}

// ---- single-file build and packages ----

fn single_file_button(share: &ShareData) -> Html {
    let dispatch = share.dispatch.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        fetch_single_file(dispatch.reform(|why| Msg::Notify(NotifyMsg::ShowError(why))), |page| {
            create_blob("text/html", page)
                .iter()
                .for_each(|page| download_blob(SINGLE_FILE_BUILD_NAME, page));
        });
    });

    html! {
        <div class="row">
            <button type="button" class="button" {onclick}>
                { tr!("All of Faultline in one file") }<span class="soft number" lang="en">{ " .html" }</span>
            </button>
            <p class="soft small">{ tr!("It opens from a disk or a USB stick, with no network and no server.") }</p>
        </div>
    }
}

/// An exercise that a teacher exports for a course.
#[derive(Clone)]
pub struct Exercise {
    pub title: String,
    /// Instructions for the learner.
    pub task: String,
    pub link: Link,
    /// Route of the embedded lab that plays the link, including the frame options.
    pub hash: String,
}

impl Exercise {
    /// Returns the package's file name and contents.
    fn to_zip(&self, page: &[u8], licences: &[u8]) -> (String, Vec<u8>) {
        let Exercise { title, task, link, hash } = self;
        let lab = link.setup.lab();
        // A link names its scenario instead of containing the script, so look the script up.
        let scenario = link.scenario.and_then(|id| lab.scenario(id));
        let script = scenario.and_then(|scenario| read_with(scenario.script, &[lab]).ok());
        let lines = script.as_ref().map_or(&link.lines, |script| &script.lines);
        let task = Task { text: task.clone(), goals: goals(lab, lines) };
        let package = Package { title, id: lab.id, hash, page, graded: link.is_graded() };
        (format!("faultline-{}.zip", package.name()), package.zip_with_licences(&task, licences))
    }
}

/// Renders the button that saves an exercise as a course package.
pub fn render_package_button(share: &ShareData, exercise: Exercise) -> Html {
    let dispatch = share.dispatch.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        let exercise = exercise.clone();
        let report_error = dispatch.reform(|why| Msg::Notify(NotifyMsg::ShowError(why)));
        save_package(report_error, move |page, licences| exercise.to_zip(page, licences));
    });
    html! {
        <button type="button" class="button" {onclick}>
            { tr!("Save for a course") }<span class="soft number" lang="en">{ " SCORM 1.2, xAPI, cmi5 .zip" }</span>
        </button>
    }
}

pub fn save_lessons(mut lessons: Lessons, report_error: Callback<String>) {
    for item in &mut lessons.items {
        item.hash = language::with_chosen_language(&item.hash);
        item.title = language::in_chosen(|| translate(&item.title).to_owned());
    }

    save_package(report_error, move |page, licences| {
        (
            format!("faultline-{}.zip", lessons.name()),
            language::in_chosen(|| lessons.zip_with_licences(page, licences)),
        )
    });
}

/// Saves a course package. `build` receives the single-file build and its licences, and returns the package's file name
/// and contents.
fn save_package(
    report_error: Callback<String>,
    build: impl FnOnce(&[u8], &[u8]) -> (String, Vec<u8>) + 'static,
) {
    fetch_single_file(report_error.clone(), move |page| {
        let page = Uint8Array::new(page).to_vec();
        browser::fetch_text(LICENCES_FILE, move |licences| {
            let Some(licences) = licences else {
                report_error.emit(LOAD_ERROR_MESSAGE.into());
                return;
            };
            let (name, zip) = build(&page, licences.as_bytes());
            let zip = Uint8Array::from(zip.as_slice());
            create_blob("application/zip", &zip).iter().for_each(|zip| download_blob(&name, zip));
        });
    });
}

/// Downloads the single-file build and passes it to `done` as an `ArrayBuffer`.
fn fetch_single_file(report_error: Callback<String>, done: impl FnOnce(&JsValue) + 'static) {
    let promise = browser::window().fetch_with_str(SINGLE_FILE_BUILD_NAME);
    spawn_local(async move {
        match response_bytes(promise).await {
            Some(bytes) => done(&bytes),
            None => report_error.emit(tr!(
                "The file {file} could not be fetched. Check your connection. If this is your own \
                 site and the file is missing, `cargo xtask build --single` creates it",
                file = SINGLE_FILE_BUILD_NAME
            )),
        }
    });
}

async fn response_bytes(answer: js_sys::Promise) -> Option<JsValue> {
    let answer = JsFuture::from(answer).await.ok()?;
    let answer = answer.dyn_into::<web_sys::Response>().ok().filter(web_sys::Response::ok)?;
    JsFuture::from(answer.array_buffer().ok()?).await.ok()
}
