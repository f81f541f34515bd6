//! The operator's console next to the charts: the clock, the actions, the incident channel and the logs.

use yew::prelude::{Callback, Html, MouseEvent, classes, html};

use faultline_course::outage::{Dashboard, IncidentMessage};

use super::Msg;
use super::view::on_click;
use crate::lesson::{LessonProps, store};
use crate::widgets::Icon;
use crate::widgets::menu::segmented_control;

/// Maximum number of messages shown. Older ones are omitted.
const MAX_VISIBLE_MESSAGES: usize = 60;

pub fn render_console(
    dashboard: &Dashboard,
    shows_logs: bool,
    props: &LessonProps,
    send: &Callback<Msg>,
) -> Html {
    let since = dashboard.alert.as_ref().map_or(0, |(at, _)| dashboard.now - at);
    let sources = [(false, "Incident channel"), (true, "Logs")];
    html! {
        <aside class="card desk" aria-label="Your desk">
            <section class="desk-clock">
                <time>{ dashboard.time_of_day(dashboard.now) }</time>
                <b>{ if since == 0 { "Just paged".into() } else { format!("{since} min since the page") } }</b>
            </section>
            <section class="desk-actions">
                <h2>{ "What do you do?" }</h2>
                <>{ for (0..dashboard.actions.len()).map(|index| render_action_button(dashboard, index, send)) }</>
                if let Some(learner) = &props.learner {
                    <p class="soft small">
                        { "Working as " }<b>{ &learner.name }</b>{ " " }
                        if !store::is_framed() {
                            <button type="button" class="link" onclick={props.on_leave.reform(|_: MouseEvent| ())}>{ "Not you?" }</button>
                        }
                    </p>
                }
            </section>
            <section class="desk-messages">
                { segmented_control("Messages", sources, &shows_logs, &send.reform(Msg::ShowLogs)) }
                // The channel stays in the DOM while the logs are shown, so that a screen reader announces new
                // messages.
                <div class={classes!(shows_logs.then_some("unseen"))} role="log" aria-label="Incident channel">
                    { render_messages(dashboard, &dashboard.incident_channel, "No messages yet.") }
                </div>
                if shows_logs { <div class="log-lines">{ render_messages(dashboard, &dashboard.logs, "The logs are quiet.") }</div> }
            </section>
        </aside>
    }
}

fn render_action_button(dashboard: &Dashboard, index: usize, send: &Callback<Msg>) -> Html {
    let (label, takes) = &dashboard.actions[index];
    let running = dashboard
        .issued_actions
        .last()
        .filter(|order| dashboard.is_action_in_progress && order.action == index);
    let (icon, aside) = match running {
        Some(order) => (Icon::Clock, format!("{} min left", order.done_at - dashboard.now)),
        None if dashboard.issued_actions.iter().any(|order| order.action == index) => {
            (Icon::Check, format!("{takes} min"))
        }
        None => (Icon::Right, format!("{takes} min")),
    };
    // Use `aria-disabled`, because `disabled` would take the focus away from the button that was just pressed.
    let is_off = dashboard.is_action_in_progress || dashboard.end.is_some();
    html! {
        <button type="button" class={classes!("operation", running.map(|_| "running"))} aria-disabled={is_off.then_some("true")} onclick={on_click(send, Msg::StartAction(index))}>
            { icon.html() }<span>{ label }</span>{ " " }<small>{ aside }</small>
        </button>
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
                <span>if !message.from.is_empty() { <b>{ format!("{}: ", message.from) }</b> }{ &message.text }</span>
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
