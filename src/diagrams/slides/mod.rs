//! Images of the stage for slides: one instant of a run, or a series that follows the run.
//!
//! Each image is a standalone 16:9 SVG, with the headline above the stage and the time and latest event below it. All
//! images use the same scale, so that nothing jumps between slides.

pub mod deck;
mod image;
pub mod pptx;
mod shapes;

use std::rc::Rc;

use faultline_course::lesson::Spotlight;
use faultline_kit::Lab;
use faultline_play::explain::headline::CheckedHeadline;
use faultline_play::explain::names::words::format_clock;
use faultline_play::explain::narrate::Narrator;
use faultline_play::explain::walk::{Moment, walk};
use faultline_play::script::Action;
use faultline_play::story::Story;
use faultline_play::{Limits, REPLAY_MAX, Script, ScriptError, Session, watch_script};
use faultline_sim::language::markup::AuthorText;
use faultline_sim::language::translate;
use faultline_sim::{Scene, Span, Step, StepIndex, Time};

pub use image::stage_elements;

/// The width of an image, in SVG units.
pub const WIDTH: f64 = 1_600.0;
/// The height of an image, in SVG units.
pub const HEIGHT: f64 = 900.0;

/// Maximum number of images in a series.
pub const PICTURES_MAX: usize = 100;

/// How often the headline is checked for changes between turning points.
const HEADLINE_POLL_INTERVAL: Span = Span::from_ms(100);

/// Selects the instants of a run that get an image.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Moments {
    /// The turning points of the run, where the player's *Next change* button stops.
    Changes,
    /// The instants at which the headline changes.
    Sentences,
}

/// One instant of a run, ready to be drawn.
#[derive(Clone, Debug)]
pub struct Slide {
    /// The lab's [labels](Lab::labels), which include the nodes' display names.
    labels: &'static [(&'static str, &'static str)],
    scene: Scene,
    headline: CheckedHeadline,
    /// What the sentence is about.
    spotlight: Spotlight,
    /// The number of steps that have run.
    position: StepIndex,
    /// The step that has just happened, if any.
    step: Option<Rc<Step>>,
    /// A sentence about that step. Empty if the step is not noteworthy.
    event_sentence: String,
    /// The text of the script's `say` line. Empty if the slide has none.
    script_caption: String,
}

/// One image of a series.
#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    /// The file name without its extension. Sorting by name gives the order of the series.
    pub name: String,
    /// A one-line description of the image.
    pub caption: String,
    /// The complete SVG document.
    pub svg: String,
}

impl Slide {
    /// Returns the scene that the slide shows.
    pub fn scene(&self) -> &Scene {
        &self.scene
    }

    /// Returns the headline above the stage.
    pub fn headline(&self) -> &CheckedHeadline {
        &self.headline
    }

    fn naming_lab(&self) -> Lab {
        Lab { labels: self.labels, ..Lab::EMPTY }
    }

    /// Returns the slide's main sentence, and the one that supports it, which may be empty.
    fn sentences(&self) -> (String, String) {
        let (title, more) = if self.script_caption.is_empty() {
            (&self.headline.sentence.text, &self.headline.more)
        } else {
            (&self.script_caption, &self.headline.sentence.text)
        };
        (replace_backticks(title), replace_backticks(more))
    }

    /// Captures a session that is at a moment, with only that moment's sentence.
    fn of_moment(moment: Moment, session: &mut Session) -> Slide {
        Slide {
            spotlight: Spotlight {
                nodes: moment.headline.nodes().to_vec(),
                ..Spotlight::default()
            },
            headline: moment.headline,
            event_sentence: String::new(),
            script_caption: String::new(),
            ..Slide::now(session)
        }
    }

    /// Captures a session's current position.
    pub fn now(session: &mut Session) -> Slide {
        let scene = session.scene();
        let last = session.position().checked_sub(1).and_then(|last| session.step_at(last));
        let last = last.filter(|step| step.time == scene.time && step.time > Time::ZERO);
        let event_sentence = last.as_ref().map_or_else(String::new, |step| session.sentence(step));
        Slide {
            labels: session.lab().labels,
            headline: CheckedHeadline::of(session.lab(), session.run(), &scene),
            scene,
            spotlight: Spotlight::default(),
            position: session.position(),
            step: last,
            event_sentence,
            script_caption: AuthorText::new(session.caption(&[]).unwrap_or_default()).to_plain(),
        }
    }
}

