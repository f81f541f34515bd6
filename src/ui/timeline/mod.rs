//! The timeline at the bottom of the page: the playback controls, the lamps, and the track with its three lanes.

mod heights;
mod lamps;
mod lanes;
mod markers;
mod moves;
mod playhead;
mod speed;
mod track;
mod undo;

use yew::prelude::{AttrValue, Callback, Html, MouseEvent, Properties, component, html};

use faultline_sim::{StepIndex, Time, tr};

use crate::state::{Direction, Msg, PlaybackMsg};
use crate::widgets::Icon;

pub use heights::{LaneHeights, LaneRoom};
pub use lamps::{lamp_state, render_lamps, render_still_lamps};
pub use lanes::RunLanes;
pub use markers::Markers;
pub use moves::MoveTrack;
pub use playhead::render_clock;
pub use speed::SpeedMenu;
pub use track::{Track, render_requests};
pub use undo::Undo;

/// The runs' current time and position, and which edits are available.
#[derive(Clone, Default, PartialEq)]
pub struct TimelineState {
    pub time: Time,
    /// The time up to which the runs have been simulated.
    pub simulated_until: Time,
    /// The position and the number of simulated steps, if there is only one run.
    pub position_and_step_count: Option<(StepIndex, StepIndex)>,
    /// Description of the last step.
    pub last_event: AttrValue,
    /// The time at which playback began, while it lasts.
    pub playing_since: Option<Time>,
    pub can_undo: bool,
    pub can_redo: bool,
    /// Whether the user has injected faults that can be cleared.
    pub has_user_faults: bool,
}

/// Properties of [`Transport`].
#[derive(PartialEq, Properties)]
pub struct TransportProps {
    pub is_playing: bool,
    /// Whether the runs are still being prepared, which disables the buttons.
    pub is_preparing: bool,
    pub is_at_start: bool,
    /// Whether playing begins again.
    #[prop_or_default]
    pub is_over: bool,
    pub dispatch: Callback<Msg>,
}

/// The "Play", "Back" and "Step" buttons.
#[component]
pub fn Transport(props: &TransportProps) -> Html {
    let toggle = props.dispatch.reform(|_: MouseEvent| Msg::from(PlaybackMsg::Toggle));
    let go = |to: Direction| {
        props.dispatch.reform(move |_: MouseEvent| Msg::from(PlaybackMsg::Step(to)))
    };
    let (icon, word) = if props.is_playing {
        (Icon::Pause, tr!("Pause"))
    } else {
        (Icon::Play, if props.is_over { tr!("Replay") } else { tr!("Play") })
    };

    html! {
        <div class="transport">
            <button type="button" class="button main play" onclick={toggle} disabled={props.is_preparing}>
                { icon.html() }<span>{ word }</span>
            </button>
            <button
                type="button"
                class="button quiet step-back"
                onclick={go(Direction::Back)}
                aria-label={tr!("Step back")}
                disabled={props.is_preparing || props.is_at_start}
            >
                { Icon::Back.html() }{ tr!("playback button" => "Back") }
            </button>
            <button type="button" class="button quiet step" onclick={go(Direction::Forward)}
                disabled={props.is_preparing}>
                { Icon::Step.html() }{ tr!("playback button" => "Step") }
            </button>
        </div>
    }
}
