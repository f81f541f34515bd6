//! The frame of the on-call page: its bar, the alert and the error budget.

use yew::prelude::{Callback, Context, Html, MouseEvent, classes, html};

use faultline_kit::catalogue;
use faultline_play::outage::{Dashboard, ShiftEnd};

use super::debrief::DebriefPage;
use super::{Dialog, Msg, OnCall, charts, console, dialogs, timeline};
use crate::bar::main_menu;
use crate::lesson::{LessonProps, store};
use crate::route::learn_hash;
use crate::widgets::menu::Item;
use crate::widgets::{Icon, Menu, brand, icon_button};

/// Returns a click handler that sends a message.
pub fn on_click(send: &Callback<Msg>, msg: Msg) -> Callback<MouseEvent> {
    send.reform(move |_| msg.clone())
}

pub fn page(state: &OnCall, ctx: &Context<OnCall>) -> Html {
    let (props, send) = (ctx.props(), ctx.link().callback(|msg| msg));
    let Some(dashboard) = &state.dashboard else {
        return html! { <div class="later" role="status"><p>{ "Loading the dashboards…" }</p><div class="later-bar" aria-hidden="true" /></div> };
    };
    if let Some(debrief) = state.debrief.clone() {
        let (lesson, named) = (state.lesson.clone(), state.record.chosen_cause());
        let (page, can_submit) = (props.clone(), state.record.submission().is_some());
        return html! {
            <>
                <DebriefPage {page} {lesson} {debrief} {named} {can_submit} send={send.clone()} />
                { notice(state, &send) }
                { dialogs::submit_dialog(state, &send) }
            </>
        };
    }
    let hints = &state.outage.hints[..state.hints_revealed.min(state.outage.hints.len())];
    let spotlight = hints.iter().rev().find_map(|hint| hint.spotlight.first());
    html! {
        <div class="shift">
            { bar(props, dashboard, &send) }
            <main class="shift-board">
                { pager(state, dashboard, &send) }
                { charts::grid(dashboard, spotlight) }
                { budget(dashboard) }
            </main>
            { console::panel(dashboard, state.shows_logs, props, &send) }
            { timeline::footer(dashboard, state.ticker.is_some(), state.ms_per_minute, &send) }
            { notice(state, &send) }
            { dialogs::current_dialog(state, dashboard, &send) }
        </div>
    }
}

fn bar(props: &LessonProps, dashboard: &Dashboard, send: &Callback<Msg>) -> Html {
    let opens = |dialog| on_click(send, Msg::Open(Some(dialog)));
    let label = html! { <><b>{ "On call" }</b>{ " " }<span>{ props.listed.title }</span>{ Icon::Down.html() }</> };
    let item = |it: &'static catalogue::OutageEntry| {
        let item = Item::new(Icon::Pager, it.listed.title).description(it.setting);
        item.current(it.listed.id == props.listed.id).link(&learn_hash(it.listed.id))
    };
    let items = html! {
        <>
            <div class="only-narrow">
                { Item::new(Icon::Book, "Runbook").button(opens(Dialog::Runbook)) }
                { Item::new(Icon::Bulb, "Hint").button(opens(Dialog::Hints)) }
            </div>
            { Item::new(Icon::Table, "The charts as a table").button(opens(Dialog::Table)) }
            if !store::is_framed() {
                { Item::new(Icon::Share, "Copy a link to this moment").button(on_click(send, Msg::CopyLink)) }
            }
            { Item::new(Icon::Reset, "Start the shift again").button(on_click(send, Msg::Again)) }
            <hr />
        </>
    };
    let reference = html! { if !store::is_framed() { { Item::new(Icon::Book, "Glossary").link("/glossary") } } };
    let is_over = dashboard.end.is_some();
    html! {
        <header class="bar">
            if store::is_framed() {
                <p class="frame-title"><b>{ props.listed.title }</b></p>
            } else {
                { brand("#/".into()) }
                <Menu class="picker" button="button" {label}>{ for catalogue::outages().into_iter().map(item) }</Menu>
            }
            <span class="spread" />
            <button type="button" class="button quiet only-roomy" onclick={opens(Dialog::Runbook)}>{ Icon::Book.html() }{ "Runbook" }</button>
            <button type="button" class="button quiet only-roomy" onclick={opens(Dialog::Hints)}>{ Icon::Bulb.html() }{ "Hint" }</button>
            { main_menu(&props.settings, &props.set_settings, items, reference) }
            if !is_over {
                <button type="button" class="button raised" onclick={opens(Dialog::Cause)}>{ Icon::Flag.html() }{ "Name the cause" }</button>
            }
        </header>
    }
}

