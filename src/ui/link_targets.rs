//! Makes the drawn connections of any stage selectable by pointer.

use yew::prelude::{Callback, Html, MouseEvent, classes, html};

use faultline_picture::DrawnLink;

use crate::number::svg_polyline_path;
use crate::state::{Msg, Selection, SelectionMsg, select_on_right_click};

/// Renders a finger-wide band along each link. Narrow bands lie above them, so that the nearer of two links wins.
pub fn render_link_targets(
    links: &[DrawnLink],
    selection: Selection,
    dispatch: &Callback<Msg>,
) -> Html {
    let band = |width: &'static str, &((a, b), ref path): &DrawnLink| {
        let onclick = dispatch.reform(move |event: MouseEvent| {
            // The stage would take the click for one on its background, and clear the selection.
            event.stop_propagation();
            Msg::from(SelectionMsg::Select(Selection::Link(a, b)))
        });
        let oncontextmenu = select_on_right_click(Selection::Link(a, b), dispatch);
        let d = svg_polyline_path(&path.iter().map(|at| (at.x, at.y)).collect::<Vec<_>>());
        html! { <path class={classes!(width, selection.is_link(a, b).then_some("selected"))} {d} {onclick} {oncontextmenu} /> }
    };

    let bands = ["wide", "narrow"]
        .into_iter()
        .flat_map(|width| links.iter().map(move |it| band(width, it)));
    html! { <g class="link-targets">{ for bands }</g> }
}
