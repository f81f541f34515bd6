//! The log: one sentence for each event.

use yew::prelude::{
    Callback, Event, Html, InputEvent, MouseEvent, Properties, classes, component, html,
};

use faultline_controller::Shared;
use faultline_kit::Lab;
use faultline_play::explain::names::words::format_clock;
use faultline_play::{LogFilter, MarkKind};
use faultline_sim::language::translate;
use faultline_sim::{NodeId, StepIndex, Time, msg, tr};

use crate::browser;
use crate::state::{LogRow, Msg, PanelMsg, PlaybackMsg};

/// Properties of [`Log`].
#[derive(Clone, PartialEq, Properties)]
pub struct LogProps {
    pub lab: &'static Lab,
    pub rows: Shared<Vec<LogRow>>,
    pub filter: LogFilter,
    /// Whether the search has earlier events left to check.
    pub searching: bool,
    pub nodes: Vec<NodeId>,
    pub highlighted_step: Option<StepIndex>,
    /// The current event.
    pub event: Shared<EventDescription>,
    pub dispatch: Callback<Msg>,
}

/// An event's description, with the rules that fired in it and their reasons.
#[derive(Clone, Default, PartialEq)]
pub struct EventDescription {
    pub time: Time,
    pub sentence: String,
    pub rules: Vec<(&'static str, String)>,
}

/// The filtered list of events.
#[component]
pub fn Log(props: &LogProps) -> Html {
    let last = props.rows.iter().rposition(|row| !row.is_future);
    html! {
        <>
            { render_filters(props) }
            <div role="log" aria-live="off" aria-label={tr!("Events")}><ol class="log">
                { for props.rows.iter().enumerate().map(|(index, row)| {
                    render_log_row(props, row, Some(index) == last)
                }) }
            </ol></div>
            if props.searching { <p class="soft">{ tr!("Searching the earlier events…") }</p> }
            if props.rows.is_empty() && !props.searching {
                <p class="soft">{ tr!("No event matches this filter so far.") }</p>
            }
            { render_fired_rule(&props.event) }
        </>
    }
}

/// Renders the first rule that fired in the event, with its reason.
fn render_fired_rule(event: &EventDescription) -> Html {
    html! {
        <p class="event-rule small" lang={event.rules.first().map(|_| "en")}>
            { event.rules.first().map(|(rule, because)| html! {
                <>
                    <strong>{ rule.replace('_', " ") }</strong>
                    { if because.is_empty() { "" } else { " because " } }{ because }
                </>
            }) }
            if event.rules.is_empty() { <span class="soft">{ tr!("No rule fired.") }</span> }
        </p>
    }
}

/// The event kinds that the log can be filtered by.
const FILTERABLE_EVENT_KINDS: [(MarkKind, &str); 5] = [
    (MarkKind::Deliver, msg!("Messages")),
    (MarkKind::Undelivered, msg!("Losses")),
    (MarkKind::Timer, msg!("Timers")),
    (MarkKind::Input, msg!("Actions")),
    (MarkKind::Start, msg!("Starts")),
];

fn render_filters(props: &LogProps) -> Html {
    let change = |change: fn(&mut LogFilter, &Event)| {
        let filter = props.filter.clone();
        props.dispatch.reform(move |event: Event| {
            let mut filter = filter.clone();
            change(&mut filter, &event);
            Msg::Panel(PanelMsg::SetLogFilter(filter))
        })
    };

    let filter = &props.filter;
    let turning = change(|filter, event| filter.key_events = browser::is_checked(event));
    let node = change(|filter, event| filter.node = browser::target_value(event).parse().ok());
    let kind = change(|filter, event| {
        let word = browser::target_value(event);
        filter.kind =
            FILTERABLE_EVENT_KINDS.iter().find(|(_, known)| *known == word).map(|(kind, _)| *kind);
    });

    let words = change(|filter, event| filter.words = browser::target_value(event));
    let words = words.reform(|event: InputEvent| event.into());
    html! {
        <div class="log-filters">
            <label class="check">
                <input type="checkbox" checked={filter.key_events} onchange={turning} />{ tr!("Turning points only") }
            </label>
            <input
                type="search"
                placeholder={tr!("Find: term 4")}
                aria-label={tr!("Find an event")}
                value={filter.words.clone()}
                oninput={words}
            />
            <select aria-label={tr!("Filter by kind")} onchange={kind}>
                <option value="" selected={filter.kind.is_none()}>{ tr!("All events") }</option>
                <>{ for FILTERABLE_EVENT_KINDS.iter().map(|(kind, word)| html! {
                    <option value={*word} selected={filter.kind == Some(*kind)}>{ translate(word) }</option>
                }) }</>
            </select>
            <select aria-label={tr!("Filter by node")} onchange={node}>
                <option value="" selected={filter.node.is_none()}>{ tr!("All nodes") }</option>
                <>{ for props.nodes.iter().map(|id| html! {
                    <option value={id.to_string()} selected={filter.node == Some(*id)}>
                        { props.lab.node_name(*id) }
                    </option>
                }) }</>
            </select>
        </div>
    }
}

fn render_log_row(props: &LogProps, row: &LogRow, here: bool) -> Html {
    let step = row.step;
    let is_highlighted = props.highlighted_step == Some(step);
    let seek = props.dispatch.reform(move |_: MouseEvent| Msg::from(PlaybackMsg::ToStep(step + 1)));
    let class = classes!(
        "log-row",
        row.is_turning_point.then_some("turning"),
        row.is_future.then_some("ahead"),
        here.then_some("here"),
        is_highlighted.then_some("lit")
    );

    html! {
        <li
            key={step}
            {class}
            data-step={step.to_string()}
            data-here={(is_highlighted || here && props.highlighted_step.is_none()).then(|| step.to_string())}
        >
            <button type="button" onclick={seek} aria-current={here.then_some("step")}>
                <span class="log-time number">{ format_clock(row.time) }</span>
                <span class="log-text">{ row.text.clone() }</span>
            </button>
        </li>
    }
}
