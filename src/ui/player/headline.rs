//! The sentence above the picture, and the text beside and below it. Their height is fixed, and the sentence's size
//! follows its length; see `headline.css`.

use yew::prelude::{Html, classes, html};

use faultline_controller::SOLVED_HEADLINE;
use faultline_picture::text_metrics;
use faultline_play::explain::headline::CheckedHeadline;
use faultline_play::story::Story;
use faultline_sim::language::markup::AuthorText;
use faultline_sim::language::translate;
use faultline_sim::tr;

use crate::browser;
use crate::dock::invitation;
use crate::fault_search::render_finding;
use crate::number::decimal;
use crate::widgets::{emphasis_class, render_count, render_prose};

use super::Player;

/// Returns a sentence's width in `em`, with the margins of its emphasis.
fn length_of(text: &str) -> f64 {
    text_metrics::width(text, 100.0, true) / 100.0 + 0.5
}

/// Returns the length of a story's longest sentence, which sets the size of all.
fn length_in(story: &Story) -> f64 {
    let captions = story.parts.iter().flat_map(|part| &part.captions).map(|it| translate(&it.text));
    captions.chain([translate(story.problem)]).map(length_of).fold(0.0, f64::max)
}

fn length_style(length: f64) -> String {
    format!("--length:{}", decimal(length, 1))
}

fn render_room(length: f64, content: Html) -> Html {
    // A still is rendered natively, where no property can be set.
    if !browser::IS_BROWSER {
        return html! { <div class="headline">{ content }</div> };
    }
    html! { <div class="headline" ~style={length_style(length)}>{ content }</div> }
}

/// Renders the story's first sentence in the headline's place, if it has one.
pub fn render_opening(story: &Story) -> Option<Html> {
    let sentence = html! { <p class="say">{ render_prose(translate(story.problem)) }</p> };
    (!story.problem.is_empty()).then(|| render_room(length_in(story), sentence))
}

/// Renders a text so that no line ends inside "88 %" or "service A".
fn render_unbroken(text: &str) -> Html {
    let mut parts = Vec::new();
    let mut rest = text;
    for word in text_metrics::unbreakable_words(text).filter(|word| word.contains(' ')) {
        let (before, after) = rest.split_once(word).unwrap_or_default();
        parts.push(html! { <>{ before }<span class="unbroken">{ word }</span></> });
        rest = after;
    }
    html! { <><>{ for parts }</>{ rest }</> }
}

/// Renders a headline's sentence with its emphasis.
pub(super) fn render_claim(headline: &CheckedHeadline) -> Html {
    let text = headline.claim();
    let mut phrase = headline.sentence.emphasis.clone();
    let mark = text[phrase.end..].chars().next().filter(|it| ".,:。，：".contains(*it));
    phrase.end += mark.map_or(0, char::len_utf8);

    let tone = if headline.id == SOLVED_HEADLINE { "is-good" } else { emphasis_class(headline) };
    html! { <>
        { render_unbroken(&text[..phrase.start]) }
        <span class={tone}>{ render_unbroken(&text[phrase.clone()]) }</span>
        { render_unbroken(&text[phrase.end..]) }
    </> }
}

impl Player {
    pub fn render_headline(&self) -> Html {
        let story = self.controller.followed_story();
        let opening =
            story.filter(|it| it.position() == 0).and_then(|it| render_opening(it.story()));
        if let Some(opening) = opening {
            return opening;
        }

        let view = &self.views[0];
        let headline = self.controller.display(0).headline.get();
        let text = headline.claim();
        let length = length_of(text).max(story.map_or(0.0, |it| length_in(it.story())));
        let is_passing = self.controller.playback().is_between_moments();

        let content = html! { <>
            <p class={classes!("say", is_passing.then_some("passing"))} title={text.to_string()}>
                { render_claim(headline) }
                if let Some(share) = self.controller.arrival_progress() {
                    { " " }<progress value={decimal(share, 2)} aria-label={text.to_string()} />
                }
            </p>
            { self.render_hint() }
            if self.controller.story_caption().is_none() {
                { render_count(&view.count, &view.scene.service) }
            }
        </> };
        render_room(length, content)
    }

    /// Renders what the learner can do next, if the page has to say so.
    pub fn render_hint(&self) -> Option<Html> {
        let (class, text) = match self.controller.detour_in_talk() {
            _ if self.controller.draft_partition().is_some() => {
                (None, tr!("Draw a line, or select nodes to change their side."))
            }
            Some(true) => (Some("detour"), tr!("The next press returns to the story.")),
            Some(false) => (
                Some("detour"),
                tr!("The next presses show what follows, and then return to the story."),
            ),
            None if self.controller.explores_with_hint() => (Some("invitation"), invitation()),
            None => return None,
        };
        Some(html! { <p class={classes!("hint", class)}>{ text }</p> })
    }

    /// Renders the line below the headline: the steps that a search has found, or the scenario's caption.
    pub fn render_subtitle(&self) -> Html {
        if let Some(finding) = self.controller.shown_finding() {
            return html! {
                <div class="subtitle">
                    { render_finding(finding, Some(self.controller.runs().clock())) }
                    <div class="unseen">{ self.render_live_region() }</div>
                </div>
            };
        }

        let session = self.session(0);
        let scenario = self.controller.scenario_id().and_then(|id| session.lab().scenario(id));
        let shows_captions = !self.controller.options().shows_captions;
        let caption = self.controller.caption().or(scenario.map(|it| translate(it.shows)));
        let caption = caption.filter(|_| shows_captions);
        let plain = AuthorText::new(caption.unwrap_or_default()).to_plain();
        let is_headline = self.controller.display(0).headline.get().claim().ends_with(&plain);

        // A run with captions keeps their room from its start.
        let has_room = caption.is_some() || shows_captions && session.next_caption_time().is_some();
        html! {
            <div class="subtitle">
                if has_room {
                    <div class="told" ~style={length_style(length_of(&plain))}>
                        if let Some(text) = caption.filter(|_| !is_headline) {
                            <p role="status">{ render_prose(text) }</p>
                        }
                    </div>
                }
                { self.manual_view(|views| views.network_line) }
                <div class="unseen">{ self.render_live_region() }</div>
            </div>
        }
    }
}
