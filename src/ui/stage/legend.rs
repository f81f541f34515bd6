//! The legend of the stage.

use yew::prelude::{Html, Properties, component, html};

use faultline_diagrams::Sign;
use faultline_sim::{Look, tr};

use crate::widgets::Icon;

/// Properties of [`Legend`].
#[derive(PartialEq, Properties)]
pub struct LegendProps {
    pub entries: Vec<(Sign, String)>,
}

/// The currently visible symbols, each with its meaning.
#[component]
pub fn Legend(props: &LegendProps) -> Html {
    html! {
        <ul class="legend" aria-label={tr!("Legend")}>
            { for props.entries.iter().map(|(sign, means)| html! {
                <li>{ render_symbol(sign) }<span>{ means }</span></li>
            }) }
        </ul>
    }
}

fn render_symbol(sign: &Sign) -> Html {
    let icon = match sign {
        Sign::Look(Look::Candidate | Look::Follower) => return path_icon("M12 3a9 9 0 1 0 .01 0"),
        Sign::Look(look) => Icon::for_role(*look),
        Sign::Crashed => {
            return path_icon("M14 3a9 9 0 0 0-5 18l4-7-4-4zM18 5a9 9 0 0 1-5 16l4-7-4-4z");
        }
        Sign::Paused => Icon::Pause,
        Sign::Suspected => Icon::Eye,
        Sign::Fault => Icon::Bolt,
        Sign::Slow => Icon::Snail,
        Sign::Clock => Icon::Clock,
        Sign::Timer => return path_icon("M12 3A9 9 0 1 1 3 12"),
        Sign::Cut => return path_icon("M14 2l-5 7 6 6-5 7"),
        Sign::Message => return path_icon("M12 8A4 4 0 1 0 12 16A4 4 0 1 0 12 8"),
        Sign::Belief { .. } | Sign::Log | Sign::Level | Sign::Text(_) => return html! {},
    };
    icon.html()
}

fn path_icon(d: &'static str) -> Html {
    html! { <svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path {d} /></svg> }
}
