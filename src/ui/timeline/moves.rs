//! The timeline's track while the network is manual. It has a dot for each delivery and each fired timer.

use yew::prelude::{Html, InputEvent, Properties, classes, component, html, use_force_update};

use faultline_diagrams::moves::MoveScale;
use faultline_diagrams::timeline::TimeScale;
use faultline_sim::{Span, Time, tr};

use crate::browser;
use crate::number::decimal;
use crate::state::{Msg, PlaybackMsg};

use super::playhead::render_playhead;
use super::track::use_measured_width;
use super::{Markers, TimelineState};

/// Minimum distance between a number on the axis and the playhead, in pixels.
const PLAYHEAD_CLEARANCE: f64 = 76.0;

#[derive(Properties, PartialEq)]
pub struct MoveTrackProps {
    pub clock: TimelineState,
    pub markers: Markers,
}

#[component]
pub fn MoveTrack(props: &MoveTrackProps) -> Html {
    let (track_ref, width) = use_measured_width();
    let render = use_force_update();
    let MoveTrackProps { clock, markers } = props;
    let made = markers.chips.iter().map(|chip| (chip.time, chip.words.as_str()));
    let upcoming = markers.upcoming.iter().map(|(time, words)| (*time, words.as_str()));
    let actions: Vec<(Time, &str)> = made.chain(upcoming).collect();
    let scale = MoveScale::new(&actions, clock.time);
    let current = scale.number_at(clock.time);
    let count = scale.count();
    let length = scale.length();

    let at = |number: usize| format!("--at:{}", decimal(number as f64 / length as f64, 4));
    let signs = actions.iter()
        .enumerate()
        .filter(|(_, (time, _))| has_move_at(&scale, *time))
        .map(|(index, (time, words))| {
        let number = scale.number_at(*time);
        let is_refused = markers.chips.get(index).is_some_and(|chip| chip.refused.is_some());
        let shape = if MoveScale::is_dot(words) { "move-dot" } else { "move-pin" };
        html! {
            <i class={classes!(shape, (number > current || is_refused).then_some("unmade"))} ~style={at(number)} />
        }
    });

    let is_clear = |number: &usize| {
        number.abs_diff(current) as f64 / length as f64 * width > PLAYHEAD_CLEARANCE
    };
    let ticks = (0..=length).step_by(length / 4).filter(is_clear);
    let (position, _) = clock.position_and_step_count.unwrap_or_default();

    let oninput = markers.dispatch.reform({
        let scale = scale.clone();
        move |event: InputEvent| {
            let number = browser::target_value(&event).parse().unwrap_or_default();
            // The slider spans the whole scale. Rendering puts it back if it has passed the last move.
            render.force_update();
            Msg::from(PlaybackMsg::Seek(scale.time_of(number)))
        }
    });

    html! {
        <div class="track move-track" ref={track_ref}>
            <div class="move-line" aria-hidden="true" ~style={at(current)}>
                <>{ for signs }</>
                <>{ for ticks.map(|number| html! { <span ~style={at(number)}>{ number }</span> }) }</>
            </div>
            <input type="range" class="scrubber" min="0" max={length.to_string()} value={current.to_string()}
            {oninput}
                aria-label={tr!("Position in the run")} aria-valuetext={tr!(
                    "Move {current} of {count}, event {position}, {description}", description = clock.last_event
                )} />
            { render_markers(markers.clone(), &scale, width) }
            <div class="playhead" ~style={at(current)}>
                { render_playhead(clock, html! { { tr!("Move {current}") } }, &markers.dispatch) }
            </div>
        </div>
    }
}

fn has_move_at(scale: &MoveScale, time: Time) -> bool {
    scale.time_of(0) < time && time <= scale.time_of(scale.count())
}

/// Renders the markers of the actions that are not dots. The keyboard also reaches the others, one at a time.
fn render_markers(mut markers: Markers, scale: &MoveScale, width: f64) -> Html {
    let place = |time: Time, words: &str| {
        (scale.fraction_at(time), has_move_at(scale, time) && !MoveScale::is_dot(words))
    };
    if !markers.is_focus_chosen {
        let first = markers.chips.iter().position(|chip| place(chip.time, &chip.words).1);
        markers.focused_index = first.unwrap_or(usize::MAX);
    }

    // Dragging a marker by one move shifts it by the mean time between two moves.
    let from = scale.time_of(0);
    let mean = scale.time_of(scale.count()).since(from).us() / scale.count().max(1) as u64;
    markers.render(
        TimeScale { from, to: from + Span(mean * scale.length() as u64) },
        width,
        None,
        &place,
    )
}
