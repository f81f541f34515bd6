//! The playhead, which shows the current time and opens a menu of actions at that time. `Painter` moves the playhead
//! between renders.

use yew::prelude::{Callback, Html, MouseEvent, SubmitEvent, html};

use faultline_play::explain::names::words::format_clock;
use faultline_play::script::values;
use faultline_sim::tr;

use crate::browser;
use crate::state::{Dialog, Edit, Msg, NotifyMsg, PanelMsg, PlaybackMsg};
use crate::widgets::menu::MenuItem;
use crate::widgets::{Icon, Menu};

use super::TimelineState;

/// Renders the playhead's button with the time, which the painter writes.
pub fn render_clock(clock: &TimelineState, dispatch: &Callback<Msg>) -> Html {
    let is_hidden = clock.playing_since.map(|_| "true");
    render_playhead(
        clock,
        html! { <span class="clock" data-clock="" aria-hidden={is_hidden} /> },
        dispatch,
    )
}

pub fn render_playhead(clock: &TimelineState, label: Html, dispatch: &Callback<Msg>) -> Html {
    let on = |is_possible: bool, msg: fn() -> Msg| {
        is_possible.then(|| dispatch.reform(move |_: MouseEvent| msg()))
    };
    let onopen = dispatch.reform(|()| Msg::from(PlaybackMsg::SetPlaying(false)));
    let onsubmit = dispatch.reform(|event: SubmitEvent| {
        event.prevent_default();
        parse_seek_target(&browser::field_value(&event, "moment"))
            .map_or_else(|why| Msg::Notify(NotifyMsg::ShowError(why)), Msg::from)
    });

    let add =
        MenuItem::new(Icon::Bolt, tr!("Add an action at {time}", time = format_clock(clock.time)));
    html! {
        <Menu class="playhead-menu up" button="time" {onopen}
            label={html! { <><span class="unseen">{ tr!("Playhead") }{ " " }</span>{ label }</> }}>
            <form class="search" {onsubmit}>
                { Icon::Clock.html() }
                <input name="moment" maxlength="40" autocomplete="off" aria-label={tr!("Go to a time or an event")}
                    placeholder={tr!("Go to 1.5 s, or to event 40")} />
            </form>
            <div class="edits">
                <hr />
                if clock.position_and_step_count.is_some() {
                    { add.into_button(on(true, || Msg::Panel(PanelMsg::SetDialog(Some(Dialog::EditAction(None)))))) }
                }
                {
                    MenuItem::new(Icon::Undo, tr!("Undo the last action"))
                        .into_button(on(clock.can_undo, || Msg::from(Edit::Undo)))
                }
                { MenuItem::new(Icon::Redo, tr!("Redo")).into_button(on(clock.can_redo, || Msg::from(Edit::Redo))) }
                {
                    MenuItem::new(Icon::Broom, tr!("Clear my faults"))
                        .into_button(on(clock.has_user_faults, || Msg::from(Edit::ClearFaults)))
                }
            </div>
            if let Some((position, end)) = clock.position_and_step_count {
                <p class="eyebrow">{ tr!("Event {position} of {end}") }</p>
            }
        </Menu>
    }
}

/// Reads `1.5 s` as a time, and `event 40`, `#40` or `@40` as a position.
fn parse_seek_target(text: &str) -> Result<PlaybackMsg, String> {
    let text = text.trim().to_lowercase();
    // Translators: use the same word as in "Go to 1.5 s, or to event 40".
    let event = tr!("typed before the number of an event" => "event").to_lowercase();
    match [&*event, "event", "#", "@"].into_iter().find_map(|prefix| text.strip_prefix(prefix)) {
        Some(number) => values::whole(number.trim()).map(PlaybackMsg::ToStep),
        None => values::time(&text, "s").map(PlaybackMsg::Seek),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_sim::Time;

    #[test]
    fn seek_target_parses_as_a_time_or_an_event() {
        assert!(matches!(parse_seek_target(" 1,5 s"), Ok(PlaybackMsg::Seek(Time(1_500_000)))));
        assert!(
            ["Event 40", "#40", "@ 40"]
                .iter()
                .all(|text| matches!(parse_seek_target(text), Ok(PlaybackMsg::ToStep(40))))
        );
        assert!(parse_seek_target("soon").is_err());
    }
}
