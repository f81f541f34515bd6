//! The message diagram, drawn to scale. Time runs to the right, or downwards on a tall, narrow surface.

mod axes;
mod density;
mod events;
mod marks;
mod overlays;
mod sequence;

use faultline_controller::{Shared, window_start};
use yew::prelude::{
    Callback, Html, MouseEvent, NodeRef, PointerEvent, Properties, component, html, use_mut_ref,
};

use faultline_diagrams::{Cursor, Diagram};
use faultline_play::WhyLink;
use faultline_sim::{Span, StepIndex, Time, tr};

use super::browser;
use super::stage::DiagramUpdater;
use super::state::{MarkerMsg, Msg, PlaybackMsg, Selection, ZOOM_LEVELS};
use super::widgets::{Icon, icon_button};
use crate::number::px;

use axes::Axes;
pub use axes::is_vertical;
use marks::render_diagram_svg;
pub use sequence::SequenceView;

/// Properties of [`DiagramView`].
#[derive(PartialEq, Properties)]
pub struct DiagramViewProps {
    pub diagram: Shared<Diagram>,
    /// Size of the drawing surface in pixels.
    pub size: (f64, f64),
    /// Whether the surface has been measured. Until then it stays empty.
    pub is_measured: bool,
    pub zoom: usize,
    pub selection: Selection,
    pub highlighted_step: Option<StepIndex>,
    /// The highlighted causal chain; empty if there is none.
    pub chain: Shared<Vec<WhyLink>>,
    /// Position of the keyboard cursor.
    pub cursor: Option<Cursor>,
    /// Label and current time of the action that is being dragged.
    pub drag: Option<(String, Time)>,
    /// Description for screen readers.
    pub description: String,
    /// The surface's element, which the painter updates on every frame.
    pub node_ref: NodeRef,
    pub dispatch: Callback<Msg>,
}

/// The message diagram, drawn to scale.
#[component]
pub fn DiagramView(props: &DiagramViewProps) -> Html {
    let seek = seek_handler(props);
    let drag = seek.clone();
    let is_scrubbing = use_mut_ref(|| false);
    let onpointerdown = Callback::from({
        let is_scrubbing = is_scrubbing.clone();
        move |event: PointerEvent| {
            is_scrubbing.replace(true);
            seek(&event);
        }
    });

    // A press on an arrow selects its message. Seeking during that press could leave the message's flight.
    let holds_message = matches!(props.selection, Selection::Message(_)) && props.drag.is_none();
    let onpointermove = Callback::from({
        let is_scrubbing = is_scrubbing.clone();
        move |event: PointerEvent| {
            if event.buttons() & 1 == 0 {
                is_scrubbing.replace(false);
            } else if *is_scrubbing.borrow() || !holds_message {
                drag(&event);
            }
        }
    });

    let onpointerup = props.dispatch.reform(move |_: PointerEvent| {
        is_scrubbing.replace(false);
        Msg::from(MarkerMsg::EndDiagramDrag)
    });

    let onpointercancel = onpointerup.clone();
    html! {
        <>
            { render_header(props) }
            <div class="diagram-surface" ref={props.node_ref.clone()} tabindex="0" role="application" data-plot=""
                aria-label={props.description.clone()} {onpointerdown} {onpointermove} {onpointerup} {onpointercancel}>
                if props.is_measured { { render_diagram_svg(props) } }
            </div>
        </>
    }
}

/// Returns a handler that seeks to the time under the pointer.
fn seek_handler(props: &DiagramViewProps) -> impl Fn(&PointerEvent) + Clone + 'static {
    let diagram = props.diagram.clone();
    let dispatch = props.dispatch.clone();
    let node_ref = props.node_ref.clone();
    let size = props.size;
    move |event: &PointerEvent| {
        let Some(element) = node_ref.cast::<web_sys::Element>() else { return };
        let x = f64::from(event.client_x());
        let y = f64::from(event.client_y());
        let (x, y) = browser::relative_position(&element, x, y);
        let share = Axes::new(&diagram, size).fraction_at(x * size.0, y * size.1);
        dispatch.emit(Msg::from(PlaybackMsg::ToTime(diagram.time_at(share))));
    }
}

/// Returns the function that updates the diagram on every animation frame. Between events, it scrolls the window, moves
/// the playhead and extends the bars of ongoing faults and failures.
pub fn frame_updater(
    surface: &web_sys::Element,
    diagram: Shared<Diagram>,
    size: (f64, f64),
    zoom: usize,
) -> DiagramUpdater {
    let find = |selector: &str| surface.query_selector(selector).ok().flatten();
    let moving = find("[data-moving]");
    let present = find("[data-present]");
    let axes = Axes::new(&diagram, size);

    // The order of these intervals must match the order of the `data-lasts` elements.
    let apart = diagram.faults.iter().filter(|stretch| stretch.apart);
    let stretches = diagram.failing.iter().chain(apart).chain(&diagram.faults);
    let lasting = stretches
        .filter(|stretch| stretch.lasts)
        .map(|stretch| axes.clamped_time_position(stretch.from));
    let lasting: Vec<_> =
        browser::query_selector_all(surface, "[data-lasts]").into_iter().zip(lasting).collect();

    let length = if axes.is_vertical { "height" } else { "width" };
    Box::new(move |now: Time| {
        let from = window_start(now, diagram.from, zoom_span(zoom));
        let gone = axes.time_position(from);
        let here = axes.time_position(now) - gone;
        for (bar, start) in &lasting {
            let long = px((axes.time_position(now) - start).max(3.0));
            let _ = bar.set_attribute(length, &long.to_string());
        }

        if let Some(moving) = &moving {
            let _ = moving.set_attribute("transform", &axes.translation(-gone));
        }
        if let Some(present) = &present {
            let _ = present.set_attribute("transform", &axes.translation(here));
        }
    })
}

/// Returns the time span shown at a zoom level, which is an index into [`ZOOM_LEVELS`].
pub fn zoom_span(zoom: usize) -> Span {
    ZOOM_LEVELS[zoom.min(ZOOM_LEVELS.len() - 1)]
}

fn render_header(props: &DiagramViewProps) -> Html {
    let zoom = |by: i32, icon: Icon, name: &'static str| {
        let onclick = props.dispatch.reform(move |_: MouseEvent| Msg::from(PlaybackMsg::Zoom(by)));
        icon_button("button small square quiet", icon, name, onclick)
    };
    html! {
        <div class="diagram-head">
            <p class="small soft diagram-hint" title={tr!("Drag to move through time.")}>
                { props.diagram.density.as_ref().map(density::render_legend) }
                <>{ for props.diagram.kinds().into_iter().map(|(letters, kind)| html! {
                    <span class="kind" lang="en"><b>{ letters }</b>{ " " }{ kind }</span>
                }) }</>
            </p>
            <span class="small soft number">{ tr!("{duration} wide", duration = zoom_span(props.zoom)) }</span>
            { zoom(-1, Icon::Plus, tr!("Zoom in")) }
            { zoom(1, Icon::Minus, tr!("Zoom out")) }
        </div>
    }
}
