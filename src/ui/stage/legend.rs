//! The legend below the stage.

use yew::prelude::{Html, html};

use faultline_draw::Sign;

use crate::parts::Icon;
use crate::piece::Piece;

/// The marks that can be seen now, each with what it means.
#[derive(PartialEq)]
pub struct Legend(pub Vec<(Sign, String)>);

impl Piece for Legend {
    fn html(&self) -> Html {
        html! {
            <ul class="legend" aria-label="Legend">
                { for self.0.iter().map(|(sign, means)| html! { <li>{ mark(sign) }<span>{ means }</span></li> }) }
            </ul>
        }
    }
}

fn mark(sign: &Sign) -> Html {
    let icon = match sign {
        Sign::Look(look) => Icon::of_look(*look),
        Sign::Crashed | Sign::Belief { right: false } => Icon::Cross,
        Sign::Paused => Icon::Pause,
        Sign::Belief { right: true } => Icon::Check,
        Sign::Suspected => Icon::Question,
        Sign::Fault => Icon::Bolt,
        Sign::Slow => Icon::Snail,
        Sign::Clock => Icon::Clock,
        Sign::Timer => return drawn("M12 3A9 9 0 1 1 3 12"),
        Sign::Log => return drawn("M2 6H12V18H2zM12 6H22V18H12"),
        Sign::Level => return drawn("M2 7H22V17H2zM2 12H13"),
        Sign::Cut => return drawn("M1 12H6M10 12H14M18 12H23"),
        Sign::Message => return drawn("M12 8A4 4 0 1 0 12 16A4 4 0 1 0 12 8"),
        Sign::Text(text) => return html! { <b>{ text }</b> },
    };
    icon.html()
}

fn drawn(d: &'static str) -> Html {
    html! { <svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path {d} /></svg> }
}