/// Runs a script and captures a slide at each instant that `moments` selects, and at each `say` line. Returns the
/// first [`PICTURES_MAX`] slides, and the total number of such instants.
pub fn series(script: &Script, moments: Moments) -> Result<(Vec<Slide>, usize), ScriptError> {
    let lab: &Lab = script.setup.lab();
    let narrator = Narrator::new(lab);
    let mut slides = vec![first_slide(script)?];
    let mut count = 1;
    let mut last_poll = Time::ZERO;
    let mut last = ("starting", Vec::new());

    let limits = Limits { steps: REPLAY_MAX, ..Limits::default() };
    watch_script(script, limits, &mut |step, run| {
        let turns = step.is_turning_point();
        let due = moments == Moments::Sentences && step.time >= last_poll + HEADLINE_POLL_INTERVAL;
        if step.time == Time::ZERO || !(due || turns) {
            return;
        }

        last_poll = step.time;
        let scene = run.scene();
        let headline = CheckedHeadline::of(lab, run, &scene);

        // A headline is still the same if its numbers change, or if a wait comes or goes beside it.
        let added = headline.added.iter().copied().filter(|it| *it != "waiting");
        let sentence = (headline.id, added.collect::<Vec<_>>());
        if moments == Moments::Sentences && sentence == last {
            return;
        }

        last = sentence;
        count += 1;
        if slides.len() < PICTURES_MAX {
            let event_sentence =
                if turns { lab.with_node_names(&narrator.sentence(step)) } else { String::new() };
            slides.push(Slide {
                labels: lab.labels,
                scene,
                headline,
                spotlight: Spotlight::default(),
                position: step.index + 1,
                step: Some(Rc::new(step.clone())),
                event_sentence,
                script_caption: String::new(),
            });
        }
    })?;

    let (captioned, caption_count) = caption_series(script)?;
    slides.extend(captioned);
    slides.sort_by_key(|slide| (slide.scene.time, slide.position));
    slides.truncate(PICTURES_MAX);
    Ok((slides, count + caption_count))
}

/// Runs a script and captures a slide at each `say` line. Returns the first [`PICTURES_MAX`] slides, and the total
/// number of such lines that ran.
pub fn caption_series(script: &Script) -> Result<(Vec<Slide>, usize), ScriptError> {
    if !has_captions(script) {
        return Ok((Vec::new(), 0));
    }

    let mut session = Session::play_script(script)?;
    session.follow_script(REPLAY_MAX);
    let captions = session.captions();
    let count = captions.len();
    let slides = captions.into_iter().take(PICTURES_MAX).map(|(moment, text)| {
        session.back_to(moment);
        Slide { script_caption: AuthorText::new(&text).to_plain(), ..Slide::now(&mut session) }
    });
    Ok((slides.collect(), count))
}

/// Runs a script and captures a slide at each moment of its walk, with that moment's sentence. Returns the first
/// [`PICTURES_MAX`] slides, and the total number of moments.
pub fn moment_series(script: &Script) -> Result<(Vec<Slide>, usize), ScriptError> {
    let limits = Limits { steps: REPLAY_MAX, ..Limits::default() };
    let end = watch_script(script, limits, &mut |_, _| {})?.time;
    let mut session = Session::play_script(script)?;
    let moments = walk(&session, end);
    let count = moments.len();

    let slides = moments.into_iter().take(PICTURES_MAX).map(|moment| {
        session.play_through(moment.time);
        Slide::of_moment(moment, &mut session)
    });
    Ok((slides.collect(), count))
}

/// Plays a lab's story, and captures a slide at each stop.
pub fn story_series(lab: &'static Lab) -> Result<Vec<Slide>, String> {
    let mut slides = Vec::new();
    Story::visit_stops(lab, |progress, session| {
        let moment = progress.moment(session);
        let Some(mut slide) = moment.map(|it| Slide::of_moment(it, session)) else { return };
        if let Some(caption) = &progress.stop().caption {
            slide.spotlight = Spotlight::new(&caption.spotlight, session.run());
        }
        slide.scene.hidden_parts = progress.hidden();
        slides.push(slide);
    })?;
    Ok(slides)
}

/// Captures the opening of a lab's story, with the problem that it poses.
fn story_opening(lab: &'static Lab) -> Result<Slide, String> {
    let mut session = Story::opening(lab, 1)?;
    let story = Story::of(session.lab());
    let script_caption = AuthorText::new(translate(story.problem)).to_plain();

    let mut slide = Slide { script_caption, ..Slide::now(&mut session) };
    slide.scene.hidden_parts = story.hidden_at(0);
    Ok(slide)
}

/// Returns whether a script has a `say` line.
pub fn has_captions(script: &Script) -> bool {
    script.lines.iter().any(|line| matches!(line.act, Action::Say(_)))
}

fn first_slide(script: &Script) -> Result<Slide, ScriptError> {
    let mut session = Session::play_script(script)?;
    session.seek_time(Time::ZERO);
    Ok(Slide { position: 0, script_caption: String::new(), ..Slide::now(&mut session) })
}

/// Draws the slides. The file names start with `name`.
pub fn pictures(name: &str, slides: &[Slide]) -> Vec<Picture> {
    let digits = slides.len().to_string().len().max(2);
    let picture = |(index, slide): (usize, &Slide)| Picture {
        name: match slides.len() {
            1 => name.to_string(),
            _ => format!("{name}-{:0digits$}", index + 1),
        },
        caption: caption(slide),
        svg: image::whole_slide(slide),
    };

    slides.iter().enumerate().map(picture).collect()
}

/// Returns the captions of a series, one line per image, for speaker notes and alternative text.
pub fn captions(pictures: &[Picture]) -> String {
    pictures.iter().map(|picture| format!("{}: {}\n", picture.name, picture.caption)).collect()
}

fn caption(slide: &Slide) -> String {
    let Slide { scene, headline, event_sentence: event, script_caption, .. } = slide;
    let parts =
        [&format_clock(scene.time), script_caption, &headline.sentence.text, &headline.more, event];
    let parts: Vec<&str> =
        parts.into_iter().map(String::as_str).filter(|part| !part.is_empty()).collect();
    replace_backticks(&parts.join(" "))
}

/// Replaces backticks with quotation marks.
fn replace_backticks(sentence: &str) -> String {
    sentence.replace('`', "\"")
}
