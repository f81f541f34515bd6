//! The story's bar, which replaces the dock: the position, one figure for each press, and the orange button.

use yew::prelude::{Callback, Html, MouseEvent, classes, html};

use faultline_controller::PartProgress;
use faultline_play_core::Session;
use faultline_play_core::explain::story::{NextMove, StoryProgress, StoryStep};
use faultline_sim::language::translate;
use faultline_sim::{tr, trn};

use crate::sequence::StoryEnd;
use crate::state::{Layout, Msg, StoryMsg};
use crate::widgets::Icon;

pub struct StoryBar<'a> {
    pub progress: &'a StoryProgress,
    pub next: NextMove,
    pub part: Option<PartProgress>,
    pub session: &'a Session,
    pub dispatch: Callback<Msg>,
}

impl StoryBar<'_> {
    /// Renders the bar for the width of the stage, with or without its button.
    pub fn render(&self, room: Layout, has_button: bool) -> Html {
        let story = self.progress.story();
        let is_opening = self.progress.position() == 0 && !story.problem.is_empty();
        html! {
            <div class="dock idle story-bar" data-room={room.id()} data-dock="" data-stage="" role="group" aria-label={tr!("Story")}>
                { self.render_position() }
                if is_opening {
                    <p class="figures opening"><b>{ translate(story.problem) }</b>{ " " }<span>{ translate(story.mechanism) }</span></p>
                } else {
                    <div class="figures"><ol>{ for (1..).zip(&story.steps).map(|(number, step)| self.render_part(number, step)) }</ol></div>
                }
                if has_button { { self.render_button() } }
                <button type="button" class="button quiet explore" onclick={self.on_click(StoryMsg::Explore(true))}>
                    { Icon::Sliders.html() }{ tr!("Explore") }
                </button>
            </div>
        }
    }

    fn render_position(&self) -> Html {
        let story = self.progress.story();
        let total = story.steps.len();
        let title = match self.progress.position() {
            0 => tr!("Story").into(),
            number => tr!("Part {number} of {total}"),
        };

        let detail = match self.part {
            // A story without an opening relies on the name of its measure.
            _ if story.problem.is_empty() => translate(story.measure.title).into(),
            Some(PartProgress { reached, total, .. }) => {
                tr!("Moment {number} of {total}", number = reached.max(1))
            }
            None => trn!(total, "{total} part", "{total} parts"),
        };

        html! { <p class="position"><b>{ title }</b>{ " " }<span>{ detail }</span></p> }
    }

    pub fn render_button(&self) -> Html {
        let label = match &self.next {
            NextMove::Press(button) => button.label.as_str(),
            NextMove::Continue => tr!("Next"),
            _ => return html! { <StoryEnd lab={self.session.lab().id} /> },
        };
        html! { <button type="button" class="button break story-button" onclick={self.on_click(StoryMsg::Advance)}>{ label }</button> }
    }

    fn render_part(&self, number: usize, step: &StoryStep) -> Html {
        let is_current = number == self.progress.position();
        if !is_current && number > self.progress.reached() {
            return html! { <li class="to-come" aria-hidden="true" /> };
        }

        let under_way = self.part.filter(|it| is_current && it.reached < it.total);
        html! {
            <li>
                <button type="button" aria-current={is_current.then_some("step")} title={step.result_label()} onclick={self.on_click(StoryMsg::ReturnTo(number))}>
                    <span class="label">{ step.result_label() }</span>
                    if let Some(part) = under_way {
                        { render_segments(part) }
                    } else if let Some(figure) = self.progress.figure(number) {
                        { " " }<b>{ figure.number() }</b>{ " " }
                        <span class="unit">{ figure.unit() }</span>
                    }
                </button>
            </li>
        }
    }

    fn on_click(&self, msg: StoryMsg) -> Callback<MouseEvent> {
        self.dispatch.reform(move |_| Msg::from(msg))
    }
}

/// Renders one segment for each moment. That of a moment which is being held fills in the same time.
fn render_segments(PartProgress { reached, total, hold_ms }: PartProgress) -> Html {
    let segment = |number: usize| match hold_ms {
        Some(ms) if number == reached => {
            html! { <i class="held" ~style={format!("--hold:{ms}ms")} /> }
        }
        _ => html! { <i class={classes!((number <= reached).then_some("told"))} /> },
    };
    html! { <span class="part-moments" aria-hidden="true">{ for (1..=total).map(segment) }</span> }
}
