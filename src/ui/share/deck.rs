//! The form that saves a story or a run as a PowerPoint file, or prints it with one page for each stop.

use std::cell::Cell;
use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use js_sys::Uint8Array;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::{Callback, Component, Context, Html, Properties, html};

use faultline_diagrams::slides::deck::{self, Page};
use faultline_diagrams::slides::{WIDTH, pptx};
use faultline_kit::Lab;
use faultline_kit::words::capitalized;
use faultline_play::Script;
use faultline_sim::language::markup::escape_html;
use faultline_sim::{tr, trn};

use super::png;
use crate::browser;
use crate::files::{create_blob, download_blob};
use crate::link_language::with_language;

/// Pixels per SVG unit, a little more than a projector of 1920 by 1080 shows.
const PNG_SCALE: f64 = 1.4;

/// The width of a printed page, as in `paper.css`.
const PAGE_WIDTH_PT: f64 = 960.0;

/// What a deck can be made of.
#[derive(Clone, PartialEq, Properties)]
pub struct DeckSources {
    pub lab: &'static Lab,
    /// The run on the page, if there is one.
    pub run: Option<Rc<Script>>,
    /// Whether the story is chosen at first.
    pub prefers_story: bool,
}

pub fn render(sources: DeckSources) -> Html {
    html! { <DeckForm ..sources /> }
}

struct DeckForm {
    is_story: bool,
    pages: Result<Rc<Vec<Page>>, String>,
    progress: Progress,
    printed: Rc<Cell<Option<PrintedPages>>>,
}

#[derive(Clone, Copy, PartialEq)]
enum Progress {
    Idle,
    Drawing,
    Saved,
    Failed,
}

enum DeckMsg {
    ChooseStory(bool),
    Save,
    Finished(Progress),
}

impl Component for DeckForm {
    type Message = DeckMsg;
    type Properties = DeckSources;

    fn create(ctx: &Context<DeckForm>) -> DeckForm {
        DeckForm::new(ctx.props(), ctx.props().prefers_story)
    }

    fn changed(&mut self, ctx: &Context<DeckForm>, _old: &DeckSources) -> bool {
        *self = DeckForm::new(ctx.props(), self.is_story);
        true
    }

    fn update(&mut self, ctx: &Context<DeckForm>, msg: DeckMsg) -> bool {
        match (msg, self.pages.clone()) {
            (DeckMsg::ChooseStory(is_story), _) => *self = DeckForm::new(ctx.props(), is_story),
            (DeckMsg::Finished(progress), _) => self.progress = progress,
            (DeckMsg::Save, Ok(pages)) if self.progress != Progress::Drawing => {
                self.progress = Progress::Drawing;
                let name = self.file_name(ctx);
                ctx.link().send_future(async move {
                    let is_saved = save(&name, &pages).await.is_some();
                    DeckMsg::Finished(if is_saved { Progress::Saved } else { Progress::Failed })
                });
            }
            (DeckMsg::Save, _) => {}
        }
        true
    }

    fn view(&self, ctx: &Context<DeckForm>) -> Html {
        let choice = |is_story: bool, label: &'static str| {
            let onchange = ctx.link().callback(move |_| DeckMsg::ChooseStory(is_story));
            html! {
                <label class="check">
                    <input type="radio" name="deck" checked={self.is_story == is_story} {onchange} />{ label }
                </label>
            }
        };
        let button = |label: &'static str, ending: &'static str, onclick: Callback<_>| {
            html! {
                <button type="button" class="button" disabled={self.pages.is_err()} {onclick}>
                    { label }<span class="soft number" lang="en">{ ending }</span>
                </button>
            }
        };

        let pages = self.pages.clone();
        let printed = self.printed.clone();
        let print = move |_| {
            printed.take();
            printed.set(pages.as_ref().ok().and_then(|it| PrintedPages::new(it)));
            browser::print();
        };

        html! {
            <div class="deck-form stack">
                if ctx.props().run.is_some() {
                    <fieldset>
                        <legend>{ tr!("What to make slides of") }</legend>
                        { choice(true, tr!("The lab's story")) }
                        { choice(false, tr!("This run, step by step")) }
                    </fieldset>
                }
                <div class="row">
                    { button(tr!("Save slides"), " .pptx", ctx.link().callback(|_| DeckMsg::Save)) }
                    { button(tr!("Print slides"), " .pdf", print.into()) }
                </div>
                <p role="status">{ self.status(ctx) }</p>
                <p class="soft small">
                    { tr!("The .pptx file is for PowerPoint, Keynote and Google Slides. For a PDF, choose “Save as PDF” when you print.") }
                </p>
            </div>
        }
    }
}

