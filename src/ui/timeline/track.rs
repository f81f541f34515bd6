//! The timeline's track. Served requests are drawn as bars above the track's line, and failed requests as bars below
//! the line. Dragging on the track moves the playhead.

use std::fmt::Write;

use web_sys::Element;
use yew::prelude::*;

use faultline_controller::Shared;
use faultline_diagrams::timeline::{RequestBar, TimeScale, silent_outages};
use faultline_play::analysis::compare::Move;
use faultline_play::explain::names::words::format_clock;
use faultline_sim::{Scene, Time, tr};

use crate::browser::{self, SizeObserver};
use crate::number::px;
use crate::state::{Msg, PlaybackMsg};
use crate::widgets::filter_map_callback;

use super::playhead::render_playhead;
use super::{Markers, TimelineState};

/// Vertical position of the first run's line. This and the next two sizes are in pixels at the default text size.
const FIRST_LINE_Y: f64 = 46.5;
const LINE_SPACING: f64 = 34.0;
const AXIS_HEIGHT: f64 = 35.5;

/// Maximum bar height above and below a line, in pixels.
const BAR_HEIGHT_ABOVE: f64 = 18.0;
const BAR_HEIGHT_BELOW: f64 = 13.0;

/// Minimum pointer movement on the playhead, in pixels, that counts as a drag rather than a click.
const DRAG_THRESHOLD_PX: i32 = 4;

/// The horizontal band of the track that shows one run's requests.
#[derive(Clone, PartialEq)]
pub struct RunBand {
    /// The name of the run, if there are several runs.
    pub name: AttrValue,
    pub scene: Shared<Scene>,
}

#[derive(Properties, PartialEq)]
pub struct TrackProps {
    pub scale: TimeScale,
    pub clock: TimelineState,
    pub bands: Vec<RunBand>,
    /// The moments to mark on the line.
    pub moments: Vec<Time>,
    pub markers: Markers,
    pub dispatch: Callback<Msg>,
}

#[component]
pub fn Track(props: &TrackProps) -> Html {
    let (track_ref, width) = use_measured_width();
    // The pointer's x coordinate and the time scale, both recorded when the drag starts. The scale is frozen so that it
    // does not shift during the drag.
    let held = use_mut_ref(|| None::<(i32, TimeScale)>);
    let seek = {
        let track_ref = track_ref.clone();
        let dispatch = props.dispatch.clone();
        move |event: &PointerEvent, scale: TimeScale| {
            let Some(track) = track_ref.cast::<Element>() else { return };
            let _ = track.set_pointer_capture(event.pointer_id());
            let (share, _) = browser::relative_position(&track, event.client_x().into(), 0.0);
            let time = scale.from.0 + (scale.to.since(scale.from).us() as f64 * share) as u64;
            dispatch.emit(Msg::from(PlaybackMsg::Seek(Time(time / 1_000 * 1_000))));
        }
    };

    let onpointerdown = {
        let held = held.clone();
        let seek = seek.clone();
        let scale = props.scale;
        move |event: PointerEvent| {
            let is_own =
                event.button() == 0 && browser::closest(&event, "[data-chip], .menu").is_none();
            *held.borrow_mut() = is_own.then_some((event.client_x(), scale));
            if is_own && !browser::is_on_button(&event) {
                seek(&event, scale);
            }
        }
    };

    let onpointermove = {
        let held = held.clone();
        move |event: PointerEvent| {
            let Some((from, scale)) = *held.borrow() else {
                return;
            };
            if event.buttons() & 1 != 1 {
                return;
            }

            if (event.client_x() - from).abs() >= DRAG_THRESHOLD_PX
                || !browser::is_on_button(&event)
            {
                seek(&event, scale);
            }
        }
    };

    let onpointerup = move |_: PointerEvent| *held.borrow_mut() = None;
    let unit = browser::text_scale();
    let scale = props.scale;
    let height =
        (FIRST_LINE_Y + LINE_SPACING * (props.bands.len() - 1) as f64 + AXIS_HEIGHT) * unit;
    html! {
        <div class="band">
            <p class="band-names" aria-hidden="true">
                if props.bands.len() > 1 {
                    for band in &props.bands { <b>{ band.name.clone() }</b> }
                }
            </p>
            <div
                class="track"
                ref={track_ref}
                ~style={format!("height:{}px", px(height))}
                {onpointerdown}
                {onpointermove}
                {onpointerup}
            >
                { render_track_svg(props, width / unit, height / unit) }
                { render_scrubber(props) }
                { props.markers.render(
                    scale, width, &|time, _| (scale.fraction_at(time), (scale.from..=scale.to).contains(&time))
                ) }
                <div class="playhead" data-playhead={format!("{} {} {width:.0}", scale.from.0, scale.to.0)}>
                    { render_playhead(
                        &props.clock,
                        html! {
                            <span class="clock" data-clock="" aria-hidden={props.clock.playing_since.map(|_| "true")} />
                        },
                        &props.dispatch
                    ) }
                </div>
            </div>
        </div>
    }
}

