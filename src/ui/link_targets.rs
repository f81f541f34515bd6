//! Makes the drawn connections of any stage selectable by pointer.

use yew::prelude::*;

use faultline_picture::{DrawnLink, Picture, nearest_link, xy};

use crate::browser;
use crate::number::svg_polyline_path;
use crate::state::{Msg, Selection, SelectionMsg};

/// Properties of [`LinkTargets`].
#[derive(PartialEq, Properties)]
pub struct LinkTargetsProps {
    lines: Vec<DrawnLink>,
    /// The width and the height of the picture.
    size: (f64, f64),
    selection: Selection,
    dispatch: Callback<Msg>,
}

/// Renders the targets of a picture's links, inside an SVG element that is as large as the picture.
pub fn render_link_targets(
    picture: &Picture,
    selection: Selection,
    dispatch: &Callback<Msg>,
) -> Html {
    let size = (picture.width, picture.height);
    html! { <LinkTargets lines={picture.link_lines()} {size} {selection} dispatch={dispatch.clone()} /> }
}

/// One finger-wide band along all links, in which a click selects the nearest.
#[component]
fn LinkTargets(props: &LinkTargetsProps) -> Html {
    let hovered = use_state_eq(Selection::default);
    let link_under = {
        let lines = props.lines.clone();
        let (width, height) = props.size;
        Callback::from(move |event: MouseEvent| {
            let picture = browser::closest(&event, "svg")?;
            let (x, y) = browser::relative_position(
                &picture,
                event.client_x().into(),
                event.client_y().into(),
            );
            let (a, b) = nearest_link(&lines, xy(x * width, y * height))?;
            Some(Selection::Link(a, b))
        })
    };

    let select = props.dispatch.reform({
        let link_under = link_under.clone();
        move |event: MouseEvent| {
            // Otherwise the stage would clear the selection, or the browser would open its menu.
            event.stop_propagation();
            event.prevent_default();
            Msg::from(SelectionMsg::Select(link_under.emit(event).unwrap_or_default()))
        }
    });
    let onpointermove = {
        let hovered = hovered.clone();
        move |event: PointerEvent| hovered.set(link_under.emit(event.into()).unwrap_or_default())
    };
    let onpointerout = {
        let hovered = hovered.clone();
        move |_: PointerEvent| hovered.set(Selection::Nothing)
    };

    let path = |is_included: &dyn Fn(&DrawnLink) -> bool| -> String {
        let lines = props.lines.iter().filter(|it| is_included(it));
        let points = |(_, line): &DrawnLink| line.iter().map(|at| (at.x, at.y)).collect::<Vec<_>>();
        lines.map(|it| svg_polyline_path(&points(it))).collect()
    };
    let is_lit = |&((a, b), _): &DrawnLink| props.selection.is_link(a, b) || hovered.is_link(a, b);
    html! {
        <g class="link-targets">
            <path class="lit" d={path(&is_lit)} />
            <path class="band-of-links" d={path(&|_| true)} onclick={select.clone()} oncontextmenu={select}
                {onpointermove} {onpointerout} />
        </g>
    }
}
