//! Renders the front page and each lab's first view as static HTML, which the site shows until the program starts.
//!
//! This code runs natively, at build time. The front page is rendered by its usual components, so they must not call
//! browser APIs while they render. Setting a DOM property (`~name`) counts as such a call, and must be guarded by
//! `browser::IS_BROWSER`.

use yew::LocalServerRenderer;
use yew::prelude::{Callback, Html, Properties, component, html};

use faultline_diagrams::ring_picture::any_picture;
use faultline_kit::{Lab, catalogue};
use faultline_picture::svg;
use faultline_play::explain::headline::CheckedHeadline;
use faultline_play::story::Story;
use faultline_sim::Scene;

use crate::home::{self, HomeProps};
use crate::player::headline::render_opening;
use crate::route::{course_hash, find_listing};
use crate::settings::Settings;
use crate::state::Layout;
use crate::widgets::{Icon, render_logo_link};

/// A stage's width and height in pixels, in windows of 1440×900, 1024×768 and 390×844. In a window of any other size,
/// the picture is scaled.
type SizesPerLayout = [(f64, f64); 3];

const LAYOUTS: [Layout; 3] = [Layout::Wide, Layout::Medium, Layout::Phone];
const STAGE_SIZES: SizesPerLayout = [(1392.0, 632.0), (976.0, 500.0), (374.0, 483.0)];
const STAGE_SIZES_WITH_DESIGN_PANEL: SizesPerLayout =
    [(1018.0, 524.0), (602.0, 420.0), (374.0, 483.0)];
const STAGE_SIZES_WITH_CODE_EDITOR: SizesPerLayout =
    [(672.0, 632.0), (464.0, 500.0), (374.0, 483.0)];
const DEMO_STAGE_SIZES: SizesPerLayout = [(687.0, 448.0), (494.0, 376.0), (350.0, 328.0)];

/// Returns the front page as a new visitor sees it, before its demo has loaded.
pub fn front_page() -> String {
    let settings = Settings::defaults();
    let set_settings = Callback::noop();
    render_to_string(home::home(HomeProps { settings, set_settings, target: None }))
}

/// Returns the first picture of the front page's demo, or `None` if its lab is not in the catalogue.
pub fn demo_picture() -> Option<String> {
    let session = home::start_demo(catalogue::find(home::DEMO_LAB)?)?;
    Some(render_to_string(render_static_stage(&session.scene(), DEMO_STAGE_SIZES)))
}

/// Returns the title, headline and stage that a lab shows when its story opens.
///
/// Elements with `data-shown="default"` describe the default run. For a link to any other run, the page shows the
/// elements with `data-shown="custom"` instead.
///
/// # Errors
///
/// Fails if the lab does not start with its default settings.
pub fn lab_page(lab: &'static Lab) -> Result<String, String> {
    let session = Story::opening(lab, 1)?;
    let story = Story::of(session.lab());
    let mut scene = session.scene();
    scene.hidden_parts = story.hidden_at(0);
    let (sizes, panel) = match (lab.designer, lab.program) {
        (Some(_), _) => (STAGE_SIZES_WITH_DESIGN_PANEL, Some("side still-designer")),
        (None, Some(_)) => (STAGE_SIZES_WITH_CODE_EDITOR, Some("side still-editor")),
        (None, None) => (STAGE_SIZES, None),
    };

    Ok(render_to_string(html! {
        <div class="lab in-story">
            <header class="bar">
                { render_logo_link(format!("#{}", course_hash(lab.id))) }
                <div class="menu-anchor picker">
                    <span class="button"><b>{ lab.title }</b>{ Icon::Down.html() }</span>
                </div>
            </header>
            <main class="work">
                <h1 class="unseen">{ lab.title }</h1>
                <section class="stage-region" data-shown="default">
                    { render_opening(&story).unwrap_or_else(|| html! {
                        <div class="headline">{ headline_view(&CheckedHeadline::of(lab, session.run(), &scene)) }</div>
                    }) }
                    { render_static_stage(&scene, sizes) }
                </section>
                <section class="stage-region still-summary" data-shown="custom">
                    { find_listing(lab.id).map(|lab| home::thumbnail(lab.thumbnail)) }
                    <h2 class="say">{ lab.title }</h2>
                    <p>{ crate::widgets::render_prose(lab.summary) }</p>
                </section>
                if let Some(class) = panel {
                    <div {class} />
                }
            </main>
            <div class="still-timeline" />
        </div>
    }))
}

fn headline_view(headline: &CheckedHeadline) -> Html {
    let text = headline.claim();
    let mut phrase = headline.sentence.emphasis.clone();
    phrase.end += usize::from(text[phrase.end..].starts_with(['.', ',', ':']));
    let tone = crate::widgets::emphasis_class(headline);
    html! {
        <p class="say">
            { &text[..phrase.start] }<span class={tone}>{ &text[phrase.clone()] }</span>{ &text[phrase.end..] }
        </p>
    }
}

/// Renders a scene once for each layout. The style sheet shows the picture that fits the window.
fn render_static_stage(scene: &Scene, sizes: SizesPerLayout) -> Html {
    let raw = |markup: String| Html::from_html_unchecked(markup.into());
    html! {
        <div class="still-stage" aria-hidden="true">
            <svg><defs>{ raw(svg::HATCH.into()) }</defs></svg>
            for (layout, (width, height)) in LAYOUTS.into_iter().zip(sizes) {
                <svg data-for={layout.id()} viewBox={format!("0 0 {width} {height}")}>
                    { raw(stage_svg_elements(scene, width, height)) }
                </svg>
            }
        </div>
    }
}

/// Returns the SVG elements of a stage of this size, in the colours of the page's theme.
fn stage_svg_elements(scene: &Scene, width: f64, height: f64) -> String {
    let picture = any_picture(&Lab::EMPTY, scene, (width, height));
    let zoom = picture.zoom.min(width / picture.width).min(height / picture.height);
    let left = (width - picture.width * zoom) / 2.0;
    let top = (height - picture.height * zoom) / 2.0;
    let mut elements = format!("<g transform=\"translate({left:.1} {top:.1}) scale({zoom:.3})\">");
    picture.marks.iter().for_each(|mark| svg::mark(&mut elements, mark));
    elements + "</g>"
}

#[derive(Properties, PartialEq)]
struct RootProps {
    content: Html,
}

#[component]
fn Root(props: &RootProps) -> Html {
    props.content.clone()
}

fn render_to_string(content: Html) -> String {
    let renderer = LocalServerRenderer::<Root>::with_props(RootProps { content }).hydratable(false);
    pollster::block_on(renderer.render())
}
