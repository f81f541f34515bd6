//! The operator's actions. Each shows what it does before it starts, and can be cancelled until it takes effect.

use yew::prelude::{Callback, Html, classes, html};

use faultline_course::outage::{Dashboard, translate_text};
use faultline_sim::{NodeId, tr};

use super::focus::FocusMsg;
use super::view::on_click;
use super::{Msg, OnCallPage};
use crate::widgets::{Icon, render_prose};

pub fn render_actions(state: &OnCallPage, dashboard: &Dashboard, send: &Callback<Msg>) -> Html {
    let notes = &state.briefing.actions;
    let list = |target: Option<NodeId>, heading: Option<String>| {
        let indexes: Vec<usize> =
            (0..notes.len()).filter(|it| notes[*it].target == target).collect();
        html! {
            <>
                if let Some(heading) = heading.filter(|_| !indexes.is_empty()) { <h3 class="eyebrow">{ heading }</h3> }
                <>{ for indexes.iter().map(|index| render_action(state, dashboard, *index, send)) }</>
            </>
        }
    };

    let node =
        if notes.iter().any(|it| it.target.is_some()) { state.selected_node() } else { None };
    let has_replica_actions = |part: NodeId| {
        notes.iter().filter_map(|it| it.target).any(|it| it != part && part.covers(it))
    };

    let running = if dashboard.is_action_in_progress && !state.is_over() {
        dashboard.issued_actions.last()
    } else {
        None
    };

    html! {
        <>
            <h2 id="actions-title" tabindex="-1">
                { node.map_or(tr!("What do you do?").into(), |node| tr!("Act on {node}")) }
            </h2>
            if let Some(order) = running {
                <p class="in-progress">
                    <span>
                        { tr!(
                            "In progress until {time}: {action}",
                            time = dashboard.time_of_day(order.done_at),
                            action = dashboard.actions[order.action].0
                        ) }
                    </span>
                    <button type="button" class="button small" onclick={on_click(send, Msg::CancelAction)}>
                        { tr!("Cancel") }
                    </button>
                </p>
            }
            if let Some(node) = node {
                { list(Some(node), None) }
                if node != node.group() {
                    { list(Some(node.group()), Some(tr!("For all servers of {part}", part = node.group()))) }
                }
                if has_replica_actions(node) {
                    <p class="soft small">{ tr!("To act on one server, select it above the charts.") }</p>
                }
                if state.focus.node.is_none() {
                    <p class="soft small">{ tr!("To act on another part, select it on the map.") }</p>
                }
            }
            { list(None, node.map(|_| tr!("For the whole system").into())) }
        </>
    }
}

fn render_action(
    state: &OnCallPage,
    dashboard: &Dashboard,
    index: usize,
    send: &Callback<Msg>,
) -> Html {
    let (label, takes) = &dashboard.actions[index];
    let is_open = state.focus.action == Some(index);
    let running = dashboard
        .issued_actions
        .last()
        .filter(|it| dashboard.is_action_in_progress && it.action == index);

    let icon = match running {
        Some(_) => Icon::Clock,
        None if is_open => Icon::Down,
        None if dashboard
            .issued_actions
            .iter()
            .any(|it| it.action == index && it.done_at <= dashboard.now) =>
        {
            Icon::Check
        }
        None => Icon::Right,
    };

    let aside = running.map_or(tr!("{minutes} min", minutes = takes), |it| {
        tr!("{minutes} min left", minutes = it.done_at - dashboard.now)
    });
    let timing = match (state.is_over(), dashboard.is_action_in_progress) {
        (true, _) => tr!("The shift is over.").into(),
        (_, true) => tr!("Wait for the action in progress, or cancel it.").into(),
        _ => tr!("It takes effect at {time}.", time = dashboard.time_of_day(dashboard.now + takes)),
    };

    let toggle = on_click(send, Msg::Focus(FocusMsg::Action((!is_open).then_some(index))));
    html! {
        <div key={index}>
            <button
                type="button"
                class={classes!("operation", running.map(|_| "running"))}
                aria-expanded={is_open.to_string()}
                onclick={toggle}
            >
                { icon.html() }<span>{ label }</span>{ " " }<small>{ aside }</small>
            </button>
            if is_open {
                <div class="operation-details">
                    <p id="operation-details">
                        { render_prose(&translate_text(&state.briefing.actions[index].description)) }
                        { " " }
                        <span class="soft">{ timing }</span>
                    </p>
                    <button type="button" class="button main" aria-describedby="operation-details" disabled={
                        state.is_over() || dashboard.is_action_in_progress
                    }
                        onclick={on_click(send, Msg::StartAction(index))}>{ tr!(
                            "button that starts an action" => "Start"
                        ) }
                    </button>
                </div>
            }
        </div>
    }
}
