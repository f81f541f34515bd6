//! The layout of the on-call page, with its top bar, the alert and the error budget.

use yew::prelude::{Callback, Context, Html, MouseEvent, classes, html};

use faultline_course::outage::{Dashboard, ShiftEnd};
use faultline_kit::catalogue;

use super::debrief::DebriefPage;
use super::{Dialog, Msg, OnCallPage, charts, console, dialogs, timeline};
use crate::bar::main_menu;
use crate::lesson::{LessonProps, store};
use crate::route::learn_hash;
use crate::widgets::menu::MenuItem;
use crate::widgets::{Icon, Menu, icon_button, render_logo_link};

/// Returns a click handler that sends a message.
pub fn on_click(send: &Callback<Msg>, msg: Msg) -> Callback<MouseEvent> {
    send.reform(move |_| msg.clone())
}

pub fn render_page(state: &OnCallPage, ctx: &Context<OnCallPage>) -> Html {
    let (props, send) = (ctx.props(), ctx.link().callback(|msg| msg));
    let Some(dashboard) = &state.dashboard else {
        return html! { <div class="later" role="status"><p>{ "Loading the dashboards…" }</p><div class="later-bar" aria-hidden="true" /></div> };
    };
    if let Some(debrief) = state.debrief.clone() {
        let (lesson, chosen_cause) = (state.lesson.clone(), state.record.chosen_cause());
        let (page, can_submit) = (props.clone(), state.record.submission().is_some());
        return html! {
            <>
                <DebriefPage {page} {lesson} {debrief} {chosen_cause} {can_submit} send={send.clone()} />
                { render_notice(state, &send) }
                { dialogs::submit_dialog(state, &send) }
            </>
        };
    }
    let hints = &state.outage.hints[..state.hints_revealed.min(state.outage.hints.len())];
    let spotlight = hints.iter().rev().find_map(|hint| hint.spotlight.first());
    html! {
        <div class="shift">
            { render_top_bar(props, dashboard, &send) }
            <main class="shift-board">
                { render_alert(state, dashboard, &send) }
                { charts::render_chart_grid(dashboard, spotlight) }
                { render_error_budget(dashboard) }
            </main>
            { console::render_console(dashboard, state.shows_logs, props, &send) }
            { timeline::render_footer(dashboard, state.ticker.is_some(), state.ms_per_minute, &send) }
            { render_notice(state, &send) }
            { dialogs::current_dialog(state, dashboard, &send) }
        </div>
    }
}

fn render_top_bar(props: &LessonProps, dashboard: &Dashboard, send: &Callback<Msg>) -> Html {
    let opens = |dialog| on_click(send, Msg::SetDialog(Some(dialog)));
    let label = html! { <><b>{ "On call" }</b>{ " " }<span>{ props.exercise.title }</span>{ Icon::Down.html() }</> };
    let item = |it: &'static catalogue::OutageEntry| {
        let item = MenuItem::new(Icon::Pager, it.exercise.title).with_description(it.setting);
        item.with_current(it.exercise.id == props.exercise.id)
            .into_link(&learn_hash(it.exercise.id))
    };
    let items = html! {
        <>
            <div class="only-narrow">
                { MenuItem::new(Icon::Book, "Runbook").into_button(opens(Dialog::Runbook)) }
                { MenuItem::new(Icon::Bulb, "Hint").into_button(opens(Dialog::Hints)) }
            </div>
            { MenuItem::new(Icon::Table, "The charts as a table").into_button(opens(Dialog::Table)) }
            if !store::is_framed() {
                { MenuItem::new(Icon::Share, "Copy a link to this moment").into_button(on_click(send, Msg::CopyLink)) }
            }
            { MenuItem::new(Icon::Reset, "Start the shift again").into_button(on_click(send, Msg::RestartShift)) }
            <hr />
        </>
    };
    let reference = html! { if !store::is_framed() { { MenuItem::new(Icon::Book, "Glossary").into_link("/glossary") } } };
    let is_over = dashboard.end.is_some();
    html! {
        <header class="bar">
            if store::is_framed() {
                <p class="frame-title"><b>{ props.exercise.title }</b></p>
            } else {
                { render_logo_link("#/".into()) }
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
fn render_alert(state: &OnCallPage, dashboard: &Dashboard, send: &Callback<Msg>) -> Html {
    let (paged_at, alert) = dashboard.alert.clone().unwrap_or_default();
    let (now, minutes) = (dashboard.time_of_day(dashboard.now), dashboard.now - paged_at);
    let (eyebrow, title) = match dashboard.end {
        None => (format!("You were paged at {}", dashboard.time_of_day(paged_at)), alert),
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
                        <button type="button" class="button raised" onclick={on_click(send, Msg::RestartShift)}>{ Icon::Reset.html() }{ "Try again" }</button>
                    }
                    <button type="button" class="button main" onclick={on_click(send, Msg::SetDialog(Some(Dialog::Cause)))}>{ Icon::Flag.html() }{ "Name the cause" }</button>
                } else if state.is_acknowledged {
                    <span class="tag">{ Icon::Check.html() }{ "Acknowledged" }</span>
                } else {
                    <button type="button" class="button main" onclick={on_click(send, Msg::SetDialog(Some(Dialog::Runbook)))}>{ "Read the runbook" }</button>
                }
            </p>
        </section>
    }
}

fn render_error_budget(dashboard: &Dashboard) -> Html {
    let budget = dashboard.budget;
    let forecast = match budget.exhausted_at {
        Some(at) => {
            html! { <><small>{ "At this rate, gone by" }</small><b class="is-fault">{ dashboard.time_of_day(at) }</b></> }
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

fn render_notice(state: &OnCallPage, send: &Callback<Msg>) -> Html {
    html! {
        <div class="toasts" role="status">
            if let Some(notice) = &state.notice {
                <div class="notice plain">
                    <p>{ notice }</p>
                    { icon_button("button small square quiet", Icon::Cross, "Dismiss", on_click(send, Msg::SetNotice(None))) }
                </div>
            }
        </div>
    }
}
