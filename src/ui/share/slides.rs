//! Exports images of the stage for slides: the current state, or a series across the run.

use std::rc::Rc;

use js_sys::Uint8Array;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Blob;
use yew::prelude::{Callback, Component, Context, Event, Html, MouseEvent, Properties, html};

use faultline_diagrams::slides::{Moments, PICTURES_MAX, Picture, Slide, captions, pictures};
use faultline_play::share::export::zip;
use faultline_sim::language::translate;
use faultline_sim::{msg, tr, trn};

use crate::browser;
use crate::files::{create_blob, download_blob};
use crate::state::{Export, Msg, NotifyMsg, SlideSeries};

use super::{ShareData, png};

/// Pixels per SVG unit. This gives 1920 by 1080, the resolution of most projectors.
const PNG_SCALE: f64 = 1.2;

pub fn slides(share: &ShareData) -> Html {
    html! { <SlideExportForm share={share.clone()} /> }
}

#[derive(Properties, PartialEq)]
struct SlidesProps {
    share: ShareData,
}

/// Builds the request for a series of slides.
type SeriesRequest = fn(Callback<SlideSeries>) -> Export;

/// The options for which times to capture. `None` means the current time only.
const CAPTURE_MODES: [(Option<SeriesRequest>, &str); 5] = [
    (None, msg!("This moment")),
    (Some(Export::MomentSlides), msg!("Each moment, with its sentence")),
    (
        Some(|reply| Export::Slides(Moments::Sentences, reply)),
        msg!("Each new sentence above the stage"),
    ),
    (Some(|reply| Export::Slides(Moments::Changes, reply)), msg!("Each change")),
    (Some(Export::CaptionSlides), msg!("Each caption of the script")),
];

const FORMATS: [&str; 2] = ["png", "svg"];

#[derive(Default)]
struct SlideExportForm {
    /// Index of the selected entry of [`CAPTURE_MODES`].
    capture_mode_index: usize,
    format_index: usize,
    /// The slides of a series, and the number of slides before the series was truncated to the limit.
    series: Option<(Rc<Vec<Slide>>, usize)>,
    is_rendering: bool,
}

enum SlidesMsg {
    SetCaptureMode(usize),
    Format(usize),
    /// The result of capturing a series, with the index of the capture mode for which the series was requested.
    SeriesCaptured(usize, SlideSeries),
    Save,
    Saved(bool),
}

impl Component for SlideExportForm {
    type Message = SlidesMsg;
    type Properties = SlidesProps;

    fn create(_ctx: &Context<SlideExportForm>) -> SlideExportForm {
        SlideExportForm::default()
    }

    fn update(&mut self, ctx: &Context<SlideExportForm>, msg: SlidesMsg) -> bool {
        match msg {
            SlidesMsg::SetCaptureMode(choice) => {
                self.capture_mode_index = choice;
                self.series = None;
                if let (Some(request), _) = CAPTURE_MODES[choice] {
                    request_series(ctx, choice, request);
                }
            }
            SlidesMsg::Format(format) => self.format_index = format,
            SlidesMsg::SeriesCaptured(choice, _) if choice != self.capture_mode_index => {
                return false;
            }
            SlidesMsg::SeriesCaptured(_, Ok((slides, all))) => {
                self.series = Some((Rc::new(slides), all))
            }
            SlidesMsg::SeriesCaptured(_, Err(why)) => {
                self.capture_mode_index = 0;
                report_error(ctx, why);
            }
            SlidesMsg::Save => self.save(ctx),
            SlidesMsg::Saved(is_saved) => {
                self.is_rendering = false;
                if !is_saved {
                    report_error(
                        ctx,
                        tr!("this browser cannot create PNG images: choose SVG").into(),
                    );
                }
            }
        }
        true
    }

