//! The story's bar, which takes the place of the console's row: the position, the figures, and the buttons that move between the stops.

use yew::prelude::{Callback, Html, MouseEvent, classes, html};

use faultline_controller::Direction;
use faultline_play::Session;
use faultline_play::story::{Figure, NextMove, Part};
use faultline_sim::language::translate;
use faultline_sim::{tr, trn};

use crate::sequence::StoryEnd;
use crate::state::{Msg, PlaybackMsg, StoryMsg};
use crate::widgets::{Icon, render_prose};

/// Returns the hint of a first visit. A finger draws only in the partition editor.
pub fn invitation() -> &'static str {
    if crate::browser::has_mouse() {
        tr!("Select anything to break it, or draw a line to cut the network.")
    } else {
        tr!("Select any node or link in the picture to break it.")
    }
}

pub struct StoryBar<'a> {
    pub state: faultline_controller::StoryBar<'a>,
    pub session: &'a Session,
    pub is_playing: bool,
    pub dispatch: Callback<Msg>,
}

impl StoryBar<'_> {
    pub fn render(&self) -> Html {
        let is_opening = self.state.progress.position() == 0;
        html! {
            <div
                class={classes!("dock", "idle", "story-bar", is_opening.then_some("is-opening"))}
                data-dock=""
                data-stage=""
                role="group"
                aria-label={tr!("Story")}
            >
                { self.render_position() }
                { self.render_stops() }
                { self.render_middle() }
                <div class="moves">{ self.render_play() }{ self.render_back() }{ self.render_button() }</div>
                if self.state.next == NextMove::End {
                    <button type="button" class="button explore play-yourself"
                        onclick={self.on_click(StoryMsg::OpenPlayground)}>
                        { Icon::Bolt.html() }{ tr!("Break it yourself") }
                    </button>
                } else {
                    <button type="button" class="button quiet explore" onclick={self.on_click(StoryMsg::Explore(true))}>
                        { Icon::Sliders.html() }{ tr!("Explore") }
                    </button>
                }
            </div>
        }
    }

    fn render_position(&self) -> Html {
        let story = self.state.progress.story();
        let total = story.parts.len();
        let number = self.state.progress.stop().part;
        let title = if number == 0 { tr!("Story").into() } else { tr!("Part {number} of {total}") };

        let detail = match number {
            // A story without an opening relies on the name of its measure.
            _ if story.problem.is_empty() => Some(translate(story.figure.title).into()),
            0 => Some(trn!(total, "{total} part", "{total} parts")),
            _ => None::<String>,
        };
        html! {
            <p class="position"><b>{ title }</b>if let Some(detail) = detail { { " " }<span>{ detail }</span> }</p>
        }
    }

    /// Renders one segment for each stop. That of a stop which is being held fills in the same time.
    fn render_stops(&self) -> Html {
        let progress = self.state.progress;
        let segment = |stop: Option<usize>| match (stop, self.state.hold_ms) {
            (Some(stop), Some(ms)) if stop == progress.position() => {
                html! { <i class="held" ~style={format!("--hold:{ms}ms")} /> }
            }
            _ => {
                html! { <i class={classes!(stop.is_some_and(|it| it <= progress.position()).then_some("told"))} /> }
            }
        };

        let part = |(number, part): (usize, &Part)| {
            let mut stops = progress.stops_of(number);
            let count = stops.len().max(part.captions.len()).max(1);
            html! { <span>{ for (0..count).map(|_| segment(stops.next())) }</span> }
        };
        html! { <div class="stops" aria-hidden="true">{ for (1..).zip(&progress.story().parts).map(part) }</div> }
    }

    /// Renders the opening's mechanism, or the figures so far, or else the name of the part and the hint.
    fn render_middle(&self) -> Html {
        let progress = self.state.progress;
        let story = progress.story();
        let parts = (1..).zip(&story.parts);
        let figures: Vec<_> = parts
            .filter_map(|(number, part)| {
                Some(self.render_figure(number, part, progress.figure(number)?))
            })
            .collect();

        match progress.part() {
            None if !story.problem.is_empty() => html! {
                <p class="middle opening">{ render_prose(translate(story.mechanism)) }</p>
            },
            _ if !figures.is_empty() && !progress.is_past_figures() => {
                html! { <div class="middle figures"><ol>{ for figures }</ol></div> }
            }
            part => html! {
                <p class="middle">
                    <span class="part-name">{ part.map(Part::title) }</span>
                    if self.state.shows_hint {
                        { " " }
                        <span class="invitation">{ invitation() }</span>
                    }
                </p>
            },
        }
    }

    fn render_figure(&self, number: usize, part: &Part, figure: &Figure) -> Html {
        let progress = self.state.progress;
        let is_current = number == progress.stop().part;
        let last_stop = progress.stops_of(number).end - 1;
        html! {
            <li>
                <button
                    type="button"
                    aria-current={is_current.then_some("step")}
                    title={part.name()}
                    onclick={self.on_click(StoryMsg::ReturnTo(last_stop))}
                >
                    <span class="label">{ part.name() }</span>{ " " }<b>{ figure.number() }</b>{ " " }
                    <span class="unit">{ figure.unit() }</span>
                </button>
            </li>
        }
    }

    fn render_play(&self) -> Html {
        let icon = if self.is_playing { Icon::Pause } else { Icon::Play };
        let label = if self.is_playing { tr!("Pause") } else { tr!("Play") };
        html! {
            <button
                type="button"
                class="button quiet story-play"
                aria-label={label}
                title={label}
                onclick={self.on_click(PlaybackMsg::Toggle)}
            >
                { icon.html() }
            </button>
        }
    }

    fn render_back(&self) -> Html {
        let is_at_start = self.state.progress.position() == 0;
        let onclick = (!is_at_start).then(|| self.on_click(PlaybackMsg::TurnPage(Direction::Back)));
        html! {
            // A disabled button would lose the focus.
            <button
                type="button"
                class="button quiet story-back"
                aria-disabled={is_at_start.then_some("true")}
                {onclick}
            >
                { Icon::Back.html() }{ tr!("playback button" => "Back") }
            </button>
        }
    }

    fn render_button(&self) -> Html {
        let label = match &self.state.next {
            NextMove::Press(button) => button.label.as_str(),
            NextMove::Continue => tr!("Next"),
            _ => return html! { <StoryEnd lab={self.session.lab().id} /> },
        };
        html! {
            <button type="button" class="button break story-button" onclick={self.on_click(StoryMsg::Advance)}>
                { label }
            </button>
        }
    }

    fn on_click(&self, msg: impl Into<Msg> + Clone + 'static) -> Callback<MouseEvent> {
        self.dispatch.reform(move |_| msg.clone().into())
    }
}