impl DeckForm {
    fn new(sources: &DeckSources, is_story: bool) -> DeckForm {
        // The live run has the language of the slides.
        let url_of = |route: &str| {
            let route = match browser::root_attribute("lang").filter(|it| it != "en") {
                Some(tag) => with_language(route, &tag),
                None => route.into(),
            };
            browser::public_url(&format!("#{route}")).ok()
        };
        let pages = match &sources.run {
            Some(script) if !is_story => deck::of_run(script, &url_of),
            _ => deck::of_story(sources.lab, &url_of),
        };
        DeckForm {
            is_story,
            pages: pages.map(Rc::new),
            progress: Progress::Idle,
            printed: Rc::default(),
        }
    }

    fn file_name(&self, ctx: &Context<DeckForm>) -> String {
        format!("{}-{}.pptx", ctx.props().lab.id, if self.is_story { "story" } else { "run" })
    }

    fn status(&self, ctx: &Context<DeckForm>) -> String {
        let pages = match &self.pages {
            Ok(pages) => pages,
            Err(why) => return tr!("{clause}.", clause = capitalized(why)),
        };

        let count = pages.len();
        match self.progress {
            Progress::Drawing => tr!("Drawing…").into(),
            Progress::Saved => tr!("Saved as {file}.", file = self.file_name(ctx)),
            Progress::Failed => {
                tr!("This browser cannot draw the pictures. Print the slides instead.").into()
            }
            Progress::Idle if pages.iter().all(|it| it.url.is_some()) => trn!(
                count,
                "The deck has {count} slide, with a link to the live run.",
                "The deck has {count} slides, each with a link to the live run."
            ),
            Progress::Idle if browser::public_url("").is_err() => trn!(
                count,
                "The deck has {count} slide. For a link to the live run, open Faultline from a website.",
                "The deck has {count} slides. For links to the live run, open Faultline from a website."
            ),
            Progress::Idle => trn!(
                count,
                "The deck has {count} slide. The run is too long for a link.",
                "The deck has {count} slides. The run is too long for links."
            ),
        }
    }
}

async fn save(name: &str, pages: &[Page]) -> Option<()> {
    let mut drawn = Vec::new();
    for page in pages {
        drawn.push((page, png::png_bytes(&page.svg, PNG_SCALE).await?));
    }

    let language = browser::root_attribute("lang").unwrap_or_else(|| "en".into());
    let file = Uint8Array::from(pptx::write(&drawn, &language).as_slice());
    download_blob(name, &create_blob(pptx::MEDIA_TYPE, &file)?);
    Some(())
}

/// The pages in the document. They stay until the user is back on the page or closes the form, so that the next printout
/// is that of the page again. `afterprint` cannot end them, because on Android it comes before the pages are laid out.
struct PrintedPages {
    _listeners: [EventListener; 2],
}

impl PrintedPages {
    fn new(pages: &[Page]) -> Option<PrintedPages> {
        add_printed_pages(pages)?;
        let first = EventListenerOptions::run_in_capture_phase();
        let _listeners = ["pointerdown", "keydown"].map(|kind| {
            EventListener::new_with_options(&browser::window(), kind, first, |_| {
                remove_printed_pages()
            })
        });
        Some(PrintedPages { _listeners })
    }
}

impl Drop for PrintedPages {
    fn drop(&mut self) {
        remove_printed_pages();
    }
}

fn remove_printed_pages() {
    browser::query_selector(".deck-pages").inspect(|it| it.remove());
    browser::set_root_attribute("data-deck", None);
}

/// Adds the pages to the document. While they are there, `paper.css` prints nothing else.
fn add_printed_pages(pages: &[Page]) -> Option<()> {
    let section = |page: &Page| {
        let title = escape_html(&page.title);
        let link = page.url.as_deref().map(as_other_document).map(|url| {
            format!(" · <a href=\"{}\">{}</a>", escape_html(&url), escape_html(deck::link_text()))
        });
        let link = link.unwrap_or_default();
        format!("<section><h2>{title}</h2>{}<p>{}{link}</p></section>", page.svg, page.time)
    };

    let element = browser::document().create_element("div").ok()?;
    element.set_class_name("deck-pages");
    element.set_inner_html(&pages.iter().map(section).collect::<String>());

    // The Content Security Policy ignores a style attribute in markup.
    for (title, page) in browser::query_selector_all(&element, "h2").iter().zip(pages) {
        let size = format!("{}pt", page.title_size / WIDTH * PAGE_WIDTH_PT);
        title.dyn_ref::<HtmlElement>()?.style().set_property("font-size", &size).ok()?;
    }

    browser::body().append_child(&element).ok()?;
    browser::set_root_attribute("data-deck", Some(""));
    Some(())
}

/// Adds an empty query to a URL. In a PDF, a link to the printed document itself would be a jump within the file.
fn as_other_document(url: &str) -> String {
    let (document, route) = url.split_once('#').unwrap_or((url, ""));
    format!("{document}{}#{route}", if document.contains('?') { '&' } else { '?' })
}
