//! The story's bar, which replaces the dock: the position, one figure for each press, and the orange button.

use yew::prelude::{Callback, Html, MouseEvent, classes, html};

use faultline_play_core::Session;
use faultline_play_core::explain::story::{NextMove, StoryProgress, StoryStep};
use faultline_sim::language::translate;
use faultline_sim::{Scene, tr};

use crate::sequence::StoryEnd;
use crate::state::{Layout, Msg, StoryMsg};
use crate::widgets::Icon;

pub struct StoryBar<'a> {
    pub progress: &'a StoryProgress,
    pub next: NextMove,
    pub session: &'a Session,
    pub scene: &'a Scene,
    /// Whether the run is playing to the point.
    pub is_travelling: bool,
    pub shows_hint: bool,
    pub dispatch: Callback<Msg>,
}

impl StoryBar<'_> {
    /// Renders the bar for the width of the stage, with or without its button.
    pub fn render(&self, room: Layout, has_button: bool) -> Html {
        let story = self.progress.story();
        let position = match self.progress.position() {
            0 => tr!("Story").into(),
            number => tr!("Part {number} of {total}", total = story.steps.len()),
        };
        html! {
            <div class="dock idle story-bar" data-room={room.id()} data-dock="" data-stage="" role="group" aria-label={tr!("Story")}>
                <p class="position"><b>{ position }</b>{ " " }<span>{ translate(story.measure.title) }</span></p>
                if self.shows_hint {
                    <p class="figures invitation">{ tr!("Select any node or link in the picture to break it.") }</p>
                } else {
                    <div class="figures"><ol>{ for (1..).zip(&story.steps).map(|(number, step)| self.render_figure(number, step)) }</ol></div>
                }
                if has_button { { self.render_button() } }
                <button type="button" class="button quiet explore" onclick={self.on_click(StoryMsg::Explore(true))}>
                    { Icon::Sliders.html() }{ tr!("Explore") }
                </button>
            </div>
        }
    }

    pub fn render_button(&self) -> Html {
        let label = match &self.next {
            NextMove::Press(button) => button.label.as_str(),
            NextMove::Continue if self.is_travelling => tr!("Skip ahead"),
            NextMove::Continue => tr!("Continue"),
            _ => return html! { <StoryEnd lab={self.session.lab().id} /> },
        };
        html! { <button type="button" class="button break story-button" onclick={self.on_click(StoryMsg::Advance)}>{ label }</button> }
    }

    fn render_figure(&self, number: usize, step: &StoryStep) -> Html {
        let (is_current, is_reached) =
            (number == self.progress.position(), number <= self.progress.reached());
        let figure = match is_reached {
            true => self.progress.figure(number).cloned(),
            false if is_current => {
                self.progress.story().measure.read(self.session.run(), self.scene).ok()
            }
            false => return html! { <li class="to-come" aria-hidden="true" /> },
        };
        html! {
            <li>
                <button type="button" aria-current={is_current.then_some("step")} title={step.result_label()} onclick={self.on_click(StoryMsg::ReturnTo(number))}>
                    <span class="label">{ step.result_label() }</span>
                    if let Some(figure) = figure {
                        { " " }<b>{ figure.number() }</b>{ " " }
                        <span class={classes!("unit", figure.is_failing.then_some("failing"))}>{ figure.unit() }</span>
                        if !is_reached { { " " }{ tr!("so far") } }
                    }
                </button>
            </li>
        }
    }

    fn on_click(&self, msg: StoryMsg) -> Callback<MouseEvent> {
        self.dispatch.reform(move |_| Msg::from(msg))
    }
}
