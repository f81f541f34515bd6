//! The operator's console next to the charts: the clock, the actions, the incident channel and the logs.

use yew::prelude::{Callback, Html, classes, html};

use faultline_course::outage::{CHANGE_AUTHOR, Dashboard, IncidentMessage};
use faultline_sim::{msg, tr};

use super::focus::{Feed, FocusMsg};
use super::{Msg, OnCallPage, actions};
use crate::lesson::hints::lead_in;
use crate::lesson::{LessonProps, task_page};
use crate::widgets::menu::segmented_control;
use crate::widgets::render_prose;

/// Maximum number of messages shown. Older ones are omitted.
const MAX_VISIBLE_MESSAGES: usize = 60;

pub fn render_console(
    state: &OnCallPage,
    dashboard: &Dashboard,
    props: &LessonProps,
    send: &Callback<Msg>,
) -> Html {
    let since = dashboard.alert.as_ref().map_or(0, |(at, _)| dashboard.now - at);
    let (mut changes, channel): (Vec<_>, Vec<_>) =
        dashboard.incident_channel.iter().cloned().partition(|it| it.from == CHANGE_AUTHOR);
    changes.iter_mut().for_each(|it| it.from.clear());

    let feeds = [
        (Feed::Changes, msg!("Changes")),
        (Feed::Channel, msg!("Channel")),
        (Feed::Logs, msg!("Logs")),
    ];

    let feeds = &feeds[usize::from(changes.is_empty())..];
    let feed = state.focus.feed.unwrap_or(feeds[0].0);
    html! {
        <aside class="card desk" aria-label={tr!("Your desk")}>
            <section class="desk-clock">
                <time>{ dashboard.time_of_day(dashboard.now) }</time>
                // Translators: a page is the alert that calls the engineer on call.
                <b>{ if since == 0 { tr!("Just paged").into() } else { tr!("{since} min since the page") } }</b>
            </section>
            <section class="desk-actions">
                { actions::render_actions(state, dashboard, send) }
                { task_page::render_learner(props) }
            </section>
            <section class="desk-messages">
                { segmented_control(
                    tr!("Messages"), feeds.iter().copied(), &feed, &send.reform(|it| Msg::Focus(FocusMsg::Feed(it)))
                ) }
                // The channel stays in the DOM while the logs are shown, so that a screen reader announces new
                // messages.
                <div
                    class={classes!((feed != Feed::Channel).then_some("unseen"))}
                    role="log"
                    aria-label={tr!("Incident channel")}
                >
                    { render_messages(dashboard, &channel, tr!("No messages yet.")) }
                </div>
                if feed == Feed::Changes { { render_messages(dashboard, &changes, "") } }
                if feed == Feed::Logs {
                    <div class="log-lines">
                        { render_messages(dashboard, &dashboard.logs, tr!("The logs are quiet.")) }
                    </div>
                }
            </section>
        </aside>
    }
}

/// Returns a list of messages, newest first.
fn render_messages(
    dashboard: &Dashboard,
    messages: &[IncidentMessage],
    empty: &'static str,
) -> Html {
    let line = |(index, message): (usize, &IncidentMessage)| {
        html! {
            <li key={index}>
                <time>{ dashboard.time_of_day(message.at) }</time>
                <span>
                    if !message.from.is_empty() { <b>{ lead_in(message.author()) }</b> }{ render_prose(&message.text) }
                </span>
            </li>
        }
    };

    html! {
        if messages.is_empty() {
            <p class="soft small">{ empty }</p>
        } else {
            <ol class="messages">{ for messages.iter().enumerate().rev().take(MAX_VISIBLE_MESSAGES).map(line) }</ol>
        }
    }
}
