//! Interaction overlays in the diagram: the keyboard cursor and the action being dragged.

use yew::prelude::{Html, classes, html};

use crate::number::px;

use super::DiagramViewProps;
use super::axes::Axes;

/// Renders a ring around the event at the keyboard cursor.
pub fn render_cursor(props: &DiagramViewProps, axes: Axes) -> Html {
    let diagram = &*props.diagram;
    let Some(cursor) = props.cursor else { return html! {} };

    let at_step = |point: &&faultline_diagrams::LanePoint| Some(point.step) == cursor.step;
    let by_point = diagram.points.iter().find(at_step).map(|point| point.time);
    let by_slant = || {
        let ended = diagram.slants.iter().find(|arrow| arrow.step == cursor.step);
        ended.filter(|arrow| arrow.step.is_some()).map(|arrow| arrow.ends_at)
    };
    let Some(time) = by_point.or_else(by_slant) else { return html! {} };

    let (x, y) = axes.to_xy(axes.time_position(time), axes.lane_position(diagram.row(cursor.node)));
    html! { <circle class="cursor" cx={px(x)} cy={px(y)} r="11" /> }
}

/// Renders a line at the time to which the dragged action would move.
pub fn drag_indicator(props: &DiagramViewProps, axes: Axes) -> Html {
    let Some((label, time)) = &props.drag else { return html! {} };
    let along = axes.time_position(*time);
    html! {
        <g class="dragged">
            { axes.render_line(classes!("dragged-line"), (along, 0.0), (along, axes.breadth)) }
            { axes.render_text("dragged-words", along + 6.0, axes.lane_offset + 4.0, label.clone()) }
        </g>
    }
}