/// Returns a reference for the track's element, and that element's current width in pixels.
#[hook]
pub fn use_measured_width() -> (NodeRef, f64) {
    let track_ref = use_node_ref();
    let width = use_state_eq(|| 0.0);
    use_effect_with((), {
        let track_ref = track_ref.clone();
        let width = width.clone();
        move |()| {
            let watch = track_ref.cast::<Element>().map(|element| {
                width.set(browser::client_size(&element).0);
                SizeObserver::new(&element, move |across, _| width.set(across))
            });
            move || drop(watch)
        }
    });
    (track_ref, *width)
}

fn render_track_svg(props: &TrackProps, width: f64, height: f64) -> Html {
    let x = |time: Time| props.scale.fraction_at(time).clamp(0.0, 1.0) * width;
    let now = x(props.clock.time);
    let band = |(index, band): (usize, &RunBand)| {
        let y = FIRST_LINE_Y + LINE_SPACING * index as f64;
        render_requests(&band.scene, props.scale, props.clock.time, width, y)
    };

    // Each fault has a pin at its start, and a line for its duration.
    let faults = props.bands[0]
        .scene
        .faults
        .iter()
        .filter(|fault| fault.introduced().time <= props.scale.to);

    let mut pins = String::new();
    let mut spans = String::new();
    for fault in faults.filter(|fault| fault.introduced().time > Time::ZERO) {
        let from = x(fault.introduced().time);
        let to = fault.ended.map_or(now, x);
        if fault.introduced().time >= props.scale.from {
            let _ = write!(pins, "M{} 12V{}", px(from), px(height - AXIS_HEIGHT));
        }
        if fault.present || fault.ended.is_some() {
            let _ = write!(spans, "M{} 12H{}", px(from), px(to));
        }
    }

    let tick = |(time, label): (Time, String)| {
        let at = x(time);
        let label = faultline_sim::language::number(label);
        let anchor = if at < 20.0 {
            "start"
        } else if at > width - 20.0 {
            "end"
        } else {
            "middle"
        };

        // Omit an axis label if the playhead's time label would cover it.
        let clearance = if anchor == "middle" { 58.0 } else { 76.0 };
        html! {
            if (at - now).abs() > clearance {
                <text x={px(at)} y={px(height - 5.0)} text-anchor={anchor}>{ label }</text>
            }
        }
    };

    html! {
        <svg class="track-picture" viewBox={format!("0 0 {} {}", px(width.max(1.0)), px(height))} aria-hidden="true">
            <>{ for props.bands.iter().enumerate().map(band) }</>
            <path class="pins" d={pins} /><path class="spans" d={spans} />
            for moment in props.moments.iter().filter(|it| (props.scale.from..=props.scale.to).contains(it)) {
                <circle
                    class={classes!("moment", (*moment > props.clock.time).then_some("ahead"))}
                    cx={px(x(*moment))}
                    cy={px(FIRST_LINE_Y)}
                    r="4"
                />
            }
            <>{ for props.scale.ticks(width).into_iter().map(tick) }</>
        </svg>
    }
}

