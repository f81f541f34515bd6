//! The transport: play, step, seek, and how fast.

use yew::prelude::{
    AttrValue, Callback, Event, Html, InputEvent, KeyboardEvent, MouseEvent, classes, html,
};

use faultline_play::compare::Move;
use faultline_play::words::clock_words;
use faultline_sim::{StepIndex, Time};

use super::browser;
use super::diagram::zoom_span;
use super::parts::{Icon, icon_button};
use super::piece::Piece;
use super::shared::Shared;
use super::state::{Msg, Play, SPEEDS, Show};

#[derive(PartialEq)]
pub struct Transport {
    pub playing: bool,
    /// Whether the runs are not ready to be played.
    pub preparing: bool,
    /// Whether there is something to reset: the run stands elsewhere than where it opened, or something was done.
    pub begun: bool,
    pub clock: Clock,
    /// A place in [`SPEEDS`].
    pub speed: usize,
    /// If a story is played: whether it sets the speed itself.
    pub rhythm: Option<bool>,
    /// A place in `ZOOMS`.
    pub zoom: usize,
    pub dispatch: Callback<Msg>,
}

/// Where the runs stand, and what can be taken back.
#[derive(Clone, PartialEq)]
pub struct Clock {
    pub time: Time,
    /// Until when the runs are known.
    pub until: Time,
    /// The position and the number of known steps, if there is one run alone.
    pub events: Option<(StepIndex, StepIndex)>,
    /// What the last step was, in words.
    pub last: AttrValue,
    /// Times at which something changed, and at which something was broken.
    pub changes: Shared<Vec<Time>>,
    pub faults: Shared<Vec<Time>>,
    pub can_undo: bool,
    pub can_redo: bool,
    /// Whether there are faults of the learner's to clear.
    pub has_own_faults: bool,
}

impl Piece for Transport {
    fn html(&self) -> Html {
        let play = self.dispatch.reform(|_: MouseEvent| Msg::Play(Play::Toggle));
        let (icon, word) = if self.playing { (Icon::Pause, "Pause") } else { (Icon::Play, "Play") };
        let go = |icon, name, to, off| self.way(icon, name, off, move || Play::Go(to));
        let first = match self.clock.events {
            Some(_) => self.way(Icon::Reset, "Reset scenario", !self.begun, || Play::Reset),
            None => self.way(Icon::Reset, "To the start", false, || Play::ToTime(Time::ZERO)),
        };
        let at_start = self.clock.events.is_some_and(|(position, _)| position == 0);
        let name = if self.clock.events.is_some() { "Transport" } else { "Transport of all runs" };
        html! {
            <section class="transport" id="region-transport" tabindex="-1" aria-label={name}>
                <div class="moves">
                    { first }
                    { go(Icon::Back, "Step back", Move::Back, at_start) }
                    <button type="button" class="button main play" onclick={play} disabled={self.preparing}>
                        { icon.html() }<span>{ word }</span>
                    </button>
                    { go(Icon::Step, "Step", Move::Step, false) }
                    { go(Icon::Envelope, "Next message", Move::NextMessage, false) }
                    { go(Icon::Flag, "Next change", Move::NextChange, false) }
                </div>
                { self.scrubber() }
                { self.speed() }
                if self.clock.events.is_none() { { self.zoom() } }
            </section>
        }
    }
}

impl Transport {
    fn way(
        &self,
        icon: Icon,
        name: &'static str,
        off: bool,
        msg: impl Fn() -> Play + 'static,
    ) -> Html {
        let onclick = self.dispatch.reform(move |_: MouseEvent| Msg::Play(msg()));
        let class = name.to_ascii_lowercase().replace(' ', "-");
        html! {
            <button type="button" class={classes!("button", "move", class)} disabled={off || self.preparing}
                aria-label={name} title={name} {onclick}>
                { icon.html() }<span class="word" aria-hidden="true">{ name }</span>
            </button>
        }
    }

