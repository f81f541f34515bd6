//! The speed menu: how fast time runs, and how much the timeline shows.

use yew::prelude::{Callback, Html, InputEvent, Properties, component, html};

use faultline_play::explain::names::labels;
use faultline_sim::{Span, msg, tr};

use crate::browser;
use crate::state::{Msg, PlaybackMsg, SPEEDS};
use crate::widgets::menu::segmented_control;
use crate::widgets::{Icon, Menu};

/// Properties of [`SpeedMenu`].
#[derive(PartialEq, Properties)]
pub struct SpeedMenuProps {
    /// The speed, as an index into [`SPEEDS`].
    pub speed: usize,
    /// The simulated time per real second at the playhead.
    pub pace: Span,
    /// Whether the player chooses the pace; `None` if it cannot.
    pub is_automatic: Option<bool>,
    /// Whether the timeline shows only the time around the playhead.
    pub zooms_to_playhead: bool,
    pub dispatch: Callback<Msg>,
}

/// The speed menu.
#[component]
pub fn SpeedMenu(props: &SpeedMenuProps) -> Html {
    let speed = props.speed;
    let play = props.dispatch.reform(Msg::from);
    let word = labels::speed_label(props.pace);
    let is_automatic = props.is_automatic == Some(true);
    let name = if is_automatic { tr!("Speed: Auto {word}") } else { tr!("Speed: {word}") };
    let label = html! {
        <>if is_automatic { <small>{ tr!("Auto") }{ " " }</small> }<span>{ word }</span>{ Icon::Down.html() }</>
    };

    let set_mode = play.reform(move |is_automatic| {
        if is_automatic {
            PlaybackMsg::UseAutomaticSpeed(speed)
        } else {
            PlaybackMsg::SetSpeed(speed)
        }
    });

    let oninput = play.reform(move |event: InputEvent| {
        PlaybackMsg::SetSpeed(browser::target_value(&event).parse().unwrap_or(speed))
    });
    let filled = format!("--from:0;--to:{:.3}", speed as f64 / (SPEEDS.len() - 1) as f64);
    html! {
        <Menu class="pace end up" {name} {label}>
            <div class="speed">
                if props.is_automatic.is_some() {
                    { segmented_control(
                        tr!("Speed"), [(true, msg!("Automatic")), (false, msg!("Fixed"))], &is_automatic, &set_mode
                    ) }
                }
                <div class="setting">
                    <span aria-hidden="true">{ tr!("1 s on screen is") }</span>
                    <span class="value" aria-hidden="true">{ SPEEDS[speed].to_string() }</span>
                    <div class="slider" ~style={filled}>
                        <input type="range" min="0" max={(SPEEDS.len() - 1).to_string()} value={speed.to_string()}
                        {oninput}
                            aria-label={tr!("1 s on screen is")} aria-valuetext={SPEEDS[speed].to_string()} />
                    </div>
                </div>
            </div>
            <div class="zoom">
                <hr />
                <p class="eyebrow">{ tr!("Zoom") }</p>
                { segmented_control(
                    tr!("Zoom"),
                    [(false, msg!("Whole run")), (true, msg!("Around the playhead"))],
                    &props.zooms_to_playhead,
                    &play.reform(PlaybackMsg::ZoomToPlayhead)
                ) }
            </div>
        </Menu>
    }
}