/// Renders a run's requests along a line at the height `y`, which is solid up to `now`.
pub fn render_requests(scene: &Scene, scale: TimeScale, now: Time, width: f64, y: f64) -> Html {
    let x = |time: Time| scale.fraction_at(time).clamp(0.0, 1.0) * width;
    let now = x(now);
    let bars = scale.request_bars(&scene.requests, width);
    let mut outages = String::new();
    for (from, to) in silent_outages(scene) {
        let from = px(x(from));
        let to = px(x(to));
        let _ = write!(outages, "M{from} {}H{to}v{BAR_HEIGHT_BELOW}H{from}z", y + 2.0);
    }

    html! {
        <g>
            <path class="still-unserved" d={outages} />
            <path class="past" d={format!("M0 {y}H{}", px(now))} />
            <path class="future" d={format!("M{} {y}H{}", px(width), px(now))} />
            <path class="served" d={bars_svg_path(&bars, width, y - 2.0, |bar| -bar.served * BAR_HEIGHT_ABOVE)} />
            <path class="unserved" d={bars_svg_path(&bars, width, y + 2.0, |bar| bar.failed * BAR_HEIGHT_BELOW)} />
        </g>
    }
}

/// Returns the bars as one SVG path. `height` is negative for a bar above the line.
fn bars_svg_path(
    bars: &[RequestBar],
    width: f64,
    y: f64,
    height: impl Fn(&RequestBar) -> f64,
) -> String {
    let mut path = String::new();
    for bar in bars.iter().filter(|bar| height(bar) != 0.0) {
        let across = (bar.width * width - 3.5).clamp(1.0, 9.0);
        let _ = write!(
            path,
            "M{} {y}v{}h{}V{y}z",
            px(bar.left * width + 1.0),
            px(height(bar)),
            px(across)
        );
    }
    path
}

/// Renders the slider for keyboards and screen readers. Its values are microseconds, and the arrow keys step by event.
fn render_scrubber(props: &TrackProps) -> Html {
    let TimelineState {
        time,
        simulated_until: until,
        position_and_step_count: events,
        last_event: last,
        ..
    } = &props.clock;

    let oninput = props.dispatch.reform(|event: InputEvent| {
        Msg::from(PlaybackMsg::Seek(Time(
            browser::target_value(&event).parse().unwrap_or_default(),
        )))
    });

    let here = events.map(|(position, _)| position);
    let until = *until;
    let onkeydown = filter_map_callback(&props.dispatch, move |event: KeyboardEvent| {
        let msg = match (event.key().as_str(), here) {
            // Alt with an arrow key is the browser's history navigation.
            _ if event.alt_key() => return None,
            ("ArrowRight" | "ArrowUp", _) => PlaybackMsg::Navigate(Move::Step),
            ("ArrowLeft" | "ArrowDown", _) => PlaybackMsg::Navigate(Move::Back),
            ("PageUp", Some(here)) => PlaybackMsg::ToStep(here + 10),
            ("PageDown", Some(here)) => PlaybackMsg::ToStep(here.saturating_sub(10)),
            ("End", _) => PlaybackMsg::ToTime(until),
            _ => return None,
        };

        event.prevent_default();
        Some(Msg::from(msg))
    });

    let (name, value_text) = match events {
        Some((position, end)) => (
            tr!("Position in the run"),
            tr!("{time}, event {position} of {end}, {last}", time = format_clock(*time)),
        ),
        None => (tr!("Time in all runs"), tr!("{time} of {until}")),
    };

    // A value that changed with every frame would flood a screen reader.
    let (time, value_text) = match props.clock.playing_since {
        Some(start) => (start, tr!("Playing.").into()),
        None => (*time, value_text),
    };

    html! {
        <input type="range" class="scrubber" min="0" max={props.scale.to.max(until).0.to_string()} step="1"
            value={time.0.to_string()} aria-label={name} aria-valuetext={value_text} {oninput} {onkeydown} />
    }
}