    /// Its places are moments, in microseconds, as in the diagram. Its keys go from event to event.
    fn scrubber(&self) -> Html {
        let Clock { time, until, events, last, .. } = &self.clock;
        let oninput = self.dispatch.reform(|event: InputEvent| {
            let place = browser::value_of(&event).parse();
            Msg::Play(Play::ToTime(Time(place.unwrap_or_default())))
        });
        let (here, dispatch) = (events.map(|(position, _)| position), self.dispatch.clone());
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            // The browser's own way back and forward.
            if event.alt_key() {
                return;
            }
            let msg = match (event.key().as_str(), here) {
                ("ArrowRight" | "ArrowUp", _) => Play::Go(Move::Step),
                ("ArrowLeft" | "ArrowDown", _) => Play::Go(Move::Back),
                ("PageUp", Some(here)) => Play::ToStep(here + 10),
                ("PageDown", Some(here)) => Play::ToStep(here.saturating_sub(10)),
                _ => return,
            };
            event.prevent_default();
            dispatch.emit(Msg::Play(msg));
        });
        let (name, words, says) = match events {
            Some((position, end)) => (
                "Position in the run",
                format!("event {position} of {end}"),
                format!("{}, event {position} of {end}, {last}", clock_words(*time)),
            ),
            None => ("Time in all runs", format!("of {until}"), format!("{time} of {until}")),
        };
        html! {
            <div class="scrubber">
                <output class="clock number" data-clock="" aria-live="off" aria-label="Simulated time"></output>
                { self.marks() }
                <input type="range" class="slider" min="0" max={until.0.to_string()} step="1"
                    value={time.0.to_string()} aria-label={name} aria-valuetext={says} {oninput} {onkeydown} />
                <span class="events number soft">{ words }</span>
            </div>
        }
    }

    /// Lines along the scrubber: where something changed, and longer ones where something was broken.
    fn marks(&self) -> Html {
        let lines = |times: &[Time], long: &str| lines(times, self.clock.until, long);
        html! {
            <svg class="turns" viewBox="0 0 500 2" preserveAspectRatio="none" aria-hidden="true">
                <path d={lines(&self.clock.changes, "1V2")} />
                <path class="faults" d={lines(&self.clock.faults, "0V2")} />
            </svg>
        }
    }

    fn speed(&self) -> Html {
        let onchange = self.dispatch.reform(|event: Event| {
            Msg::Play(browser::value_of(&event).parse().map_or(Play::Rhythm, Play::Speed))
        });
        let by_story = self.rhythm == Some(true);
        let words = match by_story {
            true => "slow at events, fast in between".to_string(),
            false => format!("1 s on screen = {} in the cluster", SPEEDS[self.speed]),
        };
        let name = format!("Speed: {words}");
        html! {
            <div class={classes!("speed", by_story.then_some("by-story"))} title={words.clone()}>
                <select {onchange} aria-label={name}>
                    if self.rhythm.is_some() { <option value="" selected={by_story}>{ "Story" }</option> }
                    <>{ for SPEEDS.iter().enumerate().map(|(place, span)| html! {
                        <option value={place.to_string()} selected={!by_story && place == self.speed}>
                            { span.to_string() }
                        </option>
                    }) }</>
                </select>
                <p class="speed-words" aria-hidden="true">{ words }</p>
            </div>
        }
    }

    /// How much time the diagrams of several runs show. That of a lab has these buttons itself.
    fn zoom(&self) -> Html {
        let button = |by: i32, icon: Icon, name: &'static str| {
            let onclick = self.dispatch.reform(move |_: MouseEvent| Msg::Show(Show::Zoom(by)));
            icon_button("button square quiet", icon, name, onclick)
        };
        html! {
            <div class="row compare-zoom">
                { button(-1, Icon::Plus, "Zoom in") }
                <span class="small soft number">{ format!("{} wide", zoom_span(self.zoom)) }</span>
                { button(1, Icon::Minus, "Zoom out") }
            </div>
        }
    }
}

/// A line at each of these times, `long` as a path has it. There is no room for more than 500 beside each
/// other.
fn lines(times: &[Time], end: Time, long: &str) -> String {
    let (mut lines, mut last) = (String::new(), None);
    for time in times {
        let at = time.0 * 500 / end.0.max(1);
        if last.replace(at) != Some(at) {
            lines.push_str(&format!("M{at} {long}"));
        }
    }
    lines
}