    fn view(&self, ctx: &Context<SlideExportForm>) -> Html {
        let chosen =
            |event: Event| -> usize { browser::target_value(&event).parse().unwrap_or_default() };
        let choose = ctx.link().callback(move |event| SlidesMsg::SetCaptureMode(chosen(event)));
        let format = ctx.link().callback(move |event| SlidesMsg::Format(chosen(event)));
        let onclick = ctx.link().callback(|_: MouseEvent| SlidesMsg::Save);
        let waits = self.is_rendering
            || CAPTURE_MODES[self.capture_mode_index].0.is_some() && self.series.is_none();

        let word = if self.is_rendering { tr!("Drawing…") } else { tr!("Save images") };
        html! {
            <fieldset class="stack">
                <legend>{ tr!("Images of the stage for slides") }</legend>
                <div class="share-options">
                    <label class="field"><span>{ tr!("Moments") }</span>
                        <select onchange={choose}>
                            {
                                for CAPTURE_MODES.iter().enumerate().map(
                                    |(index, (_, words))| render_option(
                                        index, translate(words), self.capture_mode_index
                                    )
                                )
                            }
                        </select>
                    </label>
                    <label class="field"><span>{ tr!("Format") }</span>
                        <select onchange={format}>
                            {
                                for FORMATS.iter().enumerate().map(
                                    |(index, format)| render_option(index, &format.to_uppercase(), self.format_index)
                                )
                            }
                        </select>
                    </label>
                </div>
                <div class="row">
                    <button type="button" class="button" disabled={waits} {onclick}>{ word }</button>
                    <p class="soft small" role="status">{ self.summary() }</p>
                </div>
            </fieldset>
        }
    }
}

fn render_option(index: usize, words: &str, chosen: usize) -> Html {
    html! { <option value={index.to_string()} selected={index == chosen}>{ words }</option> }
}

fn report_error(ctx: &Context<SlideExportForm>, why: String) {
    ctx.props().share.dispatch.emit(Msg::Notify(NotifyMsg::ShowError(why)));
}

/// Replays the whole run separately, including future actions, and captures its slides.
fn request_series(ctx: &Context<SlideExportForm>, choice: usize, request: SeriesRequest) {
    let reply = ctx.link().callback(move |taken| SlidesMsg::SeriesCaptured(choice, taken));
    ctx.props().share.dispatch.emit(Msg::Export(request(reply)));
}

impl SlideExportForm {
    /// Describes what will be saved.
    fn summary(&self) -> String {
        match &self.series {
            Some((_, all)) if *all > PICTURES_MAX => {
                tr!(
                    "The first {limit} of {all} images, numbered in one .zip.",
                    limit = PICTURES_MAX
                )
            }
            Some((_, 1)) | None => tr!("One image, 16:9.").to_string(),
            Some((slides, _)) => trn!(
                slides.len(),
                "{count} image, 16:9, numbered in one .zip.",
                "{count} images, 16:9, numbered in one .zip.",
                count = slides.len()
            ),
        }
    }

    fn save(&mut self, ctx: &Context<SlideExportForm>) {
        self.is_rendering = true;
        let done = ctx.link().callback(SlidesMsg::Saved);
        let format = FORMATS[self.format_index];
        let name = ctx.props().share.setup.lab().id;
        match &self.series {
            Some((slides, _)) => save_all(name, slides, format, done),
            None => {
                let save = move |slide| save_all(name, &[slide], format, done.clone());
                ctx.props().share.dispatch.emit(Msg::Export(Export::Slide(save.into())));
            }
        }
    }
}

/// Renders and saves slides. A single slide is saved as an image. Several slides are saved as a zip file, together with
/// their captions.
fn save_all(name: &'static str, slides: &[Slide], format: &'static str, done: Callback<bool>) {
    let pictures = pictures(name, slides);
    spawn_local(async move {
        let (name, saved) = match &pictures[..] {
            [only] => (format!("{name}-stage.{format}"), picture_to_blob(only, format).await),
            _ => (format!("{name}-slides.zip"), zip_pictures(&pictures, format).await),
        };
        saved.iter().for_each(|file| download_blob(&name, file));
        done.emit(saved.is_some());
    });
}

async fn picture_to_blob(picture: &Picture, format: &str) -> Option<Blob> {
    match format {
        "png" => png::rasterize(&picture.svg, PNG_SCALE).await,
        _ => create_blob("image/svg+xml", &JsValue::from_str(&picture.svg)),
    }
}

async fn zip_pictures(pictures: &[Picture], format: &str) -> Option<Blob> {
    let mut files = vec![("captions.txt".to_string(), captions(pictures).into_bytes())];
    for picture in pictures {
        let bytes =
            JsFuture::from(picture_to_blob(picture, format).await?.array_buffer()).await.ok()?;
        files.push((format!("{}.{format}", picture.name), Uint8Array::new(&bytes).to_vec()));
    }
    let zip = zip(files.iter().map(|(name, bytes)| (name.as_str(), bytes.as_slice())));
    create_blob("application/zip", &Uint8Array::from(zip.as_slice()))
}
