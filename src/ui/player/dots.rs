//! The row of dots under a comparison's number: the same actions with 20 seeds. It is a slider that shows a dot's pair.

use web_sys::Element;
use yew::prelude::{
    Callback, Html, KeyboardEvent, MouseEvent, NodeRef, Properties, classes, component, html,
    use_node_ref,
};

use faultline_play::analysis::compare::Dot;
use faultline_sim::tr;

use crate::browser;
use crate::number::decimal;
use crate::state::{ComparisonMsg, Msg};
use crate::widgets::filter_map_callback;

#[derive(PartialEq, Properties)]
pub struct DotRowProps {
    /// The dots, by rising value.
    pub dots: Vec<Dot>,
    /// The draw that the comparison shows.
    pub shown: u64,
    /// The name of the measure and of the side.
    pub name: String,
    pub dispatch: Callback<Msg>,
}

#[component]
pub fn DotRow(DotRowProps { dots, shown, name, dispatch }: &DotRowProps) -> Html {
    let row = use_node_ref();
    let circle = |dot: &Dot| {
        html! {
            <circle class={classes!((dot.draw == *shown).then_some("shown"))}
                cx={format!("{}%", decimal(dot.share * 100.0, 1))} cy="50%" r="3" />
        }
    };
    // The ringed dot is drawn last, so that no other hides it.
    let (ringed, others): (Vec<&Dot>, Vec<&Dot>) = dots.iter().partition(|it| it.draw == *shown);
    let circles = html! { <>{ for others.into_iter().chain(ringed).map(circle) }</> };
    if dots.len() < 2 {
        return html! { <svg class="dots" aria-hidden="true">{ circles }</svg> };
    }

    let index = dots.iter().position(|it| it.draw == *shown).unwrap_or(0);
    let Dot { seed, text, .. } = &dots[index];
    let lowest = &dots[0].text;
    let highest = &dots[dots.len() - 1].text;
    html! {
        <svg class="dots" ref={row.clone()} role="slider" tabindex="0"
            aria-label={tr!("{name}, with other seeds")}
            aria-valuemin="1" aria-valuemax={dots.len().to_string()} aria-valuenow={(index + 1).to_string()}
            aria-valuetext={tr!("Seed {seed}: {text}. The seeds range from {lowest} to {highest}.")}
            onclick={select_nearest(dots.clone(), row, dispatch)}
            onkeydown={select_by_key(dots.clone(), index, dispatch)}>
            <title>{ tr!("The same actions with other seeds. Select a dot to see its runs.") }</title>
            { circles }
        </svg>
    }
}

fn show(dot: &Dot) -> Msg {
    Msg::Comparison(ComparisonMsg::ShowDraw(dot.draw))
}

fn select_nearest(dots: Vec<Dot>, row: NodeRef, dispatch: &Callback<Msg>) -> Callback<MouseEvent> {
    filter_map_callback(dispatch, move |event: MouseEvent| {
        event.stop_propagation();
        let (share, _) =
            browser::relative_position(&row.cast::<Element>()?, event.client_x().into(), 0.0);
        let distance = |dot: &Dot| (dot.share - share).abs();
        dots.iter().min_by(|one, other| distance(one).total_cmp(&distance(other))).map(show)
    })
}

fn select_by_key(
    dots: Vec<Dot>,
    index: usize,
    dispatch: &Callback<Msg>,
) -> Callback<KeyboardEvent> {
    filter_map_callback(dispatch, move |event: KeyboardEvent| {
        let dot = match event.key().as_str() {
            // Alt with an arrow key is the browser's history navigation.
            _ if event.alt_key() => return None,
            "ArrowRight" | "ArrowUp" => dots.get(index + 1),
            "ArrowLeft" | "ArrowDown" => dots.get(index.wrapping_sub(1)),
            "Home" => dots.first(),
            "End" => dots.last(),
            _ => return None,
        };

        event.prevent_default();
        event.stop_propagation();
        dot.map(show)
    })
}