/// Returns the alert, or the result once the shift has ended.
fn pager(state: &OnCall, dashboard: &Dashboard, send: &Callback<Msg>) -> Html {
    let (paged_at, alert) = dashboard.alert.clone().unwrap_or_default();
    let (now, minutes) = (dashboard.time(dashboard.now), dashboard.now - paged_at);
    let (eyebrow, title) = match dashboard.end {
        None => (format!("You were paged at {}", dashboard.time(paged_at)), alert),
        Some(ShiftEnd::Restored) => {
            let shown =
                if state.record.knows_solution() { ", with the solution shown" } else { "" };
            (
                format!("Resolved at {now}{shown}"),
                format!("The service is back, {minutes} min after the page."),
            )
        }
        Some(ShiftEnd::BudgetSpent) => {
            (format!("Your shift ended at {now}"), "The error budget is gone.".into())
        }
        Some(ShiftEnd::TimeUp) => (
            format!("Your shift ended at {now}"),
            format!("The service is still down after {minutes} min."),
        ),
        Some(ShiftEnd::NoAlert) => ("A quiet shift".into(), "The alert never fired.".into()),
    };
    let is_restored = dashboard.end == Some(ShiftEnd::Restored);
    let (tone, icon) =
        if is_restored { ("is-good", Icon::Check) } else { ("is-fault", Icon::Pager) };
    html! {
        <section class={classes!("pager", is_restored.then_some("resolved"))} aria-labelledby="shift-title">
            <span class={classes!("sign", tone)}>{ icon.html() }</span>
            <div><p class="eyebrow">{ eyebrow }</p><h1 class="say" id="shift-title" tabindex="-1">{ title }</h1></div>
            <p class="row">
                if dashboard.end.is_some() {
                    if !is_restored {
                        <button type="button" class="button raised" onclick={on_click(send, Msg::Again)}>{ Icon::Reset.html() }{ "Try again" }</button>
                    }
                    <button type="button" class="button main" onclick={on_click(send, Msg::Open(Some(Dialog::Cause)))}>{ Icon::Flag.html() }{ "Name the cause" }</button>
                } else if state.is_acknowledged {
                    <span class="tag">{ Icon::Check.html() }{ "Acknowledged" }</span>
                } else {
                    <button type="button" class="button main" onclick={on_click(send, Msg::Open(Some(Dialog::Runbook)))}>{ "Read the runbook" }</button>
                }
            </p>
        </section>
    }
}

fn budget(dashboard: &Dashboard) -> Html {
    let budget = dashboard.budget;
    let forecast = match budget.exhausted_at {
        Some(at) => {
            html! { <><small>{ "At this rate, gone by" }</small><b class="is-fault">{ dashboard.time(at) }</b></> }
        }
        None if budget.remaining == 0 => html! { <b class="is-fault">{ "Used up" }</b> },
        None => html! { <b class="is-good">{ "Holding" }</b> },
    };
    html! {
        <section class="card budget" aria-label="Error budget">
            <div>
                <p class="eyebrow">{ "Error budget this month" }</p>
                <p class="reading">{ format!("{} min ", budget.remaining) }<small>{ format!("of {} min left", budget.total) }</small></p>
            </div>
            <p class="budget-cells" aria-hidden="true">
                for minute in 0..budget.total { <i class={classes!((minute >= budget.remaining).then_some("spent"))} /> }
            </p>
            <p class="forecast">{ forecast }</p>
        </section>
    }
}

fn notice(state: &OnCall, send: &Callback<Msg>) -> Html {
    html! {
        <div class="toasts" role="status">
            if let Some(notice) = &state.notice {
                <div class="notice plain">
                    <p>{ notice }</p>
                    { icon_button("button small square quiet", Icon::Cross, "Dismiss", on_click(send, Msg::Notice(None))) }
                </div>
            }
        </div>
    }
}
