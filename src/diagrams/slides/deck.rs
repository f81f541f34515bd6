//! A deck: an opening page, and one for each stop of a story or a run, with the title and the link as text beside the picture.

use faultline_kit::Lab;
use faultline_play::Script;
use faultline_play::explain::names::words::{describe_node, format_clock};
use faultline_play::explain::walk::SentenceKey;
use faultline_play::share::link::{Link, Playhead};
use faultline_sim::language::{join_sentences, translate};
use faultline_sim::tr;

use super::{
    PICTURES_MAX, Slide, caption_series, first_slide, has_captions, image, moment_series,
    story_opening, story_series,
};
use crate::logs::{Logs, describe_row};

/// Maximum length of a link. PowerPoint reports a file with a much longer one as damaged.
const URL_LENGTH_MAX: usize = 2_000;

/// One slide of a deck.
#[derive(Clone, Debug, PartialEq)]
pub struct Page {
    /// The sentence.
    pub title: String,
    /// The size at which the title fits, on a slide of width [`WIDTH`](super::WIDTH).
    pub title_size: f64,
    /// The picture, as an SVG document.
    pub svg: String,
    /// The picture in words.
    pub description: String,
    /// The simulated time.
    pub time: String,
    /// The address of the live run at this stop, unless there is none or it is too long.
    pub url: Option<String>,
}

/// Returns the URL of a route, or `None` if Faultline has no address that others can open.
pub type UrlOf<'a> = &'a dyn Fn(&str) -> Option<String>;

/// Returns the opening, and a page for each stop of a lab's story.
pub fn of_story(lab: &'static Lab, url_of: UrlOf) -> Result<Vec<Page>, String> {
    let slides = story_series(lab)?;
    let url = |stop| url_of(&Link::of_stop(lab, stop).share_route());
    let opening = Page::opening(lab, story_opening(lab)?, url(0));

    let stops = (1..).zip(&slides).map(|(stop, slide)| Page::new(slide, url(stop)));
    Ok([opening].into_iter().chain(stops).collect())
}

/// Returns the opening, and a page for each caption of a run. Without captions, it has a page for each moment of its walk.
pub fn of_run(script: &Script, url_of: UrlOf) -> Result<Vec<Page>, String> {
    let series = if has_captions(script) { caption_series(script) } else { moment_series(script) };
    let (slides, count) = series.map_err(|why| why.to_string())?;
    if count == 0 {
        return Err(tr!("nothing has happened in this run yet: act, and play it").into());
    }
    if count > PICTURES_MAX {
        return Err(tr!(
            "this run needs {count} slides, but a deck has at most {limit}: shorten the run, or choose its stops with `say` lines",
            limit = PICTURES_MAX
        ));
    }

    let url = |slide: &Slide| {
        let sentence = if has_captions(script) { SentenceKey::Caption } else { SentenceKey::Slide };
        let at = Playhead {
            step: slide.position,
            time: Some(slide.scene.time),
            sentence: Some(sentence),
        };
        url_of(&Link { at: Some(at), ..Link::of_script(script, None) }.share_route())
    };
    let first = first_slide(script).map_err(|why| why.to_string())?;
    let first_url = url_of(&Link::of_script(script, Some(0)).share_route());
    let opening = Page::opening(script.setup.lab(), first, first_url);

    let stops = slides.iter().map(|slide| Page::new(slide, url(slide)));
    Ok([opening].into_iter().chain(stops).collect())
}

/// Returns the text of each page's link.
pub fn link_text() -> &'static str {
    tr!("Open the live run")
}

impl Page {
    /// Returns the first page, whose title names the lab before the slide's caption, if it has one.
    fn opening(lab: &Lab, mut slide: Slide, url: Option<String>) -> Page {
        let name = translate(lab.title);
        slide.script_caption = if slide.script_caption.is_empty() {
            name.into()
        } else {
            tr!("{label}: {value}", label = name, value = slide.script_caption)
        };
        Page::new(&slide, url)
    }

    fn new(slide: &Slide, url: Option<String>) -> Page {
        let (title, _) = slide.sentences();
        let description = describe(slide);
        Page {
            title_size: image::title_size(&title),
            title,
            svg: image::stage_only(slide, &description),
            description,
            time: format_clock(slide.scene.time),
            url: url.filter(|url| url.len() <= URL_LENGTH_MAX),
        }
    }
}

/// Describes each part of a lab's own picture, or else each node and each log.
fn describe(slide: &Slide) -> String {
    let lab = slide.naming_lab();
    let scene = &slide.scene;
    let mut sentences = Vec::new();
    for (part, state) in scene.table() {
        let is_named = !part.is_empty();
        sentences.push(if is_named {
            tr!("{part}: {state}.")
        } else {
            tr!("{clause}.", clause = state)
        });
    }

    if !scene.has_picture() || sentences.is_empty() {
        let nodes = scene.nodes.iter().map(|node| describe_node(&lab, scene, node));
        sentences.extend(nodes.map(|clause| tr!("{clause}.")));
        sentences.extend(Logs::of(scene).table.rows.iter().map(|row| describe_row(scene, row)));
    }
    lab.with_node_names(&join_sentences(&sentences))
}
